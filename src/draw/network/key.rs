//! The key of a network, for a reader who cannot point at a mark to learn its meaning.

use super::band::latest_final_quorum;
use super::disc::BOLT_PATH;
use super::executed::{byzantine_log, executed_name};
use super::layout::StageLayout;
use super::{
    StageScene, draw_drop_cross, draw_links, draw_process, draw_still_timers, lookup_class,
};
use crate::scene::element::{
    SvgElement, circle_element, group_element, mark_class, path_element, text_element,
};
use crate::scene::geometry::Point;
use crate::scene::key::{KeyEntry, no_symbol};
use crate::scene::ring_parts::DIAMOND;
use bivalent_wire::overlays::identifiers::{IdSpaceView, LookupStatus};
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
    if let Some(log) = byzantine_log(view) {
        let mut rows = picture.executed.rows.iter();
        let example = rows.find_map(|row| Some((row.index, executed_name(log, row)?)));
        let text = match example {
            Some((index, name)) => say!(
                language,
                "#{index} {name}: request {name}, executed at sequence number {index}",
                "#{index} {name}：以序号 {index} 执行的请求 {name}"
            ),
            None => {
                say!(
                    language,
                    "#: the sequence numbers that a replica has executed",
                    "#：副本已执行的序号"
                )
            }
        };
        explain("strip-cell", no_symbol(), text);

        let text = say!(language, "Dashed: not executed", "虚线：尚未执行");
        explain("is-open", path_element("key-open", SQUARE), text);
    }

    if !picture.viewport.look.has_phases && !picture.losses.iter().all(|mark| mark.explains_itself)
    {
        explain("loss-cross", draw_drop_cross(), say!(language, "Lost messages", "丢失的消息"));
    }

    let outline = group_element("")
        .with_children([circle_element("region-edge", 7.0), circle_element("region-inside", 6.0)]);
    explain("region-edge", outline, say!(language, "Cut off by a partition", "被网络分区隔离"));

    let timer = path_element("timer-arc", ARC);
    explain("timer-arc", timer, say!(language, "Running timer", "正在计时的定时器"));

    let replies = within("ring", path_element("segment have", ARC));
    explain("segment", replies, say!(language, "Quorum progress", "距法定人数的进度"));

    let witness = circle_element("witness-ring", 5.5);
    explain("witness-ring", witness, say!(language, "Part of the violation", "与违反有关的进程"));
}

fn explain_ring(picture: &StageLayout, space: &IdSpaceView, explain: Explain<'_>) {
    let (language, base) = (picture.language, space.format.radix);

    let diamond = path_element("id-key id-sought", DIAMOND);
    let text = match base {
        10 => say!(language, "Key that is looked up", "要查找的键"),
        _ => say!(language, "Key that is looked up (in base {base})", "要查找的键（{base} 进制）"),
    };
    explain("id-sought", diamond, text);

    // Pastry routes by prefixes, but its owner need not share any with the key.
    let is_found = space.shown_lookup().is_some_and(|it| it.status == LookupStatus::Correct);
    if is_found && space.digit_bits.is_some() && space.join.is_none() {
        let text = say!(
            language,
            "Owner: the live node numerically closest to the key",
            "负责节点：数值上离键最近的存活节点"
        );
        let ring = circle_element("id-result", 6.5).with_attribute("fill", "none");
        explain("id-result", within("lookup-correct", ring), text);
    }

    let hop = within("id-pointer id-hop", path_element("id-line", ARROW));
    let hop = hop.with_attribute("fill", "none");
    let verdict = space.shown_lookup().map_or("lookup-running", lookup_class);
    let text = match &space.join {
        Some(_) => say!(
            language,
            "Hop of the join request, towards the numerically closest node",
            "加入请求的一跳，目标是数值上最接近的节点"
        ),
        None => say!(language, "Hop of the route", "路由的一跳"),
    };
    explain("id-hop", within(verdict, hop), text);

    let lost = within("id-pointer id-dead", path_element("id-cross", CROSS));
    if space.shown_route().iter().any(|hop| hop.transit == Transit::Lost) {
        explain("id-hop", lost, say!(language, "Hop that was not delivered", "未送达的一跳"));
    }

    let digits = text_element("id-digits id-matched", Point::new(0.0, 4.0), "##");
    let text = match &space.join {
        Some(_) => say!(
            language,
            "Leading digits (in base {base}) shared with the new node",
            "与新节点相同的前几位（{base} 进制）"
        ),
        None => say!(language, "Leading digits shared with the key", "与键相同的前几位"),
    };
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
        let text = say!(
            language,
            "Range of {name}'s leaf set, within which one hop suffices",
            "{name} 的叶集覆盖的范围，在此之内一跳即达"
        );
        explain("id-claim", range, text);
    }

    let bolt = path_element("crash-sign", BOLT_PATH).with_attribute("transform", "scale(.6)");
    explain("id-gone", bolt, say!(language, "Crashed node", "已崩溃的节点"));

    let text = match &space.spread {
        Some(_) => say!(language, "Knows of the event", "已得知该事件"),
        None => say!(language, "Has since repaired its tables", "此后已修复路由状态"),
    };
    explain("informed", circle_element("id-informed", 5.5), text);
}
