//! The "Break it from here" dialog, which runs the model checker to find a counterexample from the
//! current step.

use super::pool::{Crew, Progress, Quest};
use crate::context::{Page, use_page};
use crate::gallery::counterexample::{conviction, provoked};
use crate::session::Handle;
use crate::state::{Action, Asked, Dialog, LayoutAction, Shared, branch};
use bivalent_wire::words::{Language, Phrase, grouped};
use bivalent_wire::{
    Answer, Assumed, Command, Faults, Finding, ParameterView, Sought, Status, View,
};
use bivalent_wire::{phrase, say};
use std::cell::RefCell;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const SEARCHING: Phrase = phrase!(
    "The computer looks for a run that breaks a property: at first messages are only late or lost, then ever more goes wrong.",
    "计算机正在寻找会破坏某个性质的运行：起初只让消息迟到或丢失，然后让越来越多的事出错。",
);
const IS_SETTLED: Phrase = phrase!(
    "The computer looks for a run in which another value is decided.",
    "计算机会寻找决定了另一个值的运行。",
);
const SOMETHING_ELSE: Phrase =
    phrase!("Search for something else that breaks", "寻找其他会被破坏的性质");
const OFF: Phrase =
    phrase!("The search is off while you solve this task.", "做这道题时，搜索功能是关闭的。");
const SEARCH: Phrase = phrase!("Search", "搜索");
const STOP: Phrase = phrase!("Stop", "停止");
const AGAIN: Phrase = phrase!("Search again", "重新搜索");
const SHORTER: Phrase =
    phrase!("Found one. Looking for a shorter run.", "找到了一个反例，正在寻找更短的运行。");
const WATCH_STUCK: Phrase = phrase!("Watch it get stuck", "看看它怎样卡住");
const MESSAGES_LATE: Phrase =
    phrase!("It takes nothing but late messages.", "只需要消息迟到，不需要任何故障。");
const FROM_START: Phrase = phrase!("Search from the beginning", "从运行开头找起");
const LATER: Phrase = phrase!("Search from a later step", "从后面的步骤找起");
const FEWER: Phrase = phrase!("Try it with three processes", "改用三个进程再试");
const OTHER_RULE: Phrase = phrase!("Break a rule of the algorithm", "去掉算法的一条规则");
const LIMITS: Phrase = phrase!("Limit what may go wrong", "限制可以出错的事");
const AT_MOST: Phrase = phrase!("At most", "最多");

/// The maximum limit that the user can set for each kind of fault.
const MOST: u8 = 12;

/// The smaller process count to suggest. Most bugs already show with this many processes.
const FEW: usize = 3;

/// The number of steps by which "Search from a later step" advances.
const AHEAD: u32 = 10;

/// The number of random searches after which a prepared counterexample is offered. Most seeded bugs
/// are found sooner.
const PATIENCE: u64 = 60;

/// A kind of fault: its label, and an accessor for its limit.
type Kind = (Phrase, fn(&mut Faults) -> &mut u8);

const KINDS: [Kind; 4] = [
    (phrase!("crashes", "次崩溃"), |faults| &mut faults.crashes),
    (phrase!("timeouts", "次超时"), |faults| &mut faults.timeouts),
    (phrase!("duplicated messages", "条重复的消息"), |faults| &mut faults.duplicates),
    (phrase!("lies", "次谎言"), |faults| &mut faults.lies),
];

#[derive(PartialEq, Properties)]
pub struct ExploreFormProps {
    pub view: Shared<View>,
    #[prop_or_default]
    pub sought: Sought,
}

/// Shows the progress of the search and suggests next steps.
#[component]
pub fn ExploreForm(props: &ExploreFormProps) -> Html {
    let page = &use_page();
    let language = page.language;
    let progress = use_state_eq(|| None::<Progress>);
    let crew = use_mut_ref(|| None::<Crew>);
    let limits = use_state_eq(|| None::<Faults>);
    let search = {
        let (session, crew, progress) = (page.session.clone(), crew.clone(), progress.setter());
        let (link, step, sought) = (props.view.link.clone(), props.view.step, props.sought);
        let limits = *limits;
        Callback::from(move |()| {
            session.pause();
            let (link, assumed) = (link.clone(), Assumed::default());
            let quest = Quest { link, step, sought, limits, assumed, rounds: None, language };
            let (session, progress) = (session.clone(), progress.clone());
            let tell = Callback::from(move |news: Progress| {
                let finding = news.search.finding().filter(|_| !news.is_going).cloned();
                progress.set(Some(news));
                if let Some(finding) = finding {
                    show(&session, step, finding);
                }
            });
            crew.replace(Some(Crew::start(quest, tell)));
        })
    };
    // A search for a violation, or one with limits, starts immediately and restarts when the run
    // changes.
    let broken = props.view.lanes.iter().find(|lane| lane.verdict == Status::Violated);
    let broken = broken.filter(|_| props.sought == Sought::Violation);
    let is_off = page.session.state().course.asked.as_ref().is_some_and(Asked::forbids_search);
    let is_wanted =
        !is_off && (limits.is_some() || props.sought == Sought::Violation && broken.is_none());
    let place = (props.view.link.clone(), *limits, is_wanted);
    use_effect_with(place, {
        let (search, crew, progress) = (search.clone(), crew.clone(), progress.setter());
        move |(_, _, is_wanted)| {
            // Cancel the previous search, whose results would start from another step.
            crew.replace(None);
            progress.set(None);
            if *is_wanted {
                search.emit(());
            }
        }
    });
    let stop = {
        let (crew, progress) = (crew.clone(), progress.clone());
        Callback::from(move |_: MouseEvent| {
            crew.replace(None);
            let stopped = (*progress).clone().map(|it| Progress { is_going: false, ..it });
            progress.set(stopped);
        })
    };
    let is_going = crew.borrow().is_some() && progress.as_ref().is_none_or(|it| it.is_going);
    let about = match props.sought {
        Sought::Violation => SEARCHING,
        Sought::DecisionOtherThan(_) => IS_SETTLED,
    };
    let (begin, word) = (
        search.reform(|_: MouseEvent| ()),
        match (&*progress, broken) {
            (Some(_), _) => AGAIN,
            (None, Some(_)) => SOMETHING_ELSE,
            (None, None) => SEARCH,
        },
    );
    if is_off {
        return html! { <p>{ OFF.say(language) }</p> };
    }
    html! {
        <div class="explore">
            if let Some(lane) = broken {
                <p>{ already(&lane.title, language) }</p>
            }
            if broken.is_none() || progress.is_some() {
                <p>{ about.say(language) }</p>
            }
            <div role="status">{ for progress.as_ref().map(|it| so_far(page, props, it)) }</div>
            if is_going {
                <button type="button" class="deed" onclick={stop}>{ STOP.say(language) }</button>
            } else {
                { next(page, props) }
                <button type="button" class="deed" onclick={begin}>{ word.say(language) }</button>
            }
            { for progress.as_ref().and_then(|it| prepared(page, props, it)) }
            <Limits limits={*limits} onset={Callback::from(move |chosen| limits.set(Some(chosen)))} />
        </div>
    }
}

fn already(title: &str, language: Language) -> String {
    say!(
        language,
        "Here {title} is already violated. A search looks only at the other properties.",
        "{title}在这里已经被破坏。搜索只检查其他性质。"
    )
}

/// Explains a counterexample: why the property fails, the faults it needs and the rule that would
/// have prevented it.
pub fn explained(finding: &Finding, language: Language) -> String {
    let late = finding.faults.is_empty().then(|| MESSAGES_LATE.say(language).to_owned());
    let parts = [finding.why.clone()].into_iter().chain(late).chain(finding.faults.clone());
    let parts = parts.chain(finding.prevented(language)).collect::<Vec<_>>();
    parts.join(if language == Language::English { " " } else { "" })
}

/// Plays a counterexample from the step at which the search started.
pub fn show(session: &Handle, start: u32, finding: Finding) {
    session.dispatch(LayoutAction::Close);
    let (act, shown) = (finding.way.clone(), session.clone());
    session.ask_for(Command::Act { act }, move |answer| {
        if let Answer::View(view) = answer {
            shown.dispatch(Action::Found(branch(view), finding));
        }
    });
    session.play_from(Some(start));
}

/// A button that plays a trace that gets stuck.
fn watch(page: &Page, props: &ExploreFormProps, way: &str) -> Html {
    let (session, start, way) = (page.session.clone(), props.view.step, way.to_owned());
    let onclick = Callback::from(move |_: MouseEvent| {
        session.dispatch(LayoutAction::Close);
        session.act(way.clone());
        session.play_from(Some(start));
    });
    html! {
        <button type="button" class="deed primary" {onclick}>{ WATCH_STUCK.say(page.language) }</button>
    }
}

/// The progress of the search, and the cases that it has ruled out.
fn so_far(page: &Page, props: &ExploreFormProps, progress: &Progress) -> Html {
    let language = page.language;
    if let Some(why) = &progress.refused {
        return html! { <p>{ why }</p> };
    }
    let stuck = progress.search.stuck().filter(|_| !progress.is_going);
    let configurations = grouped(progress.search.configurations());
    html! {
        <>
            if progress.search.finding().is_some() {
                <p>{ SHORTER.say(language) }</p>
            } else {
                <p>{ progress.search.told(language) }</p>
            }
            { for stuck.map(|way| watch(page, props, way)) }
            <p class="quiet">
                { say!(language, "{configurations} configurations so far.", "已检查 {configurations} 个配置。") }
            </p>
        </>
    }
}

/// Offers the prepared counterexample of the enabled bug, once the search has taken long or ended
/// without a result.
fn prepared(page: &Page, props: &ExploreFormProps, progress: &Progress) -> Option<Html> {
    let is_early = progress.is_going && progress.search.samples() < PATIENCE;
    if is_early || props.sought != Sought::Violation || progress.search.finding().is_some() {
        return None;
    }
    let (gallery, view) = (page.session.state().gallery.clone()?, &props.view);
    let shown = view.parameters.iter().find_map(|one| conviction(&gallery, &view.protocol, one))?;
    Some(provoked(page, shown))
}

/// Suggestions for when the search has found no counterexample.
fn next(page: &Page, props: &ExploreFormProps) -> Html {
    if props.sought != Sought::Violation {
        return html! {};
    }
    let (view, language) = (&props.view, page.language);
    let button = |word: Phrase, follow: Rc<dyn Fn()>| {
        let onclick = Callback::from(move |_: MouseEvent| follow());
        html! {
            <button type="button" class="text-link" {onclick}>{ word.say(language) }</button>
        }
    };
    let is_variant = |one: &ParameterView| one.name == "bug" && one.value == one.usual;
    let session = page.session.clone();
    let (seek, advance, later) = (session.clone(), session.clone(), view.step + AHEAD);
    let fewer = session.clone();
    html! {
        <p class="next">
            if view.step > 0 {
                { button(FROM_START, Rc::new(move || seek.seek(0))) }
            }
            if !view.quiescent {
                { button(LATER, Rc::new(move || advance.seek(later))) }
            }
            if view.processes.len() > FEW && view.parameters.iter().any(|one| one.name == "n" && one.low <= FEW as u64) {
                { button(FEWER, Rc::new(move || {
                    let (parameter, value) = ("n".to_owned(), FEW.to_string());
                    fewer.carry_out(Command::Set { parameter, value });
                })) }
            }
            if view.parameters.iter().any(is_variant) {
                { button(OTHER_RULE, Rc::new(move || session.dispatch(LayoutAction::OpenDialog(Dialog::Setup)))) }
            }
        </p>
    }
}

#[derive(PartialEq, Properties)]
struct LimitsProps {
    limits: Option<Faults>,
    onset: Callback<Faults>,
}

/// A form for the fault budget.
#[component]
fn Limits(props: &LimitsProps) -> Html {
    let language = use_page().language;
    let chosen = use_mut_ref(|| {
        props.limits.unwrap_or(Faults { crashes: 1, timeouts: 1, ..Faults::default() })
    });
    let limit = |(word, field): &Kind| {
        let (field, chosen) = (*field, chosen.clone());
        let value = *field(&mut chosen.borrow_mut());
        let oninput = Callback::from(move |event: InputEvent| {
            let input = event.target_dyn_into::<HtmlInputElement>();
            if let Some(value) = input.and_then(|input| input.value().parse::<u8>().ok()) {
                *field(&mut chosen.borrow_mut()) = value.min(MOST);
            }
        });
        html! {
            <label class="limit">
                <input type="number" min="0" max={MOST.to_string()} value={value.to_string()} {oninput} />
                { word.say(language) }
            </label>
        }
    };
    let onsubmit = {
        let (chosen, onset): (Rc<RefCell<Faults>>, _) = (chosen.clone(), props.onset.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            onset.emit(*chosen.borrow());
        })
    };
    html! {
        <details>
            <summary>{ LIMITS.say(language) }</summary>
            <form {onsubmit}>
                <p>{ AT_MOST.say(language) }</p>
                <div class="limits">{ for KINDS.iter().map(limit) }</div>
                <button class="deed">{ SEARCH.say(language) }</button>
            </form>
        </details>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_kind_of_fault_has_its_own_number() {
        let mut faults = Faults::default();
        for (nth, (_, field)) in KINDS.iter().enumerate() {
            *field(&mut faults) = nth as u8 + 1;
        }
        assert_eq!(faults, Faults { crashes: 1, timeouts: 2, duplicates: 3, lies: 4 });
    }
}
