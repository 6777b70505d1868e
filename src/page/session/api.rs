//! Answers the calls that scripts make through `www/script.js`.

use super::Handle;
use crate::platform::browser;
use crate::script::{Moment, SETTINGS, to_script};
use bivalent_wire::{Answer, Command};
use js_sys::Function;
use wasm_bindgen::{JsValue, closure::Closure};

/// The `resolve` and `reject` functions of the JavaScript promise for a call.
struct Reply {
    resolve: Function,
    reject: Function,
}

impl Reply {
    fn give(&self, answer: &JsValue) {
        // Settling a JavaScript promise cannot fail.
        let _ = self.resolve.call1(&JsValue::NULL, answer);
    }

    fn refuse(&self, words: &str) {
        let _ = self.reject.call1(&JsValue::NULL, &words.into());
    }

    /// Resolves with the run's position, or rejects with the error message.
    fn settle(&self, answer: &Answer) {
        match answer {
            Answer::View(view) => self.give(&to_script(&Moment::of(view))),
            Answer::Error { message } => self.refuse(message),
            _ => self.give(&JsValue::UNDEFINED),
        }
    }

    /// Resolves with the whole answer as JSON. It may hold integers too large for JavaScript, such
    /// as the largest seed, which JSON parsing rounds instead of rejecting.
    fn give_all(&self, answer: &Answer) {
        match (answer, serde_json::to_string(answer)) {
            (Answer::Error { message }, _) => self.refuse(message),
            (_, Ok(text)) => self.give(&text.into()),
            (_, Err(error)) => self.refuse(&error.to_string()),
        }
    }
}

/// Exposes the session to scripts.
pub fn offer(session: &Handle) {
    let session = session.clone();
    let ask = Closure::<dyn Fn(String, JsValue, Function, Function)>::new(
        move |call: String, argument: JsValue, resolve, reject| {
            ask(&session, &call, &argument, Reply { resolve, reject });
        },
    );
    browser::boot("offer", &[ask.as_ref().clone()]);
    ask.forget();
}

fn ask(session: &Handle, call: &str, argument: &JsValue, reply: Reply) {
    let number = argument.as_f64().unwrap_or_default() as u32;
    match call {
        "play" => session.play(),
        "pause" => session.pause(),
        "settings" => browser::tell(SETTINGS),
        "link" => return reply.give(&(browser::address() + &session.link()).into()),
        "step" => {
            let step = Command::Step { steps: number };
            return session.command(step, move |answer| reply.settle(answer));
        }
        "seek" => {
            let seek = Command::Seek { step: number };
            return session.command(seek, move |answer| reply.settle(answer));
        }
        _ => {
            let text = argument.as_string().unwrap_or_default();
            return match serde_json::from_str(&text) {
                Ok(command) => session.command(command, move |answer| reply.give_all(answer)),
                Err(error) => reply.refuse(&error.to_string()),
            };
        }
    }
    let state = session.state();
    let moment = state.view().map(|view| to_script(&Moment::of(view)));
    reply.give(&moment.unwrap_or_default());
}
