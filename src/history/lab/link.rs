//! Reads and writes the links of histories. The parent module has the grammar.

use super::excerpt::Excerpt;
use super::gallery::{self, BuiltInHistory, find_built_in};
use super::{
    DEFAULT_INITIAL, DrawnHistory, HistoryEditor, HistoryEditorError, MAX_OPERATIONS, NAME,
};
use bivalent_wire::link::figure::{Figure, MAX_NAME_CHARS, format_list, parse_list};
use bivalent_wire::link::fragment::{
    FragmentError, LinkEncoding, LinkFragment, shareable_link, write,
};
use bivalent_wire::words::clip;
use bivalent_wire::{HistoryValue, MAX_OBJECTS, OperationView};

impl HistoryEditor {
    /// Opens the history encoded in a URL fragment, or the first built-in history if there is none.
    ///
    /// # Errors
    /// Returns an error if the fragment is malformed or the history is invalid.
    pub fn of_fragment(fragment: &LinkFragment) -> Result<Self, HistoryEditorError> {
        let mut name = None;
        let mut operations = None;
        let mut initial = vec![DEFAULT_INITIAL];
        let mut history = DrawnHistory::default();
        let mut figure = Figure::default();
        for (key, value) in fragment.fields() {
            match key {
                "name" => name = Some(bivalent_wire::link::fragment::scenario_name(value)?),
                "ops" => {
                    let all = value.split(';').filter(|text| !text.is_empty());
                    operations = Some(all.map(parse_operation).collect::<Result<Vec<_>, _>>()?);
                }
                "initial" => {
                    let values =
                        value.split(',').take(MAX_OBJECTS as usize).map(HistoryValue::read);
                    initial = values
                        .collect::<Option<_>>()
                        .ok_or_else(|| HistoryEditorError::Operation(clip(value)))?;
                }
                "order" => history.order = parse_indices(value)?,
                "objects" => {
                    history.objects = parse_list(value, MAX_NAME_CHARS).unwrap_or_default()
                }
                "clients" => {
                    history.clients = parse_list(value, MAX_NAME_CHARS).unwrap_or_default()
                }
                "excerpt" => history.excerpt = parse_excerpt(value),
                "times" => history.is_untimed = value == "none",
                _ if Figure::has_field(key) => {
                    figure.set(key, value).map_err(FragmentError::from)?
                }
                _ => {}
            }
        }
        let named = name.as_deref().and_then(find_built_in);
        // A link that is cut before its operations is still an excerpt.
        let Some(operations) = operations.or(history.excerpt.map(|_| Vec::new())) else {
            let history = named.unwrap_or(&gallery::BUILT_IN_HISTORIES[0]).to_drawn();
            return Ok(Self { figure, ..Self::of(history) });
        };
        if let Some(index) = history.order.iter().find(|index| **index as usize >= operations.len())
        {
            return Err(HistoryEditorError::Place(*index as usize));
        }
        // Keep the name only if the operations are exactly those of the built-in history.
        let is_unchanged = |named: &&BuiltInHistory| {
            named.operations() == operations && initial == [DEFAULT_INITIAL] && !history.is_untimed
        };
        history.name = named.filter(is_unchanged).map(|it| it.name.to_owned());
        history.operations = operations;
        if history.excerpt.is_some() {
            history.order.clear();
        }

        let history = history.starting_with(initial).validated()?;
        Ok(Self { figure, ..Self::of(history) })
    }

    /// Opens a possibly malformed URL fragment, keeping the operations that can be parsed.
    ///
    /// # Errors
    /// Returns an error if there are too many operations or they mix object types.
    pub fn open_leniently(fragment: &LinkFragment) -> Result<Self, HistoryEditorError> {
        let wrong = match Self::of_fragment(fragment) {
            Ok(editor) => return Ok(editor),
            Err(wrong) => wrong,
        };
        let texts = fragment.fields().filter(|(key, _)| *key == "ops");
        let all = texts.flat_map(|(_, value)| value.split(';'));
        let mut history =
            DrawnHistory::of(all.filter_map(|text| parse_operation(text).ok()).collect());
        history.is_untimed = fragment.fields().any(|field| field == ("times", "none"));
        let excerpt = fragment.field("excerpt").and_then(parse_excerpt);
        history.excerpt = excerpt.map(|it| Excerpt { shows_violation: false, ..it });
        // Of two overlapping operations, the later one is dropped.
        while let Some([_, other]) = history.find_overlap() {
            history.operations.remove(other);
        }
        Ok(Self { salvage_error: Some(wrong), ..Self::of(history.validated()?) })
    }

    /// Returns the URL fragment that reopens this history in the editor.
    pub fn link(&self, form: LinkEncoding) -> String {
        let DrawnHistory { operations, initial, order, objects, clients, .. } = &self.current;
        let name = self.current.name.as_ref().map(|name| format!("name={name}"));
        let operations: Vec<String> = operations.iter().map(OperationView::text).collect();
        let values: Vec<String> = initial.iter().map(HistoryValue::to_string).collect();
        let field = format!("initial={}", values.join(","));
        // A list can end with a comma, which would be lost at the end of a link in a sentence.
        let (list, initial) = match &initial[..] {
            [only] => (None, (*only != DEFAULT_INITIAL).then_some(field)),
            _ => (Some(field), None),
        };
        let order: Vec<String> = order.iter().map(u32::to_string).collect();
        let order = (!order.is_empty()).then(|| format!("order={}", order.join("-")));
        let operations = Some(format!("ops={}", operations.join(";")));
        let objects = (!objects.is_empty()).then(|| format!("objects={}", format_list(objects)));
        let times = self.current.is_untimed.then(|| "times=none".to_owned());
        let clients = (!clients.is_empty()).then(|| format!("clients={}", format_list(clients)));
        // It precedes the operations, so that no cut of the link leaves them without it.
        let excerpt = self.current.excerpt.map(|excerpt| format!("excerpt={}", excerpt.text()));
        let own = [name, excerpt, times, list, operations, initial, order, objects, clients];
        let fields: Vec<String> = own.into_iter().flatten().chain(self.figure.fields()).collect();
        write(form, NAME, &fields)
    }
}

/// Returns a URL fragment that opens the given operations in the history editor, or `None` if the
/// editor cannot represent them.
pub fn link_of(operations: Vec<OperationView>) -> Option<String> {
    let fits = |one: &OperationView| OperationView::read(&one.text()).is_some();
    if operations.is_empty() || !operations.iter().all(fits) {
        return None;
    }
    let editor = HistoryEditor::of(DrawnHistory::of(operations).validated().ok()?);
    Some(shareable_link(|form| editor.link(form)))
}

/// Parses the field `excerpt`. A damaged one still marks an excerpt, and an empty one does not.
fn parse_excerpt(text: &str) -> Option<Excerpt> {
    (!text.is_empty()).then(|| Excerpt::read(text))
}

/// Parses an operation such as `1.w5.10-25`.
pub(super) fn parse_operation(text: &str) -> Result<OperationView, HistoryEditorError> {
    OperationView::read(text).ok_or_else(|| HistoryEditorError::Operation(clip(text)))
}

/// Parses distinct indices such as `0-2-1`.
pub(super) fn parse_indices(text: &str) -> Result<Vec<u32>, HistoryEditorError> {
    let all: Result<Vec<u32>, _> =
        text.split('-').filter(|it| !it.is_empty()).map(str::parse).collect();
    let all = all.map_err(|_| HistoryEditorError::Act(clip(text)))?;
    let is_new = |(at, index): (usize, &u32)| !all[..at].contains(index);
    if all.len() <= MAX_OPERATIONS && all.iter().enumerate().all(is_new) {
        Ok(all)
    } else {
        Err(HistoryEditorError::Act(clip(text)))
    }
}
