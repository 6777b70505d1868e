//! The page: draws a run from its [`View`](common::wire::View), and sends gestures as
//! [`Command`](common::wire::Command)s. It knows no protocol.
//!
//! Data flows one way: `session` sends commands to the engine's worker and reduces the responses into `state`, from
//! which every component renders.
//!
//! | look for | in |
//! |---|---|
//! | the layout, and the place of each view | `app`; `embed` for embeds |
//! | a panel, dialog, menu or drawing | `views/`, whose module comment lists them |
//! | buttons, dialogs, tabs and other widgets | `components/`, `icons` |
//! | the state of the page, its reducer, what components share | `state`, `context`, `overlay`, `outcome` |
//! | requests to the engine, its responses, failures | `client`, `session/`, `log` |
//! | what is open: links, files, kept runs, lessons | `session/opening`, `session/address`, `files`, `shelf`, `reader` |
//! | a worksheet that is worked on; stored solutions and drafts | `worksheet`, `progress` |
//! | playback and keyboard shortcuts | `session/player`, `playback`, `keyboard` |
//! | the parallel search for violations | `search` |
//! | the search in the gallery | `finder` |
//! | screen-reader announcements | `narrator` |
//! | the API for scripts | `script` |
//! | canvases, viewport sizes, throttling, snapshots of the stage | `canvas`, `measure`, `calm`, `snapshot` |
//! | browser APIs | `browser` |
//! | texts of the interface that several views use | `words` |

mod app;
mod browser;
mod calm;
mod canvas;
mod client;
mod components;
mod context;
mod embed;
mod files;
mod finder;
mod icons;
mod keyboard;
mod log;
mod measure;
mod narrator;
mod outcome;
mod overlay;
pub mod playback;
mod progress;
mod reader;
mod script;
mod search;
mod session;
mod shelf;
mod snapshot;
mod state;
mod views;
mod words;
mod worksheet;

use yew::BaseComponent;

pub fn start() {
    show::<app::App>();
}

/// Starts a run in somebody else's page.
pub fn start_embed() {
    show::<embed::Embed>();
}

/// Shows a component in place of what the document showed while the program was loading.
fn show<C: BaseComponent<Properties = ()>>() {
    console_error_panic_hook::set_once();
    let place = browser::document().and_then(|document| document.get_element_by_id("app"));
    if let Some(place) = place {
        browser::keep_first_picture(&place);
        yew::Renderer::<C>::with_root(place).render();
    }
}
