//! The Chinese messages of this module's errors.

use super::{InputError, MAX_INTERVENTIONS, MAX_STEPS, RunError, ScenarioError, SettingError};
use crate::sim::InterventionRefusal;
use bivalent_wire::ShownClocks;
use bivalent_wire::words::LocalizedError;

impl LocalizedError for InterventionRefusal {
    fn chinese(&self) -> String {
        match *self {
            InterventionRefusal::NoSuchProcess { process, processes } => {
                let last = processes.saturating_sub(1);
                format!("不存在 {process}；现有进程为 p0 到 p{last}")
            }
            InterventionRefusal::NoSuchMessage(_) => "这条消息不在途中".to_owned(),
            InterventionRefusal::NoSuchTimer(_) => "这个定时器没有在计时".to_owned(),
            InterventionRefusal::NothingToChoose(p) => format!("{p} 现在没有要做的随机选择"),
            InterventionRefusal::OutsideFailureModel(p, model) => {
                format!("{p} 不会发生这种故障。它的故障模型是{}", model.title().zh)
            }
            InterventionRefusal::HasFailed(p) => format!("{p} 已经发生过故障：故障模型要事先设定"),
            InterventionRefusal::Down(p) => format!("{p} 已崩溃"),
            InterventionRefusal::NotDown(p) => format!("{p} 没有崩溃"),
            InterventionRefusal::PermanentlyDown(p) => {
                format!("{p} 已永久崩溃：在崩溃-停止模型中进程不会重启")
            }
            InterventionRefusal::Paused(p) => format!("{p} 已暂停"),
            InterventionRefusal::NotPaused(p) => format!("{p} 没有暂停"),
            InterventionRefusal::Held(_) => "这条消息已被挂起".to_owned(),
            InterventionRefusal::NotHeld(_) => "这条消息没有被挂起".to_owned(),
            InterventionRefusal::AlreadyCut(a, b) => format!("从 {a} 到 {b} 的链路已切断"),
            InterventionRefusal::NotCut(a, b) => format!("从 {a} 到 {b} 的链路没有切断"),
            InterventionRefusal::SelfLink(p) => format!("{p} 不能与自己隔离"),
            InterventionRefusal::TooManyCopies(_) => format!("一条消息最多有 {} 个副本", u16::MAX),
            InterventionRefusal::NoSuchBehaviour(p, known) => {
                format!("{p} 没有这种拜占庭行为；可用的有：{}、honest", known.join("、"))
            }
            InterventionRefusal::NotByzantine(p) => {
                format!("{p} 遵守协议：只能伪造拜占庭节点发出的消息")
            }
            InterventionRefusal::NoSuchField(_) => "这条消息没有这个字段".to_owned(),
            InterventionRefusal::Unforgeable { signer, .. } => {
                format!("这一部分由 {signer} 签名：可以复制或扣下，但无法伪造")
            }
            InterventionRefusal::Recorded => "轨迹只包含文本中写出的事件：请编辑文本".to_owned(),
            InterventionRefusal::InvalidMessage => "协议中没有这种类型和参数的消息".to_owned(),
            InterventionRefusal::NotClient(p) => format!("{p} 不是客户端"),
            InterventionRefusal::NoRequest { sender, client } => {
                format!("{sender} 还没有收到 {client} 的请求，也无法伪造 {client} 的签名")
            }
            InterventionRefusal::SameRequest { sender, client } => {
                format!("{sender} 只收到了 {client} 的一个请求，消息里已经是这个请求")
            }
            InterventionRefusal::NotRemembered(_) => "没有拜占庭节点记录过这条消息".to_owned(),
            InterventionRefusal::FifoViolation(..) => {
                "必须等更早的消息先到：这里的链路是 FIFO 的".to_owned()
            }
            InterventionRefusal::OutOfRange { field, low, high } => {
                format!("{field} 必须在 {low} 与 {high} 之间")
            }
        }
    }
}

impl LocalizedError for SettingError {
    fn chinese(&self) -> String {
        match self {
            SettingError::Unknown { name, known } => {
                format!("没有参数 `{name}`；可用的有：{}", known.join("、"))
            }
            SettingError::NotInRange { name, text, low, high } => {
                format!("`{name}` 必须是 {low} 到 {high} 之间的整数，而不是 `{text}`")
            }
            SettingError::NotAnOption { name, text, options } => {
                format!("`{name}` 必须是 {options} 之一，而不是 `{text}`")
            }
            SettingError::InvalidSyntax { name, text, expected } => {
                format!("`{name}` 必须是{}，而不是 `{text}`", expected.zh)
            }
            SettingError::BreaksRule { name, zh, .. } => format!("`{name}`：{zh}"),
        }
    }
}

impl LocalizedError for ScenarioError {
    fn chinese(&self) -> String {
        match self {
            ScenarioError::Setting(error) => error.chinese(),
            ScenarioError::Schedule(text) => {
                format!("`schedule` 必须是 timed、async 或 gst.毫秒数，而不是 `{text}`")
            }
            ScenarioError::Clocks(text) => format!(
                "`{}` 必须是 lamport、vector、hybrid 或 hidden，多个之间用点分隔，而不是 `{text}`",
                ShownClocks::FIELD
            ),
            ScenarioError::Crashes(text) => format!(
                "`crashes` 必须是 stop、stable 或 amnesia，其后可依次说明发给它的消息、它发出的消息和\
                 它的定时器是 lost 还是 kept，而不是 `{text}`"
            ),
        }
    }
}

impl LocalizedError for InputError {
    fn chinese(&self) -> String {
        match self {
            InputError::Unknown { text, known } => {
                format!("不能要求进程执行 `{text}`；可以要求的有：{known}")
            }
            InputError::NoNumber(verb) => format!("`{verb}` 不带数字"),
            InputError::Number(error) => error.chinese(),
        }
    }
}

impl LocalizedError for RunError {
    fn chinese(&self) -> String {
        match self {
            RunError::Text(error) => error.chinese(),
            RunError::Input(error) => error.chinese(),
            RunError::Refused(error) => error.chinese(),
            RunError::Scenario(error) => error.chinese(),
            RunError::NotAMessage(text) => format!("`{text}` 不是消息；应为 2-4 这样的名称"),
            RunError::BeforeSent { sent } => {
                let first = sent + 1;
                format!("这条消息在第 {sent} 步才发出，最早只能在第 {first} 步到达")
            }
            RunError::Overtakes => {
                "这里的链路是 FIFO 的，这样会打乱它与另一条消息的次序".to_owned()
            }
            RunError::TooLong => format!("一次运行最多 {MAX_STEPS} 步；请退回后再干预"),
            RunError::MemoryLimit => "运行已达到内存上限；请退回后再干预".to_owned(),
            RunError::TooMuch => {
                format!("一次运行最多 {MAX_INTERVENTIONS} 次干预；请退回后再干预")
            }
            RunError::TooManyNotes(most) => format!("一次运行最多 {most} 条备注；请先删除一条"),
            RunError::NoSuchBranch(id) => format!("没有编号为 {id} 的分支"),
        }
    }
}
