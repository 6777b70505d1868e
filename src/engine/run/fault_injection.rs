//! Fault injection: random faults derived from the seed, for runs over many seeds.

use crate::sim::{Action, KeyedRng, LinkQuality, ProcessId, ProcessSet, Recovery, RngStream};
use bivalent_wire::intervention::Intervention;

/// The mean number of steps between two faults.
const SPACING: u32 = 6;

/// Generates random crashes, recoveries, partitions and lossy links at random steps. At the end all
/// links are healed and all processes recovered.
///
/// Under crash-stop no process recovers, so fewer than a third crash, which every built-in protocol
/// tolerates.
///
/// A fault that is impossible at its step (such as recovering a running process) takes that step
/// and changes nothing.
pub fn random_faults(
    seed: u64,
    processes: u32,
    interventions: u32,
    recovery: Recovery,
) -> Vec<Intervention> {
    if interventions == 0 {
        return Vec::new();
    }
    let mut rng = KeyedRng::keyed(seed, RngStream::Workload, 0, 0);
    let mut step = 0;
    let mut drawn: Vec<Intervention> = (0..interventions)
        .map(|_| {
            step += 1 + rng.below(2 * SPACING - 1);
            Intervention { step, action: fault(&mut rng, processes) }
        })
        .collect();

    let mut repairs = vec![Action::HealAll, Action::SetLink(None, LinkQuality::default())];
    if recovery == Recovery::Never {
        drawn.retain(crash_stop_filter(processes));
    } else {
        // Crash first, which cancels a planned mid-step crash.
        let all = (0..processes).map(ProcessId);
        repairs.extend(all.flat_map(|p| [Action::Crash(p), Action::Recover(p, None)]));
    }
    drawn.extend((step + 1..).zip(repairs).map(|(step, action)| Intervention { step, action }));
    drawn
}

/// Returns a filter that removes recoveries, and crashes beyond the tolerated number.
fn crash_stop_filter(processes: u32) -> impl FnMut(&Intervention) -> bool {
    let most = processes.saturating_sub(1) / 3;
    let mut crashed = ProcessSet::default();
    move |one| match one.action {
        Action::Crash(p) | Action::CrashDuring(p, _) | Action::CrashDuringRestart(p, _) => {
            if crashed.len() < most {
                crashed.insert(p);
            }
            crashed.contains(p)
        }
        Action::Recover(..) => false,
        _ => true,
    }
}

fn fault(rng: &mut KeyedRng, processes: u32) -> Action<String> {
    let process = ProcessId(rng.below(processes));
    match rng.below(10) {
        0..=2 => Action::Crash(process),
        3..=5 => Action::Recover(process, None),
        6 => Action::Partition((0..processes).filter(|_| rng.chance(500)).map(ProcessId).collect()),
        7 => Action::HealAll,
        8 => {
            let after = rng.below(4);
            Action::CrashDuring(process, after)
        }
        _ => {
            let mut chance = |most: u32| rng.below(most) as u16;
            let loss = chance(300);
            let duplicate = chance(300);
            let reorder = chance(500);
            Action::SetLink(None, LinkQuality { loss, duplicate, reorder })
        }
    }
}
