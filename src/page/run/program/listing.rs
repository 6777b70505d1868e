//! The program of a run in the workbench. It is changed in the editor.

use super::{encode_diagnostics, reference_button};
use crate::components::data_flow::LineNotes;
use crate::components::session_button;
use crate::context::use_page_context;
use crate::session::SessionHandle;
use crate::texts;
use bivalent_wire::ProgramView;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ProgramListingProps {
    pub program: ProgramView,
    pub notes: LineNotes,
}

#[component]
pub fn ProgramListing(ProgramListingProps { program, notes }: &ProgramListingProps) -> Html {
    let page = &use_page_context();
    let title = texts::PROGRAM_EDITOR_TITLE.say(page.language);
    let field = use_node_ref();
    super::use_code_editor(&field);

    let ran = program.ran.map(|(first, last)| format!("{first}-{last}"));
    let edit = texts::EDIT_LABEL.say(page.language).into();
    html! {
        <section class="panel lesson program listing" aria-label={title}>
            <div class="lesson-beat">
                <div class="program-text">
                    <textarea ref={field} aria-label={title} readonly=true wrap="off" value={program.source.clone()}
                        data-source={program.source.clone()} data-ran={ran} data-notes={notes.encoded.clone()}
                        data-key-line={notes.current.map(|line| line.to_string())}
                        data-mistakes={encode_diagnostics(&program.diagnostics)} data-warnings={encode_diagnostics(&program.warnings)} />
                </div>
                <div class="program-tools">
                    { session_button(&page.session, "button", edit, SessionHandle::edit_source) }
                    { reference_button(page) }
                </div>
            </div>
        </section>
    }
}
