//! An open run of one protocol.

use super::kept::Kept;
use super::link::{self, Link, MAX_NOTES};
use super::tally::Tally;
use super::view::matrix::matrix;
use super::{LoadError, tell};
use bivalent_engine::check::{Status, Verdict};
use bivalent_engine::run::{Intervention, MAX_STEPS, Protocol, RunError, Scenario, Tree};
use bivalent_engine::sim::{Action, Configuration, MessageId};
use bivalent_protocols::{AnyProcess, AnyProtocol, own};
use bivalent_wire::fragment::pack;
use bivalent_wire::words::Language;
use bivalent_wire::{EventView, Events, Matrix, OperationView, Until};

/// The most events that one answer holds.
const MAX_EVENTS: u32 = 5000;

/// The most interventions of a link that can be taken back one by one.
const MAX_GESTURES: usize = 50;

/// The configuration before a step, to tell what the step changed.
pub(crate) struct Earlier {
    pub(crate) branch: u32,
    pub(crate) step: u32,
    pub(crate) configuration: Configuration<AnyProcess>,
}

/// One open run: what the page, the command line and the tests work with.
pub struct Session {
    pub(crate) tree: Tree<AnyProtocol>,
    pub(crate) target: u32,
    pub(crate) earlier: Option<Earlier>,
    /// Why this is not all that the link asked for, if it is not.
    pub(crate) damage: Option<LoadError>,
}

impl Session {
    pub fn new(
        protocol: AnyProtocol,
        link: Link,
        damage: Option<LoadError>,
    ) -> Result<Self, LoadError> {
        let checks: Vec<(u32, u16)> = link.checked_steps().collect();
        let target = link.scenario.at;
        let gestures = gestures(&protocol, &link.scenario);
        let tree = Tree::with_gestures(protocol, link.scenario, checks, &gestures)?;
        Ok(Self { tree, target, earlier: None, damage })
    }

    pub(super) fn restored(protocol: AnyProtocol, kept: Kept) -> Result<Self, LoadError> {
        let (current, step) = (kept.current, kept.step);
        let mut tree = Tree::grown(protocol, kept.branches, current)?;
        tree.machine_mut().seek(step);
        let target = tree.current().scenario.at;
        Ok(Self { tree, target, earlier: None, damage: None })
    }

    /// Takes one step, and remembers what there was before it; false if there is none.
    fn advance(&mut self) -> bool {
        self.remember();
        self.tree.machine_mut().advance()
    }

    pub(crate) fn remember(&mut self) {
        let (branch, machine) = (self.tree.current().id, self.tree.machine());
        let configuration = machine.engine().configuration().clone();
        self.earlier = Some(Earlier { branch, step: machine.step(), configuration });
    }

    /// Returns the branches of the run, with the time machine of the current one.
    pub fn tree(&self) -> &Tree<AnyProtocol> {
        &self.tree
    }

    pub fn protocol(&self) -> &AnyProtocol {
        self.tree.protocol()
    }

    pub fn scenario(&self) -> &Scenario {
        &self.tree.current().scenario
    }
}

/// The steps up to the one that is looked at in which somebody did something that is no part of the built-in
/// scenario: the last ones, if they are many.
fn gestures(protocol: &AnyProtocol, scenario: &Scenario) -> Vec<u32> {
    let built_in = |name: &str| protocol.scenarios().into_iter().find(|one| one.name == name);
    let original = scenario.name.as_deref().and_then(built_in);
    let is_own = |done: &&Intervention| {
        let original = original.as_ref().map(|one| &one.scenario.interventions);
        done.step <= scenario.at && original.is_none_or(|original| !original.contains(done))
    };
    let own: Vec<u32> = scenario.interventions.iter().filter(is_own).map(|it| it.step).collect();
    own[own.len().saturating_sub(MAX_GESTURES)..].to_vec()
}

impl Session {
    /// Takes up to so many steps; how many were taken.
    pub fn step(&mut self, steps: u32) -> u32 {
        (0..steps.min(MAX_STEPS)).take_while(|_| self.advance()).count() as u32
    }

    /// Takes up to so many steps until a condition holds; whether it does.
    pub fn run_until(&mut self, until: &Until, steps: u32, language: Language) -> bool {
        (0..steps.min(MAX_STEPS))
            .map_while(|_| self.advance().then(|| self.holds(until, language)))
            .any(|holds| holds)
    }

    /// Whether an intervention is possible here.
    ///
    /// # Errors
    /// Why not.
    pub fn possible(&self, text: &str) -> Result<(), RunError> {
        self.tree.possible(&text.parse()?)
    }

    /// Has a message arrive as another step.
    ///
    /// # Errors
    /// Why that is not possible; nothing is changed then.
    pub fn redeliver(&mut self, message: &str, step: u32) -> Result<(), RunError> {
        let id = MessageId::parse(message);
        let id = id.ok_or_else(|| RunError::NotAMessage(message.chars().take(40).collect()))?;
        self.tree.redeliver(id, step)
    }

    /// Has a process send a message to another: where it is drawn, if the run is a drawing.
    ///
    /// # Errors
    /// Why that is not possible; nothing is changed then.
    pub fn send(&mut self, way: (u32, u32), sent: u32, arrival: u32) -> Result<(), RunError> {
        self.tree.send(way, sent, arrival)
    }

    /// Sets a parameter of the scenario, which starts anew as a branch.
    ///
    /// # Errors
    /// Names the parameter and what it allows; nothing is changed then.
    pub fn set(&mut self, parameter: &str, value: &str) -> Result<(), RunError> {
        self.tree.set(parameter, value)
    }

    /// Changes the program of a visitor's own protocol, and goes to the same step of the run that it leads to.
    ///
    /// # Errors
    /// If the run is one of another protocol, or an intervention is impossible.
    pub fn program(&mut self, source: &str) -> Result<(), RunError> {
        let step = self.at();
        self.set(own::CODE.name, &pack(source))?;
        self.seek(step);
        Ok(())
    }

    /// Who sent what to whom, up to the present step.
    pub fn matrix(&self, language: Language) -> Matrix {
        matrix(self.tree.machine(), language)
    }

    /// The tree of branches as text, to be kept.
    pub fn keep(&self) -> String {
        Kept::write(&self.tree)
    }

    /// Goes to a step, taking new ones if needed.
    pub fn seek(&mut self, step: u32) {
        self.tree.machine_mut().seek(step);
    }

    pub fn at(&self) -> u32 {
        self.tree.machine().step()
    }

    /// The message for a run that a memory limit ends at the present step.
    pub fn memory_limit(&self, language: Language) -> Option<String> {
        self.tree.machine().memory_limit(language)
    }

    /// Intervenes here.
    ///
    /// # Errors
    /// Why that is not possible; nothing is changed then.
    pub fn act(&mut self, text: &str) -> Result<(), RunError> {
        let actions: Vec<Action> = text.split(';').map(str::parse).collect::<Result<_, _>>()?;
        self.apply(&actions)
    }

    /// Applies interventions, one per step, as one undo entry.
    ///
    /// # Errors
    /// If one of them is not possible. Then nothing changes.
    pub fn apply(&mut self, actions: &[Action]) -> Result<(), RunError> {
        self.remember();
        let at = self.tree.machine().step();
        self.tree.intervene(actions)?;
        // What was remembered is what there was before the step, now of another branch.
        let branch = self.tree.current().id;
        self.earlier = self.earlier.take().filter(|earlier| earlier.step == at);
        self.earlier.iter_mut().for_each(|earlier| earlier.branch = branch);
        Ok(())
    }

    /// Takes the last gesture back.
    pub fn undo(&mut self) {
        self.tree.undo();
    }

    pub fn redo(&mut self) {
        self.tree.redo();
    }

    /// Shows another branch.
    ///
    /// # Errors
    /// If there is none of this number.
    pub fn branch(&mut self, id: u32) -> Result<(), RunError> {
        self.tree.show(id)
    }

    /// Sets or removes the note here, in the length that a link carries.
    ///
    /// # Errors
    /// If there are as many notes as a link carries.
    pub fn note(&mut self, text: &str) -> Result<(), RunError> {
        let notes = &self.scenario().notes;
        let fits = notes.len() < MAX_NOTES || notes.contains_key(&self.at()) || text.is_empty();
        if !fits {
            return Err(RunError::TooManyNotes(MAX_NOTES));
        }
        self.tree.note(&link::note_text(text));
        Ok(())
    }

    /// Events of the known run.
    pub fn events(&self, from: u32, to: u32, language: Language) -> Events {
        let log = self.tree.machine().log();
        let to = to.min(from.saturating_add(MAX_EVENTS));
        let events: Vec<EventView> =
            (from..to).map_while(|step| tell::event(log, step, language)).collect();
        Events { branch: self.tree.current().id, from, events }
    }

    /// Each lane's name and verdict here.
    pub fn verdicts(&self, language: Language) -> Vec<(&'static str, Verdict)> {
        let machine = self.tree.machine();
        machine.strips().map(|(name, _)| name).zip(machine.verdicts(language)).collect()
    }

    /// What clients read and wrote up to the present step, if they do; times are steps.
    pub fn history(&self) -> Vec<OperationView> {
        self.tree.machine().history()
    }

    /// The first step at which a lane had this status, if it ever had.
    pub fn first(&self, status: Status) -> Option<(&'static str, u32)> {
        let first = self.tree.machine().strips().filter_map(|(name, strip)| {
            let (at, _) = strip.iter().find(|(_, found)| *found == status)?;
            Some((name, *at))
        });
        first.min_by_key(|(_, at)| *at)
    }

    /// A digest of everything up to the present step.
    pub fn digest(&self) -> u64 {
        self.tree.machine().engine().digest()
    }

    /// How often each thing happened in the known run: (name, count).
    pub fn tally(&self) -> Vec<(&'static str, u64)> {
        let log = self.tree.machine().log();
        let mut tally = Tally::default();
        for step in 0..=log.last() {
            if let Some(record) = log.record(step) {
                tally.event(&record.event);
            }
            log.done(step).iter().for_each(|happening| tally.happening(self.protocol(), happening));
        }
        tally.named()
    }

    /// The link of exactly this run at this step.
    pub fn link(&self) -> Link {
        let machine = self.tree.machine();
        let at = machine.step();
        let scenario = Scenario { at, ..self.scenario().clone() };
        let digest = |step| machine.log().digest(step);
        Link { scenario, checks: Link::steps_to_check(at).map(digest).collect() }
    }
}
