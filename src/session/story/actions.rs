//! Lists what was done to a run.

use super::messages::{Fate, ToldMessage, describe};
use crate::actions::{ActionKinds, is_one_drag};
use crate::describe::describe_intervention;
use crate::outcome::{Outcomes, is_wave};
use crate::overlay::asked_to_join;
use crate::run::Run;
use bivalent_engine::run::{Intervention, ProtocolText, Trigger};
use bivalent_engine::sim::Action;
use bivalent_protocols::paxos::table;
use bivalent_wire::words::{Language, list as join_names};
use bivalent_wire::{ActionKind, say};

/// The number of first and of last actions that are described in full, which searches the log.
const DETAILED_ACTIONS: usize = 50;

/// The requests that inject a fault, override the algorithm, or change the membership or the leader.
const DISTURBING_REQUESTS: [&str; 9] =
    ["flip", "suspect", "commit", "abort", "add", "remove", "replace", "leave", "transfer"];

/// An intervention that took effect.
pub(super) struct ToldAction {
    pub step: u32,
    pub action: Action,
    pub kind: ActionKind,
    /// A description: `p3 crashes`.
    pub clause: String,
    /// The message that the action affects, if it is described in full.
    pub message: Option<ToldMessage>,
    /// True if it fires a timer by which a process gives up waiting, such as an election timeout.
    pub is_timeout: bool,
    /// True if the app has added this request: a test, a value to propose, or maintenance.
    pub is_added: bool,
}

impl ToldAction {
    fn new(done: &Intervention, kind: ActionKind, clause: String) -> Self {
        let Intervention { step, action } = done.clone();
        Self { step, action, kind, clause, message: None, is_timeout: false, is_added: false }
    }

    pub fn is_request(&self) -> bool {
        self.kind == ActionKind::Request
    }

    pub fn is_repair(&self) -> bool {
        self.kind == ActionKind::Repair
    }

    pub fn is_fault(&self) -> bool {
        !self.is_request() && !self.is_repair()
    }

    /// True for a request that is no ordinary use of the algorithm.
    pub fn is_disturbing_request(&self) -> bool {
        let Action::Input(_, request) = &self.action else { return false };
        let verb = request.split('.').next().unwrap_or_default();
        DISTURBING_REQUESTS.contains(&verb) || asked_to_join(&self.action).is_some()
    }

    /// True if this gives Byzantine processes another behaviour before they have used the `earlier`.
    pub fn replaces(&self, earlier: &Self) -> bool {
        let (Action::SetBehaviour(before, _), Action::SetBehaviour(now, _)) =
            (&earlier.action, &self.action)
        else {
            return false;
        };
        earlier.leads_to(self) && !self.is_repair() && before.iter().all(|p| now.contains(p))
    }

    /// True if nothing happens between the two.
    pub fn leads_to(&self, next: &Self) -> bool {
        self.step + 1 == next.step
    }
}

/// Returns the faults and repairs up to the current step, and the requests and fired timers that the
/// built-in scenario lacks. It leaves out refused interventions, those that only order events, and
/// the requests that replay a table.
pub(super) fn list(outcomes: Outcomes<'_>, language: Language) -> Vec<ToldAction> {
    let run = outcomes.run;
    let (log, all) = (run.log(), &run.scenario().interventions);
    let kinds = ActionKinds::of(all);
    let added = outcomes.added_requests();
    let mut is_partitioned = false;
    let tell = |(index, done): (usize, &Intervention)| {
        let (step, kind) = (done.step, kinds.get(done)?);
        if let Action::Fire(_) = done.action {
            return fired_timer(run, done, kind, language);
        }

        let typed = log.intervention(step)?;
        let is_scripted = kind == ActionKind::Request
            && run.script.built_in_interventions().contains(done)
            || table::is_own_request(run.scenario(), &done.action);
        let is_preparation =
            matches!(done.action, Action::SetFailures(..) | Action::SetCrashSemantics(_))
                || all.get(index + 1).is_some_and(|next| is_one_drag(done, next));
        if is_scripted || is_preparation {
            return None;
        }
        let is_detailed = index.min(all.len() - index) < DETAILED_ACTIONS;
        let id = match done.action {
            Action::Forge(id, ..) => Some(id),
            _ => done.action.affected_message(),
        };
        let message = id.filter(|_| is_detailed).and_then(|id| {
            let (to, sent) = log.last_send(id, step)?;
            let (name, title) = run.protocol().kind(sent.message);
            let kind = (name != "message").then(|| title.say(language).to_owned());
            Some(ToldMessage { id, from: id.from, to, kind })
        });

        let clause = match &done.action {
            Action::Partition(group) => {
                is_partitioned = true;
                let who = join_names(language, group);
                say!(language, "a partition cuts off {who}", "网络分区，{who} 被隔离")
            }
            Action::HealAll if std::mem::take(&mut is_partitioned) => {
                say!(language, "the partition heals", "网络恢复")
            }
            Action::Drop(_) if let Some(message) = &message => {
                describe(&[message], Fate::Lost, language).to_string()
            }
            _ => describe_intervention(log, typed, if is_detailed { step } else { 0 }, language),
        };
        let is_added = added.contains(done) || is_wave(run, done);
        Some(ToldAction { message, is_added, ..ToldAction::new(done, kind, clause) })
    };
    all.iter().enumerate().filter_map(tell).collect()
}

/// Describes a timer that was fired by hand. The log has it as the timer's own event.
fn fired_timer(
    run: &Run,
    done: &Intervention,
    kind: ActionKind,
    language: Language,
) -> Option<ToldAction> {
    if done.step > run.current_step() || run.script.built_in_interventions().contains(done) {
        return None;
    }
    let reaction = run.log().reactions(done.step).next()?;
    let Trigger::Timer(timer) = reaction.trigger else { return None };

    let (p, is_timeout) = (reaction.process, run.protocol().is_timer_prominent(timer));
    let clause = if is_timeout {
        say!(language, "{p} times out", "{p} 超时")
    } else {
        let title = run.protocol().timer_title(timer).say(language);
        say!(language, "{p}'s timer “{title}” fires", "{p} 的定时器“{title}”触发")
    };
    Some(ToldAction { is_timeout, ..ToldAction::new(done, kind, clause) })
}
