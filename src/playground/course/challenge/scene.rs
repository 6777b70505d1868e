//! Adapts the view of a run to its challenge.

use super::Challenge;
use super::attempt::Attempt;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Language;
use bivalent_wire::{ChallengeView, RunView};

impl Challenge {
    /// Makes a view show the challenge's pictures and buttons, and hides how its start came about.
    pub(super) fn set_scene(&self, view: &mut RunView, attempt: &Attempt, language: Language) {
        view.screen.ladder = self.ladder.view(language);
        view.screen.buttons.retain(|button| self.spec.buttons.contains(&button.name.as_str()));
        self.choose_pictures(view);

        let is_own = |step: u32| attempt.own.iter().any(|done| done.step == step);
        view.screen.acted.retain(|action| is_own(action.step));
        view.can_undo &= !attempt.own.is_empty();
        self.hide_earlier_losses(view);

        // The visitor must be able to tell the messages apart to choose one.
        if view.challenge.as_ref().is_some_and(ChallengeView::awaits_counted_move) {
            view.messages.iter_mut().for_each(|message| message.label.is_routine = false);
        }

        // A run that has only requests would otherwise be drawn by hand, in the workbench.
        view.by_hand = false;
    }

    fn choose_pictures(&self, view: &mut RunView) {
        let pictures = self.spec.pictures;
        let Some(first) = pictures.first() else { return };
        view.screen.pictures = pictures.to_vec();
        view.screen.is_wide &= pictures.len() > 1;
        view.opens.0 = *first;

        // The ring follows the latest lookup and dims all others, and a miss ends with its result.
        // Neither helps a challenge that is about several.
        let shows_route = pictures.contains(&ViewKind::Route);
        let Some(overlay) = view.overlay.as_mut().filter(|_| !shows_route) else { return };
        (overlay.lookup, overlay.route) = (None, Vec::new());

        let verdict = view.challenge.as_mut().and_then(|challenge| challenge.verdict.as_mut());
        if let Some(miss) = verdict.filter(|verdict| !verdict.is_solved) {
            miss.text.clear();
        }
    }

    fn hide_earlier_losses(&self, view: &mut RunView) {
        for earlier in &self.earlier_losses {
            let link = (earlier.from, earlier.to);
            let Some(loss) = view.losses.iter_mut().find(|it| (it.from, it.to) == link) else {
                continue;
            };

            // A link that has lost a message since shows at least that one.
            let is_unchanged = loss.id == earlier.id;
            loss.count =
                if is_unchanged { 0 } else { loss.count.saturating_sub(earlier.count).max(1) };
        }
        view.losses.retain(|loss| loss.count > 0);
    }
}
