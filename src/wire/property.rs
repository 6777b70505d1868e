//! The names of the properties that several crates refer to. Scripts and lessons use the same names.

/// Safety: no two processes decide differently.
pub const AGREEMENT: &str = "agreement";

/// Only proposed values are decided; in broadcast, a correct sender's message is delivered.
pub const VALIDITY: &str = "validity";

/// Liveness: every correct process decides, or every request is answered.
pub const TERMINATION: &str = "termination";

/// The run stays within the failure and timing assumptions of the algorithm.
pub const ASSUMPTIONS: &str = "assumptions";
