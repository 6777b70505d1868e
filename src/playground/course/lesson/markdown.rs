//! Converts a lesson's Markdown to HTML. Raw HTML in the input is rejected.

use super::error::LessonError;
use bivalent_protocols::cases::CASES;
use bivalent_protocols::shared::challenge::LADDERS;
use pulldown_cmark::{CowStr, Event, LinkType, Options, Parser, Tag, TagEnd, html};
use pulldown_latex::config::DisplayMode;
use pulldown_latex::{Parser as Formula, RenderConfig, Storage, push_mathml};

/// Markdown syntax characters, which must never appear in rendered text.
const SYNTAX_CHARS: [char; 4] = ['*', '`', '$', '['];

/// The addresses of the cases in each language, and of the editor.
const OWN_PAGES: [&str; 3] = ["cases/", "cases/zh-Hans.html", "?algorithm=own"];

/// Renders Markdown that starts at line `line` of its file.
///
/// # Errors
/// Returns an error for raw HTML, images, an invalid formula or link, or a stray syntax character.
pub fn markdown_to_html(text: &str, line: usize) -> Result<String, LessonError> {
    let parser = Parser::new_ext(text, Options::ENABLE_MATH).into_offset_iter();
    let mut events: Vec<Event<'_>> = Vec::new();
    for (event, range) in parser {
        let at = line + text[..range.start].matches('\n').count();
        match event {
            Event::Html(_) | Event::InlineHtml(_) | Event::Start(Tag::HtmlBlock) => {
                return Err(LessonError::at(at, "HTML is not supported; write Markdown"));
            }
            Event::InlineMath(formula) => events.push(math(&formula, DisplayMode::Inline, at)?),
            Event::DisplayMath(formula) => events.push(math(&formula, DisplayMode::Block, at)?),
            Event::Start(Tag::Link { dest_url, .. }) => events.push(link(&dest_url, at)?),
            Event::Start(Tag::Image { .. }) => {
                let what = "images are not supported; use the run as the illustration";
                return Err(LessonError::at(at, what));
            }
            Event::Text(ref text) if text.contains(SYNTAX_CHARS) => {
                let what = "stray Markdown syntax character: *, `, $ or [";
                return Err(LessonError::at(at, what));
            }
            event => events.push(event),
        }
    }
    let mut whole = String::new();
    let events = attach_punctuation(close_step_links(without_breaks_in_chinese(events)));
    html::push_html(&mut whole, events.into_iter());
    // The text is escaped and raw HTML is refused, so only a tag of the renderer can match.
    Ok(whole.trim_end().replace("<code>", "<code translate=\"no\">"))
}

/// Renders a single paragraph of Markdown without the enclosing `<p>`.
///
/// # Errors
/// Returns an error if [`markdown_to_html`] does, or if the text is not a paragraph (`5.` is a
/// list, for example).
pub fn inline_html(text: &str, line: usize) -> Result<String, LessonError> {
    let whole = markdown_to_html(text, line)?;
    let inner = whole.strip_circumfix("<p>", "</p>");
    let what = "Markdown parses this as a list or a heading; rephrase it";
    inner.map(str::to_owned).ok_or_else(|| LessonError::at(line, what))
}

/// Removes the tags of generated HTML, in which `<` always starts one.
pub(crate) fn plain_text(html: &str) -> String {
    let pieces = html.split('<').map(|piece| piece.split_once('>').map_or(piece, |it| it.1));
    pieces.collect()
}

fn math<'a>(formula: &str, display: DisplayMode, line: usize) -> Result<Event<'a>, LessonError> {
    let storage = Storage::new();
    let config = RenderConfig { display_mode: display, ..RenderConfig::default() };
    let events: Vec<_> = Formula::new(formula, &storage).collect();
    if events.iter().any(Result::is_err) {
        return Err(LessonError::at(line, "this formula cannot be parsed"));
    }
    let mut mathml = String::new();
    let written = push_mathml(&mut mathml, events.into_iter(), config);
    written.map_err(|_| LessonError::at(line, "this formula cannot be rendered"))?;
    Ok(Event::InlineHtml(CowStr::from(mathml)))
}

/// Renders the start of a link. A link to a step becomes a button with a `data-to` attribute.
fn link<'a>(to: &str, line: usize) -> Result<Event<'a>, LessonError> {
    if let Some(step) = to.strip_prefix('@') {
        let step: u32 = step
            .parse()
            .map_err(|_| LessonError::at(line, "a link to a step is @ and a number, as in @12"))?;
        let open = format!("<button type=\"button\" class=\"step-link\" data-to=\"{step}\">");
        return Ok(Event::InlineHtml(CowStr::from(open)));
    }

    if let Some(name) = to.strip_prefix("?exercise=") {
        if !LADDERS.iter().any(|ladder| ladder.challenges.contains(&name)) {
            return Err(LessonError::at(line, "there is no challenge with this name"));
        }
    } else if let Some(page) = to.strip_prefix("cases/").filter(|_| !OWN_PAGES.contains(&to)) {
        let name = page.strip_suffix(".zh-Hans.html").or(page.strip_suffix(".html"));
        if !CASES.iter().any(|case| case.is_in_gallery && Some(case.name) == name) {
            return Err(LessonError::at(line, "there is no case with this address"));
        }
    } else if !to.starts_with("https://") && !OWN_PAGES.contains(&to) {
        let what = "a link is to a step (@12), a challenge (?exercise=NAME), \
                    a case (cases/NAME.html) or a page (https://...)";
        return Err(LessonError::at(line, what));
    }

    let link_type = LinkType::Inline;
    let dest_url = CowStr::from(to.to_owned());
    let title = CowStr::from("");
    let id = CowStr::from("");
    Ok(Event::Start(Tag::Link { link_type, dest_url, title, id }))
}

/// Closes each step link that [`link`] opened with `</button>`.
fn close_step_links(events: Vec<Event<'_>>) -> Vec<Event<'_>> {
    let mut is_step = false;
    let close = |event| match event {
        Event::InlineHtml(ref html) if html.starts_with("<button") => {
            is_step = true;
            event
        }
        Event::End(TagEnd::Link) if is_step => {
            is_step = false;
            Event::InlineHtml(CowStr::from("</button>"))
        }
        event => event,
    };
    events.into_iter().map(close).collect()
}

/// Keeps punctuation on the same line as the formula or step link before it. Browsers lay both out
/// as boxes and may break the line after a box, even before a full stop.
fn attach_punctuation(events: Vec<Event<'_>>) -> Vec<Event<'_>> {
    let is_mark = |c: char| ",.;:?!)'，。；：、？！）”’".contains(c);
    let mut kept: Vec<Event<'_>> = Vec::new();
    for event in events {
        let begin = match (kept.last(), &event) {
            (Some(Event::InlineHtml(html)), Event::Text(text)) if text.starts_with(is_mark) => {
                let opening = if html.starts_with("<math") { "<math" } else { "<button" };
                let opens = |event: &Event<'_>| matches!(event, Event::InlineHtml(html) if html.starts_with(opening));
                kept.iter().rposition(opens)
            }
            _ => None,
        };
        match (begin, event) {
            (Some(begin), Event::Text(text)) => {
                let rest = text.trim_start_matches(is_mark);
                let marks = text[..text.len() - rest.len()].to_owned();
                kept.insert(begin, Event::InlineHtml(CowStr::from("<span class=\"whole\">")));
                kept.push(Event::Text(CowStr::from(marks)));
                kept.push(Event::InlineHtml(CowStr::from("</span>")));
                kept.push(Event::Text(CowStr::from(rest.to_owned())));
            }
            (_, event) => kept.push(event),
        }
    }
    kept
}

/// Removes soft line breaks between Chinese characters and next to Chinese punctuation, since
/// Chinese has no spaces between words.
fn without_breaks_in_chinese(events: Vec<Event<'_>>) -> Vec<Event<'_>> {
    let is_mark = |c: char| "，。：；、？（）".contains(c);
    let is_chinese = |c: char| c >= '\u{2e80}' || "“”‘’…—".contains(c);
    let joins = |a, b| is_chinese(a) && is_chinese(b) || is_mark(a) || is_mark(b);
    let text = |event: &Event<'_>| match event {
        Event::Text(text) => Some(text.to_string()),
        _ => None,
    };
    let keep = |(i, event): (usize, &Event<'_>)| {
        let before = || events[..i].iter().rev().find_map(text)?.chars().next_back();
        let after = || events[i + 1..].iter().find_map(text)?.chars().next();
        *event != Event::SoftBreak || !before().zip(after()).is_some_and(|(a, b)| joins(a, b))
    };
    events.iter().enumerate().filter(|one| keep(*one)).map(|(_, event)| event.clone()).collect()
}
