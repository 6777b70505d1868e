//! Tests of the views and the edits of small overlays.

use bivalent_engine::run::Protocol;
use bivalent_protocols::AnyProtocol;
use bivalent_session::{
    Link, LinkError, built_in_link_at, export_run_json, open_at_link_step, open_url,
};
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
    let lookup = open_at_link_step(link).unwrap().view(English).overlay.unwrap().lookup.unwrap();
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
        before.iter().zip(&view.processes).all(|(a, b)| (&a.name, a.status) == (&b.name, b.status))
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
            let mut run = open_url(&format!("#v1/{bug}&do={actions}")).unwrap();
            assert_eq!(run.view(English).warnings.len(), count, "{bug} {actions}");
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
