//! The window, its document and the navigator.

use std::cell::OnceCell;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Document, Element, HtmlElement, Window};

/// Returns the window. A page always has one, a native test has none, and workers never call this.
pub fn window() -> Option<Window> {
    if cfg!(target_family = "wasm") { web_sys::window() } else { None }
}

pub fn document() -> Option<Document> {
    window()?.document()
}

/// Returns the time in milliseconds since 1970, or 0 without a window.
pub fn now() -> u64 {
    window().map_or(0, |_| js_sys::Date::now() as u64)
}

/// Returns the root element, which carries the language and the theme.
pub fn root_element() -> Option<Element> {
    document()?.document_element()
}

thread_local! {
    static PLACEHOLDER: OnceCell<String> = const { OnceCell::new() };
}

/// Saves the loading placeholder in `container`, then empties the element.
pub fn save_placeholder(container: &Element) {
    PLACEHOLDER.with(|picture| picture.get_or_init(|| container.inner_html()).len());
    container.set_inner_html("");
}

/// Returns the HTML of the loading placeholder that was shown before the app started.
pub fn placeholder_html() -> String {
    PLACEHOLDER.with(|picture| picture.get().cloned().unwrap_or_default())
}

/// Opens the browser's print dialog.
pub fn print() {
    if let Some(window) = window() {
        // If this is blocked, the user can still print from the browser's menu.
        let _ = window.print();
    }
}

/// Returns the number of logical processors.
pub fn processor_count() -> u32 {
    window().map_or(1, |window| window.navigator().hardware_concurrency() as u32)
}

/// Returns the user's preferred languages, most preferred first.
pub fn languages() -> Vec<String> {
    let list = window().map_or_default(|window| window.navigator().languages());
    list.iter().filter_map(|entry| entry.as_string()).collect()
}

/// Returns true if an element matches `selector`.
pub fn has_element(selector: &str) -> bool {
    find(selector).is_some()
}

/// Returns the first element of the page that matches `selector`.
pub fn find(selector: &str) -> Option<Element> {
    document()?.query_selector(selector).ok()?
}

/// Returns a random seed.
pub fn random_seed() -> Option<u32> {
    getrandom::u32().ok()
}

/// Sets a style property. The content security policy forbids `style` attributes.
pub fn set_style(element: &HtmlElement, property: &str, value: &str) {
    let _ = element.style().set_property(property, value);
}

/// Copies `text` to the clipboard and calls `on_done` with true on success.
pub fn copy_to_clipboard(text: &str, on_done: impl FnOnce(bool) + 'static) {
    let Some(window) = window() else { return };
    // The clipboard is undefined outside secure contexts, despite its type.
    let clipboard = js_sys::Reflect::get(&window.navigator(), &"clipboard".into());
    if clipboard.is_ok_and(|clipboard| clipboard.is_undefined()) {
        return on_done(false);
    }
    let written = JsFuture::from(window.navigator().clipboard().write_text(text));
    spawn_local(async move { on_done(written.await.is_ok()) });
}

/// Returns true if the browser supports the Web Share API.
pub fn can_share() -> bool {
    let share = window().map(|window| js_sys::Reflect::get(&window.navigator(), &"share".into()));
    share.is_some_and(|share| share.is_ok_and(|share| share.is_function()))
}

/// Shares a URL with an app that the user picks.
pub fn share_url(title: &str, address: &str) {
    let Some(window) = window() else { return };
    let data = web_sys::ShareData::new();
    data.set_title(title);
    data.set_url(address);
    let shared = JsFuture::from(window.navigator().share_with_data(&data));
    // The promise is rejected if the user cancels, which needs no handling.
    spawn_local(async move { _ = shared.await });
}
