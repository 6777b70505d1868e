//! Adds a what-if to the text from what its author does in the workbench.

use super::figure::Position;
use super::insertions;
use crate::components::session_button;
use crate::context::PageContext;
use crate::session::SessionHandle;
use crate::state::{Edit, FigureAction, Recording};
use bivalent_wire::link::block::what_if_lines;
use bivalent_wire::link::what_if::WhatIfCommand;
use bivalent_wire::words::Phrase;
use bivalent_wire::worker::check::CheckedFigure;
use bivalent_wire::{Answer, Command, phrase};
use yew::prelude::*;

const RECORDING: Phrase = phrase!("Recording a what-if", "正在录制假设情形");
const ABOUT_RUN: Phrase =
    phrase!("Intervene at any step, or change a setting.", "请在任意一步进行干预，或者修改设置。");
const ABOUT_HISTORY: Phrase =
    phrase!("Change, add or remove operations.", "请修改、添加或删除操作。");
const DONE: Phrase = phrase!("Done", "完成");
const CANCEL: Phrase = phrase!("Cancel", "取消");

/// Opens the original in the workbench, at the player's step unless that is the last one.
pub fn start(session: &SessionHandle, figure: &CheckedFigure, position: Position) {
    let (first, _, last) = figure.files.steps;
    let step = if position.track == 0 && position.step < last { position.step } else { first };
    let original = figure.tracks[0].link.clone();
    let is_own = insertions::has_what_ifs(&session.state().editor.text);
    let offered = figure.files.what_ifs.iter().zip(&figure.tracks[1..]);
    let inherited = offered.filter(|(_, track)| !is_own && !track.is_safe_run);
    let inherited = inherited.map(|(it, _)| it.what_if.clone());

    session.open_in_workbench(&original);
    // A history has no steps, and refuses this.
    session.send_request_quietly(Command::WhatIf(WhatIfCommand::Rewind { step }), |_, _| {});
    let recording = Recording { original, inherited: inherited.collect() };
    session.dispatch(FigureAction::Record(Some(recording)));
}

fn finish(session: &SessionHandle, recording: Recording) {
    session.pause();
    let record = WhatIfCommand::Record { original: recording.original };
    session.send_request_then(Command::WhatIf(record), move |session, answer| {
        let Answer::WhatIf(what_if) = answer else { return };
        let lines: String =
            recording.inherited.iter().chain([what_if]).map(what_if_lines).collect();
        session.return_to_editor();

        let text = session.state().editor.text.clone();
        let (text, selection) = insertions::what_if(&text, &lines, &what_if.question);
        session.edit_text(text, Edit::Inserted(selection));
    });
}

pub fn recording_bar(page: &PageContext, recording: &Recording) -> Html {
    let (session, language) = (&page.session, page.language);
    let about = if session.state().run_view().is_some() { ABOUT_RUN } else { ABOUT_HISTORY };
    let recording = recording.clone();
    let done = move |session: &SessionHandle| finish(session, recording.clone());
    html! {
        <section class="recording" aria-label={RECORDING.say(language)}>
            <p role="status"><b>{ RECORDING.say(language) }</b>{ " " }{ about.say(language) }</p>
            { session_button(session, "button", CANCEL.say(language).into(), SessionHandle::return_to_editor) }
            { session_button(session, "button primary", DONE.say(language).into(), done) }
        </section>
    }
}
