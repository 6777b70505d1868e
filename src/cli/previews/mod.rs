//! `previews`: writes a small Open Graph page for every algorithm, built-in scenario and lesson, and
//! a card for every algorithm, which all its pages show.
//!
//! Link-preview crawlers ignore URL fragments and run no scripts, so a direct link to the
//! playground shows them only its name. In a browser, a preview page redirects to the playground.

mod card;

use super::{CommandResult, Report, files, lessons};
use bivalent_draw::escape_markup as escape;
use bivalent_playground::course::lesson::ParsedLesson;
use bivalent_playground::{first_link, gallery, open};
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ProtocolView, phrase, say};
use rayon::prelude::*;
use std::collections::BTreeSet;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

/// Redirects to the playground. It is a script because crawlers follow other redirects and would
/// look for the image on the target page. A shared link brings its own query and run, but a query
/// that only a chat program has added leads nowhere.
const REDIRECT_SCRIPT: &str = "\
const isShared = location.hash || /[?&](begin\\b|(exercise|lesson|algorithm)=)/.test(location.search);
location.replace(isShared ? `../${location.search}${location.hash}` : document.querySelector(\"a\").href);
";

/// The name of the playground's own card, which previews every link that was copied from the
/// address bar.
const HOME_CARD: &str = "bivalent";

const OPEN: Phrase = phrase!("Open it in the playground", "打开 Bivalent 自由操作");
const LANGUAGES: [(Language, &str, &str); 2] =
    [(Language::English, "en", "en_US"), (Language::Chinese, "zh-Hans", "zh_CN")];

#[derive(clap::Args)]
pub struct Arguments {
    /// The folder of lessons. The cards show the tiles of the index.html beside it
    lessons: PathBuf,
    /// Output folder: a folder named previews next to the playground's index.html
    #[arg(long, value_name = "FOLDER")]
    out: PathBuf,
    /// The URL at which the playground will be hosted, such as https://example.org/bivalent/. Most
    /// link previews need absolute image URLs [default: relative image URLs]
    #[arg(long, value_name = "URL", default_value = "", hide_default_value = true)]
    host: String,
    /// Write only the previews with these names, such as paxos, paxos-duel and lesson-clocks, and that of the home page
    #[arg(long, value_name = "NAMES", value_delimiter = ',')]
    only: Vec<String>,
    /// The folder of the built sample post, which gets an image of its first figure in each language
    #[arg(long, value_name = "FOLDER")]
    post: Option<PathBuf>,
}

/// The content and target of a preview page.
struct Preview {
    name: String,
    /// The name of the card that the page shows.
    card: String,
    /// Per language: the title, the description, and the URL query and fragment that open the
    /// scenario or lesson.
    texts: [(String, String, String); 2],
}

/// The content of a preview's image.
struct Card {
    name: String,
    /// The algorithm whose picture it shows.
    algorithm: String,
    /// The large text, per language.
    titles: [String; 2],
}

fn image_file(name: &str, language: Language) -> String {
    say!(language, "{name}.png", "{name}.zh-Hans.png")
}

/// Writes a link-preview page for every algorithm, built-in scenario and lesson, and their cards.
pub fn write_previews(arguments: &Arguments) -> CommandResult {
    let Arguments { out, host, only, .. } = arguments;
    files::create_folder(out)?;

    let algorithms = algorithms();
    let mut previews: Vec<Preview> = algorithms.iter().map(algorithm_preview).collect();
    previews.extend(algorithms.iter().flat_map(scenario_previews));
    previews.extend(lessons::read_lessons(&arguments.lessons)?.into_iter().map(lesson_preview));

    // A protocol and its large overlay have one name, and the protocol comes first.
    let mut names = BTreeSet::new();
    previews.retain(|preview| names.insert(preview.name.clone()));

    let (home, home_card) = home_preview(&previews)?;
    if !only.is_empty() {
        previews.retain(|preview| preview.name == home.name || only.contains(&preview.name));
    }

    let mut bytes = write(out, "open.js", REDIRECT_SCRIPT.as_bytes())?;
    for preview in &previews {
        for (index, (_, code, _)) in LANGUAGES.into_iter().enumerate() {
            let file = format!("{}.{code}.html", preview.name);
            bytes += write(out, &file, page(preview, index, host).as_bytes())?;
        }
    }

    // The build inlines these tags into the playground's own page.
    let url = base_url(host);
    let tags = meta_tags(&home, 0, &format!("{url}previews/"), &url);
    bytes += write(out, "first.html", tags.as_bytes())?;

    let mut missing: BTreeSet<&str> = previews.iter().map(|it| it.card.as_str()).collect();
    let used = algorithms.iter().filter(|[english, _]| missing.remove(english.name.as_str()));
    let cards: Vec<Card> = used.map(algorithm_card).chain([home_card]).collect();
    bytes += write_cards(&cards, arguments)?;

    if let Some(post) = &arguments.post {
        bytes += write_post_images(post)?;
    }

    let (count, languages, kilobytes) = (previews.len(), LANGUAGES.len(), bytes / 1000);
    let text = format!("{count} previews in {languages} languages, {kilobytes} kB\n");
    Ok(Report { text, ..Report::default() })
}

/// Writes each card in each language, and returns their size in bytes.
fn write_cards(cards: &[Card], arguments: &Arguments) -> Result<usize, Box<dyn Error>> {
    // Lessons from elsewhere have no home page beside them.
    let home_page = fs::read_to_string(arguments.lessons.join("../index.html")).unwrap_or_default();

    let draw = |Card { name, algorithm, titles }: &Card| -> Result<Vec<_>, Box<dyn Error>> {
        let mut images = Vec::new();
        for ((language, ..), title) in LANGUAGES.into_iter().zip(titles) {
            let png = card::card(title, &card::picture(algorithm, &home_page, language)?)?;
            images.push((image_file(name, language), png));
        }
        Ok(images)
    };

    // Errors cross threads as their messages, so this thread writes: a failed write has its own exit code.
    let images = cards.par_iter().map(|card| draw(card).map_err(|error| error.to_string()));
    let images = images.collect::<Result<Vec<_>, String>>()?;
    images.iter().flatten().map(|(name, png)| write(&arguments.out, name, png)).sum()
}

/// Writes the first figure of the post in each language as its image, and returns their size in bytes.
fn write_post_images(folder: &Path) -> Result<usize, Box<dyn Error>> {
    let read = |name: &str| {
        let path = folder.join(name);
        fs::read_to_string(&path).map_err(|error| lessons::path_error(&path, &error))
    };

    let mut bytes = 0;
    for (language, ..) in LANGUAGES {
        let html = read(&say!(language, "index.html", "zh-Hans.html"))?;
        let mut sources = html.split(" src=\"").filter_map(|rest| rest.split('"').next());
        let is_poster = |source: &&str| Path::new(source).extension().is_some_and(|it| it == "svg");
        let poster = sources.find(is_poster).ok_or("the post has no figure")?;
        bytes += write(folder, &image_file("preview", language), &card::framed(&read(poster)?)?)?;
    }
    Ok(bytes)
}

/// Returns each algorithm in English and in Chinese.
fn algorithms() -> Vec<[ProtocolView; 2]> {
    let [english, chinese] = LANGUAGES.map(|(language, ..)| {
        let gallery = gallery(language);
        let all = gallery.protocols.into_iter().chain(gallery.overlays);
        all.chain([gallery.histories]).collect::<Vec<_>>()
    });
    english.into_iter().zip(chinese).map(Into::into).collect()
}

fn algorithm_card(algorithm: &[ProtocolView; 2]) -> Card {
    let name = &algorithm[0].name;
    let titles = algorithm.each_ref().map(|view| view.title.clone());
    Card { name: name.clone(), algorithm: name.clone(), titles }
}

/// Returns the preview of the playground's own page, with the texts of its first run, and its card.
fn home_preview(previews: &[Preview]) -> Result<(Preview, Card), Box<dyn Error>> {
    let first = open(&first_link())?.view(Language::English);
    let name = format!("{}-{}", first.protocol, first.scenario.as_deref().unwrap_or_default());
    let scenario = previews.iter().find(|preview| preview.name == name);
    let texts = scenario.ok_or("the first run is no scenario")?.texts.clone();

    let titles = LANGUAGES.map(|_| "Bivalent".to_owned());
    let card = Card { name: HOME_CARD.to_owned(), algorithm: first.protocol, titles };
    Ok((Preview { name, card: HOME_CARD.to_owned(), texts }, card))
}

/// Returns the page that *Share* puts before the link of any run or challenge of an algorithm.
fn algorithm_preview(algorithm: &[ProtocolView; 2]) -> Preview {
    let name = &algorithm[0].name;
    let texts = [0, 1].map(|index| {
        let (view, code) = (&algorithm[index], LANGUAGES[index].1);
        (view.title.clone(), view.about.clone(), format!("?lang={code}&algorithm={name}"))
    });
    Preview { name: name.clone(), card: name.clone(), texts }
}

fn scenario_previews([english, chinese]: &[ProtocolView; 2]) -> impl Iterator<Item = Preview> {
    english.scenarios.iter().zip(&chinese.scenarios).map(|(one, other)| {
        let texts = [(one, LANGUAGES[0].1), (other, LANGUAGES[1].1)].map(|(scenario, code)| {
            let target = format!("?lang={code}{}", scenario.link);
            (scenario.title.clone(), scenario.about.clone(), target)
        });
        let name = format!("{}-{}", english.name, one.name);
        Preview { name, card: english.name.clone(), texts }
    })
}

/// Returns the page of a lesson, with the card of the algorithm that most of its sections run.
fn lesson_preview(drafts: [ParsedLesson; 2]) -> Preview {
    let lesson = &drafts[0].lesson;
    let runs = lesson.sections.iter().filter_map(|section| section.run.as_deref());
    let algorithms: Vec<String> =
        runs.filter_map(|run| Some(LinkFragment::read(run).ok()?.name().to_owned())).collect();
    let count = |algorithm: &&String| algorithms.iter().filter(|other| other == algorithm).count();
    let card = algorithms.iter().max_by_key(count).map_or(HOME_CARD, String::as_str).to_owned();

    let id = &lesson.id;
    let texts = [0, 1].map(|index| {
        let (lesson, code) = (&drafts[index].lesson, LANGUAGES[index].1);
        (lesson.title.clone(), lesson.about.clone(), format!("?lang={code}&lesson={id}"))
    });
    Preview { name: format!("lesson-{id}"), card, texts }
}

/// Returns the playground's URL with a trailing slash, or an empty string if it is unknown.
fn base_url(host: &str) -> String {
    let host = host.trim_end_matches('/');
    if host.is_empty() { String::new() } else { format!("{}/", escape(host)) }
}

/// Returns the Open Graph tags of a preview whose image is in `folder`. `og:url` is included only
/// if `url` is absolute.
fn meta_tags(preview: &Preview, index: usize, folder: &str, url: &str) -> String {
    let (title, about, _) = &preview.texts[index];
    let title = escape(title);
    let about = escape(about);
    let (language, _, locale) = LANGUAGES[index];
    let image = image_file(&preview.card, language);
    let (width, height) = card::SIZE;
    let url = match url.contains("://") {
        true => format!("<meta property=\"og:url\" content=\"{url}\">\n"),
        false => String::new(),
    };
    format!(
        "<meta property=\"og:type\" content=\"website\">\n\
         <meta property=\"og:site_name\" content=\"Bivalent\">\n\
         <meta property=\"og:locale\" content=\"{locale}\">\n\
         <meta property=\"og:title\" content=\"{title}\">\n\
         <meta property=\"og:description\" content=\"{about}\">\n{url}\
         <meta property=\"og:image\" content=\"{folder}{image}\">\n\
         <meta property=\"og:image:width\" content=\"{width}\">\n\
         <meta property=\"og:image:height\" content=\"{height}\">\n\
         <meta name=\"twitter:card\" content=\"summary_large_image\">\n"
    )
}

fn page(preview: &Preview, index: usize, host: &str) -> String {
    let Preview { name, texts, .. } = preview;
    let (language, code, _) = LANGUAGES[index];
    let (title, about, to) = &texts[index];
    let title = escape(title);
    let about = escape(about);
    let to = escape(to);
    let host = match &*base_url(host) {
        "" => String::new(),
        home => format!("{home}previews/"),
    };
    let tags = meta_tags(preview, index, &host, &format!("{host}{name}.{code}.html"));
    let open = OPEN.say(language);
    let image = image_file(&preview.card, language);
    let alternate = |(_, code, _)| {
        format!("<link rel=\"alternate\" hreflang=\"{code}\" href=\"{host}{name}.{code}.html\">\n")
    };
    let others = LANGUAGES.map(alternate).concat();
    format!(
        "<!doctype html>\n<html lang=\"{code}\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; script-src 'self'; \
         img-src 'self'; base-uri 'none'; form-action 'none'\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <meta name=\"color-scheme\" content=\"light dark\">\n\
         <title>{title} · Bivalent</title>\n<meta name=\"description\" content=\"{about}\">\n\
         {tags}{others}</head>\n<body>\n\
         <h1>{title}</h1>\n<p>{about}</p>\n<p><a href=\"../{to}\">{open}</a></p>\n\
         <img src=\"{image}\" alt=\"\" width=\"600\" height=\"315\">\n\
         <script src=\"open.js\"></script>\n</body>\n</html>\n"
    )
}

fn write(folder: &Path, name: &str, bytes: &[u8]) -> Result<usize, Box<dyn Error>> {
    files::write(&folder.join(name), bytes)?;
    Ok(bytes.len())
}
