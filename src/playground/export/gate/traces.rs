//! Writes the traces of a figure anew: that of its run, and those that its what-ifs have instead.

use super::hide::{self, HiddenNames, Item, Names};
use super::omitted::{OmittedText, Reason};
use super::{Extent, Reduction};
use crate::export::{ExportError, FilmError, WarningSubject};
use crate::notation::NotationError;
use crate::{Link, LinkError, OpenError, Session, open_at_link_step};
use bivalent_draw::CONTEXT_STEPS;
use bivalent_protocols::diagram::trace::{Hidden, OTHER_KIND, Start, Trace};
use bivalent_wire::link::figure::Figure;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::link::what_if::WhatIf;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::view::trace::TEXT_FIELD;
use std::collections::BTreeSet;
use std::sync::Arc;

/// A trace, with the part of it that a figure shows.
struct Track {
    trace: Arc<Trace>,
    start: Start,
    last: u32,
    hidden: BTreeSet<Item>,
}

/// Writes the open `trace` up to the current step without the `hidden` items, and then the traces of
/// its what-ifs. Returns true if they omit no event.
pub fn rewrite(
    reduction: &mut Reduction<'_>,
    run: &Session,
    trace: Arc<Trace>,
    hidden: BTreeSet<Item>,
) -> Result<bool, ExportError> {
    let Reduction { block, extent, hidden_names, omitted, .. } = reduction;
    let is_cut = *extent == Extent::Figure && !block.has_question();
    let start_of = |figure: &Figure| if is_cut { start(figure) } else { Start::default() };
    let shown_end = run.current_step();
    let mut main = Track { trace, start: start_of(&block.figure), last: shown_end, hidden };

    let original = LinkFragment::read(&run.link().write())
        .map_err(LinkError::from)
        .map_err(OpenError::from)?;
    let mut what_ifs = block.figure.what_ifs.take();
    let mut others = Vec::new();
    for what_if in what_ifs.iter_mut().flatten().filter(|it| it.own_link().is_none()) {
        let link = what_if.link(&original);
        let Some((trace, last)) = open_what_if(what_if, &link)? else { continue };
        if last < trace.last_step() {
            omitted.extend(take_later_captions(what_if, last));
        }

        let start = start_of(&Figure::of_link(&link));
        if what_if.change(TEXT_FIELD).is_some() {
            let hidden = hidden_in(what_if, &trace, &main, hidden_names)?;
            others.push((what_if, Track { trace, start, last, hidden }));
        } else {
            (main.start, main.last) = (main.start.union(start), main.last.max(last));
        }
    }

    let mut is_whole = main.is_whole();
    let (_, written, items) = main.write()?;
    hide::set_hidden(&mut block.figure, &items);
    for (what_if, track) in others {
        is_whole &= track.is_whole();
        let (packed, _, own_items) = track.write()?;
        for (_, text) in what_if.changes.iter_mut().filter(|(key, _)| key == TEXT_FIELD) {
            text.clone_from(&packed);
        }
        let own_words = (own_items != items).then(|| hide::words_for(&own_items, &[]));
        what_if.set_hidden(own_words.as_deref());
    }

    block.figure.what_ifs = what_ifs;
    block.set_link_field(TEXT_FIELD, "");
    block.trace = Some(written.source.clone());
    if block.at().is_some_and(|at| at > main.last) {
        block.set_link_field("at", &shown_end.to_string());
    }
    Ok(is_whole)
}

/// Returns the beginning of a figure's pictures.
fn start(figure: &Figure) -> Start {
    let played = figure.from.unwrap_or(0);
    let shows = |view| figure.views().is_some_and(|views| views.contains(view));
    let has_diagram = figure.view.is_none() || shows(ViewKind::Diagram);
    Start {
        played,
        drawn: if has_diagram { played.saturating_sub(CONTEXT_STEPS) } else { played },
        shows_transit: shows(ViewKind::Network),
    }
}

/// Returns the trace of a what-if with this link, and its last step. As in the original, no caption
/// moves that beyond `at`.
fn open_what_if(what_if: &WhatIf, link: &str) -> Result<Option<(Arc<Trace>, u32)>, OpenError> {
    let mut run = open_at_link_step(Link::read(link)?)?;
    if what_if.change("at") == Some("") {
        let end = run.shared_end();
        run.seek(end);
    }
    Ok(run.trace().map(|trace| (trace, run.current_step())))
}

fn take_later_captions(what_if: &mut WhatIf, last: u32) -> Vec<OmittedText> {
    let subject = WarningSubject::WhatIf { question: what_if.question.clone() };
    let omitted =
        |note| OmittedText { subject: subject.clone(), note, reason: Reason::EndsAt(last) };
    what_if.take_captions_after(last).into_iter().map(omitted).collect()
}

/// Returns the items to hide in a what-if's own `trace`.
fn hidden_in(
    what_if: &WhatIf,
    trace: &Trace,
    original: &Track,
    hidden_names: &mut HiddenNames,
) -> Result<BTreeSet<Item>, FilmError> {
    let mut names = Names::default();
    names.add_trace(trace);
    let mut items = BTreeSet::from_iter(hidden_names.find_in(&names));

    if let Some(words) = what_if.hidden() {
        let (own, own_names) = hide::resolve(&words, &names)?;
        own_names.check()?;
        items.extend(own);
    } else {
        // In a published link, the hidden participants have only their numbers left.
        let is_nameless = |p: u32| {
            [trace, &*original.trace]
                .iter()
                .all(|it| it.names.get(p as usize) == Some(&format!("p{p}")))
        };
        let inherited =
            original.hidden.iter().filter(|it| matches!(it, Item::Process(p) if is_nameless(*p)));
        items.extend(inherited.cloned());
    }
    Ok(items)
}

impl Track {
    fn is_whole(&self) -> bool {
        self.hidden.is_empty() && self.start.played == 0 && self.last == self.trace.last_step()
    }

    /// Returns the shown part of the trace, packed and parsed, and the items to hide in that.
    fn write(&self) -> Result<(String, Arc<Trace>, BTreeSet<Item>), OpenError> {
        let mut hidden = Hidden {
            participants: self.trace.later_participants(self.last),
            kinds: Vec::new(),
            placeholder: self.unused_kind(),
            start: self.start,
        };
        for item in &self.hidden {
            match item {
                Item::Process(p) => _ = hidden.participants.insert(*p),
                Item::Kind(kind) => hidden.kinds.push(kind.clone()),
                Item::UndrawnClient(_) => {}
            }
        }

        let packed = Trace::pack(&self.trace.shown(self.last, &hidden));
        let written = packed.and_then(|packed| Trace::load(&packed).map(|trace| (packed, trace)));
        let (packed, written) =
            written.map_err(|error| NotationError::new(None, |language| error.reason(language)))?;

        let mut items: BTreeSet<Item> =
            hidden.participants.into_iter().map(Item::Process).collect();
        let hides_others = hidden.kinds.iter().any(|kind| kind == OTHER_KIND);
        for (kind, _) in written.kinds.iter().filter(|_| !hidden.kinds.is_empty()) {
            if *kind == hidden.placeholder || kind == OTHER_KIND && hides_others {
                items.insert(Item::Kind(kind.clone()));
            }
        }
        Ok((packed, written, items))
    }

    /// Returns a word for the hidden messages that names nothing else in the trace.
    fn unused_kind(&self) -> String {
        let mut names = Names::default();
        names.add_trace(&self.trace);

        let mut word = "hidden".to_owned();
        while names.named(&word).iter().any(|item| !self.hidden.contains(item)) {
            word.push('_');
        }
        word
    }
}
