//! The stage: an interactive drawing of the processes and the messages in flight.
//!
//! `draw::stage` defines its appearance. This module re-renders the parts that changed, animates
//! them with the playhead, and turns pointer and keyboard input into interventions.

mod hooks;
mod motion;
mod parts;
mod pointer;

use self::hooks::{use_focus, use_motion, use_picture};
use self::parts::{Node, Tokens};
use self::pointer::{Hand, Pull, Roving, sides};
use super::menu::Menu;
use super::menu::network::summary;
use crate::components::{Drawing, drawing, icons};
use crate::context::{Page, use_page};
use crate::platform::viewport::use_size;
use crate::state::{Hindrances, Lit, Shared, State, Thing};
use crate::texts;
use bivalent_draw::stage::{
    Drawn, Frame, Marks, Picture, Scene, across, crowd, groups, latencies, legend, line, links,
    pattern, scale, tenths,
};
use bivalent_draw::{Point, Story};
use bivalent_wire::property::ASSUMPTIONS;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{Status, View};
use bivalent_wire::{phrase, say};
use std::collections::BTreeSet;
use std::rc::Rc;
use yew::prelude::*;

const NETWORK: Phrase = phrase!("Network", "网络");
const DRAW: Phrase = phrase!("Draw a cut", "画线切断");
const DRAW_HINT: Phrase = phrase!(
    "Draw a line between the processes that you want to separate.",
    "在要隔开的进程之间画一条线。"
);
const ONE_SIDE: Phrase =
    phrase!("All processes are on one side of the line.", "所有进程都在线的同一侧。");

/// The stage for the state of the page. `calm` is the throttled view that the caption describes.
pub fn stage(state: &State, view: &Shared<View>, calm: &Shared<View>) -> Html {
    html! {
        <Stage view={view.clone()} calm={calm.clone()} log={state.log.clone()}
            chosen={state.selection.chosen.clone()} menu={state.selection.menu} hindrances={state.hindrances.clone()}
            pointed={state.selection.pointed} lit={state.selection.lit.clone()} complaint={state.toast.as_ref().map(|toast| toast.0)} />
    }
}

#[derive(PartialEq, Properties)]
pub struct StageProps {
    pub view: Shared<View>,
    /// The view for the caption, throttled during playback so that it can be read.
    pub calm: Shared<View>,
    pub log: Shared<Story>,
    pub chosen: Option<Thing>,
    /// True if the menu of the selected item is open.
    pub menu: bool,
    /// The reasons why interventions are currently impossible.
    pub hindrances: Hindrances,
    /// The step that is hovered or focused.
    pub pointed: Option<u32>,
    /// The property whose witness is highlighted.
    pub lit: Option<Lit>,
    /// The id of the current error toast. A new one resets a drag that the engine rejected.
    pub complaint: Option<u32>,
}

#[component]
pub fn Stage(props: &StageProps) -> Html {
    let page = &use_page();
    let (panel, drawn_on, throng) = (use_node_ref(), use_node_ref(), use_node_ref());
    let size = use_size(&panel);
    let pull = use_state_eq(Pull::default);
    let armed = use_state_eq(|| false);
    let drag = use_mut_ref(|| None);
    let drawn = use_mut_ref(Drawn::default);
    let (roving, roving_link) = (use_state_eq(|| None), use_state_eq(|| None));
    let is_presented = page.session.state().layout.is_presenting();
    let frame = if is_presented { Frame::presented } else { Frame::new };
    let frame = frame(size, &props.view.processes);
    let picture = use_picture(&props.view, &panel, frame, *pull, &drawn);
    let count = props.view.processes.len();
    let groups = use_memo((props.view.cuts.clone(), count), |_| groups(&props.view));

    let (held, back) = (drag.clone(), pull.setter());
    use_effect_with((props.view.clone(), props.complaint), move |_| {
        if !pointer::is_pulling(&held) {
            back.set(Pull::Nothing);
        }
    });
    use_motion(&picture, (*roving).clone(), &drawn_on, &throng, &drawn);
    let (takes_focus, onfocusin) = use_focus(&props.view, (*roving).clone());

    let hand = Hand {
        session: page.session.clone(),
        picture: picture.clone(),
        drawn: drawn.clone(),
        groups: groups.clone(),
        armed: *armed,
        drawing: drawn_on.clone(),
        drag,
        pull: pull.setter(),
        roving: Roving { message: roving.setter(), takes_focus, link: roving_link.setter() },
    };
    let up = {
        let (armed, done) = (armed.setter(), hand.up());
        Callback::from(move |event: PointerEvent| {
            armed.set(false);
            done.emit(event);
        })
    };
    let here = Here { page, props, picture: &picture, pull: *pull };
    let marks = Rc::new(here.marks(*roving_link));
    let scene = Scene { picture: &picture, language: page.language, marks: &marks };
    let view_box = format!("0 0 {} {}", tenths(frame.width), tenths(frame.height));
    let around = [scale(&scene), Some(legend(&scene)), latencies(&scene, pull.moved())];
    let class = classes!("stage-drawing", armed.then_some("armed"));
    html! {
        <section class="panel stage" aria-label={texts::STAGE.say(page.language)}>
            <div class="stage-room" ref={panel}>
                if size.0 > 0.0 {
                    if picture.is_crowded() {
                        <svg ref={throng} class="crowd" viewBox={view_box.clone()} aria-hidden="true">
                            { drawing(&crowd(&picture, &picture.places(picture.start()))) }
                        </svg>
                    }
                    <svg ref={drawn_on} {class} role="group"
                        aria-label={texts::STAGE.say(page.language)} viewBox={view_box}
                        onpointerdown={hand.down()} onpointermove={hand.travel()}
                        onpointerup={up} onpointercancel={hand.cancel()}
                        onclick={hand.click()} onkeydown={hand.key()} {onfocusin}>
                        <Drawing element={pattern()} />
                        <Drawing element={links(&scene)} />
                        { for around.iter().flatten().map(drawing) }
                        { here.line() }
                        <g>
                            { for props.view.processes.iter().map(|process| html! {
                                <Node key={process.id} id={process.id} picture={picture.clone()}
                                    marks={marks.clone()} />
                            }) }
                        </g>
                        <Tokens picture={picture.clone()} marks={marks.clone()} roving={(*roving).clone()} />
                    </svg>
                }
                { here.cut_words(*armed) }
                { tools(page, props, &armed) }
                if props.menu { { here.menu(&drawn.borrow().places) } }
            </div>
            { caption(&props.calm, page.language) }
        </section>
    }
}

/// The buttons for the network menu and for drawing a partition.
fn tools(page: &Page, props: &StageProps, armed: &UseStateHandle<bool>) -> Html {
    let session = page.session.clone();
    let open = Callback::from(move |_: MouseEvent| session.choose(Thing::Network));
    let (arm, now) = (armed.setter(), **armed);
    let arm = Callback::from(move |_: MouseEvent| arm.set(!now));
    let summary = summary(&props.view, page.language);
    html! {
        <div class="stage-tools">
            <span data-network="">
                <button type="button" class="chip network-button" role="button" aria-haspopup="dialog"
                    onclick={open}>
                    { icons::network() }<b>{ NETWORK.say(page.language) }</b>
                    if !summary.is_empty() { <span class="network-summary">{ summary }</span> }
                </button>
            </span>
            <button type="button" class="chip" aria-pressed={now.to_string()} onclick={arm}
                title={DRAW_HINT.say(page.language)}>
                { icons::cut() }<span>{ DRAW.say(page.language) }</span>
            </button>
        </div>
    }
}

/// The caption: the current step's event, with notes, assumptions and warnings.
fn caption(view: &View, language: Language) -> Html {
    html! {
        <div class="caption">
            <p class="happened">
                <span class="quiet">{ texts::time(language, view.now) }</span>{ " " }
                { &view.happened }
                if view.quiescent {
                    <span class="quiet">{ language.gap() }{ texts::OVER.say(language) }</span>
                }
            </p>
            { for view.notes.iter().filter(|note| note.step == view.step).map(|note| html! {
                <p class="note">
                    <b>{ texts::NOTE.say(language) }</b>{ " " }{ &note.text }
                </p>
            }) }
            if let Some(told) = texts::unlisted(language, view) { <p class="quiet">{ told }</p> }
            { premises(view) }
            { for view.warnings.iter().map(|warning| html! { <p class="warning">{ warning }</p> }) }
        </div>
    }
}

/// The protocol's assumptions and whether they hold, if the run declares any.
fn premises(view: &View) -> Html {
    let Some(lane) = view.lanes.iter().find(|lane| lane.name == ASSUMPTIONS) else {
        return html! {};
    };
    let is_off = lane.verdict == Status::Impossible;
    html! {
        <p class={classes!("premises", if is_off { "warning" } else { "quiet" })}>
            { icons::verdict(lane.verdict) }<span>{ &lane.why }</span>
        </p>
    }
}

/// The context for one render of the stage.
struct Here<'a> {
    page: &'a Page,
    props: &'a StageProps,
    picture: &'a Picture,
    pull: Pull,
}

impl Here<'_> {
    fn marks(&self, link: Option<(u32, u32)>) -> Marks {
        Marks {
            chosen: self.props.chosen.clone(),
            pointed: self.pointed(),
            proves: self.proving(),
            off: self.sides().map(|(off, _)| off),
            link,
        }
    }

    /// Returns the processes at which the highlighted witness's events happened.
    fn proving(&self) -> BTreeSet<u32> {
        let steps = self.props.lit.iter().flat_map(|lit| &lit.witness);
        steps.filter_map(|step| self.props.log.get(step)?.process).collect()
    }

    /// Returns the process of the hovered event.
    fn pointed(&self) -> Option<u32> {
        let step = self.props.pointed?;
        self.props.log.get(&step)?.process
    }

    /// Returns the processes on each side of the partition line being drawn.
    fn sides(&self) -> Option<(Vec<u32>, Vec<u32>)> {
        match self.pull {
            Pull::Line(from, to) => Some(sides(self.picture, from, to)),
            _ => None,
        }
    }

    /// The preview of the partition line or message being drawn.
    fn line(&self) -> Html {
        if let Pull::Message(from, to) = self.pull {
            let Some(way) = self.picture.way(from, to) else { return html! {} };
            return html! {
                <g class="drawn-message" aria-hidden="true">
                    <path d={line(way.from, way.to)} /><path class="head" d={way.head(12.0)} />
                </g>
            };
        }
        let Pull::Line(from, to) = self.pull else { return html! {} };
        let frame = &self.picture.frame;
        let (start, end) = across(from, to, (frame.width, frame.height));
        html! {
            <g class="cut-line" aria-hidden="true">
                <path class="reaches" d={line(start, end)} />
                <path class="drawn" d={line(from, to)} />
            </g>
        }
    }

    /// A status line that describes the effect of the current drag.
    fn cut_words(&self, armed: bool) -> Html {
        let (language, view) = (self.page.language, &self.props.view);
        let words = match self.sides() {
            _ if let Pull::Message(from, to) = self.pull => {
                texts::sends(language, &view.name(from), &view.name(to))
            }
            Some((off, rest)) if !off.is_empty() && !rest.is_empty() => {
                let who = |ids: &[u32]| list(language, ids.iter().map(|id| view.name(*id)));
                let (off, rest) = (who(&off), who(&rest));
                say!(language, "Cuts {off} off from {rest}", "将 {off} 与 {rest} 隔离")
            }
            Some(_) => ONE_SIDE.say(language).to_owned(),
            None if armed => DRAW_HINT.say(language).to_owned(),
            None => return html! {},
        };
        html! { <p class="cut-words" role="status">{ words }</p> }
    }

    fn menu(&self, places: &[Point]) -> Html {
        let Some(thing) = self.props.chosen.clone() else { return html! {} };
        let Some(at) = self.place_of(&thing, places) else { return html! {} };
        let key = thing.selector();
        let Frame { width, height, zoom, .. } = self.picture.frame;
        let [at, room] = [at, (width, height)].map(|(x, y)| (x * zoom, y * zoom));
        html! {
            <Menu {key} view={self.props.view.clone()} hindrances={self.props.hindrances.clone()}
                {thing} {at} {room} />
        }
    }

    /// Returns the position of an item's menu. Items that are not drawn get the bottom left corner.
    fn place_of(&self, thing: &Thing, places: &[Point]) -> Option<Point> {
        let view = &self.props.view;
        let corner = (0.0, self.picture.frame.height);
        match thing {
            Thing::Process(id) => view.process(*id).and_then(|_| self.picture.at(*id)),
            Thing::Message(id) => {
                let place = view.messages.iter().position(|message| message.id == *id)?;
                Some(places.get(place).copied().unwrap_or(corner))
            }
            Thing::Link(a, b) => {
                let (a, b) = (self.picture.at(*a)?, self.picture.at(*b)?);
                Some((f64::midpoint(a.0, b.0), f64::midpoint(a.1, b.1)))
            }
            Thing::Network => Some(corner),
            Thing::Event(_) => None,
        }
    }
}
