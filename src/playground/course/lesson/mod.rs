//! Lessons, read from Markdown.
//!
//! A lesson is a folder `www/lessons/NAME/` with one file per language, `en.md` and `zh-Hans.md`. A
//! file has front matter and then sections ("beats"), each explaining one idea beside a live run:
//!
//! ```text
//! ---
//! title: Agreeing on one value
//! about: Paxos, built up by breaking simpler attempts.
//! minutes: 15
//! order: 2
//! ---
//!
//! ## One process decides {#appointed}
//! run: #v1/attempts?rule=appointed
//! until: 9
//! shows: decided = 5 and values = 1
//!
//! Everyone tells p0. *Step links* such as [the first message](@3) move the run.
//! Formulas stand between dollars: $C(a) < C(b)$.
//!
//! ### predict
//! What happens if p0 crashes first?
//!
//! - [ ] The others decide without it.
//!   No other process may decide.
//! - [x] No process decides.
//!   Correct.
//!
//! ### then
//! The text shown once the run has played.
//!
//! ### do
//! Get everyone to decide although p0 crashes.
//!
//! - `p0 is crashed` p0 is down
//! - `decided >= 4` four processes have decided
//!
//! hint: Let it decide first.
//! solution: #v1/attempts?rule=appointed&do=8:crash.0&at=9
//!
//! ### yours
//! Change the rule and try the others.
//! ```
//!
//! * `## Title {#name}` starts a section. The lines right below it configure its run. `run` is the
//!   link to open, at the link's own step (default: continue the previous section's run). `until`
//!   is the step to which the run plays when the reader continues. `shows` is a condition that must
//!   hold there, so that the text's claims about the run are checked. `view` names the view
//!   that opens, and `focus` the steps that are highlighted there (`focus: 2, 5-9`). `tabs` lists
//!   further views, and `figure` names a static figure that is shown first.
//! * The link may open an overlay, which has no steps. Instead of `until` it takes `does`, the
//!   interventions applied when the reader continues (`does: kill.30.4;lookups.2000`), and `look`
//!   may name the node to select at the start. A history of operations takes neither, since it is
//!   shown all at once.
//! * `### predict`, `### then`, `### do` and `### yours` may follow the text, in this order. A
//!   prediction has one correct answer (`[x]`), and every answer has feedback. A task has
//!   conditions (their grammar is in [`wire`](bivalent_wire)'s `condition`), a hint, and a solution
//!   with which the build verifies that it is solvable.
//! * `challenge` names a challenge that supplies the run, the task and the verdict instead, and
//!   `rules` the rules that appear after its first move. `properties` selects the properties to
//!   show among those of its goal, `view` its only picture, and `captions: none` leaves out the
//!   captions of its moves. `chapter` starts a chapter.
//! * `role` marks an `opening` or a `closing`, whose run may be written as a Mermaid diagram. A
//!   closing without a run may have a prediction, or the ready-made `comparison` of that name.
//! * `replaces`, and `numbered` in the front matter, keep old addresses and progress working after
//!   sections are deleted or moved.
//! * The rest is Markdown without HTML. A link points to a step (`@12`), a challenge
//!   (`?exercise=NAME`), a case (`cases/NAME.html`) or a page (`https://...`).
//!
//! [`check`] validates a lesson. It reports sections that differ between the languages, links that
//! do not open or contain impossible interventions, and conditions that do not hold where they
//! should.

mod check;
mod error;
mod markdown;
mod read;

pub use check::check;
pub use error::LessonError;
pub(crate) use markdown::plain_text;
pub use read::{ParsedLesson, read};
