//! Runs the portfolio search for counterexamples on a pool of workers, separate from the worker of
//! the open run.

use crate::platform::browser;
use crate::platform::client::Connection;
use bivalent_wire::widening::Widening;
use bivalent_wire::words::Language;
use bivalent_wire::{Answer, Assumed, Command, Faults, Request, Response, Sought};
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use yew::Callback;

/// The maximum number of workers. A round uses up to 150 MB, and the page's budget is 500 MB, or
/// 200 MB on a phone.
const MOST: u32 = 3;
const MOST_ON_A_PHONE: u32 = 1;

/// The parameters of a search.
#[derive(Clone, Debug, PartialEq)]
pub struct Quest {
    /// The link of the run. The search starts at its step `step`.
    pub link: String,
    pub step: u32,
    pub sought: Sought,
    /// The fault budget, if the user set one.
    pub limits: Option<Faults>,
    pub assumed: Assumed,
    /// The number of rounds after which the search is cut off.
    pub rounds: Option<u32>,
    pub language: Language,
}

/// The state of a portfolio search.
#[derive(Clone, Debug, PartialEq)]
pub struct Progress {
    pub search: Widening,
    /// The error that stopped the search, if any.
    pub refused: Option<String>,
    /// True until the search finishes or fails.
    pub is_going: bool,
}

/// The workers of one search. They terminate when it ends or when the pool is dropped.
pub struct Crew(Rc<RefCell<Work>>);

struct Work {
    quest: Quest,
    progress: Progress,
    engines: Vec<Connection>,
    tell: Callback<Progress>,
}

impl Crew {
    /// Starts one worker per processor, up to the maximum for the device.
    pub fn start(quest: Quest, tell: Callback<Progress>) -> Self {
        let mut search = Widening::new(quest.sought, quest.limits);
        if let Some(rounds) = quest.rounds {
            search = search.with_rounds(rounds);
        }
        let progress = Progress { search, refused: None, is_going: true };
        let work = Work { quest, progress, engines: Vec::new(), tell };
        let crew = Self(Rc::new(RefCell::new(work)));
        let most = if browser::coarse() { MOST_ON_A_PHONE } else { MOST };
        (0..browser::processors().clamp(1, most)).for_each(|_| crew.hire());
        crew
    }

    fn hire(&self) {
        let place = self.0.borrow().engines.len();
        let (hearing, failing) = (Rc::downgrade(&self.0), Rc::downgrade(&self.0));
        let hear = move |response| with(&hearing, |work| work.hear(place, response));
        let fail = move |message: String| with(&failing, |work| work.refuse(message.clone()));
        let Some(engine) = Connection::open(hear, fail) else { return };
        let mut work = self.0.borrow_mut();
        let Quest { link, step, assumed, language, .. } = work.quest.clone();
        for command in [
            Command::Speak { language },
            Command::Open { link },
            Command::Seek { step },
            Command::Assume { assumed },
        ] {
            engine.send(&Request { id: 0, command, lacks: None });
        }
        work.engines.push(engine);
        work.go_on(place);
    }
}

/// Updates the pool's state and reports the progress, unless the pool has been dropped.
fn with(work: &Weak<RefCell<Work>>, change: impl FnOnce(&mut Work)) {
    let Some(work) = work.upgrade() else { return };
    change(&mut work.borrow_mut());
    let (tell, progress) = {
        let work = work.borrow();
        (work.tell.clone(), work.progress.clone())
    };
    if !progress.is_going {
        // A worker must not be dropped inside its own message handler.
        let engines = std::mem::take(&mut work.borrow_mut().engines);
        browser::after(0, move || drop(engines));
    }
    tell.emit(progress);
}

impl Work {
    fn hear(&mut self, engine: usize, response: Response) {
        match response.answer {
            Answer::Searched(searched) => self.progress.search.hear(response.id, *searched),
            Answer::Error { message } => return self.refuse(message),
            _ => return,
        }
        self.progress.is_going &= !self.progress.search.is_over();
        self.go_on(engine);
    }

    fn refuse(&mut self, why: String) {
        self.progress.refused = Some(why);
        self.progress.is_going = false;
    }

    /// Sends the next round to a worker.
    fn go_on(&mut self, engine: usize) {
        let (Some(engine), sought) = (self.engines.get(engine), self.quest.sought) else { return };
        if let Some((id, round)) = self.progress.search.hand_out() {
            engine.send(&Request { id, command: Command::Search { sought, round }, lacks: None });
        }
    }
}
