//! Writes the light player: a self-contained web page that plays a recorded figure.
//!
//! Its content security policy allows only its own script and style sheet, and no request.

use super::super::player::{FILM_SCRIPT, SCENE_STYLES, colours, csp_hash, escape, language_tag};
use super::{Film, Layout, Moment, still};
use bivalent_wire::figure::{CaptionPause, LOOP_PAUSE_MS};
use bivalent_wire::words::Phrase;
use bivalent_wire::{ColourTheme, VerdictStatus, phrase};
use serde::Serialize;

const SCRIPT: &str = include_str!("player.js");
const STYLES: &str = include_str!("player.css");

const LABELS: [Phrase; 7] = [
    phrase!("Play", "播放"),
    phrase!("Pause", "暂停"),
    phrase!("Timeline", "时间轴"),
    phrase!("Step {step} of {last}", "第 {step} 步，共 {last} 步"),
    phrase!("Try it yourself", "动手试试"),
    phrase!("Loading…", "正在加载…"),
    phrase!("Could not load. Try again", "加载失败，重试"),
];

/// The data that `player.js` reads.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct PlayerData<'a> {
    labels: [&'static str; 7],
    /// Each verdict with its title and icon.
    verdicts: [(VerdictStatus, &'static str, &'static str); 5],
    description: &'a str,
    first: u32,
    poster: usize,
    is_run: bool,
    /// The pause before the figure restarts, in milliseconds; `None` if it does not loop.
    loop_pause: Option<u32>,
    /// Each caption's frame, text and pause in milliseconds. No pause means waiting for the reader.
    captions: Vec<(usize, &'a str, Option<u32>)>,
    moments: &'a [Moment],
    layouts: &'a [Layout],
}

pub fn render(film: &Film) -> String {
    use VerdictStatus::{Holds, Impossible, Pending, Unknown, Violated};
    let language = film.language;
    let pause = |text| (film.pause != CaptionPause::Wait).then(|| film.pause.duration(text));
    let data = PlayerData {
        labels: LABELS.map(|label| label.say(language)),
        verdicts: [Holds, Pending, Violated, Impossible, Unknown]
            .map(|status| (status, status.title().say(language), still::icon(status).1)),
        description: &film.description,
        first: film.first,
        poster: film.poster,
        is_run: film.is_run,
        loop_pause: film.looping.then_some(LOOP_PAUSE_MS),
        captions: film.captions.iter().map(|(at, text)| (*at, &**text, pause(&**text))).collect(),
        moments: &film.moments,
        layouts: &film.layouts,
    };
    // A script element ends at the first `</`, even inside a JSON string.
    let json = serde_json::to_string(&data).unwrap_or_default().replace('<', "\\u003c");
    let dark = colours(ColourTheme::Dark).replace(":root", ":root.dark");
    let sheet = format!("{}{dark}{SCENE_STYLES}{STYLES}", colours(ColourTheme::Light));
    let script = format!("{FILM_SCRIPT}{SCRIPT}");
    let (script_hash, sheet_hash) = (csp_hash(&script), csp_hash(&sheet));
    let title = escape(&film.title);
    let bugs = escape(&film.bugs.join(" · "));
    let description = escape(&film.description);
    format!(
        "<!doctype html>\n<html lang=\"{}\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; \
         script-src '{script_hash}'; style-src '{sheet_hash}'; base-uri 'none'; form-action 'none'\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta name=\"robots\" content=\"noindex\">\n<title>{title}</title>\n<style>{sheet}</style>\n\
         </head>\n<body>\n<main aria-label=\"{title}\"><header><h1>{title}</h1><p>{bugs}</p></header>\
         <noscript>{description}</noscript></main>\n\
         <script type=\"application/json\" id=\"figure\">{json}</script>\n<script>{script}</script>\n\
         </body>\n</html>\n",
        language_tag(language),
    )
}
