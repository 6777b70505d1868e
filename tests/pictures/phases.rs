//! Tests that PBFT's chart is true at every step, legible at every width, and tells its stories.

use crate::simulator::actions::{button, opening, play};
use bivalent::draw::{
    PhaseOptions, PhasePicture, Point, Rect, Size, SvgElement, describe_replicas, draw_phases,
    text_width,
};
use bivalent::session::{Session, gallery, open};
use bivalent::wire::{ChartPhase, NewViewChoice, PhaseChart, RunView, VerdictStatus};
use bivalent::words::Language::{self, Chinese, English};
use bivalent_testing::{sample, sample_size};

const WIDTHS: [f64; 3] = [340.0, 600.0, 700.0];

const CRASH: &str = "jitter=0&do=2:drop.0-3;crash.0&at=77";
const ONE_LIAR: &str = "n=6&clients=2&do=turn.0.equivocate&at=51";

fn view(fields: &str) -> RunView {
    let mut session = open(&format!("#v1/pbft?{fields}")).expect(fields);
    let step = session.view(English).target;
    session.seek(step);
    session.view(English)
}

/// Returns the name, the link and the last step of each scenario.
fn scenarios() -> Vec<(String, String, u32)> {
    let gallery = gallery(English);
    gallery
        .scenarios("pbft")
        .iter()
        .map(|it| (it.name.clone(), it.link.clone(), it.until))
        .collect()
}

fn attribute<'a>(element: &'a SvgElement, name: &str) -> &'a str {
    element.attributes.iter().find(|(own, _)| *own == name).map_or("", |(_, value)| value)
}

fn find<'a>(element: &'a SvgElement, class: &str) -> Vec<&'a SvgElement> {
    let is_own = attribute(element, "class").split(' ').any(|own| own == class);
    let inner = element.children.iter().flat_map(|child| find(child, class));
    is_own.then_some(element).into_iter().chain(inner).collect()
}

fn draw(view: &RunView, width: f64, language: Language) -> PhasePicture {
    draw_phases(view, PhaseOptions::new(width, language))
}

/// Returns the labels of a chart as one text.
fn words(view: &RunView) -> String {
    let picture = draw(view, 700.0, English);
    let texts = find(&picture.element, "phases-text").into_iter().map(|it| it.text.as_str());
    texts.collect::<Vec<_>>().join(" ")
}

/// Returns the texts and the boxes of a drawing, each with a name.
fn areas(element: &SvgElement) -> Vec<(String, Rect)> {
    let number = |element, name| attribute(element, name).parse::<f64>().expect(name);
    let mut all = Vec::new();
    for text in find(element, "phases-text") {
        let (size, y) = (number(text, "font-size"), number(text, "y"));
        let width = text_width(&text.text, size);
        let left = match attribute(text, "text-anchor") {
            "end" => number(text, "x") - width,
            "middle" => number(text, "x") - width / 2.0,
            _ => number(text, "x"),
        };
        let (min, max) =
            (Point::new(left, y - size * 0.7), Point::new(left + width, y + size * 0.1));
        all.push((text.text.clone(), Rect { min, max }));
    }
    for class in ["phases-box", "phases-tile"] {
        for shape in find(element, class) {
            let size = Size::new(number(shape, "width"), number(shape, "height"));
            let corner = Point::new(number(shape, "x"), number(shape, "y"));
            all.push((
                class.to_owned(),
                Rect::from_size(size).translated_by(corner).grown_by(-0.2),
            ));
        }
    }
    all
}

/// Returns what overlaps in a drawing, leaves it, or is missing from it.
fn layout_problems(picture: &PhasePicture) -> Vec<String> {
    let mut problems: Vec<String> =
        picture.dropped.iter().map(|it| format!("drops {it}")).collect();
    let all = areas(&picture.element);
    for (index, (name, area)) in all.iter().enumerate() {
        if !Rect::from_size(picture.size).contains(area) {
            problems.push(format!("{name} leaves the picture"));
        }
        let covered = all[..index].iter().filter(|(_, other)| other.intersects(area));
        problems.extend(covered.map(|(other, _)| format!("{name} overlaps {other}")));
    }
    problems
}

/// Compares the tallies with the states of the replicas, from which the chart is not made.
fn tally_problems(view: &RunView, chart: &PhaseChart) -> Vec<String> {
    let mut problems = Vec::new();
    let log = view.log.as_ref().expect("PBFT has a log");
    let Some(row) = log.rows.iter().find(|row| row.index == chart.sequence) else {
        return problems;
    };

    let is_complete = chart.views.len() == chart.priority.len();
    for (replica, entry) in log.holders.iter().zip(&row.cells).filter(|(it, _)| !it.byzantine) {
        let p = replica.process;
        let is_full = |phase| {
            let mut tallies = chart.views.iter().filter_map(|part| part.mark(phase, p));
            tallies.any(|tally| tally.voters.len() as u32 == chart.quorum)
        };

        // An entry without a request has come from a checkpoint.
        let (prepares, commits) = (is_full(ChartPhase::Prepare), is_full(ChartPhase::Commit));
        let has_voted = entry.what.is_some() && is_complete;
        let is_only_view = chart.priority.len() == 1;
        if commits && entry.stage < 3 || has_voted && entry.stage >= 3 && !commits {
            problems.push(format!(
                "p{p} is at stage {}, and its Commits are full: {commits}",
                entry.stage
            ));
        }
        if is_only_view && prepares && entry.stage < 2 || has_voted && entry.stage >= 2 && !prepares
        {
            problems.push(format!(
                "p{p} is at stage {}, and its Prepares are full: {prepares}",
                entry.stage
            ));
        }

        // The network counts the votes for the first number that a replica has not executed.
        let own_view = view.processes[p as usize].role.as_ref().and_then(|role| role.term.as_ref());
        let part =
            chart.views.iter().find(|part| own_view.is_some_and(|(own, _)| *own == part.view));
        let gathering = view.processes[p as usize].gathering.as_ref();
        let gathering = gathering.filter(|_| replica.commit_index + 1 == chart.sequence);
        let Some((part, gathering)) = part.zip(gathering) else { continue };
        let phase = match gathering.title.as_str() {
            "prepares" => ChartPhase::Prepare,
            "commits" => ChartPhase::Commit,
            _ => continue,
        };
        if let Some(tally) = part.mark(phase, p) {
            let has_strangers = tally.voters.iter().any(|voter| !gathering.have.contains(voter));
            if has_strangers
                || tally.voters.len() < gathering.have.len().min(chart.quorum as usize - 1)
            {
                problems.push(format!("p{p} has {:?}, not {:?}", gathering.have, tally.voters));
            }
        }
    }
    problems
}

/// Checks a run at a sample of its steps, and at its `end`.
fn problems(name: &str, session: &mut Session, end: u32) -> Vec<String> {
    let mut found = Vec::new();
    let mut previous: Option<RunView> = None;
    let mut heights = [None; WIDTHS.len()];
    for step in sample(0..end).chain([end]) {
        session.seek(step);
        let view = session.view(English);
        let chart = view.phases.as_ref().expect(name);
        let mut here = Vec::new();

        let is_violated = |property: &str| {
            view.properties
                .iter()
                .any(|it| it.name == property && it.verdict == VerdictStatus::Violated)
        };
        let is_disputed = is_violated("agreement") || is_violated("order");
        if view.broken_rules.is_empty() {
            here.extend(tally_problems(&view, chart));
        }

        // A box only gains voters, unless the run has moved on to another number.
        if let Some(before) =
            previous.as_ref().filter(|it| it.phases.as_ref().unwrap().sequence == chart.sequence)
        {
            for old in &before.phases.as_ref().unwrap().views {
                let Some(new) = chart.views.iter().find(|it| it.view == old.view) else { continue };
                for tally in old.marks.iter().filter(|it| it.phase != ChartPhase::Reply) {
                    let voters = new.mark(tally.phase, tally.process).map(|it| &it.voters);
                    if voters.is_some_and(|voters| !voters.starts_with(&tally.voters)) {
                        here.push(format!("{:?} become {voters:?}", tally.voters));
                    }
                }
            }
        }

        let is_drawn = step == end || previous.as_ref().is_none_or(|it| it.phases != view.phases);
        for (width, height) in WIDTHS.into_iter().zip(&mut heights).filter(|_| is_drawn) {
            for language in [English, Chinese] {
                let picture = draw(&view, width, language);
                let layout = layout_problems(&picture).into_iter();
                here.extend(layout.map(|problem| format!("at {width} px, {problem}")));
                if (find(&picture.element, "phases-conflict").len() >= 2) != is_disputed {
                    here.push(format!(
                        "at {width} px, the conflict is not drawn exactly if there is one"
                    ));
                }
                if *height.get_or_insert(picture.size.height) != picture.size.height {
                    here.push(format!("at {width} px, the height changes"));
                }
            }
        }
        if chart.conflict.is_empty() == is_disputed {
            here.push(format!("a property is violated: {is_disputed}, but not in the chart"));
        }

        found.extend(here.into_iter().map(|problem| format!("{name}, step {step}: {problem}")));
        previous = Some(view);
    }
    found
}

/// Fails with the first occurrence of each problem in each run.
fn assert_none(problems: &[String]) {
    let kind = |text: &String| {
        (text.split(',').next().map(str::to_owned), text.split_once(": ").map(|it| it.1.to_owned()))
    };
    let is_first = |(index, text): &(usize, &String)| {
        problems[..*index].iter().all(|it| kind(it) != kind(text))
    };
    let listed: Vec<&str> =
        problems.iter().enumerate().filter(is_first).map(|(_, it)| it.as_str()).take(80).collect();
    assert!(problems.is_empty(), "{} problems:\n{}", problems.len(), listed.join("\n"));
}

/// Checks the scenarios whose position in the gallery leaves `remainder` when divided by three.
fn check_scenarios(remainder: usize) {
    let mut found = Vec::new();
    for (name, link, end) in scenarios().into_iter().skip(remainder).step_by(3) {
        found.extend(problems(&name, &mut open(&link).expect(&name), end));
    }
    assert_none(&found);
}

#[test]
#[ignore = "more"]
fn chart_is_true_and_legible_in_first_third_of_scenarios() {
    check_scenarios(0);
}

#[test]
#[ignore = "more"]
fn chart_is_true_and_legible_in_second_third_of_scenarios() {
    check_scenarios(1);
}

#[test]
#[ignore = "more"]
fn chart_is_true_and_legible_in_last_third_of_scenarios() {
    check_scenarios(2);
}

#[test]
#[ignore = "more"]
fn chart_is_true_and_legible_in_random_runs() {
    const FAULTS: [&str; 6] = [
        "turn.0.equivocate",
        "turn.0-1.collude",
        "4:crash.0;70:recover.0",
        "turn.2.lie;9:crash.0",
        "3:split.1;12:split.0;60:join",
        "turn.0.silent;30:pause.2;50:resume.2",
    ];
    let mut found = Vec::new();
    for seed in 0..sample_size(6, 18) {
        let (faults, n) = (FAULTS[seed % FAULTS.len()], if seed % 5 == 4 { 9 } else { 6 });
        let schedule = if seed % 4 == 3 { "&schedule=async" } else { "" };
        let link = format!("#v1/pbft?n={n}&seed={seed}&clients=2&requests=2{schedule}&do={faults}");
        found.extend(problems(&link.replace(',', ""), &mut open(&link).expect(&link), 160));
    }
    assert_none(&found);
}

#[test]
fn chart_stays_on_the_number_of_its_story() {
    for name in ["primary-crashes", "two-tongues", "gap"] {
        let (_, link, end) = scenarios().into_iter().find(|it| it.0 == name).expect(name);
        let mut session = open(&link).expect(name);
        for step in 0..=end {
            session.seek(step);
            assert_eq!(session.view(English).phases.unwrap().sequence, 1, "{name}, step {step}");
        }
    }
}

#[test]
fn paused_chart_does_not_depend_on_the_way_to_its_step() {
    let mut session = open(&format!("#v1/pbft?{CRASH}")).unwrap();
    let mut at = |step| {
        session.seek(step);
        session.view(English)
    };
    let forwards: Vec<RunView> = (0..=60).step_by(6).map(&mut at).collect();
    let marks = |view: &RunView| {
        view.phases.iter().flat_map(|it| &it.views).flat_map(|it| &it.marks).count()
    };
    assert!(forwards.is_sorted_by_key(marks), "the chart only grows");
    for view in forwards.iter().rev() {
        assert_eq!(at(view.step).phases, view.phases, "step {}", view.step);
    }
}

#[test]
fn normal_case_has_the_messages_of_the_paper() {
    let view = view("at=29");
    let messages = &view.phases.as_ref().unwrap().views[0].messages;
    let count = |phase| messages.iter().filter(|it| it.phase == phase).count();
    use ChartPhase::{Commit, PrePrepare, Prepare, Reply, Request};
    assert_eq!([Request, PrePrepare, Prepare, Commit, Reply].map(count), [1, 3, 9, 12, 4]);

    let picture = draw(&view, 700.0, English);
    assert_eq!(find(&picture.element, "phases-arrow").len(), 29);
    assert!(find(&picture.element, "is-uncounted").is_empty());
}

#[test]
fn charts_name_their_causes() {
    let scenario = |name: &str| {
        let (_, link, end) = scenarios().into_iter().find(|it| it.0 == name).expect(name);
        let mut session = open(&link).expect(name);
        session.seek(end);
        session.view(English)
    };
    let stories: [(RunView, &[&str]); 11] = [
        (
            view("at=29"),
            &["Request", "Reply", "p0's proposal", "3 votes: prepared", "accepted"][..],
        ),
        (
            view(CRASH),
            &["crashes", "lost", "only 2 votes", "timeout", "carries X", "p1 keeps X", "executed"],
        ),
        (
            view(ONE_LIAR),
            &["primary lies", "only 2 votes for Y", "sends Commits for X", "The lie fails"],
        ),
        (scenario("too-many-traitors"), &["votes for both", "Conflict: p2 executes"]),
        (
            scenario("commit-on-prepared"),
            &["cut off", "Conflict: p3 executes Y, but p1 executes X"],
        ),
        (scenario("older-proof"), &["newer", "older", "p2 picks"]),
        (scenario("liar-in-view-change"), &["lie: hides X", "p1 keeps X"]),
        (scenario("drop-prepared"), &["bug: forgot"]),
        (scenario("believe-claims"), &["made up", "believes p3"]),
        (scenario("no-null"), &["leaves a gap"]),
        (scenario("first-reply"), &["replies 1", "accepts the false 1"]),
    ];
    let mut missing = Vec::new();
    for (view, expected) in stories {
        let words = words(&view);
        missing.extend(
            expected.iter().filter(|it| !words.contains(**it)).map(|it| format!("{it}: {words}")),
        );
    }
    assert!(missing.is_empty(), "{}", missing.join("\n"));
}

#[test]
fn forged_proposal_takes_the_place_of_its_original() {
    let chart = view("do=2:turn.0.hand;forge.0-3.digest.1&at=4").phases.unwrap();
    assert_eq!(chart.views[0].messages.iter().filter(|it| it.id == "0-3").count(), 1);
    assert_eq!(chart.views[0].proposals().len(), 2);
}

#[test]
fn null_request_fills_a_gap() {
    let chart =
        view("n=6&jitter=0&clients=2&do=2:drop.0-1;drop.0-2;drop.0-3;14:crash.0&at=136").phases;
    assert_eq!(chart.unwrap().views[1].change.as_ref().unwrap().decision, NewViewChoice::FillsGap);
}

#[test]
fn reader_can_follow_another_number() {
    let mut session = open("#v1/pbft?requests=3").unwrap();
    session.seek(200);
    let mut follow = |sequence| {
        session.follow(sequence);
        let chart = session.view(English).phases.unwrap();
        (chart.previous, chart.sequence, chart.next)
    };
    assert_eq!(follow(Some(2)), (Some(1), 2, Some(3)));
    assert_eq!(follow(None), (Some(2), 3, None));
}

#[test]
fn screen_reader_gets_the_state_of_each_replica() {
    let texts = describe_replicas(&view(ONE_LIAR), English);
    assert_eq!(texts.len(), 4);
    assert!(texts[0].starts_with("p0 is Byzantine."), "{texts:?}");
    assert!(texts[1].ends_with("and executes X."), "{texts:?}");
    assert_eq!(
        texts[3],
        "In view 0, p3 receives the proposal Y and has 2 of 3 Prepare votes (p0 and p3)."
    );
}

#[test]
fn failed_lie_is_followed_by_its_view_change() {
    let mut session = opening("pbft");
    let first = play(&mut session, &button("byzantine"));
    assert!(first.reason.contains("p5 still waits"), "{first:?}");
    assert_eq!(session.view(English).phases.unwrap().priority, [0]);

    let sequel = first.sequel.clone().expect("the other client is answered later");
    assert_eq!(sequel.label, "Play the view change");
    session.seek(sequel.step);
    let view = session.view(English);
    let second = view.outcome.as_ref().unwrap();
    assert_eq!((second.step, &second.sequel), (sequel.step, &None));
    assert!(
        second.reason.ends_with("p1 is the new primary. Every client has its answer."),
        "{second:?}"
    );
    assert!(words(&view).contains("p1 keeps X"));

    session.seek(first.step);
    assert_eq!(session.view(English).outcome, Some(first));
}
