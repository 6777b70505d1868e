//! The document that a scenario link opens (a protocol run, an overlay network or an operation
//! history), with the methods common to all three.

use super::{
    ConditionFacts, Link, LinkError, OpenError, Session, first_link, import, open_at_link_step,
    open_leniently, restore,
};
use crate::notation::{Recognized, recognize, unrecognized};
use crate::parts::{HISTORIES, OVERLAYS, Part, RUNS, protocols};
use bivalent_engine::run::{RunError, ScenarioError, SettingError};
use bivalent_history::lab::{self, HistoryEditor};
use bivalent_overlay::open::{OverlayLink, OverlaySession};
use bivalent_wire::Answer;
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::{FragmentError, LinkEncoding, LinkFragment};
use bivalent_wire::overlays::identifiers::IDENTIFIERS;
use bivalent_wire::overlays::overlay::OverlayAnswer;
use bivalent_wire::words::{Language, LocalizedError, Phrase};
use bivalent_wire::{phrase, say};

const NO_RUN: Phrase = phrase!(
    "no run is open: this command is for runs of processes",
    "当前打开的不是进程的运行，而这个命令只用于进程的运行"
);
const NO_PARAMETERS: Phrase =
    phrase!("a history of operations has no parameters", "操作历史没有参数");

pub enum Document {
    Run(Box<Session>),
    Overlay(Box<OverlaySession>),
    History(Box<HistoryEditor>),
}

impl Document {
    /// Opens a scenario link at the step that it specifies. An empty string opens the default
    /// scenario.
    ///
    /// # Errors
    /// Returns an error that says what is wrong with the link and what was expected.
    pub fn open(link: &str) -> Result<Self, OpenError> {
        let has_default = protocols::attempts::PART.is_linked();
        let first = if link.is_empty() && has_default { Some(first_link()) } else { None };
        let fragment =
            LinkFragment::read(first.as_deref().unwrap_or(link)).map_err(LinkError::from)?;
        if fragment.is_large_overlay() {
            check_linked(&OVERLAYS)?;
            return Ok(Self::overlay(OverlaySession::of(OverlayLink::of_fragment(&fragment)?)));
        }
        if fragment.name() == lab::NAME {
            check_linked(&HISTORIES)?;
            return Ok(Self::History(Box::new(HistoryEditor::of_fragment(&fragment)?)));
        }
        check_linked(&RUNS)?;
        Ok(Self::Run(open_at_link_step(Link::of_fragment(&fragment)?)?))
    }

    /// Returns the editor of a history, which may have its file open.
    pub fn history_editor(&self) -> Option<&HistoryEditor> {
        if let Self::History(editor) = self { Some(editor) } else { None }
    }

    /// Opens a link like [`Self::open`], or the readable part of one that is truncated or damaged.
    ///
    /// # Errors
    /// Returns the link's error if no part of it can be opened.
    pub fn open_leniently(link: &str) -> Result<Self, OpenError> {
        match LinkFragment::read_leniently(link) {
            Some(fragment) if fragment.is_large_overlay() => {
                check_linked(&OVERLAYS)?;
                Ok(Self::overlay(OverlaySession::open_leniently(link)?))
            }
            Some(fragment) if fragment.name() == lab::NAME => {
                // The beginning of a history can have another verdict than the whole.
                if let Err(error @ (FragmentError::CutOff | FragmentError::Damaged)) =
                    LinkFragment::read(link)
                {
                    return Err(LinkError::from(error).into());
                }
                check_linked(&HISTORIES)?;
                Ok(Self::History(Box::new(HistoryEditor::open_leniently(&fragment)?)))
            }
            _ => {
                check_linked(&RUNS)?;
                Ok(Self::Run(open_leniently(link)?))
            }
        }
    }

    /// Opens a document that was serialized by [`Document::save`].
    ///
    /// # Errors
    /// Returns an error if the text is malformed.
    pub fn restore(saved: &str) -> Result<Self, OpenError> {
        if is_link(saved) {
            return Self::open(saved);
        }
        check_linked(&RUNS)?;
        Ok(Self::Run(restore(saved)?))
    }

    /// Opens an exported run, a link, a block with a program, a history of operations, a trace or a Paxos table.
    ///
    /// # Errors
    /// Returns an error if the text is none of these or is malformed.
    pub fn import(text: &str) -> Result<Self, OpenError> {
        Self::import_in(text, 0, Language::English)
    }

    /// Like [`Self::import`], and chooses among several diagrams or executions by index. A fenced
    /// block without `lang:` is in `language`.
    ///
    /// # Errors
    /// Returns an error if the text is malformed or has no such part.
    pub fn import_in(text: &str, part: usize, language: Language) -> Result<Self, OpenError> {
        if let Some(Recognized { link, parts }) = recognize(text, part, language).transpose()? {
            let mut opened = Self::open(&link)?;
            if let Self::Run(run) = &mut opened {
                run.offer_parts(parts);
            }
            return Ok(opened);
        }
        if is_link(text) {
            return Self::open(text);
        }
        let may_be_history = !text.trim().is_empty() && !text.contains("\"bivalent-run\"");
        if may_be_history && lab::is_history(text) {
            return Ok(Self::History(Box::new(HistoryEditor::import(text)?)));
        }
        import(text).map(Self::Run).map_err(|error| unrecognized(text, error))
    }

    fn overlay(overlay: OverlaySession) -> Self {
        Self::Overlay(Box::new(overlay))
    }

    /// Applies a user action given as text, such as `crash.0`. If an operation history is open, the
    /// action is an edit.
    ///
    /// # Errors
    /// Returns the reason if the action is not possible. The document is then unchanged.
    pub fn act(&mut self, act: &str, language: Language) -> Result<(), String> {
        match self {
            Self::Run(run) => {
                let run = RUNS.require(run);
                run.act(act).map_err(|error| run.explain(&error, language))
            }
            Self::Overlay(overlay) => {
                OVERLAYS.require(overlay).act(act).map_err(|error| error.explain(language))
            }
            Self::History(editor) => {
                HISTORIES.require(editor).act(act).map_err(|error| error.explain(language))
            }
        }
    }

    /// Sets a parameter.
    ///
    /// # Errors
    /// Returns a message that names the parameter and its allowed values. The document is then
    /// unchanged.
    pub fn set(&mut self, parameter: &str, value: &str, language: Language) -> Result<(), String> {
        if parameter == Figure::PARAMETER {
            let figure = Figure::parse(value).map_err(|error| error.explain(language))?;
            match self {
                Self::Run(run) => RUNS.require(run).set_figure(figure),
                Self::Overlay(overlay) => OVERLAYS.require(overlay).set_figure(figure),
                Self::History(editor) => HISTORIES.require(editor).set_figure(figure),
            }
            return Ok(());
        }
        match self {
            Self::Run(run) => {
                RUNS.require(run).set(parameter, value).map_err(|error| match error {
                    // The form of identifiers does not show the names that its fields have in links.
                    RunError::Scenario(ScenarioError::Setting(SettingError::BreaksRule {
                        en,
                        zh,
                        ..
                    })) if parameter == IDENTIFIERS => say!(language, "{en}", "{zh}"),
                    error => error.explain(language),
                })
            }
            Self::Overlay(overlay) => OVERLAYS
                .require(overlay)
                .set(parameter, value)
                .map_err(|error| error.explain(language)),
            Self::History(_) => Err(NO_PARAMETERS.say(language).to_owned()),
        }
    }

    /// Completes the pending work of an overlay network. The other documents have none.
    pub(crate) fn run_until_idle(&mut self) {
        if let Self::Overlay(overlay) = self {
            overlay.run_until_idle();
        }
    }

    /// Undoes the user's last change to the document.
    pub fn undo(&mut self) {
        match self {
            Self::Run(run) => RUNS.require(run).undo(),
            Self::Overlay(overlay) => OVERLAYS.require(overlay).undo(),
            Self::History(editor) => HISTORIES.require(editor).undo(),
        }
    }

    /// Reapplies the last change that was undone.
    pub fn redo(&mut self) {
        match self {
            Self::Run(run) => RUNS.require(run).redo(),
            Self::Overlay(overlay) => OVERLAYS.require(overlay).redo(),
            Self::History(editor) => HISTORIES.require(editor).redo(),
        }
    }

    /// Returns the history of client operations for the consistency checkers, or `None` if there
    /// are no operations.
    pub fn history(&self) -> Option<lab::RecordedHistory> {
        let record = match self {
            Self::Run(run) => lab::to_recorded_history(RUNS.require(run).history()),
            Self::Overlay(_) => return None,
            Self::History(editor) => HISTORIES.require(editor).record(),
        };
        Some(record).filter(|record| !record.is_empty())
    }

    /// Returns the data that the page needs to display the document.
    pub fn view(&mut self, language: Language) -> Answer {
        match self {
            Self::Run(run) => Answer::View(Box::new(RUNS.require(run).view(language))),
            Self::Overlay(overlay) => Answer::Overlay(OverlayAnswer::View(Box::new(
                OVERLAYS.require(overlay).view(language),
            ))),
            Self::History(editor) => {
                Answer::History(Box::new(HISTORIES.require(editor).view(language)))
            }
        }
    }

    /// Returns the scenario link (URL fragment) that reopens the document in its current state.
    pub fn link(&self, form: LinkEncoding) -> String {
        match self {
            Self::Run(run) => RUNS.require(run).link().write_as(form),
            Self::Overlay(overlay) => OVERLAYS.require(overlay).link().write_as(form),
            Self::History(editor) => HISTORIES.require(editor).link(form),
        }
    }

    /// Serializes the document for saving. For a run this includes all its branches.
    pub fn save(&self) -> String {
        match self {
            Self::Run(run) => RUNS.require(run).serialize_branches(),
            Self::Overlay(overlay) => OVERLAYS.require(overlay).link().write(),
            Self::History(editor) => HISTORIES.require(editor).link(LinkEncoding::Readable),
        }
    }

    /// Returns the snapshot of the document against which the goals of lessons and tasks are
    /// evaluated.
    pub fn facts(&mut self, language: Language) -> ConditionFacts {
        match self {
            Self::Run(run) => ConditionFacts::of(RUNS.require(run).as_mut()),
            Self::Overlay(overlay) => {
                ConditionFacts::of_overlay(OVERLAYS.require(overlay).view(language))
            }
            Self::History(editor) => ConditionFacts::of_lanes(HISTORIES.require(editor).statuses()),
        }
    }

    /// Returns the open protocol run.
    ///
    /// # Errors
    /// Returns a message if an overlay network or an operation history is open instead.
    pub fn run(&mut self, language: Language) -> Result<&mut Session, String> {
        match self {
            Self::Run(run) => Ok(RUNS.require(run).as_mut()),
            Self::Overlay(_) | Self::History(_) => Err(NO_RUN.say(language).to_owned()),
        }
    }
}

/// Fails if this engine lacks `part`. A small engine then hands over to the full one, so the error is
/// never shown.
#[inline(always)]
fn check_linked(part: &Part) -> Result<(), OpenError> {
    part.is_linked().ok_or_else(|| LinkError::Protocol { name: String::new() }.into())
}

/// True if the text is a URL of an overlay network or an operation history, which are saved and
/// shared only as URLs. A file that quotes such a URL does not count.
fn is_link(text: &str) -> bool {
    !text.trim_start().starts_with('{')
        && !text.contains("\"bivalent-run\"")
        && LinkFragment::read(text).is_ok_and(|it| it.is_large_overlay() || it.name() == lab::NAME)
}
