//! The ready-made comparisons, which *Share* offers and lessons show.
//!
//! Each is a block in `comparisons/`, whose texts have the form `English | 中文`. A run without one
//! of its rules is also compared with the same run that has the rule, and a program's failing run
//! with the one that lacks its cause.

use crate::export::{Extent, Film, block_link, outgoing_link};
use crate::what_if::{ShownCause, failure};
use crate::{Link, open_at_link_step};
use bivalent_protocols::python::is_user_program;
use bivalent_session::story;
use bivalent_wire::link::block::{Block, starts_program};
use bivalent_wire::link::figure::{Figure, MAX_CAPTION_CHARS, OfferedComparison};
use bivalent_wire::link::fragment::{LinkFragment, unseal};
use bivalent_wire::link::what_if::{ORIGINAL, WhatIf};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ColourTheme, ComparisonPictures, phrase, say};

/// The number of steps by which the replay with a rule may outlast the run without it.
const MAX_EXTRA_STEPS: u32 = 12;

/// A ready-made comparison.
pub struct Comparison {
    /// The name by which a lesson refers to it.
    pub name: &'static str,
    title: Phrase,
    /// The protocols for whose runs *Share* offers it.
    protocols: &'static [&'static str],
    block: &'static str,
}

pub const COMPARISONS: [Comparison; 4] = [
    Comparison {
        name: "consensus",
        title: phrase!("The three properties", "三条性质"),
        protocols: &["attempts"],
        block: include_str!("comparisons/consensus.txt"),
    },
    Comparison {
        name: "failure-models",
        title: phrase!("Failure models", "故障模型"),
        protocols: &["memory", "attempts"],
        block: include_str!("comparisons/failure-models.txt"),
    },
    Comparison {
        name: "fault-error-failure",
        title: phrase!("Fault, error and failure", "故障、错误与失效"),
        protocols: &["memory"],
        block: include_str!("comparisons/fault-error-failure.txt"),
    },
    Comparison {
        name: "lookups",
        title: phrase!("Pastry and One-Hop", "Pastry 与 One-Hop"),
        protocols: &["pastry", "one-hop"],
        block: include_str!("comparisons/lookups.txt"),
    },
];

impl Comparison {
    pub fn named(name: &str) -> Option<&'static Self> {
        COMPARISONS.iter().find(|comparison| comparison.name == name)
    }

    /// Returns the block in one language. A program translates its own texts.
    pub fn block(&self, language: Language) -> String {
        let mut block = String::new();
        let mut is_in_program = false;
        for line in self.block.lines() {
            is_in_program |= starts_program(line);
            let key = line.split(':').next().unwrap_or_default();
            block += &match line.split_once(" | ").filter(|_| !is_in_program) {
                Some((english, chinese)) => say!(language, "{english}\n", "{key}: {chinese}\n"),
                None => format!("{line}\n"),
            };
        }
        block
    }

    /// Returns the link of the figure, or `None` if its block has an error.
    pub fn link(&self, language: Language) -> Option<String> {
        block_link(&self.block(language), language).ok()
    }

    /// Draws the figure for a lesson, or returns `None` if its block has an error.
    pub fn pictures(&self, language: Language) -> Option<ComparisonPictures> {
        let film = Film::record(&self.link(language)?, language).ok()?;
        let [light, dark] =
            [ColourTheme::Light, ColourTheme::Dark].map(|it| film.bare_pictures(it));
        Some(ComparisonPictures { description: film.description, light, dark })
    }
}

/// Returns the comparisons that *Share* offers beside the figure of `link`.
pub fn offered_comparisons(link: &str, language: Language) -> Vec<OfferedComparison> {
    let Ok(fragment) = LinkFragment::read(link) else { return Vec::new() };
    let related = COMPARISONS.iter().filter(|it| it.protocols.contains(&fragment.name()));
    let ready_made = related.filter_map(|comparison| {
        let title = comparison.title.say(language).to_owned();
        Some(OfferedComparison { title, link: comparison.link(language)? })
    });
    let contrast =
        with_and_without_rule(link, language).or_else(|| with_and_without_cause(link, language));
    let own = [with_what_ifs(link, language), contrast];
    own.into_iter().flatten().chain(ready_made).collect()
}

/// Compares a figure with the what-ifs that its author has written.
fn with_what_ifs(link: &str, language: Language) -> Option<OfferedComparison> {
    Figure::of_link(link).what_ifs.filter(|all| !all.is_empty())?;

    // The figure's own link may hold text that it hides.
    let published = outgoing_link(link, Extent::Figure).ok()?.link;
    let mut block = Block::of_link(&unseal(&published), language).ok()?;
    block.figure.comparison.get_or_insert_with(|| ORIGINAL.say(language).to_owned());

    let title = say!(language, "With its what-ifs", "与假设情形对比");
    Some(OfferedComparison { title, link: block.link() })
}

fn with_and_without_cause(link: &str, language: Language) -> Option<OfferedComparison> {
    let link = Link::read(link).ok().filter(|link| is_user_program(&link.scenario))?;
    let mut run = open_at_link_step(link).ok()?;
    let end = run.shared_end();
    run.seek(end);
    Some(ShownCause::of(&run, language)?.comparison(language))
}

/// Compares a run that fails without a rule with its replay under that rule, if that does not fail.
fn with_and_without_rule(link: &str, language: Language) -> Option<OfferedComparison> {
    let mut run = open_at_link_step(Link::read(link).ok()?).ok()?;
    let end = run.shared_end();
    run.seek(end);
    let view = run.view_without_outcome(language);
    let has_failed = view.properties.iter().any(|it| it.verdict.is_failure());
    if !has_failed || !view.warnings.is_empty() {
        return None;
    }

    let subject = &view.algorithm;
    let (title, about, restoring, labels) = match (view.off_rule, view.broken_rules.first()) {
        (Some(rule), _) => {
            let number = rule.number;
            let title = say!(
                language,
                "{subject} with and without rule {number}",
                "{subject}：有无规则 {number} 的对比"
            );
            let labels =
                [phrase!("With the rule", "有这条规则"), phrase!("Without it", "没有这条规则")];
            (title, rule.summary(language), rule.restoring, labels)
        }
        (None, Some(bug)) => {
            let title =
                say!(language, "{subject} with and without a bug", "{subject}：有无缺陷的对比");
            let bugs = view.broken_rules.iter();
            let restoring = bugs.map(|it| (it.parameter.clone(), it.restored.clone())).collect();
            let labels =
                [phrase!("Without the bug", "没有缺陷"), phrase!("With the bug", "有缺陷")];
            (title, bug.title.clone(), restoring, labels)
        }
        (None, None) => return None,
    };

    // The author's title, captions and hidden names describe one run, and stay out of the comparison.
    let mut scenario = run.link().scenario;
    scenario.notes.clear();
    scenario.figure = Figure::default();
    scenario.interventions.retain(|intervention| intervention.step <= end);
    let faulty = Link { scenario, checks: Vec::new() };
    let without = LinkFragment::read(&faulty.write()).ok()?;

    let mut replay = open_at_link_step(faulty).ok()?;
    replay.switch(&restoring, true).ok()?;
    replay.seek(end);

    // The rule often makes a process wait for another message, so the result may come a little later.
    let result = story(replay.link().scenario, None, language).ok()?.end;
    if (end..=end + MAX_EXTRA_STEPS).contains(&result) {
        replay.seek(result);
    }
    let has_warnings = !replay.view_without_outcome(language).warnings.is_empty();
    if has_warnings || failure::violated(&replay).is_some() {
        return None;
    }

    let mut correct = Link { scenario: replay.link().scenario, checks: Vec::new() };
    let with = LinkFragment::read(&correct.write()).ok()?;
    let [first, second] = labels.map(|label| label.say(language));
    correct.scenario.figure = Figure {
        title: Some(title),
        about: Some(about).filter(|text| text.chars().count() <= MAX_CAPTION_CHARS),
        comparison: Some(first.to_owned()),
        what_ifs: Some(vec![WhatIf::between(&with, &without, 0, second)]),
        ..Figure::default()
    };
    let title = say!(language, "With and without the rule", "有无这条规则");
    Some(OfferedComparison { title, link: correct.write() })
}
