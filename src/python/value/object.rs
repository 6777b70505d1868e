//! Objects: the values that have an identity, and can be changed.

use super::{Callable, Measure, Value};
use crate::differences::runtime::Difference;
use std::cell::Cell;
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::num::NonZeroU64;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// The identity of a list, a set, a dict or a dataclass that is not frozen.
///
/// No two objects have the same. The number depends on what else the thread has run, so nothing but
/// equality may reach a result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Identity(NonZeroU64);

/// The number of identities that each thread has. Using them up would take days.
const IDENTITIES_PER_THREAD: u64 = 1 << 44;

static NEXT_RANGE: AtomicU64 = AtomicU64::new(0);

thread_local! {
    static LAST_IDENTITY: Cell<u64> =
        Cell::new(NEXT_RANGE.fetch_add(IDENTITIES_PER_THREAD, Ordering::Relaxed));
}

impl Identity {
    /// Returns a new identity, which is greater than all that this thread has returned.
    pub(crate) fn new() -> Self {
        let last = LAST_IDENTITY.with(|last| last.replace(last.get() + 1));
        assert!(
            !(last + 1).is_multiple_of(IDENTITIES_PER_THREAD),
            "this thread has no identities left"
        );
        Self(NonZeroU64::MIN.saturating_add(last))
    }
}

impl Value {
    #[inline]
    pub(crate) fn identity(&self) -> Option<Identity> {
        match self {
            Self::List(items) | Self::Set(items) | Self::Record(items) => items.identity,
            Self::Dict(entries) => entries.identity,
            _ => None,
        }
    }

    /// Returns a list, set, dict or dataclass with another identity. Without one, it is frozen.
    pub(crate) fn with_identity(mut self, identity: Option<Identity>) -> Self {
        match &mut self {
            Self::List(items) | Self::Set(items) | Self::Record(items) => {
                Arc::make_mut(items).set_identity(identity);
            }
            Self::Dict(entries) => Arc::make_mut(entries).set_identity(identity),
            _ => {}
        }
        self
    }

    /// Returns the parts that may be objects. The items of a set and the keys of a dict do not count.
    fn parts(&self) -> impl Iterator<Item = &Self> {
        let (items, entries): (&[Self], &[(Self, Self)]) = match self {
            _ if !self.size().has_objects => (&[], &[]),
            Self::Tuple(items) | Self::List(items) | Self::Record(items) => (items, &[]),
            Self::Dict(entries) => (&[], entries),
            Self::Function(callable) if let Callable::Method(_, receiver) = &**callable => {
                (std::slice::from_ref(receiver), &[])
            }
            _ => (&[], &[]),
        };
        items.iter().chain(entries.iter().map(|(_, value)| value))
    }

    /// Returns the value with those of its mutable parts replaced for which `replace` returns one, or
    /// `None` if there are none.
    pub(crate) fn try_replace_parts<E>(
        &self,
        replace: &mut dyn FnMut(&Self) -> Result<Option<Self>, E>,
    ) -> Result<Option<Self>, E> {
        let mut new_parts = Vec::new();
        for (index, part) in self.parts().enumerate() {
            if part.size().is_mutable() {
                new_parts.extend(replace(part)?.map(|new| (index, new)));
            }
        }
        let Some((_, first)) = new_parts.first_mut() else { return Ok(None) };
        if self.is_iterator_ended_by(first) {
            *first = Self::None;
        }

        let mut value = self.clone();
        let new_parts = new_parts.into_iter();
        match &mut value {
            Self::Tuple(items) | Self::List(items) | Self::Record(items) => {
                let items = Arc::make_mut(items);
                items.modify_items(|all| new_parts.for_each(|(index, new)| all[index] = new));
            }
            Self::Dict(entries) => {
                let entries = Arc::make_mut(entries);
                entries.modify_items(|all| new_parts.for_each(|(index, new)| all[index].1 = new));
            }
            Self::Function(callable) => {
                if let Callable::Method(_, receiver) = Arc::make_mut(callable) {
                    new_parts.for_each(|(_, new)| *receiver = new);
                }
            }
            _ => {}
        }
        Ok(Some(value))
    }

    #[inline]
    pub(super) fn replace_parts(
        &self,
        replace: &mut dyn FnMut(&Self) -> Option<Self>,
    ) -> Option<Self> {
        // Every step asks this of all its variables and arguments, and most of them are flat.
        if !self.size().has_objects {
            return None;
        }
        let Ok(value) = self.try_replace_parts::<Infallible>(&mut |part| Ok(replace(part)));
        value
    }

    /// Returns the value with each occurrence of an object replaced by `new`, its next version, or
    /// `None` if there is no occurrence.
    pub(crate) fn with_version(&self, new: &Self) -> Option<Self> {
        if self.identity() == new.identity() {
            return Some(new.clone());
        }
        self.replace_parts(&mut |part| part.with_version(new))
    }

    /// Calls `visit` with the identity of each object inside the value, as often as it occurs.
    pub(crate) fn for_each_inner_object(&self, visit: &mut dyn FnMut(Identity)) {
        self.parts().for_each(|part| part.for_each_object(visit));
    }

    /// Like [`Self::for_each_inner_object`], but begins with the value itself.
    #[inline]
    pub(crate) fn for_each_object(&self, visit: &mut dyn FnMut(Identity)) {
        if let Some(identity) = self.identity() {
            visit(identity);
        }
        if self.size().has_objects {
            self.for_each_inner_object(visit);
        }
    }

    /// Implements `copy`: a new object with the same items. An immutable value is its own copy.
    pub(crate) fn shallow_copy(&self) -> Self {
        match self.identity() {
            Some(_) => self.clone().with_identity(Some(Identity::new())),
            None => self.clone(),
        }
    }

    /// Implements `deepcopy`: an object that occurs twice in the value does so in the copy too.
    pub(crate) fn deep_copy(&self) -> Self {
        let mut copies = BTreeMap::new();
        self.rename(&mut |old| *copies.entry(old).or_insert_with(Identity::new))
    }

    /// Returns the value as it arrives from a network or a disk, where nothing is shared.
    pub(crate) fn unshared(&self) -> Self {
        self.rename(&mut |_| Identity::new())
    }

    /// Freezes a value that becomes a key or an item of a set, because a change would unsort those.
    #[inline]
    pub(crate) fn into_key(self) -> Self {
        if self.size().is_mutable() { self.frozen() } else { self }
    }

    /// Returns the value without identities. A process keeps them, because only its number orders it.
    fn frozen(&self) -> Self {
        if self.is_process() {
            return self.clone();
        }
        if self.is_lock() {
            Difference::LockAsKey.note();
        }
        let value = self.replace_parts(&mut |part| Some(part.frozen()));
        value.unwrap_or_else(|| self.clone()).with_identity(None)
    }

    /// Returns the value with each identity in it replaced.
    fn rename(&self, new_identity: &mut dyn FnMut(Identity) -> Identity) -> Self {
        let value = self.replace_parts(&mut |part| Some(part.rename(new_identity)));
        let value = value.unwrap_or_else(|| self.clone());
        match self.identity() {
            Some(old) => value.with_identity(Some(new_identity(old))),
            None => value,
        }
    }
}

/// The objects that occur more than once in the variables of a process. Usually there are none.
///
/// The occurrences are numbered in the order of a walk over the variables. Each repeated one is listed
/// with the one before it. Two processes behave alike if their variables and these lists are equal.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Sharing(Vec<(u32, u32)>);

impl Sharing {
    pub fn of(variables: &[Value]) -> Self {
        let mut occurrences = Vec::with_capacity(16);
        for variable in variables {
            variable.for_each_object(&mut |it| occurrences.push((it, occurrences.len() as u32)));
        }
        occurrences.sort_unstable();

        let repeats = occurrences.array_windows().filter(|[a, b]| a.0 == b.0);
        let mut repeats: Vec<_> = repeats.map(|[a, b]| (a.1, b.1)).collect();
        repeats.sort_unstable();
        Self(repeats)
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}
