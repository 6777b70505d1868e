//! Reduces the link of a history to what its figure shows.
//!
//! The operations of a hidden client stay, because the verdicts depend on them.

use super::Extent;
use super::hide::{self, Item};
use super::run::set_hidden;
use crate::export::FilmError;
use bivalent_history::lab::HistoryEditor;
use bivalent_wire::link::block::Block;
use bivalent_wire::link::figure::format_list;
use bivalent_wire::link::fragment::LinkFragment;

use bivalent_wire::words::Language::English;
use bivalent_wire::{HistoryView, OperationView, object_name};

/// Reduces `block`, which `editor` was opened from.
pub fn keep_shown(
    block: &mut Block,
    editor: &HistoryEditor,
    extent: Extent,
) -> Result<(), FilmError> {
    let view = editor.view(English);
    let name = |client: u32| view.clients.get(client as usize).cloned();
    let clients = view.operations.iter().map(|operation| operation.client);
    let names: Vec<_> =
        clients.map(|it| (name(it).unwrap_or_else(|| it.to_string()), Item::Process(it))).collect();
    let mut hidden = hide::resolve(&block.figure.hidden, &names)?;
    let words = hidden.iter().map(Item::word).collect();

    // A built-in history is public, and a what-if is compared with the verdict on the whole.
    let has_what_ifs = block.figure.what_ifs.as_ref().is_some_and(|all| !all.is_empty());
    let may_cut = extent == Extent::Figure && view.scenario.is_none() && !has_what_ifs;
    let count = block.figure.to.map(|to| to as usize);
    if let Some(count) = count.filter(|count| may_cut && *count < view.operations.len()) {
        let mut operations = view.operations.clone();
        operations.sort_by_key(|operation| operation.start);
        let (shown, later) = operations.split_at(count);
        cut(block, &view, shown, later);

        let is_later = |it: &&OperationView| shown.iter().all(|other| other.client != it.client);
        hidden.extend(later.iter().filter(is_later).map(|it| Item::Process(it.client)));
    }

    set_hidden(block, &hidden);
    // A client without operations has no line, and so cannot be hidden.
    block.figure.hidden = words;
    if !hidden.is_empty() && !view.clients.is_empty() {
        let shown_name =
            |(client, name): (u32, &String)| match hidden.contains(&Item::Process(client)) {
                true => client.to_string(),
                false => name.clone(),
            };
        let clients: Vec<String> = (0..).zip(&view.clients).map(shown_name).collect();
        block.set_link_field("clients", &format_list(&clients));
    }
    Ok(())
}

/// Removes the `later` operations, and the names of the objects and values that only they have.
fn cut(block: &mut Block, view: &HistoryView, shown: &[OperationView], later: &[OperationView]) {
    let texts: Vec<String> = shown.iter().map(OperationView::text).collect();
    block.set_link_field("ops", &texts.join(";"));
    block.set_link_field("order", "");

    // The beginning of a history can have another verdict than the whole, so it gets none.
    let link = LinkFragment::read(&view.link).ok();
    let total = link.as_ref().and_then(|link| link.field("excerpt")?.split('.').next());
    block.set_link_field("excerpt", total.unwrap_or(&view.operations.len().to_string()));
    block.figure.properties = Some(Vec::new());

    let shown_name = |(object, name): (u32, &String)| match shown.iter().any(|it| it.of == object) {
        true => name.clone(),
        false => object_name(object).to_string(),
    };
    let objects: Vec<String> = (0..).zip(&view.objects).map(shown_name).collect();
    block.set_link_field("objects", &format_list(&objects));

    let has_value = |operations: &[OperationView], value: u32| {
        operations.iter().any(|it| [it.value.number(), it.expected.number()].contains(&Some(value)))
    };
    block.figure.values.retain(|(value, _)| has_value(shown, *value) || !has_value(later, *value));
}
