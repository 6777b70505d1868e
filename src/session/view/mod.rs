//! Builds the view of an open run at its current step.

mod actions;
pub(crate) mod annotations;
mod branches;
mod byzantine;
pub(crate) mod ends;
mod inputs;
pub(crate) mod latencies;
pub(crate) mod matrix;
mod parameters;
pub(crate) mod phases;
pub(crate) mod rules;
pub(crate) mod screen;
mod side_by_side;
mod sketch;
mod traffic;
pub(crate) mod value_bands;

use super::run::{OpenRun, PreviousState};
use crate::describe::{self, roles};
use crate::{LinkError, LoadError};
use bivalent_engine::run::{
    self, BranchCause, DigestMismatch, LoggedEffect, ProcessSummary, Protocol, ProtocolInfo,
    ProtocolText, Scenario, StateEntry, TimeMachine, describe_crashes, describe_schedule,
};
use bivalent_engine::sim::{
    Configuration, Envelope, Event, LinkQuality, Network, Process, ProcessId, Time,
};
use bivalent_history::lab;
use bivalent_protocols::shared::screen::OPENING;
use bivalent_protocols::{AnyProcess, AnyProtocol, python};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::link::fragment::{self, FragmentError};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::property::{MAX_MAIN, NO_ERRORS, RETRIEVABLE, TERMINATION, main_properties};
use bivalent_wire::say;
use bivalent_wire::words::{Language, LocalizedError, Phrase, verbatim};
use bivalent_wire::{FLP_LESSON, FLP_TITLE, has_graph};
use bivalent_wire::{
    LinkQualityView, MessageView, NetworkLinkView, NextStep, OperationView, ProcessView,
    PropertyStatus, RunView, StateField, StepNote, TimerView, VerdictStatus,
};
use parameters::parameter_views;
use std::collections::BTreeSet;

/// The maximum number of warnings in a view.
const MAX_WARNINGS: usize = 5;
/// The maximum number of messages in transit that a view lists. A hundred processes can have fifty
/// thousand.
const MAX_MESSAGES: usize = 500;

/// The maximum number of client operations in a view.
const MAX_OPERATIONS: usize = 16;

impl OpenRun {
    /// Returns the view of the run at its current step.
    pub fn view(&mut self, language: Language) -> RunView {
        let mut view = self.view_without_outcome(language);
        self.add_outcome(&mut view, language);
        self.add_chapters(&mut view, language);
        self.add_ends(&mut view);
        self.add_phases(&mut view);
        view.screen.headline = self.headline(&view, language);
        view
    }

    /// Returns [`Self::view`] without looking ahead for the outcome, its chapters and the ends.
    pub fn view_without_outcome(&mut self, language: Language) -> RunView {
        let stage = self.unnamed_network_view(language);
        let script = self.script_view(language);
        let value_bands = self.value_bands(language);
        let fails_with_rule = self.fails_with_rule();
        let edge_lag = self.edge_lag();
        let (title, about) = self.title(language);
        let machine = self.tree.current_run();
        let engine = machine.engine();
        let happened = describe::event_view(machine.log(), machine.step(), language);
        let acted = happened.as_ref().and_then(|event| event.process).map(ProcessId);
        let note = |(step, text): (&u32, &String)| StepNote { step: *step, text: text.clone() };
        let properties: Vec<&str> = machine.verdict_timelines().map(|(name, _)| name).collect();
        let preferred = self.protocol().info().presentation.main_properties;
        let mut main_properties = main_properties(&properties, preferred);
        if stage.overlay.as_ref().is_some_and(|space| space.keys.is_empty()) {
            main_properties.retain(|name| name != RETRIEVABLE);
        }
        if self.is_table() {
            main_properties.retain(|name| name != TERMINATION);
        }
        if machine.state().has_assertions() && main_properties.len() < MAX_MAIN {
            main_properties.push(NO_ERRORS.to_owned());
        }
        let failed = self.failed_property(VerdictStatus::Violated);
        let failed = failed.or_else(|| self.failed_property(VerdictStatus::Impossible));
        let mut view = RunView {
            protocol: self.protocol().info().name.to_owned(),
            algorithm: self.protocol().info().title.say(language).to_owned(),
            screen: self.screen_view(language),
            has_history: self.protocol().info().presentation.has_history,
            actions: self.action_hints(stage.log.as_ref().is_some_and(|it| !it.is_list), language),
            lesson: self.protocol().info().lesson.map(str::to_owned),
            title,
            about,
            beside: self.counterpart(language),
            broken_rules: self.scenario().settings.injected_bugs(language),
            scenario: self.scenario().name.clone(),
            program: self.protocol().program(&self.scenario().settings, engine, acted, language),
            steps: machine.log().last_step(),
            target: self.link_step,
            quiescent: machine.is_over(),
            digest: format!("{:016x}", engine.digest()),
            properties: property_statuses(machine, language),
            main_properties,
            failed_property: failed.map(str::to_owned),
            operations: latest_operations(self.protocol(), machine),
            by_hand: self.is_drawn_by_hand(),
            clocks: self.scenario().clocks,
            edge_lag,
            jitter: self.scenario().jitter,
            fifo: self.scenario().fifo,
            happened: happened.map_or_else(String::new, |event| event.text),
            rules: rules::rules_at_current_step(machine).into_iter().map(str::to_owned).collect(),
            rules_note: self.protocol().rules_note(engine, language),
            off_rule: self.off_rule(language),
            difference: self.switch_difference(language),
            fails_with_rule,
            branches: self.branches(language),
            can_undo: self.tree.can_undo(),
            can_redo: self.tree.can_redo(),
            link: self.link().text(),
            warnings: self.warnings(language),
            notes: self.scenario().notes.iter().map(note).collect(),
            parameters: parameter_views(self.scenario(), language),
            inputs: self.input_views(language),
            schedule: engine.schedule().to_string(),
            schedule_title: describe_schedule(engine.schedule(), language),
            crashes: engine.crash_semantics().to_string(),
            crashes_title: describe_crashes(engine.crash_semantics(), language),
            behaviours: byzantine::behaviour_options(
                self.protocol(),
                engine.configuration().byzantine_behaviours(),
                language,
            ),
            tolerated: self.protocol().tolerated_faults(engine),
            quorum_attack: self.protocol().info().presentation.quorum_attack.map(str::to_owned),
            summary: self.protocol().progress_summary(
                engine,
                machine.state().locked_value(),
                language,
            ),
            curve: machine.state().monitors().iter().find_map(|it| it.time_series(language)),
            script,
            value_bands,
            ..stage
        };
        self.add_progress(&mut view, language);
        if let Some(name) = python::program_name(self.scenario(), language) {
            view.algorithm = name;
        }
        if has_graph(view.scenario.as_deref()) {
            view.algorithm = FLP_TITLE.say(language).to_owned();
            view.opens = (ViewKind::Game, ViewKind::Network);
            view.lesson = Some(FLP_LESSON.to_owned());
        }
        self.names().apply(&mut view);
        if let Some(trace) = self.trace() {
            self.describe_trace(&trace, &mut view, language);
        }
        view
    }

    /// True if the user draws the run. An opening, a game or a bug's scenario may also consist only
    /// of requests and deliveries, but is no drawing.
    pub(crate) fn is_drawn_by_hand(&self) -> bool {
        let name = self.scenario().name.as_deref();
        let is_played = name == Some(OPENING) || has_graph(name) || self.script.demonstrates_bug();
        !is_played && self.tree.is_manual()
    }

    /// Returns the part of [`Self::view`] that is needed to draw the network. Its cost does not
    /// grow with the length of the run.
    pub fn network_view(&mut self, language: Language) -> RunView {
        let mut view = self.unnamed_network_view(language);
        self.names().apply(&mut view);
        if let Some(trace) = self.trace() {
            Self::describe_trace_network(&trace, &mut view, language);
        }
        view
    }

    fn unnamed_network_view(&mut self, language: Language) -> RunView {
        let processes = self.processes(language);
        let machine = self.tree.current_run();
        let engine = machine.engine();
        RunView {
            step: machine.step(),
            now: engine.now().0,
            coming: machine.preview_next().map(coming),
            processes,
            messages: traffic::with_repeats(
                traffic::with_late_replies(self.messages(language)),
                engine.network(),
            ),
            losses: traffic::losses(machine, self.latest_overlay_move(), language),
            in_flight: engine.configuration().buffer.len() as u32,
            topology: topology(self.protocol(), engine.configuration()),
            cuts: engine.network().cuts.iter().map(|(a, b)| (a.0, b.0)).collect(),
            quality: quality(engine.network().quality, engine.network().extra_latency),
            links: links(engine.network()),
            base: engine.network().base.0,
            per_unit: engine.network().per_unit.0,
            kinds: message_kinds(machine, language),
            values: self.drawn_value_names(language),
            log: roles::replicated_log(self.protocol(), engine, language),
            grid: annotations::grid(machine, language),
            opens: self.protocol().info().presentation.opens,
            timed: engine.is_timed(),
            overlay: self.id_space().map(|space| self.overlay_view(&space, language)),
            ..RunView::default()
        }
    }

    /// Returns the process summaries of the previous step, to show what changed.
    fn previous_summaries(&mut self, language: Language) -> Option<Vec<ProcessSummary>> {
        let step = self.tree.current_run().step();
        let before = step.checked_sub(1)?;
        let branch = self.tree.current_branch().id;
        let is_it = |earlier: &&PreviousState| earlier.branch == branch && earlier.step == before;
        if let Some(earlier) = self.previous.as_ref().filter(is_it) {
            return Some(process_summaries(self.protocol(), &earlier.configuration, language));
        }
        self.tree.current_run_mut().seek(before);
        self.remember_previous();
        self.tree.current_run_mut().seek(step);
        self.previous_summaries(language)
    }

    fn processes(&mut self, language: Language) -> Vec<ProcessView> {
        let before = self.previous_summaries(language);
        let now = process_summaries(
            self.protocol(),
            self.tree.current_run().engine().configuration(),
            language,
        );
        let show = |(i, summary): (usize, ProcessSummary)| {
            let before = before.as_ref().and_then(|all| all.get(i));
            self.process(ProcessId(i as u32), summary, before, language)
        };
        now.into_iter().enumerate().map(show).collect()
    }

    fn process(
        &self,
        p: ProcessId,
        summary: ProcessSummary,
        before: Option<&ProcessSummary>,
        language: Language,
    ) -> ProcessView {
        let engine = self.tree.current_run().engine();
        let slot = engine.configuration().state_of(p);
        let index = engine.position(p);
        let clock = engine.clock(p);
        let log = self.tree.current_run().log();
        let timers = slot.timers.iter().map(|pending| TimerView {
            id: format!("{}-{}", p.0, pending.nth),
            title: self
                .protocol()
                .timer_title_at(&slot.process, pending.timer)
                .say(language)
                .to_owned(),
            set: log.step_record(log.step_of_effect(pending.origin)).map_or(0, |step| step.time.0),
            due: pending.due.0,
            is_prominent: self.protocol().is_timer_prominent(pending.timer),
        });
        let options = slot.choices.first().copied().unwrap_or_default();
        ProcessView {
            id: p.0,
            name: p.to_string(),
            status: slot.status,
            status_title: slot.status.title().say(language).to_owned(),
            role: roles::role(self.protocol(), engine, p, language),
            x: index.x,
            y: index.y,
            lag: (engine.network().lag(p).0 / 1000) as u32,
            clock: clock.reading(engine.now()).0,
            clock_offset: clock.offset,
            clock_drift: clock.drift,
            glance: fields(summary.highlights, before.map(|b| &b.highlights), language),
            caption: None,
            state: fields(summary.state, before.map(|b| &b.state), language),
            stable: fields(summary.stable, before.map(|b| &b.stable), language),
            timers: timers.collect(),
            choices: (0..options)
                .map(|option| self.protocol().describe_choice(p, option, language))
                .collect(),
            // A quorum being collected is volatile state, so it is lost in a crash.
            gathering: summary.quorum.filter(|_| !slot.status.is_down()),
            decided: summary.decided.map(|v| v.0),
            doomed: engine.planned_crash(p),
            fails: engine.failure_model_of(p),
            is_byzantine: slot.byzantine.is_some(),
            behaviour: slot.behaviour().and_then(|index| {
                let name = *slot.process.behaviours().get(usize::from(index))?;
                Some((name.to_owned(), byzantine::behaviour_title(self.protocol(), name, language)))
            }),
            seen: byzantine::replayable_messages(self.protocol(), slot, language),
        }
    }

    fn messages(&self, language: Language) -> Vec<MessageView> {
        let engine = self.tree.current_run().engine();
        let log = self.tree.current_run().log();
        let show = |(key, envelope): (u32, &Envelope<_>)| {
            let flight = engine.delivery_state(key);
            let (kind, title) = self.protocol().kind(&envelope.message);
            MessageView {
                id: envelope.id.to_string(),
                from: envelope.id.from.0,
                to: envelope.to.0,
                kind: kind.to_owned(),
                title: title.say(language).to_owned(),
                text: self.protocol().describe_message(&envelope.message, language),
                mark: self.protocol().proposed_value(&envelope.message).map(|v| v.0),
                label: self.protocol().message_label(&envelope.message, language),
                sent: flight.sent.0,
                due: flight.due.0,
                held: flight.held,
                is_delayed: flight.is_delayed,
                sent_step: log.step_of_effect(flight.origin),
                forged: envelope.forged,
                lie: byzantine::lie(self.protocol(), engine, envelope, language),
                parts: byzantine::forgeable_fields(self.protocol(), engine, envelope, language),
            }
        };
        let buffer = &engine.configuration().buffer;
        let mut listed: Vec<(bool, Time, u32)> = buffer
            .iter()
            .map(|(key, _)| (!engine.delivery_state(key).held, engine.delivery_state(key).due, key))
            .collect();
        if listed.len() <= MAX_MESSAGES {
            return buffer.iter().map(show).collect();
        }
        listed.compact_sort();
        listed.truncate(MAX_MESSAGES);
        let keys: BTreeSet<u32> = listed.into_iter().map(|(_, _, key)| key).collect();
        buffer.iter().filter(|(key, _)| keys.contains(key)).map(show).collect()
    }

    fn warnings(&self, language: Language) -> Vec<String> {
        let machine = self.tree.current_run();
        let damage = self.damage.as_ref().map(|error| damaged_link_warning(error, self, language));
        let differs = machine
            .digest_mismatch()
            .map(|mismatch| digest_mismatch_warning(machine, mismatch, language));
        let about_settings = self.settings_warnings(language);
        let refused = self.scenario().interventions.iter().filter_map(|intervention| {
            let step = intervention.step;
            match &machine.log().step_record(step)?.event {
                Event::Refused(refused) => {
                    let (act, why) = &**refused;
                    let act = describe::describe_intervention(machine.log(), act, step, language);
                    let why = why.explain(language);
                    Some(say!(
                        language,
                        "Step {step} was not possible and changed nothing: {act} ({why}).",
                        "第 {step} 步无法执行，什么也没有改变：{act}（{why}）。",
                    ))
                }
                _ => None,
            }
        });
        let left_out = self.dropped_interventions_warning(language);
        self.memory_limit_warning(language)
            .into_iter()
            .chain(damage)
            .chain(differs)
            .chain(about_settings)
            .chain(left_out)
            .chain(refused)
            .take(MAX_WARNINGS)
            .collect()
    }

    /// Returns a warning if changing a parameter made earlier user actions impossible, so that they
    /// were removed.
    fn dropped_interventions_warning(&self, language: Language) -> Option<String> {
        let now = self.tree.current_branch();
        let before = self.tree.branches().iter().find(|branch| Some(branch.id) == now.parent)?;
        let [before, now] = [before, now].map(|branch| branch.scenario.interventions.len());
        let is_set = matches!(self.tree.current_branch().cause, BranchCause::Set { .. });
        // With a restored rule, later moves may name messages that are no longer sent.
        let has_restored_rule = self.switch_difference(language).is_some();
        let is_intended = has_restored_rule
            || self.script.performed.contains_key(&self.tree.current_branch().id)
            || matches!(&self.tree.current_branch().cause, BranchCause::Set { parameter, .. } if parameter == run::IdSpace::IDS.name);
        match before.checked_sub(now).filter(|_| is_set && !is_intended)? {
            0 => None,
            1 => Some(say!(
                language,
                "One earlier intervention no longer applies and was removed.",
                "之前的一次干预已不适用，现已略去。"
            )),
            count => Some(say!(
                language,
                "{count} earlier interventions no longer apply and were removed.",
                "之前的 {count} 次干预已不适用，现已略去。"
            )),
        }
    }

    /// Returns the run's title and description.
    fn title(&self, language: Language) -> (String, String) {
        let now = self.scenario();
        let ProtocolInfo { title, summary, .. } = *self.protocol().info();
        let built_in =
            |name: &str| self.protocol().scenarios().into_iter().find(|one| one.name == name);
        let heading = |scenario: &Scenario| {
            let usual = (title.say(language).to_owned(), summary.say(language).to_owned());
            python::heading(scenario, language)
                .map_or(usual, |(title, about)| (verbatim(title), verbatim(about)))
        };
        let name = now.name.as_deref().filter(|name| *name != OPENING);
        let Some(original) = name.and_then(built_in) else {
            let comment = python::first_comment(now, language);
            return match comment.filter(|_| python::heading(now, language).is_none()) {
                Some(comment) => (verbatim(comment), summary.say(language).to_owned()),
                None => heading(now),
            };
        };
        // A title that invites interventions still applies after them.
        let invites = original.invites;
        let is_like = |it: &Scenario| it.parts_from(now).is_none_or(|step| invites && step > 0);
        if is_like(&original.scenario)
            || python::with_equivalent_program(&original.scenario, now)
                .is_some_and(|it| is_like(&it))
        {
            let title = original.title.say(language);
            let about = original.about.say(language);
            return (title.to_owned(), about.to_owned());
        }
        if python::is_user_program(now)
            && python::with_equivalent_program(&original.scenario, now).is_none()
        {
            return heading(&Scenario { name: None, ..now.clone() });
        }
        // A drawing on an empty diagram changes nothing that the scenario's title could name.
        if original.scenario.interventions.is_empty() && self.is_drawn_by_hand() {
            return heading(now);
        }
        let title = if invites { title } else { original.title };
        (run::changed_title(title, language), summary.say(language).to_owned())
    }
}

/// Returns the warning that a run differs from the checksums in its scenario URL. The checksums
/// give a range of steps; if a since-corrected protocol rule applies in that range, the warning
/// names the exact step.
fn digest_mismatch_warning(
    machine: &TimeMachine<AnyProtocol>,
    mismatch: DigestMismatch,
    language: Language,
) -> String {
    let same = mismatch.same_until;
    let differs = mismatch.differs_at;
    let range = say!(
        language,
        "This link was made by another version of the engine, or changed in transit. The run is the same up to step {same}, and differs by step {differs}.",
        "这个链接由另一版本的引擎生成，或在途中被改动。运行到第 {same} 步为止相同，最迟从第 {differs} 步起不同。",
    );
    let log = machine.log();
    let is_mark = |done: &LoggedEffect<AnyProcess>| match done {
        LoggedEffect::Output(_, output) => machine.protocol().marks_correction(output),
        _ => false,
    };
    match (same + 1..=differs.min(log.last_step()))
        .find(|step| log.effects(*step).iter().any(is_mark))
    {
        Some(step) => say!(
            language,
            "{range} Earlier versions differ from step {step} on, where a rule of the algorithm was corrected.",
            "{range}算法的一条规则已经更正，因此早期版本从第 {step} 步起不同。",
        ),
        None => range,
    }
}

/// Returns the warning for a scenario URL that could be read only in part.
fn damaged_link_warning(damage: &LoadError, run: &OpenRun, language: Language) -> String {
    let at = run.link_step;
    let explained =
        || fragment::invalid_field_warning(&verbatim(damage.explain(language)), language);
    match damage {
        LoadError::Link(LinkError::Fragment(FragmentError::Version(_))) => {
            fragment::NEWER_VERSION_WARNING.say(language).to_owned()
        }
        LoadError::Link(
            LinkError::Scenario(_) | LinkError::Fragment(FragmentError::NeedsLargeOverlay(_)),
        ) => explained(),
        LoadError::Link(LinkError::Act(_)) | LoadError::Input(_) if run.id_space().is_some() => {
            explained()
        }
        _ if at == 0 => fragment::PARTIAL_LINK_WARNING.say(language).to_owned(),
        _ => say!(
            language,
            "This link is incomplete; a chat app may have truncated it. Shown up to step {at}.",
            "链接不完整，可能被聊天软件截断了。这里显示到第 {at} 步。",
        ),
    }
}

pub fn process_summaries(
    protocol: &AnyProtocol,
    configuration: &Configuration<AnyProcess>,
    language: Language,
) -> Vec<ProcessSummary> {
    let n = configuration.process_count();
    let summary = |p| {
        let slot = configuration.state_of(p);
        protocol.process_summary(&slot.process, &slot.stable, n, language)
    };
    configuration.process_ids().map(summary).collect()
}

fn fields(
    now: Vec<StateEntry>,
    before: Option<&Vec<StateEntry>>,
    language: Language,
) -> Vec<StateField> {
    let show = |entry: StateEntry| {
        let old = before.map(|all| all.iter().find(|old| old.name == entry.name));
        let old = old.map(|old| old.map(|old| old.value.clone()));
        let changed = old.as_ref().is_some_and(|old| old.as_ref() != Some(&entry.value));
        StateField {
            changed,
            was: old.flatten().filter(|_| changed),
            name: entry.name.say(language).to_owned(),
            title: entry.title.say(language).to_owned(),
            value: entry.value,
            mark: entry.proposed_value.map(|v| v.0),
        }
    };
    now.into_iter().map(show).collect()
}

fn latest_operations(protocol: &AnyProtocol, run: &TimeMachine<AnyProtocol>) -> Vec<OperationView> {
    if !protocol.info().presentation.has_history {
        return Vec::new();
    }
    let mut operations = run.operation_history();
    operations.split_off(operations.len().saturating_sub(MAX_OPERATIONS))
}

/// Returns the status of each property at the current step of a run.
pub(super) fn property_statuses(
    machine: &TimeMachine<AnyProtocol>,
    language: Language,
) -> Vec<PropertyStatus> {
    let show = |property: bivalent_engine::run::MonitoredProperty<'_>| PropertyStatus {
        progress: None,
        is_stuck: false,
        awaits_minority: false,
        awaits_only_crashed: false,
        is_unproved: false,
        name: property.name.to_owned(),
        title: property.title.say(language).to_owned(),
        verdict: property.verdict.status,
        verdict_title: property.verdict.status.title_on(property.name).say(language).to_owned(),
        why: property.verdict.why,
        witness: property.verdict.witness,
        conflicting: (!property.conflicting.is_empty())
            .then(|| property.conflicting.iter().map(|p| p.0).collect()),
        timeline: property.timeline.to_vec(),
        history: lab::link_of(property.history),
    };
    machine.properties(language).into_iter().map(show).collect()
}

fn coming(coming: run::StepPreview) -> NextStep {
    NextStep {
        time: coming.time.0,
        message: coming.message.map(|id| id.to_string()),
        timer: coming.timer.map(|id| id.to_string()),
        process: coming.process.map(|p| p.0),
        matters: coming.has_effect,
        violates: coming.violates,
    }
}

fn quality(quality: LinkQuality, slow: Time) -> LinkQualityView {
    let LinkQuality { loss, duplicate, reorder } = quality;
    let slow = u32::try_from(slow.0 / 1000).unwrap_or(u32::MAX);
    LinkQualityView { loss, duplicate, reorder, slow }
}

/// Returns the (sender, receiver) pairs that the protocol uses, or an empty list if it uses all
/// pairs.
fn topology(protocol: &AnyProtocol, configuration: &Configuration<AnyProcess>) -> Vec<(u32, u32)> {
    let n = configuration.process_count();
    let pairs = configuration
        .process_ids()
        .flat_map(|from| configuration.process_ids().map(move |to| (from, to)));
    let neighbours =
        |p| protocol.appearance(&configuration.state_of(p).process, Language::English).neighbours;
    let chosen: Vec<_> = configuration.process_ids().map(neighbours).collect();
    let is_used = |&(from, to): &(ProcessId, ProcessId)| match chosen[from.0 as usize] {
        Some(neighbours) => neighbours.contains(to),
        None => protocol.sends(from, to, n),
    };
    let (used, unused): (Vec<_>, Vec<_>) = pairs.filter(|(from, to)| from != to).partition(is_used);
    if unused.is_empty() { Vec::new() } else { used.into_iter().map(|(a, b)| (a.0, b.0)).collect() }
}

/// Returns the network links that have their own fault rates or delay.
fn links(network: &Network) -> Vec<NetworkLinkView> {
    let own: BTreeSet<_> = network.links.keys().chain(network.link_extra_latency.keys()).collect();
    let show = |&(from, to): &(ProcessId, ProcessId)| NetworkLinkView {
        from: from.0,
        to: to.0,
        quality: quality(network.quality(from, to), network.extra_latency(from, to)),
    };
    own.into_iter().map(show).collect()
}

/// Returns (identifier, display name) for each message kind of the protocol.
pub fn message_kinds(
    machine: &TimeMachine<AnyProtocol>,
    language: Language,
) -> Vec<(String, String)> {
    let words =
        |(name, title): &(&str, Phrase)| ((*name).to_owned(), title.say(language).to_owned());
    machine.message_kinds().iter().map(words).collect()
}
