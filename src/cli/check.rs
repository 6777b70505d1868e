//! `check`: checks the consistency of a history of operations.

use super::input::{self, Input, Options, Source};
use super::{CommandResult, OutputFormat, Report, UNKNOWN, VIOLATED, program, text};
use bivalent_history::lab::ONLY_EXCERPT;
use bivalent_history::{
    ConsistencyModel, DEFAULT_LIMIT, DataModelKind, Evidence, RecordedHistory, read,
};
use bivalent_playground::Document;
use bivalent_wire::link::fragment::{LinkFragment, is_cut};
use bivalent_wire::words::{Language, LocalizedError, group_digits};
use bivalent_wire::{ConsistencyVerdictView, VerdictStatus};
use bivalent_wire::{phrase, say};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use indicatif::{ProgressBar, ProgressStyle};
use serde_json::{Map, Value, json};
use std::path::{Path, PathBuf};
use std::time::Duration;

/// The number of values that the checker can store per megabyte of its memory limit.
const VALUES_PER_MEGABYTE: usize = 250_000;
const DEFAULT_MEGABYTES: usize = DEFAULT_LIMIT / VALUES_PER_MEGABYTE;

const SPINNER_INTERVAL: Duration = Duration::from_millis(200);

#[derive(clap::Args)]
pub struct Arguments {
    /// The history: a Jepsen file (history.edn, history.txt or jepsen.log), Bivalent's JSON, one
    /// line per process such as `P1: W(x)1`, or the
    /// link of a history or of a run whose clients read and write; - for standard input
    #[arg(value_name = "FILE|LINK")]
    file: PathBuf,
    /// The data model of the operations [default: inferred from the file]
    #[arg(long, value_name = "MODEL", value_parser = model_parser())]
    model: Option<DataModelKind>,
    /// Initial value of all registers, or of some, as in x=1,y=2 [default: the file's, or else nil,
    /// 0, "0" or "", as the reads suggest]
    #[arg(long, value_name = "VALUE", allow_hyphen_values = true)]
    initial: Vec<String>,
    /// Also checks sequential consistency, which preserves each client's order but not real-time
    /// order
    #[arg(long)]
    sequential: bool,
    /// Also checks causal consistency and the four session guarantees
    #[arg(long)]
    weaker: bool,
    /// Memory limit, in megabytes or as in 8G, at which the check ends as inconclusive
    #[arg(long, value_name = "SIZE", value_parser = text::parse_size, default_value_t = DEFAULT_MEGABYTES as u64)]
    memory: u64,
    #[command(flatten)]
    format: OutputFormat,
}

fn model_parser() -> impl TypedValueParser<Value = DataModelKind> {
    let names = PossibleValuesParser::new(DataModelKind::ALL.map(DataModelKind::name));
    names.try_map(|name| DataModelKind::named(&name).ok_or("no such model"))
}

/// Runs `bivalent check`: checks the consistency of the operation history in a file or scenario
/// URL.
pub fn check_history(arguments: &Arguments, language: Language) -> CommandResult {
    // The spinner must not draw over a history that the user is still typing.
    let source = Source::read(&arguments.file, language)?;
    let spinner = ProgressBar::new_spinner()
        .with_style(ProgressStyle::with_template("{spinner} {elapsed} {msg}")?)
        .with_message(say!(language, "Reading the history", "正在读取操作历史"));
    if !spinner.is_hidden() {
        spinner.enable_steady_tick(SPINNER_INTERVAL);
    }

    let mut record = read_history(source, &arguments.file, arguments.model, language)?;
    if !arguments.initial.is_empty() {
        let initial = arguments.initial.join(",");
        record = record.beginning_with(&initial).map_err(|error| error.explain(language))?;
    }
    let count = group_digits(record.operation_count() as u64);
    spinner.set_message(say!(language, "Checking {count} operations", "正在检查 {count} 个操作"));

    let mut questions = record.strong_models().to_vec();
    if !arguments.sequential && !arguments.weaker {
        questions.truncate(1);
    }
    questions.extend(ConsistencyModel::WEAK.into_iter().filter(|_| arguments.weaker));
    let megabytes = usize::try_from(arguments.memory >> 20).unwrap_or(usize::MAX);
    let limit = megabytes.saturating_mul(VALUES_PER_MEGABYTE);
    let answers = record.judge_all(&questions, limit, language);
    let is_any = |status| answers.iter().any(|it| it.status == status);
    let code = match (is_any(VerdictStatus::Violated), is_any(VerdictStatus::Unknown)) {
        (true, _) => VIOLATED,
        (false, true) => UNKNOWN,
        (false, false) => 0,
    };
    let text = match arguments.format.json {
        true => text::format_json(&as_json(&record, &answers, language))?,
        false => answers.iter().map(|answer| format_verdict(&record, answer, language)).collect(),
    };
    // The weak models need no search, and their answers give their own reasons.
    let mut strong = answers.iter().take(record.strong_models().len());
    let is_search_unfinished = strong.any(|it| it.status == VerdictStatus::Unknown);
    let mut notices = Vec::from_iter((code == UNKNOWN && is_search_unfinished).then(|| {
        say!(
            language,
            "To resolve an unknown result, try a larger --memory, or a history with fewer clients or with distinct values.",
            "结果未知时，可尝试增大 --memory、减少客户端，或让写入的值互不相同。"
        )
    }));
    notices.extend(record.conventions(language));
    Ok(Report { text, notices, code })
}

fn read_history(
    source: Source,
    file: &Path,
    model: Option<DataModelKind>,
    language: Language,
) -> Result<RecordedHistory, Box<dyn std::error::Error>> {
    // A recorded history is read directly, because it may be too large for a link.
    if let Source::File { path, text } = &source
        && !program::is_python(path)
        && !is_link(text)
    {
        return Ok(read(text, model).map_err(|error| error.explain(language))?);
    }

    let input = input::resolve(source, Options::default(), language)?;
    let is_program = matches!(input, Input::Program(..));
    let document = input.into_document(language)?;
    if matches!(&document, Document::History(editor) if editor.lacks_file()) {
        return Err(ONLY_EXCERPT.say(language).into());
    }
    document.history().ok_or_else(|| {
        if is_program {
            let name = file.display();
            return say!(
                language,
                "{name} is a program without a history of reads and writes: to check its properties, use `bivalent explore {name}`",
                "{name} 是程序，没有读写操作的历史：要检查它的性质，请用 `bivalent explore {name}`"
            ).into();
        }
        say!(
            language,
            "this link has no operation history: only runs of a register or a store have one",
            "这个链接没有操作历史：只有寄存器或存储的运行才有"
        )
        .into()
    })
}

/// True if a file contains only a link, or the beginning of one.
fn is_link(text: &str) -> bool {
    let is_line = text.len() < 100_000 && text.trim().lines().count() == 1;
    let is_data = text.trim_start().starts_with(['{', '[']);
    is_line && !is_data && (LinkFragment::read(text).is_ok() || is_cut(text))
}

fn format_verdict(
    record: &RecordedHistory,
    answer: &ConsistencyVerdictView,
    language: Language,
) -> String {
    let word = match answer.status {
        VerdictStatus::Holds => phrase!("yes", "是"),
        VerdictStatus::Violated => phrase!("no", "否"),
        _ => phrase!("unknown", "未知"),
    };
    let question = &answer.title;
    let word = word.say(language);
    let why = text::replace_controls(&answer.why);
    let count = group_digits(record.operation_count() as u64);
    let row = |row: &Evidence| -> Vec<String> {
        let Evidence { client, action, key, .. } = row;
        let key = (!key.is_empty()).then(|| say!(language, "key {key}", "键 {key}"));
        let cells = row.position(language).into_iter().chain([client.clone(), action.clone()]);
        cells.chain(key).map(|cell| text::replace_controls(&cell)).collect()
    };
    let evidence = record.evidence(&indexes(&answer.conflict), language);
    let order = record.order_evidence(&indexes(&answer.order), language);
    let numbered = |(nth, one)| [vec![format!("{nth}.")], row(one)].concat();
    let rows: Vec<Vec<String>> =
        evidence.iter().map(row).chain((1..).zip(&order).map(numbered)).collect();
    say!(
        language,
        "{question}: {word}. {why} Operations checked: {count}.\n",
        "{question}：{word}。{why}共检查了 {count} 个操作。\n"
    ) + &text::align_columns(2, &rows)
}

fn indexes(operations: &[u32]) -> Vec<usize> {
    operations.iter().map(|operation| *operation as usize).collect()
}

fn as_json(
    record: &RecordedHistory,
    answers: &[ConsistencyVerdictView],
    language: Language,
) -> Value {
    let mut all = Map::new();
    all.insert("model".to_owned(), json!(record.model.name()));
    all.insert("operations".to_owned(), json!(record.operation_count()));
    let row = |Evidence { line, index, client, action, key, is_in_conflict }| {
        json!({
            "line": line, "index": index, "client": client, "action": action, "key": key,
            "in_conflict": is_in_conflict,
        })
    };
    for answer in answers {
        let ConsistencyVerdictView { name, status, why, order, conflict, .. } = answer;
        let rows = |evidence: Vec<Evidence>| evidence.into_iter().map(row).collect::<Value>();
        let listed = rows(record.evidence(&indexes(conflict), language));
        let ordered = rows(record.order_evidence(&indexes(order), language));
        let holds = match status {
            VerdictStatus::Holds => json!(true),
            VerdictStatus::Violated => json!(false),
            _ => json!("unknown"),
        };
        // A link has no lines, so its operations are identified by position.
        let line = |place: &u32| match record.line(*place as usize) {
            0 => *place as usize,
            line => line,
        };
        let (order, conflict): (Vec<usize>, Vec<usize>) =
            (order.iter().map(line).collect(), conflict.iter().map(line).collect());
        all.insert(name.clone(), holds);
        let evidence = json!({
            "why": why, "order": order, "ordered": ordered, "conflict": conflict, "listed": listed,
        });
        all.insert(format!("{name}_evidence"), evidence);
    }
    Value::Object(all)
}
