//! A view change: its cause, each replica's report, and the new primary's decision.

use super::Painter;
use super::sheet::{Layer, Spot, Tone};
use super::votes::join;
use crate::scene::element::rect_element;
use crate::scene::geometry::{Point, Rect};
use bivalent_wire::words::list;
use bivalent_wire::{
    ChangeTrigger, ChartChange, ChartMark, ChartPhase, ChartView, Fate, MarkNote, NewViewChoice,
    say,
};

impl<'a> Painter<'a> {
    pub(super) fn change(&mut self, view: &'a ChartView) {
        let Some((change, band)) = view.change.as_ref().zip(self.columns.band(view)) else {
            return;
        };
        let (language, head, foot) = (self.language, self.frame.head, self.frame.foot);
        let area = Rect::from_edges(band.left, head + 3.0, band.right, foot);
        self.sheet.add(Layer::Bands, rect_element("phases-band", area, 8.0));

        let (x, room) = (band.middle(), band.right - band.left);
        let title = [say!(language, "View change", "视图切换"), say!(language, "Change", "切换")];
        self.sheet.write_best(Tone::Change, &title, &[Spot::middle(x, head + 17.0)], room);
        let trigger = self.trigger(view, change);
        self.sheet.write_best(Tone::Plain, &trigger, &[Spot::middle(x, head + 32.0)], room);

        // A decision may be a little wider than its band, because nothing else is that low.
        let (tone, wordings) = self.decision(view, change);
        let spots = [Spot::middle(x, foot - 7.0)];
        if !self.sheet.write_best(tone, &wordings, &spots, room + 10.0) {
            self.sheet.label(tone, wordings[wordings.len() - 1..].to_vec(), spots.into());
        }
        self.reports(view, change);
    }

    fn trigger(&self, view: &ChartView, change: &ChartChange) -> Vec<String> {
        let language = self.language;
        let cause = match (change.trigger, change.awaited) {
            (None, _) => return vec![say!(language, "without a timeout", "并非因为超时")],
            (Some(ChangeTrigger::ViewChange), _) => {
                let last = view.view - 1;
                say!(language, "no view {last}", "视图 {last} 未开始")
            }
            (_, Some(request)) => {
                let name = self.request_name(request);
                say!(language, "{name} is stuck", "{name} 迟迟未执行")
            }
            (_, None) => say!(language, "a request is stuck", "请求迟迟未执行"),
        };
        vec![
            say!(language, "timeout: {cause}", "超时：{cause}"),
            say!(language, "after a timeout", "由超时引起"),
            say!(language, "timeout", "超时"),
        ]
    }

    fn decision(&self, view: &ChartView, change: &ChartChange) -> (Tone, Vec<String>) {
        let (language, quorum, primary) = (self.language, self.chart.quorum, self.primary(view));
        let name = list(language, view.proposals().iter().map(|it| self.request_name(*it)));
        let lost = change.lost.map_or_default(|it| self.request_name(it));

        let picks = say!(language, "picks {name}", "选 {name}");
        let keeps = say!(language, "keeps {name}", "沿用 {name}");
        let drops = say!(language, "drops {lost}", "丢掉 {lost}");
        let predicates = match change.decision {
            NewViewChoice::Waits(_) if self.is_down(primary) => {
                vec![say!(language, "is down", "已崩溃")]
            }
            NewViewChoice::Waits(heard) if heard >= quorum && self.is_byzantine(primary) => {
                vec![say!(language, "is silent", "保持沉默")]
            }
            NewViewChoice::Waits(heard) if heard >= quorum => {
                vec![
                    say!(language, "needs more reports", "还需要更多报告"),
                    say!(language, "waits", "在等待"),
                ]
            }
            NewViewChoice::Waits(heard) => vec![
                say!(
                    language,
                    "has {heard} of {quorum} reports",
                    "已有 {heard} 份报告，需 {quorum} 份"
                ),
                say!(language, "has {heard} of {quorum}", "已有 {heard}/{quorum}"),
            ],
            NewViewChoice::Keeps => vec![keeps],
            NewViewChoice::KeepsNewer => {
                vec![say!(language, "keeps the newer {name}", "沿用较新的 {name}"), keeps]
            }
            NewViewChoice::IsFree if name.is_empty() => {
                vec![
                    say!(language, "has nothing to keep", "无需沿用请求"),
                    say!(language, "is free", "可任选"),
                ]
            }
            NewViewChoice::IsFree => {
                vec![say!(language, "is free to pick {name}", "可以任选，选了 {name}"), picks]
            }
            NewViewChoice::FillsGap => vec![
                say!(language, "fills the gap with null", "用空请求填补空缺"),
                say!(language, "picks null", "选空请求"),
            ],
            NewViewChoice::Skips => vec![say!(language, "starts later", "从检查点开始")],
            NewViewChoice::Lies => vec![
                say!(language, "proposes {name}", "同时提议 {name}"),
                say!(language, "lies", "说谎"),
            ],
            NewViewChoice::PicksOlder => vec![
                say!(language, "picks the older {name}", "选了较旧的 {name}"),
                say!(language, "picks old {name}", "选旧的 {name}"),
            ],
            NewViewChoice::Believes(liar) => {
                let liar = self.run.name(liar);
                vec![say!(language, "believes {liar}", "轻信 {liar}")]
            }
            NewViewChoice::Drops => vec![drops],
            NewViewChoice::Loses => {
                vec![say!(language, "never hears of {lost}", "没听说过 {lost}"), drops]
            }
            NewViewChoice::LeavesGap => vec![say!(language, "leaves a gap", "留下空缺")],
        };

        let (name, mut wordings) = (self.run.name(primary), Vec::new());
        for predicate in predicates {
            wordings.push(say!(
                language,
                "new primary {name} {predicate}",
                "新主节点 {name} {predicate}"
            ));
            wordings.push(format!("{name} {predicate}"));
        }
        match change.decision {
            // The fault is that of the replicas that forgot.
            NewViewChoice::Loses => (Tone::Fault, wordings),
            wrong if wrong.is_wrong() => (Tone::Fault, self.as_bug(primary, wordings)),
            _ => (Tone::Change, wordings),
        }
    }

    /// Draws what each replica reports, and the way of the reports to the new primary.
    fn reports(&mut self, view: &'a ChartView, change: &ChartChange) {
        let Some(column) = self.columns.span(view, ChartPhase::Report) else { return };
        let Some(target) = self.columns.span(view, ChartPhase::Propose) else { return };
        let primary = self.primary(view);
        let is_tile = view.proposals().len() == 1;
        let edge = if is_tile { target.left } else { target.middle() - 4.0 };
        let tip = Point::new(edge - 1.0, self.y(primary));

        for message in self.messages(view, ChartPhase::Report) {
            let from = Point::new(column.right, self.y(message.from));
            let offset = ((from.y - tip.y) * 0.07).clamp(-self.tile * 0.45, self.tile * 0.45);
            let end = self.draw_arrow(message, from, Point::new(tip.x, tip.y + offset));

            let has_begun = !matches!(change.decision, NewViewChoice::Waits(_));
            let wording = match message.fate {
                Fate::Uncounted => say!(self.language, "not used", "未采用"),
                Fate::InFlight if has_begun => say!(self.language, "too late", "太迟"),
                _ => continue,
            };
            let [left, right] =
                Spot::beside(if message.fate == Fate::Uncounted { from } else { end });
            self.sheet.label(Tone::Plain, vec![wording], vec![right, left]);
        }
        self.label_losses();

        let mut groups = Vec::new();
        for report in self.marks(view, ChartPhase::Report) {
            let is_false = matches!(report.note, Some(MarkNote::Omits | MarkNote::MadeUp));
            let class = match (report.request, is_false) {
                (None, true) => "is-empty is-false",
                (None, false) => "is-empty",
                (Some(_), _) => "",
            };
            let area = self.draw_tile(report, column.middle(), class);
            join(&mut groups, self.report_label(view, report), area);

            // The primary's own report needs no message.
            if report.process == primary {
                let from = Point::new(column.right, tip.y);
                self.sheet.arrow((from, tip), &self.colour(report.request), Fate::Arrived, None);
            }
        }
        self.label_groups(groups);
    }

    fn report_label(&self, view: &ChartView, report: &ChartMark) -> (Tone, Vec<String>) {
        let language = self.language;
        let name = self.request_name(report.request.or(report.other).unwrap_or_default());
        let truthful = || {
            view.marks_of(ChartPhase::Report).filter(|it| it.request.is_some() && it.note.is_none())
        };
        let is_contested = truthful().any(|other| other.request != report.request);
        let lie = |text, short| (Tone::Fault, self.as_lie(text, short));

        match (report.note, report.prepared_in) {
            (Some(MarkNote::Omits), _) if self.is_byzantine(report.process) => {
                lie(say!(language, "hides {name}", "隐瞒 {name}"), say!(language, "lies", "说谎"))
            }
            (Some(MarkNote::Omits), _) => {
                let forgot = say!(language, "forgot {name}", "忘了 {name}");
                let wordings = vec![forgot, say!(language, "forgot", "忘了")];
                (Tone::Fault, self.as_bug(report.process, wordings))
            }
            (Some(MarkNote::MadeUp), _) => {
                lie(say!(language, "made up", "捏造的"), say!(language, "false", "假的"))
            }
            (Some(_), _) => (Tone::Quiet, vec![say!(language, "checkpoint", "检查点")]),
            (None, Some(prepared_in)) if is_contested => {
                let is_newest = truthful().all(|other| other.prepared_in <= report.prepared_in);
                let age = if is_newest {
                    say!(language, "newer", "较新")
                } else {
                    say!(language, "older", "较旧")
                };
                let long = say!(language, "{age}: view {prepared_in}", "{age}：视图 {prepared_in}");
                (Tone::Title, vec![long, age])
            }
            (None, Some(_)) => (Tone::Plain, vec![say!(language, "reports {name}", "报告 {name}")]),
            (None, None) => {
                let long = say!(language, "reports nothing", "报告为空");
                (Tone::Quiet, vec![long, say!(language, "nothing", "无")])
            }
        }
    }
}
