//! Tests the locations and messages of diagnostics for typical beginners' errors.

use crate::harness::{body_diagnostics, diagnostics, format_diagnostics};
use bivalent_wire::words::{Language, LocalizedError};

/// Function bodies with their expected diagnostics. Each starts at line 2, column 5.
const LINES: &[(&str, &str)] = &[];

/// Whole programs with their expected diagnostics.
const PROGRAMS: &[(&str, &str)] = &[];

#[test]
fn invalid_statements_get_the_expected_diagnostics() {
    for (lines, expected) in LINES {
        assert_eq!(body_diagnostics(lines), *expected, "{lines}");
    }
}

#[test]
fn invalid_programs_get_the_expected_diagnostics() {
    for (program, expected) in PROGRAMS {
        assert_eq!(format_diagnostics(program), *expected, "{program}");
    }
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
        "line 2, column 5: Nobody reads `balot`. Did you mean `ballot`?"
    );
}
