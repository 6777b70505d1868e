//! Reduces the link of a history to what its figure shows.
//!
//! The operations of a hidden client stay, because the verdicts depend on them.

use super::hide::{self, Item, Names};
use super::{Extent, Reduction};
use crate::export::FilmError;
use bivalent_history::lab::{FileClient, HistoryEditor};
use bivalent_wire::link::block::Block;
use bivalent_wire::link::figure::format_list;
use bivalent_wire::link::fragment::LinkFragment;
use bivalent_wire::words::Language::English;
use bivalent_wire::{HistoryView, OperationView, object_name};

/// Reduces the link that `editor` was opened from. If that is an excerpt of `file`, the file loses
/// the hidden names too.
pub fn keep_shown(
    reduction: &mut Reduction<'_>,
    editor: &mut HistoryEditor,
    file: Option<&mut HistoryEditor>,
) -> Result<(), FilmError> {
    let view = editor.view(English);
    let mut names = Names::default();
    for client in view.operations.iter().map(|operation| operation.client) {
        let name = view.clients.get(client as usize).cloned();
        names.shown.push((name.unwrap_or_else(|| client.to_string()), Item::Process(client)));
    }

    if let Some(file) = &file {
        editor.restore_file(file);
    }
    let clients = editor.file_clients();
    let item_of = |it: &FileClient| it.row.map_or(Item::UndrawnClient(it.number), Item::Process);
    names.shown.extend(clients.iter().map(|client| (client.name.clone(), item_of(client))));

    let mut hidden = reduction.hidden_items(&names)?;
    if let Some(file) = file {
        let hidden_clients = clients.iter().filter(|client| hidden.contains(&item_of(client)));
        file.remove_client_names(&hidden_clients.map(|client| client.number).collect::<Vec<_>>());
    }

    let is_figure = reduction.extent == Extent::Figure;
    if is_figure {
        let to = reduction.block.figure.to.unwrap_or(u32::MAX);
        reduction.keep_shown_captions(to.min(view.operations.len() as u32));
    }

    // A built-in history is public, and a what-if is compared with the verdict on the whole.
    let may_cut = is_figure && view.scenario.is_none() && !reduction.has_what_ifs();
    let block = &mut reduction.block;
    block.figure.hidden = hide::words_for(&hidden, &block.figure.hidden);
    let count = block.figure.to.map(|to| to as usize);
    if let Some(count) = count.filter(|count| may_cut && *count < view.operations.len()) {
        let mut operations = view.operations.clone();
        operations.sort_by_key(|operation| operation.start);
        let (shown, later) = operations.split_at(count);
        cut(block, &view, shown, later);

        let is_later = |it: &&OperationView| shown.iter().all(|other| other.client != it.client);
        hidden.extend(later.iter().filter(is_later).map(|it| Item::Process(it.client)));
    }

    // A client without operations has no line, and so only loses its name.
    hide::remove_names(&mut block.figure, &hidden);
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
