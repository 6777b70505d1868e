//! Additions to the standard library.

pub mod compact;
pub(crate) mod identity_rc;
