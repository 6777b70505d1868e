//! The messages that a program's Byzantine processes can forge or make up.

use super::{Cache, MessageOf};
use crate::explore::forgery::forged_values;
use crate::explore::moves::LinkMessage;
use bivalent_engine::run::{Protocol, RunState};
use bivalent_engine::sim::{Action, Process, ProcessId};
use bivalent_statespace::Id;

/// The maximum number of forged variants of one message.
const MAX_FORGERIES: usize = 64;

impl<P: Protocol> Cache<P> {
    /// Interns the messages that each process can make up once it is Byzantine.
    pub fn intern_inventions(&mut self, run: &RunState<P>) -> Vec<Vec<Id>> {
        let configuration = run.engine().configuration();
        let Some(first) = configuration.get(ProcessId(0)).filter(|_| self.rules.inventions > 0)
        else {
            return Vec::new();
        };
        let texts = first.process.invented_messages().into_iter();
        let invented: Vec<_> = texts
            .filter_map(|text| first.process.parse_message(&text).map(|it| (text, it)))
            .collect();
        let mut all = vec![Vec::new(); configuration.process_count() as usize];
        for from in self.rules.may_be_byzantine.iter() {
            for to in configuration.process_ids().filter(|to| *to != from) {
                for (_, message) in &invented {
                    let envelope = LinkMessage { from, to, message: message.clone() };
                    all[from.0 as usize].extend(self.intern_sent(envelope, first, false));
                }
            }
        }
        self.invented = invented;
        all
    }

    /// Returns the action that sends a message of [`Self::intern_inventions`].
    pub fn invention_action(&self, id: Id) -> Option<Action> {
        let (text, _) = self.invented.iter().find(|(_, it)| it == self.content(id))?;
        Some(Action::Send(self.message(id).from, self.message(id).to, text.clone()))
    }

    /// Returns up to [`MAX_FORGERIES`] variants of a message, those with fewer changes first.
    #[allow(clippy::type_complexity, reason = "each variant is paired with its changed fields")]
    pub(super) fn forged_variants(
        &self,
        from: ProcessId,
        sender: &P::Process,
        original: &MessageOf<P>,
    ) -> Vec<(MessageOf<P>, Vec<(&'static str, u32)>)> {
        let fields = P::Process::forgeable_fields(from, original);
        let changes: Vec<_> = fields.iter().flat_map(forged_values).collect();
        let mut all = vec![(original.clone(), Vec::<(&'static str, u32)>::new())];
        let mut index = 0;
        while index < all.len() {
            let (base, done) = all[index].clone();
            for &(field, value) in changes.iter().filter(|it| done.iter().all(|d| d.0 != it.0)) {
                if all.len() <= MAX_FORGERIES
                    && let Ok(forged) =
                        sender.forge(self.environment.context(from), &base, field, value)
                    && all.iter().all(|(known, _)| *known != forged)
                {
                    all.push((forged, [&done[..], &[(field, value)]].concat()));
                }
            }
            index += 1;
        }
        all.split_off(1)
    }
}
