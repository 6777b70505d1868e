//! The `bivalent` command-line tool.
//!
//! It works on scenario links, the URLs that the web page creates and opens, and accesses runs only
//! through [`wire`](bivalent_wire), so it prints what the page would show. A run made by hand can
//! be replayed in a script, checked in a build or repeated with a million seeds, and any
//! counterexample is again a URL that opens in the page.
//!
//! A subcommand is a function from its arguments to a `Report` and prints nothing itself. The
//! result goes to standard output. Notices and progress go to standard error, so that `--json` can
//! be piped. The exit code is 0 on success, 1 if a sweep, search or check found a violation, 2 for
//! invalid input (a bad URL or option), 3 if the output could not be written, 4 if a check was
//! inconclusive, 5 if another process of a distributed search failed, and 130 if the command was
//! interrupted before it found anything.

mod address;
mod adversary;
mod atomic;
mod cause;
mod check;
#[cfg(feature = "cluster")]
mod cluster;
mod diagnostic;
mod draw;
mod editor_link;
mod exhaustive;
mod explain;
mod explore;
mod export;
mod figures;
mod files;
mod fixes;
mod help;
mod import;
mod input;
mod lessons;
mod list;
mod mark;
mod markdown;
mod merge;
mod overlay;
mod portfolio;
mod previews;
mod program;
mod refute;
mod replaced;
mod run;
mod seeds;
mod slides;
mod start;
mod stepless;
mod sweep;
mod text;

use bivalent_wire::words::Language;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, CommandFactory, FromArgMatches, Parser, Subcommand};
use std::error::Error;
use std::io::{self, ErrorKind, Write};
use std::path::Path;
use std::process::ExitCode;

/// Exit code: a property violation was found, or fuzzing showed one of Bivalent's verdicts to be
/// wrong.
const VIOLATED: u8 = 1;
/// Exit code: invalid input. clap uses the same code for invalid options.
const BAD_INPUT: u8 = 2;
/// Exit code: the output could not be written, for example to a full disk.
const NOT_WRITTEN: u8 = 3;
/// Exit code: a check was inconclusive.
const UNKNOWN: u8 = 4;
/// Exit code: another process of a distributed search was unreachable, failed or differed.
#[cfg(feature = "cluster")]
const PEER_FAILED: u8 = 5;
/// Exit code: interrupted before anything was found. Shells report the same code for SIGINT.
const INTERRUPTED: u8 = 130;

const EXAMPLES: &str = "\
LINK is a full URL or the part after its #. Quote it, because the shell interprets # and &. \
A program, a Markdown file or any other file that `import` opens can stand in its place, and - is standard input.

Examples:
  bivalent list
  bivalent explore race.py
  bivalent export race.py -o race.svg
  bivalent markdown post.md --out build
  bivalent check history.edn
  bivalent run 'v1/paxos?n=5&seed=7'
  bivalent run 'v1/paxos?do=12:crash.0&at=60' --to 40 --json
  bivalent sweep 'v1/paxos?storm=40&loss=50' --seeds 0..10000
  bivalent explore 'v1/paxos?n=3&bug=no-raise' --timeouts 1
  bivalent explore 'v1/commit?n=3' --property termination
  bivalent adversary 'v1/paxos?n=3&at=0' --stages 100
  bivalent draw 'v1/paxos?n=3&at=40' --theme dark --svg
  bivalent export 'v1/paxos?n=3&at=40' -o paxos.svg
  bivalent explain 'v1/paxos?n=3&do=12:crash.0;30:recover.0&at=60'

Exit codes:
  0  success
  1  a sweep, search or check found a violation, or a verdict was refuted
  2  invalid link, file or option; standard error says which, and what is allowed
  3  the output could not be written
  4  a check or a search within fixed bounds was inconclusive, or --require-proof got no proof
  5  another process of a distributed search was unreachable, failed or differed
  130  interrupted before anything was found";

/// A deterministic simulator and model checker for distributed algorithms. Each run is identified
/// by a link.
#[derive(Parser)]
#[command(name = "bivalent", version, after_help = EXAMPLES)]
struct Arguments {
    /// Output language
    #[arg(long, global = true, value_name = "LANGUAGE", default_value = "en",
          value_parser = language_parser())]
    lang: Language,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Lists the protocols and their scenarios, the cases and the exercises
    List(list::Arguments),
    /// Replays a link and prints its verdicts with their reasons, the process states and any
    /// warnings
    Run(run::Arguments),
    /// Runs a link's scenario with many seeds and prints the first violation as a link
    Sweep(sweep::Arguments),
    /// Fuzzes Bivalent's own verdicts with random runs and prints any wrong ones as links
    Refute(refute::Arguments),
    /// Model-checks from a link's current step and prints a counterexample as a link
    Explore(explore::Arguments),
    /// Merges the results of a sweep or random search that was split across machines
    Merge(merge::Arguments),
    /// Keeps a consensus protocol from deciding by only delaying messages, as in the FLP
    /// impossibility proof
    Adversary(adversary::Arguments),
    /// Checks a recorded history for linearizability or weaker consistency, and lists the
    /// conflicting operations
    Check(check::Arguments),
    /// Draws a run's space-time diagram, an overlay's ring or a history's timeline
    Draw(draw::Arguments),
    /// Exports a link as JSON, text, a sequence diagram, an image, an animation or a playable HTML
    /// page
    Export(export::Arguments),
    /// Turns the `bivalent` blocks of Markdown files into embedded figures or linked GIFs
    Markdown(markdown::Arguments),
    /// Opens a Mermaid sequence diagram, vector-clock logs, exam notation or an exported run, and
    /// prints the same as `run`, including the link
    Import(import::Arguments),
    /// Checks the source file of a user-defined protocol and prints its link
    Program(program::Arguments),
    /// Explains each field of a link
    Explain(explain::Arguments),
    /// Validates a folder of lessons and compiles them for the page
    Lessons(lessons::Arguments),
    /// Grades submitted solutions to tasks, given as links or as a table of links
    Mark(mark::Arguments),
    /// Simulates an overlay of any size (One-Hop, Chord, Kademlia, Pastry, or a comparison) and
    /// prints its measurements
    Overlay(overlay::Arguments),
    /// Reproduces figures from the Raft and overlay papers, with published and measured values side
    /// by side
    Figures(figures::Arguments),
    /// Writes a link-preview page with an image for every algorithm, scenario and lesson
    Previews(previews::Arguments),
}

/// The `--json` option shared by the subcommands.
#[derive(Args)]
struct OutputFormat {
    /// Prints JSON, for scripts
    #[arg(long)]
    json: bool,
}

/// The output of a subcommand.
#[derive(Default)]
struct Report {
    /// The result, for standard output.
    text: String,
    /// Notices for standard error, one per line.
    notices: Vec<String>,
    /// The exit code of the process.
    code: u8,
}

impl Report {
    /// Changes a successful exit code to `UNKNOWN` if `is_inconclusive` is true.
    fn inconclusive(self, is_inconclusive: bool) -> Self {
        let code = if is_inconclusive && self.code == 0 { UNKNOWN } else { self.code };
        Self { code, ..self }
    }

    /// Changes the exit code to `INTERRUPTED` if `is_interrupted` is true and nothing was found.
    fn interrupted(self, is_interrupted: bool) -> Self {
        let code = if is_interrupted && self.code != VIOLATED { INTERRUPTED } else { self.code };
        Self { code, ..self }
    }
}

type CommandResult = Result<Report, Box<dyn Error>>;

impl Command {
    fn link_mut(&mut self) -> Option<&mut String> {
        match self {
            Self::Run(it) => Some(&mut it.link),
            Self::Sweep(it) => Some(&mut it.link),
            Self::Explore(it) => Some(&mut it.link),
            Self::Adversary(it) => Some(&mut it.link),
            Self::Draw(it) => Some(&mut it.link),
            Self::Export(it) => Some(&mut it.link),
            Self::Explain(it) => Some(&mut it.link),
            Self::Refute(it) => it.link.as_mut(),
            _ => None,
        }
    }
}

fn execute(mut command: Command, lang: Language, embed_script: &str) -> CommandResult {
    // `explore` prints a program's warnings itself, also for a link.
    let warns = !matches!(command, Command::Explore(_));
    let run = match command {
        Command::Run(_) | Command::Draw(_) | Command::Export(_) | Command::Explain(_) => {
            program::BlockRun::Figure
        }
        _ => program::BlockRun::Start,
    };
    // `--to` counts the steps of a program's ordinary run.
    let finds_figure = match &command {
        Command::Draw(it) => it.to.is_none(),
        Command::Export(it) => it.to.is_none(),
        _ => false,
    };
    let draws = matches!(command, Command::Draw(_) | Command::Export(_));
    let (mut program, mut file, mut history) = (None, None, None);
    if let Some(link) = command.link_mut() {
        let source = input::Source::read(Path::new(link), lang)?;
        if let input::Source::File { path, .. } = &source {
            file = Some(path.clone()).filter(|path| !files::is_standard_stream(path));
        }
        let options = input::Options { run, finds_figure, warns, draws, part: 0 };
        let input = input::resolve(source, options, lang)?;
        history = input.history_file();
        match input {
            input::Input::Program(resolved, text) => (*link, program) = (resolved, Some(text)),
            other => {
                let (resolved, notice) = other.into_link(lang);
                notice.iter().for_each(|notice| print_notice(notice));
                *link = resolved;
            }
        }
    }

    match command {
        Command::List(arguments) => list::list_protocols(&arguments, lang),
        Command::Run(arguments) => run::replay_run(&arguments, program.as_ref(), lang),
        Command::Sweep(arguments) => sweep::sweep_seeds(&arguments, lang),
        Command::Refute(arguments) => refute::fuzz_verdicts(&arguments, lang),
        Command::Explore(arguments) => {
            explore::run_model_checker(&arguments, program.as_ref(), lang)
        }
        Command::Merge(arguments) => merge::merge_results(&arguments, lang),
        Command::Adversary(arguments) => adversary::run_adversary(&arguments, lang),
        Command::Check(arguments) => check::check_history(&arguments, lang),
        Command::Draw(arguments) => draw::draw_diagram(&arguments, history.as_ref(), lang),
        Command::Export(arguments) => {
            export::export_run(&arguments, file.as_deref(), history.as_ref(), lang)
        }
        Command::Markdown(arguments) => markdown::convert_files(&arguments, lang, embed_script),
        Command::Import(arguments) => import::import_run(&arguments, lang),
        Command::Program(arguments) => program::check_program(&arguments, lang),
        Command::Explain(arguments) => explain::explain_link(&arguments, lang),
        Command::Lessons(arguments) => lessons::compile_lessons(&arguments),
        Command::Mark(arguments) => mark::grade_submissions(&arguments, lang),
        Command::Overlay(arguments) => overlay::simulate_overlay(&arguments, lang),
        Command::Figures(arguments) => figures::reproduce_figures(&arguments, lang),
        Command::Previews(arguments) => previews::write_previews(&arguments),
    }
}

/// Runs the command and returns its exit code. `embed_script` is the text of `embed/embed.js`.
pub fn main(embed_script: &str) -> ExitCode {
    let parser = help::with_grouped_commands(Arguments::command());
    let arguments = Arguments::from_arg_matches(&parser.get_matches());
    let Arguments { lang, command } = arguments.unwrap_or_else(|error| error.exit());
    let code = match execute(command, lang, embed_script) {
        Ok(report) => print(&report),
        Err(error) => {
            print_notice(&format!("error: {}", text::replace_controls(&error.to_string())));
            if error.is::<files::WriteError>() { NOT_WRITTEN } else { BAD_INPUT }
        }
    };
    ExitCode::from(code)
}

/// Prints a report and returns the exit code. A closed pipe (`| head`) is not an error.
fn print(report: &Report) -> u8 {
    report.notices.iter().for_each(|line| print_notice(line));
    let mut out = io::stdout().lock();
    match out.write_all(text::escape_controls(&report.text).as_bytes()).and_then(|()| out.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => {
            print_notice(&format!("error: cannot write: {error}"));
            NOT_WRITTEN
        }
        _ => report.code,
    }
}

/// Prints a line to standard error. Write errors are ignored, since they cannot be reported.
fn print_notice(line: &str) {
    let line = text::escape_controls(line);
    if cfg!(test) {
        // The test harness captures only what this macro prints.
        return eprintln!("{line}");
    }
    let _ = writeln!(io::stderr(), "{line}");
}

fn language_parser() -> impl TypedValueParser<Value = Language> {
    PossibleValuesParser::new(["en", "zh-Hans"]).map(|name| match name.as_str() {
        "zh-Hans" => Language::Chinese,
        _ => Language::English,
    })
}
