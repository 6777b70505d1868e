//! Wrappers around browser APIs that never panic.

use bivalent_wire::link::fragment::unseal;
use std::cell::OnceCell;
use std::rc::Rc;
use wasm_bindgen::convert::FromWasmAbi;
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{
    Document, Element, Event, HtmlDialogElement, HtmlElement, MediaQueryList, Response, Storage,
    SvgElement, Window,
};

/// Returns the window. A page always has one, a native test has none, and workers never call this.
pub fn window() -> Option<Window> {
    if cfg!(target_family = "wasm") { web_sys::window() } else { None }
}

pub fn document() -> Option<Document> {
    window()?.document()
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

/// Returns true if this site has `bivalent.html`. A development build has none.
pub fn offers_single_file() -> bool {
    boot_member("offersSingleFile").is_some_and(|answer| answer.is_truthy())
}

/// Returns `localStorage`. An embed has none, so that only its host page configures it.
fn local_storage() -> Option<Storage> {
    if is_embedded() {
        return None;
    }
    window()?.local_storage().ok()?
}

/// Reads `key` from `localStorage`. Returns `None` if it is missing or storage is unavailable.
pub fn load_local(key: &str) -> Option<String> {
    local_storage()?.get_item(key).ok()?
}

/// Opens the browser's print dialog.
pub fn print() {
    if let Some(window) = window() {
        // If this is blocked, the user can still print from the browser's menu.
        let _ = window.print();
    }
}

/// Writes `value` to `localStorage`, ignoring failure.
pub fn save_local(key: &str, value: &str) {
    // Full or blocked storage loses only a preference.
    try_save_local(key, value);
}

/// Stores `value` under `key`. Returns false if storage is full or unavailable.
pub fn try_save_local(key: &str, value: &str) -> bool {
    local_storage().is_some_and(|storage| storage.set_item(key, value).is_ok())
}

/// Removes the value stored under `key`.
pub fn remove_local(key: &str) {
    if let Some(storage) = local_storage() {
        let _ = storage.remove_item(key);
    }
}

/// Returns true if storage is available and not full.
pub fn can_save_local() -> bool {
    // The key is not removed: writing the same value again sends no event to other tabs.
    try_save_local("bivalent.storage", "available")
}

fn session_storage() -> Option<Storage> {
    if is_embedded() {
        return None;
    }
    window()?.session_storage().ok()?
}

/// Reads `key` from this tab's `sessionStorage`.
pub fn load_session(key: &str) -> Option<String> {
    session_storage()?.get_item(key).ok()?
}

/// Returns the keys of this tab's `sessionStorage`.
pub fn session_keys() -> Vec<String> {
    let Some(storage) = session_storage() else { return Vec::new() };
    (0..storage.length().unwrap_or(0)).filter_map(|index| storage.key(index).ok()?).collect()
}

/// Removes `key` from this tab's `sessionStorage`, and returns its value.
pub fn take_session(key: &str) -> Option<String> {
    let value = load_session(key)?;
    session_storage()?.remove_item(key).ok()?;
    Some(value)
}

/// Writes `value` to this tab's `sessionStorage`, ignoring failure.
pub fn save_session(key: &str, value: &str) {
    if let Some(storage) = session_storage() {
        // Full or blocked storage loses only the state that a reload would restore.
        let _ = storage.set_item(key, value);
    }
}

/// Calls `then` before the next frame, with the time in milliseconds.
pub fn next_frame(then: impl FnOnce(f64) + 'static) {
    let callback = Closure::once_into_js(then);
    if let Some(window) = window() {
        // This fails only if the callback is not a function.
        let _ = window.request_animation_frame(callback.unchecked_ref());
    }
}

/// Dispatches a plain event on the window.
pub fn dispatch_window_event(event: &str) {
    if let (Some(window), Ok(event)) = (window(), web_sys::Event::new(event)) {
        // The event cannot be cancelled, so the result carries no information.
        let _ = window.dispatch_event(&event);
    }
}

/// Adds a window event listener for the lifetime of the page.
pub fn add_permanent_listener<E: FromWasmAbi + 'static>(
    name: &'static str,
    listener: impl Fn(E) + 'static,
) {
    std::mem::forget(listen(name, Closure::<dyn Fn(E)>::new(listener), false));
}

/// Listens to a window event until the returned function is called.
pub fn add_removable_listener(
    name: &'static str,
    listener: impl Fn(Event) + 'static,
) -> impl FnOnce() {
    listen(name, Closure::<dyn Fn(Event)>::new(listener), false)
}

/// Adds a window event listener that runs before those of any element, for the lifetime of the page.
pub fn add_capturing_listener<E: FromWasmAbi + 'static>(
    name: &'static str,
    listener: impl Fn(E) + 'static,
) {
    std::mem::forget(add_removable_capturing_listener(name, listener));
}

/// Listens to a window event before any element does, until the returned function is called.
pub fn add_removable_capturing_listener<E: FromWasmAbi + 'static>(
    name: &'static str,
    listener: impl Fn(E) + 'static,
) -> impl FnOnce() {
    listen(name, Closure::<dyn Fn(E)>::new(listener), true)
}

/// Adds a window event listener, and returns a function that removes it.
fn listen(name: &'static str, listener: impl AsRef<JsValue>, captures: bool) -> impl FnOnce() {
    // Adding or removing a function as a listener cannot fail.
    if let Some(window) = window() {
        let listener = listener.as_ref().unchecked_ref();
        let _ = window.add_event_listener_with_callback_and_bool(name, listener, captures);
    }
    move || {
        if let Some(window) = window() {
            let listener = listener.as_ref().unchecked_ref();
            let _ = window.remove_event_listener_with_callback_and_bool(name, listener, captures);
        }
    }
}

/// Calls `then` after a delay.
pub fn set_timeout(milliseconds: i32, then: impl FnOnce() + 'static) {
    let callback = Closure::once_into_js(then);
    if let Some(window) = window() {
        let _ = window.set_timeout_with_callback_and_timeout_and_arguments_0(
            callback.unchecked_ref(),
            milliseconds,
        );
    }
}

/// Calls `then` after a delay, unless the returned guard has been dropped by then.
#[must_use]
pub fn set_cancellable_timeout(milliseconds: i32, then: impl FnOnce() + 'static) -> Rc<()> {
    let guard = Rc::new(());
    let watched = Rc::downgrade(&guard);
    set_timeout(milliseconds, move || {
        if watched.strong_count() > 0 {
            then();
        }
    });
    guard
}

/// Returns the time since the page was loaded, in milliseconds.
pub fn now_ms() -> f64 {
    window().and_then(|window| window.performance()).map_or(0.0, |clock| clock.now())
}

/// Returns true if a media query currently matches.
pub fn matches_media(query: &str) -> bool {
    media_query_list(query).is_some_and(|list| list.matches())
}

pub fn media_query_list(query: &str) -> Option<MediaQueryList> {
    window()?.match_media(query).ok()?
}

/// Returns the number of device pixels per CSS pixel.
pub fn pixel_ratio() -> f64 {
    window().map_or(1.0, |window| window.device_pixel_ratio())
}

/// Enters or leaves full screen.
pub fn set_fullscreen(is_on: bool) {
    let Some(document) = document() else { return };
    if is_on {
        // If the browser refuses, the page still fills its window.
        let _ = document.document_element().map(|root| root.request_fullscreen());
    } else if is_fullscreen() {
        document.exit_fullscreen();
    }
}

pub fn is_fullscreen() -> bool {
    document().is_some_and(|document| document.fullscreen_element().is_some())
}

/// Returns the height of the viewport in CSS pixels.
pub fn viewport_height() -> f64 {
    root_element().map_or(0.0, |root| f64::from(root.client_height()))
}

/// Returns true if the user prefers reduced motion. The query is cached because this is called on
/// every frame.
pub fn prefers_reduced_motion() -> bool {
    thread_local! {
        static REDUCED: Option<MediaQueryList> = media_query_list("(prefers-reduced-motion: reduce)");
    }
    REDUCED.with(|list| list.as_ref().is_some_and(MediaQueryList::matches))
}

/// Returns true if the primary pointer is coarse, as on a touch screen.
pub fn has_coarse_pointer() -> bool {
    matches_media("(pointer: coarse)")
}

/// Returns the number of logical processors.
pub fn processor_count() -> u32 {
    window().map_or(1, |window| window.navigator().hardware_concurrency() as u32)
}

/// Returns the root font size as a multiple of the default 16 px.
pub fn font_scale() -> f64 {
    let style = root_element().and_then(|root| window()?.get_computed_style(&root).ok()?);
    let size = style.and_then(|style| style.get_property_value("font-size").ok());
    let pixels =
        size.and_then(|size| bivalent_wire::compact::parse_decimal(size.trim_end_matches("px")));
    pixels.map_or(1.0, |pixels| pixels / 16.0)
}

/// The media query of the narrow (phone) layout. It must match the style sheet.
pub const NARROW_LAYOUT_MEDIA_QUERY: &str = "(max-width: 56.1875em)";

/// The media query for a dark colour scheme.
pub const DARK_THEME_MEDIA_QUERY: &str = "(prefers-color-scheme: dark)";

/// Returns true if the narrow (phone) layout applies.
pub fn is_narrow_layout() -> bool {
    matches_media(NARROW_LAYOUT_MEDIA_QUERY)
}

/// Returns the link in the URL fragment, including `#` and without its seal, or an empty string.
pub fn url_fragment() -> String {
    unseal(&literal_url_fragment())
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

/// Goes back one history entry.
pub fn go_back() {
    go_back_by(1);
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

/// Returns the build version, which distinguishes this build's files from those of others.
pub fn version() -> String {
    boot_member("version").and_then(|version| version.as_string()).unwrap_or_default()
}

/// Returns the URL of one of the page's own files, or `None` if `bivalent.html` does not contain it.
pub fn file_url(name: &str) -> Option<String> {
    call_boot_script("address", &[name.into()])?.as_string()
}

/// Fetches one of the page's own files. `then` gets `None` if the request fails.
pub fn fetch(name: &str, then: impl FnOnce(Option<Vec<u8>>) + 'static) {
    let name = name.to_owned();
    spawn_local(async move { then(fetch_bytes(&name).await) });
}

async fn fetch_bytes(name: &str) -> Option<Vec<u8>> {
    let response = JsFuture::from(window()?.fetch_with_str(&file_url(name)?)).await.ok()?;
    let response: Response = response.dyn_into().ok().filter(Response::ok)?;
    let buffer = JsFuture::from(response.array_buffer().ok()?).await.ok()?;
    Some(js_sys::Uint8Array::new(&buffer).to_vec())
}

/// Returns the user's preferred languages, most preferred first.
pub fn languages() -> Vec<String> {
    let list = window().map(|window| window.navigator().languages()).unwrap_or_default();
    list.iter().filter_map(|entry| entry.as_string()).collect()
}

/// Returns a member of the `bivalentPage` object that www/boot.js defines.
fn boot_member(name: &str) -> Option<JsValue> {
    let page = js_sys::Reflect::get(&js_sys::global(), &"bivalentPage".into()).ok()?;
    js_sys::Reflect::get(&page, &name.into()).ok()
}

/// Calls a function that www/boot.js defines.
pub fn call_boot_script(name: &str, arguments: &[JsValue]) -> Option<JsValue> {
    let function: js_sys::Function = boot_member(name)?.dyn_into().ok()?;
    function.apply(&JsValue::NULL, &arguments.iter().cloned().collect()).ok()
}

/// Returns true if the engine's WebAssembly module has been downloaded.
pub fn is_engine_loaded() -> bool {
    call_boot_script("isEngineThere", &[]).is_some_and(|answer| answer.is_truthy())
}

/// Downloads the full engine. Returns false if that fails or stalls.
pub async fn load_full_engine() -> bool {
    let Some(loading) = call_boot_script("loadFullEngine", &[]) else { return false };
    wasm_bindgen_futures::JsFuture::from(js_sys::Promise::resolve(&loading)).await.is_ok()
}

/// Returns true if a new version of the page is waiting to be activated.
pub fn is_update_waiting() -> bool {
    call_boot_script("isUpdateWaiting", &[]).is_some_and(|answer| answer.is_truthy())
}

/// Activates the waiting version and reloads the page.
pub fn apply_update() {
    call_boot_script("letUpdateIn", &[]);
}

/// Reloads the page.
pub fn reload() {
    if let Some(window) = window() {
        let _ = window.location().reload();
    }
}

/// Returns true if an element matches `selector`.
pub fn has_element(selector: &str) -> bool {
    find(selector).is_some()
}

/// Returns the first element of the page that matches `selector`.
pub fn find(selector: &str) -> Option<Element> {
    document()?.query_selector(selector).ok()?
}

/// Returns the element that has the focus.
pub fn focused_element() -> Option<Element> {
    document()?.active_element()
}

/// Returns the distance in pixels by which `holder` must scroll down to show the elements from
/// `first` to `last`, or a negative one if it must scroll up. If they do not all fit, `first` stays
/// in view, below any sticky header. A story's sticky sentence counts as its lower edge.
fn scroll_distance(first: &Element, last: &Element, holder: &Element) -> i32 {
    const MARGIN: f64 = 12.0;
    const HEADER: &str = ":scope > .sheet-head, :scope > .sheet-body > .sheet-head";
    const FOOTER: &str = ":scope.story .card-foot";

    let room = holder.get_bounding_client_rect();
    let head = holder.query_selector(HEADER).ok().flatten();
    let top = head.map_or(room.top(), |head| head.get_bounding_client_rect().bottom());
    let foot = holder.query_selector(FOOTER).ok().flatten();
    let bottom = foot.map_or(room.bottom(), |foot| foot.get_bounding_client_rect().top());

    let [first, last] = [first, last].map(Element::get_bounding_client_rect);
    let hidden_below = (last.bottom() + MARGIN - bottom).max(0.0);
    let space_above = first.top() - MARGIN - top;
    hidden_below.min(space_above) as i32
}

/// Scrolls the ancestor that matches `holder` down, but never up, until the elements from `first`
/// to `last` are visible.
pub fn scroll_into_view(first: &Element, last: &Element, holder: &str) {
    let Ok(Some(holder)) = last.closest(holder) else { return };
    holder.set_scroll_top(holder.scroll_top() + scroll_distance(first, last, &holder).max(0));
}

/// Scrolls the ancestor that matches `holder` up or down to the first element that matches `part`.
pub fn scroll_to_selector(part: &str, holder: &str) {
    let Some(part) = find(part) else { return };
    let Ok(Some(holder)) = part.closest(holder) else { return };
    holder.set_scroll_top(holder.scroll_top() + scroll_distance(&part, &part, &holder));
}

/// Scrolls to the target of a toggle event if it is now open. At the bottom edge it would otherwise
/// open out of view.
pub fn scroll_to_opened_section(event: &Event, holder: &str) {
    let part = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    if let Some(part) = part.filter(|part| part.has_attribute("open")) {
        scroll_into_view(&part, &part, holder);
    }
}

/// Focuses the first element that matches `selector`.
pub fn focus(selector: &str) {
    if let Some(element) = find(selector) {
        focus_on(&element);
    }
}

/// Focuses the element that matches `selector` once it is rendered, which can take several frames.
pub fn focus_when_rendered(selector: &'static str) {
    const MAX_FRAMES: u32 = 30;
    fn retry(selector: &'static str, frames: u32) {
        next_frame(move |_| match has_element(selector) || frames == 0 {
            true => focus(selector),
            false => retry(selector, frames - 1),
        });
    }
    retry(selector, MAX_FRAMES);
}

/// Closes the open dialog, if any, after a run was selected in it. The focus moves to the run's
/// title instead of the button that opened the dialog, so that the space bar plays the run.
pub fn close_open_dialog() {
    if let Some(dialog) =
        find("dialog[open]").and_then(|it| it.dyn_into::<HtmlDialogElement>().ok())
    {
        dialog.close();
        focus("h1");
    }
}

/// Returns true if no element has the focus, as happens when the focused element is removed.
pub fn is_focus_lost() -> bool {
    focused_element().is_none_or(|element| element.tag_name().eq_ignore_ascii_case("body"))
}

/// Takes the focus from the element that has it. The Tab key continues from there.
pub fn blur_focused() {
    let Some(element) = focused_element() else { return };
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.blur();
    } else if let Some(element) = element.dyn_ref::<SvgElement>() {
        let _ = element.blur();
    }
}

/// Focuses an HTML or SVG element.
pub fn focus_on(element: &Element) {
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.focus();
    } else if let Some(element) = element.dyn_ref::<SvgElement>() {
        let _ = element.focus();
    }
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
pub fn copy_to_clipboard(text: &str, on_done: impl Fn(bool) + Clone + 'static) {
    let Some(window) = window() else { return };
    // The clipboard is undefined outside secure contexts, despite its type.
    let clipboard = js_sys::Reflect::get(&window.navigator(), &"clipboard".into());
    if clipboard.is_ok_and(|clipboard| clipboard.is_undefined()) {
        return on_done(false);
    }
    let promise = window.navigator().clipboard().write_text(text);
    let refuse = on_done.clone();
    let done = Closure::once(move |_: JsValue| on_done(true));
    let failed = Closure::once(move |_: JsValue| refuse(false));
    let _ = promise.then2(&done, &failed);
    // One of the two is called later, so both must outlive this function.
    done.forget();
    failed.forget();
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
    let promise = window.navigator().share_with_data(&data);
    // The promise is rejected if the user cancels, which needs no handling.
    let ignore = Closure::once(|_: JsValue| {});
    let _ = promise.catch(&ignore);
    ignore.forget();
}
