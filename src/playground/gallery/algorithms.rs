//! The catalog entries and exercises of all algorithms: the protocols and the history editor.

use bivalent_engine::run::Protocol;
use bivalent_history::lab;
use bivalent_protocols::AnyProtocol;
use bivalent_protocols::shared::content::{
    AlgorithmContent, Exercise, ExerciseKind, Listing, QuizAnswer, RulesSpec,
};
use bivalent_wire::TaskRestrictions;
use bivalent_wire::words::Phrase;

static HISTORY: AlgorithmContent = include!(concat!(env!("OUT_DIR"), "/history.rs"));

/// Returns the name in links and the content of each algorithm.
pub(crate) fn algorithms() -> impl Iterator<Item = (&'static str, &'static AlgorithmContent)> {
    let protocols = AnyProtocol::ALL.iter().map(|it| (it.info().name, it.content()));
    protocols.chain([(lab::NAME, &HISTORY)])
}
