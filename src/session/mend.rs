//! Salvages links that were truncated or altered.
//!
//! The part before the damage still describes a prefix of the intended run, which is more useful
//! than an error.

use crate::link::{Link, LinkError, plain, read_act, set};
use crate::{LoadError, Session, begin};
use bivalent_engine::run::{MAX_INTERVENTIONS, MAX_STEPS};
use bivalent_wire::fragment::{BadFragment, Form, Fragment, without_end};

/// Opens the readable part of a link, at its own step or at the last step before the damage. The
/// session warns about the damage.
///
/// # Errors
/// Returns the link's error if no part of it can be opened.
pub fn mend(text: &str) -> Result<Box<Session>, LoadError> {
    let error = match Link::read(text) {
        Ok(link) => match begin(link.clone(), None) {
            Ok(mut session) => {
                session.seek(link.scenario.at);
                return Ok(session);
            }
            Err(error) => error,
        },
        Err(_) if Link::read(without_end(text)).is_ok() => {
            LinkError::from(BadFragment::CutOff).into()
        }
        Err(error) => error.into(),
    };
    let Some(link) = what_is_left(text) else { return Err(error) };
    // Inputs are parsed only when the run is opened, so search for the longest prefix that opens.
    let opens = |acts: &usize| begin(with_acts(&link, *acts), None).is_ok();
    let all: Vec<usize> = (0..=link.scenario.interventions.len()).collect();
    let Some(good) = all.partition_point(opens).checked_sub(1) else { return Err(error) };
    let link = with_acts(&link, good);
    let at = link.scenario.at;
    let mut session = begin(link, Some(error))?;
    session.seek(at);
    Ok(session)
}

/// Returns the link with only its first `count` interventions. If any are dropped, its step is
/// limited to the last one kept.
fn with_acts(link: &Link, acts: usize) -> Link {
    let mut link = link.clone();
    if acts < link.scenario.interventions.len() {
        link.scenario.interventions.truncate(acts);
        link.scenario.at = link.scenario.at.min(last_act(&link));
    }
    link
}

fn last_act(link: &Link) -> u32 {
    link.scenario.interventions.last().map_or(0, |act| act.step)
}

/// Parses the readable fields of a damaged link, and its interventions up to the first unreadable
/// one.
fn what_is_left(text: &str) -> Option<Link> {
    let fragment = Fragment::mend(text)?;
    let mut link = plain(fragment.name()).ok()?;
    let form = fragment.form;
    let mut is_cut = false;
    for (key, value) in fragment.fields() {
        // Unreadable fields are skipped. The digests are meaningless without them.
        if set(&mut link, key, value, form).is_err() && key == "do" {
            read_acts(&mut link, value, form);
            is_cut = true;
        }
    }
    link.checks.clear();
    let last = last_act(&link);
    let scenario = &mut link.scenario;
    scenario.at = match scenario.at {
        0 => last,
        at if is_cut => at.min(last),
        at => at,
    };
    Some(link)
}

/// Parses interventions up to the first invalid one.
fn read_acts(link: &mut Link, value: &str, form: Form) {
    let acts = &mut link.scenario.interventions;
    for text in value.split(';').take(MAX_INTERVENTIONS) {
        let before = acts.last().map(|act| act.step);
        match read_act(before.unwrap_or(0), text, form) {
            Ok(act) if before.is_none_or(|before| act.step > before) && act.step <= MAX_STEPS => {
                acts.push(act);
            }
            _ => return,
        }
    }
}
