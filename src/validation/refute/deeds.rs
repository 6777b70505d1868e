//! Everything that a person can do to a run, drawn at random.

use bivalent_engine::run::{InputForm, Intervention, Moment, Protocol};
use bivalent_engine::sim::{Dice, FailureModel, Process};

/// How often something else is drawn where something is not possible.
const TRIES: u32 = 8;

/// The requests that processes accept under the settings of a run: for a program, its buttons.
pub type Inputs = &'static [InputForm];

/// Something that is possible now, as it stands in a link.
pub fn any<P: Protocol>(moment: &Moment<P>, inputs: Inputs, dice: &mut Dice) -> Option<String> {
    (0..TRIES).find_map(|_| {
        let deed = drawn(moment, inputs, dice)?;
        let action = read(moment.protocol(), &deed)?;
        moment.engine().possible(&action).is_ok().then_some(deed)
    })
}

/// Something that is asked of a process.
pub fn question(inputs: Inputs, p: u32, dice: &mut Dice) -> Option<String> {
    let form = inputs.get(dice.below(inputs.len() as u32) as usize)?;
    let number = form.number.map(|_| format!(".{}", dice.below(form.high.min(9) + 1)));
    Some(format!("ask.{p}.{}{}", form.name, number.unwrap_or_default()))
}

/// A deed as the engine takes it.
pub fn read<P: Protocol>(
    protocol: &P,
    deed: &str,
) -> Option<bivalent_engine::sim::Action<<P::Process as Process>::Input>> {
    let Intervention { action, .. } = format!("1:{deed}").parse().ok()?;
    action.try_map(|text| protocol.parse_input(&text)).ok()
}

fn drawn<P: Protocol>(moment: &Moment<P>, inputs: Inputs, dice: &mut Dice) -> Option<String> {
    let engine = moment.engine();
    let configuration = engine.configuration();
    let n = configuration.processes();
    let (p, q, number) = (dice.below(n), dice.below(n), dice.below(200));
    let messages: Vec<_> = configuration.buffer.iter().map(|(_, envelope)| envelope).collect();
    let message = messages.get(dice.below(messages.len() as u32) as usize);
    let of_message = |verb: &str| message.map(|message| format!("{verb}.{}", message.id));
    Some(match dice.below(30) {
        0..=2 => format!("crash.{p}"),
        3 => format!("crashduring.{p}.{}", number % 5),
        4..=6 => format!("recover.{p}"),
        7 => format!("recover.{p}.nothing"),
        8 => format!("pause.{p}"),
        9 => format!("resume.{p}"),
        10..=11 => of_message("drop")?,
        12..=13 => of_message("dup")?,
        14 => format!("{}.{number}", of_message("delay")?),
        15 => format!("{}.{number}", of_message("hurry")?),
        16..=17 => of_message("next")?,
        18 => of_message("hold")?,
        19 => of_message("release")?,
        20 => {
            let timer = configuration.slot(bivalent_engine::sim::ProcessId(p)).timers.first()?;
            format!("fire.{p}-{}", timer.nth)
        }
        21..=23 => question(inputs, p, dice)?,
        24 => match number % 4 {
            0 => format!("cut.{p}-{q}"),
            1 => format!("heal.{p}-{q}"),
            2 => format!("split.{p}"),
            _ => "join".to_owned(),
        },
        25 => match number % 3 {
            0 => format!("link.{p}-{q}.{number}.{number}.{number}"),
            1 => format!("slow.{p}-{q}.{number}"),
            _ => "link.all.0.0.0".to_owned(),
        },
        26 => match number % 5 {
            0 => "schedule.async".to_owned(),
            1 => "schedule.timed".to_owned(),
            2 => "crashes.stop".to_owned(),
            3 => "crashes.stable".to_owned(),
            _ => "crashes.amnesia".to_owned(),
        },
        27 if number % 3 == 0 => {
            let all = FailureModel::ALL;
            format!("fails.{p}.{}", all[number as usize % all.len()].name())
        }
        27 => format!("clock.{p}.{number}.{number}"),
        28 => {
            let conducts = configuration.conducts();
            let conduct = conducts.get(dice.below(conducts.len() as u32) as usize)?;
            format!("turn.{p}.{conduct}")
        }
        _ => {
            let message = message?;
            let parts = P::Process::editable(message.id.from, &message.message);
            let part = parts.get(dice.below(parts.len() as u32) as usize)?;
            format!("forge.{}.{}.{}", message.id, part.name, number % 5)
        }
    })
}
