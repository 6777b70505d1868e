//! A field that shows a URL, with buttons to copy and share it.

use super::copy_field::CopyField;
use super::text_button;
use crate::context::use_page_context;
use crate::platform::browser;
use crate::texts;
use bivalent_wire::link::fragment::seal_address;
use bivalent_wire::phrase;
use bivalent_wire::words::{Language, Phrase};
use yew::prelude::*;

const SHARE_LINK: Phrase = phrase!("Share…", "分享…");

#[derive(PartialEq, Properties)]
pub struct LinkFieldProps {
    /// The title that the system's share sheet gets.
    pub title: AttrValue,
    /// The full URL.
    pub address: AttrValue,
}

/// A URL field with a copy button and, if the browser supports it, a share button.
#[component]
pub fn LinkField(props: &LinkFieldProps) -> Html {
    let LinkFieldProps { title, address } = props;
    let address = &AttrValue::from(seal_address(address));
    let language = use_page_context().language;
    html! {
        <CopyField label={texts::SCENARIO_URL_LABEL.say(language)} text={address.clone()} copy={texts::COPY_LINK_LABEL}>
            { system_share_button(title, address, language) }
        </CopyField>
    }
}

/// Renders the button that opens the system's share sheet, if there is one.
pub fn system_share_button(title: &AttrValue, address: &AttrValue, language: Language) -> Html {
    let (title, address) = (title.clone(), address.clone());
    let onclick = Callback::from(move |_| browser::share_url(&title, &address));
    html! { if browser::can_share() { { text_button("button", SHARE_LINK.say(language), onclick) } } }
}
