//! The Chinese messages of this module's errors.

use super::{BadInput, BadScenario, BadSetting, MAX_INTERVENTIONS, MAX_STEPS, RunError};
use crate::sim::Refusal;
use bivalent_wire::Clocks;
use bivalent_wire::words::Explain;

impl Explain for Refusal {
    fn chinese(&self) -> String {
        match *self {
            Refusal::NoSuchProcess { process, processes } => {
                let last = processes.saturating_sub(1);
                format!("不存在 {process}；现有进程为 p0 到 p{last}")
            }
            Refusal::NoSuchMessage(_) => "这条消息不在途中".to_owned(),
            Refusal::NoSuchTimer(_) => "这个定时器没有在计时".to_owned(),
            Refusal::NothingToChoose(p) => format!("{p} 现在没有要做的随机选择"),
            Refusal::FailsOtherwise(p, model) => {
                format!("{p} 不会这样出错。它的故障模型是{}", model.title().zh)
            }
            Refusal::HasFailed(p) => format!("{p} 已经出过错：故障模型要事先设定"),
            Refusal::Down(p) => format!("{p} 已崩溃"),
            Refusal::NotDown(p) => format!("{p} 没有崩溃"),
            Refusal::DownForEver(p) => format!("{p} 已永久停止：在崩溃-停止模型中进程不会恢复"),
            Refusal::Paused(p) => format!("{p} 已暂停"),
            Refusal::NotPaused(p) => format!("{p} 没有暂停"),
            Refusal::Held(_) => "这条消息已被扣住".to_owned(),
            Refusal::NotHeld(_) => "这条消息没有被扣住".to_owned(),
            Refusal::AlreadyCut(a, b) => format!("从 {a} 到 {b} 的链路已切断"),
            Refusal::NotCut(a, b) => format!("从 {a} 到 {b} 的链路没有切断"),
            Refusal::SelfLink(p) => format!("{p} 不能与自己切断"),
            Refusal::TooManyCopies(_) => format!("一条消息最多有 {} 个副本", u16::MAX),
            Refusal::NoSuchConduct(p, known) => {
                format!("不能让 {p} 这样作恶；可用的有：{}、honest", known.join("、"))
            }
            Refusal::NotATraitor(p) => format!("{p} 遵守协议：只能篡改叛徒发出的消息"),
            Refusal::NoSuchField(_) => "这条消息没有这个字段".to_owned(),
            Refusal::Unforgeable { signer, .. } => {
                format!("这一部分由 {signer} 签名：可以复制或扣下，但无法伪造")
            }
            Refusal::MeansNothing(_) => "发送者不知道这个数字在这里指什么".to_owned(),
            Refusal::NotRemembered(_) => "没有叛徒记得这条消息".to_owned(),
            Refusal::Behind(..) => "必须等更早的消息先到：这里的链路按序送达".to_owned(),
            Refusal::OutOfRange { field, low, high } => {
                format!("{field} 必须在 {low} 与 {high} 之间")
            }
        }
    }
}

impl Explain for BadSetting {
    fn chinese(&self) -> String {
        match self {
            BadSetting::Unknown { name, known } => {
                format!("没有参数 `{name}`；可用的有：{}", known.join("、"))
            }
            BadSetting::NotInRange { name, text, low, high } => {
                format!("`{name}` 必须是 {low} 到 {high} 之间的整数，而不是 `{text}`")
            }
            BadSetting::NotAnOption { name, text, options } => {
                format!("`{name}` 必须是 {options} 之一，而不是 `{text}`")
            }
            BadSetting::NotOfForm { name, text, expected } => {
                format!("`{name}` 必须是{}，而不是 `{text}`", expected.zh)
            }
            BadSetting::BreaksRule { name, zh, .. } => format!("`{name}`：{zh}"),
        }
    }
}

impl Explain for BadScenario {
    fn chinese(&self) -> String {
        match self {
            BadScenario::Setting(error) => error.chinese(),
            BadScenario::Schedule(text) => {
                format!("`schedule` 必须是 timed、async 或 gst.毫秒数，而不是 `{text}`")
            }
            BadScenario::Clocks(text) => format!(
                "`{}` 必须是 lamport、vector、hybrid 或 hidden，多个之间用点分隔，而不是 `{text}`",
                Clocks::FIELD
            ),
            BadScenario::Crashes(text) => format!(
                "`crashes` 必须是 stop、stable 或 amnesia，其后可依次说明发给它的消息、它发出的消息和\
                 它的定时器是 lost 还是 kept，而不是 `{text}`"
            ),
        }
    }
}

impl Explain for BadInput {
    fn chinese(&self) -> String {
        match self {
            BadInput::Unknown { text, known } => {
                format!("不能要求进程执行 `{text}`；可以要求的有：{known}")
            }
            BadInput::NoNumber(verb) => format!("`{verb}` 不带数字"),
            BadInput::Number(error) => error.chinese(),
        }
    }
}

impl Explain for RunError {
    fn chinese(&self) -> String {
        match self {
            RunError::Text(error) => error.chinese(),
            RunError::Input(error) => error.chinese(),
            RunError::Refused(error) => error.chinese(),
            RunError::Scenario(error) => error.chinese(),
            RunError::NotAMessage(text) => format!("`{text}` 不是消息；应为 2-4 这样的名称"),
            RunError::BeforeSent { sent, .. } => {
                let first = sent + 1;
                format!("这条消息在第 {sent} 步才发出，最早只能在第 {first} 步到达")
            }
            RunError::Overtakes { .. } => {
                "这里的链路按序送达，这样会打乱它与另一条消息的次序".to_owned()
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
