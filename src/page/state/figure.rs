//! The reader's place in a figure: the story page, the open what-if, and one that is being recorded.

use super::{Document, IdentityRc, PageState, Screen, SearchState, current_branch_id};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::what_if::{Alternative, Alternatives, Invitation, WhatIf};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::{Command, RunView};

#[derive(Clone, Default, PartialEq)]
pub struct FigureState {
    /// Counts the opened links, so that each story gets a fresh page.
    pub opened: u32,
    /// The run of a story at its last step.
    pub whole: Option<IdentityRc<RunView>>,
    /// The what-ifs of the original, and the index of the one that is open.
    pub what_if: Option<(IdentityRc<Alternatives>, usize)>,
    /// The offers to a reader who has pressed "Try it yourself".
    pub invitation: Option<IdentityRc<Invitation>>,
    pub recording: Option<Recording>,
    /// The pictures of the latest card, including one that a phone has behind a tab.
    pub pictures: Vec<ViewKind>,
    /// The failing run that was last replayed with its rule, and the search that found it.
    failure: Option<(IdentityRc<RunView>, Option<SearchState>)>,
}

/// The original of a what-if that is being recorded.
#[derive(Clone, PartialEq)]
pub struct Recording {
    /// Its link, at its last step.
    pub original: String,
    /// The what-ifs of its scenario, which the text must name to keep them beside a new one.
    pub inherited: Vec<WhatIf>,
}

/// Identifies the state of a document apart from its current step.
#[derive(Clone, PartialEq)]
pub enum Version {
    /// The id of a run's branch.
    Branch(u32),
    Link(String),
}

impl Version {
    pub fn of(document: &Document) -> Self {
        match document {
            Document::Run(view) => Self::Branch(current_branch_id(view)),
            _ => Self::Link(document.scenario_url().clone()),
        }
    }

    /// Returns the command that leads back to this version. A run keeps its other branches.
    pub fn restore(&self) -> Command {
        match self {
            Self::Branch(branch) => Command::Branch { branch: *branch },
            Self::Link(link) => Command::Open { link: link.clone() },
        }
    }
}

pub enum FigureAction {
    WhatIf(Option<(IdentityRc<Alternatives>, usize)>),
    Invite(IdentityRc<Invitation>),
    Record(Option<Recording>),
    Show(Vec<ViewKind>),
    /// Forgets what belongs to the previous document.
    Leave,
}

impl FigureState {
    pub(super) fn apply(&mut self, action: FigureAction) {
        match action {
            FigureAction::WhatIf(what_if) => self.what_if = what_if,
            FigureAction::Invite(invitation) => self.invitation = Some(invitation),
            FigureAction::Record(recording) => self.recording = recording,
            FigureAction::Show(pictures) => self.pictures = pictures,
            FigureAction::Leave => {
                (self.what_if, self.invitation, self.recording) = (None, None, None);
            }
        }
    }

    pub(super) fn begin_story(&mut self) {
        (self.whole, self.opened) = (None, self.opened + 1);
    }

    /// Returns the open what-if.
    pub fn alternative(&self) -> Option<&Alternative> {
        self.what_if.as_ref().and_then(|(alternatives, index)| alternatives.all.get(*index))
    }
}

impl PageState {
    /// Remembers the open run if it has failed, and `next` begins its replay with the rule.
    pub(super) fn remember_failure(&mut self, next: &RunView) {
        let Some(view) = self.run_view() else { return };
        let begins_replay = next.difference.is_some() && view.difference.is_none();
        // Undoing a move also leads to the replay, but from a run that has all its rules.
        if !begins_replay || self.restoring_settings().is_empty() {
            return;
        }

        let has_failed = self.fails_without_rule() || self.current_counterexample().is_some();
        self.figure.failure = has_failed.then(|| (view.clone(), self.search.clone()));
    }

    /// Returns the state with the failing run, if the open one is its replay with the rule.
    pub fn before_replay(&self) -> Option<Self> {
        self.run_view()?.difference.as_ref()?;
        let (view, search) = self.figure.failure.clone()?;
        Some(Self { document: Some(Document::Run(view)), search, ..self.clone() })
    }

    /// Returns the open what-if, once it has played to its end unchanged.
    pub fn ended_what_if(&self) -> Option<&Alternative> {
        self.figure.alternative().filter(|it| match &self.document {
            Some(Document::Run(view)) => view.step == it.end && !view.script.is_changed,
            Some(Document::History(view)) => !view.can_undo,
            Some(Document::Overlay(_)) | None => false,
        })
    }

    /// Returns the figure in the link of the open document.
    pub fn open_figure(&self) -> Figure {
        self.scenario_url().map_or_default(|link| Figure::of_link(link))
    }

    /// True if the screen shows a run to the readers of its author.
    pub fn is_shared(&self) -> bool {
        matches!(self.screen, Screen::Story | Screen::Embed)
    }

    /// Returns the step at which an embed stops playing the author's run. `None` if it plays on.
    pub fn embedded_end(&self) -> Option<u32> {
        // The step of a question or a challenge is where its reader begins.
        if self.is_reading() || self.has_challenge() {
            return self.open_figure().to;
        }
        let ends = self.run_view()?.ends;
        (!ends.is_default).then_some(ends.shared)
    }

    /// Returns the step up to which the editor takes the open run. The author of an unchanged link
    /// may have stopped before its outcome.
    pub fn edited_step(&self) -> u32 {
        let Some(view) = self.run_view() else { return 0 };
        let is_authors = view.outcome.is_some() && (self.is_shared() || !view.script.is_changed);
        match is_authors && !view.ends.is_default {
            true => view.ends.shared.max(view.steps),
            false => view.ends.timeline,
        }
    }

    /// Returns the step at which the open run is compared with its what-ifs.
    pub fn compared_step(&self) -> u32 {
        let Some(view) = self.run_view() else { return 0 };
        let figure = self.open_figure();
        let is_authors = self.is_shared() || figure.what_ifs.is_some() || figure.to.is_some();
        if is_authors { view.ends.shared } else { view.ends.timeline }
    }
}
