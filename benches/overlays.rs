//! Measures the time and peak memory of `bivalent overlay` with 100,000 nodes.
//!
//! Only the memory has a target, because the time depends on the machine. Set
//! `BIVALENT` to measure another build of the command. Memory is measured only on Linux.

mod support;

struct Experiment {
    arguments: &'static str,
    max_megabytes: f64,
}

const EXPERIMENTS: [Experiment; 4] = [
    Experiment { arguments: "pastry --lookups 200000", max_megabytes: 130.0 },
    Experiment { arguments: "one-hop --time 300", max_megabytes: 66.0 },
    Experiment { arguments: "chord --lookups 200000", max_megabytes: 32.0 },
    Experiment { arguments: "kademlia --lookups 20000", max_megabytes: 224.0 },
];

const ROUNDS: usize = 3;

fn main() {
    println!("\n{:<28} {:>8} {:>8} {:>16}", "100,000 nodes", "time", "memory", "limit");
    for Experiment { arguments, max_megabytes } in EXPERIMENTS {
        let mut command = support::bivalent();
        command.arg("overlay").args(arguments.split(' ')).args(["--nodes", "100000"]);
        let rounds = (0..ROUNDS).map(|_| support::measure(&mut command).0);
        let cost = rounds.min_by(|a, b| a.seconds.total_cmp(&b.seconds)).expect("a round");

        let is_met = cost.megabytes.is_none_or(|it| it <= max_megabytes);
        let limit = format!("{max_megabytes:.0} MB");
        let verdict = if is_met { "ok" } else { "NOT REACHED" };
        println!("{arguments:<28} {cost} {limit:>16}  {verdict}");
    }
}
