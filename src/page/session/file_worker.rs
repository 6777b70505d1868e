//! Opens a file in a worker of its own, which replaces the page's worker once it has succeeded.
//!
//! A busy worker reads no requests, so only terminating it stops an import. The open document is in
//! the other worker, and stays as it is.

use super::SessionHandle;
use crate::platform::client::{PendingRequest, WorkerConnection};
use crate::platform::timers;
use crate::state::PageAction;
use crate::state::address::Address;
use bivalent_wire::link::block::{is_bare_program, starts_function};
use bivalent_wire::{Answer, Command, EditorLink, Request, Response};
use std::cell::Cell;
use std::rc::Rc;
use yew::Callback;

/// The time after which a file that has not opened yet shows its progress.
const SLOW_IMPORT_MS: i32 = 500;

/// The id of the request that imports the file. It follows the one that sets the language.
const IMPORT_ID: u32 = 1;

/// A file that is being opened. Dropping it stops its worker.
pub(super) struct FileWorker {
    connection: WorkerConnection,
    /// True if the file names the step at which it opens.
    has_own_step: bool,
    on_error: Box<dyn FnOnce(&str)>,
    _progress_timer: Rc<()>,
}

impl SessionHandle {
    /// Opens a file's text in a new history entry. On failure the current run stays open and
    /// `on_error` receives the reason.
    pub fn import_run(&self, text: String, on_error: impl FnOnce(&str) + 'static) {
        if EditorLink::read(&text).is_some()
            || is_bare_program(&text) && text.lines().any(starts_function)
        {
            return self.open_text(&text);
        }
        self.pause();
        self.save_open_run();
        // The branches must have been saved before their worker ends.
        self.when_answered(move |session| session.start_import(text, Box::new(on_error)));
    }

    fn start_import(&self, text: String, on_error: Box<dyn FnOnce(&str)>) {
        let is_link = !text.trim().contains(char::is_whitespace) && text.contains("v1");
        let has_own_step = is_link || text.contains("\"bivalent-run\"");

        let has_taken_over = Rc::new(Cell::new(false));
        let (session, is_main) = (self.clone(), has_taken_over.clone());
        let on_response = Callback::from(move |response: Response| {
            if is_main.get() {
                session.receive(response);
            } else if response.id == IMPORT_ID {
                is_main.set(true);
                session.finish_import(response);
            }
        });
        let session = self.clone();
        let on_failure = Callback::from(move |message: String| {
            if has_taken_over.get() {
                session.report_stopped_worker(message);
            } else if let Some(file) = session.end_import() {
                (file.on_error)(&message);
            }
        });

        let language = self.state().language;
        let connection =
            WorkerConnection::open(language, on_response, Callback::noop(), on_failure);
        let Some(connection) = connection else { return };
        let commands = [Command::SetLanguage { language }, Command::Import { text }];
        for (id, command) in (0..).zip(commands) {
            connection.send(&Request { id, command, events_from: Some(0) });
        }

        let session = self.clone();
        let _progress_timer = timers::set_cancellable_timeout(SLOW_IMPORT_MS, move || {
            session.dispatch(PageAction::OpeningFile(true));
        });
        self.file.replace(Some(FileWorker { connection, has_own_step, on_error, _progress_timer }));
    }

    fn finish_import(&self, response: Response) {
        let Some(file) = self.end_import() else { return };
        let link = match &response.answer {
            Answer::View(view) => &view.link,
            Answer::History(lab) => &lab.link,
            Answer::Error { message } => return (file.on_error)(message),
            _ => return,
        };
        let is_trace = matches!(&response.answer, Answer::View(view) if view.trace.is_some());

        self.replace_worker(Some(file.connection));
        self.leave_run();
        self.leave_dialog();
        let screen = self.state().screen.for_next_run();
        self.push_opened(&Address::of_link(screen, link));
        self.enter_when_opened(screen)(&response.answer);
        self.handle(response, PendingRequest { opens: true, ..PendingRequest::default() });

        if is_trace && !file.has_own_step {
            self.seek(0);
        }
    }

    /// Stops opening a file, if one is being opened.
    pub fn cancel_import(&self) {
        self.end_import();
    }

    fn end_import(&self) -> Option<FileWorker> {
        let file = self.file.take()?;
        self.dispatch(PageAction::OpeningFile(false));
        Some(file)
    }
}
