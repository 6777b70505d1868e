//! Tests PBFT: the papers' message counts, Byzantine interventions, and thousands of random fault
//! schedules with Byzantine replicas.

use crate::support::sweep::{EventCounts, catch_panic, sweep};
use bivalent::check::VerdictStatus;
use bivalent::protocols::pbft::byzantine::BEHAVIOUR_NAMES;
use bivalent::protocols::pbft::messages::{Message, Output, ReplyResult, View};
use bivalent::protocols::pbft::monitors::ReplicationEvent;
use bivalent::protocols::pbft::state::ReplicaState;
use bivalent::protocols::pbft::{Pbft, READ_ONLY_REQUESTS_PARAMETER};
use bivalent::run::{LoggedEffect, Protocol, ProtocolText, Scenario, TimeMachine};
use bivalent::session::{Link, Session, open, open_at_start};
use bivalent::sim::{Action, Event, KeyedRng, LinkQuality, MessageId, ProcessId, RngStream};
use bivalent::wire::QuorumSystem;
use bivalent::wire::link::fragment::LinkEncoding;
use bivalent::words::Language;
use bivalent_testing::sample_size;
use std::collections::BTreeMap;

/// Returns the default scenario with the given parameters and interventions.
fn scenario(set: &[(&str, &str)], interventions: &str) -> Scenario {
    let mut scenario = Pbft.default_scenario();
    for (name, value) in set {
        scenario.set(name, value).unwrap_or_else(|error| panic!("{name}={value}: {error}"));
    }
    let interventions = interventions.split(';').filter(|act| !act.is_empty());
    let read =
        interventions.map(|act| act.parse().unwrap_or_else(|error| panic!("{act}: {error}")));
    scenario.interventions = read.collect();
    scenario
}

fn machine(scenario: &Scenario, steps: u32) -> TimeMachine<Pbft> {
    let mut machine = TimeMachine::new(Pbft, scenario).expect("the scenario can be asked");
    machine.seek(steps);
    machine
}

fn status(machine: &TimeMachine<Pbft>, property: &str) -> VerdictStatus {
    let properties = machine.properties(Language::English);
    properties.iter().find(|one| one.name == property).expect("there is this lane").verdict.status
}

/// Returns the state of replica `p`.
fn memory(machine: &TimeMachine<Pbft>, p: u32) -> &ReplicaState {
    let process = &machine.engine().configuration().state_of(ProcessId(p)).process;
    &process.as_replica().expect("it is a replica").state
}

/// Counts the sent messages by kind.
fn sent(machine: &TimeMachine<Pbft>) -> BTreeMap<&'static str, u32> {
    let mut kinds = BTreeMap::new();
    for step in 0..=machine.log().last_step() {
        for happening in machine.log().effects(step) {
            if let LoggedEffect::Sent { message, .. } = happening {
                *kinds.entry(Pbft.kind(message).0).or_default() += 1;
            }
        }
    }
    kinds
}

/// Returns the replica and client events of a run: (step, process, event).
fn outputs(machine: &TimeMachine<Pbft>) -> Vec<(u32, ProcessId, ReplicationEvent)> {
    let steps = 0..=machine.log().last_step();
    let done = steps.flat_map(|step| machine.log().effects(step).iter().map(move |it| (step, it)));
    let event = |(step, happening): (u32, &LoggedEffect<_>)| match happening {
        LoggedEffect::Output(p, Output::Event(event)) => Some((step, *p, *event)),
        _ => None,
    };
    done.filter_map(event).collect()
}

#[test]
fn fault_free_request_takes_2n2_minus_n_plus_1_messages() {
    for n in [4, 7, 10] {
        let machine = machine(&scenario(&[("n", &(n + 1).to_string())], ""), 5000);
        let kinds = sent(&machine);
        let expected = [
            ("request", 1),
            ("pre-prepare", n - 1),
            ("prepare", (n - 1) * (n - 1)),
            ("commit", n * (n - 1)),
            ("reply", n),
        ];
        assert_eq!(kinds, expected.into_iter().collect(), "n = {n}");
        assert_eq!(kinds.values().sum::<u32>(), 2 * n * n - n + 1);
        assert_eq!(machine.step(), 2 * n * n - n + 1, "and nothing else happens");
    }
}

#[test]
fn request_with_one_silent_backup_of_four_takes_22_messages() {
    let machine = machine(&scenario(&[], "1:turn.3.silent"), 5000);
    let kinds = sent(&machine);
    let expected =
        [("request", 1), ("pre-prepare", 3), ("prepare", 6), ("commit", 9), ("reply", 3)];
    assert_eq!(kinds, expected.into_iter().collect(), "Figure 1 of the paper");
    assert_eq!(status(&machine, "termination"), VerdictStatus::Holds);
}

/// Returns the number of message delays before a client accepts its first result.
fn delays(machine: &TimeMachine<Pbft>) -> u32 {
    let (mut at, mut in_flight) = (BTreeMap::new(), BTreeMap::<MessageId, u32>::new());
    for step in 0..=machine.log().last_step() {
        let record = machine.log().step_record(step).expect("the step is known");
        if let Event::Deliver { id, to, .. } = &record.event {
            let here: &mut u32 = at.entry(*to).or_default();
            *here = (*here).max(in_flight[id] + 1);
        }
        for happening in machine.log().effects(step) {
            match happening {
                LoggedEffect::Sent { id, .. } => {
                    in_flight.insert(*id, at.get(&id.from).copied().unwrap_or_default());
                }
                LoggedEffect::Output(p, Output::Event(ReplicationEvent::Accepted { .. })) => {
                    return at[p];
                }
                _ => {}
            }
        }
    }
    panic!("nothing was accepted");
}

#[test]
fn request_takes_five_message_delays_four_if_tentative_and_two_if_read_only() {
    // Without jitter, the causal chain is that of the fastest path.
    let even = ("jitter", "0");
    let plain = machine(&scenario(&[even], ""), 1000);
    assert_eq!(delays(&plain), 5);
    let tentative = machine(&scenario(&[even, ("tentative", "on")], ""), 1000);
    assert_eq!(delays(&tentative), 4);
    let read = scenario(&[even, ("reads", "on"), ("requests", "0")], "1:ask.4.get-a");
    assert_eq!(delays(&machine(&read, 1000)), 2);
}

#[test]
fn all_replicas_but_one_reply_with_a_digest() {
    let machine = machine(&scenario(&[("digests", "on")], ""), 1000);
    let (mut full, mut digests) = (0, 0);
    for step in 0..=machine.log().last_step() {
        for happening in machine.log().effects(step) {
            if let LoggedEffect::Sent { message: Message::Reply(reply), .. } = happening {
                match reply.outcome {
                    ReplyResult::Full(_) => full += 1,
                    ReplyResult::Digest(_) => digests += 1,
                }
            }
        }
    }
    assert_eq!((full, digests), (1, 3));
    assert_eq!(status(&machine, "termination"), VerdictStatus::Holds);
}

#[test]
fn three_replicas_cannot_tolerate_one_byzantine_fault_with_any_quorum() {
    let script = "1:turn.0.equivocate";
    let clients = ("clients", "2");
    let three = scenario(&[("n", "5"), clients, ("f", "1"), ("quorum", "live")], script);
    let three = machine(&three, 100);
    assert_eq!(status(&three, "agreement"), VerdictStatus::Violated);
    assert_eq!(status(&three, "assumptions"), VerdictStatus::Impossible);
    let four = machine(&scenario(&[("n", "6"), clients], script), 3000);
    for property in ["agreement", "order", "replies", "termination", "assumptions"] {
        assert_eq!(
            status(&four, property),
            VerdictStatus::Holds,
            "{property} with four under the same script"
        );
    }
    let silent = scenario(&[("n", "5"), clients, ("f", "1")], "1:turn.2.silent");
    let silent = machine(&silent, 3000);
    assert_eq!(status(&silent, "termination"), VerdictStatus::Pending);
    assert_eq!(memory(&silent, 0).last_executed, 0, "with the larger quorum nothing ever commits");
}

#[test]
fn assumptions_fail_before_agreement_is_violated() {
    let scenario = scenario(&[("n", "6"), ("clients", "2")], "1:turn.0-1.collude");
    let mut machine = machine(&scenario, 1);
    assert_eq!(status(&machine, "assumptions"), VerdictStatus::Impossible);
    assert_eq!(status(&machine, "agreement"), VerdictStatus::Holds);
    machine.seek(100);
    assert_eq!(status(&machine, "agreement"), VerdictStatus::Violated);
}

#[test]
fn accomplice_votes_at_each_sequence_number_however_the_proposals_interleave() {
    for seed in 0..sample_size(8, 100) {
        let colluders = scenario(&[("n", "9"), ("clients", "2")], "1:turn.0-1.collude");
        let machine = machine(&Scenario { seed, ..colluders }, 60);

        // It has its proposals long before the first timeout, which would make the primary repeat them.
        let mut votes = BTreeMap::new();
        for effect in (0..=machine.step()).flat_map(|step| machine.log().effects(step)) {
            if let LoggedEffect::Sent { id, message: Message::Vote(vote), .. } = effect
                && id.from == ProcessId(1)
            {
                *votes.entry(vote.sequence).or_insert(0) += 1;
            }
        }
        assert_eq!(
            votes,
            BTreeMap::from([(1, 10), (2, 10)]),
            "two votes for each of five victims: {seed}"
        );
    }
}

#[test]
fn stall_with_fast_reads_is_called_a_known_flaw() {
    let sentence = |link: &str| {
        let run = open(&format!("#v1/pbft?{link}")).expect(link);
        run.outcome(Language::English).expect(link).text(Language::English)
    };

    let attacked = sentence("reads=on&do=turn.0.exclude");
    assert!(attacked.contains("known flaw") && !attacked.contains("slow"), "{attacked}");
    for link in ["do=turn.0.exclude", "reads=on&do=turn.3.silent", "reads=on&do=split.4"] {
        assert!(!sentence(link).contains("known flaw"), "{link}");
    }
}

#[test]
fn request_survives_f_consecutive_faulty_primaries() {
    for faults in 1..=3u32 {
        for behaviour in ["silent", "digest", "starve"] {
            let n = (3 * faults + 2).to_string();
            let bad: Vec<String> = (0..faults).map(|p| p.to_string()).collect();
            let act = format!("1:turn.{}.{behaviour}", bad.join("-"));
            let machine = machine(&scenario(&[("n", &n)], &act), 20_000);
            assert_eq!(
                status(&machine, "termination"),
                VerdictStatus::Holds,
                "{behaviour}, f = {faults}"
            );
            assert_eq!(
                memory(&machine, faults).view,
                faults,
                "{behaviour}: primary {faults} serves"
            );
        }
    }
}

#[test]
fn every_bug_has_a_scenario_that_terminates_without_the_bug() {
    let kind =
        Pbft.info().parameters.iter().find(|it| it.name == "bug").expect("there is one").kind;
    let bivalent::run::ParameterKind::Variant(bugs) = kind else { panic!("bugs have names") };
    for (bug, _) in bugs.iter().filter(|(name, _)| *name != "none") {
        let built_in = Pbft.scenarios().into_iter().find(|one| one.name == *bug);
        let built_in = built_in.unwrap_or_else(|| panic!("{bug} has no scenario"));
        let is_violated = built_in.expect.iter().any(|(_, it)| *it == VerdictStatus::Violated);
        // These scenarios end as soon as the stall is visible, before the correct run has a result.
        let extra_steps = if ["no-join", "no-null"].contains(bug) { 600 } else { 0 };
        let stuck = machine(&built_in.scenario, built_in.scenario.at + extra_steps);
        let mut fixed = built_in.scenario.clone();
        fixed.set("bug", "none").expect("every variant can be switched off");
        let fixed = machine(&fixed, built_in.scenario.at + 2000);
        assert_eq!(
            status(&fixed, "termination"),
            VerdictStatus::Holds,
            "{bug}: without it all is well"
        );
        if !is_violated {
            assert_eq!(status(&stuck, "termination"), VerdictStatus::Pending, "{bug}");
            let ends = |run: &TimeMachine<Pbft>| run.engine().now();
            let first = |run: &TimeMachine<Pbft>| {
                let mine = outputs(run).into_iter();
                mine.filter(|(_, p, _)| p.0 >= 4).find_map(|(step, _, event)| match event {
                    ReplicationEvent::Accepted { request, .. } if request.client.0 == 4 => {
                        Some(step)
                    }
                    _ => None,
                })
            };
            assert_eq!(first(&stuck), None, "{bug}: the first client has no answer");
            let answered = first(&fixed).expect("it has one without the bug");
            let when = fixed.log().step_record(answered).expect("the step is known").time;
            assert!(when < ends(&stuck), "{bug}: at a time when it still waited with the bug");
        }
    }
}

#[test]
fn seeding_a_bug_enables_the_option_that_it_needs() {
    for (bug, option) in [("cheap-reads", "reads=on"), ("believe-claims", "auth=macs")] {
        let mut session = open("#v1/pbft").expect("it opens");
        session.set("bug", bug).expect("it can be broken");
        assert!(session.link().write().contains(option), "{bug}");
        session.undo();
        assert!(!session.link().write().contains(option), "{bug} undone");
    }
}

fn act(session: &mut Session, interventions: &[&str]) {
    for act in interventions {
        session.act(act).unwrap_or_else(|error| panic!("{act}: {error}"));
    }
}

/// Steps until a message of `kind` from `from` is in flight, and returns its id.
fn next_in_flight(session: &mut Session, kind: &str, from: u32) -> String {
    for _ in 0..2000 {
        let view = session.view(Language::English);
        if let Some(found) = view.messages.iter().find(|m| m.kind == kind && m.from == from) {
            return found.id.clone();
        }
        assert!(session.step(1) == 1, "no {kind} from p{from}");
    }
    panic!("no {kind} from p{from}");
}

#[test]
fn forging_signed_content_is_rejected_and_names_the_signer() {
    let mut session = open("#v1/pbft").expect("it opens");
    let session = session.as_mut();
    let request = next_in_flight(session, "request", 4);
    let refusal =
        |session: &mut Session, act: &str| session.act(act).expect_err("it is refused").to_string();
    let honest = refusal(session, &format!("forge.{request}.value.9"));
    assert!(honest.contains("p4 follows the protocol"), "{honest}");
    act(session, &["cut.4-0", "turn.1.hand"]);
    let passed_on = next_in_flight(session, "request", 1);
    let why = refusal(session, &format!("forge.{passed_on}.value.9"));
    assert!(why.contains("p4 signed this part"), "{why}");
    let prepare = next_in_flight(session, "prepare", 1);
    act(session, &[&format!("forge.{prepare}.place.2")]);
    let view = session.view(Language::English);
    let forged = view.messages.iter().find(|m| m.id == prepare).expect("it is under way still");
    let index = forged.parts.iter().find(|part| part.name == "place").and_then(|part| part.value);
    assert_eq!(index, Some(2), "its own vote says what the hand wants");
    let none = refusal(session, &format!("forge.{prepare}.colour.2"));
    assert!(none.contains("no such field"), "{none}");
}

#[test]
fn certificate_can_be_forged_with_macs_but_not_with_signatures() {
    for (auth, possible) in [("signatures", false), ("macs", true)] {
        let link = format!("#v1/pbft?auth={auth}&requests=2&do=turn.1.hand;30:turn.0.silent");
        let mut session = open(&link).expect("it opens");
        let change = next_in_flight(session.as_mut(), "view-change", 1);
        let claim = session.act(&format!("forge.{change}.claim.1"));
        assert_eq!(claim.is_ok(), possible, "{auth}: {claim:?}");
    }
}

#[test]
fn byzantine_replica_stays_marked_and_can_replay_messages() {
    let mut session = open("#v1/pbft?requests=2").expect("it opens");
    let session = session.as_mut();
    act(session, &["turn.2.hand"]);
    session.seek(60);
    let view = session.view(Language::English);
    let (byzantine, other) = (&view.processes[2], &view.processes[1]);
    assert!(byzantine.is_byzantine && !other.is_byzantine);
    assert_eq!(byzantine.behaviour.as_ref().map(|(name, _)| name.as_str()), Some("hand"));
    let old = byzantine.seen.iter().find(|memento| memento.from == 2).expect("it remembers");
    let (name, before) = (old.id.clone(), view.messages.len());
    act(session, &[&format!("replay.{name}.0"), "turn.2.honest"]);
    let view = session.view(Language::English);
    assert_eq!(view.messages.len(), before + 1);
    assert!(view.processes[2].is_byzantine, "correct is who never was one");
    assert_eq!(view.processes[2].behaviour, None);
    assert!(session.act(&format!("replay.{}.0", "3-1")).is_err(), "nobody remembers that");
}

#[test]
fn byzantine_run_round_trips_through_its_link() {
    let interventions =
        "turn.0.hand;4:forge.0-3.request.4;30:turn.0-1.collude;replay.0-1.2;40:turn.0.honest";
    let link = format!("#v1/pbft?n=6&clients=2&jitter=0&do={interventions}&at=90");
    let mut session = open(&link).expect("it opens");
    session.seek(90);
    let made = session.link();
    assert!(made.write().contains(interventions), "{}", made.write());
    for text in [made.write(), made.write_as(LinkEncoding::Packed)] {
        let mut again = open_at_start(Link::read(&text).expect("it reads")).expect("it opens");
        again.seek(90);
        assert_eq!(again.digest(), session.digest(), "{text}");
        assert!(again.view(Language::English).warnings.is_empty(), "{text}");
    }
}

/// Returns the view of a run at `step`.
fn view_at(link: &str, step: u32) -> bivalent::wire::RunView {
    let mut session = open(link).expect("it opens");
    session.seek(step);
    session.view(Language::English)
}

#[test]
fn log_view_shows_phases_and_discards_up_to_checkpoints() {
    let log = view_at("#v1/pbft", 5).log.expect("PBFT has a log");
    assert_eq!(log.stages, ["pre-prepared", "prepared", "committed", "executed"]);
    assert_eq!(log.holders.len(), 4, "clients hold nothing");
    assert!(log.holders[0].leads && log.holders[0].part.contains("primary"));
    assert_eq!((log.focus, log.rows.len()), (Some(1), 1));
    let cell = |p: usize| &log.rows[0].cells[p];
    assert_eq!([0, 1, 2, 3].map(|p| cell(p).stage), [1, 1, 2, 1], "only p2 is prepared");
    assert_eq!(cell(2).what.as_deref(), Some("X"));
    let end = view_at("#v1/pbft?requests=9", 500).log.expect("PBFT has a log");
    assert_eq!(end.rows[0].index, 9, "two checkpoints are stable");
    let done = end.rows.iter().find(|row| row.index == 9).expect("place 9 is in the log");
    assert!(done.cells.iter().all(|cell| cell.stage == 4));
}

#[test]
fn inspector_names_requests_as_the_pictures_do() {
    let view = view_at("#v1/pbft", 5);
    let field = |process: usize, title: &str| {
        let mut fields = view.processes[process].state.iter();
        fields.find(|field| field.title == title).expect("the field exists").value.as_str()
    };
    assert_eq!(field(2, "log"), "1: X prepared");
    assert_eq!(field(2, "pending requests"), "X");
    assert_eq!(field(4, "request"), "X: a := 10");
}

#[test]
fn message_complexity_formulas_match_the_sent_counts() {
    for n in [4, 7] {
        let mut session = open(&format!("#v1/pbft?n={}", n + 1)).expect("it opens");
        session.seek(1000);
        let matrix = bivalent_session::message_matrix(&session, Language::English);
        let complexity = matrix.complexity.expect("the paper counts");
        assert_eq!((complexity.requests, complexity.formula.as_str()), (1, "2n² − n + 1"));
        let sent = |kind: u32| -> u32 {
            let cells = matrix.cells.iter().filter(|cell| cell.kind == kind);
            cells.map(|cell| cell.sent).sum()
        };
        for (kind, formula, count) in &complexity.prices {
            assert_eq!(sent(*kind), *count, "{formula} at n = {n}");
        }
        let sum: u32 = complexity.prices.iter().map(|(.., count)| count).sum();
        assert_eq!(sum, 2 * n * n - n + 1);
    }
}

/// Returns the (kind, sender) pairs of the forged messages in a run.
fn forged(link: &str, steps: u32) -> std::collections::BTreeSet<(String, u32)> {
    let mut session = open(link).expect("it opens");
    session.seek(steps);
    let events = session.events(0, steps + 1, Language::English).events;
    let sends = events.into_iter().flat_map(|event| event.sends);
    sends.filter(|one| one.forged).map(|one| (one.kind, one.from)).collect()
}

#[test]
fn only_forged_messages_of_a_byzantine_replica_are_marked() {
    let kinds = |behaviour: &str, set: &str| {
        forged(&format!("#v1/pbft?n=6&clients=2&{set}&do=turn.0.{behaviour}"), 300)
    };
    let of = |kinds: &[&str]| kinds.iter().map(|kind| ((*kind).to_owned(), 0)).collect();
    assert_eq!(kinds("hand", "requests=1"), of(&[]), "until a hand does something");
    assert_eq!(kinds("slow", "requests=1"), of(&[]));
    assert_eq!(kinds("equivocate", "requests=1"), of(&["pre-prepare", "commit"]));
    assert_eq!(kinds("reply", "requests=1"), of(&["reply"]));
    assert_eq!(kinds("checkpoint", "requests=4"), of(&["checkpoint"]));
    let hand =
        "#v1/pbft?n=6&clients=2&jitter=0&do=turn.0.hand;4:forge.0-3.request.4;9:replay.0-1.2";
    assert_eq!(forged(hand, 9), of(&["pre-prepare"]));
    let view = view_at(hand, 4);
    let is_marked = |id: &str| view.messages.iter().find(|m| m.id == id).map(|m| m.forged);
    assert_eq!([is_marked("0-1"), is_marked("0-3")], [Some(false), Some(true)]);
}

/// With MACs, a view may start from a checkpoint that only f+1 replicas vouch for. A replica that
/// discarded its log on that basis would have neither log nor state if the only correct voucher
/// failed.
#[test]
fn new_view_with_a_weakly_certified_checkpoint_keeps_the_log() {
    check_seed(48_094, &mut EventCounts::new()).unwrap_or_else(|error| panic!("{error}"));
}

/// The step at which random faults stop. After it, f replicas are silent and everything else is
/// correct.
const FAULTS_END: u32 = 300;
/// The step limit of a run with random faults.
const MAX_RUN_STEPS: u32 = 12_000;

/// Returns a scenario with all kinds of faults, which depends on the seed.
fn faulty_scenario(seed: u64) -> Scenario {
    let mut rng = KeyedRng::keyed(seed, RngStream::Workload, 1, 0);
    // Four to ten replicas, biased towards few.
    let replicas = [4, 4, 7, 4, 5, 4, 7, 6, 4, 8, 9, 10][seed as usize % 12];
    let faults = (replicas - 1) / 3;
    let switch = |on: bool| if on { "on" } else { "off" };
    let auth = if rng.chance(300) { "macs" } else { "signatures" };
    let set = [
        ("n", (replicas + 2).to_string()),
        ("clients", "2".to_owned()),
        ("seed", seed.to_string()),
        ("requests", (2 + rng.below(3)).to_string()),
        ("interval", "2".to_owned()),
        ("window", (4 + rng.below(5)).to_string()),
        ("auth", auth.to_owned()),
        ("tentative", switch(rng.chance(300)).to_owned()),
        ("reads", switch(rng.chance(300)).to_owned()),
        ("digests", switch(rng.chance(300)).to_owned()),
        ("loss", rng.below(60).to_string()),
        ("dup", rng.below(80).to_string()),
        ("reorder", rng.below(200).to_string()),
        ("storm", "15".to_owned()),
    ];
    let mut scenario = Pbft.default_scenario();
    for (name, value) in set {
        scenario.set(name, &value).expect("these can be set");
    }
    let first = rng.below(replicas);
    let byzantine: Vec<ProcessId> =
        (0..faults).map(|i| ProcessId((first + i * (1 + seed as u32 % 2)) % replicas)).collect();
    add_byzantine_behaviours(&mut scenario, &mut rng, &byzantine);
    let healed = [Action::HealAll, Action::SetLink(None, LinkQuality::default())];
    let back = scenario.ids().flat_map(|p| [Action::Crash(p), Action::Recover(p, None)]);
    let silent = byzantine.iter().map(|p| Action::SetBehaviour(vec![*p], "silent".to_owned()));
    let end: Vec<Action<String>> = healed.into_iter().chain(back).chain(silent).collect();
    for (step, action) in (FAULTS_END..).zip(end) {
        scenario.intervene(step, action);
    }
    scenario
}

/// Until `FAULTS_END`, gives the Byzantine replicas random behaviours, jointly or individually.
fn add_byzantine_behaviours(scenario: &mut Scenario, rng: &mut KeyedRng, byzantine: &[ProcessId]) {
    let mut step = 1;
    while step < FAULTS_END {
        let of_replicas = BEHAVIOUR_NAMES.len() as u32 - 1;
        let behaviour = match rng.below(of_replicas + 1) {
            index if index == of_replicas => "honest",
            index => BEHAVIOUR_NAMES[index as usize],
        };
        let group = match rng.chance(500) {
            true => byzantine.to_vec(),
            false => vec![byzantine[rng.below(byzantine.len() as u32) as usize]],
        };
        scenario.intervene(step, Action::SetBehaviour(group, behaviour.to_owned()));
        step += 1 + rng.below(60);
    }
    if rng.chance(200) {
        let client = ProcessId(scenario.processes - 1);
        let suitable = ["equivocate", "silent", "unreadable", "hand"];
        let behaviour = suitable[rng.below(4) as usize].to_owned();
        scenario.intervene(2 + rng.below(40), Action::SetBehaviour(vec![client], behaviour));
    }
}

/// Adds `count` to the statistic `name`.
fn add(sums: &mut EventCounts<&'static str>, name: &'static str, count: u64) {
    *sums.entry(name).or_default() += count;
}

fn count(machine: &TimeMachine<Pbft>, sums: &mut EventCounts<&'static str>) {
    let log = machine.log();
    add(sums, "steps", log.last_step().into());
    let mut view: View = 0;
    for step in 0..=log.last_step() {
        if let Some(Event::Intervention(action)) = log.step_record(step).map(|record| &record.event)
        {
            match **action {
                Action::SetBehaviour(..) => add(sums, "turns", 1),
                Action::Crash(_) => add(sums, "crashes", 1),
                _ => {}
            }
        }
        for happening in log.effects(step) {
            match happening {
                LoggedEffect::Lost { .. } => add(sums, "messages lost", 1),
                LoggedEffect::Sent { id, .. } if id.copy > 0 => add(sums, "duplicated", 1),
                LoggedEffect::Output(_, Output::EnteredView(entered)) => {
                    add(sums, "views entered", 1);
                    view = view.max(*entered);
                }
                LoggedEffect::Output(_, Output::CheckpointStable(_)) => {
                    add(sums, "stable checkpoints", 1)
                }
                LoggedEffect::Output(_, Output::RolledBack(_)) => add(sums, "undone", 1),
                LoggedEffect::Output(_, Output::Event(event)) => match event {
                    ReplicationEvent::Executed { request: None, .. } => {
                        add(sums, "null requests", 1)
                    }
                    ReplicationEvent::Executed { .. } => add(sums, "executed", 1),
                    ReplicationEvent::Restored { .. } => add(sums, "states fetched", 1),
                    ReplicationEvent::Accepted { .. } => add(sums, "results accepted", 1),
                    _ => {}
                },
                _ => {}
            }
        }
    }
    add(sums, "views passed", view.into());
}

/// Runs one seed to its end. The error has the violation and the run's link.
fn check_seed(seed: u64, sums: &mut EventCounts<&'static str>) -> Result<(), String> {
    let scenario = faulty_scenario(seed);
    let result = catch_panic(|| check_scenario(&scenario, sums)).and_then(|result| result);
    let link = || Link { scenario, checks: Vec::new() }.write();
    result.map_err(|error| format!("{error}\n{}", link()))
}

fn check_scenario(scenario: &Scenario, sums: &mut EventCounts<&'static str>) -> Result<(), String> {
    let mut machine = TimeMachine::new(Pbft, scenario).expect("a storm asks nothing");
    let healed = FAULTS_END + 2 * scenario.processes + 10;
    machine.seek(healed);
    while status(&machine, "termination") != VerdictStatus::Holds && machine.step() < MAX_RUN_STEPS
    {
        let next = machine.step() + 50;
        if machine.seek(next) < next {
            break;
        }
    }
    count(&machine, sums);
    for property in machine.properties(Language::English) {
        // With read-only requests, one Byzantine replica is enough to void the liveness guarantee.
        let is_guaranteed = !scenario.settings.is_on(&READ_ONLY_REQUESTS_PARAMETER);
        let is_bad = match property.name {
            "termination" => property.verdict.status != VerdictStatus::Holds && is_guaranteed,
            "assumptions" => property.verdict.status == VerdictStatus::Impossible && is_guaranteed,
            _ => property.verdict.status == VerdictStatus::Violated,
        };
        if is_bad {
            return Err(format!("{}: {}", property.name, property.verdict.why));
        }
    }
    Ok(())
}

#[test]
fn pbft_is_safe_and_terminates_under_random_byzantine_faults() {
    let (total, sums) = sweep(sample_size(40, 2000), check_seed);
    println!("{total} runs: {sums:?}");
    for (name, least) in [("executed", 5), ("views entered", 2), ("messages lost", 5), ("turns", 5)]
    {
        let found = sums.get(name).copied().unwrap_or(0);
        assert!(found > least * total, "{name}: only {found} in {total} runs");
    }
    for name in ["null requests", "states fetched", "undone", "duplicated", "crashes"] {
        assert!(sums.contains_key(name), "{name}: never in {total} runs");
    }
}

#[test]
fn the_run_of_the_quorums_view_violates_agreement_exactly_up_to_3f() {
    let view = open("#v1/pbft").expect("the link opens").view(Language::English);
    assert_eq!(QuorumSystem::of(&view), Some(QuorumSystem::new(4, 1)), "clients do not count");
    let template = view.quorum_attack.expect("PBFT has the run");
    for f in 1..=4 {
        for n in 2 * f + 1..=QuorumSystem::MAX_REPLICAS.min(3 * f + 2) {
            let system = QuorumSystem::new(n, f);
            let link = system.attack_link(&template);
            let scenario = Link::read(&link).expect("the link is valid").scenario;
            // If neither request gets a quorum, a view change comes first.
            let machine = machine(&scenario, if n > 3 * f { 10 * (f + 1) } else { 5 } * n * n);
            let primary = &machine.engine().configuration().state_of(ProcessId(0)).process;
            let config = primary.as_replica().expect("it is a replica").config;
            assert_eq!((config.replicas, config.faults, config.quorum), (n, f, system.quorum()));
            let expected = if n > 3 * f { VerdictStatus::Holds } else { VerdictStatus::Violated };
            assert_eq!(status(&machine, "agreement"), expected, "{link}");
            assert_eq!(system.is_safe(), n > 3 * f);
            assert!(sent(&machine).contains_key("reply"), "nothing was executed: {link}");
        }
    }
}
