//! `check`: checks the consistency of a history of operations.

use super::{Format, Outcome, Report, UNKNOWN, VIOLATED, import, text};
use bivalent_history::{Evidence, Model, Question, Record, USUAL_LIMIT, read};
use bivalent_playground::Opened;
use bivalent_wire::fragment::Fragment;
use bivalent_wire::words::{Explain, Language, grouped};
use bivalent_wire::{OrderView, Status};
use bivalent_wire::{phrase, say};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use serde_json::{Map, Value, json};
use std::path::{Path, PathBuf};

/// The number of values that the checker can store per megabyte of its memory limit.
const PER_MEGABYTE: usize = 250_000;
const USUAL_MEGABYTES: usize = USUAL_LIMIT / PER_MEGABYTE;

#[derive(clap::Args)]
pub struct Arguments {
    /// The history: a Jepsen file (history.edn, history.txt or jepsen.log), Bivalent's JSON, or the
    /// link of a history or of a run whose clients read and write; - for standard input
    #[arg(value_name = "FILE|LINK")]
    file: PathBuf,
    /// The data model of the operations [default: inferred from the file]
    #[arg(long, value_name = "MODEL", value_parser = model())]
    model: Option<Model>,
    /// Initial value of each register [default: the file's, or nil; another is assumed only if the history needs one]
    #[arg(long, value_name = "VALUE", allow_hyphen_values = true)]
    initial: Option<String>,
    /// Also checks sequential consistency, which preserves each client's order but not real-time
    /// order
    #[arg(long)]
    sequential: bool,
    /// Also checks causal consistency and the four session guarantees
    #[arg(long)]
    weaker: bool,
    /// Memory limit, at which the check ends as inconclusive; a higher limit allows a longer search
    #[arg(long, value_name = "MEGABYTES", default_value_t = USUAL_MEGABYTES)]
    memory: usize,
    #[command(flatten)]
    format: Format,
}

fn model() -> impl TypedValueParser<Value = Model> {
    let names = PossibleValuesParser::new(Model::ALL.map(Model::name));
    names.try_map(|name| Model::named(&name).ok_or("no such model"))
}

/// Checks the history in a file or link.
pub fn check(arguments: &Arguments, language: Language) -> Outcome {
    let record = record(&arguments.file, arguments.model, language)?;
    let record = match &arguments.initial {
        None => record,
        Some(initial) => record.beginning_with(initial).map_err(|error| error.explain(language))?,
    };
    let mut questions = vec![Question::Linearizable];
    questions.extend((arguments.sequential || arguments.weaker).then_some(Question::Sequential));
    questions.extend(Question::WEAK.into_iter().filter(|_| arguments.weaker));
    let limit = arguments.memory.saturating_mul(PER_MEGABYTE);
    let answers = questions.into_iter().map(|it| record.judge(it, limit, language));
    let answers: Vec<OrderView> = answers.collect();
    let is_any = |status| answers.iter().any(|it| it.status == status);
    let code = match (is_any(Status::Violated), is_any(Status::Unknown)) {
        (true, _) => VIOLATED,
        (false, true) => UNKNOWN,
        (false, false) => 0,
    };
    let text = match arguments.format.json {
        true => text::json(&as_json(&record, &answers, language))?,
        false => answers.iter().map(|answer| in_words(&record, answer, language)).collect(),
    };
    let mut remarks = Vec::from_iter((code == UNKNOWN).then(|| {
        say!(
            language,
            "What is unknown may be found out with a larger --memory, or in a history with fewer clients or with values that differ.",
            "未知的答案也许可以这样得到：用更大的 --memory，或者减少客户端、让写入的值互不相同。"
        )
    }));
    let refused = record.refused_assumption(&conflict(&answers[0]), language);
    remarks.extend(refused.map(|why| {
        let why = text::printable(&why);
        say!(
            language,
            "{why} If you know the initial value, give it with --initial.",
            "{why}如果知道初始值，请用 --initial 指定。"
        )
    }));
    Ok(Report { text, remarks, code })
}

fn record(
    file: &Path,
    model: Option<Model>,
    language: Language,
) -> Result<Record, Box<dyn std::error::Error>> {
    let name = file.to_string_lossy();
    if !file.exists() && Fragment::read(&name).is_ok() {
        return linked(&name, language);
    }
    let text = import::text(file).map_err(|error| format!("cannot read {name}: {error}"))?;
    // The file or standard input may itself contain a link.
    let is_line = text.len() < 100_000 && text.trim().lines().count() == 1;
    if is_line && !text.trim_start().starts_with(['{', '[']) && Fragment::read(&text).is_ok() {
        return linked(&text, language);
    }
    Ok(read(&text, model).map_err(|error| error.explain(language))?)
}

/// Returns the history of a link: either the link is a history, or it is a run whose clients'
/// operations form one.
fn linked(link: &str, language: Language) -> Result<Record, Box<dyn std::error::Error>> {
    let opened = Opened::open(link).map_err(|error| error.explain(language))?;
    opened.history().ok_or_else(|| {
        say!(
            language,
            "this link has no history of operations: runs of a register or of a store have one",
            "这个链接没有操作历史：只有寄存器或存储的运行才有"
        )
        .into()
    })
}

fn in_words(record: &Record, answer: &OrderView, language: Language) -> String {
    let word = match answer.status {
        Status::Holds => phrase!("yes", "是"),
        Status::Violated => phrase!("no", "否"),
        _ => phrase!("unknown", "未知"),
    };
    let (question, word, why) = (&answer.title, word.say(language), text::printable(&answer.why));
    let count = grouped(record.len() as u64);
    let row = |row: &Evidence| {
        let Evidence { client, action, key, .. } = row;
        let key = (!key.is_empty()).then(|| say!(language, "key {key}", "键 {key}"));
        let cells = row.position(language).into_iter().chain([client.clone(), action.clone()]);
        cells.chain(key).map(|cell| text::printable(&cell)).collect()
    };
    let evidence = record.evidence(&conflict(answer), language);
    let rows: Vec<Vec<String>> = evidence.iter().map(row).collect();
    say!(
        language,
        "{question}: {word}. {why} Operations judged: {count}.\n",
        "{question}：{word}。{why}共判断了 {count} 个操作。\n"
    ) + &text::columns(2, &rows)
}

fn conflict(answer: &OrderView) -> Vec<usize> {
    answer.conflict.iter().map(|operation| *operation as usize).collect()
}

fn as_json(record: &Record, answers: &[OrderView], language: Language) -> Value {
    let mut all = Map::new();
    all.insert("model".to_owned(), json!(record.model.name()));
    all.insert("operations".to_owned(), json!(record.len()));
    let row = |Evidence { line, index, client, action, key, is_in_conflict }| {
        json!({
            "line": line, "index": index, "client": client, "action": action, "key": key,
            "in_conflict": is_in_conflict,
        })
    };
    for answer in answers {
        let listed: Vec<Value> =
            record.evidence(&conflict(answer), language).into_iter().map(row).collect();
        let OrderView { name, status, why, order, conflict, .. } = answer;
        let is_so = match status {
            Status::Holds => json!(true),
            Status::Violated => json!(false),
            _ => json!("unknown"),
        };
        let line = |place: &u32| record.line(*place as usize);
        let (order, conflict): (Vec<usize>, Vec<usize>) =
            (order.iter().map(line).collect(), conflict.iter().map(line).collect());
        all.insert(name.clone(), is_so);
        let evidence =
            json!({ "why": why, "order": order, "conflict": conflict, "listed": listed });
        all.insert(format!("{name}_evidence"), evidence);
    }
    Value::Object(all)
}
