//! What travels between a page and its worker: bytes, which cross as one block instead of as
//! thousands of the browser's objects.
//!
//! The form is [postcard](https://postcard.jamesmunns.com/wire-format)'s: fields in the order in which
//! they are declared, without their names. So both ends must be of one build, which they are: the page loads
//! the worker that was built with it.

use serde::{Serialize, de::DeserializeOwned};

/// A request or a response as bytes.
pub fn pack(value: &impl Serialize) -> Vec<u8> {
    // Every length is known and memory is all it takes, so that nothing can be refused.
    postcard::to_allocvec(value).unwrap_or_default()
}

/// The request or the response that was packed; nothing if these bytes are none.
pub fn unpack<T: DeserializeOwned>(bytes: &[u8]) -> Option<T> {
    postcard::from_bytes(bytes).ok()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Answer, Command, MessageView, Request, Response, Until, View};

    fn view() -> View {
        let message = MessageView { id: "2-4".to_owned(), due: u64::MAX, ..MessageView::default() };
        View { title: "崩溃".to_owned(), messages: vec![message; 3], ..View::default() }
    }

    #[test]
    fn what_is_packed_is_what_is_unpacked() {
        for answer in [Answer::View(Box::new(view())), Answer::Error { message: "!".to_owned() }] {
            let response = Response { id: u32::MAX, answer, news: None };
            assert_eq!(unpack(&pack(&response)), Some(response));
        }
        let until = Until::Field { process: 3, field: "ballot".to_owned(), value: None };
        let request =
            Request { id: 0, command: Command::Until { until, steps: 7 }, lacks: Some(3) };
        assert_eq!(unpack(&pack(&request)), Some(request));
    }

    #[test]
    fn bytes_that_are_no_packet_are_nothing() {
        let bytes = pack(&Response { id: 1, answer: Answer::View(Box::new(view())), news: None });
        for length in 0..bytes.len() {
            assert_eq!(unpack::<Response>(&bytes[..length]), None, "cut after {length}");
        }
        assert_eq!(unpack::<Response>(&[0xff; 64]), None);
    }
}
