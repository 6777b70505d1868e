//! The address of the page, which is the run's link or the lesson's name, what is kept of the run under it,
//! and the way back from one address to the one before.

use super::{Handle, layout, lesson};
use crate::platform::browser;
use crate::state::reading::asked;
use crate::state::{CourseAction, Reading};
use bivalent_wire::{Answer, Command};
use std::cell::{Cell, RefCell};

/// How long the address bar waits for the run to come to rest.
const ADDRESS_MS: i32 = 300;

/// What an address says besides a run.
const LESSON: &str = "lesson";
const BEAT: &str = "beat";
const NO_LESSON: [(&str, Option<&str>); 4] =
    [(LESSON, None), (BEAT, None), ("exercise", None), ("title", None)];

/// What the page writes into the address bar and the browser's history.
///
/// Entries of the history are numbered. Each run, each lesson and each overlay has an even number. While
/// something lies over the page, there is one more entry, which is odd: the way back then closes that, and
/// leads no farther.
#[derive(Default)]
pub(super) struct Address {
    /// The fragment that the page wrote or opened last.
    pub written: RefCell<String>,
    /// The link of the run that is shown because what the address asks for cannot be opened.
    pub substitute: RefCell<String>,
    /// How often it was to be written: only the last time counts.
    writes: Cell<u32>,
    entry: Cell<u32>,
}

impl Handle {
    /// Writes the run's link into the address bar once the run has come to rest.
    pub(crate) fn write_later(&self, link: String) {
        // In an embed nobody sees the address, and nothing is kept.
        if browser::is_embedded() || link == *self.address.substitute.borrow() {
            return;
        }
        self.address.substitute.borrow_mut().clear();
        let turn = self.next_write();
        let (session, before) = (self.clone(), browser::fragment());
        browser::after(ADDRESS_MS, move || {
            let now = browser::fragment();
            // Somebody has just written another address, which is about to be opened.
            let is_left = now != before && now != *session.address.written.borrow();
            if session.address.writes.get() == turn && !is_left {
                session.write(&link);
            }
        });
    }

    fn next_write(&self) -> u32 {
        let turn = self.address.writes.get().wrapping_add(1);
        self.address.writes.set(turn);
        turn
    }

    fn write(&self, link: &str) {
        let state = self.state();
        // While a question is open the address is the question's, which begins anew when it is loaded.
        if state.course.asked.is_some() || link == *self.address.substitute.borrow() {
            return;
        }
        // The worker is about to hold another document, which must not be saved under this link.
        if self.client.borrow().is_opening() {
            return;
        }
        // While a lesson is read the address is the lesson's.
        if state.course.reading.is_none() && link != browser::fragment() {
            browser::replace_address(link, self.address.entry.get());
            self.take_note();
        }
        self.keep();
    }

    /// Remembers which address is open.
    fn take_note(&self) {
        // The browser may write a character of it otherwise than we do.
        *self.address.written.borrow_mut() = browser::fragment();
    }

    /// Keeps the tree of branches under the address that it has now.
    fn keep(&self) {
        if self.state().view().is_none() {
            return;
        }
        let (session, link) = (self.clone(), browser::fragment());
        self.ask_for(Command::Keep, move |answer| {
            if let Answer::Kept(tree) = answer {
                session.shelf.borrow_mut().keep(&link, tree.clone());
            }
        });
    }

    /// Gives a run of this link an entry of its own in the history; the way back leads to what is open now.
    pub(super) fn push_run(&self, link: &str) {
        self.push(&browser::address_with(&NO_LESSON, link));
    }

    /// Writes the address and saves the open run at once. Call this before the worker opens another document.
    pub(super) fn save(&self) {
        self.next_write();
        if let Some(link) = self.state().link().cloned() {
            self.write(&link);
        }
    }

    /// Adds a history entry for a document that the worker has already opened; `save` must have preceded that.
    pub(super) fn push_opened(&self, link: &str) {
        self.next_write();
        self.push_entry(&browser::address_with(&NO_LESSON, link));
    }

    fn push(&self, address: &str) {
        self.save();
        self.push_entry(address);
    }

    fn push_entry(&self, address: &str) {
        let next = (self.address.entry.get() | 1) + 1;
        self.address.entry.set(next);
        browser::push_address(address, next);
        self.take_note();
    }

    /// Writes the address of a lesson's beat. A lesson has one entry in the history.
    pub fn write_beat(&self, lesson: &str, beat: usize) {
        let number = (beat + 1).to_string();
        let changes = [(LESSON, Some(lesson)), (BEAT, Some(&*number))];
        let address = browser::address_with(&changes, "");
        match browser::query(LESSON).as_deref() == Some(lesson) {
            true => browser::replace_address(&address, self.address.entry.get()),
            false => self.push(&address),
        }
        self.take_note();
    }

    /// Writes the run's address in place of the lesson's, which was closed.
    pub fn write_run(&self) {
        let link = self.state().link().cloned().unwrap_or_default();
        let address = browser::address_with(&NO_LESSON, &link);
        browser::replace_address(&address, self.address.entry.get());
        self.take_note();
    }

    /// Writes another parameter into the address.
    pub(super) fn write_query(&self, name: &str, value: &str) {
        let address = browser::address_with(&[(name, Some(value))], &browser::fragment());
        browser::replace_address(&address, self.address.entry.get());
    }

    /// Something lies over the page, or no longer.
    pub fn cover(&self, is_covered: bool) {
        let entry = self.address.entry.get();
        // What was closed otherwise than by the way back has left its entry.
        if is_covered && entry.is_multiple_of(2) {
            self.address.entry.set(entry + 1);
            browser::push_address(&browser::address_with(&[], &browser::fragment()), entry + 1);
        }
    }

    /// Numbers the first entry of the page.
    pub(super) fn begin_history(&self) {
        let entry = browser::entry().unwrap_or_default();
        self.address.entry.set(entry);
        browser::replace_address(&browser::address_with(&[], &browser::fragment()), entry);
    }

    /// Somebody went back or forth in the history, or changed the address by hand.
    pub fn follow_address(&self) {
        let before = self.address.entry.get();
        let Some(now) = browser::entry() else {
            let next = (before | 1) + 1;
            self.address.entry.set(next);
            let address = browser::address_with(&NO_LESSON, &browser::fragment());
            browser::replace_address(&address, next);
            return self.open_address();
        };
        self.address.entry.set(now);
        if now != before ^ 1 {
            return self.open_address();
        }
        let is_back = now < before;
        if is_back && !layout::close_top(self) {
            return browser::go_back();
        }
        // It is the same run, in which more was done than this entry knows.
        if let Some(link) = self.state().link().cloned() {
            self.write(&link);
        }
    }

    /// Opens what the address says, if that is not open already.
    fn open_address(&self) {
        let state = self.state();
        if let Some(Reading { id, beat, .. }) = asked() {
            let open = state.course.reading.as_ref().map(|reading| (&reading.id, reading.beat));
            if open != Some((&id, beat)) {
                lesson::begin(self, &id, beat);
            }
            return;
        }
        let fragment = browser::fragment();
        if state.course.reading.is_none() && fragment == *self.address.written.borrow() {
            return;
        }
        self.dispatch(CourseAction::Read(None));
        self.take_note();
        self.open_kept(fragment);
    }

    /// The link of exactly what is shown; what the address asks for, if there is nothing yet.
    pub fn link(&self) -> String {
        self.state().link().cloned().unwrap_or_else(browser::fragment)
    }
}
