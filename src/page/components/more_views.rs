//! The menu of the views that have no tab.

use super::{Popover, icons, state_setter, text_button};
use crate::context::use_page_context;
use crate::state::{IdentityRc, LayoutAction, tab_title};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use bivalent_wire::{RunView, phrase};
use yew::prelude::*;

const MORE_VIEWS: Phrase = phrase!("More views", "更多视图");

#[derive(PartialEq, Properties)]
pub struct MoreViewsProps {
    pub view: IdentityRc<RunView>,
    pub kinds: Vec<ViewKind>,
}

#[component]
pub fn MoreViews(MoreViewsProps { view, kinds }: &MoreViewsProps) -> Html {
    let page = use_page_context();
    let menu = use_state_eq(|| false);
    let is_open = *menu;
    let ontoggle = state_setter(&menu);
    let item = |&kind: &ViewKind| {
        let ontoggle = ontoggle.clone();
        let onclick = page.session.callback(move |session| {
            ontoggle.emit(false);
            session.dispatch(LayoutAction::ShowPanel(kind));
        });
        text_button("tool worded", &tab_title(kind, view, page.language), onclick)
    };
    let items: Html = kinds.iter().map(item).collect();
    html! {
        <Popover class="tool more-views" icon={icons::more()} label={MORE_VIEWS.say(page.language)} {is_open} {ontoggle}>
            <div class="more-tools">{ items }</div>
        </Popover>
    }
}
