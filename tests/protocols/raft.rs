//! Tests a session's explanations, warnings and progress verdicts for Raft and Multi-Paxos.

use bivalent::check::VerdictStatus;
use bivalent::session::{Link, import, open_at_link_step};
use bivalent::wire::RunView;
use bivalent::words::Language;

fn view_in(link: &str, language: Language) -> RunView {
    let read = Link::read(&format!("#v1/{link}")).unwrap_or_else(|error| panic!("{link}: {error}"));
    open_at_link_step(read).expect("it opens").view(language)
}

fn view(link: &str) -> RunView {
    view_in(link, Language::English)
}

/// These links have the check digests of an earlier version of Raft, which behaved differently.
#[test]
fn old_links_name_the_step_from_which_they_differ() {
    for (link, step) in [
        (
            "raft?n=3&crashes=amnesia.lost.lost.lost&do=60:crash.2;recover.2&at=2000&d=183b.ac0b.1f22.c4e0.5542.6341",
            63,
        ),
        (
            "raft?n=4&snapshots=1&members=3&do=60:cut.0-3;ask.0.replace.2;70:cut.0-1;cut.0-2;heal.0-3;81:crash.0;fire.3-2;\
             300:ask.3.remove.0&at=300&d=e0ea.e922.4953.66a7.c39f.2ea5",
            96,
        ),
        (
            "raft?n=3&seed=2&pre-vote=on&do=7:hold.1-2;40:cut.2-0;66:next.1-2&at=66&d=2d69.ccd0.4a69.e1dd",
            66,
        ),
    ] {
        let old = view(link);
        assert!(
            old.warnings[0].contains(&format!("differ from step {step} on")),
            "{:?}",
            old.warnings
        );
        let renewed = view(old.link.trim_start_matches("#v1/"));
        assert!(renewed.warnings.iter().all(|it| !it.contains("differ")), "{:?}", renewed.warnings);
    }
}

#[test]
fn old_run_files_name_the_step_from_which_they_differ() {
    let file = r#"{"format": "bivalent-run", "version": 1, "scenario": {"protocol": "raft",
        "parameters": {"n": "3", "seed": "2", "pre-vote": "on"}, "do": ["7:hold.1-2", "40:cut.2-0", "66:next.1-2"],
        "at": 66, "checks": ["2d69", "ccd0", "4a69", "e1dd"]}}"#;
    let warnings = import(file).expect("it opens").view(Language::Chinese).warnings;
    assert!(warnings[0].contains("早期版本从第 66 步起不同"), "{warnings:?}");
}

#[test]
fn old_links_with_delayed_refusals_replay_unchanged() {
    let link =
        "raft?seed=3&loss=200&dup=200&reorder=300&storm=40&at=2000&d=16bb.3623.3315.3215.3c96.3973";
    assert_eq!(view(link).warnings, Vec::<String>::new());
}

#[test]
fn vote_and_append_rejections_are_explained() {
    for (run, english, chinese) in [
        (
            "logs=1/11/1&do=fire.0-1;next.0-1&at=2",
            "its log is more up to date",
            "它的日志比候选人的新",
        ),
        (
            "do=fire.0-1;fire.2-1;next.2-2;next.0-1&at=4",
            "it has voted for p2",
            "它在本任期已投票给 p2",
        ),
        (
            "do=fire.0-1;fire.1-1;fire.1-2;next.0-1&at=4",
            "it is already in term 2",
            "它已处于任期 2",
        ),
        (
            "logs=1/11/1&pre-vote=on&do=fire.0-1;next.0-1&at=2",
            "its log is more up to date",
            "它的日志比候选人的新",
        ),
        (
            "logs=11/11/1&do=fire.0-1;next.0-1;next.1-1;next.0-4&at=4",
            "it lacks entry 2 of term 1 (its log is shorter)",
            "它没有任期 1 的条目 2",
        ),
        (
            "logs=12/12/11&do=fire.0-1;next.0-1;next.1-1;next.0-4&at=4",
            "it lacks entry 2 of term 2 (its entry at that index has term 1)",
            "它没有任期 2 的条目 2",
        ),
    ] {
        let link = format!("raft?n=3&schedule=async&{run}");
        let description = view(&link).happened;
        assert!(
            description.contains(" rejects p")
                && description.contains(&format!(", because {english}")),
            "{link}: {description}"
        );
        let description = view_in(&link, Language::Chinese).happened;
        assert!(
            description.contains(" 拒绝 p") && description.contains(&format!("，因为{chinese}")),
            "{link}: {description}"
        );
    }
    let granted = view("raft?n=3&schedule=async&do=fire.0-1;next.0-1&at=2").happened;
    assert!(!granted.contains("rejects"), "{granted}");
}

#[test]
fn accepted_append_names_its_entries() {
    let link = "raft?n=3&schedule=async&logs=11/11/11&do=fire.0-1;next.0-1;next.1-1;next.0-4&at=4";
    let description = view(link).happened;
    let expected = "p2 accepts AppendEntries from p0 (term 2, entries 3–4, prevLogTerm 1)";
    assert!(description.starts_with(expected), "{description}");
}

#[test]
fn leader_shows_next_index_and_match_index() {
    let view = view("raft?n=3&schedule=async&do=fire.0-1;next.0-1;next.1-1;next.0-3;next.1-2&at=5");
    let field = |p: usize, name: &str| {
        view.processes[p].state.iter().find(|it| it.name == name).map(|it| &*it.value)
    };
    assert_eq!(field(0, "nextIndex"), Some("p1: 3, p2: 1"));
    assert_eq!(field(0, "matchIndex"), Some("p1: 2, p2: 0"));
    assert_eq!(field(1, "nextIndex"), None);
}

#[test]
fn committed_entry_is_safe_while_a_later_one_is_overwritten() {
    let view = view(
        "raft?n=3&schedule=async&commands=0&no-op=off&do=fire.1-1;next.1-2;next.2-1;ask.1.command.1;next.1-6;next.2-2;\
         ask.1.command.2;fire.2-3;next.2-3;next.0-1;ask.2.command.3&at=11",
    );
    let line = &view.summary.expect("Raft has one").parts[1].lines[0].text;
    assert!(line.starts_with("entry 1 of term 1: no"), "{line}");
}

#[test]
fn implausible_initial_logs_run_with_a_warning() {
    for (link, expected) in [
        ("raft?logs=12/12/1/1/1/12/12", "7 initial logs, but the number of servers is 5"),
        ("multi-paxos?n=3&logs=1/1/1/2", "4 initial logs, but the number of servers is 3"),
        ("raft?n=3&logs=1/2/3", "cannot arise in Raft: no leader of term 3"),
        ("raft?n=3&logs=11/12/13", "cannot arise in Raft: no leader of term 3"),
        ("raft?n=5&members=3&logs=1/2/3", "cannot arise"),
    ] {
        let warnings = view(link).warnings;
        assert!(warnings.len() == 1 && warnings[0].contains(expected), "{link}: {warnings:?}");
    }
    for link in ["raft?logs=1/2/3", "raft?n=3&logs=11/11/2/", "multi-paxos?n=3&logs=1/2/3"] {
        assert_eq!(view(link).warnings, Vec::<String>::new(), "{link}");
    }
}

#[test]
fn progress_counts_members_and_what_others_have_committed() {
    use VerdictStatus::{Holds, Impossible, Pending};
    for (link, status, why) in [
        (
            "raft?n=3&crashes=stop&do=60:crash.1;crash.2;ask.0.command.7&at=300",
            Impossible,
            "Never at p0:",
        ),
        (
            "raft?crashes=stop&do=60:crash.0;crash.1;crash.2;ask.3.command.7&at=300",
            Impossible,
            "Never at p3 and p4:",
        ),
        ("raft?n=3&crashes=stop&do=60:crash.1;crash.2&at=300", Holds, "No command is waiting"),
        (
            "raft?n=3&do=60:crash.1;crash.2;ask.0.command.7&at=300",
            Pending,
            "Still pending at p0, p1 and p2: the leader p0 needs a quorum to commit entry 3 (p1 and p2 down).",
        ),
        // The leader can still remove the stopped server, after which it alone is a majority.
        (
            "raft?n=2&crashes=stop&do=60:crash.1;ask.0.command.7&at=100",
            Pending,
            "Still pending at p0: the leader p0 needs a quorum",
        ),
        (
            "raft?n=2&crashes=stop&do=60:crash.1;ask.0.command.7;100:ask.0.remove.1&at=100",
            Holds,
            "entry 4.",
        ),
        (
            "raft?n=3&do=60:split.0&at=600",
            Pending,
            "Still pending at p0: p0 must catch up with the leader",
        ),
        ("raft?n=5&members=3&clients=log&at=1500", Holds, "No command is waiting"),
        ("raft?n=4&do=60:split.0-1&at=400", Holds, "No command is waiting"),
        (
            "multi-paxos?n=3&do=60:split.0;ask.2.command.7&at=600",
            Pending,
            "Still pending at p0: p0 must catch up with the leader",
        ),
        ("raft?n=3&at=0", Pending, "there is no leader"),
        ("raft?n=3&commands=0&no-op=off&at=200", Holds, "No command is waiting"),
        ("multi-paxos?n=3&commands=0&at=200", Holds, "No command is waiting"),
        ("multi-paxos?n=3&crashes=stop&do=60:crash.0;crash.1&at=200", Holds, "No command"),
        (
            "multi-paxos?n=3&crashes=stop&do=60:crash.0;crash.1;ask.2.command.7&at=200",
            Impossible,
            "Never at p2:",
        ),
        (
            "multi-paxos?n=3&crashes=stop&do=60:crash.0;crash.1;ask.2.command.7;ask.2.lead&at=200",
            Impossible,
            "Never at p2:",
        ),
        (
            "multi-paxos?n=3&do=60:crash.0;crash.1;ask.2.command.7;ask.2.lead&at=200",
            Pending,
            "there is no leader, and electing one takes a quorum (p0 and p1 down)",
        ),
        ("multi-paxos?n=3&crashes=stop&do=6:crash.0;crash.1&at=100", Impossible, "Never at p2:"),
    ] {
        let properties = view(link).properties;
        let property = properties.iter().find(|it| it.name == "progress").expect("it is judged");
        assert!(property.verdict == status && property.why.contains(why), "{link}: {property:?}");
    }
}
