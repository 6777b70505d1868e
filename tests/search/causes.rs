//! The causes that experiments find are true: the link of each opens a run that is safe, keeps the
//! program's assumptions, and lacks the order or the fault that the cause names.

use super::completeness::finite_program;
use bivalent::protocols::cases::CASES;
use bivalent::protocols::python;
use bivalent::run::{LoggedEffect, ProtocolText};
use bivalent::session::{Session, open};
use bivalent::sim::{Action, Event, KeyedRng, ProcessId, TimerId};
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{CauseKind, CheckedCause, VerdictStatus};
use bivalent::words::Language::{Chinese, English};
use bivalent_playground::export::block_start;
use bivalent_testing::sample_size;

/// Counterexamples with their first causes. A model wrote down each race beforehand.
const COUNTEREXAMPLES: &str = include_str!("../programs/causes.tsv");

/// More causes than any of these runs has.
const ALL: usize = 100;

fn open_at_its_step(link: &str) -> Box<Session> {
    let link = bivalent::session::Link::read(link).expect("a valid link");
    let mut run = open(&link.write()).expect("a run");
    run.seek(link.scenario.at);
    run
}

fn counterexample(name: &str) -> Box<Session> {
    let row = COUNTEREXAMPLES.lines().find(|row| row.split('\t').next() == Some(name));
    open_at_its_step(row.and_then(|row| row.rsplit('\t').next()).expect("a listed program"))
}

/// Returns the messages, timers and requests that reach the handlers of a process, each with its step.
fn handled_by(run: &Session, p: ProcessId) -> Vec<(u32, String)> {
    let log = run.machine().log();
    let mut all = Vec::new();
    for step in 1..=run.current_step() {
        let Some(event) = log.event(step).filter(|it| it.process() == Some(p)) else { continue };
        let is_lost = matches!(log.effects(step), [LoggedEffect::Lost { to, .. }] if *to == p);
        let name = match event {
            Event::Deliver { id, origin, .. } if !is_lost => {
                let sent = log.sent_message(*origin).expect("it was sent");
                format!("{} from {}", log.protocol().kind(sent.message).1.en, id.from)
            }
            Event::Fire { timer, .. } => log.protocol().timer_title(*timer).en.to_owned(),
            Event::Intervention(action) if matches!(**action, Action::Input(..)) => {
                format!("{action:?}")
            }
            _ => continue,
        };
        all.push((step, name));
    }
    all
}

fn count_faults(run: &Session, kind: CauseKind) -> usize {
    let log = run.machine().log();
    let actions = (1..=run.current_step()).filter_map(|step| log.intervention(step));
    let is_of_kind = |action: &&Action<_>| match action {
        Action::Crash(_) | Action::CrashDuring(..) | Action::CrashDuringRestart(..) => {
            kind == CauseKind::Crash
        }
        Action::Drop(_) => kind == CauseKind::Loss,
        Action::Duplicate(_) => kind == CauseKind::Duplicate,
        Action::Forge(..) | Action::Send(..) | Action::Replay(..) => kind == CauseKind::Lie,
        _ => false,
    };
    actions.filter(is_of_kind).count()
}

fn assert_true(failing: &Session, cause: &CheckedCause) {
    let context = format!("{}\n{}\n{}", cause.text, failing.link().text(), cause.link);
    let safe = open_at_its_step(&cause.link);
    let statuses = |run: &Session| run.machine().state().statuses().collect::<Vec<_>>();
    let is_violated =
        |run: &Session| statuses(run).iter().any(|(_, it)| *it == VerdictStatus::Violated);
    assert!(!is_violated(&safe), "{context}");
    if !is_violated(failing) {
        let mut pairs = statuses(failing).into_iter().zip(statuses(&safe));
        let holds = VerdictStatus::Holds;
        assert!(pairs.any(|(old, new)| old.1 != holds && new.1 == holds), "{context}");
    }
    assert_eq!(safe.driver().describe_breach(English), None, "{context}");
    assert!((1..=safe.current_step()).all(|it| !safe.machine().log().is_refused(it)), "{context}");

    let digest = |run: &Session| run.machine().log().digest(cause.fork);
    assert_eq!(digest(failing), digest(&safe), "{context}");
    if cause.kind != CauseKind::Order {
        assert!(count_faults(&safe, cause.kind) < count_faults(failing, cause.kind), "{context}");
        return;
    }

    // The process gets as far as before, and then handles the late event in place of the early one.
    let event = failing.machine().log().event(cause.steps[0]);
    let p = event.and_then(Event::process).expect("a step of a process");
    let (old, new) = (handled_by(failing, p), handled_by(&safe, p));
    let position = |step: u32| old.iter().position(|it| it.0 == step).expect(&context);
    let early = position(cause.steps[0]);
    assert!(old[..early].iter().zip(&new).all(|(a, b)| a.1 == b.1), "{context}");
    match cause.steps.get(1) {
        Some(late) => assert_eq!(new[early].1, old[position(*late)].1, "{context}"),
        None => assert!(new[early].1.contains(" from "), "{context}"),
    }
}

/// Checks the first causes of a run, and returns them.
fn true_causes(run: &Session, wanted: usize) -> Vec<CheckedCause> {
    let causes = run.driver().find_causes(wanted, English);
    causes.iter().for_each(|cause| assert_true(run, cause));
    causes
}

#[test]
fn first_cause_is_the_race() {
    let (mut wrong, mut races) = (Vec::new(), 0);
    for row in COUNTEREXAMPLES.lines().skip(1) {
        let [name, expected, is_race, link] = row.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{row}");
        };
        let causes = true_causes(&open_at_its_step(link), 2);
        let found = causes.first().map_or("none".to_owned(), |cause| {
            let steps: Vec<_> = cause.steps.iter().map(u32::to_string).collect();
            format!("{:?} {}", cause.kind, steps.join(" "))
        });
        if found != expected {
            wrong.push(format!("{name}: {found} instead of {expected}"));
        }
        races += u32::from(is_race == "yes");
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    assert!(races >= 27);
}

#[test]
fn cause_is_about_this_run() {
    let text =
        |name, language| counterexample(name).driver().find_causes(1, language).remove(0).text;
    assert_eq!(
        text("lost-job", English),
        "Redis handles `enqueue('X', 'second')` from Producer (step 4) before `ack('X', 1)` from \
         Worker (step 6). With these two swapped, this run keeps the property."
    );
    assert_eq!(
        text("raft-vote", English),
        "Without the crash of p1 (step 4), this run keeps the property."
    );
    assert_eq!(text("raft-vote", Chinese), "如果 p1 没有崩溃（第 4 步），这次运行就满足该性质。");
    assert!(text("chain", English).contains("from p3 arrives. If that message comes first, this"));
    assert!(
        text("lost-update", English).ends_with("`select` then answers `110` instead of `100`.")
    );
}

#[test]
fn key_steps_have_the_race_and_the_last_writes() {
    for (name, expected) in [
        ("stopped-session", "1: p1 sets state to 'stopped'"),
        ("lost-job", "4: Redis stores {'id': 'X', 'payload': 'second'"),
        ("lost-job", "6: Redis removes {'id': 'X', 'payload': 'second'"),
        ("leaked-socket", "5: Server sets next_socket to 2"),
        ("leaked-socket", "6: Client stores 1 in connections"),
        ("raft", "18: p2 sets commit_index to 1"),
    ] {
        let run = counterexample(name);
        let mut link = run.link();
        // The faulty commit is a last write, so it needs no mark.
        if name != "raft" {
            link.scenario.figure.points = run.driver().find_causes(1, English).remove(0).marks;
        }

        let script = open_at_its_step(&link.write()).view(English).script;
        let flow = script.failure().and_then(|it| it.data_flow.as_ref()).expect("an explanation");
        let lines: Vec<_> =
            flow.lines.iter().map(|it| format!("{}: {}", it.step, it.text)).collect();
        assert!(lines.iter().any(|line| line.starts_with(expected)), "{expected}: {lines:#?}");
    }
}

#[test]
fn causes_of_the_cases_are_true() {
    let mut explained = 0;
    for case in CASES {
        let read = |_: &str| Ok(case.program.to_owned());
        let link = block_start(&case.block(English), English, &read).expect("a valid block");
        let mut run = open(&link).expect("a valid link");
        run.seek(60);
        if let Some((_, step)) = run.first_property_with_status(VerdictStatus::Violated) {
            run.seek(step);
        }
        explained += usize::from(!true_causes(&run, ALL).is_empty());
    }
    assert!(explained >= 15, "{explained}");
}

/// Takes random steps of every kind, until a property is violated.
fn play_randomly(run: &mut Session, rng: &mut KeyedRng) {
    for _ in 0..16 {
        if run.failed_property(VerdictStatus::Violated).is_some() {
            return;
        }
        let (all, p) = (run.machine().engine().configuration(), ProcessId(rng.below(2)));
        let messages: Vec<_> = all.buffer.iter().map(|(_, it)| it.id).collect();
        let timers = &all.state_of(p).timers;
        let action = match rng.below(16) {
            0 => Action::Crash(p),
            1 => Action::CrashDuring(p, rng.below(2)),
            2 | 3 => Action::Recover(p, None),
            4 if !timers.is_empty() => {
                Action::Fire(TimerId { process: p, nth: rng.pick(timers).nth })
            }
            5 if !messages.is_empty() => Action::Drop(*rng.pick(&messages)),
            6 if !messages.is_empty() => Action::Duplicate(*rng.pick(&messages)),
            7 | 8 if !messages.is_empty() => {
                Action::Forge(*rng.pick(&messages), "v".to_owned(), rng.below(2))
            }
            9..12 if !messages.is_empty() => Action::Deliver(*rng.pick(&messages)),
            _ => {
                run.step(1);
                continue;
            }
        };
        // The simulator refuses an impossible action.
        run.apply_actions(&[action]).ok();
    }
}

/// Returns the same run of a generated program, with a property that its last state violates.
fn with_property_against(run: &Session, source: &str) -> Box<Session> {
    let script = python::scripts(run.machine().engine())[1];
    let mut conditions = Vec::new();
    for (variable, value) in script.program().variables.iter().zip(script.inner.variables()) {
        if ["x", "h", "d"].contains(&variable.name.as_str()) {
            conditions.push(format!("p.{} == {value}", variable.name));
        }
    }

    let (handlers, _) = source.rsplit_once("def ").expect("a property");
    let is_last = conditions.join(" and ");
    let property =
        format!("def never_it(processes):\n    return any({is_last} for p in processes)\n");
    let mut link = run.link();
    link.checks.clear();
    link.scenario.set("code", &pack(&format!("{handlers}{property}"))).expect("a program");
    open_at_its_step(&link.write())
}

#[test]
fn lie_is_a_cause() {
    let source = "byzantine: assume = 1\nx = 0\n\
        def on_start():\n    if me == 0:\n        send(1, 'put', 0)\n\
        def on_put(sender, v):\n    x = v\n\
        def never_one(processes):\n    return any(p.x == 1 for p in processes)\n";
    let link = format!("#v1/own?n=2&code={}&do=turn.0.hand;forge.0-1.v.1&at=3", pack(source));
    assert_eq!(
        true_causes(&open_at_its_step(&link), 1)[0].text,
        "Without the forgery of `put(1)` from p0 to p1 (step 2), this run keeps the property."
    );
}

#[test]
fn causes_of_generated_programs_are_true() {
    let mut kinds = Vec::new();
    for (model, (declarations, start)) in (0..).zip([
        ("", ""),
        ("links: assume = 'fifo', 'reliable'", ""),
        ("links: assume = 'reliable'\ncrashes: assume = 'stop'", ""),
        ("timers: assume = 'on time'", ""),
        ("byzantine: assume = 1", "&do=turn.0.hand&at=1"),
    ]) {
        for seed in 0..sample_size(40, 2000) {
            let rng = &mut KeyedRng::new(seed, model);
            let source = format!("{declarations}\n{}", finite_program(rng));
            let mut run = open_at_its_step(&format!("#v1/own?n=2&code={}{start}", pack(&source)));
            play_randomly(&mut run, rng);
            for failing in [&with_property_against(&run, &source), &run] {
                kinds.extend(true_causes(failing, ALL).iter().map(|cause| cause.kind));
            }
        }
    }

    use CauseKind::{Crash, Duplicate, Loss, Order};
    for kind in [Order, Crash, Duplicate, Loss] {
        assert!(kinds.contains(&kind), "{kind:?} is not among {kinds:?}");
    }
}
