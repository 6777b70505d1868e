//! Chooses the page before a shared link's fragment. Chat programs preview that page, because they
//! never see the fragment.

use crate::gallery::results::case_address;
use crate::platform::{browser, location};
use crate::session::catalog::fetch_data;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::navigation::catalog::CaseBlock;
use bivalent_wire::words::Language;
use yew::prelude::*;

/// True if this copy of the app has link-preview pages. The packaged site has none.
pub fn has_previews() -> bool {
    browser::has_element("meta[property='og:image'][content*='previews/']")
}

/// Returns the path of the preview page of an algorithm or a scenario, which the build generates.
pub fn preview_page(name: &str, language: Language) -> String {
    format!("previews/{name}.{}.html", language.tag())
}

/// Returns the preview page of a run: that of the case with its title, once the list of cases is
/// there, or else that of its algorithm.
#[hook]
pub fn use_preview_page(
    link: Option<&str>,
    title: Option<String>,
    language: Language,
) -> Option<String> {
    let algorithm = link.and_then(|link| Some(LinkFragment::read(link).ok()?.name().to_owned()));
    let may_be_case = has_previews() && algorithm.as_deref().is_none_or(|name| name == "own");

    let heading = title.filter(|_| may_be_case).map(|title| format!("title: {title}"));
    let has_line = |case: &str, heading: &str| case.lines().any(|line| line == heading);
    use_case_page(heading, has_line, language).or_else(|| Some(preview_page(&algorithm?, language)))
}

/// Moves an address of the app to `page`, which leads back with the same query and fragment.
pub fn address_at(page: Option<String>, address: String) -> String {
    let rest = address.strip_prefix(&location::page_url());
    match page.zip(rest).filter(|_| has_previews()) {
        Some((page, rest)) => format!("{}{page}{rest}", location::base_url()),
        None => address,
    }
}

/// Returns the page of the first case whose text `matches` the `wanted` one, once the list of cases
/// has arrived.
#[hook]
pub fn use_case_page(
    wanted: Option<String>,
    matches: fn(&str, &str) -> bool,
    language: Language,
) -> Option<String> {
    let page = use_state_eq(|| None);
    let set_page = page.setter();
    use_effect_with((wanted, language), move |(wanted, _)| {
        let Some(wanted) = wanted.clone() else { return set_page.set(None) };
        fetch_data("case-blocks", language.tag(), move |cases: Option<Vec<CaseBlock>>| {
            let case = cases.into_iter().flatten().find(|case| matches(&case.text, &wanted));
            set_page.set(case.map(|case| case_address(&case.name, language)));
        });
    });
    (*page).clone()
}
