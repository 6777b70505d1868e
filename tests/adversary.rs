//! Tests the FLP adversary: it keeps correct consensus protocols from deciding, and reports how
//! flawed protocols escape it.

use bivalent::check::Value;
use bivalent::flp::{Ending, Game, Outlook, Proof, advice, go_on, silence};
use bivalent::protocols::attempts::Attempts;
use bivalent::protocols::ben_or::BenOr;
use bivalent::protocols::chandra_toueg::ChandraToueg;
use bivalent::protocols::dls::Dls;
use bivalent::protocols::initially_dead::InitiallyDead;
use bivalent::protocols::paxos::Paxos;
use bivalent::protocols::paxos::messages::Input;
use bivalent::protocols::primary_backup::PrimaryBackup;
use bivalent::protocols::register::Register;
use bivalent::run::{Machine, Words};
use bivalent::sim::{Action, Engine, Nothing, ProcessId};

fn start<P: Words + Default>(set: &[(&str, &str)]) -> Engine<P::Process> {
    let mut scenario = P::default().plain();
    set.iter().for_each(|(name, value)| scenario.set(name, value).expect("it can be set"));
    let machine = Machine::new(P::default(), &scenario).expect("nothing is asked of it");
    machine.engine().clone()
}

#[test]
fn paxos_is_kept_from_deciding_by_who_only_chooses_who_is_silent() {
    for seed in ["0", "1"] {
        let mut engine = start::<Paxos>(&[("n", "3"), ("jitter", "0"), ("seed", seed)]);
        for _ in 0..30 {
            let silent = advice(&Paxos, &engine, 0).expect("there always is a way");
            let acts = silence(&engine, silent);
            acts.into_iter().for_each(|action| engine.act(action, &mut Nothing));
            assert!(go_on(&Paxos, &mut engine), "seed {seed}, step {}", engine.steps());
        }
    }
}

#[test]
fn the_one_who_decides_for_all_blocks_all_by_its_silence() {
    let engine = start::<Attempts>(&[("n", "3"), ("rule", "appointed")]);
    let values = Outlook::of(&Attempts, &engine).0;
    let is_blocked = |silent| {
        let mut futures = values.iter().filter(|future| future.silent == silent);
        futures.all(|future| future.value.is_none())
    };
    assert!(is_blocked(Some(ProcessId(0))) && !is_blocked(None) && !is_blocked(Some(ProcessId(1))));
}

#[test]
fn paxos_never_decides_though_nobody_waits_for_ever() {
    for n in ["3", "5"] {
        let mut proof = Proof::new(&Paxos, &start::<Paxos>(&[("n", n)])).expect("it is open");
        for stage in 0..200 {
            assert_eq!(proof.stage(), Ending::Open, "stage {stage} with {n} processes");
        }
        let Game { steps, longest_wait, .. } = &proof.game;
        assert!(steps.iter().all(|steps| *steps > 100), "{steps:?}");
        assert!(*longest_wait < 200, "{longest_wait}");
    }
}

/// Randomization does not help if the adversary picks the coin flips, and a failure detector helps
/// only if delays are bounded.
#[test]
fn the_ways_around_the_theorem_need_what_the_adversary_takes_from_them() {
    fn is_open<P: Words + Default>() -> bool {
        let mut proof = Proof::new(&P::default(), &start::<P>(&[("n", "3")])).expect("it is open");
        (0..100).all(|_| proof.stage() == Ending::Open)
    }
    assert!(is_open::<BenOr>());
    assert!(is_open::<ChandraToueg>());
    assert!(is_open::<Dls>());
}

#[test]
fn a_store_with_majorities_answers_whoever_is_late_and_one_with_a_primary_does_not() {
    fn ending<P: Words + Default>(seed: u32) -> Ending {
        let start = start::<P>(&[("n", "3"), ("seed", &seed.to_string())]);
        match Proof::new(&P::default(), &start) {
            Ok(mut proof) => (0..100)
                .map(|_| proof.stage())
                .find(|ending| *ending != Ending::Open)
                .unwrap_or(Ending::Open),
            Err(ending) => ending,
        }
    }
    for seed in 0..20 {
        let answered = ending::<Register>(seed);
        assert!(
            matches!(answered, Ending::Split | Ending::Settled(_)),
            "seed {seed}: {answered:?}"
        );
        assert_eq!(ending::<PrimaryBackup>(seed), Ending::Blocked(ProcessId(0)), "seed {seed}");
    }
}

#[test]
fn each_attempt_meets_one_of_the_other_endings() {
    let attempt =
        |rule| match Proof::new(&Attempts, &start::<Attempts>(&[("n", "3"), ("rule", rule)])) {
            Ok(mut proof) => (0..100)
                .map(|_| Proof::<Attempts>::stage(&mut proof))
                .find(|ending| *ending != Ending::Open)
                .unwrap_or(Ending::Open),
            Err(ending) => ending,
        };
    assert_eq!(attempt("appointed"), Ending::Blocked(ProcessId(0)));
    assert_eq!(attempt("all-but-one"), Ending::Split);
    assert_eq!(attempt("first"), Ending::Split);
    assert!(matches!(attempt("all"), Ending::Settled(_)));
}

/// The algorithm of FLP's theorem 2 tolerates initially dead processes, but no crash during the
/// run.
#[test]
fn theorem_2_does_not_escape_theorem_1() {
    let mut proof = Proof::new(&InitiallyDead, &start::<InitiallyDead>(&[("n", "3")]));
    let ending = proof.as_mut().map_or_else(
        |ending| *ending,
        |proof| (0..50).map(|_| proof.stage()).find(|it| *it != Ending::Open).expect("it ends"),
    );
    assert!(matches!(ending, Ending::Blocked(_)), "{ending:?}");
}

/// FLP's lemma 2, which a lesson demonstrates.
#[test]
fn between_starts_with_one_outcome_each_is_one_with_two() {
    let outcomes = |values: [u32; 3]| {
        let mut engine = start::<Paxos>(&[("n", "3"), ("jitter", "0"), ("proposers", "0")]);
        for (p, value) in (0..).zip(values) {
            engine.act(Action::Input(ProcessId(p), Input::Propose(Value(value))), &mut Nothing);
        }
        Outlook::of(&Paxos, &engine).0.iter().map(|it| it.value.map(|value| value.0)).collect()
    };
    let only = |value| vec![Some(value); 4];
    let either = vec![Some(2), Some(2), Some(2), Some(1)];
    let walk: [Vec<_>; 4] = [[1, 1, 1], [1, 1, 2], [1, 2, 2], [2, 2, 2]].map(outcomes);
    assert_eq!(walk, [only(1), either.clone(), either, only(2)]);
}

/// The run could therefore continue forever, with only ballots and rounds growing.
#[test]
fn the_adversary_goes_round_in_a_loop() {
    let mut proof = Proof::new(&Paxos, &start::<Paxos>(&[("n", "3")])).expect("it is open");
    (0..400).for_each(|_| _ = proof.stage());
    let found = proof.game.ends_in().expect("there is a loop");
    assert!(found.times > 50, "{found:?}");
}
