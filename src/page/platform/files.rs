//! Opened files, downloads and data URLs.

use super::{browser, timers};
use base64ct::{Base64, Encoding};
use bivalent_wire as wire;
use bivalent_wire::words::Language;
use js_sys::{Array, Promise, Uint8Array};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, BlobPropertyBag, File, FileReader, HtmlAnchorElement, Url};

/// The time that the browser gets to start a download before its object URL is revoked.
const REVOKE_URL_MS: i32 = 60_000;

/// Reads a file as UTF-8, or as UTF-16 after a byte order mark. The text has Unix line endings, and
/// U+FFFD in place of undecodable bytes.
pub async fn read_text(file: &File) -> Option<String> {
    let reader = FileReader::new().ok()?;
    let finished = Promise::new(&mut |resolve, _| reader.set_onloadend(Some(&resolve)));
    reader.read_as_text(file).ok()?;
    JsFuture::from(finished).await.ok()?;

    let text = reader.result().ok()?.as_string()?;
    Some(text.replace("\r\n", "\n").replace('\r', "\n"))
}

/// Offers `file` as a download.
pub fn download_file(file: &wire::ExportedFile) {
    let options = BlobPropertyBag::new();
    options.set_type(&file.media);
    let parts = Array::of1(&Uint8Array::from(file.content.bytes()));
    let blob = Blob::new_with_u8_array_sequence_and_options(&parts, &options);
    let Some(address) = blob.ok().and_then(|it| Url::create_object_url_with_blob(&it).ok()) else {
        return;
    };
    let anchor = browser::document().and_then(|document| document.create_element("a").ok());
    if let Some(anchor) = anchor.and_then(|anchor| anchor.dyn_into::<HtmlAnchorElement>().ok()) {
        anchor.set_href(&address);
        anchor.set_download(&file.name);
        anchor.click();
    }
    timers::set_timeout(REVOKE_URL_MS, move || {
        // Revoking a URL that no longer exists is harmless.
        let _ = Url::revoke_object_url(&address);
    });
}

/// Returns a `data:` URL for an SVG image.
pub fn svg_data_url(svg: &str) -> String {
    let text = String::from(js_sys::encode_uri_component(svg));
    format!("data:image/svg+xml;charset=utf-8,{text}")
}

/// Returns a Base64 `data:` URL for a raster image of MIME type `media`.
pub fn image_data_url(media: &str, bytes: &[u8]) -> String {
    format!("data:{media};base64,{}", Base64::encode_string(bytes))
}

/// Formats a file size for display.
pub fn format_size(language: Language, bytes: usize) -> String {
    match bytes {
        0..1000 => bivalent_wire::say!(language, "{bytes} bytes", "{bytes} 字节"),
        _ => format!("{}.{} kB", bytes / 1000, bytes % 1000 / 100),
    }
}
