//! The WebAssembly module that the page loads to export PNG and GIF.

use js_sys::{Array, Function, Uint8Array};
use wasm_bindgen::{JsError, JsValue, prelude::wasm_bindgen};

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

/// Converts an animated SVG export to a GIF, and calls `progress` with the percentage done. Returns
/// the file's bytes and the characters that the font lacks.
///
/// # Errors
/// Returns an error if `svg` is invalid or too large.
#[wasm_bindgen]
pub fn gif(svg: &str, progress: &Function) -> Result<Array, JsError> {
    let image = bivalent_raster::encode_gif(svg, &mut |done, total| {
        let _ = progress.call1(&JsValue::NULL, &JsValue::from((done * 100 / total) as u32));
    });
    let image = image.map_err(|error| JsError::new(&error.to_string()))?;
    Ok(Array::of2(&Uint8Array::from(&image.gif[..]), &JsValue::from(image.missing)))
}

fn main() {}
