//! Tests that the refuter finds no wrong verdict.

use crate::support::sweep::{EventCounts, catch_panic, sweep};
use bivalent::refute::{CheckResult, Refutation, check_verdicts, random_run};
use bivalent::run::Scenario;
use bivalent::session::Link;
use bivalent_testing::sample_size;
use std::sync::atomic::{AtomicU32, Ordering};

/// Regression cases: runs that once had a wrong verdict or explanation.
const REGRESSIONS: &[&str] = &[
    "#v1/chord?n=3&loss=1000&list=6&do=6:crash.2;recover.2.nothing&at=9",
    "#v1/one-hop?n=2&schedule=async&ids=1,6&do=ask.0.keep-alive&at=2",
    "#v1/ben-or?n=3&crashes=amnesia.lost.kept.lost&bug=one-is-enough&do=25:crash.2;crash.0;crash.1;recover.0;52:hold.0-19;57:recover.2.nothing&at=57",
    "#v1/dls?crashes=stop.lost.kept.lost&do=7:pause.0;12:crash.2;16:crash.3;21:crash.1&at=21",
    "#v1/primary-backup?n=2&crashes=stop.lost.kept.lost&bug=own-copy&do=5:crash.0&at=5",
    "#v1/primary-backup?n=4&seed=470366924&reorder=300&waits=yes&pause=40&do=10:dup.0-1;12:delay.0-2.132;28:dup.2-3;hurry.0-9.160;crash.0;38:crashes.stop.lost.kept.lost;recover.0;crash.2&at=40",
    "#v1/paxos?proposers=0&do=crashduring.1.4&at=1",
    "#v1/initially-dead?crashes=stop.lost.kept.lost&do=4:crash.4;crash.3;26:crashes.amnesia.lost.kept.lost;35:crash.0;37:recover.0;48:fails.0.omission&at=83",
    "#v1/pbft?clients=4&do=16:crash.0;20:ask.4.put-c.9;34:crash.4;37:recover.0;recover.4.nothing&at=40",
    "#v1/primary-backup?n=6&seed=2760036387&schedule=gst.100&operations=1&bug=last-arrival&do=5:ask.4.read-a;11:next.3-3;17:dup.0-5;19:next.0-10;dup.0-5.1;24:next.0-5;ask.2.read-b&at=28",
    "#v1/ben-or?n=4&seed=4224936462&crashes=stop.lost.lost.lost&loss=100&values=same&do=crash.2;17:crash.1&at=62",
    "#v1/pbft?clients=4&do=20:split.3;27:ask.3.get-b;turn.0.collude;71:crashduring.0.1&at=78",
    "#v1/register?n=6&crashes=stop.lost.lost.lost&copies=1&do=48:crash.0&at=48",
    "#v1/pbft?n=4&seed=2715698502&bug=quorum-off-by-one&do=ask.3.add-c.0;schedule.async;dup.3-1;dup.3-1;8:link.3-0.132.132.132&at=20",
    "#v1/initially-dead?n=4&seed=3294905755&crashes=stop.lost.kept.lost&storm=3&do=10:hurry.0-6.194;16:pause.0;drop.1-4;21:dup.2-6;pause.1;37:split.0;41:link.2-3.105.105.105;44:crashes.amnesia.lost.kept.lost&at=51",
    "#v1/primary-backup?n=2&seed=3599420411&crashes=stable.kept.lost.kept&reorder=300&storm=3&waits=yes&do=5:crashduring.0.0;13:recover.1;19:recover.0;31:ask.0.read-b&at=32",
    "#v1/paxos?crashes=stop.lost.kept.lost&bug=count-twice&do=18:crash.1;25:crash.4;30:crash.3&at=72",
    "#v1/chandra-toueg?n=8&seed=1986813153&storm=12&do=7:schedule.async;12:crash.5;34:drop.0-20;46:crashes.stop.lost.kept.lost&at=88",
    "#v1/pbft?n=4&crashes=stop.lost.kept.lost&do=9:crash.2;31:crashduring.1.2;36:ask.3.get-b;45:turn.0.slow&at=45",
    "#v1/ben-or?seed=780964279&crashes=stop.lost.lost.lost&do=9:crashduring.3.4;11:split.2;45:crash.0;78:crash.1&at=83",
    "#v1/chandra-toueg?n=6&schedule=async&crashes=stop.lost.kept.lost&loss=100&bug=ignores-nacks&do=crash.1;13:crash.3;crash.4&at=14",
    "#v1/chandra-toueg?n=4&crashes=stop.lost.kept.lost&bug=ignores-nacks&patience=796&do=pause.1;6:crash.0;12:delay.3-4.145;delay.3-3.8;delay.3-3.81;18:hold.2-5;drop.0-1;21:crashduring.3.3&at=22",
    "#v1/pbft?n=4&f=1&do=5:turn.0.digest&at=63",
    "#v1/pbft?n=4&crashes=stable.kept.lost.kept&requests=4&do=drop.3-1;3:join;hurry.3-2.192;24:crashduring.3.4;35:recover.3.nothing&at=36",
    "#v1/register?crashes=stable.kept.lost.kept&do=fails.0.omission;crash.0&at=2",
    "#v1/primary-backup?seed=3802955539&crashes=stop.lost.kept.lost&waits=yes&do=3:pause.1;5:pause.0;17:crash.3&at=36",
    "#v1/raft?n=2&snapshots=1&do=21:fails.0.omission;crash.0;82:crash.1&at=82",
    "#v1/chandra-toueg?n=7&seed=4067681606&schedule=async&loss=100&dup=200&storm=3&do=31:crashes.stop.lost.kept.lost&at=39",
    "#v1/ring?n=6&seed=2150514357&loss=100&bug=twins&do=24:crashes.stop.lost.kept.lost;26:crash.1&at=26",
    "#v1/multi-paxos?n=2&crashes=stop.lost.lost.lost&do=29:crashduring.1.2;42:crashes.amnesia.lost.kept.lost;53:crash.0&at=53",
    "#v1/own?n=3&code=jZFBS8QwEIXv-RWP9ZLCIttrsXr24tWDiNTtdDfSZkqSrhTxvztpYosgaG6ZyXzvvcwVHp0JhHA2HjNPzlPfVTjyMJgAXRZg288wHehCbn7ldsaFA3l07GDCtWpOjbE-VPAUgrEn1Cjx81zhzO8YGjtjdHwk72U-UpCHBaQStcbHp1ItdaL74kPjgi4qFSFiYSDUNQ7pHo8n2-rFGFvaYzc6GhtHu2JF5IqOL8ltKPExsqcWEvtBhjdm7uhDVrxZTVLvCWWhVuUEFd3ofbdfoZt8bKzPLk0_UbawpH1KnWdJvfS-zS2XP6LyFGRJUfWQHFEvkz1ZvaAL3Nby428s252rZQf3Pm2ZLE-nMwLnLd_9Q6PcIuXir6laOpqWdCqpLw&do=2:link.2-0.12.12.12;4:fails.2.omission;6:fails.0.any;12:hurry.0-9.185;crashduring.0.4&at=14",
    "#v1/multi-paxos?n=2&seed=2588726906&dup=200&jitter=0&do=ask.0.command.7;6:drop.0-2;12:ask.1.write;20:recover.0;28:hurry.1-11.62;31:fire.0-12;36:pause.1;38:resume.1;47:crash.1;61:crash.0;66:recover.1;77:fails.1.omission;80:crash.1;83:recover.0&at=83",
    "#v1/multi-paxos?n=1&schedule=gst.100&storm=3&bug=ballot-reuse&clients=log&at=32",
    "#v1/multi-paxos?n=3&seed=3490938780&schedule=async&commands=4&do=30:crash.0;39:delay.2-11.137&at=60",
    "#v1/pbft?seed=186910530&storm=3&bug=no-forward-timer&do=drop.5-1&at=78",
    "#v1/raft?n=3&seed=1770256721&crashes=stable.kept.lost.kept&clients=lease&do=6:crashduring.0.0;22:crashduring.2.1;24:crash.1;26:recover.0;34:recover.2.nothing&at=47",
    "#v1/raft?n=3&crashes=stop.lost.lost.lost&do=60:crash.1;crash.2;ask.0.command.7&at=100",
    "#v1/mutex?n=3&do=12:crash.0;recover.0&at=17",
    "#v1/total-order?n=3&do=crash.0&at=4",
    "#v1/mutex?n=2&turns=0&crashes=stop.lost.kept.lost&do=ask.0.request;ask.1.request;crash.0&at=3",
    "#v1/mutex?n=3&turns=0&do=ask.0.request;drop.0-1&at=4",
    "#v1/raft?n=3&clients=index&crashes=amnesia.lost.lost.lost&do=150:crash.0;crash.1;crash.2;recover.0;recover.1;recover.2&at=200",
    "#v1/dls?n=3&crashes=stop.lost.kept.lost&bug=keeps-locks&do=mute.0;22:mute.1;crash.2;30:join&at=60",
    "#v1/pbft?do=2:cut.0-1;cut.1-0&at=10",
    "#v1/physical-clocks?n=2&crashes=stop&do=crash.1&at=4",
    "#v1/multi-paxos?n=3&crashes=stop&do=60:crash.0;crash.1;ask.2.command.7&at=200",
    "#v1/mutex?n=4&do=4:delay.2-3.126;13:pause.3;44:drop.2-4&at=46",
    "#v1/raft?n=2&seed=1512500043&commands=0&clients=index&pause=3&do=7:fire.1-1;ask.0.command.6;14:pause.0;16:crashes.stop.lost.kept.lost;crash.1&at=17",
    "#v1/multi-paxos?n=7&seed=412895592&schedule=async&loss=100&storm=12&operations=8&heartbeats=off&pause=35&at=63",
    "#v1/register?n=1&do=6:crash.0;recover.0.nothing;ask.0.read&at=8",
    "#v1/pbft?seed=1679275033&reorder=300&interval=7&window=16&retry=768&do=8:hold.1-2;dup.3-2;next.1-4;crash.4;16:crashes.stop.lost.kept.lost;fire.3-1;recover.4;hurry.2-5.64;23:join;35:crashes.stop.lost.kept.lost;slow.1-3.172;42:dup.0-4;dup.1-2;49:link.all.0.0.0;fails.2.omission;57:ask.1.get-c;crash.4;68:drop.3-20;drop.1-2;74:hold.3-22;76:hurry.3-22.78;hold.3-25&at=77",
    "#v1/raft?n=4&crashes=stop.lost.lost.lost&loss=1000&clients=index&do=21:crash.2;24:crash.1;55:crashes.stable.lost.kept.lost&at=69",
    "#v1/multi-paxos?n=4&seed=2766035553&crashes=stop.lost.lost.lost&reorder=300&heartbeats=off&do=41:crash.1;delay.3-16.13;next.0-5;47:delay.3-16.124;50:crash.2&at=50",
    "#v1/mutex?seed=1299743255&crashes=amnesia.lost.kept.lost&loss=1000&reorder=300&pause=9&stay=24&do=pause.3&at=2",
    "#v1/dls?n=3&seed=321976891&schedule=async&crashes=amnesia.lost.kept.lost&storm=12&do=41:recover.2.nothing;43:resume.0;49:fails.1.omission&at=84",
    "#v1/kademlia?n=3&base=10&k=6&do=3:crash.0;ask.1.get.1;9:crash.2;ask.1.put.9;13:crash.1&at=13",
    "#v1/attempts?n=1&do=3:pause.0;resume.0;6:fails.0.omission&at=6",
    "#v1/initially-dead?n=3&do=26:crashduring.2.2;crash.1;recover.1.nothing;31:crashduring.0.0&at=41",
    "#v1/initially-dead?seed=951624453&do=12:dup.2-6;crashduring.3.2;drop.3-7;delay.0-5.151;hurry.0-2.105;fails.2.omission;join;fire.1-1;dup.2-6;30:fails.4.any;41:crash.0;crashes.stop.lost.kept.lost;join;dup.4-7;59:delay.0-5.77;drop.0-5;split.2;crash.1&at=76",
    "#v1/commit?n=3&do=5:drop.0-4;drop.0-3&at=21",
    "#v1/one-hop?ids=1,6,11,17,22,27,33,38,43,49,54&joins=59&do=ask.11.join;3:drop.10-1&at=3",
    "#v1/attempts?n=2&do=6:crashduring.1.1;ask.1.repeat;10:recover.1.nothing;16:crash.0;18:recover.0.nothing&at=18",
    "#v1/paxos?n=1&schedule=gst.100&do=8:pause.0;10:resume.0&at=11",
    "#v1/own?code=dZJNjqMwEIX3nKLUvTFqhDK9jMScYJazi6LIQBGsGBvZhgwazd2n_JdOt2gWiaCqXr332a_wWzsuQZseDbQbdFJ3N3uEHqVY6ZNWHYLSbhTqCsiNFPSx4woGLaW-1_BLqJuFG-IMbkRholRdBCFo4FDcuXB-uoHTGfafV5jQWn5FC9wCU8vUoqnAour9_8rlgmUx0v6eZP7-A_hWiEyA5NZBFIHB6ImMdyPMRne0pUjRsA-OCnofKObF8o3FRccdWaVb3W_BkaUdghAJB4L8Qrs4p1Xh-2LotwZ-hNeUvObzTHOMhXJFWXOkMrR5UUaI0dgKXhKJlwpSe0qffaY6y3AyrOR9d_E-0LjdU_0itmeLK3tHk12VnonVRII7j3wDhQSULkrYTbfDBEoP6Nl9lPm67_i9kzC4Vzk-EW9g4n8y3lSHt3QK4dqc4vSZWmM9lLzNQRi6LUJRHOOwZ4ld0vePGIBLyYJOfUXH5goOJfxs4uzpcA5CsxeJvJ6Gn4_D4KRXZGGq_NTxuJP5yKLy-3m37aka8OCKyi3kcbvQz2XkK15acsISfcyGDLrFqJBGomJz_dhbQtPA-0eOj8niPw&do=ask.3.say.1&at=2",
    "#v1/one-hop?n=4&seed=760&schedule=async&ids=43,13,27,0&upkeep=timed&do=9:ask.2.upkeep;recover.2;19:crash.1;ask.2.leave;join;41:ask.3.upkeep&at=74",
    "#v1/paxos?n=6&seed=716215659&do=dup.1-6;14:dup.3-1;crashduring.5.1;35:next.3-2&at=39",
    "#v1/initially-dead?n=3&seed=3801157124&crashes=amnesia.lost.kept.lost&storm=12&do=11:pause.1;41:pause.0&at=51",
    "#v1/pastry?n=5&loss=1000&do=crash.4&at=1",
    "#v1/pastry?n=7&seed=290&ids=3320,2110,0000,0200,0330,0020&joins=2100&l=2&upkeep=timed&do=20:crash.6&at=72",
    "#v1/own?n=2&seed=795011368&reorder=300&code=pVTNbpwwEL7zFCNyKKui1UZVLkjkEXroNYqQF2bBLdjUNlmtorx7xz-YhY2qROGA5Pn55vtmxr6DX-xkvmnAHmvDpSiAGRikNiAFQo-sQQUMDKohhyPWbNIIyOoORiVr1BpepEFN0TWGuH1i_wU0XP-BEg6JjWiqk1TR9pPAkwAeTh6mBI0m2yVJgyfCrLRhis5FAvSRqzJ8QJWlM900h_uHQw4_DoclaXZSHmy_OxBylnVmGjpkqgHiBprsUrSukhUA30u4d6fIn-gN6Exr7nOQ5f864FtgK5pMmg6VziFV-HdCbYivxd59Sk_IzSwiqhzENBxRhabUzNRdNY1ZsDojP4UgKEsvhonmSgcX8GSZ5-Axnz3WVqx3RpdTNJNIbeBKzmck2eQv6wlD4NpNYS1B71kzk13oEU6PInMBO3ikcbLfUnFzWZJX0w3Tnr-a0Zb3NwJ3qyBSd0R2vcT-WCSRgUe38MW6uXFd7Foam_e_Dgf_w1VfY95XmruQio242YQPjHlbrNjeRAYdb0mwn-gRWy7oIXpBdTEdFy3NGM8bho8bgi6zDN53dzhe0Ntr61gKW7AyZ1l5p664qFhlgbPwxNGuFPFZsHf8ady7wrbCaC9TDLRUx_0y4XE_4LPLVWgmJdz6ORhaP3ew7503hLYRH2Em1vcXouGRbogEMCYu2bbaO6QI2McUoDt5JgHXK5gcWdNidJ1SJ-3V_t_S5B8&do=31:pause.1&at=35",
    "#v1/raft?name=opening&do=32:lag.3.600;ask.3.command.901;35:ask.3.command.7;53:ask.0.command.902&at=218",
    "#v1/paxos?proposers=1&backoff=on&name=opening&do=15:ask.4.propose.Y;crash.4&at=16",
];

/// Further cases, each of which takes over seven seconds without optimization.
const SLOW_REGRESSIONS: &[&str] = &[
    "#v1/pbft?n=6&seed=3623336976&crashes=stop.lost.lost.lost&reorder=300&clients=3&do=6:crash.0;52:crash.2&at=53",
    "#v1/ben-or?n=6&seed=3102041514&dup=200&reorder=300&do=cut.1-5;crash.3;5:crash.2;7:crashduring.5.2;crashes.stop.lost.kept.lost;clock.3.125.125;11:crash.0;dup.0-4;18:dup.3-3;schedule.async;21:recover.3;41:pause.4;44:crash.3;crashes.amnesia.lost.kept.lost;49:recover.2.nothing&at=76",
    "#v1/pbft?n=4&crashes=stop.lost.lost.lost&quorum=live&do=19:turn.0.replay;22:crash.1;24:ask.3.get-a&at=36",
    "#v1/primary-backup?crashes=stop.lost.kept.lost&fifo=1&waits=yes&do=3:pause.1;8:slow.1-2.58;schedule.async;17:crash.3&at=36",
    "#v1/dls?n=2&seed=2971683340&dup=200&fifo=1&do=12:clock.0.7.7;hurry.0-2.134;fails.1.omission;delay.0-2.161;24:fire.0-8;28:crash.1;30:fire.0-10;dup.1-4.1;33:hurry.1-4.2.150&at=33",
    "#v1/dls?n=4&crashes=stop.lost.kept.lost&do=pause.0;22:crashduring.1.1;27:crashduring.2.0;36:crashes.amnesia.lost.kept.lost&at=36",
    "#v1/paxos?n=8&crashes=stop.lost.kept.lost&fifo=1&storm=12&bug=count-twice&learn=off&do=18:ask.7.propose.1;44:crash.0;crashduring.1.4&at=65",
    "#v1/multi-paxos?n=7&seed=1506655091&schedule=gst.100&fifo=1&heartbeats=off&do=9:crash.2;hold.5-5;19:drop.5-1;crash.0;crashduring.1.3;26:ask.5.lead;33:ask.5.lead;47:join;52:link.all.0.0.0;63:dup.3-22;66:hurry.5-29.180;next.4-3;69:recover.0&at=75",
    "#v1/multi-paxos?n=4&seed=4123465373&crashes=stop.lost.kept.lost&storm=3&clients=log&pause=23&do=2:link.all.0.0.0;24:ask.0.command.3;crash.0;pause.2;dup.0-3;29:dup.2-7;drop.2-9;dup.2-8;dup.2-8&at=49",
    "#v1/pastry?seed=172&ids=1301,0021,3122,1033,1021,3010&upkeep=timed&do=20:crash.1;220:recover.1&at=268",
];

/// Checks the verdicts of a run like `check_verdicts`, without a deadline.
pub fn check_scenario_verdicts(scenario: &Scenario) -> Result<(), Box<Refutation>> {
    match check_verdicts(scenario, &|| false) {
        CheckResult::Refuted(found) => Err(found),
        _ => Ok(()),
    }
}

#[test]
fn no_verdict_of_a_random_run_is_refuted() {
    let (total, _) = sweep(sample_size(2, 400), |seed, _: &mut EventCounts<&str>| {
        catch_panic(|| check_scenario_verdicts(&random_run(seed)))?.map_err(|found| {
            let link = Link { scenario: found.scenario, checks: Vec::new() }.write();
            format!("{}: {}\n{link}", found.claim, found.description)
        })
    });
    println!("{total} runs");
}

#[test]
#[ignore = "more"]
fn regression_cases_are_not_refuted() {
    assert_not_refuted(REGRESSIONS);
}

#[test]
#[ignore = "slow"]
fn slow_regressions_are_not_refuted() {
    assert_not_refuted(SLOW_REGRESSIONS);
}

fn assert_not_refuted(links: &[&str]) {
    for link in links {
        let scenario = Link::read(link).expect("a good link").scenario;
        let found =
            check_scenario_verdicts(&scenario).err().map(|found| (found.claim, found.description));
        assert_eq!(found, None, "{link}");
    }
}

#[test]
fn refuter_stops_mid_run_at_the_deadline() {
    let mut stopped = 0;
    for seed in 0..sample_size(6, 20) {
        let asked = AtomicU32::new(0);
        let result =
            check_verdicts(&random_run(seed), &|| asked.fetch_add(1, Ordering::Relaxed) >= 5);
        assert!(asked.into_inner() <= 6, "seed {seed} went on");
        stopped += u32::from(result == CheckResult::Stopped);
    }
    assert!(stopped >= sample_size(1, 10), "{stopped} runs were stopped");
}
