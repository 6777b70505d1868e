//! The roles of processes and the labels of messages, as the network drawing shows them.

use crate::words::{Language, Phrase, capitalize};
use crate::{ProcessView, RunView, say};
use serde::{Deserialize, Serialize};

/// The class of a role, which determines the shape of a process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum RoleKind {
    /// A leader, primary or coordinator. A crashed process never has this role.
    Leader,
    /// A process that is trying to become the leader.
    Candidate,
    /// Any other server, such as a follower, backup, acceptor or participant.
    #[default]
    Follower,
    Client,
}

/// The role that a process believes it has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RoleView {
    pub kind: RoleKind,
    /// The protocol's name for the role, such as `primary`, or `crashed`.
    pub title: String,
    /// The process's term, ballot or view: (number, display text such as `term 2`).
    pub term: Option<(u32, String)>,
    /// True for a leader that nobody elected, such as the proposer with the highest ballot.
    #[serde(default)]
    pub is_unelected: bool,
}

impl RoleView {
    /// Creates a role without a term.
    pub fn new(kind: RoleKind, title: Phrase, language: Language) -> Self {
        Self { kind, title: title.say(language).to_owned(), ..Self::default() }
    }

    /// True for a leader that does not know yet that one of the `others` leads a later term.
    pub fn is_replaced<'a>(&self, others: impl IntoIterator<Item = &'a Self>) -> bool {
        let led_term = |role: &Self| {
            let (term, _) = role.term.as_ref().filter(|_| role.kind == RoleKind::Leader)?;
            Some(*term)
        };
        led_term(self).is_some_and(|own| others.into_iter().any(|it| led_term(it) > Some(own)))
    }

    /// Returns the title for a picture that also shows the `others`.
    pub fn label<'a>(
        &self,
        others: impl IntoIterator<Item = &'a Self>,
        language: Language,
    ) -> String {
        let title = &self.title;
        match self.is_replaced(others) {
            true => say!(language, "Old {title}", "旧{title}"),
            false => capitalize(title),
        }
    }

    /// Adds a term. `word` is the protocol's name for it, such as "view".
    pub fn with_term(self, word: Phrase, number: u32, language: Language) -> Self {
        Self { term: Some((number, format!("{} {number}", word.say(language)))), ..self }
    }
}

/// The parts of a message's label besides the name of its kind.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct MessageLabel {
    /// A shorter name, if the name of the kind is too long; empty if the value says it all.
    pub name: Option<String>,
    /// The most important field, such as `matchIndex 4`.
    pub detail: Option<String>,
    /// A word that follows the value and replaces the name, however little room there is: `first`.
    #[serde(default)]
    pub claim: Option<String>,
    /// For a reply: whether it accepts the request.
    pub accepts: Option<bool>,
    /// The terms of the log entries in the message.
    pub terms: Vec<u32>,
    /// True for a heartbeat, a ping, an acknowledgement or a late reply, which is drawn as a small
    /// token.
    #[serde(default)]
    pub is_routine: bool,
}

impl MessageLabel {
    /// Creates the label of a reply.
    pub fn reply(accepts: bool) -> Self {
        Self { accepts: Some(accepts), ..Self::default() }
    }

    /// Creates the label of a routine reply.
    pub fn acknowledgement() -> Self {
        Self::reply(true).routine()
    }

    pub fn routine(self) -> Self {
        Self { is_routine: true, ..self }
    }

    pub fn with_detail(self, detail: String) -> Self {
        Self { detail: Some(detail), ..self }
    }
}

impl ProcessView {
    /// True if the process is a leader, primary or coordinator and has not crashed.
    pub fn is_leader(&self) -> bool {
        self.role.as_ref().is_some_and(|role| role.kind == RoleKind::Leader)
    }
}

impl RunView {
    /// Returns the name of a proposed value, or its number if it has none.
    pub fn value_name(&self, value: u32) -> String {
        self.values.get(value as usize).cloned().unwrap_or_else(|| value.to_string())
    }

    /// Returns the leader. If several processes believe they lead, returns the one with the highest
    /// term.
    pub fn leader(&self) -> Option<&ProcessView> {
        let term = |process: &&ProcessView| Some(process.role.as_ref()?.term.as_ref()?.0);
        self.processes.iter().filter(|process| process.is_leader()).max_by_key(term)
    }
}
