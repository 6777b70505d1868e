//! The client of a chart: its request to the primary, and the replies that it counts.

use super::record::{Exchange, Mail, Record};
use super::story::proposals;
use super::{mark, message, without_copies};
use crate::pbft::digest::Digest;
use crate::pbft::monitors::{RequestId, SequenceNumber};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::{ChartClient, ChartMark, ChartPhase, ChartView, Fate};

impl Record {
    /// Returns the exchange to which a request belongs.
    pub(super) fn exchange_of(&self, digest: Digest) -> Option<(&RequestId, &Exchange)> {
        self.exchanges.iter().find(|(_, it)| it.requests.iter().any(|(own, _)| *own == digest))
    }

    /// Returns the exchange of the first request that was proposed for a sequence number. While there
    /// is none, it is the oldest open one.
    fn exchange_at(&self, sequence: SequenceNumber) -> Option<(&RequestId, &Exchange)> {
        match self.slots_of(sequence).find_map(|(_, rows)| proposals(rows).first().copied()) {
            Some((digest, _)) => self.exchange_of(digest),
            None => {
                let open = self.exchanges.iter().filter(|(_, it)| it.accepted.is_none());
                open.min_by_key(|(_, exchange)| exchange.issued)
            }
        }
    }

    /// True if replicas have sent different results for the request at a sequence number.
    pub(super) fn has_differing_replies(&self, sequence: SequenceNumber) -> bool {
        self.exchange_at(sequence).is_some_and(|(_, exchange)| exchange.results.len() > 1)
    }

    /// Adds the request and the replies to the only view of a chart.
    pub(super) fn add_client(
        &self,
        part: &mut ChartView,
        sequence: SequenceNumber,
    ) -> Option<ChartClient> {
        let (&RequestId { client, .. }, exchange) = self.exchange_at(sequence)?;
        let (digest, _) = *exchange.requests.first()?;
        part.marks.push(mark(ChartPhase::Request, client, (digest, exchange.issued)));

        let mail = without_copies(&exchange.mail);
        let primary = self.config.primary(part.view);
        let request = mail.iter().find(|it| (it.phase, it.to) == (ChartPhase::Request, primary));
        part.messages.extend(request.map(|mail| message(mail)));

        // The tally is for the accepted result, or else for the one with the most replies.
        let mut replies: Vec<&Mail> =
            mail.into_iter().filter(|it| it.phase == ChartPhase::Reply).collect();
        replies.compact_sort_by_key(|reply| reply.ended);
        let last = exchange.accepted.map_or(u32::MAX, |(_, step)| step);
        let matching = |result: Digest| {
            let is_counted = move |it: &&&Mail| {
                (it.digest, it.fate) == (result, Fate::Arrived) && it.ended <= last
            };
            replies.iter().filter(is_counted)
        };
        let most_common =
            replies.iter().rev().map(|it| it.digest).max_by_key(|it| matching(*it).count());
        let result = exchange.accepted.map(|(result, _)| Digest::of_result(result)).or(most_common);

        for reply in &replies {
            let differs = reply.fate == Fate::Arrived && Some(reply.digest) != result;
            let fate = if differs { Fate::Uncounted } else { reply.fate };
            part.messages.push(message(&Mail { digest, fate, ..**reply }));
        }

        // Tentative replies need a quorum, unless enough replies from after the commit arrive first.
        let mut counted: Vec<&&Mail> = result.into_iter().flat_map(matching).collect();
        let needed = match exchange.accepted {
            Some(_) if self.config.bug.waits_for_matching_replies() => counted.len() as u32,
            _ if self.config.tentative => self.config.quorum,
            _ => self.config.reply_quorum(),
        };
        counted.truncate((needed - u32::from(exchange.accepted.is_none())) as usize);
        if let Some(latest) = counted.last() {
            let voters = counted.iter().map(|reply| reply.from.0).collect();
            let tally = mark(ChartPhase::Reply, client, (digest, latest.ended));
            part.marks.push(ChartMark { voters, ..tally });
        }

        let in_full = |reply: &&Mail| {
            let result =
                exchange.results.iter().find(|it| Digest::of_result(**it) == reply.digest)?;
            Some((reply.from.0, *result))
        };
        Some(ChartClient {
            process: client.0,
            replies: replies.iter().filter_map(in_full).collect(),
            needed,
            accepted: exchange.accepted.map(|(result, _)| result),
        })
    }
}
