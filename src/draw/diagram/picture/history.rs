//! A history on the diagram of runs: for figures, for the editor, and as a thumbnail.

use super::bands::Bands;
use super::key::{self, Entry, Symbol};
use super::{DiagramPicture, PictureOptions, directions, fit};
use crate::diagram::camera::Camera;
use crate::diagram::event_cache::EventCache;
use crate::diagram::layout::{DiagramInput, LayoutCache};
use crate::diagram::paint::{DiagramHighlights, paint};
use crate::diagram::plan::DiagramPlan;
use crate::diagram::plan::history::{HistoryPlanner, steps};
use crate::scene::geometry::{Point, Rect, turned_area};
use crate::scene::styles::shapes::ShapeRole;
use bivalent_wire::link::figure::TimeDirection;
use bivalent_wire::words::Phrase;
use bivalent_wire::{
    ConsistencyVerdictView, HistoryView, MAX_OBJECTS, ObjectType, ProcessView, RunView,
    VerdictStatus, phrase, say,
};

/// The maximum number of registers whose values have a line.
const MAX_VALUE_LINES: usize = 3;

/// The picture in the history editor, whose time axis is proportional.
#[derive(Clone, Debug, PartialEq)]
pub struct HistoryBoard {
    pub picture: DiagramPicture,
    /// The area of each operation's bar.
    pub bars: Vec<Rect>,
    /// The length of a unit of time, and the distance between two clients.
    pub unit: Point,
}

/// A history as a run without events, whose processes are the lines to draw.
struct Scene<'a> {
    planner: HistoryPlanner<'a>,
    options: PictureOptions<'a>,
    view: RunView,
    hidden: Vec<String>,
    /// The number of lines for which room is kept.
    least_rows: usize,
    /// The steps of the operations that contradict each other.
    conflict: Vec<u32>,
    /// The key's text for the marks on those operations.
    conflict_meaning: Phrase,
}

impl<'a> Scene<'a> {
    fn new(
        history: &'a HistoryView,
        verdict: Option<&'a ConsistencyVerdictView>,
        options: PictureOptions<'a>,
    ) -> Self {
        let PictureOptions { figure, language, .. } = options;
        let operations = &history.operations;
        let steps = steps(operations);
        let conflict = verdict.iter().flat_map(|it| &it.conflict);
        let conflict = conflict.filter_map(|index| steps.get(*index as usize).copied()).collect();
        let linearized = verdict.filter(|it| {
            it.name == "linearizable"
                && it.status == VerdictStatus::Holds
                && it.order.iter().all(|index| (*index as usize) < steps.len())
        });
        let order = linearized.map_or(&[][..], |it| &it.order);
        let planner = HistoryPlanner {
            history,
            figure,
            language,
            order,
            value_lines: Vec::new(),
            zone_lines: Vec::new(),
            axis_end: None,
        };
        let view = RunView { step: steps.len() as u32, ..RunView::default() };
        let mut scene = Self {
            planner,
            options,
            view,
            hidden: Vec::new(),
            least_rows: 0,
            conflict,
            conflict_meaning: conflict_meaning(verdict),
        };
        for client in 0..=operations.iter().map(|it| it.client).max().unwrap_or(0) {
            let name = history.clients.get(client as usize).cloned().unwrap_or(client.to_string());
            let is_number = name.parse::<u64>().is_ok();
            scene.add_line(if is_number {
                say!(language, "Client {name}", "客户端 {name}")
            } else {
                name
            });
        }
        let is_used = |object: &u32| operations.iter().any(|it| it.of == *object);
        let objects: Vec<u32> = (0..MAX_OBJECTS).filter(is_used).collect();
        if history.object == ObjectType::Register
            && objects.len() <= MAX_VALUE_LINES
            && !order.is_empty()
        {
            for object in objects {
                let line = scene.add_line(match history.object_title(object) {
                    None => say!(language, "Register", "寄存器"),
                    Some(name) => say!(language, "Register {name}", "寄存器 {name}"),
                });
                scene.planner.value_lines.push((object, line));
            }
        }
        scene
    }

    fn add_line(&mut self, name: String) -> u32 {
        let id = self.view.processes.len() as u32;
        self.view.processes.push(ProcessView { id, name, ..ProcessView::default() });
        id
    }

    /// Adds the intervals in which a value must be current. Those that overlap get different lines.
    fn add_zones(&mut self) {
        let zones = &self.planner.history.zones;
        let first = self.view.processes.len() as u32;
        for zone in zones {
            let placed = zones.iter().zip(&self.planner.zone_lines);
            let overlapping = placed.filter(|(it, _)| it.from < zone.to && zone.from < it.to);
            let line = overlapping.map(|(_, line)| line + 1).fold(first, u32::max);
            if line as usize == self.view.processes.len() {
                self.add_line(say!(self.options.language, "Must be", "值必为"));
            }
            self.planner.zone_lines.push(line);
        }
    }

    fn cache(&self) -> LayoutCache {
        LayoutCache::new(&self.view, &EventCache::default()).hiding(&self.hidden)
    }

    fn arrange(&self, time: TimeDirection, row_height: f64) -> (Camera, DiagramPlan) {
        let mut camera = self.options.camera(
            time,
            self.cache().rows().max(self.least_rows),
            row_height,
            &self.view.processes,
        );
        let down = (f64::from(self.view.step) * 56.0).clamp(240.0, 1400.0);
        let plan = self
            .planner
            .arrange(&camera, if time.is_down() { down } else { camera.fitting_width() });
        fit(&mut camera, &plan);
        (camera, plan)
    }

    fn paint(&self, camera: &Camera, plan: DiagramPlan) -> DiagramPicture {
        let (mut cache, events) = (self.cache(), &EventCache::default());
        cache.plan = plan;
        let run = DiagramInput { view: &self.view, events, cache: &cache, reordering: None };
        let marks = DiagramHighlights {
            witness_steps: &self.conflict,
            is_recorded: true,
            ..DiagramHighlights::default()
        };
        DiagramPicture::new(paint(run, camera, &marks), camera, self.options.width)
    }

    fn key(&self, picture: &DiagramPicture) -> Vec<Entry> {
        let language = self.options.language;
        let marks = [
            (ShapeRole::CursorLabel, phrase!("linearization point", "线性化点")),
            (ShapeRole::Cursor, phrase!("sets the value", "改变值")),
            (ShapeRole::Observation, phrase!("sees the value", "看到值")),
            (ShapeRole::WaitingBar, phrase!("no response", "没有响应")),
            (ShapeRole::Witness, self.conflict_meaning),
        ];
        let marks =
            marks.into_iter().filter(|(role, _)| picture.shapes.iter().any(|it| it.role == *role));
        let marks =
            marks.map(|(role, meaning)| (Symbol::Shape(role), meaning.say(language).to_owned()));
        let swaps = self.planner.history.operations.iter().any(|it| it.kind.has_expected());
        let swap = swaps.then(|| {
            (Symbol::Text("CAS".to_owned()), say!(language, "compare-and-set", "比较并交换"))
        });
        marks.chain(swap).collect()
    }
}

/// Names the model that a conflict violates, because a weaker model may allow the same operations.
fn conflict_meaning(verdict: Option<&ConsistencyVerdictView>) -> Phrase {
    match verdict.map(|it| it.name.as_str()) {
        Some("linearizable") => phrase!("violates linearizability", "违反线性一致性"),
        Some("sequential") => phrase!("violates sequential consistency", "违反顺序一致性"),
        _ => phrase!("no valid order explains this", "任何合法顺序都无法解释"),
    }
}

/// Draws a history with its linearization or its conflict. Step `k` adds the operation that starts
/// `k`-th, and the last step also the verdict's marks.
pub fn draw_history(history: &HistoryView, options: &PictureOptions<'_>) -> DiagramPicture {
    let figure = options.figure;
    let shown =
        || history.properties.iter().chain(&history.weaker).filter(|it| figure.shows(&it.name));
    let verdict = shown().find(|it| it.status == VerdictStatus::Violated).or(shown().next());
    let mut scene = Scene::new(history, verdict, *options);
    let clients = (scene.view.processes.len() - scene.planner.value_lines.len()) as u32;
    let idle =
        (0..clients).filter(|client| history.operations.iter().all(|it| it.client != *client));
    scene.hidden = idle.map(|client| format!("p{client}")).chain(figure.hidden.clone()).collect();
    let rows = scene.cache().rows();
    let (time, other) = directions(figure.time, options.width, rows);
    let arrange = |time| scene.arrange(time, 56.0);
    let tried = arrange(time);
    let (camera, plan) = other.filter(|_| tried.0.scale < 1.0).map_or(tried, arrange);
    let mut picture = scene.paint(&camera, plan);
    let entries = scene.key(&picture);
    key::append(&mut picture, entries, options.padding());
    Bands::new(options, camera.time, rows).draw(&mut picture, &camera, &[]);
    picture
}

/// Draws a history for editing, up to the time `axis_end`, with the marks of a verdict.
pub fn draw_history_board(
    history: &HistoryView,
    verdict: Option<&ConsistencyVerdictView>,
    axis_end: u32,
    options: &PictureOptions<'_>,
) -> HistoryBoard {
    let mut scene = Scene::new(history, verdict, *options);
    scene.planner.axis_end = Some(axis_end);
    // The direction and the lines' places must not depend on the verdict, which changes during a drag.
    let clients = scene.view.processes.len() - scene.planner.value_lines.len();
    let (time, _) = directions(options.figure.time, options.width, clients + 4);
    if time.is_down() && history.object == ObjectType::Register {
        scene.least_rows = clients + 2;
    }
    if verdict.is_some() && scene.planner.value_lines.is_empty() {
        scene.add_zones();
    }
    let (camera, plan) = scene.arrange(time, 76.0);
    let bars = plan.bars.iter().take(history.operations.len());
    let bars =
        bars.map(|it| turned_area(time, it.area(&camera, camera.row_to_y(it.process as usize))));
    let (bars, unit) =
        (bars.collect(), Point::new(plan.length / f64::from(axis_end), camera.row_height));
    let mut picture = scene.paint(&camera, plan);
    let entries = scene.key(&picture);
    key::append(&mut picture, entries, options.padding());
    HistoryBoard { picture, bars, unit }
}

/// Draws only the operations of a history and their conflict, within a height.
pub fn draw_history_thumbnail(
    history: &HistoryView,
    options: &PictureOptions<'_>,
    height: f64,
) -> DiagramPicture {
    let mut scene =
        Scene::new(history, history.properties.iter().find(|it| !it.conflict.is_empty()), *options);
    scene.view.processes.iter_mut().for_each(|client| client.name = format!("c{}", client.id));
    let (camera, plan) =
        scene.arrange(TimeDirection::Across, (height - 24.0) / scene.view.processes.len() as f64);
    scene.paint(&camera, plan)
}
