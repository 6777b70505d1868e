//! Tests that the picture of a history shows the reason for its verdict.

use super::history_arrows::random_link;
use crate::figures::editor::check;
use bivalent::draw::{
    DiagramPicture, PictureOptions, Point, Primitive, Rect, ShapeRole, draw_history,
    draw_history_board,
};
use bivalent::session::Document;
use bivalent::wire::link::figure::Figure;
use bivalent::wire::{Answer, HistoryView, VerdictStatus};
use bivalent::words::Language::{self, Chinese, English};
use bivalent_testing::sample_size;
use std::path::Path;

const STALE_READ: &str = "#v1/history?name=stale-read";

fn view(mut document: Document, language: Language) -> HistoryView {
    let Answer::History(view) = document.view(language) else { panic!("not a history") };
    *view
}

fn open(link: &str, language: Language) -> HistoryView {
    view(Document::open(link).expect(link), language)
}

fn draw(link: &str, width: f64, language: Language) -> DiagramPicture {
    let figure = Figure::of_link(link);
    draw_history(&open(link, language), &PictureOptions::new(&figure, width, language))
}

fn words(picture: &DiagramPicture) -> String {
    let texts = picture.at_step(u32::MAX).into_iter().filter_map(|shape| match shape.form {
        Primitive::Text { text, .. } => Some(text),
        _ => None,
    });
    texts.collect::<Vec<_>>().join(" ")
}

/// Returns the poster of the figure that the editor makes of a file, and the figure's link.
fn poster(file: &str) -> (String, String) {
    let checked = check(file);
    let figure = checked.figure.unwrap_or_else(|| panic!("{:?}", checked.errors));
    (String::from_utf8_lossy(figure.files.poster.content.bytes()).into_owned(), figure.link)
}

/// Writes a file in which client 0 calls `update` with 1 to `count`, and then client 1 reads.
fn updates_then_read(update: &str, count: u32, result: &str) -> String {
    let pair = |n| format!("0 :invoke :{update} {n}\n0 :ok :{update} {n}\n");
    let updates: String = (1..=count).map(pair).collect();
    format!("{updates}1 :invoke :read nil\n1 :ok :read {result}\n")
}

#[test]
fn stale_read_names_its_gap_its_initial_value_and_the_order_that_works() {
    let picture = draw(STALE_READ, 700.0, English);
    for text in ["Not linearizable", "ended before", "real-time gap", "saw the initial 0"] {
        assert!(words(&picture).contains(text), "{text}");
    }
    assert_eq!(
        picture.messages,
        [
            "Not linearizable.",
            "Client 0's “write 1” must come before Client 1's “read → 0”, because it ended before the other began.",
            "Client 1's “read → 0” must come before Client 0's “write 1”, because it saw the initial 0.",
            "The history is sequentially consistent in this order: Client 1's “read → 0” and Client 0's “write 1”.",
        ]
    );

    // The ghost stands below its operation.
    let reads = picture.at_step(u32::MAX).into_iter().filter_map(|shape| match shape.form {
        Primitive::Text { at, text, .. } if text == "read → 0" => Some((shape.role, at.x)),
        _ => None,
    });
    let [(_, original), _, (ShapeRole::AxisLabel, ghost)] = reads.collect::<Vec<_>>()[..] else {
        panic!("{}", words(&picture))
    };
    assert!((original - ghost).abs() < 0.5);
}

#[test]
fn figure_draws_the_sequential_cycle_unless_it_shows_only_linearizability() {
    let both = "#v1/history?ops=0.w1.0-4;1.w1_b.1-5;0.r0_b.6-9;1.r0.7-10";
    let ring = words(&draw(both, 700.0, English));
    assert!(ring.contains("Each must come before the next") && !ring.contains("ended before"));
    let only = words(&draw(&format!("{both}&fig-show=linearizable"), 700.0, English));
    assert!(only.contains("ended before") && !only.contains("sequentially"), "{only}");

    let hidden = draw(&format!("{STALE_READ}&fig-hide=p0"), 700.0, English);
    assert_eq!(hidden.messages, ["Not linearizable.", "Sequentially consistent."]);
}

#[test]
fn words_of_a_reason_stay_inside_the_picture_and_apart() {
    let seeds = sample_size(25, 400);
    let (mut pictures, mut crossed) = (0, std::collections::BTreeSet::new());
    for link in (0..8).flat_map(|model| (0..seeds).map(move |seed| random_link(model, seed))) {
        for (width, language) in
            [(340.0, English), (340.0, Chinese), (700.0, English), (700.0, Chinese)]
        {
            let picture = draw(&link, width, language);
            if picture.messages.len() < 2 {
                continue;
            }

            let areas = &picture.word_areas;
            for shape in &picture.shapes {
                let (ShapeRole::Outline | ShapeRole::HoldBar, Primitive::Line(from, to)) =
                    (shape.role, &shape.form)
                else {
                    continue;
                };
                if areas
                    .iter()
                    .any(|area| area.grown_by(-2.0).distance_to_segment(*from, *to) == 0.0)
                {
                    crossed.insert(format!("{link} at {width} in {language:?}"));
                }
            }
            pictures += 1;
            for (nth, area) in areas.iter().enumerate() {
                assert!(Rect::from_size(picture.size).contains(area), "{link} at {width}");
                let is_apart = |other: &Rect| !other.grown_by(-0.5).intersects(area);
                assert!(areas[..nth].iter().all(is_apart), "{link} at {width}");
            }
        }
    }

    // Where a bar lies between the two of a loop, an arrow cannot always avoid its words.
    println!("{crossed:#?} of {pictures}");
    assert!(20 * crossed.len() < pictures, "{crossed:#?} of {pictures}");
}

#[test]
fn numbered_order_is_legal_and_runs_along_the_axis() {
    let mut orders = 0;
    for link in (0..8).flat_map(|model| (0..60).map(move |seed| random_link(model, seed))) {
        let picture = draw(&link, 700.0, English);
        let badges = picture.shapes.iter().filter_map(|shape| match shape.form {
            Primitive::Circle(at, _) if shape.role == ShapeRole::HoldsFill => Some(at),
            _ => None,
        });
        let badges: Vec<Point> = badges.map(|at| at.turned(picture.time)).collect();
        if badges.is_empty() {
            continue;
        }
        orders += 1;
        assert!(badges.array_windows().all(|[a, b]| a.x + 20.0 < b.x), "{link}");

        // The operations, one after the other, are a linearizable history with the same program order.
        let history = open(&link, English);
        let order = &history.verdict("sequential").expect("a verdict").order;
        let drawn = Vec::from_iter(order.iter().map(|it| &history.operations[*it as usize]));
        assert_eq!(drawn.len(), badges.len(), "{link}");
        for (nth, later) in drawn.iter().enumerate().filter(|(_, it)| it.end.is_some()) {
            let is_in_turn =
                drawn[..nth].iter().all(|it| it.client != later.client || it.start < later.start);
            assert!(is_in_turn, "{link}");
        }
        let retimed = (0..).zip(&drawn).map(|(nth, it)| it.starting_at(40 * nth).text());
        let fields = link.split_once('&').map_or("", |(_, fields)| fields);
        let retimed = format!("#v1/history?ops={}&{fields}", retimed.collect::<Vec<_>>().join(";"));
        assert_eq!(open(&retimed, English).properties[0].status, VerdictStatus::Holds, "{link}");
    }
    assert!(orders > 10, "{orders}");
}

#[cfg(feature = "cli")]
#[test]
fn command_draws_a_file_with_its_verdict() {
    let file = std::env::temp_dir().join(format!("bivalent-history-{}.txt", std::process::id()));
    std::fs::write(&file, updates_then_read("write", 70, "70")).expect("the file can be written");
    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_bivalent"));
    let output = command.args(["draw", "--svg", "-"]).arg(&file).output().expect("it starts");
    std::fs::remove_file(file).expect("the file can be removed");
    assert!(
        String::from_utf8_lossy(&output.stdout).contains("Linearizable (8 of 71"),
        "{output:?}"
    );
}

#[test]
fn verdict_moves_no_operation_on_the_board() {
    let figure = Figure::default();
    for name in ["stale-read", "two-orders", "queue-overtaken", "either"] {
        let history = open(&format!("#v1/history?name={name}"), English);
        for width in [340.0, 700.0] {
            let options = PictureOptions::new(&figure, width, English);
            let bare = draw_history_board(&history, None, 45, &options);
            for verdict in &history.properties {
                let board = draw_history_board(&history, Some(verdict), 45, &options);
                assert_eq!((&board.bars, board.steady_height), (&bare.bars, bare.steady_height));
            }
        }
    }
}

#[test]
fn figure_of_a_file_has_the_verdict_of_the_file_and_its_link_claims_no_more_than_it_shows() {
    for (file, heading, reason, of_link) in [
        (
            updates_then_read("write", 70, "69"),
            "(3 of 71 operations)",
            "saw 69",
            VerdictStatus::Violated,
        ),
        (
            updates_then_read("write", 30, "29"),
            "(3 of 31 operations)",
            "saw 29",
            VerdictStatus::Violated,
        ),
        (
            updates_then_read("write", 70, "70"),
            "Linearizable (8 of 71",
            "write 1",
            VerdictStatus::Unknown,
        ),
        (
            updates_then_read("add", 3, "#{1 3}"),
            "Not linearizable (4 op",
            "added 2",
            VerdictStatus::Unknown,
        ),
        (
            updates_then_read("add", 70, "5"),
            "Not linearizable (1 of 71",
            "read 5",
            VerdictStatus::Unknown,
        ),
    ] {
        let (svg, link) = poster(&file);
        assert!(svg.contains(heading) && svg.contains(reason), "{heading}: {svg}");
        assert!(!svg.contains("unknown"), "{svg}");
        assert_eq!(open(&link, English).properties[0].status, of_link, "{link}");
    }

    let forged = open("#v1/history?excerpt=70.violated&ops=0.w1.0-4;1.r1.6-9", English);
    assert_eq!(forged.properties[0].status, VerdictStatus::Unknown);
    let unmarked = open("#v1/history?excerpt=70&ops=0.w1.0-4;1.r0.6-9", English);
    assert!(unmarked.properties.iter().all(|verdict| verdict.arrows.is_empty()));
}

#[test]
#[ignore = "needs the external data set in ../shared/data/histories"]
fn external_violations_of_etcd_get_a_figure_and_most_their_reason() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../shared/data/histories");
    let expected = std::fs::read_to_string(folder.join("expected.tsv")).expect("the verdicts");
    let violating = expected.lines().filter(|it| it.starts_with("etcd/") && it.contains("\tno\t"));
    let (mut files, mut reasons, mut links) = (0, 0, 0);
    for name in violating.filter_map(|line| line.split('\t').next()) {
        let (svg, link) = poster(&std::fs::read_to_string(folder.join(name)).expect(name));
        assert!(svg.to_lowercase().contains("not linearizable"), "{name}");
        assert!(!svg.contains(": unknown"), "{name}");
        files += 1;
        reasons += u32::from(svg.contains("must come before"));
        links += u32::from(open(&link, English).properties[0].status == VerdictStatus::Violated);
    }
    println!("{files} files, {reasons} with arrows, {links} whose link keeps the violation");
    assert!(files == 55 && reasons >= 40, "{reasons} of {files}");
}
