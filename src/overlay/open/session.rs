//! An open overlay: its link, undo and redo, and the commands of the page.
//!
//! The link determines everything that is shown. So undo removes the last actions from the link and
//! replays the others, starting from a copy of the freshly built tables if these are small enough
//! to keep one. A changed parameter replays everything from the start. Work is done in slices,
//! whose size does not affect the result.

use crate::chord::node::ChordNode;
use crate::kademlia::node::KademliaNode;
use crate::open::action::{ActionError, OverlayAction};
use crate::open::comparison::{self, ComparisonJob};
use crate::open::dht::DhtOverlay;
use crate::open::gallery;
use crate::open::link::{MAX_ACTIONS, OverlayError, OverlayLink};
use crate::open::names::{rename, rename_tables, rename_view};
use crate::open::overlay::Overlay;
use crate::open::parameters::{self, OverlayKind};
use crate::open::simulation::Simulation;
use crate::pastry::PastryNode;
use crate::{Node, one_hop};
use bivalent_wire::link::fragment::{self, FragmentError, without_last_part};
use bivalent_wire::overlays::node_names::NodeNames;
use bivalent_wire::overlays::overlay::{
    JobProgressView, NodePositionsView, OverlayAnswer, OverlayCommand, OverlayView,
};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, LocalizedError};

/// The steps that are taken before a command is answered, so that short jobs are done by then.
const IMMEDIATE_STEPS: u64 = 2000;
/// The same for a comparison, where each lookup is made in four overlays.
const IMMEDIATE_COMPARISON_STEPS: u64 = 500;
/// The maximum number of steps in one slice.
const MAX_STEPS: u64 = 1 << 20;
/// The largest tables of which a copy is kept for undo, in bytes.
const MAX_SNAPSHOT_BYTES: u64 = 64 << 20;

pub struct OverlaySession {
    link: OverlayLink,
    /// The number of actions that each user gesture added. Undo removes a whole gesture.
    gestures: Vec<usize>,
    /// The actions of each gesture that was undone, the latest undo last.
    undone: Vec<Vec<OverlayAction>>,
    /// The number of actions that have begun.
    begun: usize,
    simulation: Simulation,
    /// The simulation before the first action.
    base: Option<Simulation>,
    /// The error in the link, if only a part of it could be read.
    damage: Option<OverlayError>,
    /// The comparison of the four overlays, if one was started.
    comparison: Option<ComparisonJob>,
}

impl OverlaySession {
    /// Opens a link: a whole URL or its fragment.
    ///
    /// # Errors
    /// Returns an error if the link is invalid.
    pub fn open(text: &str) -> Result<Self, OverlayError> {
        Ok(Self::of(OverlayLink::read(text)?))
    }

    /// Opens the readable part of a damaged link.
    ///
    /// # Errors
    /// Returns an error if no part of the link is valid.
    pub fn open_leniently(text: &str) -> Result<Self, OverlayError> {
        let error = match OverlayLink::read(text) {
            Ok(link) => return Ok(Self::of(link)),
            Err(_)
                if fragment::ends_abruptly(text)
                    && OverlayLink::read(without_last_part(text)).is_ok() =>
            {
                FragmentError::CutOff.into()
            }
            Err(error) => error,
        };
        let Some(link) = OverlayLink::read_leniently(text) else { return Err(error) };
        Ok(Self { damage: Some(error), ..Self::of(link) })
    }

    pub fn of(link: OverlayLink) -> Self {
        let mut session = Self {
            gestures: vec![1; link.actions.len()],
            undone: Vec::new(),
            begun: 0,
            simulation: simulation(&link),
            base: None,
            damage: None,
            comparison: None,
            link,
        };
        session.advance(IMMEDIATE_STEPS);
        session
    }

    /// Executes a command.
    ///
    /// # Errors
    /// Returns a message if the command is invalid. The session is then unchanged.
    pub fn answer(
        &mut self,
        command: OverlayCommand,
        language: Language,
    ) -> Result<OverlayAnswer, String> {
        match command {
            OverlayCommand::Advance { budget } => {
                if let Some(job) = self.comparing() {
                    job.advance(u64::from(budget).clamp(1, MAX_STEPS));
                    return Ok(job.answer(language));
                }
                self.advance(budget.into());
            }
            OverlayCommand::Cancel => {
                if let Some(job) = self.comparing() {
                    job.stop();
                    return Ok(job.answer(language));
                }
                self.cancel();
            }
            OverlayCommand::Outline => {
                return Ok(OverlayAnswer::Outline(self.outline()));
            }
            OverlayCommand::Look { node } => return self.look(node, language),
            OverlayCommand::Compare { dead, lookups, session, time } => {
                let job = self.compare((dead, lookups), (session, time));
                return Ok(job.answer(language));
            }
        }
        Ok(OverlayAnswer::View(Box::new(self.view(language))))
    }

    /// Takes up to `budget` steps of the current job and of the actions that follow it.
    pub fn advance(&mut self, budget: u64) {
        let mut left = budget.clamp(1, MAX_STEPS);
        while left > 0 {
            if !self.simulation.is_idle() {
                left = left.saturating_sub(self.simulation.advance(left).max(1));
                continue;
            }
            let Some(action) = self.link.actions.get(self.begun) else { break };
            if self.begun == 0
                && self.base.is_none()
                && self.simulation.overlay.bytes() <= MAX_SNAPSHOT_BYTES
            {
                self.base = Some(self.simulation.clone());
            }
            left = left.saturating_sub(self.simulation.begin(action, self.begun as u32));
            self.begun += 1;
        }
    }

    /// True if all actions of the link are done.
    pub fn is_idle(&self) -> bool {
        self.simulation.is_idle() && self.begun == self.link.actions.len()
    }

    /// Simulates until all actions of the link are done.
    pub fn run_until_idle(&mut self) {
        const STEPS_PER_BATCH: u64 = 100_000;
        while !self.is_idle() {
            self.advance(STEPS_PER_BATCH);
        }
    }

    pub fn act(&mut self, text: &str) -> Result<(), OverlayError> {
        let actions: Vec<&str> = text.split(';').filter(|action| !action.is_empty()).collect();
        if self.link.actions.len() + actions.len() > MAX_ACTIONS {
            return Err(OverlayError::TooManyActions);
        }
        let actions: Vec<OverlayAction> =
            actions.into_iter().map(OverlayAction::parse).collect::<Result<_, _>>()?;
        actions.iter().try_for_each(|action| self.link.allows(action))?;
        if let [action] = &actions[..] {
            self.check_effect(action).map_err(|error| self.refusal(&error))?;
        }
        if !actions.is_empty() {
            self.undone.clear();
            self.append(actions);
        }
        Ok(())
    }

    /// Checks that an action has an effect now. In a link, an action without an effect is skipped,
    /// but a user who requests one gets an error.
    fn check_effect(&self, action: &OverlayAction) -> Result<(), ActionError> {
        if !self.is_idle() {
            return Ok(());
        }
        let is_up = |node: Node| self.simulation.overlay.up().contains(node);
        match *action {
            OverlayAction::Kill(node, 1)
            | OverlayAction::Route(node, ..)
            | OverlayAction::Hand(node, _)
            | OverlayAction::Pass(node)
                if !is_up(node) =>
            {
                Err(ActionError::Down(node))
            }
            OverlayAction::Revive(node, 1) if is_up(node) => Err(ActionError::Up(node)),
            _ => self.simulation.overlay.refusal(action).map_or(Ok(()), Err),
        }
    }

    fn refusal(&self, error: &ActionError) -> OverlayError {
        let [english, chinese] = [Language::English, Language::Chinese]
            .map(|language| self.with_names(|names| rename(names, &error.explain(language))));
        OverlayError::Refused { english, chinese }
    }

    fn append(&mut self, actions: Vec<OverlayAction>) {
        self.gestures.push(actions.len());
        self.link.actions.extend(actions);
        self.advance(IMMEDIATE_STEPS);
    }

    pub fn undo(&mut self) {
        let Some(count) = self.gestures.pop() else { return };
        let left = self.link.actions.len().saturating_sub(count);
        self.undone.push(self.link.actions.split_off(left));
        if self.begun > left {
            self.rewind();
        }
        self.advance(IMMEDIATE_STEPS);
    }

    pub fn redo(&mut self) {
        if let Some(actions) = self.undone.pop() {
            self.append(actions);
        }
    }

    /// Goes back to the state before the first action.
    fn rewind(&mut self) {
        self.simulation = self.base.clone().unwrap_or_else(|| simulation(&self.link));
        self.begun = 0;
    }

    pub fn set(&mut self, parameter: &str, value: &str) -> Result<(), OverlayError> {
        let link = self.link.with(parameter, value)?;
        if link.actions.len() != self.link.actions.len() {
            self.gestures = vec![1; link.actions.len()];
        }
        self.undone.clear();
        (self.link, self.base, self.damage, self.comparison) = (link, None, None, None);
        self.rewind();
        self.advance(IMMEDIATE_STEPS);
        Ok(())
    }

    /// Cancels the current job and the actions after it. The link keeps the part that was done.
    fn cancel(&mut self) {
        let Some(done) = self.simulation.cancel() else { return };
        self.link.actions.truncate(self.begun - 1);
        self.link.actions.push(done);
        self.fit_gestures();
        self.undone.clear();
        self.advance(IMMEDIATE_STEPS);
    }

    /// Shortens the gestures to the actions that are left.
    fn fit_gestures(&mut self) {
        let mut left = self.link.actions.len();
        for count in &mut self.gestures {
            *count = left.min(*count);
            left -= *count;
        }
        self.gestures.retain(|count| *count > 0);
    }

    fn look(&self, node: Node, language: Language) -> Result<OverlayAnswer, String> {
        let population = self.simulation.overlay.population();
        if node >= population.len() {
            let last = population.len().saturating_sub(1);
            return Err(ActionError::UnknownNode { node, last }.explain(language));
        }
        let mut view = self.simulation.look(node, language);
        let bits = parameters::digit_bits(&self.link);
        let shared = |other| population.id(node).shared(population.id(other), bits);
        self.with_names(|names| rename_tables(names, &mut view, shared));
        Ok(OverlayAnswer::Node(Box::new(view)))
    }

    /// Continues the comparison if it has the same plan, or starts a new one.
    fn compare(&mut self, workload: (u16, u32), churn: (u32, u32)) -> &ComparisonJob {
        let nodes = parameters::total_nodes(&self.link);
        let plan = comparison::plan(self.link.seed, nodes, workload, churn);
        let mut job = match self.comparison.take() {
            Some(job) if job.plan == plan => job,
            _ => ComparisonJob::new(plan),
        };
        job.advance(IMMEDIATE_COMPARISON_STEPS);
        self.comparison.insert(job)
    }

    /// Returns the comparison if it is running. The open overlay's own actions take priority.
    fn comparing(&mut self) -> Option<&mut ComparisonJob> {
        let is_idle = self.is_idle();
        self.comparison.as_mut().filter(|job| is_idle && job.is_running())
    }

    /// Returns the 32 highest bits of all identifiers.
    fn short_ids(&self) -> Vec<u32> {
        self.simulation.overlay.population().ids().iter().map(|id| (id.0 >> 96) as u32).collect()
    }

    fn with_names<T>(&self, use_names: impl FnOnce(NodeNames<'_>) -> T) -> T {
        use_names(NodeNames::new(&self.short_ids(), parameters::digit_bits(&self.link)))
    }

    /// The identifiers and positions of all nodes.
    pub fn outline(&self) -> NodePositionsView {
        let population = self.simulation.overlay.population();
        let (xs, ys) =
            population.positions().iter().map(|position| (position.x, position.y)).unzip();
        let bits = parameters::digit_bits(&self.link);
        NodePositionsView { ids: self.short_ids(), xs, ys, bits }
    }

    pub fn set_figure(&mut self, figure: bivalent_wire::link::figure::Figure) {
        self.link.figure = figure;
    }

    pub fn link(&self) -> &OverlayLink {
        &self.link
    }

    pub fn view(&self, language: Language) -> OverlayView {
        let kind = self.link.kind;
        let (title, about) = gallery::describe(&self.link, language);
        let mut view = OverlayView {
            name: kind.name().to_owned(),
            title,
            about,
            broken_rules: self.link.settings.injected_bugs(language),
            paper: kind.info().paper.to_owned(),
            link: self.link.text(),
            parameters: parameters::view(&self.link, language),
            work: self.work(language),
            comparing: self.comparison.as_ref().is_some_and(ComparisonJob::is_running),
            can_undo: !self.gestures.is_empty(),
            can_redo: !self.undone.is_empty(),
            verbs: kind.info().verbs.iter().map(|verb| (*verb).to_owned()).collect(),
            warnings: self.damage.iter().map(|damage| damage_warning(damage, language)).collect(),
            ..OverlayView::default()
        };
        self.simulation.describe(&mut view, language);
        self.with_names(|names| rename_view(names, &mut view));
        view
    }

    fn work(&self, language: Language) -> Option<JobProgressView> {
        let (nth, all) = (self.begun, self.link.actions.len());
        let Some(mut work) = self.simulation.work(language) else {
            let what = phrase!("replaying the link's actions", "正在重放链接中的操作");
            let what = what.say(language).to_owned();
            let (done, total) = (nth as u64, all as u64);
            return (nth < all).then_some(JobProgressView { what, done, total, can_cancel: false });
        };
        if nth < all {
            let what = &work.what;
            work.what = say!(
                language,
                "{what} (action {nth} of {all})",
                "{what}（第 {nth} 项操作，共 {all} 项）"
            );
        }
        Some(work)
    }
}

fn damage_warning(damage: &OverlayError, language: Language) -> String {
    let warning = match damage {
        OverlayError::Fragment(FragmentError::Version(_)) => fragment::NEWER_VERSION_WARNING,
        OverlayError::Fragment(FragmentError::CutOff | FragmentError::Damaged) => {
            fragment::PARTIAL_LINK_WARNING
        }
        _ => return fragment::invalid_field_warning(&damage.explain(language), language),
    };
    warning.say(language).to_owned()
}

/// The overlay of a link before its tables are built.
fn simulation(link: &OverlayLink) -> Simulation {
    let overlay: Box<dyn Overlay> = match link.kind {
        OverlayKind::Pastry => Box::new(DhtOverlay::<PastryNode>::new(link)),
        OverlayKind::Chord => Box::new(DhtOverlay::<ChordNode>::new(link)),
        OverlayKind::OneHop => Box::new(one_hop::open::OneHopOverlay::new(link)),
        OverlayKind::Kademlia => Box::new(DhtOverlay::<KademliaNode>::new(link)),
    };
    Simulation::new(overlay, link.seed)
}
