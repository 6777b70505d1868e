//! A history on the diagram of runs: for figures, for the editor, and as a thumbnail.
//!
//! A violation is drawn with its reason, a cycle of arrows that each mean "must come before".

mod marks;
mod order;
mod ring;
mod time_loop;
mod wording;

use super::bands::Bands;
use super::key::{self, Entry, Symbol};
use super::{DiagramPicture, PictureOptions, directions, fit};
use crate::diagram::bars::Bar;
use crate::diagram::camera::Camera;
use crate::diagram::event_cache::EventCache;
use crate::diagram::layout::{DiagramInput, LayoutCache};
use crate::diagram::paint::{DiagramHighlights, paint};
use crate::diagram::plan::DiagramPlan;
use crate::diagram::plan::history::{HistoryPlanner, steps};
use crate::diagram::words::Words;
use crate::scene::geometry::{Point, Rect, turned_area};
use crate::scene::shape::{Primitive, Shape};
use crate::scene::styles::shapes::{ShapeRole, ShapeTone, shape_style};
use bivalent_wire::link::figure::{Figure, TimeDirection, hides_process};
use bivalent_wire::{
    ConsistencyVerdictView, HistoryView, MAX_OBJECTS, ObjectType, OrderArrow, ProcessView, RunView,
    VerdictStatus, phrase, say,
};
use marks::Marks;
use order::sequential_order;
use time_loop::as_loop;

/// The maximum number of registers whose values have a line.
const MAX_VALUE_LINES: usize = 3;

/// The maximum number of operations of which a figure draws all, even if its reason needs fewer.
const MAX_WHOLE_OPERATIONS: usize = 12;

/// The maximum number of operations that are listed if none can be drawn.
const MAX_LISTED: usize = 8;

/// The distances between two lines: in a figure, with labels between them, and with nothing.
const ROW_HEIGHT: f64 = 56.0;
const WIDE_ROW_HEIGHT: f64 = 64.0;
const COMPACT_ROW_HEIGHT: f64 = 40.0;

/// The further room above the first line, so that a label of two lines fits there.
const LABEL_MARGIN: f64 = 6.0;

/// The picture in the history editor, whose time axis is proportional.
#[derive(Clone, Debug, PartialEq)]
pub struct HistoryBoard {
    pub picture: DiagramPicture,
    /// The area of each operation's bar.
    pub bars: Vec<Rect>,
    /// The length of a unit of time, and the distance between two clients.
    pub unit: Point,
    /// The height of the clients' lines and of a usual reason below them, whatever the verdict is.
    pub steady_height: f64,
}

/// The parts of a history that its figure shows.
pub struct HistoryOutline<'a> {
    /// The verdict that the picture explains.
    pub verdict: Option<&'a ConsistencyVerdictView>,
    /// The operations that are drawn, in increasing order.
    pub operations: Vec<u32>,
    /// The names of the models whose verdict stands in the picture.
    pub headed: Vec<&'a str>,
    /// True if a ring gives the reason in words.
    pub has_ring: bool,
    /// True if the picture says that only linearizability fails.
    is_sequential: bool,
    /// The sequentially consistent order that is drawn below the timeline.
    order: Option<&'a [u32]>,
}

/// Chooses what the figure of a history shows.
pub fn outline_history<'a>(history: &'a HistoryView, figure: &Figure) -> HistoryOutline<'a> {
    let verdict = history.verdict_in(figure);
    let violated = verdict.filter(|it| it.status == VerdictStatus::Violated);
    let is_visible = |index: &u32| is_drawn(history, &figure.hidden, *index);

    let all = Vec::from_iter(0..history.operations.len() as u32);
    let is_long = history.is_excerpt || all.len() > MAX_WHOLE_OPERATIONS;
    let cited = violated.map_or_default(ConsistencyVerdictView::cited);
    let has_arrows = violated.is_some_and(|it| !it.arrows.is_empty());
    // Without arrows, a few other operations are the context that the reader needs.
    let is_cut = is_long && !cited.is_empty() && (has_arrows || all.len() > MAX_WHOLE_OPERATIONS);

    let shows_both =
        violated.is_some_and(|it| it.name == "linearizable") && figure.shows("sequential");
    let order = sequential_order(history).filter(|_| shows_both && all.iter().all(is_visible));

    let holds = |it: &&ConsistencyVerdictView| it.status == VerdictStatus::Holds;
    let is_sequential = shows_both && history.verdict("sequential").filter(holds).is_some();

    let heading = violated.or(verdict.filter(|_| history.is_excerpt).filter(holds));
    let mut headed = Vec::from_iter(heading.map(|it| it.name.as_str()));
    headed.extend(is_sequential.then_some("sequential"));
    headed.extend(violated.filter(|it| it.name == "sequential").map(|_| "linearizable"));

    let has_ring = has_arrows
        && cited.iter().all(is_visible)
        && violated.is_some_and(|it| as_loop(&it.arrows).is_none());
    HistoryOutline {
        verdict,
        operations: if is_cut { cited } else { all },
        headed,
        has_ring,
        is_sequential,
        order,
    }
}

/// True if an operation exists, and its client is not among the `hidden` ones.
fn is_drawn(history: &HistoryView, hidden: &[String], operation: u32) -> bool {
    let operation = history.operations.get(operation as usize);
    operation.is_some_and(|it| !hides_process(hidden, it.client))
}

/// A history as a run without events, whose processes are the lines to draw.
struct Scene<'a> {
    planner: HistoryPlanner<'a>,
    options: PictureOptions<'a>,
    view: RunView,
    hidden: Vec<String>,
    /// The number of lines that belong to clients.
    clients: usize,
    /// The number of lines for which room is kept.
    least_rows: usize,
    /// The verdict, if it is a violation.
    violation: Option<&'a ConsistencyVerdictView>,
    /// The cycle that is drawn.
    arrows: &'a [OrderArrow],
}

impl<'a> Scene<'a> {
    fn new(
        history: &'a HistoryView,
        verdict: Option<&'a ConsistencyVerdictView>,
        axis_end: Option<u32>,
        options: PictureOptions<'a>,
    ) -> Self {
        let PictureOptions { figure, language, .. } = options;
        let operations = &history.operations;
        let exists = |index: &u32| (*index as usize) < operations.len();
        let linearized = verdict.filter(|it| {
            it.name == "linearizable"
                && it.status == VerdictStatus::Holds
                && it.order.iter().all(exists)
        });
        let order = linearized.map_or(&[][..], |it| &it.order);
        let violation = verdict.filter(|it| it.status == VerdictStatus::Violated);
        let planner = HistoryPlanner {
            history,
            figure,
            language,
            order,
            value_lines: Vec::new(),
            steps: steps(operations),
            gap: None,
            names_pending: violation.is_some(),
            axis_end,
        };
        let view = RunView { step: operations.len() as u32, ..RunView::default() };
        let mut scene = Self {
            planner,
            options,
            view,
            hidden: Vec::new(),
            clients: 0,
            least_rows: 0,
            violation,
            arrows: &[],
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
        let has_values = history.object == ObjectType::Register && objects.len() <= MAX_VALUE_LINES;
        scene.clients = scene.view.processes.len();

        // On the board, the name of a hidden line keeps the margin as wide as if it were drawn.
        if has_values && (!order.is_empty() || axis_end.is_some()) {
            for object in objects {
                let line = scene.add_line(match history.object_title(object) {
                    None => say!(language, "Register", "寄存器"),
                    Some(name) => say!(language, "Register {name}", "寄存器 {name}"),
                });
                match order.is_empty() {
                    true => scene.hidden.push(format!("p{line}")),
                    false => scene.planner.value_lines.push((object, line)),
                }
            }
        }
        scene
    }

    fn add_line(&mut self, name: String) -> u32 {
        let id = self.view.processes.len() as u32;
        self.view.processes.push(ProcessView { id, name, ..ProcessView::default() });
        id
    }

    /// Takes the arrows of the violation, unless the picture would not bear them out.
    fn add_arrows(&mut self) {
        let Some(verdict) = self.violation else { return };
        if !verdict.cited().iter().all(|it| is_drawn(self.planner.history, &self.hidden, *it)) {
            return;
        }

        // In a challenge, an operation slides before its verdict is known.
        let is_apart = |[first, second]: [u32; 2]| {
            self.operation(first).end.is_some_and(|end| end <= self.operation(second).start)
        };
        let gap = as_loop(&verdict.arrows).map(|[forward, _]| [forward.from, forward.to]);
        if gap.is_none_or(is_apart) {
            (self.arrows, self.planner.gap) = (&verdict.arrows[..], gap);
        }
    }

    fn cache(&self) -> LayoutCache {
        LayoutCache::new(&self.view, &EventCache::default()).hiding(&self.hidden)
    }

    fn camera(&self, time: TimeDirection, row_height: f64) -> Camera {
        let rows = self.cache().rows().max(self.least_rows);
        self.options.camera(time, rows, row_height, &self.view.processes)
    }

    fn arrange(&self, time: TimeDirection, row_height: f64) -> (Camera, DiagramPlan) {
        let mut camera = self.camera(time, row_height);
        let is_figure = self.planner.axis_end.is_none();
        if is_figure && self.planner.gap.is_some() && !time.is_down() {
            camera.margins.above += LABEL_MARGIN;
            camera.size.height += LABEL_MARGIN;
        }

        // A figure's reason needs room below the timeline.
        let (each, least) =
            if is_figure && self.violation.is_some() { (40.0, 160.0) } else { (56.0, 240.0) };
        let down = (self.planner.steps.len() as f64 * each).clamp(least, 1400.0);
        let length = if time.is_down() { down } else { camera.fitting_width() };
        let plan = self.planner.arrange(&camera, length);
        fit(&mut camera, &plan);
        (camera, plan)
    }

    /// Returns the areas of bars, with time along x.
    fn areas(&self, bars: &[Bar], camera: &Camera) -> Vec<Rect> {
        let (cache, events) = (self.cache(), &EventCache::default());
        let run = DiagramInput { view: &self.view, events, cache: &cache, reordering: None };
        let area = |bar: &Bar| Some(bar.area(camera, camera.row_to_y(run.row(bar.process)?)));
        bars.iter().map(|bar| area(bar).unwrap_or_default()).collect()
    }

    /// Paints a plan, and outlines the operations that appear at the steps `outlined`.
    fn paint(&self, camera: &Camera, plan: DiagramPlan, outlined: &[u32]) -> DiagramPicture {
        let (mut cache, events) = (self.cache(), &EventCache::default());
        cache.plan = plan;
        let run = DiagramInput { view: &self.view, events, cache: &cache, reordering: None };
        let marks = DiagramHighlights {
            witness_steps: outlined,
            is_recorded: true,
            ..DiagramHighlights::default()
        };
        DiagramPicture::new(paint(run, camera, &marks), camera, self.options.width)
    }

    /// Draws the timeline with the reason for its verdict, and `order` below it.
    fn draw(&self, camera: &Camera, plan: &DiagramPlan, order: Option<&[u32]>) -> DiagramPicture {
        let cited = match self.violation {
            Some(verdict) if self.arrows.is_empty() => verdict.conflict.clone(),
            Some(verdict) => verdict.cited(),
            None => Vec::new(),
        };
        let step = |index: &u32| self.planner.steps.get(*index as usize).copied();
        let cited: Vec<u32> = cited.iter().filter_map(step).collect();
        let outlined = if self.arrows.is_empty() { &cited[..] } else { &[] };
        let mut picture = self.paint(camera, plan.clone(), outlined);

        if !self.arrows.is_empty() {
            picture.fade_all_but(&cited, self.view.step);
            match as_loop(self.arrows) {
                Some(arrows) => {
                    self.draw_loop(&mut picture, arrows, &self.areas(&plan.bars, camera))
                }
                None => self.add_below(&mut picture, self.draw_ring(self.arrows)),
            }
            picture.messages.extend(self.arrows.iter().map(|arrow| self.sentence(arrow)));
        }
        if let Some(order) = order {
            self.add_below(&mut picture, self.draw_order(order, camera.time, plan));
            picture.messages.push(self.order_sentence(order));
        }
        if self.violation.is_none() && order.is_none() {
            let entries = self.key(&picture);
            key::append(&mut picture, entries, self.options.padding());
        }
        picture
    }

    fn add_below(&self, picture: &mut DiagramPicture, marks: Marks) {
        picture.add_marks(marks, picture.size.height, self.view.step);
    }

    /// Lists the operations of a history that has none to draw.
    fn draw_list(&self) -> DiagramPicture {
        let (listed, padding) = (&self.planner.history.listed, self.options.padding());
        let mut marks = Marks::default();
        for text in listed.iter().filter(|_| listed.len() <= MAX_LISTED) {
            let words = Words::new(text, 13.0, false, self.options.width - 2.0 * padding);
            marks.paragraph(ShapeRole::Name, &words, padding);
        }
        marks.height += 8.0;

        let camera = self.camera(TimeDirection::Across, ROW_HEIGHT);
        let mut picture = self.paint(&camera, DiagramPlan::default(), &[]);
        (picture.shapes, picture.layers, picture.size.height) = (Vec::new(), [0; 3], 0.0);
        self.add_below(&mut picture, marks);
        picture
    }

    fn key(&self, picture: &DiagramPicture) -> Vec<Entry> {
        let language = self.options.language;
        let marks = [
            (ShapeRole::CursorLabel, phrase!("linearization point", "线性化点")),
            (ShapeRole::Cursor, phrase!("sets the value", "改变值")),
            (ShapeRole::Observation, phrase!("sees the value", "看到值")),
            (ShapeRole::WaitingBar, phrase!("no reply", "无响应")),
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

    /// Arranges a figure in the first direction of time in which its labels fit.
    fn arrange_figure(&self, order: Option<&[u32]>) -> (Camera, DiagramPlan) {
        let (chosen, rows) = (self.options.figure.time, self.cache().rows());
        let row_height = match as_loop(self.arrows) {
            Some(_) if rows <= 3 => WIDE_ROW_HEIGHT,
            None if !self.arrows.is_empty() => COMPACT_ROW_HEIGHT,
            _ => ROW_HEIGHT,
        };
        let (time, other) = match directions(chosen, self.options.width, rows) {
            // A reason is tall, so even a phone tries the direction that takes less height.
            (TimeDirection::Down, _) if chosen.is_none() && self.violation.is_some() => {
                (TimeDirection::Across, Some(TimeDirection::Down))
            }
            directions => directions,
        };

        let (camera, plan) = self.arrange(time, row_height);
        let needed = order.map_or(0.0, |it| self.order_length(it, time, camera.row_height));
        match other.filter(|_| camera.scale < 1.0 || needed > camera.fitting_width()) {
            Some(time) => self.arrange(time, row_height),
            None => (camera, plan),
        }
    }
}

impl DiagramPicture {
    /// Fades the operations at the step `last`, except those that appear at the steps `kept`.
    fn fade_all_but(&mut self, kept: &[u32], last: u32) {
        let mut shapes = Vec::new();
        let mut layers = [0; 3];
        for (layer, all) in self.layers().into_iter().enumerate() {
            if layer > 0 {
                layers[layer - 1] = shapes.len();
            }
            for shape in all {
                match shape.tone {
                    ShapeTone::OfStep(step) if !kept.contains(&step) => {
                        // The client's line must not show through the bar.
                        if matches!(shape.form, Primitive::Polygon(_))
                            && shape_style(shape.role, shape.tone).stroke.is_some()
                        {
                            shapes.push(Shape::plain(ShapeRole::Margin, shape.form.clone()));
                        }
                        let tones = [ShapeTone::Later, ShapeTone::During(step, last)];
                        shapes.extend(tones.map(|tone| Shape { tone, ..shape.clone() }));
                    }
                    _ => shapes.push(shape.clone()),
                }
            }
        }
        (self.shapes, self.layers) = (shapes, layers);
    }
}

/// Draws a history with its linearization or the reason why it has none. Step `k` adds the
/// operation that starts `k`-th, and the last step also the verdict's marks.
pub fn draw_history(history: &HistoryView, options: &PictureOptions<'_>) -> DiagramPicture {
    let figure = options.figure;
    let HistoryOutline { verdict, operations: drawn, is_sequential, order, .. } =
        outline_history(history, figure);
    let operations = drawn.iter().map(|index| history.operations[*index as usize].clone());
    let part = HistoryView { operations: operations.collect(), ..history.clone() };
    let verdict = verdict.map(|it| it.within(&drawn));

    let mut scene = Scene::new(&part, verdict.as_ref(), None, *options);
    let all_steps = steps(&history.operations);
    scene.planner.steps = drawn.iter().map(|index| all_steps[*index as usize]).collect();
    scene.view.step = all_steps.len() as u32;
    let clients = scene.clients as u32;
    let idle = (0..clients).filter(|client| part.operations.iter().all(|it| it.client != *client));
    scene.hidden = idle.map(|client| format!("p{client}")).chain(figure.hidden.clone()).collect();
    scene.add_arrows();

    let (camera, plan) = scene.arrange_figure(order);
    let mut picture = match history.is_excerpt && drawn.is_empty() {
        true => scene.draw_list(),
        false => scene.draw(&camera, &plan, order),
    };
    if is_sequential && order.is_none() {
        let text = say!(options.language, "Sequentially consistent", "满足顺序一致性");
        scene.add_below(&mut picture, Marks::heading(VerdictStatus::Holds, &text, options));
        picture.messages.push(say!(options.language, "{text}.", "{text}。"));
    }
    if let Some(verdict) = scene.violation.or(verdict.as_ref().filter(|_| history.is_excerpt)) {
        let (status, text) = (verdict.status, scene.heading(verdict));
        picture.add_above(Marks::heading(status, &text, options), scene.view.step);
        picture.messages.insert(0, say!(options.language, "{text}.", "{text}。"));
    }
    Bands::new(options, camera.time, scene.cache().rows()).draw(&mut picture, &camera, &[]);
    picture
}

/// Draws a history for editing, up to the time `axis_end`, with the marks of a verdict.
pub fn draw_history_board(
    history: &HistoryView,
    verdict: Option<&ConsistencyVerdictView>,
    axis_end: u32,
    options: &PictureOptions<'_>,
) -> HistoryBoard {
    let mut scene = Scene::new(history, verdict, Some(axis_end), *options);
    scene.add_arrows();

    // The direction and the lines' places must not depend on the verdict, which changes during a drag.
    let clients = scene.clients;
    let (time, _) = directions(options.figure.time, options.width, clients + 4);
    if time.is_down() && history.object == ObjectType::Register {
        scene.least_rows = clients + 1;
    }
    let (camera, plan) = scene.arrange(time, WIDE_ROW_HEIGHT);

    let is_strong = verdict.is_some_and(|it| ["linearizable", "sequential"].contains(&&*it.name));
    let picture = scene.draw(&camera, &plan, sequential_order(history).filter(|_| is_strong));
    let bars = scene.areas(&plan.bars[..history.operations.len()], &camera);
    let steady_height = match time {
        TimeDirection::Down => camera.size.width + 60.0,
        TimeDirection::Across => clients as f64 * (WIDE_ROW_HEIGHT + COMPACT_ROW_HEIGHT) + 64.0,
    };
    HistoryBoard {
        picture,
        bars: bars.into_iter().map(|bar| turned_area(time, bar)).collect(),
        unit: Point::new(plan.length / f64::from(axis_end), camera.row_height),
        steady_height,
    }
}

/// Draws only the operations of a history and their conflict, within a height.
pub fn draw_history_thumbnail(
    history: &HistoryView,
    options: &PictureOptions<'_>,
    height: f64,
) -> DiagramPicture {
    let violation = history.properties.iter().find(|it| !it.conflict.is_empty());
    let mut scene = Scene::new(history, violation, None, *options);
    scene.planner.names_pending = false;
    scene.view.processes.iter_mut().for_each(|client| client.name = format!("c{}", client.id));
    let (camera, plan) =
        scene.arrange(TimeDirection::Across, (height - 24.0) / scene.view.processes.len() as f64);
    match scene.violation {
        Some(_) => scene.draw(&camera, &plan, None),
        None => scene.paint(&camera, plan, &[]),
    }
}
