//! Describes operations and verdicts in text.

use super::value_text::{format_value, quoted};
use super::{Action, ConsistencyVerdict, DataModelKind, RecordedHistory, TimeBase, TypedHistory};
use bivalent_consistency::{
    Conflict, ConflictReason, LockAction, Operation, OrderConstraint, PutResult, QueueAction,
    RegisterAction, SetAction, Value, ValueAccess, VersionedAction,
};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{phrase, say};

pub(super) const UNTIMED: Phrase = phrase!(
    "This history has no times, so linearizability does not apply. To give times, write operations as |--W(x)1--|.",
    "这段历史没有时间信息，因此不检查线性一致性。要给出时间，请把操作写成 |--W(x)1--|。"
);
pub(super) const ASSUMED_QUEUE: Phrase = phrase!(
    "The object is read as a FIFO queue: add enqueues, and pop or poll dequeues.",
    "这个对象按先进先出的队列处理：add 是入队，pop 或 poll 是出队。"
);
const ASSUMED_PAIRS: Phrase = phrase!(
    "Each written pair is read as one value, and not as [key value], because the reads have no key.",
    "读操作都没有键，所以写入的二元组按一个值处理，而不是 [键 值]。"
);
const REORDERED: Phrase = phrase!(
    "Some events were logged late, so the events are ordered by their :time and not by their lines.",
    "有些事件记录得较晚，所以事件按 :time 排序，而不是按行的先后。"
);
const OTHER_INITIAL: Phrase = phrase!(
    "If the registers start with other values, give them in the app or with `bivalent check --initial`, as in `5` or `x=1,y=2`.",
    "如果寄存器的初始值是其他值，请在应用中或用 `bivalent check --initial` 指定，例如 `5` 或 `x=1,y=2`。"
);
const KNOSSOS: Phrase = phrase!(
    "Knossos accepts any read of nil, so Jepsen may call this history valid.",
    "Knossos 接受任何返回 nil 的读操作，所以 Jepsen 可能判定这段历史有效。"
);

impl RecordedHistory {
    /// Returns the display name of an operation's client, such as `client 3`.
    pub fn client(&self, index: usize, language: Language) -> String {
        self.client_title(self.client_number(index), language)
    }

    pub(super) fn client_title(&self, client: u32, language: Language) -> String {
        if let Some(title) = self.client_titles.get(&client) {
            return title.clone();
        }
        let client = self.client_name(client);
        match self.time_base {
            TimeBase::Steps(_) => format!("p{client}"),
            TimeBase::Columns if client.parse::<u32>().is_err() => client,
            _ => say!(language, "client {client}", "客户端 {client}"),
        }
    }

    pub fn client_number(&self, index: usize) -> u32 {
        self.operation(index).client
    }

    /// Returns a client's name as written in the file.
    pub fn client_name(&self, client: u32) -> String {
        self.clients.get(client as usize).cloned().unwrap_or_else(|| client.to_string())
    }

    /// Returns the name of an operation's object, which may be empty.
    pub fn key(&self, index: usize) -> &str {
        &self.keys[self.operation(index).object as usize]
    }

    /// Returns the line on which an operation was invoked.
    pub fn line(&self, index: usize) -> usize {
        self.lines[index]
    }

    /// Describes an operation without its client and key, such as `wrote 3`.
    pub fn describe_action(&self, index: usize, language: Language) -> String {
        let operation = self.operation(index);
        let action = match operation.action {
            Action::Register(action) => describe_register_action(action, language),
            Action::Queue(action) => describe_queue_action(action, language),
            Action::Set(action) => describe_set_action(action, language),
            Action::Versioned(action) => describe_versioned_action(action, language),
            Action::Lock(LockAction::Acquire) => say!(language, "acquired the lock", "获得锁"),
            Action::Lock(LockAction::Release) => say!(language, "released the lock", "释放锁"),
        };
        match operation.end.is_some() {
            true => action,
            false => say!(language, "{action} (outcome unknown)", "{action}（结果未知）"),
        }
    }

    /// Describes an operation with its client and, if it has one, its key.
    pub fn describe_operation(&self, index: usize, language: Language) -> String {
        let Operation { client, object, .. } = self.operation(index);
        self.with_client_and_key(client, &self.describe_action(index, language), object, language)
    }

    pub(super) fn with_client_and_key(
        &self,
        client: u32,
        action: &str,
        object: u32,
        language: Language,
    ) -> String {
        let client = self.client_title(client, language);
        match self.keys[object as usize].as_str() {
            "" => say!(language, "{client} {action}", "{client} {action}"),
            key => say!(language, "{client} {action} at {key}", "{client} {action}（{key}）"),
        }
    }

    /// Says how a textbook's notation, or an ambiguous file, was understood.
    pub fn conventions(&self, language: Language) -> Vec<String> {
        let of_notation =
            [self.is_untimed.then_some(UNTIMED), self.assumes_queue.then_some(ASSUMED_QUEUE)];
        let mut all: Vec<String> =
            of_notation.iter().flatten().map(|it| it.say(language).to_owned()).collect();
        all.extend(self.remarks_on_file(language));
        if matches!(self.time_base, TimeBase::Columns) && self.register().is_some() {
            let value = self.initial_text();
            all.push(match self.is_initial_assumed {
                false => say!(language, "Registers start with {value}.", "寄存器的初始值为 {value}。"),
                true => say!(
                    language,
                    "Registers are assumed to start with {value}. To set other values, add a line such as `initially 5` or `initially x = 1, y = 2`.",
                    "假定寄存器的初始值为 {value}。要指定其他值，请加上一行，例如 `初始值为 5` 或 `初始 x = 1, y = 2`。"
                ),
            });
        }
        all
    }

    /// Says where the history departs from the plain reading of a file that a program wrote.
    pub(crate) fn remarks_on_file(&self, language: Language) -> Vec<String> {
        let readings =
            [self.assumes_pairs.then_some(ASSUMED_PAIRS), self.is_reordered.then_some(REORDERED)];
        let cut = self.cut_line.map(|line| {
            say!(
                language,
                "The file ends in the middle of line {line}, which was skipped.",
                "文件在第 {line} 行的中间结束，这一行已被跳过。"
            )
        });
        readings.iter().flatten().map(|it| it.say(language).to_owned()).chain(cut).collect()
    }

    /// Explains a verdict.
    pub fn explain(&self, verdict: &ConsistencyVerdict, language: Language) -> String {
        match verdict {
            ConsistencyVerdict::Yes { order }
                if let Some(value) = self.needed_assumption(order) =>
            {
                let value = format_value(value);
                say!(
                    language,
                    "One order of the operations explains every result, if the initial value is {value}.",
                    "存在一种操作顺序，能解释所有返回值，前提是初始值为 {value}。"
                )
            }
            ConsistencyVerdict::Yes { .. } => say!(
                language,
                "One order of the operations explains every result.",
                "存在一种操作顺序，能解释所有返回值。"
            ),
            ConsistencyVerdict::No(conflict) => {
                let why = self.explain_conflict(conflict, language);
                let quoted_number = self.explain_quoted_number(&conflict.operations, language);
                let mut sentences = vec![why.as_str()];
                if let Some(difference) = &quoted_number {
                    sentences.push(difference);
                } else if self.doubts_initial_values(conflict) {
                    sentences.push(OTHER_INITIAL.say(language));
                }
                if self.knossos_may_disagree(conflict) {
                    sentences.push(KNOSSOS.say(language));
                }
                sentences.join(language.gap())
            }
            ConsistencyVerdict::Unknown { visited } => say!(
                language,
                "The search reached its limit after {visited} states, without a verdict.",
                "搜索了 {visited} 个状态后达到上限，仍无结论。"
            ),
        }
    }

    /// True if a register's history in a Jepsen file is not linearizable because of a read of nil.
    fn knossos_may_disagree(&self, conflict: &Conflict) -> bool {
        let nil = RegisterAction::Read(Some(Value::default()));
        let reads_nil =
            |it: &usize| matches!(self.operation(*it).action, Action::Register(it) if *it == nil);
        matches!(self.model, DataModelKind::Register | DataModelKind::CasRegister)
            && matches!(self.time_base, TimeBase::Lines(_) | TimeBase::Indices(_))
            && conflict.constraint == OrderConstraint::RealTime
            && conflict.operations.iter().any(reads_nil)
    }

    /// True if a conflict may be due to an initial value that was only assumed.
    pub(crate) fn doubts_initial_values(&self, conflict: &Conflict) -> bool {
        let is_assumed = |read: usize| self.assumed_value(self.operation(read).object).is_some();
        conflict.operations.iter().any(|it| is_assumed(*it) && self.may_have_read_initial(*it))
    }

    /// True if an operation found a value, or the beginning of a text, that no client had written.
    fn may_have_read_initial(&self, read: usize) -> bool {
        let TypedHistory::Register(history) = &self.operations else { return false };
        let Operation { object, action, .. } = &history.operations[read];
        let Some(value) = action.observed().filter(|it| !self.is_initial(*object, it)) else {
            return false;
        };
        if !self.value_existed(read, self.end(read)) {
            return true;
        }

        let Value::Text(text) = &value else { return false };
        let wrote_beginning = |one: &Operation<RegisterAction>| match &one.action {
            RegisterAction::Append { end, .. } => text.starts_with(&**end),
            other => matches!(other.stored(), Some(Value::Text(it)) if text.starts_with(&**it)),
        };
        !history.operations.iter().any(|it| it.object == *object && wrote_beginning(it))
    }

    fn explain_conflict(&self, conflict: &Conflict, language: Language) -> String {
        if let Some((read, _)) = self.aborted_read(conflict) {
            let observation = self.observation(read, language);
            return say!(
                language,
                "{observation}, whose write had failed.",
                "{observation}，但写入它的操作已经失败。"
            );
        }

        match conflict.reason {
            ConflictReason::NeverWritten { read } => self.never_written(read, language),
            ConflictReason::Stale { read, .. } | ConflictReason::ReadTooEarly { read, .. }
                if !self.value_existed(read, u64::MAX) =>
            {
                self.never_written(read, language)
            }
            ConflictReason::Stale { read, .. } | ConflictReason::ReadTooEarly { read, .. }
                if !self.value_existed(read, self.end(read)) =>
            {
                let observation = self.observation(read, language);
                say!(
                    language,
                    "{observation} before any client began to write it.",
                    "{observation} 时，还没有客户端开始写入它。"
                )
            }
            ConflictReason::Stale { read, known }
                if let Some(text) = self.explain_stale_read([read, known], language) =>
            {
                text
            }
            ConflictReason::SumOutOfRange { read, bound, is_most } => {
                let client = self.client(read, language);
                let value = self.value_text(read);
                match is_most {
                    true => say!(
                        language,
                        "{client} read {value}; the additions until then sum to at most {bound}.",
                        "{client} 读到 {value}，但此前的累加结果至多是 {bound}。"
                    ),
                    false => say!(
                        language,
                        "{client} read {value}; the additions until then sum to at least {bound}.",
                        "{client} 读到 {value}，但此前的累加结果至少是 {bound}。"
                    ),
                }
            }
            ConflictReason::MissingAppend { read, append } => {
                let found = self.describe_operation(read, language);
                let added = self.describe_operation(append, language);
                say!(
                    language,
                    "{found}, which lacks a part that was there before: {added}.",
                    "{found}，但其中缺少此前已有的一段：{added}。"
                )
            }
            ConflictReason::LastResponse => {
                let told =
                    conflict.operations.iter().map(|it| self.describe_operation(*it, language));
                let told = list(language, told);
                say!(
                    language,
                    "The history can be explained until {told}; with this result, no valid order remains.",
                    "在“{told}”之前的一切都能解释；加上这个返回值，就没有任何顺序能成立。"
                )
            }
            ConflictReason::Unexplained => say!(
                language,
                "No order of the operations explains every result. The search reached its limit before it found which ones conflict.",
                "任何操作顺序都无法解释所有返回值。搜索在找出互相矛盾的操作之前达到了上限。"
            ),
            ConflictReason::BothCurrent { values: [one, other], .. }
            | ConflictReason::NeverCurrent { current: one, missing: other, .. }
                if let Some(text) = self.explain_interleaving([one, other], language) =>
            {
                text
            }
            ConflictReason::NoOrder
                if let Some(read) = self.find_unwritten(&conflict.operations) =>
            {
                self.never_written(read, language)
            }
            ConflictReason::NoOrder
            | ConflictReason::BothCurrent { .. }
            | ConflictReason::NeverCurrent { .. }
            | ConflictReason::Stale { .. }
            | ConflictReason::ReadTooEarly { .. } => self.explain_no_order(conflict, language),
        }
    }

    /// Explains why each of two values would have to be written before the other. `one` and `other`
    /// are the last operations to begin with each value, which is written at most once.
    fn explain_interleaving(&self, [one, other]: [usize; 2], language: Language) -> Option<String> {
        let TypedHistory::Register(history) = &self.operations else { return None };
        let operations = &history.operations;
        let accesses = |last: usize| {
            let (object, value) = (operations[last].object, self.observed_or_stored(last));
            (0..operations.len()).filter(move |index| {
                operations[*index].object == object && self.observed_or_stored(*index) == value
            })
        };
        // Names the operation with the value of `earlier` that ends first, if it precedes `later`.
        let precedence = |earlier: usize, later: usize| {
            let first = accesses(earlier).min_by_key(|index| self.end(*index))?;
            let is_before = self.end(first) <= operations[later].start;
            let [first, later] = [first, later].map(|it| self.describe_operation(it, language));
            is_before.then(|| say!(language, "{first} before {later}", "“{first}”先于“{later}”"))
        };

        let is_written = accesses(one).any(|index| operations[index].action.stored().is_some());
        let why_before = if !is_written {
            say!(language, "it is the initial value", "它是初始值")
        } else if self.is_initial(operations[one].object, &self.observed_or_stored(one)?) {
            // An initial value that is written again can be current twice.
            return None;
        } else {
            precedence(one, other)?
        };
        let why_after = precedence(other, one)?;

        let (one, other) = (self.value_text(one), self.value_text(other));
        Some(say!(
            language,
            "{one} must come before {other}, because {why_before}. But it must also come after {other}, because {why_after}.",
            "{one} 必须排在 {other} 之前，因为{why_before}；但它又必须排在 {other} 之后，因为{why_after}。"
        ))
    }

    /// Returns the operation of a conflict if it is the only one, and read a value that never existed.
    fn find_unwritten(&self, conflict: &[usize]) -> Option<usize> {
        let (TypedHistory::Register(history), &[read]) = (&self.operations, conflict) else {
            return None;
        };
        history.operations[read].action.observed()?;
        (!self.value_existed(read, u64::MAX)).then_some(read)
    }

    /// Returns the value that a register operation observed, or else the one that it stored.
    fn observed_or_stored(&self, index: usize) -> Option<Value> {
        let Action::Register(action) = self.operation(index).action else { return None };
        action.observed().or_else(|| action.stored().cloned())
    }

    fn value_text(&self, operation: usize) -> String {
        self.observed_or_stored(operation).as_ref().map_or_default(format_value)
    }

    /// Says which value an operation observed, and how: `client 1 read 4`.
    fn observation(&self, read: usize, language: Language) -> String {
        let client = self.client(read, language);
        let value = self.value_text(read);
        let TypedHistory::Register(history) = &self.operations else { return String::new() };
        match history.operations[read].action {
            RegisterAction::CompareAndSet { .. } if self.is_from_run() => {
                say!(
                    language,
                    "{client}'s update found {value}",
                    "{client} 的更新发现原值为 {value}"
                )
            }
            RegisterAction::CompareAndSet { .. } => say!(
                language,
                "{client}'s compare-and-set found {value}",
                "{client} 的比较并交换发现值为 {value}"
            ),
            RegisterAction::Append { .. } => {
                say!(language, "{client}'s append found {value}", "{client} 的追加发现值为 {value}")
            }
            _ => say!(language, "{client} read {value}", "{client} 读到 {value}"),
        }
    }

    /// Explains a read of a value that was never written successfully.
    fn never_written(&self, read: usize, language: Language) -> String {
        let observation = self.observation(read, language);
        say!(
            language,
            "{observation}, which no client wrote.",
            "{observation}，但没有客户端写入过它。"
        )
    }

    /// True for the history of a simulated run. No protocol has a compare-and-set: there it stands
    /// for a write or an addition whose result reveals the old value.
    pub(super) fn is_from_run(&self) -> bool {
        matches!(self.time_base, TimeBase::Steps(_))
    }

    fn end(&self, index: usize) -> u64 {
        self.operation(index).end.unwrap_or(u64::MAX)
    }

    /// True if the value that an operation read is known to be the initial value, or if another
    /// operation that began by `time` may have produced it.
    fn value_existed(&self, read: usize, time: u64) -> bool {
        let (TypedHistory::Register(history), Some(value)) =
            (&self.operations, self.observed_or_stored(read))
        else {
            return true;
        };
        let object = history.operations[read].object;
        let others = history.operations.iter().enumerate().filter(|(at, _)| *at != read);
        let mut all =
            others.map(|(_, one)| one).filter(|one| one.object == object && one.start <= time);
        let writes = |one: &Operation<RegisterAction>| match &one.action {
            RegisterAction::Append { .. } | RegisterAction::Add(_) => true,
            RegisterAction::CompareAndSet { new, .. } if one.end.is_none() => *new == value,
            action => action.stored() == Some(&value),
        };
        self.is_initial(object, &value) || all.any(writes)
    }

    /// Returns whether a register starts with `value`.
    fn is_initial(&self, object: u32, value: &Value) -> bool {
        self.register().is_some_and(|register| register.initial_value(object) == value)
    }

    /// Explains a stale read: `read` returned a value that `known` shows to have been replaced.
    fn explain_stale_read(&self, [read, known]: [usize; 2], language: Language) -> Option<String> {
        let TypedHistory::Register(history) = &self.operations else { return None };
        let old = self.value_text(read);
        let observation = self.observation(read, language);
        // The subject of the Chinese sentences.
        let reader = match (self.client(read, language), &history.operations[read].action) {
            (client, RegisterAction::CompareAndSet { .. }) if self.is_from_run() => {
                format!("{client} 的更新")
            }
            (client, RegisterAction::CompareAndSet { .. }) => format!("{client} 的比较并交换"),
            (client, _) => format!("{client} "),
        };
        let action = &history.operations[known].action;
        if let RegisterAction::Read(Some(new)) = action {
            let other = self.client(known, language);
            let new = format_value(new);
            return Some(say!(
                language,
                "{observation} after {other} had already read {new}.",
                "{other} 已经读到 {new}，{reader}后来读到的却还是 {old}。"
            ));
        }
        let new = format_value(action.stored()?);
        let value = self.observed_or_stored(read)?;
        let Operation { object, end, .. } = history.operations[read];
        let wrote_it = |one: &Operation<RegisterAction>| {
            one.object == object && one.end < end && one.action.stored() == Some(&value)
        };
        let was_written = history.operations.iter().any(|it| it.end.is_some() && wrote_it(it));
        Some(match self.is_initial(object, &value) || !was_written {
            true => say!(
                language,
                "{observation} after {new} had been written.",
                "{new} 已经写完，{reader}后来读到的却还是 {old}。"
            ),
            false => say!(
                language,
                "{observation} after {new} had overwritten it.",
                "{old} 已经被 {new} 取代，{reader}后来读到的却还是它。"
            ),
        })
    }

    /// Describes a timestamp: as a line, an index, a step or a time, depending on the history's
    /// source.
    pub(super) fn describe_time(&self, time: u64, language: Language) -> String {
        let nth = usize::try_from(time).unwrap_or(usize::MAX);
        let line = |lines: &Vec<usize>| lines.get(nth.checked_sub(1)?).copied();
        match &self.time_base {
            TimeBase::Lines(lines) if let Some(line) = line(lines) => {
                say!(language, "line {line}", "第 {line} 行")
            }
            TimeBase::Indices(all)
                if let Some(index) = nth.checked_sub(1).and_then(|it| all.get(it)) =>
            {
                say!(language, "index {index}", "序号 {index} 处")
            }
            TimeBase::Columns => {
                let column = time + 1;
                say!(language, "column {column}", "第 {column} 列")
            }
            TimeBase::Steps(steps) if let Some(step) = steps.get(nth) => {
                say!(language, "step {step}", "第 {step} 步")
            }
            _ => {
                let time = self.format_time(time);
                say!(language, "{time}", "时刻 {time}")
            }
        }
    }
}

fn describe_register_action(action: &RegisterAction, language: Language) -> String {
    match action {
        RegisterAction::Read(None) => say!(language, "read", "读取"),
        RegisterAction::Read(Some(value)) => {
            let value = format_value(value);
            say!(language, "read {value}", "读到 {value}")
        }
        RegisterAction::Write(value) => {
            let value = format_value(value);
            say!(language, "wrote {value}", "写入 {value}")
        }
        RegisterAction::Append { end, before: None } => {
            let end = quoted(end);
            say!(language, "appended {end}", "追加 {end}")
        }
        RegisterAction::Append { end, before: Some(before) } => {
            let end = quoted(end);
            let before = quoted(before);
            say!(language, "appended {end} to {before}", "在 {before} 之后追加 {end}")
        }
        RegisterAction::Add(more) => say!(language, "added {more}", "加上 {more}"),
        RegisterAction::CompareAndSet { expected, new, was_set } => {
            let expected = format_value(expected);
            let new = format_value(new);
            match was_set {
                Some(true) => {
                    say!(language, "changed {expected} to {new}", "把 {expected} 改为 {new}")
                }
                Some(false) => say!(
                    language,
                    "failed to change {expected} to {new} (value mismatch)",
                    "想把 {expected} 改为 {new}，但当前值不是 {expected}"
                ),
                None => say!(
                    language,
                    "tried to change {expected} to {new}",
                    "尝试把 {expected} 改为 {new}"
                ),
            }
        }
    }
}

fn describe_queue_action(action: &QueueAction, language: Language) -> String {
    match action {
        QueueAction::Enqueue(value) => {
            let value = format_value(value);
            say!(language, "enqueued {value}", "入队 {value}")
        }
        QueueAction::Dequeue(None) => say!(language, "dequeued", "出队"),
        QueueAction::Dequeue(Some(None)) => {
            say!(language, "found the queue empty", "发现队列为空")
        }
        QueueAction::Dequeue(Some(Some(value))) => {
            let value = format_value(value);
            say!(language, "dequeued {value}", "出队得到 {value}")
        }
    }
}

fn describe_set_action(action: &SetAction, language: Language) -> String {
    match action {
        SetAction::Add(value) => {
            let value = format_value(value);
            say!(language, "added {value}", "加入 {value}")
        }
        SetAction::Read(None) => say!(language, "read the set", "读取集合"),
        SetAction::Read(Some(values)) if values.is_empty() => {
            say!(language, "found the set empty", "发现集合为空")
        }
        SetAction::Read(Some(values)) => {
            let values = list(language, values.iter().map(format_value));
            say!(language, "found {values}", "读到集合 {values}")
        }
    }
}

fn describe_versioned_action(action: &VersionedAction, language: Language) -> String {
    match action {
        VersionedAction::Get(None) => say!(language, "read", "读取"),
        VersionedAction::Get(Some(None)) => say!(language, "found no such key", "没有找到该键"),
        VersionedAction::Get(Some(Some((value, version)))) => {
            let value = format_value(value);
            say!(language, "read {value} at version {version}", "读到 {value}（版本 {version}）")
        }
        VersionedAction::Put { value, version, answer } => {
            let value = format_value(value);
            match answer {
                PutResult::Done => say!(
                    language,
                    "wrote {value} over version {version}",
                    "在版本 {version} 上写入 {value}"
                ),
                PutResult::Refused => say!(
                    language,
                    "failed to write {value} (version was not {version})",
                    "想在版本 {version} 上写入 {value}，但当前是另一版本"
                ),
                PutResult::Maybe => say!(
                    language,
                    "may have written {value} over version {version}",
                    "可能在版本 {version} 上写入了 {value}"
                ),
            }
        }
    }
}
