//! The labels of Paxos in the diagram, and the sentences that they add to the event lines.

use super::messages::{Message, Timer, Vote};
use super::process::{PaxosProcess, quorums};
use crate::shared::phase_quorums::PhaseQuorums;
use crate::shared::picture::consensus_label;
use bivalent_engine::check::{ConsensusEvent, Value};
use bivalent_engine::run::{Step, Trigger};
use bivalent_engine::sim::{GlobalState, ProcessSet};
use bivalent_wire::words::Language;
use bivalent_wire::{ArrowLabel, EventLabel, say};

/// The number of earlier steps that are searched for the promises and votes of a ballot.
const SEARCHED_STEPS: usize = 512;

pub fn labels<'a>(
    step: &Step<'a, PaxosProcess>,
    earlier: impl Iterator<Item = Step<'a, PaxosProcess>>,
    all: &dyn GlobalState<PaxosProcess>,
    language: Language,
) -> Vec<EventLabel> {
    let (p, quorums) = (step.process, quorums(all));
    let mut earlier = earlier.take(SEARCHED_STEPS);
    let chosen = completed_choice(step, &mut earlier, quorums);
    let output = |output: &&ConsensusEvent| match **output {
        ConsensusEvent::Proposed(value) => {
            EventLabel::start(say!(language, "wants {value}", "想提议 {value}")).with_mark(value.0)
        }
        ConsensusEvent::Voted { ballot, value } => {
            let sentence = chosen
                .map(|value| say!(language, "{value} is now chosen.", "至此 {value} 被选定。"));
            let text = say!(language, "vote {value} in {ballot}", "第 {ballot} 轮投 {value}");
            EventLabel { sentence, ..EventLabel::new(text) }.with_mark(value.0)
        }
        ConsensusEvent::Decided { .. } => consensus_label(output, language),
    };
    let begun = step.messages().find_map(|message| match message {
        Message::Prepare(ballot) => Some(ballot),
        _ => None,
    });
    let begun = begun.map(|ballot| {
        let label = EventLabel::start(say!(language, "ballot {ballot}", "第 {ballot} 轮"));
        match step.trigger {
            Trigger::Timer(Timer::Retry) => label.with_milestone(say!(
                language,
                "{p} times out and starts ballot {ballot}",
                "{p} 超时，发起第 {ballot} 轮"
            )),
            _ => label,
        }
    });
    let answered = match step.messages().next() {
        Some(Message::Promise(ballot, _)) => {
            Some(EventLabel::new(say!(language, "promise {ballot}", "承诺 {ballot}")))
        }
        Some(&Message::Accept(ballot, value)) => {
            Some(proposal(step, earlier, Vote { ballot, value }, quorums, language))
        }
        _ => rejection(step, language),
    };
    step.outputs.iter().map(output).chain(begun).chain(answered).collect()
}

/// Returns the value that is chosen by the vote of this step.
fn completed_choice<'a>(
    step: &Step<'a, PaxosProcess>,
    earlier: impl Iterator<Item = Step<'a, PaxosProcess>>,
    quorums: PhaseQuorums,
) -> Option<Value> {
    let vote @ Message::Accepted(ballot, value) = *step.messages().next()? else { return None };
    let mut voters = ProcessSet::default();
    for before in earlier {
        let is_written = before.has_persisted
            && before.outputs.contains(&&ConsensusEvent::Voted { ballot, value });
        match before.messages().next().copied() {
            sent if is_written || sent == Some(vote) => _ = voters.insert(before.process),
            sent if sent == Some(Message::Accept(ballot, value)) => {
                return (voters.insert(step.process) && voters.len() == quorums.votes)
                    .then_some(value);
            }
            _ => {}
        }
    }
    None
}

/// Labels the step that ends phase 1 with the origin of the proposed value.
fn proposal<'a>(
    step: &Step<'a, PaxosProcess>,
    earlier: impl Iterator<Item = Step<'a, PaxosProcess>>,
    Vote { ballot, value }: Vote,
    quorums: PhaseQuorums,
    language: Language,
) -> EventLabel {
    let own_steps = earlier.filter(|before| before.process == step.process);
    let past: Vec<_> =
        own_steps.take_while(|before| !matches!(before.trigger, Trigger::Crash)).collect();
    let in_ballot = past
        .iter()
        .take_while(|before| before.messages().next() != Some(&Message::Prepare(ballot)));
    let reports = in_ballot.chain([step]).filter_map(|one| match one.received()? {
        (_, Message::Promise(_, vote)) => *vote,
        _ => None,
    });
    let wanted = past.iter().flat_map(|before| &before.outputs).find_map(|output| match output {
        ConsensusEvent::Proposed(own) => Some(*own),
        _ => None,
    });
    let report = reports.max_by_key(|vote| (vote.value == value, vote.ballot));
    let note = match report.is_some_and(|vote| vote.value == value) {
        true => say!(language, "adopts {value}", "沿用 {value}"),
        false => say!(language, "proposes {value}", "提议 {value}"),
    };
    let choice = match (report, wanted.filter(|own| *own != value)) {
        (None, _) => note.clone(),
        (Some(Vote { value: other, .. }), _) if other != value => say!(
            language,
            "{note} despite a reported vote for {other}",
            "无视已经投给 {other} 的票，仍然{note}"
        ),
        (Some(Vote { ballot, .. }), Some(own)) => say!(
            language,
            "{note} from ballot {ballot} instead of its own {own}",
            "放弃自己的 {own}，沿用第 {ballot} 轮的 {value}"
        ),
        (Some(Vote { ballot, .. }), None) => {
            say!(language, "{note} from ballot {ballot}", "沿用第 {ballot} 轮的 {value}")
        }
    };
    let quorum = quorums.noun(step.processes).say(language);
    let sentence =
        say!(language, "It counts a {quorum}, and {choice}.", "它凑齐了{quorum}，{choice}。");

    // After timeouts, it is news that a ballot gets through.
    let p = step.process;
    let has_retried = past.iter().any(|it| matches!(it.trigger, Trigger::Timer(Timer::Retry)));
    let milestone = has_retried
        .then(|| say!(language, "{p} {note} in ballot {ballot}", "{p} 在第 {ballot} 轮{note}"));
    EventLabel { sentence: Some(sentence), milestone, ..EventLabel::default().with_note(note) }
}

/// Labels an acceptor's refusal to vote. Such refusals keep duelling proposers from deciding.
fn rejection(step: &Step<'_, PaxosProcess>, language: Language) -> Option<EventLabel> {
    let Trigger::Message(_, Message::Accept(ballot, _)) = step.trigger else { return None };
    step.is_ignored.then(|| EventLabel::new(say!(language, "rejects {ballot}", "拒绝 {ballot}")))
}

pub fn arrow_label(message: &Message, _: Language) -> ArrowLabel {
    match *message {
        Message::Prepare(ballot) | Message::Accept(ballot, _) => {
            ArrowLabel::default().in_instance(ballot)
        }
        Message::Promise(ballot, vote) => {
            let text = vote.map(|vote| vote.value.to_string());
            ArrowLabel { text, ..ArrowLabel::default() }.in_instance(ballot)
        }
        Message::Accepted(ballot, _) | Message::Chosen(ballot, ..) => {
            ArrowLabel::default().in_instance(ballot).minor()
        }
        Message::Heartbeat => ArrowLabel::default().minor(),
        Message::Forward(value) => ArrowLabel::new(value.to_string()),
    }
}
