//! The text of a generated file.

use std::fmt::Display;

use super::docs::Paragraphs;
use super::layout;
use crate::context::outline::{MethodOutline, ModuleOutline, TraitOutline, TypeOutline};

/// Lines of Rust, and the number of blocks that are open.
#[derive(Debug, Default)]
pub(crate) struct Sheet {
    text: String,
    depth: usize,
    pub(crate) outline: ModuleOutline,
}

impl Sheet {
    /// Prints one line, however long it is.
    pub(crate) fn line(&mut self, line: impl AsRef<str>) {
        let line = line.as_ref();
        if !line.is_empty() {
            self.text.push_str(&"    ".repeat(self.depth));
            self.text.push_str(line);
        }
        self.text.push('\n');
    }

    /// Prints an item that was written as one line. It is broken if it is too long.
    pub(crate) fn code(&mut self, code: impl AsRef<str>) {
        layout::print(code.as_ref(), self);
    }

    /// Prints a list with one item per line.
    ///
    /// Use this for items that come from all over the contract. If they shared lines, unrelated
    /// changes would conflict in git.
    pub(crate) fn list(
        &mut self,
        head: impl AsRef<str>,
        items: impl IntoIterator<Item = impl Display>,
        end: &str,
    ) {
        self.line(head);
        self.indent();
        items.into_iter().for_each(|item| self.line(format!("{item},")));
        self.close(end);
    }

    /// Prints the head of a block, and indents what follows.
    pub(crate) fn open(&mut self, head: impl AsRef<str>) {
        self.code(head);
        self.indent();
    }

    /// Adds a trait to the outline. Call this before printing its required methods.
    pub(crate) fn record_trait(&mut self, name: &str) {
        self.outline.traits.push(TraitOutline { name: name.to_owned(), ..TraitOutline::default() });
    }

    /// Prints the doc comment for a trait that the user implements.
    ///
    /// It adds a hint about `async fn`, because editors insert the trait's own signature, which
    /// doesn't compile with an ordinary function body.
    pub(crate) fn trait_docs(&mut self, docs: Paragraphs) {
        self.docs(&docs.and(
            "Methods that return `impl Future<Output = T>` can be implemented as an `async fn` \
                 that returns `T`.",
        ));
    }

    /// Prints a required method, and adds it to the last [recorded](Self::record_trait) trait.
    pub(crate) fn required_method(&mut self, docs: &Paragraphs, signature: String) {
        self.docs(docs);
        self.code(format!("{signature};"));

        let docs = docs.lines(self.column());
        if let Some(open) = self.outline.traits.last_mut() {
            open.methods.push(MethodOutline { docs, signature });
        }
    }

    /// Prints a trait's `Implements` type. `bound` is a trait in the `version` module.
    pub(crate) fn required_version(&mut self, current: &str, bound: &str) {
        self.docs(&Paragraphs::sentence(format!(
            "The contract version that these handlers were written for. The current version is \
             `version::{current}`."
        )));
        self.line(format!("type Implements: version::{bound};"));

        if let Some(open) = self.outline.traits.last_mut() {
            open.has_version = true;
        }
    }

    /// Records where a name of this module comes from. The module is `self` for its own types.
    pub(crate) fn record_name(&mut self, module: &str, name: &str) {
        self.outline.names.push((module.to_owned(), name.to_owned()));
    }

    /// Adds a type to the outline.
    pub(crate) fn record_type(&mut self, name: &str, ty: TypeOutline) {
        self.outline.types.push((name.to_owned(), ty));
    }

    /// Ends a block.
    pub(crate) fn close(&mut self, end: impl AsRef<str>) {
        self.dedent();
        self.line(end);
    }

    pub(super) fn indent(&mut self) {
        self.depth += 1;
    }

    pub(super) fn dedent(&mut self) {
        self.depth = self.depth.saturating_sub(1);
    }

    /// Prints an empty line, except at the start of the file or of a block, or after another one.
    pub(crate) fn blank(&mut self) {
        if !(self.text.is_empty() || self.text.ends_with("{\n") || self.text.ends_with("\n\n")) {
            self.text.push('\n');
        }
    }

    /// Prints a documentation comment.
    pub(crate) fn docs(&mut self, paragraphs: &Paragraphs) {
        self.comment("///", paragraphs);
    }

    /// Begins a file: its documentation, and an attribute that makes rustfmt skip it. Otherwise
    /// `cargo fmt` would change generated files, in a way that depends on the user's settings.
    pub(crate) fn file_docs(&mut self, paragraphs: &Paragraphs) {
        self.file_docs_with_markdown(paragraphs, &[]);
    }

    /// Like [`Self::file_docs`], followed by lines of our own, which are printed as they are.
    pub(crate) fn file_docs_with_markdown(&mut self, paragraphs: &Paragraphs, lines: &[String]) {
        self.comment("//!", paragraphs);
        for line in lines {
            self.line(format!("//! {line}").trim_end());
        }
        self.line("");
        self.line("#![cfg_attr(rustfmt, rustfmt_skip)]");
        self.line("");
    }

    fn comment(&mut self, slashes: &str, paragraphs: &Paragraphs) {
        for line in paragraphs.lines(self.column()) {
            self.line(format!("{slashes} {line}").trim_end());
        }
    }

    /// Adds everything from a sheet that was printed at the outermost level.
    pub(crate) fn append(&mut self, mut other: Self) {
        self.outline.traits.append(&mut other.outline.traits);
        self.outline.names.append(&mut other.outline.names);
        self.outline.types.append(&mut other.outline.types);
        self.text.push_str(&other.finish());
    }

    pub(super) fn column(&self) -> usize {
        self.depth * 4
    }

    /// The text, which ends with one line break.
    pub(crate) fn finish(mut self) -> String {
        while self.text.ends_with("\n\n") {
            self.text.pop();
        }
        self.text
    }
}
