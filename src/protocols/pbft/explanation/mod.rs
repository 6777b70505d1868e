//! Says why a PBFT process acted as it did in a step, and what it still waits for.

mod client;
mod normal;
mod view_change;

use super::messages::{Checkpoint, Message, Timer};
use super::process::PbftProcess;
use super::transition::ReplicaTransition;
use crate::shared::tally::tally;
use bivalent_engine::run::{Explanation, Transition, Trigger};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::{phrase, say};

pub fn of_step(transition: &Transition<'_, PbftProcess>) -> Explanation {
    let Transition { step, before, all, language, .. } = *transition;
    let replica = ReplicaTransition::new(transition);
    let keeps_message = replica.as_ref().is_some_and(ReplicaTransition::keeps_vote);
    let reasons = match before {
        // What a Byzantine process sends need not follow from its state.
        _ if all.state_of(step.process).is_byzantine && !step.sent.is_empty() => Vec::new(),
        PbftProcess::Replica(_) => replica.map_or_default(|it| it.explain()),
        PbftProcess::Client(client) => Vec::from_iter(client::of_step(step, client, language)),
    };
    Explanation { keeps_message, ..Explanation::because(reasons) }
}

impl ReplicaTransition<'_> {
    fn explain(&self) -> Vec<String> {
        let language = self.language;
        let (from, message) = match self.step.trigger {
            Trigger::Message(from, message) => (from, message),
            Trigger::Timer(timer) => return Vec::from_iter(self.timer(timer)),
            // A restart without outputs has found its disk intact.
            Trigger::Restart if self.step.outputs.is_empty() => {
                let view = self.after.view;
                return vec![say!(
                    language,
                    "It continues in view {view}, from the state on its disk.",
                    "它从磁盘上的状态继续，处于视图 {view}。"
                )];
            }
            _ => return Vec::new(),
        };

        // A replica that enters a view may also ignore some of the votes that it had kept for it.
        if self.enters_view() {
            return self.entered_view();
        }
        if self.keeps_vote() {
            return vec![say!(
                language,
                "It has not entered that view yet.",
                "它还没有进入那个视图。"
            )];
        }
        if self.step.is_ignored {
            return Vec::new();
        }

        match message {
            Message::Request(request) => Vec::from_iter(self.request(request)),
            Message::PrePrepare(vote, request) => self.pre_prepare(vote, request.as_ref()),
            Message::Vote(vote) => self.vote(vote),
            Message::ViewChange(change) => vec![self.view_change(change.signer(), change.view)],
            Message::Checkpoint(checkpoint) => Vec::from_iter(self.checkpoint(checkpoint)),
            Message::Status(_) => Vec::from_iter(self.status(from)),
            _ => Vec::new(),
        }
    }

    fn timer(&self, timer: Timer) -> Option<String> {
        match timer {
            Timer::Request | Timer::ViewChange => self.view_timeout(),
            Timer::Status if !self.step.sent.is_empty() => Some(say!(
                self.language,
                "It is not done yet, and asks for any messages that it has missed.",
                "它还有未完成的事，于是请其他副本补发它可能错过的消息。"
            )),
            _ => None,
        }
    }

    fn status(&self, from: ProcessId) -> Option<String> {
        if !self.step.sent.is_empty() {
            return Some(say!(
                self.language,
                "It repeats what {from} may have missed.",
                "它补发 {from} 可能错过的消息。"
            ));
        }

        // A Byzantine replica may withhold what it has.
        (!self.is_byzantine()).then(|| {
            say!(
                self.language,
                "It has nothing to resend to {from}.",
                "它没有可补发给 {from} 的消息。"
            )
        })
    }

    fn checkpoint(&self, &Checkpoint { sequence, .. }: &Checkpoint) -> Option<String> {
        let language = self.language;
        if self.after.low_water_mark >= sequence {
            return Some(say!(
                language,
                "A quorum has the same state there, so it discards its log up to number {sequence}.",
                "法定人数的副本在此处状态相同，于是它丢弃序号 {sequence} 及之前的日志。"
            ));
        }

        let Some((own, _)) = self.after.checkpoints.get(&sequence) else {
            return Some(say!(
                language,
                "It has not reached that checkpoint itself.",
                "它自己还没有到达这个检查点。"
            ));
        };
        let votes = self.after.checkpoint_votes_at(sequence).iter();
        let senders: ProcessSet =
            votes.filter(|vote| vote.digest == *own).map(|vote| vote.signer()).collect();
        let what = phrase!("matching checkpoints", "个一致的检查点");
        Some(tally((senders.len(), self.config.quorum), what, senders, language))
    }
}
