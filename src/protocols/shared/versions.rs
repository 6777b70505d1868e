//! The grid of a replicated store: the replicas by the versions that they have stored.

use bivalent_engine::check::Value;
use bivalent_engine::sim::ProcessId;
use bivalent_wire::words::Language;
use bivalent_wire::{
    CellForm, GridCell, GridGroup, GridQuorum, GridRemark, GridSymbol, GridView, say,
};

/// One version, and the replicas that have stored it.
pub struct StoredVersion {
    pub title: String,
    pub subtitle: String,
    /// The text of its cells.
    pub text: String,
    /// The value that determines its colour.
    pub value: Value,
    /// The replicas that have stored it, in order, each with the step if that is known.
    pub stored: Vec<(ProcessId, Option<u32>)>,
    /// The replicas that hold it now.
    pub holders: Vec<ProcessId>,
}

/// Returns the grid of `versions`. `quorum` is the size of a quorum, if the protocol has quorums.
pub fn versions_grid(
    versions: impl IntoIterator<Item = StoredVersion>,
    replicas: u32,
    quorum: Option<u32>,
    language: Language,
) -> GridView {
    let mut grid = GridView::new(&say!(language, "Replicas", "副本"), 0..replicas);
    for (id, version) in (0..).zip(versions) {
        let StoredVersion { title, subtitle, text, value, mut stored, holders } = version;
        for p in &holders {
            if stored.iter().all(|(q, _)| q != p) {
                stored.push((*p, None));
            }
        }
        let cell = |&(p, step): &(ProcessId, Option<u32>)| {
            let (form, about) = match holders.contains(&p) {
                true => (CellForm::Final, say!(language, "{p} holds {text}", "{p} 持有 {text}")),
                false => {
                    (CellForm::Tentative, say!(language, "{p} held {text}", "{p} 曾持有 {text}"))
                }
            };
            let (text, mark) = (text.clone(), Some(value.0));
            GridCell { process: p.0, step, form, text, mark, about, ..GridCell::default() }
        };
        let majority = quorum.and_then(|size| stored.get(..size as usize)).and_then(|first| {
            let members = first.iter().map(|(p, _)| p.0).collect();
            Some(GridQuorum { members, step: first.last()?.1?, ..GridQuorum::default() })
        });
        grid.groups.push(GridGroup {
            id,
            title,
            subtitle: Some(GridRemark::new(subtitle, None)),
            cells: stored.iter().map(cell).collect(),
            quorums: majority.into_iter().collect(),
            ..GridGroup::default()
        });
    }
    grid.key = vec![
        (GridSymbol::Cell(CellForm::Final), say!(language, "Solid: held now", "实色：当前持有")),
        (
            GridSymbol::Cell(CellForm::Tentative),
            say!(language, "Dashed: held earlier", "虚线：曾经持有"),
        ),
    ];
    grid.quorum_title = say!(language, "majority", "多数派");
    grid
}
