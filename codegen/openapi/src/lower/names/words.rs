//! Splits a name into words.

use std::cell::RefCell;

thread_local! {
    /// The words that the user has listed. Nearly every part of lowering makes identifiers, and all
    /// of them have to agree, so the list is not an argument that one of them could omit.
    static WHOLE_WORDS: RefCell<Vec<Vec<char>>> = const { RefCell::new(Vec::new()) };
}

/// While it exists, no name is split within one of these words.
pub(crate) struct WholeWords;

impl WholeWords {
    pub(crate) fn keep(words: &[String]) -> Self {
        WHOLE_WORDS.set(words.iter().map(|word| word.chars().collect()).collect());
        Self
    }
}

impl Drop for WholeWords {
    fn drop(&mut self) {
        WHOLE_WORDS.take();
    }
}

/// The words of a name, each spelled as in the name.
pub(super) fn words(name: &str) -> Vec<String> {
    if name == "ETag" {
        return vec![name.to_owned()];
    }
    let characters: Vec<char> = name.chars().filter(|character| !is_mark(*character)).collect();
    let mut words = Vec::new();
    let mut word = String::new();
    for (at, &character) in characters.iter().enumerate() {
        if !is_word(character) {
            take(&mut word, &mut words);
            continue;
        }
        let before = at.checked_sub(1).and_then(|before| characters.get(before));
        if begins(before.copied(), character, characters.get(at + 1).copied())
            && !is_within_whole_word(&characters, at)
        {
            take(&mut word, &mut words);
        }
        word.push(character);
    }
    take(&mut word, &mut words);
    words
}

fn take(word: &mut String, words: &mut Vec<String>) {
    if !word.is_empty() {
        words.push(std::mem::take(word));
    }
}

fn begins(before: Option<char>, character: char, after: Option<char>) -> bool {
    let Some(before) = before else { return false };
    if !character.is_uppercase() {
        return false;
    }
    let acronym_ends = before.is_uppercase() && after.is_some_and(char::is_lowercase);
    before.is_lowercase() || before.is_numeric() || acronym_ends
}

/// Returns true if a listed word begins before this position and includes it. Small letters next to
/// it can make it a part of other words: `APIDsl` has no `IDs`, and `apiOS` no `iOS`.
fn is_within_whole_word(name: &[char], at: usize) -> bool {
    let is_small = |at: usize| name.get(at).is_some_and(|letter| letter.is_lowercase());
    let is_at = |word: &[char], start: usize| {
        let end = start + word.len();
        let continues_word = is_small(start) && start.checked_sub(1).is_some_and(is_small);
        name.get(start..end) == Some(word) && !continues_word && !is_small(end)
    };
    let covers = |word: &Vec<char>| {
        (1..word.len()).filter_map(|offset| at.checked_sub(offset)).any(|start| is_at(word, start))
    };
    WHOLE_WORDS.with_borrow(|words| words.iter().any(covers))
}

/// Returns whether a character is a letter or digit that an identifier can hold.
pub(super) fn is_word(character: char) -> bool {
    if character.is_ascii() {
        return character.is_ascii_alphanumeric();
    }
    unicode_ident::is_xid_continue(character)
        && character.is_alphanumeric()
        && character
            .to_lowercase()
            .chain(character.to_uppercase())
            .all(unicode_ident::is_xid_continue)
}

/// Returns whether a character is a combining mark: the same letter may be written with or without
/// one.
pub(super) fn is_mark(character: char) -> bool {
    matches!(character, '\u{300}'..='\u{36f}')
}
