//! Tests the locations and messages of diagnostics for typical beginners' errors.

use crate::harness::{body_diagnostics, diagnostics, format_diagnostics};
use bivalent_wire::words::{Language, LocalizedError};

/// Source text, the `line:column` of its only error, and a fragment of the advice.
type Case = (&'static str, &'static str, &'static str);

/// Function bodies. Each starts at line 2, column 5.
const LINES: &[Case] = &[
    ("if ballot = value:\n    pass", "2:15", "`==`"),
    ("if ballot == value\n    pass", "2:23", "colon"),
    ("if ballot == value:\npass", "3:5", "`pass`"),
    ("ballot += 1\n  votes = 0", "3:7", "Unexpected indent"),
    ("balot += 1", "2:5", "`ballot`?"),
    ("count += 1", "2:5", "`count = 0`"),
    ("send(sender, \"aks\", 1)", "2:5", "`ask`?"),
    ("send(sender, \"ask\")", "2:5", "`def on_ask(sender, value):`"),
    ("heard = heard.add(sender)", "2:19", "`=`"),
    ("send(sender, \"ask\", max(1, 2)", "2:9", "`(`"),
    ("ballot++", "2:11", "`+= 1`"),
    ("if ballot > 1 && value > 1:\n    pass", "2:19", "`and`"),
    ("import socket", "2:12", "`send`"),
    ("ballot = n / 2", "2:16", "`//`"),
    ("ballot = math.sqrt(n)", "2:14", "round up"),
    ("time.sleep(1)", "2:5", "`await sleep"),
    ("class A:\n    pass", "2:5", "top level"),
    ("try:\n    pass", "2:5", "Check first"),
    ("match value:\n    pass", "2:5", "`elif`"),
    ("log[1:] += [1]", "2:8", "left side"),
    ("round += 1", "2:5", "`round = 0`"),
    ("break", "2:5", "`return`"),
    ("del ballot", "2:9", "`None`"),
    ("global balot", "2:12", "`ballot`?"),
    ("ballot = sorted(log, reversed=True)", "2:14", "`reverse=`"),
    ("ballot = next(log)", "2:14", "`items.pop(0)`"),
    ("log = log.sort()", "2:15", "`=`"),
    ("def on_x():\n    pass", "2:5", "top level"),
    ("broadcast(\"ask\", 1)", "2:5", "`send(everyone, ...)`"),
    ("ballot = true", "2:14", "`True`"),
    ("balot = 1", "2:5", "`ballot`?"),
    ("if value == 1 or 2:\n    pass", "2:22", "`x in [1, 2]`"),
    ("if value:\n    pass\nelseif ballot:\n    pass", "4:5", "`elif`"),
    ("let count = 0", "2:5", "`count = 0`"),
    ("ballot == 1", "2:5", "`=`"),
    ("ballot + 1", "2:5", "`x = ...`"),
    ("ballot: disk = 1", "2:11", "top level"),
    ("ballot + 1 = 2", "2:5", "left side of `=`"),
    ("me = 1", "2:5", "`me`"),
    ("decided = 1", "2:5", "`decide(value)`"),
    ("ballot = len(votes, heard)", "2:14", "`len` takes 1"),
    ("ballot = value ? 1 : 2", "2:20", "`a if condition else b`"),
    ("if value {\n    pass\n}", "2:14", "braces"),
    ("ballot =\u{3000} 1", "2:12", "space"),
    ("ballot = sender.ballot", "2:21", "a number"),
    // Runtime errors.
    ("ballot = votes[sender]", "2:19", "`votes.get(key, 0)`"),
    ("while True:\n    pass", "3:9", "infinite loop"),
    ("votes[0] = lambda: value", "2:10", "as arguments"),
    ("kind = 'aks'\nsend(0, kind, 1)", "3:5", "`def on_aks(sender):`"),
    ("send(0, 'ask', *log)", "2:5", "`on_ask(sender, value)`"),
    ("raise ValueError('no')", "2:5", "ValueError: no"),
    ("votes.add(sender)", "2:11", "`set()`"),
    ("if decided > value:\n    pass", "2:8", "`if x is not None:`"),
    ("log(\"ballot \" + ballot)", "2:9", "f-string"),
    ("for i in range(10):\n    for j in range(99999):\n        ballot += 1", "3:18", "loop"),
    ("send(7, \"ask\", 1)", "2:5", "from 0"),
    ("ballot = log[0]", "2:17", "no items yet"),
    ("ballot = [1, 2][2]", "2:20", "from 0 to 1"),
];

/// Whole programs.
const PROGRAMS: &[Case] = &[
    ("def on_strat():\n    pass", "1:1", "`on_start`?"),
    ("function on_start():\n    pass", "1:1", "`def`"),
    ("send(others, \"ask\")", "1:1", "in a function"),
    (
        "def twice(x):\n    return 2 * x\n\ndef on_start():\n    log(twice(1, 2))",
        "5:9",
        "`twice(x)`",
    ),
    (
        "def on_start():\n    send(others, \"ask\", 1)\n\ndef on_ask(who, value):\n    log(value)",
        "2:5",
        "`def on_ask(sender, value):`",
    ),
    ("T = 't'\ndef on_t():\n    T = ()\n    set_timer(T, 1)", "3:5", "cannot change"),
    ("class Node:\n    pass", "1:1", "`@dataclass`"),
    ("@cache\ndef f():\n    pass", "1:1", "only decorator"),
    ("class R(Enum):\n    LEADER = 1\nx = R.LEADR", "3:5", "`LEADER`?"),
    ("@dataclass\nclass A:\n    def f(self):\n        pass\nx = A()", "3:5", "top-level function"),
    ("A = namedtuple('A', 'term')\nx = A(1, 2)", "2:5", "`A(term)`"),
    ("A = namedtuple('A', 'term')\nx = A(1).trem", "2:10", "`term`?"),
    ("A = namedtuple('A', 'term')\nx = A(1)\nx.term = 2", "3:3", "_replace"),
    ("x = max(1, n / 2 + 1)", "1:14", "`ceil`"),
    ("x = ceil(n / 0)", "1:12", "by zero"),
    ("rol: show = 1", "1:1", "`role`?"),
    ("votes: dsik = {}", "1:6", "`disk`"),
    ("a = b + 1\nb = 0", "1:5", "in order"),
    ("def f():\n    return 1\ndef on_start():\n    if f:\n        pass", "4:8", "`f()`"),
    ("def on_start（）：\n    pass", "1:13", "`(`"),
];

fn assert_diagnostics(cases: &[Case], diagnose: fn(&str) -> String) {
    let mismatch = |(source, position, advice): &Case| {
        let found = diagnose(source);
        let is_right = found.lines().count() == 1
            && found.starts_with(&format!("{position} "))
            && found.contains(advice);
        (!is_right).then(|| format!("{source}\n{found}\nexpected: {position} {advice}"))
    };
    let mismatches: Vec<String> = cases.iter().filter_map(mismatch).collect();
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n\n"));
}

#[test]
fn invalid_statements_get_the_expected_diagnostics() {
    assert_diagnostics(LINES, body_diagnostics);
}

#[test]
fn invalid_programs_get_the_expected_diagnostics() {
    assert_diagnostics(PROGRAMS, format_diagnostics);
}

#[test]
fn several_errors_are_reported_at_once() {
    let all = diagnostics("x = 0\n\ndef on_start():\n    x++\n    x = true\n    x == 1");
    let positions: Vec<_> = all.iter().map(|it| (it.at.line, it.at.column)).collect();
    assert_eq!(positions, [(4, 6), (5, 9), (6, 5)]);
}

#[test]
fn lexer_accepts_bom_crlf_tabs_and_non_breaking_spaces() {
    for program in [
        "\u{feff}x = 1\r\n\r\ndef on_start():\r\n    x = 2\r\n",
        "def on_start():\n\tif me:\n\t\tlog(\"tabs\")",
        "x\u{a0}= 1",
        "x = [\n    1,\n\n  2,   # two\n]",
    ] {
        assert_eq!(format_diagnostics(program), "", "{program}");
    }
}

#[test]
fn diagnostics_are_available_in_both_languages() {
    let all = diagnostics("def on_start（）：\n    balot = 1\n\nballot = 0");
    let sentence = "`（` 是中文（全角）符号。请切换到英文输入法，写成 `(`。";
    assert_eq!(all[0].message(Language::Chinese), sentence);
    assert_eq!(
        all[1].explain(Language::Chinese),
        "第 2 行第 5 列：没有地方用到 `balot`。是不是想写 `ballot`？"
    );
    assert_eq!(
        all[1].to_string(),
        "line 2, column 5: `balot` is never read. Did you mean `ballot`?"
    );
}

#[test]
fn names_of_later_features_remain_free() {
    for program in [
        "show = 1\nEnum = 2\nround = 3\ntitle: disk = show + Enum + round\nassert title == 6",
        "x = namedtuple(1)\ndef namedtuple(a):\n    return a + 1\nassert x == 2",
        "Enum = lambda a, b: b\nx = Enum('A', 'b c')\nassert x == 'b c'",
        "def ceil(a, b):\n    return 7\ndef replace(a):\n    return a\nassert replace(ceil(1, 2)) == 7",
        "if me == 9: show = 1\nelse: show = 2\nassert show == 2",
    ] {
        assert_eq!(format_diagnostics(program), "", "{program}");
    }
}

#[test]
fn class_refuses_what_is_neither_a_field_nor_a_constant() {
    for (line, expected) in [
        ("seed: InitVar[int] = 0", "`InitVar` is not supported"),
        ("_: dataclasses.KW_ONLY", "`KW_ONLY` is not supported"),
        ("ALL: ClassVar[list] = []", "holds a constant"),
        ("LIMIT: ClassVar = 1\ndef on_start():\n    Box().LIMIT = 2", "cannot change"),
    ] {
        let errors = format_diagnostics(&format!("@dataclass\nclass Box:\n    {line}\n"));
        assert!(errors.contains(expected), "{line}: {errors}");
    }
}
