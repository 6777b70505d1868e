//! The event list. It is virtualized: only rows near the viewport are in the DOM.

use crate::components::{
    Controller, ValueBadge, hidden_span, icons, number_at, on_text, quiet_span, select_option,
};
use crate::context::{PageContext, use_page_context};
use crate::platform::viewport::use_after_layout;
use crate::platform::{browser, media};
use crate::session::SessionHandle;
use crate::state::event_log::{EventConsumer, MAX_REQUESTED_STEPS};
use crate::state::{IdentityRc, PropertyHighlight, SelectionAction};
use crate::texts;
use bivalent_draw::{CausalCone, CausalRelation, EventCache};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{EventKind, EventView, RunView};
use bivalent_wire::{phrase, say};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The height of a row in pixels: two lines of text, or more on touch screens.
const ROW_HEIGHT: f64 = 40.0;
const TOUCH_ROW_HEIGHT: f64 = 48.0;

/// The number of extra rows rendered on each side of the viewport.
const OVERSCAN_ROWS: u32 = 8;
/// The rendered range moves in multiples of this many rows, so that not every scrolled pixel causes
/// a render.
const SCROLL_STEP_ROWS: u32 = 4;

/// The number of rows that Page Up and Page Down move.
const PAGE_ROWS: i64 = 10;

const KIND_FILTER: Phrase = phrase!("What happened", "发生了什么");
const PROCESS_FILTER: Phrase = phrase!("Process", "进程");
const SEARCH: Phrase = phrase!("Search the events", "搜索事件");
const ALL_EVENTS: Phrase = phrase!("all events", "所有事件");
const ALL_PROCESSES: Phrase = phrase!("all processes", "所有进程");
const NO_MATCHES: Phrase = phrase!("No matching events.", "没有匹配的事件。");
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
struct EventFilter {
    /// A name from [`KINDS`], or `kind.` followed by a message kind. Empty matches all events.
    category: String,
    process: Option<u32>,
    /// A substring of the event's text, matched case-insensitively.
    text: String,
}

impl EventFilter {
    fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    fn matches(&self, event: &EventView) -> bool {
        let here = self.process.is_none_or(|process| event.process == Some(process));
        here && self.matches_category(event)
            && (self.text.is_empty() || contains_ignoring_case(&event.text, &self.text))
    }

    fn matches_category(&self, event: &EventView) -> bool {
        if let Some(kind) = self.category.strip_prefix("kind.") {
            let mut messages = event.received.iter().chain(&event.sends);
            return messages.any(|message| message.kind == kind);
        }
        match self.category.as_str() {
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

fn contains_ignoring_case(text: &str, part: &str) -> bool {
    text.to_lowercase().contains(&part.to_lowercase())
}

#[derive(PartialEq, Properties)]
pub struct EventListProps {
    pub view: IdentityRc<RunView>,
    pub log: IdentityRc<EventCache>,
    /// The step that is hovered or focused.
    pub hovered_step: Option<u32>,
    /// The property whose evidence (the events that explain its verdict) is highlighted.
    pub highlight: Option<PropertyHighlight>,
}

/// The steps shown in the event list, in ascending order.
enum ListedSteps {
    /// Every step from 0 to the given one.
    All(u32),
    Filtered(Vec<u32>),
}

impl ListedSteps {
    fn count(&self) -> u32 {
        match self {
            Self::All(last) => last + 1,
            Self::Filtered(steps) => steps.len() as u32,
        }
    }

    fn step(&self, row: u32) -> Option<u32> {
        match self {
            Self::All(last) => (row <= *last).then_some(row),
            Self::Filtered(steps) => steps.get(row as usize).copied(),
        }
    }

    /// Returns the row of `step`, or of the next listed step.
    fn row(&self, step: u32) -> u32 {
        match self {
            Self::All(last) => step.min(*last),
            Self::Filtered(steps) => steps.partition_point(|listed| *listed < step) as u32,
        }
    }
}

/// The visible part of a list with rows of equal height.
#[derive(Clone, Copy, Default)]
struct ListViewport {
    /// The scroll offset, in pixels.
    top: f64,
    /// The visible height, in pixels.
    height: f64,
    /// The height of a row, in pixels.
    row_height: f64,
}

impl ListViewport {
    fn from_element(list: &HtmlElement, row_height: f64) -> Self {
        let (top, height) = (list.scroll_top().into(), list.client_height().into());
        Self { top, height, row_height }
    }

    /// Returns the viewport scrolled so that `row` is visible. The row is centred, or at the bottom
    /// if it is the last of the `count` rows.
    fn showing(self, row: u32, count: u32) -> Self {
        let at = f64::from(row) * self.row_height;
        let is_shown = at >= self.top + self.row_height
            && at + 2.0 * self.row_height <= self.top + self.height;
        if is_shown {
            return self;
        }
        let is_last = row + 1 >= count;
        let centred = at - (self.height - self.row_height) / 2.0;
        let top = if is_last { at + self.row_height - self.height } else { centred };
        Self { top: top.max(0.0).floor(), ..self }
    }

    /// Returns the first and the last row to render.
    fn rows(self, count: u32) -> (u32, u32) {
        let first = (self.top / self.row_height) as u32 / SCROLL_STEP_ROWS * SCROLL_STEP_ROWS;
        let shown = (self.height / self.row_height).ceil() as u32 + SCROLL_STEP_ROWS;
        let last = (first + shown + OVERSCAN_ROWS).min(count.saturating_sub(1));
        (first.saturating_sub(OVERSCAN_ROWS), last)
    }
}

/// A filterable list of the run's events. Clicking an event seeks to its step.
#[component]
pub fn EventList(props: &EventListProps) -> Html {
    let page = &use_page_context();
    let list = use_node_ref();
    let space = use_node_ref();
    let rows_node = use_node_ref();
    let filter = use_state_eq(EventFilter::default);
    let height = use_memo((), |()| {
        let least = if media::has_coarse_pointer() { TOUCH_ROW_HEIGHT } else { ROW_HEIGHT };
        least * media::font_scale().max(1.0)
    });
    let height = *height;
    let view = &props.view;

    let listed = (props.log.clone(), view.steps, (*filter).clone());
    let rows = use_memo(listed, |(log, steps, filter)| {
        if filter.is_empty() {
            return ListedSteps::All(*steps);
        }
        let fitting = log.range(..=*steps).filter(|(_, event)| filter.matches(event));
        ListedSteps::Filtered(fitting.map(|(step, _)| step).collect())
    });
    let present = rows.row(view.step);
    let count = rows.count();
    let window = use_mut_ref(|| ListViewport { row_height: height, ..ListViewport::default() });
    // The row to scroll to. It is set while rendering, because a key press may arrive between a slow
    // render and its effects, and the latest request must win.
    let target_row = use_mut_ref(|| 0);
    // Predict the scroll position that the list will have after layout.
    use_memo((present, count), |(present, count)| {
        *target_row.borrow_mut() = *present;
        let mut window = window.borrow_mut();
        *window = window.showing(*present, *count);
    });
    let (first, last) = window.borrow().rows(count);
    // With a filter, any event may be listed.
    let wanted = match *rows {
        ListedSteps::All(_) => (first, last),
        ListedSteps::Filtered(_) => (view.steps.saturating_sub(MAX_REQUESTED_STEPS), view.steps),
    };
    let session = page.session.clone();
    use_effect_with(wanted, move |wanted| {
        session.request_events(EventConsumer::List, vec![*wanted]);
    });

    let spacing = (space.clone(), rows_node.clone(), count, first);
    use_effect_with(spacing, move |(space, node, count, first)| {
        let pixels = |rows: u32| format!("{}px", f64::from(rows) * height);
        if let (Some(space), Some(node)) = (space.cast(), node.cast()) {
            browser::set_style(&space, "height", &pixels(*count));
            browser::set_style(&node, "transform", &format!("translateY({})", pixels(*first)));
        }
    });
    let look = {
        let wake = use_force_update();
        move |list: &HtmlElement| {
            let seen = ListViewport::from_element(list, height);
            *window.borrow_mut() = seen;
            if seen.rows(count) != (first, last) {
                wake.force_update();
            }
        }
    };
    let reveal = {
        let list = list.clone();
        let look = look.clone();
        let target_row = target_row.clone();
        let laid = use_after_layout();
        move |row: u32| {
            *target_row.borrow_mut() = row;
            let Some(list) = list.cast::<HtmlElement>() else { return };
            let shown = list.clone();
            let look = look.clone();
            laid.schedule(&list, move || {
                show_row(&shown, row, count, height);
                look(&shown);
            });
        }
    };
    let revealing = reveal.clone();
    use_effect_with((present, count), move |_| {
        let row = *target_row.borrow();
        revealing(row);
    });

    let tinted = (props.log.clone(), props.hovered_step);
    let cone = use_memo(tinted, |(log, pointed)| pointed.map(|step| CausalCone::new(log, step)));
    let scene = EventRows { page, props, rows: &rows, cone: &cone };
    let onscroll = Callback::from(move |event: Event| {
        if let Some(list) = event.target_dyn_into::<HtmlElement>() {
            look(&list);
        }
    });
    let active = rows.row(props.hovered_step.unwrap_or(view.step));
    // The next key press may arrive before the list re-renders.
    let roving = use_mut_ref(|| 0);
    *roving.borrow_mut() = active;
    let in_document = Some(active).filter(|row| (first..=last).contains(row) && *row < count);
    let described = in_document.and_then(|row| rows.step(row)).map(|step| format!("event-{step}"));
    let end_hover = SelectionAction::HoverStep(None);
    let found = if filter.is_empty() { None } else { Some(count) };
    html! {
        <section class="panel events" aria-label={texts::EVENTS_TITLE.say(page.language)}>
            { filters(page.language, view, &filter) }
            <p class="hidden" role="status">
                { found.map(|count| match_count_label(page.language, count)) }
            </p>
            if count == 0 { <p class="quiet none-fits">{ NO_MATCHES.say(page.language) }</p> }
            <div ref={&list} class="event-list" role="listbox" tabindex="0" {onscroll}
                aria-label={texts::EVENTS_TITLE.say(page.language)} aria-activedescendant={described}
                onkeydown={scene.keys(roving, reveal)}
                onclick={page.session.on(click_row)} onpointerover={page.session.on(hover_row)}
                onpointerleave={page.session.on_dispatch(end_hover.clone())} onfocusout={page.session.on_dispatch(end_hover)}>
                <div ref={space} class="event-space" role="presentation">
                    <div ref={rows_node} class="event-rows" role="presentation">
                        { for (first..=last).filter_map(|row| scene.row(row)) }
                    </div>
                </div>
            </div>
        </section>
    }
}

fn match_count_label(language: Language, count: u32) -> String {
    match count {
        1 => say!(language, "1 matching event", "1 个匹配的事件"),
        _ => say!(language, "{count} matching events", "{count} 个匹配的事件"),
    }
}

/// Scrolls the list, but not its ancestors, so that `row` is visible.
fn show_row(list: &HtmlElement, row: u32, count: u32, height: f64) {
    let window = ListViewport::from_element(list, height);
    let to = window.showing(row, count).top;
    if to != window.top {
        list.set_scroll_top(to as i32);
    }
}

struct EventRows<'a> {
    page: &'a PageContext,
    props: &'a EventListProps,
    rows: &'a Rc<ListedSteps>,
    /// The causal past and future of the hovered event.
    cone: &'a Option<CausalCone>,
}

impl EventRows<'_> {
    fn row(&self, row: u32) -> Option<Html> {
        let props = self.props;
        let step = self.rows.step(row)?;
        let event = self.props.log.get(&step);
        let is_current = step == props.view.step;
        let is_lit = props.highlight.as_ref().is_some_and(|lit| lit.witness.contains(&step));
        let has_note = props.view.notes.iter().any(|note| note.step == step);
        let class = classes!(
            "event",
            // The cone also marks causes that are not loaded yet.
            event.and(self.tint(step)),
            (step > props.view.step).then_some("later"),
            (props.hovered_step == Some(step)).then_some("pointed"),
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
                            { hidden_span(HAS_NOTE.say(self.page.language)) }
                        </span>
                    }
                    if is_lit { { hidden_span(PROVES.say(self.page.language)) } }
                    if let Some(event) = event {
                        { &event.text }
                        if let Some(value) = event.decided { <ValueBadge {value} double={true} /> }
                    } else {
                        { quiet_span(NOT_KNOWN_YET.say(self.page.language)) }
                    }
                </span>
            </div>
        })
    }

    fn tint(&self, step: u32) -> Option<&'static str> {
        match self.cone.as_ref()?.relation(step) {
            CausalRelation::Past => Some("past"),
            CausalRelation::Future => Some("future"),
            CausalRelation::Concurrent | CausalRelation::Same => None,
        }
    }

    /// The list's key handler: the arrow keys highlight an event, and Enter seeks to it.
    fn keys(
        &self,
        roving: Rc<RefCell<u32>>,
        reveal: impl Fn(u32) + 'static,
    ) -> Callback<KeyboardEvent> {
        let session = self.page.session.clone();
        let rows = self.rows.clone();
        Callback::from(move |event: KeyboardEvent| {
            let count = i64::from(rows.count());
            let at = i64::from(*roving.borrow());
            let to = match event.key().as_str() {
                "ArrowDown" => at + 1,
                "ArrowUp" => at - 1,
                "PageDown" => at + PAGE_ROWS,
                "PageUp" => at - PAGE_ROWS,
                "Home" => 0,
                "End" => count - 1,
                "Enter" => at,
                _ => return,
            };
            event.prevent_default();
            let row = to.clamp(0, (count - 1).max(0)) as u32;
            let Some(step) = rows.step(row) else { return };
            if event.key() == "Enter" {
                return session.go_to_event(step);
            }
            *roving.borrow_mut() = row;
            session.dispatch(SelectionAction::HoverStep(Some(step)));
            reveal(row);
        })
    }
}

/// The filter controls.
fn filters(language: Language, view: &RunView, filter: &UseStateHandle<EventFilter>) -> Html {
    let change = |change: fn(&mut EventFilter, String)| {
        let filter = filter.clone();
        on_text(move |value| {
            let mut changed = (*filter).clone();
            change(&mut changed, value);
            filter.set(changed);
        })
    };
    let searched = filter.clone();
    let oninput = on_text(move |text| searched.set(EventFilter { text, ..(*searched).clone() }));
    let kind = |(name, title): &(String, String)| {
        let value = format!("kind.{name}");
        let chosen = filter.category == value;
        select_option(value, title, chosen)
    };
    let process = |process: &bivalent_wire::ProcessView| {
        select_option(process.id, &process.name, filter.process == Some(process.id))
    };
    html! {
        <div class="event-filters">
            <select aria-label={KIND_FILTER.say(language)} onchange={change(|filter, what| filter.category = what)}>
                { select_option("", ALL_EVENTS.say(language), filter.category.is_empty()) }
                { for KINDS.map(|(name, word)| select_option(name, word.say(language), filter.category == name)) }
                <optgroup label={texts::MESSAGES_TITLE.say(language)}>
                    { for view.kinds.iter().map(kind) }
                </optgroup>
            </select>
            <select aria-label={PROCESS_FILTER.say(language)}
                onchange={change(|filter, process| filter.process = process.parse().ok())}>
                { select_option("", ALL_PROCESSES.say(language), filter.process.is_none()) }
                { for view.processes.iter().map(process) }
            </select>
            <input class="event-search" type="search" aria-label={SEARCH.say(language)}
                placeholder={SEARCH.say(language)} value={filter.text.clone()} {oninput} />
        </div>
    }
}

fn click_row(session: &SessionHandle, event: &MouseEvent) {
    if let Some(step) = number_at(event, "data-step") {
        session.go_to_event(step);
    }
}

fn hover_row(session: &SessionHandle, event: &PointerEvent) {
    // Touch has no hover: a tap seeks directly.
    if event.pointer_type() == "mouse" {
        session.dispatch(SelectionAction::HoverStep(number_at(event, "data-step")));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn viewport_scrolls_only_when_the_row_is_out_of_view() {
        let window = ListViewport { top: 100.0, height: 200.0, row_height: 40.0 };
        assert_eq!(window.showing(5, 50).top, 100.0, "in view");
        assert_eq!(window.showing(49, 50).top, 1800.0, "the very end");
        assert_eq!(window.showing(20, 50).top, 720.0, "in the middle");
        assert_eq!(window.showing(0, 50).top, 0.0, "the start");
        assert_eq!(window.showing(49, 50).rows(50), (36, 49));
        assert_eq!(window.rows(50), (0, 17));
    }

    #[test]
    fn filter_matches_kind_process_and_text() {
        let event = EventView {
            kind: EventKind::Deliver,
            process: Some(2),
            text: "p2 receives Prepare".to_owned(),
            ..EventView::default()
        };
        let filter = |what: &str, process, text: &str| EventFilter {
            category: what.to_owned(),
            process,
            text: text.to_owned(),
        };
        assert!(filter("", None, "").matches(&event));
        assert!(filter("deliver", Some(2), "prEPAre").matches(&event));
        assert!(!filter("deliver", Some(1), "").matches(&event));
        assert!(!filter("timer", None, "").matches(&event));
        assert!(!filter("", None, "accept").matches(&event));
    }

    #[test]
    fn rows_map_to_steps_with_and_without_a_filter() {
        let all = ListedSteps::All(9);
        assert_eq!((all.count(), all.row(4), all.step(4)), (10, 4, Some(4)));
        let some = ListedSteps::Filtered(vec![2, 5, 8]);
        assert_eq!((some.count(), some.row(5), some.row(6)), (3, 1, 2));
        assert_eq!((some.step(1), some.step(3)), (Some(5), None));
    }
}
