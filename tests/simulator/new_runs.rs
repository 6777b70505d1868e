//! Tests that time only moves forward in free play: a move applies at the step on the screen, or
//! starts a new run and announces it. The expectations are read from views alone.

use super::actions::{button, gesture, interventions, opening, opening_with, play};
use bivalent::protocols::AnyProtocol;
use bivalent::session::{Session, gallery, open};
use bivalent::wire::MoveRules::FreePlay;
use bivalent::wire::property::{CORRECT_DELIVERY, NO_FAULT, is_assumption};
use bivalent::wire::{
    ActionKind, CLEAN_RUN, Move, OutcomeKind, ProcessStatus, ProcessView, RunView,
};
use bivalent::words::Language::{Chinese, English};
use bivalent_playground::catalog;
use bivalent_protocols::shared::screen::{ButtonSpec, Moment};
use bivalent_testing::sample_size;
use bivalent_wire::VerdictStatus;
use std::collections::BTreeSet;

/// The protocols whose runs decide once.
const DECIDING: [&str; 8] =
    ["paxos", "commit", "attempts", "ben-or", "chandra-toueg", "dls", "initially-dead", "ring"];

/// The small sample has one first move in this many, and one second move in that many.
const FIRST_STRIDE: usize = 97;
const SECOND_STRIDE: usize = 7;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Fault {
    Down(u32),
    Slow(u32),
    Cut(u32, u32),
}

/// A move, and what the rules need to know about it.
#[derive(Clone, Debug)]
enum Attempt {
    /// A gesture, with the faults that it causes.
    Fault(String, Vec<Fault>),
    Repair(String),
    Drop(String),
    Button(String),
}

impl Attempt {
    fn to_move(&self) -> Move {
        match self {
            Self::Fault(text, _) | Self::Repair(text) | Self::Drop(text) => gesture(text),
            Self::Button(name) => button(name),
        }
    }
}

fn faults(view: &RunView) -> BTreeSet<Fault> {
    let down = view.processes.iter().filter(|it| it.status.is_down()).map(|it| Fault::Down(it.id));
    let slow = view.processes.iter().filter(|it| it.lag > 0).map(|it| Fault::Slow(it.id));
    down.chain(slow).chain(view.cuts.iter().map(|(from, to)| Fault::Cut(*from, *to))).collect()
}

/// Returns every gesture on a process, the loss of the first message in flight, and every button.
/// Of the healthy nodes of an overlay, only every fourth is a target.
fn attempts(view: &RunView) -> Vec<Attempt> {
    let is_target = |it: &&ProcessView| {
        view.overlay.is_none() || it.id.is_multiple_of(4) || it.lag > 0 || it.status.is_down()
    };

    let mut all = Vec::new();
    for process in view.processes.iter().filter(is_target) {
        let p = process.id;
        if process.status.is_down() {
            all.push(Attempt::Repair(format!("recover.{p}")));
            continue;
        }

        all.push(Attempt::Fault(format!("crash.{p}"), vec![Fault::Down(p)]));
        all.push(match process.lag {
            0 => {
                let drag = format!("move.{p}.1000.877;lag.{p}.{}", view.edge_lag);
                Attempt::Fault(drag, vec![Fault::Slow(p)])
            }
            _ => Attempt::Repair(format!("move.{p}.450.550;lag.{p}.0")),
        });
        if view.cuts.is_empty() {
            let others = view.processes.iter().map(|other| other.id).filter(|q| *q != p);
            let cuts = others.flat_map(|q| [Fault::Cut(p, q), Fault::Cut(q, p)]);
            all.push(Attempt::Fault(format!("split.{p}"), cuts.collect()));
        }
    }

    all.extend((!view.cuts.is_empty()).then(|| Attempt::Repair("join".to_owned())));
    all.extend(view.messages.first().map(|it| Attempt::Drop(format!("drop.{}", it.id))));
    all.extend(view.screen.buttons.iter().map(|it| Attempt::Button(it.name.clone())));
    all
}

fn is_finished(view: &RunView) -> bool {
    let running = || view.processes.iter().filter(|it| it.status == ProcessStatus::Up);
    let has_result = view.quiescent || view.outcome.as_ref().is_some_and(|it| it.step <= view.step);
    DECIDING.contains(&view.protocol.as_str())
        && running().any(|it| it.decided.is_some())
        && (has_result || running().all(|it| it.decided.is_some()))
}

fn is_violated(view: &RunView) -> bool {
    // These overlays do not promise it, so its failure counts only while it is the outcome.
    let is_unpromised = |name: &str| {
        name == CORRECT_DELIVERY
            && ["chord", "kademlia", "one-hop"].contains(&view.protocol.as_str())
    };
    let is_guarantee =
        |name: &str| !is_assumption(name) && name != NO_FAULT && !is_unpromised(name);

    let outcome = view.outcome.as_ref().filter(|it| it.step <= view.step);
    outcome.is_some_and(|it| it.kind == OutcomeKind::Violated)
        || view
            .properties
            .iter()
            .any(|it| is_guarantee(&it.name) && it.verdict == VerdictStatus::Violated)
}

fn button_spec(view: &RunView, name: &str) -> ButtonSpec {
    let screen = AnyProtocol::from_name(&view.protocol).and_then(AnyProtocol::screen);
    let label = &view.screen.buttons.iter().find(|it| it.name == name).expect(name).label;
    let mut all = screen.expect("a screen").buttons.iter();
    *all.find(|it| it.name == name && it.label.say(English) == label).expect(name)
}

/// Says whether a move must start a new run. `None` if that depends on what lies ahead.
fn starts_new_run(view: &RunView, attempt: &Attempt) -> Option<bool> {
    let name = match attempt {
        // A new run would erase what the user has drawn.
        _ if view.screen.keeps_drawing => return Some(false),
        Attempt::Fault(..) => return Some(is_violated(view) || is_finished(view)),
        Attempt::Repair(text) => {
            let heals_overlay = view.overlay.is_some() && !text.starts_with("recover");
            return Some(is_violated(view) && !heals_overlay);
        }
        Attempt::Drop(_) => return Some(false),
        Attempt::Button(name) => name,
    };

    let spec = button_spec(view, name);
    let is_fault_or_repair = !spec.actions.starts_with("ask") && !spec.actions.starts_with("drop");
    let can_miss = DECIDING.contains(&view.protocol.as_str());
    match spec.moment {
        _ if name == "add-node" => Some(false),
        _ if !spec.settings.is_empty() => Some(true),
        _ if is_violated(view) && is_fault_or_repair || is_finished(view) => Some(true),
        Moment::Start => Some(view.now > 0),
        _ if !can_miss => Some(false),
        // With a rule missing, a button may also look for the step that exposes it.
        Moment::Possible if spec.kind == ActionKind::Crash && view.protocol != "attempts" => {
            view.off_rule.is_none().then_some(false)
        }
        _ => None,
    }
}

/// Checks that a new run is announced, and has the right faults.
fn check_new_run(session: &mut Session, before: &RunView, attempt: &Attempt) -> Result<(), String> {
    let view = session.view(English);
    let label = format!("Run {}", before.screen.run_number + 1);
    let announcement = view.screen.announcement.as_ref().filter(|it| it.step == view.step);
    let announcement = &announcement.ok_or("the run opens without an announcement")?.text;
    let outcome = view.outcome.as_ref().ok_or("there is no outcome")?;
    let text = outcome.text(English);
    if !announcement.starts_with(&label) || !text.starts_with(&format!("{label}: ")) {
        return Err(format!("{label} is told as “{announcement}” and “{text}”"));
    }
    let headline = &outcome.headline;
    if headline.contains("instead of") || headline.contains("has a value to propose") {
        return Err(format!("it says “{text}”"));
    }

    let changes_setting =
        matches!(attempt, Attempt::Button(name) if !button_spec(before, name).settings.is_empty());
    let forgets_faults = is_violated(before) && !changes_setting;
    let mut expected = if forgets_faults { BTreeSet::new() } else { faults(before) };

    let last = view.screen.acted.last();
    session.seek(last.map_or(view.step, |it| it.step.max(view.step)));
    let mut found = faults(&session.view_without_outcome(English));

    // PBFT's lie needs a second client, which joins one side of a partition.
    let count = before.processes.len() as u32;
    found.retain(|fault| !matches!(fault, Fault::Cut(p, q) if *p.max(q) >= count));

    match attempt {
        Attempt::Fault(_, caused) => expected.extend(caused),
        // A button chooses its own target.
        Attempt::Button(_) => {
            let act = last.map_or_default(|it| it.act.as_str());
            let is_caused = |fault: &&Fault| match fault {
                Fault::Down(p) => act == format!("crash.{p}"),
                Fault::Cut(p, q) => [p, q].iter().any(|it| act == format!("split.{it}")),
                Fault::Slow(_) => false,
            };
            expected.extend(found.iter().filter(is_caused));
        }
        Attempt::Repair(_) | Attempt::Drop(_) => {}
    }
    if found != expected {
        return Err(format!("it has the faults {found:?}, and not {expected:?}"));
    }

    // Only the last move may concern a single message.
    let mut earlier = view.screen.acted.iter().rev().skip(1);
    match earlier.find(|it| matches!(it.kind, ActionKind::Drop | ActionKind::Repair)) {
        Some(kept) => Err(format!("it keeps {}", kept.act)),
        None => Ok(()),
    }
}

fn moves_so_far(view: &RunView) -> Vec<(u32, &str)> {
    let past = view.screen.acted.iter().filter(|it| it.step <= view.step);
    past.map(|it| (it.step, it.act.as_str())).collect()
}

/// Returns the process, the clock and the received message of each event in a diagram, so far.
fn drawn_events(session: &Session) -> Vec<(u32, u64, Option<String>)> {
    let events = session.events(1, session.current_step() + 1, English).events.into_iter();
    let drawn = events.filter_map(|it| Some((it.process?, it.clock?, it.received.map(|it| it.id))));
    drawn.collect()
}

/// Checks that a drop in a drawing keeps the events that the user has seen. Their digest changes,
/// because every arrival becomes an intervention.
fn check_drop_in_drawing(session: &Session, before: &RunView) -> Result<(), String> {
    let mut earlier = open(&before.link).expect("a view has a valid link");
    earlier.seek(before.step);

    let seen = drawn_events(&earlier);
    match !seen.is_empty() && drawn_events(session).starts_with(&seen) {
        true => Ok(()),
        false => Err("the drop has changed earlier events".to_owned()),
    }
}

/// Checks the move that has just been made at the view `before`.
fn check_move(session: &mut Session, before: &RunView, attempt: &Attempt) -> Result<(), String> {
    let view = session.view_without_outcome(English);
    let is_new = match view.screen.run_number.checked_sub(before.screen.run_number) {
        Some(0) => false,
        Some(1) => true,
        _ => return Err(format!("the run has the number {}", view.screen.run_number)),
    };
    if starts_new_run(before, attempt).is_some_and(|expected| expected != is_new) {
        return Err(format!("the run has the number {}", view.screen.run_number));
    }

    let can_be_late = DECIDING.contains(&view.protocol.as_str());
    let is_fault = match attempt {
        Attempt::Button(name) => button_spec(before, name).kind == ActionKind::Crash,
        other => matches!(other, Attempt::Fault(..)),
    };
    let outcome = (can_be_late && is_fault).then(|| session.outcome(English)).flatten();
    if outcome.is_some_and(|it| it.kind == OutcomeKind::TooLate) {
        return Err("it is too late".to_owned());
    }

    if is_new {
        return check_new_run(session, before, attempt);
    }
    if before.screen.keeps_drawing && matches!(attempt, Attempt::Drop(_)) {
        return check_drop_in_drawing(session, before);
    }

    session.seek(before.step);
    let then = session.view_without_outcome(English);
    let is_tree = before.protocol == "kademlia";
    let is_unchanged = match then.processes.len() == before.processes.len() {
        true => then.digest == before.digest,
        // A new leaf moves the others closer together, which changes all latencies a little.
        false if is_tree => moves_so_far(&then) == moves_so_far(before),
        // The digest also covers a node that will join later.
        false => (then.now, &then.happened) == (before.now, &before.happened),
    };
    if !is_unchanged || view.step <= before.step || view.screen.announcement.is_some() {
        return Err("the run has gone back in time".to_owned());
    }
    Ok(())
}

#[derive(Default)]
struct Findings {
    moves: usize,
    new_runs: usize,
    problems: Vec<String>,
}

impl Findings {
    /// Makes and checks a move, calls `then` at its step, and takes it back.
    fn try_move(
        &mut self,
        session: &mut Session,
        before: &RunView,
        attempt: &Attempt,
        then: impl FnOnce(&mut Self, &mut Session),
    ) {
        if session.perform(&attempt.to_move(), FreePlay, English).is_err() {
            return;
        }
        let (step, link) = (session.current_step(), session.link().write());
        let mut result = check_move(session, before, attempt);

        session.seek(step);
        let number = session.view_without_outcome(English).screen.run_number;
        self.moves += 1;
        self.new_runs += usize::from(number > before.screen.run_number);
        then(self, session);

        session.undo();
        let restored = session.view_without_outcome(English);
        let position = |view: &RunView| (view.link.clone(), view.step, view.screen.run_number);
        if position(&restored) != position(before) {
            result = Err(format!("Undo leads to {}", restored.link));
        }
        if let Err(problem) = result {
            self.problems.push(format!("{attempt:?} in {}\n  {link}\n  {problem}", before.link));
        }
    }

    /// Tries the second moves, midway and at the result of the first.
    fn try_second_moves(&mut self, session: &mut Session, offset: usize) {
        let (start, stride) = (session.current_step(), sample_size(SECOND_STRIDE, 1));
        let end = session.outcome(English).expect("a move has an outcome").step.max(start);
        for step in BTreeSet::from([start.midpoint(end), end]) {
            session.seek(step);
            let view = session.view(English);
            for attempt in attempts(&view).iter().skip(offset % stride).step_by(stride) {
                self.try_move(session, &view, attempt, |_, _| {});
            }
        }
    }
}

/// Returns every opening, with all its rules and without each.
fn openings() -> Vec<(String, Vec<(String, String)>)> {
    let mut all = Vec::new();
    for algorithm in catalog(&gallery(English), Vec::new(), &[], English).algorithms {
        if AnyProtocol::from_name(&algorithm.name).and_then(AnyProtocol::screen).is_none() {
            continue;
        }

        let (view, rules) = (opening(&algorithm.name).view(English), &algorithm.rules);
        let without = rules.switches.iter().map(|switch| rules.switching_off(switch, &view));
        all.extend([Vec::new()].into_iter().chain(without).map(|it| (algorithm.name.clone(), it)));
    }
    all
}

fn try_all_pairs(is_included: impl Fn(&str) -> bool) {
    let (mut findings, mut number) = (Findings::default(), 0);
    for (protocol, settings) in openings().into_iter().filter(|(name, _)| is_included(name)) {
        let screen = AnyProtocol::from_name(&protocol).and_then(AnyProtocol::screen);
        for stop in screen.expect("a screen").captions {
            // Every view lists the branches that were undone, so each first move gets a new session.
            let open_at_stop = || {
                let mut session = opening_with(&protocol, &settings);
                session.seek(stop.step);
                session
            };

            let view = open_at_stop().view(English);
            for attempt in attempts(&view) {
                number += 1;
                if number % sample_size(FIRST_STRIDE, 1) == 0 {
                    findings.try_move(&mut open_at_stop(), &view, &attempt, |findings, session| {
                        findings.try_second_moves(session, number);
                    });
                }
            }
        }
    }

    let Findings { moves, new_runs, problems } = findings;
    println!("{moves} moves, of which {new_runs} started a new run");
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    assert!(0 < new_runs && new_runs < moves);
}

#[test]
#[ignore = "more"]
fn moves_in_a_run_that_decides_apply_in_place_or_announce_a_new_run() {
    try_all_pairs(|protocol| DECIDING.contains(&protocol));
}

#[test]
#[ignore = "more"]
fn moves_in_a_service_apply_in_place_or_announce_a_new_run() {
    try_all_pairs(|protocol| !DECIDING.contains(&protocol));
}

/// An opening with its bug, the step of the first move, the moves, the announcement after the last,
/// and the beginning of its result. Each further move is made at the result of the one before.
type Chain = (&'static str, u32, &'static [&'static str], &'static str, &'static str);

const CHAINS: &[Chain] = &[
    ("paxos", 1, &["crash.0"], "", "Y is chosen instead of X. p1 finished in place of p0."),
    ("paxos", 14, &["crash.0"], "", "X is chosen anyway. The votes had settled on X before p0"),
    ("paxos", 14, &["crash.0", "recover.0"], "", "X is chosen. p0 is back"),
    ("paxos", 19, &["crash.2"], "", "X is chosen anyway. The fault came after the decision"),
    (
        "paxos",
        24,
        &["crash.0"],
        "Run 2: p0 crashes after its first messages.",
        "Run 2: This time Y is chosen.",
    ),
    (
        "paxos",
        24,
        &["crash.0", "crash.1"],
        "Run 3, with p1 down and p0 crashing after its first messages.",
        "Run 3: ",
    ),
    (
        "paxos",
        24,
        &["crash.2", "crash.3", "crash.4"],
        "Run 4, with p2, p3 and p4 down.",
        "Run 4: Blocked: no majority.",
    ),
    (
        "paxos",
        2,
        &["split.1", "crash.2"],
        "Run 2, with p2 down and p1 cut off.",
        "Run 2: X is chosen, but not all know it.",
    ),
    ("paxos", 24, &["propose"], "Run 2: p4 ", "Run 2: X is chosen. p4 wanted Y, but a majority"),
    (
        "paxos ignore-votes",
        0,
        &["crash-proposer", "propose"],
        "Run 2: p0 crashes after its first messages, and p4 ",
        "Run 2: Two values are chosen.",
    ),
    ("commit", 2, &["crash.0"], "", "Blocked. p1 and p2 voted yes"),
    ("commit", 4, &["crash.1"], "", "The transaction commits anyway."),
    ("commit", 6, &["crash.1"], "Run 2, with p1 down.", "Run 2: The transaction aborts."),
    ("commit", 6, &["crash.0"], "Run 2: p0 crashes after its first messages.", "Run 2: Blocked."),
    ("commit", 0, &["split.0", "crash.2"], "Run 2, with p2 down and p0 cut off.", "Run 2: "),
    ("commit", 6, &["drop.2-2"], "", "Too late."),
    (
        "commit impatient",
        6,
        &["split.1"],
        "Run 2: p1 is cut off from the others midway.",
        "Run 2: Agreement is violated.",
    ),
    ("attempts", 9, &["crash.0"], "Run 2: p0 crashes midway.", "Run 2: Agreement is violated."),
    ("ben-or", 10, &["crash.2"], "", "The value 0 is decided instead of 1."),
    ("chandra-toueg", 9, &["crash.0"], "Run 2, with p0 down.", "Run 2: Z is decided anyway."),
    ("dls", 14, &["crash.0"], "Run 2, with p0 down.", "Run 2: This time X is decided."),
    ("initially-dead", 4, &["crash.2"], "", "Blocked. p0 and p1 can never decide"),
    ("initially-dead", 12, &["crash.2"], "Run 2, with p2 down.", "Run 2: W is decided anyway."),
    ("ring", 9, &["crash.2"], "", "p4 is elected, but not all know it."),
    ("ring", 14, &["crash.2"], "Run 2, with p2 down.", "Run 2: Blocked. The ring is broken at p2"),
    (
        "pastry",
        7,
        &["lag.4.600", "crash.9"],
        "Run 2, with 2331 down.",
        "Run 2: The lookup finds 2320 anyway.",
    ),
];

#[test]
fn chains_of_moves_are_announced_and_end_as_expected() {
    let mut problems = Vec::new();
    for (start, step, moves, announcement, result) in CHAINS {
        let mut words = start.split(' ');
        let protocol = words.next().expect("a protocol");
        let settings: Vec<_> = words.map(|bug| ("bug".to_owned(), bug.to_owned())).collect();
        let mut session = opening_with(protocol, &settings);
        session.seek(*step);

        for next in *moves {
            play(&mut session, &if next.contains('.') { gesture(next) } else { button(next) });
        }
        let view = session.view(English);
        let said = view.screen.announcement.map_or_default(|it| it.text);
        let found = view.outcome.expect("an outcome").text(English);
        let is_announced =
            said.starts_with(announcement) && said.is_empty() == announcement.is_empty();
        if !is_announced || !found.starts_with(result) {
            problems.push(format!("{}\n  {said}\n  {found}", view.link));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Plays `moves` from a step of an opening, and returns the sentence about their outcome.
fn sentence_after(protocol: &str, step: u32, moves: &[Move]) -> String {
    let mut session = opening(protocol);
    session.seek(step);
    for next in moves {
        play(&mut session, next);
    }
    session.view(English).outcome.expect("an outcome").text(English)
}

#[test]
fn result_answers_the_latest_move_before_an_older_fault() {
    for (protocol, step, moves, beginning) in [
        ("paxos", 2, [gesture("split.0-1"), button("propose")], "p4 wanted Z"),
        ("paxos", 2, [gesture("crash.1;crash.2;crash.3"), button("propose")], "proposal of Y"),
        ("raft", 7, [gesture("lag.0.600"), button("command")], "Command 902 is committed."),
        ("multi-paxos", 40, [button("cut-off-leader"), gesture("crash.2")], "p2 is down, but"),
    ] {
        let text = sentence_after(protocol, step, &moves);
        let first_two: String = text.split_inclusive(". ").take(2).collect();
        assert!(first_two.contains(beginning), "{text}");
    }
}

#[test]
fn blocked_run_names_the_value_that_is_already_chosen() {
    let text = sentence_after("paxos", 14, &[gesture("crash.0;split.2-3")]);
    assert!(text.starts_with("Blocked") && text.contains("already settled on X"), "{text}");
}

#[test]
fn crash_in_a_blocked_run_is_mentioned() {
    let text = sentence_after("mutex", 2, &["crash.0", "crash.2"].map(gesture));
    assert!(text.contains("The wait began before p2 crashed."), "{text}");
}

#[test]
fn healing_says_that_the_term_of_a_follower_has_deposed_the_leader() {
    let mut session = opening("raft");
    session.seek(31);
    play(&mut session, &gesture("split.1"));
    session.seek(154);

    let text = play(&mut session, &gesture("join")).text(English);
    assert!(
        text.contains("p1 had reached a higher term, so p3 had to be elected again."),
        "{text}"
    );
}

#[test]
fn sentence_about_a_commit_mentions_a_restart_at_most_once() {
    let mut mentioned = 0;
    for step in 0..6 {
        for p in 0..3 {
            let moves = [format!("crash.{p}"), format!("recover.{p}")].map(|it| gesture(&it));
            let text = sentence_after("commit", step, &moves);

            let mentions = [format!("p{p} restarted"), format!("p{p} is back")];
            let count = mentions.iter().filter(|it| text.contains(*it)).count();
            assert!(count <= 1, "p{p} at step {step}: {text}");
            mentioned += count;
        }
    }
    assert!(mentioned > 0);
}

#[test]
fn restart_restores_a_quorum_only_if_the_answering_replicas_lacked_one() {
    let without_majority = ["crash.2", "crash.3", "crash.4", "recover.4"].map(gesture);
    let text = sentence_after("paxos", 2, &without_majority);
    assert!(text.contains("With p4 back, there is a majority again."), "{text}");

    // The Byzantine replica has completed the quorum while p2 was down.
    let with_liar = ["turn.1.collude", "crash.2", "recover.2"].map(gesture);
    let text = sentence_after("pbft", 1, &with_liar);
    assert!(text.contains("p2 is back."), "{text}");
}

fn second_run_of_paxos(action: &Move) -> Box<Session> {
    let mut session = opening("paxos");
    session.seek(24);
    session.perform(action, FreePlay, English).expect("it is possible");
    session
}

#[test]
fn number_of_a_run_belongs_to_its_branch() {
    let number = |session: &mut Session| session.view(English).screen.run_number;
    let mut session = second_run_of_paxos(&gesture("crash.2"));
    let announcement = session.view(Chinese).screen.announcement.expect("a new run");
    assert_eq!(announcement.text, "第 2 次运行：p2 已崩溃。");

    session.seek(1);
    play(&mut session, &gesture("crash.3"));
    assert_eq!((interventions(&session), number(&mut session)), (vec!["2:crash.3".to_owned()], 2));

    assert_eq!(number(&mut open(&session.link().write()).expect("it opens")), 1);
    session.set(CLEAN_RUN, "n=3").expect("a good value");
    assert_eq!(number(&mut session), 1);
}

#[test]
fn drop_of_a_delivered_message_announces_a_new_run_and_is_undone_to_the_same_step() {
    let mut drops = 0;
    for protocol in DECIDING.into_iter().chain(["raft", "register", "pastry"]) {
        let screen = AnyProtocol::from_name(protocol).and_then(AnyProtocol::screen);
        let end = screen.expect("a screen").opening.until;
        let mut session = opening(protocol);
        session.seek(end);

        let events = session.events(1, end + 1, English).events;
        let arrivals = events.into_iter().filter_map(|it| Some((it.step, it.received?)));
        let remote = arrivals.filter(|(_, message)| message.from != message.to);
        for (step, message) in remote.step_by(sample_size(SECOND_STRIDE, 1)) {
            let drop = format!("{step}:drop.{}", message.id);
            session.perform(&gesture(&drop), FreePlay, English).expect(&drop);

            let view = session.view_without_outcome(English);
            let announcement = view.screen.announcement.expect(&drop);
            assert_eq!(announcement.step, view.step, "{protocol} {drop}");
            assert_eq!(announcement.text, "Run 2: a message is lost.", "{protocol} {drop}");

            session.undo();
            assert_eq!(session.current_step(), end, "{protocol} {drop}");
            drops += 1;
        }
    }
    assert!(drops >= DECIDING.len());
}

#[test]
fn crash_says_how_many_messages_it_destroys() {
    for (protocol, step, text) in [
        ("initially-dead", 0, "p0 crashes before two of its messages get out."),
        ("paxos", 2, "p0 crashes."),
    ] {
        let mut session = opening(protocol);
        session.seek(step);
        play(&mut session, &gesture("crash.0"));
        assert_eq!(session.view(English).screen.acted[0].text, text);
    }
}

#[test]
fn gesture_replaces_the_move_that_a_new_run_is_playing_towards() {
    let mut session = second_run_of_paxos(&button("crash-proposer"));
    assert_eq!(
        (session.current_step(), interventions(&session)),
        (2, vec!["15:crash.0".to_owned()])
    );

    play(&mut session, &gesture("crash.3"));
    assert_eq!(interventions(&session), ["3:crash.3"]);
}

#[test]
fn new_run_of_a_link_keeps_its_opening_requests_and_is_timely() {
    let link = "#v1/paxos?n=3&proposers=0&schedule=async&do=ask.0.propose.7;next.0-1";
    let mut session = open(link).expect("it opens");
    session.seek(2);
    play(&mut session, &gesture("ask.1.propose.8"));
    play(&mut session, &gesture("crash.2"));

    assert_eq!(interventions(&session), ["1:ask.0.propose.7", "4:crash.2"]);
    assert!(session.view(English).timed);
}

#[test]
fn lag_of_a_drag_does_not_depend_on_earlier_moves() {
    for (protocol, moves) in [
        ("paxos", &["crash.0", "crash.4", "crash.3", "recover.0"][..]),
        ("pbft", &["crash.0", "crash.1", "recover.0"]),
        ("raft", &["split.3", "crash.0", "crash.1"]),
    ] {
        let mut session = opening(protocol);
        let lag = session.view(English).edge_lag;
        session.seek(8);
        for next in moves {
            play(&mut session, &gesture(next));
            session.step(200);
            assert_eq!(session.view_without_outcome(English).edge_lag, lag, "{protocol}: {next}");
        }
    }

    let with_timeout =
        |ms| open(&format!("#v1/pbft?timeout={ms}")).expect("it opens").view(English);
    assert_eq!([600, 5000].map(|ms| with_timeout(ms).edge_lag), [2400, 20_000]);
}
