//! Throttles text that would change too fast to read during playback.

use super::browser;
use yew::prelude::*;

/// The minimum time between two updates of a region during playback, in milliseconds.
pub const CALM_MS: f64 = 200.0;

/// Extra delay for the timer, in milliseconds. The next frame usually comes first and renders the
/// update.
const SLACK_MS: f64 = 20.0;

/// The value that one region shows, and the time of its last update in milliseconds.
struct Part<T> {
    shown: T,
    since: f64,
}

struct Calm<T, const PARTS: usize> {
    parts: [Part<T>; PARTS],
    is_waking: bool,
}

impl<T: Clone + PartialEq, const PARTS: usize> Calm<T, PARTS> {
    fn new(first: &T) -> Self {
        let part = |_| Part { shown: first.clone(), since: f64::NEG_INFINITY };
        Self { parts: std::array::from_fn(part), is_waking: false }
    }

    /// Updates at most one region that is due, so that no frame has to render all of them. Returns
    /// the milliseconds until the next update is due, or `None` if all regions are current.
    fn show(&mut self, latest: &T, now: f64, least: f64) -> Option<f64> {
        let lacking = |part: &&mut Part<T>| part.shown != *latest;
        let oldest = |a: &&mut Part<T>, b: &&mut Part<T>| a.since.total_cmp(&b.since);
        let next = self.parts.iter_mut().filter(lacking).min_by(oldest);
        if let Some(part) = next.filter(|part| part.since + least <= now) {
            *part = Part { shown: latest.clone(), since: now };
        }
        let waiting = self.parts.iter().filter(|part| part.shown != *latest);
        waiting.map(|part| (part.since + least - now).max(0.0)).reduce(f64::min)
    }
}

/// Returns one throttled copy of `latest` per region. While `is_throttled`, each region updates at
/// most every `interval` milliseconds, and only one region per render.
#[hook]
pub fn use_calm<T: Clone + PartialEq + 'static, const PARTS: usize>(
    latest: T,
    hurried: bool,
    least: f64,
) -> [T; PARTS] {
    let memory = use_mut_ref(|| Calm::<T, PARTS>::new(&latest));
    let wake = use_force_update();
    let mut calm = memory.borrow_mut();
    if !hurried {
        *calm = Calm { is_waking: calm.is_waking, ..Calm::new(&latest) };
    } else if let Some(wait) = calm.show(&latest, browser::now(), least)
        && !calm.is_waking
    {
        calm.is_waking = true;
        let memory = memory.clone();
        browser::after((wait + SLACK_MS).ceil() as i32, move || {
            memory.borrow_mut().is_waking = false;
            wake.force_update();
        });
    }
    calm.parts.each_ref().map(|part| part.shown.clone())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_part_shows_the_latest_in_its_turn_and_none_too_often() {
        let mut calm = Calm::<u32, 2>::new(&0);
        let shown = |calm: &Calm<u32, 2>| calm.parts.each_ref().map(|part| part.shown);
        assert_eq!(calm.show(&0, 0.0, 200.0), None);
        assert_eq!((calm.show(&1, 0.0, 200.0), shown(&calm)), (Some(0.0), [1, 0]));
        assert_eq!((calm.show(&2, 10.0, 200.0), shown(&calm)), (Some(190.0), [1, 2]));
        assert_eq!((calm.show(&3, 199.0, 200.0), shown(&calm)), (Some(1.0), [1, 2]));
        assert_eq!((calm.show(&3, 200.0, 200.0), shown(&calm)), (Some(10.0), [3, 2]));
        assert_eq!((calm.show(&3, 210.0, 200.0), shown(&calm)), (None, [3, 3]));
    }
}
