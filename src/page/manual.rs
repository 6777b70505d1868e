//! Links to the pages of the manual. `tests/browser/manual.test.mjs` checks their addresses.

use bivalent_wire::words::{Language, Phrase};
use bivalent_wire::{Command, phrase};
use yew::prelude::*;

const MANUAL: Phrase = phrase!("Manual: ", "手册：");

/// A page of the manual, or a section of one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ManualPage {
    Contents,
    Tutorial,
    Links,
    Warnings,
    Interventions,
    Parameters,
    Overlays,
    Search,
    Embedding,
    Exports,
    Imports,
    Traces,
    Courses,
    Cases,
    Programs,
    Python,
    Assumptions,
}

impl ManualPage {
    /// Returns the page that explains why `command` can fail.
    pub fn for_command(command: &Command) -> Option<Self> {
        Some(match command {
            Command::Open { .. } | Command::OpenLeniently { .. } | Command::WhatIf(_) => {
                Self::Links
            }
            Command::Act { .. } | Command::Intervene { .. } | Command::Perform { .. } => {
                Self::Interventions
            }
            Command::Set { .. } => Self::Parameters,
            Command::Overlay(_) => Self::Overlays,
            Command::Search { .. } => Self::Search,
            Command::Export { .. } | Command::Figure { .. } => Self::Exports,
            Command::Import { .. } => Self::Imports,
            Command::Program { .. } => Self::Programs,
            _ => return None,
        })
    }

    pub fn path(self, language: Language) -> &'static str {
        let is_chinese = language == Language::Chinese;
        match self {
            Self::Contents if is_chinese => "manual/zh-Hans/index.html",
            Self::Contents => "manual/index.html",
            Self::Tutorial if is_chinese => "manual/zh-Hans/tutorial.html",
            Self::Tutorial => "manual/tutorial.html",
            Self::Links => "manual/links.html",
            Self::Warnings if is_chinese => "manual/zh-Hans/faq.html#警告",
            Self::Warnings => "manual/faq.html#warnings",
            Self::Interventions => "manual/interventions.html",
            Self::Parameters => "manual/parameters.html",
            Self::Overlays => "manual/overlays.html#large-overlays",
            Self::Search if is_chinese => "manual/zh-Hans/search.html",
            Self::Search => "manual/search.html",
            Self::Embedding if is_chinese => "manual/zh-Hans/embedding.html",
            Self::Embedding => "manual/embedding.html",
            Self::Exports => "manual/exports.html",
            Self::Imports => "manual/exports.html#importing",
            Self::Traces => "manual/traces.html",
            Self::Courses if is_chinese => "manual/zh-Hans/courses.html",
            Self::Courses => "manual/courses.html",
            Self::Cases if is_chinese => "manual/zh-Hans/cases.html",
            Self::Cases => "manual/cases.html",
            Self::Programs => "manual/own-protocol.html",
            Self::Python => "manual/python.html",
            Self::Assumptions => "manual/assumptions.html",
        }
    }

    pub fn title(self) -> Phrase {
        match self {
            Self::Contents => phrase!("All pages", "目录"),
            Self::Tutorial => phrase!("Ten-minute tutorial", "十分钟入门"),
            Self::Links => phrase!("Link syntax", "链接语法（英文）"),
            Self::Warnings => phrase!("Warnings", "警告说明"),
            Self::Interventions => phrase!("Interventions", "干预（英文）"),
            Self::Parameters => phrase!("Parameters", "参数（英文）"),
            Self::Overlays => phrase!("Large overlays", "大型覆盖网络（英文）"),
            Self::Search => phrase!("Model checking", "模型检测"),
            Self::Embedding => phrase!("Embedding guide", "嵌入指南"),
            Self::Exports => phrase!("Export formats", "导出格式（英文）"),
            Self::Imports => phrase!("Import formats", "导入格式（英文）"),
            Self::Traces => phrase!("Syntax", "语法（英文）"),
            Self::Courses => phrase!("Teaching a course", "教学指南"),
            Self::Cases => phrase!("Writing a case", "编写案例"),
            Self::Programs => phrase!("Writing programs", "编写程序（英文）"),
            Self::Python => phrase!("Python subset", "Python 子集（英文）"),
            Self::Assumptions => phrase!("Declarations", "声明假设（英文）"),
        }
    }
}

/// Renders a line of links to `pages`. They open in a new tab, so that no work is lost.
pub fn manual_links(pages: &[ManualPage], language: Language) -> Html {
    let link = |page: &ManualPage| {
        html! { <a href={page.path(language)} target="_blank">{ page.title().say(language) }</a> }
    };
    html! {
        if !pages.is_empty() {
            <div class="manual-links">{ MANUAL.say(language) }{ for pages.iter().map(link) }</div>
        }
    }
}
