//! Where the page runs, its address, and the browser's history.

use super::browser::{has_element, window};
use bivalent_wire::link::fragment::{unseal, without_query_mark};
use wasm_bindgen::{JsCast, JsValue};

/// Returns true if the page is embedded in a host page.
pub fn is_embedded() -> bool {
    // The build marks the embed's page. A host may serve it under any name.
    has_element(":root[data-embed]") || query_parameter("embed").is_some()
}

/// Returns true if the app runs from `bivalent.html`, which has no manual, post, case pages, embed
/// or GIF renderer beside it.
pub fn is_single_file() -> bool {
    has_element(":root[data-single-file]")
}

/// Returns the link in the URL fragment, including `#` and without its seal, or an empty string.
pub fn url_fragment() -> String {
    unseal(&literal_url_fragment())
}

/// Removes the mark that a shared address has in its query. The page keeps unknown parameters, so
/// every later address without a link would count as truncated.
pub fn remove_query_mark() {
    let Some(window) = window() else { return };
    let address = window.location().href().ok().and_then(|it| without_query_mark(&it));
    if let Some((address, history)) = address.zip(window.history().ok()) {
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(&address));
    }
}

/// Returns the URL fragment as the address bar shows it.
pub fn literal_url_fragment() -> String {
    window().and_then(|window| window.location().hash().ok()).unwrap_or_default()
}

/// Returns the URL of the full page, without query and fragment. For an embed, that is its folder.
pub fn page_url() -> String {
    if is_embedded() { base_url() } else { own_url() }
}

/// Returns the URL of the directory that holds the page's files.
pub fn base_url() -> String {
    let address = own_url();
    let end = address.rfind('/').map_or(0, |slash| slash + 1);
    address[..end].to_owned()
}

/// Returns the URL of this document, without query and fragment.
fn own_url() -> String {
    // In Firefox, the origin of a file on a disk is "null".
    let address = window().and_then(|window| window.location().href().ok()).unwrap_or_default();
    address.split(['?', '#']).next().unwrap_or_default().to_owned()
}

/// Returns a query parameter of the URL.
pub fn query_parameter(name: &str) -> Option<String> {
    let search = window()?.location().search().ok()?;
    web_sys::UrlSearchParams::new_with_str(&search).ok()?.get(name)
}

/// Returns the page's path with a new fragment and changed query parameters. `None` removes a
/// parameter.
pub fn url_with_changes(changes: &[(&str, Option<&str>)], fragment: &str) -> String {
    let Some(location) = window().map(|window| window.location()) else { return String::new() };
    let search = location.search().unwrap_or_default();
    let path = location.pathname().unwrap_or_default();
    let Ok(query) = web_sys::UrlSearchParams::new_with_str(&search) else { return path };
    for (name, value) in changes {
        match value {
            Some(value) => query.set(name, value),
            None => query.delete(name),
        }
    }
    let query = String::from(query.to_string());
    let query = if query.is_empty() { query } else { format!("?{query}") };
    format!("{path}{query}{fragment}")
}

/// Reloads the page.
pub fn reload() {
    if let Some(window) = window() {
        let _ = window.location().reload();
    }
}

/// True if this document was loaded by reloading the one before it.
pub fn is_reloaded() -> bool {
    let Some(clock) = window().and_then(|window| window.performance()) else { return false };
    let navigation = clock.get_entries_by_type("navigation").get(0);
    js_sys::Reflect::get(&navigation, &"type".into()).is_ok_and(|kind| kind == "reload")
}

/// What the page keeps in an entry of the browser's history, because an address cannot hold it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct HistoryEntry {
    pub number: u32,
    /// True if the user has followed or entered its address, and false if the page has written it.
    pub is_arrival: bool,
}

impl From<HistoryEntry> for JsValue {
    fn from(entry: HistoryEntry) -> Self {
        js_sys::Array::of2(&entry.number.into(), &entry.is_arrival.into()).into()
    }
}

/// Replaces the current entry of the browser's history.
pub fn replace_url(address: &str, entry: HistoryEntry) {
    if let Some(history) = window().and_then(|window| window.history().ok()) {
        // Browsers rate-limit these changes. A later call catches up.
        let _ = history.replace_state_with_url(&entry.into(), "", Some(address));
    }
}

/// True in an iframe, which shares the browser's history with the page around it.
fn is_framed() -> bool {
    window().is_some_and(|window| window.parent().ok().flatten().is_some_and(|it| it != window))
}

/// Adds an entry to the browser's history. In an iframe, it replaces the current one.
pub fn push_url(address: &str, entry: HistoryEntry) {
    if is_framed() {
        return replace_url(address, entry);
    }
    if let Some(history) = window().and_then(|window| window.history().ok()) {
        // Browsers rate-limit these changes. A later call catches up.
        let _ = history.push_state_with_url(&entry.into(), "", Some(address));
    }
}

/// Returns the current entry of the browser's history, or `None` if the page has not seen it yet.
pub fn history_entry() -> Option<HistoryEntry> {
    let state = window()?.history().ok()?.state().ok()?;
    let fields: js_sys::Array = state.dyn_into().ok()?;
    let number = fields.get(0).as_f64()? as u32;
    Some(HistoryEntry { number, is_arrival: fields.get(1).is_truthy() })
}

/// Goes back in the browser's history. Does nothing if it has fewer earlier entries, or in an iframe.
pub fn go_back_by(entries: i32) {
    if is_framed() {
        return;
    }
    if let Some(history) = window().and_then(|window| window.history().ok()) {
        let _ = history.go_with_delta(-entries);
    }
}
