//! The link of an overlay: its parameters, and what was done to it.
//!
//! ```text
//! field  = parameter "=" value               ; nodes, seed, b, ...: what is not by default
//!        / "name=" word                      ; the built-in scenario that it began as
//!        / "do=" act *( ";" act )            ; what was done, see `Act`
//! ```
//!
//! [`Fragment`] reads the text around the fields.

use crate::open::act::{Act, BadAct};
use crate::open::parameters::{self, Kind, NODES};
use bivalent_engine::run::{DEFAULT_SEED, ProtocolSettings, SettingError};
use bivalent_wire::figure::Figure;
use bivalent_wire::fragment::{self, FragmentError, LinkEncoding, LinkFragment};
use bivalent_wire::words::clip;

/// The most acts of a link.
pub const MOST_ACTS: usize = 4000;

/// What the link of an overlay says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OverlayLink {
    pub kind: Kind,
    /// The built-in scenario that it began as.
    pub name: Option<String>,
    /// The seed of everything that is drawn.
    pub seed: u64,
    pub settings: ProtocolSettings,
    pub acts: Vec<Act>,
    /// The presentation of the overlay in an article.
    pub figure: Figure,
}

/// Why the link of an overlay cannot be read. Each says what is wrong and what is expected.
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
        /// About how many MiB their tables take.
        need: u64,
        /// How many are allowed.
        most: u64,
    },
    /// Tables that are built by joins are asked for of too many nodes.
    #[error(
        "at most {most} nodes can join one by one, not {nodes}: choose build=ideal, or fewer nodes"
    )]
    Joins {
        nodes: u32,
        /// How many are allowed.
        most: u32,
    },
    /// Something was done that cannot be.
    #[error(transparent)]
    Act(#[from] BadAct),
    /// Too much was done.
    #[error("`do` has too many entries: at most {MOST_ACTS}")]
    TooMuch,
}

impl OverlayLink {
    /// How many nodes it has.
    pub fn nodes(&self) -> u32 {
        self.settings.get(&NODES)
    }

    /// An overlay with its usual parameters, to which nothing was done.
    pub fn plain(kind: Kind) -> Self {
        let settings = ProtocolSettings::new(parameters::of(kind));
        Self {
            kind,
            name: None,
            seed: DEFAULT_SEED,
            settings,
            acts: Vec::new(),
            figure: Figure::default(),
        }
    }

    /// Reads a link: a whole URL or its fragment.
    ///
    /// # Errors
    /// What is wrong, and what is expected.
    pub fn read(text: &str) -> Result<Self, OverlayError> {
        Self::of_fragment(&LinkFragment::read(text)?)
    }

    /// Reads the text of a link.
    ///
    /// # Errors
    /// What is wrong, and what is expected.
    pub fn of_fragment(fragment: &LinkFragment) -> Result<Self, OverlayError> {
        let mut link = Self::plain(Kind::named(fragment.name()).ok_or(FragmentError::NotALink)?);
        for (key, value) in fragment.fields() {
            link.set(key, value)?;
        }
        link.check()?;
        Ok(link)
    }

    /// What can be read of a link: the rest is left out.
    pub fn mend(text: &str) -> Option<Self> {
        let fragment = LinkFragment::mend(text)?;
        let mut link = Self::plain(Kind::named(fragment.name())?);
        for (key, value) in fragment.fields() {
            let before = link.clone();
            if key == "do" {
                let acts = value.split(';').map_while(|act| Act::read(act).ok());
                link.acts = acts.take(MOST_ACTS).collect();
            } else if link.set(key, value).is_err() {
                link = before;
            }
        }
        while link.check().is_err() {
            link.acts.pop()?;
        }
        Some(link)
    }

    /// Sets one field. Whether the whole makes sense is for [`OverlayLink::check`] to say.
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
                let acts = value.split(';').filter(|act| !act.is_empty());
                if acts.clone().count() > MOST_ACTS {
                    return Err(OverlayError::TooMuch);
                }
                self.acts = acts.map(Act::read).collect::<Result<_, _>>()?;
            }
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

    /// Whether there can be such an overlay, and all of this can be done in it.
    ///
    /// # Errors
    /// What cannot be.
    pub fn check(&self) -> Result<(), OverlayError> {
        parameters::fits(self)?;
        self.acts.iter().try_for_each(|act| self.allows(act))?;
        Ok(())
    }

    /// Whether an act can be done in this overlay.
    ///
    /// # Errors
    /// Why not.
    pub fn allows(&self, act: &Act) -> Result<(), BadAct> {
        let known = parameters::verbs(self.kind);
        let (verb, nodes) = (act.verb(), parameters::identities(self));
        if !known.contains(&verb) {
            let overlay = self.kind.name();
            return Err(BadAct::NotHere { verb, overlay, known: known.join(", ") });
        }
        match act.node() {
            Some(node) if node >= nodes => Err(BadAct::Node { node, last: nodes - 1 }),
            _ => Ok(()),
        }
    }

    /// The same with a parameter changed. What was done stays, unless it cannot be any more.
    ///
    /// # Errors
    /// What the parameter allows.
    pub fn with(&self, parameter: &str, value: &str) -> Result<Self, OverlayError> {
        let mut link = Self { acts: Vec::new(), ..self.clone() };
        match parameter {
            "do" | "name" => link.set_own(parameter, value)?,
            _ => link.set(parameter, value)?,
        }
        link.check()?;
        let possible = self.acts.iter().filter(|act| link.allows(act).is_ok());
        link.acts = possible.cloned().collect();
        Ok(link)
    }

    /// The form to give to somebody: readable, unless that is long.
    pub fn text(&self) -> String {
        fragment::shareable_link(|form| self.write_as(form))
    }

    /// The readable form: the fragment, `#` included.
    pub fn write(&self) -> String {
        self.write_as(LinkEncoding::Readable)
    }

    /// The fragment in one form, `#` included.
    pub fn write_as(&self, form: LinkEncoding) -> String {
        let mut fields: Vec<String> = self
            .settings
            .non_default_values()
            .map(|(name, value)| format!("{name}={value}"))
            .collect();
        if self.seed != 1 {
            fields.push(format!("seed={}", self.seed));
        }
        fields.extend(self.name.iter().map(|name| format!("name={name}")));
        fields.extend(self.figure.fields());
        if !self.acts.is_empty() {
            let acts: Vec<String> = self.acts.iter().map(Act::to_string).collect();
            fields.push(format!("do={}", acts.join(";")));
        }
        fragment::write(form, self.kind.name(), &fields)
    }
}
