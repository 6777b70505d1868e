//! Tests the values in the diagram of a program: its bands, colours, arrows and marks.

use super::whole_diagram::{count, draw, load, word_faults};
use crate::protocols::calls::{RACES, counterexample};
use bivalent::draw::{ArrowEnd, DiagramPicture, Point, Primitive, ShapeRole};
use bivalent::protocols::python::compile_errors;
use bivalent::session::{gallery, open};
use bivalent::wire::link::fragment::pack;
use bivalent::wire::{BandToken, EventView, RunView, TokenChange, TokenForm, ValueBands};
use bivalent::words::Language::{Chinese, English};

/// A program, and a run in which it fails.
#[derive(Clone, Copy)]
struct Race {
    source: &'static str,
    run: &'static str,
}

const CACHE: Race = Race {
    source: include_str!("programs/cache.py"),
    run: "do=next.0-1;next.1-1;next.0-2;next.3-1;next.2-2;next.3-2;next.2-1;next.0-3&at=8",
};
const RETRY: Race = Race { source: include_str!("programs/retry.py"), run: "do=2:drop.1-1&at=4" };
const LEASE: Race = Race {
    source: include_str!("programs/lease.py"),
    run: "do=next.1-1;next.0-1;pause.1;fire.0-1;fire.2-1;next.2-1;next.0-2;next.2-2;next.2-3;\
        resume.1;next.1-2;next.1-3&at=12",
};
const CART: Race = Race {
    source: include_str!("programs/cart.py"),
    run: "do=split.0;ask.0.remove;3:ask.1.add;6:join;ask.1.sync&at=8",
};
const KAFKA: Race = Race {
    source: include_str!("programs/kafka.py"),
    run: "do=5:crash.2;next.1-3;recover.2;crash.1&at=11",
};
const OUTBOX: Race = Race {
    source: include_str!("programs/outbox.py"),
    run: "do=next.0-1;fire.1-1;next.1-1;next.1-2;next.0-2;crash.1;next.1-3;recover.1&at=8",
};

fn link(source: &str, run: &str) -> String {
    format!("#v1/own?code={}&{run}", pack(source))
}

impl Race {
    fn load(self) -> (RunView, Vec<EventView>) {
        load(&link(self.source, self.run), English)
    }

    fn bands(self) -> ValueBands {
        bands(self.source, self.run)
    }

    fn without_band(self) -> ValueBands {
        let lines: Vec<&str> = self.source.lines().filter(|it| !it.starts_with("band:")).collect();
        bands(&lines.join("\n"), self.run)
    }
}

fn bands(source: &str, run: &str) -> ValueBands {
    load(&link(source, run), English).0.value_bands.expect("a program has bands")
}

/// Writes cells in brackets, with `+` before what is new and `-` before what is removed.
fn text(tokens: &[BandToken]) -> String {
    let word = |token: &BandToken| {
        let change = match token.change {
            Some(TokenChange::Added) => "+",
            Some(TokenChange::Removed) => "-",
            None => "",
        };
        match token.form {
            TokenForm::Cell => format!("{change}[{}]", token.text),
            TokenForm::Crown => format!("{change}crown"),
            _ => format!("{change}{}", token.text),
        }
    };
    tokens.iter().map(word).collect::<Vec<_>>().join(" ")
}

fn band(bands: &ValueBands, process: u32) -> Vec<String> {
    bands.segments.iter().filter(|it| it.process == process).map(|it| text(&it.tokens)).collect()
}

fn arrows(bands: &ValueBands) -> Vec<String> {
    bands.messages.iter().map(|it| text(&it.tokens)).collect()
}

fn outlined(bands: &ValueBands) -> Vec<String> {
    bands.segments.iter().filter(|it| it.is_outlined).map(|it| text(&it.tokens)).collect()
}

/// Returns the corners of the lines in a role, along time and across the lines.
fn corners(picture: &DiagramPicture, role: ShapeRole) -> Vec<Point> {
    let lines = picture.shapes.iter().filter(|shape| shape.role == role);
    let ends = lines.flat_map(|shape| match shape.form {
        Primitive::Line(from, to) => vec![from, to],
        _ => Vec::new(),
    });
    ends.map(|at| at.turned(picture.time)).collect()
}

#[test]
fn a_band_shows_the_declared_variables_where_they_are_used() {
    let bands = CACHE.bands();
    assert_eq!(band(&bands, 2), ["price 10", "price +20"]);
    assert_eq!(band(&bands, 1), ["price +10"]);
    assert_eq!([0, 3].map(|process| band(&bands, process).len()), [0, 0]);
    assert_eq!(outlined(&bands), ["price +20", "price +10"]);
}

#[test]
fn without_a_declaration_a_band_shows_the_property_or_else_a_lease() {
    let bands = LEASE.without_band();
    assert_eq!(band(&bands, 3), ["writes +[2]", "writes [2] +[1]"]);
    assert_eq!(band(&bands, 0), ["holder +Ann", "", "holder +Bo"]);
    assert_eq!(band(&bands, 1), ["paused", ""]);
}

#[test]
fn a_process_without_a_band_shows_the_variables_that_it_tests() {
    let source = "processes: assume = 2\nLIMIT = 1\nkeys = ['old']\ncount = 0\n\
        def on_start():\n    if me == 0:\n        send(1, 'check', 'new')\n\
        def is_known(key):\n    return key in keys[:LIMIT]\n\
        def on_check(sender, key):\n    count += 1\n    is_valid = is_known(key)\n    assert is_valid\n\
        def on_learn(sender, key):\n    keys.append(key)\n";
    let bands = bands(source, "n=2&at=1");
    assert_eq!((band(&bands, 0).len(), band(&bands, 1)), (0, vec!["keys [old]".to_owned()]));
}

#[test]
fn a_long_row_shows_the_fields_that_change() {
    let last_band = |rows: &str, change: &str| {
        let source = format!(
            "@dataclass\nclass Seat:\n    place: str\n    price: int\n    state: str\n\
             rows = {rows}\nband: show = rows\n\
             def on_start():\n    send(me, 'buy')\ndef on_buy(sender):\n    {change}\n"
        );
        band(&bands(&source, "n=1&at=1"), 0).pop().expect("a band")
    };
    let dict = "{'number': 1, 'state': 'free'}";
    for (rows, change, expected) in [
        (&*format!("[{dict}]"), "rows[0]['state'] = 'sold'", "+[state: sold, number: 1]"),
        (
            &format!("{{'a': {dict}}}"),
            "rows['a']['state'] = 'sold'",
            "+[a: state: sold, number: 1]",
        ),
        ("[Seat('by the window', 50, 'free')]", "rows[0].state = 'sold'", "+[state: sold, …]"),
        ("[('by the window', 'free')]", "rows[0] = (rows[0][0], 'sold')", "+[(…, sold)]"),
        ("dict.fromkeys('abcde', 1)", "rows['a'] = 2", "[2 more] [d: 1] [e: 1] +[a: 2]"),
    ] {
        assert_eq!(last_band(rows, change), format!("rows {expected}"));
    }
}

#[test]
fn a_band_must_list_variables() {
    let errors = compile_errors("log = []\nband: show = len(log)\n", English);
    assert!(errors[0].text.contains("`band` lists variables"), "{errors:?}");
}

#[test]
fn a_removed_cell_stays_for_one_segment() {
    assert_eq!(band(&CART.bands(), 0), ["cart [milk]", "cart -[milk]", "cart +[eggs] +[milk]"]);
}

#[test]
fn long_values_are_shortened() {
    let source = "log = [1, 2, 3, 4, 5]\nseen = {'a': True, 'b': False}\nowner = None\n\
        note = 'a text that is far too long'\nis_done = False\nband: show = log, seen, owner, note, is_done\n\
        def on_start():\n    log.append((6, 7))\n    seen['c'] = True\n    note += '!'\n    is_done = True\n";
    assert_eq!(
        band(&bands(source, "n=2&at=0"), 0),
        ["log [3 more] [4] [5] [(6, 7)] seen [a] [c] a text that is f… is done"]
    );
}

#[test]
fn only_disk_variables_outlast_a_crash() {
    let bands = OUTBOX.bands();
    let down = bands.segments.iter().find(|it| it.status.is_down()).expect("a crash");
    assert_eq!(text(&down.tokens), "orders [1] [2]");
    assert!(bands.timers.iter().any(|it| it.is_cancelled && it.name == "relay 2"));
    let volatile = self::bands(&OUTBOX.source.replace("orders: disk", "orders"), OUTBOX.run);
    assert_eq!(band(&volatile, 1)[..3], ["orders +[1]", "orders [1] +[2]", ""]);
}

#[test]
fn a_timer_is_drawn_with_its_name_when_it_changes_a_variable_without_a_band() {
    let source = "log = [1]\nis_stale = False\nband: show = log\n\
        def on_start():\n    if me == 0:\n        set_timer('sweep', 100)\n\
        def on_sweep():\n    is_stale = now() > 150\n    set_timer('sweep', 100)\n";
    let run = load(&link(source, "n=2&at=4"), English);

    let timers = &run.0.value_bands.as_ref().expect("a program has bands").timers;
    let changes: Vec<bool> = timers.iter().take(4).map(|it| it.changes_variable).collect();
    assert_eq!(changes, [false, true, false, false]);
    assert_eq!(count(&draw(&run, 700.0), "sweep"), 1);
}

#[test]
fn an_arrow_carries_the_argument_that_the_property_follows() {
    let labels = arrows(&CACHE.bands());
    for label in ["get", "miss 1", "update 20", "row 10", "set 10"] {
        assert!(labels.iter().any(|it| it == label), "{label}: {labels:?}");
    }
    let labels = arrows(&KAFKA.bands());
    assert!(labels.iter().any(|it| it == "records m1 mark 1"), "{labels:?}");
}

#[test]
fn a_value_has_one_colour_on_bands_and_arrows() {
    let bands = CACHE.bands();
    let colours = |value: &str| {
        let segments = bands.segments.iter().map(|it| &it.tokens);
        let tokens = segments.chain(bands.messages.iter().map(|it| &it.tokens)).flatten();
        let mut all: Vec<_> = tokens.filter(|it| it.text == value).map(|it| it.colour).collect();
        all.dedup();
        all
    };
    assert_eq!([colours("10"), colours("20")], [[Some(1)], [Some(0)]]);
    let tints: Vec<_> = bands.segments.iter().map(|it| it.colour).collect();
    assert_eq!(tints, [Some(1), Some(0), Some(1)]);
}

#[test]
fn an_equal_value_of_another_family_has_no_colour() {
    let bands = LEASE.bands();
    let tokens = || bands.segments.iter().flat_map(|it| &it.tokens);
    // Ann is process 1, and her token is 1.
    assert!(tokens().filter(|it| it.text == "1").all(|it| it.colour == Some(1)));
    assert_eq!(tokens().find(|it| it.text == "Ann").map(|it| it.colour), Some(None));
}

#[test]
fn a_fix_shows_its_variables_and_no_failure() {
    let run = load(&link(CACHE.source, &format!("leases=on&{}", CACHE.run)), English);
    let picture = draw(&run, 700.0);
    assert_eq!(count(&picture, "ignored: old lease"), 1);
    assert!(count(&picture, "lease") > 2 && corners(&picture, ShapeRole::Outline).is_empty());
}

#[test]
fn a_run_that_ends_without_its_goal_has_a_dashed_outline() {
    assert_eq!(outlined(&OUTBOX.bands()), ["published +[1]", "orders [1] [2]"]);
    for width in [360.0, 700.0] {
        let picture = draw(&OUTBOX.load(), width);
        assert!(!corners(&picture, ShapeRole::DashedOutline).is_empty());
        assert_eq!(count(&picture, "nothing more happens"), 1);
    }
    let unfinished = bands(OUTBOX.source, "at=1");
    assert_eq!(unfinished.failure, None, "the order may still be published");
    let never_set = bands(OUTBOX.source, "do=next.0-1;crash.1;next.1-1;next.0-2;recover.1&at=5");
    assert_eq!(band(&never_set, 2), ["published empty"]);
}

#[test]
fn messages_end_at_the_wall_of_a_partition() {
    for width in [360.0, 700.0] {
        let picture = draw(&CART.load(), width);
        let wall = corners(&picture, ShapeRole::Partition);
        let (first, last) = (wall[0], wall[wall.len() - 1]);
        let crosses = corners(&picture, ShapeRole::Loss);
        assert_eq!(crosses.len(), 8, "two crosses of two lines");
        assert!(
            crosses
                .iter()
                .all(|at| (first.x..last.x).contains(&at.x) && (at.y - first.y).abs() < 6.0)
        );
        assert_eq!(count(&picture, "merge"), 1, "only the message that arrives is labelled");
    }
}

#[test]
fn no_value_is_dropped_cut_or_covered() {
    let mut faults = Vec::new();
    for (nth, race) in [CACHE, RETRY, LEASE, CART, KAFKA, OUTBOX].into_iter().enumerate() {
        for language in [English, Chinese] {
            let run = load(&link(race.source, race.run), language);
            for width in [360.0, 520.0, 700.0] {
                faults
                    .extend(word_faults(&draw(&run, width), &format!("race {nth}, width {width}")));
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
#[ignore = "more"]
fn a_short_run_labels_every_arrow_and_dashes_its_replies() {
    for name in RACES {
        let run = load(&counterexample(name, "", English).link, English);
        let picture = draw(&run, 700.0);
        assert_eq!(word_faults(&picture, name), [""; 0]);
        let mut replies = picture.plan.arrows.iter().filter(|it| it.is_reply);
        let has_reply = replies.any(|it| !matches!(it.end, ArrowEnd::InTransit(_)));
        let is_dashed =
            |role| matches!(role, ShapeRole::DashedArrow | ShapeRole::DashedValueArrow(_));
        assert_eq!(picture.shapes.iter().any(|it| is_dashed(it.role)), has_reply, "{name}");
    }
}

#[test]
fn a_reply_shows_its_value_after_the_variable_that_receives_it() {
    let run = load(&counterexample("cache", "", English).link, English);
    let labels = arrows(&run.0.value_bands.expect("a program has bands"));
    assert!(["value 10", "done"].iter().all(|it| labels.contains(&it.to_string())), "{labels:?}");
}

#[test]
fn a_key_does_not_hide_its_value() {
    let source = "def on_start():\n    send(0, 'set', 'price', 10)\n\
                  def on_set(sender, key, amount):\n    pass\n";
    assert_eq!(arrows(&bands(source, "n=1&at=1")), ["set price 10"]);
}

#[test]
fn texts_are_shortened_before_time_runs_down() {
    let run = KAFKA.load();
    let [narrow, usual, wide] = [360.0, 900.0, 1400.0].map(|width| draw(&run, width));
    assert_eq!([&narrow, &usual, &wide].map(|it| it.time.is_down()), [true, false, false]);
    assert!(count(&usual, "records") < count(&wide, "records"));
    assert_eq!(count(&narrow, "records"), count(&wide, "records"));
}

#[test]
fn changes_of_bands_keep_the_order_of_the_run() {
    for race in [CACHE, LEASE, KAFKA] {
        let picture = draw(&race.load(), 700.0);
        let changes = race.bands().segments.into_iter().map(|it| it.step);
        let mut steps: Vec<u32> = changes.collect();
        steps.dedup();
        let positions: Vec<f64> = steps.iter().map(|step| picture.plan.position(*step)).collect();
        assert!(positions.is_sorted_by(|a, b| a < b), "{positions:?}");
    }
}

#[test]
fn bands_do_not_depend_on_the_way_to_a_step() {
    let mut run = open(&link(LEASE.source, &LEASE.run.replace("at=12", "at=0"))).expect("a link");
    for step in (1..=12).chain([3]) {
        run.seek(step);
        assert_eq!(run.view(English).step, step);
    }
    assert_eq!(run.view(English).value_bands, Some(LEASE.bands()));
}

#[test]
fn a_long_run_is_drawn_without_bands() {
    let source = "ticks = 0\nband: show = ticks\ndef on_start():\n    set_timer('tick', 10)\n\
        def on_tick():\n    ticks += 1\n    set_timer('tick', 10)\n";
    let has_bands =
        |at: u32| load(&link(source, &format!("n=2&at={at}")), English).0.value_bands.is_some();
    assert_eq!([400, 401].map(has_bands), [true, false]);
}

#[test]
fn the_network_leaves_out_the_variables_of_other_processes() {
    let (view, _) = KAFKA.load();
    let has_list =
        |process: usize| view.processes[process].glance.iter().any(|it| it.name == "acknowledged");
    assert_eq!([0, 1, 2, 3].map(has_list), [true, false, false, false]);
}

#[test]
fn a_built_in_protocol_marks_its_violation() {
    let protocols = gallery(English).protocols.into_iter().filter(|it| it.name == "mutex");
    let scenario =
        protocols.flat_map(|it| it.scenarios).find(|it| it.link.contains("name=overtaking"));
    let scenario = scenario.expect("a scenario");
    let picture = draw(&load(&format!("{}&at={}", scenario.link, scenario.until), English), 700.0);
    let outlines = picture.shapes.iter().filter(|shape| shape.role == ShapeRole::Witness);
    assert_eq!(outlines.count(), 2, "both critical sections");
    assert!(!corners(&picture, ShapeRole::BadgeCross).is_empty());
}

#[test]
fn operation_that_begins_after_a_response_is_drawn_after_it() {
    let source = "stored = 0\n\ndef on_write(value):\n    stored = value\n    respond()\n\n\
        def on_read():\n    respond(stored)\n";
    let run = load(&link(source, "schedule=async&do=ask.1.write.2;ask.0.read&at=2"), English);

    for width in [700.0, 360.0] {
        let nodes = draw(&run, width).plan.nodes;
        let [write, read] = [1, 2].map(|step| nodes.iter().find(|it| it.step == step).unwrap());
        assert!(write.position + write.half.width < read.position - read.half.width, "{width}");
    }
}
