//! Interface texts that several views share. Texts about a run arrive from the worker already
//! localized.

use bivalent_wire::RunView;
use bivalent_wire::phrase;
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase};

pub use bivalent_draw::labels::{
    BYZANTINE_LABEL, byzantine_label, decision_label, describe_quorum_progress,
    describe_sender_and_receiver, format_virtual_time, message_kind_label, scheduled_crash_label,
    value_name,
};

/// Parses a language tag such as `zh-CN`. Returns `None` for unsupported languages.
pub fn parse_language_tag(name: &str) -> Option<Language> {
    match name.get(..2)?.to_ascii_lowercase().as_str() {
        "en" => Some(Language::English),
        "zh" => Some(Language::Chinese),
        _ => None,
    }
}

pub const LESSONS_LABEL: Phrase = phrase!("Lessons", "课程");
pub const ALGORITHMS_LABEL: Phrase = phrase!("Algorithms", "算法");
pub const EDITOR_LABEL: Phrase = phrase!("Editor", "编辑器");
pub const MANUAL_LABEL: Phrase = phrase!("Manual", "手册");
pub const CHALLENGES_LABEL: Phrase = phrase!("Challenges", "挑战");
pub const FREE_PLAY_LABEL: Phrase = phrase!("Free play", "自由探索");
pub const START_OVER_LABEL: Phrase = phrase!("Start over", "从头再来");
pub const PRESENT_LABEL: Phrase = phrase!("Present", "演示");
pub const WORKBENCH_LABEL: Phrase = phrase!("Workbench", "工作台");
pub const OPEN_FILE_LABEL: Phrase = phrase!("Open a file", "打开文件");
pub const CASES_LABEL: Phrase = phrase!("Cases", "案例");
pub const EXERCISES_LABEL: Phrase = phrase!("Exercises", "练习");
pub const SETTINGS_LABEL: Phrase = phrase!("Settings", "设置");
pub const SHARE_LABEL: Phrase = phrase!("Share", "分享");
pub const HELP_LABEL: Phrase = phrase!("Help", "帮助");
pub const CLOSE_LABEL: Phrase = phrase!("Close", "关闭");
pub const SWITCH_LANGUAGE_LABEL: Phrase = phrase!("中文", "EN");
pub const ALL_PROPERTIES_HOLD_TEXT: Phrase = phrase!("all properties hold", "所有性质都成立");
pub const SYSTEM_THEME_LABEL: Phrase = phrase!("Theme: system", "主题：跟随系统");
pub const LIGHT_THEME_LABEL: Phrase = phrase!("Theme: light", "主题：浅色");
pub const DARK_THEME_LABEL: Phrase = phrase!("Theme: dark", "主题：深色");
pub const LOADING_RUN_TEXT: Phrase = phrase!("Opening the run", "正在打开");

pub const NETWORK_VIEW_TITLE: Phrase = phrase!("Network", "网络视图");
pub const DIAGRAM_TITLE: Phrase = phrase!("Space-time diagram", "时空图");
pub const PROPERTIES_TITLE: Phrase = phrase!("Properties", "性质");
pub const INSPECTOR_TITLE: Phrase = ViewKind::Inspector.title();
pub const EVENTS_TITLE: Phrase = ViewKind::Events.title();
pub const NEXT_EVENTS_TITLE: Phrase = ViewKind::Pending.title();
pub const MESSAGES_TITLE: Phrase = ViewKind::Matrix.title();
pub const PROGRAM_EDITOR_TITLE: Phrase = ViewKind::Program.title();
pub const PROGRAM_REFERENCE_TITLE: Phrase = ViewKind::Reference.title();
pub const QUESTION_TITLE: Phrase = phrase!("Question", "问题");
pub const ANSWER_REQUIRED_NOTICE: Phrase =
    phrase!("Answer the question first to continue the run.", "请先回答问题，然后运行才会继续。");
pub const YOUR_TURN_LABEL: Phrase = phrase!("Your turn", "轮到你了");
pub const FIND_COUNTEREXAMPLE_LABEL: Phrase = phrase!("Find a counterexample", "寻找反例");
pub const RUN_UNTIL_LABEL: Phrase = phrase!("Run until", "运行到");
pub const TIMELINE_LABEL: Phrase = phrase!("Timeline", "时间轴");

pub const PLAY_LABEL: Phrase = phrase!("Play", "播放");
pub const PAUSE_LABEL: Phrase = phrase!("Pause", "暂停");
pub const STEP_FORWARD_LABEL: Phrase = phrase!("Step", "前进一步");
pub const STEP_BACK_LABEL: Phrase = phrase!("Step back", "后退一步");
pub const FIRST_STEP_LABEL: Phrase = phrase!("First step", "回到开头");
pub const LATEST_STEP_LABEL: Phrase = phrase!("Latest step", "到最新一步");
pub const UNDO_LABEL: Phrase = phrase!("Undo", "撤销");
pub const REDO_LABEL: Phrase = phrase!("Redo", "重做");
pub const PLAYBACK_SPEED_LABEL: Phrase = phrase!("Speed", "速度");
pub const BRANCHES_TITLE: Phrase = phrase!("Branches", "分支");
pub const BRANCHES_HELP_TEXT: Phrase = phrase!(
    "When you change an earlier step, what followed it is kept as a branch.",
    "修改较早的一步时，原来的后续会保留为一个分支。"
);
pub const CONDITION_NEVER_MET_NOTICE: Phrase =
    phrase!("The run ended before this happened.", "直到运行结束，这种情况也没有出现。");
pub const RUN_FINISHED_NOTICE: Phrase =
    phrase!("Nothing more will happen unless you act.", "运行已结束。你可以继续干预。");
pub const AXIS_BY_STEP_LABEL: Phrase = phrase!("by step", "按步骤");
pub const AXIS_BY_TIME_LABEL: Phrase = phrase!("by time", "按时间");
pub const DIAGRAM_AXIS_LABEL: Phrase = phrase!("Axis", "横轴");

pub const NO_SELECTION_HINT: Phrase =
    phrase!("Choose a process or a message in the network.", "在图中选择一个进程或一条消息。");
pub const MESSAGES_IN_FLIGHT_TITLE: Phrase = phrase!("Messages in flight", "在途消息");
pub const NO_MESSAGES_IN_FLIGHT_TEXT: Phrase = phrase!("No messages in flight.", "没有在途消息。");
pub const VOLATILE_STATE_TITLE: Phrase = phrase!("Memory", "内存");
pub const PERSISTENT_STATE_TITLE: Phrase = phrase!("Disk", "磁盘");
pub const EMPTY_STATE_TEXT: Phrase = phrase!("nothing", "空");
pub const TIMERS_TITLE: Phrase = phrase!("Timers", "定时器");
pub const FIRE_TIMER_LABEL: Phrase = phrase!("Fire now", "立即触发");
pub const PROCESS_CLOCK_LABEL: Phrase = phrase!("Its clock", "它的时钟");
pub const CLOCK_OFFSET_LABEL: Phrase = phrase!("ahead by (ms)", "快（毫秒）");
pub const CLOCK_DRIFT_LABEL: Phrase = phrase!("drift (ppm)", "漂移（ppm）");
pub const SET_CLOCK_LABEL: Phrase = phrase!("Set the clock", "设置时钟");
pub const FIELD_CHANGED_LABEL: Phrase = phrase!("changed", "已变化");
pub const MESSAGE_ROUTE_LABEL: Phrase = phrase!("route", "路径");
pub const MESSAGE_CONTENT_LABEL: Phrase = phrase!("content", "内容");
pub const SEND_TIME_LABEL: Phrase = phrase!("sent", "发送于");
pub const ARRIVAL_TIME_LABEL: Phrase = phrase!("arrives", "到达于");
pub const MESSAGE_VALUE_LABEL: Phrase = phrase!("value", "值");
pub const DROP_MESSAGE_LABEL: Phrase = phrase!("Drop", "丢弃");
pub const HOLD_MESSAGE_LABEL: Phrase = phrase!("Hold", "挂起");
pub const RELEASE_MESSAGE_LABEL: Phrase = phrase!("Release", "放行");
pub const MESSAGE_HELD_LABEL: Phrase = phrase!("held", "被挂起");
pub const ARRIVES_ANY_TIME_LABEL: Phrase = phrase!("at any time", "任何时候");
pub const NOTE_LABEL: Phrase = phrase!("Note", "备注");

pub const EVIDENCE_STEPS_LABEL: Phrase = phrase!("Steps that prove it", "依据：");

pub const SETTINGS_HELP_TEXT: Phrase = phrase!(
    "Changes restart the run on a new branch. A new number of processes starts without your faults and notes. Undo takes you back.",
    "改动后将在新的分支上从头运行。改变进程数时，不保留已加入的故障和备注。撤销可以回到原来的运行。"
);
pub const OWN_NETWORK_LABEL: Phrase = phrase!("Your own network", "自定义网络");
pub const NEW_SEED_LABEL: Phrase = phrase!("New seed", "换一个种子");
pub const SCENARIO_URL_LABEL: Phrase = phrase!("Link", "链接");
pub const COPY_LINK_LABEL: Phrase = phrase!("Copy the link", "复制链接");

pub const RELOAD_PAGE_LABEL: Phrase = phrase!("Reload the page", "重新加载页面");

pub const KEYBOARD_SHORTCUTS_TITLE: Phrase = phrase!("Keys", "按键");
pub const LEGEND_TITLE: Phrase = phrase!("Legend", "图例");
pub const HELP_INTRO_TEXT: Phrase = phrase!(
    "Drag a process, or select a process or a message and tamper with it. Watch which properties still hold.",
    "拖动进程，或者选中进程、消息进行干预，看看哪些性质还成立。"
);
pub const SPACE_KEY_LABEL: Phrase = phrase!("Space", "空格");
pub const LEGEND_RUNNING_LABEL: Phrase = phrase!("up", "正常");
pub const LEGEND_PAUSED_LABEL: Phrase = phrase!("paused", "暂停");
pub const LEGEND_CRASHED_LABEL: Phrase = phrase!("crashed", "崩溃");
pub const LEGEND_PERMANENT_CRASH_LABEL: Phrase = phrase!("crashed permanently", "永久崩溃");

/// Formats the position in a run. At the latest step the total is omitted, because more steps may
/// follow.
pub fn format_step_of_total(language: Language, at: u32, steps: u32) -> String {
    if at == steps {
        return format_step_number(language, at);
    }
    say!(language, "step {at} of {steps}", "第 {at} 步，共 {steps} 步")
}

/// Formats the step at which an alternative branch of the run forks off, and the branch's length.
pub fn format_branch_summary(language: Language, at: u32, steps: u32) -> String {
    say!(language, "from step {at}, {steps} steps so far", "自第 {at} 步起，目前共 {steps} 步")
}

pub fn format_step_number(language: Language, step: u32) -> String {
    say!(language, "step {step}", "第 {step} 步")
}

/// Returns a notice if some in-flight messages are not shown.
pub fn omitted_messages_notice(language: Language, view: &RunView) -> Option<String> {
    let all = view.in_flight;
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
pub fn describe_message_send(language: Language, from: &str, to: &str) -> String {
    say!(language, "{from} sends a message to {to}", "{from} 向 {to} 发送消息")
}

/// Returns the label of a pane's maximize button.
pub fn maximize_button_label(language: Language, title: &str) -> String {
    say!(language, "Maximize {title}", "最大化{title}")
}

pub const SOLVED: Phrase = phrase!("Solved.", "挑战成功。");
pub const NOT_YET: Phrase = phrase!("Not yet.", "还没成功。");
pub const EDIT_LABEL: Phrase = phrase!("Edit", "编辑");

/// Returns the other of the two languages.
pub fn other_language(language: Language) -> Language {
    match language {
        Language::English => Language::Chinese,
        Language::Chinese => Language::English,
    }
}
