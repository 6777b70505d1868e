//! Builds the initial Multi-Paxos logs. Unlike Raft's terms, their ballots may decrease, and they
//! may have gaps.

use super::messages::{Ballot, Disk, Entry, SlotValue};
use crate::shared::initial_logs;
use bivalent_engine::check::majority;
use bivalent_engine::run::TextSyntax;
use bivalent_engine::sim::ProcessId;
use bivalent_wire::phrase;

pub const LOGS_SYNTAX: TextSyntax = TextSyntax {
    expected: phrase!(
        "the ballots in which each server accepted its entries, such as 42/402/102, where 0 is a gap (from ballot 10 on with \
         dots: 9.10.0)",
        "每个服务器接受各条目的轮次，如 42/402/102，其中 0 表示空缺（轮次到 10 以后用点隔开：9.10.0）"
    ),
    parse: |text| initial_logs::parse_logs(text).map(|(text, _)| text),
    program: None,
};

/// Returns the initial disk of server `p` of `n`. Every server has promised the highest given
/// ballot, which has no leader any more. Ballot ownership is not checked, because the numbers in an
/// exam question need not follow this implementation's scheme.
pub fn initial_disk(text: &str, p: ProcessId, n: u32) -> Disk {
    let logs = initial_logs::parse_or_empty(text);
    let promised = logs.iter().flatten().copied().max().unwrap_or_default();
    let mut disk = Disk { promised, ..Disk::default() };
    for (position, ballot) in logs.get(p.0 as usize).into_iter().flatten().copied().enumerate() {
        let accepted =
            (0..n as usize).map(|q| logs.get(q).and_then(|log| log.get(position)).copied());
        let accepted: Vec<Ballot> = accepted.map(Option::unwrap_or_default).collect();
        let index = position as u32 + 1;
        if ballot > 0 {
            let command = initial_logs::entry_command(first_proposed(ballot, &accepted), index);
            let content = SlotValue::Command(command);
            disk.log.set(index, Entry { ballot, content, is_chosen: false });
        }
    }
    disk
}

/// Infers the ballot in which the value accepted in `ballot` was first proposed, from the ballot
/// that each server last accepted. If some majority has no earlier accepted value, the leader is
/// assumed to have asked that majority and proposed a new value. Otherwise it had to re-propose an
/// earlier one.
fn first_proposed(ballot: Ballot, accepted: &[Ballot]) -> Ballot {
    let mut before: Vec<Ballot> =
        accepted.iter().map(|it| if *it < ballot { *it } else { 0 }).collect();
    before.sort_unstable();
    match before[majority(before.len() as u32) as usize - 1] {
        0 => ballot,
        earlier => first_proposed(earlier, accepted),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn majority_accepted_value_is_reproposed_in_later_ballots() {
        for (ballot, accepted, first) in [
            (4, &[4, 4, 1][..], 4),
            (3, &[1, 1, 3], 1),
            (5, &[1, 3, 1, 5, 3], 1),
            (5, &[3, 3, 3, 5, 1], 3),
            (5, &[0, 3, 3, 5, 0], 5),
        ] {
            assert_eq!(first_proposed(ballot, accepted), first, "{ballot} after {accepted:?}");
        }
    }
}
