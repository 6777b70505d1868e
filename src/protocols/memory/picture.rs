//! The error bars of the bit flip model in the diagram, and its grid of bits.

use super::messages::{Message, Output};
use super::monitors::BalanceEvent;
use super::process::{BalanceReplica, INITIAL_BALANCE, StoredBalance};
use super::word::Protection;
use crate::shared::rounds::text_cell;
use bivalent_engine::run::{Step, Trigger};
use bivalent_engine::sim::{GlobalState, ProcessId};
use bivalent_wire::words::Language;
use bivalent_wire::{
    ArrowLabel, BarTone, CellForm, EventLabel, GridCell, GridGroup, GridSymbol, GridView, say,
};

/// The correct balances and one process's memory, reconstructed from the outputs of a run.
struct ReconstructedMemory {
    protection: Protection,
    /// The correct balance by the number of deposits.
    correct: Vec<u8>,
    memory: StoredBalance,
    /// The latest balance that the process wrote, without the flips since then.
    disk: StoredBalance,
}

impl ReconstructedMemory {
    fn new(protection: Protection) -> Self {
        let memory = StoredBalance { deposits: 0, word: protection.encode(INITIAL_BALANCE) };
        Self { protection, correct: vec![INITIAL_BALANCE], memory, disk: memory }
    }

    fn balance(&self) -> Option<u8> {
        self.protection.decode(self.memory.word).value()
    }

    fn expected(&self, deposits: u32) -> u8 {
        self.correct[(deposits as usize).min(self.correct.len() - 1)]
    }

    fn write(&mut self, deposits: u32, balance: u8) {
        self.memory = StoredBalance { deposits, word: self.protection.encode(balance) };
        self.disk = self.memory;
    }

    /// Applies a step of any process to the memory of `p`.
    fn apply(&mut self, step: &Step<'_, BalanceReplica>, p: ProcessId) {
        if step.process == p && matches!(step.trigger, Trigger::Restart) {
            self.memory = self.disk;
        }
        for Output(event) in &step.outputs {
            if let BalanceEvent::Deposited { amount } = *event {
                self.correct.push(self.expected(u32::MAX).wrapping_add(amount));
            }
            let (count, balance) = (self.memory.deposits, self.balance().unwrap_or_default());
            match *event {
                _ if step.process != p => {}
                BalanceEvent::Flipped { bit } => self.memory.word ^= 1 << bit,
                _ if !step.has_persisted => {}
                BalanceEvent::Deposited { amount } => {
                    self.write(count + 1, balance.wrapping_add(amount))
                }
                BalanceEvent::Repaired => self.write(count, balance),
                BalanceEvent::Adopted { deposits, balance, .. } => self.write(deposits, balance),
            }
        }
    }
}

pub fn labels<'a>(
    step: &Step<'a, BalanceReplica>,
    earlier: impl Iterator<Item = Step<'a, BalanceReplica>>,
    all: &dyn GlobalState<BalanceReplica>,
    language: Language,
) -> Vec<EventLabel> {
    let p = step.process;
    let Some(Output(event)) = step.outputs.last() else {
        // Reports that change nothing are drawn once.
        let Trigger::Message(_, message) = step.trigger else { return Vec::new() };
        return vec![EventLabel::new(message.balance.to_string()).repeating()];
    };
    let mut replay = ReconstructedMemory::new(all.state_of(p).process.protection);
    let matters = |it: &Step<'_, BalanceReplica>| {
        !it.outputs.is_empty() || matches!(it.trigger, Trigger::Restart)
    };
    let earlier: Vec<_> = earlier.filter(matters).collect();
    earlier.iter().rev().chain([step]).for_each(|it| replay.apply(it, p));
    let expected = replay.expected(replay.memory.deposits);
    let label = match *event {
        BalanceEvent::Deposited { amount } => EventLabel::start(format!("+{amount}")),
        BalanceEvent::Flipped { bit } => {
            EventLabel::fault(say!(language, "bit {bit}", "第 {bit} 位"))
                .with_note(say!(language, "fault", "故障"))
        }
        BalanceEvent::Repaired if replay.balance() == Some(expected) => {
            EventLabel::result(say!(language, "corrected", "已纠正"))
        }
        BalanceEvent::Repaired => EventLabel::new(say!(language, "rewritten", "已改写")),
        BalanceEvent::Adopted { from, deposits, balance }
            if balance != replay.expected(deposits) =>
        {
            EventLabel::fault(balance.to_string())
                .with_note(say!(language, "failure of {from}", "{from} 失效"))
                .with_milestone(say!(
                    language,
                    "{p} adopts a wrong balance",
                    "{p} 采用了错误的余额"
                ))
        }
        BalanceEvent::Adopted { balance, .. } => EventLabel::new(balance.to_string()),
    };
    vec![match replay.balance() {
        Some(balance) if balance == expected => label.closing(),
        Some(balance) => {
            label.opening(BarTone::Error, say!(language, "error: {balance}", "错误：{balance}"))
        }
        None => label.opening(BarTone::Error, say!(language, "unreadable", "无法读出")),
    }]
}

pub fn arrow_label(_: &Message, _: Language) -> ArrowLabel {
    ArrowLabel::default()
}

pub fn grid<'a>(
    _: impl FnOnce() -> Vec<Step<'a, BalanceReplica>>,
    all: &dyn GlobalState<BalanceReplica>,
    language: Language,
) -> GridView {
    let protection = all.state_of(ProcessId(0)).process.protection;
    // The three copies of a bit share a cell.
    let copies = if protection == Protection::Triple { 3 } else { 1 };
    let width = protection.width() / copies;
    let positions = || (0..width).rev();
    let mut group = GridGroup {
        title: say!(language, "Bits in memory, and the balance", "内存中的各位与余额"),
        columns: positions().map(|bit| bit.to_string()).chain(["=".to_owned()]).collect(),
        ..GridGroup::default()
    };
    for p in all.running() {
        let state = all.state_of(p);
        let Some(StoredBalance { word, .. }) = state.process.stored else { continue };
        let flipped = state.stable.map_or(0, |written| written.word ^ word);
        for (column, bit) in (0..).zip(positions()) {
            let bits = || (0..copies).map(|copy| bit + copy * width);
            let text: String = bits().map(|bit| (word >> bit & 1).to_string()).collect();
            let is_conflict = bits().any(|bit| flipped >> bit & 1 == 1);
            let about = match is_conflict {
                true => say!(
                    language,
                    "Bit {bit} is {text}, after a flip",
                    "第 {bit} 位翻转后是 {text}"
                ),
                false => String::new(),
            };
            let is_check_bit = protection.is_check_bit(bit);
            let form = if is_check_bit { CellForm::Tentative } else { CellForm::Plain };
            let cell = text_cell(text, about);
            group.cells.push(GridCell { process: p.0, column, form, is_conflict, ..cell });
        }
        let balance = protection.decode(word).value();
        group.cells.push(GridCell {
            process: p.0,
            column: width,
            form: if balance.is_some() { CellForm::Final } else { CellForm::Plain },
            text: balance.map_or_else(|| "?".to_owned(), |balance| balance.to_string()),
            mark: balance.map(u32::from),
            ..GridCell::default()
        });
    }
    let grid = GridView::new(&say!(language, "Bits", "内存"), 0..all.processes());
    GridView { groups: vec![group], key: key(protection, language), ..grid }
}

/// Returns the key of the grid, which says what the check bits can do.
fn key(protection: Protection, language: Language) -> Vec<(GridSymbol, String)> {
    let flipped = say!(language, "Flipped since the last write", "上次写入后翻转的位");
    let flipped = (GridSymbol::Conflict, flipped);

    let check_bits = match protection {
        Protection::Unprotected | Protection::Triple => return vec![flipped],
        Protection::Hamming => say!(
            language,
            "Check bits: they correct one flip, and detect two",
            "校验位：能纠正一位错，检测两位错"
        ),
        Protection::HammingWithoutParity => {
            say!(language, "Check bits: they correct one flip", "校验位：能纠正一位错")
        }
    };
    vec![(GridSymbol::Cell(CellForm::Tentative), check_bits), flipped]
}
