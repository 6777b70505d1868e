//! The link of an overlay: its parameters and actions.
//!
//! ```text
//! field  = parameter "=" value               ; nodes, seed, b, ...: unless default
//!        / "name=" word                      ; the built-in scenario it derives from
//!        / "do=" action *( ";" action )      ; see `OverlayAction`
//!        / "lookup=" id "." key              ; becomes a first `route`, from the node at id
//!        / ( "crashed=" / "joined=" ) id     ; becomes a first `kill` or `revive`
//! ```
//!
//! [`LinkFragment`] parses the text around the fields.

use crate::open::action::{ActionError, OverlayAction};
use crate::open::parameters::{self, NODES, OverlayKind};
use crate::open::question;
use bivalent_engine::run::{DEFAULT_SEED, ProtocolSettings, SettingError};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::{self, FragmentError, LinkEncoding, LinkFragment};
use bivalent_wire::words::clip;

pub const MAX_ACTIONS: usize = 4000;

/// A parsed overlay link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OverlayLink {
    pub kind: OverlayKind,
    /// The built-in scenario from which the link derives.
    pub name: Option<String>,
    /// The seed of all random choices.
    pub seed: u64,
    pub settings: ProtocolSettings,
    pub actions: Vec<OverlayAction>,
    /// The presentation of the overlay in an article.
    pub figure: Figure,
}

/// An error in an overlay link.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OverlayError {
    #[error(transparent)]
    Fragment(#[from] FragmentError),
    /// A parameter is unknown or out of its range.
    #[error(transparent)]
    Setting(#[from] SettingError),
    /// The tables would take too much memory.
    #[error(
        "the tables of {nodes} nodes with these parameters would take about {need} MiB, but the limit is {most}: choose fewer nodes or smaller tables"
    )]
    Memory {
        nodes: u32,
        /// The estimated size of the tables, in MiB.
        need: u64,
        /// The limit, in MiB.
        most: u64,
    },
    /// There are too many nodes to build the tables by joins.
    #[error(
        "at most {most} nodes can join one by one, not {nodes}: choose build=ideal, or fewer nodes"
    )]
    Joins { nodes: u32, most: u32 },
    #[error(transparent)]
    Action(#[from] ActionError),
    /// An action would have no effect in the current state.
    #[error("{english}")]
    Refused { english: String, chinese: String },
    #[error("`do` has too many entries: at most {MAX_ACTIONS}")]
    TooManyActions,
}

impl OverlayLink {
    /// Returns the `nodes` parameter.
    pub fn nodes(&self) -> u32 {
        self.settings.get(&NODES)
    }

    /// Creates a link with default parameters and no actions.
    pub fn plain(kind: OverlayKind) -> Self {
        let settings = ProtocolSettings::new(kind.info().parameters);
        Self {
            kind,
            name: None,
            seed: DEFAULT_SEED,
            settings,
            actions: Vec::new(),
            figure: Figure::default(),
        }
    }

    /// Parses a link: a whole URL or its fragment.
    ///
    /// # Errors
    /// Returns an error if a field is invalid or the overlay is too large.
    pub fn read(text: &str) -> Result<Self, OverlayError> {
        Self::of_fragment(&LinkFragment::read(text)?)
    }

    /// Parses the fields of a link.
    ///
    /// # Errors
    /// Returns an error if a field is invalid or the overlay is too large.
    pub fn of_fragment(fragment: &LinkFragment) -> Result<Self, OverlayError> {
        let mut link =
            Self::plain(OverlayKind::named(fragment.name()).ok_or(FragmentError::NotALink)?);
        if fragment.is_large_overlay() {
            fragment.check_overlay_size()?;
        }
        for (key, value) in fragment.fields().filter(|(key, _)| !question::FIELDS.contains(key)) {
            link.set(key, value)?;
        }
        link.check()?;
        let first = question::actions(&link, fragment)?;
        link.actions.splice(0..0, first);
        if link.actions.len() > MAX_ACTIONS {
            return Err(OverlayError::TooManyActions);
        }
        Ok(link)
    }

    /// Parses the valid part of a damaged link.
    pub fn read_leniently(text: &str) -> Option<Self> {
        let fragment = LinkFragment::read_leniently(text)?;
        let mut link = Self::plain(OverlayKind::named(fragment.name())?);
        for (key, value) in fragment.fields() {
            let before = link.clone();
            if key == "do" {
                let actions =
                    value.split(';').map_while(|action| OverlayAction::parse(action).ok());
                link.actions = actions.take(MAX_ACTIONS).collect();
            } else if link.set(key, value).is_err() {
                link = before;
            }
        }
        while link.check().is_err() {
            link.actions.pop()?;
        }
        Some(link)
    }

    /// Sets one field. [`OverlayLink::check`] validates the combination.
    fn set(&mut self, key: &str, value: &str) -> Result<(), OverlayError> {
        match key {
            "seed" => {
                let bad = || SettingError::NotInRange {
                    name: key.to_owned(),
                    text: clip(value),
                    low: 0,
                    high: u64::MAX,
                };
                self.seed = value.parse().map_err(|_| bad())?;
            }
            "name" => self.name = Some(fragment::scenario_name(value)?),
            "do" => {
                let actions = value.split(';').filter(|action| !action.is_empty());
                if actions.clone().count() > MAX_ACTIONS {
                    return Err(OverlayError::TooManyActions);
                }
                self.actions = actions.map(OverlayAction::parse).collect::<Result<_, _>>()?;
            }
            "bug" => match (self.kind, value) {
                (OverlayKind::Kademlia, "none") => {}
                (OverlayKind::Kademlia, _) => self.set_own(key, value)?,
                (OverlayKind::OneHop, "no-recovery") => self.set_own("repair", "off")?,
                (_, "none") => self.set_own("variant", "sound")?,
                _ => self.set_own("variant", value).map_err(|mut error| {
                    if let SettingError::NotAnOption { name, .. } = &mut error {
                        key.clone_into(name);
                    }
                    error
                })?,
            },
            _ if Figure::has_field(key) => {
                self.figure.set(key, value).map_err(FragmentError::from)?
            }
            _ => self.set_own(key, value)?,
        }
        Ok(())
    }

    /// Sets one of the overlay's own parameters.
    fn set_own(&mut self, name: &str, value: &str) -> Result<(), SettingError> {
        self.settings.set(name, value).map_err(|error| error.with_known_names(&["seed"]))
    }

    /// Validates the size of the overlay and all actions.
    ///
    /// # Errors
    /// Returns the first limit that is exceeded or action that is not allowed.
    pub fn check(&self) -> Result<(), OverlayError> {
        parameters::check_size(self)?;
        self.actions.iter().try_for_each(|action| self.allows(action))?;
        Ok(())
    }

    /// Checks that this overlay supports an action.
    ///
    /// # Errors
    /// Returns an error if the verb is unsupported or the node does not exist.
    pub fn allows(&self, action: &OverlayAction) -> Result<(), ActionError> {
        let known = self.kind.info().verbs;
        let (verb, nodes) = (action.verb(), parameters::total_nodes(self));
        if !known.contains(&verb) {
            let overlay = self.kind.name();
            return Err(ActionError::Unsupported { verb, overlay, known: known.join(", ") });
        }
        match action.node() {
            Some(node) if node >= nodes => Err(ActionError::UnknownNode { node, last: nodes - 1 }),
            _ => Ok(()),
        }
    }

    /// Returns the link with a parameter changed, without the actions that become invalid.
    ///
    /// # Errors
    /// Returns an error if the parameter is unknown or the value is invalid.
    pub fn with(&self, parameter: &str, value: &str) -> Result<Self, OverlayError> {
        let mut link = Self { actions: Vec::new(), ..self.clone() };
        match parameter {
            "do" | "name" => link.set_own(parameter, value)?,
            _ => link.set(parameter, value)?,
        }
        link.check()?;
        let possible = self.actions.iter().filter(|action| link.allows(action).is_ok());
        link.actions = possible.cloned().collect();
        Ok(link)
    }

    /// Returns the link for sharing: readable, or packed if that would be long.
    pub fn text(&self) -> String {
        fragment::shareable_link(|form| self.write_as(form))
    }

    /// Returns the readable fragment, including `#`.
    pub fn write(&self) -> String {
        self.write_as(LinkEncoding::Readable)
    }

    /// Returns the fragment in the given encoding, including `#`.
    pub fn write_as(&self, form: LinkEncoding) -> String {
        let changed = self.settings.non_default_values();
        let mut fields: Vec<String> =
            changed.map(|(name, value)| format!("{name}={value}")).collect();
        if self.seed != 1 {
            fields.push(format!("seed={}", self.seed));
        }
        fields.extend(self.name.iter().map(|name| format!("name={name}")));
        fields.extend(self.figure.fields());
        if !self.actions.is_empty() {
            let actions: Vec<String> = self.actions.iter().map(OverlayAction::to_string).collect();
            fields.push(format!("do={}", actions.join(";")));
        }
        fragment::write(form, self.kind.name(), &fields)
    }
}
