//! Writes histories as Bivalent's JSON and as Jepsen's EDN.

use super::action::{ActionFields, FileCodec, value_to_edn};
use super::edn::EdnForm;
use super::{DataModelKind, RecordedHistory, TimeBase, with_history};
use bivalent_consistency::Operation;
use std::collections::BTreeMap;

impl RecordedHistory {
    /// Returns the history in Bivalent's JSON format (see `docs/exports.md`), one operation per
    /// line.
    pub fn json(&self) -> String {
        let initial =
            self.initial_json().map_or_default(|initial| format!("  \"initial\": {initial},\n"));
        let operations =
            with_history!(&self.operations, history => self.json_lines(&history.operations));
        let times = if self.is_untimed { "  \"times\": \"none\",\n" } else { "" };
        let model = self.model.name();
        let head = "  \"format\": \"bivalent-history\", \"version\": 1,\n";
        format!(
            "{{\n{head}  \"model\": \"{model}\",\n{initial}{times}  \"operations\": [\n{}\n  ]\n}}\n",
            operations.join(",\n")
        )
    }

    /// Returns the history in Jepsen's EDN format, one line per invocation or completion. Jepsen's
    /// checkers take no initial value, so the export begins with a write of it.
    pub fn edn(&self) -> String {
        with_history!(&self.operations, history => self.edn_events(&history.operations))
    }

    /// Returns the registers' common initial value as JSON, or else a map from keys to values.
    /// Returns `None` for other objects.
    fn initial_json(&self) -> Option<String> {
        let register = self.register()?;
        let value = |object| value_to_edn(register.initial_value(object)).to_text("null");
        if self.common_initial_value().is_some() {
            return Some(value(0));
        }

        let field = |(object, key): (u32, &String)| {
            format!("{}: {}", EdnForm::Symbol(key).to_text("null"), value(object))
        };
        Some(format!("{{{}}}", Vec::from_iter((0..).zip(&self.keys).map(field)).join(", ")))
    }

    /// Returns the client and the key of an operation as they are written in files.
    fn client_and_key<A>(&self, one: &Operation<A>) -> (EdnForm<'_>, Option<EdnForm<'_>>) {
        let name = self.clients.get(one.client as usize);
        let name = name.map_or(EdnForm::Number(one.client.into()), |name| match name.parse() {
            Ok(number) => EdnForm::Number(number),
            Err(_) => EdnForm::Text(name.as_str().into()),
        });
        let key = self.keys[one.object as usize].as_str();
        let has_keys = self.keys.iter().any(|key| !key.is_empty());
        (name, has_keys.then(|| EdnForm::Text(key.into())))
    }

    /// Returns the file representation of each operation. Simultaneous operations may be merged
    /// into one, such as a drain.
    fn fields<'a, A: FileCodec>(
        &self,
        operations: &'a [Operation<A>],
    ) -> Vec<(&'a Operation<A>, ActionFields<'a>)> {
        let is_one = |a: &Operation<A>, b: &Operation<A>| {
            (a.client, a.object, a.start, a.end) == (b.client, b.object, b.start, b.end)
        };
        let mut all = Vec::with_capacity(operations.len());
        for group in operations.chunk_by(is_one) {
            let actions: Vec<&A> = group.iter().map(|one| &one.action).collect();
            match A::write_all(self.model, &actions) {
                Some(fields) => all.push((&group[0], fields)),
                None => {
                    all.extend(group.iter().map(|one| (one, A::write(self.model, &one.action))));
                }
            }
        }
        all
    }

    fn edn_events<A: FileCodec>(&self, operations: &[Operation<A>]) -> String {
        let mut all = self.fields(operations);
        let returns_previous = all.iter().any(|(_, fields)| fields.extra_field("before").is_some());
        let mut lines = self.initial_writes(operations);
        let mut write_event = |(one, fields): &(&Operation<A>, ActionFields), ends: bool| {
            let (client, key) = self.client_and_key(one);
            let before = fields.extra_field("before");
            let value = match ends {
                true if fields.name == "append" && returns_previous => before,
                true => fields.result.as_ref(),
                false => fields.argument.as_ref(),
            };
            let value = match (key, value.cloned().unwrap_or(EdnForm::Nil)) {
                (None, value) => value,
                (Some(key), value) => EdnForm::List(vec![key, value]),
            };
            let error = fields.extra_field("error").filter(|_| ends);
            let (kind, more) = match (ends, A::is_refused(&one.action), error) {
                (false, ..) => ("invoke", String::new()),
                (true, true, _) => ("fail", ", :was-set false".to_owned()),
                (true, false, None) => ("ok", String::new()),
                (true, false, Some(error)) => ("ok", format!(", :error {}", error.to_text("nil"))),
            };
            let client = client.to_text("nil");
            let name = fields.name;
            let value = value.to_text("nil");
            lines += &format!(
                "{{:process {client}, :type :{kind}, :f :{name}, :value {value}{more}}}\n"
            );
        };
        // At equal times invocations precede completions, so that the operations are concurrent.
        // But a client's own operations stay sequential.
        all.sort_by_key(|(one, _)| one.turn());
        let mut ends: Vec<usize> = (0..all.len()).filter(|at| all[*at].0.end.is_some()).collect();
        ends.sort_by_key(|at| all[*at].0.end);
        let mut ends = ends.into_iter().peekable();
        // The pending operation of each client.
        let mut open: BTreeMap<u32, usize> = BTreeMap::new();
        for (at, next) in all.iter().enumerate() {
            let start = Some(next.0.start);
            let client = next.0.client;
            while let Some(over) = ends.next_if(|over| all[*over].0.end < start) {
                if open.get(&all[over].0.client) == Some(&over) {
                    open.remove(&all[over].0.client);
                    write_event(&all[over], true);
                }
            }
            if let Some(before) = open.insert(client, at).filter(|it| all[*it].0.end.is_some()) {
                write_event(&all[before], true);
            }
            write_event(next, false);
        }
        for over in ends.filter(|over| open.get(&all[*over].0.client) == Some(over)) {
            write_event(&all[over], true);
        }
        lines
    }

    /// Returns the events that write each register's initial value. `:initial` distinguishes them
    /// from client operations.
    fn initial_writes<A>(&self, operations: &[Operation<A>]) -> String {
        let Some(register) = self.register() else { return String::new() };
        let clients = operations.iter().map(|one| self.client_and_key(one).0);
        let numbers = clients.filter_map(|name| match name {
            EdnForm::Number(number) => Some(number),
            _ => None,
        });
        let client = numbers.max().unwrap_or(-1) + 1;
        let name = match self.model {
            DataModelKind::Store => "put",
            DataModelKind::Counter => "add",
            _ => "write",
        };
        let has_keys = self.keys.iter().any(|key| !key.is_empty());
        let mut lines = String::new();
        for (object, key) in (0..).zip(&self.keys) {
            let mut value = value_to_edn(register.initial_value(object));
            if has_keys {
                value = EdnForm::List(vec![EdnForm::Text(key.into()), value]);
            }
            let value = value.to_text("nil");
            for kind in ["invoke", "ok"] {
                lines += &format!(
                    "{{:process {client}, :type :{kind}, :f :{name}, :value {value}, :initial true}}\n"
                );
            }
        }
        lines
    }

    fn json_lines<A: FileCodec>(&self, operations: &[Operation<A>]) -> Vec<String> {
        let line = |(one, fields): (&Operation<A>, ActionFields)| {
            let (client, key) = self.client_and_key(one);
            let field = |name: &str, value: String| format!("\"{name}\": {value}, ");
            let key = key.map_or_default(|key| field("key", key.to_text("null")));
            let end = one.end.map_or_default(|end| field("end", self.format_time(end)));
            let value = fields.result.or(fields.argument);
            let value = value.map(|value| ("value", value)).into_iter();
            let rest = value.chain(fields.extra);
            let rest: String = rest
                .map(|(name, value)| format!(", \"{name}\": {}", value.to_text("null")))
                .collect();
            let client = client.to_text("null");
            let start = self.format_time(one.start);
            let name = fields.name;
            format!(
                "    {{\"client\": {client}, {key}\"start\": {start}, {end}\"do\": \"{name}\"{rest}}}"
            )
        };
        self.fields(operations).into_iter().map(line).collect()
    }

    /// Formats a timestamp as it is written in files.
    pub(super) fn format_time(&self, time: u64) -> String {
        match &self.time_base {
            TimeBase::Timed(ranked) if let Some(time) = ranked.get(time as usize) => {
                time.to_string()
            }
            _ => time.to_string(),
        }
    }
}
