//! Explains a replica's steps in the three phases of a request.

use super::ReplicaTransition;
use crate::pbft::digest::Digest;
use crate::pbft::messages::{Message, Phase, SignedRequest, Vote};
use crate::pbft::replica::supporters;
use crate::pbft::state::LogEntry;
use crate::pbft::text::request_name;
use crate::shared::tally::tally;
use bivalent_engine::sim::Signed;
use bivalent_wire::words::list;
use bivalent_wire::{phrase, say};

impl ReplicaTransition<'_> {
    pub(super) fn request(&self, request: &SignedRequest) -> Option<String> {
        let (state, language) = (self.after, self.language);
        let digest = Digest::of_request(request);
        let (name, view) = (request_name(digest), state.view);
        if request.read_only && self.config.fast_reads {
            return Some(say!(language, "A read needs no sequence number.", "读请求不需要序号。"));
        }

        let mut proposals = state.log.values().filter_map(|entry| entry.pre_prepare);
        let sequence = proposals.find(|vote| vote.digest == digest).map(|vote| vote.sequence);
        let is_full = state.last_assigned >= state.high_water_mark(self.config)
            && self.config.bug.checks_high_water_mark();
        let is_queued = state.waiting.iter().any(|(_, queued)| *queued == digest);
        let is_primary = self.config.primary(view) == self.step.process;

        Some(match (self.step.messages().next(), sequence) {
            (Some(Message::PrePrepare(..)), Some(sequence)) => say!(
                language,
                "As the primary, it gives {name} the sequence number {sequence}.",
                "它是主节点，给 {name} 分配序号 {sequence}。"
            ),
            (Some(Message::Request(_)), _) => say!(
                language,
                "As a backup, it passes {name} on to the primary.",
                "它是备份节点，把 {name} 转发给主节点。"
            ),
            (Some(Message::Reply(_)), _) => say!(
                language,
                "It has already executed this request, and repeats its reply.",
                "它已经执行过这个请求，于是重发应答。"
            ),
            (Some(_), _) => return None,
            (None, _) if !is_queued => return None,
            (None, _) if !state.active => say!(
                language,
                "It keeps {name} until the view change is over.",
                "它先保留 {name}，等视图切换结束。"
            ),
            // A Byzantine primary may have assigned the number just now, in silence.
            (None, Some(_)) if self.is_byzantine() => return None,
            (None, Some(sequence)) => say!(
                language,
                "{name} already has the sequence number {sequence}.",
                "{name} 已经有了序号 {sequence}。"
            ),
            (None, None) if is_primary && is_full => say!(
                language,
                "It must wait for a stable checkpoint, because its log is full.",
                "它的日志已满，必须等到有新的稳定检查点。"
            ),
            (None, None) => return None,
        })
    }

    pub(super) fn pre_prepare(&self, vote: &Vote, request: Option<&SignedRequest>) -> Vec<String> {
        let mut reasons = Vec::new();
        if let Some(attached) = request.map(|it| Digest::of_request(it))
            && attached != vote.digest
            && !self.is_byzantine()
        {
            reasons.push(say!(
                self.language,
                "It does not notice that the attached request is another one.",
                "它没有发现随附的是另一个请求。"
            ));
        }

        reasons.extend(self.vote(vote));
        reasons
    }

    /// Says where the vote's sequence number stands after the vote.
    pub(super) fn vote(&self, vote: &Vote) -> Vec<String> {
        let language = self.language;
        let sequence = vote.sequence;

        // A checkpoint can discard the entry in the step that executes it.
        let Some(entry) = self.after.log.get(&sequence) else { return Vec::new() };
        let Some(proposal) = entry.pre_prepare else {
            return vec![say!(
                language,
                "It keeps the vote, but still lacks the pre-prepare for number {sequence}.",
                "它记下这一票，但还缺序号 {sequence} 的预准备消息。"
            )];
        };
        if vote.digest != proposal.digest {
            return vec![self.mismatch(vote.digest, proposal.digest)];
        }
        if !entry.is_prepared_in(proposal.view) {
            return self.before_prepared(vote, entry, &proposal);
        }

        let name = request_name(proposal.digest);
        let earlier = self.before.log.get(&sequence);
        let was_prepared = earlier.is_some_and(|it| it.is_prepared_in(proposal.view));
        if !was_prepared {
            let backing = self.backing(entry, &proposal);
            let prepared =
                say!(language, "It has a quorum: {backing}.", "它凑齐了法定人数：{backing}。");
            let is_committed = entry.committed == Some(proposal.digest);
            let was_committed = earlier.is_some_and(|it| it.committed.is_some());
            let commits = (is_committed && !was_committed).then(|| self.commits(entry, &proposal));
            return [prepared].into_iter().chain(commits.into_iter().flatten()).collect();
        }

        if earlier.is_some_and(|it| it.committed == Some(proposal.digest)) {
            vec![say!(language, "It has already committed {name}.", "它此前已经提交了 {name}。")]
        } else if vote.phase == Phase::Commit {
            self.commits(entry, &proposal)
        } else {
            vec![say!(
                language,
                "It is already prepared for {name}, and waits for commits.",
                "{name} 在它这里已准备，它在等提交消息。"
            )]
        }
    }

    fn mismatch(&self, voted: Digest, told: Digest) -> String {
        let (voted, told) = (request_name(voted), request_name(told));
        say!(
            self.language,
            "That is for {voted}, but it was told {told}, so it does not count.",
            "这一票针对的是 {voted}，而它被告知的是 {told}，所以不算数。"
        )
    }

    fn before_prepared(
        &self,
        vote: &Vote,
        entry: &LogEntry,
        proposal: &Signed<Vote>,
    ) -> Vec<String> {
        let language = self.language;
        if entry.awaits_body {
            return vec![say!(
                language,
                "It knows only the request's hash, and waits for the request itself.",
                "它只知道请求的摘要，还在等请求本身。"
            )];
        }

        let (have, need) = (supporters(&entry.prepares, proposal).len() + 1, self.config.quorum);
        let backing = self.backing(entry, proposal);
        vec![match vote.phase {
            Phase::Commit => say!(
                language,
                "It keeps the commit, but is not prepared yet. It has {have} of {need}: {backing}.",
                "它记下这条提交消息，但自己尚未准备：需要 {need} 票，现有 {have} 票，即{backing}。"
            ),
            Phase::PrePrepare | Phase::Prepare => say!(
                language,
                "To be prepared, it has {have} of {need}: {backing}.",
                "它需要 {need} 票才算已准备，现有 {have} 票：{backing}。"
            ),
        }]
    }

    /// Lists the messages that count toward being prepared.
    fn backing(&self, entry: &LogEntry, proposal: &Signed<Vote>) -> String {
        let language = self.language;
        let backups = supporters(&entry.prepares, proposal);
        let who = list(language, backups.iter());
        let pre_prepare = match proposal.signer() == self.step.process {
            true => say!(language, "its own pre-prepare", "自己的预准备消息"),
            false => say!(language, "the primary's pre-prepare", "主节点的预准备消息"),
        };
        match backups.len() {
            0 => pre_prepare,
            1 if backups.contains(self.step.process) => say!(
                language,
                "{pre_prepare}, and its own prepare",
                "{pre_prepare}和自己的准备消息"
            ),
            1 => say!(
                language,
                "{pre_prepare}, and {who}'s prepare",
                "{pre_prepare}和 {who} 的准备消息"
            ),
            _ => say!(
                language,
                "{pre_prepare}, and prepares from {who}",
                "{pre_prepare}，以及准备消息（来自 {who}）"
            ),
        }
    }

    /// Counts the commits of a prepared request.
    fn commits(&self, entry: &LogEntry, proposal: &Signed<Vote>) -> Vec<String> {
        let language = self.language;
        let senders = supporters(&entry.commits, proposal);
        let (count, need) = (senders.len(), self.config.quorum);
        if entry.committed != Some(proposal.digest) {
            return vec![tally((count, need), phrase!("commits", "条提交消息"), senders, language)];
        }

        let who = list(language, senders.iter());
        let mut reasons = vec![match count < need {
            true => say!(language, "It does not wait for commits.", "它没有等待提交消息。"),
            false => say!(
                language,
                "It has commits from a quorum: {who}.",
                "它的提交消息已达法定人数，来自 {who}。"
            ),
        }];
        let next = self.after.last_executed + 1;
        if next < proposal.sequence {
            reasons.push(say!(
                language,
                "It must execute number {next} first.",
                "它必须先执行序号 {next}。"
            ));
        }
        reasons
    }
}
