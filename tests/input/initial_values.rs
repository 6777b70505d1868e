//! Tests the lines that state initial values in a textbook's notation, and the prose around them.

use bivalent::history::{HistoryError, read};
use bivalent::words::Language::English;

/// Operations that read no value which would have to be explained.
const ROWS: &str = "P1: W(x)1 W(y)a\nP2: R(x)1 W(余额)2\n";

/// Returns the stated initial values of a history, or `None` if they are only assumed.
fn stated(text: &str) -> Result<Option<String>, HistoryError> {
    let conventions = read(text, None)?.conventions(English);
    let sentence = conventions.iter().find_map(|it| it.strip_prefix("Registers start with "));
    Ok(sentence.map(|values| values.trim_end_matches('.').to_owned()))
}

#[test]
fn every_form_states_its_values_in_any_spelling() {
    const EACH: &str = "x=5, y=\"b\", 余额=-7";
    for (form, values) in [
        ("initially 5", "5"),
        ("Initially: nil", "nil"),
        ("INIT: a", "\"a\""),
        ("All registers are initially 5", "5"),
        ("All variables are initially -5", "-5"),
        ("所有寄存器的初始值为5", "5"),
        ("所有变量的初始值为 5", "5"),
        ("初始值为空", "nil"),
        ("initially x = 5, y = b, 余额 = -7, unused = 0", EACH),
        ("Initially, X=5; y := b and 余额=-7", EACH),
        ("初始：x＝5，y＝b，余额＝-7", EACH),
        ("x = 5, y = b, 余额 = -7", EACH),
        ("Initially:\n- x = 5\n- y = b\n- 余额 = -7", EACH),
        ("x = y = 余额 = 5", "5"),
    ] {
        let spaced = form.replace(' ', "\u{a0}");
        for line in [form, &spaced, &format!("  {form}."), &format!("**{form}。** # Given")] {
            assert_eq!(stated(&format!("{line}\n{ROWS}")), Ok(Some(values.to_owned())), "{line}");
        }
    }
}

#[test]
fn prose_that_may_state_a_value_is_refused_with_the_right_form() {
    for prose in [
        "Initially all are 0. Can P2 end with x = 2?",
        "Can P2 end with x = 2?",
        "Given: x=5, y=7",
        "default: x = five",
        "x: 5",
        "x starts at 5 here.",
        "Suppose that y is a.",
        "initially x, y = 0, 1",
        "x and y are initially 0 and 1",
        "Every location holds 5 initially.",
        "Initially zero",
        "Question 3: initially all variables are zero",
        "初始时余额为 100。",
        "余额是100",
        "所有单元的初始内容都是 5",
    ] {
        for (text, line) in [(format!("{prose}\n{ROWS}"), 1), (format!("{ROWS}{prose}"), 3)] {
            let error = stated(&text).expect_err(&text);
            assert!(error.to_string().contains("`initially x = 1, y = 2`"), "{error}");
            assert_eq!(error.line(), Some(line), "{text}");
            assert_eq!(stated(&text.replace(prose, &format!("# {prose}"))), Ok(None), "{text}");
        }
    }
}

#[test]
fn other_prose_is_skipped() {
    for prose in [
        "Values start at 1 and are unique.",
        "Problem 2 asks for the initial value.",
        "Question 3: is this sequentially consistent?",
        "Here x is a shared register.",
        "n = 3",
        "Initial state:",
        "第 3 题：这段历史是否满足顺序一致性？",
    ] {
        for text in [format!("{prose}\n{ROWS}"), format!("{ROWS}{prose}")] {
            assert_eq!(stated(&text), Ok(None), "{text}");
        }
    }
}

#[test]
fn prose_is_refused_if_only_its_value_can_explain_a_read() {
    const PROSE: &str = "Assume that every variable is 7 at first.";
    for (rest, is_refused) in [
        ("P1: R(x)7", true),
        ("P1: cas(x,7,8)", true),
        ("P1: R(x)7\nP2: W(x)7", false),
        ("P1: R(x)7\ninitially 7", false),
    ] {
        assert_eq!(stated(&format!("{PROSE}\n{rest}")).is_err(), is_refused, "{rest}");
    }
}

#[test]
fn value_that_no_register_would_get_is_refused() {
    for (text, is_refused) in [
        ("initially x = 5\nP1: W(1)", true),
        ("initially 5\nP1: W(1)", false),
        ("initially q = 5\nA: q.enq(1)", true),
        ("Initially empty\nA: q.enq(1)", false),
        ("q = empty\nA: q.enq(1)", false),
    ] {
        assert_eq!(stated(text).is_err(), is_refused, "{text}");
    }
}
