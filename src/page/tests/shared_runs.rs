//! Tests the pace of a shared run in the page and in its film, and the copying of its captions.

use super::playback::FRAME_MS;
use super::visit::Visit;
use crate::editor::insertions;
use crate::run::narration::wording;
use crate::state::narration::{Place, narrate};
use crate::state::pacing::{NORMAL_SPEED_INDEX, Pacer, PacingDecision};
use crate::state::remark::{hide_replaced_chapters, marks};
use crate::state::{PlaybackAction, Screen};
use bivalent_playground::export::Film;
use bivalent_testing::sample_size;
use bivalent_wire::link::figure::{Figure, STRETCH_MS};
use bivalent_wire::words::Language::English;
use bivalent_wire::worker::check::CheckedFigure;
use bivalent_wire::{Answer, ColourTheme, Command, Story};
use std::rc::Rc;

/// The time that the last steps of a stretch may add in the page, in milliseconds.
const OVERRUN_MS: u32 = 600;

const PAXOS: &str = "#v1/paxos?proposers=1&backoff=on&name=opening&do=17:crash.0;27:drop.4-4&at=43";

/// Links that *Free play* has made. The small sample has the first.
const CHAINS: [&str; 11] = [
    "#v1/commit?n=5&name=opening&do=12:crash.4&at=17",
    PAXOS,
    "#v1/pbft?name=opening&do=5:crash.0;26:ask.4.put-a.7&at=99",
    "#v1/commit?n=3&name=opening&do=3:crash.0;10:recover.0&at=15",
    "#v1/one-hop?n=12&ids=1,6,11,17,22,27,33,38,43,49,54&joins=59&name=opening\
        &do=ask.11.join;38:crash.0;ask.5.lookup.1&at=77",
    "#v1/paxos?proposers=1&backoff=on&name=opening&do=16:lag.0.2400;19:crash.0&at=58",
    "#v1/raft?name=opening&do=32:split.3;ask.3.command.901;56:ask.0.command.902;104:join;\
        ask.0.command.903&at=170",
    "#v1/pbft?n=6&clients=2&name=opening&do=turn.0.equivocate&at=51",
    "#v1/chord?n=10&ids=1,8,14,21,32,38,42,48,51,56&name=opening&do=ask.1.lookup.54;9:split.0-7;\
        ask.5.lookup.1;17:join;ask.5.lookup.1&at=23",
    "#v1/pastry?n=12&ids=0010,0210,1020,1300,2001,2130,2210,2302,2320,2331,3110,3300&name=opening\
        &do=ask.1.lookup.2332;4:crash.11;9:ask.0.keep-alive;ask.1.keep-alive;ask.9.keep-alive;\
        ask.10.keep-alive&at=60",
    "#v1/kademlia?n=12&ids=0000,0001,0010,0100,0101,0110,1000,1001,1010,1011,1101,1110\
        &name=opening&do=ask.4.lookup.1011;10:crash.9;17:recover.9;44:ask.4.lookup.1011&at=58",
];

/// Blocks of other kinds than an opening with moves. The small sample has the first two.
const OTHER_BLOCKS: [&str; 7] = [
    "#v1/commit?n=3&do=3:crash.0",
    "#v1/commit?n=3&name=opening",
    "#v1/paxos?name=two-proposers&at=20",
    "Ann: p1 a1X crash\nBob: p1 a1X p2 a2X\nCy:         p2 a2X\n",
    "#v1/paxos?n=3&schedule=async&bug=ignore-votes&learn=off&do=next.0-1;next.0-4;next.0-3;\
        next.2-1;next.0-5;next.0-7;next.0-8;next.2-2;next.1-2;next.1-4;next.1-3;next.2-3;next.1-6;\
        next.1-7;next.1-8;next.2-4&at=16",
    "#v1/chord?n=10&ids=1,8,14,21,32,38,42,48,51,56&name=opening&do=ask.1.lookup.54&at=8",
    include_str!("../session/first-example.py"),
];

fn chains() -> &'static [&'static str] {
    &CHAINS[..sample_size(1, CHAINS.len())]
}

/// The page of a shared run.
struct Reader {
    visit: Visit,
    story: Story,
}

impl Reader {
    fn open(link: &str) -> Self {
        let mut visit = Visit::new();
        visit.state.screen = Screen::Story;
        visit.open(link);

        let end = Some(visit.view().ends.shared);
        let Answer::Story(story) = visit.ask(Command::Story { link: link.to_owned(), end }) else {
            panic!("{link} has no story");
        };
        visit.narrator.set_figure(Some(Rc::new(story.complete(Figure::of_link(link)))));
        Self { visit, story: *story }
    }

    /// Returns the sentence at the current step, and the steps of the track's marks.
    fn read(&self) -> (String, Vec<u32>) {
        let mut view = (*self.visit.view()).clone();
        hide_replaced_chapters(&mut view);

        let (state, captions) = (&self.visit.state, &self.story.captions);
        let (line, _) = narrate(state, &view, Place { captions, ..Place::default() });
        let sentence = wording(state, &view, &line);
        let text = format!("{} {}", sentence.headline, sentence.text).trim().to_owned();
        (text, marks(&view, captions).iter().map(|mark| mark.step).collect())
    }

    /// Plays from step 0 without the pauses, and returns the time of each step in milliseconds.
    fn play(&mut self) -> Vec<u32> {
        let visit = &mut self.visit;
        visit.send(Command::Seek { step: 0 });
        visit.state.playback.apply(PlaybackAction::Play, 0);

        let (mut pacer, mut now) = (Pacer::default(), 0);
        let mut durations = vec![0; self.story.end as usize];
        while visit.view().step < self.story.end {
            let view = visit.view();
            let cue = visit.narrator.cue(&visit.state, true, f64::from(now));
            pacer.show(&view, true);
            pacer.head_for(cue.waypoint);

            let decision = pacer.tick(f64::from(now), &view, NORMAL_SPEED_INDEX, false);
            now += FRAME_MS;
            durations[view.step as usize] += FRAME_MS;
            match decision {
                PacingDecision::Wait => {}
                PacingDecision::Steps(steps) => {
                    let allowed = cue.limit.expect("the story has an end") - view.step;
                    visit.send(Command::Step { steps: steps.min(allowed) });
                }
                PacingDecision::Stop => panic!("{} has no next step", view.link),
            }
        }
        durations
    }

    /// Returns the time of the longest stretch, given that of each step.
    fn longest_stretch(&self, durations: &[u32]) -> u32 {
        let bounds = [&[0], &self.story.stop_steps()[..], &[self.story.end]].concat();
        let time = |&[from, to]: &[u32; 2]| durations[from as usize..to as usize].iter().sum();
        bounds.array_windows().map(time).max().expect("a story has a stretch")
    }
}

/// Returns the SVG, the caption and the duration of each frame.
fn frames(link: &str) -> Vec<(String, String, u32)> {
    let film = Film::record(link, English).expect(link);
    let all = (0..film.frame_count()).map(|index| film.frame(index, ColourTheme::Light));
    all.map(|frame| (frame.svg, frame.caption, frame.duration)).collect()
}

/// Returns the header that the editor adds to a text, and the text's first figure.
fn check(text: &str) -> (String, CheckedFigure) {
    let mut visit = Visit::new();
    visit.ask(Command::CheckText { text: text.to_owned() });
    let Answer::Checked(check) = visit.ask(Command::CheckFurther) else { panic!("{text}") };
    (check.header, check.figure.unwrap_or_else(|| panic!("{text}: {:?}", check.errors)))
}

#[test]
fn no_stretch_exceeds_its_limit_whoever_wrote_the_captions() {
    for link in chains().iter().flat_map(|link| [link.to_string(), format!("{link}&notes=1:A")]) {
        let mut reader = Reader::open(&link);
        let durations = reader.play();
        let in_page = reader.longest_stretch(&durations);
        assert!(in_page <= STRETCH_MS + OVERRUN_MS, "{link}: {in_page} ms in the page");

        let film = frames(&format!("{link}&fig-pause=0"));
        let durations: Vec<u32> = film.iter().map(|(.., duration)| *duration).collect();
        let in_film = reader.longest_stretch(&durations);
        assert!(in_film <= STRETCH_MS, "{link}: {in_film} ms in the film");
    }
}

#[test]
fn run_that_is_no_opening_keeps_its_pace() {
    let link = "#v1/commit?n=5&do=12:crash.4&at=13";
    let mut reader = Reader::open(link);
    let in_page = reader.play();
    let in_film = frames(&format!("{link}&fig-pause=0")).into_iter().map(|(.., time)| time);

    for durations in [in_page, in_film.collect()] {
        assert!(reader.longest_stretch(&durations) > STRETCH_MS + OVERRUN_MS);
    }
}

#[test]
fn text_of_step_0_stays_until_the_first_stop() {
    let mut reader = Reader::open(PAXOS);
    let first_stop = reader.story.stops[0].step;
    reader.visit.send(Command::Seek { step: 0 });
    let (beginning, _) = reader.read();
    assert!(!beginning.is_empty() && first_stop > 10);

    reader.visit.state.playback.apply(PlaybackAction::Play, 0);
    for step in 0..first_stop {
        reader.visit.send(Command::Seek { step });
        assert_eq!(reader.read().0, beginning, "step {step}");
    }

    let film = frames(&format!("{PAXOS}&fig-to={first_stop}"));
    let (_, beginning, _) = &film[0];
    assert!(!beginning.is_empty());
    assert!(film[..first_stop as usize].iter().all(|(_, caption, _)| caption == beginning));
}

#[test]
fn link_that_was_shared_at_a_chapter_opens_with_it() {
    let link = "#v1/raft?name=opening&do=32:crash.3;52:ask.0.command.901&at=51&fig-view=stage,logs";
    let (sentence, marks) = Reader::open(link).read();
    assert!(sentence.starts_with("p0 wins term 2"), "{sentence}");
    assert_eq!(marks.last(), Some(&51));
}

#[test]
fn captioned_run_has_no_sentence_and_no_mark_of_a_chapter() {
    let story = Reader::open(PAXOS).story;
    let chapters: Vec<_> = story.stops.iter().filter(|stop| stop.chapter.is_some()).collect();
    let written = chapters[1].step;

    let mut reader = Reader::open(&format!("{PAXOS}&notes={written}:Mine"));
    reader.visit.state.playback.apply(PlaybackAction::Play, 0);
    for chapter in chapters {
        reader.visit.send(Command::Seek { step: chapter.step });
        let (sentence, marks) = reader.read();
        assert!(!sentence.contains(&chapter.title), "{sentence}");
        assert_eq!(sentence == "Mine", chapter.step >= written, "{sentence}");
        assert_eq!(marks, [written]);
    }
}

#[test]
fn picture_of_a_chapter_does_not_depend_on_the_captions() {
    let story = Reader::open(PAXOS).story;
    let chapter = story.stops.iter().rfind(|stop| stop.chapter.is_some()).expect("a chapter").step;
    let picture = |notes: &str| {
        let link = format!("{PAXOS}&fig-from={}&fig-to={chapter}{notes}", chapter - 1);
        let svg = Film::record(&link, English).expect(&link).bare_poster(ColourTheme::Light);
        svg.split_once("</desc>").expect("a description with the caption").1.to_owned()
    };
    assert!(picture("") == picture(&format!("&notes={chapter}:Mine")));
}

#[test]
fn copying_the_captions_of_moves_changes_no_frame_and_no_duration() {
    assert_copying_changes_nothing(chains());
}

#[test]
fn copying_the_captions_of_other_blocks_changes_no_frame_and_no_duration() {
    assert_copying_changes_nothing(&OTHER_BLOCKS[..sample_size(2, OTHER_BLOCKS.len())]);
}

fn assert_copying_changes_nothing(texts: &[&str]) {
    let mut changed = Vec::new();
    for text in texts {
        let (header, before) = check(text);
        let copied = insertions::with_lines(&(header + text), 0, &before.tracks[0].generated);
        let (_, after) = check(&copied);

        assert!(!Figure::of_link(&after.link).captions.is_empty(), "{copied}");
        assert!(after.tracks[0].generated.is_empty(), "{copied} would be copied again");
        if after.files.poster.content != before.files.poster.content
            || frames(&after.link) != frames(&before.link)
        {
            changed.push(copied);
        }
    }
    assert!(changed.is_empty(), "{}", changed.join("\n"));
}

#[test]
fn what_if_keeps_its_generated_captions_beside_a_written_one() {
    let text =
        "#v1/commit?n=3&name=opening&at=8\nwhat if: A crash\n  after: 2\n  do: crash.0\n  at: 11\n";
    let (_, before) = check(text);
    let generated = &before.tracks[1].generated;
    let copied = insertions::with_lines(text, 1, generated);
    let (_, after) = check(&insertions::caption(&copied, 1, "4", English).0);

    let captions = Figure::of_link(&after.tracks[1].link).captions;
    let lines: Vec<_> = captions.iter().map(|it| format!("{}: {}", it.step, it.text)).collect();
    assert!(generated.len() > 1 && generated.iter().all(|line| lines.contains(line)), "{lines:?}");
    assert!(lines.contains(&"4: Your caption".to_owned()), "{lines:?}");
    assert!(after.tracks[1].generated.is_empty());
}
