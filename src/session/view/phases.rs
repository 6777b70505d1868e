//! Adds PBFT's chart to a view, and keeps it on one sequence number while a story plays.

use crate::recent::Latest;
use crate::run::Run;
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
    story: Latest<(u32, u32), Option<ChartStory>>,
    /// The sequence number that the user has chosen, after the branch in which they did.
    followed: Option<(u32, u32)>,
}

impl PhaseCache {
    /// Keeps the chart on a sequence number in this branch. `None` returns it to the run's story.
    pub fn follow(&mut self, run: &Run, sequence: Option<u32>) {
        self.followed = sequence.map(|it| (run.branch_id(), it));
    }

    /// Adds the chart to a view that has its outcome.
    pub fn add_to(&mut self, run: &Run, view: &mut RunView) {
        // The flag keeps the chart out of the engines without PBFT.
        if !parts::pbft::PART.is_linked() || !run.protocol().info().presentation.has_phases() {
            return;
        }

        let branch = run.branch_id();
        let followed = self.followed.filter(|(own, _)| *own == branch);
        let ahead = self.story_ahead(run, view);
        let Some(record) = self.current_record(run) else { return };

        let so_far = record.story();
        let story = match (followed, ahead) {
            (Some((_, sequence)), _) => ChartStory { sequence, has_client: true, ..so_far },
            (None, Some(ahead)) if !so_far.is_disputed => ahead,
            _ => so_far,
        };
        let mut chart = PhaseChart { is_followed: followed.is_some(), ..record.chart(story) };
        run.names().apply(&mut chart);
        view.phases = Some(chart);
    }

    /// Returns the record of the latest steps up to the current one.
    fn current_record(&mut self, run: &Run) -> Option<&Record> {
        let machine = run.machine();
        let (log, step) = (machine.log(), machine.step());
        let window = MIN_RECORDED_STEPS.max(STEPS_PER_PAIR * log.process_count().pow(2));
        let first = (step / window).saturating_sub(1) * window;
        let key_at = |step| (run.branch_id(), log.digest(step));

        let continues = |(key, record): &((u32, u16), Record)| {
            let read = record.steps();
            read.start == first && read.end <= step + 1 && *key == key_at(read.end - 1)
        };
        let known = self.record.take().filter(continues).map(|(_, record)| record);
        let mut record = known.or_else(|| Record::new(log, first))?;
        record.read_to(log, step);
        Some(&self.record.insert((key_at(step), record)).1)
    }

    /// Returns the story that the run will have told at its outcome, or at the end of its script or
    /// its link, if the current step is a part of that story.
    fn story_ahead(&self, run: &Run, view: &RunView) -> Option<ChartStory> {
        let written = if view.script.length > 0 { view.script.length } else { run.link_step };
        let end = view.outcome.as_ref().map_or(written, |outcome| outcome.step);
        if view.step >= end || end > MIN_RECORDED_STEPS {
            return None;
        }

        let story = self.story.get_or((run.branch_id(), end), || story_at(run, end));
        story.filter(|story| story.since <= view.step)
    }
}

fn story_at(run: &Run, step: u32) -> Option<ChartStory> {
    let replay = Run::replay(Scenario { at: step, ..run.scenario().clone() })?;
    let log = replay.log();
    let mut record = Record::new(log, 0)?;
    record.read_to(log, replay.current_step());
    Some(record.story())
}
