//! Built-in scenarios: an empty diagram, and an exercise in working out timestamps.

use super::Diagram;
use bivalent_engine::run::{BuiltInScenario, Protocol};
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;

const DIAGRAMS: Phrase = phrase!("Space-time diagrams", "时空图");

/// Nine messages between four processes, from an exercise of Cambridge's course on distributed systems.
const NINE_MESSAGES: &str = "ask.0.send.1;ask.0.send.2;next.0-1;ask.0.send.3;next.0-2;ask.1.send.3;next.0-3;\
    ask.1.send.2;next.1-1;next.1-2;ask.2.send.3;ask.2.send.0;next.2-1;next.2-2;ask.2.send.1;ask.0.send.1;\
    next.0-4;next.2-3";

pub fn all() -> Vec<BuiltInScenario> {
    let one = |name, title, about, clocks, acts, at| {
        let scenario = Diagram.scripted_scenario(&[("n", "4"), ("event-clocks", clocks)], acts, at);
        BuiltInScenario::new(name, title, about, DIAGRAMS, scenario, Vec::new())
    };
    vec![
        one(
            "empty",
            phrase!("Draw a diagram.", "画一张时空图。"),
            phrase!(
                "Drag from one line to another to send a message. Each event gets its timestamps at once.",
                "从一条线拖到另一条线，就是一条消息。每个事件立刻标上时间戳。",
            ),
            "lamport.vector",
            "",
            0,
        ),
        one(
            "nine-messages",
            phrase!("What are the timestamps?", "每个事件的时间戳是多少？"),
            phrase!(
                "Nine messages, from an exercise in Cambridge's course. Work out the timestamps, then show them.",
                "剑桥大学课程的一道习题：九条消息。先自己推算，再显示答案。",
            ),
            "lamport.vector.hidden",
            NINE_MESSAGES,
            18,
        ),
    ]
}
