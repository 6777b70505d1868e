//! The labels of the buttons that an outcome offers.

use super::Wording;
use crate::outcome::request::affected;
use bivalent_engine::run::{Purpose, format_actions};
use bivalent_engine::sim::{Action, ProcessSet};
use bivalent_wire::words::capitalize;
use bivalent_wire::{OfferedSetting, Proposal, Sequel, say};
use std::mem::discriminant;

impl Wording<'_> {
    pub(super) fn remedy(&self) -> Option<Proposal> {
        let parts = self.analysis.remedy.as_ref()?;
        let kinds = parts.chunk_by(|one, next| discriminant(one) == discriminant(next));
        let mut clauses: Vec<String> = kinds.map(|alike| self.repair(alike)).collect();
        clauses.dedup();
        let label = capitalize(&clauses.join(&say!(self.language, ", then ", "，再")));
        Some(Proposal { label, act: format_actions(parts), step: self.analysis.step() })
    }

    pub(super) fn sequel(&self) -> Option<Sequel> {
        let step = self.analysis.sequel_step()?;
        let leaders =
            [self.now, &self.analysis.trial.cursor].map(|it| it.leader().map(|it| it.process));
        let label = match leaders[0] == leaders[1] {
            true => say!(self.language, "Play on", "继续播放"),
            false => say!(self.language, "Play the view change", "播放视图切换"),
        };
        Some(Sequel { label, step })
    }

    pub(super) fn setting(&self) -> Option<OfferedSetting> {
        let flag = self.analysis.setting?;
        let title = flag.title.say(self.language);
        let label = say!(self.language, "Turn on {title}", "启用{title}");
        Some(OfferedSetting { label, parameter: flag.name.to_owned() })
    }

    /// Words repairs of one kind as an instruction.
    fn repair(&self, alike: &[Action]) -> String {
        let language = self.language;
        let who =
            self.names(alike.iter().map(affected).fold(ProcessSet::default(), ProcessSet::union));
        match (&alike[0], self.purpose) {
            (Action::Recover(..), _) => say!(language, "restart {who}", "重启 {who}"),
            (Action::Resume(_), _) => say!(language, "resume {who}", "让 {who} 继续运行"),
            (Action::HealAll, _) => say!(language, "heal the network", "恢复网络"),
            (Action::Release(_), _) if alike.len() == 1 => {
                say!(language, "release the message", "放行消息")
            }
            (Action::Release(_), _) => say!(language, "release the messages", "放行消息"),
            (Action::Move(..) | Action::Lag(..), _) => {
                say!(language, "bring {who} back", "把 {who} 移回来")
            }
            (Action::SetBehaviour(..), _) => {
                say!(language, "make {who} honest", "让 {who} 遵守协议")
            }
            (Action::SetLink(..), _) => say!(language, "make the links reliable", "让链路恢复可靠"),
            (Action::Input(..), Purpose::Lookup) => say!(language, "repeat the lookup", "重新查找"),
            (Action::Input(..), _) => self.text.retry(&who, language),
            _ => say!(language, "make messages timely", "让消息及时送达"),
        }
    }

    pub(super) fn earlier(&self) -> Option<Proposal> {
        let (step, action) = (self.analysis.earlier?, self.analysis.action()?);
        let (language, who, at) = (self.language, self.names(affected(action)), step + 1);
        let label = match action {
            Action::Crash(_) => {
                say!(language, "Crash {who} at step {at}", "让 {who} 在第 {at} 步崩溃")
            }
            Action::Pause(_) => {
                say!(language, "Pause {who} at step {at}", "让 {who} 在第 {at} 步暂停")
            }
            Action::Partition(_) => {
                say!(language, "Cut off {who} at step {at}", "在第 {at} 步隔离 {who}")
            }
            Action::Move(..) | Action::Lag(..) => {
                say!(language, "Move {who} at step {at}", "在第 {at} 步移动 {who}")
            }
            Action::Drop(_) => say!(language, "Drop it at step {at}", "在第 {at} 步丢弃它"),
            _ => say!(language, "Do it at step {at}", "改在第 {at} 步操作"),
        };
        Some(Proposal { label, act: format_actions(&self.analysis.actions), step })
    }
}
