//! The named actions that scripts may perform, although no screen shows them.

use bivalent_protocols::shared::screen::{ButtonSpec, Moment};
use bivalent_wire::{ActionKind, phrase};

/// Returns the unlisted action with this name.
pub(super) fn button(name: &str) -> Option<ButtonSpec> {
    let (kind, settings, actions): (_, &[_], _) = match name {
        "crash-second" | "crash-third" => (ActionKind::Crash, &[], "crash.{last}"),
        "crash-next-hop" | "crash-another-hop" => (ActionKind::Crash, &[], "crash.{hop}"),
        "heal" => (ActionKind::Repair, &[], "join"),
        "timely" => (ActionKind::Repair, &[], "slow.all.0"),
        "restart" => (ActionKind::Repair, &[], "recover.{crashed}"),
        "restart-and-read" => (ActionKind::Repair, &[], "recover.{crashed};ask.{restarted}.read"),
        "flip-two" => {
            (ActionKind::Byzantine, &[], "ask.{second}.flip.{bit};ask.{second}.flip.{bit}")
        }
        "second-liar" => (ActionKind::Byzantine, &[("clients", "2")], "turn.{accomplices}.collude"),
        "local-reads" => {
            let actions = "ask.{leader}.write-a;ask.{follower}.read-a";
            (ActionKind::Setting, &[("bug", "own-copy")], actions)
        }
        _ => return None,
    };
    Some(ButtonSpec {
        name: "",
        place: "",
        label: phrase!("", ""),
        kind,
        guard: &[],
        settings,
        moment: Moment::Possible,
        actions,
    })
}
