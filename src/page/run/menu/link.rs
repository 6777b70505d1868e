//! The context menu of a link, for both directions.

use super::{MenuProps, leave};
use crate::components::use_entry;
use crate::context::{Page, use_page};
use crate::state::Thing;
use bivalent_draw::quality_words;
use bivalent_wire::intervention::{Action as RunAction, LinkQuality, ProcessId, Time};
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase, percent};
use bivalent_wire::{QualityView, View};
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

/// The maximum extra delay of a link, in milliseconds.
const SLOWEST: u32 = 3_600_000;

/// Returns the interventions that must be checked for being possible.
pub fn asked(a: u32, b: u32) -> Vec<RunAction> {
    let (a, b) = (ProcessId(a), ProcessId(b));
    let ways = [(a, b), (b, a)].into_iter();
    ways.flat_map(|(a, b)| [RunAction::Cut(a, b), RunAction::Heal(a, b)]).collect()
}

/// The menu's content: both directions together, then each direction separately.
pub fn deeds(page: &Page, props: &MenuProps, a: u32, b: u32) -> Html {
    let both = |word: Phrase, action: fn(ProcessId, ProcessId) -> RunAction| {
        let acts = [(a, b), (b, a)].map(|(from, to)| action(ProcessId(from), ProcessId(to)));
        let possible: Vec<RunAction> =
            acts.iter().filter(|act| props.hindrance(act).is_none()).cloned().collect();
        button(page, props, word, possible, props.hindrance(&acts[0]))
    };
    html! {
        <>
            <div class="deeds">{ both(CUT_BOTH, RunAction::Cut) }{ both(HEAL_BOTH, RunAction::Heal) }</div>
            { one_way(page, props, a, b) }
            { one_way(page, props, b, a) }
        </>
    }
}

/// A button that applies `acts`. If there are none, it is disabled and shows `reason`.
fn button(
    page: &Page,
    props: &MenuProps,
    word: Phrase,
    acts: Vec<RunAction>,
    reason: Option<&str>,
) -> Html {
    let possible = !acts.is_empty();
    let doing = props.doing(page, acts);
    let onclick = Callback::from(move |_: MouseEvent| {
        if possible {
            doing.emit(());
        }
    });
    html! {
        <button type="button" class={classes!("deed", (!possible).then_some("deed-not"))}
            aria-disabled={(!possible).then_some("true")} {onclick}>
            <span>{ word.say(page.language) }</span>
            if !possible { <span class="reason">{ reason.unwrap_or_default().to_owned() }</span> }
        </button>
    }
}

fn one_way(page: &Page, props: &MenuProps, from: u32, to: u32) -> Html {
    let language = page.language;
    let quality = quality(&props.view, from, to);
    let cut = props.view.cuts.contains(&(from, to));
    let (word, act) = match cut {
        true => (HEAL, RunAction::Heal(ProcessId(from), ProcessId(to))),
        false => (CUT, RunAction::Cut(ProcessId(from), ProcessId(to))),
    };
    let title = format!("{} → {}", props.name(from), props.name(to));
    let state = quality_words(language, &quality);
    html! {
        <details class="group">
            <summary>{ title }{ " " }<span class="quiet">{ state }</span></summary>
            <div class="deeds">{ button(page, props, word, vec![act], None) }</div>
            <QualityForm {quality} link={Some((from, to))} thing={props.thing.clone()} />
        </details>
    }
}

fn quality(view: &View, from: u32, to: u32) -> QualityView {
    let own = view.links.iter().find(|link| (link.from, link.to) == (from, to));
    own.map_or(view.quality, |link| link.quality)
}

#[derive(PartialEq, Properties)]
pub struct QualityFormProps {
    /// The current settings.
    pub quality: QualityView,
    /// The sender and receiver of the link, or `None` for all links.
    pub link: Option<(u32, u32)>,
    /// The menu's target, which gets the focus afterwards.
    pub thing: Thing,
}

/// A form for the loss, duplication and reordering probabilities and the extra delay of one link or
/// all links.
#[component]
pub fn QualityForm(props: &QualityFormProps) -> Html {
    let page = &use_page();
    let QualityView { loss, duplicate, reorder, slow } = props.quality;
    let fields = [
        use_entry(percent(loss)),
        use_entry(percent(duplicate)),
        use_entry(percent(reorder)),
        use_entry(slow.to_string()),
    ];
    let onsubmit = {
        let (session, thing) = (page.session.clone(), props.thing.clone());
        let (fields, link, before) = (fields.clone(), props.link, props.quality);
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let acts = acts(link, before, read(&fields));
            if !acts.is_empty() {
                session.apply(&acts);
            }
            leave(&session, &thing);
        })
    };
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
        <form class="quality" {onsubmit} aria-label={form_name(language, props.link)}>
            { chance(loss, LOSS) }
            { chance(duplicate, DUPLICATE) }
            { chance(reorder, REORDER) }
            <label><span>{ SLOW.say(language) }</span>
                <input ref={slow} type="number" min="0" max={SLOWEST.to_string()} required=true />
            </label>
            <button class="deed">{ SET.say(language) }</button>
        </form>
    }
}

fn form_name(language: Language, link: Option<(u32, u32)>) -> String {
    match link {
        Some((from, to)) => {
            say!(language, "Quality from p{from} to p{to}", "从 p{from} 到 p{to} 的质量")
        }
        None => say!(language, "Quality of all links", "所有链路的质量"),
    }
}

fn read([loss, duplicate, reorder, slow]: &[NodeRef; 4]) -> QualityView {
    let number = |field: &NodeRef| {
        let field = field.cast::<HtmlInputElement>();
        field
            .map(|field| field.value_as_number())
            .filter(|number| number.is_finite())
            .unwrap_or(0.0)
    };
    let chance = |field: &NodeRef| (number(field) * 10.0).round().clamp(0.0, 1000.0) as u16;
    QualityView {
        loss: chance(loss),
        duplicate: chance(duplicate),
        reorder: chance(reorder),
        slow: number(slow).clamp(0.0, f64::from(SLOWEST)) as u32,
    }
}

/// Returns the interventions for the settings that differ between `before` and `after`.
fn acts(link: Option<(u32, u32)>, before: QualityView, after: QualityView) -> Vec<RunAction> {
    let which = link.map(|(from, to)| (ProcessId(from), ProcessId(to)));
    let QualityView { loss, duplicate, reorder, slow } = after;
    let chances = |quality: QualityView| (quality.loss, quality.duplicate, quality.reorder);
    let mut acts = Vec::new();
    if chances(before) != chances(after) {
        acts.push(RunAction::SetLink(which, LinkQuality { loss, duplicate, reorder }));
    }
    if before.slow != slow {
        acts.push(RunAction::Slow(which, Time::millis(slow.into())));
    }
    acts
}

#[cfg(test)]
mod tests {
    use super::*;
    use bivalent_wire::intervention::gesture;

    #[test]
    fn only_what_changed_of_a_link_is_said() {
        let before = QualityView::default();
        let after = QualityView { slow: 30, ..before };
        assert_eq!(gesture(&acts(Some((0, 1)), before, after)), "slow.0-1.30");
        assert_eq!(gesture(&acts(None, after, QualityView { loss: 5, ..after })), "link.all.5.0.0");
        assert!(acts(None, after, after).is_empty());
    }
}
