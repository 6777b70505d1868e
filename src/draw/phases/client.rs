//! The client's line: its request to the primary, and the replies that it counts.

use super::Painter;
use super::sheet::{Spot, Tone};
use super::votes::join;
use crate::scene::geometry::{Point, Rect};
use bivalent_wire::words::agreeing;
use bivalent_wire::{ChartClient, ChartPhase, ChartView, say};

impl<'a> Painter<'a> {
    pub(super) fn client(&mut self, view: &'a ChartView) {
        let spans =
            [ChartPhase::Request, ChartPhase::Propose, ChartPhase::Execute, ChartPhase::Reply];
        let [Some(start), Some(primary), Some(source), Some(column)] =
            spans.map(|phase| self.columns.span(view, phase))
        else {
            return;
        };
        let Some(client) = &self.chart.client else { return };
        let (language, y) = (self.language, self.y(client.process));

        for mark in self.marks(view, ChartPhase::Request) {
            let dot = self.draw_dot(mark.process, mark.step, start.middle());
            let name = self.request_name(mark.request.unwrap_or_default());
            let wording = say!(language, "client sends {name}", "客户端发出 {name}");
            self.sheet.label(Tone::Quiet, vec![wording], Spot::above(dot)[1..2].to_vec());
        }
        for message in self.messages(view, ChartPhase::Request) {
            let to = Point::new(primary.left - 1.0, self.y(message.to) - 2.0);
            self.draw_arrow(message, Point::new(start.middle(), y), to);
        }

        let (mut groups, half) = (Vec::new(), self.tile / 2.0);
        for message in self.messages(view, ChartPhase::Reply) {
            let from = Point::new(source.right, self.y(message.from));
            let mut area = Rect::from_centre(Point::new(source.middle(), from.y), half, half);
            if view.mark(ChartPhase::Execute, message.from).is_none() {
                area = self.draw_dot(message.from, message.sent, source.right - 4.0);
            }

            // The replies fan out along the bottom of the tally.
            let fraction = f64::from(message.from + 1) / f64::from(self.chart.replicas + 1);
            let to =
                Point::new(column.left + (column.right - column.left) * fraction, y + half + 2.0);
            self.draw_arrow(message, from, to);
            if let Some(label) = self.reply_label(client, message.from) {
                join(&mut groups, label, area);
            }
        }
        self.label_groups(groups);
        self.label_losses();

        for tally in self.marks(view, ChartPhase::Reply) {
            let area = self.draw_tally(view, tally, column.left, client.needed);
            let (tone, wordings) = self.answer_label(client, tally.voters.len() as u32);
            let spots = vec![Spot::end(area.min.x - 6.0, y - 6.0), Spot::above(area)[2]];
            self.sheet.label(tone, wordings, spots);
        }
    }

    /// True if only Byzantine replicas have sent a result, and a correct one has sent another.
    fn is_false(&self, client: &ChartClient, result: u32) -> bool {
        let correct = client.replies.iter().filter(|(replica, _)| !self.is_byzantine(*replica));
        correct.clone().next().is_some() && correct.into_iter().all(|(_, own)| *own != result)
    }

    /// Returns the label of a replica's reply, if the replies differ.
    fn reply_label(&self, client: &ChartClient, replica: u32) -> Option<(Tone, Vec<String>)> {
        let (_, result) = *client.replies.iter().find(|(own, _)| *own == replica)?;
        client.replies.iter().find(|(_, other)| *other != result)?;

        let says = say!(self.language, "replies {result}", "应答 {result}");
        if !self.is_false(client, result) {
            return Some((Tone::Title, vec![says]));
        }
        let lies = say!(self.language, "lies: {says}", "说谎：{says}");
        Some((Tone::Fault, vec![lies, says, result.to_string()]))
    }

    fn answer_label(&self, client: &ChartClient, count: u32) -> (Tone, Vec<String>) {
        let (language, needed) = (self.language, client.needed);
        let Some(result) = client.accepted else {
            let wording =
                say!(language, "{count} of {needed} replies", "{count} 份应答，需 {needed} 份");
            return (Tone::Plain, vec![wording]);
        };

        let noun = agreeing(count, "reply", "matching replies");
        let replies = say!(language, "{count} {noun}", "{count} 份相同应答");
        if self.is_false(client, result) {
            let accepts = say!(language, "accepts the false {result}", "接受了错误的 {result}");
            let long = say!(language, "{replies}: {accepts}", "仅凭 {count} 份应答{accepts}");
            let wordings = match count < needed {
                true => self.as_bug(client.process, vec![long, accepts]),
                false => vec![long, accepts],
            };
            return (Tone::Fault, wordings);
        }

        let accepts = say!(language, "accepted", "已接受");
        let tone = if count < needed { Tone::Plain } else { Tone::Result };
        (tone, vec![say!(language, "{replies}: {accepts}", "{replies}：{accepts}"), accepts])
    }
}
