//! `explore` without limits: a search that widens by itself, on all processors, until it finds something or the time is
//! over.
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

/// How long it searches if nobody says otherwise.
pub const SECONDS: u32 = 10;

/// How often it looks at the clock, and how long it is silent.
const TICK: Duration = Duration::from_millis(50);
const BETWEEN_LINES: Duration = Duration::from_secs(2);

/// Searches from where a link looks, for so many seconds at most.
///
/// # Errors
/// Why there is nothing to search.
pub fn widen(link: &Link, seconds: u32, language: Language) -> Result<Widening, Box<dyn Error>> {
    let shared = Arc::new(Mutex::new(Widening::new(Sought::Violation, None)));
    // The first says what is wrong with the link, before anybody waits.
    let mut first = Some(arrive(link.clone())?);
    let (done, rounds) = mpsc::channel();
    for _ in 0..thread::available_parallelism().map_or(1, NonZero::get) {
        let run = match first.take() {
            Some(run) => run,
            None => arrive(link.clone())?,
        };
        let (shared, done) = (shared.clone(), done.clone());
        // Who is at a round when the time is over ends with the command.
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

/// Does rounds until there are none.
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
        // Nobody listens any more when the time is over.
        if done.send(result).is_err() || is_refused {
            return;
        }
    }
}

fn lock(search: &Mutex<Widening>) -> MutexGuard<'_, Widening> {
    search.lock().unwrap_or_else(PoisonError::into_inner)
}
