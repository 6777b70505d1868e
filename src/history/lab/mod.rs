//! The history editor: a history of operations that the user draws or imports from a file, with the
//! checkers' verdicts on it.
//!
//! ```text
//! link       = "#v1/history?ops=" operation *( ";" operation ) [ "&initial=" [ value ] ] [ "&order=" indices ]
//! operation  = client "." action "." start "-" [ end ]
//! action     = ( "w" / "r" / "a" / "e" / "d" ) [ value ] / ( "c" / "x" ) value "-" value / "l" / "u"  [ "_" object ]
//! edit       = [ "~" ] ( "add." operation / "set." index "." operation / "remove." index / "share." object /
//!                        "order." indices )
//! indices    = index *( "-" index )
//! ```
//!
//! `1.w5.10-25` means that client 1 wrote 5 between times 10 and 25. Without an end the outcome is
//! unknown. Registers start at `initial` (default: 0). An edit prefixed with `~` joins the previous
//! undo group, so that one undo reverts a whole drag.

mod gallery;
mod import;
mod judge;

pub use crate::{Record, is_history};
pub use gallery::gallery;

use crate::{BadHistory, read};
use bivalent_wire::fragment::{BadFragment, Form, Fragment, READ_IN_PART, offer, write};
use bivalent_wire::words::{Explain, Language, Phrase, clip};
use bivalent_wire::{Deed, Item, LabView, Object, OperationView, OrderView, Status};
use bivalent_wire::{phrase, say};
use gallery::{BuiltIn, built_in};
use import::Imported;

/// The name that identifies a history in links.
pub const NAME: &str = "history";

const MOST_OPERATIONS: usize = 60;
/// The default initial value of registers.
const INITIAL: Item = Item::Number(0);

const OWN: Phrase = phrase!("A history of your own", "你画的操作历史");
const OWN_ABOUT: Phrase = phrase!(
    "Operations of several clients. Drag them, and see what they can be explained by.",
    "多个客户端的操作。拖动它们，看看什么顺序能解释它们。"
);

/// An editable history with its undo and redo stacks.
#[derive(Clone, Debug)]
pub struct Lab {
    now: Sheet,
    done: Vec<Sheet>,
    undone: Vec<Sheet>,
    /// The error that caused part of the link to be left out, if it was salvaged.
    lacks: Option<BadLab>,
    /// The imported file, as long as the history has not been edited.
    imported: Option<Imported>,
}

#[derive(Clone, Debug, PartialEq)]
struct Sheet {
    /// The name of the built-in history, if this is one.
    name: Option<String>,
    operations: Vec<OperationView>,
    /// The initial value of the registers.
    initial: Item,
    /// The order that the user proposes, as operation indices.
    order: Vec<u32>,
}

/// The reason why a history cannot be opened or edited.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadLab {
    #[error(transparent)]
    Fragment(#[from] BadFragment),
    #[error(transparent)]
    File(#[from] BadHistory),
    #[error(
        "`{0}` is no operation: expected client, deed with a value, start and end, as in 1.w5.10-25"
    )]
    Operation(String),
    #[error("`{0}` is no change: expected add, set, remove, share or order, as in add.1.w5.10-25")]
    Act(String),
    #[error("there is no operation {0}")]
    Place(usize),
    #[error("a history is about objects of one kind: registers, queues or locks")]
    Mixed,
    #[error(
        "a history has at most {MOST_OPERATIONS} operations here; `bivalent check` takes any number"
    )]
    TooMany,
}

impl Explain for BadLab {
    fn chinese(&self) -> String {
        match self {
            Self::Fragment(error) => error.chinese(),
            Self::File(error) => error.chinese(),
            Self::Operation(text) => format!(
                "`{text}` 不是操作：应依次写出客户端、操作字母加上值、开始和结束时刻，例如 1.w5.10-25"
            ),
            Self::Act(text) => format!(
                "`{text}` 不是改动：应为 add、set、remove、share 或 order，例如 add.1.w5.10-25"
            ),
            Self::Place(place) => format!("没有第 {place} 个操作"),
            Self::Mixed => "一段历史只能涉及同一类对象：寄存器、队列或锁".to_owned(),
            Self::TooMany => {
                format!("这里的历史最多有 {MOST_OPERATIONS} 个操作；`bivalent check` 不限数量")
            }
        }
    }
}

impl Sheet {
    fn of(operations: Vec<OperationView>, initial: Item) -> Self {
        Self { name: None, operations, initial, order: Vec::new() }
    }

    /// Returns the type of object that the clients share.
    fn object(&self) -> Object {
        self.operations.first().map(|first| first.deed.object()).unwrap_or_default()
    }

    fn checked(self) -> Result<Self, BadLab> {
        let object = self.object();
        if self.operations.len() > MOST_OPERATIONS {
            return Err(BadLab::TooMany);
        }
        if self.operations.iter().any(|one| one.deed.object() != object) {
            return Err(BadLab::Mixed);
        }
        if let Some([one, other]) = self.overlap() {
            let (client, both) = (self.operations[one].client, [one, other]);
            let both = both.map(|place| (0, self.operations[place].text()));
            return Err(BadHistory::Overlap { client: client.to_string(), both }.into());
        }
        Ok(self)
    }

    /// Returns two overlapping operations of one client, if any. An operation without a response
    /// counts as abandoned.
    fn overlap(&self) -> Option<[usize; 2]> {
        let key = |place: &usize| {
            let one = &self.operations[*place];
            (one.client, one.start, one.end.unwrap_or(u32::MAX))
        };
        let mut all: Vec<usize> = (0..self.operations.len()).collect();
        all.sort_by_key(key);
        let overlaps = |pair: &&[usize]| {
            let (one, other) = (&self.operations[pair[0]], &self.operations[pair[1]]);
            one.client == other.client && one.end.is_some_and(|end| end > other.start)
        };
        all.windows(2).find(overlaps).map(|pair| [pair[0], pair[1]])
    }

    /// Adjusts an added or moved operation so that it overlaps no other of its client. If only one
    /// end was moved, it stops at the neighbouring operation; otherwise the operation shifts to the
    /// next free interval.
    fn settle(&mut self, place: usize, was: Option<&OperationView>) {
        let now = self.operations[place].clone();
        let others = self.operations.iter().enumerate();
        let others = others.filter(|(at, one)| *at != place && one.client == now.client);
        let mut taken: Vec<(u32, u32)> =
            others.map(|(_, one)| (one.start, one.end.unwrap_or(one.start))).collect();
        taken.sort_unstable();
        let (mut start, mut end) = (now.start, now.end);
        let was = was.filter(|was| was.client == now.client);
        if was.is_some_and(|was| was.start == start && was.end != end) {
            let next = taken.iter().find(|(from, _)| *from > start);
            let most = next.map_or(u32::MAX, |(from, _)| from.saturating_sub(1).max(start));
            end = end.map(|end| end.min(most));
        } else if was.is_some_and(|was| was.end == end && was.start != start) {
            let before = taken.iter().rfind(|(_, to)| end.is_none_or(|end| *to < end));
            start = before.map_or(start, |(_, to)| start.max(to + 1));
        } else {
            for (from, to) in taken {
                if from <= end.unwrap_or(start) && start <= to {
                    end = end.map(|end| end - start + to + 1);
                    start = to + 1;
                }
            }
        }
        let operation = &mut self.operations[place];
        (operation.start, operation.end) = (start, end);
    }

    /// Converts the history to another type of object.
    fn sharing(mut self, object: Object) -> Self {
        for one in &mut self.operations {
            let asks = one.deed.asks() || one.deed == Deed::Release;
            one.deed = object.deeds()[usize::from(asks)];
            one.expected = Item::Nothing;
            match (one.deed.has_value(), &one.value) {
                (true, Item::Nothing) if !asks => one.value = Item::Number(1),
                (false, _) => one.value = Item::Nothing,
                _ => {}
            }
        }
        Self::of(self.operations, INITIAL)
    }
}

impl Lab {
    /// Opens the history of a link, or the first built-in one if the link has none.
    ///
    /// # Errors
    /// Returns an error if the link is malformed or the history is invalid.
    pub fn of_fragment(fragment: &Fragment) -> Result<Self, BadLab> {
        let (mut name, mut operations, mut initial, mut order) = (None, None, INITIAL, Vec::new());
        for (key, value) in fragment.fields() {
            match key {
                "name" => name = Some(bivalent_wire::fragment::scenario_name(value)?),
                "ops" => {
                    let all = value.split(';').filter(|text| !text.is_empty());
                    operations = Some(all.map(operation).collect::<Result<Vec<_>, _>>()?);
                }
                "initial" => {
                    initial = Item::read(value).ok_or_else(|| BadLab::Operation(clip(value)))?;
                }
                "order" => order = places(value)?,
                _ => {}
            }
        }
        let named = name.as_deref().and_then(built_in);
        let Some(operations) = operations else {
            return Ok(Self::of(named.unwrap_or(&gallery::BUILT_IN[0]).sheet()));
        };
        if let Some(place) = order.iter().find(|place| **place as usize >= operations.len()) {
            return Err(BadLab::Place(*place as usize));
        }
        // Keep the name only if the operations are exactly those of the built-in history.
        let is_so = |named: &&BuiltIn| named.operations() == operations && initial == INITIAL;
        let name = named.filter(is_so).map(|it| it.name.to_owned());
        Ok(Self::of(Sheet { name, operations, initial, order }.checked()?))
    }

    /// Salvages a damaged link: opens the operations that can be read.
    ///
    /// # Errors
    /// Returns an error if there are too many operations or they mix object types.
    pub fn mend(fragment: &Fragment) -> Result<Self, BadLab> {
        let wrong = match Self::of_fragment(fragment) {
            Ok(lab) => return Ok(lab),
            Err(wrong) => wrong,
        };
        let texts = fragment.fields().filter(|(key, _)| *key == "ops");
        let all = texts.flat_map(|(_, value)| value.split(';'));
        let mut sheet = Sheet::of(all.filter_map(|text| operation(text).ok()).collect(), INITIAL);
        // Of two overlapping operations, the later one is dropped.
        while let Some([_, other]) = sheet.overlap() {
            sheet.operations.remove(other);
        }
        Ok(Self { lacks: Some(wrong), ..Self::of(sheet.checked()?) })
    }

    /// Imports a history file. If it is too large to draw, shows a prefix or the conflicting
    /// operations.
    ///
    /// # Errors
    /// Returns an error if the file cannot be read as a history.
    pub fn import(text: &str) -> Result<Self, BadLab> {
        let (sheet, imported) = import::sheet(read(text, None)?);
        Ok(Self { imported: Some(imported), ..Self::of(sheet) })
    }

    fn of(now: Sheet) -> Self {
        Self { now, done: Vec::new(), undone: Vec::new(), lacks: None, imported: None }
    }

    /// Applies an edit, written as in the grammar of this module.
    ///
    /// # Errors
    /// Returns an error if the edit is malformed or makes the history invalid. The history is then
    /// unchanged.
    pub fn act(&mut self, act: &str) -> Result<(), BadLab> {
        let (goes_on, text) = act.strip_prefix('~').map_or((false, act), |text| (true, text));
        let (verb, rest) = text.split_once('.').unwrap_or((text, ""));
        let mut next = Sheet { name: None, ..self.now.clone() };
        let operations = &mut next.operations;
        let count = operations.len();
        let place = |text: &str| {
            let place = text.parse().map_err(|_| BadLab::Act(clip(act)))?;
            if place < count { Ok(place) } else { Err(BadLab::Place(place)) }
        };
        match verb {
            "add" => {
                operations.push(operation(rest)?);
                next.settle(count, None);
            }
            "set" => {
                let (which, what) = rest.split_once('.').unwrap_or((rest, ""));
                let place: usize = place(which)?;
                let was = std::mem::replace(&mut operations[place], operation(what)?);
                next.settle(place, Some(&was));
            }
            "remove" => {
                let place = place(rest)?;
                operations.remove(place);
                next.order.clear();
            }
            "share" => {
                let object = match rest {
                    "register" => Object::Register,
                    "queue" => Object::Queue,
                    "lock" => Object::Lock,
                    _ => return Err(BadLab::Act(clip(act))),
                };
                next = next.sharing(object);
            }
            "order" => {
                next.order = places(rest)?;
                next.order.iter().try_for_each(|it| place(&it.to_string()).map(|_| ()))?;
                next.name = self.now.name.clone();
            }
            _ => return Err(BadLab::Act(clip(act))),
        }
        let before = std::mem::replace(&mut self.now, next.checked()?);
        if !goes_on || self.done.is_empty() {
            self.done.push(before);
        }
        self.undone.clear();
        // Proposing an order does not change the imported history.
        self.imported = self.imported.take().filter(|_| verb == "order");
        Ok(())
    }

    pub fn undo(&mut self) {
        if let Some(before) = self.done.pop() {
            self.undone.push(std::mem::replace(&mut self.now, before));
        }
    }

    pub fn redo(&mut self) {
        if let Some(after) = self.undone.pop() {
            self.done.push(std::mem::replace(&mut self.now, after));
        }
    }

    /// Returns the link that opens exactly this history.
    pub fn link(&self, form: Form) -> String {
        let Sheet { name, operations, initial, order } = &self.now;
        let name = name.as_ref().map(|name| format!("name={name}"));
        let operations: Vec<String> = operations.iter().map(OperationView::text).collect();
        let initial = (*initial != INITIAL).then(|| format!("initial={initial}"));
        let order: Vec<String> = order.iter().map(u32::to_string).collect();
        let order = (!order.is_empty()).then(|| format!("order={}", order.join("-")));
        let operations = Some(format!("ops={}", operations.join(";")));
        let fields: Vec<String> =
            [name, operations, initial, order].into_iter().flatten().collect();
        write(form, NAME, &fields)
    }

    pub fn view(&self, language: Language) -> LabView {
        let named = self.now.name.as_deref().and_then(built_in);
        let (title, about) = named.map_or((OWN, OWN_ABOUT), |named| (named.title, named.about));
        let about = match &self.lacks {
            None => about.say(language).to_owned(),
            Some(wrong @ BadLab::File(_)) => {
                let why = wrong.explain(language);
                say!(
                    language,
                    "Some of this link is left out: {why}.",
                    "这个链接的一部分被略去：{why}。"
                )
            }
            Some(_) => READ_IN_PART.say(language).to_owned(),
        };
        let (title, about) = match &self.imported {
            Some(imported) => (imported.title(language), imported.about(language)),
            None => (title.say(language).to_owned(), about),
        };
        let record = self.now.record();
        let imported = self.imported.as_ref();
        let told = |place| imported.and_then(|it| it.told(place, language));
        let operations =
            self.now.operations.iter().enumerate().map(|(place, operation)| OperationView {
                told: told(place).unwrap_or_else(|| record.told(place, language)),
                may_return: self.now.may_return(place),
                ..operation.clone()
            });
        LabView {
            title,
            about,
            scenario: self.now.name.clone(),
            link: offer(|form| self.link(form)),
            object: self.now.object(),
            initial: self.now.initial.clone(),
            operations: operations.collect(),
            zones: self.now.zones(&record, language),
            proposed: self.now.order.clone(),
            clients: imported.map(Imported::clients).unwrap_or_default(),
            is_drawn: imported.is_none_or(Imported::is_drawn),
            listed: imported.map(|it| it.listed(language)).unwrap_or_default(),
            lanes: self.lanes(&record, language),
            weaker: match imported {
                Some(imported) => imported.weaker(language),
                None => self.now.weaker(&record, language),
            },
            can_undo: !self.done.is_empty(),
            can_redo: !self.undone.is_empty(),
        }
    }

    /// Returns the verdicts. For an imported and unedited history they cover the whole file.
    fn lanes(&self, record: &Record, language: Language) -> Vec<OrderView> {
        let Some(imported) = &self.imported else { return self.now.lanes(record, language) };
        let proposed = (!self.now.order.is_empty()).then(|| self.now.proposed(record, language));
        imported.lanes(language).into_iter().chain(proposed).collect()
    }

    /// Returns the status of each consistency model by name, for evaluating conditions.
    pub fn statuses(&self) -> Vec<(String, Status)> {
        let (record, language) = (self.now.record(), Language::English);
        let lanes = self.lanes(&record, language).into_iter();
        lanes
            .chain(self.now.weaker(&record, language))
            .map(|lane| (lane.name, lane.status))
            .collect()
    }

    /// Returns the history in the form that the checkers and exports take.
    pub fn record(&self) -> Record {
        self.now.record()
    }
}

/// Converts the operations of a run into the form that the checkers and exports take.
pub fn record(operations: Vec<OperationView>) -> Record {
    Sheet::of(operations, INITIAL).record()
}

/// Returns a link that opens these operations in the editor, or `None` if the editor cannot
/// represent them.
pub fn link_of(operations: Vec<OperationView>) -> Option<String> {
    let fits = |one: &OperationView| OperationView::read(&one.text()).is_some();
    if operations.is_empty() || !operations.iter().all(fits) {
        return None;
    }
    let lab = Lab::of(Sheet::of(operations, INITIAL).checked().ok()?);
    Some(offer(|form| lab.link(form)))
}

/// Parses an operation such as `1.w5.10-25`.
fn operation(text: &str) -> Result<OperationView, BadLab> {
    OperationView::read(text).ok_or_else(|| BadLab::Operation(clip(text)))
}

/// Parses distinct indices such as `0-2-1`.
fn places(text: &str) -> Result<Vec<u32>, BadLab> {
    let all: Result<Vec<u32>, _> =
        text.split('-').filter(|it| !it.is_empty()).map(str::parse).collect();
    let all = all.map_err(|_| BadLab::Act(clip(text)))?;
    let is_new = |(at, place): (usize, &u32)| !all[..at].contains(place);
    if all.len() <= MOST_OPERATIONS && all.iter().enumerate().all(is_new) {
        Ok(all)
    } else {
        Err(BadLab::Act(clip(text)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn open(link: &str) -> Result<Lab, BadLab> {
        Lab::of_fragment(&Fragment::read(link).expect("it is a link"))
    }

    #[test]
    fn every_built_in_history_is_what_it_is_called() {
        for scenario in gallery(Language::English).scenarios {
            let lab = open(&scenario.link).expect("it can be read");
            let view = lab.view(Language::English);
            assert_eq!(view.title, scenario.title);
            let stands = lab.statuses();
            for expected in &scenario.expect {
                let found = stands.iter().find(|(name, _)| *name == expected.lane);
                assert_eq!(found.map(|it| it.1), Some(expected.verdict), "{}", scenario.link);
            }
        }
    }

    #[test]
    fn a_drag_is_one_gesture_and_a_changed_history_is_the_readers_own() {
        let mut lab = open("#v1/history?name=stale-read").expect("it is built in");
        let first = lab.link(Form::Readable);
        lab.act("set.1.1.r0.12-25").expect("it can be moved");
        lab.act("~set.1.1.r0.5-25").expect("it can be moved on");
        assert_eq!(lab.view(Language::English).title, OWN.en);
        assert_eq!(lab.statuses()[0].1, Status::Holds);
        let last = lab.link(Form::Readable);
        lab.undo();
        assert_eq!(lab.link(Form::Readable), first);
        lab.redo();
        assert_eq!(lab.link(Form::Readable), last);
        for bad in [
            "",
            "add",
            "add.24.w1.0-5",
            "add.0.w.0-5",
            "order.0-0",
            "add.0.w1.7-5",
            "remove.7",
            "set.0",
        ] {
            assert!(lab.act(bad).is_err(), "{bad}");
        }
        assert_eq!(lab.link(Form::Readable), last, "nothing was changed");
    }

    #[test]
    fn a_client_does_one_thing_at_a_time() {
        let both = "#v1/history?ops=0.w1.0-10;0.r0.2-8";
        let error = open(both).expect_err("they overlap").to_string();
        assert!(error.contains("`0.w1.0-10` and `0.r0.2-8`"), "{error}");
        assert_eq!(
            Lab::mend(&Fragment::read(both).expect("a link")).expect("one").now.operations.len(),
            1
        );
        let mut lab = open("#v1/history?ops=0.w1.0-10;1.r0.15-25;0.w2.12-20").expect("it is right");
        // An operation dropped on another of the same client shifts to the next free interval.
        lab.act("set.1.0.r0.5-15").expect("there is room later");
        assert_eq!(lab.now.operations[1].text(), "0.r0.21-31");
        lab.act("add.0.w3.3-4").expect("there is room later");
        assert_eq!(lab.now.operations[3].text(), "0.w3.32-33");
        // A dragged end stops at the neighbouring operation.
        lab.act("set.0.0.w1.0-14").expect("it is shortened");
        assert_eq!(lab.now.operations[0].text(), "0.w1.0-11");
        lab.act("set.2.0.w2.3-20").expect("it begins later");
        assert_eq!(lab.now.operations[2].text(), "0.w2.12-20");
    }

    #[test]
    fn what_is_linearizable_is_sequentially_consistent_too() {
        for (operations, holds) in [
            ("0.w1.0-10;0.r0.10-20", false),
            ("0.w1.0-10;0.r1.10-20", true),
            ("0.w1.0-10;0.r1.10-20;1.r0.10-20", true),
        ] {
            let lab = open(&format!("#v1/history?ops={operations}")).expect("it can be read");
            let is_so: Vec<bool> = lab.statuses().iter().map(|it| it.1 == Status::Holds).collect();
            assert_eq!(is_so[..2], [holds, holds], "{operations}");
        }
    }

    #[test]
    fn a_read_during_a_write_may_return_either() {
        let lab = open("#v1/history?ops=0.w1.0-20;1.r1.5-10").expect("it can be read");
        let view = lab.view(Language::English);
        assert_eq!(view.operations[1].may_return, [0, 1].map(Item::Number));
    }

    #[test]
    fn whatever_clients_share_can_be_turned_into_something_else_and_back() {
        let mut lab = open("#v1/history?name=stale-read").expect("it is built in");
        for (object, link) in [
            ("queue", "ops=0.e1.0-10;1.d0.15-25"),
            ("lock", "ops=0.l.0-10;1.u.15-25"),
            ("register", "ops=0.w1.0-10;1.r.15-25"),
        ] {
            lab.act(&format!("share.{object}")).expect("it can be shared");
            assert_eq!(lab.link(Form::Readable), format!("#v1/history?{link}"));
        }
        assert_eq!(lab.act("add.0.e1.0-5"), Err(BadLab::Mixed));
    }

    #[test]
    fn a_proposed_order_is_judged_as_it_grows_and_travels_with_the_link() {
        let mut lab = open("#v1/history?name=new-then-old").expect("it is built in");
        for (order, status, said) in [
            ("1", Status::Violated, "client 1 read 1: not possible"),
            ("0", Status::Pending, "Operations left: 2"),
            ("0-1-2", Status::Violated, "client 2 read 0: not possible"),
            (
                "2-0-1",
                Status::Holds,
                "not the order of real time: client 1 read 1, and only later client 2 read 0",
            ),
        ] {
            lab.act(&format!("order.{order}")).expect("it can be proposed");
            let link = lab.link(Form::Readable);
            let view = open(&link).expect("it can be read").view(Language::English);
            let lane = view.lanes.last().expect("there are lanes");
            assert_eq!((lane.name.as_str(), lane.status), ("proposed", status), "{link}");
            assert!(lane.why.contains(said), "{link}: {}", lane.why);
        }
        let lab = open("#v1/history?name=either&ops=0.w1.0-30;1.r0.4-12;2.r1.8-22&order=1-0-2");
        let view = lab.expect("it can be read").view(Language::English);
        assert!(view.lanes[2].why.contains("is linearizable"), "{}", view.lanes[2].why);
        assert!(open("#v1/history?ops=0.w1.0-30&order=3").is_err());
    }

    #[test]
    fn of_a_damaged_link_what_can_be_read_is_shown() {
        let link = Fragment::read("#v1/history?ops=0.w1.0-20;1.r1.5-").expect("it is a link");
        assert_eq!(Lab::mend(&link).expect("some of it").now.operations.len(), 2);
        let link = Fragment::read("#v1/history?ops=0.w1.0-20;1.r1").expect("it is a link");
        let lab = Lab::mend(&link).expect("some of it");
        assert_eq!((lab.now.operations.len(), lab.lacks.is_some()), (1, true));
        let link = "#v1/history?ops=0.w1.0-20;0.r1.10-30;1.r1.5-9";
        let lab = Lab::mend(&Fragment::read(link).expect("it is a link")).expect("some of it");
        let view = lab.view(Language::English);
        assert_eq!(view.operations.len(), 2);
        assert!(
            view.about.contains("0.w1.0-20") && view.about.contains("0.r1.10-30"),
            "{}",
            view.about
        );
    }
}
