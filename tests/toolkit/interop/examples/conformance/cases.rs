//! The messages of the suite, and the program that validates them.

use std::collections::BTreeSet;
use std::path::Path;

use counterpart_diagnostic::codes::proto::RULE_EXPRESSION;
use counterpart_diagnostic::{Diagnostics, Severity, Sources};
use counterpart_interop_tests::validation::program::protos_in;
use counterpart_model::rpc::{Contract, FieldKind};
use counterpart_proto::{CelRules, Documents, Request};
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
    /// Those of the rejected messages whose fault is in CEL.
    with_wrong_cel: BTreeSet<String>,
    /// The full names of messages for which the generator reports an error. The suite expects one
    /// for them too.
    rejected: BTreeSet<String>,
}

impl Cases {
    /// Writes the protos that can be generated to `folder`: those without editions, and without
    /// rejected messages.
    pub(crate) fn prepare(source: &Path, folder: &Path) -> Self {
        let mut files = protos_in(&source.join("protovalidate-testing"));
        files.retain(|(name, _)| name.contains("/cases/") && !name.contains("editions"));
        files.iter_mut().for_each(|(_, text)| remove_uses_of_editions(text));
        files.retain(|(_, text)| !text.contains("editions.proto"));

        let options = protos_in(&source.join("protovalidate"));
        let mut rejected = BTreeSet::new();
        let mut with_wrong_cel = BTreeSet::new();
        for (name, position, code) in
            load(&files, &options).expect_err("the suite has wrong rules").into_iter().rev()
        {
            let (_, text) = files.iter_mut().find(|(other, _)| *other == name).unwrap();
            let removed = remove_message(text, position);
            with_wrong_cel.extend(removed.clone().filter(|_| code == RULE_EXPRESSION.id));
            rejected.extend(removed);
        }
        files.iter().for_each(|(name, text)| write_if_changed(&folder.join(name), text));
        Self { contract: load(&files, &options).unwrap(), with_wrong_cel, rejected }
    }

    pub(crate) fn kind(&self, type_url: &str) -> Kind {
        let name = type_url.rsplit('/').next().unwrap();
        if name.contains("Predefined") && !name.contains("Edition")
            || self.with_wrong_cel.contains(name)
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

/// Returns the contract, or the file, the position and the code of each error, in order.
fn load(
    files: &[(String, String)],
    options: &[(String, String)],
) -> Result<Contract, Vec<(String, usize, &'static str)>> {
    let roots: Vec<String> = files.iter().map(|(name, _)| name.clone()).collect();
    let documents =
        Documents::texts(files.iter().chain(options).cloned()).with_cel_rules(CelRules::Enforced);
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let request = Request { name: "cases", version: "1.0.0", roots: &roots, documents };
    let loaded = counterpart_proto::load(&request, &mut sources, &mut diagnostics);
    loaded.map(|loaded| loaded.contract).ok_or_else(|| {
        let errors = diagnostics.iter().filter(|one| one.severity == Severity::Error);
        let errors = errors.inspect(|one| assert!(one.code.id.starts_with("CP506"), "{one:?}"));
        let places = errors.map(|one| {
            let span = one.labels[0].span;
            (sources.get(span.source).name().to_owned(), span.start as usize, one.code.id)
        });
        places.collect()
    })
}

/// The cases of predefined rules for proto3 import a file with editions, which the generator
/// refuses. Only a few of them use its rules, and these count as failed.
fn remove_uses_of_editions(text: &mut String) {
    let import = "import \"buf/validate/conformance/cases/predefined_rules_proto_editions.proto\";";
    if text.contains(import) {
        *text = text.replace(import, "");
        while let Some(position) = text.find("_edition_2023").or_else(|| text.find("Edition2023")) {
            remove_message(text, position);
        }
    }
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
