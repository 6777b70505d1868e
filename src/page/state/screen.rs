//! The screen that is shown, and the layout that it gives the open document.

use super::{Document, OpenQuestion, PageState};
use bivalent_wire::intervention::Action;
use bivalent_wire::{IdentityRc, RunView, TaskRestrictions, has_graph};

/// The screen that the page shows. Only [`PageAction::Enter`](super::PageAction::Enter) changes it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Screen {
    Home,
    /// A challenge, a free run or an exercise. A document that does not fit the simple screen gets
    /// the workbench's layout.
    #[default]
    Play,
    /// Somebody else's run, with its title and captions.
    Story,
    Lesson,
    Workbench,
    /// The editor. The open document stays behind it.
    Editor,
    /// The only screen of an embed.
    Embed,
}

impl Screen {
    /// The maximum number of processes on the simple screen, except in an overlay or a story.
    pub const MAX_PROCESSES: usize = 9;

    /// Returns the screen for a scenario that is chosen on this one.
    pub fn for_next_run(self) -> Self {
        if self == Self::Workbench { self } else { Self::Play }
    }
}

/// True if the run is written or drawn by the user, so that nothing happens by itself.
fn is_drawn(view: &RunView) -> bool {
    view.trace.is_some() || view.by_hand
}

impl PageState {
    /// Shows a screen, and forgets what belongs to another.
    pub(super) fn enter(&mut self, screen: Screen) {
        if self.screen == Screen::Embed {
            return;
        }
        self.screen = screen;
        self.layout.shows_rules_tab = false;

        if screen != Screen::Lesson {
            self.course.open_lesson = None;
        }
        if screen == Screen::Story {
            self.figure.begin_story();
        }
    }

    pub fn is_story(&self) -> bool {
        self.screen == Screen::Story
    }

    /// True if the open run is shown as the home page.
    pub fn shows_home(&self) -> bool {
        self.screen == Screen::Home && self.run_view().is_some() && !self.layout.is_presenting()
    }

    /// True if the page shows the simple screen or its card instead of the workbench.
    pub fn shows_card(&self) -> bool {
        self.layout.is_presenting() || self.shows_card_at_desk()
    }

    /// True if the page shows the simple screen when it is not presenting.
    pub fn shows_card_at_desk(&self) -> bool {
        match self.screen {
            Screen::Home | Screen::Story | Screen::Lesson | Screen::Embed => true,
            Screen::Play => self.fits_simple_screen(),
            Screen::Workbench | Screen::Editor => false,
        }
    }

    /// True if the open document needs none of the workbench's editors and panels.
    pub fn fits_simple_screen(&self) -> bool {
        if self.figure.recording.is_some() {
            return false;
        }

        let question = self.course.open_question.as_ref();
        match &self.document {
            Some(Document::Run(view)) => {
                let is_small =
                    view.processes.len() <= Screen::MAX_PROCESSES || view.overlay.is_some();
                let needs_editor = match question {
                    Some(asked) => {
                        view.trace.is_some() || view.program.is_some() && asked.allows_editing()
                    }
                    None if view.challenge.is_some() => false,
                    None => view.program.is_some() || is_drawn(view),
                };
                is_small && !needs_editor
            }
            Some(Document::History(view)) => view.is_drawn,
            Some(Document::Overlay(_)) => question.is_some(),
            None => false,
        }
    }

    /// True if a question or a task is shown beside the card. A click then opens a menu instead of
    /// acting, because most exercises need other actions than a crash or a loss, or forbid those.
    pub fn is_exercise(&self) -> bool {
        self.screen == Screen::Play
            && self.course.open_question.is_some()
            && self.fits_simple_screen()
    }

    /// Returns the rules that limit the tools of the screen. Only an exercise has any: the
    /// workbench keeps every tool, and its checklist says which rule an action broke.
    pub fn tool_restrictions(&self) -> TaskRestrictions {
        let question = self.course.open_question.as_ref().filter(|_| self.is_exercise());
        question.and_then(OpenQuestion::restrictions).unwrap_or_default()
    }

    /// True if the screen offers the action.
    pub fn offers(&self, action: &Action) -> bool {
        let text = action.to_string();
        let verb = text.split('.').next().unwrap_or_default();
        !self.tool_restrictions().forbids(verb)
    }

    /// True if the card is that of a lesson or an exercise. A lesson's challenge has the usual card.
    pub fn has_lesson_layout(&self) -> bool {
        let is_lesson = self.course.open_lesson.is_some() && self.open_challenge().is_none();
        is_lesson || self.is_exercise()
    }

    /// True if an action plays on to its outcome. Lessons, tasks, diagrams, FLP's game and the
    /// recording of a what-if have their own rules.
    pub fn plays_to_outcome(&self) -> bool {
        let plays =
            |view: &IdentityRc<RunView>| !is_drawn(view) && !has_graph(view.scenario.as_deref());
        !self.is_reading() && self.figure.recording.is_none() && self.run_view().is_some_and(plays)
    }
}
