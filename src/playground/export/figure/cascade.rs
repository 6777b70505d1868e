//! Turns style rules into SVG attributes, for renderers that lack CSS custom properties.
//!
//! It understands the subset of CSS in `SCENE_STYLES`: tag, class and descendant selectors, `:is()`,
//! `var()` and `color-mix()`. Rules with other selectors, such as `:hover`, never match.

use super::super::film::SvgNode;
use bivalent_draw::escape_markup as escape;

/// The properties that become attributes, besides those that start with `stroke`, `fill` or `font`.
const PROPERTIES: [&str; 4] = ["opacity", "paint-order", "text-anchor", "dominant-baseline"];

/// A style sheet.
pub struct Cascade {
    /// The declarations in ascending order of precedence.
    declarations: Vec<Declaration>,
}

struct Declaration {
    /// Compound selectors such as `text.quiet`, outermost first.
    selector: Vec<String>,
    precedence: usize,
    name: String,
    value: String,
}

/// An element's tag and classes, with the values that it declares.
struct Scope<'a> {
    tag: &'a str,
    classes: &'a str,
    values: Vec<(&'a str, &'a str)>,
    parent: Option<&'a Scope<'a>>,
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
                let selector = selector.replace(":root", "svg").replace('>', " ");
                let selector: Vec<String> = selector.split_whitespace().map(Into::into).collect();
                let weight = |part: &String| {
                    10 * part.matches('.').count() + usize::from(!part.starts_with('.'))
                };
                let specificity: usize = selector.iter().map(weight).sum();
                for (name, value) in body.split(';').filter_map(|it| it.split_once(':')) {
                    let precedence = specificity + 1000 * value.matches("!important").count();
                    let value = value.replace("!important", "").replace('"', "").trim().to_owned();
                    let (selector, name) = (selector.clone(), name.trim().to_owned());
                    let index = declarations.partition_point(|it| it.precedence <= precedence);
                    declarations.insert(index, Declaration { selector, precedence, name, value });
                }
            }
        }
        Self { declarations }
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
        *svg += &format!("<{tag}");
        for (name, value) in scope.values.iter().filter(|(name, _)| !name.starts_with("--")) {
            *svg += &format!(" {name}=\"{}\"", escape(&scope.resolve(value)));
        }
        *svg += &format!(">{}", escape(text));
        children.iter().for_each(|child| self.write_node(nodes, *child, &scope, svg));
        *svg += &format!("</{tag}>");
    }

    /// Adds the matching declarations to an element's own attributes, which they override.
    fn scope<'a>(
        &'a self,
        tag: &'a str,
        classes: &'a str,
        mut values: Vec<(&'a str, &'a str)>,
        parent: Option<&'a Scope<'a>>,
    ) -> Scope<'a> {
        let element = Scope { tag, classes, values: Vec::new(), parent };
        for Declaration { selector, name, value, .. } in &self.declarations {
            let prefixes = ["--", "stroke", "fill", "font-size", "font-weight", "font-style"];
            let is_kept = prefixes.iter().any(|prefix| name.starts_with(prefix))
                || PROPERTIES.contains(&name.as_str())
                || matches!(name.as_str(), "visibility" | "display");
            if is_kept && element.matches(selector) {
                values.retain(|(known, _)| known != name);
                values.push((name, value));
            }
        }
        Scope { values, ..element }
    }
}

impl Scope<'_> {
    fn matches(&self, selector: &[String]) -> bool {
        let mut parts = selector.iter().rev();
        let mut ancestors = std::iter::successors(self.parent, |scope| scope.parent);
        parts.next().is_some_and(|part| self.is(part))
            && parts.all(|part| ancestors.any(|ancestor| ancestor.is(part)))
    }

    fn is(&self, compound: &str) -> bool {
        let mut names = compound.split('.');
        names.next().is_some_and(|tag| tag.is_empty() || tag == self.tag)
            && names.all(|name| self.classes.split(' ').any(|class| class == name))
    }

    /// Evaluates `var()` and `color-mix()`.
    fn resolve(&self, value: &str) -> String {
        let call = |name| Some(arguments(value.strip_prefix(name)?.strip_suffix(')')?));
        if let Some(arguments) = call("var(") {
            let mut scopes = std::iter::successors(Some(self), |scope| scope.parent);
            let found =
                scopes.find_map(|scope| scope.values.iter().find(|it| it.0 == arguments[0]));
            return self
                .resolve(found.map(|it| it.1).or(arguments.get(1).copied()).unwrap_or("none"));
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

/// Mixes `share` percent of one hexadecimal colour into another colour, which may be transparent.
fn mix(first: &str, second: &str, share: u32) -> String {
    if second == "transparent" {
        return format!("{first}{:02x}", share * 255 / 100);
    }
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
        let node = |tag, class: &str, text: &str, children| {
            (tag, vec!["class".to_owned(), class.to_owned()], text.to_owned(), children)
        };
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
