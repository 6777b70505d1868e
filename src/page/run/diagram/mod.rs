//! The space-time diagram: a line per process and an arrow per message, with time running to the
//! right or down.
//!
//! A [`DiagramCanvas`] paints it on a canvas and handles pointer, wheel and keyboard input. The buttons,
//! the caption and the arrow menu are ordinary components.

pub mod arrow;
mod caption;
pub mod filters;
mod scene;
pub mod zoom;

use self::arrow::ArrowMenu;
use self::caption::{Caption, render_caption};
use self::filters::{ViewMenu, filters};
use self::scene::{DiagramCanvas, DiagramData};
use self::zoom::Arrangement;
use crate::components::fitted::{max_zoom, shows_details, slide_zoom};
use crate::components::{
    Controller, IconButton, icons, on_set, state_setter, toggle_chip, use_following_state,
};
use crate::context::{PageContext, use_page_context};
use crate::platform::press::use_escape;
use crate::platform::theme::Theme;
use crate::platform::touch::use_touch_drag;
use crate::platform::viewport::{use_element_size, use_is_narrow_layout, use_resolved_theme};
use crate::state::{IdentityRc, PropertyHighlight};
use crate::texts;
use bivalent_draw::{
    Camera, CausalCone, CrossingMessages, Cut, DiagramInput, EventCache, LayoutCache,
    MovableDelivery, PlanOptions, RunExtent, Timestamps, directions,
};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::link::figure::{Figure, TimeDirection};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase, agreeing};
use bivalent_wire::{Command, DiagramAxis, Gesture, InputView, RunView, ShownClocks};
use std::rc::Rc;
use yew::prelude::*;

const BY_LAMPORT: Phrase = phrase!("Lamport", "Lamport");
const ABOUT_ORDER: Phrase = phrase!(
    "In step order: every cause comes before its effect",
    "按步骤顺序：每个原因都在其结果之前"
);
const ABOUT_LAMPORT: Phrase = phrase!(
    "By Lamport timestamp: one more than the largest among its causes",
    "按 Lamport 时间戳：比它所有原因的最大时间戳大一"
);
const ABOUT_TIME: Phrase = phrase!("By the virtual time of the run", "按运行的虚拟时间");
const STAMPS: Phrase = phrase!("Timestamps and cut", "时间戳与割线");
const LAMPORT_CLOCK: Phrase = phrase!("Lamport clock", "Lamport 时钟");
const ABOUT_LAMPORT_CLOCK: Phrase = phrase!(
    "Labels each event with its Lamport timestamp: the largest one it knows of, plus one",
    "为每个事件标上 Lamport 时间戳：它所知的最大时间戳加一"
);
const VECTOR_CLOCK: Phrase = phrase!("Vector clock", "向量时钟");
const ABOUT_VECTOR_CLOCK: Phrase = phrase!(
    "Labels each event with its vector timestamp: how many events of each process it knows of",
    "为每个事件标上向量时间戳：它知道每个进程的多少个事件"
);
const HYBRID_CLOCK: Phrase = phrase!("Hybrid clock", "混合时钟");
const ABOUT_HYBRID_CLOCK: Phrase = phrase!(
    "Labels each event with the latest physical clock reading it knows of (ms), plus a counter for when that does not advance",
    "为每个事件标上它所知的最大物理时钟读数（毫秒）；读数不变时递增计数器"
);
const HIDE: Phrase = phrase!("Hide timestamps", "隐藏时间戳");
const ABOUT_HIDE: Phrase = phrase!(
    "Work them out yourself, and point at an event to see whether you were right",
    "先自己推算，再点事件核对答案"
);
const SHOW: Phrase = phrase!("Show timestamps", "显示时间戳");
const ABOUT_SHOW: Phrase = phrase!("Shows the timestamp of every event", "显示每个事件的时间戳");
const CUT: Phrase = phrase!("Cut", "割线");
const ABOUT_CUT: Phrase = phrase!(
    "Drag the cut at each process. Is it consistent: a possible global state?",
    "在每个进程上拖动割线。它是一致割，即可能的全局状态吗？"
);
const STRAIGHTEN: Phrase = phrase!("Straighten the cut", "把割线拉直");
const BACK: Phrase = phrase!("Back to the run", "回到原来的运行");
const STRAIGHT: Phrase = phrase!(
    "Every event has moved along its own line, so the cut is now a single instant. No process can distinguish this run from the real one.",
    "每个事件都沿自己的线滑动，割线成了一个时刻。没有哪个进程能看出这与真实运行的区别。"
);
const ZOOM_IN: Phrase = phrase!("Zoom in", "放大");
const ZOOM_OUT: Phrase = phrase!("Zoom out", "缩小");
const FIT: Phrase = phrase!("Zoom to fit", "缩放到合适大小");
const SHOW_ALL: Phrase = phrase!("Show all", "显示全部");
const ABOUT_SHOW_ALL: Phrase = phrase!(
    "Draws every step and message, not only those that matter",
    "画出每一步和每条消息，而不只是关键的那些"
);
const KEY_HELP: Phrase = phrase!(
    "Arrow keys move from event to event, Enter goes to its step, M changes when its message arrives, X places the cut after it, plus, minus and 0 zoom.",
    "方向键在事件之间移动，回车键转到该步，M 键改变其消息的到达时间，X 键让割线从它之后穿过，加号、减号和 0 缩放。"
);
const SEND_HELP: Phrase = phrase!(
    "To send a message, press D and two process numbers, as in D 0 1.",
    "要发送消息，请按 D 键，再按两个进程的编号，例如 D 0 1。"
);
const EVENT_HELP: Phrase =
    phrase!(" The same number twice draws an internal event.", "两次按同一编号则画出内部事件。");
const DROP_HELP: Phrase =
    phrase!(" Space drops the message that the event receives.", "空格键丢弃该事件收到的消息。");

/// The maximum number of events that are listed for screen readers.
const MAX_LISTED: usize = 30;

/// The zoom factor of one press of a button or a key.
const ZOOM_STEP: f64 = 1.4;

#[derive(Clone, PartialEq, Properties)]
pub struct DiagramProps {
    pub theme: Theme,
    pub view: IdentityRc<RunView>,
    pub log: IdentityRc<EventCache>,
    /// The step that is hovered or focused.
    pub hovered_step: Option<u32>,
    /// The property whose evidence (the events that explain its verdict) is highlighted.
    pub highlight: Option<PropertyHighlight>,
    /// The steps in focus. If there are any, all others are dimmed.
    #[prop_or_default]
    pub focus: Vec<u32>,
    /// True to lay the diagram out as a figure.
    #[prop_or_default]
    pub is_figure: bool,
    /// True to keep the drawing of the figure's player. A run whose time goes across is compressed to fit.
    #[prop_or_default]
    pub keeps_frame: bool,
    /// The last step that the run shares with its original. Steps up to it are dimmed.
    #[prop_or_default]
    pub fork: Option<u32>,
}

/// The diagram without the script's stops, for a figure or a lesson, whose track has its own letters.
#[component]
pub fn DiagramWithoutStops(props: &DiagramProps) -> Html {
    let view = use_memo(props.view.clone(), |view| {
        let mut view = (**view).clone();
        view.script.stops.clear();
        IdentityRc::new(view)
    });
    html! { <Diagram view={(*view).clone()} ..props.clone() /> }
}

#[component]
pub fn Diagram(props: &DiagramProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let state = page.session.state();
    let is_illustration = state.section_role().is_some();
    let room = use_node_ref();
    let canvas = use_node_ref();
    let menu = use_node_ref();
    let size = use_element_size(&room);
    let max_zoom = state.shows_card().then(|| max_zoom(&state, size));
    let shade = use_resolved_theme(props.theme);
    let axis = use_state_eq(DiagramAxis::default);
    let cut = use_state_eq(|| None::<Cut>);
    // Drawing by hand and moving a cut need a place for every step.
    let is_drawn = props.view.by_hand && !props.keeps_frame;
    let needs_every_step = is_drawn || cut.is_some() && props.view.trace.is_none();
    let shown_axis = if needs_every_step && !axis.shows_all() { DiagramAxis::Order } else { *axis };
    let chosen = use_state_eq(|| None::<String>);
    let events = props.log.clone();
    let (figure, set_figure) = use_figure(&props.view);
    let cone = use_memo((events.clone(), props.hovered_step), |(events, pointed)| {
        let step = pointed.filter(|step| events.contains_step(step))?;
        Some(CausalCone::new(events, step))
    });
    // Apply a toggle locally at once, because the next click may come before the engine's answer.
    let clocks = use_following_state(props.view.clocks);
    let rows = props.view.processes.len();
    let timestamps = use_memo((events.clone(), rows, *clocks), |(events, rows, clocks)| {
        Timestamps::new(events, *rows, *clocks)
    });
    // A figure does not turn when the reader changes its run.
    let original = use_mut_ref(|| None::<(f64, TimeDirection)>);
    let is_changed = props.is_figure && (props.view.script.is_changed || props.fork.is_some());
    let kept = original.borrow().filter(|(width, _)| is_changed && *width == size.width);
    let time = figure.time_in(&props.view).or(kept.map(|(_, time)| time));
    let choices = (figure.hidden.clone(), time, shown_axis, *clocks, language);
    let inputs = (props.view.clone(), events.clone(), props.focus.clone(), size, max_zoom, choices);
    let planned = use_memo(inputs, |(view, events, focus, ..)| {
        let cache = LayoutCache::new(view, events).hiding(&figure.hidden);
        let arrange_at = |time: TimeDirection, zoom: f64| {
            let size = size.scaled_by(1.0 / zoom);
            let mut camera =
                Camera::directed(shown_axis, time, size, cache.rows(), RunExtent::default());
            camera.fit_header(view);
            let options = PlanOptions {
                focus,
                is_figure: props.is_figure,
                ..PlanOptions::new(&camera, &timestamps, language)
            };
            let cache = cache.clone().planned(view, events, options);
            let fits = cache.plan.length <= options.width + 1.0;
            Arrangement { fits, index: Rc::new(cache), time, zoom }
        };
        let arrange = |time| match max_zoom {
            Some(_) if is_illustration => {
                zoom::fill(size.turned(time), cache.rows(), |zoom| arrange_at(time, zoom))
            }
            Some(max_zoom) => {
                let min_zoom = zoom::min_zoom(view, slide_zoom(&state, size));
                let room = size.turned(time);
                zoom::fit(room, cache.rows(), min_zoom, max_zoom, |zoom| arrange_at(time, zoom))
            }
            None => arrange_at(time, 1.0),
        };
        // The clocks' events need as much length either way, so the longer side shows more of them.
        // Comparing the two layouts instead would turn a diagram while its run grows.
        let needs_longer_side = props.is_figure && !props.keeps_frame && is_about_clocks(view);
        // Unless the user asks, time runs down only where there is more room for it.
        let stays_across = shown_axis.shows_all()
            || needs_longer_side && size.height < size.width
            || max_zoom.is_some() && !props.is_figure && size.height < size.width
            || size.height < size.width * if props.is_figure { 0.6 } else { 0.78 };
        let time = time.or(stays_across.then_some(TimeDirection::Across));
        let (time, other) = directions(time, size.width, cache.rows());
        let tried = arrange(time);
        other.filter(|_| props.is_figure && !is_changed && !tried.fits).map_or(tried, arrange)
    });
    let Arrangement { fits, index, time, zoom } = (*planned).clone();
    if !is_changed {
        original.replace(Some((size.width, time)));
    }
    zoom::use_least_height(&room, zoom::least_height(shown_axis, index.rows()));
    let is_tall = index.rows() > zoom::FEW_LINES;

    let is_straight = use_state_eq(|| false);
    let scene = use_memo((), |()| {
        let bend = cut.setter();
        let straighten = is_straight.setter();
        let bend = Callback::from(move |cut| {
            straighten.set(false);
            bend.set(Some(cut));
        });
        let choose = state_setter(&chosen);
        DiagramCanvas::new(page.session.clone(), canvas.clone(), menu.clone(), choose, bend)
    });
    let scene = (*scene).clone();
    let run = DiagramInput { view: &props.view, events: &events, cache: &index, reordering: None };
    let counts = (*cone).as_ref().map_or_default(|cone| cone.count(run.drawn_steps(shown_axis)));
    let delivery =
        chosen.as_ref().and_then(|message| MovableDelivery::from_message_id(run, message));
    let severed = cut.as_ref().map(|cut| cut.crossing_messages(run));
    let can_bend = severed.as_ref().is_some_and(CrossingMessages::is_consistent);
    let is_bent = can_bend && *is_straight;
    let told = severed.map(|severed| match is_bent {
        true => STRAIGHT.say(language).to_owned(),
        false => severed.describe(run, language),
    });
    let deps = (props.view.clone(), events.clone(), (*cut).clone(), is_bent);
    let straight = use_memo(deps, |(_, _, cut, is_bent)| {
        cut.as_ref().filter(|_| *is_bent).map(|cut| cut.reorder(run))
    });
    let bend = can_bend.then(|| {
        let (axis, straighten) = (axis.setter(), is_straight.setter());
        let onclick = Callback::from(move |_: MouseEvent| {
            axis.set(DiagramAxis::Order);
            straighten.set(!is_bent);
        });
        (if is_bent { BACK } else { STRAIGHTEN }, onclick)
    });
    // The workbench has a panel that lists the events.
    let listed = state.shows_card().then(|| event_list(run, shown_axis, props.is_figure, language));
    let acts_at_once = state.shows_card() && !state.is_exercise();
    let is_direct = acts_at_once && props.view.trace.is_none() && !props.view.by_hand;
    let can_drop = is_direct && state.open_challenge().is_none_or(|it| it.accepts(Gesture::Drop));
    let failure = props.highlight.as_ref().filter(|lit| lit.is_failure);
    // The texts of a trace and the values of a program would lose their room.
    let can_compress = props.view.trace.is_none() && props.view.value_bands.is_none();
    let shown = DiagramData {
        language,
        shade,
        size: size.scaled_by(1.0 / zoom),
        zoom,
        is_direct,
        time,
        fork: props.fork,
        keeps_frame: props.keeps_frame && can_compress && !time.is_down(),
        axis: shown_axis,
        focus: props.focus.clone(),
        view: props.view.clone(),
        log: events.clone(),
        index: index.clone(),
        cone: cone.clone(),
        witness: failure.map_or_default(|lit| lit.witness.clone()),
        selected_message: (*chosen).clone(),
        clocks: timestamps.clone(),
        cut: (*cut).clone(),
        straight,
        slide_progress: 1.0,
    };
    let behind = Cut::after_step(props.view.step, rows);
    let touched = scene.clone();
    use_touch_drag(&room, move || touched.is_dragging_part());
    let cancelled = scene.clone();
    use_escape(Callback::from(move |()| cancelled.cancel_drag()));
    let showing = scene.clone();
    use_effect(move || showing.set_data(shown));
    use_clock_release(page);
    let is_narrow = use_is_narrow_layout();
    let mut toggles = Some(clock_toggles(page, &clocks, &cut, behind));
    let mut zooms = Some(zoom_buttons(language, &scene));
    let mut choice = Some(axes(language, &axis, shown_axis));
    let is_tight = is_narrow || state.shows_card();
    let in_menu = [
        choice.take_if(|_| state.shows_card()),
        toggles.take_if(|_| is_tight || !is_about_clocks(&props.view)),
        zooms.take_if(|_| is_tight),
    ];
    let has_menu = in_menu.iter().any(Option::is_some);
    let in_menu = has_menu.then(|| in_menu.into_iter().flatten().collect::<Html>());
    let can_scroll = !state.shows_card() || !fits || shown_axis.shows_all();
    let caption = Caption {
        run,
        cone: &cone,
        counts,
        timestamps: &timestamps,
        cut: told,
        bend,
        carry: scene.on(DiagramCanvas::select_delivery),
    };
    let summary = summary(language, &props.view, &events);
    let can_send = props.view.inputs.iter().any(InputView::is_send);
    html! {
        <section class={classes!("panel", "diagram", state.shows_card().then_some("fitted"), clocks.any().then_some("with-clocks"), is_tall.then_some("is-tall"))} aria-label={texts::DIAGRAM_TITLE.say(language)}>
            if shows_details(&state) {
                <header class="panel-head">
                    <h2>{ texts::DIAGRAM_TITLE.say(language) }</h2>
                    <ViewMenu view={props.view.clone()} figure={figure.clone()} time={Some(time)} tools={in_menu} onchange={set_figure.clone()} />
                    { choice }{ toggles }{ zooms }
                </header>
            }
            <>{ listed }</>
            <div ref={room} class="diagram-room" tabindex="0" role="application"
                aria-label={texts::DIAGRAM_TITLE.say(language)} aria-describedby={if can_send { "diagram-send diagram-how diagram-caption" } else { "diagram-how diagram-caption" }}
                onkeydown={scene.on(DiagramCanvas::handle_keydown)}>
                <p id="diagram-how" class="hidden">{ KEY_HELP.say(language) }if can_drop { { DROP_HELP.say(language) } }</p>
                <canvas ref={canvas} class="diagram-drawing" role="img" aria-label={summary}
                    onpointerdown={scene.on(DiagramCanvas::handle_pointer_down)} onpointermove={scene.on(DiagramCanvas::handle_pointer_move)}
                    onpointerup={scene.on(DiagramCanvas::handle_pointer_up)} onpointercancel={scene.on(DiagramCanvas::handle_pointer_cancel)}
                    onpointerleave={scene.on(DiagramCanvas::handle_pointer_leave)} onwheel={can_scroll.then(|| scene.on(DiagramCanvas::handle_wheel))}
                    oncontextmenu={scene.on(DiagramCanvas::handle_context_menu)} />
                if can_send {
                    <p id="diagram-send" class="diagram-send">
                        { SEND_HELP.say(language) }if props.view.by_hand { { EVENT_HELP.say(language) } }
                    </p>
                }
                if let Some(delivery) = delivery {
                    <ArrowMenu node={menu} {delivery} view={props.view.clone()}
                        onclose={scene.on(|scene, ()| scene.close_menu())} />
                }
            </div>
            { render_caption(page, &caption) }
            if props.view.trace.is_some() && !props.is_figure && !state.shows_card() {
                <div class="trace-filters">{ filters(&props.view, &figure, &set_figure, language) }</div>
            }
        </section>
    }
}

/// True on the pages whose subject is timestamps or cuts.
fn is_about_clocks(view: &RunView) -> bool {
    view.curve.is_some() || view.inputs.iter().any(InputView::is_send)
}

/// Releases the clock, which a picture may hold, when the picture disappears.
#[hook]
pub fn use_clock_release(page: &PageContext) {
    let session = page.session.clone();
    use_effect_with(page.session.clone(), |_| move || session.hold_clock(false));
}

/// Returns the figure in the run's link, and a callback that replaces it.
#[hook]
pub fn use_figure(view: &IdentityRc<RunView>) -> (Figure, Callback<Figure>) {
    let session = use_page_context().session;
    let linked = use_memo(view.link.clone(), |link| Figure::of_link(link));
    // A change applies at once, because the next click may come before the engine's answer.
    let figure = use_following_state((*linked).clone());
    let (set, view) = (figure.setter(), view.clone());
    let onchange = Callback::from(move |next: Figure| {
        let next = Figure { captions: view.notes.clone(), ..next };
        let (parameter, value) = (Figure::PARAMETER.to_owned(), next.fields().join("&"));
        session.send_request(Command::Set { parameter, value });
        set.set(next);
    });
    ((*figure).clone(), onchange)
}

/// Returns the diagram's description for screen readers.
fn summary(language: Language, view: &RunView, log: &EventCache) -> String {
    // Step 0 is the start of the run, and no event.
    let events = log.len() as u32 - u32::from(log.contains_step(&0));
    let (processes, step) = (view.processes.len() as u32, view.step);
    let event_noun = agreeing(events, "event", "events");
    let process_noun = agreeing(processes, "process", "processes");
    say!(
        language,
        "Space-time diagram of {events} {event_noun} at {processes} {process_noun}, at step {step}",
        "时空图：{processes} 个进程，{events} 个事件，当前为第 {step} 步"
    )
}

/// Lists the latest drawn events for screen readers. Only a figure shows what has yet to happen.
fn event_list(
    run: DiagramInput<'_>,
    axis: DiagramAxis,
    is_figure: bool,
    language: Language,
) -> Html {
    let mut steps = run.drawn_steps(axis);
    steps.retain(|step| is_figure || *step <= run.view.step);
    steps.compact_sort();
    steps.dedup();

    let latest = &steps[steps.len().saturating_sub(MAX_LISTED)..];
    let events = latest.iter().filter_map(|step| run.events.get(step));
    html! {
        <ul class="hidden" aria-label={say!(language, "Events in the diagram", "时空图中的事件")}>
            { for events.map(|event| html! { <li>{ &event.text }</li> }) }
        </ul>
    }
}

/// Renders *Show all* and, while all steps are shown, the choice of their axis.
fn axes(language: Language, axis: &UseStateHandle<DiagramAxis>, shown: DiagramAxis) -> Html {
    let is_forced = shown != **axis;
    let other = if shown.shows_all() { DiagramAxis::Causal } else { DiagramAxis::Order };
    let choice = |(value, word, about): (DiagramAxis, Phrase, Phrase)| {
        let about = Some(about.say(language));
        toggle_chip(word.say(language), about, shown == value, on_set(axis, value))
    };
    let all = [
        (DiagramAxis::Order, texts::AXIS_BY_STEP_LABEL, ABOUT_ORDER),
        (DiagramAxis::Lamport, BY_LAMPORT, ABOUT_LAMPORT),
        (DiagramAxis::Time, texts::AXIS_BY_TIME_LABEL, ABOUT_TIME),
    ];
    html! {
        <div class="axes" role="group" aria-label={texts::DIAGRAM_AXIS_LABEL.say(language)}>
            if !is_forced {
                { toggle_chip(SHOW_ALL.say(language), Some(ABOUT_SHOW_ALL.say(language)), shown.shows_all(), on_set(axis, other)) }
            }
            { for all.into_iter().filter(|_| shown.shows_all()).map(choice) }
        </div>
    }
}

/// Renders the toggles for logical clocks, for hiding their timestamps as an exercise, and for the
/// cut (a line that splits the events into past and future).
fn clock_toggles(
    page: &PageContext,
    clocks: &UseStateHandle<ShownClocks>,
    cut: &UseStateHandle<Option<Cut>>,
    behind: Cut,
) -> Html {
    let language = page.language;
    let chip = |is_on: bool, word: Phrase, about: Phrase, onclick: Callback<MouseEvent>| {
        toggle_chip(word.say(language), Some(about.say(language)), is_on, onclick)
    };
    let now = **clocks;
    let (hide, about_hide) = if now.hidden { (SHOW, ABOUT_SHOW) } else { (HIDE, ABOUT_HIDE) };
    let set = |next: ShownClocks| {
        let clocks = clocks.setter();
        page.session.callback(move |session| {
            clocks.set(next);
            session.show_clocks(next);
        })
    };
    let sever = on_set(cut, cut.is_none().then_some(behind));
    html! {
        <div class="axes" role="group" aria-label={STAMPS.say(language)}>
            { chip(now.lamport, LAMPORT_CLOCK, ABOUT_LAMPORT_CLOCK, set(ShownClocks { lamport: !now.lamport, ..now })) }
            { chip(now.vector, VECTOR_CLOCK, ABOUT_VECTOR_CLOCK, set(ShownClocks { vector: !now.vector, ..now })) }
            { chip(now.hybrid, HYBRID_CLOCK, ABOUT_HYBRID_CLOCK, set(ShownClocks { hybrid: !now.hybrid, ..now })) }
            if now.any() {
                { chip(false, hide, about_hide, set(ShownClocks { hidden: !now.hidden, ..now })) }
            }
            { chip(cut.is_some(), CUT, ABOUT_CUT, sever) }
        </div>
    }
}

fn zoom_buttons(language: Language, scene: &DiagramCanvas) -> Html {
    let tool = |icon: Html, word: Phrase, key_hint: &'static str, onclick: Callback<()>| {
        html! { <IconButton {icon} label={word.say(language)} {key_hint} {onclick} /> }
    };
    html! {
        <div class="zooms">
            { tool(icons::zoom_out(), ZOOM_OUT, "−", scene.on(|scene, ()| scene.zoom(1.0 / ZOOM_STEP))) }
            { tool(icons::zoom_to_fit(), FIT, "0", scene.on(|scene, ()| scene.zoom_to_fit())) }
            { tool(icons::zoom_in(), ZOOM_IN, "+", scene.on(|scene, ()| scene.zoom(ZOOM_STEP))) }
        </div>
    }
}
