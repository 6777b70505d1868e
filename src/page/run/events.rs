//! The event list. It is virtualized: only rows near the viewport are in the DOM.

use crate::components::{Mark, icons};
use crate::context::{Page, use_page};
use crate::platform::browser;
use crate::platform::viewport::use_laid;
use crate::session::Handle;
use crate::state::event_log::{Consumer, MOST_WANTED, cone};
use crate::state::{Lit, SelectionAction, Shared};
use crate::texts;
use bivalent_draw::Story;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{EventKind, EventView, View};
use bivalent_wire::{phrase, say};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The height of a row in pixels: two lines of text, or more on touch screens.
const ROW: f64 = 40.0;
const ROW_FOR_FINGERS: f64 = 48.0;

/// The number of extra rows rendered on each side of the viewport.
const SPARE: u32 = 8;
/// The rendered range moves in multiples of this many rows, so that not every scrolled pixel causes
/// a render.
const COARSE: u32 = 4;

/// The number of rows that Page Up and Page Down move.
const PAGE: i64 = 10;

const WHAT: Phrase = phrase!("What happened", "发生了什么");
const WHERE: Phrase = phrase!("Process", "进程");
const SEARCH: Phrase = phrase!("Search the events", "搜索事件");
const EVERYTHING: Phrase = phrase!("all events", "所有事件");
const EVERYWHERE: Phrase = phrase!("all processes", "所有进程");
const NONE_FITS: Phrase = phrase!("No matching events.", "没有匹配的事件。");
const NOT_KNOWN_YET: Phrase = phrase!("Loading this event", "正在读取此事件");
const HAS_NOTE: Phrase = phrase!("has a note", "有备注");
const PROVES: Phrase = phrase!("part of the evidence", "证据之一");

/// The event categories of the filter, in addition to message kinds.
const KINDS: [(&str, Phrase); 7] = [
    ("deliver", phrase!("arrivals", "到达")),
    ("lost", phrase!("losses", "丢失")),
    ("timer", phrase!("timers", "定时器")),
    ("act", phrase!("interventions", "干预")),
    ("decided", phrase!("decisions", "决定")),
    ("ignored", phrase!("ignored messages", "被忽略的消息")),
    ("sends", phrase!("events that send", "发出消息的事件")),
];

/// The filter of the event list.
#[derive(Clone, Debug, Default, PartialEq)]
struct Filter {
    /// A name from [`KINDS`], or `kind.` followed by a message kind. Empty matches all events.
    what: String,
    process: Option<u32>,
    /// A substring of the event's text, matched case-insensitively.
    text: String,
}

impl Filter {
    fn is_open(&self) -> bool {
        *self == Self::default()
    }

    fn fits(&self, event: &EventView) -> bool {
        let here = self.process.is_none_or(|process| event.process == Some(process));
        here && self.fits_what(event) && (self.text.is_empty() || contains(&event.text, &self.text))
    }

    fn fits_what(&self, event: &EventView) -> bool {
        if let Some(kind) = self.what.strip_prefix("kind.") {
            let mut passages = event.received.iter().chain(&event.sends);
            return passages.any(|passage| passage.kind == kind);
        }
        match self.what.as_str() {
            "" => true,
            "act" => matches!(event.kind, EventKind::Act | EventKind::Refused),
            "lost" => {
                event.kind == EventKind::Lost || event.sends.iter().any(|sent| sent.lost.is_some())
            }
            "decided" => event.decided.is_some(),
            "ignored" => event.ignored.is_some(),
            "sends" => !event.sends.is_empty(),
            kind => event.kind.name() == kind,
        }
    }
}

fn contains(text: &str, part: &str) -> bool {
    text.to_lowercase().contains(&part.to_lowercase())
}

#[derive(PartialEq, Properties)]
pub struct EventListProps {
    pub view: Shared<View>,
    pub log: Shared<Story>,
    /// The step that is hovered or focused.
    pub pointed: Option<u32>,
    /// The property whose witness is highlighted.
    pub lit: Option<Lit>,
}

/// The listed steps, in ascending order.
enum Rows {
    /// Every step up to this one.
    All(u32),
    Some(Vec<u32>),
}

impl Rows {
    fn count(&self) -> u32 {
        match self {
            Self::All(last) => last + 1,
            Self::Some(steps) => steps.len() as u32,
        }
    }

    fn step(&self, row: u32) -> Option<u32> {
        match self {
            Self::All(last) => (row <= *last).then_some(row),
            Self::Some(steps) => steps.get(row as usize).copied(),
        }
    }

    /// Returns the row of `step`, or of the next listed step.
    fn row(&self, step: u32) -> u32 {
        match self {
            Self::All(last) => step.min(*last),
            Self::Some(steps) => steps.partition_point(|listed| *listed < step) as u32,
        }
    }
}

/// The visible part of a list with rows of equal height.
#[derive(Clone, Copy, Default)]
struct Window {
    /// The scroll offset, in pixels.
    top: f64,
    /// The visible height, in pixels.
    room: f64,
    /// The height of a row, in pixels.
    row: f64,
}

impl Window {
    fn of(list: &HtmlElement, row: f64) -> Self {
        Self { top: f64::from(list.scroll_top()), room: f64::from(list.client_height()), row }
    }

    /// Returns the viewport scrolled so that `row` is visible. The row is centred, or at the bottom
    /// if it is the last of the `count` rows.
    fn showing(self, row: u32, count: u32) -> Self {
        let at = f64::from(row) * self.row;
        let is_shown = at >= self.top + self.row && at + 2.0 * self.row <= self.top + self.room;
        if is_shown {
            return self;
        }
        let is_last = row + 1 >= count;
        let top =
            if is_last { at + self.row - self.room } else { at - (self.room - self.row) / 2.0 };
        Self { top: top.max(0.0).floor(), ..self }
    }

    /// Returns the first and the last row to render.
    fn rows(self, count: u32) -> (u32, u32) {
        let first = (self.top / self.row) as u32 / COARSE * COARSE;
        let shown = (self.room / self.row).ceil() as u32 + COARSE;
        let last = (first + shown + SPARE).min(count.saturating_sub(1));
        (first.saturating_sub(SPARE), last)
    }
}

/// A filterable list of the run's events. Clicking an event seeks to its step.
#[component]
pub fn EventList(props: &EventListProps) -> Html {
    let page = &use_page();
    let (list, space, rows_node) = (use_node_ref(), use_node_ref(), use_node_ref());
    let filter = use_state_eq(Filter::default);
    let height = use_memo((), |()| {
        let least = if browser::coarse() { ROW_FOR_FINGERS } else { ROW };
        least * browser::letters().max(1.0)
    });
    let (height, view) = (*height, &props.view);

    let listed = (props.log.clone(), view.steps, (*filter).clone());
    let rows = use_memo(listed, |(log, steps, filter)| {
        if filter.is_open() {
            return Rows::All(*steps);
        }
        let fitting = log.range(..=*steps).filter(|(_, event)| filter.fits(event));
        Rows::Some(fitting.map(|(step, _)| step).collect())
    });
    let (present, count) = (rows.row(view.step), rows.count());
    let window = use_mut_ref(|| Window { row: height, ..Window::default() });
    // Predict the scroll position that the list will have after layout.
    use_memo((present, count), |(present, count)| {
        let mut window = window.borrow_mut();
        *window = window.showing(*present, *count);
    });
    let (first, last) = window.borrow().rows(count);
    // With a filter, any event may be listed.
    let wanted = match *rows {
        Rows::All(_) => (first, last),
        Rows::Some(_) => (view.steps.saturating_sub(MOST_WANTED), view.steps),
    };
    let session = page.session.clone();
    use_effect_with(wanted, move |wanted| {
        session.want(Consumer::List, vec![*wanted]);
    });

    use_effect_with(
        (space.clone(), rows_node.clone(), count, first),
        move |(space, node, count, first)| {
            let pixels = |rows: u32| format!("{}px", f64::from(rows) * height);
            if let (Some(space), Some(node)) =
                (space.cast::<HtmlElement>(), node.cast::<HtmlElement>())
            {
                browser::style(&space, "height", &pixels(*count));
                browser::style(&node, "transform", &format!("translateY({})", pixels(*first)));
            }
        },
    );
    let look = {
        let wake = use_force_update();
        move |list: &HtmlElement| {
            let seen = Window::of(list, height);
            *window.borrow_mut() = seen;
            if seen.rows(count) != (first, last) {
                wake.force_update();
            }
        }
    };
    // A key press may arrive before the list has scrolled to the current step. The latest request
    // wins.
    let reveal = {
        let (list, look, laid) = (list.clone(), look.clone(), use_laid());
        move |row: u32| {
            let Some(list) = list.cast::<HtmlElement>() else { return };
            let (shown, look) = (list.clone(), look.clone());
            laid.then(&list, move || {
                show_row(&shown, row, count, height);
                look(&shown);
            });
        }
    };
    let revealing = reveal.clone();
    use_effect_with((present, count), move |(present, _)| revealing(*present));

    let tinted = (props.log.clone(), props.pointed);
    let tints = use_memo(tinted, |(log, pointed)| pointed.map(|pointed| cone(log, pointed)));
    let scene = Scene { page, props, rows: &rows, tints: &tints };
    let onscroll = Callback::from(move |event: Event| {
        if let Some(list) = event.target_dyn_into::<HtmlElement>() {
            look(&list);
        }
    });
    let active = props.pointed.or(Some(view.step)).map(|step| rows.row(step));
    // The next key press may arrive before the list re-renders.
    let roving = use_mut_ref(|| 0);
    *roving.borrow_mut() = active.unwrap_or(0);
    let in_document = active.filter(|row| (first..=last).contains(row) && *row < count);
    let described = in_document.and_then(|row| rows.step(row)).map(|step| format!("event-{step}"));
    let found = if filter.is_open() { None } else { Some(count) };
    html! {
        <section class="panel events" aria-label={texts::EVENTS.say(page.language)}>
            { filters(page, props, &filter) }
            <p class="hidden" role="status">
                { found.map(|count| told_found(page.language, count)) }
            </p>
            if count == 0 { <p class="quiet none-fits">{ NONE_FITS.say(page.language) }</p> }
            <div ref={&list} class="event-list" role="listbox" tabindex="0" {onscroll}
                aria-label={texts::EVENTS.say(page.language)} aria-activedescendant={described}
                onkeydown={scene.keys(roving, reveal)}
                onclick={visiting(&page.session)} onpointerover={pointing(&page.session)}
                onpointerleave={leaving(&page.session)} onfocusout={unfocusing(&page.session)}>
                <div ref={space} class="event-space" role="presentation">
                    <div ref={rows_node} class="event-rows" role="presentation">
                        { for (first..=last).filter_map(|row| scene.row(row)) }
                    </div>
                </div>
            </div>
        </section>
    }
}

fn told_found(language: Language, count: u32) -> String {
    match count {
        1 => say!(language, "1 matching event", "1 个匹配的事件"),
        _ => say!(language, "{count} matching events", "{count} 个匹配的事件"),
    }
}

/// Scrolls the list, but not its ancestors, so that `row` is visible.
fn show_row(list: &HtmlElement, row: u32, count: u32, height: f64) {
    let window = Window::of(list, height);
    let to = window.showing(row, count).top;
    if to != window.top {
        list.set_scroll_top(to as i32);
    }
}

type Tints = Option<(BTreeSet<u32>, BTreeSet<u32>)>;

struct Scene<'a> {
    page: &'a Page,
    props: &'a EventListProps,
    rows: &'a Rc<Rows>,
    tints: &'a Tints,
}

impl Scene<'_> {
    fn row(&self, row: u32) -> Option<Html> {
        let (props, step) = (self.props, self.rows.step(row)?);
        let event = self.props.log.get(&step);
        let is_current = step == props.view.step;
        let is_lit = props.lit.as_ref().is_some_and(|lit| lit.witness.contains(&step));
        let has_note = props.view.notes.iter().any(|note| note.step == step);
        let class = classes!(
            "event",
            self.tint(step),
            (step > props.view.step).then_some("later"),
            (props.pointed == Some(step)).then_some("pointed"),
            is_current.then_some("current"),
            is_lit.then_some("witness"),
        );
        Some(html! {
            <div id={format!("event-{step}")} {class} role="option"
                data-step={step.to_string()} aria-selected={is_current.to_string()}
                aria-setsize={self.rows.count().to_string()} aria-posinset={(row + 1).to_string()}>
                <span class="event-step">{ step }</span>
                <span class="event-text">
                    if has_note {
                        <span class="event-note" title={HAS_NOTE.say(self.page.language)}>
                            { icons::note() }
                            <span class="hidden">{ HAS_NOTE.say(self.page.language) }</span>
                        </span>
                    }
                    if is_lit { <span class="hidden">{ PROVES.say(self.page.language) }</span> }
                    if let Some(event) = event {
                        { &event.text }
                        if let Some(value) = event.decided { <Mark {value} double={true} /> }
                    } else {
                        <span class="quiet">{ NOT_KNOWN_YET.say(self.page.language) }</span>
                    }
                </span>
            </div>
        })
    }

    fn tint(&self, step: u32) -> Option<&'static str> {
        let (past, future) = self.tints.as_ref()?;
        if past.contains(&step) { Some("past") } else { future.contains(&step).then_some("future") }
    }

    /// The list's key handler: the arrow keys highlight an event, and Enter seeks to it.
    fn keys(
        &self,
        roving: Rc<RefCell<u32>>,
        reveal: impl Fn(u32) + 'static,
    ) -> Callback<KeyboardEvent> {
        let (session, rows) = (self.page.session.clone(), self.rows.clone());
        Callback::from(move |event: KeyboardEvent| {
            let count = i64::from(rows.count());
            let at = i64::from(*roving.borrow());
            let to = match event.key().as_str() {
                "ArrowDown" => at + 1,
                "ArrowUp" => at - 1,
                "PageDown" => at + PAGE,
                "PageUp" => at - PAGE,
                "Home" => 0,
                "End" => count - 1,
                "Enter" => at,
                _ => return,
            };
            event.prevent_default();
            let row = to.clamp(0, (count - 1).max(0)) as u32;
            let Some(step) = rows.step(row) else { return };
            if event.key() == "Enter" {
                return session.visit(step);
            }
            *roving.borrow_mut() = row;
            session.dispatch(SelectionAction::Point(Some(step)));
            reveal(row);
        })
    }
}

/// The filter controls.
fn filters(page: &Page, props: &EventListProps, filter: &UseStateHandle<Filter>) -> Html {
    let language = page.language;
    let change = |change: fn(&mut Filter, String)| {
        let filter = filter.clone();
        Callback::from(move |event: Event| {
            if let Some(select) = event.target_dyn_into::<HtmlSelectElement>() {
                let mut changed = (*filter).clone();
                change(&mut changed, select.value());
                filter.set(changed);
            }
        })
    };
    let oninput = {
        let filter = filter.clone();
        Callback::from(move |event: InputEvent| {
            if let Some(field) = event.target_dyn_into::<HtmlInputElement>() {
                filter.set(Filter { text: field.value(), ..(*filter).clone() });
            }
        })
    };
    let option = |value: String, word: &str, chosen: bool| {
        html! { <option {value} selected={chosen}>{ word.to_owned() }</option> }
    };
    let kind = |(name, title): &(String, String)| {
        let value = format!("kind.{name}");
        let chosen = filter.what == value;
        option(value, title, chosen)
    };
    let process = |process: &bivalent_wire::ProcessView| {
        option(process.id.to_string(), &process.name, filter.process == Some(process.id))
    };
    html! {
        <div class="event-filters">
            <select aria-label={WHAT.say(language)} onchange={change(|filter, what| filter.what = what)}>
                { option(String::new(), EVERYTHING.say(language), filter.what.is_empty()) }
                { for KINDS.iter().map(|(name, word)| {
                    option((*name).to_owned(), word.say(language), filter.what == *name)
                }) }
                <optgroup label={texts::MESSAGES.say(language)}>
                    { for props.view.kinds.iter().map(kind) }
                </optgroup>
            </select>
            <select aria-label={WHERE.say(language)}
                onchange={change(|filter, process| filter.process = process.parse().ok())}>
                { option(String::new(), EVERYWHERE.say(language), filter.process.is_none()) }
                { for props.view.processes.iter().map(process) }
            </select>
            <input class="event-search" type="search" aria-label={SEARCH.say(language)}
                placeholder={SEARCH.say(language)} value={filter.text.clone()} {oninput} />
        </div>
    }
}

/// Returns the `data-step` of a DOM event's target or its nearest ancestor.
pub fn step_of(event: &Event) -> Option<u32> {
    let element = event.target()?.dyn_into::<Element>().ok()?;
    element.closest("[data-step]").ok()??.get_attribute("data-step")?.parse().ok()
}

fn visiting(session: &Handle) -> Callback<MouseEvent> {
    let session = session.clone();
    Callback::from(move |event: MouseEvent| {
        if let Some(step) = step_of(&event) {
            session.visit(step);
        }
    })
}

fn pointing(session: &Handle) -> Callback<PointerEvent> {
    let session = session.clone();
    Callback::from(move |event: PointerEvent| {
        // Touch has no hover: a tap seeks directly.
        if event.pointer_type() == "mouse" {
            session.dispatch(SelectionAction::Point(step_of(&event)));
        }
    })
}

fn leaving(session: &Handle) -> Callback<PointerEvent> {
    let session = session.clone();
    Callback::from(move |_| session.dispatch(SelectionAction::Point(None)))
}

fn unfocusing(session: &Handle) -> Callback<FocusEvent> {
    let session = session.clone();
    Callback::from(move |_| session.dispatch(SelectionAction::Point(None)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_goes_along_with_the_run_and_stays_where_it_shows_the_row() {
        let window = Window { top: 100.0, room: 200.0, row: 40.0 };
        assert_eq!(window.showing(5, 50).top, 100.0, "in view");
        assert_eq!(window.showing(49, 50).top, 1800.0, "the very end");
        assert_eq!(window.showing(20, 50).top, 720.0, "in the middle");
        assert_eq!(window.showing(0, 50).top, 0.0, "the start");
        assert_eq!(window.showing(49, 50).rows(50), (36, 49));
        assert_eq!(window.rows(50), (0, 17));
    }

    #[test]
    fn a_filter_goes_by_kind_place_and_text() {
        let event = EventView {
            kind: EventKind::Deliver,
            process: Some(2),
            text: "p2 receives Prepare".to_owned(),
            ..EventView::default()
        };
        let filter = |what: &str, process, text: &str| Filter {
            what: what.to_owned(),
            process,
            text: text.to_owned(),
        };
        assert!(filter("", None, "").fits(&event));
        assert!(filter("deliver", Some(2), "prEPAre").fits(&event));
        assert!(!filter("deliver", Some(1), "").fits(&event));
        assert!(!filter("timer", None, "").fits(&event));
        assert!(!filter("", None, "accept").fits(&event));
    }

    #[test]
    fn a_row_is_found_by_its_step_with_and_without_a_filter() {
        let all = Rows::All(9);
        assert_eq!((all.count(), all.row(4), all.step(4)), (10, 4, Some(4)));
        let some = Rows::Some(vec![2, 5, 8]);
        assert_eq!((some.count(), some.row(5), some.row(6)), (3, 1, 2));
        assert_eq!((some.step(1), some.step(3)), (Some(5), None));
    }
}
