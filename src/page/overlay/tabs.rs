//! The tabs of the side panels on the overlay network page.

use crate::platform::browser;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

pub const PANELS_LABEL: Phrase = phrase!("Panels beside the pictures", "图旁的面板");
pub const TAB_TITLES: [Phrase; 5] = [
    phrase!("Route", "路由"),
    phrase!("Node", "节点"),
    phrase!("Actions", "操作"),
    phrase!("Metrics", "指标"),
    phrase!("Compare", "比较"),
];
/// Indices into `TAB_TITLES`.
pub const ROUTE_TAB: usize = 0;
pub const NODE_TAB: usize = 1;
pub const MEASUREMENTS_TAB: usize = 3;
pub const COMPARE_TAB: usize = 4;

/// Opens a tab, and scrolls to its panel if that is below the ring and plane views.
pub fn show_panel(tab: &UseStateSetter<usize>, to: usize) {
    tab.set(to);
    browser::next_frame(|_| browser::scroll_to_selector(".overlay-panels", ".overlay-places"));
}

/// The tab bar that opens a panel over the lesson in the narrow layout.
pub fn drawer_tabs(
    language: Language,
    tab: &UseStateHandle<usize>,
    open: &UseStateHandle<bool>,
) -> Html {
    let button = |(nth, word): (usize, &Phrase)| {
        let is_open = **open && **tab == nth;
        let tab = tab.setter();
        let open = open.setter();
        let onclick = Callback::from(move |_: MouseEvent| {
            tab.set(nth);
            open.set(!is_open);
        });
        html! {
            <button type="button" class="tab" aria-expanded={is_open.to_string()} {onclick}>
                { word.say(language) }
            </button>
        }
    };
    html! {
        <nav class="tabs" aria-label={PANELS_LABEL.say(language)}>
            { for TAB_TITLES.iter().enumerate().map(button) }
        </nav>
    }
}
