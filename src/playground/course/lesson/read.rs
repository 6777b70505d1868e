//! Parses a lesson file.

use super::error::LessonError;
use super::markdown::{inline_html, markdown_to_html};
use crate::Condition;
use crate::course::challenge::history_challenge_at;
use crate::gallery::comparisons::Comparison;
use crate::notation::recognize;
use bivalent_history::lab;
use bivalent_protocols::shared::challenge::{ChallengeSpec, LadderSpec};
use bivalent_wire::words::Language;
use bivalent_wire::{
    AnswerOption, Lesson, LessonSection, LessonTask, Prediction, SectionChallenge, SectionRole,
    TaskGoal,
};
use serde::de::DeserializeOwned;

/// The maximum line width of a lesson file, in columns (a Chinese character takes two). Lines with
/// a URL, and `numbered`, are exempt.
const MAX_COLUMNS: usize = 100;

/// The last step that `focus` can name.
const MAX_FOCUS_STEP: u32 = 10_000;

/// The keys that a section with a challenge may have. The challenge supplies the rest.
const KEYS_BESIDE_CHALLENGE: [&str; 7] =
    ["challenge", "rules", "properties", "view", "captions", "chapter", "replaces"];

/// A parsed lesson, with the data that only the build needs.
#[derive(Clone, Debug, PartialEq)]
pub struct ParsedLesson {
    pub lesson: Lesson,
    /// The position of the lesson in the list of lessons.
    pub order: u32,
    /// For each section, the condition that must hold after its run has played.
    pub shows: Vec<Option<String>>,
}

/// A line with its number.
type Line<'a> = (usize, &'a str);

/// Parses the file of the lesson `id`.
///
/// # Errors
/// Returns the first error in the file.
pub fn read(id: &str, text: &str) -> Result<ParsedLesson, LessonError> {
    let lines: Vec<Line<'_>> = text.lines().enumerate().map(|(i, line)| (i + 1, line)).collect();
    if let Some((line, _)) = lines.iter().find(|(_, line)| is_too_long(line)) {
        return Err(LessonError::at(*line, format!("longer than {MAX_COLUMNS} columns")));
    }
    let (head, rest) = front_matter(&lines)?;
    let mut lesson = Lesson { id: id.to_owned(), ..Lesson::default() };
    let mut order = 0;
    for (line, name, value) in head {
        match name {
            "title" => lesson.title = value.to_owned(),
            "about" => lesson.about = value.to_owned(),
            "minutes" => lesson.minutes = number(line, value)?,
            "order" => order = number(line, value)?,
            "numbered" => lesson.numbered = names(value),
            _ => {
                let what = "expected title, about, minutes, order or numbered";
                return Err(LessonError::at(line, what));
            }
        }
    }
    if lesson.title.is_empty() || lesson.about.is_empty() || lesson.minutes == 0 || order == 0 {
        return Err(LessonError::at(1, "the front matter needs title, about, minutes and order"));
    }
    let mut shows = Vec::new();
    for part in split(rest, "## ") {
        let (section, condition) = read_section(part)?;
        if lesson.sections.iter().any(|other| other.id == section.id) {
            let what = format!("duplicate section name {}", section.id);
            return Err(LessonError::at(part[0].0, what));
        }
        lesson.sections.push(section);
        shows.push(condition);
    }
    Ok(ParsedLesson { lesson, order, shows })
}

fn is_too_long(line: &str) -> bool {
    let is_exempt = ["run: ", "solution: ", "numbered: "].iter().any(|name| line.starts_with(name));
    let is_exempt = is_exempt || line.contains("](https://");
    let columns = |c: char| if c >= '\u{2e80}' { 2 } else { 1 };
    !is_exempt && line.chars().map(columns).sum::<usize>() > MAX_COLUMNS
}

fn number(line: usize, text: &str) -> Result<u32, LessonError> {
    text.parse().map_err(|_| LessonError::at(line, format!("`{text}` is not a number")))
}

/// Splits a list of names at its commas.
fn names(text: &str) -> Vec<String> {
    text.split([',', '，']).map(|name| name.trim().to_owned()).collect()
}

fn challenge(line: usize, name: &str) -> Result<SectionChallenge, LessonError> {
    let (ladder, index) = LadderSpec::locate(name)
        .ok_or_else(|| LessonError::at(line, format!("there is no challenge `{name}`")))?;

    // The file may use the name of a deleted challenge, but the page knows only the current one.
    let name = ladder.names().nth(index as usize).unwrap_or(name);
    Ok(SectionChallenge { name: name.to_owned(), ladder: ladder.name.to_owned(), index })
}

pub(super) fn spec_of(
    SectionChallenge { ladder, index, .. }: &SectionChallenge,
) -> Option<&'static ChallengeSpec> {
    match ladder.as_str() {
        lab::NAME => history_challenge_at(*index),
        _ => LadderSpec::named(ladder)?.challenge(*index),
    }
}

/// Returns the properties that a challenge's goal is about.
fn goal_properties(challenge: &SectionChallenge) -> Option<Vec<String>> {
    let goal: Condition = spec_of(challenge)?.condition.parse().ok()?;

    // An outcome says whether the processes get stuck, but names no property.
    let termination = goal.tests_outcome().then_some("termination");
    Some(goal.properties().chain(termination).map(str::to_owned).collect())
}

/// Parses the value of `properties`, which selects some of the `known` ones.
fn select_properties(
    line: usize,
    text: &str,
    known: &[String],
) -> Result<Vec<String>, LessonError> {
    let selected = if text == "none" { Vec::new() } else { names(text) };
    match selected.iter().find(|name| !known.contains(name)) {
        Some(name) => Err(LessonError::at(line, format!("no condition here names `{name}`"))),
        None => Ok(selected),
    }
}

/// Parses the name of a view, a figure or a role.
fn variant<T: DeserializeOwned>(line: usize, name: &str) -> Result<T, LessonError> {
    serde_json::from_value(name.into()).map_err(|error| LessonError::at(line, format!("{error}")))
}

/// Parses steps and ranges of steps, such as `2, 5-9`.
fn steps(line: usize, text: &str) -> Result<Vec<u32>, LessonError> {
    let mut steps = Vec::new();
    for item in text.split(',').map(str::trim) {
        let (first, last) = item.split_once('-').unwrap_or((item, item));
        let (first, last) = (number(line, first.trim())?, number(line, last.trim())?);
        if first > last || last > MAX_FOCUS_STEP {
            let what = format!("`{item}` is not a range of steps up to {MAX_FOCUS_STEP}");
            return Err(LessonError::at(line, what));
        }
        steps.extend(first..=last);
    }
    Ok(steps)
}

/// Parses a line of the form `name: value`.
fn field<'a>((line, text): Line<'a>) -> Option<(usize, &'a str, &'a str)> {
    let (name, value) = text.split_once(": ")?;
    Some((line, name, value.trim()))
}

type Fields<'a> = Vec<(usize, &'a str, &'a str)>;

/// Splits the file into the fields of its front matter (between two `---` lines) and the rest.
fn front_matter<'a, 'b>(
    lines: &'b [Line<'a>],
) -> Result<(Fields<'a>, &'b [Line<'a>]), LessonError> {
    let is_rule = |(_, text): &Line<'_>| *text == "---";
    let end = lines.iter().skip(1).position(is_rule).map(|index| index + 1);
    let begins = lines.first().is_some_and(is_rule);
    let Some(end) = end.filter(|_| begins) else {
        return Err(LessonError::at(1, "a lesson begins with front matter between two --- lines"));
    };
    let fields: Option<Fields<'_>> = lines[1..end].iter().map(|line| field(*line)).collect();
    let fields = fields.ok_or_else(|| LessonError::at(2, "expected lines of the form name: value"));
    Ok((fields?, &lines[end + 1..]))
}

/// Splits the lines into parts that each start with the prefix `heading`.
fn split<'a, 'b>(lines: &'b [Line<'a>], heading: &str) -> Vec<&'b [Line<'a>]> {
    let begins = |(i, (_, text)): (usize, &Line<'_>)| text.starts_with(heading).then_some(i);
    let starts: Vec<usize> = lines.iter().enumerate().filter_map(begins).collect();
    let ends = starts.iter().skip(1).copied().chain([lines.len()]);
    starts.iter().zip(ends).map(|(&start, end)| &lines[start..end]).collect()
}

/// Joins lines, and returns the text with the number of its first line.
fn text(lines: &[Line<'_>]) -> (String, usize) {
    let whole: Vec<&str> = lines.iter().map(|(_, text)| *text).collect();
    (whole.join("\n"), lines.first().map_or(0, |(line, _)| *line))
}

fn html_of(lines: &[Line<'_>]) -> Result<String, LessonError> {
    let (whole, line) = text(lines);
    markdown_to_html(&whole, line)
}

fn read_section(lines: &[Line<'_>]) -> Result<(LessonSection, Option<String>), LessonError> {
    let (line, heading) = lines[0];
    let (title, id) = heading
        .trim_start_matches("## ")
        .strip_suffix('}')
        .and_then(|heading| heading.split_once(" {#"))
        .ok_or_else(|| LessonError::at(line, "a section begins with ## Title {#name}"))?;
    let mut section =
        LessonSection { id: id.to_owned(), title: title.to_owned(), ..LessonSection::default() };
    let mut shows = None;
    let mut selection = None;
    let fields: Fields<'_> = lines[1..].iter().map_while(|line| field(*line)).collect();
    for &(line, name, value) in &fields {
        match name {
            "chapter" => section.chapter = Some(value.to_owned()),
            "role" => section.role = Some(variant(line, value)?),
            "replaces" => section.replaces = names(value),
            "challenge" => section.challenge = Some(challenge(line, value)?),
            "rules" => section.rules = names(value),
            "properties" => selection = Some((line, value)),
            "captions" if value == "none" => section.hides_captions = true,
            "run" => section.run = Some(value.to_owned()),
            "until" => section.until = Some(number(line, value)?),
            "does" => section.does = Some(value.to_owned()),
            "look" => section.look = Some(number(line, value)?),
            "shows" => shows = Some(value.to_owned()),
            "view" => section.focus.view = Some(variant(line, value)?),
            "tabs" => {
                let tabs = names(value).into_iter().map(|tab| variant(line, &tab));
                section.tabs = tabs.collect::<Result<_, _>>()?;
            }
            "figure" => section.figure = Some(variant(line, value)?),
            "comparison" if Comparison::named(value).is_none() => {
                return Err(LessonError::at(line, format!("there is no comparison `{value}`")));
            }
            "comparison" => section.comparison = Some(value.to_owned()),
            "focus" => section.focus.steps = steps(line, value)?,
            _ => {
                let what = "expected run, until, does, look, shows, view, tabs, figure, focus, \
                            comparison, challenge, rules, properties, `captions: none`, chapter, \
                            role or replaces";
                return Err(LessonError::at(line, what));
            }
        }
    }
    let rest = &lines[1 + fields.len()..];
    let sections = split(rest, "### ");
    let first = rest.iter().position(|(_, text)| text.starts_with("### ")).unwrap_or(rest.len());

    let mut introduction = &rest[..first];
    let has_diagram = match section.role {
        Some(SectionRole::Opening) => section.run.is_none(),
        Some(SectionRole::Closing) => {
            section.run.is_none() && diagram_start(introduction).is_some()
        }
        None => false,
    };
    if has_diagram {
        let (link, after) = diagram(line, introduction)?;
        (section.run, introduction) = (Some(link), after);
    }
    section.text = html_of(introduction)?;

    let may_ask = section.role == Some(SectionRole::Closing);
    let is_excluded = |section: &&[Line<'_>]| !may_ask || section[0].1 != "### predict";
    if section.role.is_some() && (section.plays() || sections.iter().any(is_excluded)) {
        let what = "`role` excludes until, does and ### headings, except predict in a closing";
        return Err(LessonError::at(line, what));
    }
    for part in sections {
        let (line, heading) = part[0];
        let body = &part[1..];
        match heading.trim_start_matches("### ") {
            "predict" => section.prediction = Some(prediction(line, body)?),
            "then" => section.then = Some(html_of(body)?),
            "do" => section.task = Some(task(line, body)?),
            "yours" => section.yours = Some(html_of(body)?),
            _ => return Err(LessonError::at(line, "expected predict, then, do or yours")),
        }
    }
    if section.text.is_empty() {
        return Err(LessonError::at(line, "a section begins with text"));
    }
    check_challenge_keys(line, &section, &fields)?;
    let goals = section.task.iter().flat_map(|task| &task.goals).map(|goal| &goal.condition);
    // `check` reports the conditions that do not parse.
    let conditions = shows.iter().chain(goals).filter_map(|text| text.parse::<Condition>().ok());
    for condition in conditions {
        section.properties.extend(condition.properties().map(str::to_owned));
    }
    section
        .properties
        .extend(section.challenge.as_ref().and_then(goal_properties).unwrap_or_default());
    if let Some((line, text)) = selection {
        section.properties = select_properties(line, text, &section.properties)?;
    }
    Ok((section, shows))
}

/// Returns the index of the Mermaid fence with which the lines begin, if they do.
fn diagram_start(lines: &[Line<'_>]) -> Option<usize> {
    let start = lines.iter().position(|(_, text)| !text.is_empty())?;
    (lines[start].1 == "```mermaid").then_some(start)
}

/// Reads the sequence diagram with which the section at `line` begins. Returns its link, and the
/// lines that follow it.
fn diagram<'a, 'b>(
    line: usize,
    lines: &'b [Line<'a>],
) -> Result<(String, &'b [Line<'a>]), LessonError> {
    let what = "expected a `run`, or text that begins with a Mermaid sequence diagram";
    let missing = || LessonError::at(line, what);
    let start = diagram_start(lines).ok_or_else(missing)?;
    let end = lines.iter().position(|(_, text)| *text == "```").ok_or_else(missing)?;

    let (source, first_line) = text(&lines[start + 1..end]);
    match recognize(&source, 0, Language::English).ok_or_else(missing)? {
        Ok(diagram) => Ok((diagram.link, &lines[end + 1..])),
        Err(error) => Err(LessonError::at(first_line, format!("in this diagram, {error}"))),
    }
}

/// Checks that the section at `line` has either a challenge or a run of its own.
fn check_challenge_keys(
    line: usize,
    section: &LessonSection,
    fields: &Fields<'_>,
) -> Result<(), LessonError> {
    if section.challenge.is_none() {
        let what = "only a section with a challenge has `rules` or `captions`";
        return match section.rules.is_empty() && !section.hides_captions {
            true => Ok(()),
            false => Err(LessonError::at(line, what)),
        };
    }

    if let Some((line, name, _)) = fields.iter().find(|it| !KEYS_BESIDE_CHALLENGE.contains(&it.1)) {
        return Err(LessonError::at(*line, format!("`challenge` excludes `{name}`")));
    }
    if section.prediction.is_some() || section.is_hands_on() || !section.linked_steps().is_empty() {
        let what = "`challenge` excludes predict, do, yours and links to steps";
        return Err(LessonError::at(line, what));
    }
    Ok(())
}

/// Splits off the items of a list, each with its continuation lines (indented by two spaces).
fn items<'a, 'b>(lines: &'b [Line<'a>]) -> (&'b [Line<'a>], Vec<&'b [Line<'a>]>) {
    let all = split(lines, "- ");
    let before = lines.iter().position(|(_, text)| text.starts_with("- ")).unwrap_or(lines.len());
    let of_item = |part: &'b [Line<'a>]| {
        let belongs = |(_, text): &Line<'_>| text.starts_with("  ");
        let length = 1 + part[1..].iter().take_while(|line| belongs(line)).count();
        &part[..length]
    };
    (&lines[..before], all.into_iter().map(of_item).collect())
}

fn prediction(line: usize, lines: &[Line<'_>]) -> Result<Prediction, LessonError> {
    let (question, items) = items(lines);
    let question = html_of(question)?;
    let options: Result<Vec<AnswerOption>, LessonError> = items.into_iter().map(choice).collect();
    let options = options?;
    let right = options.iter().filter(|option| option.right).count();
    if question.is_empty() || options.len() < 2 || right != 1 {
        let what = "a prediction needs a question and at least two answers, exactly one marked correct: - [x]";
        return Err(LessonError::at(line, what));
    }
    Ok(Prediction { question, options })
}

fn choice(lines: &[Line<'_>]) -> Result<AnswerOption, LessonError> {
    let (line, first) = lines[0];
    let marked = |mark| first.strip_prefix(mark);
    let (answer, right) = marked("- [x] ")
        .map(|answer| (answer, true))
        .or_else(|| marked("- [ ] ").map(|answer| (answer, false)))
        .ok_or_else(|| LessonError::at(line, "an answer begins with - [ ] or - [x]"))?;
    let reveal: Vec<Line<'_>> = lines[1..].iter().map(|(i, text)| (*i, text.trim())).collect();
    let reveal = html_of(&reveal)?;
    if reveal.is_empty() {
        return Err(LessonError::at(line, "an answer needs an explanation below it"));
    }
    Ok(AnswerOption { text: inline_html(answer, line)?, right, reveal })
}

fn task(line: usize, lines: &[Line<'_>]) -> Result<LessonTask, LessonError> {
    let (words, goals) = items(lines);
    let goals: Result<Vec<TaskGoal>, LessonError> = goals.into_iter().map(goal).collect();
    let fields = || lines.iter().filter_map(|line| field(*line));
    let named = |wanted| fields().find(|(_, name, _)| *name == wanted);
    let both = named("hint").zip(named("solution"));
    let ((at, _, hint), (_, _, solution)) =
        both.ok_or_else(|| LessonError::at(line, "a task needs hint: and solution:"))?;
    let task = LessonTask {
        text: html_of(words)?,
        goals: goals?,
        hint: inline_html(hint, at)?,
        solution: solution.to_owned(),
    };
    match task.text.is_empty() || task.goals.is_empty() {
        true => Err(LessonError::at(line, "a task needs text and conditions: - `...` description")),
        false => Ok(task),
    }
}

fn goal(lines: &[Line<'_>]) -> Result<TaskGoal, LessonError> {
    let (line, _) = lines[0];
    let (whole, _) = text(lines);
    let parts = whole.strip_prefix("- `").and_then(|rest| rest.split_once("` "));
    let what = "expected a condition and its description: - `decided = 5` description";
    let (condition, words) = parts.ok_or_else(|| LessonError::at(line, what))?;
    Ok(TaskGoal { condition: condition.to_owned(), text: inline_html(words, line)? })
}
