//! The sheet with one or two panes of tabs, and a status line below them.

use super::divider::Divider;
use super::{IconButton, Tabs, icons};
use crate::context::{PageContext, use_page_context};
use crate::session::layout::set_presentation_mode;
use crate::state::{LayoutAction, LayoutState, Pane};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const MAIN_VIEWS: Phrase = phrase!("Main views", "主要视图");
const OTHER_VIEWS: Phrase = phrase!("Other views", "其他视图");
const VIEWS: Phrase = phrase!("Views", "切换视图");
const DIVIDER: Phrase = phrase!("Divider between the two panes", "两个窗格之间的分隔线");
const SIDE_BY_SIDE: Phrase = phrase!("Show both pictures side by side", "并排显示两幅图");
const RESTORE: Phrase = phrase!("Restore all views", "还原所有视图");

/// A pane: its tabs and the content of the open one.
pub struct PaneView {
    pub pane: Pane,
    pub titles: Vec<String>,
    /// The index of the open tab.
    pub open: usize,
    pub onopen: Callback<usize>,
    /// The menu of the views that have no tab.
    pub more: Option<Html>,
    /// True if the pane has the button that shows two pictures side by side.
    pub can_split: bool,
    /// True if the pane's button starts presentation mode instead of maximizing it.
    pub can_present: bool,
    pub content: Html,
}

impl PaneView {
    /// Appends the tabs of `other`. `onswitch` is told whether a selected tab is one of those.
    pub fn merge(self, other: Self, shows_other: bool, onswitch: Callback<bool>) -> Self {
        let count = self.titles.len();
        let onopen = Callback::from(move |index: usize| {
            onswitch.emit(index >= count);
            match index.checked_sub(count) {
                Some(index) => other.onopen.emit(index),
                None => self.onopen.emit(index),
            }
        });
        let (open, content) = match shows_other {
            true => (count + other.open, other.content),
            false => (self.open, self.content),
        };
        Self { titles: [self.titles, other.titles].concat(), open, onopen, content, ..self }
    }

    pub fn render(self, page: &PageContext, layout: &LayoutState) -> Html {
        let language = page.language;
        let words: Vec<AttrValue> = self.titles.iter().map(|it| it.clone().into()).collect();
        let title = words.get(self.open).cloned().unwrap_or_default();
        let label = if self.pane == Pane::First { MAIN_VIEWS } else { OTHER_VIEWS };
        let is_split = layout.is_side_by_side;
        let onsplit = page.session.on_dispatch(LayoutAction::SideBySide(!is_split));
        let maximize = self.maximize_button(page, layout, &title);
        html! {
            <div class={classes!("place", format!("place-{}", self.pane.name()))}>
                <div class="place-head">
                    <Tabs label={label.say(language)} {words} open={self.open} onopen={self.onopen} />
                    { self.more }
                    if self.can_split {
                        <button type="button" class="tool split-button" aria-pressed={is_split.to_string()}
                            title={SIDE_BY_SIDE.say(language)} aria-label={SIDE_BY_SIDE.say(language)}
                            onclick={onsplit}>{ icons::columns() }</button>
                    }
                    { maximize }
                </div>
                <div class="tab-panel" role="tabpanel" aria-label={title}>{ self.content }</div>
            </div>
        }
    }

    fn maximize_button(&self, page: &PageContext, layout: &LayoutState, title: &str) -> Html {
        let language = page.language;
        let is_alone = layout.maximized == Some(self.pane);
        let (icon, label, key_hint) = match (is_alone, self.can_present) {
            (true, _) => (icons::restore(), RESTORE.say(language).to_owned(), Some("Esc")),
            (_, true) => {
                (icons::maximize(), texts::PRESENT_LABEL.say(language).to_owned(), Some("F"))
            }
            _ => (icons::maximize(), texts::maximize_button_label(language, title), None),
        };
        let (pane, can_present) = (self.pane, self.can_present);
        let onclick = page.session.callback(move |session| match is_alone || can_present {
            true => set_presentation_mode(session, !is_alone),
            false => session.dispatch(LayoutAction::Maximize(Some(pane))),
        });
        html! {
            <IconButton class="alone-button" {icon} {label} worded={can_present && !is_alone} key_hint={key_hint.map(AttrValue::from)} {onclick} />
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct PanesProps {
    #[prop_or_default]
    pub class: Classes,
    pub first: Html,
    pub second: Option<Html>,
    pub status: Html,
    /// The default width of the first pane, in percent.
    pub usual: i32,
    /// The pane that is shown alone, if any.
    pub alone: Option<Pane>,
}

/// The sheet: two panes with a divider between them, and the status line.
#[component]
pub fn Panes(props: &PanesProps) -> Html {
    let language = use_page_context().language;
    let room = use_node_ref();
    let alone = if props.second.is_some() { props.alone } else { Some(Pane::First) };
    let shows_tabs = use_state_eq(|| false);
    let has_tabs = *shows_tabs;
    html! {
        <div class={classes!("places", props.class.clone(), has_tabs.then_some("with-tabs"))} data-alone={alone.map(Pane::name)}>
            <div ref={room.clone()} class="panes">
                { props.first.clone() }
                if let Some(second) = &props.second {
                    <Divider key={props.usual} label={DIVIDER.say(language)} usual={props.usual} {room} />
                    { second.clone() }
                }
            </div>
            { props.status.clone() }
            // Only a phone has this button, and it shows the tabs on demand.
            <button type="button" class="text-link views-toggle" aria-expanded={has_tabs.to_string()}
                onclick={move |_| shows_tabs.set(!has_tabs)}>{ VIEWS.say(language) }</button>
        </div>
    }
}
