//! Interface texts that several views share. Texts about a run arrive from the worker already
//! localized.

use bivalent_wire::RunView;
use bivalent_wire::phrase;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};

pub use bivalent_draw::labels::{
    BYZANTINE, byzantine_label, decided, from_to, message_kind, pending_crash, quorum_progress,
    time, value_name,
};

/// Returns the language tag used in the `lang` attribute and in URLs.
pub fn code(language: Language) -> &'static str {
    match language {
        Language::English => "en",
        Language::Chinese => "zh-Hans",
    }
}

/// Parses a language tag such as `zh-CN`. Returns `None` for unsupported languages.
pub fn language(name: &str) -> Option<Language> {
    match name.get(..2)?.to_ascii_lowercase().as_str() {
        "en" => Some(Language::English),
        "zh" => Some(Language::Chinese),
        _ => None,
    }
}

pub const GALLERY: Phrase = phrase!("Gallery", "示例");
pub const LESSONS: Phrase = phrase!("Lessons", "课程");
pub const EXERCISES: Phrase = phrase!("Exercises", "练习");
pub const SETUP: Phrase = phrase!("Settings", "设置");
pub const SHARE: Phrase = phrase!("Share", "分享");
pub const HELP: Phrase = phrase!("Help", "帮助");
pub const CLOSE: Phrase = phrase!("Close", "关闭");
pub const OTHER_LANGUAGE: Phrase = phrase!("中文", "EN");
pub const EVERYTHING_HOLDS: Phrase = phrase!("all properties hold", "所有性质都成立");
pub const THEME_SYSTEM: Phrase = phrase!("Theme: system", "主题：跟随系统");
pub const THEME_LIGHT: Phrase = phrase!("Theme: light", "主题：浅色");
pub const THEME_DARK: Phrase = phrase!("Theme: dark", "主题：深色");
pub const LOADING: Phrase = phrase!("Opening the run", "正在打开");

pub const STAGE: Phrase = phrase!("Stage", "舞台");
pub const DIAGRAM: Phrase = phrase!("Space-time diagram", "时空图");
pub const DIAGRAM_SHORT: Phrase = phrase!("Diagram", "时空图");
pub const PROPERTIES: Phrase = phrase!("Properties", "性质");
pub const INSPECTOR: Phrase = phrase!("Inspector", "详情");
pub const EVENTS: Phrase = phrase!("Events", "事件");
pub const NEXT: Phrase = phrase!("Next", "待处理");
pub const MESSAGES: Phrase = phrase!("Messages", "消息");
pub const PROGRAM: Phrase = phrase!("Program", "程序");
pub const REPLICATED_LOG: Phrase = phrase!("Log", "日志");
pub const QUESTION: Phrase = phrase!("Question", "问题");
pub const ANSWER_FIRST: Phrase =
    phrase!("Answer the question first to continue the run.", "请先回答问题，然后运行才会继续。");
pub const YOUR_TURN: Phrase = phrase!("Your turn", "轮到你了");
pub const EXPLORE: Phrase = phrase!("Find a counterexample", "寻找反例");
pub const UNTIL: Phrase = phrase!("Run until", "运行到");
pub const TIMELINE: Phrase = phrase!("Timeline", "时间轴");

pub const PLAY: Phrase = phrase!("Play", "播放");
pub const PAUSE: Phrase = phrase!("Pause", "暂停");
pub const STEP: Phrase = phrase!("Step", "前进一步");
pub const BACK: Phrase = phrase!("Step back", "后退一步");
pub const TO_START: Phrase = phrase!("First step", "回到开头");
pub const TO_END: Phrase = phrase!("Latest step", "到最新一步");
pub const UNDO: Phrase = phrase!("Undo", "撤销");
pub const REDO: Phrase = phrase!("Redo", "重做");
pub const SPEED: Phrase = phrase!("Speed", "速度");
pub const BRANCHES: Phrase = phrase!("Branches", "分支");
pub const BRANCHES_ABOUT: Phrase = phrase!(
    "When you change an earlier step, what followed it is kept as a branch.",
    "修改较早的一步时，原来的后续会保留为一个分支。"
);
pub const CONDITION_NEVER_MET: Phrase =
    phrase!("The run ended before this happened.", "直到运行结束，它也没有发生。");
pub const RUN_FINISHED: Phrase =
    phrase!("Nothing more will happen unless you act.", "运行已结束。你可以继续干预。");
pub const BY_ORDER: Phrase = phrase!("by step", "按步骤");
pub const BY_TIME: Phrase = phrase!("by time", "按时间");
pub const AXIS: Phrase = phrase!("Axis", "横轴");

pub const NO_SELECTION: Phrase =
    phrase!("Choose a process or a message on the stage.", "在图中选择一个进程或一条消息。");
pub const IN_FLIGHT: Phrase = phrase!("Messages in flight", "在途消息");
pub const NONE_IN_FLIGHT: Phrase = phrase!("No messages in flight.", "没有在途消息。");
pub const STATE: Phrase = phrase!("Memory", "内存");
pub const STABLE: Phrase = phrase!("Disk", "磁盘");
pub const NOTHING_THERE: Phrase = phrase!("nothing", "空");
pub const TIMERS: Phrase = phrase!("Timers", "定时器");
pub const FIRE: Phrase = phrase!("Fire now", "立即触发");
pub const CLOCK: Phrase = phrase!("Its clock", "它的时钟");
pub const AHEAD_MS: Phrase = phrase!("ahead by (ms)", "快（毫秒）");
pub const DRIFT_PPM: Phrase = phrase!("drift (ppm)", "漂移（ppm）");
pub const SET_CLOCK: Phrase = phrase!("Set the clock", "设置时钟");
pub const CHANGED: Phrase = phrase!("changed", "已变化");
pub const FROM_TO: Phrase = phrase!("route", "路径");
pub const CONTENT: Phrase = phrase!("content", "内容");
pub const SENT: Phrase = phrase!("sent", "发送于");
pub const DUE: Phrase = phrase!("arrives", "到达于");
pub const VALUE: Phrase = phrase!("value", "值");
pub const DROP: Phrase = phrase!("Drop", "丢弃");
pub const HOLD: Phrase = phrase!("Hold", "扣住");
pub const RELEASE: Phrase = phrase!("Release", "放行");
pub const HELD: Phrase = phrase!("held", "被扣住");
pub const ANY_TIME: Phrase = phrase!("at any time", "任何时候");
pub const NOTE: Phrase = phrase!("Note", "备注");

pub const WITNESS: Phrase = phrase!("Steps that prove it", "依据：");

pub const SETUP_ABOUT: Phrase = phrase!(
    "Changes restart the run on a new branch. Undo takes you back.",
    "改动会在新的分支上从头运行。撤销可以回到原来的运行。"
);
pub const NEW_SEED: Phrase = phrase!("New seed", "换一个种子");
pub const LINK: Phrase = phrase!("Link", "链接");
pub const DIGEST: Phrase = phrase!("Digest of the run", "运行摘要");

pub const RELOAD: Phrase = phrase!("Reload the page", "重新加载页面");

pub const HELP_KEYS: Phrase = phrase!("Keys", "按键");
pub const HELP_LEGEND: Phrase = phrase!("Legend", "图例");
pub const HELP_ABOUT: Phrase = phrase!(
    "Drag a process, or select a process or a message and tamper with it. Watch which properties still hold.",
    "拖动进程，或者选中进程、消息进行干预，看看哪些性质还成立。"
);
pub const KEY_SPACE: Phrase = phrase!("Space", "空格");
pub const LEGEND_UP: Phrase = phrase!("up", "正常");
pub const LEGEND_PAUSED: Phrase = phrase!("paused", "暂停");
pub const LEGEND_CRASHED: Phrase = phrase!("crashed", "崩溃");
pub const LEGEND_STOPPED: Phrase = phrase!("crashed permanently", "永久崩溃");

/// Formats the position in a run. At the latest step the total is omitted, because more steps may
/// follow.
pub fn step_of(language: Language, at: u32, steps: u32) -> String {
    if at == steps {
        return step(language, at);
    }
    say!(language, "step {at} of {steps}", "第 {at} 步，共 {steps} 步")
}

/// Formats the step at which an alternative branch of the run forks off, and the branch's length.
pub fn branch_summary(language: Language, at: u32, steps: u32) -> String {
    say!(language, "from step {at}, {steps} steps so far", "自第 {at} 步起，目前共 {steps} 步")
}

pub fn step(language: Language, step: u32) -> String {
    say!(language, "step {step}", "第 {step} 步")
}

/// Returns a notice if some in-flight messages are not shown.
pub fn unlisted(language: Language, view: &RunView) -> Option<String> {
    let all = view.under_way;
    let shown = view.messages.len();
    (view.unlisted() > 0).then(|| {
        say!(
            language,
            "{shown} of {all} messages in flight are shown.",
            "共有 {all} 条在途消息，仅显示其中 {shown} 条。"
        )
    })
}

/// Describes the message that dragging from one process to another sends.
pub fn sends(language: Language, from: &str, to: &str) -> String {
    say!(language, "{from} sends a message to {to}", "{from} 向 {to} 发送消息")
}

/// Formats the length of a scenario URL, such as "120 characters".
pub fn length(language: Language, characters: usize) -> String {
    say!(language, "{characters} characters", "{characters} 个字符")
}

/// Returns the label of a pane's maximize button.
pub fn maximize(language: Language, title: &str) -> String {
    say!(language, "Maximize {title}", "最大化{title}")
}
