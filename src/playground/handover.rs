//! Moves the open document from a small engine to the full one, or lets another small engine open
//! the next document.
//!
//! A worker's state depends only on the commands that it has executed. A small engine therefore
//! records them, and the full engine replays them. This preserves branches, undo and redo.

use crate::worker::{NOT_LINKED, Worker};
use bivalent_wire::overlays::overlay::OverlayCommand;
use bivalent_wire::words::Language;
use bivalent_wire::{Answer, Command, HOME_LADDER, Request, Response, say};
use serde::{Deserialize, Serialize};

/// The state of a small engine when it meets a command that it cannot execute.
#[derive(Serialize, Deserialize)]
pub struct Handover {
    language: Language,
    /// The commands that rebuild the open document.
    journal: Vec<Command>,
    next: Command,
}

impl Handover {
    /// Returns the link or the algorithm that the next command opens, if it opens one. Another small
    /// engine may be able to do that.
    pub fn link(&self) -> Option<&str> {
        match &self.next {
            Command::Open { link } | Command::OpenLeniently { link } => Some(link),
            // The table of engines has the algorithms' names, and the empty one for the home page.
            Command::Challenge { ladder, .. } if ladder == HOME_LADDER => Some(""),
            Command::Challenge { ladder, .. } => Some(ladder),
            Command::Restore { saved } => saved.split_whitespace().find(|it| it.starts_with("#v1")),
            _ => None,
        }
    }

    /// Returns a small worker that is ready to open [`Self::link`]. It cannot replay the journal,
    /// but passes it on if the link is invalid.
    pub fn resume_small(self) -> SmallWorker {
        let mut small = SmallWorker { journal: self.journal, ..SmallWorker::default() };
        small.worker.language = self.language;
        small
    }

    /// Returns a worker in the state of the small engine, ready for the command that it could not
    /// execute.
    pub fn resume(self) -> Worker {
        let is_replaced = self.next.opens() && Worker::default().execute(self.next).is_ok();
        let journal = if is_replaced { Vec::new() } else { self.journal };
        let mut worker = Worker::default();
        for command in [Command::SetLanguage { language: self.language }].into_iter().chain(journal)
        {
            // Each command has succeeded before.
            let _ = worker.execute(command);
        }
        worker
    }
}

/// The worker of an engine that lacks some [`parts`](crate::parts).
#[derive(Default)]
pub struct SmallWorker {
    worker: Worker,
    journal: Vec<Command>,
    /// The furthest and the latest step reached since the journal's last entry. Playback would
    /// otherwise add an entry per frame.
    moved: Option<(u32, u32)>,
}

impl SmallWorker {
    /// Executes a request.
    ///
    /// # Errors
    /// Returns a handover if the request needs the full engine. The state is then unchanged.
    pub fn handle(&mut self, request: Request) -> Result<Response, Box<Handover>> {
        let command = request.command.clone();
        let response = self.worker.respond(request, Worker::execute_basic);
        match &response.answer {
            // Only the full engine knows whether a link is invalid.
            Answer::Error { message } if command.opens() || message == NOT_LINKED => {
                return Err(Box::new(self.hand_over(command)));
            }
            Answer::Error { .. } => {}
            _ => self.record(command),
        }
        Ok(response)
    }

    /// Returns the response to request `id` for the case that the next engine could not be loaded.
    pub fn refuse(&self, id: u32) -> Response {
        let message = say!(
            self.worker.language,
            "The rest of the simulator could not be downloaded. Check your connection and try again. If it still fails, reload the page.",
            "模拟器的其余部分下载失败。请检查网络连接后重试；如果仍然失败，请刷新页面。"
        );
        Response { id, answer: Answer::Error { message }, log_update: None }
    }

    fn record(&mut self, command: Command) {
        match command {
            Command::Step { .. }
            | Command::Back { .. }
            | Command::Seek { .. }
            | Command::Until { .. } => {
                let step = self.worker.run().map_or(0, |run| run.current_step());
                let furthest = self.moved.map_or(step, |(furthest, _)| furthest.max(step));
                self.moved = Some((furthest, step));
            }
            Command::Overlay(OverlayCommand::Outline | OverlayCommand::Look { .. }) => {}
            _ if command.opens() => (self.journal, self.moved) = (vec![command], None),
            _ if command.moves() || matches!(command, Command::Assume { .. }) => {
                self.record_moves();
                self.journal.push(command);
            }
            _ => {}
        }
    }

    fn record_moves(&mut self) {
        if let Some((furthest, step)) = self.moved.take() {
            self.journal.push(Command::Seek { step: furthest });
            self.journal.push(Command::Seek { step });
        }
    }

    fn hand_over(&mut self, next: Command) -> Handover {
        self.record_moves();
        Handover { language: self.worker.language, journal: self.journal.clone(), next }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn open(link: &str) -> Command {
        Command::Open { link: link.to_owned() }
    }

    fn act(act: &str) -> Command {
        Command::Act { act: act.to_owned() }
    }

    fn after(commands: Vec<Command>) -> SmallWorker {
        let mut small = SmallWorker::default();
        for command in commands {
            assert!(small.handle(Request { id: 0, command, events_from: None }).is_ok());
        }
        small
    }

    #[test]
    fn handover_preserves_branches_undo_redo_and_language() {
        let mut small = after(vec![
            open("#v1/raft"),
            open("#v1/paxos?n=3"),
            Command::SetLanguage { language: Language::Chinese },
            Command::Step { steps: 12 },
            Command::Back { steps: 8 },
            act("crash.0"),
            act("crash.0"),
            Command::Step { steps: 5 },
            Command::Note { text: "note".to_owned() },
            Command::Set { parameter: "seed".to_owned(), value: "9".to_owned() },
            Command::Step { steps: 3 },
            Command::Undo,
            Command::Seek { step: 7 },
        ]);
        let mut full = small.hand_over(Command::List).resume();
        let undo = std::iter::repeat_n(Command::Undo, 4);
        for command in [Command::View, Command::Save, Command::Redo].into_iter().chain(undo) {
            assert_eq!(full.execute(command.clone()), small.worker.execute(command));
        }
    }

    #[test]
    fn another_small_engine_keeps_the_language_and_passes_on_the_run_after_an_invalid_link() {
        let speak = Command::SetLanguage { language: Language::Chinese };
        let mut first = after(vec![open("#v1/paxos"), speak, act("crash.1")]);
        let request = |link| Request { id: 0, command: open(link), events_from: None };

        let mut second = first.hand_over(open("#v1/raft?n=x")).resume_small();
        let Err(handover) = second.handle(request("#v1/raft?n=x")) else { panic!("it is invalid") };
        assert_eq!(handover.resume().execute(Command::View), first.worker.execute(Command::View));

        let mut second = first.hand_over(open("#v1/raft")).resume_small();
        let Ok(response) = second.handle(request("#v1/raft")) else { panic!("it is valid") };
        assert_eq!(Ok(response.answer), first.worker.execute(open("#v1/raft")));
    }

    #[test]
    fn handover_names_the_link_of_saved_branches() {
        let mut small = after(vec![open("#v1/raft?n=3"), act("crash.1")]);
        let saved = small.worker.run().expect("a run is open").serialize_branches();
        let handover = small.hand_over(Command::Restore { saved });
        assert!(handover.link().is_some_and(|link| link.starts_with("#v1/raft")));
        assert_eq!(small.hand_over(Command::List).link(), None);
    }

    #[test]
    fn playback_does_not_grow_the_journal() {
        let steps = std::iter::repeat_n(Command::Step { steps: 1 }, 20);
        let mut small = after([open("#v1/paxos")].into_iter().chain(steps).collect());
        assert_eq!(small.hand_over(Command::List).journal.len(), 3);
    }

    #[test]
    fn invalid_link_leaves_the_run_open() {
        let mut small = after(vec![open("#v1/paxos"), act("crash.1")]);
        let request = Request { id: 0, command: open("#v1/unknown"), events_from: None };
        let Err(handover) = small.handle(request) else { panic!("the link is unknown") };
        assert_eq!(handover.resume().execute(Command::View), small.worker.execute(Command::View));
    }
}
