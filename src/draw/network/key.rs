//! The key of a network, for a reader who cannot point at a mark to learn its meaning.

use super::band::latest_final_quorum;
use super::executed::byzantine_log;
use super::layout::StageLayout;
use super::{
    StageScene, draw_drop_cross, draw_links, draw_process, draw_still_timers, lookup_class,
};
use crate::scene::element::{
    SvgElement, circle_element, group_element, mark_class, path_element, text_element,
};
use crate::scene::geometry::Point;
use crate::scene::key::KeyEntry;
use crate::scene::ring_parts::DIAMOND;
use bivalent_wire::overlays::identifiers::IdSpaceView;
use bivalent_wire::overlays::routing::Transit;
use bivalent_wire::say;

const ARC: &str = "M-6 4A7 7 0 1 1 6 4";
const ARROW: &str = "M-8 0H8M4-3L8 0L4 3";
const CROSS: &str = "M-4-4l8 8m0-8l-8 8";
const LINE: &str = "M-4 0h8";
const SECTOR: &str = "M-7 7V-7A14 14 0 0 1 7 7z";
const SQUARE: &str = "M-7-5.5h14v11h-14z";

/// Explains a CSS class by a sample and a text.
type Explain<'a> = &'a mut dyn FnMut(&str, SvgElement, String);

/// Returns an entry for each kind of mark that a scene shows.
pub fn network_key(scene: &StageScene<'_>) -> Vec<KeyEntry> {
    let picture = scene.picture;
    let links = draw_links(scene);
    let mut drawing = vec![links.lines, links.labels];
    for process in &picture.view.processes {
        drawing.extend(draw_process(scene, process, ""));
        drawing.extend(draw_still_timers(picture, process));
    }

    let mut key: Vec<KeyEntry> = Vec::new();
    let mut explain = |class: &str, sample: SvgElement, text: String| {
        if drawing.iter().any(|element| shows(element, class)) {
            key.push((sample, text));
        }
    };
    if let Some(space) = &picture.view.overlay {
        explain_ring(picture, space, &mut explain);
    }
    explain_marks(picture, &mut explain);

    let language = scene.language;
    let messages = || picture.drawn_tokens().map(|it| &picture.view.messages[it.message_index]);
    if let Some(message) = messages().find(|message| message.label.accepts.is_none()) {
        let text = say!(language, "Message in flight", "传输中的消息");
        key.push((picture.draw_marker(message, 1), text));
    }
    if let Some(reply) = messages().find(|message| message.label.accepts.is_some()) {
        let text = say!(language, "Reply in flight", "传输中的回复");
        key.push((picture.draw_marker(reply, 1), text));
    }
    key
}

/// True if an element or a visible part of it has a CSS class.
fn shows(element: &SvgElement, class: &str) -> bool {
    let classes = element.attributes.iter().filter(|(name, _)| *name == "class");
    let has = |class| classes.clone().flat_map(|(_, all)| all.split(' ')).any(|it| it == class);
    !has("on-demand") && (has(class) || element.children.iter().any(|child| shows(child, class)))
}

fn within(class: &str, mark: SvgElement) -> SvgElement {
    group_element(class).with_children([mark])
}

fn explain_marks(picture: &StageLayout, explain: Explain<'_>) {
    let (view, language) = (&picture.view, picture.language);

    // Two bands have their outcomes written on them.
    let quorum = latest_final_quorum(view).filter(|_| picture.band_captions.is_empty());
    if let Some(quorum) = quorum.filter(|quorum| !quorum.about.is_empty()) {
        let band = within("quorum-band", path_element("", LINE).with_attribute("stroke-width", 12));
        let band = band.with_class(&mark_class(&view.values, quorum.mark));
        explain("quorum-band", band, quorum.about.clone());
    }
    if byzantine_log(view).is_some() {
        let text = say!(
            language,
            "#: executed requests, by their number in the order",
            "#：已执行请求的序号"
        );
        explain("strip-cell", path_element("key-filled", SQUARE), text);
    }

    if !picture.losses.iter().all(|mark| mark.explains_itself) {
        explain("loss-cross", draw_drop_cross(), say!(language, "Lost messages", "丢失的消息"));
    }

    let outline = group_element("")
        .with_children([circle_element("region-edge", 7.0), circle_element("region-inside", 6.0)]);
    explain("region-edge", outline, say!(language, "Cut off by a partition", "被网络分区隔离"));

    let timer = path_element("timer-arc", ARC);
    explain("timer-arc", timer, say!(language, "Running timer", "正在计时的定时器"));

    let replies = within("ring", path_element("segment have", ARC));
    explain("segment", replies, say!(language, "Replies so far", "已收到的回复"));

    let witness = circle_element("witness-ring", 5.5);
    explain("witness-ring", witness, say!(language, "Part of the violation", "与违反有关的进程"));
}

fn explain_ring(picture: &StageLayout, space: &IdSpaceView, explain: Explain<'_>) {
    let language = picture.language;

    let diamond = path_element("id-key id-sought", DIAMOND);
    let text = match space.format.radix {
        10 => say!(language, "Key that is looked up", "要查找的键"),
        base => {
            say!(language, "Key that is looked up (in base {base})", "要查找的键（{base} 进制）")
        }
    };
    explain("id-sought", diamond, text);

    let hop = within("id-pointer id-hop", path_element("id-line", ARROW));
    let hop = hop.with_attribute("fill", "none");
    let verdict = space.shown_lookup().map_or("lookup-running", lookup_class);
    explain("id-hop", within(verdict, hop), say!(language, "Hop of the route", "路由的一跳"));

    let lost = within("id-pointer id-dead", path_element("id-cross", CROSS));
    if space.shown_route().iter().any(|hop| hop.transit == Transit::Lost) {
        explain("id-hop", lost, say!(language, "Hop that was not delivered", "未送达的一跳"));
    }

    let digits = text_element("id-digits id-matched", Point::new(0.0, 4.0), "##");
    let text = say!(language, "Leading digits that match the destination", "与目标相同的前几位");
    explain("id-matched", digits.with_attribute("text-decoration", "underline"), text);

    let text = match &space.join {
        Some(_) => say!(language, "Same prefix as the new node", "与新节点前缀相同的区间"),
        None => say!(language, "Same prefix as the key", "与键前缀相同的区间"),
    };
    let sector = path_element("id-sector", SECTOR);
    explain("id-sector", group_element("").with_children([sector.clone(), sector]), text);

    if let Some(hop) = space.shown_route().last() {
        let name = picture.view.name(hop.from);
        let range = path_element("id-band id-claim", ARC)
            .with_attribute("stroke-width", 5)
            .with_attribute("fill", "none");
        let text = say!(language, "Range of {name}'s leaf set", "{name} 的叶集覆盖的范围");
        explain("id-claim", range, text);
    }

    let text = match &space.spread {
        Some(_) => say!(language, "Knows of the event", "已得知该事件"),
        None => say!(language, "Has repaired its tables", "已修复路由状态"),
    };
    explain("informed", circle_element("id-informed", 5.5), text);
}
