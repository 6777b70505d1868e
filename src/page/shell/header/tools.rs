//! The header's tools: the language, *Share*, and those in its menu.

use crate::components::{icons, labelled, session_button, speed_select};
use crate::context::PageContext;
use crate::manual::ManualPage;
use crate::platform::theme::Theme;
use crate::platform::{boot, focus, location, storage};
use crate::session::SessionHandle;
use crate::state::{Dialog, LayoutAction, PageAction};
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const DOWNLOAD: Phrase = phrase!("Download for offline use", "下载离线版");

pub fn language_button(page: &PageContext) -> Html {
    let other = texts::other_language(page.language);
    html! {
        <button type="button" class="top-tool" lang={other.tag()} onclick={page.session.callback(move |session| session.set_language(other))}>
            { texts::SWITCH_LANGUAGE_LABEL.say(page.language) }
        </button>
    }
}

pub fn share_button(page: &PageContext) -> Html {
    let content = labelled(icons::share(), texts::SHARE_LABEL.say(page.language));
    session_button(&page.session, "top-share", content, SessionHandle::open_share_dialog)
}

/// Renders a row of the menu that opens a dialog.
pub fn dialog_row(page: &PageContext, icon: Html, label: Phrase, dialog: Dialog) -> Html {
    let open = move |session: &SessionHandle| {
        // The dialog returns the focus to where it was, and this row is about to go.
        focus::focus(".top-more");
        session.dispatch(LayoutAction::OpenDialog(dialog));
    };
    session_button(&page.session, "tool", labelled(icon, label.say(page.language)), open)
}

/// Renders the controls of playback for which a short phone has no room beside the timeline. The
/// style sheet decides where they appear.
pub fn playback_rows(page: &PageContext, close: Callback<()>) -> Html {
    let (state, language) = (page.session.state(), page.language);
    let Some(view) = state.run_view() else { return Html::default() };

    let opening = view.screen.opening.clone();
    let start_over = move |session: &SessionHandle| {
        close.emit(());
        session.navigate_to(&opening, true);
    };
    let label = labelled(icons::skip_to_start(), texts::START_OVER_LABEL.say(language));
    html! {
        <div class="playback-rows">
            { session_button(&page.session, "tool", label, start_over) }
            { speed_select(&page.session, language, state.playback.speed) }
        </div>
    }
}

/// Renders the rows that the menu has on every screen.
pub fn common_rows(page: &PageContext, theme: Theme) -> Html {
    let language = page.language;
    let theme_label = match theme {
        Theme::System => texts::SYSTEM_THEME_LABEL,
        Theme::Light => texts::LIGHT_THEME_LABEL,
        Theme::Dark => texts::DARK_THEME_LABEL,
    };
    let next_theme = move |session: &SessionHandle| {
        storage::save_local("bivalent.theme", theme.next().name());
        session.dispatch(PageAction::SetTheme(theme.next()));
    };
    html! {
        <>
            { session_button(&page.session, "tool", labelled(icons::theme(), theme_label.say(language)), next_theme) }
            { dialog_row(page, icons::help(), texts::HELP_LABEL, Dialog::Help) }
            if !location::is_single_file() {
                <a class="tool" href={ManualPage::Contents.path(language)}>
                    { labelled(icons::note(), texts::MANUAL_LABEL.say(language)) }
                </a>
            }
            if boot::offers_single_file() {
                <a class="tool" href="bivalent.html" download="bivalent.html">
                    { labelled(icons::download(), DOWNLOAD.say(language)) }
                </a>
            }
            { dialog_row(page, icons::plus(), texts::OPEN_FILE_LABEL, Dialog::OpenFile) }
        </>
    }
}
