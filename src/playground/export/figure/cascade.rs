//! Turns style rules into the attributes of SVG 1.1, which office programs can read too.
//!
//! It understands the subset of CSS in `SCENE_STYLES`: tag, class, child and descendant selectors,
//! `:is()`, `var()` and `color-mix()`. Rules with other selectors, such as `:hover`, never match.

use super::super::film::SvgNode;
use bivalent_draw::escape_markup as escape;
use bivalent_wire::compact::CompactSort;
use std::collections::{BTreeMap, BTreeSet};

/// The beginnings of the names of the properties that affect a still picture.
const PROPERTIES: [&str; 11] = [
    "--",
    "display",
    "fill",
    "font-size",
    "font-style",
    "font-weight",
    "opacity",
    "paint-order",
    "stroke",
    "text-anchor",
    "visibility",
];

/// A style sheet.
pub struct Cascade {
    /// The declarations in ascending order of precedence.
    declarations: Vec<Declaration>,
    /// The indices of the declarations, by a class or the tag that an element needs to match them.
    candidates: BTreeMap<String, Vec<usize>>,
    /// The custom properties of `:root`. They are most of the sheet, and every element inherits them.
    variables: BTreeMap<String, String>,
}

struct Declaration {
    /// The compound selectors, outermost first.
    selector: Vec<Compound>,
    precedence: usize,
    name: String,
    value: String,
}

/// A selector of one element, such as `text.quiet`.
#[derive(Clone)]
struct Compound {
    /// The tag, which is empty if any will do.
    tag: String,
    classes: Vec<String>,
    /// True after `>`, where the compound before must match the element's parent.
    is_child: bool,
}

impl Compound {
    fn parse(text: &str) -> Self {
        let mut names = text.trim_start_matches('>').split('.').map(str::to_owned);
        let tag = names.next().unwrap_or_default();
        Self { tag, classes: names.collect(), is_child: text.starts_with('>') }
    }

    fn specificity(&self) -> usize {
        10 * self.classes.len() + usize::from(!self.tag.is_empty())
    }
}

/// An element's tag and classes, with the values that it declares.
struct Scope<'a> {
    tag: &'a str,
    classes: Vec<&'a str>,
    values: Vec<(&'a str, &'a str)>,
    parent: Option<&'a Scope<'a>>,
    variables: &'a BTreeMap<String, String>,
}

impl Cascade {
    pub fn parse(sheet: &str) -> Self {
        let pieces = sheet.split("/*").map(|piece| piece.split_once("*/").map_or(piece, |it| it.1));
        let sheet: String = pieces.collect();

        let mut declarations: Vec<Declaration> = Vec::new();
        let mut depth = 0;
        for block in sheet.split('}') {
            // Rules inside an at-rule are skipped.
            depth += block.matches('{').count();
            let rule = block.split_once('{').filter(|_| depth == 1);
            depth = depth.saturating_sub(1);
            let Some((selectors, body)) = rule else { continue };
            for selector in arguments(selectors).into_iter().flat_map(expand) {
                declarations.extend(declarations_of(&selector, body));
            }
        }

        // Of two declarations with the same precedence, the later one must stay behind.
        declarations.compact_sort_by_key(|declaration| declaration.precedence);

        let is_root_variable = |it: &mut Declaration| match &it.selector[..] {
            [Compound { tag, classes, .. }] => {
                tag == "svg" && classes.is_empty() && it.name.starts_with("--")
            }
            _ => false,
        };
        let variables = declarations.extract_if(.., is_root_variable);
        let variables = variables.map(|it| (it.name, it.value)).collect();

        let mut candidates: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (index, declaration) in declarations.iter().enumerate() {
            let Some(Compound { tag, classes, .. }) = declaration.selector.last() else { continue };
            candidates.entry(classes.last().unwrap_or(tag).clone()).or_default().push(index);
        }
        Self { declarations, candidates, variables }
    }

    /// Returns the value of a custom property of the root element.
    pub fn colour(&self, name: &str) -> String {
        self.scope("svg", "", Vec::new(), None).resolve(&format!("var(--{name})"))
    }

    /// Appends a node of a drawing whose root has the classes `root`.
    pub fn write(&self, nodes: &[SvgNode], node: usize, root: &str, svg: &mut String) {
        self.write_node(nodes, node, &self.scope("svg", root, Vec::new(), None), svg);
    }

    fn write_node(&self, nodes: &[SvgNode], node: usize, parent: &Scope<'_>, svg: &mut String) {
        let (tag, attributes, text, children) = &nodes[node];
        let pairs = || attributes.chunks(2).map(|pair| (pair[0].as_str(), pair[1].as_str()));
        let classes = pairs().find(|(name, _)| *name == "class").map_or("", |(_, value)| value);
        let own = pairs().filter(|(name, _)| *name != "class").collect();
        let scope = self.scope(tag, classes, own, Some(parent));
        let is_hidden =
            |it: &(&str, &str)| matches!(it, ("visibility", "hidden") | ("display", "none"));
        if *tag == "title" || scope.values.iter().any(is_hidden) {
            return;
        }

        // SVG 1.1 paints a stroke over its fill, so an outline is a text of its own below the letters.
        let has_outline = *tag == "text"
            && scope.inherited("paint-order") == Some("stroke")
            && scope.inherited("stroke").is_some_and(|stroke| scope.resolve(stroke) != "none");
        let layers: &[_] = if has_outline { &[Some("fill"), Some("stroke")] } else { &[None] };

        for &unpainted in layers {
            svg.extend(["<", tag]);
            for &(name, value) in &scope.values {
                if is_attribute(name) && Some(name) != unpainted {
                    svg.extend([" ", name, "=\"", &escape(&scope.resolve(value)), "\""]);
                }
            }
            if let Some(paint) = unpainted {
                svg.extend([" ", paint, "=\"none\""]);
            }
            svg.extend([">", &escape(text)]);
            children.iter().for_each(|child| self.write_node(nodes, *child, &scope, svg));
            svg.extend(["</", tag, ">"]);
        }
    }

    /// Adds the matching declarations to an element's own attributes, which they override.
    fn scope<'a>(
        &'a self,
        tag: &'a str,
        classes: &'a str,
        values: Vec<(&'a str, &'a str)>,
        parent: Option<&'a Scope<'a>>,
    ) -> Scope<'a> {
        let classes = classes.split(' ').collect();
        let mut scope = Scope { tag, classes, values, parent, variables: &self.variables };
        let names = scope.classes.iter().chain([&tag]);
        let candidates: BTreeSet<usize> =
            names.filter_map(|name| self.candidates.get(*name)).flatten().copied().collect();

        for index in candidates {
            let Declaration { selector, name, value, .. } = &self.declarations[index];
            if scope.matches(selector) {
                scope.values.retain(|(known, _)| known != name);
                scope.values.push((name, value));
            }
        }
        scope
    }
}

/// Returns those declarations in the body of a rule that affect a still picture.
fn declarations_of(selector: &str, body: &str) -> Vec<Declaration> {
    let selector = selector.replace(":root", "svg").replace("> ", ">");
    let selector: Vec<Compound> = selector.split_whitespace().map(Compound::parse).collect();
    let specificity: usize = selector.iter().map(Compound::specificity).sum();

    let mut declarations = Vec::new();
    for (name, value) in body.split(';').filter_map(|it| it.split_once(':')) {
        let name = name.trim();
        if PROPERTIES.iter().any(|property| name.starts_with(property)) {
            declarations.push(Declaration {
                selector: selector.clone(),
                precedence: specificity + 1000 * value.matches("!important").count(),
                name: name.to_owned(),
                value: value.replace("!important", "").replace('"', "").trim().to_owned(),
            });
        }
    }
    declarations
}

/// True unless a name is a custom property, or an attribute that only browsers know.
fn is_attribute(name: &str) -> bool {
    let has_other_prefix = ["--", "aria-", "data-"].iter().any(|prefix| name.starts_with(prefix));
    !has_other_prefix && !matches!(name, "paint-order" | "role" | "tabindex")
}

impl Scope<'_> {
    /// Returns this element and its ancestors, innermost first.
    fn lineage(&self) -> impl Iterator<Item = &Self> {
        std::iter::successors(Some(self), |scope| scope.parent)
    }

    fn matches(&self, selector: &[Compound]) -> bool {
        let Some((own, outer)) = selector.split_last() else { return false };
        let reach = if own.is_child { 1 } else { usize::MAX };
        let mut ancestors = self.lineage().skip(1).take(reach);
        self.is(own) && (outer.is_empty() || ancestors.any(|ancestor| ancestor.matches(outer)))
    }

    fn is(&self, Compound { tag, classes, .. }: &Compound) -> bool {
        (tag.is_empty() || tag == self.tag)
            && classes.iter().all(|class| self.classes.contains(&class.as_str()))
    }

    /// Returns the value that this element or its nearest ancestor declares.
    fn inherited(&self, name: &str) -> Option<&str> {
        let mut values = self.lineage().flat_map(|scope| &scope.values);
        let declared = values.find(|(known, _)| *known == name).map(|(_, value)| *value);
        declared.or_else(|| self.variables.get(name).map(String::as_str))
    }

    /// Evaluates `var()` and `color-mix()`, and replaces `transparent`, which SVG 1.1 lacks.
    fn resolve(&self, value: &str) -> String {
        if value == "transparent" {
            return "none".to_owned();
        }
        let call = |name| Some(arguments(value.strip_circumfix(name, ')')?));
        if let Some(arguments) = call("var(") {
            let fallback = arguments.get(1).copied().unwrap_or("none");
            return self.resolve(self.inherited(arguments[0]).unwrap_or(fallback));
        }
        match call("color-mix(").as_deref() {
            Some([_, first, second]) => {
                let (first, share) = first.rsplit_once(' ').unwrap_or((first, "50%"));
                let share = share.trim_end_matches('%').parse().unwrap_or(50);
                mix(&self.resolve(first), &self.resolve(second), share)
            }
            _ => value.to_owned(),
        }
    }
}

/// Mixes `share` percent of one hexadecimal colour into another.
fn mix(first: &str, second: &str, share: u32) -> String {
    let channel = |colour: &str, at: usize| {
        colour.get(at..at + 2).and_then(|digits| u32::from_str_radix(digits, 16).ok()).unwrap_or(0)
    };
    let [red, green, blue] = [1, 3, 5]
        .map(|at| (channel(first, at) * share + channel(second, at) * (100 - share) + 50) / 100);
    format!("#{red:02x}{green:02x}{blue:02x}")
}

/// Splits a list at the commas outside parentheses.
fn arguments(list: &str) -> Vec<&str> {
    let mut depth = 0;
    let is_separator = |c: char| {
        depth += i32::from(c == '(') - i32::from(c == ')');
        c == ',' && depth == 0
    };
    list.split(is_separator).map(str::trim).collect()
}

/// Returns a selector once for each alternative of its `:is()`.
fn expand(selector: &str) -> Vec<String> {
    let parts =
        selector.split_once(":is(").and_then(|(head, rest)| Some((head, rest.split_once(')')?)));
    let Some((head, (options, tail))) = parts else { return vec![selector.to_owned()] };
    options
        .split(',')
        .flat_map(|option| expand(&format!("{head}{}{tail}", option.trim())))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(tag: &'static str, class: &str, text: &str, children: Vec<usize>) -> SvgNode {
        (tag, vec!["class".to_owned(), class.to_owned()], text.to_owned(), children)
    }

    #[test]
    fn child_selector_skips_deeper_elements() {
        let cascade = Cascade::parse(".cell > text { fill: red }");
        let nodes = [
            node("text", "", "a", vec![]),
            node("g", "badge", "", vec![0]),
            node("g", "cell", "", vec![0, 1]),
        ];
        let mut svg = String::new();
        cascade.write(&nodes, 2, "", &mut svg);
        assert_eq!(svg, "<g><text fill=\"red\">a</text><g><text>a</text></g></g>");
    }

    #[test]
    fn specific_rules_win_and_custom_properties_are_inherited() {
        let cascade = Cascade::parse(
            ":root { --ink: #000000; --paper: #ffffff } /* text { fill: red } */
            .value { --value: #0000ff }
            :is(.a, .b) text { fill: var(--value, var(--ink)); cursor: pointer }
            text { fill: red; stroke: color-mix(in srgb, var(--ink) 20%, var(--paper)) }
            .b:hover text { fill: green }
            @media print { text { opacity: 0 } .b text { opacity: 0 } }
            .hidden { visibility: hidden }",
        );
        let nodes = [
            node("text", "", "<b>", vec![]),
            node("text", "hidden", "secret", vec![]),
            node("g", "b value", "", vec![0, 1]),
        ];
        let mut svg = String::new();
        cascade.write(&nodes, 2, "", &mut svg);
        assert_eq!(svg, "<g><text stroke=\"#cccccc\" fill=\"#0000ff\">&lt;b&gt;</text></g>");
    }
}
