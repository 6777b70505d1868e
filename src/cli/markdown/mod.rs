//! `markdown`: turns the `bivalent` blocks of Markdown files into embeds or linked GIFs.

mod figure;
mod folder;
mod paths;
pub mod program_file;
mod references;
mod render;
mod script;

pub use self::paths::relative;

use self::figure::{Figure, Recorded};
use self::folder::{Entry, Folder, Output, Recipe};
use super::diagnostic::{self, BlockText};
use super::draw::theme_parser;
use super::fixes::FixVerdict;
use super::replaced::hash;
use super::{BAD_INPUT, CommandResult, NOT_WRITTEN, Report, text};
use bivalent_playground::export::{ProgramDiagnostics, ResolvedBlock, block_diagnostics};
use bivalent_playground::notation::fences::{Blocks, Fence};
use bivalent_wire::link::block::{BlockError, starts_with_settings};
use bivalent_wire::link::snippet::{FIGURES, Snippet, is_local_address};
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{ColourTheme, phrase, say};
use indicatif::{ProgressBar, ProgressIterator};
use std::collections::BTreeMap;
use std::env;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::rc::Rc;

const MAX_FILE_MIB: u64 = 64;
/// The address to which GIFs link if neither `--home` nor a block names one.
const DEFAULT_HOME: &str = "/bivalent/";

const UNREADABLE: Phrase = phrase!(
    "this block cannot be converted: start it with ```bivalent after a blank line, outside any indented section or directive. To quote it instead, put it inside a longer fence",
    "无法转换这个代码块：请在空行之后以 ```bivalent 开头，并且不要放在缩进的段落或指令里。如果只想引用它，请在外面再套一层更长的围栏"
);

const SKIPPED_DIAGRAM: Phrase = phrase!(
    "this sequence diagram is skipped: to convert it, put it in a ```mermaid block, outside any shortcode, HTML tag or indented section",
    "已跳过这张时序图：如需转换，请把它写成 ```mermaid 代码块，并且不要放在短代码、HTML 标签或缩进的段落里"
);

const KEPT: Phrase = phrase!("this diagram is left to Mermaid", "这张图保留为 Mermaid 代码块");

#[derive(clap::Args)]
pub struct Arguments {
    /// Markdown files in UTF-8. They are never changed
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// The folder for the converted files, which keep their paths below the sources' common
    /// folder. Their figures go to its subfolder `figures`
    #[arg(long, value_name = "FOLDER")]
    out: PathBuf,
    /// Also replaces files that this command did not write, that were edited, or that were made
    /// from another source
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    options: Options,
}

/// The options that the content of a page depends on.
#[derive(Debug, clap::Args)]
struct Options {
    /// Also converts the `mermaid` blocks that are sequence diagrams
    #[arg(long)]
    mermaid: bool,
    /// The replacement of each block
    #[arg(long, value_name = "FORMAT", default_value = "embed")]
    format: Format,
    /// The address of a hosted copy of Bivalent, which may be relative to the published page
    /// [default: the first public address in the file's blocks]. Without one, `figures` contains
    /// all that the figures need, and GIFs link to /bivalent/
    #[arg(long, value_name = "URL")]
    home: Option<String>,
    /// The address at which the subfolder `figures` is published [default: its path from each page]
    #[arg(long, value_name = "URL")]
    figures_url: Option<String>,
    /// Leaves out the script tag, for a site that loads embed.js itself
    #[arg(long)]
    no_script: bool,
    /// Writes the body of a web page, NAME.html, instead of Markdown
    #[arg(long)]
    html: bool,
    /// Colour theme of pictures
    #[arg(long, value_name = "THEME", default_value = "light", value_parser = theme_parser())]
    theme: ColourTheme,
    /// Lays GIFs out for phones: 360 pixels wide instead of 700
    #[arg(long)]
    narrow: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum Format {
    /// A figure that readers can play, and change if Bivalent is hosted
    Embed,
    /// An animation that links to the run, for sites without scripts
    Gif,
}

/// Runs `bivalent markdown`. A file with an error is not written, but the others are.
pub fn convert_files(
    arguments: &Arguments,
    language: Language,
    embed_script: &str,
) -> CommandResult {
    let mut report = Report::default();
    let result = Folder::open(&arguments.out).and_then(|folder| {
        let recorded = BTreeMap::new();
        Conversion { arguments, language, embed_script, folder, report: &mut report, recorded }
            .convert_all()
    });
    if let Err(error) = result {
        let out = arguments.out.display();
        let why = say!(language, "cannot write to {out}: {error}", "无法写入 {out}：{error}");
        report.notices.push(format!("error: {}", text::replace_controls(&why)));
        report.code = NOT_WRITTEN;
    }
    Ok(report)
}

struct Conversion<'a> {
    arguments: &'a Arguments,
    language: Language,
    embed_script: &'a str,
    folder: Folder,
    report: &'a mut Report,
    /// The figures that this call has recorded, by name.
    recorded: BTreeMap<String, Rc<Recorded>>,
}

/// A converted file that has not been written yet.
struct Page {
    output: Output,
    recipe: Recipe,
    /// True if the conversion gave a warning, which the next one must repeat.
    has_warned: bool,
    /// The figures that the folder lacked.
    new_figures: Vec<Rc<Recorded>>,
    /// The copy of `embed.js`, if the figures have no host.
    script: Option<Output>,
}

impl Page {
    fn files(&self) -> impl Iterator<Item = &Output> {
        let of_figures = self.new_figures.iter().flat_map(|figure| &figure.files);
        [&self.output].into_iter().chain(of_figures).chain(&self.script)
    }
}

impl Conversion<'_> {
    fn convert_all(&mut self) -> io::Result<()> {
        let names = paths::output_names(self.arguments, self.language);
        let mut pages = Vec::new();
        for (name, path) in names.inspect_err(|why| self.fail(why)).unwrap_or_default() {
            match read(path, self.language) {
                Ok(source) => {
                    let unchanged = self.find_unchanged(path, &source, &name);
                    pages.extend(unchanged.or_else(|| self.convert(path, &source, name)));
                }
                Err(why) => self.fail(&format!("{}: {why}", path.display())),
            }
        }
        // The lock is a file, which a refused call should not leave behind.
        if !self.arguments.out.join(FIGURES).exists() {
            pages.retain(|page| self.may_write(page));
            if pages.is_empty() {
                return Ok(());
            }
        }

        let _lock = self.folder.lock()?;
        pages.retain(|page| self.may_write(page));
        let announced = self.folder.announce(pages.iter().flat_map(Page::files));
        let written = announced.and_then(|()| pages.iter().try_for_each(|page| self.write(page)));

        // An old figure may show what its author has hidden since, so an error must not keep it.
        let (out, notices) = (&self.arguments.out, &mut self.report.notices);
        let deleted = self.folder.delete_unnamed(out, notices, self.language);
        written.and(deleted).and(self.folder.save_index())
    }

    /// Returns the hash of all that a page depends on, apart from the programs that it names.
    fn hash_inputs(&self, path: &Path, source: &str) -> String {
        let options = (&self.arguments.options, self.language);

        // Builds from different commits share a version number.
        let command = env::current_exe().and_then(fs::metadata);
        let build = command.map(|file| (file.len(), file.modified().ok())).ok();
        hash(format!("{:?}", (build, options, path, source)).as_bytes())
    }

    /// Returns the page that an earlier call has made from the same inputs.
    fn find_unchanged(&mut self, path: &Path, source: &str, name: &str) -> Option<Page> {
        let (content, recipe) = self.folder.page(name)?;
        let is_same_program = |(file, known): (&String, &String)| {
            program_file::read(path, file, self.language)
                .is_ok_and(|it| hash(it.as_bytes()) == *known)
        };
        if recipe.inputs != self.hash_inputs(path, source)
            || !recipe.programs.iter().all(is_same_program)
        {
            return None;
        }

        self.report.text += &recipe.verdicts;
        Some(Page {
            output: Output { name: name.to_owned(), content, source: fs::canonicalize(path).ok() },
            recipe: recipe.clone(),
            has_warned: false,
            new_figures: Vec::new(),
            script: recipe.is_standalone.then(|| script::standalone(self.embed_script)),
        })
    }

    /// Converts a file, or reports its errors.
    fn convert(&mut self, path: &Path, source: &str, name: String) -> Option<Page> {
        let (options, language) = (&self.arguments.options, self.language);
        let (earlier_notices, earlier_text) = (self.report.notices.len(), self.report.text.len());
        let (fences, has_unreadable) = self.find_figures(path, source);
        let mut block_count = fences.len();
        let mut figures = Vec::new();
        let mut new_figures = Vec::new();
        for fence in fences.into_iter().progress_with(ProgressBar::new(block_count as u64)) {
            let located = |BlockError { line, message }| {
                format!("{}:{}: {message}", path.display(), fence.line + line)
            };
            match self.make(path, &fence) {
                Ok((figure, entry)) => {
                    for warning in figure.warnings(&entry, language) {
                        self.warn(&located(warning));
                    }
                    let ResolvedBlock { outgoing_link, lines, .. } = &figure.resolved;
                    for verdict in FixVerdict::all(outgoing_link, lines, fence.line, language) {
                        self.report.text += &verdict.format(&path.to_string_lossy(), language);
                    }
                    new_figures.extend(self.recorded.get(&entry.recording.name).cloned());
                    figures.push((fence, figure, entry));
                }
                // Mermaid knows no settings, and so would publish what they hide.
                Err(error) if fence.is_sequence_diagram() && !starts_with_settings(&fence.text) => {
                    self.warn(&format!("{} ({})", located(error), KEPT.say(language)));
                    block_count -= 1;
                }
                Err(error) => {
                    let read_file = |file: &str| program_file::read(path, file, language);
                    let ProgramDiagnostics { errors, warnings } =
                        block_diagnostics(&fence.text, language, &read_file);
                    for warning in warnings {
                        self.warn(&located(warning));
                    }
                    if errors.is_empty() {
                        self.fail(&located(error));
                    }
                    for error in BlockText::from(&fence).locate(errors, source, language) {
                        self.fail(&diagnostic::format(&path.to_string_lossy(), source, &error));
                    }
                }
            }
        }
        if has_unreadable || figures.len() < block_count {
            return None;
        }

        let home = self.home(path, &figures);
        let recipe = Recipe {
            inputs: self.hash_inputs(path, source),
            programs: figures.iter().flat_map(|(_, figure, _)| figure.programs.clone()).collect(),
            block_count,
            figures: figures.iter().map(|(.., entry)| entry.recording.name.clone()).collect(),
            is_standalone: home.is_none() && options.format == Format::Embed && block_count > 0,
            verdicts: self.report.text[earlier_text..].to_owned(),
        };
        let has_warned = self.report.notices.len() > earlier_notices;

        let script = recipe.is_standalone.then(|| script::standalone(self.embed_script));
        let text = render::replace(source, &self.replacements(&name, home.as_deref(), figures));
        let text = if options.html { render::to_html(&text) } else { text };
        let output =
            Output { name, content: text.into_bytes(), source: fs::canonicalize(path).ok() };
        Some(Page { output, recipe, has_warned, new_figures, script })
    }

    /// Returns the blocks to convert, and true if it has reported one that CommonMark does not see.
    /// The page would hold all of its text.
    fn find_figures(&mut self, path: &Path, source: &str) -> (Vec<Fence>, bool) {
        let (name, takes_mermaid) = (path.display(), self.arguments.options.mermaid);
        let blocks = Blocks::scan(source);
        let unreadable = blocks.skipped_blocks("bivalent");
        for line in &unreadable {
            self.fail(&format!("{name}:{line}: {}", UNREADABLE.say(self.language)));
        }
        if takes_mermaid {
            for line in blocks.skipped_diagrams() {
                self.warn(&format!("{name}:{line}: {}", SKIPPED_DIAGRAM.say(self.language)));
            }
        }

        let mut fences = blocks.fences;
        fences.retain(|it| it.is_in("bivalent") || takes_mermaid && it.is_sequence_diagram());
        (fences, !unreadable.is_empty())
    }

    /// Resolves a block of the file `page`, and records its figure unless it exists.
    fn make(&mut self, page: &Path, fence: &Fence) -> Result<(Figure, Entry), BlockError> {
        if !fence.is_closed {
            let message =
                say!(self.language, "this block has no closing fence", "这个代码块缺少结束标记");
            return Err(BlockError { line: 0, message });
        }
        let figure = Figure::resolve(&fence.text, page, &self.arguments.options, self.language)?;
        let name = figure.name();
        let recent = self.recorded.get(&name).map(|recorded| &recorded.entry);
        if let Some(entry) = recent.or_else(|| self.folder.figure(&name)) {
            return Ok((figure, entry.clone()));
        }
        let recorded = figure.record(self.language)?;
        let entry = recorded.entry.clone();
        self.recorded.insert(name, Rc::new(recorded));
        Ok((figure, entry))
    }

    /// True if writing a page and its figures loses nothing. Otherwise reports the file at risk.
    fn may_write(&mut self, page: &Page) -> bool {
        if self.folder.has_source_at(&page.output) {
            let path = self.arguments.out.join(&page.output.name);
            let path = path.display();
            self.fail(&say!(
                self.language,
                "{path} contains a `bivalent` block, so it is never replaced: choose another folder for --out",
                "{path} 含有 `bivalent` 代码块，因此不会被覆盖：请为 --out 另选一个文件夹"
            ));
            return false;
        }
        if self.arguments.force {
            return true;
        }
        for output in page.files() {
            if let Some(why) = self.folder.conflict(output, self.language) {
                let path = self.arguments.out.join(&output.name);
                let path = path.display();
                self.fail(&say!(
                    self.language,
                    "{path} {why}: choose another folder for --out, or give --force to replace it",
                    "{path} {why}：请为 --out 另选一个文件夹，或加上 --force 覆盖它"
                ));
                return false;
            }
        }
        true
    }

    /// Writes a page with its figures.
    fn write(&mut self, page: &Page) -> io::Result<()> {
        let mut made = 0;
        for figure in &page.new_figures {
            if self.folder.figure(&figure.entry.recording.name).is_none() {
                figure.files.iter().try_for_each(|file| self.folder.add_file(file, None))?;
                self.folder.add_figure(&figure.entry);
                made += 1;
            }
        }

        let out = self.arguments.out.join(&page.output.name);
        let (out, kept) = (out.display(), page.recipe.block_count - made);
        if page.recipe.figures.iter().any(|name| self.folder.figure(name).is_none()) {
            self.fail(&say!(
                self.language,
                "{out} needs a figure that another call has just deleted: run this command again",
                "{out} 需要的一张插图刚被另一次调用删除：请重新运行本命令"
            ));
            return Ok(());
        }

        if let Some(script) = &page.script {
            self.folder.add_file(script, None)?;
        }
        // The index is published with the figures, and a warning may quote what they hide.
        let recipe = (!page.has_warned).then(|| page.recipe.clone());
        self.folder.add_file(&page.output, recipe)?;
        self.report.text += &say!(
            self.language,
            "{out} (figures: {made} made, {kept} unchanged)\n",
            "{out}（插图：生成 {made} 张，{kept} 张未变）\n"
        );
        Ok(())
    }

    /// Returns the address of the app for the figures of a file; `None` if nothing names a host.
    fn home(&mut self, path: &Path, figures: &[(Fence, Figure, Entry)]) -> Option<String> {
        if let Some(home) = &self.arguments.options.home {
            return Some(folder_url(home));
        }

        let is_gif = self.arguments.options.format == Format::Gif;
        let addresses = figures.iter().map(|(_, figure, _)| &figure.resolved.block.address);
        let mut named = addresses.filter(|address| !address.is_empty());
        // A link that was copied from `make play` names the author's own computer.
        if let Some(address) = named.find(|address| is_gif || !is_local_address(address)) {
            return Some(app_folder(address));
        }

        if is_gif && !figures.is_empty() {
            let path = path.display();
            self.warn(&say!(
                self.language,
                "{path}: the GIFs link to Bivalent at {DEFAULT_HOME}; if it is elsewhere, give --home URL",
                "{path}: GIF 链接到位于 {DEFAULT_HOME} 的 Bivalent；如果它在别处，请用 --home URL 指定"
            ));
        }
        None
    }

    /// Returns the line that replaces each block of the page `name`.
    fn replacements(
        &self,
        name: &str,
        home: Option<&str>,
        figures: Vec<(Fence, Figure, Entry)>,
    ) -> Vec<(Fence, String)> {
        let Options { figures_url, format, no_script, .. } = &self.arguments.options;
        let folder = match (figures_url, name.matches('/').count()) {
            (Some(address), _) => folder_url(address),
            (None, 0) => format!("./{FIGURES}/"),
            (None, depth) => format!("{}{FIGURES}/", "../".repeat(depth)),
        };
        let mut lines = Vec::new();
        for (fence, figure, entry) in figures {
            let snippet = Snippet {
                home: home.unwrap_or(DEFAULT_HOME),
                link: &figure.resolved.outgoing_link,
                title: &entry.title,
                attributes: &figure.resolved.block.attributes,
                folder: &folder,
                recording: Some(&entry.recording),
            };
            let (script, element) = match home {
                Some(_) => (snippet.script(), snippet.element()),
                None => (snippet.standalone_script(), snippet.standalone_element()),
            };
            let has_script = lines.is_empty() && !no_script;
            let line = match format {
                Format::Embed if has_script => format!("<div>{script}{element}</div>"),
                Format::Embed => format!("<div>{element}</div>"),
                Format::Gif => snippet.markdown("gif"),
            };
            lines.push((fence, line));
        }
        lines
    }

    fn warn(&mut self, message: &str) {
        let message = text::replace_controls(message);
        self.report.notices.push(say!(self.language, "Warning: {message}", "警告：{message}"));
    }

    fn fail(&mut self, message: &str) {
        let lines: Vec<_> = message.lines().map(text::replace_controls).collect();
        self.report.notices.push(format!("error: {}", lines.join("\n")));
        self.report.code = BAD_INPUT;
    }
}

/// Reads a source. Other encodings than UTF-8 are refused, because the output keeps its bytes.
fn read(path: &Path, language: Language) -> Result<String, String> {
    let (mut bytes, most) = (Vec::new(), MAX_FILE_MIB << 20);
    let length = File::open(path).and_then(|file| file.take(most + 1).read_to_end(&mut bytes));
    let length =
        length.map_err(|why| say!(language, "cannot read it: {why}", "无法读取：{why}"))?;
    if length as u64 > most {
        return Err(say!(
            language,
            "it exceeds {MAX_FILE_MIB} MiB",
            "文件超过了 {MAX_FILE_MIB} MiB"
        ));
    }
    String::from_utf8(bytes).ok().filter(|text| !text.contains('\0')).ok_or_else(|| {
        say!(
            language,
            "it is not UTF-8 text: save it as UTF-8",
            "文件不是 UTF-8 文本：请另存为 UTF-8"
        )
    })
}

/// Returns an address without its page, query and fragment, and with a final slash.
fn folder_url(address: &str) -> String {
    let path = address.split(['?', '#']).next().unwrap_or_default();
    match path.trim_end_matches("index.html").trim_end_matches("embed.html") {
        "" => "./".to_owned(),
        path => format!("{}/", path.trim_end_matches('/')),
    }
}

/// Returns the app's folder, given the address before a link's fragment. That may be the app's page,
/// its embed's, a preview's or a case's, and some hosts drop `.html` from each.
fn app_folder(address: &str) -> String {
    let path = address.split('?').next().unwrap_or_default();
    let Some((folder, page)) = path.rsplit_once('/') else { return folder_url(path) };

    // The last slash may belong to `https://`.
    let is_host = folder.ends_with('/');
    if is_host || page.is_empty() {
        return folder_url(path);
    }
    if ["index", "embed"].contains(&page.trim_end_matches(".html")) {
        return format!("{folder}/");
    }
    match folder.rsplit_once('/') {
        Some((app, "previews" | "cases")) => format!("{app}/"),
        _ => folder_url(path),
    }
}

#[cfg(test)]
mod tests {
    use super::app_folder;

    #[test]
    fn every_page_of_a_link_leads_to_the_apps_folder() {
        let pages = ["", "/", "/?story=1", "/index.html", "/embed?embed=1", "/cases/cache"];
        let previews = ["/previews/paxos.en.html?story=1", "/previews/paxos.en"];
        for app in ["https://a.example", "https://a.example/b"] {
            for page in pages.iter().chain(&previews) {
                assert_eq!(app_folder(&format!("{app}{page}")), format!("{app}/"), "{page}");
            }
        }
    }
}
