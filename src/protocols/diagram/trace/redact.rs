//! Removes from the text of a trace what its figure hides, because a link contains that text.

use super::syntax::{self, Statement};
use super::write::escape;
use super::{OTHER_KIND, Trace, TraceError};
use bivalent_engine::sim::{MessageId, ProcessId};
use std::ops::Range;

/// The place in the source of the text of a message or an event.
#[derive(Debug)]
pub struct TextSpan {
    pub bytes: Range<usize>,
    /// The index of the step.
    pub step: usize,
    pub message: Option<MessageId>,
}

impl Trace {
    /// Returns the source up to step `last`, without comments, and without the texts of the `hidden`
    /// processes and kinds of message. The remaining steps and lines keep their numbers.
    ///
    /// # Errors
    /// Returns an error if the result would be no diagram.
    pub fn redacted(&self, last: u32, hidden: &[String]) -> Result<String, TraceError> {
        let source = self.without_texts(last as usize, hidden);
        let (end, open_blocks) = self.cut_after(last as usize)?;

        let mut shown = String::new();
        for line in source.lines().take(end) {
            shown += if syntax::is_comment(line) { "" } else { line };
            shown += "\n";
        }
        shown += &"end\n".repeat(open_blocks);

        // The figure has a lifeline for a participant that only later lines mention.
        let known = Self::parse(&shown).map_or(0, |trace| trace.names.len());
        for (p, name) in self.names.iter().enumerate().skip(known) {
            shown += &format!("participant later_{p} as {}\n", escape(name));
        }
        Self::parse(&shown).map(|trace| trace.source)
    }

    fn without_texts(&self, last: usize, hidden: &[String]) -> String {
        let hides = |item: &str| hidden.iter().any(|it| it == item);
        let hides_process = |p: ProcessId| hides(&format!("p{}", p.0));

        let (mut source, mut copied) = (String::new(), 0);
        for TextSpan { bytes, step, message } in &self.texts {
            let message = message.map(|id| &self.messages[&id]);
            let hidden_kind = message.map(|it| &*self.kinds[it.kind].0).filter(|kind| hides(kind));
            let is_hidden = *step >= last
                || self.steps[*step].process.is_some_and(hides_process)
                || message.is_some_and(|it| hides_process(it.to))
                || hidden_kind.is_some();

            // A delayed message to oneself is both an event and a message.
            if is_hidden && bytes.start >= copied {
                source += &self.source[copied..bytes.start];
                // The link hides a message by its first word.
                source += hidden_kind.filter(|kind| *kind != OTHER_KIND).unwrap_or_default();
                copied = bytes.end;
            }
        }
        source + &self.source[copied..]
    }

    /// Returns the number of lines that the first `count` steps need, and of the blocks that are open
    /// after them.
    fn cut_after(&self, count: usize) -> Result<(usize, usize), TraceError> {
        let needed = self.steps.iter().take(count).map(|step| step.last_line).max().unwrap_or(0);
        let Some(next) = self.steps.iter().find(|step| step.line > needed) else {
            return Ok((usize::MAX, 0));
        };

        let (mut end, mut open_blocks) = (next.line, 0);
        syntax::read(&self.source, &mut |line, statement| {
            // The heading of a frame tells what follows.
            if line > needed && matches!(statement, Statement::Open(_) | Statement::Branch(_)) {
                end = end.min(line);
            }
            match statement {
                _ if line >= end => {}
                Statement::Open(_) | Statement::Rect(_) | Statement::Box(_) => open_blocks += 1,
                Statement::End => open_blocks -= 1,
                _ => {}
            }
            Ok(())
        })?;
        Ok((end as usize - 1, open_blocks))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOURCE: &str = "sequenceDiagram
        A->>B: one
        %% @delay first
        loop again
          B->>B: two
          rect red
            B-xC: three; C->>A: four
          end
          %% @deliver first
        end
        alt either
          Note over D: five
        else or
          D<<->>A: six
        end";

    #[test]
    fn every_cut_keeps_the_earlier_steps_and_no_later_text() {
        let whole = Trace::parse(SOURCE).expect("a diagram");
        for last in 0..=whole.last_step() {
            let source = whole.redacted(last, &[]).expect("a diagram");
            let cut = Trace::parse(&source).expect("a diagram");
            assert_eq!(cut.names, whole.names, "{source}");

            for index in 0..last as usize {
                let [kept, step] = [&cut, &whole].map(|trace| &trace.steps[index]);
                assert_eq!((&kept.action, kept.line), (&step.action, step.line), "{source}");
            }
            for TextSpan { bytes, step, .. } in &whole.texts {
                let is_kept = source.contains(&SOURCE[bytes.clone()]);
                assert_eq!(is_kept, *step < last as usize, "{source}");
            }
        }
    }
}
