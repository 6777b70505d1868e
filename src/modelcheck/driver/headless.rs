//! What only the command line asks of a run. The page does without it, since every byte of the engine travels.

use super::Driver;
use super::explore::{DISAGREES, Exploration, NO_PROPERTY, budget, searchable};
use crate::explore::{Plan, Reductions, Search, Wandered};
#[cfg(feature = "cluster")]
use bivalent_wire::phrase;
use bivalent_wire::widening::tuning::{
    MAX_PLANNED_REDUCTION_CALLS, MAX_REQUESTS_PER_PROCESS, MAX_STANDALONE_WALK_STEPS,
};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Explored, Faults, Sought};

#[cfg(feature = "cluster")]
const TOO_MANY_STATES: Phrase = phrase!(
    "This protocol has too many local states for a shared search. Random searches can be distributed: --random N --shard I/N.",
    "此协议的局部状态太多，无法分工搜索。随机搜索可以分布运行：--random N --shard I/N。"
);

impl Driver<'_> {
    /// Has the next such search go by a plan, instead of what usually is the fastest; which of its reductions can be used.
    ///
    /// # Errors
    /// Why there is nothing to search.
    pub fn plan(
        &self,
        sought: Sought,
        faults: Faults,
        plan: Plan,
    ) -> Result<(Exploration, Reductions), Phrase> {
        let asked = self.asked(sought, faults);
        let mut search = self.begin_pressing(asked, false)?;
        if plan.reductions != Reductions::NONE {
            search.reduce(plan.reductions, MAX_PLANNED_REDUCTION_CALLS);
        }
        if plan.is_deep {
            search.deepen();
        }
        let used = search.reductions();
        Ok((Exploration::planned(asked, search), used))
    }

    /// The fault budget that a search from here can use, in words.
    ///
    /// # Errors
    /// Why there is nothing to search.
    pub fn search_limits(&self, faults: Faults, language: Language) -> Result<String, Phrase> {
        let search = self.begin(self.asked(Sought::Violation, faults), false)?;
        Ok(self.possible_faults(&search, faults).limits(language))
    }

    /// Makes a small search at random for such a run; what comes of it follows from the seed.
    ///
    /// # Errors
    /// Why there is nothing to search.
    pub fn wander(
        &self,
        faults: Faults,
        seed: u64,
        language: Language,
    ) -> Result<Explored, Phrase> {
        let moment = searchable(self.run.tree().machine().moment())?;
        let search = Search::at_random(moment, budget(faults), seed);
        let search = self.restrict(search.ok_or(NO_PROPERTY)?);
        let mut search = search.pressing(self.buttons(), MAX_REQUESTS_PER_PROCESS);
        let Wandered { steps: configurations, way } = search.wander(MAX_STANDALONE_WALK_STEPS);
        let Some(way) = way else { return Ok(Explored { configurations, ..Explored::default() }) };
        let found = search.repeat(&way).ok_or(DISAGREES)?;
        let (told, way) = (Some(found.told(language)), Some(found.acts()));
        let steps = found.way.len() as u32;
        Ok(Explored { configurations, steps, told, way, ..Explored::default() })
    }

    /// A search for such a run that several workers share.
    ///
    /// # Errors
    /// Why there is nothing to search, or why it cannot be shared.
    #[cfg(feature = "cluster")]
    pub fn share(&self, faults: Faults) -> Result<Box<dyn crate::explore::Shared>, Phrase> {
        let mut search = self.begin_pressing(self.asked(Sought::Violation, faults), false)?;
        search.reduce(Reductions::MERGING, bivalent_wire::widening::tuning::MAX_REDUCTION_CALLS);
        if search.reductions().merging { Ok(Box::new(search)) } else { Err(TOO_MANY_STATES) }
    }
}
