//! Tests that a reduction claims to reach only what runs reach.

use super::program_start::{explore, link};
use bivalent::export::{fix_verdicts, resolve_block};
use bivalent::wire::link::figure::Figure;
use bivalent::wire::link::what_if::{FixResult, WhatIf};
use bivalent::words::Language::English;
use serde_json::json;

/// p0 raises the alarm once it has seen both options of a choice that is made only once.
const DEAD_HANDLER: &str = include_str!("../programs/checker/dead-handler.py");

#[test]
fn every_search_names_exactly_the_handlers_that_never_run() {
    let reachable = DEAD_HANDLER.replace("count == 3", "count == 2");
    for (source, unreached) in [(DEAD_HANDLER, json!(["on_alarm"])), (&reachable, json!([]))] {
        for options in [
            &[][..],
            &["--timeouts", "0"],
            &["--reduce", "none"],
            &["--reduce", "merging"],
            &["--reduce", "merging,symmetry,order"],
        ] {
            let (_, result) = explore(&link(source, ""), options);
            assert_eq!(result["table"]["unreached"], unreached, "{options:?}: {result}");
        }
    }
}

#[test]
fn fix_is_idle_if_only_states_that_no_run_has_do_any_work() {
    let block = "what if: Wait for both options
  waits: on
program:
links: assume = 'reliable'
crashes: assume = 0
waits: setting = False
seen = 0
sold = 0
def on_start():
    if me == 1:
        send(0, 'option', choice([1, 2]))
def on_option(sender, option):
    seen |= option
    if seen == 3 or not waits:
        send(others, 'sell')
def on_sell(sender):
    sold = 1
def never_oversold(processes):
    return sum(p.sold for p in processes) > (2 if waits else 1)
";
    let link = resolve_block(block, English, &|_| Err(String::new())).expect(block).link;
    assert_eq!(fix_verdicts(&link, English).len(), 1);

    let what_ifs = Figure::of_link(&link).what_ifs.unwrap_or_default();
    let results: Vec<_> = what_ifs.iter().filter_map(WhatIf::check).map(|it| it.result).collect();
    assert_eq!(results, [FixResult::Idle]);
}
