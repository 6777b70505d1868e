//! The figure that the tabs *Embed* and *Picture* publish.

use crate::components::quiet_line;
use crate::context::use_page_context;
use crate::platform::job::use_worker_result;
use crate::platform::location;
use crate::state::IdentityRc;
use bivalent_wire::link::block::{Block, leading_settings};
use bivalent_wire::link::figure::{Figure, FigureFiles, may_exceed_figure};
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::link::snippet::{Recording, Snippet};
use bivalent_wire::presentation::ViewKind;
use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Answer, ColourTheme, Command, ExportedFile, phrase};
use yew::prelude::*;

const HAS_PROGRAM: Phrase = phrase!(
    "The figure contains the whole program, with its comments, so that readers can run it.",
    "插图包含完整的程序（含注释），以便读者运行。"
);

/// The files of a figure, or the reason why it has none. `None` while they are being made.
pub type Recorded = Option<Result<IdentityRc<FigureFiles>, String>>;

#[derive(Clone, PartialEq)]
pub struct SharedFigure {
    pub title: AttrValue,
    /// The link to publish. It is empty until the engine has written it.
    pub link: AttrValue,
    /// The link from which its pictures are drawn. That of a question has a title too.
    pub pictured: AttrValue,
    /// The text of its block.
    pub block: AttrValue,
    pub files: Recorded,
    /// The link and the poster of the what-if that the user is looking at.
    pub what_if: Option<(AttrValue, ExportedFile)>,
    /// The language of the page, which the block may override.
    pub page_language: Language,
}

/// Returns the link to publish for the figure of `source`, or an empty text if there is none yet.
pub fn outgoing_link(files: &Recorded, source: &AttrValue) -> AttrValue {
    match files {
        Some(Ok(files)) => files.link.clone().into(),
        // A figure that cannot be recorded, such as a very long one, still works in a frame.
        Some(Err(_)) if !may_exceed_figure(source) => source.clone(),
        _ => AttrValue::default(),
    }
}

impl SharedFigure {
    /// Replaces the text of the block by its link, if the text holds what the figure leaves out.
    pub fn without_hidden_text(self) -> Self {
        if !self.recorded().is_some_and(|files| files.omits) {
            return self;
        }
        let mut block = Block::of_link(&self.link, self.page_language).unwrap_or_default();
        block.attributes = self.parsed_block().attributes;
        Self { block: block.to_string().into(), ..self }
    }

    /// Renders the notice that the figure's link contains a program, if it does.
    pub(super) fn program_notice(&self, language: Language) -> Html {
        let has_program = LinkFragment::read(&self.link).is_ok_and(|it| it.field("code").is_some());
        html! { if has_program { { quiet_line(HAS_PROGRAM.say(language)) } } }
    }

    pub(super) fn recorded(&self) -> Option<&FigureFiles> {
        self.files.as_ref()?.as_deref().ok()
    }

    /// Returns the link and the poster of the run that a picture shows.
    pub(super) fn shown(&self) -> (AttrValue, Option<&ExportedFile>) {
        match &self.what_if {
            Some((link, poster)) => (link.clone(), Some(poster)),
            None => (self.pictured.clone(), self.recorded().map(|files| &files.poster)),
        }
    }

    pub(super) fn theme(&self) -> ColourTheme {
        self.parsed_block().theme_or(ColourTheme::Light)
    }

    pub(super) fn language(&self) -> Language {
        self.parsed_block().language_or(self.page_language)
    }

    /// Returns the block, whose attributes always include its language.
    fn parsed_block(&self) -> Block {
        // Only the engine reads a table or a bare program, so the link stands in for it.
        let parse = |text: &str| Block::parse(text, self.page_language);
        let with_link = || format!("{}\n{}", self.link, leading_settings(&self.block));
        let parsed = parse(&self.block).or_else(|_| parse(&with_link()));
        let mut block = parsed.map_or_default(|(block, _)| block);
        if block.attribute("lang").is_none() {
            let tag = self.page_language.tag();
            block.attributes.insert(0, ("lang", tag.to_owned()));
        }
        block
    }

    /// Returns the embed code that `write` generates.
    pub(super) fn code(&self, write: impl FnOnce(Snippet<'_>) -> String) -> String {
        write(Snippet {
            home: &location::base_url(),
            link: &self.link,
            title: &self.title,
            attributes: &self.parsed_block().attributes,
            folder: "./",
            recording: self.recorded().map(Recording::from).as_ref(),
        })
    }

    /// Returns the Markdown for a GIF of the run that is shown.
    pub(super) fn markdown_for(&self, gif: &ExportedFile) -> String {
        let own = self.recorded().map_or("", |files| &files.link);
        let link = self.what_if.as_ref().map_or(own, |(link, _)| link);
        let name = gif.name.trim_end_matches(".gif").to_owned();
        let recording = self.recorded().map(|files| Recording { name, ..Recording::from(files) });
        self.code(|snippet| {
            Snippet { link, recording: recording.as_ref(), ..snippet }.markdown("gif")
        })
    }
}

/// A figure to record: that of a link, or one view of its run at one step.
#[derive(Clone, PartialEq)]
pub struct Shot {
    pub link: AttrValue,
    pub frame: Option<(ViewKind, u32)>,
}

impl Shot {
    /// Returns the commands whose last answer has the figure's files.
    pub fn commands(&self, shade: ColourTheme, language: Language) -> Vec<Command> {
        let mut commands = vec![Command::Open { link: self.link.to_string() }];
        if let Some((view, step)) = self.frame {
            let figure = Figure {
                view: Some(view),
                second_view: None,
                from: Some(step),
                to: Some(step),
                poster: None,
                comparison: None,
                what_ifs: Some(Vec::new()),
                ..Figure::of_link(&self.link)
            };
            let value = figure.fields().join("&");
            commands.push(Command::Set { parameter: Figure::PARAMETER.to_owned(), value });
        }
        commands.push(Command::Figure { shade, language, step: None });
        commands
    }
}

/// Records a figure in a worker of its own, so that closing the dialog cancels it.
#[hook]
pub fn use_recorded(shot: Option<Shot>) -> Recorded {
    let language = use_page_context().language;
    let commands = shot.as_ref().map(|shot| shot.commands(ColourTheme::Light, language));
    use_worker_result(shot, commands, language, |answer, _| match answer {
        Answer::Figure(files) => Some(Ok(IdentityRc::new(*files))),
        _ => None,
    })
}
