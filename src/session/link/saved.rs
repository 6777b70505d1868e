//! Saves a tree of branches as text, so that it can be restored in a later visit.
//!
//! # Format
//!
//! ```text
//! saved  = "v1" TAB current TAB step [ TAB "authoring" ] NEWLINE *( branch NEWLINE )
//! branch = id TAB ( parent / "-" ) TAB at TAB known TAB departure TAB link
//! ```
//!
//! Branches are listed in order of creation, parents first. The text is validated like a link,
//! since it may have been modified in storage.

use super::{Link, LinkError};
use bivalent_engine::run::{Branch, BranchCause, MAX_STEPS, Protocol, RunTree};

/// The maximum length of a serialized tree of branches, in bytes.
const MAX_LENGTH: usize = 4 * 1024 * 1024;
/// The maximum number of branches in a saved tree.
const MAX_BRANCHES: usize = 500;
/// The end of the first line if the user has written a title, a description or a caption.
const AUTHORING: &str = "\tauthoring";

/// The reason why a saved tree cannot be parsed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SavedTreeError {
    /// The line with this number is malformed.
    #[error("the saved run cannot be read (line {0})")]
    Form(usize),
    /// The scenario link stored for a branch cannot be parsed.
    #[error("the saved run cannot be read (line {line}): {error}")]
    Link {
        line: usize,
        /// The parse error of the scenario link.
        error: LinkError,
    },
}

/// A saved tree of branches of one protocol, with the user's position in it.
#[derive(Clone, Debug)]
pub struct SavedTree {
    /// The id of the branch that the user was viewing.
    pub current: u32,
    /// The step that the user was viewing.
    pub step: u32,
    /// The value of [`RunTree::is_authoring`].
    pub is_authoring: bool,
    /// The branches, parents first; there is at least one, and one is `current`.
    pub branches: Vec<Branch>,
}

impl SavedTree {
    /// Serializes a run's tree of branches as text.
    pub fn serialize<P: Protocol>(tree: &RunTree<P>) -> String {
        let current = tree.current_branch().id;
        let step = tree.current_run().step();
        let authoring = if tree.is_authoring { AUTHORING } else { "" };
        let mut text = format!("v1\t{current}\t{step}{authoring}\n");
        for branch in tree.branches() {
            let parent = branch.parent.map_or_else(|| "-".to_owned(), |parent| parent.to_string());
            let known = tree.known_steps(branch);
            let checks = branch.checks.iter().map(|(_, digest)| *digest).collect();
            let link = Link { scenario: branch.scenario.clone(), checks }.text();
            let Branch { id, at, cause, .. } = branch;
            text += &format!("{id}\t{parent}\t{at}\t{known}\t{cause}\t{link}\n");
        }
        text
    }

    /// Parses the output of [`SavedTree::serialize`].
    ///
    /// # Errors
    /// Returns an error with the number of the malformed line.
    pub fn parse(text: &str) -> Result<Self, SavedTreeError> {
        let mut lines = text.lines();
        let head = lines.next().filter(|_| text.len() <= MAX_LENGTH);
        let is_authoring = head.is_some_and(|line| line.ends_with(AUTHORING));
        let (current, step) = head.and_then(parse_header).ok_or(SavedTreeError::Form(1))?;
        let mut branches: Vec<Branch> = Vec::new();
        for (line, text) in (2..).zip(lines) {
            let branch = parse_branch(line, text)?;
            let is_new = branches.iter().all(|other| other.id < branch.id);
            let is_rooted = branch.parent.is_none() == branches.is_empty()
                && branch.parent.is_none_or(|id| branches.iter().any(|other| other.id == id));
            let of_one_protocol = branches
                .first()
                .is_none_or(|root| root.scenario.protocol == branch.scenario.protocol);
            if !is_new || !is_rooted || !of_one_protocol || branches.len() == MAX_BRANCHES {
                return Err(SavedTreeError::Form(line));
            }
            branches.push(branch);
        }
        match branches.iter().any(|branch| branch.id == current) {
            true => Ok(Self { current, step, is_authoring, branches }),
            false => Err(SavedTreeError::Form(1)),
        }
    }

    /// Returns the protocol, which is the same for all branches.
    pub fn protocol(&self) -> &'static str {
        self.branches.first().map_or("", |branch| branch.scenario.protocol)
    }
}

fn parse_header(line: &str) -> Option<(u32, u32)> {
    let line = line.trim_suffix(AUTHORING);
    let mut fields = line.strip_prefix("v1\t")?.split('\t');
    let current = fields.next()?.parse().ok()?;
    let step = fields.next()?.parse().ok()?;
    fields.next().is_none().then_some((current, step))
}

fn parse_branch(line: usize, text: &str) -> Result<Branch, SavedTreeError> {
    let bad = || SavedTreeError::Form(line);
    let fields: Vec<&str> = text.split('\t').collect();
    let [id, parent, at, known_steps, cause, link] = fields[..] else { return Err(bad()) };
    let number = |text: &str| text.parse().ok().filter(|n| *n <= MAX_STEPS);
    let id = id.parse().ok().filter(|id| *id < u32::MAX).ok_or_else(bad)?;
    let parent = match parent {
        "-" => None,
        parent => Some(parent.parse().map_err(|_| bad())?),
    };
    let (at, known_steps) = number(at).zip(number(known_steps)).ok_or_else(bad)?;
    let link = Link::read(link).map_err(|error| SavedTreeError::Link { line, error })?;
    let checks = link.checked_steps().collect();
    let cause = BranchCause::parse(cause);
    Ok(Branch { id, parent, at, cause, scenario: link.scenario, known_steps, checks })
}
