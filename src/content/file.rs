//! Finds, parses and validates content files.

use serde::Deserialize;
use serde::de::DeserializeOwned;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{fmt, fs};

/// The format of a content file.
pub trait Content: DeserializeOwned {
    /// Checks what the types cannot express.
    ///
    /// # Errors
    /// Returns a message that names the faulty entry.
    fn validate(&self) -> Result<(), String>;

    /// Returns the content as a constant Rust expression.
    fn to_rust(&self) -> String;
}

/// A fault in a content file.
#[derive(Debug)]
pub struct Error {
    pub path: PathBuf,
    pub message: String,
}

impl Error {
    pub(crate) fn new(path: &Path, message: impl fmt::Display) -> Self {
        Self { path: path.to_owned(), message: message.to_string() }
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.path.display(), self.message)
    }
}

impl std::error::Error for Error {}

/// Reads and validates a content file.
///
/// # Errors
/// Returns the first fault, with the file's name.
pub fn read<T: Content>(path: &Path) -> Result<T, Error> {
    let text = fs::read_to_string(path).map_err(|error| Error::new(path, error))?;
    parse(&text).map_err(|message| Error::new(path, message))
}

/// Works like [`read`] for a file that is optional.
///
/// # Errors
/// Returns the first fault, with the file's name.
pub fn read_or_default<T: Content + Default>(path: &Path) -> Result<T, Error> {
    if path.exists() { read(path) } else { Ok(T::default()) }
}

/// Parses and validates the text of a content file.
///
/// # Errors
/// Returns the first fault, with its line or the name of its entry.
pub fn parse<T: Content>(text: &str) -> Result<T, String> {
    // Editors on Windows may have changed the line endings, which multi-line strings would keep.
    let content: T = toml::from_str(&text.replace("\r\n", "\n")).map_err(|it| it.to_string())?;
    content.validate()?;
    Ok(content)
}

/// Returns the sorted names of the folders in `root` that contain `file`.
///
/// # Errors
/// Returns an error if `root` cannot be read.
pub fn folders_with(root: &Path, file: &str) -> Result<Vec<String>, Error> {
    let mut names = Vec::new();
    for entry in fs::read_dir(root).map_err(|error| Error::new(root, error))? {
        let entry = entry.map_err(|error| Error::new(root, error))?;
        if entry.path().join(file).is_file() {
            names.push(entry.file_name().to_string_lossy().into_owned());
        }
    }
    names.sort();
    Ok(names)
}

/// A text in English and Chinese.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Text {
    pub en: NonEmpty,
    pub zh: NonEmpty,
}

/// A string that is not blank.
#[derive(Debug, Deserialize)]
#[serde(try_from = "String")]
pub struct NonEmpty(pub String);

impl TryFrom<String> for NonEmpty {
    type Error = &'static str;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        if text.trim().is_empty() { Err("the text is empty") } else { Ok(Self(text)) }
    }
}

/// A link or a part of one. White space is removed, so that a file can break it into lines.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(from = "String")]
pub struct LinkText(pub String);

impl From<String> for LinkText {
    fn from(text: String) -> Self {
        Self(text.split_whitespace().collect())
    }
}

/// Checks that the names differ and can be used in links.
pub(crate) fn check_names<'a>(names: impl IntoIterator<Item = &'a String>) -> Result<(), String> {
    let mut seen = BTreeSet::new();
    for name in names {
        let is_allowed = |it: char| it.is_ascii_lowercase() || it.is_ascii_digit() || it == '-';
        if name.is_empty() || !name.chars().all(is_allowed) {
            return Err(format!("the name `{name}` must consist of a-z, 0-9 and hyphens"));
        }
        if !seen.insert(name) {
            return Err(format!("the name `{name}` is used twice"));
        }
    }
    Ok(())
}
