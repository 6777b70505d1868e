//! Draws a process: its disc, its label and its quorum progress.

use super::StageScene;
use super::disc::{Disc, role_kind};
use super::executed::Executed;
use super::process_label::ProcessLabel;
use super::small_overlay::NodeLook;
use crate::scene::element::{
    SvgElement, circle_element, group_element, mark_class, path_element, tooltip_element,
};
use crate::scene::geometry::Point;
use crate::scene::labels::{
    self, byzantine_label, decision_label, describe_quorum_progress, scheduled_crash_label,
};
use crate::scene::path::{arc_path, round_to_tenths};
use bivalent_wire::say;
use bivalent_wire::{ProcessView, QuorumProgress, RoleKind, RunView};

/// The minimum radius of a process's click target. A finger needs a target twice as wide as this.
const MIN_HIT_RADIUS: f64 = 22.0;

/// The distance from a disc to the ring of a witness. Labels keep further away.
const WITNESS_GAP: f64 = 5.0;

/// Draws a process: its disc, surrounded by a summary of its state. `keys` ends its accessible name.
///
/// The parts have keys, so that the page keeps the element under the pointer when others change.
pub fn draw_process(
    scene: &StageScene<'_>,
    process: &ProcessView,
    keys: &str,
) -> Option<SvgElement> {
    let picture = scene.picture;
    let (view, id) = (&picture.view, process.id);
    let at = picture.position_of_process(id).filter(|_| !picture.omissions.hides_process(id))?;
    let marks = scene.highlights_of(id);
    let is_down = process.status.is_down() || marks.is_crashing;
    let node = look_of(scene, id);

    let label = match label_of(scene, id) {
        Some(label) => Some(label.draw()),
        None => picture.hover_label(process, at).map(|label| label.draw().with_class("on-demand")),
    };
    let shows_quorum = process.decided.is_none() && !is_down && !picture.hides_quorums;
    let quorum = process.gathering.as_ref().filter(|_| shows_quorum);
    let around = group_element("around")
        .with_key("around")
        .aria_hidden()
        .with_children(quorum.map(|quorum| quorum_ring(view, quorum, picture.viewport.radius)))
        .with_children(label);
    // The visible text of a button must be a part of its label, so the value lies on top of it.
    let disc = Disc::new(picture, process);
    let value = disc.draw_value().map(|value| value.with_key("value").aria_hidden());
    // A name beside a dot is no part of its button, whose centre must stay on the dot.
    let name = node.and_then(|node| node.name.clone());

    let side = marks.is_cut_off.map_or("", |is_off| if is_off { "side-off" } else { "side-rest" });
    let whole = group_element("process")
        .with_class(&format!("status-{}", process.status))
        .with_class_if(is_down, "is-down")
        .with_class_if(disc.value.is_some(), "is-decided")
        .with_class_if(process.is_leader(), "leader")
        .with_class_if(is_replaced(view, id), "replaced")
        .with_class_if(role_kind(process) == RoleKind::Candidate, "candidate")
        .with_class_if(marks.is_selected, "chosen")
        .with_class_if(marks.is_hovered, "pointed")
        .with_class_if(marks.is_pressed, "is-pressed")
        .with_class_if(picture.is_dragged(id), "is-lifted")
        .with_class_if(marks.is_hinted, "hinted")
        .with_class_if(process.lag > 0, "lagging")
        .with_class_if(marks.is_witness, "proves")
        .with_class_if(process.doomed.is_some(), "doomed")
        .with_class_if(process.is_byzantine, "traitor")
        .with_class(&node.map_or_default(|node| node.classes.join(" ")))
        .with_class(side)
        .with_attribute("data-process", id)
        .translated_to(at)
        .with_children([button(scene, &disc, is_down, keys)])
        .with_children(value)
        .with_children([around])
        .with_children(name.map(|name| name.with_key("name").aria_hidden()));
    Some(whole)
}

/// Draws the disc and its halo, which respond to the pointer together.
fn button(scene: &StageScene<'_>, disc: &Disc<'_>, is_down: bool, keys: &str) -> SvgElement {
    let (picture, process) = (scene.picture, disc.process);
    let radius = picture.viewport.radius;

    let halo =
        picture.id_layout().map_or((radius + 13.0).max(MIN_HIT_RADIUS), |layout| layout.reach);
    let mut parts = vec![circle_element("halo", halo).with_key("halo")];
    if picture.is_dragged(process.id) {
        parts.push(shadow(radius).with_key("shadow"));
    }
    if scene.highlights_of(process.id).is_witness {
        parts.push(circle_element("witness-ring", radius + WITNESS_GAP).with_key("witness"));
    }
    parts.extend(disc.draw_body());

    let face = match look_of(scene, process.id) {
        Some(_) if is_down => Vec::from_iter(disc.draw_lone_bolt()),
        Some(node) => Vec::from_iter(node.side.clone()),
        None => disc.draw_face(is_down),
    };
    if !face.is_empty() {
        parts.push(group_element("disc-face").with_key("face").with_children(face));
    }

    group_element("body-of")
        .with_key("button")
        .with_class(&mark_class(&picture.view.values, disc.value))
        .with_attribute("tabindex", 0)
        .with_attribute("role", "button")
        .with_attribute("aria-haspopup", "dialog")
        .with_attribute("aria-label", aria_label(scene, process, keys))
        .with_children(parts)
}

/// Draws the shadow of a dragged disc as translucent circles. A blur would be recomputed on every
/// frame.
fn shadow(radius: f64) -> SvgElement {
    let layer = |spread: f64| {
        circle_element("", radius * spread).with_attribute("cy", round_to_tenths(radius * 0.16))
    };
    group_element("lift-shadow").with_children([1.24, 1.16, 1.08, 1.0].map(layer))
}

/// True for a leader whose term a later leader has ended.
fn is_replaced(view: &RunView, id: u32) -> bool {
    let roles = view.processes.iter().filter_map(|process| process.role.as_ref());
    view.process(id).and_then(|it| it.role.as_ref()).is_some_and(|role| role.is_replaced(roles))
}

fn label_of<'a>(scene: &StageScene<'a>, id: u32) -> Option<&'a ProcessLabel> {
    scene.picture.labels.get(id as usize)?.as_ref()
}

fn look_of<'a>(scene: &StageScene<'a>, id: u32) -> Option<&'a NodeLook> {
    scene.picture.id_layout()?.looks.get(id as usize)
}

/// True if a process looks the same in two scenes, so that it need not be redrawn.
pub fn is_process_unchanged(a: &StageScene<'_>, b: &StageScene<'_>, id: u32) -> bool {
    let frame = |scene: &StageScene<'_>| {
        let picture = scene.picture;
        (scene.language, picture.viewport, picture.position_of_process(id), picture.points.len())
    };
    let alike = |a: &ProcessView, b: &ProcessView| {
        (a.status, a.decided, a.doomed, a.is_byzantine)
            == (b.status, b.decided, b.doomed, b.is_byzantine)
            && a.name == b.name
            && a.lag == b.lag
            && a.role == b.role
            && a.glance == b.glance
            && a.gathering == b.gathering
            && a.timers == b.timers
            && a.status_title == b.status_title
            && a.behaviour == b.behaviour
    };
    let both = a.picture.view.process(id).zip(b.picture.view.process(id));
    a.highlights_of(id) == b.highlights_of(id)
        && a.picture.is_dragged(id) == b.picture.is_dragged(id)
        && a.picture.view.values == b.picture.view.values
        && a.picture.omissions.hides_process(id) == b.picture.omissions.hides_process(id)
        && a.picture.hides_quorums == b.picture.hides_quorums
        && is_replaced(&a.picture.view, id) == is_replaced(&b.picture.view, id)
        && frame(a) == frame(b)
        && label_of(a, id) == label_of(b, id)
        && a.picture.executed_by(id) == b.picture.executed_by(id)
        && look_of(a, id) == look_of(b, id)
        && both.is_some_and(|(a, b)| alike(a, b))
}

fn aria_label(scene: &StageScene<'_>, process: &ProcessView, keys: &str) -> String {
    let (view, language) = (&scene.picture.view, scene.language);
    let mut parts = vec![process.name.clone(), process.status_title.clone()];
    // The term of a Raft candidate already ends with its role.
    let is_in_fields =
        |title: &str| process.glance.iter().any(|field| field.value.ends_with(title));
    let role = process.role.as_ref();
    let role = role.filter(|role| !process.status.is_down() && !is_in_fields(&role.title));
    parts.extend(role.map(|role| role.title.clone()));
    if is_replaced(view, process.id) {
        parts.push(say!(language, "already replaced", "已被取代"));
    }
    parts.extend(process.caption.clone().filter(|caption| !caption.is_empty()));
    parts.extend(process.glance.iter().map(|field| format!("{} {}", field.title, field.value)));
    parts.extend(process.gathering.as_ref().map(|gathering| {
        describe_quorum_progress(language, &gathering.title, gathering.have.len(), gathering.need)
    }));
    let decision = process.decided.map(|value| labels::value_name(&view.values, value));
    parts.extend(decision.map(|value| decision_label(language, &value)));
    for Executed { name, sequence, .. } in scene.picture.executed_by(process.id) {
        parts.push(say!(
            language,
            "executed {name} as number {sequence}",
            "已执行序号为 {sequence} 的请求 {name}"
        ));
    }
    parts.extend(labels::lag_label(language, process));
    parts.extend(byzantine_label(language, process));
    parts.extend(process.doomed.map(|effects| scheduled_crash_label(language, effects)));
    parts.dedup();
    let summary = parts.join(&say!(language, ", ", "，"));
    say!(language, "{summary}. {keys}", "{summary}。{keys}")
}

/// Draws quorum progress: a ring with one segment per process, filled for those that replied.
fn quorum_ring(view: &RunView, quorum: &QuorumProgress, radius: f64) -> SvgElement {
    let count = view.processes.len().max(1) as f64;
    let radius = radius + if radius < 13.0 { 3.0 } else { 10.0 };
    let gap = if count > 12.0 { 0.0 } else { 0.6 / radius };
    let segment = |(nth, process): (usize, &ProcessView)| {
        let from = nth as f64 / count;
        path_element("segment", arc_path(Point::ZERO, radius, from + gap, from + 1.0 / count - gap))
            .with_class_if(quorum.have.contains(&process.id), "have")
            .with_children([tooltip_element(format!("{}: {}", quorum.title, process.name))])
    };
    group_element("ring")
        .with_class(&mark_class(&view.values, quorum.mark))
        .with_children(view.processes.iter().enumerate().map(segment))
}
