//! The search results, grouped by kind.

use super::data::use_data;
use super::filter::{Found, Query};
use super::scenarios::{described, list_button, open_scenario};
use super::switcher::open_dialog;
use crate::components::{on_set, subheading, text_button};
use crate::context::{PageContext, use_page_context};
use crate::platform::{focus, location};
use crate::session::lesson;
use crate::state::Dialog;
use crate::state::address::LessonAddress;
use crate::texts;
use bivalent_wire::navigation::catalog::{EntryKind, SearchEntry, SearchIndex};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};
use yew::prelude::*;

/// The number of results of each kind that are shown at first.
const FIRST_RESULTS: usize = 6;

#[derive(PartialEq, Properties)]
pub struct SearchResultsProps {
    pub query: AttrValue,
}

/// Lists the matches of the query. It is mounted before the user types, so that the index loads.
#[component]
pub fn SearchResults(props: &SearchResultsProps) -> Html {
    let page = &use_page_context();
    let language = page.language;
    let index = use_data::<SearchIndex>("search", language.tag());
    let expanded = use_state_eq(|| None::<EntryKind>);
    let (query, index) = match (Query::new(&props.query), index) {
        (None, _) => return html! { <div class="results"><p class="found" role="status" /></div> },
        (_, Err(notice)) => return html! { <div class="results">{ notice }</div> },
        (Some(query), Ok(index)) => (query, index),
    };
    let Found { entries: mut found, is_partial } = query.search(&index);
    if location::is_single_file() {
        // A case leads to its page on the site.
        found.retain(|entry| entry.kind != EntryKind::Case);
    }

    let (typed, count) = (props.query.trim(), found.len());
    let summary = match (query.missing_topic(&index), count) {
        (Some(note), _) => note.to_owned(),
        (None, 0) => say!(
            language,
            "Nothing found for “{typed}”. Try another word, or the name of an algorithm.",
            "没有找到“{typed}”。请换一个词，或输入算法的名称。"
        ),
        (None, _) if is_partial => say!(
            language,
            "Nothing matches all of “{typed}”. These are the closest results.",
            "没有与“{typed}”完全匹配的内容，以下是最接近的结果。"
        ),
        (None, 1) => say!(language, "1 result", "1 个结果"),
        (None, _) => say!(language, "{count} results", "{count} 个结果"),
    };
    // The kind with the best match comes first.
    let mut kinds = Vec::new();
    for entry in &found {
        if !kinds.contains(&entry.kind) {
            kinds.push(entry.kind);
        }
    }
    let section = |kind: EntryKind| {
        let entries = found.iter().filter(|entry| entry.kind == kind);
        let count = entries.clone().count();
        let shown = if *expanded == Some(kind) { count } else { FIRST_RESULTS };
        let onclick = on_set(&expanded, (count > shown).then_some(kind));
        let label = match count > shown {
            true => say!(language, "Show all {count}", "显示全部 {count} 个"),
            false => say!(language, "Show fewer", "收起"),
        };
        html! {
            <section>
                { subheading(heading(kind).say(language)) }
                <ul class="plain">{ for entries.take(shown).map(|entry| result(page, entry)) }</ul>
                if count > FIRST_RESULTS { { text_button("text-link", &label, onclick) } }
            </section>
        }
    };
    html! {
        <div class="results">
            <p class="found" role="status">{ summary }</p>
            { for kinds.into_iter().map(section) }
        </div>
    }
}

fn heading(kind: EntryKind) -> Phrase {
    match kind {
        EntryKind::Algorithm => texts::ALGORITHMS_LABEL,
        EntryKind::Term => phrase!("Terms", "术语"),
        EntryKind::Lesson => texts::LESSONS_LABEL,
        EntryKind::LessonPart => phrase!("Parts of lessons", "课程小节"),
        EntryKind::Scenario => phrase!("Scenarios", "场景"),
        EntryKind::Bug => phrase!("Bugs", "缺陷"),
        EntryKind::Exercise => texts::EXERCISES_LABEL,
        EntryKind::Case => texts::CASES_LABEL,
        EntryKind::Challenge => phrase!("Challenges", "挑战"),
        EntryKind::Papers => phrase!("Papers", "论文"),
    }
}

/// Returns the address of a case's page, which `tools/site/cases.mjs` builds.
pub fn case_address(name: &str, language: Language) -> String {
    say!(language, "cases/{name}.html", "cases/{name}.zh-Hans.html")
}

fn result(page: &PageContext, entry: &SearchEntry) -> Html {
    let SearchEntry { kind, target, title, context, about, .. } = entry;
    let (kind, session, target) = (*kind, page.session.clone(), target.clone());
    let onclick = Callback::from(move |_| match kind {
        EntryKind::Algorithm => session.go_to_algorithm(&target),
        EntryKind::Lesson => lesson::resume_lesson(&session, &target, None),
        EntryKind::LessonPart => {
            let (id, section) = target.split_once('/').unwrap_or((&target, ""));
            focus::close_open_dialog();
            lesson::open_lesson(&session, LessonAddress::new(id, section));
        }
        EntryKind::Exercise => lesson::go_to_exercise(&session, &target),
        EntryKind::Scenario | EntryKind::Bug => open_scenario(&session, &target),
        EntryKind::Challenge => session.go_to_named_challenge(&target),
        EntryKind::Papers => open_dialog(&session, Dialog::Papers),
        EntryKind::Term | EntryKind::Case => {}
    });
    let context = html! { <span class="scenario-of">{ context }</span> };
    html! {
        <li>
            if kind == EntryKind::Term {
                <div class="term-result">
                    <span class="scenario-title">{ title }</span>{ context }
                    <span class="scenario-about">{ about }</span>
                </div>
            } else if kind == EntryKind::Case {
                <a class="scenario" href={case_address(&entry.target, page.language)}>{ described(title, about) }</a>
            } else {
                { list_button(title, about, context, false, onclick) }
            }
        </li>
    }
}
