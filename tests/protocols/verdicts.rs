//! Regression tests for verdicts: one run for each kind of error that the monitors once made.

use bivalent::check::{PropertyVerdict, VerdictStatus};
use bivalent::session::{Link, open};
use bivalent::words::Language::{Chinese, English};

/// Returns a property's verdict at the link's current step, in English and in Chinese.
pub fn verdicts(link: &str, property: &str) -> [PropertyVerdict; 2] {
    let mut session = open(link).unwrap_or_else(|error| panic!("{link}: {error}"));
    let at = session.view(English).target;
    session.seek(at);
    [English, Chinese].map(|language| {
        let mut all = session.verdicts(language).into_iter();
        let found = all.find(|(name, _)| *name == property).expect("there is this lane");
        found.1
    })
}

/// Asserts a property's status, and that its explanation contains all of `words`.
#[track_caller]
pub fn assert_verdict(link: &str, property: &str, status: VerdictStatus, words: &[&str]) {
    for verdict in verdicts(link, property) {
        assert_eq!(verdict.status, status, "{link}: {property}: {}", verdict.why);
    }
    let [english, _] = verdicts(link, property);
    for word in words {
        assert!(english.why.contains(word), "{link}: {property}: no `{word}` in: {}", english.why);
    }
}

#[test]
fn persisted_decisions_and_proposals_count_even_if_unannounced() {
    let own = "#v1/attempts?n=2&rule=own&proposers=0&do=crashduring.0.3;ask.0.propose.1;recover.0;\
               ask.1.propose.2&at=4";
    assert_verdict(own, "agreement", VerdictStatus::Violated, &["p0 decided 1", "p1 decided 2"]);
    let paxos = "#v1/paxos?n=3&learn=off&proposers=1&do=11:crashduring.0.1;13:recover.0&at=14";
    assert_verdict(paxos, "agreement", VerdictStatus::Holds, &["p0 decided X"]);
    let asked = "#v1/attempts?n=3&proposers=0&do=crashduring.1.1;ask.1.propose.7;recover.1&at=6";
    assert_verdict(asked, "validity", VerdictStatus::Holds, &["Only 7 was proposed"]);
}

#[test]
fn agreement_is_final_if_a_majority_accepted_and_no_disk_was_lost() {
    let run = "#v1/paxos?n=3&proposers=1&learn=off";
    let lasts = "a majority (p0 and p1) accepted it in ballot 1";
    assert_verdict(
        &format!("{run}&at=14"),
        "agreement",
        VerdictStatus::Holds,
        &["all decided X", lasts],
    );
    let bug = format!("{run}&bug=vote-amnesia&at=14");
    let forgot = format!("{run}&do=15:crash.2;recover.2.nothing&at=16");
    let own = "#v1/attempts?n=3&rule=vote-once&proposers=2&at=15".to_owned();
    for link in [bug, forgot, own] {
        assert_verdict(
            &link,
            "agreement",
            VerdictStatus::Holds,
            &["no process decided differently"],
        );
    }
}

#[test]
fn value_reported_as_chosen_is_later_decided() {
    assert_verdict(
        "#v1/paxos?n=3&at=17",
        "agreement",
        VerdictStatus::Holds,
        &["Y is chosen", "p1 and p2"],
    );
    let mut checked = 0;
    for seed in 0..40 {
        let mut run =
            open(&format!("#v1/paxos?n=3&seed={seed}&storm=6&loss=50")).expect("it opens");
        let mut chosen = None;
        while run.step(1) > 0 {
            let (_, agreement) = run.verdicts(English).swap_remove(0);
            let words = agreement.why.split_once(" is chosen");
            chosen = chosen
                .or(words.and_then(|(before, _)| before.rsplit(' ').next().map(str::to_owned)));
        }
        let Some(value) = chosen else { continue };
        let agreement = run.verdicts(English).swap_remove(0).1.why;
        assert!(
            agreement.contains(&format!("decided {value}")),
            "seed {seed}: {value}, {agreement}"
        );
        checked += 1;
    }
    assert!(checked > 20, "{checked}");
}

#[test]
fn termination_is_impossible_only_if_it_cannot_happen() {
    let in_flight = "#v1/pbft?crashes=stop&do=18:crash.0;crash.1";
    assert_verdict(
        &format!("{in_flight}&at=19"),
        "termination",
        VerdictStatus::Pending,
        &["from p2 and p3"],
    );
    assert_verdict(&format!("{in_flight}&at=29"), "termination", VerdictStatus::Holds, &[]);
    let split = "#v1/attempts?n=4&rule=vote-once&proposers=2";
    assert_verdict(
        &format!("{split}&at=24"),
        "termination",
        VerdictStatus::Pending,
        &["with an empty disk"],
    );
    let stop = format!("{split}&crashes=stop&at=24");
    assert_verdict(
        &stop,
        "termination",
        VerdictStatus::Impossible,
        &["p0 for X, p1 for Y", "no process votes twice"],
    );
    // One of five can never learn the decision, and all must decide.
    let one = "#v1/attempts?rule=appointed&crashes=stop&do=2:drop.0-3;crash.0&at=3";
    assert_verdict(one, "termination", VerdictStatus::Impossible, &["p2 can never decide"]);
    let half = "#v1/paxos?n=4&crashes=stop&do=crash.2;crash.3&at=2";
    assert_verdict(half, "termination", VerdictStatus::Impossible, &["3 of 4", "only 2 are left"]);
}

#[test]
fn messages_of_crashed_processes_determine_whether_termination_is_possible() {
    let stop = "crashes=stop.lost.kept.lost";
    let is = |run: &str, status| assert_verdict(run, "termination", status, &[]);
    // The message can be duplicated, and its second delivery carries the value that the receiver
    // then holds.
    let twice = format!(
        "#v1/attempts?n=2&seed=1483109120&schedule=async&{stop}&rule=give-way&do=ask.0.propose.2;3:crash.0&at=4"
    );
    is(&twice, VerdictStatus::Pending);
    // The coordinator has chosen a value, and this variant needs no confirmation from others.
    let alone = format!("#v1/dls?{stop}&bug=hasty&do=9:crash.2;11:crash.3;14:crash.1&at=14");
    is(&alone, VerdictStatus::Pending);
    // The surviving processes have left the round of the crashed processes' messages.
    let round = format!("#v1/ben-or?n=6&{stop}&do=11:crash.5;30:pause.1;44:crash.4;47:crash.0");
    is(&format!("{round}&at=46"), VerdictStatus::Pending);
    is(&format!("{round}&at=53"), VerdictStatus::Impossible);
}

#[test]
fn recoverable_process_keeps_termination_possible_only_if_it_can_help() {
    // Only p7 can recover, but the others wait for information that only p5 had.
    let run = "#v1/initially-dead?n=8&do=7:crash.7;11:crashes.stop.lost.kept.lost;24:crashduring.5.3&at=80";
    assert_verdict(run, "termination", VerdictStatus::Impossible, &["the predecessors of p5"]);
}

#[test]
fn primary_that_crashed_during_a_write_stays_linearizable() {
    let run = "#v1/primary-backup?n=1&do=crashduring.0.2;3:recover.0;ask.0.write-b&at=7";
    assert_verdict(run, "linearizable", VerdictStatus::Holds, &[]);
}

#[test]
fn pending_verdict_names_the_awaited_processes() {
    let vote = "#v1/paxos?n=3&learn=off&proposers=1&crashes=stop&do=10:crash.1;crash.2&at=11";
    assert_verdict(vote, "termination", VerdictStatus::Pending, &["p0 waits for a vote from p1."]);
    let word = "#v1/attempts?rule=appointed&crashes=stop&do=2:crash.0&at=2";
    assert_verdict(
        word,
        "termination",
        VerdictStatus::Pending,
        &["p1 waits for decision X from p0;"],
    );
}

#[test]
fn termination_excuses_only_permanently_crashed_processes() {
    let crash = "#v1/attempts?rule=appointed&do=1:crash.4&at=12";
    assert_verdict(
        crash,
        "termination",
        VerdictStatus::Pending,
        &["p4 is down, and still has to decide"],
    );
    let stop = "#v1/attempts?rule=appointed&crashes=stop&do=1:crash.4&at=12";
    assert_verdict(stop, "termination", VerdictStatus::Holds, &["exempt: p4"]);
    let later = "#v1/paxos?n=3&do=60:crash.0;crash.1;crash.2&at=62";
    assert_verdict(later, "termination", VerdictStatus::Holds, &["Every process has decided"]);
    let client = "#v1/pbft?do=5:crash.4&at=60";
    assert_verdict(client, "termination", VerdictStatus::Pending, &["p4 is down, and will retry"]);
}

#[test]
fn assumptions_verdict_reflects_the_current_network() {
    for trouble in ["loss=1000", "do=1:split.0-1", "do=1:slow.all.3600000", "do=1:pause.1;pause.2"]
    {
        let link = format!("#v1/pbft?{trouble}&at=60");
        assert_verdict(
            &link,
            "assumptions",
            VerdictStatus::Pending,
            &["safety is guaranteed, liveness is not"],
        );
    }
    let held = "#v1/pbft?do=1:hold.4-1&at=2";
    assert_verdict(held, "assumptions", VerdictStatus::Holds, &["messages arrive in time"]);
    let three = "#v1/pbft?do=1:crash.1;crash.2;crash.3&at=60";
    assert_verdict(
        three,
        "assumptions",
        VerdictStatus::Pending,
        &["until 2 more replicas take part"],
    );
    let slow = "#v1/pbft?do=lag.1.2000;lag.2.2000&at=4";
    assert_verdict(slow, "assumptions", VerdictStatus::Pending, &["A slow replica is not faulty"]);
    let stop = "#v1/pbft?crashes=stop&do=1:crash.1;crash.2&at=60";
    assert_verdict(stop, "assumptions", VerdictStatus::Impossible, &["too few replicas are left"]);
    let blank = "#v1/pbft?do=5:crash.1;recover.1.nothing&at=60";
    assert_verdict(
        blank,
        "assumptions",
        VerdictStatus::Holds,
        &["Byzantine so far 0", "with disk loss 1 (p1)"],
    );
}

#[test]
fn duplicate_has_the_send_time_of_its_original() {
    let copy = "#v1/lamport?n=2&pattern=quiet&do=ask.0.send.1;dup.0-1;next.0-1;ask.0.event;\
                ask.0.event;dup.0-1.1;next.0-1.1&at=7";
    assert_verdict(copy, "clock-condition", VerdictStatus::Holds, &[]);
}

#[test]
fn read_is_ordered_after_all_earlier_replies_including_reads() {
    let twice = "#v1/pbft?n=6&clients=2&requests=0&reads=on&jitter=0&bug=first-reply&do=ask.4.put-a.7;\
                 slow.0-4.2000;slow.1-4.2000;slow.2-4.2000;slow.3-4.2000;10:cut.0-3;cut.1-3;cut.2-3;\
                 28:ask.5.get-a;34:slow.0-5.200;slow.1-5.200;slow.2-5.200;ask.5.get-a&at=46";
    assert_verdict(twice, "replies", VerdictStatus::Violated, &["p5 accepted 0 for p5#2"]);
    let stale = "#v1/pbft?n=6&clients=2&requests=0&reads=on&jitter=0&do=turn.1.hand;ask.4.put-a.7;\
                 12:cut.1-2;cut.1-3;slow.0-2.400;slow.0-3.400;32:ask.5.get-a;36:forge.1-8.result.0&at=41";
    assert_verdict(stale, "replies", VerdictStatus::Holds, &[]);
    assert_verdict(
        &stale.replace("&do=", "&bug=cheap-reads&do="),
        "replies",
        VerdictStatus::Violated,
        &[],
    );
}

#[test]
fn duelling_proposers_have_every_accept_rejected() {
    let duel = "#v1/paxos?n=3&crashes=stop&jitter=0&proposers=1&learn=off&retry=180&spread=0&name=duel\
                &do=1:crash.2;7:ask.1.propose.2";
    let mut session = open(duel).expect("it opens");
    session.seek(2000);
    let events = session.events(0, 2001, English).events;
    let asked = events.iter().filter(|event| {
        let is_of_another =
            |one: &&bivalent::wire::EventMessage| one.kind == "accept" && one.from != one.to;
        event.process.is_some_and(|p| p != 2)
            && event.received.as_ref().filter(is_of_another).is_some()
    });
    let reasons: Vec<&str> = asked.filter_map(|event| event.ignored.as_deref()).collect();
    assert!(reasons.len() > 150, "only {} were refused", reasons.len());
    assert!(reasons.iter().all(|why| why.contains("it has promised ballot")), "{reasons:?}");
    assert!(events.iter().all(|event| event.decided.is_none()));
}

#[test]
fn dropped_message_is_described_by_its_displayed_name() {
    let mut session = open("#v1/paxos?n=3&do=2:drop.0-3").expect("a good link");
    session.seek(2);
    assert_eq!(session.view(English).happened, "p0's Prepare 1 to p2 is dropped.");
    assert_eq!(session.view(Chinese).happened, "丢弃 p0 发给 p2 的“准备 1”。");
}

/// Found by `bivalent refute`: the process had persisted the value when it crashed mid-step.
#[test]
fn write_before_a_mid_step_crash_counts() {
    let link = "#v1/attempts?n=7&rule=all&do=13:hurry.4-1.135;15:cut.1-2;18:crashes.stop.lost.kept.lost;24:next.5-2;crash.4;crashes.stable.lost.kept.lost;crash.5;32:hurry.1-5.196;34:crashduring.6.3&at=35";
    assert_verdict(link, "termination", VerdictStatus::Pending, &["p5 is down"]);
}

#[test]
fn ignored_input_is_not_a_proposal() {
    // p4 has already proposed 5 when it is asked to propose 0.
    let link = "#v1/attempts?loss=100&rule=all-but-one&pick=unanimous&do=9:ask.4.propose.0&at=14";
    let scenario = Link::read(link).expect("it reads").scenario;
    assert_eq!(super::refute::check_scenario_verdicts(&scenario), Ok(()));
}

#[test]
fn reply_to_a_request_from_before_a_crash_is_not_reused() {
    // p0 crashes while sending a read request, and reads again after p1 has written 2.
    let link = "#v1/register?n=3&operations=0&do=1:crashduring.0.3;ask.0.read;next.0-1;hold.1-1;ask.1.write;16:recover.0;\
                ask.0.read;next.1-1&at=30";
    assert_verdict(link, "linearizable", VerdictStatus::Holds, &[]);
    assert_verdict(link, "termination", VerdictStatus::Holds, &[]);
}

#[test]
fn byzantine_replica_cannot_supply_a_reply_that_it_never_had() {
    let link = "#v1/pbft?n=3&do=dup.2-1;3:fire.2-1;8:crashduring.0.4;16:recover.0.nothing;23:crashduring.1.2;\
                35:fails.0.omission;37:crashduring.0.0;41:turn.1.slow&at=72";
    assert_verdict(link, "termination", VerdictStatus::Impossible, &["p0 crashed permanently"]);
}

#[test]
fn restarted_process_needs_messages_for_every_stage_to_decide() {
    let link = "#v1/ben-or?n=4&seed=3005791487&crashes=stop.lost.kept.lost&storm=12&do=27:pause.3;39:crashduring.2.1;\
                64:crashes.stable.lost.kept.lost&at=73";
    assert_verdict(link, "termination", VerdictStatus::Impossible, &["only 2 are left"]);
}

#[test]
fn lagging_process_catches_up() {
    for link in [
        // p0 lost its disk, and with it the round in which p1 is waiting for it.
        "#v1/chandra-toueg?n=2&seed=517622155&reorder=300&patience=173&do=7:crash.0;33:recover.0.nothing&at=100",
        // One of the two replicas requests a view change.
        "#v1/pbft?n=3&f=1&do=3:fire.1-1&at=200",
    ] {
        assert_verdict(link, "termination", VerdictStatus::Holds, &[]);
    }
}

#[test]
fn clients_get_no_reply_after_a_majority_crashes_permanently() {
    for protocol in
        ["raft?n=3&clients=log", "raft?n=3&clients=lease", "multi-paxos?n=3&clients=log"]
    {
        let link = |interventions| {
            format!("#v1/{protocol}&crashes=stop.lost.lost.lost&do={interventions}&at=400")
        };
        assert_verdict(
            &link("60:crash.1;crash.2"),
            "validity",
            VerdictStatus::Impossible,
            &["p0", "too few"],
        );
        let [with_majority, _] = verdicts(&link("60:crash.1"), "validity");
        assert_ne!(with_majority.status, VerdictStatus::Impossible, "{protocol}");
    }
}

#[test]
fn log_matching_names_the_entries_that_differ() {
    let link = "#v1/raft?bug=forget-vote&do=fire.0-1;next.0-4;next.0-1;next.4-1;next.1-1;crash.4;recover.4;\
                fire.2-1;next.2-4;next.2-3;next.3-1;next.4-2&at=12";
    let why = "at index 2 both have term 1, but different commands";
    assert_verdict(link, "log-matching", VerdictStatus::Violated, &[why]);
}

#[test]
fn loss_behind_a_message_in_flight_blocks_a_paused_receiver() {
    let run = "#v1/mutex?n=4&do=4:delay.2-3.126;13:pause.3;44:drop.2-4";
    assert_verdict(&format!("{run}&at=43"), "progress", VerdictStatus::Pending, &[" waits for "]);
    assert_verdict(&format!("{run}&at=46"), "progress", VerdictStatus::Impossible, &["was lost"]);
}

#[test]
#[ignore = "slow"]
fn violation_of_a_correct_protocol_after_amnesia_names_the_lost_disk() {
    let raft = "#v1/raft?n=3&crashes=amnesia&do=fire.2-1;next.2-2;next.1-1;crash.2;recover.2;fire.0-1;\
                next.0-2;next.2-5&at=8";
    let lost = "p2 (step 5) had lost its disk";
    assert_verdict(raft, "election-safety", VerdictStatus::Violated, &[lost]);
    for protocol in ["paxos?proposers=3", "raft?clients=log", "multi-paxos?clients=log"] {
        let mut violations = 0;
        for seed in 0..40 {
            let link = format!("#v1/{protocol}&n=3&crashes=amnesia&storm=40&seed={seed}");
            let mut run = open(&link).expect("it opens");
            run.seek(400);
            for (name, verdict) in run.verdicts(English) {
                if verdict.status == VerdictStatus::Violated {
                    assert_eq!(verdict.why.matches("had lost").count(), 1, "{link}: {name}");
                    violations += 1;
                }
            }
        }
        assert!(violations > 0, "{protocol}");
    }
}

#[test]
fn follower_in_a_minority_catches_up_only_with_heartbeats() {
    let link = "#v1/multi-paxos?n=4&seed=2766035553&crashes=stop.lost.lost.lost&reorder=300&heartbeats=off&do=41:crash.1;delay.3-16.13;next.0-5;47:delay.3-16.124;50:crash.2&at=50";
    assert_verdict(link, "progress", VerdictStatus::Impossible, &["Never at p0"]);
}

#[test]
fn lost_request_starves_unless_another_can_have_a_later_timestamp() {
    let link = |script| format!("#v1/mutex?n=2&turns=0&do={script}");
    for script in ["ask.1.request;drop.1-1&at=2", "ask.1.request;drop.1-1;ask.0.request&at=3"] {
        assert_verdict(
            &link(script),
            "progress",
            VerdictStatus::Impossible,
            &["p1: a message from it was lost"],
        );
    }
    assert_verdict(&link("ask.0.request;drop.0-1&at=2"), "progress", VerdictStatus::Pending, &[]);
}

#[test]
fn kademlia_with_fewer_than_k_nodes_assumes_that_one_remains() {
    let at = |step| format!("#v1/kademlia?n=2&k=4&do=crash.0;crash.1&at={step}");
    assert_verdict(&at(1), "assumptions", VerdictStatus::Holds, &[]);
    assert_verdict(&at(2), "assumptions", VerdictStatus::Impossible, &["every initial member"]);
}

#[test]
fn pbft_compares_executed_requests_and_not_only_their_digests() {
    let link =
        "#v1/pbft?n=6&clients=2&bug=unchecked-digest&do=turn.0.hand;4:forge.0-3.body.4&at=60";
    let words = ["sequence number 1", "p3"];
    assert_verdict(link, "agreement", VerdictStatus::Violated, &words);
    assert_verdict(link, "totality", VerdictStatus::Impossible, &words);
}

#[test]
fn servers_that_executed_different_entries_do_not_agree() {
    let link = "#v1/multi-paxos?n=3&commands=0&clients=log&operations=0&bug=wrong-pick\
        &do=ask.0.lead;next.0-1;next.1-1;ask.0.command.1;ask.1.lead;next.1-3;next.2-1;\
        ask.1.command.2;next.1-7;next.2-2;ask.0.lead;next.0-8;next.2-3;next.0-10;next.2-4\
        &at=80";
    assert_verdict(link, "agreement", VerdictStatus::Impossible, &["At index 1"]);
}

#[test]
fn second_commitment_at_an_index_counts_for_leader_completeness() {
    let link = "#v1/raft?n=3&schedule=async&commands=0&bug=forget-term&no-op=off&do=fire.0-1;\
        next.0-1;next.1-1;ask.0.command.1;fire.2-1;next.2-2;next.1-2;fire.2-2;next.2-4;\
        next.1-3;ask.2.command.2;next.2-8;next.1-4;crash.1;recover.1;next.0-5;next.1-5\
        &at=17";
    let words = ["committed in term 1", "p2, the leader of term 2"];
    assert_verdict(link, "leader-completeness", VerdictStatus::Violated, &words);

    let with_clients = link.replace("&do=", "&clients=log&operations=0&do=");
    assert_verdict(&with_clients, "agreement", VerdictStatus::Impossible, &["At index 1"]);
}

#[test]
fn delayed_catch_up_does_not_let_an_old_multi_paxos_leader_announce_its_proposal() {
    let link = "#v1/multi-paxos?n=5&schedule=async&commands=0&do=ask.1.lead;next.1-2;next.1-3;\
        next.2-1;next.3-1;ask.1.command.1;next.1-10;next.1-11;next.2-2;next.3-2;\
        ask.1.lead;next.1-14;next.1-15;next.2-3;next.3-3;next.1-17;ask.0.lead;next.0-3;\
        next.0-4;next.2-4;next.3-4;ask.0.command.2;next.0-9;next.0-13;ask.1.lead;\
        next.1-22;next.1-23;next.2-5;next.3-5;ask.1.command.3;next.1-30;next.1-31;\
        next.2-6;next.3-6;next.0-1;next.1-33;ask.0.command.4;next.0-17&at=38";
    assert_verdict(link, "one-value", VerdictStatus::Holds, &[]);
}

#[test]
fn confirmation_requested_in_an_earlier_raft_term_allows_no_stale_read() {
    let link = "#v1/raft?n=3&schedule=async&commands=0&clients=index&operations=0&do=fire.0-1;\
        next.0-1;next.1-1;next.0-3;next.1-2;ask.0.read;next.0-5;next.0-7;next.2-1;\
        next.0-8;ask.0.transfer.1;next.0-10;next.1-3;fire.0-7;next.0-12;next.1-5;\
        next.0-14;next.1-6;next.0-6;next.1-7;fire.1-6;next.1-9;next.2-2;ask.1.write;\
        next.1-12;next.1-14;next.2-3;next.1-15;next.2-4;next.1-16;ask.0.read;next.0-16;\
        next.0-17&at=33";
    assert_verdict(link, "linearizable", VerdictStatus::Holds, &[]);
}
