//! The messages of the suite, and the program that validates them.

use std::collections::BTreeSet;
use std::path::Path;

use counterpart_diagnostic::codes::proto::{FEATURE, RULE_EXPRESSION};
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
    /// Writes the protos that can be generated to `folder`: without rejected messages, and
    /// without those whose features are refused.
    pub(crate) fn prepare(source: &Path, folder: &Path) -> Self {
        let mut files = protos_in(&source.join("protovalidate-testing"));
        files.retain(|(name, _)| name.contains("/cases/"));

        let options = protos_in(&source.join("protovalidate"));
        remove_refused_features(&mut files, &options);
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
        if name.contains("Edition") || name.contains("Delimited") {
            Kind::Editions
        } else if name.contains("Predefined")
            || self.with_wrong_cel.contains(name)
            || self.uses_cel(name, &mut BTreeSet::new())
        {
            Kind::Cel
        } else {
            let is_known = self.contract.message(name).is_some() || self.rejected.contains(name);
            assert!(is_known || name == "google.protobuf.Any", "{name} is missing");
            Kind::Standard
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
        let errors = errors.inspect(|one| {
            assert!(one.code.id.starts_with("CP506") || one.code.id == FEATURE.id, "{one:?}");
        });
        let places = errors.map(|one| {
            let span = one.labels[0].span;
            (sources.get(span.source).name().to_owned(), span.start as usize, one.code.id)
        });
        places.collect()
    })
}

/// Removes the messages with `DELIMITED`, and those with implicit presence in a file that needs
/// proto2. Their cases count as failed. Each run reports only the first of the latter in a file.
fn remove_refused_features(files: &mut [(String, String)], options: &[(String, String)]) {
    while let Err(errors) = load(files, options)
        && errors.iter().all(|(.., code)| *code == FEATURE.id)
    {
        for (name, position, _) in errors {
            let (_, text) = files.iter_mut().find(|(other, _)| *other == name).unwrap();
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
