//! Tests the results of programs that crash inside a step.

use super::program_start::{explore, link};
use bivalent::session::open;
use bivalent::wire::VerdictStatus;
use bivalent::words::Language::English;

const TICKET: &str = include_str!("../programs/checker/ticket.py");
const TICKET_STOP: &str = include_str!("../programs/checker/ticket-stop.py");

const SEND: &str = "    send(1, \"ticket\", issued + 1)\n";
const WRITE: &str = "    issued += 1\n";

fn is_violated(link: &str) -> bool {
    let mut run = open(link).expect("the link opens");
    run.seek(run.link().scenario.interventions.len() as u32);
    run.verdicts(English).iter().any(|(_, it)| it.status == VerdictStatus::Violated)
}

#[test]
fn process_stays_down_without_the_write_that_follows_its_message() {
    let undeclared = TICKET_STOP.replace("crashes: assume = 1\n", "");
    for link in [link(TICKET, ""), link(TICKET_STOP, ""), link(&undeclared, "&crashes=stop")] {
        for options in [&[][..], &["--crashes", "1"]] {
            let (code, result) = explore(&link, options);
            let found = result["link"].as_str().unwrap_or_default();
            assert!(code == 1 && found.contains("crashduring.0.1"), "{options:?}: {result}");
            assert!(is_violated(found), "{found}");
        }
    }
}

#[test]
fn search_without_crashes_claims_no_permanent_ones_inside_a_step() {
    let undeclared = TICKET_STOP.replace("crashes: assume = 1\n", "");
    let (_, result) = explore(&link(&undeclared, "&crashes=stop"), &["--crashes", "0"]);
    assert_eq!(result["table"]["budgets"][0]["crashes"], 0, "{result}");
}

#[test]
fn write_before_the_message_survives_a_crash_at_any_point() {
    for source in [TICKET, TICKET_STOP] {
        let repaired = format!("{WRITE}{}", SEND.replace(" + 1", ""));
        let source = source.replace(&format!("{SEND}{WRITE}"), &repaired);
        assert_eq!(explore(&link(&source, ""), &["--require-proof"]).0, 0, "{source}");

        for effects in 0..4 {
            let actions = format!("&do=crashduring.0.{effects};next.1-1;next.0-1");
            assert!(!is_violated(&link(&source, &actions)), "{actions}");
        }
    }
}

#[test]
fn permanent_crash_interrupts_the_first_start() {
    let source = TICKET_STOP
        .replace("if me == 1:\n        send(0, \"ask\")", "if me == 0:\n        on_ask(1)");
    let (code, result) = explore(&link(&source, ""), &[]);
    assert!(code == 1 && is_violated(result["link"].as_str().unwrap_or_default()), "{result}");
}

const TICKET_AT_RESTART: &str = include_str!("../programs/checker/ticket-restart.py");

#[test]
fn second_crash_interrupts_a_restart() {
    let lossy = TICKET_AT_RESTART.replace("links: assume = \"reliable\"\n", "");
    let undeclared = lossy.replace("crashes: assume = 2, \"recover\"\n", "");
    for source in [TICKET_AT_RESTART, &lossy, &undeclared] {
        let (code, result) = explore(&link(source, ""), &["--crashes", "2"]);
        let found = result["link"].as_str().unwrap_or_default();
        assert!(code == 1 && found.contains("crashduring.0.1.restart"), "{source}: {result}");
        assert!(is_violated(found), "{found}");

        assert_eq!(explore(&link(source, ""), &["--crashes", "1"]).0, 0, "{source}");
    }
}
