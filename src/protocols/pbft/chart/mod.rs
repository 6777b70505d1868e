//! The data of PBFT's chart, which follows one sequence number across all views.
//!
//! A [`Record`] reads the event log. `story` chooses the sequence number and its views, `votes`
//! counts each replica's votes, `change` judges a view change, and `client` adds the request and
//! the replies.

mod change;
mod client;
mod record;
mod story;
mod votes;

pub use record::Record;
pub use story::ChartStory;

use super::digest::{Digest, display_value};
use bivalent_engine::sim::ProcessId;
use bivalent_wire::{
    ChartMark, ChartMessage, ChartPhase, ChartView, Fate, NULL_REQUEST, Outage, OutageKind,
    PhaseChart,
};
use record::Mail;

/// The number of views that a chart carries. No picture has room for more.
const MAX_VIEWS: usize = 4;

/// Returns the identifier of a request, which a view replaces by a short number.
fn identifier(digest: Digest) -> u32 {
    display_value(digest).map_or(NULL_REQUEST, |value| value.0)
}

fn mark(phase: ChartPhase, p: ProcessId, (digest, step): (Digest, u32)) -> ChartMark {
    let request = Some(identifier(digest));
    ChartMark { phase, process: p.0, step, request, ..ChartMark::default() }
}

fn message(mail: &Mail) -> ChartMessage {
    ChartMessage {
        id: mail.id.to_string(),
        kind: mail.kind.to_owned(),
        phase: mail.phase,
        from: mail.from.0,
        to: mail.to.0,
        request: Some(identifier(mail.digest)),
        sent: mail.sent,
        ended: mail.ended,
        fate: mail.fate,
    }
}

/// Returns one copy of each message: the one that has come furthest, and of those the first.
fn without_copies(all: &[Mail]) -> Vec<&Mail> {
    let mut kept: Vec<&Mail> = Vec::new();
    let content = |mail: &Mail| (mail.from, mail.to, mail.phase, mail.digest);
    for mail in all {
        match kept.iter_mut().find(|known| content(known) == content(mail)) {
            Some(known) if (mail.fate, mail.ended) < (known.fate, known.ended) => *known = mail,
            Some(_) => {}
            None => kept.push(mail),
        }
    }
    kept
}

impl Record {
    /// Returns the chart of a story, at the last step that has been read.
    pub fn chart(&self, story: ChartStory) -> PhaseChart {
        let sequence = story.sequence;
        let all = self.views_of(sequence);
        let priority = self.by_priority(sequence, &all);

        let mut views = Vec::new();
        for &view in all.iter().filter(|it| priority.iter().take(MAX_VIEWS).any(|top| top == *it)) {
            let mut part = ChartView { view, ..ChartView::default() };
            self.add_votes(&mut part, sequence, all.last() == Some(&view));
            if all[0] != view {
                self.add_change(&mut part, sequence);
            }
            views.push(part);
        }

        let has_client = story.has_client && self.is_plain(sequence);
        let client = if has_client { self.add_client(&mut views[0], sequence) } else { None };
        let numbers = self.numbers();
        PhaseChart {
            sequence,
            previous: numbers.iter().copied().rfind(|other| *other < sequence),
            next: numbers.iter().copied().find(|other| *other > sequence),
            is_followed: false,
            replicas: self.config.replicas,
            quorum: self.config.quorum,
            faults: self.config.faults,
            main_view: self.main_view(sequence, &all),
            outages: self.outages_during(sequence, &views),
            conflict: self.conflict_marks(sequence),
            views,
            priority,
            client,
        }
    }

    /// Returns the outages that explain something about a sequence number.
    fn outages_during(&self, sequence: u32, views: &[ChartView]) -> Vec<Outage> {
        let marks = views.iter().flat_map(|view| &view.marks);
        let first_step = marks.map(|mark| mark.step).min().unwrap_or(u32::MAX);

        let mut mail: Vec<&Mail> = Vec::new();
        for part in views {
            let rows = self.slots.get(&(sequence, part.view)).into_iter().flatten();
            mail.extend(rows.flat_map(|row| &row.inbox));
            mail.extend(self.changes.get(&part.view).into_iter().flat_map(|it| &it.mail));
        }

        // A partition matters only if it has cost a message.
        let matters = |outage: &&Outage| match outage.kind {
            OutageKind::Partition => mail.iter().any(|mail| {
                let is_own = [mail.from.0, mail.to.0].contains(&outage.process);
                mail.fate == Fate::Lost && is_own && outage.covers(mail.ended)
            }),
            _ => outage.end.is_none_or(|end| end > first_step),
        };
        self.outages.iter().filter(matters).copied().collect()
    }
}
