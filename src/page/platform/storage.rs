//! The local storage of the browser, and the session storage of a tab.

use super::browser::window;
use super::location::is_embedded;
use web_sys::Storage;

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
