//! The simple screen's button that partitions the network, and then heals it.

use super::menu::MenuContext;
use super::menu::action_forms::partition_form;
use crate::components::{Popover, ViewProps, icons, on_set};
use crate::context::use_page_context;
use bivalent_wire::intervention::Action;
use bivalent_wire::words::Phrase;
use bivalent_wire::{ActionKind, phrase};
use yew::prelude::*;

const PARTITION: Phrase = phrase!("Partition", "网络分区");
const HEAL: Phrase = phrase!("Heal the network", "恢复网络");

/// A button that opens the form of a partition or, if links are cut, heals them. Both are one
/// element, so that the keyboard's focus stays on it.
#[component]
pub fn PartitionButton(ViewProps { view }: &ViewProps) -> Html {
    let page = &use_page_context();
    let open = use_state_eq(|| false);
    let is_open = *open;
    // An algorithm that has a button for a partition has its own for the repair.
    let has_named_repair = view.screen.buttons.iter().any(|it| it.kind == ActionKind::Repair);
    let heals = !view.cuts.is_empty() && !has_named_repair && !is_open;

    let (session, set_open) = (page.session.clone(), open.setter());
    let ontoggle = Callback::from(move |opens: bool| {
        if heals {
            return session.apply_actions(&[Action::HealAll]);
        }
        if opens {
            session.pause_for_menu();
        }
        set_open.set(opens);
    });
    let ondone = on_set(&open, false);

    let (icon, label) = match heals {
        true => (icons::action(ActionKind::Repair), HEAL),
        false => (icons::cut_link(), PARTITION),
    };
    html! {
        <Popover class="button move" {icon} label={label.say(page.language)} {is_open} is_direct={heals} {ontoggle}>
            { is_open.then(|| partition_form(&MenuContext::new(page, view, &ondone))) }
        </Popover>
    }
}
