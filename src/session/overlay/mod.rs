//! The identifier space of an overlay that runs on the common engine: its view, and changes to its nodes.

mod cited;
pub(crate) mod failed_joins;
pub(crate) mod join;
mod large_link;
pub(crate) mod lookup;
pub(crate) mod lookup_report;
pub(crate) mod repair;
pub(crate) mod route;
mod stored_keys;
pub(crate) mod upkeep;

use crate::OpenRun;
use crate::overlay::join::joining_node;
use bivalent_engine::run::{
    BranchCause, IdSpace, Parameter, Protocol, ProtocolText, RunError, Scenario,
};
use bivalent_engine::sim::{Action, ProcessId, ProcessSet};
use bivalent_protocols::parts::ID_SPACES;
use bivalent_wire::overlays::identifiers::{IdSpaceView, LookupStatus};
use bivalent_wire::words::Language;

const LISTS: [Parameter; 3] = [IdSpace::IDS, IdSpace::JOINS, IdSpace::KEYS];

impl OpenRun {
    /// Returns the identifiers of the nodes, if the protocol is an overlay. It is inlined so that
    /// engines without overlays omit the code that uses the result.
    #[inline(always)]
    pub(crate) fn id_space_in(&self, scenario: &Scenario) -> Option<IdSpace> {
        if !ID_SPACES.is_linked() {
            return None;
        }
        self.protocol().id_space(scenario.processes, &scenario.settings)
    }

    #[inline(always)]
    pub(crate) fn id_space(&self) -> Option<IdSpace> {
        self.id_space_in(self.scenario())
    }

    pub(crate) fn overlay_view(&self, space: &IdSpace, language: Language) -> IdSpaceView {
        let engine = self.tree.current_run().engine();
        let request = self.latest_key_request(space);
        let key = request.map(|request| request.key);
        let mut view = self.protocol().overlay(space, engine, key, language);
        for ((p, node), home) in (0..).map(ProcessId).zip(&mut view.nodes).zip(space.positions()) {
            node.id = space.id(p);
            node.is_moved = engine.position(p) != home;
            node.is_named =
                space.is_named(p) || self.scenario().figure.name(p.0 as usize).is_some();
        }
        let traced = request.and_then(|request| self.trace_lookup(space, request, &view));
        let (lookup, lookup_end) = traced.unzip();
        self.complete_keys(space, &mut view);
        if let (Some(request), Some(lookup)) = (request, &lookup) {
            view.route = self.explain_route(space, request, lookup, language);
        }
        view.cited = self.cited_nodes(space);
        if let (Some(request), Some(lookup), false) = (request, &lookup, view.cited.is_empty()) {
            view.is_lookup_aside = self.is_aside(space, lookup, request.step, lookup_end.flatten());
        }
        self.mark_eviction(space, &mut view);
        view.newcomer = self.newcomer(space, request);
        if view.cited.is_empty() {
            view.repair = self.repair_view(space, &view, lookup_end.flatten(), language);
        }
        if view.repair.as_ref().is_some_and(|repair| repair.hides_lookup) {
            view.route.clear();
        }
        if view.repair.is_none() && view.cited.is_empty() && view.digit_bits.is_some() {
            // A lookup that misses the new node matters more than its join.
            let missed = lookup.as_ref().filter(|lookup| {
                matches!(lookup.status, LookupStatus::Misdelivered | LookupStatus::Failed)
            });
            view.join = self.latest_join(space, request, language).filter(|join| {
                missed.is_none_or(|lookup| lookup.key != space.id(ProcessId(join.node)))
            });
        }
        view.spread = self.spread(language);
        view.large_link = self.large_link(space, &view);
        IdSpaceView { format: space.format, is_tree: space.is_tree, lookup, ..view }
    }

    /// Returns the step of the latest fault, join or lookup in an overlay, or else 0. The timeouts of
    /// earlier moves would crowd its ring.
    pub(crate) fn latest_overlay_move(&self) -> u32 {
        let Some(space) = self.id_space() else { return 0 };
        let is_move =
            |action: &Action| !action.is_scheduling() && !self.is_maintenance(&space, action);
        let mut past =
            self.scenario().interventions.iter().filter(|it| it.step <= self.current_step());
        past.rfind(|done| is_move(&done.action)).map_or(0, |done| done.step)
    }

    /// Returns the protocol's warnings about the settings. Some bugs of overlays need joining
    /// nodes, and a member that joins again during the run counts as one.
    pub(crate) fn settings_warnings(&self, language: Language) -> Vec<String> {
        let Scenario { settings, processes, interventions, .. } = self.scenario();
        let warnings = |settings| self.protocol().warnings(settings, *processes, language);
        let Some(space) = self.id_space() else { return warnings(settings) };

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
    pub(crate) fn has_new_identifiers(&self) -> bool {
        self.id_space().is_some()
            && self.tree.ancestry().any(|it| {
                let Scenario { name, interventions, .. } = &it.scenario;
                matches!(it.cause, BranchCause::Set { .. })
                    && name.is_none()
                    && interventions.is_empty()
            })
    }

    /// True for an overlay whose identifiers the user has listed, outside any built-in scenario.
    pub(crate) fn is_own_network(&self) -> bool {
        let Scenario { name, settings, .. } = self.scenario();
        self.id_space().is_some()
            && name.is_none()
            && !settings.text_value(&IdSpace::IDS).is_empty()
    }

    /// Starts an empty run with other identifiers, given as `BITS&IDS&JOINS` and further fields.
    pub(crate) fn set_identifiers(&mut self, values: &str) -> Result<(), RunError> {
        let mut values = values.split('&');
        let [bits, ids, joins] = [(); 3].map(|()| values.next().unwrap_or_default());
        let mut others =
            vec![("bits", bits), (IdSpace::JOINS.name, joins), (IdSpace::KEYS.name, "")];
        others.extend(values.map(|field| field.split_once('=').unwrap_or((field, ""))));
        self.tree.set_parameters(&others, IdSpace::IDS.name, ids)
    }

    /// Sets a parameter. If it changes the base, the listed identifiers and keys keep their values.
    pub(crate) fn set_overlay_parameter(
        &mut self,
        mut space: IdSpace,
        parameter: &str,
        value: &str,
    ) -> Result<(), RunError> {
        let mut scenario = self.scenario().clone();
        scenario.set(parameter, value)?;
        // Lists are only checked later, and may be very long.
        let is_list = LISTS.iter().any(|list| list.name == parameter);
        let new = if is_list { None } else { self.id_space_in(&scenario) };
        let Some(new) = new.filter(|new| new.format.radix != space.format.radix) else {
            return self.tree.set_parameter(parameter, value);
        };
        space.format.radix = new.format.radix;
        let values = space.lists();
        let given =
            LISTS.iter().zip(&values).filter(|it| !scenario.settings.text_value(it.0).is_empty());
        let others: Vec<_> = given.map(|(list, value)| (list.name, value.as_str())).collect();
        self.tree.set_parameters(&others, parameter, value)
    }

    /// Replays the run to the current step with one more node, and asks that node to join.
    pub(crate) fn add_node(&mut self, space: &IdSpace, value: &str) -> Result<(), RunError> {
        let (id, request) = match value.split_once('&') {
            Some((id, contact)) => (id, format!("join-via.{contact}")),
            None => (value, "join".to_owned()),
        };
        let step = self.current_step();
        let ([members, joins, _], new) = (space.lists(), space.ids.len());
        let joins = if joins.is_empty() { id.to_owned() } else { format!("{joins},{id}") };
        self.tree.set_parameters(&[(IdSpace::IDS.name, &members)], IdSpace::JOINS.name, &joins)?;
        self.seek(step);
        // With timed maintenance, the node may already have joined during the replay.
        let view = self.id_space().map(|space| self.overlay_view(&space, Language::English));
        match view.as_ref().and_then(|view| view.nodes.get(new)) {
            Some(node) if !node.is_member => self.intervene(&format!("ask.{new}.{request}")),
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::{Link, LinkError, built_in_link_at, export_run_json, open_at_link_step, open_url};
    use bivalent_engine::run::Protocol;
    use bivalent_protocols::AnyProtocol;
    use bivalent_wire::overlays::identifiers::{ADD_NODE, IDENTIFIERS};
    use bivalent_wire::words::Language::{Chinese, English};

    const HOMEWORK: &str = "#v1/chord?ids=0,4,7,12,32,50";

    /// Returns the first word of the form `p3` or `k123`.
    fn internal_name(text: &str) -> Option<&str> {
        let is_number = |digits: &str| digits.parse::<u32>().is_ok();
        let mut words = text.split(|c: char| !c.is_ascii_alphanumeric());
        words.find(|word| word.strip_prefix(['p', 'k']).is_some_and(is_number))
    }

    #[test]
    #[ignore = "slow"]
    fn nodes_and_keys_have_no_internal_names_in_any_overlay_scenario() {
        let mut checked = 0;
        for protocol in AnyProtocol::linked() {
            let plain = protocol.default_scenario();
            if protocol.id_space(plain.processes, &plain.settings).is_none() {
                continue;
            }
            for built_in in protocol.scenarios() {
                let end = built_in.scenario.at.clamp(20, 150);
                let link = built_in_link_at(&built_in, 0);
                let mut run = open_url(&link).unwrap();
                for (step, language) in [(end / 2, Chinese), (end, English)] {
                    run.seek(step);
                    let view = serde_json::to_string(&run.view(language)).unwrap();
                    let texts = view + &export_run_json(&mut run, &|_| None, language);
                    assert_eq!(internal_name(&texts), None, "{link} at step {step}");
                }
                checked += 1;
            }
        }
        assert!(checked > 0);
    }

    #[test]
    fn only_links_with_fields_of_small_overlays_are_runs() {
        for link in ["#v1/chord", "#v1/chord?nodes=8"] {
            assert_eq!(Link::read(link), Err(LinkError::Overlay { name: "chord" }));
        }
        for link in ["#v1/chord?n=3", HOMEWORK] {
            let view = open_url(link).unwrap().view(English);
            assert!(view.overlay.is_some() && !view.by_hand);
            assert!(Link::read(&view.link).is_ok(), "{}", view.link);
        }
    }

    #[test]
    fn view_traces_the_latest_lookup() {
        let link = Link::read(&format!("{HOMEWORK}&do=ask.2.lookup.3&at=30")).unwrap();
        let lookup =
            open_at_link_step(link).unwrap().view(English).overlay.unwrap().lookup.unwrap();
        assert_eq!((lookup.key, lookup.origin, lookup.owner), (3, 2, Some(1)));
        assert_eq!(lookup.hops[..2], [(2, 5), (5, 0)]);
    }

    #[test]
    fn added_node_joins_after_the_steps_so_far() {
        let mut run = open_url("#v1/chord?n=4").unwrap();
        run.act("crash.0").unwrap();
        let before = run.view(English).processes;
        run.set(ADD_NODE, "45").unwrap();
        run.step(200);
        let view = run.view(English);
        assert!(
            before
                .iter()
                .zip(&view.processes)
                .all(|(a, b)| (&a.name, a.status) == (&b.name, b.status))
        );
        assert!(view.name(4) == "N45" && view.overlay.unwrap().nodes[4].is_member);
        let error = run.set(ADD_NODE, "45").unwrap_err().to_string();
        assert!(error.contains("two nodes have the identifier 45"), "{error}");
    }

    #[test]
    fn bug_asks_for_a_join_only_if_no_node_joins_again() {
        for bug in ["pastry?n=8&bug=announce", "chord?n=8&bug=blind"] {
            for (actions, count) in
                [("crash.6", 1), ("crash.6;recover.6", 0), ("ask.6.leave;30:ask.6.join", 0)]
            {
                let run = open_url(&format!("#v1/{bug}&do={actions}")).unwrap();
                assert_eq!(run.settings_warnings(English).len(), count, "{bug} {actions}");
            }
        }
    }

    #[test]
    fn width_and_identifiers_change_together() {
        let mut run = open_url(HOMEWORK).unwrap();
        run.set(IDENTIFIERS, "3&0, 1, 3&6").unwrap();
        let names: Vec<_> = run.view(English).processes.into_iter().map(|it| it.name).collect();
        assert_eq!(names, ["N0", "N1", "N3", "N6"]);
    }
}
