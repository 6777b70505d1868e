//! Tests that a figure shows what its captions name, at the sizes at which it is published.

use bivalent::export::Film;
use bivalent::wire::ColourTheme;
use bivalent::words::Language::{self, Chinese, English};

/// Raft's leader is cut off, and both sides receive commands.
const CUT_OFF: &str = "#v1/raft?name=opening&do=32:split.3;ask.3.command.901;56:ask.0.command.902";

/// Checks that the last frame shows each of `commands` in a cell, in a column and on a phone.
fn assert_shown(link: &str, commands: &[&str], language: Language) {
    let film = Film::record(link, language).expect("a figure");
    let files = [Film::poster_file, Film::narrow_poster_file];
    for file in files.map(|file| file(&film, ColourTheme::Light)) {
        let svg = String::from_utf8_lossy(file.content.bytes());
        for command in commands {
            let is_shown = |word: &&str| svg.contains(&format!(">{word}{command}</text>"));
            assert!(
                ["", "cmd ", "命令 "].iter().any(is_shown),
                "{command} in {}: {link}",
                file.name
            );
        }
    }
}

#[test]
fn short_logs_show_every_command() {
    for (view, language) in
        [("network,logs", English), ("logs", English), ("network,logs", Chinese)]
    {
        let link = format!("{CUT_OFF};ask.0.command.903&at=110&fig-view={view}");
        assert_shown(&link, &["901", "902", "903"], language);
    }
}

#[test]
fn long_logs_show_the_command_of_the_outcome() {
    let commands: String = (903..=909).map(|number| format!(";ask.0.command.{number}")).collect();
    assert_shown(&format!("{CUT_OFF}{commands}&fig-view=network,logs"), &["909"], English);
}
