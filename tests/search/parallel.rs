//! Tests that the result of `bivalent explore` does not depend on the number of threads and
//! processes, and how a search ends early. All processes run on the loopback interface.
#![cfg(feature = "cli")]

use crate::courses::content::catalog_files;
use crate::search::proofs::UNREACHED_ASSERTION;
use bivalent::explore::{FaultCounts, ModelChecker, SearchStatus};
use bivalent::run::Protocol;
use bivalent::session::open;
use serde_json::Value;
use std::io::Write;
use std::process::{Child, Command, Stdio};

/// A program in which each process waits for a message from every other.
const PROGRAM: &str = "\
heard = 0

def on_start():
    send(others, \"hello\")

def on_hello(sender):
    heard += 1

def never_too_many(processes):
    return any(p.heard >= n for p in processes)
";

const ASSUMPTIONS: &str = "links: assume = \"reliable\"\ncrashes: assume = 1, \"stop\"\n";

/// A property of [`PROGRAM`] that a crash violates.
const LIVENESS: &str = "
def eventually_all_heard(processes):
    return all(p.heard == n - 1 for p in processes if not p.crashed)
";

/// A search that is too large to end within a test.
const ENDLESS: &str = "paxos?n=5&proposers=5 --reduce none";

/// Starts `bivalent explore` at step 0 of a search, with `more` options. A search is the link after
/// `#v1/`, followed by options.
fn start(search: &str, more: &[&str]) -> Child {
    let mut words = search.split(' ');
    let link = format!("#v1/{}&at=0", words.next().expect("there is a link"));
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    command.args(["explore", &link, "--json"]).args(words).args(more);
    // Any bound selects the exhaustive search.
    if !search.contains("--duplicates") {
        command.args(["--duplicates", "0"]);
    }
    command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the command starts")
}

/// Waits for a search. Returns its exit code and its result, without the traffic.
fn finish(search: Child) -> (Option<i32>, Value) {
    let output = search.wait_with_output().expect("it ends");
    let mut result: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
    match result.as_object_mut() {
        Some(result) => _ = result.remove("exchanged_bytes"),
        None => result = String::from_utf8_lossy(&output.stderr).lines().last().into(),
    }
    (output.status.code(), result)
}

/// Returns the result of a search, after asserting that it is the same with one thread, two
/// threads and two processes.
fn common_result(search: &str) -> (Option<i32>, Value) {
    let [one, two] = ["1", "2"].map(|workers| start(search, &["--workers", workers])).map(finish);
    assert_eq!(two, one, "{search} on two threads");
    #[cfg(feature = "cluster")]
    {
        let hosts = cluster::Hosts::new(2);
        for result in [0, 1].map(|process| hosts.start(process, search)).map(finish) {
            assert_eq!(result, one, "{search} in two processes");
        }
    }
    one
}

#[test]
#[ignore = "slow"]
fn every_protocol_has_one_result_for_any_number_of_workers() {
    for (path, protocol, entry) in catalog_files() {
        let (path, name) = (path.display(), protocol.info().name);
        for search in &entry.searches {
            // The limit keeps the liveness check short.
            let (code, result) = common_result(&format!("{name}?{search} --memory 64M"));
            assert_eq!(code, Some(search.contains("bug=").into()), "{path}: {search}: {result}");
            assert_eq!(result["stopped"], Value::Null, "{path}: {search}: {result}");
        }
        if entry.searches.is_empty() {
            let (code, error) = common_result(&format!("{name}?n=2 --memory 64M"));
            let is_unsearchable = code == Some(2) && error.to_string().contains("no property");
            assert!(is_unsearchable, "{path}: add a small search to `searches`: {error}");
        }
    }
}

/// Returns the link of a program after `#v1/`.
fn link_of(source: &str, processes: &str) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    command.args(["program", "-", "-n", processes, "--json"]).stdin(Stdio::piped());
    let mut child = command.stdout(Stdio::piped()).spawn().expect("the command starts");
    child.stdin.take().expect("it is piped").write_all(source.as_bytes()).expect("it reads");
    let (_, program) = finish(child);
    let link = program["link"].as_str().and_then(|link| link.strip_prefix("#v1/"));
    link.unwrap_or_else(|| panic!("{program}")).to_owned()
}

#[test]
fn program_has_one_result_for_any_number_of_workers() {
    let link = link_of(PROGRAM, "4");
    // Each of the 12 messages has arrived or not.
    let (code, result) = common_result(&format!("{link} --reduce none"));
    assert_eq!((code, &result["distinct_states"]), (Some(0), &4096.into()), "{result}");
    assert_eq!(common_result(&format!("{link} --duplicates 1")).0, Some(1));

    let link = link_of(&format!("{ASSUMPTIONS}{PROGRAM}{LIVENESS}"), "3");
    assert_eq!(common_result(&link).0, Some(0));
    assert_eq!(common_result(&format!("{link} --crashes 1")).0, Some(1));
}

#[test]
fn reductions_wait_until_a_run_has_reached_every_assertion() {
    let link = link_of(UNREACHED_ASSERTION, "2");
    for reduction in ["merging", "symmetry", "order"] {
        let (code, result) = common_result(&format!("{link} --reduce {reduction} --require-proof"));
        assert_eq!(code, Some(4), "{reduction}: {result}");
    }

    // With 16 messages, the search outlasts the first check of its progress.
    let larger = PROGRAM
        .replace("send(others, \"hello\")", "for p in range(n): send(p, \"hello\")")
        .replace("heard += 1", "heard += 1\n    assert heard <= n")
        .replace(">= n", "> n");
    let link = link_of(&larger, "4");
    let (code, result) = common_result(&format!("{link} --reduce merging --require-proof"));
    assert_eq!((code, &result["reductions"][0]), (Some(0), &"merging".into()), "{result}");
}

#[test]
fn workers_visit_the_states_of_the_sequential_search_of_a_declared_model() {
    let timed = PROGRAM.replace("    heard += 1", "    heard += 1\n    set_timer(\"forget\", 50)");
    let timed = format!(
        "timers: assume = \"on time\"\n{ASSUMPTIONS}{timed}\ndef on_forget():\n    heard = 0\n"
    );
    for link in [&link_of(&timed, "3"), "chord?n=3", "kademlia?n=2"] {
        let run = open(&format!("#v1/{link}&at=0")).expect("the link opens");
        let start = run.tree().current_run().state();
        let budget = FaultCounts { crashes: 1, ..FaultCounts::NONE };
        let mut alone = ModelChecker::new(start, budget, false).expect("it has a property");
        assert_eq!(alone.advance(usize::MAX), SearchStatus::Exhausted, "{link}");

        let (_, shared) = common_result(&format!("{link} --crashes 1"));
        assert_eq!(shared["configurations"], alone.visited_count(), "{link}");
    }
}

#[test]
fn search_that_reaches_its_memory_limit_names_the_completed_depth() {
    let output = start(ENDLESS, &["--memory", "40M"]).wait_with_output().expect("it ends");
    let result: Value = serde_json::from_slice(&output.stdout).expect("it prints JSON");
    assert_eq!(result["stopped"], "memory", "{result}");
    let depth = result["completed_depth"].as_u64().filter(|depth| *depth > 3).expect("a depth");
    let text = result["told"].as_str().unwrap_or_default();
    assert!(text.contains("not exhaustive"), "{text}");
    assert!(text.contains(&format!("Depth {depth} was completed")), "{text}");
    assert!(String::from_utf8_lossy(&output.stderr).contains("memory limit of 40 MiB"));
}

#[test]
#[cfg(target_os = "linux")]
fn search_of_large_states_keeps_to_its_memory_limit() {
    // The data limit also counts stacks and memory that is reserved but never used.
    let script = "ulimit -d 150000; exec \"$0\" explore '#v1/paxos?n=100&at=0' --timeouts 1 --memory 50M --workers 2";
    let output = Command::new("sh").args(["-c", script, env!("CARGO_BIN_EXE_bivalent")]).output();
    assert_eq!(output.expect("it runs").status.code(), Some(4));
}

#[cfg(feature = "cluster")]
mod cluster {
    use super::*;
    use std::io::{BufRead, BufReader};
    use std::net::{TcpListener, TcpStream};
    use std::path::PathBuf;

    /// A hosts file with free ports of the loopback interface.
    pub struct Hosts {
        file: PathBuf,
    }

    fn listen() -> TcpListener {
        TcpListener::bind("127.0.0.1:0").expect("a port is free")
    }

    impl Hosts {
        pub fn new(count: usize) -> Self {
            let listeners: Vec<_> = (0..count).map(|_| listen()).collect();
            Self::of(&listeners.iter().collect::<Vec<_>>())
        }

        fn of(listeners: &[&TcpListener]) -> Self {
            let all = listeners.iter().map(|it| it.local_addr().expect("it is bound"));
            let addresses: Vec<String> = all.map(|address| address.to_string()).collect();
            let name = format!("hosts-{}-{}", std::process::id(), addresses[0].replace(':', "-"));
            let file = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
            std::fs::write(&file, addresses.join("\n")).expect("the file is written");
            Self { file }
        }

        pub fn start(&self, process: usize, search: &str) -> Child {
            let file = self.file.to_string_lossy();
            start(search, &["--workers", "1", "--hosts", &file, "--process", &process.to_string()])
        }
    }

    impl Drop for Hosts {
        fn drop(&mut self) {
            let _ = std::fs::remove_file(&self.file);
        }
    }

    /// Reads a process's standard error up to a line that contains `text`.
    fn wait_for(process: &mut Child, text: &str) {
        // One byte at a time, so that the later lines stay in the pipe.
        let errors = BufReader::with_capacity(1, process.stderr.as_mut().expect("it is piped"));
        assert!(errors.lines().any(|line| line.is_ok_and(|line| line.contains(text))), "{text}");
    }

    fn assert_fails(process: Child, reason: &str) {
        let output = process.wait_with_output().expect("it ends");
        let error = String::from_utf8_lossy(&output.stderr);
        assert_eq!((output.status.code(), &output.stdout[..]), (Some(5), &[][..]), "{error}");
        assert!(error.contains(reason) && error.contains("no result"), "{error}");
    }

    /// Workers that meet states in different orders number the monitor states differently, and
    /// Raft has too many of those to number them beforehand.
    #[test]
    fn workers_agree_on_the_monitor_states_of_raft() {
        let hosts = Hosts::new(2);
        let search = "raft?n=3 --timeouts 2 --reduce merging --memory 200M";
        let [(code, result), other] = [0, 1].map(|it| hosts.start(it, search)).map(finish);
        assert_eq!((code, other.0), (Some(0), Some(0)), "{result}");

        let (_, alone) = finish(start(search, &[]));
        assert_eq!(result["distinct_states"], alone["distinct_states"]);
    }

    #[test]
    fn dying_process_ends_all_others() {
        let hosts = Hosts::new(3);
        let mut processes = [0, 1, 2].map(|process| hosts.start(process, ENDLESS));
        processes.iter_mut().for_each(|it| wait_for(it, "All processes are connected"));
        let [first, mut second, third] = processes;
        second.kill().and_then(|()| second.wait()).expect("it is running");
        assert_fails(first, "lost the connection to process");
        assert_fails(third, "lost the connection to process");
    }

    #[test]
    fn missing_or_silent_process_ends_the_search() {
        let search = &format!("{ENDLESS} --peer-timeout 1");
        let missing = Hosts::new(2);
        let alone = missing.start(0, search);
        let listener = listen();
        let unanswered = Hosts::of(&[&listener, &listen()]);
        let caller = unanswered.start(1, search);
        let (greeted, _connection) = start_with_mock_peer(search, env!("CARGO_PKG_VERSION"));
        assert_fails(alone, "did not connect within 1 s");
        assert_fails(caller, "cannot reach process 0");
        assert_fails(greeted, "has not responded for 1 s");
    }

    /// Starts process 1 of two, and plays a process 0 of the given version that only greets it.
    fn start_with_mock_peer(search: &str, version: &str) -> (Child, TcpStream) {
        let listener = listen();
        let hosts = Hosts::of(&[&listener, &listen()]);
        let process = hosts.start(1, search);
        let (mut connection, _) = listener.accept().expect("it connects");
        let mut line = String::new();
        BufReader::new(&connection).read_line(&mut line).expect("it greets");
        let mut greeting: Value = serde_json::from_str(&line).expect("the greeting is JSON");
        (greeting["process"], greeting["bivalent"]) = (0.into(), version.into());
        writeln!(connection, "{greeting}").expect("it reads");
        (process, connection)
    }

    #[test]
    fn processes_that_differ_all_fail() {
        for (other, reason) in [
            ("ring?n=3 --crashes 1", "--crashes 1"),
            ("ring?n=3 --memory 1G", "--memory 1024M"),
            ("ring?n=4", "has a different link"),
        ] {
            let hosts = Hosts::new(2);
            let processes = [hosts.start(0, "ring?n=3"), hosts.start(1, other)];
            processes.into_iter().for_each(|process| assert_fails(process, reason));
        }
        let (process, _connection) = start_with_mock_peer("ring?n=3", "0.0.1");
        assert_fails(process, "process 0 has version 0.0.1");
    }
}
