//! Buttons that suggest what to do next, depending on whether the run is in progress, has finished
//! or has violated a property.

use crate::context::{PageContext, use_page_context};
use crate::session::lesson;
use crate::state::outcome::RunOutcome;
use crate::state::{Dialog, IdentityRc, LayoutAction};
use bivalent_wire::intervention::{Action, MessageId, ProcessId};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Command, MessageView, ProcessStatus, ProcessView, RunView, ShownClocks};
use yew::prelude::*;

const LESSON: Phrase = phrase!("Start the lesson", "开始课程");
const FLIP_A_BIT: Phrase = phrase!("Flip a bit in p1's memory", "让 p1 内存中的一位翻转");
const DELAY: Phrase = phrase!("Delay a message", "延迟一条消息");
const PLAY: Phrase = phrase!("Now play", "现在播放");
const UNDO: Phrase = phrase!("Undo", "撤销");
const BACK: Phrase = phrase!("Back to my run", "回到我的运行");
const AGAIN: Phrase = phrase!("Start again", "从头再来");
const REVEAL: Phrase = phrase!("Show timestamps", "显示时间戳");
const WATCH: Phrase = phrase!("Watch that moment again", "重看这一刻");
const STALL: Phrase = phrase!("Keep them from deciding", "别让它们做出决定");
const HARDER: Phrase = phrase!("Is there an algorithm you cannot break?", "有没有破坏不了的算法？");

/// The id of the protocol whose variants are all deliberately flawed.
const FLAWED_PROTOCOL: &str = "attempts";
const CORRECT_PROTOCOL_LINK: &str = "#v1/paxos?name=two-proposers";

/// The id of Paxos, which is always safe but may never decide.
const PAXOS: &str = "paxos";

/// The id of the protocol that demonstrates memory faults.
const MEMORY: &str = "memory";
const FLIP: &str = "flip.6";

/// The number of steps before a violation at which its replay starts.
const REPLAY_LEAD_STEPS: u32 = 3;

/// A suggested next action.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Suggestion {
    /// Hold the message with this id.
    Hold(String),
    Crash(u32),
    /// Flip a bit in a process's memory.
    Flip,
    /// Show the hidden logical timestamps.
    Reveal,
    /// Open the lesson with this id.
    Learn(String),
    Play,
    Undo,
    /// Return to the run as it was before the counterexample was played.
    Back,
    /// Seek to the step at which the run was opened.
    Restart(u32),
    /// Play from this step.
    Watch(u32),
    /// Open a run of a correct protocol.
    Harder,
    /// Open the game about the FLP impossibility result, in which the user keeps the processes from
    /// deciding.
    Stall,
    /// Compare the scenario with the protocol that has this title.
    Compare(String),
}

impl Suggestion {
    /// Returns the suggested next actions, best first. `is_found` is true if a counterexample
    /// search produced this run.
    fn all(view: &RunView, is_found: bool) -> Vec<Self> {
        if is_found {
            return vec![Self::Back];
        }
        if view.clocks.any() && view.clocks.hidden {
            return [Self::Reveal].into_iter().chain(Self::learn(view)).collect();
        }
        if let Some(beside) = view.beside.as_ref().filter(|_| !view.can_undo) {
            let compare = Self::Compare(beside.protocol.clone());
            return [compare].into_iter().chain(Self::learn(view)).collect();
        }
        let begin = if view.target < view.step { view.target } else { 0 };
        if view.program.is_some() {
            let go_on = if view.quiescent { Self::Restart(0) } else { Self::Play };
            match RunOutcome::from_view(view) {
                RunOutcome::Violated(..) => {}
                RunOutcome::Running | RunOutcome::Finished => {
                    return [go_on].into_iter().chain(Self::learn(view)).collect();
                }
            }
        }
        match (RunOutcome::from_view(view), view.can_undo) {
            // The fault or error has yet to propagate to other processes.
            (RunOutcome::Violated(lane, _), _)
                if ["no-fault", "no-error"].contains(&lane.name.as_str()) =>
            {
                vec![Self::Play, Self::Undo]
            }
            (RunOutcome::Violated(_, step), _) => {
                let next = if view.protocol == FLAWED_PROTOCOL {
                    Self::Harder
                } else {
                    Self::Restart(begin)
                };
                vec![next, Self::Watch(step.saturating_sub(REPLAY_LEAD_STEPS))]
            }
            (RunOutcome::Finished, true) => {
                let other = (view.protocol == PAXOS).then_some(Self::Stall);
                [Self::Undo, Self::Restart(begin)].into_iter().chain(other).collect()
            }
            (RunOutcome::Finished, false) => {
                let stall = (view.protocol == PAXOS).then_some(Self::Stall);
                // A run that has not advanced has nothing to restart.
                let again = (view.step > begin).then_some(Self::Restart(begin));
                again.into_iter().chain(stall).chain(Self::learn(view)).collect()
            }
            (RunOutcome::Running, true) => vec![Self::Play, Self::Undo],
            (RunOutcome::Running, false) => {
                let is_up = |one: &ProcessView| one.status == ProcessStatus::Up;
                let matters = |one: &&MessageView| {
                    let is_heard = view.process(one.to).is_some_and(is_up);
                    one.from != one.to && !one.held && is_heard
                };
                let message = view.messages.iter().find(matters);
                let process = view.processes.iter().find(|one| is_up(one));
                if view.protocol == MEMORY {
                    return [Self::Flip, Self::Play].into_iter().chain(Self::learn(view)).collect();
                }
                let hold = message.map(|message| Self::Hold(message.id.clone()));
                // Protocols with a leader have their own button for crashing it.
                let process = process.filter(|_| view.actions.leader.is_none());
                let crash = process.map(|process| Self::Crash(process.id));
                hold.into_iter().chain(crash).chain(Self::learn(view)).collect()
            }
        }
    }

    fn learn(view: &RunView) -> Option<Self> {
        view.lesson.clone().map(Self::Learn)
    }

    fn label(&self, view: &RunView, language: Language) -> String {
        let phrase = match self {
            Self::Hold(id) => {
                let ends = view.message(id).map(|one| (view.name(one.from), view.name(one.to)));
                let (from, to) = ends.unwrap_or_default();
                return say!(
                    language,
                    "Delay {from}'s message to {to}",
                    "延迟 {from} 发给 {to} 的消息"
                );
            }
            Self::Crash(id) => {
                let process = view.name(*id);
                return say!(language, "Crash {process}", "让 {process} 崩溃");
            }
            Self::Compare(other) => {
                return say!(language, "Compare with {other}", "与 {other} 对照");
            }
            Self::Flip => FLIP_A_BIT,
            Self::Reveal => REVEAL,
            Self::Learn(_) => LESSON,
            Self::Play => PLAY,
            Self::Undo => UNDO,
            Self::Back => BACK,
            Self::Restart(_) => AGAIN,
            Self::Watch(_) => WATCH,
            Self::Harder => HARDER,
            Self::Stall => STALL,
        };
        phrase.say(language).to_owned()
    }

    fn apply(&self, PageContext { session, .. }: &PageContext) {
        match self {
            Self::Hold(id) => {
                if let Some(id) = MessageId::parse(id) {
                    session.apply_actions(&[Action::Hold(id)]);
                }
            }
            Self::Crash(id) => session.apply_actions(&[Action::Crash(ProcessId(*id))]),
            Self::Flip => session.apply_actions(&[Action::Input(ProcessId(1), FLIP.to_owned())]),
            Self::Reveal => {
                if let Some(view) = session.state().run_view() {
                    session.show_clocks(ShownClocks { hidden: false, ..view.clocks });
                }
            }
            Self::Learn(lesson) => lesson::open_lesson(session, lesson, 0),
            Self::Play => session.play(),
            Self::Undo | Self::Back => session.execute_command(Command::Undo),
            Self::Restart(step) => session.seek(*step),
            Self::Watch(step) => session.play_from(Some(*step)),
            Self::Compare(_) => session.dispatch(LayoutAction::OpenDialog(Dialog::SideBySide)),
            Self::Harder => session.navigate_to(CORRECT_PROTOCOL_LINK, true),
            Self::Stall => session.navigate_to(bivalent_wire::FLP_LINK, false),
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct SuggestionsProps {
    pub view: IdentityRc<RunView>,
    /// True if a counterexample search produced this run.
    pub is_found: bool,
    pub playing: bool,
}

/// Buttons that suggest what the user could do next.
#[component]
pub fn Suggestions(props: &SuggestionsProps) -> Html {
    let page = &use_page_context();
    let button = |prompt: Suggestion| {
        let said = match prompt {
            // During playback the message changes too fast to name it.
            Suggestion::Hold(_) if props.playing => DELAY.say(page.language).to_owned(),
            _ => prompt.label(&props.view, page.language),
        };
        let page = page.clone();
        let onclick = Callback::from(move |_: MouseEvent| prompt.apply(&page));
        html! { <button type="button" class="button prompt" {onclick}>{ said }</button> }
    };
    let mut suggestions = Suggestion::all(&props.view, props.is_found);
    suggestions.retain(|it| !(props.playing && *it == Suggestion::Play));
    html! { <div class="prompts">{ for suggestions.into_iter().map(button) }</div> }
}
