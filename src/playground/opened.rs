//! Whatever a link can open, with what can be done to a run and to an overlay alike.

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
    /// Opens a link at the step that it looks at; an empty one is that of the first scenario.
    ///
    /// # Errors
    /// What is wrong with the link, and what is expected.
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

    /// Opens what can be read of a link that was cut off or changed.
    ///
    /// # Errors
    /// What is wrong, if nothing can be shown.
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

    /// Opens what [`Opened::keep`] gave.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn restore(kept: &str) -> Result<Self, OpenError> {
        if is_link(kept) { Self::open(kept) } else { Ok(Self::Run(restore(kept)?)) }
    }

    /// Opens an exported run, a link, or a recorded history of operations.
    ///
    /// # Errors
    /// What is wrong with it.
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

    /// Intervenes.
    ///
    /// # Errors
    /// Why that is not possible; nothing is changed then.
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
    /// Names the parameter and what it allows; nothing is changed then.
    pub fn set(&mut self, parameter: &str, value: &str, language: Language) -> Result<(), String> {
        match self {
            Self::Run(run) => run.set(parameter, value).map_err(|error| error.explain(language)),
            Self::Overlay(overlay) => {
                overlay.set(parameter, value).map_err(|error| error.explain(language))
            }
            Self::Lab(_) => Err(NO_PARAMETERS.say(language).to_owned()),
        }
    }

    /// Takes the last gesture back.
    pub fn undo(&mut self) {
        match self {
            Self::Run(run) => run.undo(),
            Self::Overlay(overlay) => overlay.undo(),
            Self::Lab(lab) => lab.undo(),
        }
    }

    /// Makes the gesture that was taken back again.
    pub fn redo(&mut self) {
        match self {
            Self::Run(run) => run.redo(),
            Self::Overlay(overlay) => overlay.redo(),
            Self::Lab(lab) => lab.redo(),
        }
    }

    /// What clients read and wrote, as the checkers take it; nothing where there are no such clients.
    pub fn history(&self) -> Option<lab::Record> {
        let record = match self {
            Self::Run(run) => lab::record(run.history()),
            Self::Overlay(_) => return None,
            Self::Lab(lab) => lab.record(),
        };
        Some(record).filter(|record| !record.is_empty())
    }

    /// What is open, as it is now.
    pub fn look(&mut self, language: Language) -> Answer {
        match self {
            Self::Run(run) => Answer::View(Box::new(run.view(language))),
            Self::Overlay(overlay) => {
                Answer::Overlay(OverlayAnswer::View(Box::new(overlay.view(language))))
            }
            Self::Lab(lab) => Answer::Lab(Box::new(lab.view(language))),
        }
    }

    /// The link of exactly this.
    pub fn link(&self, form: Form) -> String {
        match self {
            Self::Run(run) => run.link().write_as(form),
            Self::Overlay(overlay) => overlay.link().write_as(form),
            Self::Lab(lab) => lab.link(form),
        }
    }

    /// All of it as text, to be kept.
    pub fn keep(&self) -> String {
        match self {
            Self::Run(run) => run.keep(),
            Self::Overlay(overlay) => overlay.link().write(),
            Self::Lab(lab) => lab.link(Form::Readable),
        }
    }

    /// What conditions are judged by.
    pub fn facts(&mut self, language: Language) -> Facts {
        match self {
            Self::Run(run) => Facts::of(run.as_mut()),
            Self::Overlay(overlay) => Facts::of_overlay(overlay.view(language)),
            Self::Lab(lab) => Facts::of_lanes(lab.statuses()),
        }
    }

    /// The open run, for what only runs have.
    ///
    /// # Errors
    /// Says that something else is open.
    pub fn run(&mut self, language: Language) -> Result<&mut Session, String> {
        match self {
            Self::Run(run) => Ok(run.as_mut()),
            Self::Overlay(_) | Self::Lab(_) => Err(NO_RUN.say(language).to_owned()),
        }
    }
}

/// Whether a text is a link of something that is kept and given away as a link alone. Files quote such links.
fn is_link(text: &str) -> bool {
    !text.trim_start().starts_with('{')
        && !text.contains("\"bivalent-run\"")
        && Fragment::read(text).is_ok_and(|it| is_overlay(&it) || it.name() == lab::NAME)
}

fn is_overlay(fragment: &Fragment) -> bool {
    Kind::named(fragment.name()).is_some()
}
