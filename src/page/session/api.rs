//! Answers the calls that scripts make through `www/script.js`.

use super::SessionHandle;
use crate::platform::browser;
use crate::script::{RELOAD_SETTINGS_EVENT, RunPosition, to_js};
use bivalent_wire::{Answer, Command};
use js_sys::Function;
use wasm_bindgen::{JsValue, closure::Closure};

/// The `resolve` and `reject` functions of the JavaScript promise for a call.
struct ScriptReply {
    resolve: Function,
    reject: Function,
}

impl ScriptReply {
    fn resolve_with(&self, answer: &JsValue) {
        // Settling a JavaScript promise cannot fail.
        let _ = self.resolve.call1(&JsValue::NULL, answer);
    }

    fn reject_with(&self, message: &str) {
        let _ = self.reject.call1(&JsValue::NULL, &message.into());
    }

    /// Resolves with the run's position, or rejects with the error message.
    fn settle(&self, answer: &Answer) {
        match answer {
            Answer::View(view) => self.resolve_with(&to_js(&RunPosition::from_view(view))),
            Answer::Error { message } => self.reject_with(message),
            _ => self.resolve_with(&JsValue::UNDEFINED),
        }
    }

    /// Resolves with the whole answer as JSON. It may hold integers too large for JavaScript, such
    /// as the largest seed, which JSON parsing rounds instead of rejecting.
    fn settle_with_json(&self, answer: &Answer) {
        match (answer, serde_json::to_string(answer)) {
            (Answer::Error { message }, _) => self.reject_with(message),
            (_, Ok(text)) => self.resolve_with(&text.into()),
            (_, Err(error)) => self.reject_with(&error.to_string()),
        }
    }
}

/// Registers the handler through which JavaScript on the page controls the session.
pub fn register_script_api(session: &SessionHandle) {
    let session = session.clone();
    let ask = Closure::<dyn Fn(String, JsValue, Function, Function)>::new(
        move |call: String, argument: JsValue, resolve, reject| {
            handle_call(&session, &call, &argument, ScriptReply { resolve, reject });
        },
    );
    browser::call_boot_script("offer", &[ask.as_ref().clone()]);
    ask.forget();
}

fn handle_call(session: &SessionHandle, call: &str, argument: &JsValue, reply: ScriptReply) {
    let number = argument.as_f64().unwrap_or_default() as u32;
    match call {
        "play" => session.play(),
        "pause" => session.pause(),
        "settings" => browser::dispatch_window_event(RELOAD_SETTINGS_EVENT),
        "link" => {
            return reply
                .resolve_with(&(browser::page_url() + &session.current_scenario_url()).into());
        }
        "step" => {
            let step = Command::Step { steps: number };
            return session.execute_for_script(step, move |answer| reply.settle(answer));
        }
        "seek" => {
            let seek = Command::Seek { step: number };
            return session.execute_for_script(seek, move |answer| reply.settle(answer));
        }
        _ => {
            let text = argument.as_string().unwrap_or_default();
            return match serde_json::from_str(&text) {
                Ok(command) => session
                    .execute_for_script(command, move |answer| reply.settle_with_json(answer)),
                Err(error) => reply.reject_with(&error.to_string()),
            };
        }
    }
    let state = session.state();
    let moment = state.run_view().map(|view| to_js(&RunPosition::from_view(view)));
    reply.resolve_with(&moment.unwrap_or_default());
}
