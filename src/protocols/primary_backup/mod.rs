//! Primary-backup replication of a key-value store, as in many databases.
//!
//! It was first described by P. Alsberg and J. Day, *A Principle for Resilient Sharing of
//! Distributed Resources*, ICSE 1976. There, a second host learns of a write before the client is
//! answered, and a backup takes over when the primary fails. This model guarantees neither.
//!
//! All writes go to the primary, which orders them. It sends its whole store to the backups, which
//! keep it if it is newer than theirs. Reads also go to the primary, the only replica that is
//! always current. The store is therefore linearizable, whether or not writes wait for every
//! backup. If they do (synchronous replication), a single crash blocks all writes. If not,
//! replication is asynchronous.
//!
//! Many systems serve reads from the local replica for speed, which is the injected bug `own-copy`.
//! The store is then still sequentially consistent with synchronous replication. With asynchronous
//! replication, a client may miss even its own write. The bug `last-arrival` also ignores message
//! reordering, so a backup can revert to an older store.
//!
//! The primary never changes. After it crashes, all wait until it recovers from its disk. Failover
//! would require agreement on the new primary, which is what [`paxos`](super::paxos) and
//! [`pbft`](super::pbft) provide.

mod causes;
pub mod messages;
mod outcome;
mod picture;
pub mod process;
mod termination;
#[cfg(test)]
mod tests;

use crate::shared::access::{self, INPUTS, Input, Output, Workload, colour_value};
use crate::shared::picture::picture_hooks;
use crate::shared::reasons;
use crate::shared::roles;
use crate::shared::{content, labels};
use bivalent_engine::check::{Monitor, Value, register_monitors};
use bivalent_engine::run::{
    Cause, EnumOption, Guarantee, InputError, LazyTrace, Milestone, Parameter, ProcessSummary,
    Protocol, ProtocolInfo, ProtocolSettings, ProtocolText, Scenario, ScenarioSpec, StateEntry,
    option_names,
};
use bivalent_engine::run::{Goal, GoalText, Purpose, Standing};
use bivalent_engine::sim::{GlobalState, ProcessId, ProcessSet};
use bivalent_wire::ParameterGroup;
use bivalent_wire::presentation::{Presentation, ViewKind};
use bivalent_wire::property::TERMINATION;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use messages::{Message, Reason, StoreOperation, Timer, VersionedStore};
use process::{Bug, Config, Disk, PrimaryBackupProcess};

#[derive(Clone, Copy, Debug, Default)]
pub struct PrimaryBackup;

const BUGS: [EnumOption<Bug>; 3] = [
    (Bug::None, "none", phrase!("none", "无")),
    (
        Bug::LocalReads,
        "own-copy",
        phrase!("reads use only the local replica", "读操作只读本地副本"),
    ),
    (
        Bug::LastArrivalWins,
        "last-arrival",
        phrase!(
            "reads use the local replica, which can revert to an older version",
            "读操作只读本地副本，而副本可能退回旧版本"
        ),
    ),
];

const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS));

const WAITING: [EnumOption<bool>; 2] = [
    (false, "no", phrase!("for the primary only", "只等主节点")),
    (true, "yes", phrase!("for every backup", "等每个备份")),
];

const WAITS: Parameter = Parameter::new_choice(
    "waits",
    phrase!("a write waits", "写操作等待"),
    phrase!("Which replicas a write waits for before it returns.", "写操作返回之前要等哪些副本。"),
    &option_names(WAITING),
)
.in_group(ParameterGroup::Basics);

const OPERATIONS: Parameter = Parameter::new_operation_count(3);

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "primary-backup",
    title: phrase!("Primary-backup", "主备复制"),
    summary: phrase!(
        "A primary orders writes and replicates them to backups, with no failover. What do readers see?",
        "主节点给写入排序并复制到备份节点，没有故障转移。读操作会看到什么？",
    ),
    paper: "Alsberg, Day, A Principle for Resilient Sharing of Distributed Resources, ICSE 1976; here without failover",
    parameters: &[WAITS, OPERATIONS, BUG, Parameter::OPERATION_PAUSE],
    inputs: INPUTS.split_at(2).1,
    kinds: &[
        ("request", phrase!("request", "请求")),
        ("reply", phrase!("reply", "应答")),
        ("copy", phrase!("update", "更新")),
        ("kept", phrase!("ack", "确认")),
    ],
    is_store: true,
    presentation: Presentation::new(ViewKind::Diagram, ViewKind::Grid)
        .with_history()
        .with_leader(phrase!("primary", "主节点")),
    lesson: Some("registers"),
    milestone: Some(Milestone {
        year: 1976,
        idea: phrase!(
            "One primary replicates to its backups, as in many databases today.",
            "一个主节点向各备份节点复制数据，许多数据库至今如此。"
        ),
        run: Some("n=3"),
    }),
};

impl Protocol for PrimaryBackup {
    type Process = PrimaryBackupProcess;

    const SCENARIOS: &'static [ScenarioSpec] = content::primary_backup::SCENARIOS;

    fn info(&self) -> &ProtocolInfo {
        &ABOUT
    }

    fn process(&self, _: ProcessId, n: u32, settings: &ProtocolSettings) -> PrimaryBackupProcess {
        let rules = Config {
            bug: settings.selected_option(&BUG, &BUGS),
            is_synchronous: settings.selected_option(&WAITS, &WAITING),
            workload: Workload::from_settings(settings, &OPERATIONS),
        };
        PrimaryBackupProcess::new(rules, n)
    }

    fn standing(&self, _: &PrimaryBackupProcess, p: ProcessId, _: u32) -> Standing {
        roles::leader_or_not(p == process::PRIMARY, &roles::PRIMARY)
    }

    fn guarantees(&self, _: &Scenario) -> Vec<Guarantee> {
        vec![Guarantee { tolerates_loss: true, ..Guarantee::despite_delays(TERMINATION) }]
    }

    fn monitors(&self, _: &ProtocolSettings) -> Vec<Box<dyn Monitor<PrimaryBackupProcess>>> {
        register_monitors()
    }

    fn parse_input(&self, text: &str) -> Result<Input, InputError> {
        access::parse_input(ABOUT.inputs, text)
    }
}

fn format_operation(StoreOperation { key, writes }: &StoreOperation) -> String {
    writes.map_or_else(|| format!("{key}?"), |value| format!("{key} := {value}"))
}

fn store_entries(state: &VersionedStore) -> Vec<StateEntry> {
    access::store_entries(state.values.map(Value))
}

impl ProtocolText for PrimaryBackup {
    fn find_cause(
        &self,
        trace: LazyTrace<'_, PrimaryBackupProcess>,
        language: Language,
    ) -> Option<Cause> {
        causes::find(&trace(), language)
    }

    fn process_summary(
        &self,
        member: &PrimaryBackupProcess,
        disk: &Disk,
        _: u32,
        _: Language,
    ) -> ProcessSummary {
        let written =
            |state: &VersionedStore| StateEntry::new(phrase!("writes", "写入次数"), state.version);
        let does = member.pending.iter().map(|one| {
            StateEntry::new(phrase!("operation", "操作"), format_operation(one))
                .with_proposed_value(one.writes)
        });
        let state = &member.disk.store;
        ProcessSummary {
            highlights: store_entries(state).into_iter().chain(does.clone()).collect(),
            state: store_entries(state).into_iter().chain([written(state)]).chain(does).collect(),
            stable: store_entries(&disk.store).into_iter().chain([written(&disk.store)]).collect(),
            ..ProcessSummary::default()
        }
    }

    picture_hooks!(labels_in_run, message_label, arrow_label, grid);

    fn kind_of(&self, message: &Message) -> usize {
        match message {
            Message::Request(..) => 0,
            Message::Reply(..) => 1,
            Message::Replicate(_) => 2,
            Message::Ack(_) => 3,
        }
    }

    fn describe_message(&self, message: &Message, _: Language) -> String {
        match message {
            Message::Request(_, one) => format_operation(one),
            Message::Reply(_, value) => value.to_string(),
            Message::Replicate(store) => picture::format_store(*store),
            Message::Ack(number) => number.to_string(),
        }
    }

    fn proposed_value(&self, message: &Message) -> Option<Value> {
        match message {
            Message::Request(_, one) => one.writes,
            Message::Reply(_, value) => colour_value(*value),
            Message::Replicate(_) | Message::Ack(_) => None,
        }
    }

    fn timer_title(&self, timer: Timer) -> Phrase {
        match timer {
            Timer::NextOperation => labels::NEXT_OPERATION_TIMER,
            Timer::Retry => labels::RETRY_TIMER,
            Timer::Replicate => phrase!("resend updates", "重发更新"),
        }
    }

    fn describe_input(&self, p: ProcessId, input: &Input, language: Language) -> String {
        access::describe_input(p, *input, language)
    }

    fn describe_output(&self, output: &Output, language: Language) -> Option<String> {
        Some(output.describe(language))
    }

    fn final_value(&self, output: &Output) -> Option<Value> {
        output.value_read()
    }

    fn goal(&self, _: &Scenario, _: &dyn GlobalState<Self::Process>) -> Goal {
        Goal::new(Purpose::Requests).with_request("write-a").with_read("read-a").never_giving_up()
    }

    fn goal_text(&self) -> &'static dyn GoalText {
        &outcome::Store
    }

    fn explain_blocking(
        &self,
        all: &dyn GlobalState<Self::Process>,
        waiting: ProcessSet,
        language: Language,
    ) -> Option<String> {
        termination::explain_blocking(all, waiting, language)
    }

    fn describe_reason(&self, reason: &Reason, language: Language) -> String {
        match reason {
            Reason::Busy => reasons::describe_operation_in_progress(language),
            Reason::StaleReply => reasons::describe_stale_reply(language),
            Reason::Outdated => {
                say!(language, "its replica is at least as recent", "它的副本不比这个旧")
            }
        }
    }
}
