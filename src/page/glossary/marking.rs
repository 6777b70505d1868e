//! Wraps the first occurrence of each term in an element. It uses no browser APIs.

use bivalent_wire::navigation::catalog::Term;

pub const TERM_CLASS: &str = "glossary-term";

/// The beginnings of the tags whose content is left as it is.
const OPAQUE_TAGS: [&str; 5] = ["a ", "button", "code", "math", "svg"];

pub struct Marker<'a> {
    /// The terms that apply, each with its index in the glossary.
    terms: Vec<(usize, &'a Term)>,
    /// The indices of the terms that are marked already.
    marked: Vec<usize>,
    output: String,
}

impl<'a> Marker<'a> {
    /// Creates a marker for a text. The terms of an algorithm apply only if the text `is_about` it.
    pub fn new(terms: &'a [Term], is_about: impl Fn(&str) -> bool) -> Self {
        let applies = |(_, term): &(usize, &Term)| term.algorithm.as_deref().is_none_or(&is_about);
        let terms = terms.iter().enumerate().filter(applies).collect();
        Self { terms, marked: Vec::new(), output: String::new() }
    }

    /// Returns `html` with its terms marked. Only the first of them is a tab stop.
    pub fn mark(mut self, html: &str) -> String {
        let mut rest = html;
        while let Some(first) = rest.chars().next() {
            let length = match (first, self.longest_match(rest)) {
                ('<', _) => markup_length(rest),
                (_, Some((index, length))) if !self.marked.contains(&index) => {
                    self.push_term(index, &rest[..length]);
                    rest = &rest[length..];
                    continue;
                }
                (_, Some((_, length))) => length,
                (_, None) => rest.bytes().take_while(is_word_byte).count().max(first.len_utf8()),
            };
            self.output.push_str(&rest[..length]);
            rest = &rest[length..];
        }
        self.output
    }

    /// Returns the index of the longest term with which `text` begins, and the length of the match.
    fn longest_match(&self, text: &str) -> Option<(usize, usize)> {
        let mut longest = None;
        for &(index, term) in &self.terms {
            for length in term.names.iter().filter_map(|name| match_length(text, name)) {
                if longest.is_none_or(|(_, other)| length > other) {
                    longest = Some((index, length));
                }
            }
        }
        longest
    }

    fn push_term(&mut self, index: usize, text: &str) {
        let order = if self.marked.is_empty() { 0 } else { -1 };
        self.marked.push(index);
        self.output += &format!(
            "<span class=\"{TERM_CLASS}\" role=\"doc-glossref\" tabindex=\"{order}\" data-term=\"{index}\">{text}</span>"
        );
    }
}

fn is_word_byte(byte: &u8) -> bool {
    byte.is_ascii_alphanumeric()
}

/// Returns the length of `name`, or of its plural, if `text` begins with it as a whole word.
fn match_length(text: &str, name: &str) -> Option<usize> {
    let (start, rest) = text.as_bytes().split_at_checked(name.len())?;
    if !start.eq_ignore_ascii_case(name.as_bytes()) {
        return None;
    }
    if !start.last().is_some_and(is_word_byte) {
        return Some(name.len());
    }
    let plural = usize::from(rest.first() == Some(&b's'));
    (!rest.get(plural).is_some_and(is_word_byte)).then_some(name.len() + plural)
}

/// Returns the length of the tag with which `html` begins, including the content of an opaque one.
fn markup_length(html: &str) -> usize {
    let opaque = OPAQUE_TAGS.iter().find(|tag| html[1..].starts_with(*tag));
    let end = opaque.map_or_else(|| ">".to_owned(), |tag| format!("</{}>", tag.trim_end()));
    html.find(&end).map_or(html.len(), |start| start + end.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the text of each marked term.
    fn marked(html: &str) -> Vec<String> {
        let names = ["quorum", "term", "view change", "一致性", "线性一致性", "flp"];
        let terms = names.map(|name| Term { names: vec![name.to_owned()], ..Term::default() });
        let output = Marker::new(&terms, |_| true).mark(html);
        assert!(output.matches("tabindex=\"0\"").count() <= 1, "{output}");
        let text = |rest: &str| rest.split(['>', '<']).nth(1).unwrap().to_owned();
        output.split("data-term").skip(1).map(text).collect()
    }

    #[test]
    fn whole_words_and_plurals_are_marked_once() {
        assert_eq!(
            marked("Quorums determine a quorum; a view change."),
            ["Quorums", "view change"]
        );
        assert!(marked("termination, midterm").is_empty());
    }

    #[test]
    fn term_of_an_algorithm_is_an_ordinary_word_elsewhere() {
        let (names, algorithm) = (vec!["promise".to_owned()], Some("paxos".to_owned()));
        let terms = [Term::default(), Term { names, algorithm, ..Term::default() }];
        let mark = |subject| Marker::new(&terms, |name| name == subject).mark("a promise");
        assert_eq!(mark("one-hop"), "a promise");
        assert!(mark("paxos").contains("data-term=\"1\""));
    }

    #[test]
    fn chinese_prefers_the_longer_term() {
        assert_eq!(marked("线性一致性与线性一致性，FLP定理"), ["线性一致性", "FLP"]);
    }

    #[test]
    fn markup_links_and_code_are_left_alone() {
        let html = "<p class=\"term\"><a href=\"#\">quorum</a> <code>term</code> <em>FLP</em></p>";
        assert_eq!(marked(html), ["FLP"]);
        assert_eq!(Marker::new(&[], |_| true).mark(html), html);
    }
}
