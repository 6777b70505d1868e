//! The moments of Paxos, from which the chapters of a recovery are chosen.

use super::explanation::recovered;
use super::messages::{Message, Timer, Vote};
use super::process::{PaxosProcess, ProposerState};
use bivalent_engine::check::{Ballot, ConsensusEvent, Value};
use bivalent_engine::run::{Moment, MomentKind, Step, Transition, Trigger};
use bivalent_engine::sim::ProcessSet;
use bivalent_wire::say;
use bivalent_wire::words::{capitalize, spell_count};
use std::collections::BTreeMap;

const PHASE_1: &[&str] = &["prepare", "promise"];
const PHASE_2: &[&str] = &["accept", "accepted"];
const BALLOT: &[&str] = &["prepare", "promise", "accept", "accepted", "chosen"];

/// The ranks of the two kinds in which a ballot gets its value.
const PROPOSALS: &[u8] = &[1, 4];

const ADOPTS: MomentKind = MomentKind::new(1, "propose", PHASE_1, &["accept"]);
const REFUSES: MomentKind = MomentKind::new(2, "vote", &["accept"], &["accept"]);
const STARTS: MomentKind = MomentKind::new(3, "prepare", BALLOT, &["prepare"]);
const IS_FREE: MomentKind =
    MomentKind::new(4, "propose", PHASE_1, &["accept"]).routine().superseded_by(PROPOSALS);
const RETRIES: MomentKind = MomentKind::new(5, "retry", BALLOT, &["prepare"]).retry();
const RESTARTS: MomentKind = MomentKind::new(6, "remember", BALLOT, BALLOT);
const REPORTS: MomentKind =
    MomentKind::new(7, "promise", PHASE_1, &["promise"]).routine().superseded_by(PROPOSALS);
const IS_CHOSEN: MomentKind = MomentKind::new(8, "learn", PHASE_2, PHASE_2).routine();

/// A first ballot that a timeout starts follows another rule, but is the same news.
const TIMES_OUT: MomentKind = MomentKind { rule: "retry", ..STARTS };

/// Returns the moments of a step. `earlier` yields the steps before it, the latest first.
pub fn of_step<'a>(
    transition: &Transition<'_, PaxosProcess>,
    earlier: impl Iterator<Item = Step<'a, PaxosProcess>>,
) -> Vec<Moment> {
    let step = transition.step;
    let restart = matches!(step.trigger, Trigger::Restart).then(|| restart(transition));
    let sent = match step.messages().next().copied() {
        Some(Message::Prepare(ballot)) => Some(new_ballot(transition, ballot)),
        // That a proposer knows its own vote is no news.
        Some(Message::Promise(ballot, _)) if ballot.leader == step.process => None,
        Some(Message::Promise(ballot, Some(vote))) => {
            awaits_promises(transition, ballot).then(|| report(transition, ballot, vote))
        }
        Some(Message::Accept(ballot, value)) => proposal(transition, ballot, value),
        Some(Message::Accepted(ballot, value)) => {
            choice(transition, Vote { ballot, value }, earlier)
        }
        _ => refusal(transition),
    };
    restart.into_iter().chain(sent).collect()
}

/// Returns the word for a quorum of this run.
fn quorum_noun(transition: &Transition<'_, PaxosProcess>) -> &'static str {
    let Transition { step, before, language, .. } = *transition;
    before.config.quorums.noun(step.processes).say(language)
}

fn restart(&Transition { after, language, .. }: &Transition<'_, PaxosProcess>) -> Moment {
    let predicate = say!(language, "restarts", "重启");
    Moment::new(&RESTARTS, predicate, recovered(after.disk, language))
}

fn new_ballot(transition: &Transition<'_, PaxosProcess>, ballot: Ballot) -> Moment {
    let Transition { step, before, after, language, .. } = *transition;
    let quorum = quorum_noun(transition);
    let is_timeout = matches!(step.trigger, Trigger::Timer(Timer::Retry));
    if is_timeout && before.disk.last_tried > 0 {
        let predicate =
            say!(language, "tries again, with ballot {ballot}", "重试，发起第 {ballot} 轮");
        return Moment::new(&RETRIES, predicate, failure(transition)).in_attempt(ballot);
    }
    if is_timeout {
        let predicate =
            say!(language, "times out, and starts ballot {ballot}", "超时，发起第 {ballot} 轮");
        let reason = say!(
            language,
            "It has heard no result, and cannot tell a crashed proposer from a slow one.",
            "它一直没有收到结果，也无法判断提案者是已经崩溃，还是响应缓慢。"
        );
        return Moment::new(&TIMES_OUT, predicate, reason).in_attempt(ballot);
    }

    let predicate = match (&step.trigger, after.own_value) {
        (Trigger::Input(_), Some(value)) => say!(
            language,
            "wants {value}, and starts ballot {ballot}",
            "想提议 {value}，发起第 {ballot} 轮"
        ),
        _ => say!(language, "starts ballot {ballot}", "发起第 {ballot} 轮"),
    };
    let reason = say!(
        language,
        "Before it may propose, it must ask a {quorum} what they have voted for.",
        "提议之前，它必须先问清{quorum}投过什么票。"
    );
    Moment::new(&STARTS, predicate, reason).in_attempt(ballot)
}

/// Says why the previous ballot of a proposer has come to nothing.
fn failure(&Transition { before, language, .. }: &Transition<'_, PaxosProcess>) -> String {
    let quorums = before.config.quorums;
    let (ballot, have, need, what) = match before.proposer {
        ProposerState::Preparing { ballot, count, .. } => {
            (ballot, count, quorums.promises, say!(language, "promises", "个承诺"))
        }
        ProposerState::Proposing { ballot, votes, .. } => {
            (ballot, votes.len(), quorums.votes, say!(language, "votes", "票"))
        }
        ProposerState::Idle => {
            return say!(language, "It has still heard no result.", "它仍然没有收到结果。");
        }
    };

    let need = spell_count(need, language);
    if have == 0 {
        return say!(
            language,
            "Ballot {ballot} needed {need} {what}, and none came in time.",
            "第 {ballot} 轮需要 {need} {what}，但都没有按时到达。"
        );
    }
    let have = spell_count(have, language);
    say!(
        language,
        "Ballot {ballot} needed {need} {what}, and only {have} came in time.",
        "第 {ballot} 轮需要 {need} {what}，按时到达的只有 {have} {what}。"
    )
}

/// True if a promise can still bind the ballot's proposer. It may have crashed or moved on while
/// its Prepare was in flight.
fn awaits_promises(transition: &Transition<'_, PaxosProcess>, promised: Ballot) -> bool {
    let state = transition.all.state_of(promised.leader);
    let ProposerState::Preparing { ballot, .. } = state.process.proposer else { return false };
    ballot == promised && !state.status.is_down()
}

fn report(
    &Transition { all, language, .. }: &Transition<'_, PaxosProcess>,
    ballot: Ballot,
    Vote { value, .. }: Vote,
) -> Moment {
    let proposer = ballot.leader;
    let mut votes = all.ids().filter_map(|p| all.state_of(p).stable.accepted);
    let is_only_value = votes.all(|vote| vote.value == value && vote.ballot < ballot);
    let reason = match is_only_value {
        true => say!(
            language,
            "With such a promise, {proposer} could propose only {value}.",
            "只要计入一个这样的承诺，{proposer} 就只能提议 {value}。"
        ),
        false => say!(
            language,
            "{proposer} must adopt the vote with the highest ballot.",
            "{proposer} 必须沿用轮次最高的那一票。"
        ),
    };

    let one = say!(language, "reports its vote for {value}", "回复说投过 {value}");
    let several = say!(language, "report their votes for {value}", "都回复说投过 {value}");
    Moment::new(&REPORTS, one, reason.clone())
        .in_attempt(ballot)
        .with_plural(value.0, several, reason)
}

/// Tells where the value of a ballot comes from. `None` if an injected bug has chosen it.
fn proposal(
    transition: &Transition<'_, PaxosProcess>,
    ballot: Ballot,
    value: Value,
) -> Option<Moment> {
    let Transition { step, before, language, .. } = *transition;
    let quorum = quorum_noun(transition);
    let ProposerState::Preparing { highest_vote, .. } = before.proposer else {
        return None;
    };
    let (_, Message::Promise(_, last_report)) = step.received()? else { return None };

    let highest = highest_vote.max(*last_report);
    let Some(Vote { ballot: earlier, value: reported }) = highest else {
        let predicate = say!(language, "may propose its own {value}", "可以提议自己的值 {value}");
        let reason = say!(
            language,
            "A {quorum} has promised, and had not voted before. So no earlier ballot can choose a value.",
            "{quorum}已做出承诺，且都没有投过票，所以更早的轮次不可能再选定任何值。"
        );
        return Some(Moment::new(&IS_FREE, predicate, reason).in_attempt(ballot));
    };
    if reported != value {
        return None;
    }

    // With an injected bug, the proposer may have skipped a higher vote, and so was not bound.
    let is_bound = before.config.bug.is_correct();
    let predicate = match before.own_value.filter(|own| *own != value) {
        _ if !is_bound => say!(language, "adopts {value}", "沿用 {value}"),
        Some(own) => say!(
            language,
            "must propose {value}, and not its own {own}",
            "必须提议 {value}，而不是自己的 {own}"
        ),
        None => say!(language, "must propose {value}", "必须提议 {value}"),
    };
    let reason = say!(
        language,
        "Of the votes that a {quorum} reports, {value} in ballot {earlier} is the highest. {value} may already be chosen.",
        "{quorum}投过的票中，第 {earlier} 轮的 {value} 轮次最高，它可能已经被选定。"
    );
    Some(Moment::new(&ADOPTS, predicate, reason).in_attempt(ballot))
}

fn refusal(transition: &Transition<'_, PaxosProcess>) -> Option<Moment> {
    let Transition { step, before, language, .. } = *transition;
    let Trigger::Message(from, &Message::Accept(ballot, value)) = step.trigger else {
        return None;
    };
    let promised = before.disk.promised.filter(|promised| *promised > ballot)?;
    if !step.is_ignored || from == step.process {
        return None;
    }

    let predicate = say!(language, "refuses to vote for {value}", "拒绝投票给 {value}");
    let reason = say!(
        language,
        "The Accept is for ballot {ballot}, and it has promised ballot {promised}.",
        "这个接受请求属于第 {ballot} 轮，而它已经承诺了第 {promised} 轮。"
    );
    let one = Moment::new(&REFUSES, predicate, reason).in_attempt(ballot);
    let several = say!(language, "refuse to vote for {value}", "都拒绝投票给 {value}");
    let plural_reason = say!(
        language,
        "The Accept is for ballot {ballot}, and they have promised ballot {promised}.",
        "这个接受请求属于第 {ballot} 轮，而它们已经承诺了第 {promised} 轮。"
    );
    Some(one.with_plural(promised.number(), several, plural_reason))
}

/// Returns the moment of the vote that first gives a ballot its quorum.
fn choice<'a>(
    &Transition { step, before, language, .. }: &Transition<'_, PaxosProcess>,
    vote @ Vote { ballot, value }: Vote,
    earlier: impl Iterator<Item = Step<'a, PaxosProcess>>,
) -> Option<Moment> {
    let mut voters: BTreeMap<Vote, ProcessSet> = BTreeMap::new();
    for step in earlier.filter(|step| step.has_persisted || !step.sent.is_empty()) {
        for output in &step.outputs {
            if let ConsensusEvent::Voted { ballot, value } = **output {
                voters.entry(Vote { ballot, value }).or_default().insert(step.process);
            }
        }
    }

    let need = before.config.quorums.votes;
    let was_chosen = voters.values().any(|voters| voters.len() >= need);
    let voters = voters.entry(vote).or_default();
    voters.insert(step.process);
    if was_chosen || voters.len() < need {
        return None;
    }

    // The voter knows of its own vote and, if the ballot is its own, of those that it has counted.
    let counted = match before.proposer {
        ProposerState::Proposing { ballot: own, votes, .. } if own == ballot => votes.len(),
        _ => 0,
    };
    let remark = match counted + 1 >= need {
        true => say!(language, "which is enough", "票数已经够了"),
        false => {
            say!(language, "before any process could know that", "最后一票投出时还没有进程知道")
        }
    };

    let have = if need == 1 { "has" } else { "have" };
    let [need, n] = [need, step.processes].map(|count| spell_count(count, language));
    let reason = say!(
        language,
        "{need} of {n} {have} voted for it in ballot {ballot}, {remark}.",
        "第 {ballot} 轮中，{n} 个进程里已有 {need} 个投给了它，{remark}。"
    );
    let moment =
        Moment::new(&IS_CHOSEN, say!(language, "is chosen", "被选定"), capitalize(&reason));
    Some(moment.with_subject(value).in_attempt(ballot))
}
