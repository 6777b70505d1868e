//! The worker: owns the open run, overlay network or operation history and serves the page's
//! requests in order.
//!
//! Its responses depend only on the requests, so it is tested natively. The transport (the
//! browser's `postMessage`) lives elsewhere.

use crate::bits::offer_bits;
use crate::course::challenge::{Challenge, HistoryChallenge, NOT_ALLOWED};
use crate::export::{FigureSource, Rasterizer, export_document, link_svg, session_svg};
use crate::notation::block::TextChecker;
use crate::parts::{HISTORIES, OVERLAYS, RUNS};
use crate::{Condition, Document, Link, OpenError, Session, course::task, gallery, what_if};
use bivalent_engine::run::RunError;
use bivalent_history::lab;
use bivalent_protocols::python::compile_errors;
use bivalent_session::{message_matrix, run_side_by_side, seek_rule};
use bivalent_wire::DiagnosticView;
use bivalent_wire::link::fragment::LinkEncoding;
use bivalent_wire::link::what_if::WhatIfCommand;
use bivalent_wire::overlays::overlay::OverlayCommand;
use bivalent_wire::say;
use bivalent_wire::view::trace::TEXT_FIELD;
use bivalent_wire::words::{Language, LocalizedError};
use bivalent_wire::{
    Answer, Command, ExportFormat, FigureOptions, LogUpdate, Move, MoveRules, Request, Response,
};
use std::rc::Rc;

/// The maximum number of steps, before and after the current step, whose events a response
/// includes.
const EVENT_WINDOW: u32 = 512;

/// The error for a command that needs the full engine.
pub(crate) const NOT_LINKED: &str = "this command needs the full engine";

#[derive(Default)]
pub struct Worker {
    opened: Option<Document>,
    /// The challenge that the open history was opened for. A run keeps its own.
    history_challenge: Option<HistoryChallenge>,
    pub(crate) language: Language,
    raster: Option<Rc<Rasterizer>>,
    /// The check of the editor's text, while it has stages left.
    checker: Option<Box<TextChecker>>,
    on_progress: Option<Box<dyn Fn(u32)>>,
}

impl Worker {
    /// Provides the rasterizer for PNG exports.
    pub fn set_rasterizer(&mut self, raster: Rc<Rasterizer>) {
        self.raster = Some(raster);
    }

    /// Sets the function that hears of each round of the search in `checkFurther`. It receives the
    /// share of its limit that the search has used, in percent.
    pub fn on_check_progress(&mut self, on_progress: impl Fn(u32) + 'static) {
        self.on_progress = Some(Box::new(on_progress));
    }

    /// Executes one request and passes the response to `send`.
    pub fn handle(&mut self, request: Request, send: &mut dyn FnMut(Response)) {
        send(self.respond(request, Self::execute));
    }

    pub(crate) fn respond(
        &mut self,
        request: Request,
        execute: fn(&mut Self, Command) -> Result<Answer, String>,
    ) -> Response {
        let Request { id, command, events_from } = request;
        let before = events_from.and_then(|_| self.log_identity());
        let answer = match self.breaks_challenge(&command) {
            true => Err(NOT_ALLOWED.say(self.language).to_owned()),
            false => execute(self, command),
        };
        let mut answer = answer.unwrap_or_else(|message| Answer::Error { message });

        // A session's views are also recorded, and so have no buttons unless a challenge adds them.
        if let Answer::View(view) | Answer::Ran { view, .. } = &mut answer
            && view.challenge.is_none()
        {
            offer_bits(view, self.language);
        }

        let shows_run = matches!(answer, Answer::View(_) | Answer::Ran { .. });
        let log_update = events_from
            .filter(|_| shows_run)
            .and_then(|events_from| self.log_update(before, events_from));
        Response { id, answer, log_update }
    }

    /// True if a command is an edit that the open challenge does not offer. It would end the attempt,
    /// and a lesson would have nothing left to show.
    fn breaks_challenge(&mut self, command: &Command) -> bool {
        // The challenge judges its own moves, and gives a more exact reason.
        let is_move = matches!(command, Command::Perform { rules: MoveRules::FreePlay, .. });
        if is_move || !command.edits() || !self.is_attempt() {
            return false;
        }

        match command {
            Command::Redeliver { .. }
            | Command::Send { .. }
            | Command::Program { .. }
            | Command::Branch { .. }
            | Command::WhatIf(_) => true,
            // The others may be a move, a replay with the repair, or a mere setting of the figure.
            _ => self.copy_of_attempt().is_some_and(|mut copy| {
                copy.execute_basic(command.clone()).is_ok() && !copy.is_attempt()
            }),
        }
    }

    /// True if a challenge is open, and the run or the history is an attempt at it.
    fn is_attempt(&self) -> bool {
        match (&self.opened, &self.history_challenge) {
            (Some(Document::Run(run)), _) => run.is_attempt(),
            (Some(Document::History(editor)), Some(challenge)) => {
                HISTORIES.require(challenge).applies_to(editor)
            }
            _ => false,
        }
    }

    /// Returns a worker with the same attempt at the same step, but without its other branches.
    fn copy_of_attempt(&mut self) -> Option<Self> {
        let link = self.link().ok()?;
        let opened = match self.run().ok().and_then(|run| run.challenge().cloned()) {
            Some(challenge) => Document::Run(RUNS.require(challenge).open(Some(&link)).ok()?),
            None => Document::open(&link).ok()?,
        };

        let history_challenge = self.history_challenge.clone();
        Some(Self { opened: Some(opened), history_challenge, ..Self::default() })
    }

    /// Returns the language and the scenario link of the open run, which together determine its
    /// event log.
    fn log_identity(&mut self) -> Option<(Language, Link)> {
        let run = self.run().ok()?.link();
        Some((self.language, run))
    }

    /// Returns the changes to the event log since `before`, for a client that is missing the events
    /// from step `missing_from` on.
    fn log_update(
        &mut self,
        before: Option<(Language, Link)>,
        missing_from: u32,
    ) -> Option<LogUpdate> {
        let (language, now) = self.log_identity()?;
        let changed = match before {
            Some((old_language, before))
                if old_language == language
                    && before.scenario.figure.names == now.scenario.figure.names =>
            {
                before.scenario.parts_from(&now.scenario)
            }
            _ => Some(0),
        };
        let run = self.run().ok()?;
        let at = run.current_step();
        let from = changed.map_or(missing_from, |changed| changed.min(missing_from));
        let from = from.max(at.saturating_sub(EVENT_WINDOW));
        Some(LogUpdate { changed, events: run.events(from, at + EVENT_WINDOW, language) })
    }

    /// Executes any command.
    pub(crate) fn execute(&mut self, command: Command) -> Result<Answer, String> {
        let language = self.language;
        match command {
            Command::List => Ok(Answer::Gallery(gallery(language))),
            Command::Import { text } => {
                bivalent_history::check_encoding(&text).map_err(|error| error.explain(language))?;
                self.replace_opened(Document::import_in(&text, 0, language))
            }
            Command::Program { source } if self.run().is_ok_and(|run| run.trace().is_some()) => {
                self.edit_trace(&source)
            }
            Command::Program { source } => {
                let diagnostics = compile_errors(&source, language);
                if !diagnostics.is_empty() {
                    return Ok(Answer::Diagnostics(diagnostics));
                }
                self.try_update(|run| run.set_source_code(&source))
            }

            Command::GradeTask { task } => {
                task::attempt(&task, self.opened()?, language).map(Answer::TaskGraded)
            }
            Command::Checklist { task } => {
                task::checklist(&task, self.opened()?, language).map(Answer::Checklist)
            }
            Command::SuggestTasks { from } => task::propose_tasks(self.opened()?, from, language)
                .map(|posed| Answer::TaskSuggestions(Box::new(posed))),
            Command::Outcome { until } => {
                task::outcome(self.opened()?, until, language).map(Answer::Outcome)
            }

            Command::Graph { more } => {
                self.query(|run| Answer::Graph(Box::new(run.graph(more, language))))
            }
            Command::PlanSearch => {
                self.query(|run| Answer::Planned(Box::new(run.driver().plan(language))))
            }
            Command::Refine { finding } => {
                self.query(|run| Answer::Refined(Box::new(run.driver().refine(*finding, language))))
            }
            Command::FindCause { step } => {
                let mut run =
                    crate::open(&self.link()?).map_err(|error| error.explain(language))?;
                run.seek(step);
                Ok(Answer::Cause(run.driver().find_causes(1, language).pop().map(Box::new)))
            }
            Command::Search { target, round } => {
                let searched = self.run()?.search(target, round, language);
                let searched = searched.map(|searched| Answer::Searched(Box::new(searched)));
                searched.map_err(|why| why.say(language).to_owned())
            }

            Command::Draw { link: Some(link), step, figure } => {
                let drawing = link_svg(&link, step, figure, language);
                drawing.map(Answer::Drawing).map_err(|error| error.explain(language))
            }
            Command::Draw { link: None, figure, .. } => {
                self.query(|run| Answer::Drawing(session_svg(run, figure, language)))
            }
            Command::Export { format, figure } => self.export(format, figure),
            Command::Figure { shade, language: wanted, step } => {
                let link = self.link()?;
                let file = self.opened()?.history_editor();
                let film = crate::export::Film::record(FigureSource { link: &link, file }, wanted);
                let film = film.map_err(|error| error.explain(language))?;
                let mut files = film.files(shade, step);
                let mut warnings = crate::export::figure_warnings(&link, None, language);
                warnings.extend(film.omission_warnings(language));
                files.warnings.extend(warnings.into_iter().map(|warning| warning.text));
                files.comparisons = crate::gallery::comparisons::offered_comparisons(&link, wanted);
                Ok(Answer::Figure(Box::new(files)))
            }
            Command::Slides { figure } => {
                let link = self.link()?;
                let source = FigureSource { link: &link, file: self.opened()?.history_editor() };
                let slides = crate::export::export_slides(source, figure, language, None);
                slides.map(Answer::Slides).map_err(|error| error.explain(language))
            }
            Command::At { step, query } => self.query_at(step, *query),
            // The small engines have no search, and list what-ifs without it.
            Command::WhatIf(WhatIfCommand::List { end }) => {
                what_if::list_updated(&self.link()?, end, language).map(Answer::Alternatives)
            }
            Command::WhatIf(WhatIfCommand::Record { original }) => {
                what_if::record(&original, &self.link()?, language).map(Answer::WhatIf)
            }

            Command::CheckText { text } => {
                let (check, checker) = TextChecker::start(&text, language);
                self.checker = checker.map(Box::new);
                Ok(Answer::Checked(Box::new(check)))
            }
            Command::CheckFurther => self.check_further(),

            command => self.execute_basic(command),
        }
    }

    /// Executes a command that the small engines support. They never refer to [`Self::execute`],
    /// so the linker drops the code of the other commands before it optimizes anything.
    pub(crate) fn execute_basic(&mut self, command: Command) -> Result<Answer, String> {
        let language = self.language;
        match command {
            Command::SetLanguage { language } => {
                self.language = language;
                if self.opened.is_some() { self.view() } else { Ok(Answer::Nothing) }
            }

            Command::Open { link } => self.replace_opened(Document::open(&link)),
            Command::OpenLeniently { link } => self.replace_opened(Document::open_leniently(&link)),
            Command::Restore { saved } => self.replace_opened(Document::restore(&saved)),
            Command::Challenge { ladder, index, link } => {
                self.open_challenge(&ladder, index, link.as_deref())
            }
            Command::Solve => self.solve(),

            Command::View => self.view(),
            Command::Undo => {
                self.opened()?.undo();
                self.view()
            }
            Command::Redo => {
                self.opened()?.redo();
                self.view()
            }
            Command::Act { act } => {
                self.opened()?.act(&act, language)?;
                self.view()
            }
            Command::Intervene { act } => self.try_update(|run| run.intervene(&act)),
            Command::Perform { action, rules } => self.perform(&action, rules),
            Command::Set { parameter, value } => {
                self.opened()?.set(&parameter, &value, language)?;
                self.view()
            }
            Command::Save => Ok(Answer::Saved(self.opened()?.save())),
            Command::Link { packed } => {
                let form = if packed { LinkEncoding::Packed } else { LinkEncoding::Readable };
                Ok(Answer::Link(self.opened()?.link(form)))
            }
            Command::Judge { conditions } => self.judge(&conditions),

            Command::Step { steps } => self.update(|run| _ = run.step(steps)),
            Command::Back { steps } => {
                self.update(|run| run.seek(run.current_step().saturating_sub(steps)))
            }
            Command::Seek { step } => self.update(|run| run.seek(step)),
            Command::Follow { sequence } => self.update(|run| run.follow(sequence)),
            Command::Note { text } => self.try_update(|run| run.set_note(&text)),
            Command::Redeliver { message, step } => {
                self.try_update(|run| run.reschedule_delivery(&message, step))
            }
            Command::Send { from, to, sent, arrival } => {
                self.try_update(|run| run.send_message((from, to), sent, arrival))
            }
            Command::Fork { link } => self.fork(&link),
            Command::Branch { branch } => self.try_update(|run| run.switch_to_branch(branch)),

            Command::Until { until, steps } => self.query(|run| {
                let met = run.run_until(&until, steps, language);
                Answer::Ran { view: Box::new(run.view(language)), met }
            }),
            Command::SeekRule { key } => self.query(|run| {
                let met = seek_rule(run, &key);
                Answer::Ran { view: Box::new(run.view(language)), met }
            }),
            Command::Switch { settings, is_on } => {
                self.try_update(|run| run.switch(&settings, is_on))
            }
            Command::CheckActions { acts } => self.query(|run| {
                let why_not =
                    |act: &String| Some(run.explain(&run.check_action(act).err()?, language));
                Answer::Refusals(acts.iter().map(why_not).collect())
            }),
            Command::Events { from, to } => {
                self.query(|run| Answer::Events(run.events(from, to, language)))
            }
            Command::Assume { assumed } => self.update(|run| run.assume(assumed)),
            Command::Matrix => self.query(|run| Answer::Matrix(message_matrix(run, language))),
            Command::SideBySide => {
                self.query(|run| Answer::SideBySide(run_side_by_side(run, language)))
            }

            Command::Story { link, end } => {
                let link = Link::read(&link).map_err(|error| error.explain(language))?;
                let story =
                    bivalent_session::story(link.scenario, end, language).map_err(OpenError::from);
                Ok(Answer::Story(Box::new(story.map_err(|error| error.explain(language))?)))
            }
            Command::WhatIf(WhatIfCommand::List { end }) => {
                what_if::list_unverified(&self.link()?, end, language).map(Answer::Alternatives)
            }
            Command::WhatIf(WhatIfCommand::Invite { end }) => {
                Ok(Answer::Invitation(Box::new(what_if::invite(&self.link()?, end, language)?)))
            }
            Command::WhatIf(WhatIfCommand::Rewind { step }) => self.update(|run| run.rewind(step)),

            Command::Overlay(command) => self.query_overlay(command),

            Command::List
            | Command::Import { .. }
            | Command::Program { .. }
            | Command::GradeTask { .. }
            | Command::Checklist { .. }
            | Command::SuggestTasks { .. }
            | Command::Outcome { .. }
            | Command::Graph { .. }
            | Command::Search { .. }
            | Command::PlanSearch
            | Command::FindCause { .. }
            | Command::Refine { .. }
            | Command::Draw { .. }
            | Command::Export { .. }
            | Command::Figure { .. }
            | Command::Slides { .. }
            | Command::WhatIf(WhatIfCommand::Record { .. })
            | Command::CheckText { .. }
            | Command::CheckFurther
            | Command::At { .. } => Err(NOT_LINKED.to_owned()),
        }
    }

    fn check_further(&mut self) -> Result<Answer, String> {
        let Some(mut checker) = self.checker.take() else {
            return Err(say!(
                self.language,
                "no check has a stage left: start one with `checkText`",
                "没有尚未完成的检查：请先用 `checkText` 开始检查"
            ));
        };
        let check = checker.advance(&|percent| {
            if let Some(on_progress) = &self.on_progress {
                on_progress(percent);
            }
        });
        self.checker = check.has_more.then_some(checker);
        Ok(Answer::Checked(Box::new(check)))
    }

    fn open_challenge(
        &mut self,
        ladder: &str,
        index: u32,
        link: Option<&str>,
    ) -> Result<Answer, String> {
        if ladder == lab::NAME
            && HISTORIES.is_linked()
            && let Some(challenge) = HistoryChallenge::find(index)
        {
            self.replace_opened(Document::open_leniently(link.unwrap_or(challenge.start_link())))?;
            self.history_challenge = Some(challenge);
            return self.view();
        }

        let Some(challenge) = Challenge::find(ladder, index) else {
            return Err(say!(self.language, "there is no such challenge", "没有这个挑战"));
        };
        self.replace_opened(RUNS.require(challenge).open(link).map(Document::Run))
    }

    fn perform(&mut self, action: &Move, rules: MoveRules) -> Result<Answer, String> {
        let language = self.language;
        if let Some(challenge) = &self.history_challenge
            && let Some(Document::History(editor)) = &mut self.opened
        {
            HISTORIES.require(challenge).make(editor, action, language)?;
        } else {
            self.run()?.perform(action, rules, language)?;
        }
        self.view()
    }

    fn solve(&mut self) -> Result<Answer, String> {
        let language = self.language;
        if let Some(challenge) = &self.history_challenge {
            let solved = HISTORIES.require(challenge).solved(language)?;
            self.opened = Some(Document::History(Box::new(solved)));
            return self.view();
        }

        let Some(challenge) = self.run()?.challenge().cloned() else {
            return Err(say!(language, "no challenge is open", "尚未打开任何挑战"));
        };
        self.replace_opened(Ok(Document::Run(challenge.solved(language)?)))
    }

    fn fork(&mut self, link: &str) -> Result<Answer, String> {
        let language = self.language;
        let Link { scenario, .. } = Link::read(link).map_err(|error| error.explain(language))?;
        if scenario.protocol != self.run()?.link().scenario.protocol {
            return Err(say!(
                language,
                "`fork` needs a link to the open protocol: use `open` for another one",
                "`fork` 的链接必须属于当前协议：其他协议请用 `open`"
            ));
        }
        self.try_update(|run| run.fork(scenario))
    }

    fn edit_trace(&mut self, text: &str) -> Result<Answer, String> {
        match crate::notation::edited_trace(text) {
            Ok((packed, parts)) => self.try_update(|run| {
                parts.into_iter().for_each(|parts| run.offer_parts(parts));
                run.set(TEXT_FIELD, &packed)?;
                // A log that was pasted into the editor opens at its beginning.
                if run.trace().is_some_and(|trace| trace.log.is_some() && trace.source != text) {
                    run.seek(0);
                }
                Ok(())
            }),
            Err(error) => {
                let (line, text) = (error.line.unwrap_or(1), error.reason(self.language));
                Ok(Answer::Diagnostics(vec![DiagnosticView { line, column: 1, text }]))
            }
        }
    }

    /// Applies an infallible change to the open run and returns the new view.
    fn update(&mut self, go: impl FnOnce(&mut Session)) -> Result<Answer, String> {
        go(self.run()?);
        self.view()
    }

    /// Applies a fallible change to the open run and returns the new view or the error message.
    fn try_update(
        &mut self,
        change: impl FnOnce(&mut Session) -> Result<(), RunError>,
    ) -> Result<Answer, String> {
        let language = self.language;
        let run = self.run()?;
        change(run).map_err(|error| run.explain(&error, language))?;
        self.view()
    }

    /// Runs a query on the open run.
    fn query(&mut self, ask: impl FnOnce(&mut Session) -> Answer) -> Result<Answer, String> {
        Ok(ask(self.run()?))
    }

    /// Runs a query on a copy of the open run at `step`.
    fn query_at(&mut self, step: u32, query: Command) -> Result<Answer, String> {
        let language = self.language;
        if !matches!(query, Command::Link { .. } | Command::Export { .. } | Command::Figure { .. })
        {
            return Err(say!(
                language,
                "the query of `at` must be `link`, `export` or `figure`",
                "`at` 的查询必须是 `link`、`export` 或 `figure`"
            ));
        }
        let link = self.link()?;
        let opened = Document::open(&link).map_err(|error| error.explain(language))?;
        let mut copy =
            Self { opened: Some(opened), language, raster: self.raster.clone(), ..Self::default() };
        copy.run()?.seek(step);
        copy.execute(query)
    }

    fn query_overlay(&mut self, command: OverlayCommand) -> Result<Answer, String> {
        let language = self.language;
        match &mut self.opened {
            Some(Document::Overlay(overlay)) => {
                OVERLAYS.require(overlay).answer(command, language).map(Answer::Overlay)
            }
            _ => Err(say!(
                language,
                "no overlay is open: open a link such as #v1/pastry first",
                "尚未打开任何覆盖网络：请先打开一个链接，例如 #v1/pastry"
            )),
        }
    }

    fn export(&mut self, format: ExportFormat, figure: FigureOptions) -> Result<Answer, String> {
        let language = self.language;
        let raster = self.raster.clone();
        let file = export_document(self.opened()?, format, figure, language, raster.as_deref());
        file.map(Answer::File).map_err(|error| error.explain(language))
    }

    fn judge(&mut self, conditions: &[String]) -> Result<Answer, String> {
        let language = self.language;
        let read: Result<Vec<Condition>, _> = conditions.iter().map(|text| text.parse()).collect();
        let read = read.map_err(|error| error.explain(language))?;
        let facts = self.opened()?.facts(language);
        Ok(Answer::Judged(read.iter().map(|condition| condition.judge(&facts)).collect()))
    }

    /// Replaces whatever is open with `opened` and returns its view.
    fn replace_opened(&mut self, opened: Result<Document, OpenError>) -> Result<Answer, String> {
        self.opened = Some(opened.map_err(|error| error.explain(self.language))?);
        self.history_challenge = None;
        self.view()
    }

    fn link(&mut self) -> Result<String, String> {
        Ok(self.opened()?.link(LinkEncoding::Readable))
    }

    fn view(&mut self) -> Result<Answer, String> {
        let language = self.language;
        let mut answer = self.opened()?.view(language);
        if let Answer::History(history) = &mut answer {
            let challenge = HISTORIES.require(self.history_challenge.as_ref());
            history.challenge = challenge.and_then(|it| it.view(history, language));
            history.ladder = HistoryChallenge::ladder(language);
        }
        Ok(answer)
    }

    fn opened(&mut self) -> Result<&mut Document, String> {
        let language = self.language;
        self.opened.as_mut().ok_or_else(|| {
            say!(
                language,
                "nothing is open: open a link first",
                "尚未打开任何运行：请先打开一个链接"
            )
        })
    }

    pub(crate) fn run(&mut self) -> Result<&mut Session, String> {
        let language = self.language;
        self.opened()?.run(language)
    }
}
