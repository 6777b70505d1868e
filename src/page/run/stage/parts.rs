//! The components of the stage that change with every step.

use crate::components::drawing;
use crate::context::use_page;
use bivalent_draw::stage::{
    Marks, Picture, Scene, Spots, Token, looks_alike, process, spots, token, tracks,
};
use bivalent_wire::words::Language;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties)]
pub struct NodeProps {
    pub id: u32,
    pub picture: Rc<Picture>,
    pub marks: Rc<Marks>,
}

impl NodeProps {
    fn scene(&self, language: Language) -> Scene<'_> {
        Scene { picture: &self.picture, language, marks: &self.marks }
    }
}

impl PartialEq for NodeProps {
    /// Compares only the appearance, so that a process that a step did not affect is not
    /// re-rendered.
    fn eq(&self, other: &Self) -> bool {
        let [a, b] = [self, other].map(|props| props.scene(Language::default()));
        self.id == other.id && looks_alike(&a, &b, self.id)
    }
}

/// A process with its decorations.
#[component]
pub fn Node(props: &NodeProps) -> Html {
    let scene = props.scene(use_page().language);
    let found = props.picture.view.process(props.id);
    let element = found.and_then(|found| process(&scene, found));
    element.as_ref().map_or_else(Html::default, drawing)
}

#[derive(PartialEq, Properties)]
pub struct TokensProps {
    pub picture: Rc<Picture>,
    pub marks: Rc<Marks>,
    /// The id of the message that is in the tab order.
    pub roving: Option<String>,
}

/// The messages in flight. On a crowded stage, only the one in the tab order.
#[component]
pub fn Tokens(props: &TokensProps) -> Html {
    let language = use_page().language;
    let before = use_mut_ref(Spots::new);
    let TokensProps { picture, marks, roving } = props;
    let scene = Scene { picture, language, marks };
    let messages = &picture.view.messages;
    let all = || picture.lanes.iter().flat_map(|lane| &lane.tokens);
    // One message is in the tab order, and the arrow keys reach the others.
    let is_next =
        |token: &&Token| roving.as_ref().is_some_and(|id| messages[token.place].id == *id);
    let entry = all().find(is_next).or_else(|| all().next());
    // The initial positions, since a frame may be shown before playback moves them.
    let places = picture.places(picture.start());
    let draw = |one: &Token, spot| {
        let is_entry = entry.is_some_and(|entry| entry.place == one.place);
        let at = places.get(one.place).copied().unwrap_or_default();
        drawing(&token(&scene, one, at, is_entry, spot))
    };
    if picture.is_crowded() {
        return html! { <g class="messages">{ for entry.map(|one| draw(one, None)) }</g> };
    }
    let spots = spots(language, picture, &before.borrow());
    let mut shown: Vec<&Token> = all().filter(|token| token.count > 0).collect();
    // Draw labelled messages above unlabelled ones.
    shown.sort_by_key(|token| picture.is_whole(&messages[token.place]));
    let html = html! {
        <g class="messages">
            { for tracks(picture).iter().map(drawing) }
            { for shown.into_iter().map(|one| draw(one, spots.get(&messages[one.place].id).copied())) }
        </g>
    };
    *before.borrow_mut() = spots;
    html
}
