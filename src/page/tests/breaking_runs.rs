//! Tests the runs to which the properties of free play lead.

use super::visit::Visit;
use crate::gallery::counterexample::BreakingRun;
use crate::state::narration::Line;
use crate::state::outcome::result_step;
use bivalent_wire::VerdictStatus::{Impossible, Pending, Violated};
use bivalent_wire::overlays::overlay::OverlayAnswer;
use bivalent_wire::property::{VALIDITY, is_named};
use bivalent_wire::words::Language::English;
use bivalent_wire::{Answer, Command, PropertyStatus, RunView};
use std::assert_matches;

fn badges(view: &RunView) -> Vec<PropertyStatus> {
    view.card_properties(None, false, English)
}

/// Opens a run, and checks that playback ends on the failure of the property.
fn assert_breaks(visit: &mut Visit, run: &BreakingRun<'_>, property: &str) {
    let link = &run.scenario.link;
    if let Answer::Overlay(OverlayAnswer::View(large)) =
        visit.ask(Command::Open { link: link.to_owned() })
    {
        let mut named = large.properties.iter().filter(|it| is_named(&it.name, property));
        return assert!(named.any(|it| it.status == Violated), "{link}: {property}");
    }

    visit.send(Command::View);
    let step = result_step(&visit.state).expect(link);
    visit.send(Command::Seek { step });

    let view = visit.view();
    let badge = badges(&view).into_iter().find(|it| it.name == property).expect(link);
    assert_matches!(badge.icon(), Violated | Impossible, "{link}: {badge:?}");
    assert!(!run.is_pending || badge.verdict == Pending, "{link}: {badge:?}");
    visit.read(|line, text, _| {
        let is_verdict = matches!(line, Line::Conclusion(_) | Line::Remark(_, Some(_)));
        assert!(is_verdict, "{link} ends on “{text}”");
    });

    let gallery = visit.state.gallery.as_ref().expect("a visit has a gallery");
    assert!(BreakingRun::find(gallery, &view, &badge).is_none(), "{link} offers another run");
}

#[test]
fn every_badge_leads_to_a_run_that_breaks_its_property() {
    let mut visit = Visit::new();
    let gallery = visit.state.gallery.clone().expect("a visit has a gallery");
    let mut borrowers_of_validity = Vec::new();

    // Programs and sequence diagrams have no free play.
    let algorithms = gallery.protocols.iter().filter(|it| !["own", "diagram"].contains(&&*it.name));
    for algorithm in algorithms {
        visit.open_opening(&algorithm.name);
        let view = visit.view();

        for badge in badges(&view) {
            let about = format!("{}: {}", algorithm.name, badge.name);
            let run = BreakingRun::find(&gallery, &view, &badge).expect(&about);
            assert_breaks(&mut visit, &run, &badge.name);

            let is_own = gallery.scenarios(&algorithm.name).contains(&run.scenario);
            assert_eq!(run.other_algorithm.is_none(), is_own, "{about}");
            if badge.name == VALIDITY && !is_own {
                borrowers_of_validity.push(algorithm.name.as_str());
            }
        }
    }
    assert!(borrowers_of_validity.contains(&"paxos"), "{borrowers_of_validity:?}");
}
