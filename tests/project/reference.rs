//! Generates the reference tables of the manual from the code, and checks that they are current.
//!
//! A generated part of a page lies between `<!-- generated: NAME -->` and `<!-- end -->`.
//! `BIVALENT_BLESS=1 cargo test reference` rewrites these parts.

use crate::courses::content::catalog_files;
use bivalent::overlay::open::{self, ActionError, OverlayAction, OverlayLink};
use bivalent::protocols::AnyProtocol;
use bivalent::run::{
    self, InputSpec, Intervention, Parameter, ParameterKind, Protocol, ProtocolSettings,
    ProtocolText,
};
use bivalent::session::plain_link;
use bivalent::sim::{Process, ProcessId};
use bivalent::words::Language;
use bivalent_content::catalog::ManualEntry;
use bivalent_protocols::shared::challenge::LADDERS;
use std::fs;
use std::path::Path;

const PARAMETER_COLUMNS: [&str; 4] = ["Parameter", "Values", "Default", "Meaning"];

/// The documentation of an intervention: syntax, example, effect.
type Verb = (&'static str, &'static str, &'static str);

/// The interventions in a run. They are described here so that browsers do not download the text.
#[rustfmt::skip]
const RUN_VERBS: &[Verb] = &[
    ("crash.P", "crash.0", "Crashes P under the current crash semantics."),
    ("crashduring.P.N[.restart]", "crashduring.0.1", "Crashes P during its next event, after N of that event's effects, such as sends and disk writes. With `restart`, P is down, and the event is its restart."),
    ("recover.P[.stable|.nothing]", "recover.0.nothing", "Restarts a crashed process with its disk (`stable`) or an empty one (`nothing`). Default: as the crash semantics say."),
    ("pause.P", "pause.0", "Pauses P. It keeps its state, and messages to it wait."),
    ("resume.P", "resume.0", "Resumes a paused process."),
    ("fails.P.MODEL", "fails.0.stop", "Sets the [failure model](model.md#failure-models) of P, which must be neither down nor Byzantine."),
    ("crashes.SEMANTICS", "crashes.stable.lost.kept.lost", "Sets the crash semantics, written like the [parameter `crashes`](parameters.md#common-parameters)."),
    ("ask.P.REQUEST", "ask.1.propose.7", "Gives P an input. [Each protocol](parameters.md) lists the requests that it accepts."),
    ("fire.TIMER", "fire.2-3", "Fires a timer now."),
    ("choose.P.N", "choose.0.1", "Resolves the pending random choice of P, such as a coin flip, to option N (from 0)."),
    ("clock.P.OFFSET.DRIFT", "clock.2.-5.100", "Sets the clock of P: an offset in milliseconds, and a drift of up to ±500,000 ppm."),
    ("move.P.X.Y", "move.2.300.400", "Moves P on the canvas (0 to 1000 on each axis), which changes its latencies."),
    ("drop.MESSAGE", "drop.2-4", "Drops a message in flight."),
    ("dup.MESSAGE", "dup.2-4", "Duplicates a message in flight."),
    ("delay.MESSAGE.MS", "delay.2-4.20", "Delays a message."),
    ("hurry.MESSAGE.MS", "hurry.2-4.20", "Makes a message arrive earlier, but not before now."),
    ("next.MESSAGE", "next.2-4", "Delivers a message now. On a FIFO link it must be the first in line."),
    ("hold.MESSAGE", "hold.2-4", "Holds a message until it is released."),
    ("release.MESSAGE", "release.2-4", "Releases a held message."),
    ("cut.LINK", "cut.0-1", "Cuts a link in one direction."),
    ("heal.LINK", "heal.0-1", "Restores a cut link."),
    ("split.GROUP", "split.0-1", "Partitions the group from all other processes."),
    ("join", "join", "Restores all cut links, which ends every partition."),
    ("mute.P", "mute.0", "Cuts all links from P (send omission)."),
    ("deafen.P", "deafen.0", "Cuts all links to P (receive omission)."),
    ("link.(LINK|all).LOSS.DUP.REORDER", "link.all.50.0.0", "Sets the rates of loss, duplication and reordering, in thousandths. `all` sets the default for links."),
    ("slow.(LINK|all).MS", "slow.0-1.50", "Sets the extra latency of a link. `all` sets the default for links."),
    ("lag.P.MS", "lag.0.600", "Makes P slow: all messages to and from it, including those in flight, take MS longer. With 0 it is no longer slow."),
    ("wait.MS", "wait.60", "Lets MS pass, which may have three decimals. It ends early when a timer or a correct process's message is due."),
    ("schedule.SCHEDULE", "schedule.gst.300", "Sets the timing model, written like the [parameter `schedule`](parameters.md#common-parameters)."),
    ("turn.GROUP.BEHAVIOUR", "turn.0-1.silent", "Makes the processes Byzantine, as accomplices with this [behaviour](parameters.md#pbft). With `honest` they follow the protocol again."),
    ("forge.MESSAGE.FIELD.N", "forge.2-4.view.3", "Sets a [field](#forgeable-fields) of a message in flight from a Byzantine process."),
    ("replay.MESSAGE.P", "replay.2-4.3", "Makes a Byzantine process resend to P one of the last 200 messages that it sent or received."),
    ("send.P-Q.KIND.ARGUMENTS", "send.3-1.order.0", "Makes the Byzantine process P of a program send Q [a message of its own](assumptions.md#byzantine-processes)."),
];

/// The interventions in an overlay.
#[rustfmt::skip]
const OVERLAY_VERBS: &[Verb] = &[
    ("kill.NODE[.N]", "kill.12.8", "Crashes N adjacent live nodes, starting at NODE. Default: 1. Also `crash`."),
    ("fail.SHARE", "fail.100", "Crashes a random share of the live nodes."),
    ("revive[.NODE[.N]]", "revive.12.8", "Restarts N crashed nodes, going around the ring from NODE. Default: 1, or all if no node is given. Also `recover`."),
    ("move.NODE.X.Y", "move.12.500000.250000", "Moves a node in the plane (0 to 1,000,000 on each axis)."),
    ("turn.NODE.(drop|correct)", "turn.12.drop", "Makes a node drop the messages that it should forward, or makes it correct again."),
    ("traitors.SHARE", "traitors.100", "Makes a random share of the nodes drop messages, and all others correct."),
    ("repair[.N]", "repair.12", "Makes the first N nodes run one round of maintenance, one after the other. Default: all. Also `upkeep`."),
    ("route.NODE.KEY[.N]", "route.3.9f2c", "Looks up a key from NODE and shows every hop. N seeds the lookup's random choices. Also `lookup`."),
    ("hand.NODE.KEY", "hand.3.9f2c", "Starts a lookup that you forward yourself with `pass`."),
    ("pass.NODE", "pass.12", "Forwards that lookup to a node in the current node's tables."),
    ("lookups.N", "lookups.1000", "Makes N random lookups, at most 10,000,000."),
    ("live.SECONDS", "live.60", "Advances virtual time with churn, by at most 1,000,000 seconds."),
];

/// Compares a generated part of a page in `docs/` with `text`, or rewrites it under `BIVALENT_BLESS`.
fn assert_current(page: &str, part: &str, text: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs").join(page);
    let content = fs::read_to_string(&path).expect("the page exists");
    let start = format!("<!-- generated: {part} -->\n");
    let (before, rest) = content.split_once(&start).expect("the page has the start marker");
    let (found, after) = rest.split_once("<!-- end -->").expect("the page has the end marker");
    let expected = format!("{text}\n");
    if std::env::var_os("BIVALENT_BLESS").is_some() {
        let content = format!("{before}{start}{expected}<!-- end -->{after}");
        fs::write(path, content).expect("the page is writable");
        return;
    }
    let difference = found.lines().zip(expected.lines()).find(|(old, new)| old != new);
    assert!(
        found == expected,
        "docs/{page} is out of date: run `BIVALENT_BLESS=1 cargo test reference`\n{difference:#?}"
    );
}

/// Formats a Markdown table after an empty line. A table without rows is omitted.
fn table<const N: usize>(head: [&str; N], rows: impl IntoIterator<Item = [String; N]>) -> String {
    let line = |cells: [String; N]| {
        format!("| {} |\n", cells.map(|cell| cell.replace('|', "\\|")).join(" | "))
    };
    let body: String = rows.into_iter().map(line).collect();
    if body.is_empty() {
        return body;
    }
    format!("\n{}{}|\n{body}", line(head.map(str::to_owned)), "|---".repeat(N))
}

fn code(text: &str) -> String {
    format!("`{text}`")
}

/// Returns the verb that an intervention or its syntax begins with.
fn verb_name(text: &str) -> &str {
    text.split(['.', '[']).next().expect("a split has a first part")
}

/// Asserts that `verbs` describes exactly the verbs of the comma-separated list `known`.
fn assert_describes_all(verbs: &[Verb], known: &str) {
    let mut described: Vec<&str> = verbs.iter().map(|(syntax, ..)| verb_name(syntax)).collect();
    let mut known: Vec<&str> = known.split(", ").collect();
    described.sort_unstable();
    known.sort_unstable();
    assert_eq!(described, known, "every verb needs one description in this file");
    for (syntax, example, _) in verbs {
        assert_eq!(verb_name(example), verb_name(syntax));
    }
}

fn parameter_row(parameter: &Parameter) -> [String; 4] {
    let values = match parameter.kind {
        ParameterKind::Number { low, high } => format!("{low} to {high}"),
        ParameterKind::Processes => "0 to `n`".to_owned(),
        ParameterKind::Fraction => "0 to 1000 (thousandths)".to_owned(),
        ParameterKind::Flag => "`off`, `on`".to_owned(),
        ParameterKind::Text(form) => form.expected.en.to_owned(),
        ParameterKind::Choice(options) | ParameterKind::Variant(options) => {
            let options = options.iter().map(|(name, text)| match *name == text.en {
                true => code(name),
                false => format!("`{name}`: {}", text.en),
            });
            options.collect::<Vec<_>>().join("<br>")
        }
    };
    let default = match parameter.kind {
        ParameterKind::Text(_) => "empty".to_owned(),
        ParameterKind::Processes if parameter.default >= run::MAX_PROCESSES => "all".to_owned(),
        _ => code(&parameter.format(parameter.default)),
    };
    let meaning = match (parameter.title.en, parameter.help.en) {
        (title, help) if title == parameter.name => help.to_owned(),
        (title, help) => format!("*{title}*. {help}"),
    };
    [code(parameter.name), values, default, meaning]
}

/// Returns the rows of all parameters except the one that selects an injected bug.
fn parameter_rows(settings: &ProtocolSettings) -> Vec<[String; 4]> {
    let parameters = settings.all_values().map(|(parameter, _)| parameter);
    parameters
        .filter(|it| !matches!(it.kind, ParameterKind::Variant(_)))
        .map(parameter_row)
        .collect()
}

/// The rows that several protocols have in common. A page prints them once.
struct SharedRows<const N: usize> {
    head: [&'static str; N],
    rows: Vec<[String; N]>,
}

impl<const N: usize> SharedRows<N> {
    /// Collects the rows that occur at least three times, at most one for each name.
    fn new(head: [&'static str; N], all: impl Iterator<Item = [String; N]>) -> Self {
        let all: Vec<_> = all.collect();
        let mut rows: Vec<[String; N]> = Vec::new();
        for row in all.iter().filter(|row| all.iter().filter(|other| other == row).count() >= 3) {
            if rows.iter().all(|other| other[0] != row[0]) {
                rows.push(row.clone());
            }
        }
        Self { head, rows }
    }

    fn table(&self) -> String {
        table(self.head, self.rows.clone())
    }

    /// Formats a protocol's own rows, followed by the names of its shared ones.
    fn table_for(&self, rows: Vec<[String; N]>) -> String {
        let (shared, own): (Vec<_>, Vec<_>) =
            rows.into_iter().partition(|row| self.rows.contains(row));
        let names: Vec<&str> = shared.iter().map(|row| row[0].as_str()).collect();
        let mut text = table(self.head, own);
        if !names.is_empty() {
            let kind = self.head[0].to_lowercase();
            text += &format!("\n[Shared {kind}s](#shared-{kind}s): {}.\n", names.join(", "));
        }
        text
    }
}

/// Formats the table of injected bugs. `needs` returns the settings that a bug depends on.
fn bug_table(
    settings: &ProtocolSettings,
    needs: impl Fn(&str, &str) -> &'static [(&'static str, &'static str)],
) -> String {
    let mut bugs = Vec::new();
    for (parameter, _) in settings.all_values() {
        let ParameterKind::Variant(options) = parameter.kind else { continue };
        let default = parameter.format(parameter.default);
        for (name, text) in options.iter().filter(|(name, _)| *name != default) {
            let mut fields = format!("{}={name}", parameter.name);
            for (other, value) in needs(parameter.name, name) {
                fields += &format!("&{other}={value}");
            }
            bugs.push([code(&fields), text.en.to_owned()]);
        }
    }
    table(["Injected bug", "Description"], bugs)
}

fn request_row(input: &InputSpec) -> [String; 2] {
    let (name, title) = (input.name, input.title.en);
    match input.number {
        None => [format!("`ask.P.{name}`"), title.to_owned()],
        Some(_) if input.is_process => [format!("`ask.P.{name}.Q`"), title.to_owned()],
        Some(_) if *input == InputSpec::with_key(name, input.title) => {
            [format!("`ask.P.{name}.KEY`"), title.to_owned()]
        }
        Some(label) => {
            [format!("`ask.P.{name}.N`"), format!("{title} (N: {}, 0 to {})", label.en, input.high)]
        }
    }
}

fn request_rows(protocol: AnyProtocol) -> Vec<[String; 2]> {
    protocol.info().inputs.iter().map(request_row).collect()
}

fn protocol_section(
    protocol: AnyProtocol,
    title: &str,
    parameters: &SharedRows<4>,
    requests: &SharedRows<2>,
) -> String {
    let about = protocol.info();
    let scenario = protocol.default_scenario();
    let process = protocol.process(ProcessId(0), scenario.processes, &scenario.settings);
    let behaviours = process.behaviours().iter().map(|name| {
        let text = protocol.behaviour_title(name).expect("every behaviour has a description");
        [format!("`turn.GROUP.{name}`"), text.en.to_owned()]
    });
    let separator = if about.paper.is_empty() { "" } else { ". " };
    [
        format!("\n## {title}\n\n`{}`{separator}{}\n", plain_link(about.name), about.paper),
        parameters.table_for(parameter_rows(&scenario.settings)),
        bug_table(&scenario.settings, |name, value| protocol.implied_settings(name, value)),
        requests.table_for(request_rows(protocol)),
        table(["Byzantine behaviour", "Description"], behaviours),
    ]
    .concat()
}

#[test]
fn intervention_table_is_current() {
    assert_describes_all(RUN_VERBS, &run::action_verb_list());
    let rows = RUN_VERBS.iter().map(|(syntax, example, effect)| {
        let text = format!("1:{example}");
        let parsed: Intervention = text.parse().expect("the example is valid");
        assert_eq!(parsed.to_string(), text);
        let letter = run::letter_for_verb(verb_name(syntax)).expect("every verb has a letter");
        [code(syntax), (*effect).to_owned(), code(example), format!("`{letter}`")]
    });
    let text = table(["Syntax", "Effect", "Example", "Packed"], rows);
    assert_current("interventions.md", "verbs", &text);
}

/// Returns links to the files with the rules of the protocol that has this catalog file, in the
/// order in which to read them.
fn links_to_rules(catalog: &Path) -> String {
    let name = catalog.parent().and_then(Path::file_name).expect("it is in a folder");
    let name = name.to_str().expect("its name is text");
    let protocol = format!("src/protocols/{name}");
    let node = format!("src/overlay/{name}/node");
    let (folder, files): (String, &[&str]) = match name {
        "raft" => (protocol, &["elections.rs", "replication.rs"]),
        "pbft" => (protocol, &["normal.rs", "checkpoints.rs", "view_change.rs"]),
        "chord" => (node, &["lookup.rs", "ring.rs"]),
        "pastry" => (node, &["routing.rs", "join.rs", "repair.rs"]),
        "kademlia" => (node, &["mod.rs", "lookup.rs", "buckets.rs", "storage.rs"]),
        "one_hop" => (node, &["dissemination.rs"]),
        _ => (protocol, &["process.rs"]),
    };

    let mut links = Vec::new();
    for file in files {
        let path = format!("{folder}/{file}");
        assert!(Path::new(&path).is_file(), "{path} does not exist");
        links.push(format!("[`{file}`](../{path})"));
    }
    links.join(", ")
}

/// Returns a link to the outline of the safety proof, with its separator, if the protocol that has
/// this catalog file has one.
fn link_to_proof(catalog: &Path) -> String {
    let name = catalog.parent().and_then(Path::file_name).expect("it is in a folder");
    let path = format!("src/protocols/{}/lemmas.rs", name.display());
    match Path::new(&path).is_file() {
        true => format!("; [proof](../{path})"),
        false => String::new(),
    }
}

/// Formats the table that leads to the main lesson and the challenges of each protocol.
fn lesson_table(language: Language) -> String {
    let mut rows = Vec::new();
    for (_, protocol, entry) in catalog_files() {
        let name = match (&entry.title, language) {
            (Some(title), Language::English) => title.en.0.as_str(),
            (Some(title), Language::Chinese) => title.zh.0.as_str(),
            (None, _) => protocol.info().title.say(language),
        };
        let lesson = entry.lessons.first().map(|name| name.replace('#', "&beat="));
        let lesson = lesson.map(|name| code(&format!("?lesson={name}")));

        let ladder = LADDERS.iter().find(|ladder| ladder.name == protocol.info().name);
        let challenges = ladder.map_or_default(|ladder| ladder.challenges);
        let first_challenge = challenges.first().map(|name| code(&format!("?exercise={name}")));

        rows.push([
            name.to_owned(),
            lesson.unwrap_or_default(),
            challenges.len().to_string(),
            first_challenge.unwrap_or_default(),
        ]);
    }

    let head = match language {
        Language::English => ["Protocol", "Lesson", "Challenges", "First challenge"],
        Language::Chinese => ["算法", "课程", "挑战数", "第一个挑战"],
    };
    table(head, rows)
}

#[test]
fn protocol_tables_are_current() {
    let all = || AnyProtocol::ALL.iter().copied();
    let parameters = all().flat_map(|it| parameter_rows(&it.default_scenario().settings));
    let parameters = SharedRows::new(PARAMETER_COLUMNS, parameters);
    let requests = SharedRows::new(["Request", "Meaning"], all().flat_map(request_rows));
    let (mut sections, mut rows) = (String::new(), Vec::new());
    for (path, protocol, entry) in catalog_files() {
        let ManualEntry { title, description, source } =
            entry.manual.unwrap_or_else(|| panic!("{}: [manual] is missing", path.display()));
        let rules = links_to_rules(&path);
        sections += &protocol_section(protocol, &title, &parameters, &requests);
        let anchor = title.to_lowercase().replace('\'', "").replace(' ', "-");
        let link = plain_link(protocol.info().name);
        let name_in_app = entry.title.as_ref().map_or(protocol.info().title.en, |it| &it.en.0);
        let name = format!("[{name_in_app}](parameters.md#{anchor})");
        rows.push([name, code(&link), description, source, rules + &link_to_proof(&path)]);
    }
    sections += &format!("\n## Shared parameters\n{}", parameters.table());
    sections += &format!("\n## Shared requests\n{}", requests.table());
    assert_current("parameters.md", "protocols", &sections);
    let overview = table(["Protocol", "Link", "Description", "Paper", "Source code"], rows);
    assert_current("protocols.md", "overview", &overview);
    assert_current("protocols.md", "lessons", &lesson_table(Language::English));
    assert_current("zh-Hans/protocols.md", "lessons", &lesson_table(Language::Chinese));
}

// One test for both parts of the page: two would race when they rewrite it.
#[test]
fn overlay_tables_are_current() {
    let Err(ActionError::UnknownVerb(_, known)) = OverlayAction::parse("") else {
        panic!("an empty verb is unknown")
    };
    assert_describes_all(OVERLAY_VERBS, &known);
    let rows = OVERLAY_VERBS.iter().map(|(syntax, example, effect)| {
        let act = OverlayAction::parse(example).expect("the example is valid");
        let supports = |kind: &open::OverlayKind| OverlayLink::plain(*kind).allows(&act).is_ok();
        let supporting = open::OverlayKind::ALL.into_iter().filter(supports);
        let names: Vec<&str> = supporting.map(|kind| kind.info().title.en).collect();
        let is_universal = names.len() == open::OverlayKind::ALL.len();
        let overlays = if is_universal { "all".to_owned() } else { names.join(", ") };
        [code(syntax), (*effect).to_owned(), code(example), overlays]
    });
    let text = table(["Syntax", "Effect", "Example", "Overlays"], rows);
    assert_current("overlays.md", "verbs", &text);

    let rows = |kind| parameter_rows(&OverlayLink::plain(kind).settings);
    let shared =
        SharedRows::new(PARAMETER_COLUMNS, open::OverlayKind::ALL.into_iter().flat_map(rows));
    let sections = open::OverlayKind::ALL.map(|kind| {
        let bugs = bug_table(&OverlayLink::plain(kind).settings, |_, _| &[]);
        let tables = shared.table_for(rows(kind)) + &bugs;
        let info = kind.info();
        format!("\n### {}\n\n`#v1/{}`. {}\n{tables}", info.title.en, kind.name(), info.paper)
    });
    let text = format!("{}\n### Shared parameters\n{}", sections.concat(), shared.table());
    assert_current("overlays.md", "parameters", &text);
}
