//! The result for liveness properties, where an exhaustive search has found no violation of safety.

use super::Driver;
use super::explore::{DISAGREES, budget};
use crate::explore::{End, Progress, Reductions, Search};
use bivalent_engine::run::Moment;
use bivalent_protocols::AnyProtocol;
use bivalent_wire::say;
use bivalent_wire::widening::tuning::{LIVENESS_CALLS_PER_STATE, MAX_LIVENESS_BYTES};
use bivalent_wire::words::{Language, list};
use bivalent_wire::{Faults, Sought};

impl Driver<'_> {
    /// A warning if what is awaited comes about in no run at all, as far as that can be seen soon: then there was little
    /// that could have been broken.
    fn vacuous(
        &self,
        faults: Faults,
        presses: u8,
        most: usize,
        language: Language,
    ) -> Option<String> {
        let moment = self.run.tree().machine().moment();
        let search = self.restrict(Search::for_arrival(moment, budget(faults), false)?);
        let mut search = search.pressing(self.buttons(), presses).within(MAX_LIVENESS_BYTES);
        search.reduce(Reductions::MERGING, most * LIVENESS_CALLS_PER_STATE);
        let is_vacuous = search.go_on(most) == Progress::Exhausted;
        let titles = pending_titles(moment, language);
        is_vacuous.then(|| match self.code() {
            Some(_) => say!(
                language,
                " No run that was searched exhaustively reaches {titles}.",
                "穷举搜索过的运行都没有达到{titles}。",
            ),
            None => say!(
                language,
                " But none of them leads to {titles}, so that little was put to the test.",
                "但没有一个能达到{titles}，所以这次检验说明不了多少问题。",
            ),
        })
    }

    /// Adds to a result without a counterexample, within `most` configurations: whether safety held only vacuously, and
    /// whether a run can get stuck, with such a run.
    pub(super) fn besides(
        &self,
        (sought, faults): (Sought, Faults),
        presses: u8,
        most: usize,
        language: Language,
    ) -> (String, Option<String>) {
        if sought != Sought::Violation {
            return (String::new(), None);
        }
        if let Some(warning) = self.vacuous(faults, presses, most, language) {
            return (warning, None);
        }
        let moment = self.run.tree().machine().moment();
        // What comes about without any crash says more.
        let mut crashes = 0;
        let mut end = Search::ends(moment, crashes, most);
        if faults.crashes > 0 && !matches!(end, Some((End::Stuck(_) | End::Circle(..), _))) {
            crashes = faults.crashes;
            end = Search::ends(moment, crashes, most);
        }
        match end {
            Some((End::Stuck(_), Some(found))) => {
                let (steps, title) = (found.way.len(), found.property.1.say(language));
                let told = say!(
                    language,
                    " But a run can get stuck: {steps} steps from here all messages have arrived, nothing more happens, and there is no {title}.",
                    "但运行可能卡住：再走 {steps} 步，所有消息都已到达，不会再发生任何事，却没有达成{title}。",
                );
                (told, Some(found.acts()))
            }
            Some((End::Circle(_, length), Some(found))) => {
                let title = found.property.1.say(language);
                let told = say!(
                    language,
                    " But a run can go round in a circle for ever: the same {length} steps repeat, every message arrives, and there is no {title}.",
                    "但运行可能永远原地打转：同样的 {length} 步不断重复，每条消息都会到达，却始终没有达成{title}。",
                );
                (told, Some(found.acts()))
            }
            Some((End::Stuck(_) | End::Circle(..), None)) => {
                (format!(" {}", DISAGREES.say(language)), None)
            }
            // A program's property can become false again, and the search stops where it is first true.
            Some((End::Always, _)) if self.code().is_some() => {
                let titles = pending_titles(moment, language);
                let told = say!(
                    language,
                    " If every message arrives and nothing fails, every run reaches {titles} at some step.",
                    "只要所有消息都能到达且没有故障，每次运行都会在某一步达到{titles}。",
                );
                (told, None)
            }
            Some((End::Always, _)) => {
                let told = match crashes {
                    0 => say!(
                        language,
                        " Nor does a run get stuck in which every message arrives.",
                        "只要所有消息都能到达，运行也不会卡住。",
                    ),
                    _ => say!(
                        language,
                        " Nor does a run get stuck in which every message arrives, even if that many processes crash for good.",
                        "只要所有消息都能到达，即使有不超过上述数量的进程永久停止，运行也不会卡住。",
                    ),
                };
                (told, None)
            }
            _ => (String::new(), None),
        }
    }
}

/// The liveness properties that have not come true yet, as a list.
fn pending_titles(moment: &Moment<AnyProtocol>, language: Language) -> String {
    let pending = moment.monitors().iter().filter(|it| it.has_come() == Some(false));
    list(language, pending.map(|it| it.title().say(language)))
}
