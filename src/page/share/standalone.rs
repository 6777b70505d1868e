//! A figure that needs no host: the archive of its files, and the lines that show them in a page.

use super::archive::zip;
use super::download::ExportResult;
use super::link::is_app_local;
use crate::components::{on_text, with_code};
use crate::platform::{boot, location, storage};
use bivalent_wire::link::figure::FigureFiles;
use bivalent_wire::link::snippet::{FIGURES, Recording, SCRIPT_FILE, Snippet, standalone_script};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ExportedFile, FileContent, phrase};
use yew::prelude::*;

const NOT_LOADED: Phrase = phrase!(
    "The figure’s script could not be loaded. Check your connection, and open this dialog again.",
    "未能加载插图所需的脚本。请检查网络连接，然后重新打开此对话框。"
);

const FOLDER: Phrase = phrase!("Address of the folder", "文件夹的地址");
const ABOUT_FOLDER: Phrase = phrase!(
    "Write `./figures/` for a plain page beside the folder, or `/blog/figures/` for a site under `/blog/`.",
    "普通网页与文件夹放在一起时，填 `./figures/`；网站位于 `/blog/` 之下时，填 `/blog/figures/`。"
);

/// The address at which a site generator publishes the archive's folder.
const USUAL_FOLDER: &str = "/figures/";
const FOLDER_STORAGE_KEY: &str = "bivalent.figures";

/// Returns the folder's address as the author last typed it.
pub fn remembered_folder() -> AttrValue {
    storage::load_local(FOLDER_STORAGE_KEY).map_or(USUAL_FOLDER.into(), AttrValue::from)
}

/// Renders the field for the address of the unpacked folder.
pub fn folder_field(typed: &UseStateHandle<AttrValue>, language: Language) -> Html {
    let set_typed = typed.setter();
    let oninput = on_text(move |address| {
        storage::save_local(FOLDER_STORAGE_KEY, &address);
        set_typed.set(address.into());
    });
    html! {
        <div class="share-folder">
            <label for="share-folder">{ FOLDER.say(language) }</label>
            <input id="share-folder" type="text" value={(**typed).clone()} placeholder={USUAL_FOLDER} {oninput}
                spellcheck="false" autocomplete="off" autocapitalize="off" aria-describedby="share-folder-about" />
            <p class="quiet" id="share-folder-about">{ with_code(ABOUT_FOLDER.say(language)) }</p>
        </div>
    }
}

/// Returns the address that a typed one stands for, with a final slash.
fn folder_address(typed: &str) -> String {
    match typed.trim() {
        "" => USUAL_FOLDER.to_owned(),
        address => format!("{}/", address.trim_end_matches('/')),
    }
}

/// True if a figure's readers can reach this copy of the app, and it has an embed.
pub fn lends_engine() -> bool {
    !is_app_local() && !location::is_single_file()
}

/// Returns the lines to paste into a page, for the unpacked archive at the address `folder`.
/// `snippet` gives the title, the attributes and the app's address.
pub fn standalone_code(snippet: &Snippet<'_>, files: &FigureFiles, folder: &str) -> String {
    let mut attributes = snippet.attributes.to_vec();
    attributes.push(("data-markdown", String::new()));
    if lends_engine() {
        attributes.push(("home", snippet.home.to_owned()));
    }

    let recording = Recording { name: unique_name(files), ..Recording::from(files) };
    let snippet = Snippet {
        link: &files.link,
        attributes: &attributes,
        folder: &folder_address(folder),
        recording: Some(&recording),
        ..*snippet
    };
    format!("<div>{}\n{}</div>", snippet.standalone_script(), snippet.standalone_element())
}

/// Returns the archive for [`standalone_code`]. It is `None` without `files`, and while the script
/// is being fetched.
#[hook]
pub fn use_standalone_archive(files: Option<&FigureFiles>, language: Language) -> ExportResult {
    let script = use_state(|| None);
    let set_script = script.setter();
    use_effect_with(files.is_some(), move |is_needed| {
        if *is_needed {
            boot::fetch(SCRIPT_FILE, move |bytes| set_script.set(Some(bytes)));
        }
    });

    let files = files?;
    match script.as_ref()? {
        Some(source) => Some(Ok(archive(files, &String::from_utf8_lossy(source)))),
        None => Some(Err(NOT_LOADED.say(language).to_owned())),
    }
}

fn archive(files: &FigureFiles, script_source: &str) -> ExportedFile {
    let name = unique_name(files);
    let in_folder = |extension: &str, file: &ExportedFile| ExportedFile {
        name: format!("{FIGURES}/{name}.{extension}"),
        ..file.clone()
    };
    let code = FileContent::Text(standalone_script(script_source));
    let script = ExportedFile::new(format!("{FIGURES}/{SCRIPT_FILE}"), "text/javascript", code);
    let player = in_folder("html", &files.player);
    let poster = in_folder("svg", &files.poster);
    let narrow_poster = in_folder("narrow.svg", &files.narrow_poster);
    zip(format!("{name}.zip"), &[&script, &player, &poster, &narrow_poster])
}

/// Returns a name with a checksum, so that the figures of one post can share a folder.
fn unique_name(files: &FigureFiles) -> String {
    let checksum = crc32fast::hash(files.player.content.bytes());
    format!("{}-{checksum:08x}", Recording::from(files).name)
}
