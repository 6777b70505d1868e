//! Throttles text that would change too fast to read during playback.

use super::timers;
use yew::prelude::*;

/// The minimum time between two updates of a region of the page during playback, in milliseconds.
pub const THROTTLE_MS: f64 = 200.0;

/// Extra delay for the throttle's timer, in milliseconds, so that the next animation frame usually
/// renders the update first.
const SLACK_MS: f64 = 20.0;

/// The value that one region of the page shows, and the time of its last update in milliseconds.
struct ThrottledRegion<T> {
    shown: T,
    since: f64,
}

struct Throttle<T, const PARTS: usize> {
    parts: [ThrottledRegion<T>; PARTS],
    is_timer_set: bool,
}

impl<T: Clone + PartialEq, const PARTS: usize> Throttle<T, PARTS> {
    fn new(first: &T) -> Self {
        let part = |_| ThrottledRegion { shown: first.clone(), since: f64::NEG_INFINITY };
        Self { parts: std::array::from_fn(part), is_timer_set: false }
    }

    /// Updates at most one region that is due, so that no frame has to render all of them. Returns
    /// the milliseconds until the next update is due, or `None` if all regions are current.
    fn update(&mut self, latest: &T, now: f64, interval: f64) -> Option<f64> {
        let is_stale = |part: &&mut ThrottledRegion<T>| part.shown != *latest;
        let oldest =
            |a: &&mut ThrottledRegion<T>, b: &&mut ThrottledRegion<T>| a.since.total_cmp(&b.since);
        let next = self.parts.iter_mut().filter(is_stale).min_by(oldest);
        if let Some(part) = next.filter(|part| part.since + interval <= now) {
            *part = ThrottledRegion { shown: latest.clone(), since: now };
        }
        let waiting = self.parts.iter().filter(|part| part.shown != *latest);
        waiting.map(|part| (part.since + interval - now).max(0.0)).reduce(f64::min)
    }
}

/// Returns one delayed copy of `latest` for each of `PARTS` regions of the page. While
/// `is_throttled`, each region updates at most every `interval` milliseconds, and only one region
/// per render.
#[hook]
pub fn use_throttle<T: Clone + PartialEq + 'static, const PARTS: usize>(
    latest: T,
    is_throttled: bool,
    interval: f64,
) -> [T; PARTS] {
    let memory = use_mut_ref(|| Throttle::<T, PARTS>::new(&latest));
    let wake = use_force_update();
    let mut throttle = memory.borrow_mut();
    if !is_throttled {
        *throttle = Throttle { is_timer_set: throttle.is_timer_set, ..Throttle::new(&latest) };
    } else if let Some(wait) = throttle.update(&latest, timers::now_ms(), interval)
        && !throttle.is_timer_set
    {
        throttle.is_timer_set = true;
        let memory = memory.clone();
        timers::set_timeout((wait + SLACK_MS).ceil() as i32, move || {
            memory.borrow_mut().is_timer_set = false;
            wake.force_update();
        });
    }
    throttle.parts.each_ref().map(|part| part.shown.clone())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn regions_update_in_turn_and_respect_the_interval() {
        let mut throttle = Throttle::<u32, 2>::new(&0);
        let shown = |throttle: &Throttle<u32, 2>| throttle.parts.each_ref().map(|part| part.shown);
        assert_eq!(throttle.update(&0, 0.0, 200.0), None);
        assert_eq!((throttle.update(&1, 0.0, 200.0), shown(&throttle)), (Some(0.0), [1, 0]));
        assert_eq!((throttle.update(&2, 10.0, 200.0), shown(&throttle)), (Some(190.0), [1, 2]));
        assert_eq!((throttle.update(&3, 199.0, 200.0), shown(&throttle)), (Some(1.0), [1, 2]));
        assert_eq!((throttle.update(&3, 200.0, 200.0), shown(&throttle)), (Some(10.0), [3, 2]));
        assert_eq!((throttle.update(&3, 210.0, 200.0), shown(&throttle)), (None, [3, 3]));
    }
}
