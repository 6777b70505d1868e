//! Binary encoding of the messages between the page and its worker. One byte array crosses the
//! boundary instead of thousands of JavaScript objects.
//!
//! The format is [postcard](https://postcard.jamesmunns.com/wire-format), which writes fields in
//! declaration order without names. Both ends must therefore come from the same build. They do,
//! because the page loads the worker that was built with it.

use serde::{Serialize, de::DeserializeOwned};

/// Serializes a request or response.
pub fn pack(value: &impl Serialize) -> Vec<u8> {
    postcard::to_vec(value).expect("every length is known and the output is in memory")
}

/// Deserializes a request or response. Returns `None` if the bytes are malformed.
pub fn unpack<T: DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    postcard::from_bytes(bytes).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Answer, Command, MessageView, Request, Response, RunView, StopCondition};

    fn view() -> RunView {
        let message = MessageView { id: "2-4".to_owned(), due: u64::MAX, ..MessageView::default() };
        RunView { title: "崩溃".to_owned(), messages: vec![message; 3], ..RunView::default() }
    }

    #[test]
    fn packets_round_trip() {
        for answer in [Answer::View(Box::new(view())), Answer::Error { message: "!".to_owned() }] {
            let response = Response { id: u32::MAX, answer, log_update: None };
            assert_eq!(unpack(&pack(&response)), Some(response));
        }
        let until = StopCondition::Field { process: 3, field: "ballot".to_owned(), value: None };
        let request =
            Request { id: 0, command: Command::Until { until, steps: 7 }, events_from: Some(3) };
        assert_eq!(unpack(&pack(&request)), Some(request));
    }

    #[test]
    fn malformed_packets_are_rejected() {
        let bytes =
            pack(&Response { id: 1, answer: Answer::View(Box::new(view())), log_update: None });
        for length in 0..bytes.len() {
            assert_eq!(unpack::<Response>(&bytes[..length]), None, "cut after {length}");
        }
        assert_eq!(unpack::<Response>(&[0xff; 64]), None);
    }
}
