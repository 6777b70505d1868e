//! The row above a trace's diagram: the choice of a part, the caption, and the way to the editor.

use crate::components::{action_row, on_text, select_option, session_button};
use crate::context::PageContext;
use crate::session::SessionHandle;
use crate::texts;
use bivalent_wire::view::trace::{PART_PARAMETER, TraceOutline};
use bivalent_wire::{Command, RunView, say};
use yew::prelude::*;

pub fn trace_actions(page: &PageContext, view: &RunView) -> Html {
    let language = page.language;
    let TraceOutline { parts, part, .. } = &view.outline;
    let session = page.session.clone();
    let onchange = on_text(move |value| {
        session.send_request(Command::Set { parameter: PART_PARAMETER.to_owned(), value });
        session.seek(0);
    });
    let option = |(nth, title): (u32, &String)| {
        select_option(nth, &format!("{nth}/{} {title}", parts.len()), *part == Some(nth - 1))
    };
    let caption = match view.script.current_stop(view.step) {
        Some(index) => &view.script.stops[index].caption,
        None => &view.about,
    };
    let edit = texts::EDIT_LABEL.say(language).into();
    let buttons = html! {
        <>
            if !parts.is_empty() {
                <select class="trace-parts" aria-label={say!(language, "Diagram or execution", "时序图或执行")} {onchange}>
                    <option hidden=true selected={part.is_none()}>{ say!(language, "Edited", "已编辑") }</option>
                    { for (1..).zip(parts).map(option) }
                </select>
            }
            <p class="trace-caption">{ caption }</p>
            { session_button(&page.session, "button action primary", edit, SessionHandle::edit_source) }
        </>
    };
    action_row(language, buttons)
}
