//! Searches a solution that calls `now()` with a racing clock.
//!
//! Clocks stand still in a search, so it never sees a deadline pass. With a racing clock, every
//! deadline passes at once. Only safety is checked, because no goal is owed under such a clock.

use super::program::ProgramTask;
use super::refusal::Refusal;
use crate::Link;
use bivalent_protocols::own;
use bivalent_wire::{WorldKind, say};

impl ProgramTask<'_> {
    /// Searches the program in `link`, if it reads its clock and the task lets waits be outlasted.
    pub(super) fn check_racing_clock(&self, link: &Link) -> Result<Option<Refusal>, String> {
        let language = self.language;
        let has_timeouts = self.faults.timeouts > 0;
        let has_pauses = self.worlds.iter().any(|world| world.kind == WorldKind::Slow);

        let mut link = link.clone();
        link.scenario.set(own::TASK_CLOCK.name, own::RACING_CLOCK).map_err(|it| it.to_string())?;
        let mut run = self.open(&link)?;
        if !(has_timeouts || has_pauses) || !run.search_scope(language).reads_clocks {
            return Ok(None);
        }

        // The simulated runs have had the real clock already.
        let search = self.run_rounds(&mut run, None)?;
        // A task without timeouts lets a solution give up at a deadline, which may violate validity.
        let finding = search.counterexample().filter(|it| it.is_conclusive());
        let finding = finding.filter(|it| has_timeouts || self.requires(&it.property));

        let with = |text: String| {
            say!(
                language,
                "If `now()` jumps far ahead between two steps: {text}",
                "如果 `now()` 在两步之间大幅前跳：{text}"
            )
        };
        Ok(finding.map(|it| Refusal::of_finding(&run, it, language).with_context(with)))
    }
}

#[cfg(test)]
mod tests {
    use crate::task::program::tests::grade_program;
    use crate::{Link, open_at_link_step};
    use bivalent_wire::fragment::pack;
    use bivalent_wire::words::Language::English;
    use bivalent_wire::{FaultBudget, TaskAttempt, VerdictStatus};

    /// A task for a server, p0, which may restart once. `SERVER` stands for the student's part.
    const TICKETS: &str = r#"
links: assume = "reliable"
crashes: assume = 1, "recover"
correct: assume = 1
tickets = []
SERVER
def on_ticket(sender, number):
    tickets.append(number)
def never_same_ticket(processes):
    return len(set(processes[1].tickets)) < len(processes[1].tickets)
def eventually_served(processes):
    return len(processes[1].tickets) > 0
"#;

    /// A right server, which issues a ticket 250 ms after each start.
    const WAITS: &str = r#"
count: disk = 0
started = 0
def on_start():
    if me == 0:
        started = now()
        set_timer("poll", 100)
def on_poll():
    if now() < started + 250:
        set_timer("poll", 100)
    else:
        count += 1
        send(1, "ticket", count)
"#;

    fn grade(server: &str, timeouts: u8) -> TaskAttempt {
        grade_with(server, FaultBudget { crashes: 1, timeouts, ..FaultBudget::default() })
    }

    fn grade_with(server: &str, faults: FaultBudget) -> TaskAttempt {
        let link = |it: &str| format!("#v1/own?n=2&code={}", pack(&TICKETS.replace("SERVER", it)));
        let condition = "eventually_served is holds".parse().expect("a condition");
        grade_program(&condition, faults, &link(WAITS), &link(server), English).expect("a task")
    }

    /// Returns the reason of a refusal, and the verdict that its link replays for its property.
    fn refusal(server: &str, timeouts: u8) -> (String, VerdictStatus) {
        let TaskAttempt { refused, failure, .. } = grade(server, timeouts);
        let why = refused.expect("a refusal");
        let shown = failure.expect(&why);
        let run = open_at_link_step(Link::read(&shown.link).expect("a link")).expect("it opens");
        let mut verdicts = run.verdicts(English).into_iter();
        (
            why,
            verdicts.find(|(name, _)| *name == shown.finding.property).expect("a verdict").1.status,
        )
    }

    #[test]
    #[ignore = "slow"]
    fn solution_may_wait_for_its_clock_and_rely_on_its_growth() {
        for server in [WAITS, &WAITS.replace("\"ticket\", count", "\"ticket\", now()")] {
            assert_eq!(grade(server, 2).refused, None, "{server}");
        }
    }

    #[test]
    #[ignore = "more"]
    fn reading_the_clock_hides_no_missed_goal() {
        let forgets_request = r#"
is_asked = False
def on_start():
    log(now())
    if me == 1:
        send(0, "ask")
def on_ask(sender):
    is_asked = True
    send(0, "serve")
def on_serve(sender):
    if is_asked:
        send(1, "ticket", 1)
"#;
        let (why, status) = refusal(forgets_request, 0);
        assert!(why.contains("eventually served"), "{why}");
        assert_ne!(status, VerdictStatus::Holds);
    }

    #[test]
    #[ignore = "more"]
    fn deadline_hides_no_violation_after_a_restart() {
        let (why, status) = refusal(&WAITS.replace("count: disk", "count"), 2);
        assert!(why.contains("never same ticket"), "{why}");
        assert_eq!(status, VerdictStatus::Violated);
    }

    #[test]
    #[ignore = "more"]
    fn racing_clock_passes_a_deadline_that_no_simulated_run_reaches() {
        let server = WAITS
            .replace("count: disk", "count")
            .replace("        count += 1\n", "        count = 1 if now() > 900_000 else now()\n");
        let (why, status) = refusal(&server, 2);
        assert!(why.starts_with("If `now()` jumps") && why.contains("never same ticket"), "{why}");
        assert_eq!(status, VerdictStatus::Violated);
    }

    #[test]
    #[ignore = "more"]
    fn simulation_has_no_crash_that_the_task_rules_out() {
        let forgets = WAITS.replace("count: disk", "count");
        assert_eq!(grade_with(&forgets, FaultBudget::default()).refused, None);
    }
}
