//! Tests that exported files describe their run correctly, and that JSON imports as the same run.

use bivalent::export::{ExportError, export, rasterize};
use bivalent::export::{Film, export_figure, export_poster, export_slides, poster_svg};
use bivalent::session::{Session, gallery, import, open};
use bivalent::wire::{ColourTheme, ExportFormat, ExportedFile, FigureOptions, FileContent};
use bivalent::words::Language;
#[cfg(feature = "cli")]
use bivalent_testing::{sample, sample_size};
use proptest::prelude::*;
use serde_json::Value;
#[cfg(feature = "cli")]
use sha2::{Digest, Sha256};
#[cfg(feature = "cli")]
use std::collections::BTreeSet;

const CRASHED: &str = "#v1/paxos?n=3&do=3:crash.0;9:recover.0;hold.1-3&notes=4:look%20here";

fn run(link: &str, step: u32) -> Box<Session> {
    let mut session = open(link).unwrap_or_else(|error| panic!("{link}: {error}"));
    session.seek(step);
    session
}

fn file(session: &mut Session, format: ExportFormat, language: Language) -> String {
    let file = export(session, format, FigureOptions::default(), language, None);
    match file.expect("a run that is open can be exported").content {
        FileContent::Text(text) => text,
        FileContent::Bytes(_) => panic!("this one is no text"),
    }
}

fn import_error(text: &str) -> String {
    import(text).err().map_or_else(|| panic!("it was imported: {text}"), |error| error.to_string())
}

#[test]
fn export_and_import_preserve_the_run_and_its_step() {
    for protocol in sample(gallery(Language::English).protocols) {
        for scenario in sample(protocol.scenarios) {
            let mut before = run(&scenario.link, scenario.until);
            let text = file(before.as_mut(), ExportFormat::Json, Language::Chinese);
            let mut after =
                import(&text).unwrap_or_else(|error| panic!("{}: {error}", scenario.link));
            let (before, after) = (before.view(Language::English), after.view(Language::English));
            assert_eq!(after.digest, before.digest, "{}", scenario.link);
            assert_eq!(after.link, before.link);
            assert_eq!(after.warnings, before.warnings);
        }
    }
}

#[test]
fn json_export_has_scenario_events_and_verdicts() {
    let text = file(run(CRASHED, 12).as_mut(), ExportFormat::Json, Language::English);
    let json: Value = serde_json::from_str(&text).expect("it is JSON");
    assert_eq!(json["format"], "bivalent-run");
    assert_eq!(json["scenario"]["do"][0], "3:crash.0");
    assert_eq!(json["scenario"]["parameters"]["n"], "3");
    assert_eq!(json["scenario"]["notes"][0]["text"], "look here");
    let events = json["events"].as_array().expect("events");
    assert_eq!(events.len(), 13, "all up to step 12, and the start");
    assert_eq!(events[3]["text"], "p0 crashes.");
    assert_eq!(json["verdicts"][0]["name"], "agreement");
    assert_eq!(json["step"], 12);
}

#[test]
fn every_export_format_names_the_injected_bug() {
    for format in [
        ExportFormat::Json,
        ExportFormat::Text,
        ExportFormat::Mermaid,
        ExportFormat::Plantuml,
        ExportFormat::Svg,
        ExportFormat::Html,
    ] {
        let of = |link| file(run(link, 3).as_mut(), format, Language::English);
        // A figure strikes the clause out of its rule.
        let rule = match format {
            ExportFormat::Svg => "Switched off in rule",
            _ => "Injected bug: promises are not persisted",
        };
        assert!(of("#v1/paxos?n=3&bug=promise-amnesia").contains(rule), "{format:?}");
        assert!(!of("#v1/paxos?n=3").contains(&rule[..12]), "{format:?}");
    }
}

#[test]
fn minimal_hand_written_scenario_imports() {
    let text = r#"{ "format": "bivalent-run", "version": 1, "scenario": {
        "protocol": "paxos", "do": ["2:crash.1"], "at": 5, "what comes later": [1] } }"#;
    let view = import(text).expect("it can be imported").view(Language::English);
    assert_eq!((view.step, view.processes[1].status.name()), (5, "crashed"));
    let link = import("  #v1/paxos?n=3&at=4\n").expect("a link is a run too");
    assert_eq!(link.current_step(), 4);
}

#[test]
fn invalid_import_explains_the_error() {
    let good = file(run(CRASHED, 12).as_mut(), ExportFormat::Json, Language::English);
    let with = |from: &str, to: &str| {
        assert!(good.contains(from), "{from}");
        good.replacen(from, to, 1)
    };
    let cases = [
        (String::new(), "the file is empty"),
        ("hello".to_owned(), "not a JSON file"),
        ("[1, 2]".to_owned(), "not a Bivalent run"),
        (good[..good.len() / 2].to_owned(), "truncated or changed"),
        (with("bivalent-run", "something"), "not a Bivalent run"),
        (with("\"version\": 1", "\"version\": 9"), "version 9"),
        (with("\"protocol\":\"paxos\"", "\"protocol\":\"pacsos\""), "no protocol `pacsos`"),
        (with("\"n\":\"3\"", "\"n\":\"300\""), "between 1 and 100"),
        (with("\"n\":\"3\"", "\"n\":3"), "expected a string"),
        (with("[\"3:crash.0", "[\"3:crush.0"), "crush"),
        (with("[\"3:crash.0", "[\"30:crash.0"), "steps must increase"),
        (format!("{{\"format\":{}", "[".repeat(100_000)), "truncated or changed"),
        (format!("{{{}}}", " ".repeat(33 * 1024 * 1024)), "too large"),
    ];
    for (text, says) in cases {
        let why = import_error(&text);
        assert!(why.contains(says), "{why:?} does not say {says:?}");
    }
}

#[test]
fn exports_have_a_line_per_event_and_escape_notes() {
    let link = "#v1/paxos?n=3&notes=2:one%0Atwo%3Cscript%3E%23%3B";
    let text = file(run(link, 6).as_mut(), ExportFormat::Text, Language::English);
    let steps: Vec<&str> = text
        .lines()
        .filter(|line| line.contains(" ms  "))
        .filter_map(|line| line.split_whitespace().next())
        .collect();
    assert_eq!(steps, ["0", "1", "2", "3", "4", "5", "6"]);
    assert!(text.contains("Note: one two<script>#;\n"), "{text}");
    let mermaid = file(run(link, 6).as_mut(), ExportFormat::Mermaid, Language::English);
    assert!(mermaid.contains("  Note over p0,p2: 2: one two#60;script#62;#35;#59;\n"), "{mermaid}");
    let plantuml = file(run(link, 6).as_mut(), ExportFormat::Plantuml, Language::English);
    assert!(
        plantuml.contains("note across : 2: one two<U+003C>script<U+003E><U+0023>;\n"),
        "{plantuml}"
    );
    let html = file(run(link, 6).as_mut(), ExportFormat::Html, Language::English);
    assert!(!html.contains("two<script>"), "a note is never markup");
    assert!(html.contains("one two\\u003cscript>#;"), "and is there all the same");
}

#[test]
fn a_plantuml_diagram_is_refused_by_name() {
    let exported = file(run("#v1/commit", 2).as_mut(), ExportFormat::Plantuml, Language::English);
    for text in ["@startuml\nA -> B: ping\n@enduml\n", &exported] {
        let error = bivalent::session::Document::import(text).err().expect("an error");
        assert!(error.to_string().contains("exports but does not import"), "{error}");
    }
}

#[test]
fn notes_are_escaped_for_mermaid_and_plantuml() {
    let link = "#v1/paxos?n=3&notes=2:style%3Ax%23%20and%20%23y%3B%20rate--limit--end";
    let diagram = |format| file(run(link, 3).as_mut(), format, Language::English);
    let (mermaid, plantuml) = (diagram(ExportFormat::Mermaid), diagram(ExportFormat::Plantuml));
    // Skip the comment that contains the run's link.
    let is_note = |line: &&str| line.contains("rate") && !line.contains("#v1/");
    let line = |text: &str| text.lines().find(is_note).expect("the note is there").to_owned();
    // Mermaid drops the last semicolon on a line with `style`, a colon and a `#`.
    let note = line(&mermaid);
    let after = note.split("style").nth(1).expect("it begins so");
    assert!(!after.contains(':') && after.ends_with("rate--limit--end"), "{after}");
    assert!(!line(&plantuml).contains("--"), "{plantuml}");
}

#[test]
fn sequence_diagram_has_an_arrow_for_every_message() {
    let mut session = run("#v1/paxos?n=3&loss=300&do=4:crash.2", 25);
    let events = session.events(0, 26, Language::English).events;
    let view = session.view(Language::English);
    let arrived = events.iter().filter_map(|event| event.received.as_ref());
    let good = arrived.clone().filter(|message| message.lost.is_none()).count();
    let sends = events.iter().flat_map(|event| &event.sends);
    let lost = arrived.chain(sends).filter(|message| message.lost.is_some()).count();
    assert!(good > 0 && lost > 0 && !view.messages.is_empty(), "{good} {lost}");
    let mermaid = file(session.as_mut(), ExportFormat::Mermaid, Language::English);
    let plantuml = file(session.as_mut(), ExportFormat::Plantuml, Language::English);
    let count = |text: &str, arrow: &str| text.lines().filter(|line| line.contains(arrow)).count();
    assert_eq!(count(&mermaid, "->>"), good);
    assert_eq!(count(&mermaid, "-x"), lost);
    assert_eq!(count(&mermaid, "--)"), view.messages.len());
    assert_eq!(count(&plantuml, " -> "), good);
    assert_eq!(count(&plantuml, " ->x "), lost);
    assert_eq!(count(&plantuml, " --> "), view.messages.len());
}

#[test]
fn html_export_is_self_contained_and_runs_only_its_own_script() {
    for language in [Language::English, Language::Chinese] {
        let html = file(run(CRASHED, 20).as_mut(), ExportFormat::Html, language);
        assert!(html.contains("default-src 'none'; script-src 'nonce-"), "its policy");
        for reach in ["http://", "https://", "src=", "href=", "url(", "@import", " style=\"", " on"]
        {
            let rest = html.replace("http://www.w3.org/2000/svg", "").replace("url(\"#", "");
            let markup = rest.split("<script").next().unwrap_or_default();
            assert!(reach == " on" || !rest.contains(reach), "{reach}");
            assert!(!markup.contains(" onclick="), "no handlers in the markup");
        }
    }
}

#[test]
fn player_allows_its_script_and_style_by_a_nonce_that_depends_on_its_texts() {
    let nonce_of = |title: &str| {
        let link = format!("#v1/commit?n=3&at=2&fig-title={title}");
        let film = bivalent::export::Film::record(&link, Language::English).expect("it opens");
        let html = String::from_utf8_lossy(film.player_file().content.bytes()).into_owned();
        let (_, rest) = html.split_once("script-src 'nonce-").expect("a policy");
        let nonce = rest.split('\'').next().unwrap_or_default();

        assert!(html.contains(&format!("style-src 'nonce-{nonce}';")) && !html.contains("unsafe-"));
        assert_eq!(html.matches(&format!(" nonce=\"{nonce}\">")).count(), 2);
        nonce.to_owned()
    };
    let nonce = nonce_of("One");
    assert_ne!(nonce_of(&nonce), nonce);
}

#[test]
fn png_export_fails_without_a_rasterizer() {
    let mut session = run(CRASHED, 12);
    let refused = export(
        session.as_mut(),
        ExportFormat::Png,
        FigureOptions::default(),
        Language::English,
        None,
    );
    assert_eq!(refused, Err(ExportError::NoRaster));
}

#[cfg(feature = "cli")]
fn png(session: &mut Session, theme: ColourTheme, language: Language) -> ExportedFile {
    let figure = FigureOptions { shade: theme, ..FigureOptions::default() };
    let file = export(session, ExportFormat::Png, figure, language, Some(&rasterize));
    file.expect("a run that is open can be drawn")
}

#[cfg(feature = "cli")]
#[test]
fn png_export_matches_its_golden_digest() {
    let noted = format!("{CRASHED};12:它落后了，于是重来 π ≥ 3 🎉");
    let looks = [(ColourTheme::Light, Language::English), (ColourTheme::Dark, Language::Chinese)];
    let digests = looks.map(|(theme, language)| {
        let file = png(run(&noted, 12).as_mut(), theme, language);
        let remark = file.remark.expect("the font has no pictures of feasts");
        assert!(remark.contains('1'), "{remark}");

        let digest = Sha256::digest(file.content.bytes());
        digest.iter().take(8).map(|byte| format!("{byte:02x}")).collect::<String>()
    });
    assert_eq!(digests, ["4b067e5c6181dc75", "e5bf13df1e1252bd"]);
}

/// Checks all characters in one image, because parsing an SVG costs much more than looking up its
/// glyphs.
#[cfg(feature = "cli")]
#[test]
#[ignore = "slow"]
fn font_covers_every_character_in_the_scenario_diagrams() {
    let mut characters = BTreeSet::new();
    for language in [Language::English, Language::Chinese] {
        for scenario in gallery(language).protocols.into_iter().flat_map(|it| it.scenarios) {
            let mut session = run(&scenario.link, scenario.until.min(40));
            characters.extend(file(session.as_mut(), ExportFormat::Svg, language).chars());
        }
    }
    let missing = |characters: &str| {
        let svg = format!(
            r#"<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"><text font-family="sans-serif">{characters}</text></svg>"#
        );
        bivalent_raster::rasterize(&svg, 1.0).expect("a drawing").missing
    };
    let characters =
        characters.into_iter().filter(|it| !"<>&\"'".contains(*it)).collect::<String>();
    assert!(characters.chars().count() > 300, "{characters}");
    assert_eq!(missing(&characters), 0, "{characters}");
    assert_eq!(missing("\u{1F980}"), 1, "a crab is none of them");
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sample_size(24, 256)))]

    #[test]
    fn import_never_panics(text in ".{0,200}", cut in 0usize..6000, change in 0usize..6000) {
        let _ = import(&text);
        let _ = import(&format!("{{{text}"));
        let good = file(run(CRASHED, 12).as_mut(), ExportFormat::Json, Language::English);
        let cut: String = good.chars().take(cut).collect();
        let _ = import(&cut);
        let changed: String =
            good.chars().enumerate().map(|(i, c)| if i == change { '9' } else { c }).collect();
        let _ = import(&changed);
    }
}

/// Figures of a run, a history and an overlay network.
const FIGURES: [&str; 4] = [
    "#v1/paxos?n=3&at=9&fig-view=stage&fig-names=北京,%3Cb%3E&notes=4:%3C/g%3E 你好",
    "#v1/lamport?n=3&at=12&fig-view=diagram&fig-poster=5",
    "#v1/history?ops=0.w1.0-10;1.r0.15-25",
    "#v1/pastry?nodes=64&do=route.3.9f2c",
];

fn animated_svg(link: &str, shade: ColourTheme, language: Language) -> ExportedFile {
    let figure = FigureOptions { shade, ..FigureOptions::default() };
    export_figure(link, ExportFormat::AnimatedSvg, figure, language).expect("a valid figure")
}

#[test]
#[ignore = "slow"]
fn animated_svg_contains_exactly_the_frames_of_its_figure() {
    let (theme, language) = (ColourTheme::Dark, Language::Chinese);
    for link in FIGURES {
        let film = Film::record(link, language).expect("a valid figure");
        let file = animated_svg(link, theme, language);
        let FileContent::Text(svg) = file.content else { panic!("SVG is text") };
        assert!(!svg.contains("<script") && !svg.contains("<b>"), "{link}");
        let animation = bivalent_raster::Animation::parse(&svg).expect("an animation");
        assert_eq!(animation.durations.len(), film.frame_count());
        assert_eq!(animation.stops, film.stops().collect::<Vec<_>>());
        let body = |svg: &str| svg.split_once('>').expect("a root tag").1.replace('\n', "");
        for (index, duration) in animation.durations.iter().enumerate() {
            let frame = film.frame(index, theme);
            assert_eq!(body(&animation.frame(index)), body(&frame.svg), "{link}, frame {index}");
            assert_eq!(*duration, frame.duration);
        }
    }
}

#[test]
fn characters_that_xml_forbids_are_replaced_in_every_picture() {
    let program = "def on_start():\n    decide(\"\u{ffff}\")  # \u{fffe}\n";
    let own = format!("#v1/own?n=2&at=2&code={}", bivalent::wire::link::fragment::pack(program));
    let (theme, language) = (ColourTheme::Light, Language::English);
    for link in [
        "#v1/paxos?n=3&at=2&notes=1:a%EF%BF%BFb&fig-names=%EF%BF%BE".to_owned(),
        format!("{own}&fig-view=code"),
    ] {
        let animation = animated_svg(&link, theme, language);
        let animation = String::from_utf8_lossy(animation.content.bytes()).into_owned();
        assert!(animation.contains(char::REPLACEMENT_CHARACTER), "{link}");
        for svg in [animation, file(&mut run(&link, 2), ExportFormat::Svg, language)] {
            assert!(!svg.contains(['\u{fffe}', '\u{ffff}']), "{link}");
        }
    }
}

#[test]
fn animated_svg_shows_its_poster_without_animations() {
    let (link, theme, language) = (FIGURES[1], ColourTheme::Light, Language::English);
    let pixels = |svg: &str| bivalent_raster::rasterize(svg, 1.05).expect("a valid SVG").png;
    let film = Film::record(link, language).expect("a valid figure");
    let animation = animated_svg(link, theme, language);
    let animation = String::from_utf8_lossy(animation.content.bytes());
    assert!(pixels(&animation) == pixels(&film.frame(film.poster, theme).svg));
}

#[test]
fn letters_on_the_progress_bar_stay_apart() {
    for (stops, letters) in [(15, 15), (40, 1)] {
        let notes: Vec<_> = (20..20 + stops).map(|step| format!("{step}:look")).collect();
        let link = format!("#v1/raft?at=100&fig-view=stage&notes={}", notes.join(";"));
        let film = Film::record(&link, Language::English).expect("a valid figure");
        let svg = film.frame(25, ColourTheme::Light).svg;

        // The first disc stands beside the caption.
        let discs = svg.lines().filter(|line| line.contains(" r=\"9.3\" ")).skip(1);
        let centres: Vec<f64> = discs.filter_map(|it| it.split('"').nth(1)?.parse().ok()).collect();
        assert_eq!(centres.len(), letters);
        assert!(centres.array_windows().all(|&[a, b]| b - a > 20.0), "{centres:?}");
    }
}

#[test]
fn svg_of_a_link_that_names_its_view_is_the_poster() {
    let more = ["#v1/commit?n=2&fig-view=stage&fig-show=unanimity", "#v1/raft?at=30&fig-view=logs"];
    for link in FIGURES.into_iter().chain(more) {
        let svg = poster_svg(link, FigureOptions::default(), Language::English).expect(link);
        let film = Film::record(link, Language::English).expect(link);
        assert_eq!(svg.as_bytes(), film.poster_file(ColourTheme::Light).content.bytes(), "{link}");
    }
}

#[test]
fn picture_is_named_after_its_last_step() {
    let (format, options) = (ExportFormat::Svg, FigureOptions::default());
    let file = export(run(CRASHED, 12).as_mut(), format, options, Language::English, None);
    assert_eq!(file.expect("a picture").name, "paxos-step12.svg");

    let file = export_poster("#v1/paxos?n=3&at=7", format, options, Language::English, None);
    assert_eq!(file.expect("a picture").name, "paxos-step7.svg");
}

#[test]
fn svg_of_a_link_without_a_view_is_the_poster_of_its_diagram() {
    let svg = file(run("#v1/raft?n=3", 20).as_mut(), ExportFormat::Svg, Language::English);
    let film = Film::record("#v1/raft?n=3&at=20&fig-view=diagram", Language::English);
    let poster = film.expect("a figure").poster_file(ColourTheme::Light);
    assert_eq!(svg.as_bytes(), poster.content.bytes());
}

#[cfg(feature = "cli")]
#[test]
fn every_slide_has_1920_by_1080_pixels() {
    for link in [
        "#v1/commit?n=2&at=3&notes=1:One;3:Two",
        "#v1/paxos?at=30&fig-view=diagram&fig-time=down&notes=30:Tall",
    ] {
        let options = FigureOptions::default();
        let slides = export_slides(link, options, Language::English, Some(&rasterize)).expect(link);
        let pngs: Vec<_> = slides.iter().filter(|slide| slide.media == "image/png").collect();
        assert_eq!(2 * pngs.len(), slides.len());
        for png in pngs {
            let size = [1920_u32, 1080].map(u32::to_be_bytes).concat();
            assert_eq!(png.content.bytes()[16..24], size, "{}", png.name);
        }
    }
}

#[test]
fn tall_figure_is_laid_out_for_the_shape_of_a_slide() {
    for link in [
        "#v1/raft?name=opening&do=32:crash.3;52:ask.0.command.901&at=70&fig-view=stage,logs",
        "#v1/paxos?proposers=1&backoff=on&name=opening&do=17:crash.0&at=44&fig-view=diagram",
    ] {
        let slides = export_slides(link, FigureOptions::default(), Language::English, None);
        let slide = String::from_utf8_lossy(slides.expect(link)[0].content.bytes()).into_owned();

        let (_, transform) = slide.split_once("<g transform=\"translate(").expect("a picture");
        let margin: f64 = transform.split(' ').next().and_then(|it| it.parse().ok()).expect(link);
        assert!(margin < 100.0, "{link} leaves {margin} px at each side");
    }
}

#[test]
fn poster_does_not_describe_the_step_of_a_hidden_process() {
    let caption = |link: &str| {
        let film = Film::record(link, Language::English).expect(link);
        film.frame(usize::MAX, ColourTheme::Light).caption
    };
    for step in 1..=6 {
        let caption = caption(&format!("#v1/commit?n=3&at={step}&fig-view=diagram&fig-hide=p2"));
        assert!(!caption.starts_with("p2 "), "step {step}: {caption}");
    }
}
