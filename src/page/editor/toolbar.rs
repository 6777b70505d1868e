//! The buttons above the text.

use super::check::Check;
use super::figure::Position;
use super::insertions::{self, Inserted};
use super::{directives, recording, text};
use crate::components::{Popover, icons, plain_button, state_setter, text_button, toggle_button};
use crate::context::{PageContext, use_page_context};
use crate::manual::{ManualPage, manual_links};
use crate::session::SessionHandle;
use crate::session::catalog::fetch_data;
use crate::state::Edit;
use crate::texts;
use bivalent_wire::link::block::{Subject, leading_settings, starts_with_settings};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::what_if::MAX_WHAT_IFS;
use bivalent_wire::navigation::catalog::CaseBlock;
use bivalent_wire::phrase;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const FIX: Phrase = phrase!("Fix", "修复");
const WHAT_IF: Phrase = phrase!("What-if", "假设情形");
const CAPTION: Phrase = phrase!("Caption", "说明文字");
const NOTE: Phrase = phrase!("Note", "标注");
const INSERT: Phrase = phrase!("Insert", "插入");
const EXAMPLES: Phrase = phrase!("Examples", "示例");
const LOADING: Phrase = phrase!("Loading…", "正在加载…");
const NO_EXAMPLES: Phrase = phrase!(
    "The examples could not be loaded. Check the connection, and open this menu again.",
    "无法加载示例。请检查网络连接，再重新打开这个菜单。"
);

#[derive(Clone, Copy, PartialEq)]
enum Menu {
    Insert,
    Examples,
}

#[derive(PartialEq, Properties)]
pub struct ToolbarProps {
    pub text: AttrValue,
    pub check: Check,
    pub position: Position,
    pub shows_reference: bool,
    pub onreference: Callback<bool>,
}

#[component]
pub fn Toolbar(props: &ToolbarProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let open = use_state_eq(|| None::<Menu>);
    let show = state_setter(&open);
    let close = show.reform(|()| None);
    let popover = |menu: Menu, label: Phrase, content: Html| {
        html! {
            <Popover class="tool has-menu" icon={icons::chevron_down()} label={label.say(language)} is_open={*open == Some(menu)}
                ontoggle={show.reform(move |opens: bool| opens.then_some(menu))}>{ content }</Popover>
        }
    };

    let first = match Subject::of(&props.text) {
        Some(Subject::Diagram) => popover(Menu::Insert, INSERT, directive_menu(page, &close)),
        Some(Subject::Link) => add_button(page, WHAT_IF, record_what_if(&page.session, props)),
        None if starts_with_settings(&props.text) => {
            add_button(page, WHAT_IF, record_what_if(&page.session, props))
        }
        _ => add_button(page, FIX, add_fix(page, props)),
    };
    let shows_reference = props.shows_reference;
    let onreference = props.onreference.reform(move |_| !shows_reference);
    html! {
        <div class="editor-toolbar">
            { first }
            { add_button(page, CAPTION, add_caption(page, props)) }
            { add_button(page, NOTE, add_note(page, props)) }
            <span class="editor-gap" />
            { popover(Menu::Examples, EXAMPLES, html! { <Examples onchoose={close.clone()} /> }) }
            { toggle_button("tool", texts::PROGRAM_REFERENCE_TITLE.say(language), shows_reference, onreference) }
        </div>
    }
}

/// Renders a button that adds to the text. It is disabled without an action.
fn add_button(page: &PageContext, label: Phrase, onclick: Option<Callback<MouseEvent>>) -> Html {
    let content = html! { <>{ icons::plus() }{ label.say(page.language) }</> };
    plain_button("tool", content, onclick.is_some(), onclick.unwrap_or_default())
}

/// Returns a handler that replaces the editor's text with what `insert` makes of it.
pub fn inserting(
    session: &SessionHandle,
    insert: impl Fn(&str) -> Inserted + 'static,
) -> Callback<MouseEvent> {
    session.callback(move |session| {
        let (text, selection) = insert(&session.state().editor.text);
        session.edit_text(text, Edit::Inserted(selection));
    })
}

fn add_fix(page: &PageContext, props: &ToolbarProps) -> Option<Callback<MouseEvent>> {
    let language = page.language;
    let has_program = insertions::has_program(&props.text);
    has_program.then(|| inserting(&page.session, move |text| insertions::fix(text, language)))
}

/// Returns the text as a block that has a place for further lines.
fn text_with_header(props: &ToolbarProps) -> Option<String> {
    let answer = props.check.current_answer()?;
    let text = answer.converted.as_deref().unwrap_or(&props.text);
    let (settings, rest) = text.split_at(leading_settings(text).len());
    Some(format!("{settings}{}{rest}", answer.header))
}

/// Points at the event of the step that the player shows. A what-if has no notes.
fn add_note(page: &PageContext, props: &ToolbarProps) -> Option<Callback<MouseEvent>> {
    let (position, language) = (props.position, page.language);
    let figure =
        props.check.current_figure().filter(|_| position.track == 0 && position.step > 0)?;
    let (name, text) = (position.step_of(figure)?.name.clone(), text_with_header(props)?);

    // A figure without chosen pictures turns into a diagram by itself.
    let chosen = Figure::of_link(&figure.link).views();
    let lacks_diagram = chosen.is_some_and(|views| !views.contains(ViewKind::Diagram));
    let text = if lacks_diagram { insertions::with_diagram(&text) } else { text };
    Some(inserting(&page.session, move |_| insertions::note(&text, &name, language)))
}

fn add_caption(page: &PageContext, props: &ToolbarProps) -> Option<Callback<MouseEvent>> {
    let (answer, figure) = props.check.current_answer().zip(props.check.current_figure())?;
    let (position, language) = (props.position, page.language);
    let step = position.step_of(figure)?.clone();
    let text = text_with_header(props)?;

    // A directive keeps the text valid Mermaid.
    if let Some((line, _)) = step.lines.filter(|_| answer.program.is_none() && position.track == 0)
    {
        let insert = move |_: &str| directives::insert(&text, Some(line), "@caption", language);
        return Some(inserting(&page.session, insert));
    }
    // The what-ifs of a built-in scenario have no lines, and neither has the safe run.
    let is_safe_run = position.track_of(figure).is_safe_run;
    if is_safe_run || position.track > 0 && !insertions::has_what_ifs(&text) {
        return None;
    }

    // Written captions replace all generated ones, unless these lines keep them.
    let text = insertions::with_lines(&text, position.track, &position.track_of(figure).generated);
    let insert = move |_: &str| insertions::caption(&text, position.track, &step.name, language);
    Some(inserting(&page.session, insert))
}

fn record_what_if(session: &SessionHandle, props: &ToolbarProps) -> Option<Callback<MouseEvent>> {
    let figure = props.check.current_figure()?;
    if figure.tracks[1..].iter().filter(|track| !track.is_safe_run).count() >= MAX_WHAT_IFS {
        return None;
    }
    let (session, figure, position) = (session.clone(), figure.clone(), props.position);
    Some(Callback::from(move |_| recording::start(&session, &figure, position)))
}

fn directive_menu(page: &PageContext, close: &Callback<()>) -> Html {
    let language = page.language;
    let row = |(directive, about): (&'static str, Phrase)| {
        let close = close.clone();
        let onclick = inserting(&page.session, move |text| {
            close.emit(());
            directives::insert(text, text::cursor_line(), directive, language)
        });
        html! { <button type="button" class="row" {onclick}><code translate="no">{ directive }</code><small>{ about.say(language) }</small></button> }
    };
    html! { <div class="screen-menu editor-menu">{ for directives::DIRECTIVES.map(row) }{ manual_links(&[ManualPage::Traces], language) }</div> }
}

#[derive(PartialEq, Properties)]
struct ExamplesProps {
    onchoose: Callback<()>,
}

/// Lists the cases.
#[component]
fn Examples(ExamplesProps { onchoose }: &ExamplesProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let cases = use_state(|| Err::<Vec<CaseBlock>, _>(LOADING));
    let set_cases = cases.setter();
    use_effect_with(language, move |language| {
        fetch_data("case-blocks", language.tag(), move |cases| {
            set_cases.set(cases.ok_or(NO_EXAMPLES));
        });
    });

    let row = |title: String, text: String| {
        let session = page.session.clone();
        let onclick = onchoose.reform(move |_| session.open_text(&text));
        text_button("row", &title, onclick)
    };
    let first = page.session.first_example().text;
    html! {
        <div class="screen-menu editor-menu">
            { row(super::drafts::title(&first, language), first) }
            { match &*cases {
                Ok(cases) => cases.iter().map(|case| row(case.title.clone(), case.text.clone())).collect(),
                Err(notice) => html! { <p role="status">{ notice.say(language) }</p> },
            } }
        </div>
    }
}
