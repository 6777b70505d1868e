//! An iframe of the app itself, for what `embed.html` and a figure's files cannot show.

use crate::platform::location;
use bivalent_wire::link::snippet::iframe;
use bivalent_wire::words::Language;

/// The height in which a challenge or a part of a lesson fits an article's column, in pixels.
const HEIGHT: u32 = 760;

/// Returns an iframe in which the app opens the query and the fragment of `address`.
pub fn page_iframe(address: &str, title: &str, language: Language) -> String {
    let (before, fragment) = address.split_at(address.find('#').unwrap_or(address.len()));
    let query = before.split_once('?').map_or_default(|(_, query)| format!("{query}&"));

    // A shared address may name a preview page, which only redirects to the app.
    let (page, tag) = (location::page_url(), language.tag());
    let address = format!("{page}?{query}lang={tag}{fragment}");
    iframe(&address, title, "100%", HEIGHT)
}
