//! Opens what-ifs, and lets a reader take over a figure.

use super::SessionHandle;
use crate::platform::{location, media};
use crate::state::address::Address;
use crate::state::playback::AfterAnswer;
use crate::state::{FigureAction, IdentityRc, LayoutAction, Screen, Selection, direct_action};
use bivalent_wire::link::what_if::{Alternatives, Offer, WhatIfCommand};
use bivalent_wire::{Answer, Command};

impl SessionHandle {
    /// Opens a what-if in place of the original, and plays it from its fork.
    pub fn open_what_if(&self, index: usize) {
        let state = self.state();
        if let Some((alternatives, _)) = &state.figure.what_if {
            return self.open_alternative(alternatives.clone(), index);
        }
        self.pause();
        self.send_request_then(Command::Save, |session, answer| {
            let tree = if let Answer::Saved(tree) = answer { Some(tree.clone()) } else { None };
            session.original_tree.replace(tree);
        });
        let list = WhatIfCommand::List { end: state.compared_step() };
        self.send_request_then(Command::WhatIf(list), move |session, answer| {
            if let Answer::Alternatives(alternatives) = answer {
                session.open_alternative(IdentityRc::new(alternatives.clone()), index);
            }
        });
    }

    fn open_alternative(&self, alternatives: IdentityRc<Alternatives>, index: usize) {
        let Some(alternative) = alternatives.all.get(index).cloned() else { return };
        self.open_in_place(alternative.link, Some((alternatives, index)));
        if alternative.what_if.fork < alternative.end && !media::prefers_reduced_motion() {
            self.replay(alternative.what_if.fork, alternative.end);
        }
    }

    /// Returns from a what-if to its original, with the branches and notes that it had.
    pub fn close_what_if(&self) {
        let Some((alternatives, _)) = self.state().figure.what_if.clone() else { return };
        let embedded = location::is_embedded().then(location::url_fragment);
        self.open_in_place(embedded.unwrap_or_else(|| alternatives.original.clone()), None);
    }

    /// Opens a link. In the workbench, Back returns to the previous run with its branches.
    fn open_in_place(&self, link: String, what_if: Option<(IdentityRc<Alternatives>, usize)>) {
        let screen = self.state().screen;
        let is_own_run = !matches!(screen, Screen::Embed | Screen::Story);
        if is_own_run {
            self.push_address(&Address::of_link(screen, &link));
            // On a phone, the buttons are in a sheet that covers the picture.
            self.dispatch(LayoutAction::Close);
        }

        let tree = self.original_tree.borrow().clone();
        let open = match tree.filter(|_| is_own_run && what_if.is_none()) {
            Some(saved) => Command::Restore { saved },
            None => Command::OpenLeniently { link },
        };
        self.prepare(&open);
        self.send_request_then(open, |session, _| session.dispatch(FigureAction::WhatIf(what_if)));
    }

    /// Rewinds the open run to where an intervention matters, and then calls `done`.
    pub(super) fn invite(&self, done: impl FnOnce(&Answer) + 'static) {
        let state = self.state();
        if state.run_view().is_none() || state.course.open_question.is_some() {
            return done(&Answer::Nothing);
        }
        let end = state.compared_step();
        // The diagram shows only the steps that have been simulated.
        self.send_request(Command::Seek { step: end });
        let invite = Command::WhatIf(WhatIfCommand::Invite { end });
        self.send_request_then(invite, move |session, answer| {
            let Answer::Invitation(invitation) = answer else { return done(answer) };
            session.dispatch(FigureAction::Invite(IdentityRc::new((**invitation).clone())));
            let rewind = WhatIfCommand::Rewind { step: invitation.step };
            session.send_request_then(Command::WhatIf(rewind), |_, answer| done(answer));
        });
    }

    /// Goes to `step`, calls `done`, and does what a click on `item` does there. That is a process as
    /// in `p0`, or a message as in `0-3`. After a drag it is empty, and nothing is done.
    pub(super) fn touch(&self, item: String, step: u32, done: impl FnOnce(&Answer) + 'static) {
        let state = self.state();
        // The reader must see a question before changing its run.
        if state.run_view().is_none() || state.course.open_question.is_some() {
            return done(&Answer::Nothing);
        }

        let process = item.strip_prefix('p').and_then(|id| id.parse().ok());
        let clicked = process.map_or(Selection::Message(item), Selection::Process);
        self.send_request_then(Command::Seek { step }, move |session, answer| {
            done(answer);
            if let Answer::View(view) = answer
                && let Some(action) = direct_action(view, &clicked)
            {
                session.apply_actions(&[action]);
            }
        });
    }

    /// Applies an offered intervention, and plays on to its outcome.
    pub fn accept_offer(&self, offer: &Offer) {
        self.execute_command(Command::WhatIf(WhatIfCommand::Rewind { step: offer.step }));
        let intervene = Command::Intervene { act: offer.act.clone() };
        self.send_and_wait(intervene, AfterAnswer::PlayToOutcome, |_, _| {});
    }
}
