//! Finds the fields of dicts, records and tuples that change in a run. Where a row is too long for
//! its cell, these are the ones to show.

use super::Recording;
use bivalent_python::{Families, Family, FamilyPart, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;

/// An entry of a dict, or a field of a record or a tuple.
pub struct Field<'a> {
    /// The key, the name, or else the position.
    pub key: Value,
    pub has_name: bool,
    pub value: &'a Value,
    pub family: Family,
}

/// Returns the fields of a value of the given family. Other values than rows have none.
pub fn fields<'a>(row: &'a Value, family: Family, families: &Families) -> Vec<Field<'a>> {
    match row {
        Value::Dict(entries) => {
            let field = |(key, value): &'a (Value, Value)| Field {
                key: key.clone(),
                has_name: true,
                value,
                family: families.entry(family, key),
            };
            entries.in_order().map(field).collect()
        }
        Value::Tuple(items) | Value::Record(items) => {
            let names = row.as_record().map(|(class, _)| class.names());
            let field = |(nth, value): (usize, &'a Value)| Field {
                key: names.map_or(Value::Int(nth as i64), |names| Value::text(&names[nth])),
                has_name: names.is_some(),
                value,
                family: families.part(family, FamilyPart::Field(nth)),
            };
            items.iter().enumerate().map(field).collect()
        }
        _ => Vec::new(),
    }
}

/// The keys of the fields that change, each with the family of its rows.
#[derive(Default)]
pub struct ChangingFields(BTreeSet<(Family, Value)>);

impl ChangingFields {
    /// Compares the successive states of each process, in the variables that its band shows.
    pub fn new(run: &Recording, shown: &[Vec<usize>], families: &Families) -> Self {
        let mut changing = Self::default();
        for (process, variables) in (0..).zip(shown) {
            let states = run.states.iter().filter(|it| it.process == process);
            let states: Vec<&[Value]> = states.map(|it| it.script.inner.variables()).collect();
            for [before, after] in states.array_windows() {
                // The index of the delivered messages is no variable.
                for &index in variables.iter().filter(|index| **index < before.len()) {
                    let family = families.of_variable(index);
                    changing.compare(&before[index], &after[index], family, families);
                }
            }
        }
        changing
    }

    pub fn contains(&self, row: Family, key: &Value) -> bool {
        self.0.contains(&(row, key.clone()))
    }

    fn compare(&mut self, old: &Value, new: &Value, family: Family, families: &Families) {
        if old == new {
            return;
        }

        // Once a list grows or shrinks, a position may hold another row.
        if let (Value::List(old), Value::List(new)) = (old, new)
            && old.len() == new.len()
        {
            let items = families.part(family, FamilyPart::Item);
            for (old, new) in old.iter().zip(new.iter()) {
                self.compare(old, new, items, families);
            }
            return;
        }

        // The fields of a value that was no row before have not changed, but are new.
        if discriminant(old) != discriminant(new) {
            return;
        }
        let before = fields(old, family, families).into_iter().map(|it| (it.key, it.value));
        let before: BTreeMap<Value, &Value> = before.collect();
        for field in fields(new, family, families) {
            match before.get(&field.key) {
                Some(old) if *old == field.value => continue,
                Some(old) => self.compare(old, field.value, field.family, families),
                None => {}
            }
            self.0.insert((family, field.key));
        }
    }
}
