//! Tests the fenced block, and the command that turns the blocks of Markdown files into figures.
#![cfg(feature = "cli")]

use bivalent::wire::link::block::{self, Block};
use bivalent::wire::link::figure::Figure;
use bivalent::wire::link::fragment;
use bivalent::words::Language::English;
use proptest::prelude::*;
use std::fs;
use std::path::PathBuf;
use std::process::Command;

const LINK: &str = "#v1/commit?n=2&at=1";
const WHOLE: &str = "\
https://bivalent.example/#v1/commit?n=3&at=6
title: 100% sure: A & B #1
view: diagram
names: Ann, , Bo%2C Jr
values: 1:X, 2:Y
show:
loop: yes
lang: zh-Hans
autoplay: yes
2: 小博投票; 50%25
what if: What if Ann crashes/stops?
  after: 2
  do: crash.0;9:recover.0
  seed:
  3: Gone; for now.
  12: Back.
what if: What if Ann crashes/stops?
  K: 2
";

fn parse(text: &str) -> Block {
    Block::parse(text, English).expect("a valid block").0
}

#[test]
fn block_survives_being_a_link() {
    let trace = "#v1/diagram\ntitle: T\nwhat if:\nsequenceDiagram\n    A->>B: title: ```\n";
    let packed = format!("#v1z/{}&ask=P1E\n1: One\n", fragment::pack("paxos?do=3c0"));
    for text in [WHOLE, trace, &packed] {
        let block = parse(text);
        let link = block.address.clone() + &block.link();
        let mut again = Block::of_link(&link, English).expect("a valid link");
        again.attributes.clone_from(&block.attributes);
        assert_eq!(again.to_string(), text);
    }
    assert!(block::fenced(&parse(trace).to_string()).starts_with("````bivalent\n"));
    let figure = Figure::of_link(&parse(WHOLE).link());
    assert_eq!(figure.title.as_deref(), Some("100% sure: A & B #1"));
    assert_eq!(figure.names, ["Ann", "", "Bo, Jr"]);
}

#[test]
fn block_accepts_lines_as_people_type_them() {
    let typed = "  Names：甲，乙\r\n\r\n  link: v1/paxos?fig-names=X \r\n  What-if: Q\r\n  \tdo: crash.0; join\r\n  2：二";
    let clean = "#v1/paxos\nnames: 甲, 乙\n2: 二\nwhat if: Q\n  do: crash.0;join";
    assert_eq!(parse(typed), parse(clean));
}

proptest! {
    #[test]
    fn any_text_survives_being_a_block(text in "[a-c0-9%:：,，、;/&#=`~ -]{0,10}") {
        let text = format!("x{text}x");
        let mut block = parse(WHOLE);
        block.figure.title = Some(text.clone());
        block.figure.names = vec![text.clone(); 2];
        block.figure.values = vec![(1, text.clone())];
        block.figure.set_caption(1, &text);
        block.figure.what_ifs.iter_mut().flatten().for_each(|it| it.question.clone_from(&text));
        prop_assert_eq!(parse(&block.to_string()), block);
    }
}

/// A temporary folder in which the command runs.
pub struct Site(pub PathBuf);

impl Site {
    pub fn new(name: &str) -> Self {
        let path = std::env::temp_dir().join(format!("bivalent-{}-md-{name}", std::process::id()));
        fs::create_dir_all(path.join("sub")).expect("a temporary folder");
        Self(path)
    }

    pub fn write(&self, file: &str, content: impl AsRef<[u8]>) {
        let path = self.0.join(file);
        fs::create_dir_all(path.parent().expect("a folder")).expect("a writable folder");
        fs::write(path, content).expect("a writable folder");
    }

    pub fn read(&self, file: &str) -> String {
        String::from_utf8_lossy(&fs::read(self.0.join(file)).expect(file)).into_owned()
    }

    /// Runs the command, checks its exit code, and returns all that it printed.
    pub fn run(&self, arguments: &str, code: i32) -> String {
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        command.current_dir(&self.0).arg("markdown").args(arguments.split(' '));
        let output = command.output().expect("the command starts");
        let printed =
            String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
        assert_eq!(output.status.code(), Some(code), "{printed}");
        printed
    }

    pub fn figures(&self) -> Vec<String> {
        let files = fs::read_dir(self.0.join("out/figures")).expect("a folder").flatten();
        let names = files.map(|file| file.file_name().to_string_lossy().into_owned());
        names.filter(|name| !name.starts_with('.') && name != "embed.js").collect()
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        fs::remove_dir_all(&self.0).ok();
    }
}

fn fenced(lines: &str) -> String {
    format!("```bivalent\n{lines}\n```\n")
}

#[test]
fn only_blocks_are_replaced() {
    // `@` stands for the link in a source, and for the figure in a result.
    let changed = [
        ("a  \n\n```bivalent\n@\n```\n\n\tb", "a  \n\n@\n\n\tb"),
        ("\u{feff}~~~~ Bivalent {x}\n@\n~~~~~", "\u{feff}@"),
        ("a\n```bivalent\n@\n```\n---\n", "a\n\n@\n\n---\n"),
        ("1. ```bivalent\n   @\n   ```\n   b\n", "1. @\n\n   b\n"),
        ("-\n  ```bivalent\n  @\n  ```\n", "-\n  @\n"),
        ("> 1.  \n>    ```bivalent\n>    @\n>    ```\n", "> 1.  \n>    @\n"),
        ("> - a\n>   ```bivalent\n>   @\n>   ```\n>   b\n", "> - a\n>   \n>   @\n>\n>   b\n"),
        ("```bivalent\n@\n```\n```bivalent\n@\n```\n", "@\n\n@\n"),
        ("---\n```bivalent\n@\n```\n\n---\n", "---\n\n@\n\n---\n"),
    ];
    let unchanged = [
        "````markdown\n```bivalent\nx\n```\n````\n",
        "<!--\n```bivalent\nx\n```\n-->\n```bivalently\nx\n```\n",
        "\u{feff}---\nabout: |\n  ```bivalent\n  x\n  ```\n---\n",
        "",
    ];
    let site = Site::new("shapes");
    let convert = |source: &str| {
        site.write("a.md", source.replace('@', LINK));
        site.run("a.md --out out --no-script --home /", 0);
        site.read("out/a.md")
    };
    let figure = convert("```bivalent\n@\n```");
    assert!(
        figure.starts_with("<div><bivalent-run src=\"#v1/commit?begin&amp;n=2&amp;at=1&amp;.end\""),
        "{figure}"
    );
    for (source, expected) in changed.into_iter().chain(unchanged.map(|it| (it, it))) {
        for newline in ["\n", "\r\n", "\r"] {
            let result = convert(&source.replace('\n', newline)).replace(&figure, "@");
            assert_eq!(result, expected.replace('\n', newline));
        }
    }
}

#[test]
fn only_changed_figures_are_made_again() {
    let site = Site::new("cache");
    let titled = |title| fenced(&format!("https://a.example/b/?tab=play{LINK}\ntitle: {title}"));
    site.write("a.md", titled("One") + &titled("Two"));
    site.write("b.md", titled("One"));
    assert!(site.run("a.md b.md --out out", 0).contains("b.md (figures: 0 made, 1 unchanged)"));
    let first = site.read("out/a.md");
    assert_eq!(first.matches("<script src=\"https://a.example/b/embed.js\"").count(), 1);
    assert!(site.figures().iter().all(|file| first.contains(&format!("\"./figures/{file}\""))));
    assert!(site.run("a.md --out out", 0).contains("0 made, 2 unchanged"));
    assert_eq!(site.read("out/a.md"), first);
    fs::remove_file(site.0.join("out/figures").join(&site.figures()[0])).expect("a file");
    assert!(site.run("a.md --out out", 0).contains("1 made, 1 unchanged"));

    site.write("out/figures/photo.svg", "");
    site.write("a.md", titled("Three"));
    site.run("a.md --out out", 0);
    assert_eq!(site.figures().len(), 7, "only the figure Two is deleted");
    assert!(site.run("a.md --out out --lang zh-Hans", 0).contains("生成 1 张"));
}

#[test]
fn unchanged_page_follows_every_option() {
    let site = Site::new("options");
    site.write("a.md", fenced(LINK) + "```mermaid\nsequenceDiagram\nA->>B: hi\n```\n");
    let options = [
        "--mermaid",
        "--home https://a.example",
        "--figures-url /f",
        "--no-script",
        "--theme dark",
        "--narrow",
        "--lang zh-Hans",
    ];

    site.run("a.md --out out", 0);
    let plain = site.read("out/a.md");
    for option in options {
        site.run(&format!("a.md --out out {option}"), 0);
        assert_ne!(site.read("out/a.md"), plain, "{option}");
        site.run("a.md --out out", 0);
        assert_eq!(site.read("out/a.md"), plain, "{option}");
    }
}

#[test]
fn replaced_figure_is_deleted_unless_it_is_used_or_edited() {
    let site = Site::new("replaced");
    let convert = |posts: &[(&str, &str)]| {
        for (file, title) in posts {
            site.write(file, fenced(&format!("{LINK}\ntitle: {title}")));
        }
        let files: Vec<&str> = posts.iter().map(|(file, _)| *file).collect();
        site.run(&format!("{} --out out --home /", files.join(" ")), 0);
    };
    let holders = |title: &str| holders(&site, title);

    convert(&[("a.md", "Alpha")]);
    convert(&[("a.md", "Beta"), ("b.md", "Alpha")]);
    assert_eq!(holders("Alpha").len(), 4, "the figure has moved to another post");

    // Any file keeps a figure, but a repository only remembers it.
    fs::rename(site.0.join("out/b.md"), site.0.join("out/figures/by-hand.txt")).expect("a file");
    site.write("out/.git/packed", site.read("out/a.md"));
    convert(&[("a.md", "Gamma")]);
    assert_eq!([holders("Alpha").len(), holders("Beta").len()], [5, 0]);

    let retouched = holders("Gamma").remove(0);
    site.write(&format!("out/figures/{retouched}"), "Gamma, retouched");
    convert(&[("a.md", "Delta")]);
    assert_eq!(holders("Gamma"), [retouched]);
}

/// Returns the files in the folder `figures` that contain a text.
fn holders(site: &Site, text: &str) -> Vec<String> {
    let mut files = site.figures();
    files.push(".bivalent.json".to_owned());
    files.retain(|file| site.read(&format!("out/figures/{file}")).contains(text));
    files
}

#[test]
fn figure_that_no_page_names_is_deleted_by_any_run() {
    let site = Site::new("unnamed");
    let post = |title: &str| fenced(&format!("{LINK}\ntitle: {title}"));
    site.write("b.md", "No figure");
    site.write("out/b.md/README", "A page cannot replace this folder.");
    site.write("wrong.md", fenced("x"));

    for (arguments, code, is_page_deleted) in [
        ("a.md b.md --force", 3, false),
        ("renamed.md", 0, true),
        ("wrong.md", 2, true),
        ("missing.md", 2, true),
    ] {
        site.write("a.md", post("Secret"));
        site.run("a.md --out out", 0);
        let mut old = holders(&site, "Secret");
        assert_eq!(old.pop().as_deref(), Some(".bivalent.json"));

        site.write("a.md", post("Public"));
        site.write("renamed.md", post("Public"));
        if is_page_deleted {
            fs::remove_file(site.0.join("out/a.md")).expect("a file");
        }
        let printed = site.run(&format!("{arguments} --out out"), code);
        assert_eq!(holders(&site, "Secret"), [""; 0], "{arguments}");
        for file in old {
            assert!(printed.contains(&format!("deleted out/figures/{file}")), "{printed}");
        }
    }
}

#[test]
fn figure_that_an_earlier_version_has_lost_track_of_is_deleted() {
    let site = Site::new("earlier-index");
    let hash = "fjKnKbEibtEnDygqjGMFTQmya8nsU+ppdxzjgVjfreg=";
    let index = r#"{
        "figures": {"commit-0123456789ab": {
            "recording": {"name": "commit-0123456789ab", "description": "Secret", "heights": [1, 1]},
            "title": "Secret", "steps": [0, 1], "remark": null, "files": ["commit-0123456789ab.svg"]}},
        "files": {
            "figures/commit-0123456789ab.svg": {"hash": "@"},
            "a.md": {"hash": "@", "source": "../a.md", "figures": ["commit-0123456789ab"], "recipe":
                {"inputs": "", "programs": {}, "block_count": 1, "is_standalone": true, "verdicts": ""}}}}"#;
    site.write("out/figures/.bivalent.json", index.replace('@', hash));
    site.write("out/figures/commit-0123456789ab.svg", "Secret");
    site.write("out/a.md", "Secret");

    site.write("a.md", "New");
    site.run("a.md --out out", 0);
    assert_eq!((holders(&site, "Secret"), site.read("out/a.md")), (vec![], "New".to_owned()));
}

#[test]
#[cfg(unix)]
fn interrupted_build_can_be_run_again() {
    let site = Site::new("interrupted");
    let post = |title: &str| fenced(&format!("{LINK}\ntitle: {title}"));
    site.write("a.md", post("First"));
    site.run("a.md --out out", 0);

    // The command waits for a reader of the second page, after it has written the first.
    site.write("a.md", post("Second"));
    site.write("b.md", "No figure");
    let pipe = site.0.join("out/b.md");
    assert!(Command::new("mkfifo").arg(&pipe).status().expect("it starts").success());
    let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
    command.current_dir(&site.0).args(["markdown", "a.md", "b.md", "--out", "out", "--force"]);
    let mut child = command.spawn().expect("the command starts");
    while !site.read("out/a.md").contains("Second") {
        assert!(child.try_wait().expect("a child").is_none());
        std::thread::yield_now();
    }
    child.kill().and_then(|()| child.wait()).expect("it ends");
    fs::remove_file(pipe).expect("a pipe");

    site.write("a.md", post("Third"));
    site.run("a.md b.md --out out", 0);
    assert_eq!([holders(&site, "First").len(), holders(&site, "Second").len()], [0, 0]);
}

#[test]
fn figures_without_a_public_host_bring_their_script() {
    let site = Site::new("standalone");
    for address in ["", "http://127.0.0.1:8080/"] {
        site.write("a.md", fenced(&format!("{address}{LINK}")));
        assert!(!site.run("a.md --out out", 0).contains("Warning"));

        let page = site.read("out/a.md");
        assert!(page.starts_with("<div><script src=\"./figures/embed.js\""), "{page}");
        assert!(!page.contains("href") && !page.contains("127.0.0.1"), "{page}");
        assert!(site.read("out/figures/embed.js").contains("const IS_STANDALONE = true;"));
    }

    site.write("out/figures/embed.js", "Somebody else's script");
    assert!(site.run("a.md --out out", 2).contains("embed.js was edited"));

    site.run("a.md --out hosted --home /app/", 0);
    site.run("a.md --out gifs --format gif", 0);
    for folder in ["hosted", "gifs"] {
        assert!(!site.0.join(folder).join("figures/embed.js").exists(), "{folder}");
    }
}

#[test]
fn gif_links_to_its_run() {
    let site = Site::new("gif");
    site.write("a.md", fenced(&format!("{LINK}\n1: [One]")));
    site.run("a.md --out out --format gif --narrow --home https://a.example --figures-url /f", 0);
    let [file] = &site.figures()[..] else { panic!("one file") };
    let link = fragment::seal(&format!("{LINK}&notes=1:%5BOne%5D"));
    let end = format!("](/f/{file})](https://a.example/{link})\n");
    assert!(site.read("out/a.md").ends_with(&end), "{}", site.read("out/a.md"));
    assert!(site.read(&format!("out/figures/{file}")).starts_with("GIF89a"));
}

#[test]
fn errors_name_their_file_and_line() {
    let site = Site::new("errors");
    for (lines, line, reason) in [
        ("title: T", 4, "needs a link"),
        ("title: T\n#v1/paxis", 6, "no protocol `paxis`"),
        ("@\n\ntitel: T", 7, "no setting `titel`"),
        ("@\nview: logs", 6, "not available"),
        ("@\ntime: up", 6, "`time` must be across or down"),
        ("@\nshow: luck", 6, "no property `luck`"),
        ("@\nhide: p1, commit, comit", 6, "no `comit` to hide"),
        ("@\nhide: p2", 6, "no `p2` to hide"),
        ("@\nhide: p1\nnames: p1, p2", 6, "`@1` (p1), `@2` (p2)"),
        ("@\n1: A\n1: B", 7, "twice"),
        ("title: T\nsequenceDiagram\nA->>B: hi\nnonsense", 8, "nonsense"),
        ("@\n@", 6, "one link"),
        ("@\nwhat if: Q\ndo: crash.0", 6, "indented"),
        ("@\nwhat if: Q\n  do: crush.0", 6, "crush"),
    ] {
        site.write("a.md", format!("---\na: b\n---\n{}", fenced(&lines.replace('@', LINK))));
        let message = site.run("a.md --out out", 2);
        assert!(
            message.contains(&format!("a.md:{line}: ")) && message.contains(reason),
            "{message}"
        );
    }
    site.write("a.md", fenced("x") + "```bivalent\n#v1/paxos\n");
    site.write("b.md", b"\xc4\xe3\xba\xc3");
    site.write("c.md", fenced(&format!("{LINK}\nto: 1\n2: Late")));
    let message = site.run("a.md b.md c.md --out out", 2);
    for part in [
        "a.md:1: ",
        "a.md:4: this block has no closing",
        "b.md: it is not UTF-8",
        "Warning: c.md:4: ",
    ] {
        assert!(message.contains(part), "{message}");
    }
    assert_eq!(["a.md", "c.md"].map(|file| site.0.join("out").join(file).exists()), [false, true]);
}

const PROGRAM: &str = "processes: assume = 1\ndef on_start():\n    log(\"first\")\n";

#[test]
fn changed_program_makes_its_figure_again() {
    let site = Site::new("program");
    site.write("sub/a.md", fenced("code/a.py"));
    site.write("sub/code/a.py", PROGRAM);
    assert!(site.run("sub/a.md --out out", 0).contains("1 made"));
    site.write("sub/code/a.py", format!("\u{feff}{}", PROGRAM.replace('\n', "\r\n")));
    assert!(site.run("sub/a.md --out out", 0).contains("0 made"));
    site.write("sub/code/a.py", PROGRAM.replace("first", "second"));
    assert!(site.run("sub/a.md --out out", 0).contains("1 made"));
    site.write("sub/code/a.py", PROGRAM.replace("log", "lug"));
    assert!(site.run("sub/a.md --out out", 2).contains("a.md:2:1: code/a.py:3: "));
    site.write("sub/a.md", fenced("#v1/commit?n=3\nat: 8\ndo: 2:recover.1"));
    let message = site.run("sub/a.md --out out --home /", 0);
    assert!(message.contains("a.md:4: ") && message.contains("not possible"), "{message}");
}

#[test]
fn no_program_is_read_from_another_folder() {
    let site = Site::new("outside");
    site.write("b.py", PROGRAM);
    let mut names = vec!["../b.py".to_owned()];
    #[cfg(unix)]
    {
        use std::os::unix::fs::symlink;
        symlink("../b.py", site.0.join("sub/link.py")).expect("a writable folder");
        symlink("..", site.0.join("sub/up")).expect("a writable folder");
        let absolute = site.0.join("b.py").display().to_string();
        names.extend(["link.py".to_owned(), "up/b.py".to_owned(), absolute]);
    }
    for name in names {
        site.write("sub/a.md", fenced(&name));
        let message = site.run("sub/a.md --out out", 2);
        assert!(message.contains(&format!("a.md:2: {name}: it is outside")), "{message}");
    }
}

#[test]
fn no_source_is_overwritten() {
    let site = Site::new("sources");
    site.write("a.md", fenced(LINK));
    site.write("sub/a.md", "Another");
    for arguments in
        ["a.md --out .", "a.md --out new/..", "a.md sub/a.md --out sub", "a.md --out . --force"]
    {
        assert!(site.run(arguments, 2).contains("would overwrite the source"));
    }
    assert!(site.run("a.md a.mdx --html --out out", 2).contains("would both become"));
    assert!(site.run("a.md --out a.md", 3).contains("cannot write"));
    assert_eq!([site.read("a.md"), site.read("sub/a.md")], [fenced(LINK), "Another".to_owned()]);
}

#[test]
fn only_unedited_output_of_the_same_source_is_replaced() {
    let site = Site::new("owners");
    let refused = |arguments: &str, file: &str, reason: &str| {
        let before = site.read(file);
        let message = site.run(arguments, 2);
        assert!([file, reason, "--force"].iter().all(|part| message.contains(part)), "{message}");
        assert_eq!(site.read(file), before);
    };
    site.write("sub/a.md", fenced(LINK));
    site.write("a.md", "By hand\n");
    site.write("a.html", "By hand\n");
    refused("sub/a.md --out .", "a.md", "not written by");
    refused("a.md --out . --html", "a.html", "not written by");
    assert!(!site.0.join("figures").exists());

    site.run("sub/a.md --out out", 0);
    refused("a.md --out out", "out/a.md", "was made from");
    site.write("out/a.md", site.read("out/a.md") + "A correction");
    refused("sub/a.md --out out", "out/a.md", "was edited");

    site.run("sub/a.md --out out --force", 0);
    let [edited, missing] = [0, 1].map(|index| format!("out/figures/{}", site.figures()[index]));
    site.write(&edited, "Retouched");
    fs::remove_file(site.0.join(missing)).expect("a file");
    refused("sub/a.md --out out", &edited, "was edited");
}

#[test]
fn output_is_recognized_after_a_checkout_a_move_and_a_lost_index() {
    let site = Site::new("recognized");
    let convert = |file: &str, text: &str| {
        site.write(file, text);
        site.run(&format!("{file} --out out"), 0);
        assert_eq!(site.read("out/a.md"), text);
    };
    convert("sub/a.md", "One\n");
    site.write("out/a.md", "One\r\n");
    convert("./sub/../sub/a.md", "Two\n");
    fs::remove_dir_all(site.0.join("sub")).expect("a folder");
    convert("moved/a.md", "Three\n");
    fs::remove_dir_all(site.0.join("out/figures")).expect("a folder");
    convert("moved/a.md", "Three\n");
    convert("moved/a.md", "Four\n");
}

#[test]
fn pages_of_an_older_index_are_replaced() {
    let site = Site::new("older");
    site.write("out/figures/.bivalent.json", r#"{"figures":{},"pages":{"a.md":[],"b.md":[]}}"#);
    for page in ["a.md", "b.md", "c.md"] {
        site.write(page, "New");
        site.write(&format!("out/{page}"), "Old");
    }
    site.run("a.md --out out", 0);
    site.run("b.md c.md --out out", 2);
    assert_eq!(
        ["out/a.md", "out/b.md", "out/c.md"].map(|page| site.read(page)),
        ["New", "New", "Old"]
    );
}

#[test]
fn pages_keep_their_paths_below_the_common_folder() {
    let site = Site::new("paths");
    let pages = [("index.md", "./"), ("a/index.md", "../"), ("b/c/index.md", "../../")];
    for (page, _) in pages {
        site.write(&format!("sub/{page}"), fenced(LINK));
    }
    site.run("sub/a/index.md ./sub/b/c/index.md sub/a/../index.md sub/index.md --out out", 0);
    for (page, up) in pages {
        let address = format!("\"{up}figures/{}\"", site.figures()[0]);
        assert!(site.read(&format!("out/{page}")).contains(&address), "{page}");
    }
}

#[test]
fn parallel_calls_share_a_folder() {
    let site = &Site::new("parallel");
    for (text, expected) in [("One", "1 made"), ("Two", "1 unchanged")] {
        std::thread::scope(|scope| {
            for post in 0..4 {
                site.write(&format!("{post}.md"), fenced(&format!("{LINK}\ntitle: {post}")) + text);
                scope.spawn(move || {
                    assert!(site.run(&format!("{post}.md --out out"), 0).contains(expected))
                });
            }
        });
    }
}

#[test]
fn block_that_cannot_be_converted_stops_its_page_unless_it_is_quoted() {
    let site = Site::new("skipped");
    for (source, line) in [
        ("!!! note\n\n    ```bivalent\n    x\n    ```\n", Some(3)),
        ("    ```bivalent\n    x\n    ```\n", Some(1)),
        ("=== \"Tab\"\r\n\t~~~ Bivalent\r\n\tx\r\n\t~~~\r\n", Some(2)),
        ("> <details>\n> ```bivalent\n> x\n> ```\n", Some(2)),
        ("````{note}\n```bivalent\nx\n```\n````\n", Some(2)),
        ("\u{feff}```{.bivalent}\nx\n```\n", Some(1)),
        ("````markdown\n```bivalent\nx\n```\n````\n", None),
        ("<!--\n```bivalent\nx\n```\n-->\n", None),
        ("---\nabout: |\n  ```bivalent\n---\n```bivalent``` is a command.\n", None),
        ("-  ```bivalent\n   #v1/commit?n=2&at=1\n   ```\n", None),
    ] {
        site.write("a.md", source);
        let message = site.run("a.md --out out --home /", if line.is_some() { 2 } else { 0 });
        assert_eq!(site.0.join("out/a.md").exists(), line.is_none(), "{source}");
        match line {
            Some(line) => {
                assert!(message.contains(&format!("a.md:{line}: this block cannot")), "{source}");
            }
            None => assert!(!message.contains("Warning"), "{source}"),
        }
    }
}

#[test]
fn warnings_of_runs_are_repeated_by_markdown_and_export() {
    let site = Site::new("warnings");
    for (lines, line, reason, formats) in [
        ("@&d=1234", 2, "differs", &["text", "poster", "player --to 2"][..]),
        ("@&do=drop.0-9\nlang: zh-Hans", 2, "not possible", &["json", "panels"]),
        ("#v1/commit?n=2&do=3:drop.0-9\nto: 1", 2, "not possible", &["animated-svg"]),
        ("@\nto: 1\n2: Late", 4, "“Late” of step 2 is not shown", &["svg", "player"]),
        ("@\n90: Late", 3, "“Late” of step 90 is not shown", &["poster"]),
        ("@\npoint at 20: Late", 3, "“Late” of step 20 is not shown", &["poster"]),
        ("#v1/history?ops=0.w1.0-4\n2: Late", 3, "the figure ends at step 1", &["svg"]),
        ("#v1/chord?nodes=20\n90: Late", 3, "“Late” of step 90 is not shown", &["poster"]),
        ("@\nwhat if: Q\n  do: drop.0-9", 3, "“Q”: Step 1 was not possible", &["player"]),
    ] {
        let lines = lines.replace('@', LINK);
        site.write("a.md", fenced(&lines));
        for figures in ["1 made", "1 unchanged"] {
            let message = site.run("a.md --out out --home /", 0);
            let parts = [figures, reason, &format!("Warning: a.md:{line}: ")];
            assert!(parts.iter().all(|part| message.contains(part)), "{message}");
            assert_eq!(message.matches("Warning").count(), 1, "{message}");
        }
        for format in formats {
            let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
            command.args(["export", &parse(&lines).link(), "--format"]).args(format.split(' '));
            let notices = command.output().expect("the command starts").stderr;
            assert!(String::from_utf8_lossy(&notices).contains(reason), "{lines} as {format}");
        }
    }
}

#[test]
fn mermaid_option_takes_only_readable_sequence_diagrams() {
    let site = Site::new("mermaid");
    let kept = "```mermaid\nflowchart LR\n```\n\n```mermaid\nsequenceDiagram\nA=>B\n```\n\n";
    let source =
        format!("{kept}```mermaid\n---\ntitle: Hello\n---\nsequenceDiagram\nA->>B: hi\n```\n");
    site.write("a.md", &source);
    site.run("a.md --out out --home /", 0);
    assert_eq!(site.read("out/a.md"), source);
    let printed = site.run("a.md --out out --home / --mermaid", 0);
    assert!(printed.contains("Warning: a.md:7: unsupported syntax"), "{printed}");
    let converted = site.read("out/a.md");
    let figure = converted.strip_prefix(kept).expect("the other blocks are unchanged");
    assert!(figure.starts_with("<div>") && figure.contains("Hello"), "{figure}");

    site.write("a.md", "```mermaid\nhide: Valut\nsequenceDiagram\nA->>Vault: key\n```\n");
    assert!(site.run("a.md --out out --mermaid", 2).contains("no `Valut` to hide"));
}

/// A program that depends on the order of a set on its line 6, and violates nothing.
const ORDERS_A_SET: &str = "processes: assume = 1
crashes: assume = 0
rows = []
def on_start():
    keys = {8, 1}
    for key in keys:
        rows.append(key)
def never_reversed(processes):
    return processes[0].rows == [8, 1]";

#[test]
fn warnings_of_a_program_name_their_line_also_beside_an_error() {
    let site = Site::new("program-warnings");
    let link = format!("#v1/own?code={}&do=pause.0&at=1", fragment::pack(ORDERS_A_SET));
    for (block, code, place) in [
        (format!("do: pause.0\nprogram:\n{ORDERS_A_SET}"), 0, "a.md:9: "),
        (format!("run: counterexample\nprogram:\n{ORDERS_A_SET}"), 2, "Line 6: "),
        (link, 0, "a.md:2: line 6 of the program: "),
    ] {
        site.write("a.md", fenced(&block));
        let printed = site.run("a.md --out out", code);
        assert!(printed.contains(&format!("{place}Sets are sorted here")), "{printed}");
    }
}

#[test]
fn file_with_a_block_is_never_replaced() {
    let site = Site::new("swapped");
    site.write("sub/a.md", fenced(LINK));
    site.run("sub/a.md --out out", 0);
    for arguments in ["out/a.md --out sub", "out/a.md --out sub --force"] {
        let message = site.run(arguments, 2);
        assert!(message.contains("never replaced") && !message.contains("--force"), "{message}");
        assert_eq!(site.read("sub/a.md"), fenced(LINK));
    }
}

#[test]
fn damaged_figure_is_made_again() {
    let site = Site::new("damaged");
    site.write("a.md", fenced(LINK));
    site.run("a.md --out out", 0);
    let file = format!("out/figures/{}", site.figures()[0]);
    let intact = site.read(&file);
    for (damaged, flag) in [("", ""), (&intact[..4], ""), ("Retouched", " --force")] {
        site.write(&file, damaged);
        assert!(site.run(&format!("a.md --out out{flag}"), 0).contains("1 made"), "{damaged}");
        assert_eq!(site.read(&file), intact);
    }
}

#[test]
fn violation_at_step_zero_is_a_counterexample() {
    let site = Site::new("step-zero");
    let program = ORDERS_A_SET.replace("{8, 1}", "[8, 1]");
    site.write("a.md", fenced(&format!("run: counterexample\nprogram:\n{program}")));
    assert!(site.run("a.md --out out", 0).contains("1 made"));
}

#[test]
fn command_prints_each_verdict_and_every_error_with_its_line() {
    let site = Site::new("verdicts");
    site.write("job.md", include_str!("../samples/block-job-before-commit.md"));
    let printed = site.run("job.md --out out", 0);
    let verdicts: Vec<&str> = printed.lines().filter(|line| line.starts_with("job.md:")).collect();
    let marks: String = verdicts.iter().filter_map(|it| it.split(' ').nth(1)).collect();
    assert_eq!(marks, "✗✗✓", "{printed}");
    assert!(
        verdicts[2].contains("Enqueue after commit: No run") && verdicts[2].contains("crashes")
    );
    let again = site.run("job.md --out out", 0);
    assert_eq!(again, printed.replace("1 made, 0 unchanged", "0 made, 1 unchanged"));

    let source = include_str!("../samples/block-two-errors.md");
    site.write("errors.md", source);
    let printed = site.run("errors.md --out out", 2);
    for (number, _) in (1..).zip(source.lines()).filter(|(_, line)| line.contains("_unknown")) {
        assert!(printed.contains(&format!("error: errors.md:{number}:")), "{printed}");
    }
}

#[test]
fn command_prints_the_reason_for_a_question_mark() {
    let site = Site::new("deadlock");
    site.write("lock.md", fenced(&include_str!("lock.py").replace("not locked", "locked")));
    let printed = site.run("lock.md --out out", 0);
    assert!(printed.contains("? Take a lock: It can deadlock."), "{printed}");
    assert!(printed.contains("on_buy"), "{printed}");
}
