//! Turns the bits in the grid of the bit flip model into buttons.

use bivalent_wire::words::Language;
use bivalent_wire::{Proposal, RunView, say};

const PROTOCOL: &str = "memory";

/// Lets a click flip each bit of the memory's grid, whose columns are headed by the bits' positions.
pub(crate) fn offer_bits(view: &mut RunView, language: Language) {
    if view.protocol != PROTOCOL {
        return;
    }

    for group in view.grid.iter_mut().flat_map(|grid| &mut grid.groups) {
        for cell in &mut group.cells {
            let Ok(bit) = group.columns[cell.column as usize].parse::<u32>() else { continue };
            let (id, value) = (cell.process, &cell.text);
            let label = say!(
                language,
                "Flip bit {bit} of p{id}, which is {value}",
                "翻转 p{id} 的第 {bit} 位，它现在是 {value}"
            );
            let act = format!("ask.{id}.flip.{bit}");
            cell.click = Some(Box::new(Proposal { label, act, step: view.step }));
        }
    }
}
