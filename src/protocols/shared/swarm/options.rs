//! Draws the settings of a run from the parameters that its algorithm declares, so that a new
//! option is tested without being listed anywhere.

use super::Lemmas;
use bivalent_engine::run::{Parameter, ParameterKind, Protocol, Scenario};
use bivalent_engine::sim::{KeyedRng, Process, ProcessId, Schedule};
use bivalent_wire::ParameterGroup;

/// Draws a scenario whose settings meet the premises of the proof, and include those in `fixed`.
pub fn draw_scenario<L: Lemmas>(rng: &mut KeyedRng, fixed: &[(&str, &str)]) -> Scenario {
    let protocol = L::Protocol::default();
    loop {
        let servers = *rng.pick(L::CLUSTER_SIZES);
        let mut scenario = protocol.default_scenario();
        scenario.seed = rng.below(1000).into();
        scenario.schedule = Schedule::Asynchronous;

        for parameter in protocol.info().parameters {
            let value = parameter.format(draw_value(rng, parameter, servers));
            scenario.set(parameter.name, &value).expect("a drawn value is in its range");
        }
        for (name, value) in fixed {
            scenario.set(name, value).expect("a fixed setting is valid");
        }

        // Clients come in addition to the servers.
        let process = |p, n| protocol.process(ProcessId(p), n, &scenario.settings);
        let clients = (0..servers).filter(|p| process(*p, servers).is_client()).count() as u32;
        let n = servers + clients;

        if L::new(&process(0, n), n).has_premises() {
            return Scenario { processes: n, ..scenario };
        }
    }
}

fn draw_value(rng: &mut KeyedRng, parameter: &Parameter, servers: u32) -> u32 {
    let default = parameter.default;
    match parameter.kind {
        // An injected bug is meant to fail, and a text describes a past that the lemmas have not
        // seen.
        ParameterKind::Variant(_) | ParameterKind::Text(_) => default,

        ParameterKind::Flag | ParameterKind::Choice(_) => {
            rng.below(parameter.kind.options().len() as u32)
        }

        _ if rng.chance(400) => default,
        ParameterKind::Processes => rng.below(servers + 1),
        ParameterKind::Fraction => rng.below(1001),

        // A timeout must stay longer than a round of messages, or nothing makes progress.
        ParameterKind::Number { low, high } if parameter.group == ParameterGroup::Timing => {
            let value = *rng.pick(&[default / 2, default * 2]);
            value.clamp(low, high)
        }

        // Small values reach limits, such as a full log, within a short run.
        ParameterKind::Number { low, high } => (low + rng.below(4)).min(high),
    }
}
