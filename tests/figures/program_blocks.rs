//! Tests blocks that name or contain a program.

use bivalent::export::{ResolvedBlock, resolve_block};
use bivalent::session::{Document, open};
use bivalent::wire::link::block::BlockError;
use bivalent::wire::link::figure::Figure;
use bivalent::wire::link::fragment::{LinkFragment, pack, unpack};
use bivalent::wire::{RunView, VerdictStatus};
use bivalent::words::Language::{self, Chinese, English};

const RETRY: &str = include_str!("../programs/retry-twice.py");

fn resolve_with(source: &str, text: &str, language: Language) -> Result<ResolvedBlock, BlockError> {
    resolve_block(text, language, &|_| Ok(source.to_owned()))
}

fn link(text: &str) -> String {
    resolve_with(RETRY, text, English).expect("a valid block").link
}

fn field(link: &str, key: &str) -> String {
    LinkFragment::read(link).expect("a link").field(key).unwrap_or_default().to_owned()
}

fn view(link: &str, language: Language) -> RunView {
    let mut run = open(link).expect("a valid link");
    run.seek(field(link, "at").parse().expect("a last step"));
    run.view(language)
}

/// Returns each caption with the description of its step.
fn captioned(link: &str) -> Vec<(String, String)> {
    let mut run = open(link).expect("a valid link");
    let captions = Figure::of_link(link).captions.into_iter();
    let described = captions.map(|caption| {
        run.seek(caption.step);
        (caption.text, run.view(English).happened)
    });
    described.collect()
}

#[test]
fn search_finds_the_run_and_captions_follow_their_steps() {
    let text = "retry.py\nrun: counterexample\nshop’s TIMER fires: Again.\nend: Twice.";
    let chatty = RETRY.replace(
        "        send(1, \"charge\")\n        set",
        "        send(1, \"hello\")\n        send(1, \"charge\")\n        set",
    ) + "def on_hello(sender):\n    pass\n";
    for source in [&chatty, RETRY] {
        let found = resolve_with(source, text, English).expect("a valid block").link;
        let run = view(&found, English);
        assert_eq!(
            (run.properties[0].verdict, &run.warnings[..]),
            (VerdictStatus::Violated, &[][..])
        );
        let [(first, timer), (last, charge)] = &captioned(&found)[..] else { panic!("{found}") };
        assert_eq!([first, last], ["Again.", "Twice."]);
        assert!(
            timer.contains("timer fires") && charge.contains("Bank receives charge"),
            "{found}"
        );
    }
    assert_eq!(link(text), link(text));
}

#[test]
fn lines_set_the_fields_of_the_link() {
    let found = link("retry.py\nPRICE: 7\nseed: 3\ndo: 2:drop.1-1\n\"drop\": Lost.");
    assert_eq!(["PRICE", "seed", "do"].map(|key| field(&found, key)), ["7", "3", "2:drop.1-1"]);
    let run = view(&found, English);
    assert_eq!(run.script.violation.map(|it| it.step), Some(run.step), "it ends at the violation");
    assert_eq!(Figure::of_link(&found).captions[0].step, 2);
    assert!(view(&link("retry.py"), English).quiescent);

    let packed = format!("#v1z/{}\ndo: crash.1\nat: 3", pack("commit?n=3&do=2c0&at=8&d=0000"));
    assert_eq!(link(&packed), "#v1/commit?n=3&do=crash.1&at=3");
}

#[test]
fn texts_follow_the_language_of_the_block() {
    let text = "retry.py\nlang: zh-Hans\nrun: counterexample\nShop's timer: 甲\n银行 收到: 乙";
    let found = link(text);
    let source = unpack(&field(&found, "code")).expect("a program");
    assert!(source.contains("ignore(\"重复的请求\")") && !source.contains(" | "), "{source}");
    assert_eq!(Figure::of_link(&found).captions.len(), 2);
    assert_eq!(view(&found, Chinese).properties[0].title, "“银行至多扣款一次”");
    assert!(unpack(&field(&link("retry.py"), "code")).expect("a program").is_ascii());
}

#[test]
fn fixes_are_judged() {
    let fixes = "what if: Charge less\n  PRICE: 4\nwhat if: Use keys\n  keys: on\n  end: Once.";
    let found = link(&format!("retry.py\nrun: counterexample\n{fixes}"));
    let what_ifs = Figure::of_link(&found).what_ifs.expect("two what-ifs");
    let results = what_ifs.iter().filter_map(|it| Some(it.check()?.result));
    let outcomes: Vec<_> = results.map(|it| (it.fails(), it.is_proved())).collect();
    assert_eq!(outcomes, [(true, false), (false, true)]);
}

#[test]
fn errors_name_their_line() {
    for (text, line, reason) in [
        ("retry.py\n\nBank sleeps: Z", 3, "no step matches “Bank sleeps”"),
        ("retry.py\nn: 2\nkey: on\nseed: 1", 3, "no setting `key`"),
        ("retry.py\nPRICE: lots", 2, "`PRICE` must be"),
        ("retry.py\nrun: fast", 2, "counterexample"),
        ("retry.py\nkeys: on\nrun: counterexample", 3, "no counterexample"),
        ("retry.py\n1: A\nBank receives: B", 3, "already has the caption “A”"),
        ("retry.py\nwhat if: Q\n  key: on", 2, "`key`"),
        ("retry.py\nPRICE: 7\nwhat if: Is “PRICE” wrong?\n  key: on", 3, "`key`"),
        ("retry.py\nseed: 1&n=3", 2, "expected"),
        ("retry.py\n#v1/paxos", 2, "one program"),
        ("retry.py\nprogram:\nx = 1", 2, "one program"),
        ("title: T\nprogram:\nx = 1\n\ndef on_start():\n    log(missing)", 6, "`missing`"),
    ] {
        let error = resolve_with(RETRY, text, English).expect_err(text);
        assert!(error.line == line && error.message.contains(reason), "{text}: {error:?}");
    }
    let error = resolve_with("x = 1\r\ny = (\r\n", "title: T\na.py", English).expect_err("no `)`");
    assert!(error.line == 2 && error.message.starts_with("a.py:2: "), "{error:?}");
    let failing = resolve_with("def on_start():\n    log([][1])\n", "a.py", English);
    let warnings = failing.expect("it compiles").warnings;
    assert!(warnings.iter().any(|it| it.message.starts_with("a.py:2: ")), "{warnings:?}");
}

#[test]
#[ignore = "more"]
fn block_with_its_program_can_be_pasted() {
    let block = format!("title: Twice\nrun: counterexample\nprogram:\n{RETRY}");
    assert_eq!(link(&block), link("retry.py\ntitle: Twice\nrun: counterexample"));
    let document =
        format!("# Post\n\n```bivalent\n#v1/paxos\n```\n\n```bivalent\n{block}```\n\nEnd.\n");
    let indented: String = document.lines().map(|line| format!("  {line}\r\n")).collect();
    for text in [&format!("\u{feff}{indented}"), &block, &document] {
        let mut opened = Document::import_in(text, 0, Chinese).expect("a block");
        let run = opened.run(Chinese).expect("a run").view(Chinese);
        assert_eq!((&*run.algorithm, &*run.processes[1].name), ("Twice", "银行"));
        assert_eq!(run.properties[0].verdict, VerdictStatus::Violated);
    }
    let error = Document::import("Text\n```bivalent\nretry.py\n```").err().expect("no files");
    assert!(error.to_string().contains("line 3: retry.py: only `bivalent markdown`"), "{error}");
}

#[test]
fn setting_that_a_link_cannot_change_is_reported_at_its_declaration() {
    let resolve = |lines: &str| resolve_with("", lines, English);
    for (name, default) in
        [("jitter", "0"), ("loss", "0"), ("fifo", "False"), ("去重", "False"), ("wait", "1000001")]
    {
        let block =
            resolve(&format!("program:\nx = 0\n{name}: setting = {default}\n")).expect(name);
        let [warning] = &block.warnings[..] else { panic!("{name}: {:?}", block.warnings) };
        assert_eq!(warning.line, 3, "{name}");
        assert!(warning.message.starts_with(&format!("`{name}` is not available")), "{warning:?}");
    }

    let error =
        resolve("what if: Q\n  去重: on\nprogram:\n去重: setting = False\n").expect_err("a name");
    assert!(error.line == 2 && error.message.starts_with("`去重` is not available"), "{error:?}");
}

#[test]
fn setting_declared_false_accepts_true() {
    let source = "fixed: setting = False\ndef always_fixed(processes):\n    return fixed\n";
    for (value, is_violated) in [("True", false), ("on", false), ("False", true)] {
        let block = resolve_with(source, &format!("a.py\nfixed: {value}"), English).expect(value);
        let run = bivalent::session::open(&block.link).expect("the link opens");
        assert_eq!(
            run.first_property_with_status(VerdictStatus::Violated).is_some(),
            is_violated,
            "{value}"
        );
    }
}
