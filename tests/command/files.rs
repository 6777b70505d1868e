//! Tests how the commands read and write files.
#![cfg(feature = "cli")]

use bivalent::export::export_slides;
use bivalent::wire::FigureOptions;
use bivalent::words::Language;
use std::fs;
use std::path::PathBuf;
use std::process::{Command, Output};

const RUN: &str = "#v1/commit?n=3&do=3:crash.0&at=5";
const SEALED_START: &str = "#v1/commit?begin&n=3&do=3:crash.0&at=5";
const DIAGRAM: &str = "sequenceDiagram\n    Shop->>Bank: charge\n";
const PROGRAM: &str = "def on_start():\n    send(0, \"ping\")\ndef on_ping(sender):\n    pass\n";

/// A temporary folder in which the command runs.
pub struct Folder(PathBuf);

impl Folder {
    pub fn new(test: &str) -> Self {
        let path = std::env::temp_dir().join(format!("bivalent-{test}-{}", std::process::id()));
        fs::create_dir_all(&path).expect("the folder can be created");
        Self(path)
    }

    pub fn write(&self, name: &str, text: &str) {
        self.write_bytes(name, text.as_bytes());
    }

    fn write_bytes(&self, name: &str, bytes: &[u8]) {
        fs::write(self.0.join(name), bytes).expect("the file can be written");
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.join(name)).expect("the file exists")
    }

    /// Runs a command line, checks its exit code, and returns all that it prints.
    pub fn run(&self, line: &str, code: i32) -> String {
        let mut command = Command::new(env!("CARGO_BIN_EXE_bivalent"));
        command.args(line.split(' ')).current_dir(&self.0).env("COLUMNS", "80");
        let Output { status, stdout, stderr } = command.output().expect("the command starts");
        let text = String::from_utf8_lossy(&[stdout, stderr].concat()).into_owned();
        assert_eq!(status.code(), Some(code), "{line}: {text}");
        text
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

#[test]
fn run_and_export_open_what_import_opens() {
    let folder = Folder::new("inputs");
    let exported = folder.run(&format!("export {RUN} --format json"), 0);
    for (name, text, expected) in [
        ("run.json", &*exported, SEALED_START),
        ("link.txt", RUN, SEALED_START),
        ("post.md", &format!("# Post\n\n```bivalent\n{RUN}\n3: A crash.\n```\n"), "3:crash.0"),
        ("a.py", PROGRAM, "(own)"),
        ("a.mmd", DIAGRAM, "charge"),
        ("zola.md", &format!("Text.\n\n{{% mermaid() %}}\n{DIAGRAM}{{% end %}}\nText."), "charge"),
        (
            "a.log",
            "a {\"a\":1}\nPut {\"ClientId\":\"c\"}\nb {\"a\":1, \"b\":1}\nStored\n",
            "Stored",
        ),
        ("b.log", "a {\"a\":1} \"ClientId\"\rb {\"a\":1, \"b\":1} Stored\n", "Stored"),
        ("table.txt", "S1: p10 a10X\nS2: p10\nS3:\n", "(paxos)"),
        ("history.txt", "P1: W(x)1\nP2: R(x)1\n", "#v1/history"),
    ] {
        folder.write(name, text);
        for command in ["import", "run"] {
            let printed = folder.run(&format!("{command} {name}"), 0);
            assert!(printed.contains(expected), "{command} {name}: {printed}");
        }
        assert!(folder.run(&format!("export {name} --format svg"), 0).contains("<svg"), "{name}");
    }
    assert!(folder.run("explore history.txt", 2).contains("history"));
    assert!(folder.run("run missing.mmd", 2).contains("cannot read missing.mmd"));
}

/// A command and a file of each notation. The second line of each file is not ASCII.
const NOTATIONS: [(&str, &str, &str); 7] = [
    ("program", "a.py", "def on_start():\n    log(\"请求\")\n"),
    ("import", "a.mmd", "sequenceDiagram\n  A->>B: 请求\n"),
    ("import", "a.log", "a {\"a\":1}\n请求\nb {\"a\":1, \"b\":1}\nStored\n"),
    ("import", "table.txt", "title: Two votes\n甲: p1 a1X\n乙: p1 a1X\n"),
    ("import", "post.md", "```bivalent\ntitle: 请求\n#v1/commit?n=3&at=2\n```\n"),
    ("check", "history.txt", "P1: W(x)1\n甲: R(x)1\n"),
    (
        "check",
        "jepsen.log",
        "INFO jepsen.core - Run!\nINFO jepsen.util - 0 :invoke :write \"请求\"\n\
         INFO jepsen.util - 0 :ok :write \"请求\"\n",
    ),
];

fn utf16(text: &str, unit: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(unit).collect()
}

#[test]
fn unicode_files_read_alike_with_any_line_ending() {
    let folder = Folder::new("unicode");
    for (command, name, text) in NOTATIONS {
        let line = format!("{command} {name}");
        folder.write(name, text);
        let expected = folder.run(&line, 0);

        let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
        for bytes in [
            utf16(&windows, u16::to_le_bytes),
            utf16(&windows, u16::to_be_bytes),
            windows.into(),
            text.replace('\n', "\r").into(),
            text.replacen('\n', "\r", 1).into(),
        ] {
            folder.write_bytes(name, &bytes);
            assert_eq!(folder.run(&line, 0), expected, "{bytes:?}");
        }
    }
}

#[test]
fn other_encodings_are_refused_with_the_remedy() {
    let folder = Folder::new("legacy");
    for (command, name, text) in NOTATIONS {
        let line = format!("{command} {name}");
        folder.write_bytes(name, &encoding_rs::GBK.encode(text).0);
        assert!(folder.run(&line, 2).contains("line 2: expected text in UTF-8"), "{line}");

        folder.write_bytes(name, &utf16(text, u16::to_le_bytes));
        assert!(folder.run(&line, 2).contains("save it as UTF-8"), "{line}");
    }
}

#[test]
fn output_name_gives_the_format() {
    let folder = Folder::new("formats");
    for (name, format) in [("a.SVG", "svg"), ("a.panels.svg", "panels"), ("a.json", "json")] {
        folder.run(&format!("export {RUN} -o {name}"), 0);
        assert_eq!(
            folder.read(name),
            folder.run(&format!("export {RUN} --format {format} -o -"), 0)
        );
    }
    assert!(folder.run(&format!("export {RUN} -o a.doc"), 2).contains("--format"));
    assert!(folder.run(&format!("draw {RUN} --svg -"), 0).contains("<svg"));
}

#[test]
fn slides_sort_in_their_order() {
    let captions: Vec<String> = (1..=10).map(|step| format!("{step}:Step")).collect();
    let link = format!("#v1/lamport?n=2&at=10&fig-view=network&notes={}", captions.join(";"));
    let slides = export_slides(&link, FigureOptions::default(), Language::English, None);
    let names: Vec<String> = slides.expect("a figure").into_iter().map(|it| it.name).collect();
    assert!(names.len() == 10 && names.is_sorted(), "{names:?}");
}

#[test]
fn slides_delete_only_the_unedited_ones_that_they_replace() {
    let folder = Folder::new("replaced-slides");
    let export = |file: &str, caption: &str| -> Vec<String> {
        folder.write(file, &format!("#v1/commit?n=2&at=1\n1: {caption}\n"));
        let printed = folder.run(&format!("export {file} --format slides --narrow -o deck/"), 0);
        printed.lines().filter_map(|line| Some(line.strip_prefix("wrote ")?.to_owned())).collect()
    };
    let exist =
        |names: &[String]| Vec::from_iter(names.iter().map(|it| folder.0.join(it).exists()));

    let first = export("a.txt", "One");
    assert_eq!(export("b.txt", "One"), first);
    let second = export("a.txt", "Two");
    assert_eq!(exist(&first), [true, true], "the other file has the same slides");

    folder.write(&second[0], "Retouched");
    let third = export("a.txt", "Three");
    assert_eq!(
        [exist(&first), exist(&second), exist(&third)],
        [[true, true], [true, false], [true, true]]
    );
}

#[test]
fn edited_slide_is_replaced_only_by_force_and_a_deleted_one_is_named() {
    let folder = Folder::new("edited-slides");
    folder.write("a.txt", "#v1/commit?n=2&at=1\n1: One\n");
    for (source, out) in [("#v1/commit?n=2&at=1", "linked"), ("a.txt", "deck")] {
        let export = format!("export {source} --format slides --narrow -o {out}/");
        let printed = folder.run(&export, 0);
        let slide = printed.lines().find_map(|line| line.strip_prefix("wrote ")).expect("a slide");
        folder.run(&format!("{export} --theme dark"), 0);

        folder.write(slide, "Retouched");
        assert!(folder.run(&export, 2).contains("--force"));
        assert_eq!(folder.read(slide), "Retouched");
        folder.run(&format!("{export} --force"), 0);

        folder.write("a.txt", &format!("#v1/commit?n=2&at=1\n1: After {out}\n"));
        let is_named = folder.run(&export, 0).contains(&format!("deleted {slide}"));
        assert_eq!([is_named, !folder.0.join(slide).exists()], [source == "a.txt"; 2]);
    }
}

#[test]
fn simultaneous_exports_keep_each_others_slides() {
    let folder = &Folder::new("parallel-slides");
    std::thread::scope(|scope| {
        for deck in 0..4 {
            folder.write(&format!("{deck}.txt"), &format!("#v1/commit?n=2&at=1\n1: Deck {deck}\n"));
            let line = format!("export {deck}.txt --format slides --narrow -o deck/");
            scope.spawn(move || folder.run(&line, 0));
        }
    });
    let index = folder.read("deck/.bivalent-slides.json");
    assert_eq!(index.matches(".svg").count(), 4, "{index}");
}

#[test]
fn slides_are_posters_of_one_size_for_each_caption() {
    let folder = Folder::new("slides");
    let link = "#v1/commit?n=2&at=4&notes=1:First;3:Second";
    folder.run(&format!("export {link} --format slides --narrow -o deck/"), 0);

    let files = fs::read_dir(folder.0.join("deck")).expect("the folder exists");
    let mut paths: Vec<_> = files.map(|file| file.expect("the file exists").path()).collect();
    paths.retain(|path| !path.to_string_lossy().contains("/.bivalent"));
    paths.sort();
    let [first_png, first, second_png, second] = &paths[..] else { panic!("{paths:?}") };

    for (path, step, caption) in [(first, 1, ">First<"), (second, 3, ">Second<")] {
        let slide = fs::read_to_string(path).expect("the slide is text");
        let line = format!("export {link}&fig-poster={step} --format poster --narrow");
        let poster = folder.run(&line, 0);
        assert_eq!(slide, poster);
        assert!(slide.contains(caption), "{slide}");
    }

    // A PNG's header ends with its width and height.
    let header = |path: &PathBuf| fs::read(path).expect("the slide exists")[..24].to_vec();
    assert!(header(first_png).starts_with(b"\x89PNG"));
    assert_eq!(header(first_png), header(second_png));
}

#[test]
fn slides_need_a_folder() {
    let folder = Folder::new("slides-folder");
    for out in ["", " -o -", " -o a.png", " -o a.zip"] {
        let text = folder.run(&format!("export {RUN} --format slides{out}"), 2);
        assert!(text.contains("--out FOLDER/"), "{out}: {text}");
    }
}

#[test]
fn input_is_never_overwritten() {
    let folder = Folder::new("overwrite");
    folder.write("a.py", PROGRAM);
    folder.write("post.md", "```bivalent\na.py\n```\n");
    fs::hard_link(folder.0.join("a.py"), folder.0.join("linked.svg")).expect("a link can be made");
    for (line, reason) in [
        ("export a.py -o linked.svg", "would overwrite the input"),
        ("export post.md -o linked.svg", "would overwrite the input"),
        ("draw a.py --svg linked.svg", "would overwrite the input"),
        ("export a.py --format svg -o ./a.py", "ends in .svg"),
    ] {
        assert!(folder.run(line, 2).contains(reason), "{line}");
        assert_eq!(folder.read("a.py"), PROGRAM);
    }
}

#[test]
fn draw_replaces_only_an_svg_file() {
    let folder = Folder::new("wildcard");
    for name in ["a.py", "a"] {
        folder.write(name, PROGRAM);
        assert!(folder.run(&format!("draw --svg {name} {RUN}"), 2).contains("SVG"), "{name}");
        assert_eq!(folder.read(name), PROGRAM);
    }
    for name in ["b.svg", "b.svg", "b", "b"] {
        folder.run(&format!("draw --svg {name} {RUN}"), 0);
    }
}

#[test]
fn extension_of_another_format_is_refused() {
    let folder = Folder::new("extensions");
    let formats = [
        ("svg", "svg animated-svg poster panels"),
        ("png", "png"),
        ("gif", "gif"),
        ("html", "html player"),
        ("json", "json"),
        ("edn", "edn"),
        ("log", "text"),
        ("mmd", "mermaid"),
        ("puml", "plantuml"),
        ("py", ""),
    ];
    for (own, names) in formats {
        for format in names.split_whitespace() {
            for (other, _) in formats.iter().filter(|(other, _)| *other != own) {
                let line = format!("export {RUN} --format {format} -o a.{other}");
                assert!(folder.run(&line, 2).contains("choose a name that ends in"), "{line}");
            }
        }
    }
    assert_eq!(fs::read_dir(&folder.0).expect("the folder exists").count(), 0);
}

#[test]
#[cfg(unix)]
fn failed_write_leaves_the_old_file() {
    let folder = Folder::new("full-disk");
    folder.write("post.md", &format!("```bivalent\n{RUN}\n```\n"));
    for (line, name) in [
        ("export v1/commit -o a.svg", "a.svg"),
        ("draw v1/commit --svg a.svg", "a.svg"),
        ("figures chord-figure-10b --small --out .", "chord-figure-10b.svg"),
        ("markdown post.md --html --force --out .", "post.html"),
    ] {
        folder.write(name, "old");
        let mut shell = Command::new("sh");
        shell.args(["-c", &format!("trap '' XFSZ; ulimit -f 0; exec \"$0\" {line}")]);
        let output = shell.arg(env!("CARGO_BIN_EXE_bivalent")).current_dir(&folder.0).output();
        assert_eq!(output.expect("the shell starts").status.code(), Some(3), "{line}");
        assert_eq!(folder.read(name), "old", "{line}");
    }

    let files = fs::read_dir(&folder.0).expect("the folder exists").flatten();
    let paths: Vec<PathBuf> = files.map(|file| file.path()).collect();
    assert!(!format!("{paths:?}").contains("/.bivalent-"), "{paths:?}");
}

#[test]
#[cfg(unix)]
fn output_is_written_through_a_symbolic_link_or_to_a_device() {
    let folder = Folder::new("symbolic");
    folder.write("a.svg", "old");
    std::os::unix::fs::symlink("a.svg", folder.0.join("b.svg")).expect("a link can be made");
    folder.run(&format!("draw {RUN} --svg b.svg"), 0);
    assert!(folder.read("a.svg").starts_with("<svg"));
    assert!(folder.run(&format!("draw {RUN} --svg /dev/stdout"), 0).starts_with("<svg"));
}

#[test]
fn svg_has_no_source_and_no_hidden_timestamps() {
    let folder = Folder::new("descriptions");
    for (name, text) in [("a.py", PROGRAM), ("a.mmd", DIAGRAM)] {
        folder.write(name, text);
        assert!(!folder.run(&format!("draw {name} --svg"), 0).contains("#v1"), "{name}");
    }

    for (field, clocks) in [("", "lamport"), ("&event-clocks=vector", "vector")] {
        let draw = |clocks: &str| {
            folder.run(&format!("draw #v1/lamport?n=3{field}&at=8 --clocks {clocks} --svg"), 0)
        };
        assert!(draw("hidden").contains(">?</text>") && !draw(clocks).contains(">?</text>"));
    }
}

#[test]
fn failed_write_exits_with_3() {
    let folder = Folder::new("unwritable");
    folder.write("file", "");
    for line in ["export v1/commit -o", "draw v1/commit --svg", "figures --out", "previews . --out"]
    {
        assert!(folder.run(&format!("{line} file/a.svg"), 3).contains("cannot write"), "{line}");
    }
}

#[test]
fn skipped_sequence_diagrams_are_named_by_line() {
    let folder = Folder::new("skipped");
    let parts = [
        format!("{{{{< mermaid >}}}}\n{DIAGRAM}{{{{< /mermaid >}}}}\n"),
        format!("```\n{DIAGRAM}```\n"),
        format!("<!--\n{DIAGRAM}-->\n"),
        format!("```mermaid\n{DIAGRAM}```\n"),
    ];
    folder.write("post.md", &parts.join("\n"));

    let printed = folder.run("markdown post.md --mermaid --out site", 0);
    let warnings = printed.lines().filter_map(|line| line.strip_prefix("Warning: post.md:"));
    let lines: Vec<_> = warnings.filter_map(|warning| warning.split(':').next()).collect();
    assert_eq!(lines, ["2", "7"], "{printed}");
}

#[test]
fn help_fits_the_terminal() {
    let folder = Folder::new("help");
    for line in ["--help", "export -h"] {
        let help = folder.run(line, 0);
        assert!(help.lines().all(|line| line.chars().count() <= 80), "{help}");
    }
}

#[test]
fn edited_title_is_exported() {
    let folder = Folder::new("titles");
    for (format, expected) in [
        ("text", "My title\n"),
        ("mermaid", "title My title"),
        ("plantuml", "title My title"),
        ("json", "\n  \"title\": \"My title\""),
        ("html", "<title>My title"),
    ] {
        let text = folder.run(&format!("export {RUN}&fig-title=My%20title --format {format}"), 0);
        assert!(text.contains(expected), "{format}");
    }
}

#[test]
fn link_may_begin_with_its_protocol() {
    let folder = Folder::new("names");
    for link in ["commit", "commit?n=3&do=3:crash.0"] {
        let notice = "Opened the built-in example `commit`.\n";
        assert_eq!(
            folder.run(&format!("run {link}"), 0).replace(notice, ""),
            folder.run(&format!("run #v1/{link}"), 0)
        );
    }
}

#[test]
fn event_types_are_read_in_any_letter_case() {
    let folder = Folder::new("letter-case");
    for event in [
        "0 :TYPE :write 1\n",
        "{:process 0, :type :TYPE, :f :write, :value 1}\n",
        "{\"process\": 0, \"type\": \"TYPE\", \"f\": \"write\", \"value\": 1}\n",
    ] {
        folder.write("a.txt", &["INVOKE", "Ok"].map(|kind| event.replace("TYPE", kind)).concat());
        assert!(folder.run("check a.txt", 0).contains("Operations checked: 1."), "{event}");
    }
}
