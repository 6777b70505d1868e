//! Tests that exported pictures use only SVG 1.1, since office programs know no later version.

use bivalent::export::{Film, export_slides, link_svg};
use bivalent::session::COMPARISONS;
use bivalent::session::gallery;
use bivalent::wire::{ColourTheme, FigureOptions, FileContent};
use bivalent::words::Language::English;
use bivalent_testing::sample;
use roxmltree::{Document, NS_XML_URI, Node};

/// The elements and attributes of SVG 1.1 that pictures use. Screen readers also need `role`.
const ELEMENTS: &str = "svg title desc defs g path circle ellipse rect line polyline polygon text \
    tspan pattern clipPath";
const ATTRIBUTES: &str = "viewBox width height id transform d points x y dx dy x1 y1 x2 y2 cx cy r rx ry \
    fill fill-opacity fill-rule opacity stroke stroke-width stroke-opacity stroke-linecap \
    stroke-linejoin stroke-dasharray stroke-dashoffset pathLength font-family font-size font-style \
    font-weight text-anchor text-decoration textLength lengthAdjust patternUnits patternTransform \
    clip-path visibility display role";

/// A link for each kind of picture.
const LINKS: [&str; 12] = [
    "#v1/paxos?n=3&do=3:crash.0;5:split.1&at=9&fig-view=stage",
    "#v1/paxos?n=3&at=22&fig-view=grid",
    "#v1/paxos?n=3&bug=promise-amnesia&at=9&fig-view=diagram",
    "#v1/raft?n=3&at=30&fig-view=log",
    "#v1/pbft?at=12&fig-view=phases",
    "#v1/lamport?at=8",
    "#v1/pastry?n=8&at=6",
    "#v1/one-hop?n=8&at=6",
    "#v1/chord?n=8&at=6",
    "#v1/kademlia?n=8&at=6",
    "#v1/pastry?nodes=50&do=lookups.10",
    "#v1/history",
];

fn is_paint(value: &str) -> bool {
    let is_hex = |digits: &str| digits.len() == 6 && u32::from_str_radix(digits, 16).is_ok();
    value == "none" || value.starts_with("url(#") || value.strip_prefix('#').is_some_and(is_hex)
}

/// True if an element paints its fill or its stroke, by its own attribute or an inherited one.
fn paints(element: Node<'_, '_>, paint: &str) -> bool {
    let declared = element.ancestors().find_map(|it| it.attribute(paint));
    declared.map_or(paint == "fill", |value| value != "none")
}

fn assert_is_svg_1_1(svg: &str, link: &str) {
    let is_in = |list: &str, name: &str| list.split(' ').any(|known| known == name);
    let document = Document::parse(svg).expect(link);

    for element in document.descendants().filter(Node::is_element) {
        let tag = element.tag_name().name();
        assert!(is_in(ELEMENTS, tag), "{link}: {element:?}");

        for attribute in element.attributes().filter(|it| it.namespace() != Some(NS_XML_URI)) {
            let (name, value) = (attribute.name(), attribute.value());
            assert!(is_in(ATTRIBUTES, name), "{link}: {element:?}");
            assert!(!value.contains("var(") && !value.contains("calc("), "{link}: {element:?}");
            assert!(!is_in("fill stroke", name) || is_paint(value), "{link}: {element:?}");
        }

        let covers_its_letters = paints(element, "fill") && paints(element, "stroke");
        assert!(tag != "text" || !covers_its_letters, "{link}: {element:?}");
    }
}

fn check_pictures_of(link: &str, theme: ColourTheme) {
    let options = FigureOptions { shade: theme, ..FigureOptions::default() };
    assert_is_svg_1_1(&link_svg(link, None, options, English).expect(link), link);

    let film = Film::record(link, English).expect(link);
    for file in [film.poster_file(theme), film.narrow_poster_file(theme), film.panels_file(theme)] {
        let FileContent::Text(svg) = file.content else { panic!("{} is no text", file.name) };
        assert_is_svg_1_1(&svg, link);
    }
}

#[test]
fn each_kind_of_picture_is_svg_1_1() {
    for link in LINKS {
        check_pictures_of(link, ColourTheme::Light);
    }
}

#[test]
fn comparisons_and_slides_are_svg_1_1() {
    for comparison in COMPARISONS {
        let link = comparison.link(English).expect(comparison.name);
        for slide in export_slides(&link, FigureOptions::default(), English, None).expect(&link) {
            assert_is_svg_1_1(&String::from_utf8_lossy(slide.content.bytes()), &link);
        }
    }
}

#[test]
#[ignore = "slow"]
fn pictures_of_scenarios_are_svg_1_1() {
    let scenarios = gallery(English).protocols.into_iter().flat_map(|it| it.scenarios);
    for scenario in sample(scenarios) {
        check_pictures_of(&scenario.link, ColourTheme::Dark);
    }
}
