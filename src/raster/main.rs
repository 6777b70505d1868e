//! The WebAssembly module that the page loads to export PNG and GIF.

use wasm_bindgen::{JsError, JsValue, prelude::wasm_bindgen};

#[wasm_bindgen]
extern "C" {
    /// A JavaScript function that takes a percentage. Declaring it saves compiling `js-sys` for this program.
    pub type Progress;

    #[wasm_bindgen(method)]
    fn call(this: &Progress, receiver: JsValue, percent: usize);
}

/// A rasterized image.
#[wasm_bindgen]
pub struct PngImage {
    /// The bytes of a PNG file.
    #[wasm_bindgen(readonly, getter_with_clone)]
    pub png: Vec<u8>,
    /// The number of characters that the font lacks.
    #[wasm_bindgen(readonly)]
    pub missing: usize,
}

/// Rasterizes an SVG at the given scale.
///
/// # Errors
/// Returns an error if `svg` is invalid or too large.
#[wasm_bindgen(js_name = picture)]
pub fn rasterize(svg: &str, scale: f32) -> Result<PngImage, JsError> {
    let picture = bivalent_raster::rasterize(svg, scale);
    let picture = picture.map_err(|error| JsError::new(&error.to_string()))?;
    Ok(PngImage { png: picture.png, missing: picture.missing })
}

/// Converts an animated SVG export to a GIF, and calls `progress` with the percentage done. Returns
/// the file's bytes, the characters that the font lacks, the numbers of frames and of merged steps,
/// and whether the file exceeds the limits of some sites.
///
/// # Errors
/// Returns an error if `svg` is invalid or too large.
#[wasm_bindgen]
pub fn gif(svg: &str, progress: &Progress) -> Result<Vec<JsValue>, JsError> {
    let image = bivalent_raster::encode_gif(svg, &mut |done, total| {
        progress.call(JsValue::NULL, done * 100 / total);
    });
    let image = image.map_err(|error| JsError::new(&error.to_string()))?;
    let exceeds_limits = image.exceeds_limits();
    let (frames, merged) = (image.frames.into(), image.merged.into());
    Ok(vec![image.gif.into(), image.missing.into(), frames, merged, exceeds_limits.into()])
}

fn main() {}
