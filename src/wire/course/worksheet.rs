//! Worksheets: an ordered list of questions and tasks in one URL.
//!
//! ```text
//! worksheet = "#v1/sheet?of=" packed( title *( NL link ) )  ; each link is a question or a solution
//! ```

use super::question::{Question, QuestionError};
use crate::link::fragment::{DROPPED_AT_END, LinkFragment, pack, query_value, unpack};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

const NAME: &str = "sheet";
/// The maximum number of tasks in a worksheet.
pub const MAX_TASKS: usize = 50;
/// The maximum length of a title, in characters.
const MAX_TITLE_LENGTH: usize = 100;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Worksheet {
    pub title: String,
    /// The URL fragments of the tasks, including `#`.
    pub tasks: Vec<String>,
}

impl Worksheet {
    /// Parses a worksheet URL. Returns `None` for other URLs.
    ///
    /// # Errors
    /// Returns an error if the worksheet is malformed or truncated.
    pub fn of_link(link: &str) -> Result<Option<Self>, QuestionError> {
        let Some(fragment) = LinkFragment::read(link).ok().filter(|it| it.name() == NAME) else {
            return Ok(None);
        };
        let packed = fragment.fields().find(|(key, _)| *key == "of").map(|(_, packed)| packed);
        let text = packed.and_then(|packed| unpack(packed).ok()).ok_or(QuestionError)?;
        let mut lines = text.trim_end_matches('\n').split('\n').map(str::to_owned);
        let title = lines.next().unwrap_or_default();
        Self { title, tasks: lines.collect() }.validated().map(Some).ok_or(QuestionError)
    }

    /// Returns the worksheet's URL fragment, or `None` if it has no tasks, too many, or a task URL
    /// without a question.
    pub fn link(self) -> Option<String> {
        let Self { title, tasks } = self.validated()?;
        let mut text = [title].into_iter().chain(tasks).collect::<Vec<_>>().join("\n");
        // Programs that detect URLs in text drop trailing punctuation.
        while pack(&text).ends_with(DROPPED_AT_END) {
            text.push('\n');
        }
        Some(format!("#v1/{NAME}?of={}", pack(&text)))
    }

    /// Writes the query that opens built-in exercises: `?exercise=a,b&title=...`. An empty title is left out.
    pub fn query(names: &[&str], title: &str) -> String {
        let query = format!("?exercise={}", names.join(","));
        match title {
            "" => query,
            title => format!("{query}&title={}", utf8_percent_encode(title, NON_ALPHANUMERIC)),
        }
    }

    /// Parses the names of built-in exercises from a URL with an `?exercise=a,b` query and no
    /// fragment.
    pub fn names_in_address(address: &str) -> Option<Vec<String>> {
        let address = address.trim().trim_end_matches('#');
        let names = query_value(address, "exercise").filter(|_| !address.contains('#'))?;
        Some(names.split(',').filter(|name| !name.is_empty()).map(str::to_owned).collect())
    }

    fn validated(self) -> Option<Self> {
        let Self { title, tasks } = self;
        let asks = |link: &String| {
            link.starts_with('#')
                && !link.contains('\n')
                && matches!(Question::of_link(link), Ok(Some(_)))
        };
        let title = title.chars().map(|c| if c.is_control() { ' ' } else { c });
        let title = title.take(MAX_TITLE_LENGTH).collect::<String>().trim().to_owned();
        let is_whole = (1..=MAX_TASKS).contains(&tasks.len()) && tasks.iter().all(asks);
        is_whole.then_some(Self { title, tasks })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn worksheet_round_trips_and_rejects_truncation() {
        let task = |text: &str| {
            Question::task(text, "decided = 0").in_link("#v1/paxos?n=3").expect("it is complete")
        };
        let sheet =
            Worksheet { title: "第三周".to_owned(), tasks: vec![task("one"), task("two")] };
        let link = sheet.clone().link().expect("it is complete");
        assert_eq!(Worksheet::of_link(&link), Ok(Some(sheet.clone())));
        assert_eq!(Worksheet::of_link("#v1/paxos?n=3"), Ok(None));
        for end in "#v1/sheet?".len()..link.len() {
            assert_eq!(Worksheet::of_link(&link[..end]), Err(QuestionError), "{}", &link[..end]);
        }
        assert_eq!(Worksheet { tasks: vec!["#v1/paxos?n=3".to_owned()], ..sheet }.link(), None);
    }
}
