//! Writes histories as Bivalent's JSON and as Jepsen's EDN.

use super::action::{Fields, InFiles, form};
use super::form::Form;
use super::{Events, Model, Operations, Record, with};
use bivalent_consistency::{History, Operation};
use std::collections::BTreeMap;

impl Record {
    /// Returns the history in Bivalent's JSON format (see `docs/histories.md`), one operation per
    /// line.
    pub fn json(&self) -> String {
        let initial = self.initial().map(|initial| initial.write("null"));
        let initial =
            initial.map_or(String::new(), |initial| format!("  \"initial\": {initial},\n"));
        let operations = with!(&self.operations, history => self.lines_of(history));
        let model = self.model.name();
        let head = "  \"format\": \"bivalent-history\", \"version\": 1,\n";
        format!(
            "{{\n{head}  \"model\": \"{model}\",\n{initial}  \"operations\": [\n{}\n  ]\n}}\n",
            operations.join(",\n")
        )
    }

    /// Returns the history in Jepsen's EDN format, one line per invocation or completion. Jepsen's
    /// checkers take no initial value, so the export begins with a write of it.
    pub fn edn(&self) -> String {
        with!(&self.operations, history => self.events_of(history))
    }

    /// Returns the initial value of the registers, if it is known.
    fn initial(&self) -> Option<Form<'_>> {
        let Operations::Register(history) = &self.operations else { return None };
        history.object.initial().map(form)
    }

    /// Returns the client and the key of an operation as they are written in files.
    fn names<A>(&self, one: &Operation<A>) -> (Form<'_>, Option<Form<'_>>) {
        let name = self.clients.get(one.client as usize);
        let name = name.map_or(Form::Number(one.client.into()), |name| match name.parse() {
            Ok(number) => Form::Number(number),
            Err(_) => Form::Text(name.as_str().into()),
        });
        let key = self.keys[one.object as usize].as_str();
        let has_keys = self.keys.iter().any(|key| !key.is_empty());
        (name, has_keys.then(|| Form::Text(key.into())))
    }

    /// Returns the file representation of each operation. Simultaneous operations may be merged
    /// into one, such as a drain.
    fn fields<'a, O: InFiles>(
        &self,
        history: &'a History<O>,
    ) -> Vec<(&'a Operation<O::Action>, Fields<'a>)> {
        let is_one = |a: &Operation<O::Action>, b: &Operation<O::Action>| {
            (a.client, a.object, a.start, a.end) == (b.client, b.object, b.start, b.end)
        };
        let mut all = Vec::with_capacity(history.operations.len());
        for group in history.operations.chunk_by(is_one) {
            let actions: Vec<&O::Action> = group.iter().map(|one| &one.action).collect();
            match O::write_all(&actions) {
                Some(told) => all.push((&group[0], told)),
                None => {
                    all.extend(group.iter().map(|one| (one, O::write(self.model, &one.action))));
                }
            }
        }
        all
    }

    fn events_of<O: InFiles>(&self, history: &History<O>) -> String {
        let mut all = self.fields(history);
        let tells_before = all.iter().any(|(_, told)| told.more_named("before").is_some());
        let mut lines = self.first_writes(history);
        let mut tell = |(one, told): &(&Operation<O::Action>, Fields), ends: bool| {
            let (client, key) = self.names(one);
            let before = told.more_named("before");
            let value = match ends {
                true if told.name == "append" && tells_before => before,
                true => told.answered.as_ref(),
                false => told.asked.as_ref(),
            };
            let value = match (key, value.cloned().unwrap_or(Form::Nil)) {
                (None, value) => value,
                (Some(key), value) => Form::List(vec![key, value]),
            };
            let error = told.more_named("error").filter(|_| ends);
            let (kind, more) = match (ends, O::is_refused(&one.action), error) {
                (false, ..) => ("invoke", String::new()),
                (true, true, _) => ("fail", ", :was-set false".to_owned()),
                (true, false, None) => ("ok", String::new()),
                (true, false, Some(error)) => ("ok", format!(", :error {}", error.write("nil"))),
            };
            let (client, name, value) = (client.write("nil"), told.name, value.write("nil"));
            lines += &format!(
                "{{:process {client}, :type :{kind}, :f :{name}, :value {value}{more}}}\n"
            );
        };
        // At equal times invocations precede completions, so that the operations are concurrent.
        // But a client's own operations stay sequential.
        all.sort_by_key(|(one, _)| one.start);
        let mut ends: Vec<usize> = (0..all.len()).filter(|at| all[*at].0.end.is_some()).collect();
        ends.sort_by_key(|at| all[*at].0.end);
        let mut ends = ends.into_iter().peekable();
        // The pending operation of each client.
        let mut open: BTreeMap<u32, usize> = BTreeMap::new();
        for (at, next) in all.iter().enumerate() {
            let (start, client) = (Some(next.0.start), next.0.client);
            while let Some(over) = ends.next_if(|over| all[*over].0.end < start) {
                if open.get(&all[over].0.client) == Some(&over) {
                    open.remove(&all[over].0.client);
                    tell(&all[over], true);
                }
            }
            if let Some(before) = open.insert(client, at).filter(|it| all[*it].0.end.is_some()) {
                tell(&all[before], true);
            }
            tell(next, false);
        }
        for over in ends.filter(|over| open.get(&all[*over].0.client) == Some(over)) {
            tell(&all[over], true);
        }
        lines
    }

    /// Returns the events that write each register's initial value. `:initial` distinguishes them
    /// from client operations.
    fn first_writes<O: InFiles>(&self, history: &History<O>) -> String {
        let Some(initial) = self.initial() else { return String::new() };
        let clients = history.operations.iter().map(|one| self.names(one).0);
        let numbers = clients.filter_map(|name| match name {
            Form::Number(number) => Some(number),
            _ => None,
        });
        let client = numbers.max().unwrap_or(-1) + 1;
        let name = match self.model {
            Model::Store => "put",
            Model::Counter => "add",
            _ => "write",
        };
        let value = |key: &String| match key.as_str() {
            "" => initial.write("nil"),
            key => Form::List(vec![Form::Text(key.into()), initial.clone()]).write("nil"),
        };
        let event = |(key, kind): (&String, &str)| {
            let value = value(key);
            format!(
                "{{:process {client}, :type :{kind}, :f :{name}, :value {value}, :initial true}}\n"
            )
        };
        self.keys
            .iter()
            .flat_map(|key| ["invoke", "ok"].map(|kind| (key, kind)))
            .map(event)
            .collect()
    }

    fn lines_of<O: InFiles>(&self, history: &History<O>) -> Vec<String> {
        let line = |(one, told): (&Operation<O::Action>, Fields)| {
            let (client, key) = self.names(one);
            let field = |name: &str, value: String| format!("\"{name}\": {value}, ");
            let key = key.map_or(String::new(), |key| field("key", key.write("null")));
            let end = one.end.map_or(String::new(), |end| field("end", self.time(end)));
            let value = told.answered.or(told.asked);
            let value = value.map(|value| ("value", value)).into_iter();
            let rest = value.chain(told.more);
            let rest: String = rest
                .map(|(name, value)| format!(", \"{name}\": {}", value.write("null")))
                .collect();
            let (client, start, name) = (client.write("null"), self.time(one.start), told.name);
            format!(
                "    {{\"client\": {client}, {key}\"start\": {start}, {end}\"do\": \"{name}\"{rest}}}"
            )
        };
        self.fields(history).into_iter().map(line).collect()
    }

    /// Formats a timestamp as it is written in files.
    pub(super) fn time(&self, time: u64) -> String {
        let Events::Timed(decimals @ 1..) = self.events else { return time.to_string() };
        let unit = 10_u64.pow(decimals);
        let (whole, fraction) = (time / unit, time % unit);
        let text = format!("{whole}.{fraction:0width$}", width = decimals as usize);
        text.trim_end_matches('0').trim_end_matches('.').to_owned()
    }
}
