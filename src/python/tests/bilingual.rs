//! Tests the choice of one language in comments and strings.

use bivalent_python::in_language;
use bivalent_wire::words::Language::{Chinese, English};

#[test]
fn one_half_of_each_text_is_kept() {
    for [both, english, chinese] in [
        ["x = a | b  # a | b | a 或 b", "x = a | b  # a | b", "x = a | b  # a 或 b"],
        ["log('# 1 | 第 1', \"DNS | DNS\")", "log('# 1', \"DNS\")", "log('第 1', \"DNS\")"],
        ["f\"a {x | y} | {x | y} 个\"", "f\"a {x | y}\"", "f\"{x | y} 个\""],
        ["\"\\\"a\\\" | 甲\" # it's | 乙", "\"\\\"a\\\"\" # it's", "\"甲\" # 乙"],
        ["\"\"\"\n  a \"b\" | 甲\n\"\"\"", "\"\"\"\n  a \"b\"\n\"\"\"", "\"\"\"\n  甲\n\"\"\""],
    ] {
        let halves = [English, Chinese].map(|language| in_language(both, language));
        assert_eq!(halves, [english, chinese].map(|half| format!("{half}\n")));
    }
}

#[test]
fn other_bars_stay() {
    let source = "x = \" | \".join(a) + \"a | b\" + f\"{a | b} 个\"  # a | b\ny = 甲 | 乙\n";
    assert_eq!([English, Chinese].map(|language| in_language(source, language)), [source; 2]);
}
