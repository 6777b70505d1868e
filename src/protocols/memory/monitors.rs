//! Fault, error and failure, distinguished on a replicated bank balance.

use super::messages::Output;
use super::process::{BalanceReplica, INITIAL_BALANCE, StoredBalance};
use super::word::ReadResult;
use bivalent_engine::check::{Monitor, PropertyVerdict, SearchTraits};
use bivalent_engine::sim::{GlobalState, LocalState, ProcessId, ProcessStatus, digest_of};
use bivalent_wire::VerdictStatus;
use bivalent_wire::words::{Clause, Language, Phrase};
use bivalent_wire::{phrase, say};

/// An event of a replicated bank balance: a deposit, a flipped bit, a repair, or a state copied
/// from another process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum BalanceEvent {
    Deposited {
        amount: u8,
    },
    /// A bit of the memory flipped.
    Flipped {
        bit: u32,
    },
    /// A flipped bit was corrected before it was used.
    Repaired,
    /// The process adopts the state of another one.
    Adopted {
        from: ProcessId,
        deposits: u32,
        balance: u8,
    },
}

/// The stages through which a fault propagates (Laprie; Avižienis et al. 2004).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum FaultStage {
    /// The cause: a flipped bit.
    #[default]
    Fault,
    /// An incorrect state.
    Error,
    /// An incorrect state that was passed to another process.
    Failure,
}

/// An incorrect balance.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct WrongBalance {
    step: u32,
    process: ProcessId,
    /// The balance that the process has; `None` if it is detectably corrupted.
    actual: Option<u8>,
    expected: u8,
}

/// The monitor that detects one of fault (a flipped bit), error (a wrong balance) and failure (a
/// wrong balance passed on).
#[derive(Clone, Debug, Default)]
pub struct DependabilityMonitor {
    stage: FaultStage,
    /// The correct balance by the number of deposits.
    right: Vec<u8>,
    /// The first flipped bit: (step, process, bit).
    fault: Option<(u32, ProcessId, u32)>,
    faults: u32,
    repaired: u32,
    error: Option<WrongBalance>,
    /// The process that reported the incorrect state, and the one that adopted it.
    failure: Option<(ProcessId, WrongBalance)>,
}

/// Creates the monitors that detect a fault, an error and a failure, in that order.
pub fn dependability_monitors() -> Vec<Box<dyn Monitor<BalanceReplica>>> {
    let monitor = |stage| -> Box<dyn Monitor<BalanceReplica>> {
        Box::new(DependabilityMonitor { stage, right: vec![INITIAL_BALANCE], ..Default::default() })
    };
    [FaultStage::Fault, FaultStage::Error, FaultStage::Failure].map(monitor).into()
}

impl DependabilityMonitor {
    /// Returns the correct balance if `balance` is wrong.
    fn expected_if_wrong(&self, deposits: u32, balance: u8) -> Option<u8> {
        let right = self.right.get(deposits as usize).or(self.right.last()).copied()?;
        (right != balance).then_some(right)
    }

    fn steps(&self) -> Vec<u32> {
        let error = self.error.map(|wrong| wrong.step);
        let failure = self.failure.map(|(_, wrong)| wrong.step);
        let steps = [self.fault.map(|(step, ..)| step), error, failure];
        steps.into_iter().take(self.stage as usize + 1).flatten().collect()
    }

    fn fault(&self, language: Language) -> String {
        let Some((step, p, bit)) = self.fault else {
            return say!(language, "No bit has flipped in any memory.", "没有任何内存位翻转。");
        };
        let flipped = say!(
            language,
            "Bit {bit} of {p}'s memory flipped at step {step}: a fault.",
            "第 {step} 步，{p} 内存的第 {bit} 位翻转了：这是故障（fault）。"
        );
        let effect = match (self.error, self.repaired) {
            // It is unknown which of several flipped bits was the cause.
            (Some(_), _) if self.faults > 1 => {
                say!(language, " Such flips corrupted the state.", "这样的翻转使状态出错。")
            }
            (Some(_), _) => say!(language, " It corrupted the state.", "它使状态出错。"),
            (None, 0) => {
                say!(language, " So far it has had no effect.", "到目前为止没有产生影响。")
            }
            (None, _) if self.faults > 1 => {
                say!(language, " So far no flip has had an effect.", "到目前为止没有翻转产生影响。")
            }
            (None, _) => {
                say!(language, " It was corrected and had no effect.", "它已被纠正，没有产生影响。")
            }
        };
        flipped + &effect
    }

    fn error(&self, language: Language) -> String {
        match self.error {
            None => say!(
                language,
                "Every process's balance equals the sum of the deposits.",
                "每个进程的余额都与存款总额一致。"
            ),
            Some(WrongBalance { step, process, actual: Some(is), expected }) => say!(
                language,
                "At step {step} {process} has {is} instead of {expected}: an error. Its state is wrong.",
                "第 {step} 步，{process} 的余额是 {is}，而应为 {expected}：这是错误（error），它的状态不对了。"
            ),
            Some(WrongBalance { step, process, actual: None, .. }) => say!(
                language,
                "At step {step} {process} can no longer read its balance: a detected error.",
                "第 {step} 步，{process} 读不出自己的余额：这是已检测到的错误（error）。"
            ),
        }
    }

    fn failure(&self, language: Language) -> String {
        let Some((from, WrongBalance { step, process, actual, expected })) = self.failure else {
            return say!(
                language,
                "No process has sent another a wrong balance.",
                "没有进程把错误的余额告诉别的进程。"
            );
        };
        let actual = actual.unwrap_or_default();
        say!(
            language,
            "At step {step} {from} sent {process} {actual} instead of {expected}: a failure. For {process} it is an external fault.",
            "第 {step} 步，{from} 告诉 {process} 的是 {actual}，而应为 {expected}：这是失效（failure）。对 {process} 来说，它就是来自外部的故障。"
        )
    }
}

impl Monitor<BalanceReplica> for DependabilityMonitor {
    fn property(&self) -> (&'static str, Phrase) {
        match self.stage {
            FaultStage::Fault => ("no-fault", phrase!("no fault", "无故障")),
            FaultStage::Error => ("no-error", phrase!("no error", "无错误")),
            FaultStage::Failure => ("no-failure", phrase!("no failure", "无失效")),
        }
    }

    fn depends_on_algorithm(&self) -> bool {
        self.stage != FaultStage::Fault
    }

    fn search_traits(&self) -> SearchTraits {
        SearchTraits { is_precursor: self.stage != FaultStage::Failure, ..SearchTraits::default() }
    }

    fn summary(
        &self,
        _: &dyn GlobalState<BalanceReplica>,
        language: Language,
    ) -> Option<(Clause, String)> {
        let headline = match (self.fault, self.error) {
            (_, Some(_)) => return None,
            (Some(_), None) => say!(language, "the fault causes no error", "这个故障没有造成错误"),
            // A crash is a fault too, so "no fault" would be wrong here.
            (None, None) => say!(language, "every balance is correct", "各进程的余额都正确"),
        };
        Some((Clause::new(headline), self.fault(language)))
    }

    fn on_output(&mut self, step: u32, process: ProcessId, output: &Output) {
        match output.0 {
            BalanceEvent::Deposited { amount } => {
                let before = self.right.last().copied().unwrap_or(INITIAL_BALANCE);
                self.right.push(before.wrapping_add(amount));
            }
            BalanceEvent::Flipped { bit } => {
                self.faults += 1;
                self.fault.get_or_insert((step, process, bit));
            }
            BalanceEvent::Repaired => self.repaired += 1,
            BalanceEvent::Adopted { from, deposits, balance } => {
                if let Some(expected) = self.expected_if_wrong(deposits, balance) {
                    let wrong = WrongBalance { step, process, actual: Some(balance), expected };
                    self.failure.get_or_insert((from, wrong));
                }
            }
        }
    }

    fn on_state(&mut self, step: u32, process: ProcessId, state: LocalState<'_, BalanceReplica>) {
        if self.error.is_some() || state.status != ProcessStatus::Up {
            return;
        }
        let Some(StoredBalance { deposits, .. }) = state.process.stored else { return };
        let actual = state.process.decode_balance().and_then(ReadResult::value);
        let expected = match actual {
            Some(balance) => self.expected_if_wrong(deposits, balance),
            None => self.right.last().copied(),
        };
        self.error = expected.map(|expected| WrongBalance { step, process, actual, expected });
    }

    fn status(&self, _: &dyn GlobalState<BalanceReplica>) -> VerdictStatus {
        let has_come = match self.stage {
            FaultStage::Fault => self.fault.is_some(),
            FaultStage::Error => self.error.is_some(),
            FaultStage::Failure => self.failure.is_some(),
        };
        if has_come { VerdictStatus::Violated } else { VerdictStatus::Holds }
    }

    fn verdict(
        &self,
        engine: &dyn GlobalState<BalanceReplica>,
        language: Language,
    ) -> PropertyVerdict {
        let status = self.status(engine);
        let why = match self.stage {
            FaultStage::Fault => self.fault(language),
            FaultStage::Error => self.error(language),
            FaultStage::Failure => self.failure(language),
        };
        let witness = if status == VerdictStatus::Violated { self.steps() } else { Vec::new() };
        PropertyVerdict::new(status, why, &witness)
    }

    fn fingerprint(&self) -> u128 {
        let failure = self.failure.is_some();
        digest_of(&(&self.right, self.fault.is_some(), self.error.is_some(), failure))
    }
}
