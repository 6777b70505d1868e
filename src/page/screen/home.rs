//! The home page: four challenges that lead to Paxos, above the tiles of the main algorithms.

use super::card::{Card, picture, properties};
use super::challenge::{ChallengeBar, introduction, step_buttons};
use super::play::title;
use super::sentence::sentence;
use super::track::play_button;
use crate::components::icons::STAR;
use crate::components::{StateProps, attribute_at};
use crate::context::use_page_context;
use crate::figure::playback::use_figure_playback;
use crate::gallery::stars::ladder_progress;
use crate::glossary;
use crate::platform::press::intercept_click;
use crate::platform::{browser, focus, press};
use crate::run::stage::render_network_view;
use crate::session::SessionHandle;
use crate::session::course::{Course, continue_course};
use crate::state::narration::{Buttons, Place};
use crate::state::{ChallengeState, Dialog, LayoutAction};
use bivalent_draw::escape_markup;
use bivalent_draw::{Look, Surface};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::navigation::catalog::Catalog;
use bivalent_wire::words::Language;
use bivalent_wire::{Ladder, say};
use yew::prelude::*;

#[component]
pub fn HomePage(StateProps { state }: &StateProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let progress = page.catalog.iter().flat_map(|catalog| {
        let ladders = catalog.ladders.iter();
        ladders.filter_map(|it| TileProgress::of(catalog, it, &state.challenge, language))
    });
    let course = page.catalog.as_ref().and_then(|it| Course::load(it).continue_label(language));
    let tiles = use_memo((progress.collect::<Vec<_>>(), course), |(progress, course)| {
        let html =
            progress.iter().fold(tiles_html(), |html, tile| tile.add_to(&html).unwrap_or(html));
        let html =
            course.as_ref().and_then(|label| with_course_label(&html, label)).unwrap_or(html);
        Html::from_html_unchecked(html.into())
    });
    use_effect_with((), |()| focus::continue_at_title);
    use_figure_playback(&page.session, state, introduction(state));
    let Some(view) = state.run_view() else { return html! { <main class="home" /> } };

    let challenge = state.open_challenge();
    let lead = challenge.map_or("", |challenge| &challenge.lead);
    let card = Card {
        class: classes!("puzzle"),
        tools: play_button(&page.session, language),
        properties: properties(state, view, &Figure::default()),
        pictures: picture(render_network_view(state, view, Look::new(Surface::Card, &[])), false),
        sentence: match challenge {
            Some(_) => html! { <ChallengeBar state={state.clone()} /> },
            // A script has changed a setting.
            None => {
                sentence(&page.session, view, Place { buttons: Buttons::OfRun, ..Place::default() })
            }
        },
        // The demonstration loops, and would keep interrupting the rest of the page.
        is_silent: introduction(state).is_some(),
        ..Card::default()
    };
    let session = page.session.clone();
    html! {
        <main class="home">
            <div class="screen with-prose hero">
                <div class="screen-prose">
                    { step_buttons(page, state) }
                    { title(page, state, view) }
                    <p class="lead">{ glossary::text(page, lead) }</p>
                </div>
                { card.render() }
            </div>
            <div class="algorithm-tiles" onclick={move |event| open_tile(&session, &event)}>{ (*tiles).clone() }</div>
        </main>
    }
}

/// Returns the tiles of the first paint, where they already work as plain links.
fn tiles_html() -> String {
    let html = browser::placeholder_html();
    let start = html.split_once("<!-- tiles -->").map_or("", |(_, rest)| rest);
    start.split_once("<!-- /tiles -->").map_or("", |(tiles, _)| tiles).to_owned()
}

/// Returns `tiles` with another label on the link to the course.
fn with_course_label(tiles: &str, label: &str) -> Option<String> {
    let link = tiles.find("data-course")?;
    let start = link + tiles[link..].find('>')? + 1;
    let end = link + tiles[link..].find("</a>")?;
    Some([&tiles[..start], &escape_markup(label), &tiles[end..]].concat())
}

/// The additions to the tile of an algorithm that the visitor has begun, as HTML.
#[derive(PartialEq)]
struct TileProgress {
    algorithm: String,
    stars: String,
    /// The challenge that the tile opens, which replaces its description.
    next: Option<String>,
}

impl TileProgress {
    fn of(
        catalog: &Catalog,
        ladder: &Ladder,
        progress: &ChallengeState,
        language: Language,
    ) -> Option<Self> {
        let solved: Vec<bool> = ladder.steps.iter().map(|it| progress.is_solved(it)).collect();
        let (count, total) = (solved.iter().filter(|it| **it).count(), solved.len());
        if count == 0 {
            return None;
        }

        let star = |is_solved: &bool| {
            let class = if *is_solved { "star" } else { "star is-open" };
            format!(r#"<svg class="{class}" viewBox="0 0 20 20"><path d="{STAR}"/></svg>"#)
        };
        let stars: String = solved.iter().map(star).collect();
        let class = if count == total { "tile-stars is-complete" } else { "tile-stars" };
        let label = ladder_progress(ladder, progress, language);

        let opened = progress.ladder_of_tile(catalog, &ladder.name);
        let next = opened.and_then(|ladder| progress.unsolved(ladder, 0)).map(|index| {
            let title = escape_markup(&ladder.steps[index].title);
            say!(language, "Next: {title}", "下一个：{title}")
        });
        Some(Self {
            algorithm: ladder.name.clone(),
            stars: format!(r#"<i class="{class}" role="img" aria-label="{label}">{stars}</i>"#),
            next,
        })
    }

    /// Returns `tiles` with the additions, unless the algorithm has no tile.
    fn add_to(&self, tiles: &str) -> Option<String> {
        let tile = tiles.find(&format!(r#"data-algorithm="{}""#, self.algorithm))?;
        let after = |text: &str| Some(tile + tiles[tile..].find(text)?);
        let (start, end, close) =
            (after("<small>")? + "<small>".len(), after("</small>")?, after("</a>")?);

        let description = self.next.as_deref().unwrap_or(&tiles[start..end]);
        let (before, within, after) = (&tiles[..start], &tiles[end..close], &tiles[close..]);
        Some([before, description, within, &self.stars, after].concat())
    }
}

/// Follows a click on an algorithm's tile, or on the link to the course.
fn open_tile(session: &SessionHandle, event: &MouseEvent) {
    if press::is_target_within(event, "[data-course]") {
        if intercept_click(event) {
            continue_course(session);
        }
        return;
    }

    let Some(name) = attribute_at(event, "data-algorithm") else { return };
    if name.is_empty() {
        session.dispatch(LayoutAction::OpenDialog(Dialog::Gallery));
    } else if intercept_click(event) {
        session.go_to_algorithm(&name);
    }
}
