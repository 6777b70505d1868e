//! The items that the user can select.

/// An item that the user can select to inspect it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Selection {
    /// A process by its number.
    Process(u32),
    /// A message by its ID.
    Message(String),
    /// The event of a step of the current branch.
    Event(u32),
    /// Both directions of the link between two processes, the lower number first.
    Link(u32, u32),
    /// An identifier on an overlay's ring.
    Key(u32),
    /// The network as a whole.
    Network,
}

/// The version of a Byzantine process's message that the user means to send.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LieChoice {
    AsSent,
    OtherVersion,
    Withheld,
}

impl LieChoice {
    /// Returns the choice after a click.
    pub fn next(self) -> Self {
        match self {
            Self::AsSent => Self::OtherVersion,
            Self::OtherVersion => Self::Withheld,
            Self::Withheld => Self::AsSent,
        }
    }
}

impl Selection {
    /// Selects the network link between two processes, given in either order.
    pub fn from_link_ends(a: u32, b: u32) -> Self {
        Self::Link(a.min(b), a.max(b))
    }

    /// Returns the CSS selector of the selected item's focusable element.
    pub fn focus_selector(&self) -> String {
        self.css_selector() + " [role=button]"
    }

    /// Returns the CSS selector of the selected item's element in the drawing.
    pub fn css_selector(&self) -> String {
        match self {
            Self::Process(id) => format!("[data-process=\"{id}\"]"),
            Self::Message(id) => format!("[data-message=\"{id}\"]"),
            Self::Event(step) => format!("[data-step=\"{step}\"]"),
            Self::Link(a, b) => format!("[data-link=\"{a}-{b}\"]"),
            Self::Key(_) => "[data-key]".to_owned(),
            Self::Network => "[data-network]".to_owned(),
        }
    }

    /// True if the selected item has a menu of actions, such as crashing or dropping it. Past
    /// events have none.
    pub fn has_menu(&self) -> bool {
        !matches!(self, Self::Event(_))
    }
}
