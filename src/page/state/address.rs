//! The mapping between addresses and screens. It uses no browser APIs.

use super::{Dialog, Menu, Screen};
use bivalent_wire::EditorLink;
use bivalent_wire::link::fragment::LinkFragment;

/// The query parameters that say what to show.
pub const LESSON: &str = "lesson";
const BEAT: &str = "beat";
pub const EXERCISE: &str = "exercise";
/// The title of a sheet of exercises.
pub const TITLE: &str = "title";
const ALGORITHM: &str = "algorithm";
pub const TAB: &str = "tab";
/// The parameter of older links to a run of the home page. They are never stories.
const HOME: &str = "home";
/// The parameter of older links that asks for a story up to its outcome, shown at its poster.
pub const STORY: &str = "story";

/// The value of `tab` that names the workbench.
const WORKBENCH: &str = "play";

/// The value of `tab` that names the list of all lessons.
pub const LESSON_LIST: &str = "lessons";

/// The values of `tab` that name a list of the open run's algorithm.
const LISTS: [(&str, Menu); 4] = [
    ("lesson", Menu::Lessons),
    ("scenarios", Menu::Scenarios),
    ("bugs", Menu::Bugs),
    ("exercises", Menu::Challenges),
];

/// The values of `tab` to which the header of a static page links.
const DIALOGS: [(&str, Dialog); 5] = [
    ("algorithms", Dialog::Gallery),
    (LESSON_LIST, Dialog::Lessons),
    ("help", Dialog::Help),
    ("open", Dialog::OpenFile),
    ("share", Dialog::ShareCase),
];

/// The lesson that continues the home page.
const FIRST_LESSON: &str = "consensus";

const MAX_LESSON_ID_BYTES: usize = 40;

/// What an address names besides its link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Subject {
    #[default]
    Link,
    /// The page of an algorithm, by any of its names.
    Algorithm(String),
    Lesson(LessonAddress),
    /// The lesson of an algorithm, at the part that was read last.
    LessonOf(String),
    /// A challenge, or exercises that are separated by commas.
    Exercise(String),
}

/// A part of a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LessonAddress {
    pub id: String,
    /// The part's name, or its number from 1. Empty for the beginning.
    pub section: String,
    /// The algorithm from which the visitor came.
    pub algorithm: Option<String>,
}

impl LessonAddress {
    pub fn new(id: &str, section: &str) -> Self {
        Self { id: id.to_owned(), section: section.to_owned(), algorithm: None }
    }
}

/// The meaning of an address of the app.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Address {
    /// The screen that it asks for. A run that tells no story opens on [`Screen::Play`] instead.
    pub screen: Screen,
    pub subject: Subject,
    /// The list or dialog that opens above the screen. [`Self::query`] leaves it out.
    pub dialog: Option<Dialog>,
    /// The fragment with its `#`, or an empty string.
    pub link: String,
}

impl Address {
    pub fn of_link(screen: Screen, link: &str) -> Self {
        Self { screen, link: link.to_owned(), ..Self::default() }
    }

    pub fn of_challenge(name: &str, link: &str) -> Self {
        Self { subject: Subject::Exercise(name.to_owned()), ..Self::of_link(Screen::Play, link) }
    }

    pub fn of_lesson(part: LessonAddress) -> Self {
        Self { subject: Subject::Lesson(part), ..Self::of_link(Screen::Lesson, "") }
    }

    /// Reads an address. Only an arrival can be a story: the page writes links with titles and
    /// interventions too, and reloading one of those must not leave the user's own run.
    pub fn read(query: &dyn Fn(&str) -> Option<String>, fragment: &str, is_arrival: bool) -> Self {
        if let Some(id) = query(LESSON).filter(|id| is_lesson_id(id)) {
            let section = query(BEAT).unwrap_or_default();
            return Self::of_lesson(LessonAddress { id, section, algorithm: query(ALGORITHM) });
        }

        let link = if fragment.len() > 1 { fragment } else { "" };
        let tab = query(TAB).unwrap_or_default();
        let list = LISTS.iter().find(|(name, _)| *name == tab).map(|(_, menu)| Dialog::Menu(*menu));
        let dialog = DIALOGS.iter().find(|(name, _)| *name == tab).map(|(_, dialog)| *dialog);
        let subject = read_subject(query, link, list == Some(Dialog::Menu(Menu::Lessons)));

        let may_tell_story = is_arrival && tab.is_empty() && query(HOME).is_none();
        let screen = match subject {
            Subject::LessonOf(_) => Screen::Lesson,
            Subject::Link if EditorLink::read(link).is_some() => Screen::Editor,
            _ if tab == WORKBENCH => Screen::Workbench,
            Subject::Link if link.is_empty() && list.is_none() => Screen::Home,
            Subject::Link if may_tell_story => Screen::Story,
            _ => Screen::Play,
        };
        let list = list.filter(|_| screen != Screen::Lesson);
        Self { screen, subject, dialog: dialog.or(list), link: link.to_owned() }
    }

    /// Returns every query parameter that says what to show, with its value unless it is absent.
    pub fn query(&self) -> [(&'static str, Option<String>); 8] {
        let (mut lesson, mut section, mut exercise, mut algorithm) = (None, None, None, None);
        match self.subject.clone() {
            Subject::Link => {}
            Subject::Algorithm(name) => algorithm = Some(name),
            Subject::Lesson(part) => {
                (lesson, section, algorithm) = (Some(part.id), Some(part.section), part.algorithm);
            }
            Subject::LessonOf(name) => lesson = Some(name),
            Subject::Exercise(names) => exercise = Some(names),
        }
        [
            (LESSON, lesson),
            (BEAT, section.filter(|section| !section.is_empty())),
            (EXERCISE, exercise),
            (TITLE, None),
            (ALGORITHM, algorithm),
            (TAB, tab_of(self.screen).map(str::to_owned)),
            (HOME, None),
            (STORY, None),
        ]
    }

    /// True if both show the same run, on the simple screen or in the workbench.
    pub fn has_same_run(&self, other: &Self) -> bool {
        let shows_run = |it: &Self| matches!(it.screen, Screen::Play | Screen::Workbench);
        shows_run(self)
            && shows_run(other)
            && self.subject == other.subject
            && self.link == other.link
    }
}

/// A truncated link whose readable part is open. It stays in the address bar until the user changes
/// the run, because the link of that part would pass for the author's.
pub struct CutLink {
    pub received: String,
    /// The link of the part that was opened.
    pub opened: String,
}

impl CutLink {
    /// True if `link` is the part that was opened, at any step.
    pub fn stands_for(&self, link: &str) -> bool {
        is_same_run(&self.opened, link)
    }
}

/// True if two links differ at most in their current step.
pub(super) fn is_same_run(first: &str, second: &str) -> bool {
    let (Ok(first), Ok(second)) = (LinkFragment::read(first), LinkFragment::read(second)) else {
        return false;
    };
    let defines_run = |(key, _): &(&str, &str)| !matches!(*key, "at" | "d");
    first.name() == second.name()
        && first.fields().filter(defines_run).eq(second.fields().filter(defines_run))
}

/// Returns the value of `tab` that opens a screen, if it needs one.
pub fn tab_of(screen: Screen) -> Option<&'static str> {
    (screen == Screen::Workbench).then_some(WORKBENCH)
}

/// Returns the parameters that a fragment outdates if the user enters it over another. They name a
/// subject of their own.
pub fn outdated_by_fragment() -> [(&'static str, Option<&'static str>); 6] {
    [LESSON, BEAT, EXERCISE, TITLE, ALGORITHM, HOME].map(|name| (name, None))
}

fn read_subject(query: &dyn Fn(&str) -> Option<String>, link: &str, wants_lesson: bool) -> Subject {
    if let Some(names) = query(EXERCISE) {
        return Subject::Exercise(names);
    }
    let algorithm = match link {
        "" => query(ALGORITHM),
        _ => bare_name(link, "#").map(str::to_owned),
    };
    if !wants_lesson {
        return algorithm.map_or(Subject::Link, Subject::Algorithm);
    }

    // A link with settings or steps keeps its run.
    match algorithm.or_else(|| bare_name(link, "#v1/").map(str::to_owned)) {
        Some(name) => Subject::LessonOf(name),
        None if link.is_empty() => Subject::LessonOf(FIRST_LESSON.to_owned()),
        None => Subject::Link,
    }
}

/// Returns the name in a fragment that consists of nothing else, such as `#raft` or `#v1/2pc`.
pub fn bare_name<'a>(fragment: &'a str, prefix: &str) -> Option<&'a str> {
    let name = fragment.strip_prefix(prefix)?.trim_matches('/');
    let is_plain = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    (is_plain && !name.is_empty()).then_some(name)
}

/// True for a plain name. It becomes part of a file's address.
fn is_lesson_id(id: &str) -> bool {
    let is_plain = id.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    is_plain && (1..=MAX_LESSON_ID_BYTES).contains(&id.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    const RUN: &str = "#v1/paxos?n=3&do=crash.0&at=9";

    fn read(address: &str, is_arrival: bool) -> Address {
        let (query, fragment) = address.split_at(address.find('#').unwrap_or(address.len()));
        let pairs = || query.trim_start_matches('?').split('&').filter_map(|it| it.split_once('='));
        let value = |name: &str| Some(pairs().find(|(key, _)| *key == name)?.1.to_owned());
        Address::read(&value, fragment, is_arrival)
    }

    fn written(address: &Address) -> String {
        let pair = |(name, value): (&str, Option<String>)| Some(format!("{name}={}", value?));
        let pairs: Vec<_> = address.query().into_iter().filter_map(pair).collect();
        format!("?{}{}", pairs.join("&"), address.link)
    }

    #[test]
    fn cut_link_stands_for_its_run_until_that_changes() {
        let received = "#v1/pbft?begin&n=6&do=turn.0.equivocate".to_owned();
        let cut = CutLink { received, opened: "#v1/pbft?n=6".to_owned() };
        for link in ["#v1/pbft?n=6", "#v1/pbft?n=6&at=9&d=5f3c"] {
            assert!(cut.stands_for(link), "{link}");
        }
        for link in ["#v1/pbft?n=6&do=crash.0&at=1", "#v1/pbft", "#v1/raft?n=6"] {
            assert!(!cut.stands_for(link), "{link}");
        }
    }

    #[test]
    fn written_address_opens_the_same_screen() {
        for address in [
            Address::of_link(Screen::Home, ""),
            Address::of_link(Screen::Play, RUN),
            Address::of_link(Screen::Workbench, RUN),
            Address::of_link(Screen::Editor, &EditorLink::write("x = 1", None)),
            Address::of_challenge("paxos-no-majority", ""),
            Address::of_challenge("paxos-no-majority", RUN),
            Address::of_lesson(LessonAddress::new("log", "")),
            Address::of_lesson(LessonAddress::new("log", "catch-up")),
            Address::of_lesson(LessonAddress {
                algorithm: Some("kademlia".to_owned()),
                ..LessonAddress::new("dht", "kademlia")
            }),
        ] {
            assert_eq!(read(&written(&address), false), address);
        }
    }

    #[test]
    fn documented_addresses_open_their_screens() {
        let algorithm = |name: &str| Subject::Algorithm(name.to_owned());
        let lesson_of = |name: &str| Subject::LessonOf(name.to_owned());
        let list = |menu| Some(Dialog::Menu(menu));
        for (text, screen, subject, dialog) in [
            ("#", Screen::Home, Subject::Link, None),
            ("?tab=algorithms", Screen::Home, Subject::Link, Some(Dialog::Gallery)),
            ("?algorithm=raft", Screen::Play, algorithm("raft"), None),
            ("#raft", Screen::Play, algorithm("raft"), None),
            ("?algorithm=raft&tab=play", Screen::Workbench, algorithm("raft"), None),
            ("?tab=play#v1/raft", Screen::Workbench, Subject::Link, None),
            ("?tab=bugs#v1/raft", Screen::Play, Subject::Link, list(Menu::Bugs)),
            ("?tab=lesson#v1/raft", Screen::Lesson, lesson_of("raft"), None),
            ("?tab=lesson", Screen::Lesson, lesson_of(FIRST_LESSON), None),
            ("?tab=lesson#v1/raft?n=3", Screen::Play, Subject::Link, list(Menu::Lessons)),
            ("?story=1#v1/raft?do=crash.0", Screen::Story, Subject::Link, None),
            ("?home=1#v1/raft?do=crash.0", Screen::Play, Subject::Link, None),
            ("?tab=play#v1/write", Screen::Editor, Subject::Link, None),
            ("?tab=share#v1/write", Screen::Editor, Subject::Link, Some(Dialog::ShareCase)),
        ] {
            let address = read(text, true);
            assert_eq!((address.screen, address.subject), (screen, subject), "{text}");
            assert_eq!(address.dialog, dialog, "{text}");
        }
    }

    #[test]
    fn only_an_arrival_is_a_story() {
        assert_eq!(read(RUN, true).screen, Screen::Story);
        assert_eq!(read(RUN, false).screen, Screen::Play);
    }

    #[test]
    fn lesson_id_must_be_a_plain_name() {
        assert!(is_lesson_id("what-consensus-asks"));
        for bad in ["", "../index", "a/b", "a%2fb", "a.en", &"a".repeat(41)] {
            assert!(!is_lesson_id(bad), "{bad}");
        }
    }
}
