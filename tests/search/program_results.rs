//! Tests the explanation of a program's violation, and the picture that its `show` lines declare.

use bivalent::session::open;
use bivalent::wire::RunView;
use bivalent::wire::link::fragment::pack;
use bivalent::words::Language::{self, Chinese, English};

const LOG: &str = include_str!("../programs/viewstamped-longest_log.py");
const LOG_COUNTEREXAMPLE: &str = "fire.1-1;next.1-3;next.1-2;next.1-4;next.2-1;next.1-6;next.1-7;next.2-2;next.1-8;fire.2-1;next.2-3;next.2-5;next.0-1;next.2-6;next.2-7;next.2-9;next.0-2;next.2-10";

/// Returns the view of three processes after the interventions, or else at the end of the run.
fn view(source: &str, actions: &str, language: Language) -> RunView {
    let (field, step) =
        if actions.is_empty() { ("", 100) } else { ("&do=", actions.split(';').count() as u32) };
    let mut run =
        open(&format!("#v1/own?n=3&code={}{field}{actions}", pack(source))).expect("a valid link");
    run.seek(step);
    run.view(language)
}

/// Returns the headline, and then each key line as `line: text`.
fn explain(source: &str, actions: &str) -> Vec<String> {
    let violation = view(source, actions, English).script.violation.expect("a violation");
    let lines = violation.data_flow.expect("an explanation").lines.into_iter();
    violation.cause.into_iter().chain(lines.map(|it| format!("{}: {}", it.line, it.text))).collect()
}

fn assert_explains(source: &str, actions: &str, expected: &[&str]) {
    let found = explain(source, actions);
    assert!(expected.iter().all(|it| found.contains(&it.to_string())), "{found:#?}");
}

#[test]
fn conflict_leads_to_the_line_that_chose_between_its_values() {
    let (a, b) = ("Entry(view=0, command='a')", "Entry(view=1, command='b')");
    assert_eq!(
        explain(LOG, LOG_COUNTEREXAMPLE),
        [
            format!("R1 has {b} where R2 has {a}"),
            format!("28: R0 starts with entries = [{a}]"),
            format!("53: R1 creates {b}"),
            format!("58: R1 stores {b} in entries"),
            "65: R1 sets committed to 1".to_owned(),
            format!("52: R2 picks {a} over {b}"),
            format!("58: R2 stores {a} in entries"),
            "65: R2 sets committed to 1".to_owned()
        ]
    );
    let violation = view(LOG, LOG_COUNTEREXAMPLE, Chinese).script.violation.expect("a violation");
    let text = violation.data_flow.and_then(|flow| flow.check).expect("a comparison").text;
    assert!(
        text.contains("第 71 行") && text.contains(&format!("`R2.entries` 为 [{a}]")),
        "{text}"
    );
}

#[test]
fn readers_get_the_docstring_and_no_code() {
    let source = include_str!("../programs/retry-twice.py");
    let english = view(source, "next.0-1;fire.0-1;next.0-2", English);
    let property = &english.properties[0];
    assert_eq!(
        [&property.name, &property.title],
        ["always_once", "“The bank charges at most once”"]
    );
    assert_eq!(property.why, "At step 3, Bank has charged = 10.");
    assert_eq!(english.main_properties, ["always_once"]);
    assert_eq!(view(source, "", Chinese).properties[0].title, "“银行至多扣款一次”");
}

#[test]
fn value_is_told_from_equal_ones_on_its_way() {
    for carried in [
        "[*(a, b), a][1]",
        "([a] + [b, a])[1:][0]",
        "{'x': a, 'y': b}['y']",
        "list(zip([a], [b]))[0][1]",
        "max({0: a, b: a})",
        "second(a, b)",
        "Pair(a, b).y",
        "[y for x, y in {a: b}.items()][0]",
        "max([(a, b)], key=lambda it: it[0])[1]",
    ] {
        let source = format!(
            "def on_start():\n    a = 1\n    b = 1\n    if me == 0: send(1, 'm', a, {carried})\n\
             def on_m(sender, first, value):\n    got = value\ngot = 0\n\
             def second(x, y):\n    return y\nPair = namedtuple('Pair', 'x y')\n\
             def never_one(processes):\n    return any(p.got for p in processes)\n"
        );
        assert_eq!(
            explain(&source, ""),
            ["p1 has got = 1", "3: p0 creates 1", "6: p1 sets got to 1"],
            "{carried}"
        );
    }
}

/// Returns a program in which p0 runs `start`, and p1 collects the items that it gets.
fn collector(start: &str, is_bad: &str) -> String {
    format!(
        "AMOUNTS = [60, 70]\ngot = []\n\
         def on_start():\n    if me == 0:\n        {start}\n\
         def on_put(sender, item):\n    got.append(item)\n\
         def put(item):\n    send(1, 'put', item)\n\
         def never_bad(processes):\n    items = processes[1].got\n    return {is_bad}\n"
    )
}

#[test]
fn code_that_uses_every_item_picks_none() {
    for start in [
        "for x in [60, 70]: send(1, 'put', x)",
        "for x in AMOUNTS: put(x)",
        "for x in sorted([70, 60]): put(x)",
        "for i, x in enumerate(AMOUNTS): put(x)",
        "for x in {60: 0, 70: 0}: put(x)",
        "for i in range(2): put(AMOUNTS[i])",
        "[put(x) for x in AMOUNTS]",
        "a, b = AMOUNTS; put(a); put(b)",
        "put(min(AMOUNTS)); put(max(AMOUNTS))",
        "x = [60, 70]; put(x.pop(0)); put(x.pop(0))",
    ] {
        let lines = explain(&collector(start, "sum(items) > 100"), "").join("\n");
        assert!(!lines.contains("picks"), "{start}: {lines}");
        for amount in [60, 70] {
            assert!(lines.contains(&format!("p0 sends put({amount}) to p1")), "{start}: {lines}");
        }
    }
}

#[test]
fn literal_in_a_message_is_sent_and_not_created() {
    for (start, is_created) in [
        ("send(1, 'put', 70)", false),
        ("send(1, 'put', item=70)", false),
        ("send(others, 'put', 70)", false),
        ("put(70)", false),
        ("put(AMOUNTS[1])", false),
        ("for x in [70]: put(x)", false),
        ("put(70 + me)", true),
    ] {
        let lines = explain(&collector(start, "70 in items"), "").join("\n");
        assert_eq!(lines.contains("creates"), is_created, "{start}: {lines}");
        assert!(is_created || lines.contains("p0 sends put(70) to p1"), "{start}: {lines}");
    }
}

#[test]
fn short_list_is_named_whole_and_once() {
    for is_bad in [
        "len(items) == 2 and items != [60, 65, 70]",
        "len(items) == 2 and items[1] > items[0]",
        "len(items) == 2 and items[0] == 60",
        "sum(items) > 100",
        "70 in items",
        "any(x > 65 for x in items)",
    ] {
        let source = collector("for x in AMOUNTS: put(x)", is_bad);
        let violation = view(&source, "next.0-1;next.0-2", English).script.violation.expect(is_bad);
        assert_eq!(violation.cause.as_deref(), Some("p1 has got = [60, 70]"), "{is_bad}");
        let check = violation.data_flow.and_then(|flow| flow.check).expect(is_bad).text;
        assert!(check.ends_with("`p1.got` is [60, 70].") && !check.contains("got["), "{check}");
    }

    let source = collector("for x in range(100, 120): put(x)", "len(items) > 19 and 119 in items");
    assert!(explain(&source, "")[0].contains("] = 119"), "a long list is named by its item");
}

#[test]
fn restart_names_the_lost_variable() {
    let source = r#"crashes: assume = 1, "recover"
links: assume = "reliable"
counter = 0
ids = set()
def on_start():
    if me: send(0, "get")
def on_get(sender):
    counter += 1
    send(sender, "id", counter)
def on_id(sender, i):
    ids.add(i)
def never_same_id(processes):
    seen = set()
    for p in processes:
        for i in p.ids:
            if i in seen:
                return True
            seen.add(i)
    return False
"#;
    assert_explains(
        source,
        "next.1-1;next.0-1;crash.0;recover.0;next.2-1;next.0-2",
        &["p1 and p2 have ids = {1}", "3: p0 restarts and loses counter"],
    );
}

#[test]
fn duplicate_is_a_key_step_after_a_random_choice() {
    let source = r#"crashes: assume = 0
links: assume = "duplicating"
@dataclass
class Account:
    balance: int = 10
    seen: set = field(default_factory=set)
account = Account()
def on_start():
    if me == 0:
        amount = choice([3, 4])
        account.balance -= amount
        send(1, "transfer", amount)
def on_transfer(sender, amount):
    account.balance += amount
def always_no_money_created(processes):
    total = 0
    for p in processes:
        total += p.account.balance
    return total <= 10 * n
"#;
    assert_explains(
        source,
        "choose.0.1;dup.0-1;next.0-1;next.0-1.1",
        &["13: p1 receives transfer(4) again", "14: p1 sets account.balance to 18"],
    );
}

#[test]
fn forged_record_survives_its_link_and_is_named() {
    let source = r#"processes: assume = 3
crashes: assume = 0
byzantine: assume = 1
Plan = Enum("Plan", "ATTACK RETREAT")
Order = namedtuple("Order", ["plan", "hour"])
plan = None
def on_start():
    if me == 0: send(others, "order", Order(Plan.ATTACK, 6))
def on_order(sender, order):
    if sender == 0: plan = order.plan
def never_split(processes):
    return len({p.plan for p in processes} - {None}) > 1
"#;
    assert_explains(
        source,
        "turn.0.hand;next.0-2;send.0-1.order.record-1.tuple-2.member-0-1.6;next.0-3",
        &["9: p0 forges order(Order(plan=Plan.RETREAT, hour=6))"],
    );
}

#[test]
fn run_that_is_too_large_to_follow_still_names_its_values() {
    let source = "x = 0\ndef on_start():\n    for i in range(40000): x += 1\n\
                  def never_large(processes):\n    return processes[2].x > 9\n";
    let violation = view(source, "", English).script.violation.expect("a violation");
    assert_eq!(violation.data_flow, None);
    assert!(violation.explanation.contains("p2 has x = 40000"), "{}", violation.explanation);
}

#[test]
fn show_lines_draw_the_run_and_leave_its_digest() {
    let shown =
        view(&format!("{LOG}neighbours: show = (me + 1) % n\n"), LOG_COUNTEREXAMPLE, English);
    let (plain, _) = LOG.split_once("title: show").expect("a title");
    assert_eq!(shown.digest, view(plain, LOG_COUNTEREXAMPLE, English).digest);
    assert_eq!(shown.title, "Viewstamped log");
    assert_eq!(shown.topology, [(0, 1), (1, 2), (2, 0)]);
    let leader = shown.leader().expect("a leader");
    let role = leader.role.clone().expect("a role");
    assert_eq!(
        (&*leader.name, &*role.title, role.term),
        ("R2", "normal", Some((2, "view 2".into())))
    );
    let cells = &shown.log.expect("a log").rows[0].cells;
    assert_eq!(cells.iter().map(|it| it.note.is_some()).collect::<Vec<_>>(), [false, true, true]);
}

#[test]
fn failing_show_line_is_only_a_warning() {
    for line in
        ["role: show = x[0]", "log: show = 1", "neighbours: show = [200]", "badge: show = log(1)"]
    {
        let shown = view(&format!("x = []\n{line}\n"), "", English);
        assert_eq!(shown.script.violation, None);
        assert_eq!(shown.program.expect("a program").warnings[0].line, 2, "{line}");
    }
}

#[test]
fn example_without_its_show_lines_keeps_its_title() {
    let source = include_str!("../../src/protocols/cases/ring-election/program.py");
    let title = |source: &str| {
        open(&format!("#v1/own?n=3&code={}&name=ring-election", pack(source)))
            .expect("a valid link")
            .view(English)
            .title
    };
    let (plain, _) = source.split_once("neighbours: show").expect("a topology");
    assert_eq!(title(plain), title(source));
    assert_ne!(title(&plain.replace("number > me", "number < me")), title(source));
}

#[test]
fn program_that_replaces_an_example_has_its_own_title() {
    let mut run = open("#v1/own?n=3&name=lamport-clocks").expect("a valid link");
    for (source, title) in [(LOG, "Viewstamped log"), ("x = 0\n", "Your own protocol")] {
        run.set_source_code(source).expect("a valid program");
        assert_eq!(run.view(English).title, title);
    }
}

#[test]
fn program_without_a_show_title_is_titled_by_its_first_comment() {
    let link = format!("#v1/own?code={}", pack("# Two tabs\nx = 0\n"));
    assert_eq!(open(&link).expect("a valid link").view(English).title, "Two tabs");
}

#[test]
fn interventions_count_as_the_users_until_the_program_changes() {
    let mut run = open("#v1/own?n=3").expect("a valid link");
    run.seek(4);
    assert_eq!(run.view(English).script.intervened_at, 0);
    run.act("crash.1").expect("p1 is running");
    for (step, expected) in [(4, 0), (9, 5)] {
        run.seek(step);
        assert_eq!(run.view(English).script.intervened_at, expected);
    }
    run.set_source_code(LOG).expect("a valid program");
    assert_eq!(run.view(English).script.intervened_at, 0);

    let mut scripted = open("#v1/raft?name=leader-crashes&do=24:crash.3").expect("a valid link");
    scripted.seek(30);
    assert_eq!(scripted.view(English).script.intervened_at, 0);
}

#[test]
fn failed_line_leads_to_the_write_that_broke_it() {
    for (write, failing, expected) in [
        ("state = 'done'", "assert state == 'new'", "p0 sets state to 'done'"),
        ("state = 'done'", "copy = state\n    assert is_new(copy)", "p0 sets state to 'done'"),
        ("state = 'done'", "if state != 'new':\n        assert False", "p0 sets state to 'done'"),
        ("state = None", "log(state.upper())", "p0 sets state to None"),
        ("del rows['a']", "log(rows['a'])", "p0 sets rows to {}"),
        ("count += 1", "count += 1\n    assert count < 2", "p0 sets count to 1"),
    ] {
        let source = format!(
            "def on_write(sender):\n    {write}\ndef on_use(sender):\n    {failing}\n\
            state = 'new'\nrows = {{'a': 1}}\ncount = 0\ndef is_new(it):\n    return it == 'new'\n\
            def on_start():\n    if me == 1:\n        send(0, 'write')\n        send(0, 'use')\n"
        );
        assert_explains(&source, "next.1-1;next.1-2", &[&format!("2: {expected}")]);
    }
}
