//! Adapts the view of a run to its challenge.

use super::Challenge;
use super::attempt::Attempt;
use crate::bits::offer_bits;
use bivalent_history::ConsistencyModel;
use bivalent_history::lab::HistoryEditor;
use bivalent_protocols::parts;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::Language;
use bivalent_wire::{ChallengeView, Gesture, PropertyStatus, RunView, say};

impl Challenge {
    /// Makes a view show the challenge's pictures, and hides how its start came about.
    pub(super) fn set_scene(&self, view: &mut RunView, attempt: &Attempt, language: Language) {
        view.screen.ladder = self.ladder.view(language);
        view.screen.buttons.clear();
        self.choose_pictures(view, attempt);

        // Only the full engine has the challenges that need these.
        if parts::python::PART.is_linked() {
            if view.challenge.as_ref().is_some_and(|challenge| challenge.accepts(Gesture::Bit)) {
                offer_bits(view, language);
            }
            add_history(view, language);
            fit_log(view);
            colour_badges(view);
        }

        let is_own = |step: u32| attempt.own.iter().any(|done| done.step == step);
        view.screen.acted.retain(|action| is_own(action.step));
        self.describe_lies(view, language);
        view.can_undo &= !attempt.own.is_empty();
        self.hide_earlier_losses(view);

        // The visitor must be able to tell the messages apart to choose one.
        if view.challenge.as_ref().is_some_and(ChallengeView::awaits_counted_move) {
            view.messages.iter_mut().for_each(|message| message.label.is_routine = false);
        }

        // A run that has only requests would otherwise be drawn by hand, in the workbench.
        view.by_hand = false;
    }

    fn choose_pictures(&self, view: &mut RunView, attempt: &Attempt) {
        let awaits_move = view.challenge.as_ref().is_some_and(ChallengeView::awaits_counted_move);
        let has_moved = attempt.spent > 0 && !awaits_move;
        let shows_result = has_moved && !self.spec.result_pictures.is_empty();
        let pictures = if shows_result { self.spec.result_pictures } else { self.spec.pictures };
        let Some(first) = pictures.first() else { return };
        view.screen.pictures = pictures.to_vec();
        view.screen.is_wide &= pictures.len() > 1;

        // A phone has room for one picture, so a win opens the one that explains it.
        let verdict = view.challenge.as_ref().and_then(|challenge| challenge.verdict.as_ref());
        let is_won = verdict.is_some_and(|it| it.is_solved && it.step <= view.step);
        let explanation = self.spec.result_pictures.last().filter(|_| is_won);
        view.opens.0 = *explanation.unwrap_or(first);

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

    /// Words each of the visitor's lies as who tells what to whom.
    fn describe_lies(&self, view: &mut RunView, language: Language) {
        for message in &self.first_messages {
            let Some(lie) = &message.lie else { continue };
            let (from, to) = (view.name(message.from), view.name(message.to));
            let value = lie.mark.map(|value| view.value_name(value));
            let Some(claim) = value.or_else(|| lie.label.claim.clone()) else { continue };

            let withholding = format!("drop.{}", message.id);
            for action in &mut view.screen.acted {
                if action.act == lie.act {
                    action.text = say!(
                        language,
                        "{from} tells {to}: {claim}.",
                        "{from} 对 {to} 说 {claim}。"
                    );
                } else if action.act == withholding {
                    action.text =
                        say!(language, "{from} tells {to} nothing.", "{from} 对 {to} 保持沉默。");
                }
            }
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

/// Adds the clients' history if it is among the pictures. A program checks only linearizability, so
/// the verdict on sequential consistency comes from that history too.
fn add_history(view: &mut RunView, language: Language) -> Option<()> {
    if !view.screen.pictures.contains(&ViewKind::History) {
        return None;
    }
    let link = view.properties.iter().find_map(|property| property.history.as_ref())?;
    let mut history =
        HistoryEditor::of_fragment(&LinkFragment::read(link).ok()?).ok()?.view(language);
    history.clients = view.processes.iter().map(|process| process.name.clone()).collect();

    let name = ConsistencyModel::Sequential.name();
    let model = history.properties.iter().find(|model| model.name == name)?;
    if !view.main_properties.iter().any(|property| property == name) {
        view.main_properties.push(name.to_owned());
    }
    if !view.properties.iter().any(|property| property.name == name) {
        view.properties.push(PropertyStatus {
            name: name.to_owned(),
            title: say!(language, "sequential consistency", "顺序一致性"),
            verdict: model.status,
            verdict_title: model.status.title().say(language).to_owned(),
            why: model.why.clone(),
            ..PropertyStatus::default()
        });
    }

    view.challenge.as_mut()?.history = Some(Box::new(history));
    Some(())
}

/// Shows a program's log with only the slots in use, and in the colours of the history's values.
fn fit_log(view: &mut RunView) {
    let Some(log) = view.log.as_mut().filter(|log| log.is_list) else { return };

    // Only logs that can diverge fill the picture's width with spare slots.
    log.parts = false;

    // Entries and badges are coloured as terms, which count from 1, whereas values count from 0.
    let entries = log.rows.iter_mut().flat_map(|row| &mut row.cells);
    let roles = view.processes.iter_mut().filter_map(|process| process.role.as_mut());
    let badges = roles.filter_map(|role| role.term.as_mut()).map(|(term, _)| term);
    for term in entries.filter_map(|entry| entry.term.as_mut()).chain(badges) {
        *term = term.saturating_add(1);
    }
}

/// Gives a program's badge that names a value, such as "Y on disk", the colour of that value.
fn colour_badges(view: &mut RunView) {
    let roles = view.processes.iter_mut().filter_map(|process| process.role.as_mut());
    for (term, badge) in roles.filter_map(|role| role.term.as_mut()) {
        // A number in a badge is a term, and has its colour already.
        let names = || badge.split(' ').filter(|word| word.parse::<u32>().is_err());
        if let Some(value) = view.values.iter().position(|name| names().any(|it| it == name)) {
            *term = value as u32 + 1;
        }
    }
}
