//! The context menu of the network link between two processes, for both directions.

use super::forms::number_field;
use super::{MenuContext, button_row, refusable_button, settings_group};
use crate::components::{labelled_field, on_submit, use_field_value};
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
pub fn render_link_menu(menu: &MenuContext, a: u32, b: u32) -> Html {
    let both = |word: Phrase, action: fn(ProcessId, ProcessId) -> Action, was_cut: bool| {
        let act = |(from, to)| action(ProcessId(from), ProcessId(to));
        // The engine's refusals arrive later than a quick click.
        let changes = |link: &(u32, u32)| menu.view.cuts.contains(link) == was_cut;
        let acts = [(a, b), (b, a)].into_iter().filter(changes).map(act);
        let possible: Vec<_> = acts.filter(|act| menu.refusal(act).is_none()).collect();
        let onclick = (!possible.is_empty()).then(|| menu.on_apply(possible));
        let reason = menu.refusal(&act((a, b))).unwrap_or_default();
        refusable_button(word.say(menu.language), onclick, reason)
    };
    html! {
        <>
            <div class="buttons">{ both(CUT_BOTH, Action::Cut, false) }{ both(HEAL_BOTH, Action::Heal, true) }</div>
            { one_way(menu, a, b) }
            { one_way(menu, b, a) }
        </>
    }
}

fn one_way(menu: &MenuContext, from: u32, to: u32) -> Html {
    let language = menu.language;
    let cut = menu.view.cuts.contains(&(from, to));
    let (word, act) = match cut {
        true => (HEAL, Action::Heal(ProcessId(from), ProcessId(to))),
        false => (CUT, Action::Cut(ProcessId(from), ProcessId(to))),
    };
    let title = format!("{} → {}", menu.view.name(from), menu.view.name(to));
    let state = describe_link_quality(language, &quality_of(&menu.view, Some((from, to))));
    let content = html! {
        <>
            { button_row(refusable_button(word.say(language), Some(menu.on_apply(vec![act])), "")) }
            <LinkQualityForm menu={menu.clone()} link={Some((from, to))} />
        </>
    };
    settings_group(&title, Some(&state), content)
}

/// Returns the settings of one link, or those of the whole network.
fn quality_of(view: &RunView, link: Option<(u32, u32)>) -> LinkQualityView {
    let own = view.links.iter().find(|own| Some((own.from, own.to)) == link);
    own.map_or(view.quality, |link| link.quality)
}

#[derive(PartialEq, Properties)]
pub struct LinkQualityFormProps {
    /// The sender and receiver of the network link, or `None` for all network links.
    pub link: Option<(u32, u32)>,
    pub menu: MenuContext,
}

/// A form for the loss, duplication and reordering probabilities and the extra delay of one network
/// link or all of them.
#[component]
pub fn LinkQualityForm(props: &LinkQualityFormProps) -> Html {
    let (menu, link) = (&props.menu, props.link);
    let quality = quality_of(&menu.view, link);
    let LinkQualityView { loss, duplicate, reorder, slow } = quality;
    let fields = [
        use_field_value(percent(loss)),
        use_field_value(percent(duplicate)),
        use_field_value(percent(reorder)),
        use_field_value(slow.to_string()),
    ];
    let (session, ondone, typed) = (menu.session.clone(), menu.ondone.clone(), fields.clone());
    let onsubmit = on_submit(move || {
        let acts = quality_interventions(link, quality, read(&typed));
        if !acts.is_empty() {
            session.apply_actions(&acts);
        }
        ondone.emit(());
    });
    let [loss, duplicate, reorder, slow] = fields;
    let language = menu.language;
    let chance = |field: NodeRef, word: Phrase| {
        let input = html! { <input ref={field} type="number" min="0" max="100" step="0.1" required=true /> };
        labelled_field(word.say(language), input)
    };
    html! {
        <form class="quality" {onsubmit} aria-label={form_name(menu, link)}>
            { chance(loss, LOSS) }
            { chance(duplicate, DUPLICATE) }
            { chance(reorder, REORDER) }
            { number_field(SLOW.say(language), slow, 0, MAX_DELAY_MS.into()) }
            <button class="button">{ SET.say(language) }</button>
        </form>
    }
}

fn form_name(menu: &MenuContext, link: Option<(u32, u32)>) -> String {
    let language = menu.language;
    match link {
        Some((from, to)) => {
            let [from, to] = [from, to].map(|id| menu.view.name(id));
            say!(language, "Quality from {from} to {to}", "从 {from} 到 {to} 的质量")
        }
        None => say!(language, "Quality of all links", "所有链路的质量"),
    }
}

fn read([loss, duplicate, reorder, slow]: &[NodeRef; 4]) -> LinkQualityView {
    let number = |field: &NodeRef| {
        let number = field.cast().map(|field: HtmlInputElement| field.value_as_number());
        number.filter(|number| number.is_finite()).unwrap_or(0.0)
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
