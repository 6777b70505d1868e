//! Rewrites the text of a trace when the user drags an arrowhead.

use super::{Trace, TraceError};
use bivalent_engine::sim::{Action, MessageId};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const IMMOVABLE: Phrase = phrase!(
    "this message cannot arrive there without other changes. Edit the text",
    "要让这条消息在那里到达，还需要其他改动。请编辑文本"
);

impl Trace {
    /// Returns the text in which a message arrives at `step`, or as near as whole lines allow.
    ///
    /// # Errors
    /// Returns an error if the move would change other events too.
    pub fn with_arrival(&self, id: MessageId, step: u32) -> Result<String, TraceError> {
        let moved = self.rewrite(id, step.max(1) as usize).and_then(|it| Self::parse(&it).ok());
        let is_faithful = |moved: &Self| {
            moved.arrival(id).is_some()
                && moved.messages[&id].delay.is_some()
                && moved.other_steps(id).eq(self.other_steps(id))
        };
        moved.filter(is_faithful).map(|it| it.source).ok_or_else(|| TraceError::new(IMMOVABLE, ""))
    }

    /// Returns the index of the step that delivers a message.
    fn arrival(&self, id: MessageId) -> Option<usize> {
        self.steps.iter().position(|it| it.action == Action::Deliver(id))
    }

    fn other_steps(&self, id: MessageId) -> impl Iterator<Item = (&Action, &str, usize)> {
        let others = self.steps.iter().filter(move |it| it.action != Action::Deliver(id));
        others.map(|it| (&it.action, it.note.as_str(), it.receivers.len()))
    }

    fn rewrite(&self, id: MessageId, step: usize) -> Option<String> {
        let (message, arrival) = (self.messages.get(&id)?, self.arrival(id));
        let previous = match self.steps.get(step - 1) {
            Some(passed) if arrival.is_some_and(|index| index < step) => Some(passed),
            Some(next) => self.steps.iter().rfind(|it| it.line < next.line),
            None => self.steps.last(),
        };
        let mut lines: Vec<String> = self.source.lines().map(|it| format!("{it}\n")).collect();
        let index = |line: u32| line as usize - 1;
        let arrow = &lines[index(message.line)];
        let indent = arrow[..arrow.len() - arrow.trim_start().len()].to_owned();
        let (name, sent) = message.delay.clone().unwrap_or_else(|| {
            let name = bivalent_wire::view::trace::unused_name(&self.source);
            lines[index(message.line)] += &format!("{indent}%% @delay {name}\n");
            (name, message.line)
        });
        let mut delivery = format!("{indent}%% @deliver {name}\n");
        if let Some(old) = arrival.map(|it| &self.steps[it]) {
            if message.delay.is_some() {
                lines[index(old.line)].clear();
            }
            // The delivery takes its caption and its `@also` lines along.
            delivery.extend(
                lines[old.line as usize..old.last_line as usize].iter_mut().map(std::mem::take),
            );
        }
        lines[index(previous.map_or(sent, |it| it.last_line.max(sent)))] += &delivery;
        Some(lines.concat())
    }
}
