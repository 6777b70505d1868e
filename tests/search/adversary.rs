//! Tests the FLP adversary: it keeps correct consensus protocols from deciding, and reports how
//! flawed protocols escape it.

use bivalent::check::Value;
use bivalent::flp::{FlpAdversary, GameRecord, GameStatus, estimate_valence};
use bivalent::protocols::AnyProtocol;
use bivalent::protocols::attempts::Attempts;
use bivalent::protocols::ben_or::BenOr;
use bivalent::protocols::chandra_toueg::ChandraToueg;
use bivalent::protocols::dls::Dls;
use bivalent::protocols::paxos::Paxos;
use bivalent::protocols::paxos::messages::Input;
use bivalent::run::{ProtocolText, TimeMachine};
use bivalent::sim::{Action, Engine, NullObserver, ProcessId};
use std::assert_matches;

fn start<P: ProtocolText + Default>(set: &[(&str, &str)]) -> Engine<P::Process> {
    start_protocol(P::default(), set)
}

fn start_protocol<P: ProtocolText>(protocol: P, set: &[(&str, &str)]) -> Engine<P::Process> {
    let mut scenario = protocol.default_scenario();
    set.iter().for_each(|(name, value)| scenario.set(name, value).expect("it can be set"));
    let machine = TimeMachine::new(protocol, &scenario).expect("nothing is asked of it");
    machine.engine().clone()
}

/// Plays up to `stages` stages of the game on three processes, and returns its status.
fn play(protocol: &str, stages: u32, set: &[(&str, &str)]) -> GameStatus {
    let protocol = AnyProtocol::from_name(protocol).expect("the protocol exists");
    match FlpAdversary::new(&protocol, &start_protocol(protocol, &[&[("n", "3")], set].concat())) {
        Ok(mut proof) => (0..stages)
            .map(|_| proof.play_stage())
            .find(|status| *status != GameStatus::Bivalent)
            .unwrap_or(GameStatus::Bivalent),
        Err(status) => status,
    }
}

#[test]
fn appointed_decider_blocks_all_when_silent() {
    let engine = start::<Attempts>(&[("n", "3"), ("rule", "appointed")]);
    let values = estimate_valence(&Attempts, &engine);
    let (none_paused, p0_paused, p1_paused) = (values[0], values[1], values[2]);
    assert!(p0_paused.is_none() && none_paused.is_some() && p1_paused.is_some());
}

#[test]
fn paxos_never_decides_under_a_fair_adversarial_schedule() {
    for n in ["3", "5"] {
        let mut proof =
            FlpAdversary::new(&Paxos, &start::<Paxos>(&[("n", n)])).expect("it is open");
        for stage in 0..200 {
            assert_eq!(
                proof.play_stage(),
                GameStatus::Bivalent,
                "stage {stage} with {n} processes"
            );
        }
        let GameRecord { steps, longest_wait, .. } = &proof.game;
        assert!(steps.iter().all(|steps| *steps > 100), "{steps:?}");
        assert!(*longest_wait < 200, "{longest_wait}");
    }
}

/// Randomization does not help if the adversary picks the coin flips, and a failure detector helps
/// only if delays are bounded.
#[test]
fn ben_or_chandra_toueg_and_dls_stay_undecided_under_the_adversary() {
    fn is_open<P: ProtocolText + Default>() -> bool {
        let mut proof =
            FlpAdversary::new(&P::default(), &start::<P>(&[("n", "3")])).expect("it is open");
        (0..100).all(|_| proof.play_stage() == GameStatus::Bivalent)
    }
    assert!(is_open::<BenOr>());
    assert!(is_open::<ChandraToueg>());
    assert!(is_open::<Dls>());
}

#[test]
#[ignore = "slow"]
fn adversary_blocks_primary_backup_but_not_a_quorum_register() {
    for seed in 0..20 {
        let seed = seed.to_string();
        let answered = play("register", 100, &[("seed", &seed)]);
        assert_matches!(
            answered,
            GameStatus::Disagreement | GameStatus::Univalent(_),
            "seed {seed}: {answered:?}"
        );
        let blocked = play("primary-backup", 100, &[("seed", &seed)]);
        assert_eq!(blocked, GameStatus::Blocked(ProcessId(0)), "seed {seed}");
    }
}

#[test]
fn flawed_consensus_attempts_block_split_or_settle() {
    let attempt = |rule| play("attempts", 100, &[("rule", rule)]);
    assert_eq!(attempt("appointed"), GameStatus::Blocked(ProcessId(0)));
    assert_eq!(attempt("all-but-one"), GameStatus::Disagreement);
    assert_eq!(attempt("first"), GameStatus::Disagreement);
    assert_matches!(attempt("all"), GameStatus::Univalent(_));
}

/// The algorithm of FLP's theorem 2 tolerates initially dead processes, but no crash during the
/// run.
#[test]
fn initially_dead_algorithm_is_blocked_by_a_later_crash() {
    let ending = play("initially-dead", 50, &[]);
    assert_matches!(ending, GameStatus::Blocked(_));
}

/// FLP's lemma 2, which a lesson demonstrates.
#[test]
fn bivalent_initial_configuration_lies_between_univalent_ones() {
    let outcomes = |values: [u32; 3]| {
        let mut engine = start::<Paxos>(&[("n", "3"), ("jitter", "0"), ("proposers", "0")]);
        for (p, value) in (0..).zip(values) {
            engine.intervene(
                Action::Input(ProcessId(p), Input::Propose(Value(value))),
                &mut NullObserver,
            );
        }
        estimate_valence(&Paxos, &engine).iter().map(|it| it.map(|value| value.0)).collect()
    };
    let only = |value| vec![Some(value); 4];
    let either = vec![Some(2), Some(2), Some(2), Some(1)];
    let walk: [Vec<_>; 4] = [[1, 1, 1], [1, 1, 2], [1, 2, 2], [2, 2, 2]].map(outcomes);
    assert_eq!(walk, [only(1), either.clone(), either, only(2)]);
}

/// The run could therefore continue forever, with only ballots and rounds growing.
#[test]
fn adversary_schedule_is_periodic() {
    let mut proof = FlpAdversary::new(&Paxos, &start::<Paxos>(&[("n", "3")])).expect("it is open");
    (0..400).for_each(|_| _ = proof.play_stage());
    let found = proof.game.final_cycle().expect("there is a loop");
    assert!(found.times > 50, "{found:?}");
}

#[test]
fn client_is_not_blamed_for_its_own_silence() {
    let run = bivalent::session::open("#v1/pbft").expect("it opens");
    let result = bivalent::flp::play_adversary(&run, 10, bivalent::words::Language::English)
        .expect("a request is pending");
    assert!(result.description.starts_with("Delays change nothing"), "{}", result.description);
}
