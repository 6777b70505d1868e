//! The format of `ladders.toml`: the order of the challenges.

use crate::file::{Content, check_names};
use crate::rust::slice;
use serde::Deserialize;

/// The file of ladders. It becomes a `&[LadderSpec]`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ladders {
    #[serde(rename = "ladder")]
    all: Vec<Ladder>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Ladder {
    name: String,
    challenges: Vec<String>,
}

impl Content for Ladders {
    fn validate(&self) -> Result<(), String> {
        check_names(self.all.iter().map(|ladder| &ladder.name))?;
        for Ladder { name, challenges } in &self.all {
            if challenges.is_empty() {
                return Err(format!("the ladder `{name}` has no challenge"));
            }
            check_names(challenges)?;
        }
        Ok(())
    }

    fn to_rust(&self) -> String {
        slice(self.all.iter().map(|Ladder { name, challenges }| {
            format!("LadderSpec {{ name: {name:?}, challenges: &{challenges:?} }}")
        }))
    }
}
