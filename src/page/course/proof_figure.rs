//! The three static figures of the FLP proof. Each has a part that appears with the answer.

use crate::components::{format_tenths, render_svg_element};
use bivalent_draw::{Point, draw_value_badge, value_class};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ProofFigure, phrase, say};
use yew::prelude::*;

/// Paxos's values X and Y.
const X: u32 = 1;
const Y: u32 = 2;
const VALUE_NAMES: [&str; 3] = ["", "X", "Y"];

/// The radius of a configuration.
const RADIUS: f64 = 20.0;
/// The distance between a configuration's centre and the ends of its arrows.
const CLEARANCE: f64 = 28.0;
const LINE_HEIGHT: f64 = 20.0;

/// Renders a figure, with its conclusion if `is_answered`.
pub fn render_figure(figure: ProofFigure, is_answered: bool, language: Language) -> Html {
    let content = match figure {
        ProofFigure::InitialConfigurations => initial_configurations(is_answered, language),
        ProofFigure::CommutingSteps => commuting_steps(is_answered, language),
        ProofFigure::CriticalStep => critical_step(is_answered, language),
    };
    html! {
        <svg class="proof-figure" viewBox="0 0 680 380" role="img" aria-label={figure_caption(figure, is_answered).say(language)}>
            { content }
        </svg>
    }
}

/// Returns the sentence below a figure.
pub fn figure_caption(figure: ProofFigure, is_answered: bool) -> Phrase {
    match (figure, is_answered) {
        (ProofFigure::InitialConfigurations, false) => phrase!(
            "Neighbours differ in one proposal. XXX leads to X, and XXY to Y.",
            "相邻的初始格局只差一个提议。XXX 通向 X，XXY 通向 Y。"
        ),
        (ProofFigure::InitialConfigurations, true) => phrase!(
            "XXY can lead to Y and to X. It is a bivalent initial configuration.",
            "XXY 既能通向 Y，也能通向 X，所以是二价的初始格局。"
        ),
        (ProofFigure::CommutingSteps, false) => {
            phrase!("p1 receives its prepare first, and then p2.", "p1 先收到准备消息，p2 后收到。")
        }
        (ProofFigure::CommutingSteps, true) => phrase!(
            "Steps of different processes commute: their order leaves no trace.",
            "不同进程的步骤可以交换：谁先谁后，结果都一样。"
        ),
        (ProofFigure::CriticalStep, false) => phrase!(
            "Suppose that m leaves only Y if it arrives now, and only X after step e.",
            "假设 m 立刻到达就只剩 Y，在步骤 e 之后到达就只剩 X。"
        ),
        (ProofFigure::CriticalStep, true) => phrase!(
            "The others cannot have decided if p still settles the value. So m can always arrive with both values still possible.",
            "既然结果仍取决于 p，其他进程就不可能已经决定。所以总能让 m 到达，而两个值仍都有可能。"
        ),
    }
}

fn initial_configurations(is_answered: bool, language: Language) -> Html {
    const PROPOSALS: [[u32; 3]; 4] = [[X, X, X], [X, X, Y], [X, Y, Y], [Y, Y, Y]];
    const DECISIONS: [u32; 4] = [X, Y, Y, Y];
    const BIVALENT: usize = 1;
    let names = VALUE_NAMES.map(str::to_owned);
    let column = |index: usize| {
        let proposal = |(process, value): (u32, u32)| {
            let x = 34.0 * (f64::from(process) - 1.0);
            html! {
                <>
                    { label("middle", Point::new(x, 40.0), format!("p{process}")) }
                    { render_svg_element(&draw_value_badge(&names, value, Point::new(x, 75.0), 12.0, false)) }
                </>
            }
        };
        let decision = Point::new(0.0, 190.0);
        html! {
            <g transform={format!("translate({})", 165 + 142 * index)}>
                if index > 0 { <path class="proof-neighbour" d="M-86 75h30" /> }
                <rect class={classes!("proof-neighbour", (is_answered && index == BIVALENT).then_some("first"))}
                    x="-56" y="51" width="112" height="48" rx="12" />
                { for (0..).zip(PROPOSALS[index]).map(proposal) }
                { arrow("strong", Point::new(0.0, 75.0), decision) }
                { univalent(decision, DECISIONS[index]) }
            </g>
        }
    };
    let shared = Point::new(232.0, 315.0);
    html! {
        <>
            { label("", Point::new(14.0, 71.0), say!(language, "Initial\nvalues", "初始\n提议")) }
            { label("", Point::new(14.0, 186.0), say!(language, "None\nis slow", "没有进程\n迟缓")) }
            { for (0..PROPOSALS.len()).map(column) }
            if is_answered {
                { label("", Point::new(14.0, 311.0), say!(language, "p2 is\nsilent", "p2\n沉默")) }
                { arrow("first dashed", Point::new(192.0, 75.0), shared) }
                { arrow("first dashed", Point::new(280.0, 75.0), shared) }
                { univalent(shared, X) }
                { label("first", Point::new(268.0, 311.0), say!(language,
                    "p0 and p1 cannot tell the first two apart,\nso they decide X from both.",
                    "p0 和 p1 分不清前两个格局，\n所以两种情况下都决定 X。")) }
            }
        </>
    }
}

fn commuting_steps(is_answered: bool, language: Language) -> Html {
    let [top, bottom] = [45.0, 330.0].map(|y| Point::new(340.0, y));
    let [left, right] = [160.0, 520.0].map(|x| Point::new(x, 188.0));
    let receives = |name: &str| say!(language, "{name} receives", "{name} 收到");
    let promised = |name: &str| say!(language, "{name} has\npromised", "{name}\n已承诺");
    html! {
        <>
            { for [top, left, bottom].map(|at| circle("", at, RADIUS)) }
            { label("", Point::new(374.0, 40.0), say!(language, "Both prepares are on their way", "两条准备消息都在途中")) }
            { arrow("first", top, left) }
            { label("first end", Point::new(232.0, 104.0), receives("p1")) }
            { label("end", Point::new(130.0, 184.0), promised("p1")) }
            { arrow("second", left, bottom) }
            { label("second end", Point::new(232.0, 282.0), receives("p2")) }
            if is_answered {
                { circle("", right, RADIUS) }
                { arrow("second", top, right) }
                { label("second", Point::new(448.0, 104.0), receives("p2")) }
                { label("", Point::new(550.0, 184.0), promised("p2")) }
                { arrow("first", right, bottom) }
                { label("first", Point::new(448.0, 282.0), receives("p1")) }
                { circle("", bottom, RADIUS + 5.0) }
                { label("strong", Point::new(378.0, 344.0), say!(language, "The same configuration", "同一个格局")) }
            }
        </>
    }
}

fn critical_step(is_answered: bool, language: Language) -> Html {
    let [upper, lower] =
        [90.0, 280.0].map(|y| [110.0, 300.0, 440.0, 580.0].map(|x| Point::new(x, y)));
    let step = |class: &'static str, name: &str, from: Point, to: Point| {
        let middle = Point::new((from.x + to.x) / 2.0, from.y - 12.0);
        html! { <>{ arrow(class, from, to) }{ label(classes!(class, "middle", "symbol"), middle, name.to_owned()) }</> }
    };
    let row = |[only_y, start, after_e, only_x]: [Point; 4]| {
        html! {
            <>
                { step("first", "m", start, only_y) }
                { step("second", "e", start, after_e) }
                { step("first", "m", after_e, only_x) }
                { univalent(only_y, Y) }
                { for [start, after_e].map(|at| circle("", at, RADIUS)) }
                { univalent(only_x, X) }
            </>
        }
    };
    let [only_y, start, _, only_x] = upper;
    let [_, decided, ..] = lower;
    let above = |at: Point, text| label("middle", Point::new(at.x, at.y - 36.0), text);
    let half = |value: u32, sweep: u8| {
        let outline =
            format!("M{} {}m0 -{RADIUS}a1 1 0 0 {sweep} 0 {}z", start.x, start.y, 2.0 * RADIUS);
        html! { <path class={classes!("proof-half", value_class(value))} d={outline} /> }
    };
    html! {
        <>
            { half(Y, 0) }{ half(X, 1) }
            { row(upper) }
            { above(only_y, say!(language, "Only Y", "只剩 Y")) }
            { above(start, say!(language, "Bivalent", "二价")) }
            { above(only_x, say!(language, "Only X", "只剩 X")) }
            if is_answered {
                { for [only_y, start, only_x].map(|at| arrow("dashed", at, Point::new(at.x, decided.y))) }
                { label("", Point::new(312.0, 178.0), say!(language, "The others decide,\nwhile p is silent", "p 沉默期间，\n其他进程做出决定")) }
                { row(lower) }
                { circle("absurd", decided, RADIUS + 5.0) }
                { label("strong middle", Point::new(decided.x, decided.y + 6.0), "?".to_owned()) }
                { label("absurd middle", Point::new(decided.x, 338.0), say!(language,
                    "Already decided, yet both X and Y can follow", "已经做出决定，之后却仍可能是 X 或 Y")) }
            }
        </>
    }
}

fn circle(class: &'static str, at: Point, radius: f64) -> Html {
    html! {
        <circle class={classes!("proof-node", class)} cx={format_tenths(at.x)} cy={format_tenths(at.y)} r={format_tenths(radius)} />
    }
}

/// A configuration from which only `value` can be decided.
fn univalent(at: Point, value: u32) -> Html {
    html! {
        <g class={value_class(value)}>
            { circle("", at, RADIUS) }
            { label("strong middle", Point::new(at.x, at.y + 6.0), VALUE_NAMES[value as usize].to_owned()) }
        </g>
    }
}

/// An arrow between the configurations that are centred at `from` and `to`.
fn arrow(class: &'static str, from: Point, to: Point) -> Html {
    let (across, down) = (to.x - from.x, to.y - from.y);
    let tip = across.hypot(down) - CLEARANCE;
    let angle = down.atan2(across).to_degrees();
    html! {
        <g {class} transform={format!("translate({} {}) rotate({angle:.1})", from.x, from.y)}>
            <path class="proof-shaft" d={format!("M{CLEARANCE} 0H{:.1}", tip - 8.0)} />
            <path class="proof-head" d={format!("M{tip:.1} 0l-11 -5v10z")} />
        </g>
    }
}

/// A text of one or more lines, whose first baseline is at `at`.
fn label(class: impl Into<Classes>, at: Point, text: String) -> Html {
    let line = |(index, words): (u32, &str)| {
        html! { <tspan x={format_tenths(at.x)} y={format_tenths(at.y + LINE_HEIGHT * f64::from(index))}>{ words }</tspan> }
    };
    let class: Classes = class.into();
    html! { <text class={classes!("proof-label", class)}>{ for (0..).zip(text.lines()).map(line) }</text> }
}
