//! Tests the sample blog post: its runs open, and its images match what the program draws.
//!
//! `BIVALENT_BLESS=1` rewrites the images.

use bivalent::export::link_svg;
use bivalent::session::open;
use bivalent::wire::VerdictStatus;
use bivalent::wire::{ColourTheme, FigureOptions};
use bivalent::words::Language;
use std::env;
use std::fs;
use std::path::{Path, PathBuf};

/// The last step drawn: as many steps as stay legible in a column of text.
const LAST_DRAWN_STEP: u32 = 24;

const POSTS: [(&str, Language); 2] =
    [("index.html", Language::English), ("zh-Hans.html", Language::Chinese)];

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("www/post")
}

/// Returns the runs embedded in a post: (link, image file).
fn runs(post: &str) -> Vec<(String, String)> {
    let text = fs::read_to_string(folder().join(post)).expect("the post is there");
    let embeds = text.split("<bivalent-run").skip(1);
    let attribute = |text: &str, name: &str| {
        let (_, rest) = text.split_once(name).expect("an attribute");
        rest.split_once('"').expect("a closed attribute").0.replace("&amp;", "&")
    };
    embeds.map(|embed| (attribute(embed, " src=\""), attribute(embed, "<img src=\""))).collect()
}

#[test]
fn both_languages_have_the_same_five_runs() {
    let [english, chinese] = POSTS.map(|(post, _)| runs(post));
    let links = |runs: &[(String, String)]| runs.iter().map(|(link, _)| link.clone()).collect();
    let (english, chinese): (Vec<String>, Vec<String>) = (links(&english), links(&chinese));
    assert_eq!(english.len(), 5);
    assert_eq!(english, chinese);
}

#[test]
fn every_run_opens_and_has_the_verdicts_that_the_post_claims() {
    let at = |link: &str, step| {
        let mut session = open(link).expect("a good link");
        session.seek(step);
        session.view(Language::English)
    };
    for (link, _) in runs("index.html") {
        assert_eq!(at(&link, LAST_DRAWN_STEP).warnings, Vec::<String>::new(), "{link}");
    }
    let links: Vec<String> = runs("index.html").into_iter().map(|(link, _)| link).collect();
    let [one, half, remembers, forgets, _] = &links[..] else { panic!("five runs") };
    let verdict = |link: &str, step, property: &str| {
        let view = at(link, step);
        view.lanes.into_iter().find(|it| it.name == property).map(|it| it.verdict)
    };
    assert_eq!(verdict(one, 100, "termination").map(VerdictStatus::name), Some("holds"));
    assert_eq!(verdict(half, 500, "termination").map(VerdictStatus::name), Some("pending"));
    assert_eq!(verdict(half, 500, "agreement").map(VerdictStatus::name), Some("holds"));
    let (before, after) = (at(remembers, 10).happened, at(remembers, 14).happened);
    assert!(before.contains("p0") && before.contains("decides 1"), "{before}");
    assert!(after.contains("accepted 1 in"), "{after}");
    assert_eq!(verdict(remembers, 18, "agreement").map(VerdictStatus::name), Some("holds"));
    assert_eq!(verdict(forgets, 17, "agreement").map(VerdictStatus::name), Some("holds"));
    assert_eq!(verdict(forgets, 18, "agreement").map(VerdictStatus::name), Some("violated"));
}

#[test]
fn images_match_the_current_drawings() {
    for (post, language) in POSTS {
        for (link, light) in runs(post) {
            let dark = light.replace(".svg", "-dark.svg");
            for (file, theme) in [(light, ColourTheme::Light), (dark, ColourTheme::Dark)] {
                let figure = FigureOptions { shade: theme, ..FigureOptions::default() };
                let drawn =
                    link_svg(&link, Some(LAST_DRAWN_STEP), figure, language).expect("a good link");
                let path = folder().join(&file);
                if env::var_os("BIVALENT_BLESS").is_some() {
                    fs::write(&path, &drawn).expect("the picture can be written");
                }
                let saved = fs::read_to_string(&path).unwrap_or_default();
                assert!(saved == drawn, "{file} is not what is drawn: BIVALENT_BLESS=1 writes it");
            }
        }
    }
}
