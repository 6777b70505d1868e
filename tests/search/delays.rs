//! Tests the simulated runs of a program, and the checks that a tick needs besides the properties.

use crate::figures::editor;
use bivalent::export::{Film, fix_verdicts, resolve_block};
use bivalent::session::{Link, Session, open};
use bivalent::wire::link::figure::Figure;
use bivalent::wire::link::fragment::{LinkFragment, pack};
use bivalent::wire::{
    BandToken, ColourTheme, Conclusion, PropertyResult, SearchRound, SearchTarget, Verdict,
    VerdictStatus, describe_latency,
};
use bivalent::words::Language::English;
use bivalent_portfolio::SearchPortfolio;
use std::assert_matches;

const LEASE: &str = include_str!("../programs/designs/lease.py");
const ORPHAN: &str = include_str!("../programs/designs/orphan.py");
const RECOVERY: &str = include_str!("../programs/designs/recovery.py");
const RETRY: &str = include_str!("../programs/designs/retry.py");
const SKIPS: &str = include_str!("../programs/designs/skip-adopted.py");
const WAITS: &str = include_str!("../programs/designs/wait-adopted.py");

/// A message is stale if it arrives more than `LIMIT` milliseconds after it was sent.
const STALE: &str = "processes: assume = 2
links: assume = 'reliable'
crashes: assume = 0
is_stale = False
def on_start():
    if me == 0:
        send(1, 'news', now())
def on_news(sender, sent):
    is_stale = now() - sent > LIMIT
def never_stale(processes):
    return processes[1].is_stale
";

/// A client cancels its request after `LIMIT` milliseconds, and the cancellation can overtake it.
const OVERTAKEN: &str = "processes: assume = 2
links: assume = 'reliable'
crashes: assume = 0
is_cancelled = False
is_late = False
async def on_start():
    if me == 0:
        send(1, 'request')
        await sleep(LIMIT)
        send(1, 'cancel')
def on_request(sender):
    is_late = is_cancelled
def on_cancel(sender):
    is_cancelled = True
def never_late(processes):
    return processes[1].is_late
";

/// A server ignores duplicates for `LIMIT` milliseconds.
const DEDUPLICATED: &str = "processes: assume = 2
links: assume = 'duplicating'
crashes: assume = 0
seen_at = None
charges = 0
def on_start():
    if me == 0:
        send(1, 'charge')
def on_charge(sender):
    if seen_at is None or now() - seen_at > LIMIT:
        seen_at = now()
        charges += 1
def never_twice(processes):
    return processes[1].charges > 1
";

/// A server grants a lease of 5 s, and forgets it when it restarts.
const FORGETS: &str = "processes: assume = 2
links: assume = 'reliable'
crashes: assume = 1, 'recover'
correct: assume = 1
free_at = 0
grants = []
async def on_start():
    if me == 1:
        for _ in range(2):
            granted_at = await call(0, 'acquire')
            if granted_at is not None:
                grants.append(granted_at)
            await sleep(1000)
def on_acquire(sender):
    if now() >= free_at:
        free_at = now() + 5000
        return now()
def never_overlapping(processes):
    times = processes[1].grants
    return len(times) == 2 and times[1] - times[0] < 5000
";

/// A client retries once. The server calls `now()` only with the setting `logs`.
const RETRIES: &str = "processes: assume = 2
links: assume = 'lossy'
crashes: assume = 0
logs: setting = False
served = 0
async def on_start():
    if me == 0:
        try:
            await call(1, 'serve', timeout=1000)
        except TimeoutError:
            send(1, 'serve')
def on_serve(sender):
    served += 1
    if logs:
        log(now())
def never_twice(processes):
    return processes[1].served > 1
";

/// p0 saves an order, and publishes it 100 ms later.
const PUBLISHES: &str = "processes: assume = 2
links: assume = 'reliable'
crashes: assume = 1, 'recover'
correct: assume = 1
saved_at: disk = None
is_published = False
async def on_start():
    if me == 0 and saved_at is None:
        saved_at = now()
        await sleep(100)
        send(1, 'event')
def on_event(sender):
    is_published = True
def eventually_published(processes):
    return processes[1].is_published
";

/// p0 sends its value to all processes. The program logs the time.
const TELLS: &str = "processes: assume = 3
links: assume = 'reliable'
crashes: assume = 1
correct: assume = 0
def on_start():
    log(now())
    propose(1)
    if me == 0:
        send(everyone, 'value', 1)
def on_value(sender, value):
    decide(value)
";

/// A lock expires after five minutes. A greeting that takes over 100 ms misses an unrelated goal.
const EXPIRES: &str = "processes: assume = 2
crashes: assume = 0
is_released = False
is_patient = True
is_greeted = False
def on_start():
    if me == 0:
        set_timer('expiry', 300_000)
        set_timer('greeting', 100)
    else:
        send(0, 'release')
        send(0, 'hello')
def on_release(sender):
    is_released = True
def on_expiry():
    assert is_released, 'The lock has one holder'
def on_greeting():
    is_patient = False
def on_hello(sender):
    is_greeted = is_patient
def eventually_greeted(processes):
    return processes[0].is_greeted
";

/// A write is stale if it has read its value within 10 ms of the start, and arrives a minute later.
const FAST_THEN_SLOW: &str = "processes: assume = 2
links: assume = 'reliable'
crashes: assume = 0
is_stale = False
async def on_start():
    if me == 0:
        await call(1, 'read')
        send(1, 'write', now())
def on_read(sender):
    pass
def on_write(sender, read_at):
    is_stale = read_at < 10 and now() > 60_000
def never_stale(processes):
    return processes[1].is_stale
";

fn program(source: &str) -> Box<Session> {
    open(&format!("#v1/own?code={}", pack(source))).expect("the program opens")
}

/// Runs the automatic search for a few rounds. Also returns the rounds.
fn search(run: &Session) -> (SearchPortfolio, Vec<SearchRound>) {
    search_for(run, 4)
}

fn search_for(run: &Session, count: u32) -> (SearchPortfolio, Vec<SearchRound>) {
    let mut portfolio =
        SearchPortfolio::new(SearchTarget::Violation, None).with_max_searches(count);
    let mut rounds = Vec::new();
    while let Some((nth, round)) = portfolio.assign_next_search() {
        let result = run.search(SearchTarget::Violation, round, English);
        portfolio.record_result(nth, result.expect("it is searched"));
        rounds.push(round);
    }
    assert!(portfolio.is_over());
    (portfolio, rounds)
}

fn verdict(source: &str) -> Verdict {
    search(&program(source)).0.verdict()
}

fn cause(source: &str) -> String {
    search(&program(source)).0.counterexample().expect("a counterexample").cause.clone()
}

fn figure(source: &str) -> String {
    resolve_block(source, English, &|_| Err(String::new())).expect("a block").link
}

/// Checks the run of a link and its sentence. Its program fails if a message takes more than `limit`
/// milliseconds.
fn assert_names_delay(link: &str, sentence: &str, limit: u32) {
    let scenario = Link::read(link).expect("a link").scenario;
    let actions: Vec<_> = scenario.interventions.iter().map(ToString::to_string).collect();
    assert!(actions.iter().all(|it| !it.contains("fire")), "{limit}: {actions:?}");

    let mut run = open(link).expect("it opens");
    run.seek(scenario.at);
    assert!(
        run.first_property_with_status(VerdictStatus::Violated).is_some(),
        "{limit}: {actions:?}"
    );
    assert_eq!(run.view(English).warnings, [""; 0]);

    let film = Film::record(link, English).expect("a figure");
    let picture = film.frame(film.frame_count() - 1, ColourTheme::Light).svg;
    let mut durations = (31..=60).map(|nth| describe_latency(limit / 30 * nth, English));
    let named = durations.find(|it| sentence.contains(&format!("if a message takes {it}.")));
    let named = named.unwrap_or_else(|| panic!("{limit}: {sentence}"));
    assert!(picture.contains(&format!(">{named}<")), "{limit}: no arrow says {named}");

    let events = run.events(1, scenario.at, English).events;
    let ending = format!("is delayed, and takes {named}.");
    assert!(events.iter().any(|it| it.text.ends_with(&ending)), "{limit}: no caption says {named}");
}

#[test]
#[ignore = "more"]
fn failure_of_original_and_fix_names_a_delay_just_above_the_limit() {
    for source in [STALE, OVERTAKEN, DEDUPLICATED] {
        for limit in [300, 3_000, 30_000, 300_000] {
            let check = editor::check(&source.replace("LIMIT", &limit.to_string()));
            assert_names_delay(&check.figure.expect("a figure").link, &check.detail, limit);

            let source = source.replace("LIMIT", &format!("({limit} if longer else 100)"));
            let link = figure(&format!("longer: setting = False  # fix: Wait longer\n{source}"));
            let (_, fix) = fix_verdicts(&link, English).pop().expect("a fix");
            assert_eq!(fix.status, VerdictStatus::Violated);

            let what_ifs = Figure::of_link(&link).what_ifs.unwrap_or_default();
            let fields = LinkFragment::read(&link).expect("a link");
            assert_names_delay(&what_ifs[0].link(&fields), &fix.broken, limit);
        }
    }
}

#[test]
fn latency_of_a_second_or_more_is_rounded_to_tenths() {
    let described = [999, 1000, 1400, 1999, 13_039].map(|it| describe_latency(it, English));
    assert_eq!(described, ["999 ms", "1 s", "1.4 s", "2 s", "13 s"]);
}

#[test]
fn sentence_describes_the_faults_and_delays_of_the_run() {
    for (source, ending) in [
        (STALE.replace("LIMIT", "0"), ". It fails without any slow message."),
        (
            OVERTAKEN.replace("LIMIT", "5500"),
            ". It fails if a message takes 6 s. Shorter delays may be enough.",
        ),
        (
            DEDUPLICATED.replace("LIMIT", "250"),
            ". With 1 duplicate, it fails if a message takes 300 ms. Shorter delays may be enough.",
        ),
        (FORGETS.to_owned(), ". With 1 crash, it fails without any slow message."),
        (RETRIES.to_owned(), ". With 1 lost message, it fails without any slow message."),
    ] {
        let cause = cause(&source);
        assert!(cause.ends_with(ending), "{cause}");
    }

    let without_timer = cause(&OVERTAKEN.replace("await sleep(LIMIT)", "pass"));
    assert!(!without_timer.contains("fails"), "{without_timer}");
}

#[test]
fn counterexample_has_several_slow_messages_only_if_it_needs_them() {
    let round_trip = "processes: assume = 2\nlinks: assume = 'reliable'\ncrashes: assume = 0\n\
        is_late = False\n\
        def on_start():\n    if me == 0:\n        send(1, 'ping', now())\n\
        def on_ping(sender, sent):\n    send(0, 'pong', now() - sent, now())\n\
        def on_pong(sender, there, sent):\n    back = now() - sent\n    is_late = CONDITION\n\
        def never_late(processes):\n    return processes[0].is_late\n";
    for (condition, expected) in [
        ("there + back > 3500", "if a message takes 4 s."),
        ("min(there, back) > 1500", "if 2 messages take up to 2 s."),
    ] {
        let cause = cause(&round_trip.replace("CONDITION", condition));
        assert!(cause.contains(expected), "{cause}");
    }
}

#[test]
#[ignore = "more"]
fn simulation_has_no_fault_or_delay_that_the_program_rules_out() {
    let on_time = format!("timers: assume = 'on time'\n{}", STALE.replace("LIMIT", "250"));
    for (source, has_delays) in [
        (on_time, false),
        (STALE.replace("LIMIT", "2000500"), true),
        (DEDUPLICATED.replace("LIMIT", "250").replace("'duplicating'", "'lossy'"), true),
        (FORGETS.replace("correct: assume = 1", "correct: assume = 0, 1"), true),
        (FORGETS.replace("'recover'", "'stop'"), true),
    ] {
        let summary = search(&program(&source)).0.summary(English);
        assert_eq!(summary.conclusion, Conclusion::Unproved, "{source}");
        assert!(summary.text.contains("reads its clock"), "{}", summary.text);

        let limits = "only in their first 150 steps, by at most 2000 s.";
        assert_eq!(summary.text.contains(limits), has_delays, "{}", summary.text);
    }
}

#[test]
fn simulated_run_must_reach_its_goals_despite_the_declared_faults() {
    let lossy = PUBLISHES.replace("'reliable'", "'lossy'").replace("1, 'recover'", "0");
    for (source, faults) in [
        (PUBLISHES, "With 1 crash,"),
        (&lossy, "With 1 lost message,"),
        // The crash interrupts the sending, so that even a reliable link delivers nothing.
        (&TELLS.replace("correct: assume = 0\n", ""), "With 1 crash and 1 lost message,"),
    ] {
        let simulated =
            program(source).search(SearchTarget::Violation, SearchRound::Delays, English);
        let cause = simulated.ok().and_then(|it| it.finding).expect("a counterexample").cause;
        assert!(cause.contains(faults), "{cause}");
    }
}

#[test]
#[ignore = "more"]
fn missed_goal_is_shown_without_faults_if_a_delay_suffices() {
    let cause = cause(&PUBLISHES.replace("is_published = True", "is_published = now() < 5500"));
    assert!(cause.contains("It fails if a message takes 6 s."), "{cause}");
}

#[test]
#[ignore = "more"]
fn simulated_goal_counts_after_earlier_faults_if_they_are_declared_and_over() {
    for (actions, counts) in [
        ("crash.0;recover.0", true),
        ("crash.1;recover.1;crash.0;recover.0", false),
        ("crash.0", false),
    ] {
        let mut run = program(PUBLISHES);
        run.act(actions).expect("it is possible");
        let simulated = run.search(SearchTarget::Violation, SearchRound::Delays, English);
        assert_eq!(simulated.expect("it is searched").finding.is_some(), counts, "{actions}");
    }
}

#[test]
#[ignore = "more"]
fn goal_counts_after_earlier_faults_only_if_they_are_declared() {
    for (actions, conclusion) in [
        ("crash.0;recover.0", Conclusion::Refuted),
        ("crash.0", Conclusion::Refuted),
        ("crash.1;recover.1;crash.0;recover.0", Conclusion::Unproved),
        ("crash.0;recover.0;crash.0;recover.0", Conclusion::Unproved),
    ] {
        let mut run = program(PUBLISHES);
        run.act(actions).expect("it is possible");
        assert_eq!(search(&run).0.verdict().conclusion(), conclusion, "{actions}");
    }
}

#[test]
#[ignore = "more"]
fn simulation_exempts_crashed_processes_like_the_model_checker() {
    let stops = PUBLISHES.replace("'recover'", "'stop'");
    for source in [
        TELLS.to_owned(),
        TELLS.replace("crashes: assume = 1", "crashes: assume = 1, 'stop'"),
        stops.replace("return ", "return processes[0].crashed or "),
        // This goal is not evaluated once p1 has crashed.
        stops.replace("correct: assume = 1", "correct: assume = 0"),
    ] {
        assert_eq!(verdict(&source).conclusion(), Conclusion::Unproved, "{source}");
    }
}

#[test]
#[ignore = "more"]
fn missed_goal_hides_no_violation_of_safety() {
    let logs = |source: &str| source.replace("on_start():\n", "on_start():\n    log(now())\n");
    // No simulation delays a message from a process to itself, so only the model checker finds this.
    let is_local = EXPIRES
        .replace("        send(0, 'release')\n", "")
        .replace("    else:", "        send(0, 'release')\n    else:");

    for source in [EXPIRES, &logs(EXPIRES), &is_local, &logs(&is_local)] {
        let (portfolio, _) = search_for(&program(source), 16);
        let found = portfolio.counterexample().expect("a counterexample");
        assert!(!found.is_liveness, "{source}\n{}", found.cause);
    }
}

#[test]
fn slow_run_may_hurry_its_other_messages() {
    let cause = cause(FAST_THEN_SLOW);
    assert!(cause.contains("It fails if a message takes"), "{cause}");
}

#[test]
fn only_a_failure_with_timers_pays_for_the_thorough_simulation() {
    let is_thorough = |source: &str| search(&program(source)).1.contains(&SearchRound::MoreDelays);
    assert!(is_thorough(&OVERTAKEN.replace("LIMIT", "250")));
    assert!(!is_thorough(&OVERTAKEN.replace("await sleep(LIMIT)", "pass")));
    assert!(!is_thorough(&OVERTAKEN.replace("LIMIT", "250").replace("= is_cancelled", "= False")));
}

#[test]
#[ignore = "more"]
fn only_a_search_that_reads_the_clock_loses_its_tick() {
    let safe = RETRIES.replace("served > 1", "served > 2");
    let reliable = safe.replace("'lossy'", "'reliable'");
    let goal = |count| {
        format!(
            "{reliable}def eventually_served(processes):\n    return processes[1].served >= {count}\n"
        )
    };
    for (source, conclusion) in [
        (safe, Conclusion::Verified),
        (goal(1), Conclusion::Verified),
        (goal(2), Conclusion::Refuted),
    ] {
        assert_eq!(verdict(&source).conclusion(), conclusion, "{source}");
        if conclusion == Conclusion::Verified {
            let logs = source.replace("setting = False", "setting = True");
            assert_eq!(verdict(&logs).conclusion(), Conclusion::Unproved, "{logs}");
        }
    }
}

#[test]
fn delayed_message_that_is_delivered_early_has_no_duration() {
    let source = OVERTAKEN.replace("LIMIT", "250");
    for (actions, is_slow) in [("delay.0-1.500", true), ("delay.0-1.500;next.0-1", false)] {
        let mut run = program(&source);
        run.act(actions).expect("it is possible");
        let labels = run.view(English).value_bands.expect("bands").messages;
        assert_eq!(BandToken::has_duration(&labels[0].tokens), is_slow);
    }
}

#[test]
fn long_sleep_ends_the_checks_and_names_its_limit() {
    let mut run = program(&OVERTAKEN.replace("LIMIT", "19 * 24 * 3600 * 1000"));
    let properties = run.view(English).properties;
    assert!(properties.iter().all(|it| it.verdict == VerdictStatus::Unknown), "{properties:?}");
    let error = &properties[0].why;
    assert!(error.contains("`sleep`") && error.contains("1,000,000"), "{error}");
}

#[test]
fn long_duration_gives_no_proof_and_keeps_its_advice() {
    for (statement, handler) in [
        ("await sleep(LONG)", ""),
        ("await call(1, 'cancel', timeout=LONG)", ""),
        ("await wait_until(lambda: is_late, timeout=LONG)", ""),
        ("set_timer('retry', LONG)", "def on_retry():\n    pass\n"),
    ] {
        let statements = format!(
            "await sleep(1)\n        try:\n            {statement}\n        \
             except TimeoutError:\n            pass"
        );
        let source = OVERTAKEN.replace("await sleep(LIMIT)", &statements);
        let run = program(&format!("LONG = 30 * 60_000\n{source}{handler}"));

        let summary = search(&run).0.summary(English);
        let text = &summary.text;
        assert_eq!(summary.conclusion, Conclusion::Unproved, "{text}");
        assert!(text.contains("Line 12") && text.contains("Divide all durations"), "{text}");
    }
}

fn fixes(source: &str) -> Vec<bivalent::wire::link::what_if::JudgedFix> {
    fix_verdicts(&figure(source), English).into_iter().map(|(_, fix)| fix).collect()
}

#[test]
fn fixes_of_a_program_that_reads_its_clock_are_judged_without_a_failure() {
    let source = STALE.replace("LIMIT", "(250 if strict else 3000000)");
    let [fix] = &fixes(&format!("strict: setting = False  # fix: Strict\n{source}"))[..] else {
        panic!("one fix")
    };
    assert_eq!(fix.status, VerdictStatus::Violated);
    assert!(fix.text.contains("It fails if a message takes 300 ms."), "{}", fix.text);
}

#[test]
#[ignore = "more"]
fn fix_that_fails_only_with_timers_out_of_order_says_so() {
    let source = "processes: assume = 1\ncrashes: assume = 0\n\
        longer: setting = False  # fix: Expire later\nis_expired = False\nis_late = False\n\
        def on_start():\n    set_timer('write', 50)\n    set_timer('expire', 100 if longer else 10)\n\
        def on_expire():\n    is_expired = True\n\
        def on_write():\n    is_late = is_expired\n\
        def never_late(processes):\n    return processes[0].is_late\n";
    let fix = fixes(source).pop().expect("a fix");
    assert_eq!(fix.status, VerdictStatus::Violated);
    assert!(fix.broken.contains("a longer timer to fire before a shorter one"), "{}", fix.broken);
}

#[test]
#[ignore = "more"]
fn fix_whose_replay_forces_a_timer_is_shown_with_true_times() {
    let fix = fixes(LEASE).pop().expect("a fix");
    assert_eq!(fix.status, VerdictStatus::Violated);
    assert!(fix.broken.contains("messages take up to"), "{}", fix.broken);
}

#[test]
fn restarted_process_reads_the_current_time() {
    let source = "processes: assume = 1\nstarted = None\n\
        async def on_start():\n    started = now()\n    await sleep(700)\n";
    let mut run =
        open(&format!("#v1/own?code={}&do=2:crash.0;recover.0", pack(source))).expect("it opens");
    run.seek(3);
    assert_eq!(run.view(English).processes[0].state[0].value, "700");
}

#[test]
fn replay_that_breaks_the_assumptions_refutes_no_fix() {
    let source = "processes: assume = 2\nlinks: assume = LINKS\ncrashes: assume = 0\n\
        other: setting = False\ngot = 0\n\
        def on_start():\n    if me == 0:\n        send(1, 'mail')\n\
        def on_mail(sender):\n    got += 1\n\
        def never_twice(processes):\n    return processes[1].got > 1\n";
    for (links, status) in
        [("'reliable'", VerdictStatus::Unknown), ("'duplicating'", VerdictStatus::Violated)]
    {
        let source = source.replace("LINKS", links);
        let block = format!("do: dup.0-1\nwhat if: Other\n  other: on\nprogram:\n{source}");
        assert_eq!(fixes(&block)[0].status, status, "{links}");
    }
}

#[test]
fn missed_goal_ends_the_search_at_once() {
    let (portfolio, rounds) = search(&program(ORPHAN));
    assert_eq!(portfolio.verdict(), Verdict::Counterexample);
    assert_matches!(rounds[..], [_, _, SearchRound::Delays, SearchRound::MoreDelays], "{rounds:?}");
}

#[test]
fn goal_counts_under_loss_only_with_declared_crashes() {
    assert_matches!(verdict(RETRY), Verdict::Proved { .. });

    let summary = search(&program(&RETRY.replace("crashes: assume = 0\n", ""))).0.summary(English);
    assert_eq!(summary.conclusion, Conclusion::Unproved);
    assert!(summary.text.contains("also declares its crashes"), "{}", summary.text);
}

#[test]
fn task_gives_no_advice_to_change_a_declaration() {
    let mut run = program(&RETRY.replace("crashes: assume = 0\n", ""));
    run.assume(bivalent::wire::SearchAssumptions::of_task(Default::default()));

    let text = search(&run).0.summary(English).text;
    assert!(text.contains("Not checked") && !text.contains("declares"), "{text}");
}

#[test]
fn unreached_assertion_is_listed_beside_a_tick_for_another_property() {
    let source =
        format!("{SKIPS}\ndef never_three(processes):\n    return len(processes[0].sold) > 2\n");
    let (portfolio, _) = search(&program(&source));
    let summary = portfolio.summary(English);
    assert_eq!(summary.conclusion, Conclusion::Verified);
    assert!(!summary.headline.contains("sold once"), "{}", summary.headline);
    assert!(summary.text.contains("Not checked: “The seat is sold once”"), "{}", summary.text);
    assert!(portfolio.table(English).expect("a table").has(PropertyResult::NotChecked));
}

#[test]
fn tick_mentions_a_call_that_can_stay_unanswered() {
    let summary = search(&program(WAITS)).0.summary(English);
    assert_eq!(summary.conclusion, Conclusion::Verified);
    assert!(summary.text.contains("A call can stay unanswered"), "{}", summary.text);
}

#[test]
fn wait_after_a_restart_is_a_deadlock_only_if_no_reply_could_end_it() {
    let takes_lock_twice = RECOVERY.replace("locked: setting = False", "locked: setting = True");
    assert_eq!(verdict(&takes_lock_twice), Verdict::Deadlock { line: 33 });

    // The crash of p1 can lose the call for which the holder of the lock waits.
    let awaits_reply = "processes: assume = 2\nlinks: assume = 'reliable'\n\
        crashes: assume = 1, 'recover'\ncorrect: assume = 0\nlock = asyncio.Lock()\ndone = 0\n\
        async def job():\n    async with lock:\n        await call(1, 'work')\n        done += 1\n\
        async def on_start():\n    if me == 0:\n        await asyncio.gather(job(), job())\n\
        def on_work(sender):\n    pass\n\
        def never_three(processes):\n    return processes[0].done > 2\n";
    assert_matches!(verdict(awaits_reply), Verdict::Proved { .. });
}
