//! The system model of a search: the fault budget that it allows, and the runs that it leaves out.

use super::Driver;
use super::query::fault_budget;
use crate::explore::{max_faults, system_model};
use bivalent_engine::check::VerdictStatus;
use bivalent_engine::run::{Protocol, ProtocolText};
use bivalent_engine::sim::{CrashModel, Recovery, SystemModel, Timing};
use bivalent_portfolio::tuning::{
    EARLY_PROOF_PROCESSES, MAX_INVENTED_MESSAGES, RANDOM_ROUNDS_FACTOR,
};
use bivalent_wire::words::{Language, Phrase, join_sentences};
use bivalent_wire::{FaultBudget, phrase, say};

const FIFO: Phrase = phrase!("FIFO links", "FIFO 链路");
const NO_LOSS: Phrase = phrase!("no message loss", "消息不丢失");
const LOSS: Phrase = phrase!("messages may be lost", "消息可能丢失");
const NO_DUPLICATES: Phrase = phrase!("no duplicates", "消息不重复");
const DUPLICATES: Phrase = phrase!("messages may be duplicated", "消息可能重复");
const ON_TIME: Phrase =
    phrase!("timers on time; messages take no time", "定时器准时；消息传递不耗时");
const ACCURATE_TIMEOUTS: Phrase = phrase!(
    "a request times out only if its receiver is down or cut off",
    "只有接收者崩溃或链路中断时，请求才会超时"
);
const FORGERIES: Phrase = phrase!(
    "A Byzantine process withholds messages, or changes numbers in them to 0, 1, an adjacent number or 1000.",
    "拜占庭节点会扣下消息，或把其中的数改成 0、1、相邻的数或 1000。"
);

const HEALING: Phrase = phrase!("healing of cut links", "恢复被切断的链路");
const DISK_LOSS: Phrase = phrase!("lost disks", "磁盘数据丢失");
const PARTIAL_STEPS: Phrase = phrase!(
    "crashes inside a step, other than just before a message or a disk write",
    "一步之内的崩溃（即将发送消息或写盘时的除外）"
);
const FORBIDDEN_CRASHES: Phrase =
    phrase!("crashes that break the protocol's assumptions", "违反协议假设的崩溃");
const OTHER_MESSAGES: Phrase = phrase!(
    "made-up messages beyond a sample of the program's own, each with at most two values changed",
    "样本之外的伪造消息（样本取自程序发出的消息，每条最多改两个值）"
);
const OTHER_LIES: Phrase = phrase!(
    "replays, collusion, two forgeries in one step, and forged values other than 0, 1, 1000 and adjacent ones",
    "重放、合谋、一步之内的两次篡改，以及 0、1、1000 和相邻值之外的篡改值"
);
const CLOCKS: Phrase = phrase!("changing clock readings", "时钟读数的变化");

impl Driver<'_> {
    pub(super) fn system_model(&self) -> SystemModel {
        system_model(self.start())
    }

    /// False if the system model rules out crashes.
    pub(super) fn may_crash(&self) -> bool {
        self.system_model().crashes.is_none_or(|it| it.max > 0)
    }

    /// True if a link is cut at the start.
    pub(super) fn has_cuts(&self) -> bool {
        !self.start().engine().network().cuts.is_empty()
    }

    /// The largest fault budget from the current step; `None` if no system model is declared.
    pub(super) fn max_faults(&self) -> Option<FaultBudget> {
        self.system_model().is_declared().then(|| fault_budget(max_faults(self.start())))
    }

    /// Returns the faults that the protocol exists to tolerate. A program's are those that it declares.
    pub(super) fn tolerated_faults(&self) -> FaultBudget {
        let (model, is_program) = (self.system_model(), self.program().is_some());
        if let Some(max) = self.max_faults() {
            let declared =
                |count: u8| if is_program && count < u8::MAX { count } else { count.min(1) };
            return FaultBudget {
                crashes: model.crashes.map_or(0, |_| declared(max.crashes)),
                timeouts: u8::from(model.timing == Timing::OnTime && model.loss == Some(true)),
                duplicates: u8::from(model.duplication == Some(true)),
                lies: declared(max.lies),
            };
        }
        if is_program {
            return FaultBudget::default();
        }
        // Settings that cost liveness, such as Paxos's `learn=off`, do not change the purpose.
        let protocol = self.run.protocol();
        let guarantees = protocol.guarantees(&protocol.default_scenario());
        let is_byzantine = guarantees.iter().any(|one| !one.behaviours.is_empty());
        let survives_crashes =
            guarantees.iter().any(|one| one.max_faulty > 0 || one.tolerates_loss);
        // Without a message in flight, nothing happens before a timeout.
        let is_idle = self.start().engine().configuration().buffer.is_empty();
        let goal = self.run.goal();
        let needs_timeout = survives_crashes && is_idle || goal.decides_on_timeout;
        FaultBudget {
            crashes: u8::from(survives_crashes && !is_byzantine),
            // Most of a protocol's rules protect a change of leader, so a search without one tests
            // few of them.
            timeouts: goal.leader_change_timeouts.max(u8::from(needs_timeout)),
            duplicates: 0,
            lies: u8::from(is_byzantine),
        }
    }

    /// Returns the faults with which to verify the protocol early, if it is small and likely correct.
    pub fn early_proof(&self) -> Option<FaultBudget> {
        let is_suspect = self.program().is_some() || self.run.scenario().settings.has_bug();
        (!is_suspect && self.run.scenario().processes <= EARLY_PROOF_PROCESSES)
            .then(|| self.tolerated_faults())
    }

    /// Lists the assumptions that the protocol, program or link declares; empty if there are none.
    pub(super) fn describe_assumptions(&self, language: Language) -> String {
        let model = self.system_model();
        let links = [
            model.fifo.then_some(FIFO),
            model.loss.map(|may_lose| if may_lose { LOSS } else { NO_LOSS }),
            model.duplication.map(|may_copy| if may_copy { DUPLICATES } else { NO_DUPLICATES }),
            (model.timing == Timing::OnTime).then_some(ON_TIME),
            (model.timing == Timing::AccurateTimeouts).then_some(ACCURATE_TIMEOUTS),
        ];
        let mut all: Vec<_> =
            links.into_iter().flatten().map(|it| it.say(language).to_owned()).collect();
        all.extend(model.crashes.map(|crashes| describe_crashes(crashes, language)));
        all.extend(match model.byzantine {
            0 => None,
            1 => Some(say!(language, "at most one Byzantine process", "最多一个拜占庭节点")),
            count => Some(say!(
                language,
                "at most {count} Byzantine processes",
                "最多 {count} 个拜占庭节点"
            )),
        });
        all.extend(self.run.describe_exempt_processes(language));
        if all.is_empty() {
            return String::new();
        }

        let all = all.join(phrase!("; ", "；").say(language));
        let declared = say!(language, "Assumed: {all}.", "假设：{all}。");
        join_sentences(&[&declared, &self.describe_monitored_assumptions(language)], language)
    }

    /// States the protocol's own assumptions, which a search never breaks; empty if there are none.
    fn describe_monitored_assumptions(&self, language: Language) -> String {
        let mut statements = Vec::new();
        for monitor in self.start().monitors() {
            if monitor.assumptions_hold(&[]).is_none() {
                continue;
            }
            let verdict = monitor.verdict(self.start().engine(), language);
            if verdict.status == VerdictStatus::Holds {
                statements.push(verdict.why);
            }
        }
        if statements.is_empty() {
            return String::new();
        }

        let statements = self.run.with_names(statements.join(language.gap()));
        say!(language, "In every searched run: {statements}", "搜索的每次运行都满足：{statements}")
    }

    /// Describes the runs that every search leaves out.
    pub(super) fn describe_model_bounds(&self, language: Language) -> String {
        let SystemModel { rounds, byzantine, .. } = self.system_model();
        let random = rounds.saturating_mul(RANDOM_ROUNDS_FACTOR);
        let rounds = (rounds > 0).then(|| {
            say!(
                language,
                "Periodic rounds per run, over all nodes: at most {rounds} in exhaustive searches and {random} in random ones.",
                "每次运行中所有节点的周期性维护次数：穷举搜索最多 {rounds} 次，随机搜索最多 {random} 次。"
            )
        });
        let forgeries = (byzantine > 0).then(|| {
            let (changes, few, many) = (FORGERIES.say(language), MAX_INVENTED_MESSAGES, MAX_INVENTED_MESSAGES * RANDOM_ROUNDS_FACTOR);
            say!(
                language,
                "{changes} Messages made up per run: at most {few} in exhaustive searches and {many} in random ones.",
                "{changes}每次运行中凭空伪造的消息：穷举搜索最多 {few} 条，随机搜索最多 {many} 条。"
            )
});
        let cuts = self.has_cuts().then(|| {
            say!(
                language,
                "This holds only while the cut links stay cut.",
                "结论只在被切断的链路保持切断时成立。"
            )
        });
        let all = [rounds, forgeries, cuts].into_iter().flatten();
        all.chain(self.dormant_bug_warnings(language)).collect::<Vec<_>>().join(language.gap())
    }

    /// Returns the warnings that an injected bug has no effect with the run's settings.
    pub(super) fn dormant_bug_warnings(&self, language: Language) -> Vec<String> {
        let scenario = self.run.scenario();
        let warnings =
            |settings| self.run.protocol().warnings(settings, scenario.processes, language);
        let mut correct = scenario.settings.clone();
        for bug in scenario.settings.injected_bugs(language) {
            _ = correct.set(&bug.parameter, &bug.restored);
        }
        let unrelated = warnings(&correct);
        warnings(&scenario.settings).into_iter().filter(|it| !unrelated.contains(it)).collect()
    }

    fn recovery(&self) -> Recovery {
        match self.system_model().crashes {
            Some(CrashModel { recovers: false, .. }) => Recovery::Never,
            _ => self.start().engine().crash_semantics().recovery,
        }
    }

    pub(super) fn crash_title(&self) -> Phrase {
        match self.recovery() {
            Recovery::Never => phrase!("permanent crashes", "永久崩溃"),
            Recovery::Stable => phrase!("crashes with recovery", "崩溃后恢复"),
            Recovery::Amnesia => phrase!("crashes with disk loss", "崩溃并丢失磁盘数据"),
        }
    }

    /// Names what the simulator can do within the fault budget and the assumptions, but no search does.
    pub(super) fn omissions(&self) -> impl Iterator<Item = Phrase> {
        let (engine, model, is_program) =
            (self.start().engine(), self.system_model(), self.program().is_some());
        let may_crash = self.may_crash();
        let may_lie = !engine.configuration().byzantine_behaviours().is_empty();
        let has_assumptions =
            self.start().monitors().iter().any(|it| it.assumptions_hold(&[]).is_some());
        let all = [
            (self.has_cuts(), HEALING),
            (may_crash && self.recovery() == Recovery::Stable, DISK_LOSS),
            (may_crash && is_program, PARTIAL_STEPS),
            (may_crash && has_assumptions, FORBIDDEN_CRASHES),
            (may_lie && is_program, OTHER_MESSAGES),
            (may_lie && !is_program, OTHER_LIES),
            (model.reads_clocks || !is_program && !model.is_declared(), CLOCKS),
        ];
        all.into_iter().filter_map(|(is_omitted, what)| is_omitted.then_some(what))
    }
}

fn describe_crashes(CrashModel { max, recovers }: CrashModel, language: Language) -> String {
    let kind = match recovers {
        true => phrase!("crash-recovery", "崩溃-恢复"),
        false => phrase!("crash-stop", "崩溃-停止"),
    };
    let kind = kind.say(language);
    match max {
        0 => say!(language, "no crashes", "没有崩溃"),
        1 => say!(language, "at most one crash ({kind})", "最多一次崩溃（{kind}）"),
        u8::MAX => say!(language, "{kind} failures", "{kind}故障"),
        _ => say!(language, "at most {max} crashes ({kind})", "最多 {max} 次崩溃（{kind}）"),
    }
}
