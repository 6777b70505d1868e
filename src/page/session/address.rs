//! Keeps the address bar and the browser history in sync with the screen, and saves the run's
//! branches under its scenario URL.

use super::{SessionHandle, layout};
use crate::platform::location::HistoryEntry;
use crate::platform::{location, storage, timers};
use crate::state::address::{self, Address, CutLink, EXERCISE, LessonAddress, STORY, TAB};
use crate::state::{PageAction, Screen, Storage, TabAction};
use bivalent_wire::link::fragment::{is_cut, seal};
use bivalent_wire::overlays::overlay::OverlayAnswer;
use bivalent_wire::{Answer, Command};
use std::cell::{Cell, RefCell};
use std::rc::Rc;

/// The time for which the scenario URL must be unchanged before it is written to the address bar,
/// in milliseconds.
const URL_DEBOUNCE_MS: i32 = 300;

/// The query parameter that starts a search when the page loads.
const SEARCH: &str = "search";

/// The `sessionStorage` key of the number of the history entry whose address was replaced last.
const REPLACED_ENTRY_KEY: &str = "bivalent.replaced";

/// The state of the address bar and the browser history.
///
/// History entries are numbered. Each screen has an even number. Opening a dialog, menu or maximized
/// view adds an entry with an odd number, so that the Back button only closes that.
#[derive(Default)]
pub(super) struct UrlState {
    /// The address that the page wrote or opened last.
    shown: RefCell<Address>,
    /// The timer of the scheduled write to the address bar. Dropping it cancels the write.
    scheduled_write: Cell<Option<Rc<()>>>,
    entry: Cell<HistoryEntry>,
    pub(super) cut: RefCell<Option<CutLink>>,
    /// True if the user has returned to an address that the page has written, as by a reload.
    pub(super) is_revisited: Cell<bool>,
}

/// Returns the path, query and fragment of an address. Other parameters, such as `lang`, stay.
fn url_of(address: &Address) -> String {
    let query = address.query();
    let changes = query.each_ref().map(|(name, value)| (*name, value.as_deref()));
    location::url_with_changes(&changes, &seal(&address.link))
}

/// Returns the path, query and fragment in the address bar, with some parameters changed.
fn current_url(changes: &[(&str, Option<&str>)]) -> String {
    location::url_with_changes(changes, &location::literal_url_fragment())
}

/// Returns the history entry that a reload has lost. Chromium loses it if the page replaces its
/// address while the reload waits for the server.
fn entry_lost_in_reload() -> Option<HistoryEntry> {
    let number = storage::load_session(REPLACED_ENTRY_KEY)?.parse().ok()?;
    location::is_reloaded().then_some(HistoryEntry { number, is_arrival: false })
}

impl SessionHandle {
    /// Reads the address bar.
    pub(super) fn read_address(&self) -> Address {
        Address::read(&location::query_parameter, &location::url_fragment(), self.is_arrival())
    }

    /// True if the user has followed or entered the current address.
    pub(super) fn is_arrival(&self) -> bool {
        self.address.entry.get().is_arrival
    }

    /// Returns the number of the screen's history entry, whether or not a dialog covers it.
    pub(super) fn screen_entry(&self) -> u32 {
        self.address.entry.get().number & !1
    }

    /// Writes the scenario URL `link` to the address bar once it has stopped changing.
    pub(crate) fn schedule_url_update(&self, link: String) {
        if self.state().screen != Screen::Editor {
            self.write_later(move |session| session.write_url(&link));
        }
    }

    /// Writes the editor's link to the address bar once the typing pauses.
    pub(super) fn schedule_editor_address(&self) {
        self.write_later(Self::write_editor_address);
    }

    pub(super) fn write_editor_address(&self) {
        self.replace_address(&Address::of_link(Screen::Editor, &self.editor_link()));

        // After a reload, a draft that could not be stored would replace the address's newer text.
        let editor = &self.state().editor;
        if editor.storage != Storage::Failed {
            editor.draft.remember(&location::url_fragment(), "");
        }
    }

    fn write_later(&self, write: impl FnOnce(&Self) + 'static) {
        // An embed has no visible address bar and no storage.
        if location::is_embedded() {
            return;
        }
        let session = self.clone();
        let timer = timers::set_cancellable_timeout(URL_DEBOUNCE_MS, move || {
            // The user has just entered another address, which is about to be opened.
            let is_left = location::history_entry().is_none();
            if !is_left {
                write(&session);
            }
        });
        self.address.scheduled_write.set(Some(timer));
    }

    /// Remembers the link that `answer` has opened, if it was truncated.
    pub(super) fn remember_cut(&self, link: &str, answer: &Answer) {
        let opened = match answer {
            Answer::View(view) => view.link.clone(),
            Answer::Overlay(OverlayAnswer::View(view)) => view.link.clone(),
            _ => return,
        };
        self.address.cut.replace(is_cut(link).then(|| CutLink { received: link.into(), opened }));
    }

    /// Returns the truncated link from which the run of `link` was opened, unless it has changed since.
    pub fn cut_link(&self, link: &str) -> Option<String> {
        let cut = self.address.cut.borrow();
        cut.as_ref().filter(|cut| cut.stands_for(link)).map(|cut| cut.received.clone())
    }

    /// Returns the link of the open document for another page. A truncated link stays truncated.
    pub fn sealed_link(&self) -> String {
        let link = self.current_scenario_url();
        seal(&self.cut_link(&link).unwrap_or(link))
    }

    /// Returns the address of the open run, whose link is `link`.
    fn address_of_run(&self, link: &str) -> Address {
        self.state().address_of_run(self.cut_link(link).as_deref().unwrap_or(link))
    }

    fn write_url(&self, link: &str) {
        let state = self.state();
        // While a question is open, the URL stays that of the question, so a reload restarts it.
        if state.course.open_question.is_some() {
            return self.remember_shown_for_tab();
        }
        // The worker is about to hold another document, which must not be saved under this link.
        if self.client.borrow().is_opening_document() {
            return;
        }

        match state.screen {
            // A story keeps the link that was shared.
            Screen::Story => return self.remember_shown_for_tab(),
            // The editor has its own link, and the home page none.
            Screen::Editor | Screen::Home | Screen::Embed => return,
            Screen::Lesson => {}
            Screen::Play | Screen::Workbench => {
                let address = self.address_of_run(link);
                self.dispatch(TabAction::Remember(address.clone()));
                if address != *self.address.shown.borrow() {
                    self.replace_address(&address);
                }
            }
        }
        // A challenge opens with one attempt, and not with its branches.
        if state.open_challenge().is_none() {
            self.save_branches();
        }
    }

    fn remember_shown_for_tab(&self) {
        let address = self.address.shown.borrow().clone();
        self.dispatch(TabAction::Remember(address));
    }

    /// Writes an address into the current history entry.
    pub(super) fn replace_address(&self, address: &Address) {
        self.address.scheduled_write.take();
        let entry = HistoryEntry { is_arrival: false, ..self.address.entry.get() };
        self.address.entry.set(entry);
        location::replace_url(&url_of(address), entry);
        storage::save_session(REPLACED_ENTRY_KEY, &entry.number.to_string());
        self.remember_address();
    }

    /// Adds a history entry, so that the Back button returns to what is open now.
    pub(super) fn push_address(&self, address: &Address) {
        self.save_open_run();
        self.push_opened(address);
    }

    /// Adds a history entry for a run that the worker has already opened. Call `save_open_run`
    /// before opening it.
    pub(super) fn push_opened(&self, address: &Address) {
        // Only an arrival opens as a story.
        self.push_entry(&url_of(address), address.screen == Screen::Story);
    }

    /// Adds a history entry for the screen that the open run has just moved to.
    pub(super) fn push_screen_of_run(&self) {
        let state = self.state();
        if state.course.open_question.is_some() {
            return self.push_entry(&current_url(&[(TAB, address::tab_of(state.screen))]), false);
        }
        self.push_opened(&self.address_of_run(&self.current_scenario_url()));
    }

    fn push_entry(&self, url: &str, is_arrival: bool) {
        self.address.scheduled_write.take();
        self.address.is_revisited.set(false);
        self.dispatch(PageAction::LeaveAddress);
        let entry = HistoryEntry { number: self.screen_entry() + 2, is_arrival };
        self.address.entry.set(entry);
        location::push_url(url, entry);
        self.remember_address();
    }

    fn remember_address(&self) {
        // Read it back, because the browser may escape characters differently.
        self.address.shown.replace(self.read_address());
    }

    /// Updates the address bar and saves the open run at once. Call this before the worker opens
    /// anything else.
    pub(super) fn save_open_run(&self) {
        self.address.scheduled_write.take();
        let state = self.state();
        if state.screen == Screen::Editor {
            self.write_editor_address();
        } else if let Some(link) = state.scenario_url().cloned() {
            self.write_url(&link);
        }
    }

    /// Saves the run's branch tree under the current URL fragment.
    fn save_branches(&self) {
        // A saved run would reopen without the warning of its truncated link.
        let link = location::url_fragment();
        if self.state().run_view().is_none() || is_cut(&link) {
            return;
        }
        self.send_request_then(Command::Save, move |session, answer| {
            if let Answer::Saved(tree) = answer {
                session.saved_document.set(Some(session.opened_count()));
                session.saved_runs.borrow_mut().save(&link, tree.clone());
            }
        });
    }

    /// Writes the address of a lesson's part. All parts of a lesson share one history entry.
    pub fn write_lesson_url(&self, mut part: LessonAddress) {
        // The lesson's own subject goes without saying.
        let catalog = self.state().catalog.clone();
        let own = catalog.as_ref().and_then(|catalog| catalog.subject_of(&part.id));
        part.algorithm.take_if(|name| own.is_some_and(|own| own.name == *name));

        let is_open = location::query_parameter(address::LESSON).as_ref() == Some(&part.id);
        let address = Address::of_lesson(part);
        if is_open {
            self.replace_address(&address);
        } else {
            self.push_address(&address);
        }
    }

    pub fn address_asks_for_story(&self) -> bool {
        location::query_parameter(STORY).is_some()
    }

    /// Returns the address of the open lesson or exercise, without this user's screen and language.
    pub fn own_address() -> String {
        let url = current_url(&[(TAB, None), ("lang", None)]);
        let query_and_fragment = url.find(['?', '#']).map_or("", |start| &url[start..]);
        location::page_url() + query_and_fragment
    }

    /// Returns the address that opens `link` and searches it for a counterexample.
    pub fn search_address(link: &str) -> String {
        format!("{}?{SEARCH}=1{}", location::page_url(), seal(link))
    }

    /// Returns the address that opens a challenge, with the link of an attempt unless that is empty.
    pub fn challenge_address(name: &str, link: &str) -> String {
        format!("{}?{EXERCISE}={name}{link}", location::page_url())
    }

    /// True if the address asks for a search. Removes the request, so that reloading starts none.
    pub fn take_search_request(&self) -> bool {
        let is_requested = location::query_parameter(SEARCH).is_some();
        if is_requested {
            location::replace_url(&current_url(&[(SEARCH, None)]), self.address.entry.get());
        }
        is_requested
    }

    /// Sets a query parameter in the URL.
    pub(super) fn set_query_parameter(&self, name: &str, value: &str) {
        location::replace_url(&current_url(&[(name, Some(value))]), self.address.entry.get());
    }

    /// Adds the list of lessons to the home page's address, so that it can be shared, or removes it.
    pub fn write_lesson_list_url(&self, is_open: bool) {
        let is_written = location::query_parameter(TAB).as_deref() == Some(address::LESSON_LIST);
        if is_open != is_written {
            let url = current_url(&[(TAB, is_open.then_some(address::LESSON_LIST))]);
            location::replace_url(&url, self.address.entry.get());
        }
    }

    /// Pushes a browser history entry when a dialog, menu or maximized view opens, so that the Back
    /// button closes it.
    pub fn set_dialog_open(&self, is_covered: bool) {
        let mut entry = self.address.entry.get();
        // The odd entry is still there if the last one was closed without the Back button.
        if is_covered && entry.number.is_multiple_of(2) {
            entry.number += 1;
            self.address.entry.set(entry);
            location::push_url(&current_url(&[]), entry);
        }
    }

    /// Opens the address with which the page was loaded.
    pub(super) fn begin_history(&self) {
        let arrival = HistoryEntry { number: 0, is_arrival: true };
        let entry = location::history_entry().or_else(entry_lost_in_reload).unwrap_or(arrival);
        self.address.entry.set(entry);
        location::replace_url(&current_url(&[]), entry);
        self.follow_address();
    }

    /// Handles history navigation and manual edits of the URL.
    pub fn handle_navigation(&self) {
        let Some(now) = location::history_entry() else {
            let entry = HistoryEntry { number: self.screen_entry() + 2, is_arrival: true };
            self.address.entry.set(entry);
            location::replace_url(&current_url(&address::outdated_by_fragment()), entry);
            return self.follow_address();
        };
        let before = self.address.entry.replace(now);
        if now.number != before.number ^ 1 {
            return self.follow_address();
        }

        let is_back = now.number < before.number;
        if is_back && !layout::close_topmost_view(self) {
            return location::go_back_by(1);
        }
        // This is the same screen, but the entry's link may be out of date.
        self.remember_address();
        self.save_open_run();
    }

    /// Shows what the address bar names.
    fn follow_address(&self) {
        self.address.scheduled_write.take();
        self.address.is_revisited.set(!self.is_arrival());
        self.dispatch(PageAction::LeaveAddress);
        let address = self.read_address();
        let before = self.address.shown.replace(address.clone());

        let is_open = self.state().has_open_document() && self.is_idle();
        if is_open && address.has_same_run(&before) && address.dialog.is_none() {
            self.enter(address.screen);
        } else {
            self.open_address(address);
        }
    }

    /// Returns the scenario URL of whatever is open, or the address bar's fragment if nothing is
    /// open yet.
    pub fn current_scenario_url(&self) -> String {
        self.state().scenario_url().cloned().unwrap_or_else(location::url_fragment)
    }
}
