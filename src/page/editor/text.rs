//! The text field, with the check's messages and the lines that belong to the figure.

use super::check::Check;
use super::figure::Position;
use crate::context::use_page_context;
use crate::platform::browser;
use crate::run::program::{KEYS, encode_diagnostics, use_code_editor};
use crate::state::{Edit, EditorState};
use bivalent_wire::link::block::{Subject, starts_with_settings};
use bivalent_wire::words::Phrase;
use bivalent_wire::{DiagnosticView, phrase, say};
use std::ops::Range;
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

const LABEL: Phrase = phrase!("Text", "文本");

const FIELD: &str = ".editor-text textarea";

#[derive(PartialEq, Properties)]
pub struct EditorPaneProps {
    pub editor: EditorState,
    pub check: Check,
    pub position: Position,
}

/// `www/editor.js` replaces the textarea with CodeMirror, and keeps the two in sync.
#[component]
pub fn TextPane(EditorPaneProps { editor, check, position }: &EditorPaneProps) -> Html {
    let page = use_page_context();
    let language = page.language;
    let field = use_node_ref();
    let (text, selection, opened) = (editor.text.clone(), editor.selection.clone(), editor.opened);
    use_effect_with((field.clone(), editor.revision), move |(field, revision)| {
        let Some(field) = field.cast::<HtmlTextAreaElement>() else { return };
        field.set_value(&text);
        // Another draft clears the undo history. If rendering wrote this attribute, that could
        // happen before the text arrives, and undo would bring back the previous draft.
        let _ = field.set_attribute("data-draft", &opened.to_string());
        // `www/editor.js` rereads the field whenever this attribute is written.
        let _ = field.set_attribute("data-source", &revision.to_string());
        if let Some(selection) = selection {
            select(selection);
        }
    });
    use_code_editor(&field);
    let oninput = move |event: InputEvent| {
        let field = event.target_unchecked_into::<HtmlTextAreaElement>();
        let text = field.value();
        let edit = match field.get_attribute("data-edit").as_deref() {
            Some("pasted") => Edit::Pasted,
            Some("cleared") => Edit::Cleared,
            // Without CodeMirror, nothing reports what was removed.
            _ if text.trim().is_empty() => Edit::Cleared,
            _ => Edit::Typed,
        };
        page.session.edit_text(text, edit);
    };

    // The lines of a converted text are not those in the field.
    let answer = check.answer.as_deref().filter(|answer| answer.converted.is_none());
    let (errors, warnings) = answer.map_or((&[][..], &[][..]), |it| (&it.errors, &it.warnings));
    let figure = check.current_figure().filter(|_| answer.is_some());
    let ran = figure.and_then(|figure| position.step_of(figure)?.lines);
    let marked = figure.map_or(&[][..], |figure| &position.track_of(figure).marked);
    let marked: Vec<String> = marked.iter().map(u32::to_string).collect();

    let syntax = match Subject::of(&editor.text) {
        Some(Subject::Diagram) => "mermaid",
        Some(Subject::Link) => "block",
        None if starts_with_settings(&editor.text) => "block",
        _ => "python",
    };
    let message = |DiagnosticView { line, text, .. }: &DiagnosticView| {
        html! { <li>{ say!(language, "Line {line}: {text}", "第 {line} 行：{text}") }</li> }
    };
    html! {
        <section class="editor-text program-text" aria-label={LABEL.say(language)}>
            <textarea ref={field} aria-label={LABEL.say(language)} spellcheck="false" autocapitalize="off"
                autocomplete="off" wrap="off" data-whole-text="" data-syntax={syntax} data-keys={KEYS.say(language)}
                data-ran={ran.map(|(first, last)| format!("{first}-{last}"))}
                data-marked={marked.join(",")} data-mistakes={encode_diagnostics(errors)}
                data-warnings={encode_diagnostics(warnings)} {oninput} />
            <ul class="hidden editor-messages" aria-live="polite">{ for errors.iter().chain(warnings).map(message) }</ul>
        </section>
    }
}

fn field() -> Option<HtmlTextAreaElement> {
    browser::find(FIELD)?.dyn_into().ok()
}

/// Selects bytes of the text, and moves the focus there.
fn select(bytes: Range<usize>) {
    let Some(field) = field() else { return };
    let text = field.value();
    let units = |end: usize| text.get(..end).unwrap_or(&text).encode_utf16().count();
    let _ =
        field.set_attribute("data-select", &format!("{}-{}", units(bytes.start), units(bytes.end)));
}

/// Returns the line of the cursor in a diagram, which `www/editor/mermaid.js` reports.
pub fn cursor_line() -> Option<u32> {
    field()?.get_attribute("data-line")?.parse().ok()
}
