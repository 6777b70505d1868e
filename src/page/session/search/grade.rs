//! Grades a programming task as `bivalent mark` does, before the search of its program begins.
//!
//! The grader stops at the first run that refutes a program, which is often the ordinary one. Only a
//! solution is then searched, for the details of the result.

use super::pool::{self, TICK_MS};
use super::show_finding;
use crate::platform::client::{WORKER_NOT_LOADED, WorkerConnection};
use crate::platform::timers;
use crate::session::SessionHandle;
use crate::state::{
    CourseAction, IdentityRc, PageAction, SearchRequest, SearchState, SearchStatus,
};
use bivalent_wire::words::{Phrase, join_sentences};
use bivalent_wire::{Answer, Command, TaskAttempt, phrase};
use yew::Callback;

pub const NOT_SOLVED: Phrase = phrase!("Not solved yet.", "尚未完成。");

#[derive(Clone)]
struct Grading {
    session: SessionHandle,
    request: IdentityRc<SearchRequest>,
    /// The URL of the task.
    task: String,
}

/// Grades the program of a request in a worker of its own.
pub fn start(session: &SessionHandle, request: SearchRequest, task: String) {
    let language = session.state().language;
    let commands = vec![
        Command::Open { link: request.view.link.clone() },
        Command::GradeTask { task: task.clone() },
    ];
    let grading = Grading { session: session.clone(), request: IdentityRc::new(request), task };
    grading.report(SearchStatus::Running { percent: 0 });

    let hearing = grading.clone();
    let receive = Callback::from(move |answer| hearing.receive(answer));
    match WorkerConnection::for_commands(language, commands, receive) {
        Some(worker) => grading.keep_while_wanted(worker),
        None => grading.report(SearchStatus::Failed(WORKER_NOT_LOADED.say(language).to_owned())),
    }
}

impl Grading {
    fn is_wanted(&self) -> bool {
        let is_this = |search: &SearchState| search.request == self.request && search.is_running();
        self.session.state().search.as_ref().is_some_and(is_this)
    }

    fn keep_while_wanted(self, worker: WorkerConnection) {
        timers::set_timeout(TICK_MS as i32, move || {
            if self.is_wanted() {
                self.keep_while_wanted(worker);
            } else {
                // This ends the worker.
                drop(worker);
            }
        });
    }

    fn state(&self, status: SearchStatus) -> SearchState {
        SearchState { request: self.request.clone(), series: None, status }
    }

    fn report(&self, status: SearchStatus) {
        self.session.dispatch(PageAction::Search(Some(self.state(status))));
    }

    fn receive(&self, answer: Result<Answer, String>) {
        match answer {
            _ if !self.is_wanted() => {}
            Ok(Answer::TaskGraded(attempt)) if attempt.solved => self.accept(),
            Ok(Answer::TaskGraded(attempt)) => self.refuse(attempt),
            Ok(_) => {}
            Err(error) => self.report(SearchStatus::Failed(error)),
        }
    }

    fn accept(&self) {
        let (task, run_link) = (self.task.clone(), self.request.view.link.clone());
        self.session.dispatch(CourseAction::Solve { task, run_link });
        pool::start(&self.session, (*self.request).clone(), None);
    }

    /// Gives the reason, and then plays the run that fails, if there is one.
    fn refuse(&self, TaskAttempt { refused, failure, is_refuted_by_search, .. }: TaskAttempt) {
        let refuted = is_refuted_by_search.then(|| self.request.view.link.clone());
        self.session.dispatch(CourseAction::Refuse { refuted });
        let status = SearchStatus::Refused(refused.unwrap_or_default());
        self.report(status.clone());

        let Some(mut shown) = failure else { return };
        let (finding, language) = (&mut shown.finding, self.session.state().language);
        finding.cause = join_sentences(&[&finding.headline, &finding.cause], language);
        finding.headline = NOT_SOLVED.say(language).to_owned();
        show_finding(&self.session, self.state(status), *shown, false);
    }
}
