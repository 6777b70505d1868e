//! Positions of the processes and messages in the network drawing at a point of playback. It has no
//! browser dependencies.

use super::drag::ProcessDrag;
use super::executed::{Executed, ExecutedRows};
use super::links::{link_label_areas, process_areas};
use super::losses::LossMark;
use super::marker::{is_routine, is_tampered_with};
use super::motion::{Origin, Playhead, PreviousFrame, StageMotion, Trajectory};
use super::name_tag::{Side, words_of};
use super::naming::ShownName;
use super::omissions::Omissions;
use super::placement::{Bundle, Spot};
use super::process_label::ProcessLabel;
use super::scale::link_legend_area;
use super::small_overlay::IdLayout;
use super::track::Track;
use super::viewport::StageViewport;
use crate::scene::geometry::{Point, Rect};
use crate::scene::id_spaces::id_space_of;
use crate::scene::look::Surface;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::Language;
use bivalent_wire::{Emphasis, IdentityRc, MessageView, RunView};
use std::collections::BTreeSet;

/// Up to this many messages are separate, focusable elements. More are merged into a few SVG paths,
/// unless they can be bundled.
const MAX_SEPARATE_MESSAGES: usize = 40;

/// The number of routine messages that count as one towards that limit.
const ROUTINE_PER_MESSAGE: usize = 5;

/// The limits up to which more messages are bundled: (messages, links that carry them).
const MAX_BUNDLED: (usize, usize) = (200, 24);

/// The number of messages in transit from which their markers are drawn smaller.
const SMALL_MARKER_THRESHOLD: usize = 150;

/// Half the length, in pixels, of the line for a message that a process sends to itself.
const SELF_TRACK_HALF_LENGTH: f64 = 16.0;

/// Up to this many processes, network links without messages are drawn too.
const MAX_MESH_PROCESSES: usize = 7;

/// The minimum number of messages travelling together that are drawn as one marker with a count.
const MIN_STACK_SIZE: usize = 4;

/// The positions at which a message in a crowd may wait, as fractions of the way to its receiver.
const REST_POSITIONS: [f64; 6] = [0.5, 0.38, 0.26, 0.44, 0.32, 0.2];

/// The marker of a message in transit, or of a stack of messages.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageToken {
    /// The message's index in `RunView::messages`.
    pub message_index: usize,
    /// The number of messages that this marker represents; 0 if it is hidden in another marker's
    /// stack.
    pub count: usize,
    /// The index, within the channel, of the marker that is drawn for this message.
    pub(super) representative: usize,
    /// The message's waiting position.
    pub(super) rest: Spot,
    /// The side on which its name has stood in an earlier frame.
    pub(super) side: Option<Side>,
    /// The side on which its name has room while it waits.
    pub(super) reserved: Option<Side>,
    pub(super) name: Option<ShownName>,
    pub(super) trajectory: Trajectory,
}

/// The messages in transit from one process to another.
#[derive(Clone, Debug, PartialEq)]
pub struct ChannelLayout {
    /// The line from the sender's circle to the receiver's.
    pub line: Track,
    /// The shorter line along which the centres of the message markers move.
    track: Track,
    /// The message markers in order of arrival.
    pub tokens: Vec<MessageToken>,
}

#[derive(Clone, PartialEq)]
pub struct StageLayout {
    pub view: IdentityRc<RunView>,
    /// The mapping from process coordinates to the panel.
    pub viewport: StageViewport,
    /// The positions of the processes.
    pub points: Vec<Point>,
    /// The messages in transit, by sender and receiver.
    pub channels: Vec<ChannelLayout>,
    pub radius: f64,
    /// Areas covered by the page's buttons, which messages avoid.
    pub buttons: Vec<Rect>,
    /// The emphasis of the run's result. The page removes it during playback and gestures.
    pub emphasis: Option<Emphasis>,
    pub(super) omissions: Omissions,
    pub(super) language: Language,
    /// The label of each process, if there is room for it.
    pub(super) labels: Vec<Option<ProcessLabel>>,
    /// The areas of buttons, labels and badges, which messages avoid.
    pub(super) taken: Vec<Rect>,
    /// The areas that the labels of links and partitions avoid.
    pub(super) process_areas: Vec<Rect>,
    pub(super) executed: ExecutedRows,
    pub(super) losses: Vec<LossMark>,
    pub(super) id_layout: Option<IdLayout>,
    /// The area and the text of each caption of a quorum's band.
    pub(super) band_captions: Vec<(Rect, String)>,
    /// The area and the text of the number of messages that are in flight at a result.
    pub(super) traffic_count: Option<(Rect, String)>,
    /// The drag in progress, and the point from which its process was lifted.
    pub(super) drag: Option<(ProcessDrag, Point)>,
    /// The slow links that carry several messages, as (sender, receiver).
    queues: BTreeSet<(u32, u32)>,
    /// True at a violation, where a count towards some later quorum would seem to deny the result.
    pub(super) hides_quorums: bool,
    is_crowded: bool,
    /// True if the messages should glide from the previous frame, as after a pause or a single step.
    pub glides: bool,
    /// The playback state; `None` if the user prefers reduced motion.
    pub(super) motion: Option<StageMotion>,
}

impl StageLayout {
    /// Lays out a view around `buttons`. Messages continue from their positions in the previous frame.
    pub fn new(
        view: &IdentityRc<RunView>,
        viewport: StageViewport,
        language: Language,
        buttons: &[Rect],
        moved: Option<ProcessDrag>,
        motion: Option<StageMotion>,
        before: &PreviousFrame,
    ) -> Self {
        let omissions = Omissions::new(view, viewport.look.surface);
        let links = messages_by_link(view, &omissions);
        let count: usize = links.iter().map(Vec::len).sum();
        let can_bundle = count <= MAX_BUNDLED.0
            && links.len() <= MAX_BUNDLED.1
            && !motion.is_some_and(|motion| motion.playing && motion.on_clock);
        let queues = slow_queues(view, &links);
        let load = marker_load(view, &links, &queues, &omissions);
        let is_crowded = load > MAX_SEPARATE_MESSAGES && !can_bundle;
        let is_near = |it: &StageLayout| {
            it.viewport == viewport && it.view.step.abs_diff(view.step) <= 1 && !it.is_crowded
        };
        let glides = motion.is_some_and(|motion| !motion.playing)
            && moved.is_none()
            && before.layout.as_deref().is_some_and(is_near);
        let radius = match count {
            _ if !is_crowded => 10.0,
            SMALL_MARKER_THRESHOLD.. => 4.5,
            _ => 6.0,
        };
        // In a lesson and in the workbench, the user goes on with the messages after an outcome.
        let is_card = viewport.look.surface == Surface::Card;
        let emphasis = view.emphasis().filter(|it| is_card || *it != Emphasis::Outcome);
        let mut picture = Self {
            view: view.clone(),
            viewport,
            points: view.processes.iter().map(|it| viewport.process_position(it)).collect(),
            channels: Vec::new(),
            radius,
            buttons: buttons.to_vec(),
            emphasis,
            omissions,
            language,
            labels: Vec::new(),
            taken: buttons.iter().copied().chain(link_legend_area(view, &viewport)).collect(),
            process_areas: Vec::new(),
            executed: ExecutedRows::new(view),
            losses: Vec::new(),
            id_layout: None,
            band_captions: Vec::new(),
            traffic_count: None,
            drag: None,
            queues,
            hides_quorums: false,
            is_crowded,
            glides,
            motion,
        };
        picture.hides_quorums = picture.viewport.look.has_phases
            || picture.is_plain_card() && matches!(picture.emphasis, Some(Emphasis::Violation(_)));
        if let Some(space) = id_space_of(view) {
            picture.place_nodes(space);
            picture.move_slow_processes();
            picture.place_overlay_labels(space);
        } else {
            picture.move_slow_processes();
            picture.place_process_labels();
        }
        picture.place_band_captions();
        picture.traffic_count = picture.place_traffic_count();
        picture.taken.extend(picture.traffic_count.as_ref().map(|(area, _)| *area));
        // The labels are placed first, so that they stay where they are during a drag.
        if let Some(drag) = moved {
            picture.lift_process(drag);
        }
        picture.process_areas = process_areas(&picture);
        picture.taken.extend(link_label_areas(&picture));
        picture.place_losses(before);
        let origins = picture.origins(before);
        picture.channels = picture.build_channels(&links, &origins, before.leads_to(view));
        picture.place_names(&origins);
        picture
    }

    /// Returns the areas of all labels, badges and message markers while the messages are waiting.
    pub fn label_areas(&self) -> Vec<Rect> {
        self.taken.iter().copied().chain(self.message_areas()).collect()
    }

    /// True if a process has a label that is visible without hovering.
    pub fn is_labelled(&self, id: u32) -> bool {
        self.labels.get(id as usize).is_some_and(Option::is_some)
    }

    /// Returns the areas of the tokens and their names at their waiting positions.
    pub(super) fn message_areas(&self) -> Vec<Rect> {
        let mut areas = Vec::new();
        if self.is_crowded {
            return areas;
        }

        for ChannelLayout { track, tokens, .. } in &self.channels {
            let waits =
                |it: &&MessageToken| !self.moves_on_clock(&self.view.messages[it.message_index]);
            for token in tokens.iter().filter(|it| it.count > 0).filter(waits) {
                let at = token.rest.on(track);
                // A name may reach into the corners of the square around a round token.
                let half = 0.85 * self.token_radius(&self.view.messages[token.message_index]);
                areas.push(Rect::square(at, half));
                areas.extend(token.name.as_ref().map(|name| words_of(name.area).translated_by(at)));
            }
        }
        areas
    }

    /// Returns the tokens that are drawn: all but those behind the first of a queue.
    pub fn drawn_tokens(&self) -> impl Iterator<Item = &MessageToken> {
        self.channels.iter().flat_map(|channel| &channel.tokens).filter(|token| token.count > 0)
    }

    /// Returns the playback position at which this layout starts.
    pub fn start_playhead(&self) -> Playhead {
        self.motion.map_or_else(|| Playhead::within(&self.view, 0.0), |motion| motion.playhead)
    }

    /// True if there are too many messages to draw each as a separate element.
    pub fn is_crowded(&self) -> bool {
        self.is_crowded
    }

    /// Returns the shown requests that a replica has executed.
    pub(super) fn executed_by(&self, id: u32) -> Vec<Executed<'_>> {
        self.executed.by(&self.view, id)
    }

    /// True unless the user has a task that needs the details: in a lesson, a challenge or the
    /// workbench.
    pub(super) fn is_plain_card(&self) -> bool {
        self.viewport.look.surface == Surface::Card && self.view.challenge.is_none()
    }

    /// True if the user delivers each message.
    pub(super) fn is_delivered_by_hand(&self) -> bool {
        self.view.challenge.as_ref().is_some_and(|it| it.is_stepped())
    }

    /// True if the picture shows only what its result is about.
    pub(super) fn shows_result(&self) -> bool {
        self.emphasis.is_some() && self.is_plain_card()
    }

    /// True if a message plays no part in the coming chapter or in the result. One that was tampered
    /// with may be the result's cause.
    pub(super) fn is_faded(&self, message: &MessageView) -> bool {
        let is_idle = self.emphasis.is_some() || self.omissions.is_undelivered(message);
        self.omissions.is_aside(message) || is_idle && !is_tampered_with(message)
    }

    /// Returns the processes that contradict each other in the emphasized violation.
    pub fn conflicting(&self) -> &[u32] {
        match &self.emphasis {
            Some(Emphasis::Violation(processes)) => processes,
            _ => &[],
        }
    }

    /// True if a message shares one marker with the others on its slow link.
    pub(super) fn is_queued(&self, message: &MessageView) -> bool {
        self.queues.contains(&(message.from, message.to))
    }

    /// Returns the geometry of the ring or tree, if the run is an overlay.
    pub fn id_layout(&self) -> Option<&IdLayout> {
        self.id_layout.as_ref()
    }

    /// True on an algorithm's first screen, where the sentence and the other picture give the details.
    pub(super) fn is_terse(&self) -> bool {
        self.viewport.is_on_card && self.view.screen.is_opening
    }

    /// True if every network link is drawn. An overlay shows its pointers instead.
    pub fn shows_all_links(&self) -> bool {
        self.points.len() <= MAX_MESH_PROCESSES && self.id_layout().is_none()
    }

    /// Returns the position of a process.
    pub fn position_of_process(&self, id: u32) -> Option<Point> {
        self.points.get(id as usize).copied()
    }

    /// Returns the line along which messages travel from one process to another. For messages to
    /// itself, the line is above the process.
    pub fn track_between(&self, from: u32, to: u32) -> Option<Track> {
        if from == to {
            let Point { x, y } = self.position_of_process(from)?;
            let above = (y - self.viewport.radius - self.radius - 4.0).max(self.radius + 1.0);
            return Some(Track {
                from: Point::new(x - SELF_TRACK_HALF_LENGTH, above),
                to: Point::new(x + SELF_TRACK_HALF_LENGTH, above),
            });
        }
        if let Some(lanes) = self.id_layout().and_then(|layout| layout.lanes.as_ref()) {
            return lanes.track(&self.points, from, to);
        }
        let (from, to) = (self.position_of_process(from)?, self.position_of_process(to)?);
        Some(Track::new(from, to, self.viewport.radius))
    }

    /// Returns the positions of the messages at a playback position, in the order of
    /// `RunView::messages`.
    pub fn message_positions(&self, playhead: Playhead) -> Vec<Point> {
        let mut positions = vec![Point::ZERO; self.view.messages.len()];
        for channel in &self.channels {
            self.position_tokens(channel, playhead, &mut positions);
        }
        self.separate_messages(&mut positions);
        for channel in &self.channels {
            for token in channel.tokens.iter().filter(|token| token.count == 0) {
                positions[token.message_index] =
                    positions[channel.tokens[token.representative].message_index];
            }
        }
        positions
    }

    /// Positions a channel's message markers. In a crowd, a marker that overlaps an earlier one
    /// moves sideways.
    fn position_tokens(
        &self,
        channel: &ChannelLayout,
        playhead: Playhead,
        positions: &mut [Point],
    ) {
        if !self.is_crowded {
            for token in &channel.tokens {
                let spot = Spot { part: token.trajectory.at(playhead), ..token.rest };
                positions[token.message_index] = spot.on(&channel.track);
            }
            return;
        }
        let length = channel.track.length().max(1.0);
        let apart = 2.0 * self.radius + 2.0;
        let mut taken: Vec<(f64, f64)> = Vec::with_capacity(channel.tokens.len());
        for (nth, token) in channel.tokens.iter().enumerate() {
            if token.representative != nth {
                taken.push(taken[token.representative]);
                continue;
            }
            let part = token.trajectory.at(playhead);
            let aside = taken.iter().fold(0.0_f64, |aside, &(other, taken)| {
                let near = (part - other).abs() * length / apart;
                if near < 1.0 {
                    // The offset grows continuously from zero, so that an overtaking token does not
                    // jump.
                    aside.max((taken + apart) * (1.0 - near * near).sqrt())
                } else {
                    aside
                }
            });
            taken.push((part, aside));
            positions[token.message_index] = channel.track.point_beside(part, aside);
        }
    }

    /// Returns the tokens of each link. `follows` is true if the previous frame leads to this one.
    fn build_channels(
        &self,
        links: &[Vec<usize>],
        origins: &[Origin],
        follows: bool,
    ) -> Vec<ChannelLayout> {
        let messages = &self.view.messages;
        let bundles =
            if self.is_crowded { Vec::new() } else { self.place_messages(links, origins) };
        let in_crowd = |(message, origin): (&MessageView, &Origin)| {
            let spread = message.sent_step.wrapping_mul(7).wrapping_add(message.to * 3) as usize;
            let part = REST_POSITIONS[spread % REST_POSITIONS.len()];
            origin.rest.unwrap_or(Spot { part, ..Spot::default() })
        };
        let mut rests: Vec<Spot> = messages.iter().zip(origins).map(in_crowd).collect();
        for bundle in &bundles {
            bundle.members.iter().for_each(|index| rests[*index] = bundle.spot);
        }
        let trajectory = |index: usize| {
            self.trajectory(&messages[index], origins[index], rests[index].part, follows)
        };
        let channel = |link: &Vec<usize>| {
            let message = &self.view.messages[link[0]];
            let line = self.track_between(message.from, message.to)?;
            let token = |(nth, &index): (usize, &usize)| MessageToken {
                message_index: index,
                count: 1,
                representative: nth,
                rest: rests[index],
                side: origins[index].side,
                reserved: None,
                name: None,
                trajectory: trajectory(index),
            };
            let tokens = link.iter().enumerate().map(token).collect();
            let mut channel = ChannelLayout { line, track: line.shortened(self.radius), tokens };
            if self.is_crowded {
                self.stack(&mut channel);
            }
            for bundle in bundles.iter().filter(|bundle| link.contains(&bundle.members[0])) {
                self.bundle(&mut channel, bundle);
            }
            Some(channel)
        };
        links.iter().filter_map(channel).collect()
    }

    /// Gives messages one marker. During playback by steps, the message that arrives next travels
    /// alone.
    fn bundle(&self, channel: &mut ChannelLayout, bundle: &Bundle) {
        let is_playing = self.motion.is_some_and(|motion| motion.playing && !motion.on_clock);
        let coming = self.view.coming.as_ref().and_then(|coming| coming.message.as_ref());
        let leaves = |index: &usize| is_playing && coming == Some(&self.view.messages[*index].id);
        let (leaving, staying): (Vec<usize>, Vec<usize>) =
            bundle.members.iter().copied().partition(leaves);
        for group in [leaving, staying] {
            let mut first = None;
            for (nth, token) in channel.tokens.iter_mut().enumerate() {
                if group.contains(&token.message_index) {
                    token.count = if first.is_none() { group.len() } else { 0 };
                    token.reserved = bundle.side;
                    token.representative = *first.get_or_insert(nth);
                }
            }
        }
    }

    /// Merges message markers that stay together until the next event into stacks.
    fn stack(&self, channel: &mut ChannelLayout) {
        let moments = [self.start_playhead(), Playhead::within(&self.view, 1.0)];
        let near = 2.0 * self.radius / channel.track.length().max(1.0);
        let together = |a: &MessageToken, b: &MessageToken| {
            moments.iter().all(|&at| (a.trajectory.at(at) - b.trajectory.at(at)).abs() < near)
        };
        let mut start = 0;
        while start < channel.tokens.len() {
            let lead = &channel.tokens[start];
            let is_held = |token: &MessageToken| self.view.messages[token.message_index].held;
            let alike = |it: &&MessageToken| together(lead, it) && is_held(lead) == is_held(it);
            let count = channel.tokens[start..].iter().take_while(alike).count().max(1);
            if count >= MIN_STACK_SIZE {
                for token in &mut channel.tokens[start..start + count] {
                    (token.representative, token.count) = (start, 0);
                }
                channel.tokens[start].count = count;
            }
            start += count;
        }
    }
}

/// Returns the groups into which a partition splits the processes; empty if there is only one.
///
/// A group is a connected component of the links that work in both directions.
pub fn partition_groups(view: &RunView) -> Vec<Vec<u32>> {
    if view.cuts.is_empty() {
        return Vec::new();
    }
    let cuts: BTreeSet<(u32, u32)> = view.cuts.iter().copied().collect();
    let cut = |a: u32, b: u32| cuts.contains(&(a, b)) || cuts.contains(&(b, a));
    let mut apart: Vec<u32> = view.processes.iter().map(|process| process.id).collect();
    let mut groups = Vec::new();
    while !apart.is_empty() {
        let mut group = vec![apart.remove(0)];
        let mut next = 0;
        while let Some(&a) = group.get(next) {
            group.extend(apart.extract_if(.., |b| !cut(a, *b)));
            next += 1;
        }
        group.compact_sort();
        groups.push(group);
    }
    if groups.len() > 1 { groups } else { Vec::new() }
}

/// Returns the indexes of the shown messages on each link, in order of arrival.
fn messages_by_link(view: &RunView, omissions: &Omissions) -> Vec<Vec<usize>> {
    let messages = &view.messages;
    let is_shown = |index: &usize| !omissions.hides_message(&messages[*index]);
    let mut shown: Vec<usize> = (0..messages.len()).filter(is_shown).collect();

    let link = |index: &usize| (messages[*index].from, messages[*index].to);
    shown.compact_sort_by_key(|index| (link(index), messages[*index].held, messages[*index].due));
    shown.chunk_by(|a, b| link(a) == link(b)).map(<[usize]>::to_vec).collect()
}

/// Returns the slow links that carry several messages. `links` lists the messages of each link.
fn slow_queues(view: &RunView, links: &[Vec<usize>]) -> BTreeSet<(u32, u32)> {
    let lags = |id: u32| view.process(id).is_some_and(|process| process.lag > 0);

    let mut queues = BTreeSet::new();
    for link in links.iter().filter(|link| link.len() > 1) {
        let MessageView { from, to, .. } = view.messages[link[0]];
        let has_slow_end = from != to && (lags(from) || lags(to));
        let own = view.links.iter().find(|link| (link.from, link.to) == (from, to));
        let is_slowed = own.is_some_and(|link| link.quality.slow > view.quality.slow);
        if has_slow_end || is_slowed {
            queues.insert((from, to));
        }
    }
    queues
}

/// Returns the number of markers that count towards [`MAX_SEPARATE_MESSAGES`].
fn marker_load(
    view: &RunView,
    links: &[Vec<usize>],
    queues: &BTreeSet<(u32, u32)>,
    omissions: &Omissions,
) -> usize {
    let shown = links.iter().flatten().map(|index| &view.messages[*index]);
    let separate = shown.filter(|it| !queues.contains(&(it.from, it.to)));
    let routine = separate.clone().filter(|it| is_routine(it) || omissions.is_aside(it)).count();
    let labelled = separate.count() - routine;
    queues.len() + labelled + routine.div_ceil(ROUTINE_PER_MESSAGE)
}

/// True if a partition separates two processes.
pub fn is_partitioned(groups: &[Vec<u32>], a: u32, b: u32) -> bool {
    groups.iter().any(|group| group.contains(&a) != group.contains(&b))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::network::spacing::HIT_RADIUS;
    use crate::scene::geometry::{Size, vector_length};
    use crate::scene::look::Look;
    use bivalent_wire::{NextStep, ProcessView};
    use std::rc::Rc;

    fn process(id: u32, x: i32, y: i32) -> ProcessView {
        ProcessView { id, name: format!("p{id}"), x, y, ..ProcessView::default() }
    }

    fn message(id: &str, to: u32, sent: u64, due: u64) -> MessageView {
        MessageView {
            id: id.to_owned(),
            title: "ping".to_owned(),
            to,
            sent,
            due,
            ..MessageView::default()
        }
    }

    fn view(step: u32, messages: Vec<MessageView>, next: Option<&str>) -> IdentityRc<RunView> {
        let processes = vec![process(0, 100, 500), process(1, 900, 500), process(2, 500, 100)];
        let coming = Some(NextStep { message: next.map(str::to_owned), ..NextStep::default() });
        IdentityRc::new(RunView { step, processes, messages, coming, ..RunView::default() })
    }

    /// Returns the layout of a view that is playing, continued from a previous frame.
    fn playing(
        view: &IdentityRc<RunView>,
        before: &PreviousFrame,
        on_clock: bool,
    ) -> Rc<StageLayout> {
        let frame = StageViewport::new(
            Size::new(1000.0, 600.0),
            &view.processes,
            Look::new(Surface::Workbench, &[]),
            3.0,
        );
        let motion = StageMotion { playhead: Playhead::within(view, 0.0), playing: true, on_clock };
        Rc::new(StageLayout::new(view, frame, Language::English, &[], None, Some(motion), before))
    }

    /// Returns the frame at the end of a layout's step.
    fn played(picture: &Rc<StageLayout>) -> PreviousFrame {
        let playhead = Playhead::within(&picture.view, 1.0);
        PreviousFrame { layout: Some(picture.clone()), playhead, positions: Vec::new() }
    }

    fn at_step(step: f64) -> Playhead {
        Playhead { step, time: 0.0 }
    }

    fn at_time(time: f64) -> Playhead {
        Playhead { step: 0.0, time }
    }

    /// Returns the fraction of its track that a message has covered.
    fn part(picture: &StageLayout, index: usize, playhead: Playhead) -> f64 {
        let mut tokens = picture.channels.iter().flat_map(|channel| &channel.tokens);
        let token = tokens.find(|token| token.message_index == index).expect("it is drawn");
        token.trajectory.at(playhead)
    }

    #[test]
    fn message_departs_waits_and_arrives_in_its_step() {
        let first = playing(&view(0, Vec::new(), None), &PreviousFrame::default(), false);
        let both = vec![message("0-0", 1, 0, 10), message("0-1", 2, 0, 20)];
        let second = playing(&view(1, both, Some("0-0")), &played(&first), false);
        assert_eq!(
            [1.0, 2.0].map(|at| part(&second, 0, at_step(at))),
            [0.0, 1.0],
            "its turn is at once"
        );
        let waits = part(&second, 1, at_step(2.0));
        assert!(part(&second, 1, at_step(1.0)) == 0.0 && waits > 0.1 && waits <= 0.5);
        let left = vec![message("0-1", 2, 0, 20)];
        let third = playing(&view(2, left, Some("0-1")), &played(&second), false);
        assert_eq!([2.0, 3.0].map(|at| part(&third, 0, at_step(at))), [waits, 1.0]);
    }

    #[test]
    fn messages_on_the_clock_move_together_and_stay_in_place_at_a_pause() {
        let view = view(1, vec![message("0-0", 1, 0, 10), message("0-1", 2, 0, 20)], Some("0-0"));
        let moving = playing(&view, &PreviousFrame::default(), true);
        let playhead = at_time(6.0);
        assert_eq!([0, 1].map(|index| part(&moving, index, playhead)), [0.6, 0.3]);
        let mut before = PreviousFrame { playhead, ..played(&moving) };
        for playing in [false, true] {
            let motion = Some(StageMotion { playhead, playing, on_clock: true });
            let next = StageLayout::new(
                &view,
                moving.viewport,
                Language::English,
                &[],
                None,
                motion,
                &before,
            );
            assert_eq!(next.message_positions(playhead), moving.message_positions(playhead));
            assert_eq!(part(&next, 0, at_time(10.0)), if playing { 1.0 } else { 0.6 });
            before.layout = Some(Rc::new(next));
        }
    }

    #[test]
    fn messages_on_one_track_do_not_overlap() {
        let pair = vec![message("0-0", 1, 0, 10), message("0-1", 1, 0, 20)];
        let picture = playing(&view(0, pair, Some("0-0")), &PreviousFrame::default(), false);
        for at in [0.0, 0.3, 1.0] {
            let positions = picture.message_positions(at_step(at));
            let apart = vector_length(Point::new(
                positions[0].x - positions[1].x,
                positions[0].y - positions[1].y,
            ));
            assert!(apart > HIT_RADIUS, "{apart}");
        }
    }

    #[test]
    fn labels_of_moving_messages_never_overlap() {
        let named = |id: &str, to, due| MessageView {
            title: "RequestVote".to_owned(),
            ..message(id, to, 0, due)
        };
        let first = playing(&view(0, Vec::new(), None), &PreviousFrame::default(), false);
        let all = vec![named("0-0", 1, 10), named("0-1", 2, 20), named("0-2", 1, 30)];
        let picture = playing(&view(1, all, Some("0-0")), &played(&first), false);
        let labels_at = |step: f64| -> Vec<Rect> {
            let playhead = at_step(step);
            picture.shown_names(&picture.message_positions(playhead), playhead)
        };
        for tick in 0..=20 {
            let labels = labels_at(1.0 + f64::from(tick) / 20.0);
            for (nth, label) in labels.iter().enumerate() {
                assert!(!labels[..nth].iter().any(|other| other.intersects(label)), "tick {tick}");
            }
        }
        assert!(labels_at(1.0).len() < 3, "they start at one process");
        assert!(labels_at(2.0).len() >= 2, "the waiting ones are labelled");
    }

    #[test]
    fn simultaneous_messages_are_stacked() {
        let all: Vec<_> = (0..9).map(|nth| message(&format!("0-{nth}"), 1, 0, 1000)).collect();
        let view = view(0, all, None);
        let frame = StageViewport::new(
            Size::new(160.0, 100.0),
            &view.processes,
            Look::new(Surface::Workbench, &[]),
            3.0,
        );
        let picture = StageLayout::new(
            &view,
            frame,
            Language::English,
            &[],
            None,
            None,
            &PreviousFrame::default(),
        );
        let counts = picture.channels[0].tokens.iter().map(|token| token.count);
        assert!(counts.clone().sum::<usize>() == 9 && counts.max() >= Some(MIN_STACK_SIZE));
    }

    #[test]
    fn slow_link_has_one_marker_on_the_clock() {
        let sent = |nth: u64| message(&format!("0-{nth}"), 1, nth, 600 + nth);
        let mut slow = RunView::clone(&view(1, (0..60).map(sent).collect(), Some("0-0")));
        slow.processes[1].lag = 600;

        let picture = playing(&IdentityRc::new(slow), &PreviousFrame::default(), true);
        let counts = picture.channels[0].tokens.iter().map(|token| token.count);
        assert_eq!(counts.filter(|count| *count > 0).collect::<Vec<_>>(), [60]);
        assert!(!picture.is_crowded());
    }

    #[test]
    fn held_messages_do_not_move() {
        let held = |id: &str, to| MessageView { held: true, ..message(id, to, 0, 1000) };
        let all = vec![held("0-0", 1), held("0-1", 2), held("0-2", 1)];
        let picture = playing(&view(3, all, None), &PreviousFrame::default(), true);
        assert_eq!(
            picture.message_positions(at_time(0.0)),
            picture.message_positions(at_time(900.0))
        );
    }

    #[test]
    fn partition_forms_groups_but_single_cut_does_not() {
        let mut view =
            RunView { processes: (0..3).map(|p| process(p, 0, 0)).collect(), ..RunView::default() };
        assert!(partition_groups(&view).is_empty());
        view.cuts = vec![(0, 1), (1, 0)];
        assert!(partition_groups(&view).is_empty(), "p2 still hears both");
        view.cuts.extend([(0, 2), (2, 0)]);
        assert_eq!(partition_groups(&view), [vec![0], vec![1, 2]]);
        assert!(
            is_partitioned(&partition_groups(&view), 0, 2)
                && !is_partitioned(&partition_groups(&view), 1, 2)
        );
    }
}
