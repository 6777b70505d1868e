//! Imports runs and operation histories from a file picker, drag and drop, or the clipboard.

use super::SessionHandle;
use crate::platform::browser;
use crate::state::PageAction;
use bivalent_wire as wire;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use js_sys::Uint8Array;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{ClipboardEvent, DragEvent, Element, File};

/// The maximum size of a file to open, in bytes. The worker has the same limit.
const MAX_FILE_BYTES: f64 = 32.0 * 1024.0 * 1024.0;

const TOO_LARGE: Phrase = phrase!(
    "This file is too large: a run can be at most 32 MiB.",
    "文件过大：一次运行最多 32 MiB。"
);
const UNREADABLE: Phrase = phrase!("This file could not be read.", "无法读取这个文件。");

/// Opens an exported run from a file. On failure, `on_error` receives the reason.
pub fn import_file(session: &SessionHandle, file: File, on_error: impl FnOnce(&str) + 'static) {
    let (session, language) = (session.clone(), session.state().language);
    if file.size() > MAX_FILE_BYTES {
        return on_error(TOO_LARGE.say(language));
    }
    spawn_local(async move {
        let bytes = JsFuture::from(file.array_buffer()).await.ok();
        let text = bytes.map(|bytes| wire::decode_lossy(Uint8Array::new(&bytes).to_vec()));
        match text {
            Some(text) => session.import_run(text, on_error),
            None => on_error(UNREADABLE.say(language)),
        }
    });
}

/// Listens for dropped files, and for runs pasted outside of text fields.
pub fn listen_for_drop_and_paste(session: &SessionHandle) {
    browser::add_permanent_listener("dragover", |event: DragEvent| {
        if has_files(&event) {
            event.prevent_default();
        }
    });
    let dropping = session.clone();
    browser::add_permanent_listener("drop", move |event: DragEvent| {
        if !has_files(&event) {
            return;
        }
        event.prevent_default();
        let files = event.data_transfer().and_then(|transfer| transfer.files());
        if let Some(file) = files.and_then(|files| files.get(0)) {
            let session = dropping.clone();
            import_file(&dropping, file, move |why| report_read_error(&session, why));
        }
    });
    let pasting = session.clone();
    browser::add_permanent_listener("paste", move |event: ClipboardEvent| {
        let field = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let in_field =
            field.is_some_and(|it| it.closest("input, textarea").is_ok_and(|it| it.is_some()));
        let text = event.clipboard_data().and_then(|data| data.get_data("text/plain").ok());
        let text = text.filter(|text| !in_field && looks_importable(text));
        if let Some(text) = text {
            event.prevent_default();
            pasting.import_run(text, |_| {});
        }
    });
}

/// Shows errors from reading the file. The session already shows the worker's errors.
fn report_read_error(session: &SessionHandle, why: &str) {
    let language = session.state().language;
    if [TOO_LARGE, UNREADABLE].iter().any(|phrase| phrase.say(language) == why) {
        session.dispatch(PageAction::ShowToast(why.to_owned()));
    }
}

/// Returns true if `text` looks like a run or a recorded history. Other pasted text is ignored.
fn looks_importable(text: &str) -> bool {
    let signs = ["\"bivalent-", "\"operations\"", ":process", "\"process\"", ":invoke"];
    signs.iter().any(|sign| text.contains(sign))
        || text.trim().lines().count() == 1 && (text.contains("#v1/") || text.contains("#v1z/"))
}

fn has_files(event: &DragEvent) -> bool {
    let types = event.data_transfer().map(|transfer| transfer.types());
    types.is_some_and(|types| types.includes(&JsValue::from_str("Files"), 0))
}
