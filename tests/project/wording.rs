//! Guards the vocabulary of the interface and the lessons. `docs/glossary.md` has the terms to use.

use super::sources::files;

/// Retired words, each with its replacement.
const RETIRED: &[(&str, &str)] = &[
    ("nobody", "no process"),
    ("somebody", "a process"),
    ("everybody", "every process"),
    ("anybody", "any process"),
    ("whoever", "a process that"),
    ("for good", "permanently"),
    ("convict", "find a counterexample"),
    ("liar", "Byzantine process"),
    ("traitor", "Byzantine process"),
    ("broken rule", "injected bug"),
    ("under way", "in flight"),
    ("patience", "timeout"),
    ("叛徒", "拜占庭节点"),
    ("说谎者", "拜占庭节点"),
    ("拉票", "请求投票"),
    ("定时故障", "时序故障"),
    ("遗忘", "健忘"),
    ("失忆", "健忘"),
];

/// Paths below `src/` that may contain retired words.
const EXEMPT_PATHS: &[&str] = &[
    "tests",
    // Search synonyms.
    "gallery/topics.toml",
];

/// Link and condition syntax, and a variable in a code sample.
const EXEMPT_TEXTS: &[&str] =
    &["traitors.100", "traitors <=", "traitors =", "traitors >", "patience: setting"];

/// Returns the text without `code`, {placeholders} and words that are joined like link syntax.
fn prose(text: &str) -> String {
    let outside_code = text.split('`').step_by(2).collect::<Vec<_>>().join(" ");
    let pieces = outside_code.split('{').map(|it| it.split_once('}').map_or(it, |(_, rest)| rest));
    let text = pieces.collect::<Vec<_>>().join(" ").to_lowercase();
    let words =
        text.split_whitespace().filter(|it| !it.contains(['=', '_']) && !it.contains("-for-"));
    words.collect::<Vec<_>>().join(" ")
}

/// Returns a complaint for each retired word in the text.
fn retired_words(text: &str) -> Vec<String> {
    let text = EXEMPT_TEXTS.iter().fold(text.to_owned(), |text, exempt| text.replace(exempt, ""));
    let text = prose(&text);
    let starts_word = |at: usize| !text[..at].ends_with(|it: char| it.is_ascii_alphabetic());
    let occurs = |word: &str| text.match_indices(word).any(|(at, _)| starts_word(at));
    let found = RETIRED.iter().filter(|(word, _)| occurs(word));
    found.map(|(word, term)| format!("write \"{term}\" instead of \"{word}\"")).collect()
}

/// Returns the string literals of a Rust or TOML file that precede its test module and are not single
/// ASCII words, which are keys.
fn literals(source: &str) -> Vec<String> {
    let code = source.split("#[cfg(test)]\nmod tests {").next().unwrap_or(source);
    let lines =
        code.lines().filter(|line| !line.trim_start().starts_with("//") && !line.starts_with("# "));
    let code = lines.collect::<Vec<_>>().join("\n");
    let code = code.replace("\\\\", "").replace("\\\"", "").replace("'\"'", "");
    let all = code.split('"').skip(1).step_by(2);
    all.filter(|it| it.contains(' ') || !it.is_ascii()).map(str::to_owned).collect()
}

#[test]
fn retired_words_are_found_in_prose_only() {
    assert_eq!(retired_words("Nobody outvotes the liars.").len(), 2);
    assert_eq!(retired_words("两个叛徒").len(), 1);
    assert!(
        retired_words("A familiar `traitors` field names {liar}: bug=vote-for-anybody").is_empty()
    );
}

#[test]
fn interface_texts_use_no_retired_word() {
    let mut complaints = Vec::new();
    for (path, source) in files("src", "rs").into_iter().chain(crate::courses::content::files()) {
        let path = path.strip_prefix(env!("CARGO_MANIFEST_DIR")).expect("it is inside").display();
        if !EXEMPT_PATHS.iter().any(|it| path.to_string().contains(it)) {
            for text in literals(&source) {
                let found = retired_words(&text).into_iter();
                complaints.extend(found.map(|it| format!("{path}: {it}: {text}")));
            }
        }
    }
    assert!(complaints.is_empty(), "{}", complaints.join("\n"));
}

#[test]
fn lessons_use_no_retired_word() {
    let lessons = files("www/lessons", "md");
    assert!(!lessons.is_empty());
    for (path, text) in lessons {
        let keys = ["shows:", "challenge:", "numbered:", "replaces:"];
        let has_names = |line: &&str| keys.iter().any(|key| line.starts_with(key));
        let text = text.lines().filter(|line| !has_names(line)).collect::<Vec<_>>().join("\n");
        let complaints: Vec<String> = text.split("\n\n").flat_map(retired_words).collect();
        assert!(complaints.is_empty(), "{}: {complaints:?}", path.display());
    }
}
