//! Optional parts of a program, which the linker removes unless the entry point asks for them.
//!
//! With the feature `select`, a part's flag is false until [`Part::link`] sets it. If a program never
//! does, link-time optimization treats the flag as a constant and removes the code behind it. The
//! libraries are therefore compiled once for all of the browser's engines. The methods must be
//! inlined: a flag whose address is passed to a function is no longer known to be constant.

use std::sync::atomic::{AtomicBool, Ordering};

/// A protocol or another optional part. Without the feature `select`, every part is linked.
pub struct Part(AtomicBool);

impl Part {
    pub const fn optional() -> Self {
        Self(AtomicBool::new(false))
    }

    /// Makes the part available. Call this before anything is opened.
    #[inline(always)]
    pub fn link(&self) {
        self.0.store(true, Ordering::Relaxed);
    }

    #[inline(always)]
    pub fn is_linked(&self) -> bool {
        !cfg!(feature = "select") || self.0.load(Ordering::Relaxed)
    }

    /// Returns `value`, and marks the code that follows as belonging to this part.
    ///
    /// # Panics
    /// If the part is not linked.
    #[inline(always)]
    pub fn require<T>(&self, value: T) -> T {
        if !self.is_linked() {
            not_linked();
        }
        value
    }
}

/// A group of protocols that the browser downloads together. Each has an entry point of the same
/// name in `src/web/engines`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SmallEngine {
    Paxos,
    Raft,
    Pbft,
    Stores,
    Consensus,
    Others,
    Chord,
    Pastry,
}

#[cold]
fn not_linked() -> ! {
    panic!("this engine lacks a part that it uses")
}

/// Evaluates to `$value`, and marks the code that follows as belonging to the protocol in `$module`.
macro_rules! linked {
    ($module:ident, $value:expr) => {
        parts::$module::PART.require($value)
    };
}

macro_rules! define_parts {
    ($($module:ident $($Engine:ident)?,)*) => {
        /// The [`Part`] of each protocol.
        pub mod parts {
            $(pub mod $module {
                pub static PART: crate::Part = crate::Part::optional();
            })*

            /// The names, positions and views of overlays. Each overlay protocol needs it.
            pub static ID_SPACES: crate::Part = crate::Part::optional();

            pub fn link_all() {
                ID_SPACES.link();
                $($module::PART.link();)*
            }

            /// Links the protocols of a small engine. The argument must be a constant.
            #[inline(always)]
            pub fn link(engine: crate::SmallEngine) {
                if matches!(engine, crate::SmallEngine::Chord | crate::SmallEngine::Pastry) {
                    ID_SPACES.link();
                }
                $($(if matches!(engine, crate::SmallEngine::$Engine) {
                    $module::PART.link();
                })?)*
            }
        }

        impl AnyProtocol {
            /// Returns the protocols that this program contains. Only the browser's small engines
            /// lack some of [`AnyProtocol::ALL`].
            pub fn linked() -> impl Iterator<Item = Self> {
                let flags = [$(parts::$module::PART.is_linked(),)*];
                Self::ALL.iter().copied().filter(move |one| flags[*one as usize])
            }

            /// Returns the small engine that contains the protocol, if any does.
            pub fn small_engine(self) -> Option<SmallEngine> {
                let engines: &[&[SmallEngine]] = &[$(&[$(SmallEngine::$Engine)?],)*];
                engines[self as usize].first().copied()
            }
        }
    };
}

pub(crate) use {define_parts, linked};
