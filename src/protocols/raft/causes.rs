//! Finds the cause of a violation in a run of Raft.

use super::messages::{AppendResult, Entry, Message, ServerOutput};
use super::process::Server;
use bivalent_engine::run::{Cause, Trace, Transfer};
use bivalent_engine::sim::{ProcessId, ProcessSet};
use bivalent_wire::property::LEADER_COMPLETENESS;
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};

pub const NEED_RESTARTS: &[&str] =
    &["forget-vote", "forget-term", "answer-before-disk", "same-name-new-disk"];

type Run<'a> = Trace<'a, Server>;

/// An election win: its step, the leader and the term.
type Win = (u32, ProcessId, u32);

/// The step in which a server first considers an entry committed.
#[derive(Clone, Copy)]
struct Commit<'a> {
    step: u32,
    by: ProcessId,
    server: &'a Server,
    index: u32,
    entry: Entry,
}

pub fn find(run: &Run, language: Language) -> Option<Cause> {
    match run.property {
        "election-safety" => two_leaders(run, language),
        "log-matching" => entry_without_leader(run, language),
        LEADER_COMPLETENESS => {
            incomplete_leader(run, language).or_else(|| conflicting_commits(run, language))
        }
        "state-machine-safety" => conflicting_commits(run, language),
        _ => None,
    }
}

/// Returns the state of `p` after `step`.
fn state<'a>(run: &Run<'a>, p: ProcessId, step: u32) -> Option<&'a Server> {
    run.states.iter().rfind(|(at, q, _)| *q == p && *at <= step).map(|(.., server)| *server)
}

fn wins(run: &Run) -> Vec<Win> {
    let win = |(step, p, output): &(u32, ProcessId, &ServerOutput)| match output {
        ServerOutput::BecameLeader(term) => Some((*step, *p, *term)),
        _ => None,
    };
    run.outputs.iter().filter_map(win).collect()
}

/// Returns the term of a granted vote.
fn vote_term(transfer: &Transfer<Message>) -> Option<u32> {
    match transfer.message {
        Message::RequestVoteReply { term, granted: true } => Some(*term),
        _ => None,
    }
}

/// Returns the votes that a leader received in its term before it won, as (step, voter).
fn counted_votes(run: &Run, (step, p, term): Win) -> Vec<(u32, ProcessId)> {
    let all = run.received.iter().filter(|it| it.to == p && it.step <= step);
    all.filter(|it| vote_term(it) == Some(term)).map(|it| (it.step, it.from)).collect()
}

fn voters(run: &Run, win: Win) -> ProcessSet {
    counted_votes(run, win).into_iter().map(|(_, voter)| voter).chain([win.1]).collect()
}

/// Returns the step in which `voter` voted for the winner. A candidate votes for itself.
fn vote_step(run: &Run, voter: ProcessId, (_, leader, term): Win) -> Option<u32> {
    let is_vote = |it: &&Transfer<Message>| match it.message {
        Message::RequestVote { term: asked, .. }
        | Message::RequestTransferVote { term: asked, .. } => voter == leader && *asked == term,
        _ => it.to == leader && vote_term(it) == Some(term),
    };
    run.sent.iter().filter(|it| it.from == voter).find(is_vote).map(|it| it.step)
}

/// True if the servers are at most half of those that `server` considers members.
fn is_minority(run: &Run, server: &Server, servers: ProcessSet) -> bool {
    2 * servers.len() <= server.members(run.processes).voters().len()
}

fn two_leaders(run: &Run, language: Language) -> Option<Cause> {
    let wins = wins(run);
    let second = *wins.last()?;
    let (step, q, term) = second;
    let first = *wins.iter().find(|(_, p, won)| *won == term && *p != q)?;
    let cause = double_vote(run, first, second, language)
        .or_else(|| miscounted_votes(run, first, language))
        .or_else(|| miscounted_votes(run, second, language))?;
    let (won, p, _) = first;
    let wins = say!(language, "{p} wins term {term}", "{p} 赢得任期 {term}");
    let also = say!(language, "{q} also wins term {term}", "{q} 也赢得任期 {term}");
    Some(cause.show(won, wins).show(step, also))
}

fn double_vote(run: &Run, first: Win, second: Win, language: Language) -> Option<Cause> {
    let ((_, p, term), (_, q, _)) = (first, second);
    let v = voters(run, first).intersection(voters(run, second)).iter().next()?;
    let (for_p, for_q) = (vote_step(run, v, first)?, vote_step(run, v, second)?);
    let restart = run.restarts.between(v, for_p.min(for_q), for_p.max(for_q));
    let forgot = match restart {
        Some(_) => say!(
            language,
            "A restart erased its first vote. ",
            "重启后，它丢失了第一次投票的记录。"
        ),
        None => String::new(),
    };
    let title = say!(language, "{v} voted twice in term {term}", "{v} 在任期 {term} 投了两次票");
    let explanation = say!(
        language,
        "{forgot}{p} and {q} each counted {v} in a quorum, and both became leader.",
        "{forgot}{p} 和 {q} 都把 {v} 算进自己的多数派，结果都成为领导者。"
    );
    let cause = Cause::new(title, explanation);
    let vote = |leader| say!(language, "{v} votes for {leader}", "{v} 投票给 {leader}");
    Some(cause.blame(for_p, vote(p)).blame(for_q, vote(q)).show_restart(restart, v, language))
}

/// Explains how a leader won without the votes of a majority in its term.
fn miscounted_votes(run: &Run, win: Win, language: Language) -> Option<Cause> {
    let (step, p, term) = win;
    let voters = voters(run, win);
    if !is_minority(run, state(run, p, step)?, voters) {
        return None;
    }
    let names = list(language, voters.iter());
    let explanation = say!(
        language,
        "In term {term} it had only the votes of {names}, which is not a quorum. So another server could win the same term.",
        "它在任期 {term} 只有 {names} 的票，不构成多数派。所以另一台服务器也能赢得这个任期。"
    );
    let counted = counted_votes(run, win);
    for &(first, v) in &counted {
        if let Some(&(again, _)) = counted.iter().find(|(at, w)| *w == v && *at > first) {
            let title = say!(language, "{p} counted {v}'s vote twice", "{p} 把 {v} 的票算了两次");
            let cause = Cause::new(title, explanation)
                .blame(first, say!(language, "{p} counts {v}'s vote", "{p} 计入 {v} 的票"))
                .blame(again, say!(language, "{p} counts it again", "{p} 再次计入这一票"));
            return Some(cause);
        }
    }
    let mut others =
        run.received.iter().filter(|it| it.to == p && it.step <= step && !voters.contains(it.from));
    let stale = others.rfind(|it| vote_term(it).is_some_and(|old| old < term))?;
    let (v, old) = (stale.from, vote_term(stale)?);
    let title = say!(language, "{p} counted a vote from an earlier term", "{p} 计入了以前任期的票");
    let step = say!(language, "{p} gets {v}'s vote for term {old}", "{p} 得到 {v} 任期 {old} 的票");
    Some(Cause::new(title, explanation).blame(stale.step, step))
}

/// Finds an entry that first appears at a server that is not a leader.
fn entry_without_leader(run: &Run, language: Language) -> Option<Cause> {
    run.states.iter().enumerate().find_map(|(nth, &(step, p, server))| {
        let index = server.disk.log.length();
        let entry = server.disk.log.get(index).filter(|_| step > 0 && !server.is_leader())?;
        let has_it = |(.., other): &(_, _, &Server)| other.disk.log.get(index) == Some(entry);
        if run.states[..nth].iter().any(has_it) {
            return None;
        }
        let term = entry.term;
        let title = say!(
            language,
            "{p} created an entry of term {term} without leading it",
            "{p} 不是领导者，却创建了任期 {term} 的条目"
        );
        let explanation = say!(
            language,
            "The consistency check compares only index and term. It relies on each term's entries coming from one leader.",
            "一致性检查只比较索引和任期，它的前提是每个任期的条目都来自同一个领导者。"
        );
        let cause = Cause::new(title, explanation);
        Some(cause.blame(step, say!(language, "{p} appends entry {index}", "{p} 追加条目 {index}")))
    })
}

fn commits<'a>(run: &Run<'a>) -> Vec<Commit<'a>> {
    let mut known = vec![0; run.processes as usize];
    let mut all = Vec::new();
    for &(step, by, server) in &run.states {
        let before = std::mem::replace(&mut known[by.0 as usize], server.commit_index);
        for index in before + 1..=server.commit_index {
            let entry = server.disk.log.get(index);
            all.extend(entry.map(|entry| Commit { step, by, server, index, entry }));
        }
    }
    all
}

impl Commit<'_> {
    fn term(&self) -> u32 {
        self.server.disk.current_term
    }

    fn is_stored_at(&self, server: &Server) -> bool {
        let log = &server.disk.log;
        log.get(self.index) == Some(self.entry) || log.snapshot_position().index >= self.index
    }

    fn title(&self, language: Language) -> String {
        let Self { by, index, .. } = self;
        say!(language, "{by} commits entry {index}", "{by} 提交条目 {index}")
    }
}

fn incomplete_leader(run: &Run, language: Language) -> Option<Cause> {
    let commits = commits(run);
    let (commit, win) = wins(run).into_iter().rev().find_map(|win @ (step, p, term)| {
        let leader = state(run, p, step)?;
        let mut earlier = commits.iter().filter(|it| it.server.is_leader() && it.term() < term);
        Some((*earlier.find(|it| !it.is_stored_at(leader))?, win))
    })?;
    let (step, q, term) = win;
    let index = commit.index;
    let mut cause = unsafe_commit(run, commit, step, language)
        .or_else(|| vote_for_stale_log(run, commit, win, language))
        .or_else(|| disjoint_quorums(run, commit, win, language))?;
    cause.explanation += &say!(
        language,
        " {q} won term {term} without the committed entry {index}.",
        "{q} 没有已提交的条目 {index}，却赢得了任期 {term}。"
    );
    let without = say!(language, "{q} wins without it", "{q} 缺少该条目却当选");
    Some(cause.show(commit.step, commit.title(language)).show(step, without))
}

fn conflicting_commits(run: &Run, language: Language) -> Option<Cause> {
    let commits = commits(run);
    let (first, second) = commits.iter().rev().find_map(|second| {
        let differs = |it: &&Commit| it.index == second.index && it.entry != second.entry;
        Some((*commits.iter().find(differs)?, *second))
    })?;
    let (p, q, index) = (first.by, second.by, first.index);
    let mut cause =
        [first, second].into_iter().find_map(|commit| match commit.server.is_leader() {
            true => unsafe_commit(run, commit, second.step, language),
            false => unchecked_commit(&commits, commit, language),
        })?;
    cause.explanation += &say!(
        language,
        " {p} and {q} applied different entries at index {index}.",
        "{p} 和 {q} 在索引 {index} 处执行了不同的条目。"
    );
    let other = say!(language, "{q} commits another entry", "{q} 提交另一个条目");
    Some(cause.show(first.step, first.title(language)).show(second.step, other))
}

/// Explains a follower's commit of an entry that no leader has committed.
fn unchecked_commit(commits: &[Commit], commit: Commit, language: Language) -> Option<Cause> {
    let Commit { step, by: p, index, entry, .. } = commit;
    if commits.iter().any(|it| it.server.is_leader() && (it.index, it.entry) == (index, entry)) {
        return None;
    }
    let title = say!(
        language,
        "{p} applied an entry that no leader committed",
        "{p} 执行了没有领导者提交过的条目"
    );
    let explanation = say!(
        language,
        "It adopted the leader's commitIndex, although its own log differs from the leader's.",
        "它的日志与领导者的不同，却采用了领导者的提交索引。"
    );
    let cause = Cause::new(title, explanation);
    Some(cause.blame(step, say!(language, "{p} applies its own entry", "{p} 执行自己的条目")))
}

/// Explains why a leader's commit did not protect its entry up to step `end`.
fn unsafe_commit(run: &Run, commit: Commit, end: u32, language: Language) -> Option<Cause> {
    let Commit { step, by: p, server, index, .. } = commit;
    let all = || (0..run.processes).map(ProcessId);
    if let Some(cause) = all().find_map(|v| lost_entry(run, commit, v, end, language)) {
        return Some(cause);
    }
    let stores = |v: &ProcessId| state(run, *v, step).is_some_and(|it| commit.is_stored_at(it));
    let holders: ProcessSet = all().filter(stores).collect();
    let (old, term) = (server.disk.log.position_at(server.commit_index).term, commit.term());
    let cause = if is_minority(run, server, holders) {
        let names = list(language, holders.iter());
        Cause::new(
            say!(
                language,
                "{p} committed entry {index} without a majority",
                "{p} 未经多数派确认就提交了条目 {index}"
            ),
            say!(
                language,
                "Only {names} had the entry. {p} counted a reply from a server that lacked it.",
                "只有 {names} 有这个条目。有服务器并没有它，{p} 却计入了该服务器的应答。"
            ),
        )
    } else if old < term {
        Cause::new(
            say!(
                language,
                "{p} committed an entry from an earlier term",
                "{p} 提交了以前任期的条目"
            ),
            say!(
                language,
                "It led term {term} and counted the replicas of an entry from term {old}. Such an entry can be overwritten even if a majority has it.",
                "它是任期 {term} 的领导者，却仅凭副本数提交任期 {old} 的条目。这样的条目即使已复制到多数派，也可能被覆盖。"
            ),
        )
    } else {
        return None;
    };
    Some(cause.blame(step, commit.title(language)))
}

/// Explains how `v` lost a committed entry that it had acknowledged, if it did by step `end`.
fn lost_entry(
    run: &Run,
    commit: Commit,
    v: ProcessId,
    end: u32,
    language: Language,
) -> Option<Cause> {
    let index = commit.index;
    let is_ack = |it: &&Transfer<Message>| {
        matches!(it.message, Message::AppendEntriesReply { term, result: AppendResult::Success(last) }
            if *term == commit.term() && *last >= index)
    };
    let mut acks = run.sent.iter().filter(|it| it.from == v).filter(is_ack);
    let ack = acks.find(|it| state(run, v, it.step).is_some_and(|it| commit.is_stored_at(it)))?;
    let mut later = run.states.iter().filter(|(at, p, _)| *p == v && (ack.step..=end).contains(at));
    let &(lost, ..) = later.find(|(.., server)| !commit.is_stored_at(server))?;
    let received = run.received.iter().find(|it| it.step == lost);
    let restart = run.restarts.between(v, ack.step, lost);
    let how = match received.and_then(|it| it.message.term()) {
        // A later leader may overwrite entries. The cause is then its election.
        Some(term) if term > commit.term() => return None,
        Some(term) if term < commit.term() => say!(
            language,
            "It obeyed the deposed leader of term {term}.",
            "它听从了任期 {term} 的领导者，而该领导者已被取代。"
        ),
        Some(_) => say!(
            language,
            "It truncated its log, although the entry did not conflict with the leader's.",
            "这个条目与领导者的并不冲突，它却截断了日志。"
        ),
        None if restart.is_none() => return None,
        None => {
            say!(language, "The entry did not survive a restart.", "这个条目在重启后没有保留下来。")
        }
    };
    let title = say!(
        language,
        "{v} lost entry {index} after acknowledging it",
        "{v} 确认了条目 {index}，随后却将其丢失"
    );
    let cause = Cause::new(title, how)
        .blame(ack.step, say!(language, "{v} acknowledges entry {index}", "{v} 确认条目 {index}"))
        .blame(lost, say!(language, "{v} loses the entry", "{v} 丢失这个条目"));
    Some(cause.show_restart(restart, v, language))
}

/// Finds a server that voted for the winner although its own log was more up to date.
fn vote_for_stale_log(run: &Run, commit: Commit, win: Win, language: Language) -> Option<Cause> {
    let (step, q, _) = win;
    let last = state(run, q, step - 1)?.disk.log.last();
    voters(run, win).iter().find_map(|v| {
        let voted = vote_step(run, v, win)?;
        state(run, v, voted).filter(|it| commit.is_stored_at(it) && it.disk.log.last() > last)?;
        let title = say!(
            language,
            "{v} voted for a candidate with a stale log",
            "{v} 投给了日志过时的候选人"
        );
        let explanation = say!(
            language,
            "Its own log was more up to date, so the election restriction forbids this vote.",
            "它的日志比候选人的新，按选举限制不应投这一票。"
        );
        let cause = Cause::new(title, explanation);
        Some(cause.blame(voted, say!(language, "{v} votes for {q}", "{v} 投票给 {q}")))
    })
}

/// Explains an election by servers that all lack the entry, under another configuration.
fn disjoint_quorums(run: &Run, commit: Commit, win: Win, language: Language) -> Option<Cause> {
    let (p, (step, q, _)) = (commit.by, win);
    let members = |server: &Server| server.members(run.processes).voters();
    let (old, new) = (members(commit.server), members(state(run, q, step)?));
    let stores = |v| state(run, v, commit.step).is_some_and(|it| commit.is_stored_at(it));
    if old == new || voters(run, win).iter().any(stores) {
        return None;
    }
    let (old, new) = (list(language, old.iter()), list(language, new.iter()));
    let title = say!(language, "{p} and {q} used disjoint quorums", "{p} 和 {q} 的多数派没有交集");
    let explanation = say!(
        language,
        "They disagreed on the membership: {old} for {p}, but {new} for {q}.",
        "它们对成员的看法不同：{p} 认为是 {old}，{q} 认为是 {new}。"
    );
    Some(Cause::new(title, explanation).blame(commit.step, commit.title(language)))
}
