//! Downloads and data URLs.

use super::browser;
use base64ct::{Base64, Encoding};
use bivalent_wire as wire;
use bivalent_wire::words::Language;
use js_sys::{Array, Uint8Array};
use wasm_bindgen::JsCast;
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Url};

/// How long the browser may take to begin to save a file.
const SAVING_MS: i32 = 60_000;

/// Has the browser save a run as a file.
pub fn save(file: &wire::File) {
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
    browser::after(SAVING_MS, move || {
        // An address that is gone already does no harm.
        let _ = Url::revoke_object_url(&address);
    });
}

/// A drawing as an address that holds all of it.
pub fn drawing(svg: &str) -> String {
    let text = String::from(js_sys::encode_uri_component(svg));
    format!("data:image/svg+xml;charset=utf-8,{text}")
}

/// A picture in pixels as such an address.
pub fn picture(media: &str, bytes: &[u8]) -> String {
    format!("data:{media};base64,{}", Base64::encode_string(bytes))
}

/// What a language calls a number of bytes.
pub fn size(language: Language, bytes: usize) -> String {
    match bytes {
        0..1000 => bivalent_wire::say!(language, "{bytes} bytes", "{bytes} 字节"),
        _ => {
            let (whole, tenth) = (bytes / 1000, bytes % 1000 / 100);
            format!("{whole}.{tenth} kB")
        }
    }
}
