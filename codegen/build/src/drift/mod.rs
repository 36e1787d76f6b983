//! Lists the changes to a contract since its crate was last generated.
//!
//! The compiler reports most of what a contract removes or retypes, but little of what it adds. A
//! generated crate contains a copy of its contract, so the copy on disk is compared with the one
//! that's about to replace it. The source isn't used, because a copy differs from it.
//!
//! `openapi` and `proto` find the changes with the comparison behind `counterpart diff`. `advice`
//! then decides which of them may still compile, and what the user should check.

mod advice;
mod descriptors;
mod openapi;
mod proto;
mod reassigned;
mod respelled;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use counterpart_check::verdict::Change;
use counterpart_diagnostic::render::escape;
use counterpart_emit::{File, Sides};

use self::advice::Outcome;
use crate::build::Build;
use crate::product::Product;

/// The number of operations that a line names.
const NAMED_OPERATIONS: usize = 3;

impl Build {
    /// Returns a note about the changes between the crate in `folder` and `product`, which must not
    /// have been written yet. It's empty if nothing changed, or if the crate has no readable copy
    /// of its contract.
    #[doc(hidden)]
    pub fn changes_since_generated(&self, folder: &Path, product: &Product) -> String {
        let generated = Crate { folder, files: &product.files };
        let changes = match product.contract {
            _ if self.is_for_progenitor() => None,
            Some(_) => openapi::changes(self, &generated),
            None => proto::changes(&generated),
        };
        let (mut lines, counted) =
            lines(respelled::merge(changes.unwrap_or_default()), self, product);

        let subject = match counted {
            1 => "1 change".to_owned(),
            _ => format!("{counted} changes"),
        };
        let since = format!("since `{}` was last generated", folder.display());
        // A published version has its own list of all changes.
        let is_counted = counted > 0 && product.changes.is_none();
        if lines.is_empty() {
            let note = format!("note: {subject} {since}; the compiler reports any affected code\n");
            return if is_counted { note } else { String::new() };
        }

        lines.extend(is_counted.then(|| format!("plus {subject} that the compiler reports")));
        let lines = lines.iter().map(|line| format!("  {}\n", escape(line)));
        format!("note: these changes {since} may still compile:\n{}", lines.collect::<String>())
    }
}

/// Prefixes a sentence with the first few operations that it applies to.
pub(crate) fn with_operations(operations: &[String], sentence: &str) -> String {
    let named = operations.get(..NAMED_OPERATIONS).unwrap_or(operations).join(", ");
    match operations.len().saturating_sub(NAMED_OPERATIONS) {
        0 if named.is_empty() => sentence.to_owned(),
        0 => format!("{named}: {sentence}"),
        more => format!("{named} and {more} more: {sentence}"),
    }
}

/// A generated crate's directory, and the files that are about to be written there.
struct Crate<'c> {
    folder: &'c Path,
    files: &'c [File],
}

impl Crate<'_> {
    /// Returns the text that a file replaces, or `None` if it's new or unreadable.
    fn old_text(&self, file: &File) -> Option<String> {
        let path = self.folder.join(&file.path);
        // Reading a pipe or a device might never finish.
        path.is_file().then(|| std::fs::read_to_string(path).ok())?
    }

    /// Returns each word that follows `prefix` in the new files, with any trailing punctuation.
    fn words_after(&self, prefix: &str) -> BTreeSet<&str> {
        let rests = self.files.iter().flat_map(|file| file.text.split(prefix).skip(1));
        rests.filter_map(|rest| rest.split_whitespace().next()).collect()
    }
}

/// Returns a line for each change that may still compile, most important first, and the number of
/// other changes. The same edit in several places is one change.
fn lines(changes: Vec<Change>, build: &Build, product: &Product) -> (Vec<String>, usize) {
    let webhooks = product.contract.iter().flat_map(|contract| &contract.webhooks.operations);
    let webhooks: Vec<&String> = webhooks.map(|webhook| &webhook.names.wire).collect();

    let mut listed = BTreeMap::<(usize, String), Line>::new();
    let mut counted = BTreeSet::new();
    for change in changes {
        // The client's side of an API handles its webhooks, and the server's side calls them.
        let is_webhook = change.operations.first().is_some_and(|name| webhooks.contains(&name));
        let sides = match build.sides {
            Sides::Client if is_webhook => Sides::Server,
            Sides::Server if is_webhook => Sides::Client,
            sides => sides,
        };
        let key = change.edit_key.clone().unwrap_or_else(|| change.sentence.clone());
        match advice::outcome(&change, sides) {
            Outcome::Harmless => {}
            Outcome::CompileError => drop(counted.insert(change.id())),
            Outcome::MayCompile { rank, advice } => {
                let line = listed.entry((rank, key)).or_default();
                line.operations.extend(change.operations);
                line.sentences.insert(change.sentence);
                line.advice.insert(advice);
            }
        }
    }
    (listed.into_values().map(Line::into_text).collect(), counted.len())
}

/// The changes that make the same edit.
#[derive(Default)]
struct Line {
    operations: BTreeSet<String>,
    /// One for each place.
    sentences: BTreeSet<String>,
    advice: BTreeSet<String>,
}

impl Line {
    fn into_text(self) -> String {
        let sentence = self.sentences.first().map_or("", String::as_str);
        let places = match self.sentences.len() {
            0 | 1 => String::new(),
            2 => " (and in 1 more place)".to_owned(),
            count => format!(" (and in {} more places)", count - 1),
        };
        let advice = self.advice.first().filter(|_| self.advice.len() == 1);
        let advice = advice.map_or("check the code that sends or receives it", String::as_str);
        with_operations(&Vec::from_iter(self.operations), &format!("{sentence}{places}; {advice}"))
    }
}
