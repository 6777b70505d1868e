//! Grades one solution, submitted as a URL, against its task.

use super::GradedSubmission;
use super::tasks::Task;
use bivalent_playground::course::task::{LinkInterventions, grade};
use bivalent_playground::{Document, Link};
use bivalent_protocols::python;
use bivalent_wire::link::fragment::seal;
use bivalent_wire::words::{Language, LocalizedError, Phrase, join_sentences, list};
use bivalent_wire::{AnswerKey, TaskSpec, phrase};
use bivalent_wire::{Question, QuestionKind, Submission, TaskAttempt, without_question};
use serde::Serialize;
use sha2::{Digest, Sha256};

/// The longest run that is graded, in steps. It bounds the time that a malicious submission can
/// take.
const MAX_GRADED_STEPS: u32 = 20_000;
/// The work limit for grading a solution that simulates an overlay network, in batches of 100,000
/// steps.
const MAX_OVERLAY_BATCHES: u32 = 50;

const TRUNCATED: Phrase = phrase!(
    "The link was truncated or modified: ask for it again, as a file or through a channel that preserves long links.",
    "链接被截断或改动过：请让对方重新发送，可用文件，或用不会截断长链接的方式。"
);
const NO_QUESTION: Phrase = phrase!(
    "This is a run without a task. The link may be truncated, or the page's URL was copied instead of the solution.",
    "这只是一次运行，没有题目。可能链接末尾丢失，也可能复制的是地址栏，而不是解答。"
);
const ONLY_TASK: Phrase = phrase!(
    "This is the task, not a solution. Solve it, then click “Copy the link to hand in”.",
    "这是题目本身，不是解答。完成后点“复制要提交的链接”，得到的才是解答。"
);
const TOO_LONG: Phrase = phrase!(
    "The run exceeds the grading limit of 20,000 steps.",
    "这次运行超过了可评判的长度：20000 步。"
);
const OTHER_EDITION: Phrase = phrase!(
    "The link is for another edition of the exercise, and was graded by the assigned one.",
    "这个链接对应这道题的另一个版本，已按布置的版本评判。"
);
const NOT_MET: Phrase =
    phrase!("The run ends before the task is solved.", "运行结束时任务尚未完成。");

/// The result of grading a submitted solution.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Grade {
    Solved,
    NotSolved,
    /// The submitted URL is not a solution, or cannot be parsed.
    #[default]
    Unread,
}

impl Grade {
    pub fn title(self) -> Phrase {
        match self {
            Self::Solved => phrase!("solved", "已解决"),
            Self::NotSolved => phrase!("not solved", "未解决"),
            Self::Unread => phrase!("no solution", "没有解答"),
        }
    }
}

impl GradedSubmission {
    fn unread(why: String) -> Self {
        Self { why: Some(why), ..Self::default() }
    }
}

/// Returns the name with which a solution URL is signed, and a hash of the rest of the URL. URLs
/// with the same hash get the same grade.
pub fn signature_and_hash(link: &str) -> (String, [u8; 32]) {
    let mut question = Question::of_link(link);
    let solution = question.as_mut().ok().and_then(|it| it.as_mut()?.solution.as_mut());
    let signed = solution.map_or_default(|it| std::mem::take(&mut it.by));
    (signed, Sha256::digest(format!("{question:?} {}", without_question(link))).into())
}

/// Grades a solution URL against the `assigned` edition of the task that it contains, or else
/// against that task itself. Leaves the fields about the student and the task's number empty.
pub fn grade_solution(link: &str, assigned: &[Task], language: Language) -> GradedSubmission {
    let unread = |why: Phrase| GradedSubmission::unread(why.say(language).to_owned());
    let question = match Question::of_link(link) {
        Err(_) => return unread(TRUNCATED),
        Ok(None) => return unread(NO_QUESTION),
        Ok(Some(question)) => question,
    };
    let Some(Submission { start, answer, .. }) = question.solution.clone() else {
        return unread(ONLY_TASK);
    };
    let way = without_question(link);
    let parsed = match LinkInterventions::from_link(way) {
        Ok(parsed) => parsed,
        Err(error) => return GradedSubmission::unread(error.explain(language)),
    };

    // The answer to a question refers to the options that the student saw.
    let named = Task::new(question, &start);
    let is_task = matches!(named.question.asks, QuestionKind::Task(_));
    let edition = named.position_in(assigned).filter(|_| is_task).map(|index| &assigned[index]);
    let Task { question, start, key, .. } = edition.unwrap_or(&named);

    let mut judged = match &question.asks {
        QuestionKind::Answers(answers) => grade_answer(answers, answer, language),
        QuestionKind::Task(task) => {
            grade_run(task, start, way, &parsed, language).unwrap_or_else(GradedSubmission::unread)
        }
    };

    if *key != named.key {
        let why = judged.why.unwrap_or_default();
        judged.why = Some(join_sentences(&[&why, OTHER_EDITION.say(language)], language));
    }
    judged.named_task = Some(named.into());
    judged
}

fn grade_answer(answers: &AnswerKey, answer: String, language: Language) -> GradedSubmission {
    let given = answers.given(&answer);
    let texts = given.iter().filter_map(|index| answers.options.get(*index)).map(|it| &it.text);
    GradedSubmission {
        result: if answers.is_right(&given) { Grade::Solved } else { Grade::NotSolved },
        answer: if answers.is_typed { answer } else { list(language, texts) },
        ..GradedSubmission::default()
    }
}

/// Grades the link `way`, which has the `parsed` interventions, by a task that begins at `start`.
fn grade_run(
    task: &TaskSpec,
    start: &str,
    way: &str,
    parsed: &LinkInterventions,
    language: Language,
) -> Result<GradedSubmission, String> {
    let mut opened = open(way, language)?;
    let (steps, limit) = match &opened {
        Document::Run(run) => (run.current_step(), run.memory_limit_warning(language)),
        _ => (0, None),
    };

    // Grading a program would run it to the limit a second time.
    let attempt = match limit.is_some() && task.means.program.is_some() {
        true => TaskAttempt::default(),
        false => grade(task, start, &mut opened, language)?,
    };
    let unmet =
        (!attempt.solved).then(|| limit.unwrap_or_else(|| NOT_MET.say(language).to_owned()));
    let bounds = attempt.bounds.map(|it| it.description);
    let warning = opened.facts(language).warning().map(str::to_owned);
    let cause = attempt.failure.as_ref().and_then(|it| describe_cause(&it.link, language));
    let refused = attempt.refused.map(|why| match cause {
        Some(cause) => join_sentences(&[&why, &cause], language),
        None => why,
    });

    Ok(GradedSubmission {
        result: if attempt.solved { Grade::Solved } else { Grade::NotSolved },
        steps,
        acts: attempt.acts,
        means: attempt.means.into_iter().collect(),
        trace: match task.means.program {
            Some(_) => program(way).unwrap_or_default().into(),
            None => format!("{} {:?}", parsed.settings, parsed.acts).into(),
        },
        why: refused.or(unmet).or(bounds).or(warning),
        failing_run: attempt.failure.map(|it| seal(&it.link)),
        ..GradedSubmission::default()
    })
}

/// Returns the cause of the failure in the run that refutes a program.
fn describe_cause(link: &str, language: Language) -> Option<String> {
    let run = bivalent_playground::open_at_link_step(Link::read(link).ok()?).ok()?;
    Some(run.driver().find_causes(1, language).pop()?.text)
}

/// Returns the source of the user-defined protocol in a scenario URL, without comments.
fn program(link: &str) -> Option<String> {
    python::without_comments(Link::read(link).ok()?.scenario.settings.text_value(&python::CODE))
}

/// Opens a solution URL for grading, unless its run is too long.
fn open(link: &str, language: Language) -> Result<Document, String> {
    if Link::read(link).is_ok_and(|link| link.scenario.at > MAX_GRADED_STEPS) {
        return Err(TOO_LONG.say(language).to_owned());
    }
    let mut opened = Document::open(link).map_err(|error| error.to_string())?;
    if let Document::Overlay(overlay) = &mut opened {
        for _ in 0..MAX_OVERLAY_BATCHES {
            overlay.advance(100_000);
        }
        if !overlay.is_idle() {
            return Err(TOO_LONG.say(language).to_owned());
        }
    }
    Ok(opened)
}
