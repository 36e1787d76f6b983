//! The messages of the suite, and the program that validates them.

use std::collections::BTreeSet;
use std::path::Path;

use counterpart_diagnostic::{Diagnostics, Severity, Sources};
use counterpart_interop_tests::validation::program::protos_in;
use counterpart_model::rpc::{Contract, FieldKind};
use counterpart_proto::{Documents, Request};
use counterpart_test_support::drift::write_if_changed;

/// What the message of a case needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Kind {
    Standard,
    Cel,
    Editions,
}

pub(crate) struct Cases {
    contract: Contract,
    /// The full names of messages for which the generator reports an error. The suite expects one
    /// for them too.
    rejected: BTreeSet<String>,
}

impl Cases {
    /// Writes the protos that can be generated to `folder`: those without editions, and without
    /// rejected messages.
    pub(crate) fn prepare(source: &Path, folder: &Path) -> Self {
        let mut files = protos_in(&source.join("protovalidate-testing"));
        files.retain(|(name, text)| {
            name.contains("/cases/")
                && !name.contains("editions")
                && !text.contains("editions.proto")
        });
        let options = protos_in(&source.join("protovalidate"));
        let mut rejected = BTreeSet::new();
        for (name, position) in
            load(&files, &options).expect_err("the suite has wrong rules").into_iter().rev()
        {
            let (_, text) = files.iter_mut().find(|(other, _)| *other == name).unwrap();
            rejected.extend(remove_message(text, position));
        }
        files.iter().for_each(|(name, text)| write_if_changed(&folder.join(name), text));
        Self { contract: load(&files, &options).unwrap(), rejected }
    }

    pub(crate) fn kind(&self, type_url: &str) -> Kind {
        let name = type_url.rsplit('/').next().unwrap();
        if name.contains("Predefined") && !name.contains("Edition")
            || self.uses_cel(name, &mut BTreeSet::new())
        {
            Kind::Cel
        } else if self.contract.message(name).is_some()
            || self.rejected.contains(name)
            || name == "google.protobuf.Any"
        {
            Kind::Standard
        } else {
            assert!(name.contains("Edition") || name.contains("Delimited"), "{name} is missing");
            Kind::Editions
        }
    }

    /// The text of `main.rs`.
    pub(crate) fn executor(&self) -> String {
        let mut arms = String::new();
        for name in self.contract.messages.iter().map(|message| &message.name) {
            let function = if self.contract.has_rules(&name.wire) { "validate" } else { "accept" };
            arms.push_str(&format!(
                "        {:?} => {function}::<types::{}>(bytes),\n",
                name.wire, name.rust
            ));
        }
        for name in &self.rejected {
            arms.push_str(&format!(
                "        {name:?} => Outcome::CompilationError(String::new()),\n"
            ));
        }
        include_str!("executor.rs.in").replace("        // ARMS\n", &arms)
    }

    fn uses_cel<'c>(&'c self, name: &'c str, seen: &mut BTreeSet<&'c str>) -> bool {
        let Some(message) = self.contract.message(name).filter(|_| seen.insert(name)) else {
            return false;
        };
        let expressions = &self.contract.rules.expressions;
        expressions.contains_key(name)
            || message.fields.iter().any(|field| {
                expressions.contains_key(&field.origin.pointer)
                    || matches!(&field.kind, FieldKind::Message(inner) if self.uses_cel(&inner.wire, seen))
            })
    }
}

/// Returns the contract, or the file and the position of each error, in order.
fn load(
    files: &[(String, String)],
    options: &[(String, String)],
) -> Result<Contract, Vec<(String, usize)>> {
    let roots: Vec<String> = files.iter().map(|(name, _)| name.clone()).collect();
    let documents = Documents::texts(files.iter().chain(options).cloned());
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let request = Request { name: "cases", version: "1.0.0", roots: &roots, documents };
    let loaded = counterpart_proto::load(&request, &mut sources, &mut diagnostics);
    loaded.map(|loaded| loaded.contract).ok_or_else(|| {
        let errors = diagnostics.iter().filter(|one| one.severity == Severity::Error);
        let errors = errors.inspect(|one| assert!(one.code.id.starts_with("CP506"), "{one:?}"));
        let spans = errors.map(|one| one.labels[0].span);
        spans
            .map(|span| (sources.get(span.source).name().to_owned(), span.start as usize))
            .collect()
    })
}

/// Replaces the outermost message around a position by spaces. Returns its full name, unless that
/// was done before.
fn remove_message(text: &mut String, position: usize) -> Option<String> {
    if text[position..].starts_with(' ') {
        return None;
    }
    let start = text[..position].rfind("\nmessage ").unwrap();
    let end = position + text[position..].find("\n}").unwrap() + "\n}".len();
    let word_after = |keyword: &str, text: &str| {
        Some(text.split_once(keyword)?.1.split([' ', ';']).next()?.to_owned())
    };
    let name = format!(
        "{}.{}",
        word_after("\npackage ", text)?,
        word_after("\nmessage ", &text[start..])?
    );
    text.replace_range(start..end, &" ".repeat(end - start));
    Some(name)
}
