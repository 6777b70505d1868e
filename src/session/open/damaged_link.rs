//! Opens scenario URLs that were truncated or altered.
//!
//! The part before the damage still describes a prefix of the intended run, which is more useful
//! than an error.

use super::{OpenRun, open_at_link_step, open_at_start};
use crate::link::{Link, LinkError, LoadError, default_link, push_intervention, set_field, settle};
use bivalent_engine::run::MAX_INTERVENTIONS;
use bivalent_wire::link::fragment::{
    FragmentError, LinkEncoding, LinkFragment, ends_abruptly, without_last_part,
};
use bivalent_wire::overlays::overlay::OVERLAY_NAMES;

/// Opens the readable part of a possibly damaged scenario URL, at the step it names or at the last
/// step before the damage. The run's view then shows a warning.
///
/// # Errors
/// Returns the original error if no part of the URL can be opened.
pub fn open_leniently(text: &str) -> Result<Box<OpenRun>, LoadError> {
    let error = match Link::read(text) {
        Ok(link) => match open_at_link_step(link) {
            Ok(session) => return Ok(session),
            Err(error) => error,
        },
        Err(error) if !ends_abruptly(text) && is_in_field(&error, text) => error.into(),
        Err(_) if Link::read(without_last_part(text)).is_ok() => {
            LinkError::from(FragmentError::CutOff).into()
        }
        Err(error) => error.into(),
    };
    let Some(link) = parse_damaged(text) else { return Err(error) };
    // Inputs are parsed only when the run is opened, so search for the longest prefix that opens.
    let opens = |acts: &usize| open_at_start(with_prefix(&link, *acts)).is_ok();
    let all: Vec<usize> = (0..=link.scenario.interventions.len()).collect();
    let Some(good) = all.partition_point(opens).checked_sub(1) else { return Err(error) };
    let mut session = open_at_link_step(with_prefix(&link, good))?;
    session.run.damage = Some(error);
    Ok(session)
}

/// True if an error is more likely a mistake in a field than the result of truncation. The links of
/// overlays are often written by hand.
fn is_in_field(error: &LinkError, text: &str) -> bool {
    match error {
        LinkError::Scenario(_) => true,
        LinkError::Act(_) | LinkError::Fragment(FragmentError::NeedsLargeOverlay(_)) => {
            LinkFragment::read(text).is_ok_and(|link| OVERLAY_NAMES.contains(&link.name()))
        }
        _ => false,
    }
}

/// Returns the scenario link with only its first `count` user actions. If any are dropped, the link
/// opens no later than the last action kept.
fn with_prefix(link: &Link, count: usize) -> Link {
    let mut link = link.clone();
    if count < link.scenario.interventions.len() {
        link.scenario.interventions.truncate(count);
        link.scenario.at = link.scenario.at.min(link.scenario.last_intervention_step());
    }
    link
}

/// Parses the readable fields of a damaged scenario URL, and its user actions up to the first
/// unreadable one.
fn parse_damaged(text: &str) -> Option<Link> {
    let fragment = LinkFragment::read_leniently(text)
        .filter(|it| !it.is_large_overlay())?
        .with_words_of_runs();
    let mut link = default_link(fragment.name()).ok()?;
    let form = fragment.form;
    let mut is_cut = false;
    let mut given = Vec::new();
    for (key, value) in fragment.fields() {
        // Unreadable fields are skipped. The digests are meaningless without them.
        if set_field(&mut link, key, value, form).is_ok() {
            given.push(key);
        } else if key == "do" {
            read_valid_interventions(&mut link, value, form);
            is_cut = true;
        }
    }
    settle(&mut link, &given).ok()?;
    link.checks.clear();
    let last = link.scenario.last_intervention_step();
    let scenario = &mut link.scenario;
    scenario.at = match scenario.at {
        0 => last,
        at if is_cut => at.min(last),
        at => at,
    };
    Some(link)
}

/// Parses the user actions in `value` into `link`, stopping at the first invalid one.
fn read_valid_interventions(link: &mut Link, value: &str, form: LinkEncoding) {
    for text in value.split(';').take(MAX_INTERVENTIONS) {
        if push_intervention(&mut link.scenario.interventions, text, form).is_err() {
            return;
        }
    }
}
