//! The three phases of a view: the proposal, each replica's tallies of votes, and its result.

use super::Painter;
use super::columns::{Form, Span, TALLY_PADDING};
use super::sheet::{Layer, Spot, Tone};
use super::words::{describe_mark, short_name};
use crate::scene::element::{
    circle_element, group_element, path_element, rect_element, text_element,
};
use crate::scene::geometry::{Point, Rect};
use crate::scene::text::{MIN_FONT_SIZE, bold_width};
use bivalent_wire::words::{agreeing, list};
use bivalent_wire::{ChartMark, ChartPhase, ChartView, Fate, MarkNote, say};

/// A crown whose base is centred on the origin.
const CROWN: &str = "M-6 0l-1 -8l4 3.5l3 -5.5l3 5.5l4 -3.5l-1 8z";

/// The marks of a column that are in the same state, and share one label.
pub(super) struct Group {
    tone: Tone,
    wordings: Vec<String>,
    areas: Vec<Rect>,
}

/// Adds a mark to the group with its label.
pub(super) fn join(groups: &mut Vec<Group>, (tone, wordings): (Tone, Vec<String>), area: Rect) {
    match groups.iter_mut().find(|group| group.wordings == wordings) {
        Some(group) => group.areas.push(area),
        None => groups.push(Group { tone, wordings, areas: vec![area] }),
    }
}

impl<'a> Painter<'a> {
    pub(super) fn label_groups(&mut self, groups: Vec<Group>) {
        for Group { tone, wordings, areas } in groups {
            self.sheet.label(tone, wordings, Spot::around(&areas));
        }
    }

    /// Writes the title of a view and the names of its phases.
    pub(super) fn headings(&mut self, view: &'a ChartView) {
        let language = self.language;
        let whole = self.columns.whole(view);
        let left = self.columns.band(view).map_or(whole.left, |band| band.right);
        let has_client = self.columns.span(view, ChartPhase::Request).is_some();
        let is_alone = self.chart.priority == [0];
        if !is_alone && !has_client && left < whole.right {
            let (number, x) = (view.view, f64::midpoint(left, whole.right));
            let title = [say!(language, "View {number}", "视图 {number}")];
            let spot = Spot::middle(x, self.frame.head + 17.0);
            self.sheet.write_best(Tone::Title, &title, &[spot], f64::MAX);
        }

        // A name stands over the tallies of its messages, or else over their arrows.
        let names = [
            (ChartPhase::Request, ChartPhase::Propose, say!(language, "Request", "请求")),
            (ChartPhase::Propose, ChartPhase::PrePrepare, say!(language, "Pre-prepare", "预准备")),
            (ChartPhase::PrePrepare, ChartPhase::Prepare, say!(language, "Prepare", "准备")),
            (ChartPhase::Prepare, ChartPhase::Commit, say!(language, "Commit", "提交")),
            (ChartPhase::Execute, ChartPhase::Reply, say!(language, "Reply", "应答")),
        ];
        let mut placed: Vec<(String, f64)> = Vec::new();
        for (from, to, name) in names {
            let spans = self.columns.span(view, from).zip(self.columns.span(view, to));
            let is_in_band = view.change.is_some() && to == ChartPhase::PrePrepare;
            let has_tallies = matches!(to, ChartPhase::Prepare | ChartPhase::Commit);
            if let Some((from, to)) = spans.filter(|_| !is_in_band) {
                let over_arrows = f64::midpoint(from.right, to.right).max(to.left - 16.0);
                placed.push((name, if has_tallies { to.middle() } else { over_arrows }));
            }
        }

        let y = self.frame.head + if has_client { 17.0 } else { 32.0 };
        let room = Span {
            left: if view.change.is_some() { left + 2.0 } else { 2.0 },
            right: self.next_edge(view),
        };
        if !self.write_in_row(&placed, room, y) {
            let votes = [say!(language, "Votes", "投票")];
            let spot = Spot::middle(f64::midpoint(left, whole.right), y);
            let has_votes = self.columns.span(view, ChartPhase::Prepare).is_some();
            self.sheet.write_best(Tone::Quiet, &votes[..usize::from(has_votes)], &[spot], f64::MAX);
        }
    }

    /// Returns the x coordinate at which the room of a view ends.
    fn next_edge(&self, view: &ChartView) -> f64 {
        let next = self.columns.views.iter().find(|other| other.view > view.view);
        next.and_then(|next| self.columns.band(next)).map_or(self.options.width, |band| band.left)
            - 2.0
    }

    /// Writes words in one size, each as near to its centre as the others allow. Returns false if
    /// they do not fit into `room`.
    fn write_in_row(&mut self, words: &[(String, f64)], room: Span, y: f64) -> bool {
        const GAP: f64 = 5.0;
        let length = |size| {
            words.iter().map(|(word, _)| Tone::Quiet.width(word, size) + GAP).sum::<f64>() - GAP
        };
        let sizes = [self.sheet.font, MIN_FONT_SIZE];
        let Some(size) = sizes.into_iter().find(|size| length(*size) <= room.right - room.left)
        else {
            return false;
        };

        let (mut left, mut remaining) = (room.left, length(size));
        for (word, centre) in words {
            let width = Tone::Quiet.width(word, size);
            let start = (centre - width / 2.0).min(room.right - remaining).max(left);
            self.sheet.write(Tone::Quiet, word, size, Spot::middle(start + width / 2.0, y));
            (left, remaining) = (start + width + GAP, remaining - width - GAP);
        }
        true
    }

    /// Draws the primary, and its proposal as each backup has received it.
    pub(super) fn proposal(&mut self, view: &'a ChartView) {
        let Some(source) = self.columns.span(view, ChartPhase::Propose) else { return };
        let primary = self.primary(view);
        if self.rows.contains(&primary) {
            self.draw_primary(view, source.middle());
        }
        let Some(column) = self.columns.span(view, ChartPhase::PrePrepare) else { return };

        let from = Point::new(source.right - 1.0, self.y(primary));
        for message in self.messages(view, ChartPhase::PrePrepare) {
            let (y, has_tile) =
                (self.y(message.to), view.mark(ChartPhase::PrePrepare, message.to).is_some());
            let to = match has_tile || !self.is_byzantine(message.to) {
                true => Point::new(column.left - 1.0, y + ((from.y - y) * 0.06).clamp(-7.0, 7.0)),
                false => Point::new(column.middle() - 4.0, y + (from.y - y).clamp(-2.0, 2.0)),
            };
            let end = self.draw_arrow(message, from, to);
            match message.fate {
                Fate::Arrived if !has_tile => {
                    _ = self.draw_dot(message.to, message.ended, column.middle())
                }
                Fate::Uncounted => {
                    let wording = vec![say!(self.language, "ignored", "被忽略")];
                    let spots = Spot::around(&[Rect::square(end, 4.0)]);
                    self.sheet.label(Tone::Quiet, wording, spots);
                }
                _ => {}
            }
        }
        self.label_losses();

        let mut groups = Vec::new();
        for mark in self.marks(view, ChartPhase::PrePrepare) {
            let is_refused = mark.note.is_some_and(|note| note != MarkNote::Swapped);
            let area =
                self.draw_tile(mark, column.middle(), if is_refused { "is-refused" } else { "" });
            if let Some(wordings) = self.proposal_note(mark) {
                join(&mut groups, (Tone::Fault, wordings), area);
            }
        }
        self.label_groups(groups);
    }

    fn draw_primary(&mut self, view: &'a ChartView, x: f64) {
        let (language, primary) = (self.language, self.primary(view));
        let proposals: Vec<&ChartMark> = view.marks_of(ChartPhase::Propose).collect();
        let area = match (&view.change, &proposals[..]) {
            (Some(_), [proposal]) => self.draw_tile(proposal, x, ""),
            (_, [first, ..]) => self.draw_dot(primary, first.step, x),
            (_, []) => {
                let centre = Point::new(x, self.y(primary));
                self.sheet
                    .add(Layer::Marks, circle_element("phases-dot", 4.0).translated_to(centre));
                Rect::square(centre, 4.0)
            }
        };
        let base = Point::new(x, area.min.y - 2.5);
        self.sheet.add(Layer::Marks, path_element("phases-crown", CROWN).translated_to(base));
        let crown = Rect::from_centre(Point::new(x, base.y - 5.0), 7.0, 5.0);
        self.sheet.reserve(area.joined_with(&crown));
        if view.change.is_some() {
            return;
        }

        let is_replaced = self.chart.priority.iter().any(|later| *later > view.view);
        let (tone, wordings) = match proposals.len() {
            2.. => {
                let names =
                    list(language, view.proposals().iter().map(|it| self.request_name(*it)));
                let lies = say!(language, "primary lies", "主节点说谎");
                let both =
                    say!(language, "{lies}: it proposes {names}", "{lies}：同时提议 {names}");
                (Tone::Fault, vec![both, lies, say!(language, "lies", "说谎")])
            }
            0 if is_replaced && self.is_byzantine(primary) => {
                let long = say!(language, "primary proposes nothing", "主节点不作提议");
                let broken = say!(language, "primary\nis silent", "主节点\n不提议");
                (Tone::Fault, vec![long, broken, say!(language, "silent", "沉默")])
            }
            _ => (Tone::Quiet, vec![say!(language, "primary", "主节点")]),
        };
        let above = Spot::above(Rect::from_centre(Point::new(x, base.y - 3.0), 7.0, 5.0));
        let beside = Spot::above(Rect::square(Point::new(x + 11.0, area.min.y), 0.0));
        self.sheet.label(tone, wordings, vec![beside[1], above[1], above[0]]);
    }

    fn proposal_note(&self, mark: &ChartMark) -> Option<Vec<String>> {
        let language = self.language;
        let reason = match mark.note? {
            MarkNote::BadDigest => say!(language, "bad digest", "摘要不符"),
            MarkNote::BadMac => say!(language, "bad MAC", "MAC 无效"),
            MarkNote::TooHigh => say!(language, "too high", "超出水位"),
            MarkNote::Swapped => {
                let (named, attached) =
                    (self.request_name(mark.request?), self.request_name(mark.other?));
                return Some(vec![
                    say!(
                        language,
                        "gets {attached} under {named}'s digest",
                        "摘要是 {named}，内容却是 {attached}"
                    ),
                    say!(language, "really {attached}", "实为 {attached}"),
                ]);
            }
            _ => say!(language, "invalid", "无效"),
        };
        Some(vec![say!(language, "refused: {reason}", "拒绝：{reason}"), reason])
    }

    /// Draws one round of votes: the tallies, and the arrows that lead to them.
    pub(super) fn votes(&mut self, view: &'a ChartView, phase: ChartPhase) {
        let before = match phase {
            ChartPhase::Prepare => ChartPhase::PrePrepare,
            _ => ChartPhase::Prepare,
        };
        let spans = self.columns.span(view, before).zip(self.columns.span(view, phase));
        let Some((source, column)) = spans else { return };

        let (mut groups, mut areas) = (Vec::new(), Vec::new());
        for tally in self.marks(view, phase) {
            let area = self.draw_tally(view, tally, column.left, self.chart.quorum);
            areas.push(area);
            if let Some(label) = self.tally_label(view, tally) {
                join(&mut groups, label, area);
            }
        }
        self.label_groups(groups);
        if phase == ChartPhase::Prepare {
            self.explain_primarys_vote(view, &areas);
        }

        let mut dots: Vec<(u32, Rect)> = Vec::new();
        for message in self.messages(view, phase) {
            let mut from = Point::new(source.right, self.y(message.from));
            if view.mark(before, message.from).is_none() {
                // A Prepare leaves from the dot at which its proposal has arrived.
                let x =
                    if phase == ChartPhase::Prepare { source.middle() } else { source.right - 4.0 };
                let dot = self.draw_dot(message.from, message.sent, x);
                from = dot.centre();
                if !dots.contains(&(message.from, dot)) {
                    dots.push((message.from, dot));
                }
            }

            // The arrowheads at one tally are spread out, so that they can be counted too.
            let y = self.y(message.to);
            let spread = if self.columns.form(view) == Form::Dot { 3.0 } else { self.tile * 0.4 };
            let offset = (from.y - y) / (self.frame.pitch * (self.rows.len() - 1) as f64) * 1.5;
            let to = Point::new(column.left - 1.5, y + spread * offset.clamp(-1.0, 1.0));
            self.draw_arrow(message, from, to);
        }
        self.label_losses();

        let mut groups = Vec::new();
        for (sender, dot) in dots {
            if let Some(label) = self.dot_label(view, phase, sender) {
                join(&mut groups, label, dot);
            }
        }
        for Group { tone, wordings, areas } in groups {
            let beside = areas.iter().map(|dot| Spot::above(*dot)[1]);
            self.sheet.label(tone, wordings, beside.chain(Spot::around(&areas)).collect());
        }
    }

    /// Returns the label of the dot from which a replica without a tally sends its votes.
    fn dot_label(
        &self,
        view: &ChartView,
        phase: ChartPhase,
        sender: u32,
    ) -> Option<(Tone, Vec<String>)> {
        let language = self.language;
        let sent =
            |phase| view.messages.iter().filter(move |it| (it.phase, it.from) == (phase, sender));
        let request = sent(phase).find_map(|it| it.request);
        if sent(phase).all(|it| it.request == request) {
            let name = self.request_name(request.unwrap_or_default());
            let long = say!(language, "sends Commits for {name}", "为 {name} 发出提交票");
            let wordings = vec![long, say!(language, "sends Commits", "发出提交票")];

            // The arrow of the proposal explains the dot from which Prepares leave.
            return (phase == ChartPhase::Commit).then_some((Tone::Plain, wordings));
        }

        // The lie stands out in the first round in which it appears.
        let is_told = phase == ChartPhase::Commit && sent(ChartPhase::Prepare).next().is_some();
        let both = say!(language, "votes for both", "两边都投票");
        if is_told {
            return Some((Tone::Plain, vec![both, say!(language, "votes", "投票")]));
        }
        Some((Tone::Fault, self.as_lie(both, say!(language, "lies", "说谎"))))
    }

    /// Draws a box with a slot for each vote that is needed, or else a dot. Returns its area.
    pub(super) fn draw_tally(
        &mut self,
        view: &ChartView,
        tally: &ChartMark,
        left: f64,
        slots: u32,
    ) -> Rect {
        let (y, width) = (self.y(tally.process), self.columns.tally_width(view, slots));
        let is_full = tally.voters.len() as u32 >= slots;
        let group = group_element("phases-tally")
            .with_class(&self.colour(tally.request))
            .with_class_if(is_full, "is-full");
        let centre = Point::new(left + width / 2.0, y);
        let Some(slot) = self.columns.slot_width(view) else {
            let area = Rect::square(centre, width / 2.0);
            let dot = circle_element("phases-tally-dot", width / 2.0 - 0.5).translated_to(centre);
            self.place(tally.process, tally.step, area, group.with_children([dot]));
            return area;
        };

        let is_named = self.columns.form(view) == Form::Named;
        let half = if is_named { self.tile / 2.0 + 1.0 } else { 7.5 };
        let area = Rect::from_centre(centre, width / 2.0, half);
        let mut parts = vec![rect_element("phases-box", area, 4.5)];
        for index in 0..slots as usize {
            let x = left + TALLY_PADDING + slot * (index as f64 + 0.5);
            let cell = Rect::from_centre(Point::new(x, y), slot / 2.0 - 0.7, half - 2.6);
            let voter = tally.voters.get(index);
            let class = if voter.is_some() { "phases-vote" } else { "phases-slot" };
            parts.push(rect_element(class, cell, 2.5));
            let room = slot - 1.0;
            let name =
                voter.filter(|_| is_named).map(|p| short_name(self.run, *p, MIN_FONT_SIZE, room));
            if let Some(name) = name.filter(|name| bold_width(name, MIN_FONT_SIZE) <= room) {
                let name = text_element("phases-letter", Point::new(x, y + 3.4), name);
                parts.push(name.with_attribute("font-size", MIN_FONT_SIZE));
            }
        }
        self.place(tally.process, tally.step, area, group.with_children(parts));
        area
    }

    /// Says why the primary is in the tallies of Prepares, although it sends none.
    fn explain_primarys_vote(&mut self, view: &ChartView, tallies: &[Rect]) {
        let is_named = |view: &&&ChartView| {
            self.columns.form(view) == Form::Named
                && view.marks_of(ChartPhase::Prepare).next().is_some()
        };
        if self.columns.views.iter().find(is_named).is_none_or(|first| first.view != view.view) {
            return;
        }

        let (language, primary) = (self.language, self.run.name(self.primary(view)));
        let wordings = vec![
            say!(language, "{primary}'s proposal is its vote", "{primary} 的提议就是它的一票"),
            say!(language, "{primary}'s proposal\nis its vote", "{primary} 的提议\n就是它的一票"),
        ];
        let spots = tallies.iter().take(2).flat_map(|area| Spot::above(*area)).collect();
        self.sheet.label(Tone::Quiet, wordings, spots);
    }

    /// Returns the label of a tally, unless a result or another tally says more.
    fn tally_label(&self, view: &ChartView, tally: &ChartMark) -> Option<(Tone, Vec<String>)> {
        let (language, quorum) = (self.language, self.chart.quorum);
        let (count, name) = (tally.voters.len() as u32, self.request_name(tally.request?));
        let noun = agreeing(count, "vote", "votes");
        let votes = say!(language, "{count} {noun}", "{count} 票");
        let is_contested = view.proposals().len() > 1;
        let described = match is_contested {
            true => say!(language, "{votes} for {name}", "{name} 得 {votes}"),
            false => votes.clone(),
        };

        if tally.note == Some(MarkNote::Late) {
            let long = say!(language, "prepared after its report", "报告之后才准备好");
            let broken = say!(language, "prepared after\nits report", "报告之后\n才准备好");
            let wordings = vec![long, broken, say!(language, "late", "太迟")];
            return Some((Tone::Fault, self.as_bug(tally.process, wordings)));
        }
        if self.is_quorum(tally) {
            let has_results = view.marks_of(ChartPhase::Execute).next().is_some();
            let state = match tally.phase {
                ChartPhase::Prepare => say!(language, "prepared", "已准备"),
                _ if has_results => return None,
                _ => say!(language, "committed again", "再次提交"),
            };
            let long = say!(language, "{described}: {state}", "{described}：{state}");
            let broken = say!(language, "{votes}:\n{state}", "{votes}：\n{state}");
            return Some((Tone::Plain, vec![long, broken, votes]));
        }

        // Of the tallies that are short, only the fullest for each request is labelled.
        let is_fuller =
            |it: &ChartMark| it.request == tally.request && it.voters.len() > tally.voters.len();
        let has_result = view.mark(ChartPhase::Execute, tally.process).is_some();
        if has_result || view.marks_of(tally.phase).any(|it| is_fuller(it) && !self.is_quorum(it)) {
            return None;
        }

        let incoming =
            || view.messages.iter().filter(|it| (it.phase, it.to) == (tally.phase, tally.process));
        let is_open = self.chart.priority.iter().all(|other| *other <= view.view);
        let rival = incoming().find(|it| it.fate == Fate::Uncounted && it.request != tally.request);
        let may_fill =
            view.messages.iter().any(|it| it.fate == Fate::InFlight && it.request == tally.request);
        if is_open && may_fill && rival.is_none() {
            let long = say!(language, "{count} of {quorum} votes", "{count} 票，需 {quorum} 票");
            return Some((Tone::Quiet, vec![long, votes]));
        }

        let only = say!(language, "only {described}", "仅 {votes}");
        let reason = match rival.and_then(|it| it.request) {
            Some(other) => {
                let other = self.request_name(other);
                Some(say!(language, "votes for {other} do not count", "投给 {other} 的票不算"))
            }
            None if incoming().any(|it| it.fate == Fate::Uncounted) => {
                Some(say!(language, "faint votes were ignored", "淡色的票被忽略"))
            }
            None => None,
        };
        let long = reason.map(|reason| say!(language, "{only};\n{reason}", "{only}，\n{reason}"));
        Some((Tone::Plain, long.into_iter().chain([only, votes]).collect()))
    }

    /// Draws what each correct replica has committed or executed.
    pub(super) fn results(&mut self, view: &'a ChartView) {
        let Some(column) = self.columns.span(view, ChartPhase::Execute) else { return };
        let mut groups = Vec::new();
        for result in self.marks(view, ChartPhase::Execute) {
            let mut area = self.draw_tile(result, column.middle(), "phases-result");
            if !self.chart.conflict.is_empty() {
                area = area.grown_by(3.0);
                self.sheet.add(Layer::Marks, rect_element("phases-conflict", area, 6.5));
                self.sheet.reserve(area);
            } else if result.note.is_none() {
                self.draw_check(Point::new(area.max.x, area.min.y + 1.0));
            }
            join(&mut groups, self.result_label(view, result), area);
        }
        self.label_groups(groups);
    }

    pub(super) fn draw_check(&mut self, centre: Point) {
        let parts = [circle_element("", 6.0), path_element("", "M-2.7 0l2 2.1l3.4 -4")];
        let check = group_element("phases-check").translated_to(centre).with_children(parts);
        self.sheet.add(Layer::Marks, check);
        self.sheet.reserve(Rect::square(centre, 5.0));
    }

    fn result_label(&self, view: &ChartView, result: &ChartMark) -> (Tone, Vec<String>) {
        let language = self.language;
        let name = self.request_name(result.request.unwrap_or_default());
        let tally = view.mark(ChartPhase::Commit, result.process);
        let count = tally.map_or(0, |tally| tally.voters.len() as u32);
        let noun = agreeing(count, "vote", "votes");
        let action = describe_mark(self.run, self.chart, result, language);

        if count < self.chart.quorum {
            let long = say!(
                language,
                "{action} with\nonly {count} Commit {noun}",
                "仅凭 {count} 张提交票\n就{action}"
            );
            let broken = say!(language, "{action}\ntoo early", "过早\n{action}");
            let wordings = vec![long, broken, say!(language, "too early", "过早")];
            let mut wordings = self.as_bug(result.process, wordings);
            wordings.push(name);
            return (Tone::Fault, wordings);
        }
        if !self.chart.conflict.is_empty() {
            return (Tone::Fault, vec![action, name]);
        }

        let (tone, state) = match result.note {
            None => (Tone::Result, say!(language, "executed", "已执行")),
            Some(_) => (Tone::Plain, say!(language, "committed", "已提交")),
        };
        (tone, vec![say!(language, "{count} {noun}: {state}", "{count} 票：{state}"), state])
    }
}
