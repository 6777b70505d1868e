//! Tests that programs have Python's semantics, except that values are never aliased.

use crate::harness::body_diagnostics;

#[test]
fn values_are_never_aliased() {
    assert_eq!(
        body_diagnostics("a = [1]\nb = a\nb.append(2)\nassert a == [1] and b == [1, 2]"),
        ""
    );
}

#[test]
fn expressions_evaluate_as_in_python() {
    for line in [
        "1 < 2 < 3 and not 1 < 3 < 2",
        "-7 // 2 == -4 and -7 % 3 == 2 and 7 // -2 == -4 and -7 % -3 == -1",
        "[x * x for x in range(4) if x % 2] == [1, 9]",
        "max([(1, 5), (2, 0)]) == (2, 0)",
        "{p: 0 for p in others} == {1: 0, 2: 0}",
        "sum(x > 1 for x in [1, 2, 3]) == 2",
        "(1 if ballot else 2) == 2",
        "{1, 2} - {2} == {1} and {1} <= {1, 2} and {1, 2} & {2, 3} == {2}",
        "f\"{value} of {n}\" == \"5 of 3\"",
        "sorted({3, 1}) == [1, 3]",
        "None not in [1] and 2 + 3 * 4 == 14",
        "[1, 2, 3][1:] == [2, 3] and [1, 2, 3][:-1] == [1, 2] and [1, 2, 3][-2:9] == [2, 3]",
        "[1, 2][3:] == [] and [1, 2][:] == [1, 2] and (1, 2, 3)[:1] == (1,)",
        "[0] * 3 == [0, 0, 0] and [1, 2] < [1, 3] and (2, 1) > (1, 9)",
        "True == 1 and True + 1 == 2 and [1, 1, 2].count(1) == 2",
        "{1} | {2} == {1, 2}",
    ] {
        let errors = body_diagnostics(&format!("assert {line}"));
        assert_eq!(errors, "", "{line}");
    }
}

#[test]
fn union_of_numbers_is_an_error_unlike_in_python() {
    let errors = body_diagnostics("assert 1 | 2 == 3 or True");
    assert!(errors.starts_with("2:12 ") && errors.contains("`or`"), "{errors}");
}
