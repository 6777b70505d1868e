//! `list`: prints the gallery of protocols, scenarios, exercises and cases.

use super::{CommandResult, OutputFormat, Report, text};
use bivalent_playground::course::exercises::exercises;
use bivalent_playground::gallery;
use bivalent_protocols::cases::{CASES, Case};
use bivalent_wire::link::fragment::seal;
use bivalent_wire::say;
use bivalent_wire::words::{Language, clip};
use bivalent_wire::{ExerciseList, ExerciseTopic, ExerciseView, ProtocolView, ScenarioView};
use serde_json::{Value, json};

/// The names that select the exercises and the cases in `bivalent list NAME`.
const EXERCISES: &str = "exercises";
const CASE_LIST: &str = "cases";

#[derive(clap::Args)]
pub struct Arguments {
    /// Lists only this protocol or overlay, or `history`, `exercises` or `cases`
    #[arg(value_name = "NAME")]
    name: Option<String>,
    #[command(flatten)]
    format: OutputFormat,
}

/// Lists the protocols with their built-in scenarios and the URL of each.
pub fn list_protocols(arguments: &Arguments, language: Language) -> CommandResult {
    let gallery = gallery(language);
    let with_all_scenarios = |entry: &ProtocolView| ProtocolView {
        scenarios: gallery.scenarios(&entry.name).into_iter().cloned().collect(),
        ..entry.clone()
    };
    let text = match (arguments.name.as_deref(), arguments.format.json) {
        (Some(EXERCISES), true) => text::format_json(&exercises(language))?,
        (Some(EXERCISES), false) => format_exercises(&exercises(language), language),
        (Some(CASE_LIST), true) => text::format_json(&cases_as_json(language))?,
        (Some(CASE_LIST), false) => format_cases(language),
        (None, true) => {
            let mut all = serde_json::to_value(&gallery)?;
            all[EXERCISES] = serde_json::to_value(exercises(language))?;
            all[CASE_LIST] = cases_as_json(language);
            text::format_json(&all)?
        }
        (None, false) => {
            let protocols =
                gallery.all().map(|it| format_protocol(&with_all_scenarios(it), language));
            let others = [format_cases(language), format_exercises(&exercises(language), language)];
            protocols.chain(others).collect::<Vec<_>>().join("\n")
        }
        (Some(name), is_json) => {
            let one = gallery.all().find(|it| it.name == name).ok_or_else(|| {
                let names = gallery.all().map(|it| it.name.as_str()).chain([EXERCISES, CASE_LIST]);
                let (name, known) = (clip(name), names.collect::<Vec<_>>().join(", "));
                say!(
                    language,
                    "unknown name `{name}`; available: {known}",
                    "没有 `{name}`；现有：{known}"
                )
            })?;
            let one = &with_all_scenarios(one);
            if is_json { text::format_json(one)? } else { format_protocol(one, language) }
        }
    };
    Ok(Report { text, ..Report::default() })
}

fn cases_as_json(language: Language) -> Value {
    let case = |case: &Case| {
        json!({
            "name": case.name,
            "title": case.title.say(language),
            "symptom": case.symptom.say(language),
            "block": case.block(language),
        })
    };
    CASES.iter().filter(|case| case.is_in_gallery).map(case).collect()
}

/// Formats the cases, each with the address of its page.
fn format_cases(language: Language) -> String {
    let row = |Case { name, title, symptom, .. }: &Case| {
        let page = say!(language, "cases/{name}.html", "cases/{name}.zh-Hans.html");
        [*name, title.say(language), &page, symptom.say(language)].map(str::to_owned).to_vec()
    };
    let rows: Vec<_> = CASES.iter().filter(|case| case.is_in_gallery).map(row).collect();
    let heading =
        say!(language, "Cases: a failure, and which fix works", "案例：一次故障，以及哪种修复有效");
    format!("{heading}\n\n{}", text::align_columns(4, &rows))
}

/// Formats the exercises, each with the URL that opens it.
fn format_exercises(exercises: &ExerciseList, language: Language) -> String {
    let mut text = say!(
        language,
        "Exercises: questions and tasks for courses\n  #v1/...&ask=...\n",
        "练习：供课程使用的问题和任务\n  #v1/...&ask=...\n"
    );
    for ExerciseTopic { title, exercises } in &exercises.topics {
        text += &format!("\n  {title}\n");
        let row = |one: &ExerciseView| {
            let (kind, minutes) = (one.kind_title().say(language).to_owned(), one.minutes);
            let minutes = say!(language, "{minutes} min", "{minutes} 分钟");
            vec![one.name.clone(), one.title.clone(), kind, minutes, seal(&one.link)]
        };
        text += &text::align_columns(4, &exercises.iter().map(row).collect::<Vec<_>>());
    }
    text
}

fn format_protocol(protocol: &ProtocolView, language: Language) -> String {
    let ProtocolView { name, title, about, paper, scenarios, .. } = protocol;
    let mut text = say!(
        language,
        "{title}: {about}\n  {paper}\n  #v1/{name}\n",
        "{title}：{about}\n  {paper}\n  #v1/{name}\n",
    );
    // All groups of scenarios share one table, so that the links line up.
    let rows: Vec<Vec<String>> = scenarios.iter().map(row).collect();
    let table = text::align_columns(4, &rows);
    let mut idea = "";
    for (scenario, line) in scenarios.iter().zip(table.lines()) {
        if scenario.idea != idea {
            idea = &scenario.idea;
            text += &format!("\n  {idea}\n");
        }
        text += &format!("{line}\n");
    }
    text
}

fn row(scenario: &ScenarioView) -> Vec<String> {
    vec![scenario.name.clone(), scenario.title.clone(), seal(&scenario.link)]
}
