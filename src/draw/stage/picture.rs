//! Where everything on the stage is at a moment of playback.  It knows no browser.
//!
//! A message leaves its sender, waits in the first half of its way, and travels the rest of it while
//! the step in which it arrives is played. Where single steps cannot be followed, messages flow: each
//! goes on steadily, so as to arrive in its turn.

use super::geometry::{Frame, Rect, Way};
use crate::shape::{Point, length};
use bivalent_wire::{MessageView, ProcessView, Shared, View};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Up to so many messages each is an element of its own, which can have the focus; more are painted.
const CROWD: usize = 40;

/// Of more messages than this each is painted smaller.
const THRONG: usize = 150;

/// Of more messages than this, only those to which something happens are drawn whole where room is scarce.
const FEW: usize = 6;

/// Room is scarce where there is less of it for each message, in square pixels.
const ROOM: f64 = 18_000.0;

/// Half the way of what a process sends to itself.
const LOOP: f64 = 16.0;

/// Up to so many processes every link is drawn, also while nothing is on it.
const MESH: usize = 7;

/// So many messages that travel together are drawn as one, with their number.
const STACK: usize = 4;

/// The parts of its way at which a message may wait for its turn, best first.
const RESTS: [f64; 6] = [0.5, 0.38, 0.26, 0.44, 0.32, 0.2];

/// How much of a step it takes messages that were just sent to come to where they wait.
const SETTING_OUT: f64 = 0.5;

/// How what is on the stage moves.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Motion {
    /// The moment of playback: a step, and as its fraction how much of the next one has been played.
    pub playhead: f64,
    /// Whether the run plays.
    pub playing: bool,
    /// Whether messages flow instead of taking turns.
    pub flows: bool,
}

/// A process that is being dragged, and the place that it has under the pointer.
pub type Moved = Option<(u32, i32, i32)>;

/// What was drawn last: messages go on from there.
#[derive(Default)]
pub struct Drawn {
    pub picture: Option<Rc<Picture>>,
    /// The moment of playback.
    pub playhead: f64,
    /// Where the messages are, in the order of the view's list.
    pub places: Vec<Point>,
}

/// What is known of messages that were drawn, by name: where each was and where it waits, as parts of its way.
type Known<'a> = BTreeMap<&'a str, (f64, f64)>;

impl Drawn {
    fn messages(&self) -> Known<'_> {
        let Some(picture) = &self.picture else { return Known::new() };
        let tokens = picture.lanes.iter().flat_map(|lane| &lane.tokens);
        let known = |token: &Token| {
            let message = &picture.view.messages[token.place];
            (message.id.as_str(), (token.course.at(self.playhead), token.rest))
        };
        tokens.map(known).collect()
    }

    /// Whether a view follows on what was drawn.
    fn leads_to(&self, view: &Shared<View>) -> bool {
        let follows =
            |picture: &Rc<Picture>| picture.view == *view || picture.view.step < view.step;
        self.picture.as_ref().is_some_and(follows)
    }
}

/// Where a message is from one moment of playback to another, as parts of its way.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Course {
    /// The moment at which it begins, and where.
    start: (f64, f64),
    /// The moment at which it ends, and where.
    end: (f64, f64),
}

impl Course {
    fn at(&self, playhead: f64) -> f64 {
        let ((start, from), (end, to)) = (self.start, self.end);
        if playhead >= end || start >= end {
            return to;
        }
        from + (to - from) * ((playhead - start) / (end - start)).max(0.0)
    }
}

/// A message on its way, or several.
#[derive(Clone, Debug, PartialEq)]
pub struct Token {
    /// The message's place in the view's list.
    pub place: usize,
    /// How many messages this token stands for; none if another stands for it.
    pub count: usize,
    /// The token that stands for it: a place in its lane.
    leader: usize,
    /// Where it waits, as a part of its way.
    rest: f64,
    course: Course,
}

/// All that goes from one process to another.
#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    /// The way between the two circles.
    pub way: Way,
    /// The way of the tokens' middles.
    track: Way,
    /// The tokens, the first to arrive first.
    pub tokens: Vec<Token>,
}

#[derive(Clone, PartialEq)]
pub struct Picture {
    pub view: Shared<View>,
    /// How its places lie in the panel.
    pub frame: Frame,
    /// Where the processes are.
    pub points: Vec<Point>,
    /// What is under way.
    pub lanes: Vec<Lane>,
    pub radius: f64,
    /// Areas covered by the page's buttons, which messages avoid.
    pub buttons: Vec<Rect>,
    /// How it moves; not at all for readers who want less motion.
    motion: Option<Motion>,
}

impl Picture {
    /// The picture of a view; messages go on from where they were in the one that was drawn before.
    pub fn new(
        view: &Shared<View>,
        frame: Frame,
        moved: Moved,
        motion: Option<Motion>,
        before: &Drawn,
    ) -> Self {
        let at = |process: &ProcessView| match moved {
            Some((id, x, y)) if id == process.id => frame.point(x, y),
            _ => frame.of(process),
        };
        let points = view.processes.iter().map(at).collect();
        let radius = match view.messages.len() {
            count if is_scarce(&frame, count) && count <= CROWD => 6.0,
            ..=CROWD => (frame.radius * 0.5).clamp(8.0, 11.0),
            THRONG.. => 4.5,
            _ => 6.0,
        };
        let (lanes, buttons) = (Vec::new(), Vec::new());
        let mut picture =
            Self { view: view.clone(), frame, points, lanes, radius, buttons, motion };
        picture.lanes = picture.fill_lanes(before);
        picture
    }

    /// The moment of playback at which it begins.
    pub fn start(&self) -> f64 {
        self.motion.map_or(f64::from(self.view.step), |motion| motion.playhead)
    }

    /// Virtual time at a moment of playback, in microseconds.
    pub fn time(&self, playhead: f64) -> f64 {
        let now = self.view.now as f64;
        let next = self.view.coming.as_ref().map_or(now, |coming| coming.time as f64);
        now + (next - now) * (playhead - f64::from(self.view.step)).clamp(0.0, 1.0)
    }

    /// Whether there are too many messages for an element each.
    pub fn is_crowded(&self) -> bool {
        self.view.messages.len() > CROWD
    }

    /// Whether a message is drawn with its sign and its words. Where room is scarce and there are many, only those are
    /// that have just been sent, the one that arrives next, and those that somebody holds or forged.
    pub fn is_whole(&self, message: &MessageView) -> bool {
        let View { messages, coming, step, .. } = &*self.view;
        let next = coming.as_ref().and_then(|coming| coming.message.as_ref());
        !is_scarce(&self.frame, messages.len())
            || message.sent_step == *step
            || next == Some(&message.id)
            || message.held
            || message.forged
    }

    /// Whether every link is drawn.
    pub fn is_mesh(&self) -> bool {
        self.points.len() <= MESH
    }

    /// Where a process is.
    pub fn at(&self, id: u32) -> Option<Point> {
        self.points.get(id as usize).copied()
    }

    /// The way from one process to another; to itself, above it, as far as the panel reaches.
    pub fn way(&self, from: u32, to: u32) -> Option<Way> {
        if from == to {
            let (x, y) = self.at(from)?;
            let above = (y - self.frame.radius - self.radius - 4.0).max(self.radius + 1.0);
            return Some(Way { from: (x - LOOP, above), to: (x + LOOP, above) });
        }
        Some(Way::new(self.at(from)?, self.at(to)?, self.frame.radius))
    }

    /// Where the messages are at a moment, in the order of the view's list.
    pub fn places(&self, playhead: f64) -> Vec<Point> {
        let mut places = vec![(0.0, 0.0); self.view.messages.len()];
        for lane in &self.lanes {
            self.place_lane(lane, playhead, &mut places);
        }
        self.spread(&mut places);
        for lane in &self.lanes {
            for token in lane.tokens.iter().filter(|token| token.count == 0) {
                places[token.place] = places[lane.tokens[token.leader].place];
            }
        }
        places
    }

    /// Where the messages are from now until the next step.
    pub fn samples(&self) -> Vec<Vec<Point>> {
        let (start, end) = (self.start(), f64::from(self.view.step + 1));
        match self.motion {
            None => vec![self.places(start)],
            Some(_) => [start, f64::midpoint(start, end), end].map(|at| self.places(at)).to_vec(),
        }
    }

    /// Those that overlap step aside, each beside the one that arrives before it.
    fn place_lane(&self, lane: &Lane, playhead: f64, places: &mut [Point]) {
        let (length, apart) = (lane.track.length().max(1.0), 2.0 * self.radius + 2.0);
        let mut taken: Vec<(f64, f64)> = Vec::with_capacity(lane.tokens.len());
        for (nth, token) in lane.tokens.iter().enumerate() {
            if token.leader != nth {
                taken.push(taken[token.leader]);
                continue;
            }
            let part = token.course.at(playhead);
            let aside = taken.iter().fold(0.0_f64, |aside, &(other, taken)| {
                let near = (part - other).abs() * length / apart;
                if near < 1.0 {
                    // From nothing, so that one that overtakes others does not jump.
                    aside.max((taken + apart) * (1.0 - near * near).sqrt())
                } else {
                    aside
                }
            });
            taken.push((part, aside));
            places[token.place] = lane.track.beside(part, aside);
        }
    }

    fn fill_lanes(&self, before: &Drawn) -> Vec<Lane> {
        let mut ways: BTreeMap<(u32, u32), Vec<usize>> = BTreeMap::new();
        for (place, message) in self.view.messages.iter().enumerate() {
            ways.entry((message.from, message.to)).or_default().push(place);
        }
        let known = before.messages();
        let rests = self.rests(&known);
        let courses = self.courses(&rests, &known, before.leads_to(&self.view));
        let lane = |(ends, all)| self.lane(ends, all, &rests, &courses);
        ways.into_iter().filter_map(lane).collect()
    }

    fn lane(
        &self,
        (from, to): (u32, u32),
        mut all: Vec<usize>,
        rests: &[f64],
        courses: &[Course],
    ) -> Option<Lane> {
        let way = self.way(from, to)?;
        let track = way.shortened(self.radius);
        let message = |place: usize| &self.view.messages[place];
        all.sort_by_key(|&place| (message(place).held, message(place).due, place));
        let token = |(nth, place): (usize, usize)| {
            let (rest, course) = (rests[place], courses[place]);
            Token { place, count: 1, leader: nth, rest, course }
        };
        let tokens = all.into_iter().enumerate().map(token).collect();
        let mut lane = Lane { way, track, tokens };
        self.stack(&mut lane);
        Some(lane)
    }

    /// Where each message waits, as a part of its way: where it waited before, else where nothing else
    /// waits, or, in a crowd, anywhere.
    fn rests(&self, known: &Known<'_>) -> Vec<f64> {
        let messages = &self.view.messages;
        let mut rests: Vec<Option<f64>> =
            messages.iter().map(|m| known.get(m.id.as_str()).map(|(_, rest)| *rest)).collect();
        let any = |message: &MessageView| {
            let spread = message.sent_step.wrapping_mul(7).wrapping_add(message.to * 3) as usize;
            RESTS[spread % RESTS.len()]
        };
        if self.is_crowded() {
            let rests = messages.iter().zip(rests);
            return rests.map(|(message, rest)| rest.unwrap_or_else(|| any(message))).collect();
        }
        let point = |message: &MessageView, rest: f64| {
            let way = self.way(message.from, message.to)?;
            Some(way.shortened(self.radius).at(rest))
        };
        let waiting = messages.iter().zip(&rests);
        let mut taken: Vec<Point> = waiting.filter_map(|(m, rest)| point(m, (*rest)?)).collect();
        let apart = 2.0 * self.radius + 4.0;
        for (message, rest) in messages.iter().zip(&mut rests).filter(|(_, rest)| rest.is_none()) {
            let is_free = |rest: &f64| {
                let Some((x, y)) = point(message, *rest) else { return true };
                taken.iter().all(|other| length((x - other.0, y - other.1)) >= apart)
            };
            let found = RESTS.into_iter().find(is_free).unwrap_or_else(|| any(message));
            taken.extend(point(message, found));
            *rest = Some(found);
        }
        rests.into_iter().flatten().collect()
    }

    /// How each message moves until the next step; `follows` says whether from where it is known to be.
    fn courses(&self, rests: &[f64], known: &Known<'_>, follows: bool) -> Vec<Course> {
        let (messages, step) = (&self.view.messages, f64::from(self.view.step));
        let Some(motion) = self.motion else {
            return rests
                .iter()
                .map(|&rest| Course { start: (0.0, rest), end: (0.0, rest) })
                .collect();
        };
        let coming = self.view.coming.as_ref().and_then(|coming| coming.message.as_deref());
        let turns = if motion.flows { self.turns() } else { Vec::new() };
        let course = |(place, (message, &rest)): (usize, (&MessageView, &f64))| {
            let is_new = follows || message.sent_step == self.view.step;
            let from = match known.get(message.id.as_str()) {
                Some((part, _)) if follows => *part,
                _ if motion.playing && is_new => 0.0,
                _ => rest,
            };
            let end = match turns.get(place) {
                _ if coming == Some(&message.id) => (step + 1.0, 1.0),
                Some(&turn) if !message.held => (step + 1.0 + turn, 1.0),
                _ => (step + SETTING_OUT, rest.max(from)),
            };
            Course { start: (motion.playhead, from), end }
        };
        messages.iter().zip(rests).enumerate().map(course).collect()
    }

    /// How many steps are due before each message arrives, as far as is known.
    fn turns(&self) -> Vec<f64> {
        let messages = &self.view.messages;
        let timers = self.view.processes.iter().flat_map(|process| &process.timers);
        let mut dues: Vec<u64> = messages.iter().filter(|m| !m.held).map(|m| m.due).collect();
        dues.extend(timers.map(|timer| timer.due));
        dues.sort_unstable();
        let turn = |message: &MessageView| dues.partition_point(|due| *due < message.due) as f64;
        messages.iter().map(turn).collect()
    }

    /// Has one token stand for those that stay together until the next event.
    fn stack(&self, lane: &mut Lane) {
        let moments = [self.start(), f64::from(self.view.step + 1)];
        let near = 2.0 * self.radius / lane.track.length().max(1.0);
        let together = |a: &Token, b: &Token| {
            moments.iter().all(|&at| (a.course.at(at) - b.course.at(at)).abs() < near)
        };
        let mut start = 0;
        while start < lane.tokens.len() {
            let lead = &lane.tokens[start];
            let alike = |token: &&Token| {
                together(lead, token)
                    && self.view.messages[lead.place].held == self.view.messages[token.place].held
            };
            let count = lane.tokens[start..].iter().take_while(alike).count().max(1);
            if count >= STACK {
                for token in &mut lane.tokens[start..start + count] {
                    (token.leader, token.count) = (start, 0);
                }
                lane.tokens[start].count = count;
            }
            start += count;
        }
    }
}

/// Who can still talk to whom: the groups that a partition leaves, if it leaves more than one.
///
/// Two processes are of one group if each can reach the other, perhaps by way of others of the
/// group.
pub fn groups(view: &View) -> Vec<Vec<u32>> {
    if view.cuts.is_empty() {
        return Vec::new();
    }
    let cuts: BTreeSet<(u32, u32)> = view.cuts.iter().copied().collect();
    let cut = |a: u32, b: u32| cuts.contains(&(a, b)) || cuts.contains(&(b, a));
    let mut apart: Vec<u32> = view.processes.iter().map(|process| process.id).collect();
    let mut groups = Vec::new();
    while let Some(first) = apart.first().copied() {
        let mut group = vec![first];
        let mut next = 0;
        apart.retain(|&id| id != first);
        while let Some(&a) = group.get(next) {
            let (near, far) = apart.iter().partition(|&&b| !cut(a, b));
            group.extend::<Vec<u32>>(near);
            apart = far;
            next += 1;
        }
        group.sort_unstable();
        groups.push(group);
    }
    if groups.len() > 1 { groups } else { Vec::new() }
}

/// Whether there is no room to draw so many messages whole.
fn is_scarce(frame: &Frame, messages: usize) -> bool {
    messages > FEW && (frame.is_tight() || frame.width * frame.height < ROOM * messages as f64)
}

/// Whether a group lies apart from another process: nothing gets there and nothing back.
pub fn is_parted(groups: &[Vec<u32>], a: u32, b: u32) -> bool {
    groups.iter().any(|group| group.contains(&a) != group.contains(&b))
}

/// About how wide a line of words is.
pub fn text_width(text: &str, size: f64) -> f64 {
    let width = |letter: char| if letter.is_ascii() { 0.6 } else { 1.0 };
    text.chars().map(width).sum::<f64>() * size
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::{Coming, FailureModel, ProcessStatus};

    fn process(id: u32, x: i32, y: i32) -> ProcessView {
        ProcessView {
            id,
            name: format!("p{id}"),
            status: ProcessStatus::Up,
            status_title: String::new(),
            x,
            y,
            clock: 0,
            clock_offset: 0,
            clock_drift: 0,
            glance: Vec::new(),
            state: Vec::new(),
            stable: Vec::new(),
            timers: Vec::new(),
            choices: Vec::new(),
            gathering: None,
            decided: None,
            doomed: None,
            fails: FailureModel::Any,
            traitor: false,
            conduct: None,
            seen: Vec::new(),
        }
    }

    fn message(id: &str, to: u32, sent: u64, due: u64) -> MessageView {
        MessageView { id: id.to_owned(), to, sent, due, ..MessageView::default() }
    }

    fn view(step: u32, messages: Vec<MessageView>, next: Option<&str>) -> Shared<View> {
        let processes = vec![process(0, 100, 500), process(1, 900, 500), process(2, 500, 100)];
        let coming = Some(Coming { message: next.map(str::to_owned), ..Coming::default() });
        Shared::new(View { step, processes, messages, coming, ..View::default() })
    }

    /// The picture of a view that plays on from another picture.
    fn playing(view: &Shared<View>, before: &Drawn, flows: bool) -> Rc<Picture> {
        let frame = Frame::new((1000.0, 600.0), &view.processes);
        let motion = Motion { playhead: f64::from(view.step), playing: true, flows };
        Rc::new(Picture::new(view, frame, None, Some(motion), before))
    }

    /// What the next picture goes on from, once this one was played.
    fn played(picture: &Rc<Picture>) -> Drawn {
        let playhead = f64::from(picture.view.step + 1);
        Drawn { picture: Some(picture.clone()), playhead, places: Vec::new() }
    }

    /// How much of its way a message has behind it.
    fn part(picture: &Picture, place: usize, playhead: f64) -> f64 {
        let mut tokens = picture.lanes.iter().flat_map(|lane| &lane.tokens);
        let token = tokens.find(|token| token.place == place).expect("it is drawn");
        token.course.at(playhead)
    }

    #[test]
    fn a_message_leaves_its_sender_waits_and_travels_half_its_way_in_its_turn() {
        let first = playing(&view(0, Vec::new(), None), &Drawn::default(), false);
        let both = vec![message("0-0", 1, 0, 10), message("0-1", 2, 0, 20)];
        let second = playing(&view(1, both, Some("0-0")), &played(&first), false);
        assert_eq!([1.0, 2.0].map(|at| part(&second, 0, at)), [0.0, 1.0], "its turn is at once");
        let waits = part(&second, 1, 2.0);
        assert!(part(&second, 1, 1.0) == 0.0 && waits > 0.1 && waits <= 0.5);
        let left = vec![message("0-1", 2, 0, 20)];
        let third = playing(&view(2, left, Some("0-1")), &played(&second), false);
        assert_eq!([2.0, 3.0].map(|at| part(&third, 0, at)), [waits, 1.0]);
    }

    #[test]
    fn what_flows_goes_on_steadily_and_never_back() {
        let all: Vec<_> = (0..10).map(|nth| message(&format!("0-{nth}"), 1, 0, nth)).collect();
        let mut before = Drawn::default();
        let mut parts = vec![0.0];
        for step in 0..9 {
            let messages = all[step as usize..].to_vec();
            let next = messages[0].id.clone();
            let picture = playing(&view(step, messages, Some(&next)), &before, true);
            let last = picture.view.messages.len() - 1;
            parts.push(part(&picture, last, f64::from(step) + 1.0));
            before = played(&picture);
        }
        assert!(parts.is_sorted(), "{parts:?}");
        let calm = playing(&view(9, all[9..].to_vec(), None), &before, false);
        assert!(part(&calm, 0, 10.0) >= parts[9], "a slower speed takes nothing back");
    }

    #[test]
    fn what_waits_on_one_way_keeps_apart() {
        let pair = vec![message("0-0", 1, 0, 10), message("0-1", 1, 0, 20)];
        let picture = playing(&view(0, pair, Some("0-0")), &Drawn::default(), false);
        for at in [0.0, 0.3, 1.0] {
            let places = picture.places(at);
            let apart = length((places[0].0 - places[1].0, places[0].1 - places[1].1));
            assert!(apart >= 2.0 * picture.radius, "{apart}");
        }
    }

    #[test]
    fn many_that_leave_together_are_one_with_their_number() {
        let all: Vec<_> = (0..9).map(|nth| message(&format!("0-{nth}"), 1, 0, 1000)).collect();
        let view = view(0, all, None);
        let frame = Frame::new((160.0, 100.0), &view.processes);
        let picture = Picture::new(&view, frame, None, None, &Drawn::default());
        let counts = picture.lanes[0].tokens.iter().map(|token| token.count);
        assert!(counts.clone().sum::<usize>() == 9 && counts.max() >= Some(STACK));
    }

    #[test]
    fn what_is_held_stays_where_it_waits() {
        let held = |id: &str, to| MessageView { held: true, ..message(id, to, 0, 1000) };
        let all = vec![held("0-0", 1), held("0-1", 2), held("0-2", 1)];
        let picture = playing(&view(3, all, None), &Drawn::default(), true);
        assert_eq!(picture.places(3.0), picture.places(3.9));
    }

    #[test]
    fn a_partition_leaves_groups_and_a_single_cut_does_not() {
        let mut view =
            View { processes: (0..3).map(|p| process(p, 0, 0)).collect(), ..View::default() };
        assert!(groups(&view).is_empty());
        view.cuts = vec![(0, 1), (1, 0)];
        assert!(groups(&view).is_empty(), "p2 still hears both");
        view.cuts.extend([(0, 2), (2, 0)]);
        assert_eq!(groups(&view), [vec![0], vec![1, 2]]);
        assert!(is_parted(&groups(&view), 0, 2) && !is_parted(&groups(&view), 1, 2));
    }
}
