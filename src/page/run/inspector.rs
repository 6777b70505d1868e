//! The inspector panel: details of the selected process, message or event.

use super::menu::identifiers::current_node;
use super::node_tables::{node_select, node_tables};
use super::note::{step_notes, step_row};
use crate::components::{
    ValueBadge, hidden_span, icons, on_form_submit, optional_badge, plain_list, quiet_line,
    quiet_span, state_fields, subheading, text_button, use_field_value,
};
use crate::context::use_page_context;
use crate::session::SessionHandle;
use crate::state::event_log::EventConsumer;
use crate::state::{IdentityRc, Selection, SelectionAction};
use crate::texts;
use bivalent_draw as draw;
use bivalent_wire::intervention::{Action, LocalClock, ProcessId, TimerId};
use bivalent_wire::overlays::identifiers::IdSpaceView;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{EventMessage, EventView, MessageView, ProcessView, RunView, TimerView};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

const PROCESSES: Phrase = phrase!("Processes", "进程");
const ALL: Phrase = phrase!("Show all", "显示全部");
const UNCHANGED: Phrase = phrase!("This step changed nothing here.", "这一步没有改变它。");
const INBOX: Phrase = phrase!("Incoming messages", "正在发往它的消息");
const EMPTY_INBOX: Phrase = phrase!("No messages to it are in flight.", "没有发往它的消息。");
const RECENT_ACTIVITY: Phrase = phrase!("Recent events", "最近的事件");
const CAUSE: Phrase = phrase!("Its cause", "起因");
const CAUSES: Phrase = phrase!("What led to it", "由什么引起");
const EFFECT: Phrase = phrase!("Its effect", "结果");
const STILL_IN_FLIGHT: Phrase = phrase!("It is still in flight.", "它还在途中。");
const FATE_UNKNOWN: Phrase = phrase!(
    "It is not in flight at this step, and the steps taken so far do not show what became of it.",
    "这条消息此时不在途中，从已执行的步骤也看不出它的去向。"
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
const TIME: Phrase = phrase!("time", "时刻");
const LAMPORT: Phrase = phrase!("Lamport timestamp", "Lamport 时间戳");
const TIMESTAMP: Phrase = phrase!("timestamp", "时间戳");
const AT_PROCESS: Phrase = phrase!("at", "发生在");
const DECIDED: Phrase = phrase!("decided", "决定");
const PROPOSED: Phrase = phrase!("proposed", "提议");
const NO_SUCH_STEP: Phrase = phrase!("This run has no such step.", "这次运行没有这一步。");

#[derive(PartialEq, Properties)]
pub struct InspectorProps {
    pub view: IdentityRc<RunView>,
    pub log: IdentityRc<draw::EventCache>,
    pub selected: Option<Selection>,
}

/// Shows the selected item, or lists the processes and messages if there is no selection.
#[component]
pub fn Inspector(InspectorProps { view, log, selected }: &InspectorProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let scene = InspectorSections { session: &page.session, language, view, log };
    let is_node = !matches!(selected, Some(Selection::Message(_) | Selection::Event(_)));
    let space = draw::id_space_of(view).filter(|_| is_node);
    let node = space.map(|space| (space, current_node(view, space, selected.as_ref())));
    let (title, body) = match selected {
        _ if let Some((space, p)) = node => (view.name(p), scene.node_details(space, p)),
        Some(Selection::Process(id)) => match view.process(*id) {
            Some(process) => (process.name.clone(), scene.process_details(process)),
            None => scene.overview(),
        },
        Some(Selection::Message(id)) => scene.message_details(id),
        Some(Selection::Event(step)) => {
            (texts::format_step_number(language, *step), scene.event_details(*step))
        }
        _ => scene.overview(),
    };
    let session = page.session.clone();
    use_effect_with(scene.needed_steps(selected), move |steps| {
        let ranges = steps.iter().map(|step| (*step, *step)).collect();
        session.request_events(EventConsumer::Inspector, ranges);
    });
    let onclick = page.session.on_dispatch(SelectionAction::Deselect);
    html! {
        <section class={classes!("panel", "inspector", node.map(|_| "of-node"))} aria-label={texts::INSPECTOR_TITLE.say(language)}>
            <div class="panel-head">
                <h2 class={node.map(|_| "hidden")}>{ title }</h2>
                if let Some((space, p)) = node {
                    { node_select(view, space, p) }
                } else if selected.is_some() {
                    { text_button("chip", ALL.say(language), onclick) }
                }
            </div>
            { body }
        </section>
    }
}

/// The context for rendering the inspector's sections.
struct InspectorSections<'a> {
    session: &'a SessionHandle,
    language: Language,
    view: &'a RunView,
    log: &'a draw::EventCache,
}

/// The records of one message, where known: its in-flight state, its sending and its delivery.
struct MessageLifecycle<'a> {
    in_flight: Option<&'a MessageView>,
    sent: Option<&'a EventMessage>,
    arrival: Option<&'a EventView>,
}

impl MessageLifecycle<'_> {
    /// Returns the log's latest record of the message.
    fn transmission(&self) -> Option<&EventMessage> {
        self.arrival.and_then(|event| event.received.as_ref()).or(self.sent)
    }
}

impl InspectorSections<'_> {
    fn say(&self, phrase: Phrase) -> &'static str {
        phrase.say(self.language)
    }

    /// Returns the steps whose events the inspector needs.
    fn needed_steps(&self, selected: &Option<Selection>) -> Vec<u32> {
        match selected {
            Some(Selection::Message(id)) => {
                self.view.message(id).map(|message| message.sent_step).into_iter().collect()
            }
            Some(Selection::Event(step)) => {
                let causes = self.log.get(step).map(|event| event.causes.clone());
                causes.into_iter().flatten().chain([*step]).collect()
            }
            _ => Vec::new(),
        }
    }

    fn overview(&self) -> (String, Html) {
        let body = html! {
            <>
                { quiet_line(self.say(texts::NO_SELECTION_HINT)) }
                { subheading(self.say(PROCESSES)) }
                { plain_list(self.view.processes.iter().map(|process| self.process_row(process)).collect()) }
                { subheading(self.say(texts::MESSAGES_IN_FLIGHT_TITLE)) }
                { self.message_list(self.view.messages.iter(), texts::NO_MESSAGES_IN_FLIGHT_TEXT) }
            </>
        };
        (self.say(texts::INSPECTOR_TITLE).to_owned(), body)
    }

    fn value(&self, value: u32) -> String {
        texts::value_name(&self.view.values, value)
    }

    fn process_row(&self, process: &ProcessView) -> Html {
        let glance = process.glance.iter().map(|field| format!("{} {}", field.title, field.value));
        let glance = glance.collect::<Vec<_>>().join(&say!(self.language, ", ", "，"));
        html! {
            <li key={process.id}>
                <button type="button" class="row" onclick={self.on_select(Selection::Process(process.id))}>
                    if process.is_byzantine { { icons::byzantine() } }
                    <b translate="no">{ &process.name }</b>
                    if let Some(value) = process.decided {
                        <ValueBadge {value} double={true} />
                        { hidden_span(&texts::decision_label(self.language, &self.value(value))) }
                    }
                    <span>
                        if let Some(label) = texts::byzantine_label(self.language, process) {
                            <b>{ label }</b>{ " " }
                        }
                        { glance }
                    </span>
                    { quiet_span(&process.status_title) }
                </button>
            </li>
        }
    }

    fn on_select(&self, thing: Selection) -> Callback<MouseEvent> {
        self.session.on_dispatch(SelectionAction::Inspect(thing))
    }

    /// Lists in-flight messages as buttons, which are easier to click than the moving messages in
    /// the network view.
    fn message_list<'b>(
        &self,
        messages: impl Iterator<Item = &'b MessageView>,
        none: Phrase,
    ) -> Html {
        let rows: Vec<Html> = messages.map(|message| self.message_row(message)).collect();
        let unlisted = texts::omitted_messages_notice(self.language, self.view);
        let none = rows.is_empty().then(|| self.say(none).to_owned());
        html! {
            <>
                if !rows.is_empty() { { plain_list(rows.into_iter().collect()) } }
                if let Some(description) = unlisted.or(none) { { quiet_line(&description) } }
            </>
        }
    }

    fn message_row(&self, message: &MessageView) -> Html {
        let MessageView { id, from, to, mark, title, text, forged, .. } = message;
        let label = html! { <>{ texts::message_kind_label(self.language, title, *forged) }{ " " }{ text }</> };
        html! { <li key={id.clone()}>{ self.message_button(id, *mark, label, (*from, *to)) }</li> }
    }

    /// Renders a button that selects a message, and shows its value, a label and its route.
    fn message_button(
        &self,
        id: &str,
        mark: Option<u32>,
        label: Html,
        (from, to): (u32, u32),
    ) -> Html {
        html! {
            <button type="button" class="row" onclick={self.on_select(Selection::Message(id.to_owned()))}>
                { optional_badge(mark) }
                <span>{ label }</span>
                { quiet_span(&format!("{} → {}", self.view.name(from), self.view.name(to))) }
            </button>
        }
    }

    /// Renders the messages that are on their way to a process, and its timers.
    fn pending_events(&self, process: &ProcessView) -> Html {
        let inbox = self.view.messages.iter().filter(|message| message.to == process.id);
        html! {
            <>
                { subheading(self.say(INBOX)) }
                { self.message_list(inbox, EMPTY_INBOX) }
                if !process.timers.is_empty() {
                    { subheading(self.say(texts::TIMERS_TITLE)) }
                    { plain_list(process.timers.iter().map(|timer| self.timer(timer)).collect()) }
                }
            </>
        }
    }

    /// A button that seeks to a step. It shows the event's text once that is fetched.
    fn step_row(&self, step: u32) -> Html {
        let onclick = self.session.callback(move |session| session.go_to_event(step));
        let text = self.log.get(&step).map(|event| event.text.clone());
        step_row(self.language, step, text, onclick)
    }

    fn process_details(&self, process: &ProcessView) -> Html {
        let id = process.id;
        html! {
            <>
                { self.status(process) }
                <div class="memories">
                    <div>
                        { subheading(self.say(texts::VOLATILE_STATE_TITLE)) }
                        { state_fields(&process.state, self.language) }
                    </div>
                    <div class="stable">
                        { subheading(self.say(texts::PERSISTENT_STATE_TITLE)) }
                        { state_fields(&process.stable, self.language) }
                    </div>
                </div>
                if !process.state.iter().chain(&process.stable).any(|field| field.changed) {
                    <p class="quiet aside">{ self.say(UNCHANGED) }</p>
                }
                { self.pending_events(process) }
                if let Some(step) = self.last_step_of(id) {
                    { subheading(self.say(RECENT_ACTIVITY)) }
                    { plain_list(self.step_row(step)) }
                }
                <ClockForm key={id} {id} clock={process.clock} offset={process.clock_offset}
                    drift={process.clock_drift} />
            </>
        }
    }

    fn node_details(&self, space: &IdSpaceView, p: u32) -> Html {
        let Some(process) = self.view.process(p) else { return Html::default() };
        html! {
            <>
                if process.status.is_down() || process.is_byzantine { { self.status(process) } }
                { node_tables(self.view, space, p, self.language) }
                { subheading(self.say(texts::VOLATILE_STATE_TITLE)) }
                { state_fields(&process.state, self.language) }
                { self.pending_events(process) }
            </>
        }
    }

    fn status(&self, process: &ProcessView) -> Html {
        let language = self.language;
        html! {
            <p class="status">
                <span>{ &process.status_title }</span>
                if let Some(label) = texts::byzantine_label(language, process) {
                    <span>{ icons::byzantine() }{ label }</span>
                }
                if let Some(value) = process.decided {
                    <span><ValueBadge {value} double={true} />{ texts::decision_label(language, &self.value(value)) }</span>
                }
                if let Some(effects) = process.doomed {
                    <span>{ texts::scheduled_crash_label(language, effects) }</span>
                }
                if let Some(gathering) = &process.gathering {
                    <span>
                        { texts::describe_quorum_progress(language, &gathering.title, gathering.have.len(),
                            gathering.need) }
                    </span>
                }
            </p>
        }
    }

    fn timer(&self, timer: &TimerView) -> Html {
        let act = TimerId::parse(&timer.id).map(Action::Fire);
        let onclick = self.session.callback(move |session| session.apply_actions(act.as_slice()));
        html! {
            <li class="timer" key={timer.id.clone()}>
                <span>{ &timer.title }</span>
                { quiet_span(&texts::format_virtual_time(self.language, timer.due)) }
                { text_button("chip", self.say(texts::FIRE_TIMER_LABEL), onclick) }
            </li>
        }
    }

    /// Returns the latest step, up to the current one, that has an event at process `id`.
    fn last_step_of(&self, id: u32) -> Option<u32> {
        let mut until_now = self.log.range(..=self.view.step).rev();
        until_now.find(|(_, event)| event.process == Some(id)).map(|(step, _)| step)
    }

    fn lifecycle(&self, id: &str) -> MessageLifecycle<'_> {
        let mut sent = self.log.values().flat_map(|event| &event.sends);
        let receives = |event: &&EventView| event.received.as_ref().is_some_and(|it| it.id == id);
        MessageLifecycle {
            in_flight: self.view.message(id),
            sent: sent.find(|sent| sent.id == id),
            arrival: self.log.values().map(|event| &**event).find(receives),
        }
    }

    fn message_details(&self, id: &str) -> (String, Html) {
        let lifecycle = self.lifecycle(id);
        let (title, sent_step, ends, text, mark) =
            match (lifecycle.in_flight, lifecycle.transmission()) {
                (Some(it), _) => {
                    (it.title.clone(), it.sent_step, [it.from, it.to], &it.text, it.mark)
                }
                (None, Some(it)) => {
                    (self.kind_title(&it.kind), it.sent_step, [it.from, it.to], &it.text, it.mark)
                }
                (None, None) => return self.overview(),
            };
        let [from, to] = ends.map(|id| self.view.name(id));
        let route = texts::describe_sender_and_receiver(self.language, &from, &to);
        let body = html! {
            <>
                <dl class="fields">
                    { self.field(texts::MESSAGE_ROUTE_LABEL, route.into()) }
                    { self.field(texts::MESSAGE_CONTENT_LABEL, text.as_str().into()) }
                    { self.value_field(texts::MESSAGE_VALUE_LABEL, mark, false) }
                    if let Some(message) = lifecycle.in_flight {
                        { self.field(texts::SEND_TIME_LABEL, texts::format_virtual_time(self.language, message.sent).into()) }
                        { self.field(texts::ARRIVAL_TIME_LABEL, self.arrival_time(message).into()) }
                    }
                </dl>
                { subheading(self.say(CAUSE)) }
                { plain_list(self.step_row(sent_step)) }
                { subheading(self.say(EFFECT)) }
                { self.effect(&lifecycle) }
            </>
        };
        (title, body)
    }

    /// Returns the display name of a message kind.
    fn kind_title(&self, kind: &str) -> String {
        let found = self.view.kinds.iter().find(|(name, _)| name == kind);
        found.map_or_else(|| kind.to_owned(), |(_, title)| title.clone())
    }

    fn arrival_time(&self, message: &MessageView) -> String {
        if message.held {
            self.say(texts::MESSAGE_HELD_LABEL).to_owned()
        } else if !self.view.timed {
            self.say(texts::ARRIVES_ANY_TIME_LABEL).to_owned()
        } else {
            texts::format_virtual_time(self.language, message.due)
        }
    }

    fn field(&self, term: Phrase, value: Html) -> Html {
        html! { <div class="field"><dt>{ self.say(term) }</dt><dd>{ value }</dd></div> }
    }

    /// Renders the field of a proposed value, if there is one. A decided value has a `double` outline.
    fn value_field(&self, term: Phrase, value: Option<u32>, double: bool) -> Html {
        let Some(value) = value else { return Html::default() };
        self.field(term, html! { <><ValueBadge {value} {double} />{ self.value(value) }</> })
    }

    fn effect(&self, lifecycle: &MessageLifecycle<'_>) -> Html {
        if let Some(event) = lifecycle.arrival {
            return html! {
                <>
                    { self.ignored(event) }
                    { plain_list(self.step_row(event.step)) }
                    if lifecycle.in_flight.is_none() && event.step > self.view.step {
                        { quiet_line(self.say(NOT_YET)) }
                    }
                </>
            };
        }
        if let Some(lost) = lifecycle.sent.and_then(|sent| sent.lost.as_ref()) {
            return html! { <p>{ self.say(WAS_LOST) }{ " " }{ lost }</p> };
        }
        let unlisted = texts::omitted_messages_notice(self.language, self.view);
        let description = match lifecycle.in_flight {
            Some(_) => self.say(STILL_IN_FLIGHT),
            None => unlisted.as_deref().unwrap_or(self.say(FATE_UNKNOWN)),
        };
        quiet_line(description)
    }

    fn ignored(&self, event: &EventView) -> Html {
        let Some(why) = &event.ignored else { return html! {} };
        html! { <p class="ignored">{ self.say(WAS_IGNORED) }{ self.language.gap() }{ why }</p> }
    }

    fn event_details(&self, step: u32) -> Html {
        let language = self.language;
        let Some(event) = self.log.get(&step) else {
            let description =
                if step > self.view.steps { NO_SUCH_STEP } else { texts::LOADING_RUN_TEXT };
            return quiet_line(self.say(description));
        };

        html! {
            <>
                <p>{ &event.text }</p>
                { step_notes(self.view, step, language) }
                <dl class="fields">
                    if let Some(process) = event.process {
                        { self.field(AT_PROCESS, text_button("chip", &self.view.name(process), self.on_select(Selection::Process(process)))) }
                    }
                    { self.field(TIME, html! { texts::format_virtual_time(language, event.time) }) }
                    { self.field(LAMPORT, html! { event.lamport }) }
                    if let Some(clock) = event.clock { { self.field(TIMESTAMP, html! { clock }) } }
                    { self.value_field(PROPOSED, event.proposed, false) }
                    { self.value_field(DECIDED, event.decided, true) }
                </dl>
                { subheading(self.say(CAUSES)) }
                if event.causes.is_empty() {
                    { quiet_line(self.say(NO_CAUSE)) }
                } else {
                    { plain_list(event.causes.iter().map(|cause| self.step_row(*cause)).collect()) }
                }
                if !event.sends.is_empty() {
                    { subheading(self.say(SENT_HERE)) }
                    { plain_list(event.sends.iter().map(|sent| self.sent(sent)).collect()) }
                }
            </>
        }
    }

    fn sent(&self, sent: &EventMessage) -> Html {
        let label = html! {
            <>
                { texts::message_kind_label(self.language, &self.kind_title(&sent.kind), sent.forged) }{ " " }{ &sent.text }
                if let Some(lost) = &sent.lost {
                    { quiet_span(&format!(" {} {lost}", self.say(WAS_LOST))) }
                }
            </>
        };
        let button = self.message_button(&sent.id, sent.mark, label, (sent.from, sent.to));
        html! { <li key={format!("{}-{}", sent.id, sent.lost.is_some())}>{ button }</li> }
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
    let page = &use_page_context();
    let ahead = use_field_value((props.offset / 1000).to_string());
    let drift = use_field_value(props.drift.to_string());
    let (session, id) = (page.session.clone(), props.id);
    let onsubmit = on_form_submit([&ahead, &drift], move |values| {
        let [ahead, drift] = values.map(|text| text.parse::<i64>().unwrap_or(0));
        let offset = ahead.saturating_mul(1000);
        let drift = drift.clamp(i32::MIN.into(), i32::MAX.into()) as i32;
        session.apply_actions(&[Action::SetClock(ProcessId(id), LocalClock { offset, drift })]);
    });
    let language = page.language;
    html! {
        <details class="clock">
            <summary>
                { texts::PROCESS_CLOCK_LABEL.say(language) }{ " " }
                { quiet_span(&texts::format_virtual_time(language, props.clock)) }
            </summary>
            <form {onsubmit}>
                <label>{ texts::CLOCK_OFFSET_LABEL.say(language) }
                    <input ref={ahead} type="number" />
                </label>
                <label>{ texts::CLOCK_DRIFT_LABEL.say(language) }
                    <input ref={drift} type="number" />
                </label>
                <button class="chip">{ texts::SET_CLOCK_LABEL.say(language) }</button>
            </form>
        </details>
    }
}
