//! Fault, error and failure, distinguished on a replicated bank balance.

use super::verdict::{Monitor, Verdict};
use crate::sim::{GlobalState, LocalState, Process, ProcessId, Status as Life, digest_of};
use bivalent_wire::Status;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

/// An event of the memory model: a deposit, a flipped bit, a repair, a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Incident {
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
    Told {
        from: ProcessId,
        deposits: u32,
        balance: u8,
    },
}

/// A replica's reading of the balance.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Held {
    /// The balance after the given number of deposits.
    Balance {
        deposits: u32,
        balance: u8,
    },
    /// Detectably corrupted.
    Unreadable,
    Nothing,
}

/// The problem trait of a replicated balance that only deposits may change.
pub trait Safekeeping: Process {
    /// The initial balance.
    const START: u8;

    fn incident(output: &Self::Output) -> Option<Incident>;

    fn held(&self) -> Held;
}

/// The stages through which a fault propagates (Laprie; Avižienis et al. 2004).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    /// The cause: a flipped bit.
    Fault,
    /// An incorrect state.
    Error,
    /// An incorrect state that was passed to another process.
    Failure,
}

/// An incorrect balance.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Wrong {
    step: u32,
    process: ProcessId,
    /// `None` if it is detectably corrupted.
    is: Option<u8>,
    should: u8,
}

/// The monitor of one stage. All three keep the same state.
#[derive(Clone, Debug)]
pub struct Soundness {
    stage: Stage,
    /// The correct balance by the number of deposits.
    right: Vec<u8>,
    /// The first flipped bit: (step, process, bit).
    fault: Option<(u32, ProcessId, u32)>,
    faults: u32,
    repaired: u32,
    error: Option<Wrong>,
    /// The process that reported the incorrect state, and the one that adopted it.
    failure: Option<(ProcessId, Wrong)>,
}

/// The monitors of the three stages, from cause to effect.
pub fn safekeeping_monitors<P: Safekeeping>() -> Vec<Box<dyn Monitor<P>>> {
    let monitor = |stage| -> Box<dyn Monitor<P>> {
        Box::new(Soundness {
            stage,
            right: vec![P::START],
            fault: None,
            faults: 0,
            repaired: 0,
            error: None,
            failure: None,
        })
    };
    [Stage::Fault, Stage::Error, Stage::Failure].map(monitor).into()
}

impl Soundness {
    /// Returns the correct balance if `balance` is wrong.
    fn should(&self, deposits: u32, balance: u8) -> Option<u8> {
        let right = self.right.get(deposits as usize).or(self.right.last()).copied()?;
        (right != balance).then_some(right)
    }

    fn steps(&self) -> Vec<u32> {
        let error = self.error.map(|wrong| wrong.step);
        let failure = self.failure.map(|(_, wrong)| wrong.step);
        let steps = [self.fault.map(|(step, ..)| step), error, failure];
        let mut steps: Vec<u32> =
            steps.into_iter().take(self.stage as usize + 1).flatten().collect();
        steps.sort_unstable();
        steps.dedup();
        steps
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
                say!(language, " Such flips made the state wrong.", "这样的翻转使状态出错。")
            }
            (Some(_), _) => say!(language, " It made the state wrong.", "它使状态出错。"),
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
                "Every process has the balance that the deposits add up to.",
                "每个进程的余额都与存款总额一致。"
            ),
            Some(Wrong { step, process, is: Some(is), should }) => say!(
                language,
                "At step {step} {process} has {is} instead of {should}: an error. Its state is wrong.",
                "第 {step} 步，{process} 的余额是 {is}，而应为 {should}：这是错误（error），它的状态不对了。"
            ),
            Some(Wrong { step, process, is: None, .. }) => say!(
                language,
                "At step {step} {process} can no longer read its balance: an error that it knows of.",
                "第 {step} 步，{process} 读不出自己的余额：这是错误（error），但它自己知道。"
            ),
        }
    }

    fn failure(&self, language: Language) -> String {
        let Some((from, Wrong { step, process, is, should })) = self.failure else {
            return say!(
                language,
                "No process has told another a wrong balance.",
                "没有进程把错误的余额告诉别的进程。"
            );
        };
        let is = is.unwrap_or_default();
        say!(
            language,
            "At step {step} {from} has told {process} {is} instead of {should}: a failure. For {process} it is a fault that comes from outside.",
            "第 {step} 步，{from} 告诉 {process} 的是 {is}，而应为 {should}：这是失效（failure）。对 {process} 来说，它就是来自外部的故障。"
        )
    }
}

impl<P: Safekeeping> Monitor<P> for Soundness {
    fn name(&self) -> &'static str {
        match self.stage {
            Stage::Fault => "no-fault",
            Stage::Error => "no-error",
            Stage::Failure => "no-failure",
        }
    }

    fn rests_on_rules(&self) -> bool {
        self.stage != Stage::Fault
    }

    fn title(&self) -> Phrase {
        match self.stage {
            Stage::Fault => phrase!("sound memory", "内存完好"),
            Stage::Error => phrase!("sound state", "状态正确"),
            Stage::Failure => phrase!("sound messages", "消息正确"),
        }
    }

    fn output(&mut self, step: u32, process: ProcessId, output: &P::Output) {
        match P::incident(output) {
            Some(Incident::Deposited { amount }) => {
                let before = self.right.last().copied().unwrap_or(P::START);
                self.right.push(before.wrapping_add(amount));
            }
            Some(Incident::Flipped { bit }) => {
                self.faults += 1;
                self.fault.get_or_insert((step, process, bit));
            }
            Some(Incident::Repaired) => self.repaired += 1,
            Some(Incident::Told { from, deposits, balance }) => {
                if let Some(should) = self.should(deposits, balance) {
                    let wrong = Wrong { step, process, is: Some(balance), should };
                    self.failure.get_or_insert((from, wrong));
                }
            }
            None => {}
        }
    }

    fn state(&mut self, step: u32, process: ProcessId, slot: LocalState<'_, P>) {
        if self.error.is_some() || slot.status != Life::Up {
            return;
        }
        self.error = match slot.process.held() {
            Held::Balance { deposits, balance } => self
                .should(deposits, balance)
                .map(|should| Wrong { step, process, is: Some(balance), should }),
            Held::Unreadable => {
                let should = self.right.last().copied().unwrap_or(P::START);
                Some(Wrong { step, process, is: None, should })
            }
            Held::Nothing => None,
        };
    }

    fn status(&self, _: &dyn GlobalState<P>) -> Status {
        let has_come = match self.stage {
            Stage::Fault => self.fault.is_some(),
            Stage::Error => self.error.is_some(),
            Stage::Failure => self.failure.is_some(),
        };
        if has_come { Status::Violated } else { Status::Holds }
    }

    fn verdict(&self, engine: &dyn GlobalState<P>, language: Language) -> Verdict {
        let status = Monitor::<P>::status(self, engine);
        let why = match self.stage {
            Stage::Fault => self.fault(language),
            Stage::Error => self.error(language),
            Stage::Failure => self.failure(language),
        };
        let witness = if status == Status::Violated { self.steps() } else { Vec::new() };
        Verdict { status, why, witness }
    }

    fn memory(&self) -> u128 {
        let failure = self.failure.is_some();
        digest_of(&(&self.right, self.fault.is_some(), self.error.is_some(), failure))
    }

    fn boxed(&self) -> Box<dyn Monitor<P>> {
        Box::new(self.clone())
    }
}
