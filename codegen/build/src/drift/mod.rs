//! Lists the changes to a contract since its crate was last generated.
//!
//! The compiler reports most of what a contract removes or retypes, but little of what it adds. A
//! generated crate contains a copy of its contract, so the copy on disk is compared with the one
//! that's about to replace it. The source isn't used, because a copy differs from it.
//!
//! `openapi` and `proto` find the changes with the comparison behind `counterpart diff`. Each is
//! listed, unless `advice` calls it harmless or a compile error; its `ADVICE` table says what the
//! user should check. The other modules each find or refine one kind of change.

mod advice;
mod arguments;
mod credentials;
mod foreign_types;
mod openapi;
mod proto;
mod reassigned;
mod respelled;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use counterpart_diagnostic::render::escape;
use counterpart_diff::verdict::Change;
use counterpart_emit::{File, Options, Sides};

use self::advice::{Outcome, RUN_DIFF};
use crate::build::Build;
use crate::product::{Generation, Product};
use crate::settings::Settings;
use crate::write::generated_files::had_copy;
use crate::{count, first_few, write};

/// The number of operations, functions or fields that a line names.
const MAX_NAMES: usize = 3;

impl Build {
    /// Returns a note about the changes between the crate in `folder` and `generation`, which must
    /// not have been written yet. It's empty if nothing changed, or if the crate never had a copy
    /// of its contract.
    #[doc(hidden)]
    pub fn drift_note(&self, folder: &Path, generation: &Generation) -> String {
        let (settings, product) = (&self.settings, &generation.product);
        let generated = &Crate { folder, product, options: generation.details.options.as_ref() };
        let since = format!("since `{}` was last generated", folder.display());
        let changes = match product.contract {
            _ if settings.is_for_progenitor() => Ok(Vec::new()),
            Some(_) => openapi::changes(settings, generated),
            None => proto::changes(settings, generated),
        };
        let changes = match changes {
            Ok(changes) => changes,
            Err(Damaged(file)) => {
                let state = if file.exists() {
                    "damaged, for example by a merge conflict"
                } else if file.ends_with(counterpart_proto::stored::FILE) {
                    "missing, as in any crate from before Counterpart 0.3.0"
                } else {
                    "missing"
                };
                return format!(
                    "note: the changes {since} weren't compared, because `{}` is {state}; \
                     {RUN_DIFF}\n",
                    file.display()
                );
            }
        };
        let (mut lines, counted) = lines(changes, settings, product);

        let subject = count(counted, "change");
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

impl Generation {
    /// Returns a note if the crate in `folder` is about to change, and has an unpublished version.
    /// Code that names the current version always compiles, so the protection of the earlier ones
    /// has lapsed.
    #[doc(hidden)]
    pub fn unpublished_note(&self, folder: &Path) -> Option<String> {
        let is_unpublished =
            !self.history.published_versions.is_empty() && !self.history.is_published;
        let version = self.version().filter(|_| is_unpublished && !self.product.has_errors())?;
        let mut files = self.product.files.clone();
        write::spare_inputs(folder, &mut files, &self.product.documents);
        let mut difference = write::compare(folder, &files).ok()?;
        difference.foreign.clear();
        if difference.is_empty() {
            return None;
        }

        Some(if self.declares_version() {
            format!(
                "note: version {} isn't published, so further edits won't fail the build until it \
                 is; run `counterpart publish` when it's ready\n",
                escape(&version.text)
            )
        } else {
            "note: the contract doesn't declare a version, so edits won't fail the build even though \
             it has been published; `counterpart publish` shows how to declare one\n"
                .to_owned()
        })
    }
}

/// Prefixes a sentence with the first few operations that it applies to.
pub(crate) fn with_operations(operations: &[String], sentence: &str) -> String {
    if operations.is_empty() {
        sentence.to_owned()
    } else {
        format!("{}: {sentence}", first_few(operations, MAX_NAMES))
    }
}

/// A generated crate's directory, and the product that's about to be written there.
pub(crate) struct Crate<'c> {
    pub(crate) folder: &'c Path,
    pub(crate) product: &'c Product,
    /// The options that the product was emitted with.
    pub(crate) options: Option<&'c Options>,
}

/// A file of the old crate that's missing, or can't be read back.
struct Damaged(PathBuf);

impl Crate<'_> {
    fn new_file(&self, path: &str) -> Option<&File> {
        self.product.files.iter().find(|file| file.path == path)
    }

    /// Returns the text of a file in the old crate, or `None` if it had no such file.
    fn old_text(&self, path: &str) -> Result<Option<String>, Damaged> {
        let file = self.folder.join(path);
        // Reading a pipe or a device might never finish.
        if !file.is_file() {
            return if had_copy(self.folder, path) { Err(self.damaged(path)) } else { Ok(None) };
        }
        let text = std::fs::read_to_string(&file).map_err(|_| self.damaged(path))?;
        let has_conflict = text.lines().any(|line| line.starts_with("<<<<<<<"));
        if has_conflict { Err(self.damaged(path)) } else { Ok(Some(text)) }
    }

    fn damaged(&self, path: &str) -> Damaged {
        Damaged(self.folder.join(path))
    }
}

/// Returns a line for each change that may still compile, most important first, and the number of
/// other changes. The same edit in several places is one change.
fn lines(changes: Vec<Change>, settings: &Settings, product: &Product) -> (Vec<String>, usize) {
    let webhooks = product.contract.iter().flat_map(|contract| &contract.webhooks.operations);
    let webhooks: Vec<&String> = webhooks.map(|webhook| &webhook.names.wire).collect();

    let mut listed = BTreeMap::<(usize, String), Line>::new();
    let mut counted = BTreeSet::new();
    for change in changes {
        // The client's side of an API handles its webhooks, and the server's side calls them.
        let is_webhook = change.operations.first().is_some_and(|name| webhooks.contains(&name));
        let sides = match settings.sides {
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
        let sentence = self.sentences.first().map_or_default(String::as_str);
        let places = match self.sentences.len() {
            0 | 1 => String::new(),
            all => format!(" (and in {})", count(all - 1, "more place")),
        };
        let advice = self.advice.first().filter(|_| self.advice.len() == 1);
        let advice = advice.map_or("check the code that sends or receives it", String::as_str);
        with_operations(&Vec::from_iter(self.operations), &format!("{sentence}{places}; {advice}"))
    }
}
