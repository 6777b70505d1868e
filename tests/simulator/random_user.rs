//! Monkey test: a random user sends every command that the page offers, and some invalid ones.
//!
//! Commands are built from the last view, so most of them are valid. Protocols and overlays come
//! from the gallery, so new ones are covered automatically. The test asserts that nothing panics,
//! that views stay small, and that undo with redo, and reopening the link, both reproduce the same
//! view.

use crate::support::sweep::{EventCounts, catch_panic, sweep};
use bivalent::run::action_verb_list;
use bivalent::session::gallery;
use bivalent::session::plain_link;
use bivalent::sim::{KeyedRng, RngStream};
use bivalent::wire::overlays::overlay::{OverlayAnswer, OverlayCommand, OverlayView};
use bivalent::wire::{
    Answer, ColourTheme, Command, DiagramAxis, ExportFormat, FailureModel, FigureOptions,
    FileContent, ParameterView, Request, RunView, ShownClocks, StopCondition, pack,
};
use bivalent::words::Language;
use bivalent::worker::Worker;
use bivalent_testing::sample_size;
use serde::Serialize;
use serde_json::Value;
use std::assert_matches;

/// The number of simulated users, and the number of actions by each.
const USERS: u64 = 220;
const ACTIONS_PER_USER: u32 = 60;

/// The maximum size of a view, in bytes.
const MAX_VIEW_BYTES: usize = 256 * 1024;

/// The number of recent requests printed on failure.
const REPORTED_REQUESTS: usize = 12;

/// Invalid input, whether accidental or malicious.
const INVALID_INPUTS: [&str; 10] = [
    "",
    ";",
    "crash",
    "crash.4294967295",
    "next.0-4294967295",
    "ask.0.dance",
    "kill.4294967295.4294967295",
    "route.0.",
    "split.0-0-0",
    "崩溃.0",
];

/// A program whose Byzantine process can make up messages.
const BYZANTINE_PROGRAM: &str = "byzantine: assume = 1
def on_start():
    send(others, 'ping', 0)
def on_ping(sender, count):
    send(sender, 'ping', count + 1)
";

/// The latest view of the open run or overlay.
enum OpenView {
    Run(Box<RunView>),
    Overlay(Box<OverlayView>),
}

struct RandomUser {
    rng: KeyedRng,
    worker: Worker,
    language: Language,
    open: OpenView,
    /// All requests so far, as JSON.
    requests: Vec<String>,
    /// The number of successful commands of each kind.
    counts: EventCounts<String>,
}

/// Sends a command to the worker and returns its answer.
fn ask(worker: &mut Worker, command: Command) -> Answer {
    let mut answers = Vec::new();
    worker.handle(Request { id: 1, command, events_from: None }, &mut |response| {
        answers.push(response.answer)
    });
    assert_eq!(answers.len(), 1, "a request has one answer");
    answers.remove(0)
}

fn run(answer: Answer) -> RunView {
    match answer {
        Answer::View(view) => normalized(*view),
        other => panic!("no run but {other:?}"),
    }
}

/// Clears the fields of a view that depend on how its state was reached.
fn normalized(mut view: RunView) -> RunView {
    view.properties.iter_mut().for_each(|property| property.timeline.clear());
    // Like the strips, the bands extend as far as the run has been played.
    view.value_bands = None;
    // The user's own interventions become part of the script only when their link is opened.
    // The script's order of events and its first requests determine the other two fields.
    view.script = Default::default();
    view.undelivered.clear();
    view.edge_lag = 0;
    // Only the step at which a link opens has a conclusion before the outcome.
    view.conclusion.take_if(|_| view.outcome.is_some());
    let (can_undo, can_redo, branches, warnings) = (false, false, Vec::new(), Vec::new());
    // The ends depend on the step at which the link opened, and on how far the run was played.
    view.ends = Default::default();
    RunView { can_undo, can_redo, branches, warnings, steps: 0, target: 0, ..view }
}

/// Asserts that two views are equal, and otherwise reports the fields that differ.
fn assert_same<View: Serialize>(one: &View, other: &View, when: &str) {
    let fields = |view| match serde_json::to_value(view) {
        Ok(Value::Object(fields)) => fields,
        other => panic!("no view but {other:?}"),
    };
    let (one, other) = (fields(one), fields(other));
    let differs = one.iter().filter(|(name, value)| other.get(*name) != Some(value));
    let told = differs.map(|(name, value)| {
        format!("{name}: {:.300} and {:.300}", value.to_string(), other[name].to_string())
    });
    let told: Vec<String> = told.collect();
    assert!(told.is_empty(), "{when} it is another: {}", told.join("; "));
}

/// Completes an overlay's pending work, and returns its view without the fields that depend on how
/// its state was reached.
fn settle(mut ask: impl FnMut(Command) -> Answer) -> OverlayView {
    for _ in 0..100 {
        let command = Command::Overlay(OverlayCommand::Advance { budget: 100_000 });
        if let Answer::Overlay(OverlayAnswer::View(view)) = ask(command)
            && view.work.is_none()
            && !view.comparing
        {
            return OverlayView { can_redo: false, warnings: Vec::new(), ..*view };
        }
    }
    panic!("it never comes to rest")
}

impl RandomUser {
    fn new(seed: u64) -> Self {
        let open = OpenView::Run(Box::default());
        let (rng, worker) = (KeyedRng::keyed(seed, RngStream::Workload, 9, 0), Worker::default());
        let (language, requests) = (Language::English, Vec::new());
        Self { rng, worker, language, open, requests, counts: EventCounts::new() }
    }

    fn below(&mut self, bound: u32) -> u32 {
        self.rng.below(bound)
    }

    fn pick<'a, T>(&mut self, all: &'a [T]) -> Option<&'a T> {
        all.get(self.below(all.len() as u32) as usize)
    }

    /// Sends a command, records it, and updates the open view.
    fn ask(&mut self, command: Command) -> Answer {
        self.requests.push(serde_json::to_string(&command).expect("a command is plain data"));
        if let Command::SetLanguage { language } = command {
            self.language = language;
        }
        let name = format!("{command:?}");
        let answer = ask(&mut self.worker, command);
        if !matches!(answer, Answer::Error { .. }) {
            let words = name.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty());
            let told = if name.starts_with("Overlay") { 2 } else { 1 };
            let name: Vec<&str> = words.take(told).collect();
            *self.counts.entry(name.join(" ")).or_default() += 1;
        }
        match &answer {
            Answer::View(view) | Answer::Ran { view, .. } => {
                self.open = OpenView::Run(view.clone())
            }
            Answer::Overlay(OverlayAnswer::View(view)) => {
                self.open = OpenView::Overlay(view.clone());
            }
            _ => {}
        }
        answer
    }

    /// Opens a gallery entry, cycling through them by seed, and performs random actions.
    fn play(&mut self, seed: u64) {
        let gallery = gallery(Language::English);
        let (runs, overlays) = (gallery.protocols, gallery.overlays);
        let index = seed as usize % (runs.len() + overlays.len());
        let link = match runs.get(index) {
            _ if seed % 50 == 49 => {
                let code = bivalent::wire::link::fragment::pack(BYZANTINE_PROGRAM);
                format!("#v1/own?n=2&code={code}&do=turn.0.hand&at=1")
            }
            Some(protocol) => {
                let plain = plain_link(&protocol.name);
                let scenario = self.pick(&protocol.scenarios).map(|scenario| scenario.link.clone());
                scenario.filter(|_| self.rng.chance(700)).unwrap_or(plain)
            }
            None => {
                let nodes = [8, 60, 200, 1500][self.below(4) as usize];
                format!("#v1/{}?nodes={nodes}", overlays[index - runs.len()].name)
            }
        };
        self.ask(Command::Open { link });
        for _ in 0..ACTIONS_PER_USER {
            match &self.open {
                OpenView::Run(view) => {
                    let view = view.clone();
                    self.try_run(&view);
                }
                OpenView::Overlay(view) => {
                    let view = view.clone();
                    self.try_overlay(&view);
                }
            }
        }
    }
}

/// Actions on a run.
impl RandomUser {
    fn try_run(&mut self, view: &RunView) {
        let size = pack(view).len();
        assert!(size < MAX_VIEW_BYTES, "a view of {size} bytes");
        match self.below(10) {
            0 => self.check_undo_redo(view),
            1 => self.check_reopening(view),
            _ => {
                let command = self.command(view);
                self.ask(command);
            }
        }
    }

    fn command(&mut self, view: &RunView) -> Command {
        let step = self.below(view.steps + 20);
        match self.below(40) {
            0..=5 => Command::Step { steps: 1 + self.below(50) },
            6 => Command::Back { steps: self.below(30) },
            7..=9 => Command::Seek { step },
            10 => Command::Until { until: self.until(view), steps: 200 },
            11..=24 => Command::Act { act: self.possible(view) },
            25 => Command::Act { act: [self.possible(view), self.possible(view)].join(";") },
            26 => Command::Act { act: self.nonsense() },
            27 => match self.pick(&view.messages) {
                Some(message) => {
                    let step = message.sent_step + self.below(20);
                    Command::Redeliver { message: message.id.clone(), step }
                }
                None => Command::Redeliver { message: "0-0".to_owned(), step },
            },
            28 => {
                let (parameter, value) = self.setting(&view.parameters);
                Command::Set { parameter, value }
            }
            29 | 30 => Command::Branch { branch: self.branch(view) },
            31 => Command::Note { text: self.nonsense() },
            32 => Command::Undo,
            33 => Command::Redo,
            34 => Command::Events { from: step, to: step + self.below(200) },
            35 => Command::Judge { conditions: self.conditions(view) },
            36 => Command::Matrix,
            37 => Command::Send {
                from: self.below(5),
                to: self.below(5),
                sent: step,
                arrival: step + self.below(5),
            },
            _ => self.rare_command(view),
        }
    }

    fn rare_command(&mut self, view: &RunView) -> Command {
        let figure = FigureOptions {
            axis: *self
                .pick(&[DiagramAxis::Order, DiagramAxis::Lamport, DiagramAxis::Time])
                .expect("there are three"),
            shade: *self.pick(&[ColourTheme::Light, ColourTheme::Dark]).expect("there are two"),
            small: self.rng.chance(500),
            clocks: ShownClocks {
                lamport: self.rng.chance(300),
                vector: self.rng.chance(300),
                hybrid: self.rng.chance(300),
                hidden: self.rng.chance(300),
            },
        };
        let cut = self.below(view.link.len() as u32) as usize;
        match self.below(7) {
            0 => Command::SetLanguage { language: Language::Chinese },
            1 => Command::SetLanguage { language: Language::English },
            2 => Command::Draw { link: None, step: None, figure },
            3 => Command::OpenLeniently { link: view.link.chars().take(cut).collect() },
            4 => Command::Overlay(OverlayCommand::Outline),
            5 => Command::List,
            _ => {
                let format = *self.pick(&ExportFormat::ALL).expect("there are formats");
                Command::Export { format, figure }
            }
        }
    }

    fn nonsense(&mut self) -> String {
        (*self.pick(&INVALID_INPUTS).expect("there is some")).to_owned()
    }

    fn branch(&mut self, view: &RunView) -> u32 {
        self.pick(&view.branches).map_or(u32::MAX, |branch| branch.id)
    }

    /// Picks a parameter and a new value, which is occasionally invalid.
    fn setting(&mut self, parameters: &[ParameterView]) -> (String, String) {
        let Some(parameter) = self.pick(parameters) else { return Default::default() };
        let value = match self.pick(&parameter.options) {
            Some((option, _)) => option.clone(),
            None => {
                // Keep values small: large ones are slow and have their own tests.
                let now: u64 = parameter.value.parse().unwrap_or_default();
                let most = now.saturating_mul(2).saturating_add(2).min(parameter.high);
                self.rng.between(parameter.low, most).to_string()
            }
        };
        let value = if self.rng.chance(50) { self.nonsense() } else { value };
        (parameter.name.clone(), value)
    }

    fn until(&mut self, view: &RunView) -> StopCondition {
        let process = self.below(view.processes.len() as u32);
        let fields = view.processes.get(process as usize).map_or(&[][..], |one| &one.state);
        match (self.below(4), self.pick(&view.kinds), self.pick(fields)) {
            (0, Some((kind, _)), _) => StopCondition::Message { kind: kind.clone() },
            (1, _, Some(field)) => {
                let value = self.rng.chance(500).then_some(field.value.clone());
                StopCondition::Field { process, field: field.name.clone(), value }
            }
            (2, ..) => StopCondition::Violation,
            _ => StopCondition::Decision,
        }
    }

    fn conditions(&mut self, view: &RunView) -> Vec<String> {
        let property = self
            .pick(&view.properties)
            .map(|property| format!("{} is {}", property.name, property.verdict));
        let number = self.below(5);
        let counts = ["decided", "messages", "acts", "inversions", "clock(p0)"];
        let count = self.pick(&counts).map(|count| format!("{count} >= {number}"));
        property.into_iter().chain(count).collect()
    }

    /// Picks an applicable intervention among those that the page offers, preferring the least used
    /// kind.
    fn possible(&mut self, view: &RunView) -> String {
        let interventions = self.offered(view);
        let Answer::Refusals(reasons) =
            self.ask(Command::CheckActions { acts: interventions.clone() })
        else {
            panic!("it is a question of what is possible")
        };
        assert_eq!(reasons.len(), interventions.len());
        let possible =
            interventions.into_iter().zip(reasons).filter(|(_, reason)| reason.is_none());
        let verb = |act: &str| format!("Act {}", act.split('.').next().unwrap_or_default());
        let often = |act: &str| self.counts.get(&verb(act)).copied().unwrap_or(0);
        let mut possible: Vec<(u64, String)> =
            possible.map(|(act, _)| (often(&act), act)).collect();
        if self.rng.chance(800) {
            let least = possible.iter().map(|(often, _)| *often).min();
            possible.retain(|(often, _)| Some(*often) == least);
        }
        let Some((_, act)) = self.pick(&possible).cloned() else { return String::new() };
        *self.counts.entry(verb(&act)).or_default() += 1;
        act
    }

    /// Returns a random intervention of every kind.
    fn offered(&mut self, view: &RunView) -> Vec<String> {
        let n = view.processes.len() as u32;
        let (p, q, number) = (self.below(n), self.below(n), self.below(1000));
        let crashes = self.pick(&["stable.lost.kept.lost", "stop", "amnesia.kept.lost.kept"]);
        let schedule = self.pick(&["timed", "async", "gst.300"]);
        let mut interventions: Vec<String> =
            vec!["join".to_owned(), "link.all.50.50.50".to_owned()];
        interventions.extend(crashes.map(|crashes| format!("crashes.{crashes}")));
        interventions.extend(schedule.map(|schedule| format!("schedule.{schedule}")));
        interventions.extend(
            ["crash", "recover", "pause", "resume", "mute", "deafen"]
                .map(|verb| format!("{verb}.{p}")),
        );
        interventions.push(format!("crashduring.{p}.{}", number % 4));
        interventions.push(format!("recover.{p}.nothing"));
        // A pending random choice is rare, so give it more weight.
        interventions.extend(std::iter::repeat_n(format!("choose.{p}.{}", number % 2), 4));
        interventions.extend(
            self.pick(&FailureModel::ALL).map(|model| format!("fails.{p}.{}", model.name())),
        );
        interventions.push(format!("move.{p}.{number}.{}", 1000 - number));
        interventions.push(format!("clock.{p}.{number}.{number}"));
        interventions.push(format!("cut.{p}-{q}"));
        interventions.push(format!("heal.{p}-{q}"));
        interventions.push(format!("split.{p}-{q}"));
        interventions.push(format!("link.{p}-{q}.{number}.{number}.{number}"));
        interventions.push(format!("slow.{p}-{q}.{number}"));
        interventions.push(format!("lag.{p}.{number}"));
        if let Some(timer) = view.processes.get(p as usize).and_then(|one| self.pick(&one.timers)) {
            interventions.push(format!("fire.{}", timer.id));
        }
        if let Some(input) = self.pick(&view.inputs) {
            let number = input.number.as_ref().map(|_| format!(".{}", number.min(input.high)));
            interventions.push(format!("ask.{p}.{}{}", input.name, number.unwrap_or_default()));
        }
        if let Some((behaviour, _)) = self.pick(&view.behaviours) {
            interventions.push(format!("turn.{p}.{behaviour}"));
        }
        let seen: Vec<&str> =
            view.processes.iter().flat_map(|one| &one.seen).map(|one| one.id.as_str()).collect();
        // Few runs have a Byzantine process, so give its interventions more weight.
        for _ in 0..6 {
            interventions.extend(self.pick(&seen).map(|id| format!("replay.{id}.{q}")));
            interventions.push(format!("send.0-{q}.ping.{number}"));
        }
        self.offered_of_messages(view, number, &mut interventions);
        interventions
    }

    fn offered_of_messages(
        &mut self,
        view: &RunView,
        number: u32,
        interventions: &mut Vec<String>,
    ) {
        let Some(message) = self.pick(&view.messages) else { return };
        let id = &message.id;
        interventions.extend(["drop", "dup", "next", "hold"].map(|verb| format!("{verb}.{id}")));
        interventions.extend(["delay", "hurry"].map(|verb| format!("{verb}.{id}.{number}")));
        let held: Vec<_> = view.messages.iter().filter(|message| message.held).collect();
        interventions.extend(self.pick(&held).map(|held| format!("release.{}", held.id)));
        let forgeable: Vec<_> = view.messages.iter().filter(|one| !one.parts.is_empty()).collect();
        for _ in 0..6 {
            if let Some(message) = self.pick(&forgeable)
                && let Some(part) = self.pick(&message.parts)
            {
                interventions.push(format!("forge.{}.{}.{}", message.id, part.name, number % 5));
            }
        }
    }

    /// Asserts that undo followed by redo restores the view.
    fn check_undo_redo(&mut self, view: &RunView) {
        if !view.can_undo {
            return;
        }
        self.ask(Command::Undo);
        self.ask(Command::Redo);
        let again = run(self.ask(Command::Seek { step: view.step }));
        assert_same(&again, &normalized(view.clone()), "after undo and redo");
    }

    /// Asserts that the link, the saved state or the exported file opens to the same view.
    fn check_reopening(&mut self, view: &RunView) {
        let figure = FigureOptions::default();
        let command = match self.below(4) {
            0 => match self.ask(Command::Save) {
                Answer::Saved(saved) => Command::Restore { saved },
                other => panic!("{other:?}"),
            },
            1 => match self.ask(Command::Export { format: ExportFormat::Json, figure }) {
                Answer::File(file) => match file.content {
                    FileContent::Text(text) => Command::Import { text },
                    FileContent::Bytes(_) => panic!("JSON is text"),
                },
                other => panic!("{other:?}"),
            },
            2 => match self.ask(Command::Link { packed: true }) {
                Answer::Link(link) => Command::Open { link },
                other => panic!("{other:?}"),
            },
            _ => Command::Open { link: view.link.clone() },
        };
        let is_file = matches!(command, Command::Import { .. });
        let again = run(ask(&mut self.fresh_worker(), command));

        // An export up to a step omits the later events of a trace.
        let is_paused_trace = !view.outline.lines.is_empty() && !view.quiescent;
        if is_file && is_paused_trace {
            assert_eq!((again.step, again.quiescent), (view.step, true));
            assert_eq!(again.processes.len(), view.processes.len());
            return;
        }

        // The author of a drawing reads about the last edit, and others about the last event.
        let mut own = normalized(view.clone());
        let has_edited = ["Send", "Redeliver"].iter().any(|name| self.counts.contains_key(*name));
        if let (Some(own), Some(again)) = (&mut own.outcome, &again.outcome)
            && view.screen.keeps_drawing
        {
            own.edited_step = None;
            if has_edited {
                own.reason.clone_from(&again.reason);
            }
        }

        // PBFT's requests get their letters as they are sent, and the author may have played further.
        let is_unnamed = |number: usize, name: &str| name == number.to_string();
        let mut names = again.values.iter().enumerate();
        let agree =
            names.all(|(at, name)| is_unnamed(at, name) || own.values.get(at) == Some(name));
        if view.protocol == "pbft" && agree {
            own.values.clone_from(&again.values);
        }
        assert_same(&again, &own, "opened by somebody else");
    }

    /// Returns a new worker with the same language and nothing open.
    fn fresh_worker(&self) -> Worker {
        let mut worker = Worker::default();
        ask(&mut worker, Command::SetLanguage { language: self.language });
        worker
    }
}

/// Actions on an overlay.
impl RandomUser {
    fn try_overlay(&mut self, view: &OverlayView) {
        let size = pack(view).len();
        assert!(size < MAX_VIEW_BYTES, "a view of {size} bytes");
        if self.rng.chance(100) {
            return self.check_overlay_reproducible();
        }
        let command = match self.below(16) {
            0..=2 => Command::Overlay(OverlayCommand::Advance { budget: 1 + self.below(2000) }),
            3..=4 => Command::Overlay(OverlayCommand::Cancel),
            5..=9 => Command::Act { act: self.act_on_overlay(view) },
            10 => Command::Act { act: self.nonsense() },
            11 => Command::Undo,
            12 => Command::Redo,
            13 => Command::Overlay(OverlayCommand::Look { node: self.below(view.nodes + 1) }),
            14 => {
                let (parameter, value) = self.setting(&view.parameters);
                Command::Set { parameter, value }
            }
            _ => Command::Overlay(OverlayCommand::Compare {
                dead: self.below(1000) as u16,
                lookups: self.below(300),
                session: if self.rng.chance(200) { 600 } else { 0 },
                time: 10,
            }),
        };
        self.ask(command);
    }

    /// Asserts that reopening the link, and undo followed by redo, both restore the view.
    fn check_overlay_reproducible(&mut self) {
        let view = settle(|command| self.ask(command));
        let mut other = self.fresh_worker();
        let opened = ask(&mut other, Command::Open { link: view.link.clone() });
        assert_matches!(opened, Answer::Overlay(_));
        assert_same(&settle(|command| ask(&mut other, command)), &view, "opened by somebody else");
        if view.can_undo {
            self.ask(Command::Undo);
            self.ask(Command::Redo);
            assert_same(&settle(|command| self.ask(command)), &view, "after undo and redo");
        }
    }

    fn act_on_overlay(&mut self, view: &OverlayView) -> String {
        let Some(verb) = self.pick(&view.verbs).cloned() else { return String::new() };
        let (node, number) = (self.below(view.nodes), self.below(100));
        match verb.as_str() {
            "fail" | "traitors" | "lookups" | "repair" => format!("{verb}.{number}"),
            "live" => format!("live.{}", number % 10),
            "move" => format!("move.{node}.{number}.{number}"),
            "turn" => format!("turn.{node}.drop"),
            "route" | "hand" => format!("{verb}.{node}.{number:x}"),
            _ => format!("{verb}.{node}"),
        }
    }
}

/// Formats an error with the link and the last requests, for reproduction.
fn report(user: &RandomUser, error: &str) -> String {
    let link = match &user.open {
        OpenView::Run(view) => &view.link,
        OpenView::Overlay(view) => &view.link,
    };
    let last = user.requests.len().saturating_sub(REPORTED_REQUESTS);
    format!("{error}\n{link}\nafter the requests\n  {}", user.requests[last..].join("\n  "))
}

#[test]
fn random_commands_preserve_all_invariants() {
    let (users, done) = sweep(sample_size(2, USERS), |seed, done| {
        let mut user = RandomUser::new(seed);
        let result = catch_panic(|| user.play(seed));
        result.map_err(|error| report(&user, &error))?;
        user.counts.into_iter().for_each(|(name, count)| *done.entry(name).or_default() += count);
        Ok(())
    });
    println!("{users} people: {done:#?}");
    let verbs = action_verb_list();
    let never = verbs.split(", ").filter(|verb| !done.contains_key(&format!("Act {verb}")));
    let never: Vec<&str> = never.collect();
    assert!(never.is_empty() || users < USERS, "nobody ever tried {never:?}");
}
