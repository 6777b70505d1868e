//! Builds the view of an algorithm's first screen.

use crate::actions::{ActionKinds, is_one_drag};
use crate::describe;
use crate::link::built_in_link_at;
use crate::outcome::{Outcomes, announcement};
use crate::perform::satisfies;
use crate::run::Run;
use bivalent_engine::run::{Intervention, LoggedEffect, Protocol, Scenario};
use bivalent_engine::sim::{Action, LossReason, ProcessId};
use bivalent_protocols::shared::challenge::LadderSpec;
use bivalent_protocols::shared::screen::{ButtonSpec, OPENING};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, Phrase, capitalize, sentence_case, spell_count};
use bivalent_wire::{
    ActionButton, ActionKind, Announcement, CLIENTS, FLP_LINK, FLP_NAME, RunView, ScreenView,
    UserAction, has_graph, phrase, say,
};

/// The number of latest actions that a view lists.
const MAX_ACTIONS: usize = 40;

/// The least number of servers with which an opening is restarted.
const MIN_SERVERS: u32 = 2;

const FLP_PROMISE: Phrase =
    phrase!("Delays alone can prevent a decision.", "仅靠延迟就能阻止进程做出决定。");

pub(super) fn screen_view(outcomes: Outcomes<'_>, language: Language) -> ScreenView {
    let run = outcomes.run;
    let acted = user_actions(outcomes, language);
    let run_number = run.run_number();
    let announcement = announcement(run, language).map(|(step, text)| Announcement { step, text });
    let name = run.scenario().name.as_deref();
    let algorithm = if has_graph(name) { FLP_NAME } else { run.protocol().info().name };
    let ladder = LadderSpec::named(algorithm).and_then(|ladder| ladder.view(language));
    let first = ladder.as_ref().and_then(|ladder| ladder.steps.first());
    let challenge = first.map_or_default(|step| step.title.clone());

    if has_graph(name) {
        return ScreenView {
            promise: FLP_PROMISE.say(language).to_owned(),
            challenge,
            ladder,
            pictures: vec![ViewKind::Game],
            opening: FLP_LINK.to_owned(),
            is_opening: name == Some(FLP_NAME),
            run_number,
            ..ScreenView::default()
        };
    }

    let keeps_drawing = run.keeps_drawing();
    let plain =
        ScreenView { keeps_drawing, acted, run_number, announcement, ..ScreenView::default() };
    let Some(screen) = run.protocol().screen() else {
        let pictures = match run.protocol().info().presentation.opens {
            (ViewKind::Diagram, _) => vec![ViewKind::Diagram],
            _ => vec![ViewKind::Network, ViewKind::Diagram],
        };
        return ScreenView { pictures, ..plain };
    };
    let first_offered = |buttons: &[ButtonSpec]| {
        let button = buttons.iter().find(|button| satisfies(run, button.guard))?;
        let label = button.label.say(language).to_owned();
        Some(ActionButton { name: button.name.to_owned(), label, kind: button.kind })
    };
    let promise = screen.promises.iter().find(|promise| satisfies(run, promise.guard));
    let variants = screen.buttons.chunk_by(|one, next| one.place == next.place);
    ScreenView {
        promise: promise.map_or("", |promise| promise.text.say(language)).to_owned(),
        challenge,
        ladder,
        pictures: screen.pictures.to_vec(),
        is_wide: screen.is_wide,
        // News of a fault spreads through an overlay after the lookup that revealed it.
        is_endless: screen.is_endless || run.id_space().is_some(),
        opening: opening_link(run).unwrap_or_default(),
        is_opening: name == Some(OPENING),
        buttons: variants.filter_map(first_offered).collect(),
        ..plain
    }
}

/// Names the bug or the clause that is off, else the scenario, else the algorithm's promise.
pub(crate) fn headline(run: &Run, view: &RunView, language: Language) -> (String, String) {
    let (algorithm, screen) = (&view.algorithm, &view.screen);
    if let Some((_, bug)) = run.scenario().settings.enabled_bugs().next() {
        let subject = say!(language, "{algorithm} with a bug:", "有缺陷的{algorithm}：");
        return (subject, run.with_names(sentence_case(bug.say(language))));
    }

    // The scenario of a setting has a title of its own.
    let off = run.protocol().setting_switches().iter().find(|it| it.is_off(run.scenario()));
    if let Some(switch) = off.filter(|it| view.scenario.as_deref() != Some(it.name)) {
        let subject = say!(language, "{algorithm}:", "{algorithm}：");
        return (subject, switch.title.say(language).to_owned());
    }

    // With its rule restored, a bug's scenario no longer shows what its title says.
    let is_changed = view.outcome.is_some() || view.difference.is_some();
    let is_scenario = view.scenario.is_some() && !screen.is_opening && !is_changed;
    let has_promise = !is_scenario && !screen.promise.is_empty();
    (if has_promise { &screen.promise } else { &view.title }.clone(), String::new())
}

/// Returns the link of the opening run, with this run's size, its clauses that are off, its
/// bugs and the settings that they need.
fn opening_link(run: &Run) -> Option<String> {
    let mut opening = run.protocol().opening()?;
    for (parameter, bug) in run.scenario().settings.bug_settings() {
        opening.scenario.set(&parameter, &bug).ok()?;
        for (name, value) in run.protocol().implied_settings(&parameter, &bug) {
            opening.scenario.set(name, value).ok()?;
        }
    }

    if has_chosen_size(run) {
        // The size does not count clients, which a button or a bug may have added.
        let clients = |scenario: &Scenario| scenario.settings.number(CLIENTS).unwrap_or(0);
        let servers = run.scenario().processes.saturating_sub(clients(run.scenario()));
        let n = servers + clients(&opening.scenario);
        if servers >= MIN_SERVERS {
            // A size that is out of range leaves the opening's own.
            _ = opening.scenario.set("n", &n.to_string());
        }
    }

    // A bug's scenario may fix the timing, which is then no choice of the user.
    if !run.scenario().settings.has_bug() {
        let n = opening.scenario.processes;
        let switches = run.protocol().setting_switches().iter();
        let off = switches.filter(|switch| switch.is_off(run.scenario()));
        for (name, value) in off.flat_map(|switch| switch.off_settings(n)) {
            opening.scenario.set(name, &value.to_string()).ok()?;
        }
    }
    Some(built_in_link_at(&opening, 0))
}

/// True unless the run's size is that of a built-in scenario, of a link without `n`, or of an
/// overlay, whose nodes join and leave.
fn has_chosen_size(run: &Run) -> bool {
    if run.id_space().is_some() {
        return false;
    }
    match run.scenario().name.as_deref() {
        Some(name) => name == OPENING,
        None if run.performed().is_some() => true,
        None => run.scenario().processes != run.protocol().default_scenario().processes,
    }
}

/// Returns the latest interventions that are neither scripted nor added for the user.
fn user_actions(outcomes: Outcomes<'_>, language: Language) -> Vec<UserAction> {
    let run = outcomes.run;
    let performed = run.performed();
    let added = outcomes.added_requests();
    let all = &run.scenario().interventions;
    let kinds = ActionKinds::of(all);
    let describe = |done @ Intervention { step, action }: &Intervention| {
        let kind = kinds.get(done).filter(|_| !run.log().is_refused(*step))?;
        let key = run.id_space().and_then(|ids| run.requested_key(&ids, action));
        let plain = describe::describe_planned(run.protocol(), action, language)?;
        let text = crash_with_losses(run, done, language).unwrap_or_else(|| capitalize(&plain));
        Some(UserAction {
            step: *step,
            kind: if key.is_some() { ActionKind::Lookup } else { kind },
            act: action.to_string(),
            target: action_target(run, action, *step, language),
            text: say!(language, "{text}.", "{text}。"),
            is_replayed: performed.is_some_and(|it| it.replayed_at == Some(*step)),
        })
    };
    let describe_gesture = |gesture: &[Intervention]| {
        let is_own = |done: &&Intervention| {
            !run.script.built_in_interventions().contains(*done) && !added.contains(done)
        };
        let mut action = describe(gesture.last().filter(is_own)?)?;
        if let [first, second, ..] = gesture
            && is_one_round(first, second)
        {
            let count = gesture.len();
            action.kind = ActionKind::Repair;
            action.target = say!(language, "{count} nodes", "{count} 个节点");
            action.text = say!(
                language,
                "{count} nodes run a round of maintenance.",
                "{count} 个节点各运行一轮维护。"
            );
        }
        Some(action)
    };
    let gestures =
        all.chunk_by(|first, next| is_one_drag(first, next) || is_one_round(first, next));
    let mut actions: Vec<_> =
        gestures.rev().take(MAX_ACTIONS).filter_map(describe_gesture).collect();
    actions.reverse();
    actions
}

/// Describes a crash that has destroyed messages in flight. Most crash models keep them.
fn crash_with_losses(run: &Run, done: &Intervention, language: Language) -> Option<String> {
    let Action::Crash(p) = done.action else { return None };
    if done.step > run.current_step() {
        return None;
    }

    let is_lost = |effect: &&LoggedEffect<_>| matches!(effect, LoggedEffect::Lost { to, why: LossReason::SenderCrashed, .. } if *to != p);
    let lost = run.log().effects(done.step).iter().filter(is_lost).count();
    let count = spell_count(lost as u32, language);
    let get = if lost == 1 { "gets" } else { "get" };
    (lost > 0).then(|| {
        say!(
            language,
            "{p} crashes before {count} of its messages {get} out",
            "{p} 崩溃，它有 {count} 条消息没能发出"
        )
    })
}

/// Names the processes, the link or the message that an action affects.
fn action_target(run: &Run, action: &Action, step: u32, language: Language) -> String {
    if let Some(message) = action.affected_message() {
        let log = run.log();
        let effects = if step <= run.current_step() { log.effects(step) } else { &[] };
        let receiver = effects.iter().find_map(|effect| match effect {
            LoggedEffect::Lost { to, .. } => Some(to),
            _ => None,
        });
        let from = message.from;
        return receiver.map_or_else(|| from.to_string(), |to| format!("{from} → {to}"));
    }
    match action {
        _ if let Some(p) = action.process() => p.to_string(),
        Action::SetFailures(p, _) | Action::Mute(p) | Action::Deafen(p) | Action::Send(p, ..) => {
            p.to_string()
        }
        Action::Fire(timer) => timer.process.to_string(),
        Action::Forge(message, ..) | Action::Replay(message, _) => message.from.to_string(),
        Action::Partition(group) | Action::SetBehaviour(group, _) => {
            let names: Vec<String> = group.iter().map(ProcessId::to_string).collect();
            names.join(&say!(language, ", ", "、"))
        }
        Action::Cut(from, to)
        | Action::Heal(from, to)
        | Action::Slow(Some((from, to)), _)
        | Action::SetLink(Some((from, to)), _) => format!("{from} → {to}"),
        _ => say!(language, "network", "网络"),
    }
}

/// True for two consecutive requests of an overlay's round of maintenance.
fn is_one_round(first: &Intervention, next: &Intervention) -> bool {
    let is_upkeep = |action: &Action| matches!(action, Action::Input(_, text) if text == "upkeep");
    first.step + 1 == next.step
        && first.action != next.action
        && is_upkeep(&first.action)
        && is_upkeep(&next.action)
}
