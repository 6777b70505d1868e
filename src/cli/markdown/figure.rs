//! Makes the files of one block, and traces an error back to its line.

use super::folder::{Entry, Output};
use super::{Format, Options, program_file};
use crate::export::gif;
use crate::replaced::hash;
use bivalent_playground::export::{
    FigureSource, Film, HOMEPAGE, ResolvedBlock, export_figure, figure_warnings,
    locate_figure_error, locate_figure_warning, resolve_block,
};
use bivalent_wire::link::block::BlockError;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::link::snippet::Recording;
use bivalent_wire::words::Language;
use bivalent_wire::{ColourTheme, ExportFormat, FigureOptions};
use sha2::{Digest, Sha256};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::path::Path;

/// A block with the options that its files depend on.
pub struct Figure {
    pub resolved: ResolvedBlock,
    /// The hash of each file that the block names, by that name.
    pub programs: BTreeMap<String, String>,
    format: Format,
    is_narrow: bool,
    theme: ColourTheme,
}

/// A figure with the contents of its files.
pub struct Recorded {
    pub entry: Entry,
    pub files: Vec<Output>,
}

impl Figure {
    /// Resolves a block of the file `page`. Its own language and theme override those of the
    /// command.
    pub(super) fn resolve(
        text: &str,
        page: &Path,
        options: &Options,
        default: Language,
    ) -> Result<Self, BlockError> {
        let programs = RefCell::new(BTreeMap::new());
        let read_file = |file: &str| {
            let program = program_file::read(page, file, default)?;
            programs.borrow_mut().insert(file.to_owned(), hash(program.as_bytes()));
            Ok(program)
        };
        let mut resolved = resolve_block(text, default, &read_file)?;
        let block = &mut resolved.block;
        if block.attribute("lang").is_none() {
            block.attributes.push(("lang", default.tag().to_owned()));
        }
        block.attributes.push(("data-markdown", String::new()));
        Ok(Self {
            programs: programs.take(),
            format: options.format,
            is_narrow: options.narrow,
            theme: block.theme_or(options.theme),
            resolved,
        })
    }

    /// Returns the name of the files, which changes whenever their content may change.
    pub fn name(&self) -> String {
        let Self { resolved, format, is_narrow, theme, .. } = self;
        let ResolvedBlock { outgoing_link: link, history_file, language, .. } = resolved;
        let inputs = (env!("CARGO_PKG_VERSION"), link, format, is_narrow, theme, language);
        let mut inputs = format!("{inputs:?}{HOMEPAGE}");

        // Two files can have the same excerpt, but other verdicts.
        if let Some(file) = history_file {
            inputs += &format!("{:?}", file.view(*language));
        }
        let digest = Sha256::digest(inputs);
        let hex: Vec<_> = digest[..6].iter().map(|byte| format!("{byte:02x}")).collect();
        let protocol = LinkFragment::read(link).map_or_default(|it| it.name().to_owned());
        format!("{}-{}", protocol.replace(|c: char| !c.is_ascii_alphanumeric(), "-"), hex.concat())
    }

    /// Records the figure. Messages are in `language`.
    pub fn record(&self, language: Language) -> Result<Recorded, BlockError> {
        let ResolvedBlock { block, lines, link, history_file, .. } = &self.resolved;
        let locate = |error| locate_figure_error(block, lines, &error, language);
        let source = FigureSource { link, file: history_file.as_deref() };
        let own_language = self.resolved.language;
        let film = Film::record(source, own_language).map_err(locate)?;
        let all = film.files(self.theme, None);
        let recording = Recording { name: self.name(), ..Recording::from(&all) };
        let files = match self.format {
            Format::Embed => {
                vec![("html", all.player), ("svg", all.poster), ("narrow.svg", all.narrow_poster)]
            }
            Format::Gif => {
                let (shade, small) = (self.theme, self.is_narrow);
                let options = FigureOptions { shade, small, ..FigureOptions::default() };
                let svg = export_figure(source, ExportFormat::AnimatedSvg, options, own_language);
                let file = gif(svg.map_err(locate)?, language);
                vec![("gif", file.map_err(|why| BlockError { line: 0, message: why.to_string() })?)]
            }
        };
        let entry = Entry {
            title: film.title,
            remark: files.iter().find_map(|(_, file)| file.remark.clone()),
            files: files.iter().map(|(end, _)| format!("{}.{end}", recording.name)).collect(),
            recording,
        };
        let contents = files.iter().map(|(_, file)| file.content.bytes().to_vec());
        let output = |(name, content)| Output { name, content, source: None };
        let files = entry.paths().zip(contents).map(output).collect();
        Ok(Recorded { entry, files })
    }

    /// Returns the problems that do not prevent the figure from being shown.
    pub fn warnings(&self, entry: &Entry, language: Language) -> Vec<BlockError> {
        let ResolvedBlock { lines, source_link, warnings, .. } = &self.resolved;
        let of_runs = figure_warnings(source_link, None, language).into_iter();
        let of_runs = of_runs.map(|warning| locate_figure_warning(lines, warning));
        let remark = entry.remark.clone().map(|message| BlockError { line: 0, message });
        warnings.iter().cloned().chain(of_runs).chain(remark).collect()
    }
}
