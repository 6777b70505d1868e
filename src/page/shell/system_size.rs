//! The controls that change the number of processes. In links, PBFT's `n` includes its clients,
//! but the controls count them apart.

use crate::components::{IconButton, icons};
use crate::session::SessionHandle;
use crate::state::Screen;
use bivalent_wire::words::Language;
use bivalent_wire::{CLEAN_RUN, CLIENTS, Command, ParameterView, RunView, say};
use yew::prelude::*;

const PROCESSES: &str = "n";

/// The least number of servers on the card. A single one has nobody to talk to.
const MIN_SERVERS: u64 = 2;

#[derive(Clone, Copy)]
pub(super) struct SystemSize {
    servers: u64,
    /// `None` if the protocol has no separate client processes.
    clients: Option<u64>,
}

impl SystemSize {
    /// Reads the size of a run. Returns `None` for a large overlay or a history.
    pub(super) fn of(protocol: &str, parameters: &[ParameterView]) -> Option<Self> {
        let number = |name: &str| -> Option<u64> {
            parameters.iter().find(|parameter| parameter.name == name)?.value.parse().ok()
        };
        let clients = number(CLIENTS).filter(|_| protocol == "pbft");
        Some(Self { servers: number(PROCESSES)?.saturating_sub(clients.unwrap_or(0)), clients })
    }

    /// Returns the link's fields after a change in the form, if it changes the size.
    pub(super) fn fields_after(self, name: &str, value: &str) -> Option<String> {
        let value: u64 = value.parse().ok()?;
        match (name, self.clients) {
            (PROCESSES, clients) => Some(format!("n={}", value + clients.unwrap_or(0))),
            (CLIENTS, Some(_)) => Some(format!("n={}&{CLIENTS}={value}", self.servers + value)),
            _ => None,
        }
    }

    /// Returns the link's fields for `change` more servers, if the card has room for them.
    fn fields_on_card(self, change: i64) -> Option<String> {
        let servers = self.servers.checked_add_signed(change)?;
        let processes = servers + self.clients.unwrap_or(0);
        let fits = servers >= MIN_SERVERS && processes <= Screen::MAX_PROCESSES as u64;
        fits.then(|| format!("{PROCESSES}={processes}"))
    }

    /// Turns the field for all processes into one for the replicas.
    pub(super) fn separate_clients(self, parameters: &mut [ParameterView], language: Language) {
        let Some(clients) = self.clients else { return };
        for parameter in parameters {
            if parameter.name == PROCESSES {
                parameter.title = say!(language, "replicas", "副本数");
                parameter.help = say!(
                    language,
                    "Tolerating f Byzantine replicas takes 3f+1.",
                    "容忍 f 个拜占庭副本，共需 3f+1 个副本。"
                );
                parameter.value = self.servers.to_string();
                parameter.high -= clients;
            } else if parameter.name == CLIENTS {
                parameter.help = say!(
                    language,
                    "The processes that send requests to the replicas.",
                    "向副本发送请求的进程数。"
                );
            }
        }
    }
}

/// Renders the card's "− 5 +". An overlay has none, because its nodes join and leave.
pub fn size_control(session: &SessionHandle, view: &RunView, language: Language) -> Option<Html> {
    let size = SystemSize::of(&view.protocol, &view.parameters)?;
    if view.overlay.is_some() {
        return None;
    }

    let (name, remove, add) = match size.clients {
        Some(_) => (
            say!(language, "Replicas", "副本数"),
            say!(language, "Remove a replica", "减少一个副本"),
            say!(language, "Add a replica", "增加一个副本"),
        ),
        None => (
            say!(language, "Processes", "进程数"),
            say!(language, "Remove a process", "减少一个进程"),
            say!(language, "Add a process", "增加一个进程"),
        ),
    };
    let button = |icon: Html, label: String, change: i64| {
        // A quick second click must count from the result of the first.
        let onclick = session
            .callback(move |session| session.when_answered(move |session| resize(session, change)));
        html! { <IconButton {icon} {label} disabled={size.fields_on_card(change).is_none()} {onclick} /> }
    };
    Some(html! {
        <div class="card-size" role="group" aria-label={name.clone()} title={name}>
            { button(icons::zoom_out(), remove, -1) }
            <p aria-live="polite">
                <b>{ size.servers }</b>
                if let Some(f) = view.tolerated { <small>{ format!("f = {f}") }</small> }
            </p>
            { button(icons::plus(), add, 1) }
        </div>
    })
}

/// Starts the run again with `change` more servers.
fn resize(session: &SessionHandle, change: i64) {
    let state = session.state();
    let size = state.run_view().and_then(|view| SystemSize::of(&view.protocol, &view.parameters));
    if let Some(value) = size.and_then(|size| size.fields_on_card(change)) {
        session.execute_command(Command::Set { parameter: CLEAN_RUN.to_owned(), value });
        session.play_restarted_run();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replicas_and_clients_change_independently() {
        let size = SystemSize { servers: 4, clients: Some(1) };
        assert_eq!(size.fields_after("n", "7").as_deref(), Some("n=8"));
        assert_eq!(size.fields_after("clients", "2").as_deref(), Some("n=6&clients=2"));
        assert_eq!(size.fields_after("seed", "2"), None);
    }

    #[test]
    fn clients_take_room_on_the_card() {
        let replicas = |servers| SystemSize { servers, clients: Some(2) };
        assert_eq!(replicas(6).fields_on_card(1).as_deref(), Some("n=9"));
        assert_eq!(replicas(7).fields_on_card(1), None);
        assert_eq!(replicas(3).fields_on_card(-1).as_deref(), Some("n=4"));
        assert_eq!(replicas(2).fields_on_card(-1), None);
    }
}
