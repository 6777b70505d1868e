//! The settings of a small overlay: its identifiers, and the nodes that are added to it.

use super::SmallOverlay;
use super::join::joining_node;
use crate::run::Run;
use bivalent_engine::run::{BranchCause, IdSpace, Parameter, ProtocolText, RunError, Scenario};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::words::Language;

const LISTS: [Parameter; 3] = [IdSpace::IDS, IdSpace::JOINS, IdSpace::KEYS];

/// Returns the protocol's warnings about the settings. Some bugs of overlays need joining
/// nodes, and a member that joins again during the run counts as one.
pub(crate) fn settings_warnings(run: &Run, language: Language) -> Vec<String> {
    let Scenario { settings, processes, interventions, .. } = run.scenario();
    let warnings = |settings| run.protocol().warnings(settings, *processes, language);
    let Some(space) = run.id_space() else { return warnings(settings) };

    let mut joining: ProcessSet = (space.members..*processes).map(ProcessId).collect();
    for intervention in interventions {
        let node = joining_node(&intervention.action);
        // A link may name a process that does not exist.
        if let Some(node) = node.filter(|node| node.0 < *processes) {
            joining.insert(node);
        }
    }

    let ids: Vec<String> = joining.iter().map(|p| space.format.write(space.id(p))).collect();
    let mut with_rejoins = settings.clone();
    match with_rejoins.set(IdSpace::JOINS.name, &ids.join(",")) {
        Ok(()) => warnings(&with_rejoins),
        Err(_) => warnings(settings),
    }
}

/// True if the current branch descends from an empty run that new identifiers have started.
pub(crate) fn has_new_identifiers(run: &Run) -> bool {
    run.id_space().is_some()
        && run.tree.ancestry().any(|it| {
            let Scenario { name, interventions, .. } = &it.scenario;
            matches!(it.cause, BranchCause::Set { .. })
                && name.is_none()
                && interventions.is_empty()
        })
}

/// True for an overlay whose identifiers the user has listed, outside any built-in scenario.
pub(crate) fn is_own_network(run: &Run) -> bool {
    let Scenario { name, settings, .. } = run.scenario();
    run.id_space().is_some() && name.is_none() && !settings.text_value(&IdSpace::IDS).is_empty()
}

/// Starts an empty run with other identifiers, given as `BITS&IDS&JOINS` and further fields.
pub(crate) fn set_identifiers(run: &mut Run, values: &str) -> Result<(), RunError> {
    let mut values = values.split('&');
    let [bits, ids, joins] = [(); 3].map(|()| values.next().unwrap_or_default());
    let mut others = vec![("bits", bits), (IdSpace::JOINS.name, joins), (IdSpace::KEYS.name, "")];
    others.extend(values.map(|field| field.split_once('=').unwrap_or((field, ""))));
    run.tree.set_parameters(&others, IdSpace::IDS.name, ids)
}

/// Sets a parameter. If it changes the base, the listed identifiers and keys keep their values.
pub(crate) fn set_overlay_parameter(
    run: &mut Run,
    mut space: IdSpace,
    parameter: &str,
    value: &str,
) -> Result<(), RunError> {
    let mut scenario = run.scenario().clone();
    scenario.set(parameter, value)?;
    // Lists are only checked later, and may be very long.
    let is_list = LISTS.iter().any(|list| list.name == parameter);
    let new = if is_list { None } else { run.id_space_in(&scenario) };
    let Some(new) = new.filter(|new| new.format.radix != space.format.radix) else {
        return run.tree.set_parameter(parameter, value);
    };
    space.format.radix = new.format.radix;
    let values = space.lists();
    let given =
        LISTS.iter().zip(&values).filter(|it| !scenario.settings.text_value(it.0).is_empty());
    let others: Vec<_> = given.map(|(list, value)| (list.name, value.as_str())).collect();
    run.tree.set_parameters(&others, parameter, value)
}

/// Replays the run to the current step with one more node, and asks that node to join.
pub(crate) fn add_node(run: &mut Run, space: &IdSpace, value: &str) -> Result<(), RunError> {
    let (id, request) = match value.split_once('&') {
        Some((id, contact)) => (id, format!("join-via.{contact}")),
        None => (value, "join".to_owned()),
    };
    let step = run.current_step();
    let ([members, joins, _], new) = (space.lists(), space.ids.len());
    let joins = if joins.is_empty() { id.to_owned() } else { format!("{joins},{id}") };
    run.tree.set_parameters(&[(IdSpace::IDS.name, &members)], IdSpace::JOINS.name, &joins)?;
    run.seek(step);
    // With timed maintenance, the node may already have joined during the replay.
    let nodes = SmallOverlay::of(run).map_or_default(|it| it.bare_view(run.engine()).nodes);
    match nodes.get(new) {
        Some(node) if !node.is_member => run.intervene(&format!("ask.{new}.{request}")),
        _ => Ok(()),
    }
}
