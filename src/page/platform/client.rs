//! The connection to the engine's worker, and the pending requests.

use super::browser;
use bivalent_wire::words::Language;
use bivalent_wire::{Answer, Command, Request, Response, pack, unpack};
use js_sys::{Array, Uint8Array};
use std::collections::BTreeMap;
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use web_sys::{ErrorEvent, MessageEvent, Worker};

/// What is told of a response that cannot be read.
const NONSENSE: &str = "the worker answered with something that cannot be read";

/// Is called with the answer before the page's state changes.
pub type Listener = Box<dyn FnOnce(&Answer)>;

/// A request that has no response yet.
pub struct Pending {
    pub listener: Option<Listener>,
    /// Whether it opens something in place of what is open.
    opens: bool,
    /// Whether something else has been opened since: the request was meant for the previous run.
    pub is_stale: bool,
    /// Whether only a script made it, and its reader has no part in what is wrong with it.
    pub is_of_script: bool,
}

/// A worker and the requests that it has not answered.
#[derive(Default)]
pub struct Client {
    connection: Option<Connection>,
    next: u32,
    pending: BTreeMap<u32, Pending>,
    /// The number of responses so far.
    pub heard: u32,
}

/// A running worker.
pub struct Connection {
    worker: Worker,
    // The browser calls these for as long as the worker lives.
    _hear: Closure<dyn Fn(MessageEvent)>,
    _fail: Closure<dyn Fn(ErrorEvent)>,
}

impl Client {
    /// Starts the engine. Its requests may be sent at once.
    pub fn start(
        hear: impl Fn(Response) + 'static,
        fail: impl Fn(String) + Clone + 'static,
    ) -> Self {
        Self { connection: Connection::open(hear, fail), ..Self::default() }
    }

    /// Sends a command and gives the number that its response will bear; `lacks` is as in [`Request`].
    pub fn ask(&mut self, command: Command, lacks: u32, listener: Option<Listener>) -> u32 {
        let id = self.next;
        self.next = id.wrapping_add(1);
        let (opens, is_stale, is_of_script) = (command.opens(), false, false);
        self.pending.insert(id, Pending { listener, opens, is_stale, is_of_script });
        if let Some(connection) = &self.connection {
            connection.send(&Request { id, command, lacks: Some(lacks) });
        }
        id
    }

    /// Notes that only a script made a request.
    pub fn note_script(&mut self, id: u32) {
        self.pending.entry(id).and_modify(|request| request.is_of_script = true);
    }

    /// Removes the request that a response belongs to.
    pub fn settle(&mut self, id: u32, is_refused: bool) -> Option<Pending> {
        self.heard = self.heard.wrapping_add(1);
        let request = self.pending.remove(&id)?;
        if request.opens && !is_refused {
            self.pending.values_mut().for_each(|later| later.is_stale |= !later.opens);
        }
        Some(request)
    }

    /// Whether something is being opened: until then, responses are about the previous run.
    pub fn is_opening(&self) -> bool {
        self.pending.values().any(|request| request.opens)
    }

    pub fn is_waiting(&self) -> bool {
        !self.pending.is_empty()
    }
}

impl Connection {
    /// Starts a worker; nothing where that is not possible.
    pub fn open(
        hear: impl Fn(Response) + 'static,
        fail: impl Fn(String) + Clone + 'static,
    ) -> Option<Self> {
        let worker: Worker = browser::boot("engine", &[])?.dyn_into().ok()?;
        let refuse = fail.clone();
        let hear =
            Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
                match received(event.data()) {
                    Ok(response) => hear(response),
                    Err(message) => refuse(message),
                }
            });
        let fail = Closure::<dyn Fn(ErrorEvent)>::new(move |event: ErrorEvent| {
            fail(event.message());
        });
        worker.set_onmessage(Some(hear.as_ref().unchecked_ref()));
        worker.set_onerror(Some(fail.as_ref().unchecked_ref()));
        Some(Self { worker, _hear: hear, _fail: fail })
    }

    /// Starts an engine for these commands alone. `then` is told the answer to the last one, or why there is none.
    pub fn for_commands(
        language: Language,
        commands: Vec<Command>,
        then: impl Fn(Result<Answer, String>) + Clone + 'static,
    ) -> Option<Self> {
        let (last, failing) = (commands.len() as u32, then.clone());
        let hear = move |response: Response| match response.answer {
            Answer::Error { message } => then(Err(message)),
            answer if response.id == last => then(Ok(answer)),
            _ => {}
        };
        let engine = Self::open(hear, move |message| failing(Err(message)))?;
        let commands = [Command::Speak { language }].into_iter().chain(commands);
        for (id, command) in (0..).zip(commands) {
            engine.send(&Request { id, command, lacks: None });
        }
        Some(engine)
    }

    pub fn send(&self, request: &Request) {
        let request = Uint8Array::from(&pack(request)[..]);
        // Bytes can always be posted; a worker that ended reads them no more.
        let _ = self.worker.post_message_with_transfer(&request, &Array::of1(&request.buffer()));
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}

/// A response, or the last words of a worker that panicked, which come as bare text.
fn received(data: JsValue) -> Result<Response, String> {
    let bytes = data.dyn_into::<Uint8Array>();
    let bytes = bytes.map_err(|words| words.as_string().unwrap_or_default())?;
    unpack(&bytes.to_vec()).ok_or_else(|| NONSENSE.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_asked_while_something_is_being_opened_comes_too_late_unless_that_is_refused() {
        let mut client = Client::default();
        let ask = |client: &mut Client, command| client.ask(command, 0, None);
        let open = || Command::Open { link: String::new() };
        let is_stale = |client: &mut Client, id, is_refused| {
            client.settle(id, is_refused).expect("it was asked").is_stale
        };
        let before = ask(&mut client, Command::Look);
        let opening = ask(&mut client, open());
        let between = ask(&mut client, Command::Look);
        let refused = ask(&mut client, open());
        let after = ask(&mut client, Command::Look);
        assert!(!is_stale(&mut client, before, true));
        assert!(!is_stale(&mut client, opening, false));
        assert!(is_stale(&mut client, between, true));
        assert!(client.is_opening());
        assert!(!is_stale(&mut client, refused, true), "what could not be opened is told");
        assert!(!client.is_opening());
        assert!(is_stale(&mut client, after, true));
        let now = ask(&mut client, Command::Look);
        assert!(!is_stale(&mut client, now, true), "asked of what is open now");
    }
}
