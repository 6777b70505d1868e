//! What can be chosen.

/// Something that can be chosen, to see all about it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Thing {
    /// A process by its number.
    Process(u32),
    /// A message by its name.
    Message(String),
    /// What happened in a step of the branch that is shown.
    Event(u32),
    /// The link between two processes, both ways; the lower number first.
    Link(u32, u32),
    /// The network as a whole.
    Network,
}

impl Thing {
    /// The link between two processes, whichever is named first.
    pub fn link(a: u32, b: u32) -> Self {
        Self::Link(a.min(b), a.max(b))
    }

    /// What can be focused of it, as a selector.
    pub fn handle(&self) -> String {
        self.selector() + " [role=button]"
    }

    /// Where it is drawn on the stage, as a selector.
    pub fn selector(&self) -> String {
        match self {
            Self::Process(id) => format!("[data-process=\"{id}\"]"),
            Self::Message(id) => format!("[data-message=\"{id}\"]"),
            Self::Event(step) => format!("[data-step=\"{step}\"]"),
            Self::Link(a, b) => format!("[data-link=\"{a}-{b}\"]"),
            Self::Network => "[data-network]".to_owned(),
        }
    }

    /// Whether there is a menu of what can be done to it: nothing can be done to the past.
    pub fn has_menu(&self) -> bool {
        !matches!(self, Self::Event(_))
    }
}
