//! The Yew front end: renders a run from its [`RunView`](bivalent_wire::RunView), and sends user input
//! to the engine as [`Command`](bivalent_wire::Command)s. It contains no protocol logic.
//!
//! Data flows one way: `session` sends commands to the engine's worker and reduces the responses into `state`, from
//! which every component renders.
//!
//! A module imports only from those above it in this table; `tests/layers.rs` checks that.
//!
//! | module | content |
//! |---|---|
//! | `texts` | interface texts that several views use |
//! | `manual` | links to the manual |
//! | `platform` | browser APIs, the connection to a worker |
//! | `state` | the state of the page and its reducer; stored progress |
//! | `script` | events sent to scripts |
//! | `session` | requests and responses, playback, the address bar, opening links, files and lessons |
//! | `context` | the context that every component can read |
//! | `components` | buttons, dialogs, tabs, icons and other widgets |
//! | `glossary` | underlined terms and their definitions |
//! | `gallery` | the switcher and search; lists of scenarios, lessons and papers; the fault-tolerance table |
//! | `rules` | an algorithm's rules, and the switches of their clauses |
//! | `search` | the search for counterexamples |
//! | `run` | the views of a simulation run |
//! | `history` | the editor for histories of operations |
//! | `figure` | the picture, playback and what-ifs of a figure |
//! | `share` | the dialog *Share*: links, embed code, pictures and exported files |
//! | `course` | lessons, questions, exercises, worksheets |
//! | `overlay` | the views of an overlay network |
//! | `shell` | the header; the workbench's layout; dialogs, keyboard shortcuts |
//! | `screen` | the simple screen and its card: first screens, the home page, stories |
//! | `editor` | the editor: a text beside its figure |
//! | `app` | the root component of the page |
//! | `embed` | the root component of an embed |
//! | `tests` | tests that span several modules |

mod app;
mod components;
mod context;
mod course;
mod editor;
mod embed;
mod figure;
mod gallery;
mod glossary;
mod history;
mod manual;
mod overlay;
mod platform;
mod rules;
mod run;
mod screen;
mod script;
mod search;
mod session;
mod share;
mod shell;
mod state;
#[cfg(test)]
mod tests;
mod texts;

use platform::{boot, browser, location};
use std::panic::PanicHookInfo;
use yew::BaseComponent;

/// Starts the app.
pub fn start() {
    // In a development build this program also serves the embeds, which saves linking a second one.
    if cfg!(debug_assertions) && location::is_embedded() {
        return start_embed();
    }
    mount::<app::App>();
}

/// Starts the embedded version, which runs in an iframe of a host page.
pub fn start_embed() {
    mount::<embed::Embed>();
}

/// Mounts a component in place of the placeholder that was shown during loading.
fn mount<C: BaseComponent<Properties = ()>>() {
    yew::set_custom_panic_hook(Box::new(report_panic));
    location::remove_query_mark();
    let container = browser::document().and_then(|document| document.get_element_by_id("app"));
    if let Some(container) = container {
        browser::save_placeholder(&container);
        yew::Renderer::<C>::with_root(container).render();
    }
}

/// Logs a panic and shows the failure panel. The page cannot render anything itself afterwards.
fn report_panic(info: &PanicHookInfo<'_>) {
    console_error_panic_hook::hook(info);
    boot::call_boot_script("reportPanic", &[info.to_string().into()]);
}
