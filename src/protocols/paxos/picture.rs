//! The grid of Paxos: acceptors by ballots.

use super::messages::{Disk, Message, Vote};
use super::process::{PaxosProcess, quorums};
use crate::shared::rounds::value_cell;
use bivalent_engine::check::{Ballot, ConsensusEvent, Value};
use bivalent_engine::run::{Step, Trigger};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::{Language, agreeing};
use bivalent_wire::{
    CellForm, GridCell, GridGroup, GridLink, GridQuorum, GridRemark, GridView, LabelTone, say,
};
use std::collections::BTreeMap;

// The hooks of `ProtocolText` look for the labels here.
pub use super::labels::{arrow_label, labels};

const PROMISE: u32 = 0;
const VOTE: u32 = 1;

/// One run of a ballot. A proposer that has forgotten a ballot may run it again.
struct Attempt {
    ballot: Ballot,
    own_value: Option<Value>,
    /// The promises that acceptors sent: (acceptor, step, reported vote).
    promises: Vec<(ProcessId, u32, Option<Vote>)>,
    /// The promises that the proposer counted.
    counted: Vec<(ProcessId, Option<Vote>)>,
    /// The step in which the proposer gave up, because it had enough promises but no value.
    abandoned: Option<u32>,
    /// The value that the proposer asked to accept, and the step in which it did.
    proposal: Option<(Value, u32)>,
    /// The acceptors that voted, each with its step.
    votes: Vec<(ProcessId, u32)>,
}

impl Attempt {
    fn vote(&self) -> Option<Vote> {
        self.proposal.map(|(value, _)| Vote { ballot: self.ballot, value })
    }

    /// Records the promise that the proposer has counted in a step, if any.
    fn count_promise(&mut self, step: &Step<'_, PaxosProcess>) {
        let Trigger::Message(from, &Message::Promise(_, vote)) = step.trigger else { return };

        // The promise that completes a ballot without a value is logged as ignored. Unlike a late or
        // a repeated one, it ends the ballot.
        let abandons = step.is_ignored && step.change.is_some();
        if abandons {
            self.abandoned = Some(step.number);
        }
        if abandons || !step.is_ignored {
            self.counted.push((from, vote));
        }
    }

    /// Returns the vote of the highest ballot among the counted promises.
    fn highest_report(&self) -> Option<Vote> {
        self.counted.iter().filter_map(|(_, vote)| *vote).max_by_key(|vote| vote.ballot)
    }
}

/// Returns the ballots that began in `steps`, in the order of their numbers.
fn attempts(steps: &[Step<'_, PaxosProcess>], all: &dyn GlobalState<PaxosProcess>) -> Vec<Attempt> {
    let mut attempts: Vec<Attempt> = Vec::new();
    let mut own_values = BTreeMap::new();
    for step in steps {
        let (p, number) = (step.process, step.number);
        let latest = attempts.iter().rposition(|attempt| attempt.ballot.leader == p);
        if let Some(latest) = latest {
            attempts[latest].count_promise(step);
        }
        for output in &step.outputs {
            match **output {
                ConsensusEvent::Proposed(value) => _ = own_values.insert(p, value),
                ConsensusEvent::Voted { ballot, value } => {
                    let vote = Some(Vote { ballot, value });
                    // A vote exists once it is on the disk or has been sent.
                    let bug = all.state_of(p).process.config.bug;
                    let written = bug.state_to_persist(Disk { accepted: vote, ..Disk::default() });
                    let is_cast =
                        !step.sent.is_empty() || step.has_persisted && written.accepted == vote;
                    let attempt = attempts.iter_mut().find(|attempt| attempt.vote() == vote);
                    let is_new = |it: &&mut Attempt| it.votes.iter().all(|(q, _)| *q != p);
                    if let Some(attempt) = attempt.filter(is_new).filter(|_| is_cast) {
                        attempt.votes.push((p, number));
                    }
                }
                ConsensusEvent::Decided { .. } => {}
            }
        }
        match (step.messages().next(), latest) {
            (Some(&Message::Prepare(ballot)), _) => attempts.push(Attempt {
                ballot,
                own_value: own_values.get(&p).copied(),
                promises: Vec::new(),
                counted: Vec::new(),
                abandoned: None,
                proposal: None,
                votes: Vec::new(),
            }),
            (Some(&Message::Promise(ballot, vote)), _) => {
                let attempt = attempts.iter_mut().rfind(|attempt| attempt.ballot == ballot);
                attempt.into_iter().for_each(|attempt| attempt.promises.push((p, number, vote)));
            }
            (Some(&Message::Accept(ballot, value)), Some(latest))
                if attempts[latest].ballot == ballot =>
            {
                attempts[latest].proposal = Some((value, number));
            }
            _ => {}
        }
    }
    attempts.compact_sort_by_key(|attempt| attempt.ballot);
    attempts
}

pub fn grid<'a>(
    steps: impl FnOnce() -> Vec<Step<'a, PaxosProcess>>,
    all: &dyn GlobalState<PaxosProcess>,
    language: Language,
) -> GridView {
    let attempts = attempts(&steps(), all);
    let sizes = quorums(all);
    let (needed, quorum) = (sizes.votes as usize, sizes.noun(all.processes()).say(language));
    let chosen = attempts.iter().filter(|attempt| attempt.votes.len() >= needed);
    let mut chosen = chosen.filter_map(|attempt| Some(attempt.proposal?.0));
    let is_conflict = chosen.next().is_some_and(|first| chosen.any(|other| other != first));
    let mut grid = GridView::new(&say!(language, "Ballots", "轮次"), 0..all.processes());
    for (id, attempt) in (0..).zip(&attempts) {
        let mut group = GridGroup { id, ..heading(attempt, language) };
        let p = attempt.ballot.leader;
        let is_latest = attempts[id as usize + 1..].iter().all(|later| later.ballot.leader != p);
        if is_latest && attempt.proposal.is_none() && all.state_of(p).status.is_down() {
            group.footer.push(GridRemark::new(say!(language, "{p} crashed", "{p} 已崩溃"), None));
        }
        add_promises(&mut group, attempt, sizes.promises as usize, language);
        let is_repeated = attempts[..id as usize].iter().any(|earlier| {
            let value = |it: &Attempt| it.vote().map(|vote| vote.value);
            earlier.votes.len() >= needed && value(earlier) == value(attempt)
        });
        let tally = Tally { needed, is_conflict, is_repeated };
        add_votes(&mut group, attempt, tally, quorum, language);
        grid.groups.push(group);
        grid.links.extend(links(&attempts, id));
    }
    grid.placeholder = say!(
        language,
        "No ballot has begun. Ask a process to propose a value.",
        "还没有任何一轮开始。请让一个进程提议一个值。"
    );
    grid.quorum_title = quorum.to_owned();
    grid
}

fn heading(attempt: &Attempt, language: Language) -> GridGroup {
    let (ballot, p) = (attempt.ballot, attempt.ballot.leader);

    // A proposer that has heard of no vote shows by its proposal what it wants.
    let free_choice = attempt.proposal.filter(|_| attempt.highest_report().is_none());
    let own_value = attempt.own_value.or(free_choice.map(|(value, _)| value));
    let subtitle = match own_value {
        Some(_) => say!(language, "{p} wants", "{p} 想提议"),
        None => say!(language, "run by {p}", "由 {p} 发起"),
    };
    GridGroup {
        attempt: Some(ballot.to_string()),
        title: say!(language, "Ballot {ballot}", "第 {ballot} 轮"),
        subtitle: Some(GridRemark::new(subtitle, own_value.map(|value| value.0))),
        columns: vec![say!(language, "promise", "承诺"), say!(language, "vote", "投票")],
        ..GridGroup::default()
    }
}

fn add_promises(group: &mut GridGroup, attempt: &Attempt, needed: usize, language: Language) {
    for &(p, step, vote) in &attempt.promises {
        let promised = attempt.ballot;
        let cell =
            GridCell { process: p.0, column: PROMISE, step: Some(step), ..GridCell::default() };
        let mut cell = match vote {
            None => {
                let about =
                    say!(language, "{p} promised ballot {promised}", "{p} 承诺了第 {promised} 轮");
                GridCell { form: CellForm::Check, about, ..cell }
            }
            Some(Vote { ballot, value }) => {
                let about = say!(
                    language,
                    "{p} promised ballot {promised}, and reported its vote for {value} in ballot {ballot}",
                    "{p} 承诺了第 {promised} 轮，并报告它在第 {ballot} 轮投给了 {value}"
                );
                let text = say!(language, "voted {value}", "投过 {value}");
                let note = say!(language, "in ballot {ballot}", "在第 {ballot} 轮");
                let (mark, short_note) = (Some(value.0), Some(ballot.to_string()));
                GridCell { form: CellForm::Badge, mark, text, note, short_note, about, ..cell }
            }
        };
        if !attempt.counted.contains(&(p, vote)) {
            let GridCell { about, .. } = &cell;
            cell.about = say!(language, "{about} (not counted)", "{about}（未计入）");
            cell.note = say!(language, "not counted", "未计入");
            cell.short_note = Some(say!(language, "unused", "未计入"));
            cell.is_faint = true;
        }
        group.cells.push(cell);
    }

    let Some(step) = attempt.proposal.map(|(_, step)| step).or(attempt.abandoned) else {
        let have = attempt.counted.len();
        let promises = agreeing(have as u32, "promise", "promises");
        let text =
            say!(language, "{have} {promises}, needs {needed}", "{have} 个承诺，需要 {needed} 个");
        return group.footer.push(GridRemark::new(text, None));
    };
    let members = attempt.counted.iter().map(|(p, _)| p.0).collect();
    group.quorums.push(GridQuorum { column: PROMISE, members, step, ..GridQuorum::default() });

    let Some((value, _)) = attempt.proposal else {
        let text = say!(language, "nothing to propose", "没有值可提议");
        return group.footer.push(GridRemark::new(text, None));
    };
    let mut reports = attempt.counted.iter().filter_map(|(_, vote)| *vote);
    let is_reported = reports.any(|vote| vote.value == value);
    let (text, tone) = match attempt.highest_report() {
        None => (say!(language, "proposes", "提议"), LabelTone::Plain),
        Some(vote) if vote.value == value => {
            (say!(language, "must propose", "必须提议"), LabelTone::Start)
        }
        Some(_) if !is_reported => (say!(language, "insists on", "仍然提议"), LabelTone::Fault),
        Some(_) => (say!(language, "adopts", "错选了"), LabelTone::Fault),
    };
    group.footer.push(GridRemark::new(text, Some(value.0)).with_tone(tone));
}

/// The facts that determine the result of a ballot's votes.
struct Tally {
    needed: usize,
    /// True if two ballots have chosen different values.
    is_conflict: bool,
    /// True if a lower ballot has chosen the same value.
    is_repeated: bool,
}

fn add_votes(
    group: &mut GridGroup,
    attempt: &Attempt,
    Tally { needed, is_conflict, is_repeated }: Tally,
    quorum: &str,
    language: Language,
) {
    let Some(Vote { ballot, value }) = attempt.vote() else { return };
    let (mark, have) = (Some(value.0), attempt.votes.len());
    let form = if have >= needed { CellForm::Final } else { CellForm::Tentative };
    for &(p, step) in &attempt.votes {
        let about = say!(
            language,
            "{p} voted for {value} in ballot {ballot}",
            "{p} 在第 {ballot} 轮投给了 {value}"
        );
        let cell = value_cell(form, value, about);
        group.cells.push(GridCell { process: p.0, column: VOTE, step: Some(step), ..cell });
    }
    let Some(majority) = attempt.votes.get(..needed) else {
        let text = match have {
            1 => say!(language, "1 vote, needs {needed}", "1 票，需要 {needed} 票"),
            _ => say!(language, "{have} votes, needs {needed}", "{have} 票，需要 {needed} 票"),
        };
        return group.footer.push(GridRemark::new(text, None));
    };
    let outcome = say!(language, "{value} is chosen", "{value} 被选定");
    let tone = if is_conflict { LabelTone::Fault } else { LabelTone::Final };
    let remark = match is_repeated {
        true => say!(language, "{value} stays chosen", "选定的仍是 {value}"),
        false => outcome.clone(),
    };
    group.footer.push(GridRemark::new(remark.clone(), None).with_tone(tone));
    group.quorums.push(GridQuorum {
        column: VOTE,
        members: attempt.votes.iter().map(|(p, _)| p.0).collect(),
        step: majority[needed - 1].1,
        mark,
        about: say!(
            language,
            "A {quorum} voted for {value} in ballot {ballot}: {remark}",
            "{quorum}在第 {ballot} 轮投给了 {value}：{remark}"
        ),
        outcome: Some(outcome),
        is_conflict,
    });
}

/// Links each vote that the proposer of attempt `id` has adopted to the promise that reported it.
fn links(attempts: &[Attempt], id: u32) -> impl Iterator<Item = GridLink> {
    let attempt = &attempts[id as usize];
    let proposed = attempt.proposal.map(|(value, _)| value);
    let highest = attempt.highest_report();
    attempt.counted.iter().filter_map(move |&(p, report)| {
        let vote = report.filter(|vote| proposed == Some(vote.value))?;
        let source = attempts.iter().position(|it| it.vote() == report)? as u32;
        let tone = match highest? {
            highest if highest == vote => LabelTone::Start,
            highest if highest.value != vote.value => LabelTone::Fault,
            _ => return None,
        };
        let link = GridLink { from: (source, VOTE, p.0), to: (id, PROMISE, p.0), tone };
        (source < id).then_some(link)
    })
}
