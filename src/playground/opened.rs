//! The document that a link opens (a run, an overlay or a history), with the operations common to
//! all three.

use super::{
    Facts, Link, LinkError, OpenError, Session, arrive, first_link, import, mend, restore,
};
use bivalent_history::lab::{self, Lab};
use bivalent_overlay::open::{Kind, OverlayLink, OverlaySession};
use bivalent_wire::Answer;
use bivalent_wire::fragment::{Form, Fragment};
use bivalent_wire::overlay::OverlayAnswer;
use bivalent_wire::phrase;
use bivalent_wire::words::{Explain, Language, Phrase};

const NO_RUN: Phrase = phrase!(
    "no run is open: this command is for runs of processes",
    "当前打开的不是进程的运行，而这个命令只用于进程的运行"
);
const NO_PARAMETERS: Phrase =
    phrase!("a history of operations has no parameters", "操作历史没有参数");

pub enum Opened {
    Run(Box<Session>),
    Overlay(Box<OverlaySession>),
    Lab(Box<Lab>),
}

impl Opened {
    /// Opens a link at its own step. An empty link opens the default scenario.
    ///
    /// # Errors
    /// Returns an error that says what is wrong with the link and what was expected.
    pub fn open(link: &str) -> Result<Self, OpenError> {
        let first = link.is_empty().then(first_link);
        let fragment = Fragment::read(first.as_deref().unwrap_or(link)).map_err(LinkError::from)?;
        if is_overlay(&fragment) {
            return Ok(Self::overlay(OverlaySession::of(OverlayLink::of_fragment(&fragment)?)));
        }
        if fragment.name() == lab::NAME {
            return Ok(Self::Lab(Box::new(Lab::of_fragment(&fragment)?)));
        }
        Ok(Self::Run(arrive(Link::of_fragment(&fragment)?)?))
    }

    /// Salvages a truncated or altered link: opens the part that can be read.
    ///
    /// # Errors
    /// Returns the link's error if no part of it can be opened.
    pub fn mend(link: &str) -> Result<Self, OpenError> {
        match Fragment::mend(link) {
            Some(fragment) if is_overlay(&fragment) => {
                Ok(Self::overlay(OverlaySession::mend(link)?))
            }
            Some(fragment) if fragment.name() == lab::NAME => {
                Ok(Self::Lab(Box::new(Lab::mend(&fragment)?)))
            }
            _ => Ok(Self::Run(mend(link)?)),
        }
    }

    /// Opens the text that [`Opened::keep`] returned.
    ///
    /// # Errors
    /// Returns an error if the text is malformed.
    pub fn restore(kept: &str) -> Result<Self, OpenError> {
        if is_link(kept) { Self::open(kept) } else { Ok(Self::Run(restore(kept)?)) }
    }

    /// Opens an exported run, a link, or a recorded history of operations.
    ///
    /// # Errors
    /// Returns an error if the text is none of these or is malformed.
    pub fn import(text: &str) -> Result<Self, OpenError> {
        match is_link(text) {
            true => Self::open(text),
            false if !text.contains("\"bivalent-run\"") && lab::is_history(text) => {
                Ok(Self::Lab(Box::new(Lab::import(text)?)))
            }
            false => Ok(Self::Run(import(text)?)),
        }
    }

    fn overlay(overlay: OverlaySession) -> Self {
        Self::Overlay(Box::new(overlay))
    }

    /// Applies an intervention, or an edit if a history is open.
    ///
    /// # Errors
    /// Returns the reason if it is not possible. The document is then unchanged.
    pub fn act(&mut self, act: &str, language: Language) -> Result<(), String> {
        match self {
            Self::Run(run) => run.act(act).map_err(|error| error.explain(language)),
            Self::Overlay(overlay) => overlay.act(act).map_err(|error| error.explain(language)),
            Self::Lab(lab) => lab.act(act).map_err(|error| error.explain(language)),
        }
    }

    /// Sets a parameter.
    ///
    /// # Errors
    /// Returns a message that names the parameter and its allowed values. The document is then
    /// unchanged.
    pub fn set(&mut self, parameter: &str, value: &str, language: Language) -> Result<(), String> {
        match self {
            Self::Run(run) => run.set(parameter, value).map_err(|error| error.explain(language)),
            Self::Overlay(overlay) => {
                overlay.set(parameter, value).map_err(|error| error.explain(language))
            }
            Self::Lab(_) => Err(NO_PARAMETERS.say(language).to_owned()),
        }
    }

    /// Reverts the last undo group.
    pub fn undo(&mut self) {
        match self {
            Self::Run(run) => run.undo(),
            Self::Overlay(overlay) => overlay.undo(),
            Self::Lab(lab) => lab.undo(),
        }
    }

    /// Reapplies the last reverted undo group.
    pub fn redo(&mut self) {
        match self {
            Self::Run(run) => run.redo(),
            Self::Overlay(overlay) => overlay.redo(),
            Self::Lab(lab) => lab.redo(),
        }
    }

    /// Returns the clients' history of operations for the checkers, or `None` if there are no
    /// operations.
    pub fn history(&self) -> Option<lab::Record> {
        let record = match self {
            Self::Run(run) => lab::record(run.history()),
            Self::Overlay(_) => return None,
            Self::Lab(lab) => lab.record(),
        };
        Some(record).filter(|record| !record.is_empty())
    }

    /// Returns the current view of the document.
    pub fn look(&mut self, language: Language) -> Answer {
        match self {
            Self::Run(run) => Answer::View(Box::new(run.view(language))),
            Self::Overlay(overlay) => {
                Answer::Overlay(OverlayAnswer::View(Box::new(overlay.view(language))))
            }
            Self::Lab(lab) => Answer::Lab(Box::new(lab.view(language))),
        }
    }

    /// Returns the link that opens exactly this document.
    pub fn link(&self, form: Form) -> String {
        match self {
            Self::Run(run) => run.link().write_as(form),
            Self::Overlay(overlay) => overlay.link().write_as(form),
            Self::Lab(lab) => lab.link(form),
        }
    }

    /// Serializes the document for saving. For a run this includes all its branches.
    pub fn keep(&self) -> String {
        match self {
            Self::Run(run) => run.keep(),
            Self::Overlay(overlay) => overlay.link().write(),
            Self::Lab(lab) => lab.link(Form::Readable),
        }
    }

    /// Returns the facts against which conditions are evaluated.
    pub fn facts(&mut self, language: Language) -> Facts {
        match self {
            Self::Run(run) => Facts::of(run.as_mut()),
            Self::Overlay(overlay) => Facts::of_overlay(overlay.view(language)),
            Self::Lab(lab) => Facts::of_lanes(lab.statuses()),
        }
    }

    /// Returns the open run, for commands that apply only to runs.
    ///
    /// # Errors
    /// Returns a message if an overlay or a history is open.
    pub fn run(&mut self, language: Language) -> Result<&mut Session, String> {
        match self {
            Self::Run(run) => Ok(run.as_mut()),
            Self::Overlay(_) | Self::Lab(_) => Err(NO_RUN.say(language).to_owned()),
        }
    }
}

/// True if the text is a link to an overlay or a history, which are saved and shared only as links.
/// A file that quotes such a link does not count.
fn is_link(text: &str) -> bool {
    !text.trim_start().starts_with('{')
        && !text.contains("\"bivalent-run\"")
        && Fragment::read(text).is_ok_and(|it| is_overlay(&it) || it.name() == lab::NAME)
}

fn is_overlay(fragment: &Fragment) -> bool {
    Kind::named(fragment.name()).is_some()
}
