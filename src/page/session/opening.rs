//! Opens runs from URLs and browser storage, falls back to the home page, and restarts a
//! failed worker.

use super::screen::has_written_story;
use super::{SessionHandle, api, lesson};
use crate::platform::{listeners, location, media};
use crate::state::address::{Address, EXERCISE, LESSON, Subject, bare_name};
use crate::state::playback::AfterAnswer;
use crate::state::worksheet::OpenWorksheet;
use crate::state::{
    CourseAction, FigureAction, LayoutAction, OpenQuestion, PageAction, PlaybackAction,
    QuestionStart, Screen, TabAction,
};
use bivalent_wire::link::fragment::{self, LinkEncoding, LinkFragment};
use bivalent_wire::phrase;
use bivalent_wire::words::{LocalizedError, Phrase};
use bivalent_wire::{Answer, Command, Question, Worksheet};

const NO_EMBEDDED_LESSON: Phrase = phrase!(
    "A lesson cannot be embedded by this element. Open it in Bivalent, and copy its iframe from Share.",
    "课程不能用这个元素嵌入。请在 Bivalent 中打开课程，从“分享”里复制它的 iframe。"
);

impl SessionHandle {
    /// Opens what the address bar names, and loads the catalog afterwards.
    pub(super) fn open_on_page_load(&self) {
        let session = self.clone();
        // The catalog must not compete with the first run for the connection.
        listeners::add_permanent_listener(super::SHOWN_EVENT, move |_: web_sys::Event| {
            let state = session.state();
            if state.catalog.is_none() {
                session.load_catalog(state.language);
            }
        });

        // Rendering may yield to the browser, so an effect could miss an address that is entered now.
        let session = self.clone();
        listeners::add_permanent_listener("popstate", move |_: web_sys::Event| {
            session.handle_navigation()
        });
        let session = self.clone();
        listeners::add_permanent_listener("storage", move |_: web_sys::Event| {
            session.check_draft()
        });
        self.begin_history();
    }

    /// Opens the scenario in an embedded page's URL or reports an error, then enables the scripting
    /// API.
    pub(super) fn open_embedded(&self) {
        let link = Some(location::url_fragment()).filter(|it| it.len() > 1).unwrap_or_default();
        if link.is_empty()
            && let Some(names) = location::query_parameter(EXERCISE)
        {
            return lesson::open_exercises(self, &names, Screen::Embed, api::register_script_api);
        }

        api::register_script_api(self);
        if link.is_empty() && location::query_parameter(LESSON).is_some() {
            return self.report(NO_EMBEDDED_LESSON);
        }
        match self.read_address().subject {
            Subject::Algorithm(name) if link.is_empty() => {
                self.open_algorithm(&name, Screen::Embed)
            }
            _ => self.open_scenario_url(&link),
        }
    }

    /// Opens what an address names, in the current history entry.
    pub(super) fn open_address(&self, Address { screen, subject, dialog, link }: Address) {
        self.pause();
        self.dispatch(LayoutAction::Close);
        if screen != Screen::Lesson {
            self.leave_lesson();
        }

        match subject {
            Subject::Lesson(part) => lesson::open_lesson(self, part),
            Subject::LessonOf(algorithm) => self.open_lesson_of(algorithm, link),
            Subject::Algorithm(name) => self.open_algorithm(&name, screen),
            Subject::Exercise(names) => self.open_named_exercise(names, screen, link),
            Subject::Link if screen == Screen::Home => self.open_home(),
            Subject::Link => self.open_link(screen, link),
        }
        if let Some(dialog) = dialog {
            self.dispatch(LayoutAction::OpenDialog(dialog));
        }
    }

    /// Opens the challenge with this name, or else the link, or else the exercises with these names.
    fn open_named_exercise(&self, names: String, screen: Screen, link: String) {
        self.with_catalog(Box::new(move |session, catalog| {
            match catalog.and_then(|catalog| catalog.challenge(&names)) {
                Some((ladder, index)) => session.open_addressed_challenge(ladder, index, link),
                None if link.is_empty() => lesson::open_exercises(session, &names, screen, |_| {}),
                None => session.open_link(screen, link),
            }
        }));
    }

    /// Opens the editor's text or the run in a link, with its saved branches if there are any.
    pub(super) fn open_link(&self, screen: Screen, link: String) {
        if self.open_editor_address(&link) {
            return;
        }
        let is_shared =
            screen == Screen::Story && (has_written_story() || self.address_asks_for_story());
        let saved = self.saved_runs.borrow().branch_tree(&link).map(str::to_owned);
        match saved {
            // A lesson saves its run under the empty link.
            Some(saved) if !is_shared && !link.is_empty() => self.restore(saved, screen, link),
            _ => self.open_on(screen, &link, false),
        }
    }

    /// Opens the home page in a new history entry.
    pub fn go_home(&self) {
        self.dispatch(LayoutAction::Close);
        self.forget_home_challenge();
        self.push_address(&Address::of_link(Screen::Home, ""));
        self.open_home();
    }

    /// Restores a run's saved branch tree, or opens the scenario URL `link` if the tree can no
    /// longer be read.
    fn restore(&self, saved: String, screen: Screen, link: String) {
        self.leave_run();
        let enter = self.enter_when_opened(screen);
        self.send_request_then(Command::Restore { saved }, move |session, answer| match answer {
            Answer::Error { .. } => session.open_on(screen, &link, false),
            _ => enter(answer),
        });
    }

    /// Opens a scenario URL in a new browser history entry. With `autoplay`, the run plays as soon
    /// as it is loaded.
    pub fn navigate_to(&self, link: &str, autoplay: bool) {
        self.navigate_on(self.state().screen.for_next_run(), link, autoplay);
    }

    /// Like [`Self::navigate_to`], on the given screen.
    pub(super) fn navigate_on(&self, screen: Screen, link: &str, autoplay: bool) {
        self.push_address(&Address::of_link(screen, link));
        self.leave_lesson();
        self.open_on(screen, link, autoplay);
    }

    /// Closes the open lesson at once, since it would otherwise still open its own runs.
    pub(super) fn leave_lesson(&self) {
        if self.state().screen == Screen::Lesson {
            self.enter(Screen::Play);
        }
    }

    /// Restarts a failed worker and restores the run at the step before the last one shown.
    pub fn restart_and_resume(&self) {
        let last = self.state().run_view().map(|view| (view.link.clone(), view.step));
        let asked = self.state().course.open_question.clone();
        if let Some(asked) = asked {
            // Branches are not saved while a question is open.
            let link = self.current_scenario_url();
            let first = asked.start.as_ref().map_or(0, |start| start.step);
            self.restart_with_question(asked, link);
            if let Some((_, step)) = last.filter(|(_, step)| *step > first) {
                self.send_request(Command::Seek { step: step - 1 });
            }
            return;
        }

        // A story or a challenge is not saved, so the latest tree may be that of another run.
        let is_saved = self.saved_document.get() == Some(self.opened_count());
        let saved = self.saved_runs.borrow().latest_branch_tree().map(str::to_owned);
        self.restart_worker();
        match (saved.filter(|_| is_saved), last) {
            (Some(saved), Some((link, step))) => {
                self.restore(saved, self.state().screen, link);
                self.send_request(Command::Seek { step: step.saturating_sub(1) });
            }
            (_, Some((link, _))) => self.open_scenario_url(&link),
            (_, None) if location::is_embedded() => {
                self.open_scenario_url(&location::url_fragment())
            }
            (_, None) => self.open_address(self.read_address()),
        }
    }

    /// Restarts a failed worker and opens the scenario at its beginning.
    pub fn restart_from_beginning(&self) {
        let asked = self.state().course.open_question.clone();
        if let Some(asked) = asked {
            let link = asked.opened.clone();
            return self.restart_with_question(asked, link);
        }
        let link = self.initial_link();
        self.restart_worker();
        self.open_scenario_url(&link.unwrap_or_default());
    }

    /// Returns the URL of the open scenario without the user's actions.
    fn initial_link(&self) -> Option<String> {
        let state = self.state();
        let view = state.run_view()?;
        if view.program.is_some() || view.trace.is_some() {
            // The text is one of the link's settings, which a built-in scenario would replace.
            let link = LinkFragment::read(&view.link).ok()?;
            let settings =
                link.fields().filter(|(key, _)| !["do", "at", "d", "notes"].contains(key));
            let settings: Vec<_> = settings.map(|(key, value)| format!("{key}={value}")).collect();
            return Some(fragment::write(LinkEncoding::Readable, link.name(), &settings));
        }
        let protocols = state.gallery.iter().flat_map(|gallery| &gallery.protocols);
        let mut scenarios =
            protocols.filter(|one| one.name == view.protocol).flat_map(|one| &one.scenarios);
        let scenario = scenarios.find(|one| Some(&one.name) == view.scenario.as_ref());
        // Without `n`, the link would open the large overlay.
        let size = view.overlay.as_ref().map(|space| format!("?n={}", space.nodes.len()));
        let plain = format!("#v1/{}{}", view.protocol, size.unwrap_or_default());
        Some(scenario.map_or(plain, |one| one.link.clone()))
    }

    /// Restarts the worker with the run of the scenario URL `link`, keeping the open question and
    /// its answer or solution.
    fn restart_with_question(&self, asked: OpenQuestion, link: String) {
        self.restart_worker();
        if asked.start.is_none() && asked.allows_editing() {
            return self.open_single_scenario(&asked.opened);
        }
        self.dispatch(CourseAction::SetQuestion(Some(Box::new(asked))));
        self.send_request(Command::OpenLeniently { link });
    }

    fn restart_worker(&self) {
        self.restarts.set(self.restarts.get() + 1);
        self.is_taking_over.set(self.state().run_view().is_some_and(|view| view.program.is_some()));
        self.leave_run();
        // The run comes back without its challenge.
        if self.state().screen == Screen::Home {
            self.enter(Screen::Play);
        }
        self.connect();
        let language = self.state().language;
        self.send_request(Command::SetLanguage { language });
    }

    /// Opens a scenario or worksheet URL on the present screen, skipping any parts that cannot be
    /// parsed.
    pub fn open_scenario_url(&self, link: &str) {
        self.open_on(self.state().screen, link, false);
    }

    /// Like [`Self::open_scenario_url`], on the given screen. With `autoplay`, the run plays as soon
    /// as it is loaded.
    pub(super) fn open_on(&self, screen: Screen, link: &str, autoplay: bool) {
        let link = &fragment::unseal(link);
        let sheet = Worksheet::of_link(link);
        let working = sheet.clone().ok().flatten().map(|sheet| OpenWorksheet::open(sheet, link));
        self.dispatch(CourseAction::SetWorksheet(working.clone()));
        match (working, sheet) {
            (Some(working), _) => self.open_single_on(screen, working.current_task_url(), false),
            (None, Err(error)) => {
                self.report_damaged_link(&error);
                self.open_fallback_run();
            }
            _ => self.open_single_on(screen, link, autoplay),
        }
    }

    /// Opens a scenario URL at step 0 and plays it to the step given by its final `at=` field. A
    /// URL without that field is only opened.
    pub fn open_and_replay(&self, link: &str) {
        let parts = link.rsplit_once("&at=").and_then(|(run, end)| Some((run, end.parse().ok()?)));
        let Some((run, end)) = parts else { return self.open_scenario_url(link) };
        self.open_scenario_url(run);
        // The worker answers in order, so the run is open when this answer arrives.
        self.send_request_then(Command::View, move |session, _| session.play_to(end));
    }

    /// Opens the URL of a single scenario or worksheet task, as opposed to a whole worksheet.
    pub fn open_single_scenario(&self, link: &str) {
        self.open_single_on(self.state().screen, link, false);
    }

    fn open_single_on(&self, screen: Screen, link: &str, autoplay: bool) {
        self.leave_run();
        match Question::of_link(link) {
            Ok(question) => {
                let asked = question.map(|question| OpenQuestion::new(link, question));
                self.dispatch(CourseAction::SetQuestion(asked.map(Box::new)));
            }
            // The worker reports a truncated link.
            Err(_) if fragment::is_cut(link) => {}
            Err(error) => self.report_damaged_link(&error),
        }

        let enter = self.enter_when_opened(screen);
        let link = link.to_owned();
        // The worker takes the empty link for the gallery's first scenario.
        let open = if link.is_empty() {
            Command::Open { link: String::new() }
        } else {
            Command::OpenLeniently { link: link.clone() }
        };
        let plays = autoplay && !media::prefers_reduced_motion();
        let then = if plays { AfterAnswer::Autoplay } else { AfterAnswer::Resume };
        self.send_and_wait(open, then, move |session, answer| {
            session.remember_cut(&link, answer);
            enter(answer);
            match answer {
                Answer::View(view) => {
                    let program = view.program.as_ref().map(|program| program.source.clone());
                    let start = QuestionStart { step: view.step, program };
                    session.dispatch(CourseAction::QuestionStarted(link, start));
                }
                Answer::Error { .. } if screen == Screen::Embed => {}
                // The name may be an alias. Wait for the engine's error, so that it can be replaced.
                Answer::Error { .. } if let Some(name) = bare_name(&link, "#v1/") => {
                    let (name, screen) = (name.to_owned(), screen.for_next_run());
                    session.on_next_frame(move |session| session.open_algorithm(&name, screen));
                }
                Answer::Error { .. } => session.open_fallback_run(),
                _ => {}
            }
        });
    }

    fn report_damaged_link(&self, error: &impl LocalizedError) {
        self.dispatch(PageAction::ShowToast(error.explain(self.state().language)));
        self.dispatch(PageAction::KeepToast);
    }

    /// Stops playback and clears the state of the current run.
    pub(super) fn leave_run(&self) {
        self.address.cut.take();
        self.dispatch(PlaybackAction::Leave);
        self.dispatch(FigureAction::Leave);
        self.dispatch(TabAction::ForgetOrigin);
        self.dispatch(CourseAction::SetQuestion(None));
        self.dispatch(PageAction::ResetSelection);
    }

    /// Closes the open question and worksheet. The run stays open, and the address bar shows its
    /// scenario URL.
    pub fn close_question(&self) {
        self.dispatch(CourseAction::SetQuestion(None));
        self.dispatch(CourseAction::SetWorksheet(None));
        self.schedule_url_update(self.current_scenario_url());
    }

    /// Opens the home page if nothing is open because a URL or lesson failed to load. The failed URL
    /// stays in the address bar. Does nothing in an embedded page.
    pub fn open_fallback_run(&self) {
        if !self.state().has_open_document() && !location::is_embedded() {
            self.open_home();
        }
    }
}
