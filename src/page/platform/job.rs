//! Hooks for work that takes a while, and starts again whenever its inputs change.

use super::client::{WORKER_NOT_LOADED, WorkerConnection};
use bivalent_wire::words::Language;
use bivalent_wire::{Answer, Command};
use std::rc::Rc;
use yew::prelude::*;

/// Calls `start` whenever `inputs` change. Returns the latest result that this job has reported.
///
/// The next job drops what `start` has returned, such as a worker, and ignores any late result.
#[hook]
pub fn use_job<I: PartialEq + 'static, T: Clone + PartialEq + 'static, G: 'static>(
    inputs: I,
    start: impl FnOnce(&I, Callback<T>) -> G + 'static,
) -> Option<T> {
    let result = use_state_eq(|| None);
    let set_result = Rc::new(result.setter());
    use_effect_with(inputs, move |inputs| {
        set_result.set(None);
        let while_wanted = Rc::downgrade(&set_result);
        let report = Callback::from(move |result| {
            while_wanted.upgrade().inspect(|set_result| set_result.set(Some(result)));
        });
        let running = start(inputs, report);
        move || drop((set_result, running))
    });
    (*result).clone()
}

/// Runs `commands` in a worker of their own whenever `inputs` or the language change. Returns what
/// `read` makes of the last answer, or the worker's error, and `None` until then.
#[hook]
pub fn use_worker_result<I: PartialEq + 'static, T: Clone + PartialEq + 'static>(
    inputs: I,
    commands: Option<Vec<Command>>,
    language: Language,
    read: fn(Answer, Language) -> Option<Result<T, String>>,
) -> Option<Result<T, String>> {
    use_job((inputs, language), move |_, report: Callback<Result<T, String>>| {
        let receive = report.filter_reform(move |answer| match answer {
            Ok(answer) => read(answer, language),
            Err(why) => Some(Err(why)),
        });
        let receive = Callback::from(move |answer| _ = receive.emit(answer));
        let worker = WorkerConnection::for_commands(language, commands?, receive);
        if worker.is_none() {
            report.emit(Err(WORKER_NOT_LOADED.say(language).to_owned()));
        }
        worker
    })
}
