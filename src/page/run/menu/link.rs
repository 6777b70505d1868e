//! The context menu of the network link between two processes, for both directions.

use super::{MenuProps, close_menu, refusable_button};
use crate::components::{on_submit, use_field_value};
use crate::context::{PageContext, use_page_context};
use crate::state::Selection;
use bivalent_draw::describe_link_quality;
use bivalent_wire::intervention::{Action, LinkQuality, ProcessId, Time};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Phrase, percent};
use bivalent_wire::{LinkQualityView, RunView};
use web_sys::HtmlInputElement;
use yew::prelude::*;

const CUT_BOTH: Phrase = phrase!("Cut both ways", "双向切断");
const HEAL_BOTH: Phrase = phrase!("Heal both ways", "双向恢复");
const CUT: Phrase = phrase!("Cut", "切断");
const HEAL: Phrase = phrase!("Heal", "恢复");
const LOSS: Phrase = phrase!("lost, %", "丢失 %");
const DUPLICATE: Phrase = phrase!("duplicated, %", "重复 %");
const REORDER: Phrase = phrase!("reordered, %", "乱序 %");
const SLOW: Phrase = phrase!("extra delay, ms", "额外延迟（毫秒）");
const SET: Phrase = phrase!("Set", "设置");

/// The maximum extra delay of a network link, in milliseconds.
const MAX_DELAY_MS: u32 = 3_600_000;

/// Returns the actions that cut or restore the network link between `a` and `b`, so that the engine
/// can check which are possible.
pub fn actions_to_validate(a: u32, b: u32) -> Vec<Action> {
    let (a, b) = (ProcessId(a), ProcessId(b));
    let directions = [(a, b), (b, a)].into_iter();
    directions.flat_map(|(a, b)| [Action::Cut(a, b), Action::Heal(a, b)]).collect()
}

/// Renders the menu of the network link between `a` and `b`: both directions together, then each
/// separately.
pub fn render_link_menu(page: &PageContext, props: &MenuProps, a: u32, b: u32) -> Html {
    let both = |word: Phrase, action: fn(ProcessId, ProcessId) -> Action, was_cut: bool| {
        let act = |(from, to)| action(ProcessId(from), ProcessId(to));
        // The engine's refusals arrive later than a quick click.
        let changes = |link: &(u32, u32)| props.view.cuts.contains(link) == was_cut;
        let acts = [(a, b), (b, a)].into_iter().filter(changes).map(act);
        let possible: Vec<_> = acts.filter(|act| props.refusal(act).is_none()).collect();
        let onclick = (!possible.is_empty()).then(|| props.on_apply(page, possible));
        let reason = props.refusal(&act((a, b))).unwrap_or_default();
        refusable_button(word.say(page.language), onclick, reason)
    };
    html! {
        <>
            <div class="buttons">{ both(CUT_BOTH, Action::Cut, false) }{ both(HEAL_BOTH, Action::Heal, true) }</div>
            { one_way(page, props, a, b) }
            { one_way(page, props, b, a) }
        </>
    }
}

fn one_way(page: &PageContext, props: &MenuProps, from: u32, to: u32) -> Html {
    let language = page.language;
    let quality = quality(&props.view, from, to);
    let cut = props.view.cuts.contains(&(from, to));
    let (word, act) = match cut {
        true => (HEAL, Action::Heal(ProcessId(from), ProcessId(to))),
        false => (CUT, Action::Cut(ProcessId(from), ProcessId(to))),
    };
    let title = format!("{} → {}", props.name(from), props.name(to));
    let state = describe_link_quality(language, &quality);
    html! {
        <details class="group">
            <summary>{ title }{ " " }<span class="quiet">{ state }</span></summary>
            <div class="buttons">{ refusable_button(word.say(language), Some(props.on_apply(page, vec![act])), "") }</div>
            <LinkQualityForm {quality} link={Some((from, to))} thing={props.thing.clone()} />
        </details>
    }
}

fn quality(view: &RunView, from: u32, to: u32) -> LinkQualityView {
    let own = view.links.iter().find(|link| (link.from, link.to) == (from, to));
    own.map_or(view.quality, |link| link.quality)
}

#[derive(PartialEq, Properties)]
pub struct LinkQualityFormProps {
    /// The current loss, duplication, reordering and delay settings.
    pub quality: LinkQualityView,
    /// The sender and receiver of the network link, or `None` for all network links.
    pub link: Option<(u32, u32)>,
    /// The item that the menu was opened for, which gets the focus when the menu closes.
    pub thing: Selection,
}

/// A form for the loss, duplication and reordering probabilities and the extra delay of one network
/// link or all of them.
#[component]
pub fn LinkQualityForm(props: &LinkQualityFormProps) -> Html {
    let page = &use_page_context();
    let LinkQualityView { loss, duplicate, reorder, slow } = props.quality;
    let fields = [
        use_field_value(percent(loss)),
        use_field_value(percent(duplicate)),
        use_field_value(percent(reorder)),
        use_field_value(slow.to_string()),
    ];
    let (session, thing, typed) = (page.session.clone(), props.thing.clone(), fields.clone());
    let LinkQualityFormProps { link, quality, .. } = *props;
    let onsubmit = on_submit(move || {
        let acts = quality_interventions(link, quality, read(&typed));
        if !acts.is_empty() {
            session.apply_actions(&acts);
        }
        close_menu(&session, &thing);
    });
    let [loss, duplicate, reorder, slow] = fields;
    let language = page.language;
    let chance = |field: NodeRef, word: Phrase| {
        html! {
            <label><span>{ word.say(language) }</span>
                <input ref={field} type="number" min="0" max="100" step="0.1" required=true />
            </label>
        }
    };
    html! {
        <form class="quality" {onsubmit} aria-label={form_name(page, props.link)}>
            { chance(loss, LOSS) }
            { chance(duplicate, DUPLICATE) }
            { chance(reorder, REORDER) }
            <label><span>{ SLOW.say(language) }</span>
                <input ref={slow} type="number" min="0" max={MAX_DELAY_MS.to_string()} required=true />
            </label>
            <button class="button">{ SET.say(language) }</button>
        </form>
    }
}

fn form_name(page: &PageContext, link: Option<(u32, u32)>) -> String {
    let language = page.language;
    match link {
        Some((from, to)) => {
            let [from, to] = [from, to].map(|id| page.session.process_name(id));
            say!(language, "Quality from {from} to {to}", "从 {from} 到 {to} 的质量")
        }
        None => say!(language, "Quality of all links", "所有链路的质量"),
    }
}

fn read([loss, duplicate, reorder, slow]: &[NodeRef; 4]) -> LinkQualityView {
    let number = |field: &NodeRef| {
        let field = field.cast::<HtmlInputElement>();
        field
            .map(|field| field.value_as_number())
            .filter(|number| number.is_finite())
            .unwrap_or(0.0)
    };
    let chance = |field: &NodeRef| (number(field) * 10.0).round().clamp(0.0, 1000.0) as u16;
    LinkQualityView {
        loss: chance(loss),
        duplicate: chance(duplicate),
        reorder: chance(reorder),
        slow: number(slow).clamp(0.0, f64::from(MAX_DELAY_MS)) as u32,
    }
}

/// Returns the actions that change a network link's settings from `before` to `after`.
fn quality_interventions(
    link: Option<(u32, u32)>,
    before: LinkQualityView,
    after: LinkQualityView,
) -> Vec<Action> {
    let which = link.map(|(from, to)| (ProcessId(from), ProcessId(to)));
    let LinkQualityView { loss, duplicate, reorder, slow } = after;
    let chances = |quality: LinkQualityView| (quality.loss, quality.duplicate, quality.reorder);
    let mut acts = Vec::new();
    if chances(before) != chances(after) {
        acts.push(Action::SetLink(which, LinkQuality { loss, duplicate, reorder }));
    }
    if before.slow != slow {
        acts.push(Action::Slow(which, Time::millis(slow.into())));
    }
    acts
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::intervention::format_actions;

    #[test]
    fn only_changed_link_settings_become_interventions() {
        let before = LinkQualityView::default();
        let after = LinkQualityView { slow: 30, ..before };
        assert_eq!(
            format_actions(&quality_interventions(Some((0, 1)), before, after)),
            "slow.0-1.30"
        );
        assert_eq!(
            format_actions(&quality_interventions(
                None,
                after,
                LinkQualityView { loss: 5, ..after }
            )),
            "link.all.5.0.0"
        );
        assert!(quality_interventions(None, after, after).is_empty());
    }
}
