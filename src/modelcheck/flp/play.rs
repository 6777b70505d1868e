//! Plays the FLP adversary from the current state of a simulation, and describes the result.

use super::{FlpAdversary, GameRecord, GameStatus, MoveCycle, estimate_valence};
use bivalent_engine::check::Value;
use bivalent_engine::run::{Protocol, format_actions};
use bivalent_engine::sim::{Action, Process};
use bivalent_session::{OpenRun, process_summaries};
use bivalent_wire::AdversaryResult;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{phrase, say};

/// The maximum number of the adversary's actions that are written into a scenario URL.
const MAX_LINK_ACTIONS: usize = 300;

const DECIDED: Phrase = phrase!(
    "There is no decision to delay: a process has already decided.",
    "没有什么可以拖延的：已经有进程做出了决定。"
);

const NO_ANSWERS: Phrase = phrase!(
    "There is nothing to delay: from this state, no client gets another response.",
    "没有什么可以拖延的：照现在这样，不会再有客户端得到返回值。"
);

const COINS: Phrase = phrase!(
    " The adversary also chose the coin flips: delays alone could not do that.",
    "抛硬币的结果也由对手决定：光靠延迟做不到这一点。"
);

/// Plays the FLP adversary for up to `stages` stages from the current step, without changing the
/// run.
///
/// # Errors
/// Returns the reason if there is no decision left to prevent.
pub fn play_adversary(
    run: &OpenRun,
    stages: u32,
    language: Language,
) -> Result<AdversaryResult, Phrase> {
    if has_decided(run) {
        return Err(DECIDED);
    }
    let protocol = run.protocol();
    let engine = run.engine();
    if protocol.info().is_store && estimate_valence(protocol, engine).iter().all(Option::is_none) {
        return Err(NO_ANSWERS);
    }
    let processes = engine.configuration().process_count() as usize;
    let (status, game) = match FlpAdversary::new(protocol, engine) {
        Err(status) => (status, GameRecord::new(processes)),
        Ok(mut adversary) => {
            let mut statuses = (0..stages).map(|_| adversary.play_stage());
            let status = statuses.find(|status| *status != GameStatus::Bivalent);
            (status.unwrap_or(GameStatus::Bivalent), adversary.game)
        }
    };
    let found = game.final_cycle().filter(|_| status == GameStatus::Bivalent);
    let GameRecord { stages, trace, steps, longest_wait, .. } = game;
    let mut text = if protocol.info().is_store {
        describe_store_result(run, status, stages, language)
    } else {
        describe_consensus_result(run, status, stages, language)
    };
    if let Some(MoveCycle { length, times }) = found {
        text += &say!(
            language,
            " The run ends in a cycle: the same {length} actions, {times} times. Only the round numbers grow.",
            "运行最后进入循环：同样的 {length} 个动作重复了 {times} 次，只有轮次编号在增长。"
        );
    }
    if trace.iter().any(|act| matches!(act, Action::Choose(..))) {
        text += COINS.say(language);
    }
    let shown = trace.into_iter().take(MAX_LINK_ACTIONS);
    let acts: Result<Vec<Action>, ()> = shown.map(|it| it.try_map_input(|_| Err(()))).collect();
    let trace = acts.map_or_default(|acts| format_actions(&acts));
    Ok(AdversaryResult { stages, steps, longest_wait, description: text, trace })
}

fn has_decided(run: &OpenRun) -> bool {
    let configuration = run.engine().configuration();
    let summaries = process_summaries(run.protocol(), configuration, Language::English);
    summaries.iter().any(|summary| summary.decided.is_some())
}

/// Describes the FLP adversary's result against a storage protocol. Such a protocol decides
/// nothing, so the FLP theorem does not apply to it.
fn describe_store_result(
    run: &OpenRun,
    status: GameStatus,
    stages: u32,
    language: Language,
) -> String {
    let configuration = run.engine().configuration();
    match status {
        GameStatus::Blocked(p) if configuration.state_of(p).process.is_client() => say!(
            language,
            "The adversary gives up: {p} is the only client for which a response was found, and its messages cannot be delayed for ever.",
            "对手放弃了：只找到了客户端 {p} 能得到返回值的运行，而它的消息不能被无限期推迟。"
        ),
        GameStatus::Bivalent => say!(
            language,
            "No client has a response after {stages} stages, though no process crashed and every message was delivered in turn.",
            "经过 {stages} 个阶段，仍然没有客户端得到返回值；其间没有进程崩溃，每条消息也都依次送达。"
        ),
        GameStatus::Blocked(p) => say!(
            language,
            "{p} can block every client: no run was found in which a client gets a response while it is silent.",
            "{p} 能让所有客户端一直等待：在它沉默期间，没有找到任何客户端能得到返回值的运行。"
        ),
        GameStatus::Disagreement => say!(
            language,
            "After {stages} stages a client got a response. Here delays alone do not keep the store from responding.",
            "经过 {stages} 个阶段，一个客户端得到了返回值。在这里，仅靠延迟无法阻止存储应答。"
        ),
        GameStatus::Univalent(Value(value)) => say!(
            language,
            "Delays change nothing: in every run that was tried from here, the next response is {value}.",
            "延迟改变不了什么：从这里起尝试过的每次运行，下一个返回值都是 {value}。"
        ),
    }
}

fn describe_consensus_result(
    run: &OpenRun,
    status: GameStatus,
    stages: u32,
    language: Language,
) -> String {
    match status {
        GameStatus::Bivalent => say!(
            language,
            "No process has decided after {stages} stages, though none crashed and every message was delivered in turn. Both values are still possible.",
            "经过 {stages} 个阶段，仍然没有进程做出决定；其间没有进程崩溃，每条消息也都依次送达。两个值都仍有可能。"
        ),
        GameStatus::Blocked(p) => say!(
            language,
            "{p} can block every process: no run was found in which the others decide while it is silent.",
            "{p} 能阻塞所有进程：在它沉默期间，没有找到其他进程能做出决定的运行。"
        ),
        GameStatus::Disagreement => say!(
            language,
            "A process has decided while another value was still possible. So two processes can decide differently: the protocol violates agreement.",
            "一个进程已做出决定，而另一个值仍有可能。因此两个进程可能决定不同的值：该协议违反一致性。"
        ),
        GameStatus::Univalent(value) => {
            let value = run.value_name(value.0, language);
            say!(
                language,
                "There is no choice left to delay: in every run that was tried from here, {value} is decided.",
                "没有什么可以拖延的：从这里起尝试过的每次运行都决定 {value}。"
            )
        }
    }
}
