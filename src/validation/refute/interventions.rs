//! Generates random user actions of every kind: faults, client requests and changes to the network.

use super::State;
use bivalent_engine::run::{InputSpec, Protocol};
use bivalent_engine::sim::{
    Action, CrashSemantics, FailureModel, KeyedRng, LinkQuality, LocalClock, Process, ProcessId,
    RecoveredState, Recovery, Schedule, Time, TimerId,
};
use bivalent_protocols::{AnyProcess, AnyProtocol};

/// The maximum number of random draws to find an action that is possible in the current state.
const MAX_TRIES: u32 = 8;

/// The kinds of client request that the processes of a run accept. For a user-written protocol,
/// these are its buttons.
pub type RequestSpecs = &'static [InputSpec];

/// An action whose client request has been parsed.
pub type TypedAction = Action<<AnyProcess as Process>::Input>;

/// Returns a random fault, request or other user action that is possible in the current state.
pub fn random_possible_action(
    run_state: &State,
    inputs: RequestSpecs,
    rng: &mut KeyedRng,
) -> Option<Action> {
    (0..MAX_TRIES).find_map(|_| {
        let intervention = random_intervention(run_state, inputs, rng)?;
        let action = to_typed_action(run_state.protocol(), &intervention)?;
        run_state.engine().check_action(&action).is_ok().then_some(intervention)
    })
}

/// Returns a random client request to process `p`, in the syntax of scenario URLs.
pub fn random_request(inputs: RequestSpecs, p: u32, rng: &mut KeyedRng) -> Option<Action> {
    let form = inputs.get(rng.below(inputs.len() as u32) as usize)?;
    let number = form.number.map(|_| format!(".{}", rng.below(form.high.min(9) + 1)));
    Some(Action::Input(ProcessId(p), format!("{}{}", form.name, number.unwrap_or_default())))
}

/// True if an action changes which faults may happen, instead of being one of them.
pub fn changes_fault_model(action: &Action) -> bool {
    matches!(
        action,
        Action::SetCrashSemantics(_) | Action::SetFailures(..) | Action::SetBehaviour(..)
    )
}

/// Converts an action whose client request is still text into the protocol's typed action.
pub fn to_typed_action(protocol: &AnyProtocol, intervention: &Action) -> Option<TypedAction> {
    intervention.clone().try_map_input(|text| protocol.parse_input(&text)).ok()
}

fn random_intervention(
    run_state: &State,
    inputs: RequestSpecs,
    rng: &mut KeyedRng,
) -> Option<Action> {
    let engine = run_state.engine();
    let configuration = engine.configuration();
    let n = configuration.process_count();
    let p = ProcessId(rng.below(n));
    let q = ProcessId(rng.below(n));
    let number = rng.below(200);
    let messages: Vec<_> = configuration.buffer.iter().map(|(_, envelope)| envelope).collect();
    let message = messages.get(rng.below(messages.len() as u32) as usize);
    let id = message.map(|message| message.id);
    let delay = Time::millis(number.into());
    let crashes = |recovery| {
        Action::SetCrashSemantics(CrashSemantics { recovery, ..CrashSemantics::default() })
    };
    Some(match rng.below(30) {
        0..=2 => Action::Crash(p),
        3 => Action::CrashDuring(p, number % 5),
        4..=6 => Action::Recover(p, None),
        7 => Action::Recover(p, Some(RecoveredState::Nothing)),
        8 => Action::Pause(p),
        9 => Action::Resume(p),
        10..=11 => Action::Drop(id?),
        12..=13 => Action::Duplicate(id?),
        14 => Action::Delay(id?, delay),
        15 => Action::Hurry(id?, delay),
        16..=17 => Action::Deliver(id?),
        18 => Action::Hold(id?),
        19 => Action::Release(id?),
        20 => {
            let timer = configuration.state_of(p).timers.first()?;
            Action::Fire(TimerId { process: p, nth: timer.nth })
        }
        21..=23 => random_request(inputs, p.0, rng)?,
        24 => match number % 4 {
            0 => Action::Cut(p, q),
            1 => Action::Heal(p, q),
            2 => Action::Partition(vec![p]),
            _ => Action::HealAll,
        },
        25 => match number % 5 {
            0 => {
                let chance = number as u16;
                let quality = LinkQuality { loss: chance, duplicate: chance, reorder: chance };
                Action::SetLink(Some((p, q)), quality)
            }
            1 => Action::Slow(Some((p, q)), delay),
            2 => Action::Lag(p, Time(delay.0 * 5)),
            3 => Action::Move(p, engine.position(q)),
            _ => Action::SetLink(None, LinkQuality::default()),
        },
        26 => match number % 5 {
            0 => Action::SetSchedule(Schedule::Asynchronous),
            1 => Action::SetSchedule(Schedule::Timed),
            2 => crashes(Recovery::Never),
            3 => crashes(Recovery::Stable),
            _ => crashes(Recovery::Amnesia),
        },
        27 if number.is_multiple_of(3) => {
            let all = FailureModel::ALL;
            Action::SetFailures(p, all[number as usize % all.len()])
        }
        27 => Action::SetClock(
            p,
            LocalClock { offset: i64::from(number) * 1000, drift: number as i32 },
        ),
        28 => {
            let behaviours = configuration.byzantine_behaviours();
            let behaviour = behaviours.get(rng.below(behaviours.len() as u32) as usize)?;
            Action::SetBehaviour(vec![p], (*behaviour).to_owned())
        }
        _ => {
            let message = message?;
            let parts = AnyProcess::forgeable_fields(message.id.from, &message.message);
            let part = parts.get(rng.below(parts.len() as u32) as usize)?;
            Action::Forge(message.id, part.name.to_owned(), number % 5)
        }
    })
}
