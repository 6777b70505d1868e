//! Finds Bivalent URLs in a table cell, and undoes the rewriting by mail scanners, forms and
//! editors.

use base64ct::{Base64UrlUnpadded, Encoding};
use bivalent_playground::exercises::sheet_of_address;
use bivalent_playground::task::LinkInterventions;
use bivalent_wire::words::Language;
use bivalent_wire::{Question, Worksheet, without_question};
use percent_encoding::percent_decode_str;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The maximum number of nested encodings that are removed from a URL.
const MAX_LAYERS: usize = 8;

/// Markup and invisible characters that editors insert so that a long word can wrap.
const BREAKS: [&str; 8] =
    ["<wbr>", "<wbr/>", "<wbr />", "\u{ad}", "\u{200b}", "\u{200c}", "\u{2060}", "\u{feff}"];

/// The kind of content in a submitted URL.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkKind {
    /// A solution, or a worksheet with at least one solution.
    Solution,
    /// A task or a worksheet without a solution.
    Task,
    /// A damaged URL, or a run without a task.
    Other,
}

/// A Bivalent URL found in text, from its `#` onwards.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FoundLink {
    pub link: Arc<str>,
    pub kind: LinkKind,
}

/// Returns the distinct Bivalent URLs in `text`.
pub fn find_links(text: &str) -> Vec<FoundLink> {
    if !text.contains("v1") {
        return text.split_whitespace().find_map(built_in_sheet).into_iter().collect();
    }
    let text = BREAKS.iter().fold(without_entities(text), |text, it| text.replace(it, ""));
    let found = find_in_words(&text);
    if found.iter().any(is_intact) || !text.contains(char::is_whitespace) {
        return found;
    }
    // Mail programs break long links into lines, and quote each line with `>`.
    let lines = text.lines().map(|line| line.trim_start_matches(['>', ' ']));
    let joined = find_in_words(&lines.flat_map(str::split_whitespace).collect::<String>());
    if joined.iter().any(is_intact) { joined } else { found }
}

/// Expands a URL with `?exercise=a,b` into a worksheet of those built-in exercises. A word that
/// contains a column separator is several cells, not a URL.
fn built_in_sheet(word: &str) -> Option<FoundLink> {
    let link = sheet_of_address(word, Language::English).filter(|_| !word.contains([';', '|']))?;
    Some(FoundLink { link: link.into(), kind: LinkKind::Task })
}

/// True if `text` contains the URL of a solution.
pub fn has_solution(text: &str) -> bool {
    find_links(text).iter().any(|found| found.kind == LinkKind::Solution)
}

fn is_intact(found: &FoundLink) -> bool {
    found.kind != LinkKind::Other
}

fn find_in_words(text: &str) -> Vec<FoundLink> {
    let words = text.split(|c: char| c.is_whitespace() || "\"<>()[]".contains(c));
    let all: Vec<FoundLink> =
        words.filter(|word| word.contains("v1")).flat_map(find_in_word).collect();
    let intact: BTreeSet<Arc<str>> =
        all.iter().filter(|found| is_intact(found)).map(|found| found.link.clone()).collect();
    // The label of a hyperlink is often the beginning of its address.
    let is_label = |found: &FoundLink| {
        let next = intact.range(found.link.clone()..).next();
        !is_intact(found) && next.is_some_and(|link| link.starts_with(&*found.link))
    };
    let mut seen = BTreeSet::new();
    all.into_iter().filter(|found| !is_label(found) && seen.insert(found.link.clone())).collect()
}

/// Finds the URLs in one word. Decoding stops once a URL is valid, because it may contain
/// percent-encoded text of its own.
fn find_in_word(word: &str) -> Vec<FoundLink> {
    let layers = std::iter::successors(Some(word.to_owned()), |text| decode_layer(text));
    let mut damaged = Vec::new();
    for text in layers.take(MAX_LAYERS + 1) {
        let found = tokens(&text.replace("%23v1/", "#v1/"));
        if found.iter().any(is_intact) {
            return found;
        }
        if damaged.is_empty() {
            damaged = found;
        }
    }
    damaged
}

fn tokens(text: &str) -> Vec<FoundLink> {
    let belongs = |c: char| c.is_ascii_alphanumeric() || "-_.;:=&?/%~+*".contains(c);
    let token = |rest: &str| {
        let rest = &rest[..rest.find(|c: char| !belongs(c)).unwrap_or(rest.len())];
        let rest = without_trailer(rest).trim_end_matches(['.', ';', ':', '?', '&', '*', '_']);
        let link = format!("#v1{rest}");
        rest.contains('/').then(|| FoundLink { kind: kind(&link), link: link.into() })
    };
    text.split("#v1").skip(1).filter_map(token).collect()
}

/// Removes any text after the question or worksheet field of a URL, such as the parameters of a
/// redirect.
fn without_trailer(link: &str) -> &str {
    let payload = |field: &&str| Some(link.find(field)? + field.len());
    let Some(start) = ["&ask=", "?ask=", "/sheet?of="].iter().find_map(payload) else {
        return link;
    };
    let end = link[start..].find(|c: char| !c.is_ascii_alphanumeric() && !"-_%".contains(c));
    &link[..end.map_or(link.len(), |end| start + end)]
}

fn kind(link: &str) -> LinkKind {
    let is_solved = |link: &str| Some(Question::of_link(link).ok()??.solution.is_some());
    let is_solved = match Worksheet::of_link(link) {
        Ok(Some(sheet)) => Some(sheet.tasks.iter().any(|task| is_solved(task) == Some(true))),
        _ => {
            is_solved(link).filter(|_| LinkInterventions::from_link(without_question(link)).is_ok())
        }
    };
    match is_solved {
        Some(true) => LinkKind::Solution,
        Some(false) => LinkKind::Task,
        None => LinkKind::Other,
    }
}

/// Undoes the outermost encoding; `None` if there is none.
fn decode_layer(text: &str) -> Option<String> {
    let decoders: [fn(&str) -> Option<String>; 5] = [
        proofpoint_v2,
        proofpoint_v3,
        |text| Some(without_entities(text)),
        |text| Some(without_backslashes(text)),
        |text| Some(percent_decode_str(text).decode_utf8_lossy().into_owned()),
    ];
    decoders.iter().find_map(|decode| decode(text).filter(|decoded| decoded != text))
}

fn without_entities(text: &str) -> String {
    let decode = |text: &String| {
        let decoded = html_escape::decode_html_entities(text);
        (decoded != *text).then(|| decoded.into_owned())
    };
    let layers = std::iter::successors(Some(text.to_owned()), decode);
    layers.take(MAX_LAYERS + 1).last().unwrap_or_default()
}

/// Undoes the escapes of JSON and Markdown.
fn without_backslashes(text: &str) -> String {
    let text = text.replace("\\u0026", "&").replace("\\u003d", "=").replace("\\u003D", "=");
    text.replace('\\', "")
}

/// Proofpoint URL Defense, version 2: percent-encoding with `-` for `%` and `_` for `/`.
fn proofpoint_v2(text: &str) -> Option<String> {
    let (_, rest) = text.split_once("/v2/url?u=")?;
    let address = rest.split('&').next()?.replace('-', "%").replace('_', "/");
    Some(percent_decode_str(&address).decode_utf8_lossy().into_owned())
}

/// Decodes Proofpoint URL Defense, version 3: `__ADDRESS__;CHARACTERS!`, where each `*` in the
/// address stands for the next of the base64-encoded characters, and `**` with a base64 digit for
/// that many plus two.
fn proofpoint_v3(text: &str) -> Option<String> {
    const DIGITS: &str = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    let (address, rest) = text.split_once("/v3/__")?.1.rsplit_once("__;")?;
    let removed = Base64UrlUnpadded::decode_vec(rest.split(['!', '=']).next()?).ok()?;
    let mut removed = removed.into_iter();
    let mut address = address.bytes().peekable();
    let mut decoded = Vec::new();
    while let Some(byte) = address.next() {
        if byte != b'*' {
            decoded.push(byte);
        } else if address.next_if_eq(&b'*').is_some() {
            decoded.extend(removed.by_ref().take(DIGITS.find(char::from(address.next()?))? + 2));
        } else {
            decoded.push(removed.next()?);
        }
    }
    String::from_utf8(decoded).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

    const START: &str = "#v1/paxos?n=3";

    fn task() -> String {
        Question::task("Stop it", "decided = 0").in_link(START).expect("it is complete")
    }

    fn solution(by: &str) -> String {
        let attempt = format!("{START}&do=1:delay.0-2.300;12:crash.0&at=20");
        Question::solution(&task(), &attempt, by, "").expect("it is a task")
    }

    fn encoded(text: &str) -> String {
        utf8_percent_encode(text, NON_ALPHANUMERIC).to_string()
    }

    fn safe_link(address: &str) -> String {
        format!("https://safelinks.example/?url={}&data=05%7C02&reserved=0", encoded(address))
    }

    #[test]
    fn wrapped_and_escaped_links_are_restored() {
        let sheet = Worksheet { title: "Week 1".to_owned(), tasks: vec![solution("Ann"), task()] };
        for link in [solution("Ann"), sheet.link().expect("it has tasks")] {
            let address = format!("https://example.org/{link}");
            let google = format!("https://google.example/url?q={}&sa=D&ust=1", encoded(&address));
            let v2 = encoded(&address).replace("%2F", "_").replace('%', "-");
            let (head, tail) = address.split_at(50);
            for text in [
                safe_link(&address),
                safe_link(&safe_link(&google)),
                google.replace('&', "&amp;"),
                format!("<a href=\"{}\">{head}...</a>", safe_link(&address)),
                format!("[{address}]({google})"),
                format!("https://defense.example/v2/url?u={v2}&d=DwMF&c=x"),
                format!("https://defense.example/v3/__{}__;Iw!!ab$", address.replace('#', "*")),
                format!("https://defense.example/v3/__{}__;LyM!!ab$", address.replace("/#", "**A")),
                address.replace(';', "%3B").replace(':', "%3a"),
                address.replace('#', "%23"),
                address.replace('&', "&#38;").replace('=', "&#x3D;"),
                address.replace('&', "&amp;amp;"),
                address.replace('&', "\\u0026").replace('/', "\\/"),
                format!("{address}&utm_source=mail"),
                format!("{head}<wbr>\u{200b}{tail}"),
                format!("> {head}\n> {tail}"),
            ] {
                let expected = FoundLink { link: link.as_str().into(), kind: LinkKind::Solution };
                assert_eq!(find_links(&text), [expected], "{text}");
            }
        }
    }

    #[test]
    fn each_link_of_a_cell_is_classified() {
        let cut = solution("Cem with a long name");
        let cut = safe_link(&cut[..cut.len() - 9]);
        let text = format!("{} {} {} {cut}", task(), solution("Ann"), safe_link(&solution("Bo")));
        let kinds: Vec<LinkKind> = find_links(&text).iter().map(|found| found.kind).collect();
        assert_eq!(
            kinds,
            [LinkKind::Task, LinkKind::Solution, LinkKind::Solution, LinkKind::Other]
        );
    }
}
