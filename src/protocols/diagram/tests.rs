//! Tests that editing a diagram at any position preserves the rest of it.

use super::Diagram;
use bivalent_engine::run::{Protocol, RunTree};
use bivalent_engine::sim::{Event, KeyedRng, MessageId, ProcessId};

fn tree() -> RunTree<Diagram> {
    let scenario = Diagram.scripted_scenario(&[("n", "4")], "", 0);
    RunTree::new(Diagram, scenario, Vec::new()).expect("it asks for nothing")
}

/// Returns the event of each step: `a>b` if `a` sends to `b`, `a<b` if `a` receives from `b`.
fn events(tree: &RunTree<Diagram>) -> Vec<String> {
    let log = tree.current_run().log();
    let event = |step: u32| match &log.step_record(step).expect("it is known").event {
        Event::Intervention(_) => log.effects(step).iter().find_map(|done| match done {
            bivalent_engine::run::LoggedEffect::Sent { id, to, .. } => {
                Some(format!("{}>{}", id.from.0, to.0))
            }
            _ => None,
        }),
        Event::Deliver { id, to, .. } => Some(format!("{}<{}", to.0, id.from.0)),
        other => panic!("{other:?} in a drawing"),
    };
    (1..=log.last_step()).map(|step| event(step).expect("each sends")).collect()
}

#[test]
fn message_can_be_inserted_before_others_and_moved_after_them() {
    let mut tree = tree();
    tree.send_message((0, 1), 1, 2).expect("it can be drawn");
    tree.send_message((0, 2), 3, 4).expect("it can be drawn");
    tree.send_message((0, 3), 1, 3).expect("it can be drawn");
    assert_eq!(events(&tree), ["0>3", "0>1", "3<0", "1<0", "0>2", "2<0"]);
    // The message to p1 is now the second that p0 sends.
    let second = MessageId { from: ProcessId(0), nth: 2, copy: 0 };
    tree.reschedule_delivery(second, 6).expect("it can be moved");
    assert_eq!(events(&tree), ["0>3", "0>1", "3<0", "0>2", "2<0", "1<0"]);
    tree.undo();
    tree.undo();
    assert_eq!(events(&tree), ["0>1", "1<0", "0>2", "2<0"]);
}

/// Wherever a message is drawn, it is sent before it arrives, and the existing events keep their
/// order.
#[test]
fn drawing_a_message_preserves_the_order_of_other_events() {
    for seed in 0..200 {
        let mut tree = tree();
        let mut rng = KeyedRng::new(seed, 0);
        for drawn in 1..12 {
            let from = rng.below(4);
            let sent = rng.below(30);
            let arrival = rng.below(30);
            let to = (from + 1 + rng.below(3)) % 4;
            let before = events(&tree);
            tree.send_message((from, to), sent, arrival).expect("it can be drawn");
            let now = events(&tree);
            assert_eq!(now.len(), 2 * drawn, "nothing is refused");
            let mut left = before.iter().peekable();
            for event in &now {
                if left.peek() == Some(&event) {
                    left.next();
                }
            }
            assert_eq!(left.next(), None, "{before:?} in {now:?}");
            let log = tree.current_run().log();
            for (message, _, arrival) in log.arrivals() {
                assert!(
                    log.send_step(message).is_some_and(|sent| sent < arrival),
                    "{message}: {now:?}"
                );
            }
        }
        assert!(tree.current_run().engine().is_quiescent());
    }
}
