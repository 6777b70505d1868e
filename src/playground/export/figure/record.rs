//! Replays a link and records the frames of its figure.

use super::super::{ExportError, MAX_NODES, single_line};
use super::key::Key;
use super::pictures::{self, Canvas, Picture};
use super::{FigureSource, Film, FilmError, MAX_STEPS, Moment, WIDTHS, code};
use crate::what_if::failure;
use crate::{Document, OpenError, Session};
use bivalent_draw::{Look, PictureOptions, Surface, draw_large_ring, list_arrows, outline_history};
use bivalent_overlay::open::OverlaySession;
use bivalent_session::story;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::link::figure::{Figure, FigureViews, STRETCH_MS};
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::link::what_if::Alternative;
use bivalent_wire::overlays::node_names::NodeNames;
use bivalent_wire::overlays::overlay::{OverlayView, RouteView};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::property::CLOCK_CONDITION;
use bivalent_wire::words::{Language, capitalize, clip, concat_spaced};
use bivalent_wire::{
    HistoryView, IdentityRc, InjectedBug, NextStep, PropertyStatus, RunView, StepNote, Story,
    VerdictStatus, say,
};
use sha2::{Digest, Sha256};

/// The time for which a hop or an operation is shown, in milliseconds.
const SLOW_FRAME_MS: u32 = 2000;
/// The shortest time for which a frame is shown, in milliseconds. Browsers slow down a faster GIF.
const MIN_FRAME_MS: u32 = 20;
/// An overlay network may be advanced this often, by `OVERLAY_BATCH` steps each time.
const MAX_OVERLAY_BATCHES: u32 = 200;
const OVERLAY_BATCH: u64 = 100_000;

/// Records a link that has passed the gate, without its what-ifs.
/// The link of a what-if comes with that and its original.
pub fn record(
    source: FigureSource<'_>,
    language: Language,
    what_if: Option<(&Alternative, &Film)>,
) -> Result<Film, ExportError> {
    record_at_width(source, WIDTHS[0], language, what_if)
}

/// Like [`record`], but lays a run out for `width` instead of an article's column.
pub fn record_at_width(
    FigureSource { link, file }: FigureSource<'_>,
    width: u32,
    language: Language,
    what_if: Option<(&Alternative, &Film)>,
) -> Result<Film, ExportError> {
    let (what_if, original) = what_if.unzip();
    let fork = what_if.filter(|it| it.fix.is_none()).map(|alternative| alternative.what_if.fork);
    let mut figure = Figure::of_link(link);
    let mut document = Document::open(link)?;
    // A link that opens at step 0 asks for that picture. It is no end, since nothing would play.
    if let Ok(run) = document.run(language)
        && figure.poster.is_none()
        && opens_at_start(link)
    {
        figure.poster = Some(0);
        run.set_figure(figure.clone());
    }
    // The same figure gets the same file name, however its link is written.
    let readable = document.link(bivalent_wire::link::fragment::LinkEncoding::Readable);
    let digest = Sha256::new().chain_update(&readable).chain_update([language as u8]).finalize();
    let mut recording = match &mut document {
        Document::Run(session) => {
            let end = session.shared_end();
            let story =
                story(session.link().scenario, Some(end), language).map_err(OpenError::from)?;
            figure = story.complete(figure);
            let mut at_issue = None;
            if figure.properties.is_none() {
                session.seek(story.end);
                let inherited = original.and_then(|film| film.at_issue.as_ref());
                at_issue = property_at_issue(session, inherited, language);
                figure.properties = at_issue.clone().map(|name| vec![name]);
            }
            let run = record_run(session, &story, &figure, fork, width, language)?;
            Film { at_issue, bugs: titles(&story.bugs), ..run }
        }
        Document::Overlay(overlay) => record_overlay(overlay, &figure, language)?,
        Document::History(editor) => {
            if let Some(file) = file {
                editor.restore_file(file);
            }
            record_history(&editor.view(language), &figure, language)?
        }
    };
    if let Some(alternative) = what_if {
        for moment in &mut recording.moments {
            alternative.withhold_ticks(&mut moment.verdicts);
        }
    }
    let name = format!("{}-{:02x}{:02x}{:02x}", recording.name, digest[0], digest[1], digest[2]);
    let code = code::lines(link, what_if.map(|alternative| &alternative.what_if), language);
    Ok(Film { name, link: readable, code, ..completed(recording, &figure, language) })
}

/// True if the link has the field `at=0`, which its scenario cannot tell from a missing one.
pub fn opens_at_start(link: &str) -> bool {
    LinkFragment::read(link).is_ok_and(|link| link.fields().any(|field| field == ("at", "0")))
}

/// Records the network from step `first` to the current step, on one canvas that grows with the
/// number of processes. `on_step` receives the verdicts of each step.
pub fn record_stage(
    session: &mut Session,
    first: u32,
    language: Language,
    on_step: &mut dyn FnMut(&[PropertyStatus]),
) -> Film {
    let whole = session.view(language);
    let processes = whole.processes.len() as u32;
    let canvas = Canvas::new((350 + 22 * processes, 380 + 16 * processes), language);
    let figure =
        Figure { poster: Some(first), captions: Figure::captions_of(&whole), ..Figure::default() };
    let views = ViewKind::Network.into();
    let replay = RecordingPlan { figure: &figure, views, first, width: WIDTHS[0], language };
    let picture = Picture {
        view: ViewKind::Network,
        look: Look::new(Surface::Workbench, &[ViewKind::Network]),
        canvases: vec![canvas],
        left_out: Default::default(),
        messages: Vec::new(),
        arrows: Vec::new(),
    };
    completed(replay.record(session, whole, vec![picture], on_step), &figure, language)
}

/// Adds to a recording what does not depend on its kind of document: the author's choices and the
/// descriptions.
fn completed(recording: Film, figure: &Figure, language: Language) -> Film {
    let (first, last) = (recording.first, recording.frame_count() - 1);
    let index = |step: u32| step.checked_sub(first).map(|index| index as usize);
    let caption = |note: &StepNote| {
        Some((index(note.step).filter(|index| *index <= last)?, single_line(&note.text)))
    };
    let mut film = Film {
        title: single_line(figure.title.as_ref().unwrap_or(&recording.title)),
        messages: recording.messages.iter().map(|message| single_line(message)).collect(),
        about: figure.about.clone(),
        looping: figure.looping,
        poster: figure.poster.map_or(last, |step| index(step).unwrap_or(0).min(last)),
        language,
        pause: figure.pause,
        captions: figure.captions.iter().filter_map(caption).collect(),
        ..recording
    };

    // The reason of a history stands only in its picture.
    if film.views.first == ViewKind::History {
        film.reason = std::mem::take(&mut film.messages);
    }
    film.summary = summarize(&film, film.poster, true);
    film.description = describe(&film, film.poster);
    film
}

fn titles(bugs: &[InjectedBug]) -> Vec<String> {
    bugs.iter().map(|bug| bug.title.clone()).collect()
}

/// Describes the still picture of a frame, and nothing that only later frames show.
pub fn describe(film: &Film, index: usize) -> String {
    if film.is_comparison {
        return film.description.clone();
    }
    let language = film.language;
    let mut description = summarize(film, index, index + 1 == film.frame_count());

    // A trace has no verdicts and no outcome, so its messages are all that its picture says.
    let sent = film.arrows.partition_point(|arrow| arrow.step <= film.first + index as u32);
    if sent > 0 {
        let messages = list_arrows(&film.arrows[..sent], language);
        let messages = single_line(&messages.join(&say!(language, "; ", "；")));
        description += &say!(language, " Messages: {messages}.", "消息：{messages}。");
    }
    description
}

/// Describes a frame in sentences, without its messages. The reason of a history ends them if
/// `has_reason`.
fn summarize(film: &Film, index: usize, has_reason: bool) -> String {
    let language = film.language;
    let title = film.title.trim_end_matches(['.', '。']);
    let view = film.views.title(language);
    let verdicts = film.moments[index].verdicts.iter().map(|it| verdict_in_words(it, language));
    let heading = match film.is_untitled {
        true => title.to_owned(),
        false => say!(language, "{view}: {title}", "{view}：{title}"),
    };
    let caption = film.has_poster_caption().then(|| film.caption_at(index).1.to_owned());
    let rule = film.off_rule.as_ref().map(|rule| rule.summary(language));
    let parts = [heading].into_iter().chain(rule).chain(film.bugs.clone()).chain(caption);
    let mut summary = as_sentences(parts.chain(verdicts).collect(), language);

    for sentence in film.reason.iter().filter(|_| has_reason) {
        summary.extend([language.gap(), sentence]);
    }
    summary
}

/// Adds the verdict to a property whose picture marks it by an icon alone.
pub fn verdict_in_words((status, text): &(VerdictStatus, String), language: Language) -> String {
    let verdict = status.title().say(language);
    match matches!(status, VerdictStatus::Holds | VerdictStatus::Pending) {
        true => say!(language, "{text}: {verdict}", "{text}：{verdict}"),
        false => text.clone(),
    }
}

/// Joins the texts that are not empty, and ends each like a sentence.
pub fn as_sentences(texts: Vec<String>, language: Language) -> String {
    let sentence = |text: String| match text.ends_with(['.', '?', '!', '。', '？', '！']) {
        true => text,
        false => say!(language, "{text}.", "{text}。"),
    };
    let sentences = texts.into_iter().filter(|text| !text.is_empty()).map(sentence);
    sentences.collect::<Vec<_>>().join(language.gap())
}

/// Returns the figure's first and last step, given the last step that it can show.
fn range(figure: &Figure, end: u32) -> Result<(u32, u32), FilmError> {
    let to = figure.to.map_or(end, |to| to.min(end));
    let from = figure.from.unwrap_or(to.saturating_sub(MAX_STEPS));
    match to.checked_sub(from) {
        None => Err(FilmError::Order { from, to }),
        Some(steps) if steps > MAX_STEPS => Err(FilmError::Length(steps)),
        Some(_) => Ok((from, to)),
    }
}

/// Checks that the properties which the figure names exist.
fn check_properties(figure: &Figure, properties: &[PropertyStatus]) -> Result<(), FilmError> {
    let known: Vec<&str> = properties.iter().map(|property| property.name.as_str()).collect();
    match figure.properties.iter().flatten().find(|name| !known.contains(&name.as_str())) {
        Some(name) => Err(FilmError::Property { name: clip(name), known: known.join(", ") }),
        None => Ok(()),
    }
}

fn record_run(
    session: &mut Session,
    story: &Story,
    figure: &Figure,
    fork: Option<u32>,
    width: u32,
    language: Language,
) -> Result<Film, FilmError> {
    session.seek(story.end);
    let (first, _) = range(figure, session.current_step())?;
    let whole = session.view(language);
    check_properties(figure, &whole.properties)?;
    let views = story.views();
    if let Some(view) = views.iter().find(|view| !view.is_available(&whole)) {
        return Err(FilmError::View(view));
    }
    let options =
        PictureOptions { fork, ..PictureOptions::new(figure, f64::from(width), language) };
    let picture = |view| pictures::run_picture(session, &whole, view, views, first, options);
    let pictures = views.iter().map(picture).collect();

    let has_stretches = Story::has_stretches(&whole);
    let replay = RecordingPlan { figure, views, first, width, language };
    let mut recording = replay.record(session, whole, pictures, &mut |_| {});
    if has_stretches {
        hurry_between_stops(&mut recording.moments, first, figure);
    }
    Ok(recording)
}

/// Returns the one property that a figure names: that which has failed at the current step, or else
/// the `original` run's. Without one, it names the main properties.
fn property_at_issue(
    session: &mut Session,
    original: Option<&String>,
    language: Language,
) -> Option<String> {
    let mut end = session.view(language);
    failure::mark_missed_goals(session, &mut end, language);

    if end.failure().is_some() {
        return Story::sole_failure(&end);
    }

    // A what-if may restore the property at the price of another.
    let fails = |it: &PropertyStatus| {
        matches!(it.icon(), VerdictStatus::Violated | VerdictStatus::Impossible)
    };
    let same = end.properties.iter().find(|it| Some(&it.name) == original)?;
    (!end.properties.iter().any(fails)).then(|| same.name.clone())
}

/// Shortens the way to each stop and to the end. The first of the `moments` is that of step `first`.
fn hurry_between_stops(moments: &mut [Moment], first: u32, figure: &Figure) {
    let last = moments.len() - 1;
    let frames = figure.stops.iter().filter_map(|step| step.checked_sub(first));
    let mut start = 0;
    for end in frames.map(|frame| last.min(frame as usize)).chain([last]) {
        fit_stretch(&mut moments[start..end]);
        start = end;
    }

    // Nobody could read the text of every step at this pace.
    for (step, moment) in (first..).zip(&mut moments[..last]) {
        let is_told = step == first || figure.stops.contains(&step) || figure.poster == Some(step);
        moment.is_left_out = !is_told;
    }
}

/// Scales durations down until their sum is at most `STRETCH_MS`, or each is `MIN_FRAME_MS`.
fn fit_stretch(moments: &mut [Moment]) {
    let excess = |moment: &Moment| moment.duration.saturating_sub(MIN_FRAME_MS);
    let wanted: u32 = moments.iter().map(excess).sum();
    let available = STRETCH_MS.saturating_sub(MIN_FRAME_MS * moments.len() as u32);
    if wanted > available {
        for moment in moments {
            moment.duration = MIN_FRAME_MS + excess(moment) * available / wanted;
        }
    }
}

/// The steps of a run to record, and how to show them.
struct RecordingPlan<'a> {
    figure: &'a Figure,
    views: FigureViews,
    first: u32,
    /// The width of the wider layout.
    width: u32,
    language: Language,
}

impl RecordingPlan<'_> {
    /// Records every step up to that of `whole`.
    fn record(
        self,
        session: &mut Session,
        whole: RunView,
        mut pictures: Vec<Picture>,
        on_step: &mut dyn FnMut(&[PropertyStatus]),
    ) -> Film {
        let Self { figure, views, first, width, language } = self;
        let mut moments = Vec::new();
        let captions = &figure.captions;
        let is_narrated = |step: &u32| {
            figure.stops.contains(step) || captions.iter().any(|caption| caption.step == *step)
        };
        let narrated = (first..=whole.step).filter(is_narrated);
        let variables = pictures::changed_variables(session, narrated, language);
        let mut key = Key::new(width, language);
        session.seek(first);
        for step in first..=whole.step {
            session.step(u32::from(step > first));
            let mut view = session.view(language);
            pictures::prefer_variables(&mut view, &variables);
            // Earlier steps may be quiescent too, because a reader could press a button there.
            if step == whole.step {
                failure::mark_missed_goals(session, &mut view, language);
            }
            on_step(&view.properties);

            let view = IdentityRc::new(view);
            let event = session.events(step, step + 1, language).events.pop().unwrap_or_default();
            let is_hidden = event.process.is_some_and(|p| figure.hidden.contains(&format!("p{p}")))
                && views.iter().all(|view| view == ViewKind::Diagram);
            let is_omitted = pictures.iter().all(|picture| picture.left_out.contains(&step));
            moments.push(Moment {
                time: view.now,
                duration: view.coming.as_ref().map_or(0, NextStep::duration),
                text: single_line(&event.text),
                is_left_out: is_hidden || is_omitted && step < whole.step,
                verdicts: verdicts(&view, figure, language),
                lines: session.lines_run(event.process),
            });

            // A caption is about more than its last step, so the process of that step does not stand out.
            let is_stop = step == whole.step || figure.poster == Some(step) || is_narrated(&step);
            let process = event.process.filter(|_| !is_stop || captions.is_empty());
            for picture in &mut pictures {
                pictures::draw_step(picture, session, &view, process, language);
            }
            key.add_frame(&pictures, is_stop || step == first);
        }

        let diagram = pictures.iter().find(|picture| !picture.messages.is_empty());
        let messages = diagram.map_or_default(|picture| picture.messages.clone());
        let arrows = diagram.map_or_default(|picture| picture.arrows.clone());
        let mut layouts = pictures::layouts(pictures, width);
        if figure.comparison.is_none() {
            key.append_to(&mut layouts);
        }
        let shown = captions.iter().filter(|caption| (first..=whole.step).contains(&caption.step));
        let letters = shown.enumerate().map(|(index, it)| Story::letter(&whole, index, it.step));
        Film {
            letters: letters.collect(),
            bugs: titles(&whole.other_bugs()),
            messages,
            arrows,
            is_run: true,
            is_untitled: whole.trace.is_some() && figure.title == Some(whole.algorithm),
            name: whole.protocol,
            title: whole.title,
            off_rule: whole.off_rule,
            views,
            first,
            moments,
            layouts,
            ..Film::default()
        }
    }
}

/// Names the properties of a run at one step.
fn verdicts(view: &RunView, figure: &Figure, language: Language) -> Vec<(VerdictStatus, String)> {
    let label = |property| verdict(property, view.program.is_some(), language);
    let mut shown = view.card_properties(figure.properties.as_deref(), false, language);

    // The name of this property says nothing to a beginner, who cannot click it in a figure.
    let clocks =
        shown.iter_mut().find(|it| it.name == CLOCK_CONDITION && figure.properties.is_none());
    if let Some(clocks) = clocks.filter(|it| it.verdict == VerdictStatus::Holds) {
        clocks.title = say!(language, "timestamps grow along every path", "时间戳沿每条路径递增");
    }
    let mut verdicts: Vec<_> = shown.into_iter().map(label).collect();

    let fails = verdicts.iter().any(|(status, _)| *status == VerdictStatus::Violated);
    if fails && let Some((doubt, place)) = view.difference_label(language) {
        let text = say!(language, "{doubt}: {place}", "{doubt}：{place}");
        verdicts.push((VerdictStatus::Unknown, text));
    }
    verdicts
}

/// Returns the icon and the words of a property's verdict.
pub fn verdict(
    property: PropertyStatus,
    is_of_program: bool,
    language: Language,
) -> (VerdictStatus, String) {
    if !is_of_program {
        return property.label(language);
    }

    // The titles of a program's properties may be sentences, so a violation is named first.
    let title = property.title.trim_matches(['“', '”']).to_owned();
    if property.verdict == VerdictStatus::Violated {
        return (property.verdict, say!(language, "Violated: {title}", "性质“{title}”不成立"));
    }
    PropertyStatus { title, ..property }.label(language)
}

fn property(name: &str, title: &str, verdict: VerdictStatus, language: Language) -> PropertyStatus {
    PropertyStatus {
        name: name.to_owned(),
        title: title.to_owned(),
        verdict,
        verdict_title: verdict.title_on(name).say(language).to_owned(),
        ..PropertyStatus::default()
    }
}

/// Records a history. Step `k` shows the `k` operations that start first. The verdicts are about
/// the whole history, so only the last step has them.
fn record_history(
    whole: &HistoryView,
    figure: &Figure,
    language: Language,
) -> Result<Film, FilmError> {
    let mut chosen = figure.view.into_iter().chain(figure.second_view);
    if let Some(view) = chosen.find(|view| *view != ViewKind::History) {
        return Err(FilmError::View(view));
    }
    let all = whole.properties.iter().chain(&whole.weaker);
    let mut properties: Vec<PropertyStatus> =
        all.map(|it| property(&it.name, &it.title, it.status, language)).collect();
    check_properties(figure, &properties)?;
    if figure.properties.is_none() {
        properties.truncate(whole.properties.len());
    }
    let count = whole.operations.len() as u32;
    let (first, last) = range(figure, count)?;
    let outline = outline_history(whole, figure);

    // The picture has its verdict as a heading. Beside a violation, an open question says nothing.
    let is_violated = outline.verdict.is_some_and(|it| it.status == VerdictStatus::Violated);
    let is_left_out = |it: &PropertyStatus| {
        outline.headed.contains(&it.name.as_str())
            || is_violated && it.verdict == VerdictStatus::Unknown
    };
    let shown = figure.shown_properties(&properties);
    let verdicts = shown.iter().filter(|it| !is_left_out(it)).map(|it| it.label(language));
    let verdicts: Vec<_> = verdicts.collect();

    // A figure that ends before its verdict keeps no room for the reason.
    let without_verdict = Figure { properties: Some(Vec::new()), ..figure.clone() };
    let drawn = if last < count && is_violated { &without_verdict } else { figure };
    let (canvases, messages) = pictures::history_canvases(whole, drawn, first..=last, language);
    // The description of a reader's own history explains its editor.
    let is_described = whole.scenario.is_some() || whole.is_excerpt;
    let opening = match is_described {
        true => whole.about.clone(),
        false => say!(language, "No operation has started yet.", "还没有操作开始。"),
    };
    let mut operations: Vec<_> = (0..).zip(&whole.operations).collect();
    operations.compact_sort_by_key(|(_, operation)| operation.start);
    let mut moments = Vec::new();
    for step in first..=last {
        let mut moment =
            Moment { duration: SLOW_FRAME_MS, text: opening.clone(), ..Moment::default() };
        if let Some((index, operation)) = operations[..step as usize].last() {
            moment.text.clone_from(&operation.description);
            if last == count && step < last && !outline.operations.contains(index) {
                (moment.is_left_out, moment.duration) = (true, MIN_FRAME_MS);
            }
        }
        if step == count {
            moment.verdicts.clone_from(&verdicts);
            if let Some(verdict) = outline.verdict {
                // The sentence about a cycle would only repeat the labels of its ring.
                moment.text = match outline.has_ring {
                    true if verdict.name == "linearizable" => say!(
                        language,
                        "No order that respects real time explains every result.",
                        "符合真实时间的顺序都无法解释所有返回值。"
                    ),
                    true => say!(
                        language,
                        "No order that respects program order explains every result.",
                        "符合程序顺序的排列都无法解释所有返回值。"
                    ),
                    false => capitalize(&verdict.why),
                };
            }
        }
        moments.push(moment);
    }
    Ok(Film {
        name: "history".to_owned(),
        title: match is_described {
            true => whole.title.clone(),
            false => say!(language, "A history of operations", "一段操作历史"),
        },
        views: ViewKind::History.into(),
        first,
        moments,
        layouts: canvases.map(|canvas| canvas.finish(ViewKind::History)).into(),
        messages,
        ..Film::default()
    })
}

/// Returns the last step of a large overlay's figure, unless that cannot be recorded.
pub fn last_overlay_step(overlay: &mut OverlaySession, figure: &Figure) -> Option<u32> {
    record_overlay(overlay, figure, Language::English).ok().map(|film| film.last_step())
}

fn record_overlay(
    overlay: &mut OverlaySession,
    figure: &Figure,
    language: Language,
) -> Result<Film, ExportError> {
    let other = figure.view.filter(|view| ![ViewKind::Route, ViewKind::Curve].contains(view));
    if let Some(view) = other.or(figure.second_view) {
        return Err(FilmError::View(view).into());
    }
    if overlay.link().nodes() > MAX_NODES {
        return Err(ExportError::TooManyNodes(overlay.link().nodes()));
    }
    (0..MAX_OVERLAY_BATCHES).for_each(|_| overlay.advance(OVERLAY_BATCH));
    if !overlay.is_idle() {
        return Err(FilmError::Work.into());
    }
    let whole = overlay.view(language);
    let outline = overlay.outline();
    let properties =
        whole.properties.iter().map(|it| property(&it.name, &it.title, it.status, language));
    let properties: Vec<PropertyStatus> = properties.collect();
    check_properties(figure, &properties)?;

    let usual = if whole.is_measurement() { ViewKind::Curve } else { ViewKind::Route };
    let view = figure.view.unwrap_or(usual);
    let is_plot = view == ViewKind::Curve;
    let steps = match &whole.route {
        _ if is_plot && whole.measured.lookups == 0 => return Err(FilmError::View(view).into()),
        _ if is_plot => vec![(whole.clone(), whole.about.clone(), SLOW_FRAME_MS)],
        Some(route) => route_steps(&whole, route, outline.names(), language),
        None => wave_steps(&whole, language),
    };
    let end = steps.len() as u32 - 1;
    let (first, last) = range(figure, end)?;
    let mut canvases = match is_plot {
        true => pictures::measurement_canvases(&whole, language),
        false => WIDTHS.map(|width| Canvas::new((width, width.min(440)), language)),
    };
    let mut moments = Vec::new();
    for (step, (shown, text, duration)) in (0..=last).zip(steps).skip(first as usize) {
        let verdicts = figure.summarize(if step == end { &properties } else { &[] }, language);
        moments.push(Moment { duration, text, verdicts, ..Moment::default() });
        for canvas in canvases.iter_mut().filter(|_| !is_plot) {
            canvas.still(draw_large_ring(&shown, &outline, canvas.size(), language));
        }
    }
    Ok(Film {
        name: whole.name,
        title: whole.title,
        bugs: titles(&whole.broken_rules),
        views: view.into(),
        first,
        moments,
        layouts: canvases.map(|canvas| canvas.finish(view)).into(),
        ..Film::default()
    })
}

/// Returns the picture, text and duration of a lookup's start, of each hop, and of its outcome.
fn route_steps(
    whole: &OverlayView,
    route: &RouteView,
    names: NodeNames<'_>,
    language: Language,
) -> Vec<(OverlayView, String, u32)> {
    let (from, key) = (names.name(route.from), names.key(&route.key));
    let start = say!(language, "Node {from} looks up the key {key}", "节点 {from} 查找键 {key}");
    let mut steps = Vec::new();
    for count in 0..=route.hops.len() {
        let hops = route.hops[..count].to_vec();
        let end = hops.last().map_or(route.from, |hop| hop.to);
        let text = hops.last().map_or_else(
            || start.clone(),
            |hop| concat_spaced(&say!(language, "Hop {count}: ", "第 {count} 跳："), &hop.why),
        );
        let route = Some(RouteView { hops, end, right: true, ..route.clone() });
        steps.push((OverlayView { route, ..whole.clone() }, text, SLOW_FRAME_MS));
    }
    steps.push((whole.clone(), route.outcome.clone(), SLOW_FRAME_MS));
    steps
}

/// Returns the picture, text and duration at equal intervals while a membership event spreads.
fn wave_steps(whole: &OverlayView, language: Language) -> Vec<(OverlayView, String, u32)> {
    let Some(start) = whole.wave_time(0) else {
        return vec![(whole.clone(), whole.about.clone(), SLOW_FRAME_MS)];
    };
    let step = |frame: u32| {
        let elapsed = whole.wave_time(frame).unwrap_or(start) - start;
        let mut shown = whole.clone();
        shown.wave.retain(|message| message.arrived <= start + elapsed);
        let text = shown.event.as_mut().map_or_default(|event| {
            event.until = start + elapsed;
            event.describe(event.until, language)
        });
        (shown, text, SLOW_FRAME_MS / 3)
    };
    (0..=whole.last_frame()).map(step).collect()
}
