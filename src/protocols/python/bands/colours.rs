//! Gives a few values their colours.

use super::arrows::Label;
use super::segments::Segment;
use super::subject::Subject;
use super::writing::{Identity, Word};
use bivalent_python::Value;
use bivalent_wire::compact::CompactSort;
use bivalent_wire::{BandSegment, BandToken, MessageTokens, TokenChange, TokenForm};
use std::collections::BTreeSet;

/// The colours of values in the order of their use: orange, blue, pink and yellow. The palette's
/// second blue is too like its first.
const COLOURS: [u32; 4] = [1, 0, 2, 4];

/// The number of values among which the coloured ones are chosen.
const MAX_CANDIDATES: usize = 64;

pub struct Palette {
    colours: Vec<(Identity, u32)>,
}

impl Palette {
    /// Colours values in the order of their appearance. Those in outlined segments have priority.
    pub fn new(subject: &Subject<'_>, segments: &[Segment], labels: &[Label<'_>]) -> Self {
        let on_bands = segments.iter().map(|it| (it.step, &it.words[..]));
        let on_arrows = labels.iter().map(|it| (it.sent.step, &it.words[..]));
        let mut timeline: Vec<(u32, &[Word])> = on_bands.chain(on_arrows).collect();
        timeline.compact_sort_by_key(|(step, _)| *step);
        let outlined = segments.iter().filter(|it| it.is_outlined).flat_map(|it| &it.words);
        let outlined: Vec<&Identity> = outlined.filter_map(|it| it.identity.as_ref()).collect();
        let mut seen: Vec<&Identity> = Vec::new();
        for identity in timeline.iter().flat_map(|it| it.1).filter_map(|it| it.identity.as_ref()) {
            let has_room = seen.len() < MAX_CANDIDATES || outlined.contains(&identity);
            if has_room && !seen.contains(&identity) {
                seen.push(identity);
            }
        }
        // Process numbers get colours only if nothing else does.
        let is_value = |identity: &&Identity| matches!(identity, Identity::Value(..));
        if seen.iter().any(is_value) {
            seen.retain(is_value);
        }
        while seen.len() > COLOURS.len() {
            let last_plain = seen.iter().rposition(|it| !outlined.contains(it));
            seen.remove(last_plain.unwrap_or(seen.len() - 1));
        }
        // A number that is decided or read has its own colour in every picture.
        let own_colour = |identity: &Identity| match identity {
            Identity::Value(family, Value::Int(number))
                if *family == subject.families.decisions() && !subject.program.delivers =>
            {
                u32::try_from(*number).ok()
            }
            _ => None,
        };
        let taken: Vec<u32> = seen.iter().filter_map(|it| own_colour(it)).collect();
        let mut free = COLOURS.into_iter().filter(|colour| !taken.contains(colour));
        let colour = |it: &Identity| Some((it.clone(), own_colour(it).or_else(|| free.next())?));
        Self { colours: seen.into_iter().filter_map(colour).collect() }
    }

    fn colour(&self, word: &Word) -> Option<u32> {
        let identity = word.identity.as_ref()?;
        self.colours.iter().find(|(it, _)| it == identity).map(|(_, colour)| *colour)
    }

    fn tokens(&self, words: &[Word]) -> Vec<BandToken> {
        words.iter().map(|it| BandToken { colour: self.colour(it), ..it.token.clone() }).collect()
    }

    pub fn segment(&self, segment: Segment) -> BandSegment {
        let Segment { step, process, status, words, is_outlined } = segment;
        let (tokens, colour) = (self.tokens(&words), self.tint(&words));
        BandSegment { step, process, status, tokens, colour, is_outlined }
    }

    /// Returns the colour of the newest value, unless several variables or a set of processes compete.
    fn tint(&self, words: &[Word]) -> Option<u32> {
        let coloured = words.iter().filter(|it| {
            self.colour(it).is_some() && it.token.change != Some(TokenChange::Removed)
        });
        let newest = coloured.clone().max_by_key(|it| it.token.change.is_some())?;
        let mut rivals = coloured.filter(|it| it.token.change == newest.token.change);
        let is_mixed = rivals.any(|it| it.token.variable != newest.token.variable)
            || newest.token.form == TokenForm::Cell
                && matches!(newest.identity, Some(Identity::Process(_)));
        self.colour(newest).filter(|_| !is_mixed)
    }

    pub fn message(
        &self,
        Label { sent, words }: Label<'_>,
        culprits: &BTreeSet<u32>,
        is_short_run: bool,
    ) -> MessageTokens {
        let tokens = self.tokens(&words);
        let is_coloured = tokens.iter().any(|it| it.colour.is_some());
        let is_slow = sent.latency.is_some();
        let is_relevant = is_short_run || is_slow || is_coloured && culprits.contains(&sent.to);
        MessageTokens { id: sent.id.clone(), step: sent.step, tokens, is_relevant }
    }
}
