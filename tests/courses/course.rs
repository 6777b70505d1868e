//! Tests the grading of exercises: short URLs, both languages, earlier editions and wrong solutions.
#![cfg(feature = "cli")]

use super::harmless_edits::{FAST_TASKS, SLOW_TASKS, shipped_program};
use bivalent::exercises::exercises;
use bivalent::session::course::task::{attempt, checklist, propose_tasks};
use bivalent::session::{Document, Link, open_at_link_step};
use bivalent::wire::ShownFinding;
use bivalent::wire::link::fragment::{LinkFragment, pack, unpack};
use bivalent::wire::{
    FaultBudget, Question, QuestionKind, TaskAttempt, TaskWorlds, VerdictStatus, World,
};
use bivalent::words::Language;
use serde_json::Value;
use std::io::Write;
use std::process::{Command, Stdio};

const SOLUTION_LINK: &str =
    "#v1/attempts?n=3&rule=all-but-one&values=odd-one-out&do=1:delay.0-2.300&at=9";

fn results(handed_in: &str, task: &str) -> Vec<Value> {
    solutions(handed_in, task).iter().map(|solution| solution["result"].clone()).collect()
}

fn solutions(handed_in: &str, task: &str) -> Vec<Value> {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    command.args(["mark", "-", "--json", "--task", task]);
    let mut child = command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("it starts");
    child.stdin.take().expect("a pipe").write_all(handed_in.as_bytes()).expect("it reads");
    let output = child.wait_with_output().expect("it ends");
    let marks: Value = serde_json::from_slice(&output.stdout).expect("it prints JSON");
    marks["solutions"].as_array().expect("a list").clone()
}

#[test]
fn mark_accepts_every_version_of_a_built_in_exercise() {
    let mut versions = Vec::new();
    for language in [Language::English, Language::Chinese] {
        let exercise = exercises(language).named("one-late-message").cloned().expect("it exists");
        versions.extend([exercise.link, exercise.previous_link.expect("it was revised")]);
    }
    let solve =
        |task: &String| Question::solution(task, SOLUTION_LINK, "", "").expect("a task") + "\n";
    let handed_in: String = versions.iter().map(solve).collect();
    let address = "https://example.org/?exercise=always-zero,one-late-message&title=Week%203";
    for task in [address, &versions[1], &versions[2]] {
        assert_eq!(results(&handed_in, task), ["solved"; 4], "{task}");
    }
    assert_eq!(results(&handed_in, "?exercise=one-disk"), ["unread"; 4]);
    assert_eq!(results(&format!("Student;Answer\nAda;{address}\n"), address), ["unread"; 2]);
}

fn program_link(source: &str) -> String {
    format!("#v1/own?n=3&code={}", pack(source))
}

fn starter_program(task: &str) -> String {
    let fragment = LinkFragment::read(task).expect("a valid link");
    let (_, code) = fragment.fields().find(|(key, _)| *key == "code").expect("a program");
    unpack(code).expect("a valid program")
}

#[test]
fn solution_is_marked_by_the_assigned_edition() {
    let all = exercises(Language::English);
    let exercise = all.named("all-have-to-agree").expect("it exists");
    let hand_in = |task: &str| {
        let source = starter_program(task).replace(">= majority", "== n and all(votes.values())");
        Question::solution(task, &program_link(&source), "", "").expect("a task") + "\n"
    };

    // The second edition before the current one has another setting. Each has two languages.
    let [previous, _, old, old_chinese, ..] = &exercise.superseded_links[..] else { panic!() };
    let handed_in = [&exercise.link, previous, old, old_chinese].map(|it| hand_in(it)).concat();
    for (task, expected) in [
        ("?exercise=all-have-to-agree", [true, true, false, false]),
        (old, [false, false, true, true]),
    ] {
        let solved: Vec<bool> = results(&handed_in, task).iter().map(|it| it == "solved").collect();
        assert_eq!(solved, expected, "{task}");
    }
}

#[test]
fn superseded_editions_are_recognised() {
    let all = exercises(Language::English);
    for (name, _) in FAST_TASKS.iter().chain(&SLOW_TASKS) {
        let exercise = all.named(name).expect(name);
        assert!(!exercise.superseded_links.is_empty(), "{name}");
        for link in &exercise.superseded_links {
            assert_ne!(*link, exercise.link);
            assert_eq!(all.with_link(link), Some(exercise));
        }
    }
}

pub fn grade(exercise: &str, source: &str) -> TaskAttempt {
    let all = exercises(Language::English);
    let task = &all.named(exercise).expect(exercise).link;
    let mut opened = Document::open(&program_link(source)).expect("a valid link");
    attempt(task, &mut opened, Language::English).expect("a valid task")
}

/// Checks that a program is refused because of a property whose title the reason names, and that
/// the link of the refusal replays its failure.
pub fn assert_refused(exercise: &str, source: &str, reason: &str) {
    let TaskAttempt { solved, refused, failure, .. } = grade(exercise, source);
    let why = refused.unwrap_or_default();
    assert!(!solved && why.contains(reason), "{source}\n{why}");

    let ShownFinding { finding, link } = *failure.expect(&why);
    let mut run = open_at_link_step(Link::read(&link).expect("a valid link")).expect("it opens");
    let view = run.view(Language::English);
    assert_eq!((view.step, &view.warnings[..]), (finding.last_step, &[][..]), "{why}");

    let property = view.properties.iter().find(|it| it.name == finding.property).expect(&why);
    assert!(why.contains(&property.title), "{}: {why}", property.title);
    // Missing timestamps and deliveries violate nothing, which is why a task requires them.
    let is_omission = reason == "`stamp`" || reason.contains("does not deliver");
    let fails = property.verdict != VerdictStatus::Holds && why.contains(&property.why);
    assert!(fails || is_omission, "{why}\n{}", property.why);
}

fn wrong_solution(name: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/programs/wrong-solutions");
    std::fs::read_to_string(format!("{folder}/{name}.py")).expect(name)
}

#[test]
#[ignore = "more"]
fn starters_are_refused_with_their_failing_run() {
    let all = exercises(Language::English);
    let programs = all.topics.iter().flat_map(|topic| &topic.exercises);
    let programs: Vec<_> =
        programs.filter(|it| it.is_task && it.link.starts_with("#v1/own")).collect();
    assert_eq!(programs.len(), 5);
    for exercise in programs {
        assert_refused(&exercise.name, &starter_program(&exercise.link), "");
    }
}

/// Returns wrong solutions, as (exercise, source, part of the reason for the refusal).
pub fn wrong_solutions() -> Vec<(&'static str, String, &'static str)> {
    let commit_if =
        |rule| wrong_solution("2pc-own").replace("len(votes) >= majority and proposed == 1", rule);
    let stamps_only_receives = wrong_solution("clock-nostamp").replace("    stamp(clock)\n", "")
        + "    clock += 1\n    stamp(clock)\n";
    let waits_a_minute = wrong_solution("order-timer").replace("500", "60000");

    vec![
        ("write-the-acceptor", wrong_solution("paxos-strict"), "An ordinary run"),
        ("write-the-acceptor", wrong_solution("paxos-volatile"), "agreement"),
        ("write-the-acceptor", wrong_solution("paxos-promises-once"), "termination"),
        ("all-have-to-agree", wrong_solution("2pc-own"), "An ordinary run"),
        ("all-have-to-agree", wrong_solution("commit-no-veto"), "With the task's proposals"),
        // Each of these ignores one process's vote.
        ("all-have-to-agree", commit_if("votes.get(0) and votes.get(1)"), "violates"),
        ("all-have-to-agree", commit_if("votes.get(1) and votes.get(2)"), "violates"),
        ("follow-the-message", wrong_solution("clock-if-greater"), "is not smaller than"),
        ("follow-the-message", wrong_solution("clock-double"), "is not smaller than"),
        ("follow-the-message", wrong_solution("clock-nostamp"), "`stamp`"),
        ("follow-the-message", stamps_only_receives, "`stamp`"),
        ("one-leader-a-term", wrong_solution("raft-never-resets"), "eventually a leader"),
        ("same-order-for-everybody", wrong_solution("order-timer"), "a message takes 600 ms"),
        ("same-order-for-everybody", waits_a_minute, "It fails if"),
    ]
}

#[test]
#[ignore = "more"]
fn wrong_solutions_are_refused_with_their_failing_run() {
    for (exercise, source, reason) in wrong_solutions() {
        assert_refused(exercise, &source, reason);
    }
}

#[test]
fn solution_cannot_rely_on_who_starts_or_on_agreeing_clocks() {
    let decides_one = shipped_program("paxos", "exercise").replace("decide(value)", "decide(1)");
    assert_refused("write-the-acceptor", &decides_one, "With the proposals");

    let idle_rival = shipped_program("paxos", "exercise")
        .replace("        ballot = (", "        if me != 0: return\n        ballot = (");
    assert_refused("write-the-acceptor", &idle_rival, "With p0 down from the start");

    let born_leader = shipped_program("raft-election", "exercise")
        .replacen("leader = None", "leader = 0", 1)
        .replacen("set_timer(\"election\", 150, 300)", "pass", 1);
    assert_refused("one-leader-a-term", &born_leader, "With p0 down from the start");

    let wall_clock =
        shipped_program("lamport-clocks", "program").replace("clock, number)", "clock, now())");
    assert_refused("follow-the-message", &wall_clock, "With the clock of p0");
}

#[test]
fn refusal_tells_whether_the_search_has_found_it() {
    let starter = shipped_program("raft-election", "exercise");
    let is_by_search = |source: &str| grade("one-leader-a-term", source).is_refuted_by_search;
    assert!(!is_by_search(&starter), "an ordinary run refutes it");

    let solution = shipped_program("raft-election", "program");
    assert!(is_by_search(&solution.replace("voted_for: disk", "voted_for")));
}

#[test]
fn leader_needs_other_processes() {
    let starter = shipped_program("raft-election", "exercise");
    let timer = "set_timer(\"election\", 150, 300)";
    let at_once = starter.replacen(timer, "term = me; leader = me", 1);
    let later = starter.replace("term += 1", "term = me; leader = me; return");

    for source in [at_once, later] {
        let TaskAttempt { refused, failure, .. } = grade("one-leader-a-term", &source);
        let why = refused.unwrap_or_default();
        assert!(why.starts_with("With all but p1 down") && failure.is_some(), "{source}\n{why}");
    }
}

#[test]
fn constant_decision_does_not_pass_for_a_copy_of_a_proposal() {
    // Two processes propose the constant, so it stays valid with any one of them down.
    let source =
        "proposers: setting = 2\ndef on_start():\n    propose(1 + me % 2)\n    decide(1)\n";
    assert_refused("write-the-acceptor", source, "With the proposals");
}

#[test]
#[ignore = "more"]
fn task_without_worlds_refuses_a_stall_after_slow_messages() {
    let all = exercises(Language::English);
    let task = &all.named("write-the-acceptor").expect("it exists").superseded_links[0];
    let link = program_link(&wrong_solution("paxos-promises-once"));

    let mut opened = Document::open(&link).expect("a valid link");
    let refused = attempt(task, &mut opened, Language::English).expect("a valid task").refused;
    assert!(refused.as_ref().is_some_and(|why| why.contains("no message was slow")), "{refused:?}");
}

#[test]
fn solution_cannot_rely_on_its_inputs() {
    let small_values =
        shipped_program("paxos", "program").replace("decide(value)", "decide(value % 4)");
    assert_refused("write-the-acceptor", &small_values, "With the proposals");

    let both_numbers = shipped_program("lamport-order", "program")
        .replace("deliver(first[2])", "deliver((7, 8, 41))");
    assert_refused("same-order-for-everybody", &both_numbers, "does not deliver");
}

#[test]
fn wait_of_any_length_is_outlasted() {
    let starter = shipped_program("two-phase-commit", "exercise");
    let commits_if = |rule: &str| {
        let rule =
            format!("all(votes.values()) and (len(votes) == n or len(votes) == 2 and {rule})");
        starter.replace("len(votes) >= majority", &rule)
    };
    let ticks = starter
        .replace("len(votes) >= majority", "len(votes) == n and all(votes.values())")
        .replace("\"prepare\")\n", "\"prepare\")\n        set_timer((\"tick\", 0), 900_000)\n")
        + "\ndef on_tick(count):\n    if count < 40:\n        set_timer((\"tick\", count + 1), 900_000)\n    \
           elif all(votes.values()):\n        send(everyone, \"outcome\", 1)\n";

    for source in [commits_if("now() > 3_600_000"), commits_if("now() > 31_536_000_000"), ticks] {
        assert_refused("all-have-to-agree", &source, "paused until");
    }
}

#[test]
#[ignore = "slow"]
fn paxos_may_keep_its_own_copy_of_its_proposal() {
    let source = shipped_program("paxos", "program").replace("proposed if", "me + 1 if");
    assert_eq!(grade("write-the-acceptor", &source).refused, None);
}

#[test]
fn new_task_gets_the_worlds_that_its_solution_passes() {
    let program = |decision: &str| {
        format!(
            "def on_start():\n    propose(me + 5)\n    if me == 0:\n        \
             send(everyone, \"tell\", proposed)\n\ndef on_tell(sender, value):\n    {decision}\n"
        )
    };
    let attempt_with = |worlds: TaskWorlds, decision: &str| {
        let mut question = Question::task("Agree", "validity is holds and termination is holds");
        if let QuestionKind::Task(task) = &mut question.asks {
            (task.means.program, task.means.worlds) = (Some(FaultBudget::default()), worlds);
        }
        let task = question.in_link(&program_link(&program("pass"))).expect("a task");
        let mut opened = Document::open(&program_link(&program(decision))).expect("a valid link");
        attempt(&task, &mut opened, Language::English).expect("a valid task")
    };

    let worlds = attempt_with(TaskWorlds::NONE, "decide(value)").worlds;
    let names = worlds.iter().map(World::name).collect::<Vec<_>>().join(" ");
    let expected =
        "inputs.0 inputs.1 inputs.2 down.1 down.2 skew.0 skew.1 skew.2 slow.0 slow.1 slow.2";
    assert_eq!(names, expected, "only p0 is needed");

    assert!(attempt_with(worlds, "decide(value)").solved);
    assert!(attempt_with(TaskWorlds::NONE, "decide(5)").solved, "an old task keeps its rules");
    assert!(!attempt_with(worlds, "decide(5)").solved);
}

#[test]
#[ignore = "more"]
fn solution_with_one_proposer_is_told_who_does_not_propose() {
    let right = include_str!("../../src/protocols/cases/paxos/program.py");
    let source = right.replace("if decided is None:", "if decided is None and me == 0:");
    let why = grade("write-the-acceptor", &source).refused.unwrap_or_default();
    assert!(why.contains("p1 did not reach a call of `propose`"), "{why}");
}

#[test]
#[ignore = "more"]
fn proposals_that_differ_only_between_runs_do_not_count() {
    let source = include_str!("../../src/protocols/cases/paxos/exercise.py")
        .replace("if decided is None:", "if decided is None and me == 0:")
        .replace("propose(me + 1)", "propose(proposed or choice([1, 2]))");
    let why = grade("write-the-acceptor", &source).refused.unwrap_or_default();
    assert!(why.contains("p1 did not reach a call of `propose`"), "{why}");
}

#[test]
#[ignore = "more"]
fn commit_protocol_may_abort_after_a_deadline_but_not_commit() {
    let starter = include_str!("../../src/protocols/cases/two-phase-commit/exercise.py");
    for deadline in [500, 2_000, 5_000, 60_000, 600_000] {
        let rule = format!("len(votes) == n or len(votes) >= majority and now() > {deadline}");
        let commits =
            starter.replace("len(votes) >= majority", &format!("all(votes.values()) and ({rule})"));
        assert_refused("all-have-to-agree", &commits, "");
    }

    // This violates validity, which the task does not require.
    let aborts = starter
        .replace("if value == 0:", "if value == 0 or now() > 5000:\n        votes[sender] = 0")
        .replace("len(votes) >= majority", "len(votes) == n and all(votes.values())");
    assert_eq!(grade("all-have-to-agree", &aborts).refused, None, "{aborts}");
}

#[test]
fn supplied_proposals_keep_the_text_and_end_with_its_next_edit() {
    let source = wrong_solution("commit-no-veto");
    let failure = grade("all-have-to-agree", &source).failure.expect("a failing run");
    assert_eq!(starter_program(&failure.link), source);
    assert!(failure.link.contains("task-proposals=0.1/0.1/0.1"), "{}", failure.link);

    let mut run = open_at_link_step(Link::read(&failure.link).expect("a link")).expect("it opens");
    run.set_source_code(&source.replace(">= majority", "== n")).expect("a valid program");
    assert!(!run.link().text().contains("task-proposals"));
}

#[test]
fn total_order_solution_must_deliver_the_requested_messages() {
    let right = include_str!("../../src/protocols/cases/lamport-order/program.py");
    let changed = |old: &str, new: &str| {
        assert!(right.contains(old), "{old}");
        right.replace(old, new)
    };

    for (source, reason) in [
        (changed("    said += 1\n", "    return\n"), "p0 does not deliver"),
        (
            changed("    said += 1\n", "    if me == 1: return\n    said += 1\n"),
            "does not deliver 8",
        ),
        (changed("deliver(first[2])", "deliver(len(delivered))"), "p0 does not deliver"),
        (changed("deliver(first[2])", "if me != 2: deliver(first[2])"), "p2 does not deliver"),
    ] {
        assert_refused("same-order-for-everybody", &source, reason);
    }
}

#[test]
#[ignore = "more"]
fn right_commit_protocol_counts_with_fixed_votes_or_with_a_timeout() {
    let right = include_str!("../../src/protocols/cases/two-phase-commit/program.py");
    let fixed_votes = right.replace("choice([0, 1]) if may_veto else 1", "1");
    let named_vote = fixed_votes.replace("propose(1)", "vote = 1\n        propose(vote)");
    let impatient = right.replace(
        "        send(everyone, \"prepare\")\n",
        "        send(everyone, \"prepare\")\n        set_timer(\"give_up\", 1000)\n",
    ) + "\ndef on_give_up():\n    if len(votes) < n:\n        on_vote(n, 0)\n";

    for source in [fixed_votes, named_vote, impatient.replace("len(votes) == n", "len(votes) >= n")]
    {
        assert_ne!(source, right);
        let attempt = grade("all-have-to-agree", &source);
        assert!(attempt.solved, "{source}\n{:?}", attempt.refused);
    }
}

#[test]
#[ignore = "more"]
fn overflow_refuses_no_right_clock_and_excuses_no_wrong_one() {
    let shipped = include_str!("../../src/protocols/cases/lamport-clocks/program.py");
    let graded = |line: &str| {
        let source = shipped.replace("clock = max(clock, number) + 1", line);
        grade("follow-the-message", &source).refused
    };
    for right in ["clock += number + 1", "clock = 2 * (clock + number) + 1"] {
        assert_eq!(graded(right), None, "{right}");
    }

    for (wrong, reason) in [
        ("clock += number", "clock condition"),
        ("clock = 3 * number + 1", "clock condition"),
        ("clock = 10 ** 30", "cannot be checked"),
        ("while True: pass", "infinite loop"),
        ("clock = max(clock, number) + 1\n    while clock > 40: pass", "infinite loop"),
    ] {
        let why = graded(wrong).unwrap_or_default();
        assert!(why.contains(reason), "{wrong}: {why}");
    }
}

#[test]
#[ignore = "more"]
fn hybrid_clock_counts_as_a_lamport_clock() {
    let right = include_str!("../../src/protocols/cases/lamport-clocks/program.py");
    let source = right.replace("max(clock, number) + 1", "max(clock + 1, number + 1, now())");
    assert_ne!(source, right);
    assert_eq!(grade("follow-the-message", &source).refused, None);
}

#[test]
#[ignore = "slow"]
fn total_order_solution_may_deliver_texts() {
    let right = include_str!("../../src/protocols/cases/lamport-order/program.py");
    let source = right.replace("deliver(first[2])", "deliver(f\"p{first[1]} says {first[2]}\")");
    assert_ne!(source, right);
    assert_eq!(grade("same-order-for-everybody", &source).refused, None);
}

#[test]
fn checklist_of_a_program_describes_its_ordinary_run() {
    let all = exercises(Language::English);
    let task = &all.named("follow-the-message").expect("it exists").link;
    let right = include_str!("../../src/protocols/cases/lamport-clocks/program.py");
    for (source, status) in
        [(starter_program(task), VerdictStatus::Violated), (right.to_owned(), VerdictStatus::Holds)]
    {
        let mut opened = Document::open(&program_link(&source)).expect("a valid link");
        let goals = checklist(task, &mut opened, Language::English).expect("a valid task").goals;
        assert_eq!(goals[0].status, status);
    }
}

#[test]
fn mark_gives_the_failing_run_and_names_another_edition() {
    let all = exercises(Language::English);
    let exercise = all.named("all-have-to-agree").expect("it exists");
    let hand_in = |task: &String| {
        Question::solution(task, &program_link(&starter_program(task)), "", "").expect("a task")
            + "\n"
    };
    let handed_in = hand_in(&exercise.link) + &hand_in(&exercise.superseded_links[0]);

    let marks = solutions(&handed_in, "?exercise=all-have-to-agree");
    let names_edition =
        |mark: &Value| mark["why"].as_str().expect("a remark").contains("another edition");
    assert_eq!(marks.iter().map(names_edition).collect::<Vec<_>>(), [false, true]);
    assert!(marks[0]["failingRun"].as_str().is_some_and(|link| link.starts_with("#v1/own")));
}

#[test]
fn mark_names_an_unknown_exercise() {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    let output = command.args(["mark", "-", "--task", "?exercise=one-disk,one-dsik"]).output();
    let output = output.expect("it runs");
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).contains("no exercise `one-dsik`"));
}

#[test]
fn task_that_is_set_from_a_blocked_run_requires_blocking() {
    let open = |actions: &str| {
        Document::open(&format!("#v1/commit?n=3&do={actions}&at=30")).expect("a valid link")
    };
    let offer = propose_tasks(&mut open("3:crash.0"), Some(0), Language::English).expect("goals");
    let preselected = offer.aims.iter().find(|goal| !goal.by_itself).expect("a goal");
    assert_eq!(preselected.condition, "outcome is stuck");

    let task =
        Question::task("Block it", &preselected.condition).in_link(&offer.start).expect("a task");
    for (actions, blocks) in
        [("3:split.0", true), ("5:drop.0-3;drop.0-4;crash.0", true), ("drop.0-1;crash.0", false)]
    {
        let grade = attempt(&task, &mut open(actions), Language::English).expect("a valid task");
        assert_eq!(grade.solved, blocks, "{actions}");
    }
}
