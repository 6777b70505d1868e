//! Tests every challenge of the first screens through the worker, as the page plays it.

use bivalent::session::{Condition, Link, gallery};
use bivalent::wire::MoveRules::{FreePlay, Paused, Workbench};
use bivalent::wire::presentation::ViewKind;
use bivalent::wire::{
    Answer, ChallengeVerdict, ChallengeView, Command, Gesture, Move, Request, RunView,
    VerdictStatus,
};
use bivalent::words::{Language, Phrase};
use bivalent::worker::Worker;
use bivalent_playground::catalog;
use bivalent_protocols::AnyProtocol;
use bivalent_protocols::shared::challenge::{ChallengeSpec, LADDERS, PAGE_CHALLENGES};
use bivalent_testing::sample;
use std::assert_matches;
use std::collections::{BTreeMap, BTreeSet};

/// The number of steps for which a run goes on without an action.
const IDLE_STEPS: u32 = 200;

/// The length of an English lead that fills about four lines on a phone.
const MAX_LEAD_LENGTH: usize = 110;

/// The names of challenges in published addresses, and in the stars that browsers have stored.
const PUBLISHED_NAMES: &str = "
    ben-or-first-round chandra-toueg-suspicion chord-break-ring chord-detour chord-false-suspicion
    commit-abort commit-impatient commit-in-doubt dls-late-messages flp-harmless-delivery
    flp-three-rounds initially-dead-late-crash kademlia-detour lamport-inversion lamport-jump
    lamport-no-jump memory-two-flips memory-wrong-balance multi-paxos-lose-entry
    multi-paxos-one-slot multi-paxos-prepare mutex-bystander mutex-lost-message mutex-two-holders
    naive-disagree naive-tie naive-wait-for-all one-hop-depose one-hop-lost-news one-hop-second-try
    pastry-detour pastry-false-suspicion pastry-leaf-set paxos-adopt paxos-no-majority
    paxos-one-crash paxos-two-values pbft-small-quorum pbft-two-liars pbft-view-change
    primary-backup-one-crash primary-backup-stale-read raft-lose-committed raft-lose-entry
    raft-two-leaders register-missed-write register-no-majority register-stale-read ring-gap
    total-order-bystander";

/// A challenge with its ladder and its position there.
#[derive(Clone, Copy)]
struct Entry {
    ladder: &'static str,
    index: u32,
    spec: &'static ChallengeSpec,
}

/// A worker with an open run, and its latest view.
struct Player {
    worker: Worker,
    view: RunView,
}

impl Player {
    fn open(command: Command) -> Self {
        let mut player = Self { worker: Worker::default(), view: RunView::default() };
        player.send(command);
        player
    }

    fn at_start(entry: Entry) -> Self {
        Self::with_link(entry, None)
    }

    fn with_link(Entry { ladder, index, .. }: Entry, link: Option<String>) -> Self {
        Self::open(Command::Challenge { ladder: ladder.into(), index, link })
    }

    fn ask(&mut self, command: Command) -> Answer {
        let mut answer = Answer::Nothing;
        let request = Request { id: 0, command, events_from: None };
        self.worker.handle(request, &mut |response| answer = response.answer);
        answer
    }

    #[track_caller]
    fn send(&mut self, command: Command) {
        match self.ask(command) {
            Answer::View(view) => self.view = *view,
            other => panic!("{other:?} in {}", self.view.link),
        }
    }

    /// True if the worker answers a command with an error, and leaves the run as it is.
    fn refuses(&mut self, command: Command) -> bool {
        let link = self.view.link.clone();
        let is_error = matches!(self.ask(command), Answer::Error { .. });
        self.send(Command::View);
        is_error && self.view.link == link
    }

    /// Makes a move, and goes on to the verdict unless time still stands still.
    fn make(&mut self, next: Move) {
        self.send(Command::Perform { action: next, rules: FreePlay });
        if let Some(step) = self.verdict().map(|verdict| verdict.step) {
            self.send(Command::Seek { step });
        }
    }

    fn gesture(&mut self, act: &str) {
        self.make(Move::Gesture(act.to_owned()));
    }

    /// Lets time pass, as *Play* does, and returns the verdict.
    fn finish(&mut self) -> ChallengeVerdict {
        if self.verdict().is_none() {
            self.send(Command::Step { steps: 1 });
        }
        self.verdict().unwrap_or_else(|| panic!("no verdict in {}", self.view.link)).clone()
    }

    /// Replays a win with its repair, as the page does, and goes to the step at which that pauses.
    #[track_caller]
    fn replay(&mut self) -> ChallengeVerdict {
        let settings = self.challenge().repair_settings.clone();
        self.send(Command::Switch { settings, is_on: true });

        let verdict = self.finish();
        assert!(verdict.is_repaired && !verdict.is_solved, "{verdict:?} in {}", self.view.link);
        self.send(Command::Seek { step: verdict.step });
        verdict
    }

    #[track_caller]
    fn challenge(&self) -> &ChallengeView {
        self.view.challenge.as_ref().unwrap_or_else(|| panic!("free play: {}", self.view.link))
    }

    fn verdict(&self) -> Option<&ChallengeVerdict> {
        self.challenge().verdict.as_ref()
    }

    fn has_won(&self) -> bool {
        self.verdict().is_some_and(|verdict| verdict.is_solved)
    }

    fn meets(&mut self, condition: &str) -> bool {
        match self.ask(Command::Judge { conditions: vec![condition.to_owned()] }) {
            Answer::Judged(results) => results[0].met,
            other => panic!("{other:?}"),
        }
    }

    /// Returns the process of the current step.
    fn last_process(&mut self) -> Option<u32> {
        let step = self.view.step;
        match self.ask(Command::Events { from: step, to: step + 1 }) {
            Answer::Events(batch) => batch.events[0].process,
            other => panic!("{other:?}"),
        }
    }

    /// Returns the moves that the picture accepts now.
    fn possible_moves(&self) -> Vec<String> {
        let (view, challenge) = (&self.view, self.challenge());
        let mut moves = Vec::new();
        let mut offer = |gesture, act: String| {
            if challenge.accepts(gesture) {
                moves.push(act);
            }
        };

        for process in &view.processes {
            let id = process.id;
            if process.status.is_down() {
                offer(Gesture::Crash, format!("recover.{id}"));
                continue;
            }
            offer(Gesture::Crash, format!("crash.{id}"));
            if let Some(act) = challenge.click_on(id) {
                offer(Gesture::Click, act.to_owned());
            }
            if process.lag == 0 {
                offer(Gesture::Drag, format!("lag.{id}.{}", view.edge_lag));
            }
            for other in view.processes.iter().filter(|other| other.id != id) {
                offer(Gesture::Send, format!("ask.{id}.send.{}", other.id));
            }
            for timer in &process.timers {
                offer(Gesture::Timeout, format!("fire.{}", timer.id));
            }
        }

        let cells = view.grid.iter().flat_map(|grid| &grid.groups).flat_map(|group| &group.cells);
        for click in cells.filter_map(|cell| cell.click.as_ref()) {
            offer(Gesture::Bit, click.act.clone());
        }

        // A lie is chosen once for each message.
        for message in view.messages.iter().filter(|message| !message.forged) {
            let id = &message.id;
            offer(Gesture::Deliver, format!("next.{id}"));
            match &message.lie {
                Some(lie) => {
                    offer(Gesture::Lie, lie.act.clone());
                    offer(Gesture::Lie, format!("drop.{id}"));
                }
                None => offer(Gesture::Drop, format!("drop.{id}")),
            }
        }
        moves
    }
}

fn all() -> Vec<Entry> {
    let mut all = Vec::new();
    // `history_challenges.rs` tests the ladder that has no runs.
    for ladder in LADDERS.iter().filter(|ladder| ladder.name != "history") {
        for (index, name) in (0..).zip(ladder.names()) {
            let spec = ladder.challenge(index).unwrap_or_else(|| panic!("there is no {name}"));
            all.push(Entry { ladder: ladder.name, index, spec });
        }
    }
    all
}

/// Returns the challenges with a budget of moves that the visitor must choose well.
fn puzzles() -> Vec<Entry> {
    all().into_iter().filter(|Entry { spec, .. }| spec.budget.is_some() && !spec.guided).collect()
}

fn guided() -> Vec<Entry> {
    all().into_iter().filter(|entry| entry.spec.guided).collect()
}

fn named(name: &str) -> Entry {
    all().into_iter().rfind(|entry| entry.spec.name == name).expect(name)
}

/// Returns every sequence of moves within a challenge's budget. No time passes between the moves, so
/// only the order of deliveries matters, and of any other moves one order stands for all.
fn attempts(entry: Entry) -> Vec<Vec<String>> {
    /// The sequences found so far, each under its moves in a canonical order.
    type Found = BTreeMap<Vec<String>, Vec<String>>;

    fn extend(player: &mut Player, made: &[String], found: &mut Found) {
        let ChallengeView { gestures, budget, spent, .. } = player.challenge().clone();
        for next in player.possible_moves() {
            let longer = [made, std::slice::from_ref(&next)].concat();
            let mut key = longer.clone();
            if !gestures.contains(&Gesture::Deliver) {
                key.sort();
            }
            if found.contains_key(&key) {
                continue;
            }

            found.insert(key, longer.clone());
            if budget > Some(spent + 1) {
                player.gesture(&next);
                extend(player, &longer, found);
                player.send(Command::Undo);
            }
        }
    }

    let mut found = Found::new();
    extend(&mut Player::at_start(entry), &[], &mut found);
    found.into_values().collect()
}

#[test]
#[ignore = "more"]
fn the_solution_wins_but_not_in_its_replay_and_doing_nothing_loses() {
    for entry @ Entry { spec, .. } in all() {
        let name = spec.name;
        let mut player = Player::at_start(entry);
        assert!(!player.view.by_hand, "{name} would open in the workbench");
        assert_eq!(player.verdict(), None, "{name} has a verdict at its start");

        // The goal of a guided challenge is what the algorithm would do by itself, given time.
        player.send(Command::Step { steps: if spec.guided { 0 } else { IDLE_STEPS } });
        assert!(!player.meets(spec.condition), "{name} is met by doing nothing");
        if player.view.step > player.challenge().start {
            let is_stepped = player.challenge().is_stepped();
            let reason =
                if is_stepped { "Only your own moves count here." } else { "You made no move." };
            assert_eq!(player.finish().headline, reason, "{name}");
        }

        // The worker refuses a move that is none of the challenge's gestures.
        player.send(Command::Solve);
        let verdict = player.finish();
        assert!(verdict.is_solved, "the moves do not win {name}: {verdict:?}");
        assert!(!verdict.ring.is_empty(), "the win of {name} marks nothing");

        if !player.view.broken_rules.is_empty() || spec.repair.is_some() {
            player.replay();
            assert_eq!(player.view.broken_rules, [], "{name}");
            assert_eq!(player.challenge().repair, None, "{name}");

            player.send(Command::Seek { step: verdict.step + IDLE_STEPS });
            assert!(!player.meets(spec.condition), "{name} is met despite its repair");
            player.send(Command::Undo);
            assert!(player.has_won(), "{name}");
        }
    }
}

/// The page uses a property's name as the key of its element, and panics if a key is repeated.
#[test]
fn no_challenge_or_scenario_lists_a_property_twice() {
    let scenarios = gallery(Language::English).protocols.into_iter().flat_map(|it| it.scenarios);
    let scenarios = scenarios.map(|scenario| Player::open(Command::Open { link: scenario.link }));

    for Player { view, .. } in all().into_iter().map(Player::at_start).chain(scenarios) {
        let listed = view.properties.iter().map(|property| &property.name).collect();
        for names in [listed, Vec::from_iter(&view.main_properties)] {
            let distinct = BTreeSet::from_iter(&names);
            assert_eq!(distinct.len(), names.len(), "{names:?} in {}", view.link);
        }
    }
}

/// Plays an attempt, prints its sentence, and returns whether it wins. It is an error if the step of
/// the verdict does not show why.
fn play(entry: Entry, moves: &[String]) -> Result<bool, String> {
    let Entry { spec, .. } = entry;
    let mut player = Player::at_start(entry);
    moves.iter().for_each(|next| player.gesture(next));

    let is_unfinished = player.challenge().accepts(Gesture::Deliver);
    let ChallengeVerdict { step, is_solved, headline, text, ring, .. } = player.finish();
    let about = format!("{} {}", spec.name, moves.join(";"));
    let result = if is_solved { format!("wins, marks {ring:?}") } else { "misses".to_owned() };
    println!("{about}: {result} at step {step}: {headline} | {text}");

    player.send(Command::Seek { step });
    let has_reason = if is_solved {
        player.meets(spec.stop.unwrap_or(spec.condition)) && !ring.is_empty()
    } else {
        is_unfinished || spec.unmet.iter().any(|(condition, _)| player.meets(condition))
    };
    if !has_reason {
        return Err(format!("{about}: step {step} shows no reason"));
    }

    if player.challenge().repair.is_some() {
        let ChallengeVerdict { step, headline, text, .. } = player.replay();
        println!("{about}: the replay pauses at step {step}: {headline} | {text}");
    }
    Ok(is_solved)
}

#[test]
fn a_sample_of_attempts_gets_reasons() {
    for entry in sample(puzzles()) {
        for next in sample(Player::at_start(entry).possible_moves()) {
            assert_eq!(play(entry, &[next]).err(), None);
        }
    }
}

/// With `--nocapture`, this prints the sentences of all attempts. `BIVALENT_CHALLENGE` selects the
/// challenges whose names begin with it.
#[test]
#[ignore = "slow"]
fn at_most_one_attempt_in_three_wins_and_every_miss_has_a_reason() {
    let prefix = std::env::var("BIVALENT_CHALLENGE").unwrap_or_default();
    let mut entries = puzzles();
    entries.retain(|entry| entry.spec.name.starts_with(&prefix));
    assert!(!entries.is_empty(), "no challenge with a budget begins with `{prefix}`");

    let mut faults = Vec::new();
    for entry in entries {
        let attempts = attempts(entry);
        let mut wins = 0;
        for moves in &attempts {
            match play(entry, moves) {
                Ok(is_won) => wins += usize::from(is_won),
                Err(fault) => faults.push(fault),
            }
        }

        let share = format!("{}: {wins} of {} attempts win", entry.spec.name, attempts.len());
        println!("{share}");
        // Its two backups are alike, so dropping either update is the same answer.
        let answers = if entry.spec.name == "primary-backup-stale-read" { wins / 2 } else { wins };
        if answers == 0 || 3 * answers > attempts.len() {
            faults.push(share);
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_send_is_judged_on_the_side_of_the_receive_where_it_was_drawn() {
    for (name, send, wins, reason) in [
        ("lamport-concurrent", "2:ask.2.send.3", true, "No path"),
        ("lamport-concurrent", "ask.2.send.3", false, "A path now leads"),
        ("lamport-chain", "2:ask.1.send.2", false, "before it heard from p0"),
        ("lamport-jump", "3:ask.1.send.2", false, "before it heard from p0"),
        ("lamport-inversion", "3:ask.1.send.2", true, "p1's send"),
    ] {
        let mut player = Player::at_start(named(name));
        player.gesture(send);
        let verdict = player.finish();
        assert!(verdict.is_solved == wins && verdict.headline.contains(reason), "{verdict:?}");

        let reloaded = Player::with_link(named(name), Some(player.view.link.clone()));
        assert_eq!(reloaded.verdict(), Some(&verdict));
        player.send(Command::Undo);
        assert!(player.challenge().accepts_moves, "{name}");
    }

    let mut player = Player::at_start(named("lamport-chain"));
    for refused in ["1:ask.1.send.2", "9:ask.1.send.2", "2:crash.1", "2:ask.9.send.2"] {
        let action = Move::Gesture(refused.to_owned());
        let answer = player.ask(Command::Perform { action, rules: FreePlay });
        assert_matches!(answer, Answer::Error { .. }, "{refused}");
    }
}

#[test]
fn every_send_in_a_challenge_of_the_clocks_is_judged_or_refused() {
    for name in ["send", "chain", "concurrent", "jump", "inversion"] {
        let entry = named(&format!("lamport-{name}"));
        let processes = Player::at_start(entry).view.processes.len();
        let links = (0..processes).flat_map(|from| (0..processes).map(move |to| (from, to)));

        for (from, to) in links.filter(|(from, to)| from != to) {
            let mut player = Player::at_start(entry);
            let action = Move::Gesture(format!("ask.{from}.send.{to}"));
            if let Answer::View(view) = player.ask(Command::Perform { action, rules: FreePlay }) {
                player.view = *view;
                assert_eq!(player.challenge().spent, 1, "{}", player.view.link);
                assert!(!player.finish().headline.is_empty(), "{}", player.view.link);
            }
        }
    }
}

#[test]
fn a_stale_read_at_either_backup_wins_and_its_replay_has_an_outcome() {
    for (drop, reader) in [("drop.0-1", "p1"), ("drop.0-2", "p2")] {
        let mut player = Player::at_start(named("primary-backup-stale-read"));
        player.gesture(drop);
        let verdict = player.finish();
        assert!(verdict.is_solved && verdict.headline.starts_with(reader), "{verdict:?}");

        assert!(player.replay().headline.contains("both reads"));
        assert!(player.meets("delivered(reply) = 2 and not linearizable is violated"));
    }
}

#[test]
fn the_weaker_powers_win_no_later_rung() {
    let crashes: fn(&RunView) -> Vec<String> =
        |view| view.processes.iter().map(|it| format!("crash.{}", it.id)).collect();
    let drops: fn(&RunView) -> Vec<String> =
        |view| view.messages.iter().map(|it| format!("drop.{}", it.id)).collect();
    let restarts: fn(&RunView) -> Vec<String> =
        |view| view.processes.iter().map(|it| format!("crash.{0};recover.{0}", it.id)).collect();

    for (name, powers, count) in [
        ("failures-omission", &[crashes][..], 3),
        ("failures-restart", &[crashes, drops][..], 5),
        ("failures-lie", &[crashes, drops, restarts][..], 8),
    ] {
        let spec = named(name).spec;
        let start = || Player::open(Command::Open { link: spec.start_link() });
        let view = start().view;
        let moves: Vec<String> = powers.iter().flat_map(|power| power(&view)).collect();
        assert_eq!(moves.len(), count, "{name}");

        // Free play allows the moves that the challenge does not offer.
        for act in moves {
            let mut player = start();
            player.send(Command::Act { act: act.clone() });
            player.send(Command::Step { steps: IDLE_STEPS });
            assert!(!player.meets(spec.condition), "{act} wins {name}");
        }
    }
}

#[test]
fn a_scripted_replay_reaches_its_stop_without_a_violation_in_either_order_of_the_moves() {
    for entry @ Entry { spec, .. } in all() {
        let Some(repair) = &spec.repair else { continue };
        let reversed = spec.moves.iter().rev().copied().collect();

        for moves in BTreeSet::from([spec.moves.to_vec(), reversed]) {
            // A process cannot restart before its crash.
            if moves[0].starts_with("recover") {
                continue;
            }
            let mut player = Player::at_start(entry);
            moves.iter().for_each(|next| player.gesture(next));
            player.finish();

            let verdict = player.replay();
            assert_eq!(verdict.headline, repair.result.0.say(Language::English));
            assert!(repair.stop.is_none_or(|stop| player.meets(stop)), "{}", spec.name);
            let is_safe =
                player.view.properties.iter().all(|it| it.verdict != VerdictStatus::Violated);
            assert!(is_safe, "{}", spec.name);
        }
    }
}

#[test]
fn another_win_replays_its_own_moves_to_their_first_difference() {
    let entry = named("pbft-small-quorum");
    let mut player = Player::at_start(entry);
    player.gesture("forge.0-1.request.4;forge.0-3.request.4");
    assert!(player.finish().is_solved);

    let verdict = player.replay();
    assert_eq!(player.view.difference.as_ref().and_then(|it| it.step), Some(verdict.step));
    assert_eq!(verdict.text, player.view.happened);
    assert!(player.view.link.contains("forge.0-1.request.4"));
    assert!(!player.challenge().accepts_moves);

    let reloaded = Player::with_link(entry, Some(player.view.link.clone()));
    assert_eq!(reloaded.verdict(), Some(&verdict));
}

#[test]
fn only_a_win_keeps_its_challenge_with_other_rules() {
    let mut player = Player::at_start(named("paxos-two-values"));
    for next in ["crash.0", "recover.0"] {
        player.gesture(next);
        assert_eq!(player.challenge().repair, None);
        let early = player.ask(Command::Perform { action: Move::Setting, rules: FreePlay });
        assert_matches!(early, Answer::Error { .. });

        let settings = vec![("bug".into(), "none".into())];
        assert!(player.refuses(Command::Switch { settings, is_on: true }));
    }

    player.send(Command::Solve);
    let settings = vec![("bug".into(), "ignore-votes".into())];
    assert!(player.refuses(Command::Switch { settings, is_on: false }));
}

/// Makes the hinted moves of a guided challenge until it ends.
fn follow_hints(player: &mut Player) {
    while player.verdict().is_none() {
        let ChallengeView { hint, next_move, .. } = player.challenge().clone();
        assert!(!hint.is_empty(), "no hint in {}", player.view.link);
        player.make(next_move.expect("a hint has its move"));
        assert!(!player.view.happened.is_empty(), "no reason in {}", player.view.link);
    }
}

#[test]
fn the_hints_win_a_guided_challenge_after_a_detour() {
    for entry in sample(guided()) {
        let mut player = Player::at_start(entry);
        let detour = player.possible_moves().pop().expect("a first move");
        player.gesture(&detour);
        if player.verdict().is_some_and(|verdict| !verdict.is_solved) {
            player.send(Command::Undo);
        }

        follow_hints(&mut player);
        assert!(player.has_won(), "{} after {detour}", entry.spec.name);
    }
}

/// With `--nocapture`, this prints the reason for every click.
#[test]
#[ignore = "slow"]
fn every_order_of_guided_clicks_ends_in_a_win_or_a_stated_miss() {
    fn explore(
        entry: Entry,
        player: &mut Player,
        seen: &mut BTreeSet<Vec<String>>,
        made: &[String],
    ) {
        let link = player.view.link.clone();
        if let Some(verdict) = player.verdict() {
            let is_stated =
                |(_, text): &(_, Phrase)| text.say(Language::English) == verdict.headline;
            return assert!(verdict.is_solved || entry.spec.unmet.iter().any(is_stated), "{link}");
        }
        assert!(!player.challenge().hint.is_empty(), "no hint in {link}");

        for next in player.possible_moves() {
            player.gesture(&next);
            println!("{} {next}: {}", entry.spec.name, player.view.happened);

            // Clicks at different processes commute, so one order stands for all that give each
            // process the same sequence.
            let process = player.last_process();
            let mut longer = [made, &[format!("{process:?} {next}")]].concat();
            longer.sort_by(|a, b| a.split(' ').next().cmp(&b.split(' ').next()));
            if seen.insert(longer.clone()) {
                explore(entry, player, seen, &longer);
            }
            player.send(Command::Undo);
        }
    }

    for entry in guided() {
        explore(entry, &mut Player::at_start(entry), &mut BTreeSet::new(), &[]);
    }
}

#[test]
fn a_harmful_click_ends_a_guided_attempt_at_once() {
    let mut player = Player::at_start(named("paxos-guide-rival"));
    player.gesture("next.0-6");
    assert_eq!(player.finish().headline, "p1 had not heard of ballot 6, so it voted for X.");
    assert!(!player.challenge().accepts_moves);
}

#[test]
fn a_click_is_explained_by_its_first_step_that_sends() {
    let mut player = Player::at_start(named("paxos-guide-ask"));
    follow_hints(&mut player);
    assert!(player.view.happened.starts_with("p0 sends Accept"), "{}", player.view.happened);
    assert_eq!(player.view.rules, ["propose"]);

    let mut player = Player::at_start(named("pbft-guide-confirm"));
    player.gesture("next.2-5;next.3-5;next.0-4");
    assert!(player.view.happened.contains("executes X"), "{}", player.view.happened);
}

#[test]
fn a_batch_is_offered_while_its_messages_exist_and_is_undone_as_one_move() {
    let mut player = Player::at_start(named("pbft-guide-carry-over"));
    let batch = "next.2-8;next.3-8";
    assert_eq!(player.possible_moves(), [batch]);

    player.gesture(batch);
    assert_eq!(player.possible_moves(), ["next.1-8", "next.1-9"]);
    assert_eq!(player.challenge().spent, 1);

    player.send(Command::Undo);
    assert_eq!(player.possible_moves(), [batch]);
    assert!(!player.view.can_undo);
}

#[test]
fn a_guided_challenge_has_only_the_timers_of_its_solution() {
    let entry = named("raft-guide-elect");
    let mut player = Player::at_start(entry);
    assert_eq!(player.possible_moves(), ["fire.0-1"]);

    let other = Command::Perform { action: Move::Gesture("fire.1-1".into()), rules: FreePlay };
    assert_matches!(player.ask(other), Answer::Error { .. });
}

#[test]
fn an_unlisted_challenge_is_not_in_the_catalog() {
    let catalog = catalog(&gallery(Language::English), Vec::new(), &[], Language::English);
    for Entry { ladder, index, spec } in all() {
        let is_listed = (index as usize) < catalog.ladder(ladder).expect(ladder).steps.len();
        assert_eq!(catalog.challenge(spec.name).is_some(), is_listed, "{}", spec.name);
        assert!(!(spec.guided && is_listed), "{} would earn a star", spec.name);
    }
}

#[test]
fn a_local_read_is_only_sequentially_consistent_and_one_through_the_log_is_linearizable() {
    let verdicts = |player: &Player| {
        ["linearizable", "sequential"].map(|name| {
            player
                .view
                .properties
                .iter()
                .find(|property| property.name == name)
                .expect(name)
                .verdict
        })
    };

    let mut player = Player::at_start(named("log-local-read"));
    player.send(Command::Solve);
    assert_eq!(verdicts(&player), [VerdictStatus::Violated, VerdictStatus::Holds]);

    player.make(Move::Setting);
    assert_eq!(verdicts(&player), [VerdictStatus::Holds; 2]);
    let log = player.view.log.expect("the program shows its log");
    assert_eq!((log.index_title.as_str(), log.rows.len()), ("entries", 3));
}

#[test]
fn the_ring_with_three_privileges_returns_to_one() {
    let privileges =
        |player: &Player| player.view.processes.iter().filter(|it| it.is_leader()).count();
    let mut player = Player::at_start(named("ring-three-privileges"));
    player.send(Command::Solve);
    assert_eq!(privileges(&player), 3);

    player.send(Command::Step { steps: IDLE_STEPS });
    assert!(privileges(&player) <= 1 && player.meets("eventually_one_privilege is holds"));
}

#[test]
fn no_move_takes_a_challenge_back_in_time() {
    for wait in [0, 3, 12] {
        let mut accepted = 0;
        for entry in sample(all()) {
            let mut player = Player::at_start(entry);
            player.send(Command::Step { steps: wait });

            let (before, earlier) = (player.view.step, accepted);
            let solution = entry.spec.moves.first().map(|it| (*it).to_owned());
            for next in sample(player.possible_moves()).chain(solution) {
                let action = Move::Gesture(next.clone());
                if let Answer::View(view) = player.ask(Command::Perform { action, rules: FreePlay })
                {
                    assert!(view.step > before, "{next} at step {before} of {}", entry.spec.name);
                    player.send(Command::Undo);
                    accepted += 1;
                }
            }
            // Only a challenge that has been played on can be too late for every move.
            assert!(wait > 0 || accepted > earlier, "{} refuses every move", entry.spec.name);
        }
        assert!(accepted > 0, "every move is refused after {wait} steps");
    }
}

#[test]
fn exactly_the_third_crash_stops_paxos_and_a_late_one_is_refused() {
    let entry = named("paxos-no-majority");
    let mut player = Player::at_start(entry);
    for (crash, wins) in [("crash.1", false), ("crash.3", false), ("crash.2", true)] {
        player.gesture(crash);
        assert_eq!(player.has_won(), wins, "{}", player.view.link);
    }

    let published =
        "#v1/paxos?proposers=1&backoff=on&name=opening&do=3:crash.1;crash.3;crash.2&at=5";
    assert!(Player::with_link(entry, Some(published.to_owned())).has_won());

    let mut player = Player::at_start(entry);
    player.gesture("crash.1");
    player.gesture("crash.2");
    let miss = player.finish();
    assert_eq!(miss.headline, "A majority is still running, so X is chosen.");

    player.send(Command::Seek { step: miss.step });
    let action = Move::Gesture("crash.3".into());
    assert!(player.refuses(Command::Perform { action, rules: FreePlay }));
}

#[test]
fn every_challenge_is_in_a_ladder_and_has_its_own_names_and_valid_conditions() {
    let listed: BTreeSet<&str> = all().iter().map(|entry| entry.spec.name).collect();
    let mut names = BTreeSet::new();
    for protocol in AnyProtocol::ALL {
        for exercise in protocol.content().exercises {
            assert!(names.insert(exercise.name), "{} is used twice", exercise.name);
        }
    }

    let screens = AnyProtocol::ALL.iter().filter_map(|protocol| protocol.screen());
    for spec in screens.flat_map(|screen| screen.challenges).chain(PAGE_CHALLENGES) {
        for name in spec.replaces.iter().chain([&spec.name]) {
            assert!(names.insert(name), "{name} is used twice");
        }
        assert!(listed.contains(spec.name), "{} is in no ladder", spec.name);
        for (condition, _) in spec.unmet {
            assert_eq!(condition.parse::<Condition>().err(), None, "{}", spec.name);
        }
    }
}

#[test]
fn every_puzzle_has_a_short_lead() {
    for Entry { spec, .. } in all().into_iter().filter(|it| !it.spec.guided) {
        let lead = spec.lead.expect(spec.name).say(Language::English);
        assert!(lead.chars().count() <= MAX_LEAD_LENGTH, "{}: {lead}", spec.name);
    }
}

#[test]
fn a_win_by_a_lie_says_and_shows_who_was_told_what() {
    let mut player = Player::at_start(named("pbft-equivocate"));
    player.send(Command::Solve);

    let moves: Vec<&str> = player.view.screen.acted.iter().map(|it| it.text.as_str()).collect();
    assert_eq!(moves, ["p0 tells p2: Y.", "p0 tells p3: Y."]);
    assert_eq!(player.view.screen.pictures, [ViewKind::Network, ViewKind::Phases]);
    assert_eq!(player.view.opens.0, ViewKind::Phases);
}

#[test]
fn every_published_name_opens_a_challenge() {
    let catalog = catalog(&gallery(Language::English), Vec::new(), &[], Language::English);
    let opened = |name| {
        let (ladder, index) = catalog.challenge(name)?;
        let (ladder, index) = (ladder.name.clone(), index as u32);
        let player = Player::open(Command::Challenge { ladder, index, link: None });
        Some(player.challenge().name.clone())
    };

    for name in PUBLISHED_NAMES.split_whitespace() {
        assert!(opened(name).is_some(), "{name} opens nothing");
    }
    assert_eq!(opened("chord-detour").as_deref(), Some("kademlia-detour"));
    assert_eq!(opened("memory-two-flips").as_deref(), Some("failures-flip"));

    for ladder in LADDERS.iter().filter(|ladder| ladder.page.is_some()) {
        let page = catalog.algorithm(ladder.name).expect(ladder.name);
        assert_eq!(catalog.ladder(&page.name).and_then(|it| it.title.as_ref()), Some(&page.title));
        assert!(Link::read(&page.link).is_ok(), "{}", ladder.name);
    }
}

#[test]
fn time_stands_still_until_the_budget_is_spent() {
    let mut player = Player::at_start(named("paxos-two-values"));
    let start = player.view.step;
    assert!(player.view.losses.is_empty() && player.view.screen.acted.is_empty());

    player.gesture("crash.1");
    let challenge = player.challenge();
    assert_eq!((challenge.spent, challenge.moment), (1, Some(start + 1)));
    assert_eq!(challenge.verdict, None);
    assert_eq!(challenge.next_move, Some(Move::Gesture("recover.1".into())));

    player.send(Command::Undo);
    player.send(Command::Undo);
    assert_eq!((player.view.step, player.challenge().spent), (start, 0), "the start stays");

    player.gesture("crash.0");
    assert_eq!(player.challenge().next_move, None, "the solution is out of reach");
    player.gesture("recover.0");
    assert!(!player.finish().is_solved && !player.challenge().accepts_moves);
}

#[test]
fn a_move_is_refused_if_it_is_no_gesture_of_the_challenge_or_comes_late() {
    let mut player = Player::at_start(named("paxos-adopt"));
    let mut refuses = |next: Move, steps| {
        player.send(Command::Step { steps });
        let answer = player.ask(Command::Perform { action: next, rules: FreePlay });
        matches!(answer, Answer::Error { .. })
    };

    assert!(refuses(Move::Gesture("lag.1.600".into()), 0));
    assert!(refuses(Move::Button("crash".into()), 0));
    assert!(refuses(Move::Gesture("crash.0;crash.1".into()), 0));
    assert!(refuses(Move::Gesture("crash.1".into()), 1));
}

#[test]
fn a_win_stops_on_its_event_and_marks_its_process() {
    let mut player = Player::at_start(named("raft-lose-committed"));
    player.send(Command::Solve);

    let verdict = player.finish();
    assert_eq!(verdict.ring, [2]);
    for (step, is_met) in [(verdict.step - 1, false), (verdict.step, true)] {
        player.send(Command::Seek { step });
        assert_eq!(player.meets("leader-completeness is violated"), is_met);
    }
}

#[test]
fn a_challenge_refuses_every_edit_that_it_does_not_offer() {
    let regressions = ["mutex-bystander", "mutex-lost-message", "commit-in-doubt"].map(named);
    for entry in sample(all()).chain(regressions) {
        let mut player = Player::at_start(entry);
        let (step, pause) = (player.view.step, || "pause.1".to_owned());
        let edits = [
            Command::Redeliver { message: "0-1".into(), step },
            Command::Redeliver { message: "0-1".into(), step: step + 1 },
            Command::Send { from: 0, to: 1, sent: 1, arrival: 2 },
            Command::Act { act: pause() },
            Command::Intervene { act: pause() },
            Command::Perform { action: Move::Gesture(pause()), rules: Paused },
            Command::Perform { action: Move::Gesture(pause()), rules: Workbench },
            Command::Set { parameter: "seed".into(), value: "99".into() },
            Command::Switch { settings: vec![("seed".into(), "99".into())], is_on: false },
            Command::Branch { branch: 0 },
        ];
        for edit in edits {
            assert!(player.refuses(edit.clone()), "{}: {edit:?}", entry.spec.name);
        }
        assert_eq!(player.challenge().spent, 0, "{}", entry.spec.name);
    }
}

#[test]
fn a_challenge_accepts_its_own_moves_from_any_command_and_can_be_left() {
    let mut player = Player::at_start(named("paxos-two-values"));
    player.send(Command::Act { act: "crash.1".into() });
    player.send(Command::Note { text: "Look here".into() });
    assert_eq!(player.challenge().spent, 1);

    player.send(Command::Solve);
    player.send(Command::Fork { link: player.view.link.clone() });
    assert_eq!(player.view.challenge, None, "a counterexample of the search is no solution");
    player.send(Command::Act { act: "pause.2".into() });
}

#[test]
fn the_link_of_a_win_is_judged_as_a_win() {
    let entry = named("one-hop-second-try");
    let mut player = Player::at_start(entry);
    player.send(Command::Solve);

    let mut reader = Player::with_link(entry, Some(player.view.link.clone()));
    assert!(reader.has_won());
    assert_eq!(reader.verdict(), player.verdict());

    reader.send(Command::Undo);
    assert_eq!(reader.challenge().spent, 0);
}
