//! The sentences of a chart: its premise, its conclusion, and each replica's state for screen readers.

use super::sheet::{Spot, Tone};
use super::{LINE_HEIGHT, Painter};
use crate::scene::labels::{abbreviation, value_name};
use crate::scene::text::{MIN_FONT_SIZE, bold_width};
use bivalent_wire::compact::CompactSort;
use bivalent_wire::words::{Language, agreeing, capitalize, join_chinese, list, spell_count};
use bivalent_wire::{
    ChartMark, ChartPhase, MarkNote, NULL_REQUEST, OutageKind, PhaseChart, RunView, say,
};

pub(super) fn request_name(run: &RunView, request: u32, language: Language) -> String {
    match request {
        NULL_REQUEST => say!(language, "null", "空请求"),
        _ => value_name(&run.values, request),
    }
}

/// Returns the name of a process, or its abbreviation if the name is wider than `room`.
pub(super) fn short_name(run: &RunView, p: u32, size: f64, room: f64) -> String {
    let name = run.name(p);
    if bold_width(&name, size) <= room {
        return name;
    }
    abbreviation(&name, &Vec::from_iter(run.processes.iter().map(|it| it.name.as_str())))
}

impl Painter<'_> {
    /// Writes the premise above the chart, and the conclusion below it.
    pub(super) fn sentences(&mut self) {
        let language = self.language;
        let PhaseChart { sequence, quorum, replicas, .. } = *self.chart;
        let number = say!(language, "Sequence number {sequence}.", "序号 {sequence}。");
        let short = say!(
            language,
            "A quorum is {quorum} of {replicas}.",
            "法定人数为 {quorum}/{replicas}。"
        );
        let subject = self.subject().unwrap_or_else(|| number.clone());
        let threshold = self.threshold().unwrap_or_else(|| short.clone());
        let omission = self.omission();
        let both =
            |first: &str, second: &str| [first, second].join(language.gap()).trim().to_owned();

        let y = LINE_HEIGHT;
        match self.frame.sentence_lines {
            0 => {
                let wordings =
                    [both(&both(&number, &short), &omission), both(&number, &omission), number];
                self.write_line(Tone::Quiet, &wordings, y);
                return;
            }
            1 => {
                let wordings = [both(&subject, &threshold), both(&number, &short)];
                self.write_line(Tone::Quiet, &wordings, y);
            }
            _ => {
                self.write_line(Tone::Quiet, &[subject, number], y);
                self.write_line(Tone::Quiet, &[threshold, short], y + LINE_HEIGHT);
            }
        }

        let y = self.frame.foot + LINE_HEIGHT + 3.0;
        if let Some((tone, wordings)) = self.conclusion() {
            self.write_line(tone, &wordings, y);
        }
        let margin = self.margin();
        let spots = [Spot::start(margin, y), Spot::end(self.options.width - margin, y)];
        let below = (self.frame.sentence_lines > 1).then(|| Spot::start(margin, y + LINE_HEIGHT));
        if !omission.is_empty() {
            let spots = Vec::from_iter(spots.into_iter().chain(below));
            self.sheet.write_best(Tone::Quiet, &[omission], &spots, f64::MAX);
        }
    }

    fn margin(&self) -> f64 {
        if self.is_narrow() { 14.0 } else { 24.0 }
    }

    /// Writes the first wording that fits on a line, in the largest size at which it does.
    fn write_line(&mut self, tone: Tone, wordings: &[String], y: f64) {
        let (margin, font) = (self.margin(), self.sheet.font);
        for text in wordings.iter().map(|text| join_chinese(text)) {
            let fitting = (self.options.width - 2.0 * margin) / tone.width(&text, 1.0);
            let size = fitting.floor().min(font + 1.0);
            if size >= MIN_FONT_SIZE {
                let size = if tone == Tone::Quiet { size.min(font) } else { size };
                return self.sheet.write(tone, &text, size, Spot::start(margin, y));
            }
        }
    }

    /// Names the requests and the sequence number, if any request has been proposed.
    fn subject(&self) -> Option<String> {
        let (language, sequence) = (self.language, self.chart.sequence);
        let mut names: Vec<String> = Vec::new();
        for request in self.columns.views.iter().flat_map(|view| view.proposals()) {
            let name = self.request_name(request);
            if request != NULL_REQUEST && !names.contains(&name) {
                names.push(name);
            }
        }

        names.compact_sort();
        let all = list(language, &names);
        Some(match names.len() {
            0 => return None,
            1 => say!(
                language,
                "Request {all}, sequence number {sequence}.",
                "请求 {all}，序号 {sequence}。"
            ),
            _ => say!(
                language,
                "Requests {all} compete for sequence number {sequence}.",
                "请求 {all} 争夺序号 {sequence}。"
            ),
        })
    }

    fn byzantine_count(&self) -> u32 {
        (0..self.chart.replicas).filter(|p| self.is_byzantine(*p)).count() as u32
    }

    /// Returns the least number of replicas that two quorums share.
    fn overlap(&self) -> u32 {
        (2 * self.chart.quorum).saturating_sub(self.chart.replicas)
    }

    /// Explains the size of a quorum, or why it does not suffice in this run, if there is a reason.
    fn threshold(&self) -> Option<String> {
        let language = self.language;
        let PhaseChart { quorum, replicas, faults, .. } = *self.chart;
        let up = (0..replicas).filter(|p| !self.is_down(*p)).count() as u32;

        Some(if self.overlap() <= faults {
            say!(
                language,
                "A quorum is only {quorum} of {replicas} replicas.",
                "{replicas} 个副本，法定人数只有 {quorum}。"
            )
        } else if up < quorum {
            let are = agreeing(up, "is", "are");
            say!(
                language,
                "A quorum is {quorum} of {replicas}, but only {up} {are} up.",
                "法定人数为 {quorum}，但只有 {up} 个副本在运行。"
            )
        } else if self.byzantine_count() > faults {
            let liars = agreeing(faults, "liar", "liars");
            say!(
                language,
                "A quorum is {quorum} of {replicas}, which tolerates only {faults} {liars}.",
                "法定人数为 {quorum}/{replicas}，只能容忍 {faults} 个拜占庭节点。"
            )
        } else if faults == 0 {
            return None;
        } else {
            let some = capitalize(&spell_count(faults, language));
            say!(
                language,
                "{some} of {replicas} replicas may be faulty, so a quorum is {quorum}.",
                "{replicas} 个副本中可能有 {faults} 个出错，所以法定人数为 {quorum}。"
            )
        })
    }

    /// Names the views for which there is no room; empty if all are shown.
    fn omission(&self) -> String {
        let is_shown = |view: &&u32| self.columns.views.iter().any(|shown| shown.view == **view);
        let hidden: Vec<&u32> = self.chart.priority.iter().filter(|view| !is_shown(view)).collect();
        match (&hidden[..], hidden.len()) {
            ([], _) => String::new(),
            ([view], _) => say!(self.language, "Not shown: view {view}.", "未画出：视图 {view}。"),
            (_, count) => {
                say!(self.language, "Not shown: {count} views.", "未画出：{count} 个视图。")
            }
        }
    }

    /// Tells of a conflict, or of a lie that has failed.
    fn conclusion(&self) -> Option<(Tone, Vec<String>)> {
        let language = self.language;
        if let Some(conflict) = describe_conflict(self.run, self.chart, language) {
            return Some((Tone::Fault, vec![conflict, say!(language, "Conflict", "冲突")]));
        }

        // Two quorums share a correct replica, which votes for only one request in a view.
        let view = self.columns.views.iter().find(|view| view.proposals().len() > 1)?;
        let mut quorums = view.marks_of(ChartPhase::Prepare).filter(|tally| self.is_quorum(tally));
        let winner = quorums.next()?.request?;
        if self.overlap() <= self.byzantine_count() || quorums.any(|it| it.request != Some(winner))
        {
            return None;
        }

        let losers = view.proposals().into_iter().filter(|request| *request != winner);
        let winner = self.request_name(winner);
        let losers = list(language, losers.map(|request| self.request_name(request)));
        let wordings = vec![
            say!(
                language,
                "The lie fails: {winner} has a quorum, so the proposal of {losers} cannot get one.",
                "欺骗没有得逞：{winner} 已达到法定人数，{losers} 的提议就不可能达到。"
            ),
            say!(
                language,
                "The lie fails: only {winner} can get a quorum.",
                "欺骗没有得逞：只有 {winner} 能达到法定人数。"
            ),
        ];
        Some((Tone::Title, wordings))
    }
}

fn describe_conflict(run: &RunView, chart: &PhaseChart, language: Language) -> Option<String> {
    let [first, second] = &chart.conflict[..] else { return None };
    let [one, other] = [first, second].map(|result| describe_mark(run, chart, result, language));
    let (p, q) = (run.name(first.process), run.name(second.process));
    Some(match p == q {
        true => {
            say!(language, "Conflict: {p} {one}, then {other}.", "冲突：{p} {one}，后来却{other}。")
        }
        false => say!(
            language,
            "Conflict: {p} {one}, but {q} {other}.",
            "冲突：{p} {one}，{q} 却{other}。"
        ),
    })
}

/// Describes a mark as the predicate of a sentence about its process.
pub(super) fn describe_mark(
    run: &RunView,
    chart: &PhaseChart,
    mark: &ChartMark,
    language: Language,
) -> String {
    let name = mark.request.map_or_default(|it| request_name(run, it, language));
    let (count, quorum) = (mark.voters.len(), chart.quorum);
    let voters = list(language, mark.voters.iter().map(|p| run.name(*p)));
    match (mark.phase, mark.note) {
        (ChartPhase::Request, _) => say!(language, "sends {name}", "发出 {name}"),
        (ChartPhase::Report, _) if mark.request.is_none() => {
            say!(language, "reports nothing", "报告为空")
        }
        (ChartPhase::Report, _) => say!(language, "reports {name}", "报告 {name}"),
        (ChartPhase::Propose, _) => say!(language, "proposes {name}", "提议 {name}"),
        (ChartPhase::PrePrepare, None | Some(MarkNote::Swapped)) => {
            say!(language, "receives the proposal {name}", "收到提议 {name}")
        }
        (ChartPhase::PrePrepare, _) => {
            say!(language, "refuses the proposal {name}", "拒绝提议 {name}")
        }
        (ChartPhase::Prepare, _) => say!(
            language,
            "has {count} of {quorum} Prepare votes ({voters})",
            "有 {count} 张准备票（{voters}），需要 {quorum} 张"
        ),
        (ChartPhase::Commit, _) => say!(
            language,
            "has {count} of {quorum} Commit votes ({voters})",
            "有 {count} 张提交票（{voters}），需要 {quorum} 张"
        ),
        (ChartPhase::Execute, None) => say!(language, "executes {name}", "执行 {name}"),
        (ChartPhase::Execute, _) => say!(language, "commits {name}", "提交 {name}"),
        (ChartPhase::Reply, _) => {
            say!(language, "has matching replies from {voters}", "收到 {voters} 的相同应答")
        }
    }
}

/// Describes the chart for screen readers: a text for each process, and then any conflict.
pub fn describe_replicas(run: &RunView, language: Language) -> Vec<String> {
    let Some(chart) = &run.phases else { return Vec::new() };
    let client = chart.client.as_ref().map(|client| client.process);

    let mut texts = Vec::new();
    for p in (0..chart.replicas).chain(client) {
        let (name, mut sentences) = (run.name(p), Vec::new());
        if run.process(p).is_some_and(|process| process.is_byzantine) {
            sentences.push(say!(language, "{name} is Byzantine.", "{name} 是拜占庭节点。"));
        }

        for view in &chart.views {
            let own = || view.marks.iter().filter(|mark| mark.process == p);
            let reports = own().filter(|mark| mark.phase == ChartPhase::Report);
            let marks = reports.chain(own().filter(|mark| mark.phase != ChartPhase::Report));
            let clauses: Vec<String> =
                marks.map(|mark| describe_mark(run, chart, mark, language)).collect();
            if !clauses.is_empty() {
                let (number, english, chinese) =
                    (view.view, list(language, &clauses), clauses.join("，"));
                sentences.push(say!(
                    language,
                    "In view {number}, {name} {english}.",
                    "在视图 {number} 中，{name} {chinese}。"
                ));
            }
        }

        for outage in chart.outages.iter().filter(|it| it.process == p && it.end.is_none()) {
            sentences.push(match outage.kind {
                OutageKind::Crash => say!(language, "{name} has crashed.", "{name} 已崩溃。"),
                OutageKind::Pause => say!(language, "{name} is paused.", "{name} 已暂停。"),
                OutageKind::Partition => say!(language, "{name} is cut off.", "{name} 被隔离。"),
            });
        }
        if sentences.is_empty() {
            sentences.push(say!(language, "{name} has no proposal.", "{name} 还没有提议。"));
        }
        texts.push(join_chinese(&sentences.join(language.gap())));
    }
    texts.extend(describe_conflict(run, chart, language));
    texts
}
