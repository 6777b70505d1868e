//! Explains conflicts on queues, sets and locks by counting operations.

use super::problem::Problem;
use crate::value_text::format_value;
use crate::{Action, TypedHistory};
use bivalent_consistency::{LockAction, SetAction, Value};
use bivalent_wire::say;
use bivalent_wire::words::Language;

impl Problem<'_> {
    /// Explains a conflict by an element or a lock that was taken more often than it was supplied.
    pub fn explain_by_counting(&self, conflict: &[usize], language: Language) -> Option<String> {
        let is_acquire = |it: &usize| self.is_lock_action(*it, LockAction::Acquire);
        if let [one, other] = *conflict
            && conflict.iter().all(is_acquire)
        {
            return Some(self.explain_two_acquires(one, other, language));
        }
        let mut returned = conflict.iter().rev().copied().filter(|it| self.has_returned(*it));
        returned.find_map(|index| match self.operations[index].action {
            Action::Queue(_) => self.explain_dequeue(index, language),
            Action::Set(SetAction::Read(Some(values))) => {
                self.explain_set_read(index, values.iter(), language)
            }
            Action::Lock(_) => self.explain_lock(index, language),
            _ => None,
        })
    }

    /// Returns the other operations on the object of `index` that may come before it.
    fn possibly_before(&self, index: usize) -> impl Iterator<Item = usize> + Clone {
        self.peers(index).filter(move |it| !self.precedes(index, *it))
    }

    fn explain_dequeue(&self, index: usize, language: Language) -> Option<String> {
        let value = self.observed(index)?;
        let adds = |it: &usize| self.stored(*it) == Some(&value);
        let takers = self.peers(index).filter(|it| self.observed(*it).as_ref() == Some(&value));
        let added = self.possibly_before(index).filter(adds).count();
        let client = self.record.client(index, language);
        let text = format_value(&value);
        if added == 0 {
            return Some(say!(
                language,
                "{client} dequeued {text}, which no client had enqueued.",
                "{client} 出队得到 {text}，但当时还没有客户端把它加入队列。"
            ));
        }
        if takers.clone().filter(|it| self.precedes(*it, index)).count() >= added {
            return Some(say!(
                language,
                "{client} dequeued {text}, which had already been dequeued.",
                "{client} 出队得到 {text}，但它早已被取走。"
            ));
        }
        (takers.count() >= self.peers(index).filter(adds).count()).then(|| {
            say!(
                language,
                "{text} was dequeued more often than it was enqueued.",
                "{text} 被取出的次数多于加入的次数。"
            )
        })
    }

    fn explain_set_read<'v>(
        &self,
        index: usize,
        mut values: impl Iterator<Item = &'v Value>,
        language: Language,
    ) -> Option<String> {
        let added = self.possibly_before(index).filter_map(|it| self.stored(it));
        let added = std::collections::BTreeSet::from_iter(added);
        let value = format_value(values.find(|it| !added.contains(*it))?);
        let client = self.record.client(index, language);
        Some(say!(
            language,
            "{client} found {value} in the set, which no client had added.",
            "{client} 在集合中读到 {value}，但当时还没有客户端加入它。"
        ))
    }

    fn is_lock_action(&self, index: usize, wanted: LockAction) -> bool {
        matches!(self.operations[index].action, Action::Lock(action) if *action == wanted)
    }

    fn explain_two_acquires(&self, one: usize, other: usize, language: Language) -> String {
        let [one, other] = [one, other].map(|it| self.record.client(it, language));
        match one == other {
            true => say!(
                language,
                "{one} acquired the lock twice, with no release in between.",
                "{one} 两次获得这把锁，其间锁没有被释放。"
            ),
            false => say!(
                language,
                "{one} and {other} held the lock at the same time.",
                "{one} 和 {other} 同时持有这把锁。"
            ),
        }
    }

    /// Compares the numbers of acquires and releases: up to the response of `index` under real
    /// time, and otherwise in the whole history.
    fn explain_lock(&self, index: usize, language: Language) -> Option<String> {
        use LockAction::{Acquire, Release};
        let all = &self.operations;
        let client = self.record.client(index, language);
        if self.is_lock_action(index, Release) {
            let has_owner = matches!(self.record.operations, TypedHistory::OwnedLock(_));
            let before = self.possibly_before(index);
            let before = before.filter(|it| !has_owner || all[*it].client == all[index].client);
            let acquires = before.clone().filter(|it| self.is_lock_action(*it, Acquire)).count();
            let releases = before.filter(|it| self.is_lock_action(*it, Release));
            if acquires <= releases.filter(|it| self.precedes(*it, index)).count() {
                return Some(match has_owner {
                    true => say!(
                        language,
                        "{client} released the lock without holding it.",
                        "{client} 没有持有这把锁，却释放了它。"
                    ),
                    false => say!(
                        language,
                        "{client} released the lock while it was free.",
                        "{client} 释放这把锁时，它是空闲的。"
                    ),
                });
            }
        }
        let until = if self.is_real_time() { all[index].end? } else { u64::MAX };
        let with = |action| {
            self.peers(index).chain([index]).filter(move |it| self.is_lock_action(*it, action))
        };
        let begun = |action| with(action).filter(|it| all[*it].start <= until).count();
        let ended =
            |action| with(action).filter(|it| all[*it].end.is_some_and(|end| end <= until)).count();
        let at = self.record.describe_time(until, language);
        let when = match self.is_real_time() {
            true => say!(language, "Up to {at}", "截至{at}"),
            false => say!(language, "In all", "在整段历史中"),
        };
        if ended(Acquire) > begun(Release) + 1 {
            return Some(say!(
                language,
                "{when}, acquires outnumber releases by more than one, so the lock was acquired while it was held.",
                "{when}，获得锁的次数比释放的次数多出不止一次，所以锁在被持有时又被获得。"
            ));
        }
        (ended(Release) > begun(Acquire)).then(|| {
            say!(
                language,
                "{when}, releases outnumber acquires, so the lock was released while it was free.",
                "{when}，释放锁的次数多于获得的次数，所以锁在空闲时被释放。"
            )
        })
    }
}
