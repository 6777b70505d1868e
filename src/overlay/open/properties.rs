//! The properties that each overlay guarantees. The page shows each with its verdict.

use crate::Node;
use crate::id::Id;
use crate::open::action::OverlayAction;
use crate::open::names::key_ref;
use crate::open::parameters::OverlayKind;
use bivalent_wire::VerdictStatus;
use bivalent_wire::overlays::overlay::OverlayPropertyStatus;
use bivalent_wire::phrase;
use bivalent_wire::property::OWNER;
use bivalent_wire::say;
use bivalent_wire::words::{Language, Phrase, group_digits};

pub const FIRST_TRY: &str = "first-try";
const DELIVERY: (&str, Phrase) = (OWNER, phrase!("correct delivery", "正确送达"));

/// Returns the properties of an overlay, as (name, title).
pub fn of(kind: OverlayKind) -> &'static [(&'static str, Phrase)] {
    match kind {
        OverlayKind::OneHop => &[
            DELIVERY,
            (FIRST_TRY, phrase!("99% at first try", "99% 首次即成功")),
            ("once", phrase!("no event twice", "事件不重复")),
        ],
        _ => &[DELIVERY],
    }
}

/// A status and its reason.
pub type Verdict = (VerdictStatus, String);

/// Returns the view of the `nth` property.
pub fn status(
    kind: OverlayKind,
    nth: usize,
    (status, why): Verdict,
    language: Language,
) -> OverlayPropertyStatus {
    let (name, title) = of(kind)[nth];
    OverlayPropertyStatus {
        name: name.to_owned(),
        title: title.say(language).to_owned(),
        status,
        why,
        witness: None,
    }
}

pub fn no_lookup_yet(language: Language) -> Verdict {
    let why = say!(language, "no lookups since the last change", "上次变动之后还没有查找");
    (VerdictStatus::Pending, why)
}

/// Returns the verdict on `all` lookups. If some went wrong, `wrong` describes one of them.
pub fn verdict(right: u64, all: u64, wrong: Option<String>, language: Language) -> Verdict {
    if let Some(why) = wrong {
        return (VerdictStatus::Violated, why);
    }
    let why = match (right, all) {
        (_, 0) => return no_lookup_yet(language),
        (1, 1) => say!(language, "the lookup ended at the right node", "这次查找到达了正确的节点"),
        _ => {
            let (right, all) = (group_digits(right), group_digits(all));
            say!(
                language,
                "{right} of {all} lookups ended at the right node",
                "{all} 次查找中有 {right} 次到达了正确的节点"
            )
        }
    };
    (VerdictStatus::Holds, why)
}

/// A lookup that does not end at the owner of its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Misroute {
    pub from: Node,
    pub key: Id,
    /// The number that keys the lookup's random choices, if it makes any.
    pub number: Option<u64>,
    /// The node that the lookup returns, if any.
    pub found: Option<Node>,
    pub owner: Node,
    /// The assumption of the overlay that the failures have broken, if it is known.
    pub cause: Option<Phrase>,
}

impl Misroute {
    pub fn describe(&self, language: Language) -> String {
        let Self { from, owner, .. } = self;
        let key = key_ref(self.key);
        let text = match self.found {
            Some(found) => say!(
                language,
                "a lookup from node #{from} for {key} ends at node #{found}, though the key belongs to node #{owner}",
                "从节点 #{from} 查找 {key} 会停在节点 #{found}，而键属于节点 #{owner}"
            ),
            None => say!(
                language,
                "a lookup from node #{from} for {key} returns no result, though the key belongs to node #{owner}",
                "从节点 #{from} 查找 {key} 没有结果，而键属于节点 #{owner}"
            ),
        };
        match self.cause.map(|cause| cause.say(language)) {
            Some(cause) => say!(language, "{text}; {cause}", "{text}；{cause}"),
            None => text,
        }
    }

    /// Returns the action that repeats the lookup.
    pub fn witness(&self) -> String {
        OverlayAction::Route(self.from, self.key, self.number).to_string()
    }
}
