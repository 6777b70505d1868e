//! Loads lessons, navigates between their sections and saves the user's progress.

use super::SessionHandle;
use super::catalog::fetch_data;
use super::course::remember_lesson;
use crate::platform::{browser, focus, location, storage};
use crate::state::address::{LessonAddress, TITLE};
use crate::state::worksheet::import_legacy_progress;
use crate::state::{
    CourseAction, IdentityRc, OpenLesson, Screen, Selection, SelectionAction, progress,
};
use crate::texts;
use bivalent_wire::compact::CompactCollect;
use bivalent_wire::navigation::catalog::Algorithm;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ExerciseList, ExerciseView, Lesson, LessonSection, Worksheet};
use std::collections::{BTreeMap, BTreeSet};

const NO_EMBEDDED_EXERCISE: Phrase = phrase!(
    "This exercise does not exist or could not be loaded. If it is a challenge, open it in Bivalent, and copy its iframe from Share.",
    "没有这个名称的练习，或者无法加载。如果这是一个挑战，请在 Bivalent 中打开它，从“分享”里复制它的 iframe。"
);
const NO_EXERCISE: Phrase = phrase!(
    "This exercise does not exist or could not be loaded. All exercises are listed under Algorithms, Exercises.",
    "没有这个名称的练习，或者无法加载。全部练习在“算法”菜单的“练习”里。"
);

/// The user's progress in a lesson, as saved in `localStorage`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonProgress {
    /// The name of the section that was open last. Earlier versions stored its index.
    position: String,
    /// The names of the completed sections, some of which may have been deleted since.
    done: BTreeSet<String>,
    /// The index of the option that the user chose, by lesson section id.
    answers: BTreeMap<String, usize>,
}

impl LessonProgress {
    /// Loads the saved progress of a lesson.
    pub fn load(lesson: &str) -> Self {
        storage::load_local(&key(lesson)).map_or_default(|text| Self::parse(&text))
    }

    fn parse(text: &str) -> Self {
        let mut parts = text.split(';');
        let mut next = || parts.next().unwrap_or_default();
        let (position, done, answers) = (next(), next(), next());
        let done = done.split(',').filter(|name| !name.is_empty()).map(str::to_owned);
        let answer = |text: &str| {
            let (section, answer) = text.split_once('=')?;
            Some((section.to_owned(), answer.parse().ok()?))
        };
        let answers = answers.split(',').filter_map(answer);
        Self {
            position: position.to_owned(),
            done: done.collect(),
            answers: answers.compact_collect(),
        }
    }

    fn encode(&self) -> String {
        let done: Vec<&str> = self.done.iter().map(String::as_str).collect();
        let answer = |(section, answer): (&String, &usize)| format!("{section}={answer}");
        let answers: Vec<String> = self.answers.iter().map(answer).collect();
        format!("{};{};{}", self.position, done.join(","), answers.join(","))
    }

    fn save(&self, lesson: &str) {
        storage::save_local(&key(lesson), &self.encode());
    }

    /// Returns the section that was open last, as an address names it.
    pub(super) fn last_beat(&self) -> String {
        match self.position.parse::<usize>() {
            Ok(index) => index.saturating_add(1).to_string(),
            Err(_) => self.position.clone(),
        }
    }

    /// True if the user has opened the lesson before.
    pub fn has_begun(&self) -> bool {
        *self != Self::default()
    }

    /// True if the user has completed the section with these names: its own, and those it replaces.
    pub fn is_done<'a>(&self, mut names: impl Iterator<Item = &'a str>) -> bool {
        names.any(|name| self.done.contains(name))
    }

    /// Saves section `beat` of a lesson as completed.
    pub fn mark_section_completed(lesson: &str, section: &str) {
        let mut progress = Self::load(lesson);
        if progress.done.insert(section.to_owned()) {
            progress.save(lesson);
        }
    }

    /// Returns the user's answers to a lesson's questions, by section index.
    fn answers_in(&self, lesson: &Lesson) -> BTreeMap<usize, usize> {
        let sections = lesson.sections.iter().enumerate();
        sections
            .filter_map(|(index, section)| Some((index, *self.answers.get(&section.id)?)))
            .compact_collect()
    }
}

/// Records the answer to the question in lesson section `beat`. `None` resets the question.
pub fn record_answer(
    session: &SessionHandle,
    lesson: &Lesson,
    section: usize,
    answer: Option<usize>,
) {
    let mut progress = LessonProgress::load(&lesson.id);
    let name = lesson.sections[section].id.clone();
    match answer {
        Some(answer) => progress.answers.insert(name, answer),
        None => progress.answers.remove(&name),
    };
    progress.save(&lesson.id);
    session.dispatch(CourseAction::AnswerBeat(answer));
}

fn key(lesson: &str) -> String {
    format!("bivalent.lesson.{lesson}")
}

/// Opens a part of a lesson.
pub fn open_lesson(session: &SessionHandle, part: LessonAddress) {
    session.write_lesson_url(part.clone());
    let reading = OpenLesson::new(part.id.clone(), part.algorithm.clone());
    session.dispatch(CourseAction::SetLesson(reading));
    session.enter(Screen::Lesson);
    fetch(session, session.state().language, part, true);
}

/// Returns the part at which a lesson begins for a visitor who comes from `subject`.
pub(super) fn start_for(id: &str, subject: Option<&Algorithm>) -> LessonAddress {
    let section = subject.and_then(|subject| subject.section_in(id)).unwrap_or_default();
    let algorithm = subject.map(|subject| subject.name.clone());
    LessonAddress { algorithm, ..LessonAddress::new(id, section) }
}

/// Opens a lesson at the part that treats `subject`, or else at the one that the user read last.
pub fn resume_lesson(session: &SessionHandle, id: &str, subject: Option<&Algorithm>) {
    focus::close_open_dialog();
    let mut part = start_for(id, subject);
    if part.section.is_empty() {
        part.section = LessonProgress::load(id).last_beat();
    }
    open_lesson(session, part);
}

/// Reloads the open lesson in another language without restarting the run.
pub fn reload_in_language(session: &SessionHandle, language: Language, id: &str) {
    fetch(session, language, LessonAddress::new(id, ""), false);
}

/// True if the table of titles in the page's HTML has no lesson with this identifier.
fn is_unlisted(id: &str) -> bool {
    let titles = browser::document().and_then(|page| page.get_element_by_id("titles"));
    let titles = titles.and_then(|titles| titles.text_content());
    titles.is_some_and(|titles| !titles.contains(&format!("\"lesson={id}\"")))
}

/// Fetches a lesson. With `opens`, it then goes to the part and opens its run.
fn fetch(session: &SessionHandle, language: Language, part: LessonAddress, opens: bool) {
    if is_unlisted(&part.id) {
        return session.open_lesson_by_alias(part);
    }
    let (session, id) = (session.clone(), part.id.clone());
    fetch_data(&id, language.tag(), move |lesson: Option<Lesson>| {
        // The user may have gone back, or opened another lesson, while this one was loading.
        if session.state().course.open_lesson.as_ref().is_none_or(|open| open.id != part.id) {
            return;
        }
        let lesson = lesson.filter(|lesson| !lesson.sections.is_empty());
        let Some(lesson) = lesson else { return session.open_lesson_by_alias(part) };

        let lesson = IdentityRc::new(lesson);
        if opens {
            go_to_section(&session, &lesson, lesson.position(&part.section));
        } else {
            translate_run(&session, &lesson);
        }
        let answers = LessonProgress::load(&lesson.id).answers_in(&lesson);
        session.dispatch(CourseAction::LessonLoaded(lesson, answers));
    });
}

/// Reopens the current section's run if the translation has its own, as an opening's diagram does.
fn translate_run(session: &SessionHandle, translation: &Lesson) {
    let Some(reading) = session.state().course.open_lesson.clone() else { return };
    let sections = reading.section().zip(translation.sections.get(reading.section));
    if sections.is_some_and(|(shown, translated)| shown.run != translated.run) {
        open_section_run(session, translation, reading.section);
    }
}

pub fn fetch_exercise_list(language: Language, then: impl FnOnce(Option<ExerciseList>) + 'static) {
    fetch_data("exercises", language.tag(), then);
}

/// Opens a built-in exercise in a new history entry.
pub fn open_exercise(session: &SessionHandle, exercise: &ExerciseView) {
    progress::migrate_exercise_progress(exercise);
    session.leave_dialog();
    session.navigate_on(Screen::Play, &exercise.link, false);
}

/// Opens the built-in exercise with this name in a new history entry.
pub fn go_to_exercise(session: &SessionHandle, name: &str) {
    let (session, name, language) = (session.clone(), name.to_owned(), session.state().language);
    fetch_exercise_list(language, move |all| match all.as_ref().and_then(|all| all.named(&name)) {
        Some(exercise) => open_exercise(&session, exercise),
        None => session.report_error(NO_EXERCISE.say(language).to_owned()),
    });
}

/// Opens exercises by their comma-separated names. Several exercises form a worksheet. Calls `then`
/// once the request to open them is sent or the error is reported.
pub fn open_exercises(
    session: &SessionHandle,
    names: &str,
    screen: Screen,
    then: fn(&SessionHandle),
) {
    let (session, names, language) = (session.clone(), names.to_owned(), session.state().language);
    fetch_exercise_list(language, move |all| {
        let all = all.unwrap_or_default();
        let chosen: Vec<&ExerciseView> = names.split(',').filter_map(|it| all.named(it)).collect();
        let tasks: Vec<String> = chosen.iter().map(|it| it.link.clone()).collect();
        let is_complete = tasks.len() == names.split(',').filter(|name| !name.is_empty()).count();
        let default_title = texts::EXERCISES_LABEL.say(language).to_owned();
        // Progress may be stored under the link that this URL had before its exercises were
        // revised.
        let previous =
            chosen.iter().map(|it| it.previous_link.as_ref().unwrap_or(&it.link).clone());
        let previous = Worksheet { title: default_title.clone(), tasks: previous.collect() };
        if let Some(link) = previous.link() {
            // Such a solution may not solve a stricter edition, so it stays with its own.
            let solved = chosen.iter().map(|it| match &it.previous_link {
                Some(first) if it.superseded_links.contains(first) => first.clone(),
                _ => it.link.clone(),
            });
            import_legacy_progress(&link, &solved.collect::<Vec<_>>());
        }
        chosen.iter().copied().for_each(progress::migrate_exercise_progress);
        let link = match (&tasks[..], location::query_parameter(TITLE)) {
            ([only], None) => Some(only.clone()),
            (_, title) => Worksheet { title: title.unwrap_or(default_title), tasks }.link(),
        };
        if let Some(link) = link.filter(|_| is_complete || !location::is_embedded()) {
            session.open_on(screen, &link, false);
        } else {
            let error = if location::is_embedded() { NO_EMBEDDED_EXERCISE } else { NO_EXERCISE };
            session.report_error(error.say(language).to_owned());
            session.open_fallback_run();
        }
        then(&session);
    });
}

/// Goes to the section with index `beat` of the open lesson, and opens its run.
pub fn go_to_section(session: &SessionHandle, lesson: &IdentityRc<Lesson>, section: usize) {
    session.pause();
    session.dispatch(CourseAction::GoToBeat(section));
    open_section_run(session, lesson, section);
    save_position(session, lesson, section);
}

/// Opens the challenge of section `beat`, or its run at the step at which the section begins.
fn open_section_run(session: &SessionHandle, lesson: &Lesson, index: usize) {
    let section = &lesson.sections[index];
    if let Some(challenge) = &section.challenge {
        return session.open_lesson_challenge(&challenge.ladder, challenge.index as usize);
    }

    if let Some(run) = lesson.sections[..=index].iter().rev().find_map(|it| it.run.as_ref()) {
        session.open_scenario_url(run);
    }
    session.when_answered(|session| {
        session.dispatch(CourseAction::Progress(|progress| progress.is_loaded = true));
    });
    if let Some(process) = section.look {
        let inspect = SelectionAction::Inspect(Selection::Process(process));
        session.when_answered(move |session| session.dispatch(inspect));
    }
}

/// Writes section `beat` of the open lesson to the address bar, and saves it for the next visit.
fn save_position(session: &SessionHandle, lesson: &Lesson, section: usize) {
    let state = session.state();
    let name = &lesson.sections[section].id;
    let algorithm = state.course.open_lesson.as_ref().and_then(|it| it.algorithm.clone());

    // A visit to the part on Kademlia must not make Chord's lesson resume there.
    let catalog = state.catalog.as_ref();
    let is_guest = algorithm.as_ref().is_some_and(|name| {
        let subject = catalog.and_then(|catalog| catalog.algorithm(name));
        subject.is_none_or(|subject| subject.section_in(&lesson.id).is_some())
    });
    if !is_guest {
        let saved = LessonProgress::load(&lesson.id);
        LessonProgress { position: name.clone(), ..saved }.save(&lesson.id);
        remember_lesson(lesson);
    }
    session.write_lesson_url(LessonAddress { algorithm, ..LessonAddress::new(&lesson.id, name) });
}

/// Forgets the answer to the current section's question, and opens its run again.
pub fn restart_section(session: &SessionHandle) {
    let reading = session.state().course.open_lesson.clone();
    if let Some(OpenLesson { lesson: Some(lesson), section, .. }) = reading {
        record_answer(session, &lesson, section, None);
        go_to_section(session, &lesson, section);
    }
}

/// Plays a section's run to its last step, or applies its scripted actions.
pub fn play_section(session: &SessionHandle, section: &LessonSection) {
    let LessonSection { until, does, .. } = section.clone();
    session.when_answered(move |session| {
        session.dispatch(CourseAction::Progress(|progress| progress.has_started = true));
        if let Some(until) = until {
            session.play_to(until);
        }
        if let Some(does) = does {
            session.apply_action_text(does);
        }
    });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_round_trips() {
        let done = ["two", "message"].map(str::to_owned).into();
        let answers = [("two".to_owned(), 1)].into();
        let progress = LessonProgress { position: "chain".to_owned(), done, answers };
        assert_eq!(LessonProgress::parse(&progress.encode()), progress);
        let before = LessonProgress { answers: BTreeMap::new(), ..progress };
        assert_eq!(
            LessonProgress::parse("chain;message,two"),
            before,
            "as it was kept without answers"
        );
        assert!(!LessonProgress::parse("").has_begun());
    }

    #[test]
    fn progress_from_before_the_core_chapter_keeps_its_meaning() {
        let text = include_str!("../../../www/lessons/log/en.md");
        let lesson = bivalent_playground::course::lesson::read("log", text).unwrap().lesson;
        let progress = LessonProgress::parse("3;comes-back,many,old-leader;comes-back=1,many=2");

        let last = lesson.position(&progress.last_beat());
        assert_eq!(lesson.sections[last].id, "comes-back");
        let done = lesson.sections.iter().filter(|section| progress.is_done(section.names()));
        let done: Vec<&str> = done.map(|section| section.id.as_str()).collect();
        assert_eq!(done, ["elect", "two-leaders", "comes-back"]);

        // The answer to a deleted question passes to no other.
        assert_eq!(progress.answers_in(&lesson), [(last, 1)].into());
        assert!(lesson.sections[last].prediction.as_ref().unwrap().options[1].right);
    }
}
