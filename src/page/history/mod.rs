//! The history editor. It draws the clients' operations on shared objects as draggable bars, one
//! line per client, and checks each consistency model after every change.

mod bars;
mod form;
mod moves;

pub use bars::interval;
pub use form::InitialField;

use self::bars::{BarContext, BarDrag};
use self::form::{ObjectSelect, OperationForm, add_operation_button};
use self::moves::{Held, MoveBar, Slide, hinted_operation};
use crate::components::fitted::min_zoom;
use crate::components::{Drawing, command_button, icons, on_set, state_setter, toggle_button};
use crate::context::{PageContext, use_page_context};
use crate::platform::press::use_escape;
use crate::platform::touch::use_second_finger;
use crate::platform::viewport::use_element_size;
use crate::platform::{browser, location};
use crate::state::{IdentityRc, PageState};
use crate::texts;
use bivalent_draw::{
    DiagramPicture, PictureOptions, Point, Rect, Size, draw_history_board, shapes_element,
};
use bivalent_wire::link::figure::{Figure, TimeDirection};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{
    ChallengeView, Command, ConsistencyVerdictView, HistoryValue, HistoryView, ObjectType,
    OperationKind, VerdictStatus,
};
use bivalent_wire::{phrase, say};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

const OPERATIONS: Phrase = phrase!("Operations", "操作");
const YES: Phrase = phrase!("yes", "是");
const NO: Phrase = phrase!("no", "否");
const WEAKER: Phrase = phrase!(
    "Weaker models: causal consistency and session guarantees",
    "更弱的模型：因果一致性与会话保证"
);
const PROPOSE: Phrase = phrase!("Propose an order", "自己排一个顺序");
pub const DRAG_HINT: Phrase = phrase!(
    "Drag an operation, or one of its ends. Click it to edit it.",
    "拖动一个操作或它的一端；点一下可以修改它。"
);
pub const ORDER_HINT: Phrase = phrase!(
    "Click the operations in the order in which you think they took effect.",
    "按你认为的生效顺序依次点击各个操作。"
);
const NUMBERS: Phrase = phrase!("The numbers show one such order.", "编号就是这样一种顺序。");
const ANSWERS: Phrase = phrase!(
    "The numbers show one such order. Below each result are the results that would be linearizable.",
    "编号就是这样一种顺序。返回值的下方，是符合线性一致性的返回值。"
);
const ARROWS: Phrase = phrase!(
    "Each arrow says “must come before”, and no order can follow them all.",
    "每个箭头都表示“必须先于”，任何顺序都无法同时满足它们。"
);
const CONFLICT_LEGEND: Phrase =
    phrase!("The marked operations contradict each other.", "标出的操作互相矛盾。");

/// The width of the diagram until it has been measured.
const DEFAULT_WIDTH: f64 = 700.0;

/// The width that suffices for a history of few operations.
const SHORT_WIDTH: f64 = 540.0;
const FEW_OPERATIONS: usize = 3;

/// The limits of the factor by which a card scales the diagram. A diagram that is still too tall scrolls.
const MIN_ZOOM: f64 = 0.75;
const MAX_ZOOM: f64 = 2.0;

/// The name of the consistency check that tests the order of operations proposed by the user.
const PROPOSED: &str = "proposed";

#[derive(PartialEq, Properties)]
pub struct HistoryEditorProps {
    pub view: IdentityRc<HistoryView>,
    /// True while a question is unanswered. The verdicts are hidden, since they would give away the
    /// answer.
    pub waits: bool,
}

/// A history and what the user has selected in it. The workbench and the card arrange its parts.
pub struct Editor {
    pub view: IdentityRc<HistoryView>,
    /// True while the verdicts are hidden.
    waits: bool,
    /// The index of the operation whose form is open.
    pub chosen: UseStateHandle<Option<usize>>,
    /// The name of the consistency model that the user has asked about.
    asked: UseStateHandle<Option<String>>,
    /// True if the user has begun to propose an order.
    picks: UseStateHandle<bool>,
}

#[hook]
pub fn use_editor(view: IdentityRc<HistoryView>, waits: bool) -> Editor {
    let page = use_page_context();
    let chosen = use_state_eq(|| None);
    let asked = use_state_eq(|| None);
    let picks = use_state_eq(|| false);

    // Another history starts without a selection.
    let (set_chosen, set_asked, set_picks) = (chosen.setter(), asked.setter(), picks.setter());
    use_effect_with(page.session.opened_count(), move |_| {
        set_chosen.set(None);
        set_asked.set(None);
        set_picks.set(false);
    });
    Editor { view, waits, chosen, asked, picks }
}

impl Editor {
    /// True while the user proposes an order.
    pub fn is_picking(&self) -> bool {
        *self.picks || !self.view.proposed.is_empty()
    }

    /// Returns the verdict whose explanation is drawn on the operations. In order of preference: that
    /// of the proposed order, the one that the user asked about, the first violation, the first verdict.
    pub fn explained(&self) -> Option<&ConsistencyVerdictView> {
        if self.waits {
            return None;
        }

        let all = || self.view.properties.iter().chain(&self.view.weaker);
        let named = |name: &str| all().find(|property| property.name == name);
        if self.is_picking() {
            return named(PROPOSED);
        }
        let violated = all().find(|property| property.status == VerdictStatus::Violated);
        self.asked.as_deref().and_then(named).or(violated).or(self.view.properties.first())
    }

    pub fn explains(&self, verdict: &ConsistencyVerdictView) -> bool {
        self.explained().is_some_and(|it| it.name == verdict.name)
    }

    /// Returns the click handler that asks for the explanation of a verdict.
    pub fn explain(&self, verdict: &ConsistencyVerdictView) -> Callback<MouseEvent> {
        on_set(&self.asked, Some(verdict.name.clone()))
    }

    /// Renders the diagram. With `is_fitted`, it is scaled to fill its box.
    pub fn board(&self, is_fitted: bool) -> Html {
        let choose = state_setter(&self.chosen);
        html! {
            <Board view={self.view.clone()} check={self.explained().cloned()} is_picking={self.is_picking()}
                chosen={*self.chosen} {choose} {is_fitted} />
        }
    }

    /// Renders the form of the selected operation, if there is one.
    pub fn form(&self) -> Option<Html> {
        let place = self.chosen.filter(|_| !self.is_picking())?;
        let operation = self.view.operations.get(place)?.clone();
        let (objects, onremove) = (self.view.objects.clone(), on_set(&self.chosen, None));
        Some(html! { <OperationForm {place} {operation} {objects} {onremove} /> })
    }

    /// Renders the buttons that add an operation and propose an order.
    pub fn buttons(&self, page: &PageContext, class: &'static str) -> Html {
        let (view, is_picking) = (&self.view, self.is_picking());
        let (session, picks) = (page.session.clone(), self.picks.setter());
        let has_order = !view.proposed.is_empty();
        let propose = Callback::from(move |_| {
            if has_order {
                session.apply_action_text("order.");
            }
            picks.set(!is_picking);
        });

        let add = |kind: &OperationKind| {
            add_operation_button(page, view, &self.chosen.setter(), *kind, class)
        };
        html! {
            <>
                { for view.object.operation_kinds()[..2].iter().map(add) }
                { toggle_button(class, PROPOSE.say(page.language), is_picking, propose) }
            </>
        }
    }
}

/// An editor for a history of client operations, with its verdict under each consistency model.
#[component]
pub fn HistoryEditor(HistoryEditorProps { view, waits }: &HistoryEditorProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let editor = &use_editor(view.clone(), *waits);
    let judged = html! { if !*waits { { verdicts(editor, language) } } };
    if !view.is_drawn {
        return html! {
            <div class="lab">
                { judged }
                <ul class="plain lab-listed">{ for view.listed.iter().map(|told| html! { <li>{ told }</li> }) }</ul>
            </div>
        };
    }
    html! {
        <div class="lab drawn">
            <div class="lab-board">
                { editor.board(false) }
                <div class="lab-tools">
                    if !view.operations.is_empty() { <ObjectSelect object={view.object} /> }
                    { editor.buttons(page, "button") }
                    <span class="lab-undo">
                        { command_button(page, icons::undo(), texts::UNDO_LABEL, Command::Undo, !view.can_undo) }
                        { command_button(page, icons::redo(), texts::REDO_LABEL, Command::Redo, !view.can_redo) }
                    </span>
                </div>
                if let Some(form) = editor.form() {
                    { form }
                } else {
                    <p class="quiet lab-about">
                        if editor.is_picking() { { ORDER_HINT.say(language) } } else { { initial_state_text(view, language) }{ DRAG_HINT.say(language) } }
                    </p>
                }
            </div>
            <div class="lab-verdicts">{ judged }</div>
        </div>
    }
}

/// Renders the diagram of a challenge. It explains a consistency model only with the verdict.
pub fn challenge_board(
    state: &PageState,
    view: &IdentityRc<HistoryView>,
    challenge: &ChallengeView,
) -> Html {
    let model = challenge.verdict.as_ref().map(|verdict| &verdict.model);
    let check = view.properties.iter().find(|it| Some(&it.name) == model).cloned();
    html! {
        <Board view={view.clone()} {check} is_fitted=true challenge={Some(challenge.clone())} hinted={hinted_operation(state)} />
    }
}

/// Returns a history as its challenge shows it. Until the win, it lacks what gives the answer.
fn shown_in_challenge(
    view: &HistoryView,
    challenge: &ChallengeView,
    held: Option<&Held>,
) -> HistoryView {
    let mut shown = view.clone();
    if let Some(held) = held
        && let Some(operation) = shown.operations.get_mut(held.place)
    {
        operation.clone_from(&held.operation);
    }

    // The permitted results are those of linearizability, and would contradict a weaker model's order.
    let win = challenge.verdict.as_ref().filter(|verdict| verdict.is_solved);
    if win.is_none_or(|win| win.model != "linearizable") {
        shown.operations.iter_mut().for_each(|operation| operation.may_return.clear());
    }

    // Without the other verdicts, the board draws no second order, for which a challenge has no room.
    shown.properties.clear();
    shown
}

#[derive(PartialEq, Properties)]
struct BoardProps {
    view: IdentityRc<HistoryView>,
    /// The verdict whose linearization or conflict is drawn.
    check: Option<ConsistencyVerdictView>,
    /// True while the user proposes an order.
    #[prop_or_default]
    is_picking: bool,
    /// The index of the operation whose form is open.
    #[prop_or_default]
    chosen: Option<usize>,
    #[prop_or_default]
    choose: Callback<Option<usize>>,
    is_fitted: bool,
    /// The challenge whose gestures replace those of the editor.
    #[prop_or_default]
    challenge: Option<ChallengeView>,
    /// The index of the operation that the challenge's hint points at.
    #[prop_or_default]
    hinted: Option<usize>,
}

/// The diagram of a history, with a button over each operation.
#[component]
fn Board(props: &BoardProps) -> Html {
    let BoardProps { view, check, is_picking, chosen, choose, is_fitted, challenge, hinted } =
        props;
    let page = &use_page_context();
    let drag = use_mut_ref(|| None::<BarDrag>);
    let room = use_node_ref();
    let size = use_element_size(&room);
    let width = if size.width > 0.0 { size.width } else { DEFAULT_WIDTH };

    let slide = Slide { held: use_state_eq(|| None), pressed_at: use_mut_ref(|| None) };
    let release = slide.held.setter();
    use_effect_with(view.clone(), move |_| release.set(None));
    let staged = challenge.as_ref().map(|it| shown_in_challenge(view, it, slide.held.as_ref()));
    let shown: &HistoryView = staged.as_ref().unwrap_or(view);

    // A challenge keeps its first time scale, so that only the moved operation changes its place.
    let name = challenge.as_ref().map(|challenge| challenge.name.clone());
    let first_end = use_memo(name, |name| name.as_ref().map_or(0, |_| axis_end(view)));

    // Freeze the time scale and the height during a drag, or the operation would move away from the pointer.
    let frozen = use_state_eq(|| None::<u32>);
    let end = frozen.unwrap_or_else(|| axis_end(view).max(*first_end));
    let cancel = Callback::from({
        let (session, drag, freeze) = (page.session.clone(), drag.clone(), frozen.setter());
        let (release, pressed_at) = (slide.held.setter(), slide.pressed_at.clone());
        move |()| {
            let (dragged, slid) = (drag.take(), pressed_at.take());
            let is_held = dragged.is_some() || slid.is_some();
            if let Some(dragged) = dragged {
                dragged.cancel(&session);
            }
            freeze.set(None);
            release.set(None);
            is_held
        }
    });
    use_escape(cancel.clone());
    use_second_finger(move || _ = cancel.emit(()));

    let mut figure = Figure::of_link(&view.link);
    // Below a lesson's text, a phone lacks the height for time to run down.
    if page.session.state().section_challenge().is_some() {
        figure.time = Some(TimeDirection::Across);
    }
    let draw = |width: f64| {
        let options = PictureOptions::new(&figure, width, page.language);
        draw_history_board(shown, check.as_ref(), end, &options)
    };
    let fit = use_mut_ref(|| (0.0_f64, 1.0_f64));
    if *is_fitted && frozen.is_none() {
        // The editor keeps room for a reason, so that a new verdict does not move the operations.
        let board = draw(width);
        let is_editor = challenge.is_none();
        let height = if is_editor { board.steady_height } else { board.picture.size.height };

        // A magnified diagram keeps enough width for its labels.
        let needed =
            if view.operations.len() > FEW_OPERATIONS { DEFAULT_WIDTH } else { SHORT_WIDTH };
        let widest = (width / needed).clamp(1.0, MAX_ZOOM);
        fit.replace((height, (size.height / height).clamp(min_zoom(MIN_ZOOM), widest)));
    }

    let (fitted_height, zoom) = *fit.borrow();
    let board = draw(width / zoom);
    use_effect_with((room.clone(), board.bars, zoom), |(room, bars, zoom)| {
        place_buttons(room, bars, *zoom)
    });

    let picture = board.picture;
    let height = match challenge {
        Some(_) => fitted_height,
        None => picture.size.height.max(fitted_height),
    };
    let context = BarContext {
        page,
        axis_end: end,
        freeze: frozen.setter(),
        drag: &drag,
        set_selected: choose,
        check: check.as_ref(),
        proposed: is_picking.then_some(&view.proposed),
        time: picture.time,
        unit: Point::new(board.unit.x * zoom, board.unit.y * zoom),
    };
    let buttons = shown.operations.iter().enumerate().map(|(place, operation)| match challenge {
        Some(challenge) => {
            let original = &view.operations[place];
            let bar = MoveBar { context: &context, slide: &slide, place, operation: original };
            bar.render(challenge, operation, *hinted == Some(place))
        }
        None => context.render_bar(place, operation, *chosen == Some(place)),
    });
    let class = classes!(
        "lab-room",
        is_fitted.then_some("is-fitted"),
        challenge.is_none().then_some("is-steady")
    );
    html! {
        <section ref={room} {class} data-time={picture.time.name()}
            aria-label={OPERATIONS.say(page.language)}>
            <div>
                <svg height={(height * zoom).floor().to_string()} aria-hidden="true">
                    <g transform={format!("scale({zoom:.4})")}><Drawing element={shapes_element(&picture.at_step(u32::MAX))} /></g>
                </svg>
                <div>{ for buttons }</div>
                { reason_in_words(&picture) }
            </div>
        </section>
    }
}

/// Renders the arrows and the order of a picture as sentences, for screen readers.
pub fn reason_in_words(picture: &DiagramPicture) -> Html {
    html! { for sentence in &picture.messages { <p class="hidden">{ sentence }</p> } }
}

/// Renders a box for each consistency model.
fn verdicts(editor: &Editor, language: Language) -> Html {
    let view = &editor.view;
    let entry = |property: &ConsistencyVerdictView| verdict(editor, property, language);
    // An embed has little room, and its author has chosen the initial values.
    let has_initial_field = !view.initial_text.is_empty() && !location::is_embedded();
    html! {
        <>
            <ul class="plain lab-lanes">{ for view.properties.iter().map(entry) }</ul>
            if !view.weaker.is_empty() {
                <details class="lab-weaker">
                    <summary>{ WEAKER.say(language) }</summary>
                    <ul class="plain lab-lanes">{ for view.weaker.iter().map(entry) }</ul>
                </details>
            }
            if has_initial_field { <InitialField text={view.initial_text.clone()} /> }
        </>
    }
}

/// Describes the initial state of the shared object.
pub fn initial_state_text(view: &HistoryView, language: Language) -> String {
    match (view.object, &view.initial) {
        (ObjectType::Register, _) if !view.further_initial.is_empty() => {
            let value = |object: u32| {
                let name = view.object_title(object).unwrap_or_default();
                match view.initial_of(object) {
                    HistoryValue::Nothing => format!("{name} = nil"),
                    value => format!("{name} = {value}"),
                }
            };
            let last = view.operations.iter().map(|it| it.of).max().unwrap_or_default();
            let values = list(language, (0..=last).map(value));
            say!(language, "Initially {values}. ", "最初 {values}。")
        }
        // Imported files rarely state the initial value.
        (ObjectType::Register, HistoryValue::Nothing) if !view.clients.is_empty() => String::new(),
        (ObjectType::Register, HistoryValue::Nothing) => {
            say!(language, "The register is initially empty. ", "寄存器最初为空。")
        }
        (ObjectType::Register, value) => {
            say!(language, "The register initially holds {value}. ", "寄存器最初是 {value}。")
        }
        (ObjectType::Queue, _) => {
            say!(language, "The queue is initially empty. ", "队列最初为空。")
        }
        (ObjectType::Lock, _) => say!(language, "The lock is initially free. ", "锁最初是空闲的。"),
    }
}

/// Puts each operation's button over its bar. The content security policy forbids `style` attributes.
fn place_buttons(room: &NodeRef, bars: &[Rect], zoom: f64) {
    let Some(room) = room.cast::<HtmlElement>() else { return };
    browser::set_style(&room, "--zoom", &format!("{zoom:.3}"));
    for (nth, bar) in bars.iter().enumerate() {
        let button = room.query_selector(&format!("[data-place=\"{nth}\"]")).ok().flatten();
        let Some(button) = button.and_then(|it| it.dyn_into::<HtmlElement>().ok()) else {
            continue;
        };
        let (Point { x, y }, Size { width, height }) = (bar.centre(), bar.size());
        for (name, pixels) in [("left", x), ("top", y), ("width", width), ("height", height)] {
            browser::set_style(&button, name, &format!("{:.1}px", pixels * zoom));
        }
    }
}

fn axis_end(view: &HistoryView) -> u32 {
    let times = view.operations.iter().map(|it| it.end.unwrap_or(it.start));
    let latest = times.max().unwrap_or(0);
    // Leave space after the last operation, also for operations that never return.
    (latest + latest / 8).max(20).next_multiple_of(5)
}

/// Returns the answer to the question whether a history satisfies a model.
pub fn verdict_word(status: VerdictStatus) -> Phrase {
    match status {
        VerdictStatus::Holds => YES,
        VerdictStatus::Violated => NO,
        status => status.title(),
    }
}

/// Returns the meaning of the marks that a verdict draws on the operations, if they need one.
pub fn legend(view: &HistoryView, property: &ConsistencyVerdictView) -> Option<Phrase> {
    let has_answers = view.operations.iter().any(|it| !it.may_return.is_empty());
    match property.status {
        _ if property.name == PROPOSED => None,
        VerdictStatus::Holds if !property.order.is_empty() => {
            Some(if has_answers { ANSWERS } else { NUMBERS })
        }
        VerdictStatus::Violated if !property.arrows.is_empty() => Some(ARROWS),
        // A single operation has no other operation to conflict with.
        VerdictStatus::Violated if property.conflict.len() > 1 => Some(CONFLICT_LEGEND),
        _ => None,
    }
}

fn verdict(editor: &Editor, property: &ConsistencyVerdictView, language: Language) -> Html {
    let (is_shown, onclick) = (editor.explains(property), editor.explain(property));
    html! {
        <li class={classes!("lab-lane", is_shown.then_some("lit"))} key={property.name.clone()}>
            <button type="button" class="lane-head" aria-pressed={is_shown.to_string()} {onclick}>
                { icons::verdict(property.status) }
                <b>{ &property.title }</b>
                <span class={classes!("verdict-word", format!("verdict-{}", property.status))}>{ verdict_word(property.status).say(language) }</span>
            </button>
            <p>{ &property.why }
                if let Some(legend) = legend(&editor.view, property).filter(|_| is_shown) {
                    <span class="quiet">{ " " }{ legend.say(language) }</span>
                }
            </p>
        </li>
    }
}
