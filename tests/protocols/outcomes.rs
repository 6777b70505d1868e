//! Tests of the sentence that says what comes of an action, and of the words beside a property.

use bivalent::export::Film;
use bivalent::session::{self, Session};
use bivalent::wire::OutcomeKind::{
    self, Blocked, Partial, Safe, Stalled, Survived, Unchanged, Violated,
};
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{FileContent, PropertyStatus, VerdictStatus};
use bivalent::words::Language::{Chinese, English};

fn open(link: &str) -> Box<Session> {
    session::open(&format!("#v1/{link}")).expect(link)
}

fn termination(run: &mut Session, step: u32) -> PropertyStatus {
    run.seek(step);
    run.view(English)
        .properties
        .into_iter()
        .find(|property| property.name == "termination")
        .expect("it has one")
}

fn player(link: &str) -> String {
    match Film::record(&format!("#v1/{link}"), English).expect(link).player_file().content {
        FileContent::Text(page) => page,
        _ => panic!("a player is text"),
    }
}

/// The leader is cut off with a command, and the partition heals after the others have moved on.
const OVERWRITE: &str =
    "raft?do=34:split.3;ask.3.command.7;61:ask.0.command.8;109:join;ask.0.command.9&at=150";

/// A run, the kind of its outcome, and a part of the sentence.
const SENTENCES: &[(&str, OutcomeKind, &str)] = &[
    ("commit?n=3&do=3:crash.0", Blocked, "p1 and p2 voted yes and cannot decide without p0"),
    ("commit?n=3&do=3:crash.0&fig-names=Ann,Bo,Cy", Blocked, "Bo and Cy voted yes"),
    ("commit?n=3&do=3:drop.1-1", Survived, "p0 has no yes from p1"),
    ("paxos?proposers=1&do=3:crash.0", Survived, "no earlier vote, so it proposed its own Y."),
    ("paxos?proposers=1&learn=off&do=3:crash.0", Blocked, "has a value to propose. Only p0 had"),
    ("paxos?proposers=1&learn=off&do=3:split.0", Blocked, "no process in the majority has a value"),
    (
        "paxos?n=7&proposers=1&learn=off&do=3:split.0-1-2",
        Blocked,
        "Only p0 has a proposal, and it is cut off from the majority.",
    ),
    ("paxos?do=3:crash.2;crash.3;crash.4", Blocked, "p0 and p1 cannot tell whether the others"),
    ("paxos?do=crash.4;split.0-1", Blocked, "No side can tell whether the others have crashed"),
    ("raft?name=opening&do=32:split.3", Partial, "that it leads, but its entry at index 3 can"),
    (
        "multi-paxos?backoff=on&name=opening&do=18:split.1;ask.4.command.901;78:join",
        Survived,
        "p1 is the new leader. p1 had reached a higher ballot, which made p4 step down.",
    ),
    ("raft?n=3&do=40:ask.0.remove.2;60:crash.1", Blocked, "A commit needs two of two"),
    ("raft?n=3&do=40:ask.0.remove.2;60:split.1", Blocked, "no two can reach each other"),
    ("raft?n=3&do=40:ask.0.remove.2;60:crash.2", Survived, "commits the new command 901"),
    ("raft?n=2&do=24:ask.0.remove.0;30:crash.0", Survived, "commits the new command 901"),
    ("raft?n=4&members=3&do=60:ask.0.add.3;100:crash.2;crash.3", Blocked, "three of four"),
    ("raft?spread=0&do=crash.4", Stalled, "The votes split"),
    (
        "commit?n=3&do=crash.1;5:crash.0",
        Blocked,
        "p2 voted yes and cannot decide without p0 or p1.",
    ),
    ("commit?n=3&do=3:split.2", Partial, "p2 voted yes and cannot decide without p0 or p1."),
    ("pbft?do=13:drop.2-6;drop.1-6", Survived, "The lost message holds up p3 by 276 ms."),
    ("pbft?do=15:drop.0-6", Unchanged, "The lost message made no difference."),
    (
        "register?n=3&operations=0&do=ask.0.write;6:drop.0-4",
        Survived,
        "p2 ends up with a different copy",
    ),
    ("primary-backup?n=3&operations=0&do=ask.0.write-a;drop.0-2", Survived, "holds up p2"),
    // The test read brings p2 the value that was lost.
    ("register?n=3&operations=0&do=ask.0.write;6:delay.0-4.500;9:drop.0-4", Survived, "A new read"),
    ("paxos?proposers=1&do=5:crash.4", Survived, "p0, p1, p2 and p3 are still a majority"),
    ("pbft?do=slow.all.2000", Survived, "A slow replica is not faulty. The timeouts grew"),
    ("pbft?do=lag.1.2000;lag.2.2000", Survived, "A slow replica is not faulty. The timeouts grew"),
    ("pbft?do=split.1-2", Blocked, "Blocked: no quorum. A quorum is three"),
    ("lamport?n=3&pattern=quiet&do=ask.0.event", Safe, "an internal event with timestamp 1"),
    (
        "lamport?n=3&pattern=quiet&do=ask.0.send.1;3:crash.1",
        Safe,
        "p1's clock stops at 2. The time is now 1 at p0 and 0 at p2.",
    ),
    (
        "one-hop?n=12&ids=1,6,11,17,22,27,33,38,43,49,54&joins=59&do=crash.4;ask.9.lookup.22",
        Survived,
        "N22 did not answer. After a timeout, N49 tried N27.",
    ),
    ("paxos?proposers=1&do=3:crash.3;crash.4", Survived, "p0, p1 and p2 are still a majority"),
    ("paxos?proposers=1&do=3:crash.3;crash.4;crash.2;19:recover.2", Survived, "With p2 back"),
    ("paxos?proposers=1&do=4:split.3-4", Partial, "p3 and p4 are cut off from the majority"),
    ("paxos?proposers=1&do=move.2.1000.1000", Unchanged, "The majority did not wait for p2"),
    ("paxos?proposers=1&do=3:ask.2.propose.Y", Survived, "Y is chosen instead of X"),
    ("paxos?proposers=1&do=14:ask.2.propose.Y", Survived, "p2 wanted Y, but"),
    ("paxos?proposers=1&learn=off&do=lag.0.1500", Stalled, "No decision yet"),
    ("paxos?loss=900&do=crash.3;crash.4", Stalled, "may only be slow"),
    ("raft?do=60:lag.3.600", Survived, "p3 is only slow, but the others took it for crashed"),
    ("raft?name=opening&do=32:lag.3.600", Survived, "crashed. It still believes that it leads."),
    (
        "pbft?n=6&clients=2&do=turn.0.equivocate",
        Survived,
        "X to p1 and p2, but Y to p3. p4 gets an",
    ),
    ("pbft?n=6&clients=2&do=turn.0-1.collude", Violated, "The primary p0 equivocated"),
    (
        "pbft?do=turn.1-2.silent",
        Blocked,
        "Two of four replicas are Byzantine, and PBFT tolerates one.",
    ),
    ("pbft?n=6&clients=2&do=turn.0.starve", Survived, "p4 still waits"),
    ("initially-dead?n=3&do=3:lag.1.800", Survived, "p0 waited for p1"),
    ("commit?n=3&do=3:crash.0;12:recover.0", Survived, "found no commit in its log"),
    (OVERWRITE, Survived, "command 7 is overwritten. It was never committed."),
    ("register?n=3&operations=0&do=ask.0.write;crash.0", Survived, "p0's write was in progress"),
    ("paxos?proposers=1&learn=off&do=5:lag.0.2400&at=25", Stalled, "slow"),
    ("physical-clocks?n=3&period=1000&apart=0&do=2:crash.2", Safe, "are now 39 ms apart"),
    ("physical-clocks?n=3&period=1000&apart=0&do=10:split.1;lag.1.2000", Safe, "The clocks drift"),
    (
        "physical-clocks?n=3&period=1000&apart=0&do=33:split.2;154:join",
        Safe,
        "The clocks return to within",
    ),
    (
        "mutex?n=3&turns=0&do=ask.0.request;ask.1.request;5:drop.0-2;10:split.1;crash.1",
        Blocked,
        "p0 waits for a message that never comes",
    ),
    ("ring?numbers=rising&beginners=1&do=ask.4.begin;crash.4;12:crash.2", Blocked, "at p2 and p4"),
    (
        "one-hop?n=12&ids=1,6,11,17,22,27,33,38,43,49,54&joins=59\
         &do=ask.11.join;13:lag.10.4000;ask.3.lookup.54",
        Violated,
        "N54 was wrongly suspected",
    ),
    (
        "kademlia?n=12&ids=0000,0001,0010,0100,0101,0110,1000,1001,1010,1011,1101,1110\
         &do=ask.4.lookup.1011;7:drop.9-2;13:drop.4-4;ask.4.lookup.1011",
        Survived,
        "The lookup finds 1011, but 0101 wrongly suspected",
    ),
    (
        "initially-dead?n=3&crashes=stop.lost.lost.lost&do=8:crash.2",
        Stalled,
        "W is decided. p1 can never decide",
    ),
    ("initially-dead?do=crash.1", Blocked, "without hearing from p1"),
    ("primary-backup?operations=0&do=crash.0", Blocked, "no backup takes over"),
    ("primary-backup?operations=0&do=split.0", Blocked, "p1 cannot go on without hearing from p0"),
    ("primary-backup?n=3&operations=0&bug=own-copy&do=ask.0.write-a;drop.0-1", Violated, "p1"),
    ("mutex?n=3&do=10:crash.1", Blocked, "must hear from every process, including p1"),
    (
        "mutex?n=3&turns=0&do=crash.0;ask.1.request;10:crash.2;recover.2",
        Blocked,
        "including p0. p2 lost its queue",
    ),
    ("lamport?n=3&do=3:delay.0-1.70", Safe, "max(4, 1) + 1 = 5"),
    ("memory?protection=ecc&do=ask.1.flip.3", Safe, "The fault causes no error"),
    ("chord?n=8&do=lag.3.900", Violated, "N19 wrongly suspected N25"),
    ("commit?n=3&do=5:drop.0-4;drop.0-3", Survived, "The lost message holds up p1 by 397 ms."),
    ("pbft?do=turn.1-2-3.equivocate", Survived, "but told no lie before this result"),
    ("pbft?do=crash.1;crash.2;crash.4", Blocked, "Blocked. The client p4 is down"),
    (OVERWRITE, Survived, "p0 commits command 9."),
    (
        "raft?do=32:ask.3.command.1;59:split.3;ask.3.command.8;75:ask.2.command.9;123:join;ask.2.command.10",
        Survived,
        "p3's command 8 (term 1, index 4) is overwritten. It was never committed.",
    ),
    ("raft?do=32:deafen.0;ask.3.command.7", Partial, "p0 deposes the leader. p0 can send but not"),
    (
        "total-order?n=3&operations=0&do=ask.0.write;ask.1.write;drop.0-2",
        Blocked,
        "p2 does not execute",
    ),
    ("mutex?n=3&turns=0&do=ask.0.request;ask.1.request;12:drop.0-5", Blocked, "p2 can never get"),
    ("ring?beginners=1&numbers=rising&do=10:crash.4;13:drop.1-3", Partial, "No message is left"),
    (
        "pbft?n=6&clients=2&do=crash.0;turn.1.equivocate;turn.1-2.collude",
        Survived,
        "Only one correct replica is running",
    ),
    ("pbft?do=2:turn.0.digest;5:split.1", Stalled, "p0 is Byzantine and p1 cannot be reached"),
    ("paxos?proposers=1&q1=2&q2=2&backoff=on&do=15:ask.4.propose.Y", Survived, "X won in this run"),
];

#[test]
fn sentences_use_the_terms_of_their_protocol() {
    let mut wrong = Vec::new();
    for (link, kind, part) in SENTENCES {
        let run = open(link);
        let [english, chinese] =
            [English, Chinese].map(|language| run.outcome(language).expect(link));
        if english.kind != *kind
            || !english.text(English).contains(part)
            || !chinese.reason.ends_with('。')
        {
            wrong.push(format!("{link}: {english:?} {}", chinese.text(Chinese)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_request_after_a_violation_gets_its_answer_and_no_guarantee() {
    for (link, expected) in [
        (
            "primary-backup?n=3&operations=0&bug=own-copy\
             &do=ask.0.write-a;drop.0-1;ask.1.read-a;ask.2.write-a",
            "p2's write of 3 completes.",
        ),
        (
            "mutex?n=3&turns=0&bug=own-first&do=ask.0.request;ask.1.request;17:ask.0.request",
            "p0 gets the resource.",
        ),
    ] {
        let outcome = open(link).outcome(English).expect(link);
        assert_eq!((outcome.kind, outcome.text(English).as_str()), (Survived, expected));
    }
}

/// Pastry, Chord and One-Hop with the nodes of their first screens, up to the first action.
const PASTRY: &str = "pastry?n=12&ids=0010,0210,1020,1300,2001,2130,2210,2302,2320,2331,3110,3300\
    &do=ask.1.lookup.2332";
const CHORD: &str = "chord?n=10&ids=1,8,14,21,32,38,42,48,51,56&do=ask.1.lookup.54";
const ONE_HOP: &str = "one-hop?n=12&ids=1,6,11,17,22,27,33,38,43,49,54&joins=59&do=ask.11.join";

#[test]
fn overlays_say_what_an_action_changes_besides_the_result() {
    for (start, actions, part) in [
        (PASTRY, "3:drop.4-2", "The lookup finds 2331, but 0210 wrongly suspected 2001."),
        (PASTRY, "5:drop.9-1", "wrongly suspected 2331."),
        (PASTRY, "3:move.4.450.550", "The move made no difference."),
        (PASTRY, "3:move.0.450.550", "0010 ends up with a different table"),
        (CHORD, "3:drop.6-2", "If the run goes on, N8 ends up with a wrong table."),
        (CHORD, "3:drop.6-1", "The lost message holds up the lookup by 199 ms."),
        (CHORD, "3:lag.6.600", "Several nodes were wrongly suspected"),
        (CHORD, "3:crash.1", "N8's lookup was in progress, and does not complete. A lookup from"),
        (ONE_HOP, "8:drop.0-1", "but N59 wrongly suspected N1."),
        (CHORD, "5:drop.9-1", "N56's answer was lost"),
        (ONE_HOP, "18:crash.6;ask.11.lookup.33;23:recover.6", "N33 is still joining"),
    ] {
        let outcome = open(&format!("{start};{actions}")).outcome(English).expect(actions);
        assert!(outcome.text(English).contains(part), "{actions}: {outcome:?}");
    }
}

#[test]
fn a_remedy_restarts_a_process_that_has_no_other_fault() {
    for fault in ["lag.0.600", "split.0"] {
        let link = format!("raft?name=opening&do=8:{fault};40:crash.0;crash.1;crash.2");
        let remedy = open(&link).outcome(English).and_then(|it| it.remedy).expect(fault);
        assert_eq!(remedy.label, "Restart p1");
    }
}

#[test]
fn no_process_is_said_to_lack_knowledge_that_it_has() {
    for link in [
        "raft?name=opening&do=32:split.1",
        "raft?name=opening&check-quorum=on&do=32:split.3",
        "paxos?n=3&do=crash.2;cut.0-1",
    ] {
        let text = open(link).outcome(English).expect(link).text(English);
        assert!(!text.contains("believes") && !text.contains("tell whether"), "{link}: {text}");
    }
}

#[test]
fn a_false_suspicion_is_a_forecast_until_its_timeout_fires() {
    let mut run = open(&format!("{CHORD};3:drop.6-2"));
    let step = run.outcome(English).expect("an outcome").step;
    for (step, is_forecast) in [(step - 1, true), (step, false)] {
        run.seek(step);
        let outcome = run.view_so_far(English).outcome.expect("an outcome");
        assert_eq!(outcome.is_forecast, is_forecast, "{outcome:?}");
    }
}

#[test]
fn a_forecast_has_its_reason_and_follows_the_authors_own_request() {
    let text = |link, step| {
        let mut run = open(link);
        run.seek(step);
        run.view_so_far(English).outcome.expect(link).text(English)
    };
    assert_eq!(
        text("commit?n=3&do=crash.0", 1),
        "If the run goes on, p1 and p2 are blocked. \
         In that run: p1 and p2 voted yes and cannot decide without p0."
    );

    let healed = text("raft?do=40:split.3-4;ask.3.command.11;140:join", 200);
    assert!(healed.contains("command 11 is overwritten. It was never committed."), "{healed}");

    let interrupted = text("register?n=3&operations=0&do=ask.0.write;crash.0", 2);
    assert!(interrupted.starts_with("p0's write was in progress"), "{interrupted}");
}

#[test]
fn termination_counts_decisions_until_it_is_stuck() {
    let mut run = open("paxos?proposers=1&learn=off&do=4:split.0-1");
    let step = run.outcome(English).expect("an outcome").step;
    let [before, after] = [3, step].map(|step| termination(&mut run, step));
    assert_eq!((before.progress.as_deref(), before.is_stuck), (Some("0 of 5 decided"), false));
    assert_eq!((after.progress.as_deref(), after.is_shown_as_stuck()), (Some("stuck"), true));
    assert_eq!(after.verdict, VerdictStatus::Pending);
}

#[test]
fn a_goal_stays_stuck_wherever_its_link_opens() {
    for at in [0, 5, 11] {
        let mut run = open(&format!("commit?n=3&do=3:crash.0&at={at}"));
        for step in 0..20 {
            assert_eq!(termination(&mut run, step).is_stuck, step >= 3, "at={at}, step {step}");
        }
    }
}

#[test]
fn a_scenario_that_ends_blocked_marks_its_goal_as_stuck() {
    let mut run = open("pbft?clients=2&f=1&name=three-replicas-stuck&do=turn.2.silent");
    assert!(termination(&mut run, 300).is_shown_as_stuck());
}

#[test]
fn a_leader_with_an_empty_log_is_not_said_to_commit() {
    let page = player("raft?n=3&commands=0&no-op=off&do=crash.2");
    assert!(page.contains("is the only leader of term") && !page.contains("had to confirm"));
}

#[test]
fn every_replica_must_execute_every_command() {
    let mut run = open("total-order?n=3&operations=0&do=ask.0.write;ask.1.write;drop.0-2");
    run.seek(12);
    let progress = run.view(English).properties.into_iter().find(|it| it.name == "progress");
    assert_eq!(progress.map(|it| it.verdict), Some(VerdictStatus::Impossible));
}

#[test]
fn a_partition_is_no_failure_if_a_quorum_goes_on() {
    for (link, progress, is_failure) in [
        ("raft?do=split.3-4", "pending only for p3 and p4", false),
        ("paxos?proposers=1&do=4:split.3-4", "pending only for p3 and p4", false),
        ("commit?n=3&do=3:split.2", "stuck", true),
    ] {
        let outcome = open(link).outcome(English).expect(link);
        assert_eq!(outcome.kind, Partial, "{link}");

        let mut run = session::open(&outcome.link).expect(link);
        run.seek(run.outcome(English).expect(link).step);
        let goal = run.view(English).properties.into_iter().find(|it| it.is_stuck).expect(link);
        assert_eq!(goal.progress.as_deref(), Some(progress), "{link}");
        assert_eq!(goal.is_shown_as_stuck(), is_failure, "{link}");
    }
}

#[test]
fn no_test_lookup_hides_the_loss_of_an_acknowledgement() {
    let mut run = open(PASTRY);
    run.seek(4);
    let acknowledgements = run.view(English).messages;
    assert_eq!(acknowledgements.len(), 3);

    for message in acknowledgements {
        let link = format!("{PASTRY};5:drop.{}", message.id);
        let outcome = open(&link).outcome(English).expect(&link);
        assert!(outcome.headline.contains("wrongly suspected"), "{outcome:?}");
        assert_eq!(outcome.assumed, None);
    }
}

#[test]
fn a_forecast_starts_from_the_step_shown_or_names_its_own() {
    let mut run = open("raft?do=60:crash.1");
    run.seek(90);

    let forecast = run.view_so_far(English).outcome.expect("a forecast");
    assert!(forecast.headline.starts_with("If the run goes on with a new"), "{forecast:?}");
    assert!(forecast.link.contains("91:ask."), "{forecast:?}");

    let in_playback = run.view(English).outcome.expect("a forecast");
    assert!(in_playback.headline.contains("from step 60"), "{in_playback:?}");
}

#[test]
fn an_outcome_admits_the_request_that_its_run_lacks() {
    let outcome = open("raft?do=60:crash.3").outcome(English).expect("an outcome");
    assert!(outcome.assumed.is_some() && outcome.reason.ends_with("assumes a new request."));
    let complete =
        session::open(&outcome.link).expect("its link").outcome(English).expect("an outcome");
    assert_eq!((complete.assumed, complete.headline), (None, outcome.headline));
    assert!(outcome.reason.starts_with(&complete.reason) && complete.step > outcome.step);
}

#[test]
fn an_outcome_neither_changes_the_run_nor_depends_on_its_step() {
    let [mut early, mut late] = [(); 2].map(|()| open("paxos?storm=3&do=40:crash.1"));
    let outcome = early.view(English).outcome;
    early.seek(200);
    late.seek(200);
    assert!(outcome.is_some());
    assert_eq!(late.view(English).outcome, outcome);
    assert_eq!(early.view(English).digest, late.view(English).digest);
}

#[test]
fn a_late_crash_is_offered_at_a_step_where_it_blocks() {
    let earlier = open("commit?n=3&do=9:crash.0")
        .outcome(English)
        .and_then(|outcome| outcome.earlier)
        .expect("an offer");
    let moved = open(&format!("commit?n=3&do={}:{}", earlier.step + 1, earlier.act));
    assert_eq!(moved.outcome(English).map(|outcome| outcome.kind), Some(Blocked));
}

#[test]
fn untouched_and_large_runs_open_without_an_outcome() {
    assert_eq!(open("paxos").outcome(English), None);
    let mut large = open("commit?n=30&do=crash.1");
    assert_eq!(large.view(English).outcome, None);
    assert!(large.outcome(English).is_some());
}

#[test]
fn a_figure_ends_with_the_outcome_only_if_it_shows_it() {
    let sentence = "cannot decide without p0";
    assert!(player("commit?n=3&do=3:crash.0&at=20").contains(sentence));
    assert!(player("commit?n=3&do=3:crash.0&at=3").contains(sentence));
    // The participants have not voted yet.
    assert!(!player("commit?n=3&do=crash.0&at=1").contains(sentence));
}

#[test]
fn a_program_that_differs_from_python_gets_no_tick() {
    let source = "seen = []\n\ndef on_start():\n    for key in {8, 1}:\n        seen.append(key)\n\n\
                  def always_sorted(ps):\n    return all(p.seen == [1, 8] for p in ps)\n";
    let link = format!("own?n=2&code={}&do=pause.1&at=1", pack(source));
    let view = open(&link).view(English);
    assert!(
        view.properties
            .iter()
            .all(|property| property.verdict == VerdictStatus::Holds && property.is_unproved),
        "{:?}",
        view.properties
    );
    assert!(
        view.outcome
            .is_some_and(|outcome| outcome.is_unproved && !outcome.headline.contains("holds"))
    );
    let page = player(&link);
    let (_, frames) = page.rsplit_once("\"moments\":").expect("a track");
    assert!(frames.contains("[\"unknown\",") && !frames.contains("[\"holds\","));
}

#[test]
fn a_slow_follower_that_deposes_leaders_is_named_and_pre_vote_is_offered() {
    let outcome = open("raft?do=60:lag.1.600").outcome(English).expect("an outcome");
    let text = outcome.text(English);
    assert!(text.starts_with("p1 deposes the leader. p1 is slow, so it times out"), "{text}");
    assert!(!text.contains("not wait for"), "{text}");

    let setting = outcome.setting.expect("an offer");
    let calm = open(&format!("raft?{}=on&do=60:lag.1.600", setting.parameter));
    assert!(!calm.outcome(English).expect("an outcome").text(English).contains("deposes"));
}

#[test]
fn an_applied_entry_is_not_called_uncommitted() {
    let link = "multi-paxos?schedule=async&commands=0&crashes=amnesia&do=ask.0.lead;next.0-1;\
        next.0-2;next.1-1;next.2-1;ask.0.command.1;next.0-9;next.0-10;next.1-2;next.2-2;crash.1;\
        recover.1;ask.4.lead;next.4-2;next.4-4;next.1-3;next.3-1;ask.4.command.2;next.4-11&at=19";
    let page = player(link);
    assert!(page.contains("is overwritten"));
    assert!(!page.contains("never committed") && !page.contains("not committed"));
}

#[test]
fn a_command_that_commits_at_another_index_is_not_called_uncommitted() {
    // The client repeats its write, and the new leader appends it again.
    let link = "raft?clients=log&do=28:split.3-4;300:join";
    let text = open(link).outcome(English).expect("an outcome").text(English);
    assert!(text.contains("is overwritten") && !text.contains("never committed"), "{text}");
}

#[test]
fn the_latest_of_several_lost_commands_is_the_one_that_is_called_overwritten() {
    // Of so many commands, the last lie beyond the end of the new leader's log.
    let mut actions = "32:lag.3.600;ask.3.command.901".to_owned();
    for command in 11..=14 {
        actions += &format!(";ask.3.command.{command}");
        let link = format!("raft?name=opening&do={actions}");
        let text = open(&link).outcome(English).expect("an outcome").text(English);
        let fate = format!("p3's command {command} is overwritten. It was never committed.");
        assert!(text.contains(&fate) && !text.contains("waiting"), "{link}: {text}");
    }
}

#[test]
fn of_two_slice_leaders_the_one_that_was_suspected_is_named() {
    let link = "one-hop?n=12&ids=1,6,11,17,22,27,33,38,43,49,54&joins=59\
        &do=ask.11.join;12:lag.9.4000;ask.2.lookup.49&at=19";
    let violation = open(link).view(English).script.violation.expect("two nodes lead");
    assert_eq!(violation.cause.as_deref(), Some("N11 wrongly suspected N49"));
}

#[test]
fn a_figure_without_at_plays_to_its_outcome_and_at_0_is_the_poster() {
    let film = |link: &str| Film::record(&format!("#v1/{link}"), English).expect(link);
    for link in ["commit?n=3&do=3:crash.0", "paxos?do=3:crash.2;crash.3;crash.4"] {
        let outcome = open(link).outcome(English).expect("an outcome");
        assert_eq!(film(link).frame_count(), outcome.step as usize + 1, "{link}");
    }

    let at_start = film("raft?logs=11123333/11123/11123333/11/1112333&at=0");
    assert!(at_start.poster == 0 && at_start.frame_count() > 1);
}

#[test]
fn a_run_without_faults_ends_on_its_result() {
    let mut run = open("commit?n=3");
    run.step(100);
    let conclusion = run.view(English).conclusion.expect("the run has ended");
    assert!(conclusion.headline.contains("commit"), "{conclusion:?}");
}
