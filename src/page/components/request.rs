//! Hooks that send requests to the engine.

use crate::context::use_page_context;
use crate::platform::files;
use bivalent_wire::{Answer, Command, FigureOptions};
use yew::prelude::*;

/// Sends `command`, if there is one, whenever `inputs` change. Returns the latest value that `read`
/// has found in an answer.
#[hook]
pub fn use_answer<I: PartialEq + 'static, T: Clone + PartialEq + 'static>(
    inputs: I,
    command: Option<Command>,
    read: fn(&Answer) -> Option<T>,
) -> Option<T> {
    let session = use_page_context().session;
    let latest = use_state_eq(|| None);

    let set_latest = latest.setter();
    use_effect_with(inputs, move |_| {
        let Some(command) = command else { return };
        session.send_request_then(command, move |_, answer| {
            if let Some(value) = read(answer) {
                set_latest.set(Some(value));
            }
        });
    });
    (*latest).clone()
}

/// Returns the picture that the engine draws for `link`, as a data URL.
#[hook]
pub fn use_drawing(link: Option<String>, figure: FigureOptions) -> Option<String> {
    let inputs = (link.clone(), figure.shade);
    let draw = link.is_some().then_some(Command::Draw { link, step: None, figure });
    use_answer(inputs, draw, |answer| match answer {
        Answer::Drawing(svg) => Some(files::svg_data_url(svg)),
        _ => None,
    })
}
