//! Compares two branches of a run: where they diverge and how their results differ.

use crate::components::{ValueBadge, VerdictStrip, icons};
use crate::context::{PageContext, use_page_context};
use crate::state::{IdentityRc, LayoutAction};
use crate::texts;
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{BranchComparison, Command, ComparedBranch, PropertyStatus};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

const COMPARISON: Phrase = phrase!("How the two runs differ", "两次运行有何不同");
const FROM_THE_START: Phrase = phrase!("They differ from the start.", "两次运行从一开始就不同。");
const IDENTICAL: Phrase = phrase!("They are identical, step for step.", "两次运行每一步都相同。");
const SAME_VERDICTS: Phrase = phrase!(
    "Every property ends with the same verdict in both.",
    "到最后，所有性质在两边的结论都相同。"
);
const ENDS: Phrase = phrase!("nothing: the run ends here", "没有了：运行到此结束");
const DECIDED: Phrase = phrase!("decided", "决定");
const NO_DECISION: Phrase = phrase!("no process decided", "没有进程决定");
const MESSAGES: Phrase = phrase!("messages sent", "发出的消息");
const TIME: Phrase = phrase!("time taken", "用时");
const STEPS: Phrase = phrase!("steps", "步数");
const GO: Phrase = phrase!("Go to where they diverge", "转到分叉处");
const DIFFERS: Phrase = phrase!("differs", "不同");

#[derive(PartialEq, Properties)]
pub struct BranchDiffProps {
    pub comparison: IdentityRc<BranchComparison>,
}

/// A table that compares two branches row by row.
#[component]
pub fn BranchDiff(props: &BranchDiffProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let BranchComparison { same_until, left, right } = &*props.comparison;
    let divergence = same_until.map_or(0, |same| same + 1);
    let steps = left.step.max(right.step);
    html! {
        <section class="compared" aria-label={COMPARISON.say(language)}>
            <h3>{ COMPARISON.say(language) }</h3>
            <p role="status">{ summary(language, &props.comparison) }</p>
            <div class="compared-room" tabindex="0" role="region" aria-label={COMPARISON.say(language)}>
                <table>
                    <thead>
                        <tr>
                            <td></td>
                            <th scope="col">{ &left.branch.title }</th>
                            <th scope="col">{ &right.branch.title }</th>
                        </tr>
                    </thead>
                    <tbody>
                        { row(language, texts::format_step_number(language, divergence),
                            (diverging_event(language, left), diverging_event(language, right)),
                            left.parts_with != right.parts_with) }
                        { for left.lanes.iter().zip(&right.lanes)
                            .map(|(a, b)| property_row(language, a, b, steps)) }
                        { row(language, DECIDED.say(language).to_owned(),
                            (decided(page, left), decided(page, right)),
                            left.decided != right.decided) }
                        { row(language, MESSAGES.say(language).to_owned(),
                            (html! { left.messages }, html! { right.messages }),
                            left.messages != right.messages) }
                        { row(language, TIME.say(language).to_owned(),
                            (html! { texts::format_virtual_time(language, left.time) },
                                html! { texts::format_virtual_time(language, right.time) }),
                            left.time != right.time) }
                        { row(language, STEPS.say(language).to_owned(),
                            (html! { left.step }, html! { right.step }), left.step != right.step) }
                    </tbody>
                    <tfoot>
                        <tr>
                            <td></td>
                            <td>{ go_to_divergence(page, left, divergence) }</td>
                            <td>{ go_to_divergence(page, right, divergence) }</td>
                        </tr>
                    </tfoot>
                </table>
            </div>
        </section>
    }
}

/// Summarizes the comparison in two sentences.
fn summary(language: Language, comparison: &BranchComparison) -> String {
    let BranchComparison { same_until, left, right } = comparison;
    if left.parts_with.is_none() && right.parts_with.is_none() {
        return IDENTICAL.say(language).to_owned();
    }
    let common = match same_until {
        Some(step) => say!(
            language,
            "Up to step {step} they are identical, event for event.",
            "到第 {step} 步为止，两次运行的每个事件都相同。"
        ),
        None => FROM_THE_START.say(language).to_owned(),
    };
    let pairs = left.lanes.iter().zip(&right.lanes);
    let differing = pairs.filter(|(a, b)| a.verdict != b.verdict).map(|(a, b)| {
        let lane = &a.title;
        let one = &a.verdict_title;
        let other = &b.verdict_title;
        say!(
            language,
            "{lane} ({one} on the left, {other} on the right)",
            "{lane}（左边{one}，右边{other}）"
        )
    });
    let differing: Vec<String> = differing.collect();
    let verdicts = if differing.is_empty() {
        SAME_VERDICTS.say(language).to_owned()
    } else {
        let which = list(language, differing);
        say!(language, "Their verdicts differ on {which}.", "结论不同的有：{which}。")
    };
    let space = if language == Language::English { " " } else { "" };
    format!("{common}{space}{verdicts}")
}

fn row(language: Language, title: String, (left, right): (Html, Html), differs: bool) -> Html {
    html! {
        <tr class={classes!(differs.then_some("differs"))}>
            <th scope="row">
                { title }
                if differs { <span class="hidden">{ ", " }{ DIFFERS.say(language) }</span> }
            </th>
            <td>{ left }</td>
            <td>{ right }</td>
        </tr>
    }
}

fn diverging_event(language: Language, side: &ComparedBranch) -> Html {
    match &side.parts_with {
        Some(text) => html! { text.clone() },
        None => html! { ENDS.say(language) },
    }
}

/// Renders a row with a property's verdict, final and at each step, in both branches.
fn property_row(
    language: Language,
    left: &PropertyStatus,
    right: &PropertyStatus,
    steps: u32,
) -> Html {
    let show = |lane: &PropertyStatus| {
        html! {
            <>
                <span class="compared-verdict">
                    { icons::verdict(lane.verdict) }
                    <span class={format!("verdict-word verdict-{}", lane.verdict)}>
                        { &lane.verdict_title }
                    </span>
                </span>
                <VerdictStrip lane={lane.clone()} {steps} />
            </>
        }
    };
    let differs = left.verdict != right.verdict || left.strip != right.strip;
    row(language, left.title.clone(), (show(left), show(right)), differs)
}

fn decided(page: &PageContext, side: &ComparedBranch) -> Html {
    if side.decided.is_empty() {
        return html! { NO_DECISION.say(page.language) };
    }
    let one = |(process, value): &(u32, u32)| {
        html! {
            <span class="compared-decision">
                { format!("p{process}") }<ValueBadge value={*value} double={true} />
                <span class="hidden">{ texts::value_name(&page.values, *value) }</span>
            </span>
        }
    };
    html! { <>{ for side.decided.iter().map(one) }</> }
}

fn go_to_divergence(page: &PageContext, side: &ComparedBranch, divergence: u32) -> Html {
    let session = page.session.clone();
    let branch = side.branch.id;
    let onclick = Callback::from(move |_: MouseEvent| {
        session.dispatch(LayoutAction::Close);
        session.execute_command(Command::Branch { branch });
        session.seek(divergence);
    });
    html! {
        <button type="button" class="chip" {onclick}>
            { GO.say(page.language) }
            <span class="hidden">{ ": " }{ &side.branch.title }</span>
        </button>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::{BranchView, VerdictStatus};

    fn side(verdict: VerdictStatus, parts_with: Option<&str>) -> ComparedBranch {
        let branch = BranchView {
            id: 0,
            parent: None,
            at: 0,
            title: String::new(),
            steps: 9,
            current: false,
        };
        let lane = PropertyStatus {
            name: "agreement".to_owned(),
            title: "agreement".to_owned(),
            verdict,
            verdict_title: verdict.to_string(),
            why: String::new(),
            ..PropertyStatus::default()
        };
        ComparedBranch {
            branch,
            parts_with: parts_with.map(str::to_owned),
            step: 9,
            time: 0,
            messages: 0,
            lanes: vec![lane],
            decided: Vec::new(),
        }
    }

    #[test]
    fn summary_names_the_common_prefix_and_differing_verdicts() {
        let left = side(VerdictStatus::Holds, Some("a"));
        let right = side(VerdictStatus::Violated, Some("b"));
        let comparison = BranchComparison { same_until: Some(4), left, right };
        let told = summary(Language::English, &comparison);
        assert!(told.starts_with("Up to step 4 they are identical"), "{told}");
        assert!(told.contains("agreement (holds on the left, violated on the right)"), "{told}");
        let left = side(VerdictStatus::Holds, None);
        let right = side(VerdictStatus::Holds, None);
        let same = BranchComparison { same_until: Some(9), left, right };
        assert_eq!(summary(Language::English, &same), IDENTICAL.en);
    }
}
