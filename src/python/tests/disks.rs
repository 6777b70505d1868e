//! Tests what a restart restores, and the warnings about variables on disk.

use bivalent_python::{Process, Stimulus, Value, compile};

/// Returns a process that has handled the input `go`.
fn after_go(source: &str, settings: &[Value]) -> Process {
    let mut process = Process::new(&compile(source).expect("it compiles"), 0, 3, settings);
    process.react(Stimulus::Input("go".into(), None));
    process
}

fn restarted(process: &Process) -> Process {
    process.after_crash(&process.disk())
}

fn value_of(process: &Process, name: &str) -> String {
    let index = process.program().variables.iter().position(|it| it.name == name);
    process.variables()[index.expect("a variable")].to_literal()
}

fn warned_lines(process: &Process) -> Vec<u32> {
    process.differences().iter().map(|(line, _)| *line).collect()
}

#[test]
fn top_level_sees_the_disk_after_a_restart() {
    for (top_level, first, later) in [
        ("x = len(rows) + step", "5", "6"),
        ("x = list(rows)", "[]", "[7]"),
        ("x = 0\nfor row in rows:\n    x += row", "0", "7"),
        ("def count():\n    return len(rows)\nx = count()", "0", "1"),
        ("x = decided", "None", "3"),
        // The initial value of a restored variable is not computed again.
        ("x: disk = 1 // (1 - len(rows))", "1", "1"),
    ] {
        let source = format!(
            "rows: disk = []\nstep: setting = 1\n{top_level}\n\
             def on_go():\n    rows.append(7)\n    decide(3)\n"
        );
        let process = after_go(&source, &[Value::Int(5)]);
        let again = restarted(&process);
        assert_eq!((&*value_of(&again, "x"), again.failure()), (later, None), "{top_level}");
        assert_eq!(value_of(&again.after_crash(&[]), "x"), first, "{top_level}");
        assert_eq!(warned_lines(&again), [0; 0], "{top_level}");
    }
}

#[test]
fn error_at_the_top_level_can_depend_on_the_disk() {
    let process =
        after_go("rows: disk = [1]\nlast = rows[-1]\ndef on_go():\n    rows.pop()\n", &[]);
    assert_eq!(restarted(&process).failure().map(|error| error.at.line), Some(2));
}

#[test]
fn restart_discards_what_the_top_level_writes_to_disk_and_warns() {
    let source = "rows: disk = {}\nrows['a'] = 100\ndef on_go():\n    rows['a'] -= 1\n";
    let process = after_go(source, &[]);
    assert_eq!(warned_lines(&process), [0; 0]);

    let again = restarted(&process);
    assert_eq!((&*value_of(&again, "rows"), warned_lines(&again)), ("{'a': 99}", vec![2]));

    let harmless = source.replace("rows['a'] = 100", "rows.setdefault('a', 100)");
    assert_eq!(warned_lines(&restarted(&after_go(&harmless, &[]))), [0; 0]);
}

#[test]
fn change_that_reaches_both_disk_and_memory_gets_a_warning() {
    let run = |body: &str| {
        let body = body.replace("; ", "\n    ");
        let source = format!("saved: disk = [[]]\nmemory = [[]]\nasync def on_go():\n    {body}\n");
        warned_lines(&after_go(&source, &[]))
    };
    assert_eq!(run("saved = memory; memory.append(1)"), [5]);
    assert_eq!(run("memory = saved; saved += [1]"), [5]);
    assert_eq!(run("saved = list(memory); memory[0].append(1)"), [5]);
    assert_eq!(run("memory = {'log': saved}; row = saved[0]; row.append(1)"), [6]);

    assert_eq!(run("saved = deepcopy(memory); memory[0].append(1)"), [0; 0]);
    assert_eq!(run("saved = memory; memory = memory + [1]"), [0; 0]);
    assert_eq!(run("row = saved[0]; row.append(1)"), [0; 0]);
}

#[test]
fn local_name_of_a_waiting_invocation_is_no_volatile_variable() {
    let source = "rows: disk = []\n\
                  async def keep(held):\n    await sleep(1)\n    print(held)\n\
                  def on_go():\n    spawn(keep(rows))\n    rows.append(1)\n";
    assert_eq!(warned_lines(&after_go(source, &[])), [0; 0]);
}
