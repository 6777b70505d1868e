//! The sentence of a challenge: what the visitor can do now, or the verdict.

use crate::components::icons;
use crate::components::sentence::{SentenceProps, Tone};
use crate::platform::media;
use crate::rules::difference_sentence;
use crate::run::legend::{instruction, instructions};
use crate::run::narration::{plain, wording};
use crate::screen::card::crash_note;
use crate::screen::lies;
use crate::state::narration::{Place, narrate};
use crate::state::remark::stop_captions;
use crate::state::{ChallengeStage, PageState, Screen};
use crate::texts;
use bivalent_wire::words::Phrase;
use bivalent_wire::{
    ChallengeVerdict, ChallengeView, RunView, Valency, VerdictStatus, phrase, say,
};

pub(super) const WAITING: Phrase = phrase!("Time stands still.", "时间已暂停。");
const BIVALENT: Phrase =
    phrase!("Bivalent: both values can still be chosen.", "二价：两个值都还可能被选定。");
const GOING_ON: Phrase = phrase!("Make another move, or press Play.", "再走一步，或者点击播放。");
const NEXT_EDIT: Phrase = phrase!("Make another move.", "再走一步。");
const RUNNING: Phrase = phrase!("Time goes on.", "时间继续前进。");
const MOUSE_GESTURES: Phrase = phrase!(
    "Click a message to drop it, or a computer to crash it.",
    "点击消息可以丢弃它，点击计算机可以让它崩溃。"
);
const TOUCH_GESTURES: Phrase = phrase!(
    "Tap a message to drop it, or a computer to crash it.",
    "轻触消息可以丢弃它，轻触计算机可以让它崩溃。"
);
const TALKING: Phrase =
    phrase!("The computers can only send each other messages.", "计算机之间只能靠消息通信。");

/// Returns the sentence at the current step, without its buttons.
pub(super) fn sentence(state: &PageState, challenge: &ChallengeView) -> SentenceProps {
    let (language, run) = (state.language, state.run_view());
    let sentence = if let Some(verdict) = state.reached_verdict() {
        if verdict.is_solved {
            return win(state, verdict);
        }

        let headline = verdict.headline.clone().into();
        if verdict.is_repaired {
            // Only the page knows the number of the rule that makes a difference.
            let replay = run.and_then(|view| difference_sentence(state, view));
            let replay = replay.unwrap_or(SentenceProps { headline, ..plain(&verdict.text) });
            return SentenceProps { tone: Tone::Survived, is_stacked: true, ..replay };
        }
        SentenceProps { headline, is_failure: verdict.is_failure, ..plain(&verdict.text) }
            .judged(false, language)
    } else if let Some((view, value)) = run.zip(state.only_possible_value()) {
        let value = view.value_name(value);
        let headline =
            say!(language, "Now only {value} can be chosen.", "现在只有 {value} 还可能被选定。");
        SentenceProps { headline: headline.into(), ..plain(&view.happened) }.judged(false, language)
    } else if let Some(view) = run {
        if !state.is_time_stopped() {
            // A lesson's card reserves no room for long sentences.
            let is_passing = state.screen == Screen::Lesson && state.playback.is_passing();
            return SentenceProps { is_passing, ..before_verdict(state, view, challenge) };
        }
        waiting(state, view, challenge)
    } else {
        awaiting_edit(state, challenge)
    };
    with_hint(state, challenge, sentence)
}

/// Adds the hint to a sentence, once the visitor needs it.
pub(super) fn with_hint(
    state: &PageState,
    challenge: &ChallengeView,
    sentence: SentenceProps,
) -> SentenceProps {
    if !state.challenge.shows_hint() {
        return sentence;
    }
    let hint = &challenge.hint;
    SentenceProps {
        hint: say!(state.language, "Hint: {hint}", "提示：{hint}").into(), ..sentence
    }
}

/// Returns the sentence while time stands still. Until the first move, its headline is the lead.
fn waiting(state: &PageState, view: &RunView, challenge: &ChallengeView) -> SentenceProps {
    let (language, is_touch) = (state.language, media::has_coarse_pointer());
    let valency = state.game.current_graph(view).map(|graph| graph.valency());
    let is_bivalent = matches!(valency, Some(Valency::Bivalent));
    let status = if is_bivalent { BIVALENT.say(language) } else { WAITING.say(language) };

    let (headline, text) = if let Some(summary) = lies::summary(state, view) {
        (summary, lead(state, challenge).to_owned())
    } else if challenge.is_stepped() && challenge.spent > 0 {
        (status.to_owned(), view.happened.clone())
    } else if let Some(action) = view.screen.acted.last() {
        (action.text.clone(), GOING_ON.say(language).to_owned())
    } else if state.shows_home() {
        // The home page shows the lead beside the card, and has no room for a legend.
        let gestures = if is_touch { TOUCH_GESTURES } else { MOUSE_GESTURES };
        let note = crash_note(challenge, view).map_or("", |note| note.say(language));
        (gestures.say(language).to_owned(), [status, note].join(language.gap()))
    } else if state.screen == Screen::Lesson {
        (status.to_owned(), instructions(challenge, is_touch, language))
    } else if state.challenge.shows_hint() {
        // The hint takes the room of the instructions.
        (challenge.lead.clone(), status.to_owned())
    } else if let Some(instruction) = new_gesture(state, challenge, is_touch) {
        (challenge.lead.clone(), instruction)
    } else {
        let gestures = instructions(challenge, is_touch, language);
        (challenge.lead.clone(), [status, gestures.as_str()].join(language.gap()))
    };

    let (mark, headline) = (Some(icons::pause()), headline.into());
    SentenceProps { mark, headline, is_stacked: true, ..plain(&text) }
}

/// Returns the challenge's lead, unless a lesson's text takes its place.
fn lead<'a>(state: &PageState, challenge: &'a ChallengeView) -> &'a str {
    if state.screen == Screen::Lesson { "" } else { &challenge.lead }
}

/// Says how to make a gesture that the visitor may not know: a rung's new power, or a click that
/// does not crash.
fn new_gesture(state: &PageState, challenge: &ChallengeView, is_touch: bool) -> Option<String> {
    let language = state.language;
    let instruction = instruction(challenge, *challenge.gestures.first()?, is_touch, language);

    let is_rung = !state.ladder()?.steps.get(challenge.index as usize)?.failure_model.is_empty();
    if is_rung && challenge.index > 0 {
        let instruction = instruction.to_ascii_lowercase();
        return Some(say!(language, "Your new power: {instruction}", "新能力：{instruction}"));
    }
    (is_rung || challenge.click.is_some()).then_some(instruction)
}

/// Returns the sentence of a history. It has no time that could stand still.
fn awaiting_edit(state: &PageState, challenge: &ChallengeView) -> SentenceProps {
    let headline = match challenge.spent {
        0 => instructions(challenge, media::has_coarse_pointer(), state.language),
        _ => NEXT_EDIT.say(state.language).to_owned(),
    };
    SentenceProps { headline: headline.into(), is_stacked: true, ..plain(lead(state, challenge)) }
}

/// Returns the sentence while the run is on its way to the moment or to the verdict.
fn before_verdict(state: &PageState, view: &RunView, challenge: &ChallengeView) -> SentenceProps {
    let language = state.language;

    // An outcome is about one move, and may assume a request that the challenge does not make.
    if challenge.budget.is_some() {
        let made = view.screen.acted.iter().filter(|action| action.step <= view.step);
        let made: Vec<&str> = made.map(|action| action.text.as_str()).collect();
        return match made[..] {
            _ if !state.playback.is_playing() && view.step > 0 => plain(&view.happened),
            [] => plain(RUNNING.say(language)),
            _ => plain(&made.join(language.gap())),
        };
    }

    // The captions of an opening do not describe the run with a bug.
    if let Some(bug) = view.broken_rules.first().filter(|_| challenge.spent == 0) {
        let title = &bug.title;
        return plain(&say!(language, "{title}.", "{title}。"));
    }

    // A result that the visitor has not caused must not look like a win.
    let captions = &stop_captions(view);
    let (line, _) = narrate(state, view, Place { captions, ..Place::default() });
    let mut sentence = wording(state, view, &line);
    if sentence.tone != Tone::Watching {
        (sentence.tone, sentence.mark) = (Tone::Watching, None);
    }

    if state.challenge.stage == ChallengeStage::Introduction && sentence.headline.is_empty() {
        sentence.text = TALKING.say(language).into();
    }
    sentence
}

/// Marks the sentence of a win that earns no star.
pub(super) fn without_star(win: SentenceProps) -> SentenceProps {
    SentenceProps { mark: Some(icons::verdict(VerdictStatus::Holds)), ..win }
}

fn win(state: &PageState, verdict: &ChallengeVerdict) -> SentenceProps {
    let headline = verdict.headline.clone().into();
    let mut sentence =
        SentenceProps { headline, ..plain(&verdict.text) }.judged(true, state.language);

    if state.listed_challenge().is_none() {
        return without_star(sentence);
    }

    // A lesson shows one challenge, and not its ladder.
    let is_own = state.challenge.stage != ChallengeStage::Demonstration;
    if is_own && state.screen != Screen::Lesson && state.next_challenge().is_none() {
        let answer = match state.ladder().map_or(1, |ladder| ladder.steps.len()) {
            1 => texts::SOLVED,
            2 => phrase!("Both solved.", "两个挑战都完成了。"),
            3 => phrase!("All three solved.", "三个挑战都完成了。"),
            _ => phrase!("All solved.", "所有挑战都完成了。"),
        };
        sentence.answer = answer.say(state.language).into();
    }
    sentence
}
