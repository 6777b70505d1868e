//! Wrappers of browser APIs, and the connection to a worker.

pub mod browser;
pub mod canvas;
pub mod client;
pub mod files;
pub mod focus;
pub mod keys;
pub mod press;
pub mod theme;
pub mod throttle;
pub mod touch;
pub mod viewport;
