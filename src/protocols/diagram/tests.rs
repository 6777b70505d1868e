//! Tests that editing a diagram at any position preserves the rest of it.

use super::Diagram;
use bivalent_engine::run::{Protocol, Tree};
use bivalent_engine::sim::{Dice, Event, MessageId, ProcessId};

fn tree() -> Tree<Diagram> {
    let scenario = Diagram.arranged(&[("n", "4")], "", 0);
    Tree::new(Diagram, scenario, Vec::new()).expect("it asks for nothing")
}

/// Returns the event of each step: `a>b` if `a` sends to `b`, `a<b` if `a` receives from `b`.
fn told(tree: &Tree<Diagram>) -> Vec<String> {
    let log = tree.machine().log();
    let event = |step: u32| match &log.record(step).expect("it is known").event {
        Event::Act(_) => log.done(step).iter().find_map(|done| match done {
            bivalent_engine::run::Happening::Sent { id, to, .. } => {
                Some(format!("{}>{}", id.from.0, to.0))
            }
            _ => None,
        }),
        Event::Deliver { id, to, .. } => Some(format!("{}<{}", to.0, id.from.0)),
        other => panic!("{other:?} in a drawing"),
    };
    (1..=log.last()).map(|step| event(step).expect("each sends")).collect()
}

#[test]
fn a_message_is_drawn_before_others_and_moved_behind_them() {
    let mut tree = tree();
    tree.send((0, 1), 1, 2).expect("it can be drawn");
    tree.send((0, 2), 3, 4).expect("it can be drawn");
    tree.send((0, 3), 1, 3).expect("it can be drawn");
    assert_eq!(told(&tree), ["0>3", "0>1", "3<0", "1<0", "0>2", "2<0"]);
    // The message to p1 is now the second that p0 sends.
    let second = MessageId { from: ProcessId(0), nth: 2, copy: 0 };
    tree.redeliver(second, 6).expect("it can be moved");
    assert_eq!(told(&tree), ["0>3", "0>1", "3<0", "0>2", "2<0", "1<0"]);
    tree.undo();
    tree.undo();
    assert_eq!(told(&tree), ["0>1", "1<0", "0>2", "2<0"]);
}

/// Wherever a message is drawn, it is sent before it arrives, and the existing events keep their
/// order.
#[test]
fn what_is_drawn_leaves_the_others_in_their_order() {
    for seed in 0..200 {
        let (mut tree, mut dice) = (tree(), Dice::new(seed, 0));
        for drawn in 1..12 {
            let (from, sent, arrival) = (dice.below(4), dice.below(30), dice.below(30));
            let to = (from + 1 + dice.below(3)) % 4;
            let before = told(&tree);
            tree.send((from, to), sent, arrival).expect("it can be drawn");
            let now = told(&tree);
            assert_eq!(now.len(), 2 * drawn, "nothing is refused");
            let mut left = before.iter().peekable();
            for event in &now {
                if left.peek() == Some(&event) {
                    left.next();
                }
            }
            assert_eq!(left.next(), None, "{before:?} in {now:?}");
            let log = tree.machine().log();
            for (message, _, arrival) in log.arrivals() {
                assert!(log.sent(message).is_some_and(|sent| sent < arrival), "{message}: {now:?}");
            }
        }
        assert!(tree.machine().engine().is_quiescent());
    }
}
