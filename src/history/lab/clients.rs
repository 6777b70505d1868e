//! The clients of an imported file, of which a figure may hide some.

use super::HistoryEditor;

/// A client of an imported file.
pub struct FileClient {
    /// Its number in the file.
    pub number: u32,
    pub name: String,
    /// Its line in the drawing, if it has one.
    pub row: Option<u32>,
}

impl HistoryEditor {
    /// Returns the clients of the imported file, if that is open.
    pub fn file_clients(&self) -> Vec<FileClient> {
        let Some(file) = self.file() else { return Vec::new() };
        let (record, drawn) = (file.record(), Vec::from_iter(file.drawn_clients()));

        // The drawing may have a client whose only operation has failed.
        let mut numbers = file.drawn_clients();
        numbers.extend((0..record.len()).map(|it| record.client_number(it)));
        let client = |number| {
            let row = drawn.binary_search(&number).ok().map(|row| row as u32);
            FileClient { number, name: record.client_name(number), row }
        };
        numbers.into_iter().map(client).collect()
    }

    /// Takes the names from the file's clients with these numbers, so that no verdict mentions them.
    pub fn remove_client_names(&mut self, numbers: &[u32]) {
        let Some(record) = self.imported.as_mut().map(|file| file.record_mut()) else { return };
        for (nth, &number) in (1_u32..).zip(numbers) {
            if let Some(name) = record.clients.get_mut(number as usize) {
                *name = format!("?{nth}");
            }
        }
    }
}
