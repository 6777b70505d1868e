//! Widgets that several views share.

mod button;
mod copy_field;
mod dialog;
mod divider;
mod drawing;
mod entry;
mod fields;
mod fold;
mod home;
pub mod icons;
mod link_field;
mod mark;
mod quiz;
mod strip;
mod tabs;
mod ticks;
mod transport;

pub use button::Tool;
pub use copy_field::CopyField;
pub use dialog::Dialog;
pub use divider::Divider;
pub use drawing::{Drawing, drawing, tenths};
pub use entry::{fill, use_entry};
pub use fields::Fields;
pub use fold::Fold;
pub use home::Home;
pub use link_field::LinkField;
pub use mark::Mark;
pub use quiz::{Answers, done, goal, met, use_judged};
pub use strip::{Strip, strip};
pub use tabs::Tabs;
pub use ticks::{Ticked, tick};
pub use transport::{play, scrubber, speed};
