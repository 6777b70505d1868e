//! The menu of the user's stored programs.

use super::editor::ProgramEditor;
use crate::state::drafts::Draft;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use std::rc::Rc;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

const MY_PROGRAMS: Phrase = phrase!("My programs", "我的程序");

const MAX_TITLE_CHARS: usize = 40;

pub struct SavedProgram {
    draft: Draft,
    title: String,
}

/// Returns the drafts with work in them, except the one with the id `open`.
pub fn other_programs(open: &str) -> Vec<SavedProgram> {
    let describe = |draft: Draft| {
        let text = draft.text().filter(|text| *text != draft.original)?;
        Some(SavedProgram { title: title(&text)?, draft })
    };
    Draft::all().into_iter().filter(|draft| draft.id != open).filter_map(describe).collect()
}

/// Returns the `title` line of a text that need not compile, or else its first line with words.
fn title(text: &str) -> Option<String> {
    let declared = text.lines().filter_map(|line| line.strip_prefix("title: show ="));
    let mut lines =
        declared.chain(text.lines()).map(|line| line.trim_matches(['#', '"', '\'', ' ']));
    Some(lines.find(|line| !line.is_empty())?.chars().take(MAX_TITLE_CHARS).collect())
}

pub fn menu(editor: &ProgramEditor, programs: Rc<Vec<SavedProgram>>, language: Language) -> Html {
    let (editor, listed) = (editor.clone(), programs.clone());
    let onchange = Callback::from(move |event: Event| {
        let menu: HtmlSelectElement = event.target_unchecked_into();
        let chosen = listed.iter().find(|program| program.draft.id == menu.value());
        menu.set_value("");
        if let Some(SavedProgram { draft, .. }) = chosen {
            editor.switch_to(draft.clone(), &draft.text().unwrap_or_default());
        }
    });
    let option = |program: &SavedProgram| html! { <option value={program.draft.id.clone()}>{ &program.title }</option> };
    html! {
        if !programs.is_empty() {
            <select class="saved-programs" aria-label={MY_PROGRAMS.say(language)} {onchange}>
                <option value="" selected=true>{ MY_PROGRAMS.say(language) }</option>
                { for programs.iter().map(option) }
            </select>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn title_is_declared_or_the_first_line_with_words() {
        assert_eq!(title("# Notes\ntitle: show = \"Saga\"\n").as_deref(), Some("Saga"));
        assert_eq!(title("\"\"\"\n两阶段提交\ndef (").as_deref(), Some("两阶段提交"));
        assert_eq!(title(" \n"), None);
    }
}
