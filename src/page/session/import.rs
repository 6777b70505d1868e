//! Imports runs, traces and operation histories from a file picker, drag and drop, or the clipboard.

use super::SessionHandle;
use crate::platform::files::read_text;
use crate::platform::location::HistoryEntry;
use crate::platform::press;
use crate::platform::{listeners, location};
use crate::state::address::{Address, EXERCISE, LESSON, TAB};
use crate::state::{ImportError, PageAction, Screen};
use bivalent_wire as wire;
use bivalent_wire::link::fragment::query_value;
use bivalent_wire::words::Phrase;
use bivalent_wire::{notation, phrase};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use web_sys::{ClipboardEvent, DragEvent, File, FileList, UrlSearchParams};

/// The maximum size of a file to open, in bytes. The worker has the same limit.
const MAX_FILE_BYTES: f64 = 32.0 * 1024.0 * 1024.0;

const TOO_LARGE: Phrase = phrase!(
    "This file is too large: a run can be at most 32 MiB.",
    "文件过大：一次运行最多 32 MiB。"
);
const NOT_UNICODE: Phrase = phrase!(
    "This file is not UTF-8 text. If it is text, save it as UTF-8, and open it again.",
    "这个文件不是 UTF-8 文本。如果它是文本，请另存为 UTF-8，再重新打开。"
);
pub const UNREADABLE: Phrase = phrase!("This file could not be read.", "无法读取这个文件。");

/// Refuses a text for an editor, if its file was binary or in another encoding. The worker checks
/// the texts that it imports.
pub fn check_encoding(text: &str) -> Result<(), Phrase> {
    if text.contains(['\0', '\u{fffd}']) { Err(NOT_UNICODE) } else { Ok(()) }
}

fn refuse(session: &SessionHandle, why: Phrase) {
    let reason = why.say(session.state().language).to_owned();
    session.dispatch(PageAction::RefuseImport(ImportError { reason, table: None }));
}

/// Opens files as one text, because a log may have a file for each host.
pub fn import_files(session: &SessionHandle, files: Option<FileList>) {
    let Some(files) = files.filter(|files| files.length() > 0) else { return };
    let files: Vec<File> = (0..files.length()).filter_map(|index| files.get(index)).collect();
    if files.iter().map(|file| file.size()).sum::<f64>() > MAX_FILE_BYTES {
        return refuse(session, TOO_LARGE);
    }

    let session = session.clone();
    spawn_local(async move {
        let mut text = String::new();
        for file in files {
            let Some(decoded) = read_text(&file).await else {
                return refuse(&session, UNREADABLE);
            };
            text += if text.is_empty() || text.ends_with('\n') { "" } else { "\n" };
            text += &decoded;
        }
        import_text(&session, text);
    });
}

/// Opens a text as the address bar would, if it is a link. Returns false for any other text.
fn follow_if_link(session: &SessionHandle, text: &str) -> bool {
    let Some(PastedLink { query, fragment }) = PastedLink::read(text) else { return false };
    let Ok(given) = UrlSearchParams::new_with_str(query.unwrap_or_default()) else { return false };

    let mut values = Address::default().query().map(|(name, _)| (name, given.get(name)));
    // A fragment alone replaces that of the present address, so the workbench stays open.
    if query.is_none()
        && let Some((_, tab)) = values.iter_mut().find(|(name, _)| *name == TAB)
    {
        *tab = location::query_parameter(TAB);
    }
    let changes = values.each_ref().map(|(name, value)| (*name, value.as_deref()));

    session.pause();
    session.save_open_run();
    session.leave_dialog();
    let entry = HistoryEntry { number: session.screen_entry() + 2, is_arrival: true };
    location::push_url(&location::url_with_changes(&changes, fragment), entry);
    session.handle_navigation();
    true
}

/// The parts of a link that say what to open. Whichever copy of the app it names, it opens in this one.
#[derive(Debug, PartialEq, Eq)]
struct PastedLink<'a> {
    /// The query without its `?`; `None` if the text is only a fragment.
    query: Option<&'a str>,
    fragment: &'a str,
}

impl<'a> PastedLink<'a> {
    fn read(text: &'a str) -> Option<Self> {
        let text = text.trim();
        let (page, fragment) = text.split_at(text.find('#').unwrap_or(text.len()));
        let is_address = page.contains("://") && !page.contains(['(', '<', '"']);
        if text.contains(char::is_whitespace) || !is_address && !page.is_empty() {
            return None;
        }

        let query = is_address.then(|| page.split_once('?').map_or("", |(_, query)| query));
        let names_subject =
            [LESSON, EXERCISE, "algorithm"].iter().any(|name| query_value(page, name).is_some());
        let has_run = fragment.starts_with("#v1/") || fragment.starts_with("#v1z/");
        (names_subject || has_run).then_some(Self { query, fragment })
    }
}

/// Opens a text. If a table is refused, it opens in a text field instead.
pub fn import_text(session: &SessionHandle, text: String) {
    if follow_if_link(session, &text) {
        return;
    }
    if session.state().screen == Screen::Editor {
        return match check_encoding(&text) {
            Ok(()) => session.open_text(&text),
            Err(why) => refuse(session, why),
        };
    }
    let (refusing, table) = (session.clone(), is_table(&text).then(|| text.clone()));
    session.import_run(text, move |why| {
        refusing.dispatch(PageAction::RefuseImport(ImportError { reason: why.to_owned(), table }));
    });
}

/// True if several lines of a short text begin with a name, as those of Paxos tables and histories do.
fn is_table(text: &str) -> bool {
    let plain = notation::normalize(text);
    let rows = notation::lines(&plain, |_| false).filter(|row| !row.name.is_empty());
    text.len() <= notation::MAX_BYTES
        && !text.contains('{')
        && !text.contains("sequenceDiagram")
        && !text.lines().any(wire::link::block::starts_program)
        && rows.count() > 1
}

/// Listens for dropped files, and for runs pasted outside of text fields.
pub fn listen_for_drop_and_paste(session: &SessionHandle) {
    listeners::add_permanent_listener("dragover", |event: DragEvent| {
        if has_files(&event) {
            event.prevent_default();
        }
    });
    let dropping = session.clone();
    listeners::add_permanent_listener("drop", move |event: DragEvent| {
        if !has_files(&event) {
            return;
        }
        event.prevent_default();
        import_files(&dropping, event.data_transfer().and_then(|transfer| transfer.files()));
    });
    let pasting = session.clone();
    listeners::add_permanent_listener("paste", move |event: ClipboardEvent| {
        let in_field = press::is_target_within(&event, "input, textarea");
        let text = event.clipboard_data().and_then(|data| data.get_data("text/plain").ok());
        let text = text.filter(|text| !in_field && looks_importable(text));
        if let Some(text) = text {
            event.prevent_default();
            import_text(&pasting, text);
        }
    });
}

/// Returns true if `text` may be a link, or in a format or notation. Other pasted text is ignored.
fn looks_importable(text: &str) -> bool {
    let is_address = text.contains("://") && !text.trim().contains(char::is_whitespace);
    text.contains("sequenceDiagram")
        || PastedLink::read(text).is_some()
        || text.contains([':', '：', '\t', '|']) && !is_address
        || text.trim().lines().count() == 1 && (text.contains("#v1/") || text.contains("#v1z/"))
}

fn has_files(event: &DragEvent) -> bool {
    let types = event.data_transfer().map(|transfer| transfer.types());
    types.is_some_and(|types| types.includes(&JsValue::from_str("Files"), 0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_of_any_copy_is_recognized_and_other_text_is_not() {
        let run = "#v1/paxos?n=3";
        let links = [
            ("#v1/paxos?n=3\n", None, run),
            ("https://a.example/previews/paxos.en.html#v1/paxos?n=3", Some(""), run),
            ("file:///C:/a%20b/x.html?exercise=one#v1/paxos?n=3", Some("exercise=one"), run),
            ("https://a.example/?lang=en&lesson=paxos", Some("lang=en&lesson=paxos"), ""),
        ];
        for (text, query, fragment) in links {
            assert_eq!(PastedLink::read(text), Some(PastedLink { query, fragment }), "{text}");
        }

        let block = "#v1/paxos?n=3\ntitle: Paxos";
        for text in
            ["", "https://a.example/?q=lesson#top", "[a](https://a.example/#v1/raft)", block]
        {
            assert_eq!(PastedLink::read(text), None, "{text}");
        }
    }
}
