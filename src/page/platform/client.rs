//! The connection to the engine's worker, and the pending requests.

use super::boot;
use crate::manual::ManualPage;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Answer, Command, Request, Response, pack, phrase, unpack};
use js_sys::{Array, Uint8Array};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use web_sys::{ErrorEvent, Event, MessageEvent, Worker};
use yew::Callback;

/// The error message for a response that cannot be decoded.
const UNREADABLE_RESPONSE: &str = "the worker answered with something that cannot be read";

pub const WORKER_NOT_LOADED: Phrase = phrase!(
    "A part of the app could not be loaded. Check your connection and try again. If it still fails, reload the page.",
    "部分功能加载失败。请检查网络连接后重试；如果仍然失败，请刷新页面。"
);

/// A callback that receives the engine's answer to a request before the page's state changes.
pub type AnswerCallback = Box<dyn FnOnce(&Answer)>;

/// A request that has no response yet.
#[derive(Default)]
pub struct PendingRequest {
    pub listener: Option<AnswerCallback>,
    /// True if the request replaces the open document.
    pub opens: bool,
    /// True if the request replaces the program.
    pub edits: bool,
    /// True if the user changes the run or its notes with this request.
    pub is_move: bool,
    /// True if another document was opened after this request was sent, so that the request
    /// concerns the previous document.
    pub is_stale: bool,
    /// True if the host page's script sent the request. Its errors are not shown to the user.
    pub is_from_script: bool,
    /// The page of the manual that explains the request's errors.
    pub help: Option<ManualPage>,
}

/// A connection to a worker, with its unanswered requests.
#[derive(Default)]
pub struct EngineClient {
    connection: Option<WorkerConnection>,
    next_id: u32,
    pending: BTreeMap<u32, PendingRequest>,
    /// The number of responses received.
    pub response_count: u32,
}

/// A running worker.
pub struct WorkerConnection {
    worker: Worker,
    last_packet: Rc<RefCell<JsValue>>,
    // The browser calls these closures for as long as the worker lives.
    _on_message: Closure<dyn Fn(MessageEvent)>,
    _on_error: Closure<dyn Fn(Event)>,
}

impl EngineClient {
    /// Creates the client of a worker that has just started. Requests may be sent immediately.
    pub fn new(connection: Option<WorkerConnection>) -> Self {
        Self { connection, ..Self::default() }
    }

    /// Sends a command to the engine and returns its request id. `events_from` is the first step
    /// whose event the page does not have yet.
    pub fn send(
        &mut self,
        command: Command,
        events_from: u32,
        listener: Option<AnswerCallback>,
    ) -> u32 {
        let id = self.next_id;
        self.next_id = id.wrapping_add(1);
        let opens = command.opens();
        let edits = matches!(command, Command::Program { .. });
        let help = ManualPage::for_command(&command);
        let request = PendingRequest { listener, opens, edits, help, ..PendingRequest::default() };
        self.pending.insert(id, request);
        if let Some(connection) = &self.connection {
            connection.send(&Request { id, command, events_from: Some(events_from) });
        }
        id
    }

    /// Marks a request as sent by the host page's script.
    pub fn mark_from_script(&mut self, id: u32) {
        self.pending.entry(id).and_modify(|request| request.is_from_script = true);
    }

    /// Marks a request as a move of the user.
    pub fn mark_move(&mut self, id: u32) {
        self.pending.entry(id).and_modify(|request| request.is_move = true);
    }

    /// Removes and returns the request that a response answers. If it opened a document, pending
    /// requests for the previous document become stale.
    pub fn complete_request(&mut self, id: u32, is_error: bool) -> Option<PendingRequest> {
        self.response_count = self.response_count.wrapping_add(1);
        let request = self.pending.remove(&id)?;
        if request.opens && !is_error {
            self.pending.values_mut().for_each(|later| later.is_stale |= !later.opens);
        }
        Some(request)
    }

    /// Returns true if a request to open a document is pending. Until it completes, responses
    /// concern the previous document.
    pub fn is_opening_document(&self) -> bool {
        self.pending.values().any(|request| request.opens)
    }

    /// Returns true if a request to replace the program is pending.
    pub fn has_pending_edit(&self) -> bool {
        self.pending.values().any(|request| request.edits)
    }

    /// Returns the latest response as it was received, for scripts.
    pub fn last_packet(&self) -> JsValue {
        self.connection.as_ref().map_or_default(|it| it.last_packet.borrow().clone())
    }

    pub fn has_pending_requests(&self) -> bool {
        !self.pending.is_empty()
    }
}

impl WorkerConnection {
    /// Starts a worker. Returns `None` if that fails. `on_progress` receives the progress of
    /// `checkFurther`, in percent.
    pub fn open(
        language: Language,
        on_response: Callback<Response>,
        on_progress: Callback<u32>,
        on_error: Callback<String>,
    ) -> Option<Self> {
        // A small engine comes in a wrapper that has the same interface; see www/engines.js.
        let worker: Worker = boot::call_boot_script("engine", &[])?.unchecked_into();
        let refuse = on_error.clone();
        let last_packet = Rc::<RefCell<JsValue>>::default();
        let packet = last_packet.clone();
        let on_response = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
            if let Some(percent) = event.data().as_f64() {
                return on_progress.emit(percent as u32);
            }
            packet.replace(event.data());
            match decode_response(event.data()) {
                Ok(response) => on_response.emit(response),
                Err(message) => refuse.emit(message),
            }
        });
        let on_error = Closure::<dyn Fn(Event)>::new(move |event: Event| {
            // A script that does not load fires a plain event.
            let message = event.dyn_ref::<ErrorEvent>().map(ErrorEvent::message);
            on_error.emit(message.unwrap_or_else(|| WORKER_NOT_LOADED.say(language).to_owned()));
        });
        worker.set_onmessage(Some(on_response.as_ref().unchecked_ref()));
        worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
        Some(Self { worker, last_packet, _on_message: on_response, _on_error: on_error })
    }

    /// Starts a dedicated worker for `commands`. `then` receives the answer to the last command, or
    /// an error message.
    pub fn for_commands(
        language: Language,
        commands: Vec<Command>,
        then: Callback<Result<Answer, String>>,
    ) -> Option<Self> {
        let last = commands.len() as u32;
        let on_error = then.reform(Err);
        let on_response = move |response: Response| match response.answer {
            Answer::Error { message } => then.emit(Err(message)),
            answer if response.id == last => then.emit(Ok(answer)),
            _ => {}
        };
        let engine = Self::open(language, on_response.into(), Callback::noop(), on_error)?;
        let commands = [Command::SetLanguage { language }].into_iter().chain(commands);
        for (id, command) in (0..).zip(commands) {
            engine.send(&Request { id, command, events_from: None });
        }
        Some(engine)
    }

    pub fn send(&self, request: &Request) {
        let request = Uint8Array::from(&pack(request)[..]);
        // Posting bytes cannot fail. A terminated worker ignores them.
        let _ = self.worker.post_message_with_transfer(&request, &Array::of1(&request.buffer()));
    }
}

impl Drop for WorkerConnection {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// Decodes a response. A worker that panicked sends its panic message as a plain string instead.
fn decode_response(data: JsValue) -> Result<Response, String> {
    let bytes = data.dyn_into::<Uint8Array>();
    let bytes = bytes.map_err(|words| words.as_string().unwrap_or_default())?;
    unpack(&bytes.to_vec()).ok_or_else(|| UNREADABLE_RESPONSE.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_sent_during_a_successful_open_become_stale() {
        let mut client = EngineClient::default();
        let ask = |client: &mut EngineClient, command| client.send(command, 0, None);
        let open = || Command::Open { link: String::new() };
        let is_stale = |client: &mut EngineClient, id, is_error| {
            client.complete_request(id, is_error).expect("it was asked").is_stale
        };
        let before = ask(&mut client, Command::View);
        let opening = ask(&mut client, open());
        let between = ask(&mut client, Command::View);
        let refused = ask(&mut client, open());
        let after = ask(&mut client, Command::View);
        assert!(!is_stale(&mut client, before, true));
        assert!(!is_stale(&mut client, opening, false));
        assert!(is_stale(&mut client, between, true));
        assert!(client.is_opening_document());
        assert!(!is_stale(&mut client, refused, true), "what could not be opened is told");
        assert!(!client.is_opening_document());
        assert!(is_stale(&mut client, after, true));
        let now = ask(&mut client, Command::View);
        assert!(!is_stale(&mut client, now, true), "asked of what is open now");
    }
}
