//! The alert shown when the engine's worker has terminated or is unresponsive, with recovery
//! options.

use crate::components::{LinkField, text_button};
use crate::context::use_page_context;
use crate::platform::{focus, location};
use crate::session::SessionHandle;
use crate::state::EngineFailure;
use crate::texts;
use bivalent_wire::phrase;
use bivalent_wire::words::Phrase;
use yew::prelude::*;

const FAILED: Phrase = phrase!("The simulator stopped", "模拟器已停止");
const ABOUT: Phrase = phrase!(
    "This is our bug, and you have lost nothing. The link below reproduces it, which is how we can find the cause.",
    "这是我们的程序错误，你的内容没有丢失。下面的链接能重现它，有助于我们找到原因。"
);
const UNRESPONSIVE: Phrase =
    phrase!("The simulator has not answered for ten seconds", "模拟器已经十秒没有回应");
const ABOUT_UNRESPONSIVE: Phrase = phrase!(
    "It may be busy with a long run; this message disappears as soon as it answers. You can also restart it: your run is kept.",
    "可能是这次运行太长，模拟器一旦回应，此提示就会消失。也可以重启模拟器，当前运行不会丢失。"
);
const RESUME: Phrase = phrase!("Continue from one step earlier", "从上一步继续");
const RESTART: Phrase = phrase!("Restart this scenario", "重新开始此场景");
const LAST_MESSAGE: Phrase = phrase!("The simulator's last message", "模拟器的最后一条输出");

#[derive(PartialEq, Properties)]
pub struct EngineFailureAlertProps {
    pub failure: EngineFailure,
    /// The scenario URL of the run that was open.
    pub link: AttrValue,
}

/// Reports that the simulation worker stopped or hangs, with a URL that reproduces the failure and
/// buttons to recover.
#[component]
pub fn EngineFailureAlert(props: &EngineFailureAlertProps) -> Html {
    let page = &use_page_context();
    let first = use_node_ref();
    use_effect_with(first.clone(), |first| {
        if let Some(first) = first.cast::<web_sys::Element>() {
            focus::focus_on(&first);
        }
    });
    let address = location::page_url() + &props.link;
    let language = page.language;
    let (title, about, last_message) = match &props.failure {
        EngineFailure::Stopped(words) => (FAILED.say(language), ABOUT, Some(words)),
        EngineFailure::Unresponsive => (UNRESPONSIVE.say(language), ABOUT_UNRESPONSIVE, None),
    };
    html! {
        <section class="failure" role="alertdialog" aria-label={title}>
            <h2>{ title }</h2>
            <p>{ about.say(language) }</p>
            <p class="failure-ways">
                <button ref={first} type="button" class="button" onclick={page.session.callback(SessionHandle::restart_and_resume)}>
                    { RESUME.say(language) }
                </button>
                { text_button("button", RESTART.say(language), page.session.callback(SessionHandle::restart_from_beginning)) }
                { text_button("button", texts::RELOAD_PAGE_LABEL.say(language), Callback::from(|_| location::reload())) }
            </p>
            <LinkField {title} {address} />
            if let Some(words) = last_message {
                <details>
                    <summary>{ LAST_MESSAGE.say(language) }</summary>
                    <pre tabindex="0">{ words }</pre>
                </details>
            }
        </section>
    }
}
