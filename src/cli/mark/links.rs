//! Finds Bivalent URLs in a table cell, and undoes the rewriting by mail scanners, forms and
//! editors.

use base64ct::{Base64UrlUnpadded, Encoding};
use bivalent_playground::course::exercises::sheet_of_address;
use bivalent_playground::course::task::LinkInterventions;
use bivalent_wire::link::fragment::as_written;
use bivalent_wire::words::Language;
use bivalent_wire::{Question, Worksheet, without_question};
use percent_encoding::percent_decode_str;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The maximum number of nested encodings that are removed from a URL.
const MAX_LAYERS: usize = 8;

/// The maximum number of places that are tried as the end of a link that is broken into lines.
const MAX_ENDS: usize = 64;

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
    if !text.contains("v1") && !text.contains("#v") {
        return text.split_whitespace().find_map(built_in_sheet).into_iter().collect();
    }
    find_in_words(&join_wrapped_links(&without_markup(text)))
}

fn without_markup(text: &str) -> String {
    let text = BREAKS.iter().fold(without_entities(text), |text, it| text.replace(it, ""));
    ["<br>", "<br/>", "<br />"].iter().fold(text, |text, it| text.replace(it, "\n"))
}

/// Joins the links that a mail program broke into lines. The line breaks move to the end of the
/// link's last line, so that later lines keep their numbers.
pub fn join_wrapped_links(text: &str) -> String {
    // Mail programs quote each line with `>`.
    let words = text.split_whitespace().map(|word| word.trim_start_matches('>'));
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    let range = |word: &str| text.substr_range(word).expect("a word is a slice of the text");
    let is_start = |word: &str| word.contains("://") || word.contains("#v1");
    let mut joined = String::new();
    let (mut copied, mut breaks) = (0, 0);
    let mut copy = |joined: &mut String, part: &str, more_breaks: usize| {
        match part.split_once('\n') {
            Some((line, rest)) => {
                joined.extend([line, &"\n".repeat(1 + std::mem::take(&mut breaks)), rest]);
            }
            None => joined.push_str(part),
        }
        breaks += more_breaks;
    };
    for pieces in words.chunk_by(|_, word| !is_start(word)).filter(|pieces| is_start(pieces[0])) {
        let Some((link, last)) = wrapped_link(pieces) else { continue };
        let (start, end) = (range(pieces[0]).start, range(last).end);
        copy(&mut joined, &text[copied..start], text[start..end].matches('\n').count());
        joined += &link;
        copied = end;
    }
    copy(&mut joined, &text[copied..], 0);
    joined
}

/// Returns the link that several of the first `pieces` form, and its last piece.
fn wrapped_link<'a>(pieces: &[&'a str]) -> Option<(String, &'a str)> {
    let has_link = |text: &str| find_in_words(&without_markup(text)).iter().any(is_intact);
    if pieces.len() == 1 || has_link(pieces[0]) {
        return None;
    }
    // The lines of a link are equally long, so it cannot end in the middle of such a series.
    let length = |index: usize| pieces.get(index).map(|piece| piece.len());
    let may_end = |at: &usize| length(at - 1) != length(*at) || length(at + 1) != length(*at);
    let ends = (1..pieces.len()).filter(may_end).take(MAX_ENDS);
    ends.chain([pieces.len() - 1]).find_map(|end| {
        let link = pieces[..=end].concat();
        has_link(&link).then_some((link, pieces[end]))
    })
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

/// Returns the name with which a solution, or the first signed one of a worksheet, is signed.
pub fn signature(link: &str) -> Option<String> {
    let signature = |link: &str| {
        Some(Question::of_link(link).ok()??.solution?.by).filter(|name| !name.is_empty())
    };
    match Worksheet::of_link(link) {
        Ok(Some(sheet)) => sheet.tasks.iter().find_map(|task| signature(task)),
        _ => signature(link),
    }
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
    all.into_iter()
        .filter(|found| !is_label(found))
        .map(|found| FoundLink { link: as_written(&found.link).into(), ..found })
        .filter(|found| seen.insert(found.link.clone()))
        .collect()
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
    let belongs = |c: char| c.is_ascii_alphanumeric() || "-_.,;:=&?/%~+*".contains(c);
    let token = |rest: &str| {
        let rest = &rest[..rest.find(|c: char| !belongs(c)).unwrap_or(rest.len())];
        let rest = without_trailer(rest).trim_end_matches(['.', ',', ';', ':', '?', '&', '*', '_']);
        let link = format!("#v1{rest}");
        rest.contains('/').then(|| FoundLink { kind: kind(&as_written(&link)), link: link.into() })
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
    use bivalent_wire::link::fragment::seal;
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
                seal(&address),
                format!("[{}...]({})", &seal(&address)[..50], safe_link(&seal(&address))),
                format!("{head}<wbr>\u{200b}{tail}"),
                format!("> {head}\n> {tail}"),
            ] {
                let expected = FoundLink { link: link.as_str().into(), kind: LinkKind::Solution };
                assert_eq!(find_links(&text), [expected], "{text}");
            }
        }
    }

    #[test]
    fn link_is_restored_at_every_line_width_between_other_text() {
        let sheet = Worksheet { title: "Week 1".to_owned(), tasks: vec![solution("Ann"), task()] };
        for link in [solution("Ann"), sheet.link().expect("it has tasks")] {
            let address = format!("https://example.org/{link}");
            let safe = safe_link(&address);
            for (width, address) in (16..80).map(|it| (it, &address)).chain([(72, &safe)]) {
                let lines = address.as_bytes().chunks(width).map(String::from_utf8_lossy);
                let wrapped = lines.collect::<Vec<_>>().join("\r\n> ");
                let text = format!("Hello, for {} see\n{wrapped}\nBest regards\nAnn", task());
                let found: Vec<_> = find_links(&text).into_iter().map(|it| it.link).collect();
                assert_eq!(found, [task().into(), link.as_str().into()], "{text}");
                assert_eq!(join_wrapped_links(&text).lines().count(), text.lines().count());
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
