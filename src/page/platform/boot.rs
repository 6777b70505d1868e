//! Calls www/boot.js, which loads the page's files, its engines and its updates.

use super::browser::window;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Response;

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

/// Returns the build version, which distinguishes this build's files from those of others.
pub fn version() -> String {
    boot_member("version").and_then(|version| version.as_string()).unwrap_or_default()
}

/// Returns true if this site has `bivalent.html`. A development build has none.
pub fn offers_single_file() -> bool {
    boot_member("offersSingleFile").is_some_and(|answer| answer.is_truthy())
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
