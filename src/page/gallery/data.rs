//! Static data for components, and the notice that is shown until it has loaded.

use crate::components::text_button;
use crate::context::{PageContext, use_page_context};
use crate::session::catalog::{CATALOG_UNAVAILABLE, fetch_data};
use crate::state::IdentityRc;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use serde::de::DeserializeOwned;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

const LOADING: Phrase = phrase!("Loading", "正在加载");
const RETRY: Phrase = phrase!("Try again", "重试");

/// Fetches the file `NAME.VARIANT.bin`. Returns its content, or the notice to show instead.
#[hook]
pub fn use_data<T>(name: &'static str, variant: &'static str) -> Result<IdentityRc<T>, Html>
where
    T: DeserializeOwned + 'static,
{
    let language = use_page_context().language;
    let loaded = use_state(|| None::<Option<IdentityRc<T>>>);
    let attempt = use_state(|| 0_usize);
    let setter = loaded.setter();
    use_effect_with((variant, *attempt), move |_| {
        let is_current = Rc::new(Cell::new(true));
        let is_wanted = is_current.clone();
        fetch_data(name, variant, move |data| {
            if is_wanted.get() {
                setter.set(Some(data.map(IdentityRc::new)));
            }
        });
        move || is_current.set(false)
    });
    match &*loaded {
        Some(Some(data)) => Ok(data.clone()),
        Some(None) => Err(failure(language, Callback::from(move |_| attempt.set(*attempt + 1)))),
        None => Err(progress(language)),
    }
}

/// The notice that stands in for a list until the catalog has loaded.
pub fn catalog_notice(page: &PageContext) -> Html {
    let PageContext { session, language, .. } = page.clone();
    match page.is_catalog_unavailable {
        true => failure(language, Callback::from(move |_| session.load_catalog(language))),
        false => progress(language),
    }
}

fn progress(language: Language) -> Html {
    html! { <p class="quiet list-note" role="status">{ LOADING.say(language) }</p> }
}

fn failure(language: Language, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <p class="list-note" role="alert">
            { CATALOG_UNAVAILABLE.say(language) }{ " " }
            { text_button("text-link", RETRY.say(language), onclick) }
        </p>
    }
}
