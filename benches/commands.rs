//! Measures the command's ordinary jobs on one thread, each on a small input and on one ten times
//! as large.
//!
//! An argument selects the jobs whose names contain it. Set `BIVALENT` to measure another build of
//! the command. The inputs stay in `target/tmp/commands/`, for a profiler.

mod support;

use bivalent::exercises::exercises;
use bivalent::wire::Question;
use bivalent::wire::link::fragment::pack;
use bivalent::words::Language;
use std::path::Path;
use std::{env, fs};
use support::Cost;

const ROUNDS: usize = 3;

const PAXOS: &str = include_str!("../src/protocols/cases/paxos/program.py");
const PROGRAM_BLOCK: &str = include_str!("../tests/samples/block-assert-coupon.md");
const LESSONS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/www/lessons");

struct Job {
    name: &'static str,
    /// The size of the small input.
    size: usize,
    /// Writes an input of some size into a folder, and returns the command's arguments. The output
    /// goes to the subfolder `out`.
    prepare: fn(&Path, usize) -> String,
}

const JOBS: [Job; 13] = [
    Job { name: "animated SVG of Raft, steps", size: 50, prepare: animated_svg },
    Job { name: "GIF of a diagram, messages", size: 6, prepare: gif },
    Job { name: "markdown, posts", size: 3, prepare: posts },
    Job { name: "markdown, unchanged posts", size: 3, prepare: unchanged_posts },
    Job { name: "mark, right solutions of Paxos", size: 1, prepare: solutions },
    Job { name: "One-Hop, nodes", size: 10_000, prepare: one_hop },
    Job { name: "lessons, lessons", size: 1, prepare: lessons },
    Job { name: "previews, algorithms", size: 1, prepare: previews },
    Job { name: "figures, small and full", size: 1, prepare: figures },
    Job { name: "merge, shards", size: 20, prepare: shards },
    Job { name: "poster of PBFT, steps", size: 50, prepare: pbft_poster },
    Job { name: "poster of a history, operations", size: 1_000, prepare: history_poster },
    Job { name: "comparison of Raft, steps", size: 40, prepare: comparison },
];

fn main() {
    let filter = env::args().skip(1).find(|it| !it.starts_with('-')).unwrap_or_default();
    println!("\n{:<32} {:>6} {:>17} {:>17} {:>7}", "job", "size", "small", "large", "growth");

    for (nth, Job { name, size, prepare }) in JOBS.into_iter().enumerate() {
        if !name.contains(&filter) {
            continue;
        }
        let [small, large] = [size, 10 * size].map(|size| {
            let folder = format!("{}/commands/{nth}-{size}", env!("CARGO_TARGET_TMPDIR"));
            best_cost(Path::new(&folder), |folder| prepare(folder, size))
        });
        println!("{name:<32} {size:>6} {small} {large} {:>7.1}", large.seconds / small.seconds);
    }
}

/// Runs a job in a fresh folder, and returns the cost of its fastest round.
fn best_cost(folder: &Path, prepare: impl Fn(&Path) -> String) -> Cost {
    let mut costs: Vec<Cost> = Vec::new();
    // Noise matters less in a long job.
    while costs.len() < ROUNDS && costs.iter().all(|cost| cost.seconds < 1.0) {
        _ = fs::remove_dir_all(folder);
        fs::create_dir_all(folder.join("out")).expect("the folder is writable");
        costs.push(run(folder, &prepare(folder)).0);
    }
    costs.into_iter().min_by(|a, b| a.seconds.total_cmp(&b.seconds)).expect("a round")
}

fn run(folder: &Path, arguments: &str) -> (Cost, String) {
    let mut command = support::bivalent();
    command.current_dir(folder).env("RAYON_NUM_THREADS", "1").args(arguments.split(' '));
    support::measure(&mut command)
}

fn write(folder: &Path, name: &str, text: &str) {
    fs::write(folder.join(name), text).expect("the folder is writable");
}

/// Returns a sequence diagram of requests and replies among five services.
fn diagram(messages: usize) -> String {
    let names = ["Browser", "Gateway", "Orders", "Billing", "Stock"];
    let mut text = "sequenceDiagram\n".to_owned();
    for nth in 0..messages / 2 {
        let (from, to) = (names[nth % 5], names[(nth + 1 + nth % 3) % 5]);
        text += &format!("{from}->>{to}: request {nth}\n{to}-->>{from}: reply {nth}\n");
    }
    text
}

fn animated_svg(_: &Path, steps: usize) -> String {
    let link = format!("#v1/raft?seed=4&at={steps}&fig-view=stage,logs");
    format!("export {link} --format animated-svg -o out/raft.svg")
}

fn gif(folder: &Path, messages: usize) -> String {
    write(folder, "diagram.mmd", &diagram(messages));
    "export diagram.mmd -o out/diagram.gif".to_owned()
}

/// Writes posts that each have a run, a diagram and a program's counterexample.
fn posts(folder: &Path, count: usize) -> String {
    let mut arguments = "markdown --out out".to_owned();
    for nth in 0..count {
        let protocol = ["paxos", "raft", "commit", "pbft"][nth % 4];
        let run = format!("```bivalent\n#v1/{protocol}?seed={nth}&at=30\n```\n");
        let flow = format!("```bivalent\ntitle: Flow {nth}\n{}```\n", diagram(8));
        let race = PROGRAM_BLOCK.replacen("title: ", &format!("title: {nth}. "), 1);

        write(folder, &format!("{nth}.md"), &[run, flow, race].join("\n"));
        arguments += &format!(" {nth}.md");
    }
    arguments
}

fn unchanged_posts(folder: &Path, count: usize) -> String {
    let arguments = posts(folder, count);
    run(folder, &arguments);
    arguments
}

/// Writes solutions that differ in a variable, so that each must be graded.
fn solutions(folder: &Path, count: usize) -> String {
    let all = exercises(Language::English);
    let task = &all.named("write-the-acceptor").expect("it exists").link;
    let solution = |nth| {
        let link = format!("#v1/own?n=3&code={}", pack(&format!("{PAXOS}\nstudent = {nth}\n")));
        Question::solution(task, &link, "", "").expect("it is a task") + "\n"
    };
    write(folder, "solutions.txt", &(0..count).map(solution).collect::<String>());
    "mark solutions.txt".to_owned()
}

fn one_hop(_: &Path, nodes: usize) -> String {
    format!("overlay one-hop --nodes {nodes}")
}

/// Copies the shipped lessons once for each unit of `count`, under other names.
fn lessons(folder: &Path, count: usize) -> String {
    for lesson in fs::read_dir(LESSONS).expect("they exist").flatten() {
        for nth in 0..count {
            let copy = folder.join("lessons").join(lesson.file_name());
            let copy = format!("{}{}", copy.display(), "-x".repeat(nth));
            for file in fs::read_dir(lesson.path()).into_iter().flatten().flatten() {
                fs::create_dir_all(&copy).expect("the folder is writable");
                fs::copy(file.path(), Path::new(&copy).join(file.file_name())).expect("a file");
            }
        }
    }
    "lessons lessons --out out --no-check".to_owned()
}

fn previews(_: &Path, count: usize) -> String {
    let names = "paxos raft pbft commit lamport chord pastry one-hop kademlia multi-paxos";
    let names: Vec<&str> = names.split(' ').take(count).collect();
    format!("previews {LESSONS} --out out --only {}", names.join(","))
}

fn figures(_: &Path, size: usize) -> String {
    let small = if size == 1 { " --small" } else { "" };
    format!("figures pastry --out out{small}")
}

fn shards(folder: &Path, count: usize) -> String {
    let mut arguments = "merge".to_owned();
    for nth in 1..=count {
        let sweep =
            format!("sweep #v1/paxos --seeds 0..{} --shard {nth}/{count} --json", 5 * count);
        write(folder, &format!("{nth}.json"), &run(folder, &sweep).1);
        arguments += &format!(" {nth}.json");
    }
    arguments
}

fn pbft_poster(_: &Path, steps: usize) -> String {
    let link = format!("#v1/pbft?requests=20&do=13:crash.0&at={steps}&fig-view=phases");
    format!("export {link} --format poster -o out/pbft.svg")
}

/// Writes a history of five clients who take turns on a register. Its last read is stale.
fn history_poster(folder: &Path, operations: usize) -> String {
    let mut text = String::new();
    for nth in 0..operations {
        let value = if nth + 1 == operations { 1 } else { nth / 2 + 1 };
        let (client, action) = (nth % 5, ["write", "read"][nth % 2]);
        for kind in ["invoke", "ok"] {
            text +=
                &format!("{{:process {client}, :type :{kind}, :f :{action}, :value {value}}}\n");
        }
    }
    write(folder, "history.edn", &text);
    "export history.edn --format poster -o out/history.svg".to_owned()
}

fn comparison(folder: &Path, steps: usize) -> String {
    let what_if = |p| format!("what if: p{p} crashes\n  after: 20\n  do: crash.{p}\n");
    let what_ifs: String = (0..3).map(what_if).collect();
    write(folder, "block.txt", &format!("#v1/raft?at={steps}\ncompare: No fault\n{what_ifs}"));
    "export block.txt --format poster -o out/comparison.svg".to_owned()
}
