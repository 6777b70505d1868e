//! The status bar of the overlay network page: undo and redo, and the node count or the progress of
//! a computation.

use super::units::format_thousandths;
use crate::components::{command_button, icons, quiet_span, text_button};
use crate::context::PageContext;
use crate::session::SessionHandle;
use crate::texts;
use bivalent_wire::Command;
use bivalent_wire::overlays::overlay::{JobProgressView, OverlayCommand, OverlayView};
use bivalent_wire::words::{Language, Phrase, group_digits};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

pub const CANCEL_LABEL: Phrase = phrase!("Stop", "停止");

pub fn status_bar(page: &PageContext, view: &OverlayView) -> Html {
    let (session, language) = (&page.session, page.language);
    html! {
        <footer class="timeline overlay-bar">
            { command_button(page, icons::undo(), texts::UNDO_LABEL, Command::Undo, !view.can_undo) }
            { command_button(page, icons::redo(), texts::REDO_LABEL, Command::Redo, !view.can_redo) }
            if let Some(work) = &view.work {
                { progress_bar(session, language, work) }
            } else {
                <p class="overlay-told">{ describe_live_nodes(language, view) }</p>
            }
        </footer>
    }
}

/// A progress bar, with a cancel button if the computation can be cancelled.
pub fn progress_bar(session: &SessionHandle, language: Language, work: &JobProgressView) -> Html {
    let part = work.done * 100 / work.total.max(1);
    let onclick = session.callback(|session| session.send_overlay_command(OverlayCommand::Cancel));
    html! {
        <>
            <label class="overlay-work">
                <span>{ &work.what }{ " " }{ quiet_span(&format!("{part}%")) }</span>
                <progress max={work.total.max(1).to_string()} value={work.done.to_string()} />
            </label>
            if work.can_cancel {
                { text_button("chip", CANCEL_LABEL.say(language), onclick) }
            }
        </>
    }
}

/// Returns a sentence that says how many nodes are up.
pub fn describe_live_nodes(language: Language, view: &OverlayView) -> String {
    let nodes = group_digits(view.nodes.into());
    let live = group_digits(view.live.into());
    match view.nodes == view.live {
        _ if let Some(rate) = view.measured.event_rate.map(format_thousandths) => {
            say!(
                language,
                "{live} online, {rate} events a second.",
                "{live} 个在线，每秒 {rate} 个事件。"
            )
        }
        _ if !view.arcs.is_empty() => {
            say!(language, "Nodes online: {live}.", "在线节点：{live} 个。")
        }
        true if view.nodes == 1 => say!(language, "The only node is up.", "唯一的节点存活。"),
        true => say!(language, "All {nodes} nodes are up.", "{nodes} 个节点全部存活。"),
        false if view.nodes == 1 => {
            say!(language, "The only node is down.", "唯一的节点已失效。")
        }
        false if view.live == 1 => {
            say!(language, "1 of {nodes} nodes is up.", "{nodes} 个节点中有 1 个存活。")
        }
        false => {
            say!(language, "{live} of {nodes} nodes are up.", "{nodes} 个节点中有 {live} 个存活。")
        }
    }
}
