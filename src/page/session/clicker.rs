//! The two keys of a presentation remote: they move from stop to stop, and from section to section.

use super::{SessionHandle, lesson};
use crate::state::{CourseAction, OpenLesson, PageState};
use bivalent_wire::Command;
use bivalent_wire::compact::CompactSort;

/// Returns the steps at which the remote halts, in ascending order.
fn stops(state: &PageState) -> Vec<u32> {
    let Some(view) = state.run_view() else { return Vec::new() };
    if let Some(reading) = &state.course.open_lesson {
        // A static figure hides the run, and a challenge has moves instead.
        return if state.lesson_figure().is_some() || reading.has_challenge() {
            Vec::new()
        } else {
            reading.stops(view.target)
        };
    }
    let Some(script) = state.script() else { return Vec::new() };
    let end = view.outcome.as_ref().map_or(script.length, |outcome| outcome.step);
    let mut steps: Vec<u32> = script.stops.iter().map(|stop| stop.step).chain([0, end]).collect();
    steps.compact_sort();
    steps
}

/// Plays to the next stop, or jumps there during playback. In a guided challenge, makes the next
/// move. After a section's last stop or move, opens the next section.
pub fn forward(session: &SessionHandle) {
    let state = (*session.state()).clone();
    let guided = state.open_challenge().filter(|it| it.is_guided && !state.has_won_challenge());
    if let Some(next) = guided.and_then(|challenge| challenge.next_move.clone()) {
        return session.perform(next);
    }

    let running = state.run_view().filter(|view| !view.quiescent);
    let next = running.and_then(|view| stops(&state).into_iter().find(|stop| *stop > view.step));
    let reading = state.course.open_lesson.as_ref();
    let has_revealed = reading.is_some_and(|reading| reveal(session, reading));
    match (next, reading) {
        (Some(stop), _) if state.playback.is_playing() => session.seek(stop),
        (Some(stop), _) => session.play_to(stop),
        (None, Some(_)) if has_revealed => {}
        (None, Some(reading)) => turn(session, reading, 1),
        (None, None) if running.is_some() => session.execute_command(Command::Step { steps: 1 }),
        (None, None) => {}
    }
}

/// Returns to the previous stop. From a section's beginning, opens the previous section.
pub fn backward(session: &SessionHandle) {
    let state = (*session.state()).clone();
    let step = state.run_view().map_or(0, |view| view.step);
    let earlier: Vec<u32> = stops(&state).into_iter().filter(|stop| *stop < step).collect();
    match (&earlier[..], &state.course.open_lesson) {
        ([] | [_], Some(reading)) if reading.progress.has_started => turn(session, reading, 0),
        ([.., stop], _) => session.seek(*stop),
        ([], Some(reading)) => turn(session, reading, -1),
        ([], None) if step > 0 => session.execute_command(Command::Back { steps: 1 }),
        ([], None) => {}
    }
}

/// Starts a section: marks its correct answer, which is not saved as the reader's, and applies its
/// scripted actions. Returns true if either has happened.
fn reveal(session: &SessionHandle, reading: &OpenLesson) -> bool {
    let Some(section) = reading.section().filter(|_| !reading.progress.has_started) else {
        return false;
    };
    let mut options = section.prediction.iter().flat_map(|prediction| &prediction.options);
    session.dispatch(CourseAction::AnswerBeat(options.position(|option| option.right)));
    session.dispatch(CourseAction::Progress(|progress| progress.has_started = true));
    if let Some(does) = &section.does {
        session.apply_action_text(does);
    }
    section.prediction.is_some() || section.does.is_some()
}

/// Opens the section `offset` places from the current one, if there is one.
fn turn(session: &SessionHandle, reading: &OpenLesson, offset: isize) {
    if let Some(lesson) = &reading.lesson
        && let Some(section) = reading.section.checked_add_signed(offset)
        && section < lesson.sections.len()
    {
        lesson::go_to_section(session, lesson, section);
    }
}
