//! Adds PBFT's chart to a view, and keeps it on one sequence number while a story plays.

use crate::{Link, OpenRun, open_at_link_step};
use bivalent_engine::run::{Protocol, Scenario};
use bivalent_protocols::parts;
use bivalent_protocols::pbft::chart::{ChartStory, Record};
use bivalent_wire::{PhaseChart, RunView};

/// The least number of latest steps from which a chart is made. A record has up to twice as many,
/// so that it seldom has to begin again.
const MIN_RECORDED_STEPS: u32 = 2000;

/// The steps that are recorded per pair of processes, if that is more. A request takes two.
const STEPS_PER_PAIR: u32 = 4;

#[derive(Default)]
pub(crate) struct PhaseCache {
    /// The steps read so far, after their branch and the digest of the last one.
    record: Option<((u32, u16), Record)>,
    /// The story as it stands at its end, after the branch and the step of that end.
    story: Option<((u32, u32), Option<ChartStory>)>,
    /// The sequence number that the user has chosen, after the branch in which they did.
    followed: Option<(u32, u32)>,
}

impl OpenRun {
    /// Keeps the chart on a sequence number in this branch. `None` returns it to the run's story.
    pub fn follow(&mut self, sequence: Option<u32>) {
        self.phases.followed = sequence.map(|it| (self.tree.current_branch().id, it));
    }

    /// Adds the chart to a view that has its outcome.
    pub(super) fn add_phases(&mut self, view: &mut RunView) {
        // The flag keeps the chart out of the engines without PBFT.
        if !parts::pbft::PART.is_linked() || !self.protocol().info().presentation.has_phases() {
            return;
        }

        let branch = self.tree.current_branch().id;
        let followed = self.phases.followed.filter(|(own, _)| *own == branch);
        let ahead = self.story_ahead(view);
        let Some(record) = self.current_record() else { return };

        let so_far = record.story();
        let story = match (followed, ahead) {
            (Some((_, sequence)), _) => ChartStory { sequence, has_client: true, ..so_far },
            (None, Some(ahead)) if !so_far.is_disputed => ahead,
            _ => so_far,
        };
        let mut chart = PhaseChart { is_followed: followed.is_some(), ..record.chart(story) };
        self.names().apply(&mut chart);
        view.phases = Some(chart);
    }

    /// Returns the record of the latest steps up to the current one.
    fn current_record(&mut self) -> Option<&Record> {
        let machine = self.tree.current_run();
        let (log, step) = (machine.log(), machine.step());
        let window = MIN_RECORDED_STEPS.max(STEPS_PER_PAIR * log.process_count().pow(2));
        let first = (step / window).saturating_sub(1) * window;
        let key_at = |step| (self.tree.current_branch().id, log.digest(step));

        let continues = |(key, record): &((u32, u16), Record)| {
            let read = record.steps();
            read.start == first && read.end <= step + 1 && *key == key_at(read.end - 1)
        };
        let known = self.phases.record.take().filter(continues).map(|(_, record)| record);
        let mut record = known.or_else(|| Record::new(log, first))?;
        record.read_to(log, step);
        Some(&self.phases.record.insert((key_at(step), record)).1)
    }

    /// Returns the story that the run will have told at its outcome, or at the end of its script or
    /// its link, if the current step is a part of that story.
    fn story_ahead(&mut self, view: &RunView) -> Option<ChartStory> {
        let written = if view.script.length > 0 { view.script.length } else { self.link_step };
        let end = view.outcome.as_ref().map_or(written, |outcome| outcome.step);
        if view.step >= end || end > MIN_RECORDED_STEPS {
            return None;
        }

        let key = (self.tree.current_branch().id, end);
        if self.phases.story.is_none_or(|(known, _)| known != key) {
            self.phases.story = Some((key, self.story_at(end)));
        }
        self.phases.story?.1.filter(|story| story.since <= view.step)
    }

    fn story_at(&self, step: u32) -> Option<ChartStory> {
        let scenario = Scenario { at: step, ..self.scenario().clone() };
        let replay = open_at_link_step(Link { scenario, checks: Vec::new() }).ok()?;
        let log = replay.tree.current_run().log();
        let mut record = Record::new(log, 0)?;
        record.read_to(log, replay.current_step());
        Some(record.story())
    }
}
