//! Opens and saves a program as a `.py` file.

use super::editor::ProgramEditor;
use crate::platform::files::{download_file, read_text};
use crate::session::import::{UNREADABLE, check_encoding};
use bivalent_wire::words::Phrase;
use bivalent_wire::{ExportedFile, FileContent, phrase};
use std::cell::RefCell;
use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::UseStateSetter;

/// The language's limit on the length of a program, in bytes.
const MAX_SOURCE_BYTES: usize = 64 << 10;

/// The maximum size of a file whose text can be within that limit: UTF-16 with CRLF.
const MAX_FILE_BYTES: usize = 4 * MAX_SOURCE_BYTES + 2;

const TOO_LARGE: Phrase =
    phrase!("This file is too large: a program has at most 64 KB.", "文件太大：程序最多 64 KB。");
const EMPTY: Phrase = phrase!("This file is empty.", "这个文件是空的。");

thread_local! {
    /// The name of the file that was opened last, under which the program is saved.
    static FILE_NAME: RefCell<String> = RefCell::new("protocol.py".to_owned());
}

/// Opens a file in the editor. `error` receives the reason of a failure, or `None`.
pub fn open(editor: &ProgramEditor, file: File, error: UseStateSetter<Option<Phrase>>) {
    if file.size() > MAX_FILE_BYTES as f64 {
        return error.set(Some(TOO_LARGE));
    }
    let editor = editor.clone();
    spawn_local(async move {
        let text = read_text(&file).await.ok_or(UNREADABLE).and_then(usable);
        if let Ok(text) = &text {
            editor.open_text(text);
            if file.name().ends_with(".py") {
                FILE_NAME.set(file.name());
            }
        }
        error.set(text.err());
    });
}

/// Downloads the editor's text, even if it has errors.
pub fn save(editor: &ProgramEditor) {
    download_file(&ExportedFile {
        name: FILE_NAME.with_borrow(String::clone),
        media: "text/x-python".to_owned(),
        content: FileContent::Text(editor.current_text().unwrap_or_default()),
        remark: None,
    });
}

/// Returns a file's text, or the reason why it cannot be a program.
fn usable(text: String) -> Result<String, Phrase> {
    check_encoding(&text)?;
    match text.len() {
        _ if text.trim().is_empty() => Err(EMPTY),
        0..=MAX_SOURCE_BYTES => Ok(text),
        _ => Err(TOO_LARGE),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unusable_files_get_their_reason() {
        for text in ["# \u{fffd}", "PK\x03\x04\0"] {
            assert!(usable(text.to_owned()).is_err_and(|why| why.en.contains("UTF-8")));
        }
        assert_eq!(usable("\n".to_owned()), Err(EMPTY));
        assert_eq!(usable("#".repeat(MAX_SOURCE_BYTES + 1)), Err(TOO_LARGE));
    }
}
