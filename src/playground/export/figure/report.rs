//! Exports a run as a web page: the figure player, followed by the verdicts, the diagram and the
//! events. Those three also show without JavaScript.

use super::super::{milliseconds, session_svg, titled_view};
use super::page::{self, Page};
use super::style::{SCENE_STYLES, colours};
use super::{Moment, record};
use crate::Session;
use crate::what_if::failure;
use bivalent_draw::escape_markup as escape;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{FigureOptions, PropertyStatus, VerdictStatus, phrase, say, title_with_bugs};
use serde::Serialize;

/// The maximum number of steps in the page. The latest ones are kept.
const MAX_STEPS: u32 = 3000;

const SCRIPT: &str = concat!(include_str!("report.js"), "extendPlayer(player);\n");
const STYLES: &str = include_str!("report.css");

const LABELS: [Phrase; 4] = [
    phrase!("Back", "后退一步"),
    phrase!("Step", "前进一步"),
    phrase!("Speed", "速度"),
    phrase!("Step {step} of {last}, {time} ms", "第 {step} 步，共 {last} 步，{time} 毫秒"),
];

/// A new verdict: the property's index, the status, its title and the reason.
type VerdictChange = (usize, VerdictStatus, String, String);

/// The data that `report.js` reads.
#[derive(Serialize)]
struct ReportData {
    labels: [&'static str; 4],
    /// The verdicts that change in each frame.
    changes: Vec<Vec<VerdictChange>>,
}

/// Returns a self-contained web page that plays the run up to its current step.
pub fn render_report(session: &mut Session, figure: FigureOptions, language: Language) -> String {
    let mut view = titled_view(session, language);
    failure::mark_missed_goals(session, &mut view, language);
    let picture = session_svg(session, FigureOptions { small: false, ..figure }, language);
    let first = (view.step + 1).saturating_sub(MAX_STEPS);
    let (mut changes, mut known) = (Vec::new(), Vec::new());
    let film = record::record_stage(session, first, language, &mut |verdicts| {
        changes.push(changed_verdicts(verdicts, &mut known, language));
    });
    let data = ReportData { labels: LABELS.map(|label| label.say(language)), changes };
    let data = page::json_script("report", &data);
    let (about, link) = (escape(&view.about), escape(&view.link));
    let [properties, diagram, events] = [
        phrase!("Properties", "性质"),
        phrase!("Space-time diagram", "时空图"),
        phrase!("Events", "事件"),
    ]
    .map(|title| title.say(language));
    let verdicts: String =
        view.properties.iter().map(|property| verdict_html(property, language)).collect();
    let list: String = film.moments.iter().zip(first..).map(event_html).collect();
    let made = say!(
        language,
        "A Bivalent run; its link in the playground is <code>{link}</code>",
        "这是 Bivalent 中的一次运行，链接为 <code>{link}</code>",
    );
    let page = Page {
        title: title_with_bugs(&view.title, &view.broken_rules),
        meta: format!("<meta name=\"description\" content=\"{about}\">"),
        sheet: format!("{}{SCENE_STYLES}{}{STYLES}", colours(figure.shade), page::STYLES),
        header: format!("<p class=\"about\">{about}</p>"),
        after: format!(
            "<section id=\"lanes\" aria-label=\"{properties}\"><h2>{properties}</h2><ul>{verdicts}</ul></section>\n\
             <section id=\"events\" aria-label=\"{events}\"><h2>{events}</h2><ol class=\"scroll\" tabindex=\"0\" \
             aria-label=\"{events}\">\n{list}</ol></section>\n\
             <section id=\"diagram\" aria-label=\"{diagram}\"><h2>{diagram}</h2><div class=\"scroll\" tabindex=\"0\" \
             role=\"group\" aria-label=\"{diagram}\">\n{picture}</div></section>\n\
             <footer><p>{made}</p></footer>\n{data}"
        ),
        script: SCRIPT,
    };
    page.render(&film)
}

fn verdict_html(property: &PropertyStatus, language: Language) -> String {
    let name = property.shown_verdict();
    let title = escape(&property.title);
    let verdict = escape(&property.shown_verdict_title(language));
    let why = escape(&property.why);
    format!(
        "<li data-verdict=\"{name}\"><b>{title}</b> <span class=\"verdict\">{verdict}</span> \
         <span class=\"why\">{why}</span></li>"
    )
}

fn event_html((moment, step): (&Moment, u32)) -> String {
    let time = milliseconds(moment.time);
    let text = escape(&moment.text);
    format!(
        "<li data-step=\"{step}\" value=\"{step}\"><span class=\"time\">{step} · {time} ms</span> {text}</li>\n"
    )
}

/// Returns the verdicts whose status or reason differs from `known`, and updates `known`.
fn changed_verdicts(
    verdicts: &[PropertyStatus],
    known: &mut Vec<(VerdictStatus, String)>,
    language: Language,
) -> Vec<VerdictChange> {
    let now = verdicts.iter().map(|property| (property.verdict, property.why.clone())).collect();
    let before = std::mem::replace(known, now);
    let changed =
        verdicts.iter().enumerate().filter(|(nth, _)| before.get(*nth) != known.get(*nth));
    let change = |(nth, it): (usize, &PropertyStatus)| {
        (nth, it.shown_verdict(), it.shown_verdict_title(language), it.why.clone())
    };
    changed.map(change).collect()
}
