//! Finds the cause of a stale read in a run of the ABD register.

use super::process::{AbdProcess, Bug};
use crate::shared::stale_read::{Response, StaleRead};
use bivalent_engine::run::{Cause, Trace};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};

type Run<'a> = Trace<'a, AbdProcess>;

pub fn find(run: &Run<'_>, language: Language) -> Option<Cause> {
    let tag = |response: Response| {
        let mut versions = run.states.iter().map(|(.., it)| it.local_version(response.key));
        versions.find(|it| it.value() == response.value).map(|it| it.tag)
    };
    let stale = StaleRead::find(run, tag)?;

    let (.., process) = run.states.first()?;
    match process.config.bug {
        Bug::LocalReads if stale.is_local => Some(stale.blame_own_replica(language)),
        Bug::NoWriteBack if !stale.newer.is_write => {
            missing_write_back(run, &stale, process.majority(), language)
        }
        _ => None,
    }
}

/// Blames the earlier read, if only a minority had stored the value that it returned.
fn missing_write_back(
    run: &Run<'_>,
    &StaleRead { read, newer, .. }: &StaleRead,
    majority: u32,
    language: Language,
) -> Option<Cause> {
    let earlier_states = run.states.iter().filter(|(step, ..)| *step <= newer.step);
    let has_value =
        |it: &&(u32, ProcessId, &AbdProcess)| it.2.local_version(newer.key).value() == newer.value;
    let holders: ProcessSet = earlier_states.filter(has_value).map(|(_, p, _)| *p).collect();
    if holders.len() >= majority {
        return None;
    }

    let (p, new) = (newer.process, newer.format_value());
    let (q, old) = (read.process, read.format_value());
    let holders = list(language, holders.iter());
    let title =
        say!(language, "{p} read {new} without writing it back", "{p} 读到 {new} 后没有写回");
    let explanation = say!(
        language,
        "Only {holders} had stored {new}, so a later read by {q} missed it and returned {old}. A read must store its value at a majority before it returns.",
        "当时只有 {holders} 存有 {new}，所以 {q} 随后的读操作没有看到它，返回了 {old}。读操作必须先把值写到多数派，然后才能返回。"
    );
    let cause = Cause::new(title, explanation);
    Some(cause.blame(newer.step, newer.title(language)).show(read.step, read.title(language)))
}
