//! The faults before the start of a search that the program's declarations rule out.
//!
//! A program promises nothing about the continuations of such a run, so none of them is searched.

use super::Driver;
use super::timing::overtakes_shorter_timer;
use bivalent_engine::run::{LoggedEffect, TimeMachine};
use bivalent_engine::sim::{
    Action, Event, LossReason, MessageId, Process, ProcessId, Recovery, Timing,
};
use bivalent_protocols::AnyProcess;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use std::collections::BTreeMap;

const CRASHES: Phrase = phrase!("more crashes than declared", "崩溃次数超过了声明的上限");
const CORRECT: Phrase = phrase!("a crash of a correct process", "声明为 correct 的进程崩溃了");
const RESTART: Phrase = phrase!("a restart after a crash", "进程在崩溃后重启了");
const DISK: Phrase = phrase!("a lost disk", "磁盘数据丢失了");
const BYZANTINE: Phrase =
    phrase!("more Byzantine processes than declared", "拜占庭节点超过了声明的数量");
const LOSS: Phrase = phrase!("a lost message", "有消息丢失");
const CUT: Phrase = phrase!("a cut link", "有链路被切断");
const DUPLICATE: Phrase = phrase!("a duplicated message", "有消息重复");
const REORDERING: Phrase = phrase!("a message that overtakes another", "有消息乱序到达");
const EARLY_TIMER: Phrase = phrase!("a timer that is not on time", "有定时器没有准时触发");

impl Driver<'_> {
    /// Says how the run up to the current step breaks the program's assumptions, if it does.
    pub fn describe_breach(&self, language: Language) -> Option<String> {
        let breach = self.breach().filter(|_| !self.assumed.is_task)?.say(language);
        Some(say!(
            language,
            "Nothing was searched, because this run already breaks the program's assumptions: it has {breach}. Search from before that, or declare the fault.",
            "没有进行搜索，因为这次运行已经违反了程序的假设：{breach}。请从此前的步骤开始搜索，或者声明这种故障。"
        ))
    }

    /// True if the faults of the run up to the current step are among those that a search would try,
    /// so that its failure is a counterexample. Only declared faults count if it `misses_goal`.
    pub fn keeps_assumptions(&self, misses_goal: bool) -> bool {
        let model = self.system_model();
        let excuses_any_wait = |action: &Action| match action {
            Action::Crash(_) | Action::CrashDuring(..) | Action::CrashDuringRestart(..) => {
                model.crashes.is_none()
            }
            Action::Drop(id) => model.loss.is_none() && !self.has_failed_since(id.from, 0),
            Action::Duplicate(_) => model.duplication.is_none(),
            Action::Cut(..) | Action::Partition(_) | Action::Mute(_) | Action::Deafen(_) => true,
            other => matches!(other, Action::Pause(_) | Action::Hold(_)),
        };
        let is_excused =
            misses_goal && self.past_interventions().any(|it| excuses_any_wait(&it.action));
        !is_excused && self.breach().is_none()
    }

    fn breach(&self) -> Option<Phrase> {
        self.program()?;
        let (model, engine) = (self.system_model(), self.start().engine());
        let all = engine.configuration();
        let planned = all.process_ids().filter(|p| engine.planned_crash(*p).is_some());
        let crashed: Vec<_> = engine.past_crashes().iter().map(|it| it.1).chain(planned).collect();
        let has_restart =
            engine.past_crashes().iter().any(|it| !all.state_of(it.1).status.is_down());
        let keeps_disks = engine.crash_semantics().recovery != Recovery::Amnesia;

        let (crashes, is_reliable) = (model.crashes, model.loss == Some(false));
        let is_limited = |max: u8| max < u8::MAX;
        let has_too_many_crashes =
            crashes.is_some_and(|it| is_limited(it.max) && crashed.len() > it.max.into());
        let breaches = [
            (has_too_many_crashes, CRASHES),
            (crashed.iter().any(|p| !all.state_of(*p).process.may_crash()), CORRECT),
            (crashes.is_some_and(|it| !it.recovers) && has_restart, RESTART),
            (crashes.is_some() && keeps_disks && !engine.storage_losses().is_empty(), DISK),
            (engine.byzantine_onsets().len() > model.byzantine.into(), BYZANTINE),
            (is_reliable && self.has_effect(&|it| self.is_loss(it)), LOSS),
            (is_reliable && self.has_cuts(), CUT),
            (model.duplication == Some(false) && self.has_effect(&is_duplicate), DUPLICATE),
            (model.fifo && !engine.network().fifo && self.has_reordering(), REORDERING),
            (model.timing == Timing::OnTime && self.has_early_timer(), EARLY_TIMER),
        ];
        breaches.into_iter().find_map(|(is_breached, fault)| is_breached.then_some(fault))
    }

    pub(super) fn has_effect(&self, is_wanted: &dyn Fn(&LoggedEffect<AnyProcess>) -> bool) -> bool {
        let log = self.run.log();
        (0..=self.run.current_step()).flat_map(|step| log.effects(step)).any(is_wanted)
    }

    /// True if a process is Byzantine, or has crashed in `step` or later.
    fn has_failed_since(&self, p: ProcessId, step: u32) -> bool {
        let engine = self.start().engine();
        engine.byzantine_onsets().iter().any(|(_, q)| *q == p)
            || engine.past_crashes().iter().any(|(crash, q)| *q == p && *crash >= step)
    }

    /// True if even a reliable link need not deliver a message, because one of its ends has failed.
    fn is_optional(&self, id: MessageId, to: ProcessId) -> bool {
        let sent = self.run.log().send_step(id);
        let receiver = self.start().engine().configuration().get(to);
        receiver.is_none_or(|it| it.status.is_down())
            || sent
                .is_some_and(|step| [id.from, to].iter().any(|p| self.has_failed_since(*p, step)))
    }

    fn is_loss(&self, effect: &LoggedEffect<AnyProcess>) -> bool {
        let LoggedEffect::Lost { id, to, why, .. } = effect else { return false };
        matches!(why, LossReason::Link | LossReason::Cut | LossReason::Dropped)
            && !self.is_optional(*id, *to)
    }

    /// True if a message has arrived before an older one on its link.
    fn has_reordering(&self) -> bool {
        let log = self.run.log();
        let arrivals = (1..=self.run.current_step()).filter_map(|step| {
            let Event::Deliver { id, to, .. } = *log.event(step)? else { return None };
            Some((id, to))
        });

        let mut latest = BTreeMap::new();
        for (id, to) in arrivals {
            if latest.insert((id.from, to), id).is_some_and(|previous| previous > id) {
                return true;
            }
        }
        let mut in_transit = self.start().engine().configuration().buffer.iter();
        in_transit.any(|(_, it)| latest.get(&(it.id.from, it.to)).is_some_and(|last| *last > it.id))
    }

    /// True if a timer has fired before a shorter one, or if time has passed for it while a message
    /// was in transit.
    fn has_early_timer(&self) -> bool {
        let scenario = self.past_scenario();
        let Ok(mut machine) = TimeMachine::new(*self.run.protocol(), &scenario) else {
            return false;
        };

        let log = self.run.log();
        (1..=scenario.at).any(|step| {
            let Some(record) = log.step_record(step) else { return false };
            let Event::Fire { id, .. } = record.event else { return false };
            machine.seek(step - 1);

            let engine = machine.engine();
            let is_overdue = engine.configuration().buffer.iter().any(|(key, it)| {
                engine.delivery_state(key).sent < record.time && !self.is_optional(it.id, it.to)
            });
            is_overdue || overtakes_shorter_timer(&machine, id)
        })
    }
}

fn is_duplicate(effect: &LoggedEffect<AnyProcess>) -> bool {
    matches!(effect, LoggedEffect::Sent { id, .. } if id.copy > 0)
}
