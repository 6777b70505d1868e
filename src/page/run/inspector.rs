//! The inspector panel: details of the selected process, message or event.

use crate::components::{Fields, Mark, icons, use_entry};
use crate::context::{Page, use_page};
use crate::state::event_log::Consumer;
use crate::state::{SelectionAction, Shared, Thing};
use crate::texts;
use bivalent_draw as draw;
use bivalent_wire::intervention::{Action as RunAction, LocalClock, ProcessId, TimerId};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{EventView, MessageView, Passage, ProcessView, TimerView, View};
use bivalent_wire::{phrase, say};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const PROCESSES: Phrase = phrase!("Processes", "进程");
const ALL: Phrase = phrase!("Show all", "显示全部");
const UNCHANGED: Phrase = phrase!("This step changed nothing here.", "这一步没有改变它。");
const INBOX: Phrase = phrase!("On the way to it", "正在发往它的消息");
const EMPTY_INBOX: Phrase = phrase!("No messages are on the way to it.", "没有发往它的消息。");
const LAST_DID: Phrase = phrase!("What it did recently", "它最近做了什么");
const CAUSE: Phrase = phrase!("Its cause", "起因");
const CAUSES: Phrase = phrase!("What led to it", "由什么引起");
const EFFECT: Phrase = phrase!("Its effect", "结果");
const STILL_UNDER_WAY: Phrase = phrase!("It is still in flight.", "它还在途中。");
const FATE_UNKNOWN: Phrase = phrase!(
    "It is not in flight at this step, and the steps taken so far do not show what became of it.",
    "在这一步它不在途中，已走过的步骤里也看不到它的下落。"
);
const NOT_YET: Phrase = phrase!(
    "At this step it has not been sent yet, or has already arrived.",
    "在这一步，它还没有发出，或者已经到达。"
);
const WAS_LOST: Phrase = phrase!("It was lost:", "它丢失了：");
const WAS_IGNORED: Phrase = phrase!("It was ignored, because", "它被忽略了，因为");
const SENT_HERE: Phrase = phrase!("Messages sent", "发出的消息");
const NO_CAUSE: Phrase =
    phrase!("Nothing came before it: the run starts here.", "之前没有事件：运行从这里开始。");
const WHEN: Phrase = phrase!("time", "时刻");
const LAMPORT: Phrase = phrase!("Lamport time", "Lamport 时间");
const TIMESTAMP: Phrase = phrase!("timestamp", "时间戳");
const PLACE: Phrase = phrase!("at", "发生在");
const DECIDED: Phrase = phrase!("decided", "决定");
const PROPOSED: Phrase = phrase!("proposed", "提议");
const GONE: Phrase = phrase!("This run has no such step.", "这次运行没有这一步。");

#[derive(PartialEq, Properties)]
pub struct InspectorProps {
    pub view: Shared<View>,
    pub log: Shared<draw::Story>,
    pub chosen: Option<Thing>,
}

/// Shows the selected item, or lists the processes and messages if there is no selection.
#[component]
pub fn Inspector(props: &InspectorProps) -> Html {
    let page = &use_page();
    let scene = Scene { page, props, known: &props.log };
    let (title, body) = match &props.chosen {
        Some(Thing::Process(id)) => match props.view.process(*id) {
            Some(process) => (process.name.clone(), scene.of_process(process)),
            None => scene.nothing(),
        },
        Some(Thing::Message(id)) => scene.of_message(id),
        Some(Thing::Event(step)) => (texts::step(page.language, *step), scene.of_event(*step)),
        _ => scene.nothing(),
    };
    let session = page.session.clone();
    use_effect_with(scene.told(), move |told| {
        session.want(Consumer::Inspector, told.iter().map(|step| (*step, *step)).collect());
    });
    let session = page.session.clone();
    let onclick = Callback::from(move |_: MouseEvent| session.dispatch(SelectionAction::Unchoose));
    html! {
        <section class="panel inspector" aria-label={texts::INSPECTOR.say(page.language)}>
            <div class="panel-head">
                <h2>{ title }</h2>
                if props.chosen.is_some() {
                    <button type="button" class="chip" {onclick}>{ ALL.say(page.language) }</button>
                }
            </div>
            { body }
        </section>
    }
}

/// The context for rendering the inspector's sections.
struct Scene<'a> {
    page: &'a Page,
    props: &'a InspectorProps,
    known: &'a draw::Story,
}

/// The known stages of one message: in flight, sent and delivered.
struct Story<'a> {
    under_way: Option<&'a MessageView>,
    sent: Option<&'a Passage>,
    arrival: Option<&'a EventView>,
}

impl Scene<'_> {
    fn language(&self) -> Language {
        self.page.language
    }

    fn say(&self, phrase: Phrase) -> &'static str {
        phrase.say(self.page.language)
    }

    fn view(&self) -> &View {
        &self.props.view
    }

    fn name(&self, id: u32) -> String {
        self.props.view.name(id)
    }

    /// Returns the steps whose events the inspector needs.
    fn told(&self) -> Vec<u32> {
        match &self.props.chosen {
            Some(Thing::Message(id)) => {
                self.view().message(id).map(|message| message.sent_step).into_iter().collect()
            }
            Some(Thing::Event(step)) => {
                let causes = self.known.get(step).map(|event| event.causes.clone());
                causes.into_iter().flatten().chain([*step]).collect()
            }
            _ => Vec::new(),
        }
    }

    fn nothing(&self) -> (String, Html) {
        let body = html! {
            <>
                <p class="quiet">{ self.say(texts::CHOOSE_SOMETHING) }</p>
                <h3>{ self.say(PROCESSES) }</h3>
                <ul class="plain">
                    { for self.view().processes.iter().map(|process| self.process_row(process)) }
                </ul>
                <h3>{ self.say(texts::UNDER_WAY) }</h3>
                { self.ways(self.view().messages.iter(), texts::NONE_UNDER_WAY) }
            </>
        };
        (self.say(texts::INSPECTOR).to_owned(), body)
    }

    fn value(&self, value: u32) -> String {
        texts::value(&self.view().values, value)
    }

    fn process_row(&self, process: &ProcessView) -> Html {
        let glance = process.glance.iter().map(|field| format!("{} {}", field.name, field.value));
        let glance = glance.collect::<Vec<_>>().join(&say!(self.language(), ", ", "，"));
        html! {
            <li key={process.id}>
                <button type="button" class="row" onclick={self.choosing(Thing::Process(process.id))}>
                    if process.traitor { { icons::traitor() } }
                    <b>{ &process.name }</b>
                    if let Some(value) = process.decided {
                        <Mark {value} double={true} />
                        <span class="hidden">{ texts::decided(self.language(), &self.value(value)) }</span>
                    }
                    <span>
                        if let Some(traitor) = texts::traitor(self.language(), process) {
                            <b>{ traitor }</b>{ " " }
                        }
                        { glance }
                    </span>
                    <span class="quiet">{ &process.status_title }</span>
                </button>
            </li>
        }
    }

    fn choosing(&self, thing: Thing) -> Callback<MouseEvent> {
        let session = self.page.session.clone();
        Callback::from(move |_| session.dispatch(SelectionAction::Inspect(thing.clone())))
    }

    /// Lists in-flight messages as buttons, which are easier to hit than those on the stage.
    fn ways<'b>(&self, messages: impl Iterator<Item = &'b MessageView>, none: Phrase) -> Html {
        let rows: Vec<Html> = messages.map(|message| self.way(message)).collect();
        let unlisted = texts::unlisted(self.language(), self.view());
        let none = rows.is_empty().then(|| self.say(none).to_owned());
        html! {
            <>
                if !rows.is_empty() { <ul class="plain">{ rows }</ul> }
                if let Some(told) = unlisted.or(none) { <p class="quiet">{ told }</p> }
            </>
        }
    }

    fn way(&self, message: &MessageView) -> Html {
        let (from, to) = (self.name(message.from), self.name(message.to));
        html! {
                    <li key={message.id.clone()}>
                        <button type="button" class="row" onclick={self.choosing(Thing::Message(message.id.clone()))}>
                            if let Some(value) = message.mark { <Mark {value} /> }
                            <span>
        { texts::kind(self.language(), &message.title, message.forged) }{ " " }{ &message.text }
        </span>
                            <span class="quiet">{ format!("{from} → {to}") }</span>
                        </button>
                    </li>
                }
    }

    /// A button that seeks to a step. It shows the event's text once that is fetched.
    fn step_row(&self, step: u32) -> Html {
        let session = self.page.session.clone();
        let onclick = Callback::from(move |_: MouseEvent| session.visit(step));
        let text = self.known.get(&step).map(|event| event.text.clone());
        html! {
            <li key={step}>
                <button type="button" class="row told" {onclick}>
                    <span class="event-step">{ texts::step(self.language(), step) }</span>
                    <span>{ text }</span>
                </button>
            </li>
        }
    }

    fn of_process(&self, process: &ProcessView) -> Html {
        let id = process.id;
        let inbox = self.view().messages.iter().filter(|message| message.to == id);
        html! {
            <>
                { self.status(process) }
                <div class="memories">
                    <div>
                        <h3>{ self.say(texts::STATE) }</h3>
                        <Fields fields={process.state.clone()} />
                    </div>
                    <div class="stable">
                        <h3>{ self.say(texts::STABLE) }</h3>
                        <Fields fields={process.stable.clone()} />
                    </div>
                </div>
                if !process.state.iter().chain(&process.stable).any(|field| field.changed) {
                    <p class="quiet aside">{ self.say(UNCHANGED) }</p>
                }
                <h3>{ self.say(INBOX) }</h3>
                { self.ways(inbox, EMPTY_INBOX) }
                if !process.timers.is_empty() {
                    <h3>{ self.say(texts::TIMERS) }</h3>
                    <ul class="plain">
                        { for process.timers.iter().map(|timer| self.timer(timer)) }
                    </ul>
                }
                if let Some(step) = self.last_step_of(id) {
                    <h3>{ self.say(LAST_DID) }</h3>
                    <ul class="plain">{ self.step_row(step) }</ul>
                }
                <ClockForm key={id} {id} clock={process.clock} offset={process.clock_offset}
                    drift={process.clock_drift} />
            </>
        }
    }

    fn status(&self, process: &ProcessView) -> Html {
        let language = self.language();
        html! {
            <p class="status">
                <span>{ &process.status_title }</span>
                if let Some(traitor) = texts::traitor(language, process) {
                    <span>{ icons::traitor() }{ traitor }</span>
                }
                if let Some(value) = process.decided {
                    <span><Mark {value} double={true} />{ texts::decided(language, &self.value(value)) }</span>
                }
                if let Some(effects) = process.doomed {
                    <span>{ texts::doomed(language, effects) }</span>
                }
                if let Some(gathering) = &process.gathering {
                    <span>
                        { texts::gathered(language, &gathering.title, gathering.have.len(),
                            gathering.need) }
                    </span>
                }
            </p>
        }
    }

    fn timer(&self, timer: &TimerView) -> Html {
        let session = self.page.session.clone();
        let act = TimerId::parse(&timer.id).map(RunAction::Fire);
        let onclick = Callback::from(move |_: MouseEvent| session.apply(act.as_slice()));
        html! {
            <li class="timer" key={timer.id.clone()}>
                <span>{ &timer.title }</span>
                <span class="quiet">{ texts::time(self.language(), timer.due) }</span>
                <button type="button" class="chip" {onclick}>{ self.say(texts::FIRE) }</button>
            </li>
        }
    }

    /// Returns the latest step, up to the current one, that has an event at process `id`.
    fn last_step_of(&self, id: u32) -> Option<u32> {
        let mut until_now = self.known.range(..=self.view().step).rev();
        until_now.find(|(_, event)| event.process == Some(id)).map(|(step, _)| step)
    }

    fn story(&self, id: &str) -> Story<'_> {
        let events = || self.known.values().map(|event| &**event);
        let sends = |event: &'_ EventView| event.sends.iter().any(|sent| sent.id == id);
        let sending = events().find(|event| sends(event));
        Story {
            under_way: self.view().message(id),
            sent: sending.and_then(|event| event.sends.iter().find(|sent| sent.id == id)),
            arrival: events()
                .find(|event| event.received.as_ref().is_some_and(|received| received.id == id)),
        }
    }

    fn of_message(&self, id: &str) -> (String, Html) {
        let story = self.story(id);
        let passage = story.arrival.and_then(|event| event.received.as_ref()).or(story.sent);
        if story.under_way.is_none() && passage.is_none() {
            return self.nothing();
        }
        let kind = passage.map(|passage| self.kind(&passage.kind));
        let title = story.under_way.map(|message| message.title.clone()).or(kind);
        let sent = passage.map(|passage| passage.sent_step);
        let sent = story.under_way.map(|message| message.sent_step).or(sent);
        let body = html! {
            <>
                { self.passage(&story, passage) }
                <h3>{ self.say(CAUSE) }</h3>
                <ul class="plain">{ for sent.map(|step| self.step_row(step)) }</ul>
                <h3>{ self.say(EFFECT) }</h3>
                { self.effect(&story) }
            </>
        };
        (title.unwrap_or_default(), body)
    }

    /// Returns the display name of a message kind.
    fn kind(&self, kind: &str) -> String {
        let found = self.view().kinds.iter().find(|(name, _)| name == kind);
        found.map_or_else(|| kind.to_owned(), |(_, title)| title.clone())
    }

    fn passage(&self, story: &Story<'_>, passage: Option<&Passage>) -> Html {
        let language = self.language();
        let (from, to, text, mark) = match (story.under_way, passage) {
            (Some(message), _) => (message.from, message.to, &message.text, message.mark),
            (None, Some(passage)) => (passage.from, passage.to, &passage.text, passage.mark),
            (None, None) => return html! {},
        };
        html! {
            <dl class="fields">
                { self.field(texts::FROM_TO,
                    html! { texts::from_to(language, &self.name(from), &self.name(to)) }) }
                { self.field(texts::CONTENT, html! { text.clone() }) }
                if let Some(value) = mark {
                    { self.field(texts::VALUE, html! { <><Mark {value} />{ self.value(value) }</> }) }
                }
                if let Some(message) = story.under_way {
                    { self.field(texts::SENT, html! { texts::time(language, message.sent) }) }
                    { self.field(texts::DUE, if message.held {
                        html! { self.say(texts::HELD) }
                    } else if !self.view().timed {
                        html! { self.say(texts::ANY_TIME) }
                    } else {
                        html! { texts::time(language, message.due) }
                    }) }
                }
            </dl>
        }
    }

    fn field(&self, term: Phrase, value: Html) -> Html {
        html! { <div class="field"><dt>{ self.say(term) }</dt><dd>{ value }</dd></div> }
    }

    fn effect(&self, story: &Story<'_>) -> Html {
        if let Some(event) = story.arrival {
            return html! {
                <>
                    { self.ignored(event) }
                    <ul class="plain">{ self.step_row(event.step) }</ul>
                    if story.under_way.is_none() && event.step > self.view().step {
                        <p class="quiet">{ self.say(NOT_YET) }</p>
                    }
                </>
            };
        }
        if let Some(lost) = story.sent.and_then(|sent| sent.lost.as_ref()) {
            return html! { <p>{ self.say(WAS_LOST) }{ " " }{ lost }</p> };
        }
        let told = match (story.under_way, texts::unlisted(self.language(), self.view())) {
            (Some(_), _) => self.say(STILL_UNDER_WAY).to_owned(),
            (None, Some(unlisted)) => unlisted,
            (None, None) => self.say(FATE_UNKNOWN).to_owned(),
        };
        html! { <p class="quiet">{ told }</p> }
    }

    fn ignored(&self, event: &EventView) -> Html {
        let Some(why) = &event.ignored else { return html! {} };
        html! {
            <p class="ignored">
                { self.say(WAS_IGNORED) }{ if self.language() == Language::English { " " } else { "" } }{ why }
            </p>
        }
    }

    fn of_event(&self, step: u32) -> Html {
        let language = self.language();
        let Some(event) = self.known.get(&step) else {
            let told = if step > self.view().steps { GONE } else { texts::LOADING };
            return html! { <p class="quiet">{ self.say(told) }</p> };
        };
        let notes = self.view().notes.iter().filter(|note| note.step == step);
        html! {
            <>
                <p>{ &event.text }</p>
                { for notes.map(|note| html! {
                    <p class="note"><b>{ self.say(texts::NOTE) }</b>{ " " }{ &note.text }</p>
                }) }
                <dl class="fields">
                    if let Some(process) = event.process {
                        { self.field(PLACE, html! {
                            <button type="button" class="chip" onclick={self.choosing(Thing::Process(process))}>
                                { self.name(process) }
                            </button>
                        }) }
                    }
                    { self.field(WHEN, html! { texts::time(language, event.time) }) }
                    { self.field(LAMPORT, html! { event.lamport }) }
                    if let Some(clock) = event.clock { { self.field(TIMESTAMP, html! { clock }) } }
                    if let Some(value) = event.proposed {
                        { self.field(PROPOSED, html! { <><Mark {value} />{ self.value(value) }</> }) }
                    }
                    if let Some(value) = event.decided {
                        { self.field(DECIDED, html! { <><Mark {value} double={true} />{ self.value(value) }</> }) }
                    }
                </dl>
                <h3>{ self.say(CAUSES) }</h3>
                if event.causes.is_empty() {
                    <p class="quiet">{ self.say(NO_CAUSE) }</p>
                } else {
                    <ul class="plain">{ for event.causes.iter().map(|cause| self.step_row(*cause)) }</ul>
                }
                if !event.sends.is_empty() {
                    <h3>{ self.say(SENT_HERE) }</h3>
                    <ul class="plain">{ for event.sends.iter().map(|sent| self.sent(sent)) }</ul>
                }
            </>
        }
    }

    fn sent(&self, sent: &Passage) -> Html {
        let (from, to) = (self.name(sent.from), self.name(sent.to));
        html! {
            <li key={format!("{}-{}", sent.id, sent.lost.is_some())}>
                <button type="button" class="row" onclick={self.choosing(Thing::Message(sent.id.clone()))}>
                    if let Some(value) = sent.mark { <Mark {value} /> }
                    <span>
                        { texts::kind(self.language(), &self.kind(&sent.kind), sent.forged) }{ " " }{ &sent.text }
                        if let Some(lost) = &sent.lost {
                            <span class="quiet">{ format!(" {} {lost}", self.say(WAS_LOST)) }</span>
                        }
                    </span>
                    <span class="quiet">{ format!("{from} → {to}") }</span>
                </button>
            </li>
        }
    }
}

#[derive(PartialEq, Properties)]
struct ClockFormProps {
    id: u32,
    clock: u64,
    offset: i64,
    drift: i32,
}

/// Shows a process's local clock, with a form to set its offset and drift.
#[component]
fn ClockForm(props: &ClockFormProps) -> Html {
    let page = &use_page();
    let ahead = use_entry((props.offset / 1000).to_string());
    let drift = use_entry(props.drift.to_string());
    let onsubmit = {
        let (session, id) = (page.session.clone(), props.id);
        let (ahead, drift) = (ahead.clone(), drift.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let offset = number(&ahead).saturating_mul(1000);
            let drift = number(&drift).clamp(i32::MIN.into(), i32::MAX.into()) as i32;
            session.apply(&[RunAction::SetClock(ProcessId(id), LocalClock { offset, drift })]);
        })
    };
    let language = page.language;
    html! {
        <details class="clock">
            <summary>
                { texts::CLOCK.say(language) }{ " " }
                <span class="quiet">{ texts::time(language, props.clock) }</span>
            </summary>
            <form {onsubmit}>
                <label>{ texts::AHEAD_MS.say(language) }
                    <input ref={ahead} type="number" />
                </label>
                <label>{ texts::DRIFT_PPM.say(language) }
                    <input ref={drift} type="number" />
                </label>
                <button class="chip">{ texts::SET_CLOCK.say(language) }</button>
            </form>
        </details>
    }
}

fn number(field: &NodeRef) -> i64 {
    field.cast::<HtmlInputElement>().and_then(|field| field.value().parse().ok()).unwrap_or(0)
}
