//! The state of the game in which the user walks the graph of configurations.

use super::{IdentityRc, PageAction};
use bivalent_wire::{GraphView, RunView};

#[derive(Clone, Default, PartialEq)]
pub struct GameState {
    /// The latest graph. It may be that of an earlier step.
    pub graph: Option<IdentityRc<GraphView>>,
    pub hides_valencies: bool,
    /// The digest of the run at the step for which the user asked for a hint.
    hinted: Option<String>,
    /// True while the strategy of the FLP proof makes the moves.
    pub is_proof_playing: bool,
}

#[derive(Clone)]
pub enum GameAction {
    Show(GraphView),
    HideValencies(bool),
    Hint,
    PlayProof(bool),
    /// Forgets everything but the user's choice to hide valencies.
    Leave,
}

impl From<GameAction> for PageAction {
    fn from(action: GameAction) -> Self {
        Self::Game(action)
    }
}

impl GameState {
    pub(super) fn apply(&mut self, action: GameAction) {
        match action {
            GameAction::Show(graph) => {
                self.is_proof_playing &= graph.is_searching || !graph.plan.is_empty();
                self.graph = Some(IdentityRc::new(graph));
            }
            GameAction::HideValencies(hides) => self.hides_valencies = hides,
            GameAction::Hint => self.hinted = self.graph.as_ref().map(|it| it.digest.clone()),
            GameAction::PlayProof(plays) => self.is_proof_playing = plays,
            GameAction::Leave => {
                *self = Self { hides_valencies: self.hides_valencies, ..Self::default() };
            }
        }
    }

    /// Returns the graph if it is that of the step in `view`.
    pub fn current_graph(&self, view: &RunView) -> Option<&IdentityRc<GraphView>> {
        self.graph.as_ref().filter(|graph| graph.digest == view.digest)
    }

    /// True if the proof's next moves are shown.
    pub fn shows_plan(&self) -> bool {
        let is_hinted = |graph: &IdentityRc<GraphView>| self.hinted.as_ref() == Some(&graph.digest);
        self.is_proof_playing || self.graph.as_ref().is_some_and(is_hinted)
    }
}
