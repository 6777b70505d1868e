//! Translates between the JSON of the scripting API and the engine's packets.
//!
//! A release build makes this a separate program, which www/json.js loads when a script first needs it.
//! A development build includes it in the page.

use bivalent_wire::{Command, Response, pack, unpack};
use js_sys::{Object, Reflect, Uint8Array};
use wasm_bindgen::{JsError, JsValue, closure::Closure};

pub fn main() {
    let functions = Object::new();
    let export = |name: &str, function: fn(JsValue) -> Result<JsValue, JsError>| {
        let function = Closure::<dyn Fn(JsValue) -> Result<JsValue, JsError>>::new(function);
        // Setting a property of a plain object cannot fail.
        let _ = Reflect::set(&functions, &name.into(), &function.into_js_value());
    };
    export("packCommand", pack_command);
    export("answerToJson", answer_to_json);
    let _ = Reflect::set(&js_sys::global(), &"bivalentJson".into(), &functions);
}

fn pack_command(json: JsValue) -> Result<JsValue, JsError> {
    let command: Command = serde_json::from_str(&json.as_string().unwrap_or_default())?;
    Ok(Uint8Array::from(&pack(&command)[..]).into())
}

/// Returns the answer in a response as JSON text. It may hold integers too large for JavaScript, such
/// as the largest seed, which JSON parsing rounds instead of rejecting.
fn answer_to_json(packet: JsValue) -> Result<JsValue, JsError> {
    let response: Option<Response> = unpack(&Uint8Array::new(&packet).to_vec());
    let response = response.ok_or_else(|| JsError::new("the response cannot be read"))?;
    Ok(serde_json::to_string(&response.answer)?.into())
}
