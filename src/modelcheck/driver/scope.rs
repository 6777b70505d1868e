//! The scope of a search from here: its assumptions, and what it leaves out.

use super::Driver;
use crate::explore::Search;
use bivalent_engine::check::Status;
use bivalent_engine::run::{InputForm, Protocol};
use bivalent_protocols::{AnyProtocol, own};
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};
use bivalent_wire::{MistakeView, Scope};
use std::collections::BTreeSet;

impl Driver<'_> {
    /// Names the properties that are already violated here, with the reasons. A search looks only at the others.
    pub fn already_violated(&self, language: Language) -> Option<String> {
        let (moment, step) = (self.run.tree().machine().moment(), self.run.at());
        let all = moment.monitors().iter();
        let violated: Vec<_> =
            all.filter(|it| it.status(moment.engine()) == Status::Violated).collect();
        let sentences = violated.iter().map(|monitor| {
            let title = monitor.title().say(language);
            let why = monitor.verdict(moment.engine(), language).why;
            say!(
                language,
                "At the start of the search (step {step}), {title} is already violated. {why}",
                "搜索开始时（第 {step} 步），{title}已经被破坏。{why}"
            )
        });
        (!violated.is_empty()).then(|| sentences.collect::<Vec<_>>().join(language.gap()))
    }

    /// True if a search from here can make any process Byzantine.
    pub fn can_lie(&self) -> bool {
        Search::can_lie(self.run.tree().machine().moment())
    }

    /// The warnings about the user's program that the processes run, if they run one.
    pub fn program_warnings(&self, language: Language) -> Vec<MistakeView> {
        self.code().map(|code| own::warnings(code, language)).unwrap_or_default()
    }

    /// The packed program that the processes run, if a user wrote it.
    pub(super) fn code(&self) -> Option<&str> {
        let scenario = &self.run.tree().current().scenario;
        own::is_program(scenario).then(|| scenario.settings.text(&own::CODE))
    }

    /// The buttons of a user's program.
    pub(super) fn buttons(&self) -> &'static [InputForm] {
        let settings = &self.run.tree().current().scenario.settings;
        if self.code().is_some() { self.run.protocol().inputs(settings) } else { &[] }
    }

    fn is_lossless(&self) -> bool {
        let network = self.run.tree().machine().engine().network();
        let mut qualities = network.links.values().chain([&network.quality]);
        self.assumed.lossless_fifo && network.fifo && qualities.all(|it| it.loss == 0)
    }

    /// Applies the assumptions of this run to a search that has not begun.
    pub(super) fn restrict(&self, search: Search<AnyProtocol>) -> Search<AnyProtocol> {
        if self.is_lossless() { search.lossless() } else { search }
    }

    pub(super) fn scope(&self, language: Language) -> Scope {
        let is_program = self.code().is_some();
        let monitors = self.run.tree().machine().moment().monitors().iter().filter(|_| is_program);
        let unchecked = monitors.filter(|it| it.is_broken().is_none() || it.has_come().is_some());
        Scope {
            is_program,
            has_buttons: !self.buttons().is_empty(),
            is_lossless: self.is_lossless(),
            unchecked: list(language, unchecked.map(|it| it.title().say(language))),
        }
    }

    /// The names of the program's handlers that do not begin in one of the `reached` lines.
    pub(super) fn unreached(&self, reached: &BTreeSet<u32>) -> Vec<String> {
        let handlers = self.code().map(own::handlers).unwrap_or_default().into_iter();
        handlers.filter(|(line, _)| !reached.contains(line)).map(|(_, name)| name).collect()
    }
}
