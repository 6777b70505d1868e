//! Groups the commands in `bivalent --help`, which clap would print as one list.

use clap::Command;

/// The headings with their commands, the everyday ones first.
const GROUPS: [(&str, &[&str]); 5] = [
    ("Runs and programs", &["list", "run", "explore", "program", "explain"]),
    ("Figures and files", &["markdown", "export", "draw", "import", "check"]),
    ("Experiments", &["sweep", "merge", "adversary", "overlay", "figures"]),
    ("Teaching", &["mark", "lessons"]),
    ("Developing Bivalent", &["refute", "previews"]),
];

pub fn with_grouped_commands(parser: Command) -> Command {
    let mut groups = String::new();
    for (heading, names) in GROUPS {
        // A command of its own makes clap wrap the group at the terminal's width.
        let members = names.iter().filter_map(|name| parser.find_subcommand(name));
        let members = members.enumerate().map(|(nth, command)| command.clone().display_order(nth));
        let mut group = Command::new(heading)
            .subcommands(members)
            .disable_help_subcommand(true)
            .help_template("{name}:\n{subcommands}");
        groups += &format!("{}\n", group.render_help());
    }
    parser.help_template(format!(
        "{{about}}\n\n{{usage-heading}} {{usage}}\n\n{groups}Options:\n{{options}}{{after-help}}"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory;
    use std::collections::BTreeSet;

    #[test]
    fn every_command_is_in_a_group() {
        let parser = crate::Arguments::command();
        let all: BTreeSet<&str> = parser.get_subcommands().map(Command::get_name).collect();
        assert_eq!(all, GROUPS.iter().flat_map(|(_, names)| names.iter().copied()).collect());
    }
}
