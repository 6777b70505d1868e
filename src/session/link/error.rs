//! The error from opening a run, and the Chinese messages for links, files and saved runs.

use super::file::RunFileError;
use super::saved::SavedTreeError;
use super::{LinkError, known_names};
use bivalent_engine::run::InputError;
use bivalent_history::lab;
use bivalent_wire::words::LocalizedError;

/// An error from opening a run.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LoadError {
    /// The scenario URL cannot be parsed.
    #[error(transparent)]
    Link(#[from] LinkError),
    /// The scenario URL contains an input that the protocol does not accept.
    #[error(transparent)]
    Input(#[from] InputError),
    /// The saved text of a run and its branches cannot be parsed.
    #[error(transparent)]
    Kept(#[from] SavedTreeError),
    /// A file cannot be imported.
    #[error(transparent)]
    File(#[from] RunFileError),
}

impl LocalizedError for LinkError {
    fn chinese(&self) -> String {
        match self {
            LinkError::Fragment(error) => error.chinese(),
            LinkError::Overlay { name } => {
                format!(
                    "`{name}` 是覆盖网络，不是进程的运行：请在网页中打开它的链接，或用 `bivalent overlay {name}` 运行它；要逐步运行，请给出 `n`，例如 #v1/{name}?n=8"
                )
            }
            LinkError::History => format!(
                "`{}` 是操作历史，不是运行：请在网页中打开它的链接，或用 `bivalent check` 检查文件",
                lab::NAME
            ),
            LinkError::Protocol { name } => {
                format!("没有协议 `{name}`；可用的有：{}", known_names().join("、"))
            }
            LinkError::Scenario(error) => error.chinese(),
            LinkError::Act(error) => error.chinese(),
            LinkError::Order(step) => format!("`do` 中的步数必须递增，而第 {step} 步没有"),
            LinkError::Number { field, text, high } => {
                format!("`{field}` 必须是 0 到 {high} 之间的整数，而不是 `{text}`")
            }
            LinkError::Form { field, .. } => format!("`{field}` 的格式不对"),
            LinkError::TooMany { field, most } => format!("`{field}` 的条目过多：最多 {most} 条"),
        }
    }
}

impl LocalizedError for SavedTreeError {
    fn chinese(&self) -> String {
        match self {
            SavedTreeError::Form(line) => format!("无法读取此运行的存档（第 {line} 行）"),
            SavedTreeError::Link { line, error } => {
                format!("无法读取此运行的存档（第 {line} 行）：{}", error.chinese())
            }
        }
    }
}

impl LocalizedError for RunFileError {
    fn chinese(&self) -> String {
        match self {
            RunFileError::TooLarge => "文件过大：最多 32 MiB".to_owned(),
            RunFileError::Empty => "文件是空的".to_owned(),
            RunFileError::NotJson { line, column } => {
                format!("这不是 JSON 文件：第 {line} 行第 {column} 列有误，文件可能被截断或改动")
            }
            RunFileError::NotARun => {
                "这不是 Bivalent 的运行文件：缺少 \"format\": \"bivalent-run\"".to_owned()
            }
            RunFileError::Version(0) => {
                "`version` 必须是从 1 开始的整数，例如 `\"version\": 1`".to_owned()
            }
            RunFileError::Version(version) => {
                format!("此文件的版本是 {version}，而本页面读取版本 1：请重新加载页面")
            }
            RunFileError::Form { line, column, .. } => format!(
                "此运行文件的 `scenario` 有误（第 {line} 行第 {column} 列）：与本页面导出的格式不同"
            ),
            RunFileError::OtherKind(kind) => kind.chinese(),
            RunFileError::Scenario(error) => format!("`scenario` 中：{}", error.chinese()),
        }
    }
}

impl LocalizedError for LoadError {
    fn chinese(&self) -> String {
        match self {
            LoadError::Link(error) => error.chinese(),
            LoadError::Input(error) => error.chinese(),
            LoadError::Kept(error) => error.chinese(),
            LoadError::File(error) => error.chinese(),
        }
    }
}
