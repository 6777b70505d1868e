//! The types that the page and the engine exchange: plain data, with texts in one language.
//!
//! A [`Request`] carries a [`Command`] to the engine, and a [`Response`] brings the [`Answer`]
//! back. The embed's script interface and the browser tests use the same types. The page learns
//! about a run only through them.

mod command;
mod curve;
mod exercise;
mod explore;
mod failures;
pub mod fragment;
mod hybrid;
pub mod intervention;
mod lab;
mod ledger;
mod lesson;
mod outlook;
pub mod overlay;
mod packet;
pub mod property;
mod question;
mod shared;
mod status;
mod task;
mod text;
#[cfg(test)]
mod typescript;
mod view;
pub mod widening;
pub mod words;
mod worksheet;

pub use command::{Axis, Clocks, Command, Figure, Format, Request, Shade, Until};
pub use curve::CurveView;
pub use exercise::{ExerciseView, Exercises, Topic};
pub use explore::{Assumed, Explored, Faults, Finding, Method, Round, Scope, Searched, Sought};
pub use failures::{FailureCell, FailureRow};
pub use hybrid::Hybrid;
pub use lab::{
    Deed, Item, LabView, MOST_CLIENTS, MOST_OBJECTS, Object, OperationView, OrderView, ZoneView,
    object_name,
};
pub use ledger::{
    AccountView, ChapterView, Gathering, HolderView, HoldingView, LedgerView, LineView, RowView,
    SceneView, Telling,
};
pub use lesson::{Beat, Choice, Goal, Lesson, LessonEntry, Lessons, Prediction, Task};
pub use outlook::{Future, Outlook, Resisted};
pub use packet::{pack, unpack};
pub use question::{
    ANSWERS, Answers, Asks, Assignment, BadQuestion, MOST as MOST_ASKED, Means, Question,
    Signature, without_question,
};
pub use shared::Shared;
pub use status::{EventKind, FailureModel, ProcessStatus, Status, Turn};
pub use task::{Aim, Attempt, Bounds, Check, Checklist, Outcome, Posed};
pub use text::{decode_lossy, read_text, utf16_text};
pub use view::{
    Answer, Beside, BranchView, BrokenRule, Cell, Coming, Comparison, Content, EventView, Events,
    Expectation, Field, File, Gallery, Group, InputView, Judgement, Lane, LinkView, Matrix,
    Memento, MessageView, MilestoneView, MistakeView, News, Note, ParameterView, Part, Passage,
    Play, ProcessView, ProgramView, ProtocolView, QualityView, Response, ScenarioView, Side,
    Subject, TariffView, TimerView, View, heading,
};
pub use worksheet::{MOST_TASKS, Worksheet};
