//! Narrates free play: a timeout, a new leader, a commit and a chosen value become stops.

use super::stops;
use bivalent_engine::run::{ProtocolText, TimeMachine};
use bivalent_protocols::AnyProtocol;
use bivalent_wire::words::Language;
use bivalent_wire::{GridView, Stop, say};

/// The number of latest milestones that are kept.
const MAX_MILESTONES: usize = 8;

/// The number of latest steps that are searched after a jump.
const MAX_SEARCHED_STEPS: u32 = 1000;

/// The latest milestones of one branch. Each step is searched once.
#[derive(Default)]
pub(super) struct Milestones {
    /// The branch and language of `stops`.
    key: Option<(u32, Language)>,
    /// The last step that has been searched.
    searched: u32,
    stops: Vec<Stop>,
    /// The milestones that are listed only while they are the latest.
    transient: Vec<Stop>,
}

impl Milestones {
    /// Returns the milestones up to the last simulated step: the protocol's own, and the final
    /// quorums of `grid`.
    pub(super) fn update(
        &mut self,
        branch: u32,
        machine: &TimeMachine<AnyProtocol>,
        grid: Option<&GridView>,
        language: Language,
    ) -> Vec<Stop> {
        let (log, key) = (machine.log(), Some((branch, language)));
        let last = log.last_step();
        if self.key != key || last < self.searched {
            *self = Self { key, ..Self::default() };
        }
        let quorums = grid.iter().flat_map(|grid| &grid.groups).flat_map(|group| &group.quorums);
        let settled = quorums.filter_map(|quorum| {
            let stop = stops::event(quorum.step, quorum.outcome.clone()?);
            let about = &quorum.about;
            let caption = (!about.is_empty()).then(|| say!(language, "{about}.", "{about}。"));
            Some((Stop { caption: caption.unwrap_or_default(), ..stop }, false))
        });
        let announced = |step: u32| {
            let mut labels = log.reactions(step).flat_map(|reaction| {
                let earlier = (0..step).rev().flat_map(|number| log.reactions(number));
                log.protocol().labels_in_run(&reaction, earlier, log.current_state(), language)
            });
            labels.find_map(|it| Some((stops::event(step, it.milestone?), it.is_transient)))
        };
        let first = self.searched.max(last.saturating_sub(MAX_SEARCHED_STEPS)) + 1;
        let announced = (first..=last).rev().filter_map(announced).take(MAX_MILESTONES);
        for (stop, is_transient) in settled.rev().take(MAX_MILESTONES).chain(announced) {
            let list = if is_transient { &mut self.transient } else { &mut self.stops };
            if list.iter().all(|known| known.step != stop.step) {
                let stop = Stop { is_milestone: true, ..stops::complete(stop, machine, language) };
                stops::insert(list, stop);
            }
        }
        for list in [&mut self.stops, &mut self.transient] {
            list.drain(..list.len().saturating_sub(MAX_MILESTONES));
        }
        self.searched = last;
        self.listed_at(machine.step())
    }

    fn listed_at(&self, step: u32) -> Vec<Stop> {
        let mut listed = self.stops.clone();
        if let Some(latest) = self.transient.iter().rfind(|stop| stop.step <= step)
            && !listed.iter().any(|stop| (latest.step..=step).contains(&stop.step))
        {
            stops::insert(&mut listed, latest.clone());
        }
        listed
    }
}
