//! Answers the calls that scripts make through `www/script.js`.

use super::SessionHandle;
use crate::platform::{boot, listeners, location};
use crate::script::{RELOAD_SETTINGS_EVENT, RunPosition, to_js};
use bivalent_wire::{Answer, Command, unpack};
use js_sys::{Function, Uint8Array};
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

    fn execute(self, session: &SessionHandle, command: Command) {
        session.execute_for_script(command, move |_, answer| self.settle(answer));
    }

    /// Resolves with the run's position, or rejects with the error message.
    fn settle(&self, answer: &Answer) {
        match answer {
            Answer::View(view) => self.resolve_with(&to_js(&RunPosition::from_view(view))),
            Answer::Error { message } => self.reject_with(message),
            _ => self.resolve_with(&JsValue::UNDEFINED),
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
    boot::call_boot_script("offer", &[ask.as_ref().clone()]);
    ask.forget();
}

fn handle_call(session: &SessionHandle, call: &str, argument: &JsValue, reply: ScriptReply) {
    let number = argument.as_f64().unwrap_or_default() as u32;
    match call {
        "play" => session.play(),
        "pause" => session.pause(),
        "save" if session.state().course.open_question.is_some() => {
            return reply.reject_with("an open question cannot be saved");
        }
        "save" if session.state().figure.what_if.is_some() => {
            return reply.reject_with("an open what-if cannot be saved");
        }
        "invite" => {
            // The worker answers in order, so the link is open when this answer arrives.
            return session.send_request_quietly(Command::Save, move |session, _| {
                session.invite(move |answer| reply.settle(answer));
            });
        }
        "touch" => {
            let gesture = js_sys::Array::from(argument);
            let item = gesture.get(0).as_string().unwrap_or_default();
            let step = gesture.get(1).as_f64().unwrap_or_default() as u32;
            return session.send_request_quietly(Command::Save, move |session, _| {
                session.touch(item, step, move |answer| reply.settle(answer));
            });
        }
        "save" => {
            return session.send_request_quietly(Command::Save, move |_, answer| match answer {
                Answer::Saved(saved) => reply.resolve_with(&saved.into()),
                _ => reply.reject_with("nothing is open"),
            });
        }
        "restore" => {
            let saved = js_sys::Array::from(argument).get(0).as_string().unwrap_or_default();
            return reply.execute(session, Command::Restore { saved });
        }
        "settings" => listeners::dispatch_window_event(RELOAD_SETTINGS_EVENT),
        "link" => {
            let address = location::page_url() + &session.sealed_link();
            return reply.resolve_with(&address.into());
        }
        "step" => return reply.execute(session, Command::Step { steps: number }),
        "seek" => return reply.execute(session, Command::Seek { step: number }),
        _ => {
            let Some(command) = unpack(&Uint8Array::new(argument).to_vec()) else {
                return reply.reject_with("the command cannot be read");
            };
            return session.execute_for_script(command, move |session, answer| {
                if let Answer::Error { message } = answer {
                    return reply.reject_with(message);
                }
                // www/script.js translates the packet to JSON.
                let packet = session.client.borrow().last_packet();
                reply.resolve_with(&packet);
            });
        }
    }
    let state = session.state();
    let moment = state.run_view().map(|view| to_js(&RunPosition::from_view(view)));
    reply.resolve_with(&moment.unwrap_or_default());
}
