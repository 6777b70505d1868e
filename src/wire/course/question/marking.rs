//! Marks chosen and typed answers.

use super::AnswerKey;

impl AnswerKey {
    /// True if several options are correct, so that all of them must be chosen.
    pub fn has_several(&self) -> bool {
        !self.is_typed && self.options.iter().filter(|option| option.right).count() > 1
    }

    /// True if the options with these indexes are a correct answer. If several are correct, all
    /// must be chosen, unless the answer is typed.
    pub fn is_right(&self, chosen: &[usize]) -> bool {
        let is_chosen = |index: usize| chosen.contains(&index);
        match self.has_several() {
            true => self.options.iter().enumerate().all(|(i, it)| it.right == is_chosen(i)),
            false => chosen.iter().any(|index| self.options.get(*index).is_some_and(|it| it.right)),
        }
    }

    /// Returns the indexes of the options in a submitted answer.
    pub fn given(&self, answer: &str) -> Vec<usize> {
        if self.is_typed {
            return self.typed(answer).into_iter().collect();
        }
        let indexes =
            answer.split(' ').filter_map(|index| index.parse::<usize>().ok()?.checked_sub(1));
        indexes.filter(|index| *index < self.options.len()).collect()
    }

    /// Returns the index of the expected answer that matches a typed text.
    pub fn typed(&self, text: &str) -> Option<usize> {
        let text = normalize_answer(text);
        self.options.iter().position(|option| normalize_answer(&option.text) == text)
    }
}

/// Normalises a typed answer: case, full-width forms, spaces, a leading plus, a final full stop and thousands
/// separators do not matter. A space between two numbers separates them as a comma does.
fn normalize_answer(text: &str) -> String {
    let narrow = |c: char| match c {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(c as u32 - 0xfee0).unwrap_or(c),
        '、' => ',',
        c => c,
    };
    let text: String = text.chars().map(narrow).flat_map(char::to_lowercase).collect();
    let text = text.trim().trim_end_matches(['.', '。']);
    let is_digit = |c: char| c.is_ascii_digit();
    let text = text.strip_prefix('+').filter(|rest| rest.starts_with(is_digit)).unwrap_or(text);
    let mut plain = String::new();
    for word in strip_thousands_separators(text).as_deref().unwrap_or(text).split_whitespace() {
        if plain.ends_with(is_digit) && word.starts_with(is_digit) {
            plain.push(',');
        }
        plain.push_str(word);
    }
    plain
}

/// Removes the thousands separators from a text with a single number, such as `1,000 ms`.
///
/// Returns `None` for anything else, including lists such as `1,10,2` and `[1,000]`.
fn strip_thousands_separators(text: &str) -> Option<String> {
    let is_digit = |c: char| c.is_ascii_digit();
    let (prefix, rest) = text.split_at(text.find(is_digit)?);
    let (number, suffix) = rest.split_at(rest.rfind(is_digit)? + 1);
    let (integer, fraction) = number.split_at(number.find('.').unwrap_or(number.len()));
    let separator = integer.chars().find(|c| matches!(c, ',' | '\'' | '’') || c.is_whitespace())?;
    let (first, groups) = integer.split_once(separator)?;
    let is_number = !prefix.contains(['[', '(', '{', '<', '⟨', ','])
        && first.len() <= 3
        && !first.starts_with('0')
        && first.chars().all(is_digit)
        && groups.split(separator).all(|group| group.len() == 3 && group.chars().all(is_digit))
        && fraction.chars().skip(1).all(is_digit);
    is_number.then(|| format!("{prefix}{}{fraction}{suffix}", integer.replace(separator, "")))
}
