//! Writes a self-contained web page that plays a recorded figure.
//!
//! Its content security policy allows only its own script and style sheet, and no request.

use super::code::CodeLine;
use super::style::{SCENE_STYLES, colours};
use super::{Film, HOMEPAGE, Layout, Moment, WIDTHS, still};
use base64ct::{Base64UrlUnpadded, Encoding};
use bivalent_draw::{escape_markup as escape, max_text_width, wrap_text};
use bivalent_wire::link::figure::{CaptionPause, LOOP_PAUSE_MS};
use bivalent_wire::link::fragment::seal;
use bivalent_wire::link::what_if::{
    Alternative, BACK_TO_ORIGINAL, CHECKED_EARLIER, ComparedEnding, JudgedFix, NOW, ORIGINAL,
    SEARCH_AGAIN,
};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ColourTheme, VerdictStatus, phrase};
use serde::Serialize;
use sha2::{Digest, Sha256};

const SCRIPT: &str = concat!(
    include_str!("../film.js"),
    include_str!("viewport.js"),
    include_str!("touch.js"),
    include_str!("code.js"),
    include_str!("player.js"),
    include_str!("page.js"),
    "const player = startPlayer(JSON.parse(document.getElementById('figure').textContent));\n",
);
pub const STYLES: &str = include_str!("player.css");

/// The height up to which a figure leaves room for a what-if that is taller than its original.
const MAX_HEIGHT_FOR_WHAT_IFS: u32 = 560;

const LABELS: [Phrase; 19] = [
    phrase!("Play", "播放"),
    phrase!("Pause", "暂停"),
    phrase!("Timeline", "时间轴"),
    phrase!("Step {step} of {last}", "第 {step} 步，共 {last} 步"),
    phrase!("Try it yourself", "动手试试"),
    phrase!("Loading…", "正在加载…"),
    phrase!("Could not load. Try again", "加载失败，重试"),
    ORIGINAL,
    NOW,
    BACK_TO_ORIGINAL,
    phrase!("Run", "运行"),
    phrase!("Code", "代码"),
    phrase!("⋯ {count} lines", "⋯ {count} 行"),
    phrase!("Which fix works?", "哪种修复有效？"),
    CHECKED_EARLIER,
    SEARCH_AGAIN,
    phrase!("Messages", "消息"),
    phrase!("With the fix: {fix}", "修复之后：{fix}"),
    phrase!("Open in Bivalent", "在 Bivalent 中打开"),
];

/// The data that `player.js` reads.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct PlayerData<'a> {
    labels: [&'static str; 19],
    /// Each verdict with its title and icon.
    verdicts: [(VerdictStatus, &'static str, &'static str); 5],
    is_run: bool,
    is_comparison: bool,
    /// The original, and then its what-ifs.
    tracks: Vec<Track<'a>>,
}

/// The frames of the original or of a what-if.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Track<'a> {
    title: &'a str,
    /// The parts of the rule that is off, each with whether it is struck out.
    rule: Vec<(&'a str, bool)>,
    bugs: String,
    description: &'a str,
    messages: &'a [String],
    is_untitled: bool,
    first: u32,
    poster: usize,
    /// The last frame that a what-if shares with the original.
    fork: Option<usize>,
    endings: &'a [ComparedEnding],
    fix: Option<&'a JudgedFix>,
    /// The link of a fix's run and the result of its search, which "Try it yourself" opens.
    attack: Option<(&'a str, String)>,
    /// The link of a what-if's run, which a click on its picture opens.
    link: Option<&'a str>,
    /// The address that opens the run on Bivalent's public site, if there is one.
    address: Option<String>,
    code: &'a [CodeLine],
    /// The pause before the figure restarts, in milliseconds; `None` if it does not loop.
    loop_pause: Option<u32>,
    /// Each caption's frame, text and pause in milliseconds. No pause means waiting for the reader.
    captions: Vec<(usize, &'a str, Option<u32>)>,
    /// Each caption's letter; `None` for a dot. Without this list, the captions have a, b, c.
    letters: &'a [Option<char>],
    moments: &'a [Moment],
    layouts: &'a [Layout],
}

/// The parts of a page that surround the player.
pub struct Page {
    pub title: String,
    /// Markup for the page's head, for the end of the player's header, and for after the player.
    pub meta: String,
    pub header: String,
    pub after: String,
    /// The whole style sheet.
    pub sheet: String,
    /// A script that runs after the player's.
    pub script: &'static str,
}

impl Page {
    /// Returns the page of an embedded figure, which has only the player.
    pub fn of_figure(film: &Film) -> Self {
        let dark = colours(ColourTheme::Dark).replace(":root", ":root.dark");
        Self {
            title: film.title.clone(),
            meta: "<meta name=\"robots\" content=\"noindex\">".to_owned(),
            header: String::new(),
            after: String::new(),
            sheet: format!("{}{dark}{SCENE_STYLES}{STYLES}", colours(ColourTheme::Light)),
            script: "",
        }
    }

    pub fn render(&self, film: &Film) -> String {
        let Self { meta, header, after, .. } = self;
        let sheet = without_comments(&self.sheet);
        let script = without_comments(&format!("{SCRIPT}{}", self.script));
        let [title, heading, bugs, description] =
            [&self.title, &film.title, &film.bugs.join(" · "), &film.description]
                .map(|it| escape(it));
        let (height, narrow_height) = heights(film);
        let data = json_script("figure", &player_data(film));
        let nonce = nonce(&[meta, &title, &heading, &bugs, header, &description, after, &data]);
        format!(
            "<!doctype html>\n<html lang=\"{}\">\n<head>\n<meta charset=\"utf-8\">\n\
             <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; \
             script-src 'nonce-{nonce}'; style-src 'nonce-{nonce}'; base-uri 'none'; form-action 'none'\">\n\
             <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
             {meta}\n<title>{title}</title>\n<style nonce=\"{nonce}\">{sheet}</style>\n</head>\n<body>\n\
             <main aria-label=\"{heading}\" data-height=\"{height}\" data-narrow-height=\"{narrow_height}\">\
             <header><h1>{heading}</h1><p>{bugs}</p>{header}</header>\
             <noscript>{description}</noscript></main>\n\
             {after}{data}<script nonce=\"{nonce}\">{script}</script>\n</body>\n</html>\n",
            film.language.tag(),
        )
    }
}

/// Removes the indentation and the lines with only a comment, which every reader would download.
/// The player's scripts and styles have no string of several lines.
fn without_comments(source: &str) -> String {
    let mut code = String::new();
    let mut is_in_comment = false;
    for line in source.lines().map(str::trim) {
        if is_in_comment || line == "/**" {
            is_in_comment = !line.ends_with("*/");
            continue;
        }

        let after_comment = line.strip_prefix("/*").and_then(|rest| rest.split_once("*/"));
        let line = after_comment.map_or(line, |(_, after)| after);
        if !line.is_empty() && !line.starts_with("//") {
            code.extend([line, "\n"]);
        }
    }
    code
}

/// Returns a script element that holds `data` as JSON.
pub fn json_script(id: &str, data: &impl Serialize) -> String {
    // A script element ends at the first `</`, even inside a JSON string.
    let json = serde_json::to_string(data).unwrap_or_default().replace('<', "\\u003c");
    format!("<script type=\"application/json\" id=\"{id}\">{json}</script>\n")
}

/// Returns the nonce by which the policy allows the page's script and style sheet. Unlike their
/// hashes, it stays valid when a site minifies or formats them.
///
/// It is a hash of the page's texts, so none of them can contain it, and the file is reproducible.
fn nonce(texts: &[&str]) -> String {
    let digest = texts.iter().fold(Sha256::new(), Sha256::chain_update).finalize();
    Base64UrlUnpadded::encode_string(&digest[..18])
}

fn player_data(film: &Film) -> PlayerData<'_> {
    use VerdictStatus::{Holds, Impossible, Pending, Unknown, Violated};
    let language = film.language;
    let what_ifs = film.what_ifs.iter().map(|(alternative, film)| track(film, Some(alternative)));
    PlayerData {
        labels: LABELS.map(|label| label.say(language)),
        verdicts: [Holds, Pending, Violated, Impossible, Unknown]
            .map(|status| (status, status.title().say(language), still::icon(status).1)),
        is_run: film.is_run,
        is_comparison: film.is_comparison,
        tracks: [track(film, None)].into_iter().chain(what_ifs).collect(),
    }
}

fn track<'a>(film: &'a Film, alternative: Option<&'a Alternative>) -> Track<'a> {
    let pause = |text| (film.pause != CaptionPause::Wait).then(|| film.pause.duration(text));
    let frame = |step: u32| (step.saturating_sub(film.first) as usize).min(film.frame_count() - 1);
    Track {
        title: &film.title,
        rule: film.rule_parts(),
        bugs: film.bugs.join(" · "),
        description: &film.summary,
        messages: &film.messages,
        is_untitled: film.is_untitled,
        first: film.first,
        poster: film.poster,
        fork: alternative.map(|it| frame(it.what_if.fork)),
        endings: alternative.map_or(&[], compared_endings),
        fix: alternative.and_then(|it| it.fix.as_ref()),
        attack: alternative.and_then(attack),
        link: alternative.map(|it| it.link.as_str()),
        address: public_address(HOMEPAGE, &film.link, film.language),
        code: &film.code,
        loop_pause: film.looping.then_some(LOOP_PAUSE_MS),
        captions: film.captions.iter().map(|(at, text)| (*at, &**text, pause(&**text))).collect(),
        letters: &film.letters,
        moments: &film.moments,
        layouts: &film.layouts,
    }
}

fn public_address(homepage: &str, link: &str, language: Language) -> Option<String> {
    if homepage.is_empty() || link.is_empty() {
        return None;
    }
    let query = if language == Language::Chinese { "?lang=zh-Hans" } else { "" };
    Some(format!("{}/{query}{}", homepage.trim_end_matches('/'), seal(link)))
}

fn attack(alternative: &Alternative) -> Option<(&str, String)> {
    let check = alternative.fix.as_ref().and(alternative.what_if.check())?;
    Some((&alternative.link, check.to_string()))
}

/// Returns the rows of a what-if's comparison. A judged fix has its result instead.
fn compared_endings(alternative: &Alternative) -> &[ComparedEnding] {
    if alternative.fix.is_some() { &[] } else { &alternative.endings }
}

/// Returns the height of the player in an article and on a phone.
pub fn heights(film: &Film) -> (u32, u32) {
    let height = |layout: usize| {
        let room = TextRoom::of_layout(layout);
        let fixes = room.fixes_height(film);
        let buttons =
            TextRoom::CONTROLS_HEIGHT + if fixes > 0 { 0 } else { room.buttons_height(film) };
        let needed = |film: &Film, endings: &[ComparedEnding]| {
            let picture = film.layouts.get(layout).map_or(0, |layout| layout.size.1);
            picture + room.texts_height(film, endings) + buttons
        };
        let what_ifs =
            film.what_ifs.iter().map(|(what_if, film)| needed(film, compared_endings(what_if)));
        // A taller what-if scrolls, so that the original is not lost in empty space.
        what_ifs.fold(0, u32::max).min(MAX_HEIGHT_FOR_WHAT_IFS).max(needed(film, &[])) + fixes
    };
    (height(0), height(1))
}

/// Estimates the heights of the player's texts at one width. The numbers follow `player.css`.
struct TextRoom {
    width: f64,
    is_narrow: bool,
}

impl TextRoom {
    const CONTROLS_HEIGHT: u32 = 56;
    const EMPTY_HEADER_HEIGHT: u32 = 20;
    const MAX_EVENT_LINES: u32 = 6;
    const TABS_HEIGHT: u32 = 32;

    fn of_layout(index: usize) -> Self {
        let is_narrow = index > 0;
        Self { width: f64::from(WIDTHS[index]) - if is_narrow { 28.0 } else { 48.0 }, is_narrow }
    }

    fn lines(&self, text: &str, indent: f64) -> u32 {
        wrap_text(text, 14.0, self.width - indent).len() as u32
    }

    /// Returns the height of a track's header and of its longest caption.
    fn texts_height(&self, film: &Film, endings: &[ComparedEnding]) -> u32 {
        let (head, indent, extra_line) = match self.is_narrow {
            true => (44 + 20 * self.lines(&film.title, 50.0), 0.0, 1),
            false => (52, 220.0, 0),
        };
        let head = if film.is_untitled { Self::EMPTY_HEADER_HEIGHT } else { head };
        let comparison = endings.iter().map(|ending| self.lines(&ending.text, indent) + extra_line);
        let captions = film.captions.iter().map(|(_, text)| self.lines(text, 30.0));
        let uncaptioned = film.moments.iter().take(film.stops().next().unwrap_or(usize::MAX));
        let events =
            uncaptioned.map(|moment| self.lines(&moment.text, 0.0).min(Self::MAX_EVENT_LINES));
        let caption_lines =
            captions.chain(events).chain([comparison.sum()]).fold(2 + extra_line, u32::max);
        let tabs = if film.code.is_empty() { 0 } else { Self::TABS_HEIGHT };
        let rule: String = film.rule_parts().into_iter().map(|(text, _)| text).collect();
        let faults = 18 * self.lines(&rule, 0.0) + 16 * self.lines(&film.bugs.join(" · "), 0.0);
        let caption = if film.is_comparison { 0 } else { 21 * caption_lines + 16 };
        head + tabs + faults + caption
    }

    /// Returns the height of the what-ifs' buttons.
    fn buttons_height(&self, film: &Film) -> u32 {
        let widths = film.what_ifs.iter().map(|(_, film)| max_text_width(&film.title, 13.0) + 56.0);
        match film.what_ifs.len() as u32 {
            0 => 0,
            count if self.is_narrow => 56 * count.div_ceil(2),
            _ => 48 * ((widths.sum::<f64>() + 100.0) / self.width).ceil() as u32,
        }
    }

    /// Returns the height of "Which fix works?" with its buttons and its longest result; 0 if no
    /// fix was judged.
    fn fixes_height(&self, film: &Film) -> u32 {
        let result = |fix: &JudgedFix| {
            let (answer, detail) = match &fix.tick {
                Some((claim, condition)) => (format!("{claim} {condition}"), fix.text.clone()),
                None => {
                    let detail = format!("{} {}", fix.difference, fix.bounds);
                    (format!("{} {}", fix.headline, fix.text), detail)
                }
            };
            20 * self.lines(&answer, 0.0) + 18 * (self.lines(detail.trim(), 0.0) + 1)
        };
        let results = film.what_ifs.iter().filter_map(|(what_if, _)| what_if.fix.as_ref());
        let has_others = film.what_ifs.iter().any(|(what_if, _)| what_if.fix.is_none());
        let rows =
            if self.is_narrow { film.what_ifs.len() as u32 } else { 1 + u32::from(has_others) };
        results.map(result).max().map_or(0, |result| 58 + 50 * rows + result)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn player_links_to_its_run_only_if_there_is_a_homepage() {
        let film = Film::record("#v1/commit?n=2&at=1", Language::English).expect("a figure");
        assert_eq!(public_address("", &film.link, Language::English), None);

        for homepage in ["https://a.example/b", "https://a.example/b/"] {
            let address = public_address(homepage, &film.link, Language::Chinese).expect("a link");
            assert!(address.starts_with("https://a.example/b/?lang=zh-Hans#v1/commit?begin&n=2"));
        }
    }
}
