//! The editor: a text on the left, and on the right the figure that a reader will get.
//!
//! The text is the only state. `check` derives the result from it in a worker of its own, and the
//! buttons only insert lines.

mod check;
mod directives;
mod drafts;
mod figure;
pub(crate) mod insertions;
mod recording;
mod reference;
mod share;
mod status;
mod text;
mod title_row;
mod toolbar;

pub use self::recording::recording_bar;

use self::check::use_check;
use self::figure::{FigurePane, Position};
use self::share::EditorShare;
use self::status::status_line;
use self::text::TextPane;
use self::title_row::TitleRow;
use self::toolbar::Toolbar;
use crate::components::{Tabs, state_setter};
use crate::context::use_page_context;
use crate::platform::theme::Theme;
use crate::platform::viewport::use_is_narrow_layout;
use crate::run::program::reference;
use crate::shell::header::{Header, HeaderProps};
use crate::state::{Dialog, EditorState};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use std::slice;
use yew::prelude::*;

const PANES: Phrase = phrase!("Text or figure", "文本或插图");
const TABS: [Phrase; 2] = [phrase!("Text", "文本"), phrase!("Figure", "插图")];

#[derive(PartialEq, Properties)]
pub struct EditorScreenProps {
    pub editor: EditorState,
    pub theme: Theme,
    pub header: HeaderProps,
    pub dialog: Option<Dialog>,
}

#[component]
pub fn EditorScreen(props: &EditorScreenProps) -> Html {
    let EditorScreenProps { editor, theme, header, dialog } = props;
    let page = &use_page_context();
    let language = page.language;
    let is_narrow = use_is_narrow_layout();
    let (check, checker) = use_check(editor);
    let position = use_state_eq(Position::default);
    let shows_reference = use_state_eq(|| false);

    // A phone has room for one pane.
    let shows_figure = use_state_eq(|| editor.is_from_link);
    let set_shows_figure = shows_figure.setter();
    use_effect_with((editor.opened, editor.is_from_link), move |(_, is_from_link)| {
        set_shows_figure.set(*is_from_link);
    });
    let set_shows_figure = shows_figure.setter();
    use_effect_with((editor.revision, editor.selection.is_some()), move |(_, has_selection)| {
        if *has_selection {
            set_shows_figure.set(false);
        }
    });

    let (set_shows_figure, set_shows_reference) = (shows_figure.setter(), shows_reference.setter());
    let onopen = move |tab: usize| {
        set_shows_figure.set(tab == 1);
        set_shows_reference.set(false);
    };
    let (set_shows_figure, set_shows_reference) = (shows_figure.setter(), shows_reference.setter());
    let onreference = move |is_shown: bool| {
        set_shows_figure.set(is_shown);
        set_shows_reference.set(is_shown);
    };

    // The author of a figure for a link or a diagram needs no Python.
    let [fixes, block_lines] = &reference::SECTIONS;
    let (before, after) = match insertions::has_program(&editor.text) {
        true => (slice::from_ref(fixes), slice::from_ref(block_lines)),
        false => (slice::from_ref(block_lines), &[][..]),
    };
    let words: Vec<AttrValue> = TABS.iter().map(|tab| tab.say(language).into()).collect();
    let class = classes!(
        "editor",
        shows_figure.then_some("shows-figure"),
        shows_reference.then_some("shows-reference")
    );
    let is_case = *dialog == Some(Dialog::ShareCase);
    html! {
        <>
            <Header ..header.clone() />
            <main {class}>
                <TitleRow editor={editor.clone()} check={check.clone()} position={*position} />
                <div class="editor-tabs">
                    if is_narrow { <Tabs label={PANES.say(language)} {words} open={usize::from(*shows_figure)} {onopen} /> }
                </div>
                <Toolbar text={editor.text.clone()} check={check.clone()} position={*position}
                    shows_reference={*shows_reference} {onreference} />
                <TextPane editor={editor.clone()} check={check.clone()} position={*position} />
                { status_line(page, editor, &check, &checker) }
                <FigurePane check={check.clone()} fix={editor.fix.clone()} theme={*theme}
                    onmove={state_setter(&position)} />
                <div class="editor-reference">
                    if *shows_reference { { reference(language, before, after) } }
                </div>
            </main>
            if is_case || *dialog == Some(Dialog::Share) {
                <EditorShare editor={editor.clone()} {check} {is_case} />
            }
        </>
    }
}
