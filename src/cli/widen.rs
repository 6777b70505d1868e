//! `explore` without options: runs the portfolio search on all cores until it finds a
//! counterexample or time runs out.
#![allow(
    clippy::disallowed_types,
    reason = "it stops after so many seconds; what a round finds knows nothing of that"
)]

use super::remark;
use super::seeds::interruption;
use bivalent_playground::{Link, Session, arrive};
use bivalent_wire::Sought;
use bivalent_wire::widening::Widening;
use bivalent_wire::words::{Language, Phrase};
use std::error::Error;
use std::num::NonZero;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, mpsc};
use std::thread;
use std::time::{Duration, Instant};

/// The default time limit, in seconds.
pub const SECONDS: u32 = 10;

/// The intervals between deadline checks and between progress lines.
const TICK: Duration = Duration::from_millis(50);
const BETWEEN_LINES: Duration = Duration::from_secs(2);

/// Searches from the link's current step for at most `seconds` seconds.
///
/// # Errors
/// Returns an error if the run cannot be opened or searched.
pub fn widen(link: &Link, seconds: u32, language: Language) -> Result<Widening, Box<dyn Error>> {
    let shared = Arc::new(Mutex::new(Widening::new(Sought::Violation, None)));
    // Opening the first run reports an invalid link before any thread starts.
    let mut first = Some(arrive(link.clone())?);
    let (done, rounds) = mpsc::channel();
    for _ in 0..thread::available_parallelism().map_or(1, NonZero::get) {
        let run = match first.take() {
            Some(run) => run,
            None => arrive(link.clone())?,
        };
        let (shared, done) = (shared.clone(), done.clone());
        // A thread that is still in a round at the deadline ends with the process.
        thread::spawn(move || work(&run, &shared, &done, language));
    }
    drop(done);
    let (start, interrupted) = (Instant::now(), interruption());
    let (end, mut next_line) = (start + Duration::from_secs(seconds.into()), start + BETWEEN_LINES);
    loop {
        let heard = rounds.recv_timeout(TICK);
        if let Ok(Err(why)) = heard {
            return Err(why.say(language).into());
        }
        let is_over = matches!(heard, Err(mpsc::RecvTimeoutError::Disconnected));
        let search = lock(&shared);
        let now = Instant::now();
        if is_over || search.is_over() || now >= end || interrupted.load(Ordering::Relaxed) {
            return Ok(search.clone());
        }
        if now >= next_line {
            next_line = now + BETWEEN_LINES;
            remark(&search.told(language));
        }
    }
}

/// Runs rounds until none are left.
fn work(
    run: &Session,
    shared: &Mutex<Widening>,
    done: &mpsc::Sender<Result<(), Phrase>>,
    language: Language,
) {
    loop {
        let Some((nth, round)) = lock(shared).hand_out() else { return };
        let searched = run.search(Sought::Violation, round, language);
        let result = searched.map(|searched| lock(shared).hear(nth, searched));
        let is_refused = result.is_err();
        // The receiver is dropped when time is up.
        if done.send(result).is_err() || is_refused {
            return;
        }
    }
}

fn lock(search: &Mutex<Widening>) -> MutexGuard<'_, Widening> {
    search.lock().unwrap_or_else(PoisonError::into_inner)
}
