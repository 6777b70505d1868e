//! Tests that the picture of a result or a chapter shows what its sentence says.

use crate::simulator::actions::{button, gesture, opening, play};
use bivalent::draw::{
    GridOptions, Look, Point, PreviousFrame, Size, StageHighlights, StageLayout, StageScene,
    StageViewport, Surface, SvgElement, draw_arrows, draw_grid, draw_links, draw_log_grid,
    draw_message, draw_process, draw_route,
};
use bivalent::session::{Session, gallery, open};
use bivalent::wire::MoveRules::FreePlay;
use bivalent::wire::{Emphasis, IdentityRc, MessageView, Move, RunView};
use bivalent::words::Language::{self, Chinese, English};
use bivalent_playground::catalog;
use bivalent_testing::sample_size;

const DESK: Size = Size::new(700.0, 400.0);
const PHONE: Size = Size::new(366.0, 250.0);

const ALGORITHMS: [&str; 9] =
    ["paxos", "raft", "pbft", "commit", "lamport", "chord", "pastry", "kademlia", "one-hop"];

/// The small sample has one result in this many.
const STRIDE: usize = 7;

/// Returns the elements of a drawing that have a class.
fn find<'a>(element: &'a SvgElement, class: &str) -> Vec<&'a SvgElement> {
    let classes = element.attributes.iter().filter(|(name, _)| *name == "class");
    let is_own = classes.flat_map(|(_, all)| all.split(' ')).any(|it| it == class);
    let inner = element.children.iter().flat_map(|child| find(child, class));
    is_own.then_some(element).into_iter().chain(inner).collect()
}

/// Returns the text of an element, without its tooltips.
fn text(element: &SvgElement) -> String {
    let children = element.children.iter().filter(|child| child.name != "title");
    children.fold(element.text.clone(), |all, child| all + &text(child))
}

fn texts(element: &SvgElement, class: &str) -> Vec<String> {
    find(element, class).into_iter().map(text).collect()
}

/// The network of a card, with a view's last frame.
struct Frame {
    layout: StageLayout,
    /// The processes come first, by number.
    drawing: SvgElement,
    language: Language,
}

impl Frame {
    fn new(view: &RunView, panel: Size, language: Language) -> Self {
        let view = IdentityRc::new(view.clone());
        let look = Look::new(Surface::Card, &[]);
        let viewport = StageViewport::new(panel, &view.processes, look, 1.5);
        let before = PreviousFrame::default();
        let layout = StageLayout::new(&view, viewport, language, &[], None, None, &before);

        let highlights = &StageHighlights::default();
        let scene = StageScene { picture: &layout, language, highlights };
        let processes = view.processes.iter().filter_map(|it| draw_process(&scene, it, ""));
        let tokens = layout.channels.iter().flat_map(|channel| &channel.tokens);
        let tokens = tokens.filter(|token| token.count > 0 && !layout.is_crowded());
        let links = draw_links(&scene);
        let drawing = SvgElement::new("g", "")
            .with_children(processes)
            .with_children(tokens.map(|token| draw_message(&scene, token, Point::ZERO, false, "")))
            .with_children(draw_arrows(&layout))
            .with_children([links.lines, links.labels]);
        Self { layout, drawing, language }
    }

    fn view(&self) -> &RunView {
        &self.layout.view
    }

    fn process(&self, id: u32) -> &SvgElement {
        &self.drawing.children[id as usize]
    }

    fn grid_options(&self) -> GridOptions<'_> {
        GridOptions {
            width: self.layout.viewport.width,
            look: Look::new(Surface::Card, &[]),
            values: &self.view().values,
            focus: &[],
            language: self.language,
        }
    }

    /// Returns the ways in which the frame misleads.
    fn problems(&self) -> Vec<String> {
        let checks = [Self::traffic, Self::logs, Self::violation, Self::quorums, Self::lost_entry];
        checks.iter().filter_map(|check| check(self).err()).collect()
    }

    fn traffic(&self) -> Result<(), String> {
        let view = self.view();
        let is_plain = |it: &MessageView| !it.held && !it.is_delayed && !it.forged;
        if view.emphasis().is_none() || !view.messages.iter().any(is_plain) {
            return Ok(());
        }

        let mut tokens = find(&self.drawing, "token").into_iter();
        let labelled = tokens.find(|it| !find(it, "faded").is_empty() && !text(it).is_empty());
        require(labelled.is_none(), "a faded message has a label")?;

        let counts = texts(&self.drawing, "traffic-count");
        let expected = format!("{} ", view.in_flight);
        require(counts.iter().any(|it| it.starts_with(&expected)), "the messages are not counted")
    }

    fn logs(&self) -> Result<(), String> {
        let view = self.view();
        let Some(log) = view.log.as_ref().filter(|_| view.tolerated.is_some()) else {
            return Ok(());
        };

        for replica in log.holders.iter().filter(|replica| !replica.byzantine) {
            let executed = log.rows.iter().filter_map(|row| {
                let (_, entry) = log.final_entries(row).find(|(id, _)| *id == replica.process)?;
                Some((row.index, entry.what.clone()?))
            });
            let executed: Vec<_> = executed.collect();
            let checkpoint = format!("#1–{}", replica.commit_index);
            let is_in_log = |cell: &String| {
                let mut all = executed.iter();
                *cell == checkpoint
                    || all
                        .any(|(number, name)| cell == name || *cell == format!("#{number} {name}"))
            };

            let solid = texts(self.process(replica.process), "is-committed");
            require(solid.iter().all(is_in_log), "a solid cell was not executed")?;
            require(solid.is_empty() == (replica.commit_index == 0), "a log is missing")?;
            // A label gets a place only if it overlaps nothing.
            require(self.layout.is_labelled(replica.process), "a log has no room")?;
        }
        Ok(())
    }

    fn violation(&self) -> Result<(), String> {
        let view = self.view();
        if !matches!(view.emphasis(), Some(Emphasis::Violation(_))) {
            return Ok(());
        }
        let has_counter = ["segment", "need"].iter().any(|it| !find(&self.drawing, it).is_empty());
        require(!has_counter, "a violation has a counter")?;

        let result = view.outcome.as_ref().or(view.conclusion.as_ref());
        let Some((space, result)) = view.overlay.as_ref().zip(result) else { return Ok(()) };
        let sentence = result.text(English).to_lowercase();
        let words: Vec<&str> = sentence.split(|it: char| !it.is_ascii_alphanumeric()).collect();
        let named = words.array_windows().filter(|[word, _]| *word == "key");

        let callouts = texts(&self.drawing, "id-callout");
        for key in named.filter_map(|[_, key]| space.format.parse(key)) {
            let is_sought = space.shown_lookup().is_some_and(|lookup| lookup.key == key);
            let is_in_range = space.key_ranges(view).iter().any(|range| {
                let offset = |to| space.format.distance(range.first, to);
                let is_named = callouts.iter().any(|it| it.contains(&range.write(space.format)));
                offset(key) <= offset(range.last) && is_named
            });
            let is_stored = space.keys.iter().any(|stored| stored.key == key);
            require(is_sought || is_in_range || is_stored, "a key of the verdict is not drawn")?;
        }
        Ok(())
    }

    fn quorums(&self) -> Result<(), String> {
        let groups = self.view().grid.iter().flat_map(|grid| &grid.groups);
        let conflicting = groups.flat_map(|group| &group.quorums).filter(|it| it.is_conflict);

        let captions = texts(&self.drawing, "band-caption");
        for outcome in conflicting.filter_map(|quorum| quorum.outcome.as_ref()) {
            require(captions.contains(outcome), "a conflicting quorum has no caption")?;
            require(find(&self.drawing, "quorum-band").len() == 2, "a quorum has no band")?;
        }
        Ok(())
    }

    fn lost_entry(&self) -> Result<(), String> {
        let Some(log) = &self.view().log else { return Ok(()) };
        let Some(entry) = &log.overwritten else {
            let outcome = self.view().outcome.as_ref().filter(|it| it.step == self.view().step);
            let is_told = outcome.is_some_and(|it| it.text(English).contains("is overwritten"));
            return require(!is_told, "the overwritten command is unknown");
        };

        let notes = texts(&draw_log_grid(log, self.grid_options()).element, "overwritten");
        require(notes.concat().contains(&entry.command), "the grid lacks the lost command")?;
        let label = text(self.process(entry.process));
        require(label.contains(&entry.command), "the network lacks the lost command")
    }
}

fn require(holds: bool, problem: &str) -> Result<(), String> {
    holds.ok_or_else(|| problem.to_owned())
}

/// Returns the problems of a run's current frame, at both sizes and in both languages.
fn problems(session: &mut Session) -> Vec<String> {
    let mut all = Vec::new();
    for language in [English, Chinese] {
        let view = session.view(language);
        for panel in [DESK, PHONE] {
            let place = format!("{} at {} px in {language:?}", view.link, panel.width);
            let found = Frame::new(&view, panel, language).problems();
            all.extend(found.iter().map(|problem| format!("{problem}: {place}")));
        }
    }
    all
}

#[track_caller]
fn assert_none(problems: &[String]) {
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

/// Opens an algorithm's first screen, at the end of its opening.
fn at_rest(algorithm: &str) -> Box<Session> {
    let mut session = opening(algorithm);
    let script = session.view(English).script;
    session.seek(script.stops.iter().map(|stop| stop.step).fold(script.length, u32::max));
    session
}

/// Plays each move to its result. `None` if an earlier move rules one out.
fn after(algorithm: &str, moves: &[Move]) -> Option<Box<Session>> {
    let mut session = at_rest(algorithm);
    for action in moves {
        session.perform(action, FreePlay, English).ok()?;
        let result =
            session.view(English).outcome.map_or(session.current_step(), |outcome| outcome.step);
        session.seek(result);
    }
    Some(session)
}

fn drag(view: &RunView, p: u32) -> Move {
    gesture(&format!("move.{p}.1000.877;lag.{p}.{}", view.edge_lag))
}

/// Opens a built-in scenario at its last step.
fn at_end(link: &str) -> Box<Session> {
    let mut session = open(link).expect(link);
    let end = session.view(English).script.length;
    session.seek(end);
    session
}

/// Returns the titles of the ballots in a grid that has room for two.
fn ballots(view: &RunView) -> Vec<String> {
    let frame = Frame::new(view, PHONE, English);
    let options = GridOptions { width: 260.0, ..frame.grid_options() };
    texts(&draw_grid(view.grid.as_ref().unwrap(), options).element, "group-title")
}

/// Goes to the chapter whose title has these words.
fn seek_chapter(session: &mut Session, words: &str) -> RunView {
    let script = session.view(English).script;
    let (chapter, _) = script.chapters().find(|(stop, _)| stop.title.contains(words)).expect(words);
    session.seek(chapter.step);
    session.view(English)
}

#[test]
#[ignore = "more"]
fn results_of_moves_show_their_verdicts() {
    let mut all: Vec<(&str, Vec<Move>)> = Vec::new();
    for algorithm in ALGORITHMS {
        let view = at_rest(algorithm).view(English);
        let buttons = || view.screen.buttons.iter().map(|offered| button(&offered.name));
        for first in buttons() {
            all.push((algorithm, vec![first.clone()]));
            all.extend(buttons().map(|second| (algorithm, vec![first.clone(), second])));
        }
        for p in view.processes.iter().map(|process| process.id) {
            all.extend(
                [gesture(&format!("crash.{p}")), drag(&view, p)].map(|it| (algorithm, vec![it])),
            );
        }
    }

    let sample = all.iter().step_by(sample_size(STRIDE, 1));
    let sessions = sample.filter_map(|(algorithm, moves)| after(algorithm, moves));
    assert_none(&Vec::from_iter(sessions.flat_map(|mut session| problems(&mut session))));
}

#[test]
#[ignore = "more"]
fn counterexamples_of_rules_show_their_verdicts() {
    let gallery = gallery(English);
    let mut links = Vec::new();
    for algorithm in catalog(&gallery, Vec::new(), &[], English).algorithms {
        let is_shown = |name: &str| algorithm.rules.switches.iter().any(|it| it.scenario == name);
        let scenarios = gallery.scenarios(&algorithm.name).into_iter();
        links.extend(scenarios.filter(|it| is_shown(&it.name)).map(|it| it.link.clone()));
    }

    let sample = links.iter().step_by(sample_size(STRIDE / 2, 1));
    assert_none(&Vec::from_iter(sample.flat_map(|link| problems(&mut at_end(link)))));
}

#[test]
fn request_stays_in_the_logs_after_a_view_change() {
    let mut session = after("pbft", &[button("crash-primary")]).unwrap();
    assert_none(&problems(&mut session));

    let frame = Frame::new(&session.view(English), DESK, English);
    assert_eq!(texts(frame.process(2), "is-committed"), ["#1 X", "#2 Y"]);
    assert!(find(&frame.drawing, "decision").is_empty());
}

#[test]
fn disputed_keys_replace_an_earlier_lookup() {
    let view = at_rest("pastry").view(English);
    let p = view.processes.iter().find(|process| process.name == "2001").unwrap().id;
    let mut session = after("pastry", &[drag(&view, p)]).unwrap();
    assert_none(&problems(&mut session));

    let view = session.view(English);
    let space = view.overlay.as_ref().unwrap();
    assert!(space.lookup.is_some() && space.shown_lookup().is_none());
    let panel = draw_route(&view, DESK.width, English).unwrap().element;
    assert_eq!(texts(&panel, "group-title")[0], "Keys 2033–2102");
}

#[test]
fn both_chosen_values_have_bands_and_agreement_is_explained() {
    let mut session =
        open("#v1/paxos?proposers=1&backoff=on&bug=ignore-votes&name=opening").unwrap();
    for name in ["crash-proposer", "propose"] {
        play(&mut session, &button(name));
    }
    assert_none(&problems(&mut session));

    let view = session.view(English);
    assert_eq!(texts(&Frame::new(&view, PHONE, English).drawing, "band-caption").len(), 2);

    let decided = view.value_name(view.processes.iter().find_map(|it| it.decided).unwrap());
    let why = format!("Agreement still holds, because only {decided} has been decided so far.");
    let reason = view.outcome.unwrap().reason;
    assert!(reason.contains(&why), "{reason}");
}

#[test]
fn replaced_leader_fades_and_its_lost_command_is_marked() {
    let leader = at_rest("raft").view(English).leader().unwrap().id;
    let split = gesture(&format!("split.{leader}"));
    let view = after("raft", std::slice::from_ref(&split)).unwrap().view(English);
    let frame = Frame::new(&view, DESK, English);
    let counts = |element| ["crown", "replaced"].map(|class| find(element, class).len());
    assert_eq!([counts(&frame.drawing), counts(frame.process(leader))], [[2, 1], [1, 1]]);

    let mut session = after("raft", &[split, gesture("join")]).unwrap();
    assert_none(&problems(&mut session));
    let at_result = session.view(English).log.unwrap().overwritten.unwrap();
    assert_eq!((at_result.process, &*at_result.command), (leader, "command 901"));

    let log = seek_chapter(&mut session, "overwrites").log.unwrap();
    assert_eq!((log.focus, log.overwritten), (Some(at_result.index), Some(at_result)));
    assert_none(&problems(&mut session));
}

#[test]
fn command_is_not_marked_as_overwritten_while_its_cell_holds_it() {
    let moves = [
        "32:split.3",
        "ask.3.command.901",
        "56:ask.0.command.902",
        "104:join",
        "ask.0.command.903",
    ];
    let mut marked_steps = 0;
    for count in [4, 5] {
        let link = format!("#v1/raft?name=opening&do={}", moves[..count].join(";"));
        let mut session = bivalent::session::open(&link).unwrap();
        for step in 100..145 {
            session.seek(step);
            let log = session.view(English).log.unwrap();
            let Some(entry) = &log.overwritten else { continue };

            let row = log.rows.iter().find(|row| row.index == entry.index).unwrap();
            assert_ne!(row.cells[entry.process as usize].mark, Some(901), "{link}, step {step}");
            marked_steps += 1;
        }
    }
    assert!(marked_steps > 0);
}

#[test]
fn refusal_shows_its_ballot_and_lights_no_other() {
    let link = "#v1/paxos?proposers=1&backoff=on&do=9:move.0.1000.81;lag.0.2400;20:ask.1.propose.Y";
    let view = seek_chapter(&mut open(link).unwrap(), "refuse");
    assert_eq!(ballots(&view)[0], "Ballot 1");

    let faded = view.script.faded.as_ref().unwrap();
    let lit: Vec<_> = view.messages.iter().filter(|it| !faded.contains(&it.id)).collect();
    assert!(lit.iter().all(|message| message.from == 0), "only p0 proposes in ballot 1: {lit:?}");
}

#[test]
fn every_chapter_of_paxos_shows_its_ballot() {
    let rest = at_rest("paxos").view(English);
    let mut count = 0;
    for action in [drag(&rest, 0), gesture("crash.0"), button("crash-proposer"), button("propose")]
    {
        let mut session = after("paxos", &[action]).unwrap();
        for (chapter, _) in session.view(English).script.chapters() {
            session.seek(chapter.step);
            let view = session.view(English);
            let Some(ballot) = &view.script.attempt else { continue };
            assert!(ballots(&view).contains(&format!("Ballot {ballot}")), "{}", view.link);
            count += 1;
        }
    }
    assert!(count >= 4, "{count}");
}
