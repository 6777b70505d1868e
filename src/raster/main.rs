//! The WebAssembly module that the page loads to export PNG. It exposes one function to JavaScript.

use js_sys::Uint8Array;
use wasm_bindgen::{JsError, prelude::wasm_bindgen};

/// A rasterized image.
#[wasm_bindgen]
pub struct PngImage {
    picture: bivalent_raster::PngImage,
}

#[wasm_bindgen]
impl PngImage {
    /// The bytes of a PNG file.
    #[wasm_bindgen(getter)]
    pub fn png(&self) -> Uint8Array {
        Uint8Array::from(&self.picture.png[..])
    }

    /// The number of characters that the font lacks.
    #[wasm_bindgen(getter)]
    pub fn missing(&self) -> usize {
        self.picture.missing
    }
}

/// Rasterizes an SVG at the given scale.
///
/// # Errors
/// Returns an error if `svg` is invalid or too large.
#[wasm_bindgen(js_name = picture)]
pub fn rasterize(svg: &str, scale: f32) -> Result<PngImage, JsError> {
    let picture = bivalent_raster::rasterize(svg, scale);
    Ok(PngImage { picture: picture.map_err(|error| JsError::new(&error.to_string()))? })
}

fn main() {}
