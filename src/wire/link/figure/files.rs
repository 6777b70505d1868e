//! The files that are published for a figure.

use crate::words::Language;
use crate::{ExportFormat, ExportedFile, FileContent, say};
use serde::{Deserialize, Serialize};

/// The files that an author publishes for a figure.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FigureFiles {
    /// The still picture, as SVG.
    pub poster: ExportedFile,
    /// The web page that plays the figure without the engine.
    pub player: ExportedFile,
    /// The alternative text of the picture.
    pub description: String,
    /// The width and height of the picture, in pixels.
    pub size: (u32, u32),
    /// The frame at the requested step, as SVG.
    pub preview: String,
    /// The same frame without its title, caption and verdicts, as SVG.
    #[serde(default)]
    pub thumbnail: String,
    /// The first step, the step of the picture, and the last step.
    pub steps: (u32, u32, u32),
    /// The still picture for phones.
    pub narrow_poster: ExportedFile,
    /// The height that the player needs in an article and on a phone, in pixels.
    pub heights: (u32, u32),
    /// The captions to list in print, one per line.
    pub captions: String,
    /// The what-ifs that the player offers.
    pub what_ifs: Vec<crate::link::what_if::Alternative>,
    /// The warnings of the run and of its what-ifs.
    #[serde(default)]
    pub warnings: Vec<String>,
    /// The link to publish with the files. It holds only what they show.
    #[serde(default)]
    pub link: String,
    /// True if the figure's source holds events or names that `link` does not.
    #[serde(default)]
    pub omits: bool,
    /// The comparisons that are related to the figure's run.
    #[serde(default)]
    pub comparisons: Vec<OfferedComparison>,
}

/// A ready-made comparison.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct OfferedComparison {
    /// The text of its button.
    pub title: String,
    pub link: String,
}

/// An exported GIF, with the properties that its author may need to know.
pub struct EncodedGif {
    pub bytes: Vec<u8>,
    /// The characters that the font lacks.
    pub missing: String,
    pub frames: usize,
    /// The number of steps that have no frame of their own.
    pub merged: usize,
    pub exceeds_limits: bool,
}

impl EncodedGif {
    /// Returns the file, which is named after the animated SVG that it was made from.
    pub fn into_file(self, svg_name: &str, language: Language) -> ExportedFile {
        let name = svg_name.replace(ExportFormat::AnimatedSvg.extension(), "gif");
        let remark = self.remark(language);
        let content = FileContent::Bytes(self.bytes);
        ExportedFile { name, media: "image/gif".to_owned(), content, remark }
    }

    /// Returns the remark that is shown with the file, if it needs one.
    fn remark(&self, language: Language) -> Option<String> {
        let Self { missing, frames, bytes, merged, exceeds_limits } = self;
        let size = format!("{}.{} MB", bytes.len() / 1_000_000, bytes.len() / 100_000 % 10);
        let mut remarks = Vec::new();
        if *exceeds_limits {
            remarks.push(say!(
                language,
                "the GIF has {frames} frames and {size}, but WeChat takes at most 300 frames, and GitHub 5 MB from another host or 10 MB as an upload: choose fewer steps or captions",
                "此 GIF 有 {frames} 帧、{size}，而微信最多接受 300 帧，GitHub 最多接受 5 MB 的外链图片或 10 MB 的上传文件：请减少步数或说明文字"
            ));
        } else if *merged > 0 {
            remarks.push(say!(
                language,
                "to stay below 300 frames and 5 MB, the GIF merges {merged} of its steps into earlier frames; it has {frames} frames and {size}, and the animated SVG has every step",
                "为了不超过 300 帧和 5 MB，GIF 将 {merged} 步合并到了之前的帧中，现有 {frames} 帧、{size}；SVG 动画保留了每一步"
            ));
        }
        if !missing.is_empty() {
            remarks.push(say!(
                language,
                "the GIF's font lacks these characters, so they appear as boxes: {missing}; the animated SVG has them",
                "GIF 的字体缺少这些字符，已画成方框：{missing}；SVG 动画中保留了它们"
            ));
        }
        (!remarks.is_empty()).then(|| remarks.join(&say!(language, "; ", "；")))
    }
}
