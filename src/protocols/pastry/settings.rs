//! Pastry's parameters, injected bugs and requests, and the checks of their values.

use super::text;
use crate::peers::{
    self, ATTEMPTS, GET, JOIN, JOIN_VIA, LEAVE, LOOKUP, PERIOD, PUT, ROUND, TIMEOUT, UPKEEP,
};
use bivalent_engine::run::{
    EnumOption, IdSpace, InputSpec, Parameter, ProtocolInfo, ProtocolSettings, Scenario,
    SettingError, option_names,
};
use bivalent_overlay::pastry::{JoinProtocol, Variant};
use bivalent_wire::words::Language;
use bivalent_wire::{phrase, say};

pub const BUGS: [EnumOption<(JoinProtocol, Variant)>; 7] = [
    (
        (JoinProtocol::OneAtATime, Variant::Sound),
        "none",
        phrase!("none, with LuPastry's join", "无，采用 LuPastry 的加入协议"),
    ),
    (
        (JoinProtocol::Announce, Variant::Sound),
        "announce",
        phrase!("a new node is ready before others know it", "其他节点还不知道新节点，它就已就绪"),
    ),
    (
        (JoinProtocol::Timestamps, Variant::Sound),
        "timestamps",
        phrase!(
            "a new node is ready once its announcements are acknowledged",
            "新节点的通告得到确认后即就绪"
        ),
    ),
    (
        (JoinProtocol::Probes, Variant::Sound),
        "probes",
        phrase!("a new node is ready once its probes are answered", "新节点的探测得到应答后即就绪"),
    ),
    (
        (JoinProtocol::Leases, Variant::Sound),
        "leases",
        phrase!(
            "leases are used, but a node admits several new nodes at once",
            "使用租约，但一个节点同时接纳多个新节点"
        ),
    ),
    (
        (JoinProtocol::OneAtATime, Variant::LeafSetOnALine),
        "leaf-set-on-a-line",
        phrase!("the leaf set does not wrap around the ring", "把叶集当成直线，而不是环"),
    ),
    (
        (JoinProtocol::OneAtATime, Variant::NoRareCase),
        "no-rare-case",
        phrase!("a lookup ends at an empty routing table entry", "路由表中有空缺时，查找就此结束"),
    ),
];

pub const BUG: Parameter = Parameter::new_bug_choice(&option_names(BUGS)).implying(&[
    ("timestamps", &[("l", "2")]),
    ("probes", &[("l", "2")]),
    ("leases", &[("l", "2")]),
    ("no-rare-case", &[("l", "2")]),
]);

pub const BITS: Parameter = IdSpace::bits_parameter(8);

pub const B: Parameter = Parameter::new_number(
    "b",
    phrase!("b (bits per digit)", "b（每位数字的比特数）"),
    phrase!(
        "Identifiers and keys are written in base 2^b, and the routing table has 2^b columns.",
        "标识符和键用 2^b 进制书写，路由表有 2^b 列。"
    ),
    (1, 4),
    2,
);

pub const L: Parameter = Parameter::new_number(
    "l",
    phrase!("|L| (leaf set)", "|L|（叶集大小）"),
    phrase!(
        "The number of adjacent nodes on the ring that a node knows, half on each side.",
        "节点在环上认识的相邻节点数，两侧各占一半。"
    ),
    (2, 16),
    4,
);

pub const M: Parameter = Parameter::new_number(
    "m",
    phrase!("|M| (neighbourhood set)", "|M|（邻居集大小）"),
    phrase!(
        "The number of nearest nodes in the plane that a node knows.",
        "节点认识的、平面上离它最近的节点数。"
    ),
    (0, 16),
    0,
);

pub const KEEP_ALIVE: InputSpec =
    InputSpec::new("keep-alive", phrase!("send keep-alives", "发送保活消息"));
pub const REFRESH: InputSpec =
    InputSpec::new("refresh", phrase!("look for nearer entries", "寻找更近的表项"));

pub const ABOUT: ProtocolInfo = ProtocolInfo {
    name: "pastry",
    title: phrase!("Pastry", "Pastry"),
    summary: phrase!(
        "Each hop matches one more digit of the key, and the leaf set finds the numerically closest node.",
        "每一跳多匹配键的一位，最后由叶集找到数值上最接近的节点。",
    ),
    paper: "Rowstron, Druschel, Pastry, Middleware 2001; Azmy, Merz, Weidenbach, A Rigorous \
        Correctness Proof for Pastry, ABZ 2016",
    parameters: &[
        BITS,
        IdSpace::IDS,
        IdSpace::JOINS,
        IdSpace::KEYS,
        B,
        L,
        M,
        UPKEEP,
        PERIOD,
        TIMEOUT,
        ATTEMPTS,
        BUG,
    ],
    inputs: &[LOOKUP, PUT, GET, KEEP_ALIVE, REFRESH, ROUND, JOIN, JOIN_VIA, LEAVE],
    kinds: text::KINDS,
    is_store: false,
    presentation: peers::PRESENTATION,
    lesson: Some("dht"),
    milestone: None,
};

/// Makes identifiers a whole number of digits wide, unless the user has chosen another width.
pub fn align_bits(scenario: &mut Scenario, given: &[&str]) -> Result<(), SettingError> {
    let (bits, b) = (scenario.settings.get(&BITS), scenario.settings.get(&B));
    if bits.is_multiple_of(b) {
        return Ok(());
    }
    if given.contains(&"bits") {
        return Err(SettingError::BreaksRule {
            name: "bits",
            en: format!(
                "identifiers consist of whole digits, so bits must be a multiple of b = {b}"
            ),
            zh: format!("标识符由完整的数位组成，所以位数必须是 b = {b} 的倍数"),
        });
    }
    let aligned = bits.next_multiple_of(b).min(u32::BITS / b * b);
    scenario.settings.set("bits", &aligned.to_string())?;
    Ok(())
}

/// Returns the number of concurrent joins that the injected bug needs.
pub fn joins_needed(settings: &ProtocolSettings) -> u32 {
    match settings.selected_option(&BUG, &BUGS).0 {
        JoinProtocol::OneAtATime => 0,
        JoinProtocol::Announce => 1,
        JoinProtocol::Timestamps | JoinProtocol::Probes => 2,
        JoinProtocol::Leases => 3,
    }
}

pub fn join_count(settings: &ProtocolSettings) -> u32 {
    settings.text_value(&IdSpace::JOINS).split_terminator(',').count() as u32
}

/// Returns a warning for each setting that has less effect than the user may expect.
pub fn warnings(settings: &ProtocolSettings, language: Language) -> Vec<String> {
    let mut warnings = Vec::new();

    let needed = joins_needed(settings);
    if join_count(settings) < needed {
        warnings.push(match needed {
            1 => say!(
                language,
                "This bug has an effect only when a node joins. Add one with Join.",
                "只有节点加入时，这个缺陷才起作用。请点击“加入”添加一个节点。"
            ),
            _ => say!(
                language,
                "This bug has an effect only when {needed} nodes join the same gap at once. Add joining nodes in the settings.",
                "只有 {needed} 个节点同时加入同一个间隔时，这个缺陷才起作用。请在设置中添加待加入的节点。"
            ),
        });
    }

    if settings.get(&L) % 2 == 1 {
        let even = settings.get(&L) - 1;
        warnings.push(say!(
            language,
            "A leaf set has two equal sides, so its size is {even}.",
            "叶集两侧大小相同，所以它的大小取 {even}。"
        ));
    }
    warnings
}
