//! Fits the page's row of actions to the protocol.

use crate::run::Run;
use bivalent_engine::run::{Protocol, localize_options};
use bivalent_wire::phrase;
use bivalent_wire::presentation::ActionHints;
use bivalent_wire::words::{Language, Phrase};

const CLIENT_REQUEST: Phrase = phrase!("Client request", "客户端请求");

pub(super) fn action_hints(run: &Run, has_log: bool, language: Language) -> ActionHints {
    let info = run.protocol().info();
    let settings = &run.scenario().settings;
    let has_clients = has_log || info.is_store;
    let first = run.protocol().inputs(settings).first();
    let request = first.map(|input| if has_clients { CLIENT_REQUEST } else { input.title });
    ActionHints {
        request: request.map(|title| title.say(language).to_owned()),
        leader: info.presentation.leader.map(|title| title.say(language).to_owned()),
        behaviours: localize_options(info.presentation.behaviours, language),
    }
}
