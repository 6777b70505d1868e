//! The list of rules. It marks those of the current step, and has a switch on some clauses.

use super::RULES;
use super::marks::use_marked_rules;
use super::sentence::without_it;
use crate::components::{icon_button, icons, session_button, subheading};
use crate::context::{PageContext, use_page_context};
use crate::gallery::data::catalog_notice;
use crate::platform::scroll;
use crate::session::SessionHandle;
use crate::state::{Dialog, LayoutAction, Menu, PageState, Tab};
use crate::texts;
use bivalent_wire::navigation::rules::{Rule, RuleList, RulePart, Switch};
use bivalent_wire::words::{Language, Phrase, list};
use bivalent_wire::{OutcomeKind, RunView, phrase, say};
use yew::prelude::*;

const INVITATION: Phrase =
    phrase!("Switch a clause off to see why it matters", "关闭一个条件，看看为什么需要它");
const TO_FREE_PLAY: Phrase =
    phrase!("Switch a clause off in Free play", "到“自由探索”中关闭一个条件");
const RESTORE: Phrase = phrase!("Restore", "恢复");

#[derive(PartialEq, Properties)]
pub struct RulesProps {
    pub state: PageState,
    /// True on the card, where a button closes the list.
    #[prop_or_default]
    pub is_closable: bool,
}

/// The rules of the open run. In a challenge they can only be read.
#[component]
pub fn Rules(RulesProps { state, is_closable }: &RulesProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let used = use_marked_rules(state, page.session.opened_count());
    // Playback never scrolls the list, which would move it under the visitor's pointer.
    let paused_at = state.run_view().filter(|_| state.playback.is_paused()).map(|view| view.step);
    use_effect_with(paused_at, |step| {
        if step.is_some_and(|step| step > 0) {
            scroll::scroll_to_selector(".card .rule[aria-current]", ".rules");
        }
    });
    let Some((rules, view)) = state.rules().zip(state.run_view()) else { return Html::default() };

    let has_controls = state.open_challenge().is_none();
    let off = rules.off_switch(view);
    let difference = view.difference.as_ref().filter(|_| state.is_at_difference());
    let difference = difference.filter(|difference| difference.step.is_some());
    let restored = difference.and_then(|it| rules.restored_switch(it)).zip(difference);

    // At a failure, the rule of the last step would distract from the one that is to blame.
    let has_stalled = view.script.is_built_in
        && view.conclusion.as_ref().is_some_and(|it| it.kind == OutcomeKind::Stalled);
    let blamed = off.filter(|_| view.fails_with_rule == Some(false) || has_stalled);
    let marked = match blamed {
        Some(switch) => vec![switch.rule],
        None => {
            let used = used.iter().filter_map(|key| rules.position(key));
            used.chain(restored.map(|(switch, _)| switch.rule)).collect()
        }
    };
    let mut items = Items { marked, has_controls, ..Items::plain(page, rules, off) };
    if let Some((switch, difference)) = restored.filter(|_| off.is_none()) {
        items.remark = Some((switch.rule, without_it(view, difference, language)));
    }

    html! {
        <section class={classes!("rules", blamed.is_some().then_some("has-failed"))} aria-label={RULES.say(language)}>
            <div class="rules-head">
                <h2>{ RULES.say(language) }</h2>
                if has_controls {
                    <p>{ INVITATION.say(language) }</p>
                } else {
                    { free_play_link(page, view) }
                }
                if *is_closable {
                    { icon_button(icons::close(), texts::CLOSE_LABEL.say(language), page.session.callback(|session| session.show_rules(false))) }
                }
            </div>
            { items.render() }
            { notes(rules, view, language) }
            { omissions(rules, language) }
            if has_controls && !state.layout.is_presenting() { { other_bugs(page, rules, view) } }
        </section>
    }
}

/// Renders the link from a challenge's rules to the same rules with switches.
fn free_play_link(page: &PageContext, view: &RunView) -> Html {
    let algorithm = view.protocol.clone();
    let follow = move |session: &SessionHandle| {
        session.go_to_tab(Tab::FreePlay, &algorithm);
        // On a phone, every screen begins with its picture.
        session.when_answered(|session| session.show_rules(true));
    };
    session_button(&page.session, "text-link", TO_FREE_PLAY.say(page.language).into(), follow)
}

/// Renders the clause that is off, or that a replay has restored, for a card that has no room for
/// the list.
pub fn struck_clause(page: &PageContext, state: &PageState) -> Option<Html> {
    let (rules, view, off) = (state.rules()?, state.run_view()?, state.off_switch());
    let switch = off.or_else(|| rules.restored_switch(view.difference.as_ref()?))?;
    let rule = &rules.rules[switch.rule];
    let clause = rule.text.iter().find(|part| part.switch.as_ref() == Some(&switch.name))?;

    let items = Items { has_controls: true, ..Items::plain(page, rules, off) };
    let (language, number, name) = (page.language, switch.rule + 1, &rule.name);
    let title = say!(language, "Rule {number}, {name}: ", "规则 {number}（{name}）：");
    let difference = view.difference.as_ref().filter(|it| it.step == Some(view.step));
    Some(html! {
        <div class="struck-clause">
            <b>{ title }</b>{ items.part(clause) }
            if let Some(difference) = difference.filter(|_| state.playback.is_paused()) {
                <p class="rule-remark">{ without_it(view, difference, language) }</p>
            }
        </div>
    })
}

#[derive(PartialEq, Properties)]
pub struct PlainRulesProps {
    pub protocol: AttrValue,
    /// The name of the switch whose clause is off.
    pub off: Option<String>,
}

/// An algorithm's rules without a run, whose marks could give away the answer to a question.
#[component]
pub fn PlainRules(PlainRulesProps { protocol, off }: &PlainRulesProps) -> Html {
    let page = &use_page_context();
    let algorithm = page.catalog.as_ref().and_then(|catalog| catalog.algorithm(protocol));
    let Some(rules) = algorithm.map(|algorithm| &algorithm.rules) else {
        return catalog_notice(page);
    };

    let off = off.as_ref().and_then(|name| rules.switch(name));
    html! {
        <div class="rules" tabindex="0">
            { Items::plain(page, rules, off).render() }
            if !rules.rules.is_empty() { { omissions(rules, page.language) } }
        </div>
    }
}

/// Renders the rules with these keys, and marks those of the current step.
pub fn some_rules(page: &PageContext, state: &PageState, keys: &[String]) -> Html {
    let Some((rules, view)) = state.rules().zip(state.run_view()) else { return Html::default() };
    let marked = view.rules.iter().filter_map(|key| rules.position(key)).collect();
    let items = Items { marked, ..Items::plain(page, rules, rules.off_switch(view)) };

    let shown = keys.iter().filter_map(|key| rules.position(key));
    html! {
        <ol class="plain rules" aria-label={RULES.say(page.language)}>
            { for shown.map(|index| items.item(index, &rules.rules[index])) }
        </ol>
    }
}

fn off_remark(switch: &Switch, language: Language) -> String {
    let title = &switch.title;
    say!(language, "Now: {title}.", "关闭后：{title}。")
}

struct Items<'a> {
    page: &'a PageContext,
    rules: &'a RuleList,
    off: Option<&'a Switch>,
    /// The indexes of the marked rules.
    marked: Vec<usize>,
    /// The index of a rule, and the sentence beneath it.
    remark: Option<(usize, String)>,
    has_controls: bool,
}

impl<'a> Items<'a> {
    /// Returns a list without marks and controls.
    fn plain(page: &'a PageContext, rules: &'a RuleList, off: Option<&'a Switch>) -> Self {
        let remark = off.map(|switch| (switch.rule, off_remark(switch, page.language)));
        Self { page, rules, off, marked: Vec::new(), remark, has_controls: false }
    }

    /// Renders the rules below the headings of their roles.
    fn render(&self) -> Html {
        let numbered: Vec<(usize, &Rule)> = self.rules.rules.iter().enumerate().collect();
        let group = |rules: &[(usize, &Rule)]| {
            html! {
                <>
                    { subheading(&rules[0].1.role) }
                    <ol class="plain">{ for rules.iter().map(|(index, rule)| self.item(*index, rule)) }</ol>
                </>
            }
        };
        numbered.chunk_by(|one, next| one.1.role == next.1.role).map(group).collect()
    }

    fn item(&self, index: usize, rule: &Rule) -> Html {
        let (language, number, name) = (self.page.language, index + 1, &rule.name);
        let title = html! {
            <><span class="rule-number" title={rule.source.clone()}>{ number }</span>{ " " }<b>{ say!(language, "{name}.", "{name}。") }</b></>
        };
        let key = rule.key.clone();
        let seek = move |session: &SessionHandle| session.seek_rule(&key, number);

        let current = self.marked.contains(&index).then_some("step");
        let remark = self.remark.as_ref().filter(|(rule, _)| *rule == index);
        html! {
            <li class="rule" data-rule={rule.key.clone()} aria-current={current}>
                if self.has_controls {
                    { session_button(&self.page.session, "rule-title", title, seek) }
                } else {
                    <span class="rule-title">{ title }</span>
                }
                { language.gap() }
                { for rule.text.iter().map(|part| self.part(part)) }
                if let Some((_, remark)) = remark {
                    <p class={classes!("rule-remark", self.off.is_some().then_some("is-off"))}>{ remark }</p>
                }
            </li>
        }
    }

    fn part(&self, RulePart { text, switch }: &RulePart) -> Html {
        let Some(switch) = switch.as_ref().and_then(|name| self.rules.switch(name)) else {
            return html! { { text } };
        };
        let is_off = self.off == Some(switch);
        if !self.has_controls {
            return html! { if is_off { <s>{ text }</s> } else { { text } } };
        }

        let (session, toggled) = (self.page.session.clone(), switch.clone());
        let toggle = Callback::from(move |()| match is_off {
            true => session.replay_with_rule(),
            false => session.switch_off(&toggled),
        });
        let onclick = toggle.reform(|_: MouseEvent| ());
        let onkeydown = move |event: KeyboardEvent| {
            if matches!(event.key().as_str(), " " | "Enter") {
                event.prevent_default();
                toggle.emit(());
            }
        };
        // A button cannot break across lines with the text around it.
        html! {
            <span class="clause" role="switch" tabindex="0" aria-checked={(!is_off).to_string()}
                data-switch={switch.name.clone()} {onclick} {onkeydown}>{ text }</span>
        }
    }
}

/// Renders the run's numbers, and its settings that these rules do not describe.
fn notes(rules: &RuleList, view: &RunView, language: Language) -> Html {
    let variants = rules.variants_in(view);
    let titles = list(language, variants.iter().map(|parameter| &parameter.title));
    html! {
        <>
            if let Some(note) = &view.rules_note { <p class="rules-note">{ note }</p> }
            if !variants.is_empty() {
                <p class="rules-note">{ say!(language, "This run also uses: {titles}.", "这次运行还改动了：{titles}。") }</p>
            }
        </>
    }
}

/// Renders what the rules leave out, and where the whole algorithm is.
fn omissions(RuleList { omits, code, .. }: &RuleList, language: Language) -> Html {
    html! { <p class="rules-note">{ say!(language, "{omits} Code: {code}", "{omits}源代码：{code}") }</p> }
}

/// Renders the link to the bugs that are no switch, or the one of them that the run has.
fn other_bugs(page: &PageContext, rules: &RuleList, view: &RunView) -> Html {
    let (session, language) = (&page.session, page.language);
    if let Some(bug) = view.broken_rules.first().filter(|_| rules.off_switch(view).is_none()) {
        let label = RESTORE.say(language).into();
        let restore = session_button(session, "text-link", label, SessionHandle::replay_with_rule);
        return html! { <p class="rules-more is-off">{ &bug.title }{ " " }{ restore }</p> };
    }

    let algorithm = page.catalog.as_ref().and_then(|catalog| catalog.algorithm(&view.protocol));
    let bugs = algorithm.iter().flat_map(|algorithm| &algorithm.bugs);
    let label = match bugs.filter(|bug| !bug.is_large && rules.switch(&bug.value).is_none()).count()
    {
        0 => return Html::default(),
        1 => say!(language, "1 more bug", "另有 1 个缺陷"),
        count => say!(language, "{count} more bugs", "另有 {count} 个缺陷"),
    };
    let open = |session: &SessionHandle| {
        session.dispatch(LayoutAction::OpenDialog(Dialog::Menu(Menu::Bugs)));
    };
    html! { <p class="rules-more">{ session_button(session, "text-link", label.into(), open) }</p> }
}
