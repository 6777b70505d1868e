//! Applies actions to any overlay.
//!
//! An action takes effect at once, or it starts a job: a batch of lookups, nodes that join one after
//! the other, virtual time that passes. A job advances in steps, so that it never blocks the page.

use crate::open::action::OverlayAction;
use crate::open::overlay::Overlay;
use crate::open::samples::Samples;
use crate::open::violations::Violations;
use crate::population::{NodeSet, choose_exactly};
use crate::{Node, Progress};
use bivalent_engine::sim::{KeyedRng, RngStream, Time};
use bivalent_wire::overlays::overlay::{JobProgressView, NodeView, OverlayView};
use bivalent_wire::phrase;
use bivalent_wire::words::Language;

#[derive(Clone)]
pub struct Simulation {
    pub overlay: Box<dyn Overlay>,
    seed: u64,
    job: Option<Job>,
    /// The number of the next lookup of a batch.
    next_lookup: u64,
    samples: Samples,
    violations: Violations,
}

/// A job consists of items: rows of tables, nodes, lookups or seconds. It may have none, and only
/// deliver the messages that an action caused.
#[derive(Clone, Default)]
struct Job {
    /// None while the tables are built.
    action: Option<OverlayAction>,
    /// The action's index in the link.
    index: u32,
    /// The nodes that join one after the other.
    joining: Vec<Node>,
    /// The number of items that have begun.
    begun: u64,
    total: u64,
    delivered: u64,
    /// The end of the current second, while virtual time passes.
    second_ends: Time,
    is_cancelled: bool,
}

/// One second of virtual time, in microseconds.
pub const SECOND: u64 = 1_000_000;

impl Simulation {
    /// An overlay whose tables are still to be built.
    pub fn new(mut overlay: Box<dyn Overlay>, seed: u64) -> Self {
        let joining = overlay.newcomers();
        let total = overlay.build(0).total.max(joining.len() as u64);
        let job = (total > 0).then(|| Job { joining, total, ..Job::default() });
        let (samples, violations) = Default::default();
        Self { overlay, seed, job, next_lookup: 0, samples, violations }
    }

    pub fn is_idle(&self) -> bool {
        self.job.is_none()
    }

    /// Begins the action at `index` in the link. The index keys its random choices. Returns the
    /// number of steps taken.
    pub fn begin(&mut self, action: &OverlayAction, index: u32) -> u64 {
        let overlay = &mut self.overlay;
        let is_lookup = matches!(
            action,
            OverlayAction::Route(..)
                | OverlayAction::Hand(..)
                | OverlayAction::Pass(_)
                | OverlayAction::Lookups(_)
        );
        if !is_lookup && !matches!(action, OverlayAction::Live(_)) {
            overlay.reset_measurements();
        }
        let delivers = overlay.in_flight().is_some();
        let (mut joining, mut total) = (Vec::new(), 0);
        match *action {
            OverlayAction::Kill(first, count) => {
                let nodes = overlay.up().adjacent(first, count);
                overlay.set_online(&nodes, false);
            }
            OverlayAction::Fail(permille) => {
                let nodes = choose_share(overlay.up(), permille, self.seed, index);
                overlay.set_online(&nodes, false);
            }
            OverlayAction::Revive(first, count) => {
                let nodes = down(overlay.as_ref(), first, count);
                if delivers {
                    (total, joining) = (nodes.len() as u64, nodes);
                } else {
                    overlay.set_online(&nodes, true);
                }
            }
            OverlayAction::Route(from, key, number) if overlay.up().contains(from) => {
                overlay.route(from, key, number.unwrap_or(index.into()));
            }
            OverlayAction::Repair(count) => total = count.min(overlay.population().len()).into(),
            OverlayAction::Lookups(count) | OverlayAction::Live(count) => total = count.into(),
            _ => overlay.apply(action, index),
        }
        if total > 0 || delivers {
            let (action, second_ends) = (Some(action.clone()), Time(overlay.now().0 + SECOND));
            self.job = Some(Job { action, index, joining, total, second_ends, ..Job::default() });
            return 1;
        }
        1 + self.violations.check(self.overlay.as_mut(), action, index)
    }

    /// Takes up to `budget` steps of the job. Returns the number taken.
    pub fn advance(&mut self, budget: u64) -> u64 {
        let Some(mut job) = self.job.take() else { return 0 };
        let mut taken = 0;
        while taken < budget && !self.is_done(&job) {
            taken += self.step(&mut job, budget - taken);
        }
        if !self.is_done(&job) {
            self.job = Some(job);
            return taken;
        }
        if job.action.is_none() {
            self.overlay.reset_measurements();
        }
        self.overlay.finish(job.action.as_ref());
        if let Some(action) = &job.action {
            taken += self.violations.check(self.overlay.as_mut(), action, job.index);
        }
        taken
    }

    fn is_done(&self, job: &Job) -> bool {
        job.begun == job.total && (job.is_live() || self.overlay.in_flight().unwrap_or(0) == 0)
    }

    /// Takes one step, or up to `budget` steps where the tables are built. Returns their number.
    fn step(&mut self, job: &mut Job, budget: u64) -> u64 {
        let overlay = &mut self.overlay;
        if job.action.is_none() && job.joining.is_empty() {
            let before = job.begun;
            Progress { done: job.begun, total: job.total } = overlay.build(budget);
            return job.begun - before;
        }
        if job.is_live() {
            if !overlay.run_until(job.second_ends) {
                self.samples.add(overlay.sample());
                job.second_ends.0 += SECOND;
                job.begun += 1;
            }
            return 1;
        }
        if overlay.deliver() {
            job.delivered += 1;
            return 1;
        }
        let item = job.begun;
        match job.action {
            _ if item == job.total => return 1,
            Some(OverlayAction::Lookups(_)) => {
                overlay.look_up(self.next_lookup);
                self.next_lookup += 1;
            }
            Some(OverlayAction::Repair(_)) => overlay.check_tables(item as Node),
            _ => overlay.set_online(&[job.joining[item as usize]], true),
        }
        job.begun += 1;
        1
    }

    /// Cancels the job. Returns an action equivalent to the completed part, or `None` if the job
    /// has to run to its end.
    pub fn cancel(&mut self) -> Option<OverlayAction> {
        let job = self.job.as_mut().filter(|job| job.can_cancel())?;
        // The current second is completed.
        job.total = job.begun + u64::from(job.is_live());
        job.is_cancelled = true;
        let action = job.action.as_mut()?;
        if let OverlayAction::Revive(_, count)
        | OverlayAction::Repair(count)
        | OverlayAction::Lookups(count)
        | OverlayAction::Live(count) = action
        {
            *count = job.total as u32;
        }
        Some(action.clone())
    }

    /// Describes the progress of the job.
    pub fn work(&self, language: Language) -> Option<JobProgressView> {
        let job = self.job.as_ref()?;
        let what = match job.action {
            None if job.joining.is_empty() => phrase!("building the tables", "正在建立各节点的表"),
            None => phrase!("nodes join one by one", "节点逐个加入"),
            Some(OverlayAction::Revive(..)) => phrase!("nodes restart and join", "节点重启并加入"),
            Some(OverlayAction::Repair(_)) => {
                phrase!("nodes maintain their tables", "节点维护各自的表")
            }
            Some(OverlayAction::Lookups(_)) => phrase!("lookups", "查找"),
            Some(OverlayAction::Live(1..)) => phrase!("seconds of virtual time", "虚拟时间（秒）"),
            Some(_) => phrase!("messages in flight", "消息在途中"),
        };
        let (done, total) = match job.total {
            0 => (job.delivered, job.delivered + self.overlay.in_flight().unwrap_or(0)),
            // A node that is still joining does not count.
            total if !job.joining.is_empty() => (job.begun.saturating_sub(1), total),
            total => (job.begun.min(total - 1), total),
        };
        let what = what.say(language).to_owned();
        Some(JobProgressView { what, done, total, can_cancel: job.can_cancel() })
    }

    /// Fills in the state of the overlay.
    pub fn describe(&self, view: &mut OverlayView, language: Language) {
        let (overlay, up) = (&self.overlay, self.overlay.up());
        view.nodes = overlay.population().len();
        view.live = up.len();
        view.up = vec![0; view.nodes.div_ceil(8) as usize];
        up.iter().for_each(|node| view.up[node as usize / 8] |= 1 << (node % 8));
        view.now = overlay.now().0;
        view.bytes = overlay.bytes();
        view.samples = self.samples.view();
        view.properties = self.violations.verdicts(overlay.as_ref(), language);
        overlay.describe(view, language);
        if self.is_idle() {
            overlay.describe_event(view);
        }
    }

    /// Returns the state of one node.
    pub fn look(&self, node: Node, language: Language) -> NodeView {
        let population = self.overlay.population();
        let (position, roles) = (population.position(node), self.overlay.roles(node));
        NodeView {
            node,
            id: population.id(node).to_string(),
            position: (position.x, position.y),
            up: self.overlay.up().contains(node),
            roles: roles.into_iter().map(|role| role.say(language).to_owned()).collect(),
            tables: self.overlay.tables(node, language),
        }
    }
}

impl Job {
    fn is_live(&self) -> bool {
        matches!(self.action, Some(OverlayAction::Live(1..)))
    }

    fn can_cancel(&self) -> bool {
        let has_items = matches!(
            self.action,
            Some(OverlayAction::Revive(..) | OverlayAction::Repair(_) | OverlayAction::Lookups(_))
        );
        !self.is_cancelled && (has_items || self.is_live())
    }
}

/// Up to `count` nodes that are down, around the ring from `first` on.
fn down(overlay: &dyn Overlay, first: Node, count: u32) -> Vec<Node> {
    let all = overlay.population().len();
    let around = (first..all).chain(0..first.min(all));
    around.filter(|node| !overlay.up().contains(*node)).take(count as usize).collect()
}

/// Chooses `permille` thousandths of a set at random, for the action at `index` in the link.
pub fn choose_share(set: &NodeSet, permille: u16, seed: u64, index: u32) -> Vec<Node> {
    let mut rng = KeyedRng::keyed(seed, RngStream::Workload, index, SHARE);
    let wanted = (u64::from(set.len()) * u64::from(permille) / 1000) as u32;
    let choices = set.iter().zip(choose_exactly(wanted, set.len(), &mut rng));
    choices.filter_map(|(node, is_chosen)| is_chosen.then_some(node)).collect()
}

/// Keys the random choices of [`choose_share`].
const SHARE: u64 = 0x7069;
