//! A search that widens by itself, with several engines at work beside the one that runs what is open.

use crate::platform::browser;
use crate::platform::client::Connection;
use bivalent_wire::widening::Widening;
use bivalent_wire::words::Language;
use bivalent_wire::{Answer, Assumed, Command, Faults, Request, Response, Sought};
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use yew::Callback;

/// The most engines. A round takes up to 150 MB; a page may take 500, and on a phone 200.
const MOST: u32 = 3;
const MOST_ON_A_PHONE: u32 = 1;

/// What is asked for.
#[derive(Clone, Debug, PartialEq)]
pub struct Quest {
    /// The run, and the step at which the search begins.
    pub link: String,
    pub step: u32,
    pub sought: Sought,
    /// How much may go wrong at most, if somebody says so.
    pub limits: Option<Faults>,
    pub assumed: Assumed,
    /// The number of rounds after which the search is cut off.
    pub rounds: Option<u32>,
    pub language: Language,
}

/// How far a search is.
#[derive(Clone, Debug, PartialEq)]
pub struct Progress {
    pub search: Widening,
    /// Why there is nothing to search.
    pub refused: Option<String>,
    /// Whether more can come of it.
    pub is_going: bool,
}

/// The engines that share a search. They end with it.
pub struct Crew(Rc<RefCell<Work>>);

struct Work {
    quest: Quest,
    progress: Progress,
    engines: Vec<Connection>,
    tell: Callback<Progress>,
}

impl Crew {
    /// Starts as many engines as there are processors.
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

/// Does something with the work, if it still goes on.
fn with(work: &Weak<RefCell<Work>>, change: impl FnOnce(&mut Work)) {
    let Some(work) = work.upgrade() else { return };
    change(&mut work.borrow_mut());
    let (tell, progress) = {
        let work = work.borrow();
        (work.tell.clone(), work.progress.clone())
    };
    if !progress.is_going {
        // An engine is not ended while it is being heard.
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

    /// Gives an engine its next round.
    fn go_on(&mut self, engine: usize) {
        let (Some(engine), sought) = (self.engines.get(engine), self.quest.sought) else { return };
        if let Some((id, round)) = self.progress.search.hand_out() {
            engine.send(&Request { id, command: Command::Search { sought, round }, lacks: None });
        }
    }
}
