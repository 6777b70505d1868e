//! The remarks that tell a run while it plays, and their marks on the track: captions, the user's
//! actions and chapters.

use bivalent_wire::{ActionKind, Chapter, RunView, StepNote, Stop, Story};

/// A sentence, and the step from which it applies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    pub step: u32,
    pub text: String,
    pub kind: RemarkKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RemarkKind {
    /// A caption, with its letter.
    Caption(Option<char>),
    /// The sentence with which a demonstration or a new run begins.
    Introduction,
    Action(ActionKind),
    /// A chapter with its letter. If it `is_brief`, it has only its title.
    Chapter {
        letter: Option<char>,
        is_brief: bool,
    },
}

impl Remark {
    pub fn is_chapter(&self) -> bool {
        matches!(self.kind, RemarkKind::Chapter { .. })
    }

    /// Adds the reason to the title of a chapter.
    pub fn in_full(self, view: &RunView) -> Self {
        let (RemarkKind::Chapter { letter, .. }, Some((stop, _))) =
            (&self.kind, view.script.chapter_at(self.step))
        else {
            return self;
        };
        let kind = RemarkKind::Chapter { letter: *letter, is_brief: false };
        Self { text: stop.caption.clone(), kind, ..self }
    }

    /// Returns the chapter of the remark, if it is told with its reason.
    pub fn explained_chapter<'a>(&self, view: &'a RunView) -> Option<(&'a Stop, &'a Chapter)> {
        let is_full = matches!(self.kind, RemarkKind::Chapter { is_brief: false, .. });
        view.script.chapter_at(self.step).filter(|(_, chapter)| is_full && chapter.is_explained())
    }
}

/// Returns the title of a chapter as a sentence.
pub fn chapter_headline<'a>(stop: &'a Stop, chapter: &Chapter) -> &'a str {
    stop.caption.strip_suffix(&chapter.reason).unwrap_or(&stop.title).trim_end()
}

/// The mark of a caption or a chapter on the track.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    pub step: u32,
    /// The letter; `None` for a dot.
    pub letter: Option<char>,
    pub is_chapter: bool,
}

impl Mark {
    /// Gives steps the letters a, b, c.
    pub fn lettered(steps: impl IntoIterator<Item = u32>) -> Vec<Self> {
        let mark =
            |(index, step)| Self { step, letter: Some(Stop::letter(index)), is_chapter: false };
        steps.into_iter().enumerate().map(mark).collect()
    }
}

/// Removes the chapters of a run that its author has captioned. Their pictures stay.
pub fn hide_replaced_chapters(view: &mut RunView) {
    if !view.notes.is_empty() && !view.script.is_changed {
        view.script.stops.retain(|stop| !stop.is_milestone);
    }
}

/// Returns the captions of the run's stops.
pub fn stop_captions(view: &RunView) -> Vec<StepNote> {
    view.script.lettered_stops().map(Stop::note).collect()
}

/// True if the chapters have letters. Those of an untouched run yield to any caption.
fn letters_chapters(view: &RunView, captions: &[StepNote]) -> bool {
    Story::letters_chapters(view) || view.script.letters_chapters() && captions.is_empty()
}

/// Returns the marks of the captions and of the chapters that have letters or precede those.
pub fn marks(view: &RunView, captions: &[StepNote]) -> Vec<Mark> {
    let script = &view.script;
    let of_caption = |(index, &StepNote { step, .. }): (usize, &StepNote)| Mark {
        step,
        letter: Story::letter(view, index, step),
        is_chapter: false,
    };
    let mut marks: Vec<Mark> = captions.iter().enumerate().map(of_caption).collect();

    for (&Stop { step, .. }, _) in script.chapters().filter(|_| letters_chapters(view, captions)) {
        // The captions of a story include its chapters.
        marks.retain(|mark| mark.step != step);
        marks.push(Mark { step, letter: script.letter_at(step), is_chapter: true });
    }
    marks
}

/// Returns the latest caption so far or, if `is_free`, a later action or the title of a later chapter.
pub fn latest_remark(view: &RunView, captions: &[StepNote], is_free: bool) -> Option<Remark> {
    let caption = latest_caption(view, captions);
    // An author's caption stays until the next one.
    if !is_free || (caption.is_some() && !view.notes.is_empty() && !view.script.is_changed) {
        return caption;
    }

    let has_letters = letters_chapters(view, captions);
    let past = view.script.chapters().filter(|(stop, _)| stop.step <= view.step);
    let chapter = past.last().map(|(stop, chapter)| Remark {
        step: stop.step,
        text: chapter_headline(stop, chapter).to_owned(),
        kind: RemarkKind::Chapter {
            letter: view.script.letter_at(stop.step).filter(|_| has_letters),
            is_brief: true,
        },
    });
    let chapter = chapter.filter(|it| caption.as_ref().is_none_or(|other| other.step != it.step));

    // At one step, a later one in this list wins.
    let all = [latest_action(view), caption, announcement(view), chapter];
    all.into_iter().flatten().max_by_key(|it| it.step)
}

/// Returns the remark that acknowledges the latest move so far.
pub fn latest_move(view: &RunView) -> Option<Remark> {
    [latest_action(view), announcement(view)].into_iter().flatten().max_by_key(|it| it.step)
}

fn latest_caption(view: &RunView, captions: &[StepNote]) -> Option<Remark> {
    let index = captions.iter().rposition(|caption| caption.step <= view.step)?;
    let StepNote { step, text } = captions[index].clone();
    let letter = Story::letter(view, index, step);

    // A story joins a chapter to an action at its step, and that caption has no single title.
    let kind = match view.script.chapter_at(step) {
        Some((stop, _)) if stop.caption == text => RemarkKind::Chapter { letter, is_brief: false },
        _ => RemarkKind::Caption(letter),
    };
    Some(Remark { step, text, kind })
}

fn latest_action(view: &RunView) -> Option<Remark> {
    let action = view.screen.acted.iter().rfind(|action| action.step <= view.step)?;
    let kind = RemarkKind::Action(action.kind);
    Some(Remark { step: action.step, text: action.text.clone(), kind })
}

fn announcement(view: &RunView) -> Option<Remark> {
    let it = view.screen.announcement.as_ref().filter(|it| it.step <= view.step)?;
    Some(Remark { step: it.step, text: it.text.clone(), kind: RemarkKind::Introduction })
}
