//! The settings that change the number of processes. In links, PBFT's `n` includes its clients,
//! but the form counts them apart.

use bivalent_wire::words::Language;
use bivalent_wire::{CLIENTS, ParameterView, say};

const PROCESSES: &str = "n";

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
}
