//! Finds the handlers whose operation has moved to another trait, as it does when its tag changes.
//!
//! A stub in the new trait would compile, while the only error would be in the real handler. So
//! such a handler gets no stub, and the user is told where to move it.

use std::collections::BTreeMap;
use std::fmt;
use std::path::PathBuf;

use super::declared::{Api, Place};
use super::missing::{Found, shown};
use super::outline::{Implementation, Outlines};
use super::sources::Package;
use super::trait_index::TraitIndex;

/// A handler in an `impl` whose trait no longer declares it.
pub(super) struct Move {
    pub(super) method: String,
    /// The type that has the handler.
    pub(super) type_name: String,
    /// The position of the trait that declares it now.
    pub(super) to_trait: usize,
    file: PathBuf,
    /// The old and the new trait, as the user would write them.
    names: [String; 2],
}

/// `found` has the package's implementations of the current traits.
pub(super) fn find(
    package: &Package,
    api: &Api<'_>,
    found: &[Found],
    outlines: &Outlines,
) -> Vec<Move> {
    let vacancies = vacancies(api, found);
    if vacancies.is_empty() {
        return Vec::new();
    }

    let traits = TraitIndex::new(api);
    let mut moves = Vec::new();
    let is_relevant = |text: &str| text.contains(&api.name) || traits.is_named_in(text);
    for (file, text) in package.files.iter().filter(|(_, text)| is_relevant(text)) {
        let Some(outline) = outlines.get(text) else { continue };
        for implementation in &outline.implementations {
            let declared = traits.position(implementation).and_then(|at| api.traits.get(at));
            let is_declared = |name: &str| {
                declared.is_some_and(|own| own.methods.iter().any(|one| one.sig.ident == name))
            };
            for method in implementation.methods.iter().filter(|name| !is_declared(name)) {
                let mut candidates = vacancies.get(method).into_iter().flatten();
                let vacancy = candidates.find(|vacancy| {
                    vacancy.type_name.is_none_or(|name| name == implementation.type_name)
                });
                if let Some(vacancy) = vacancy
                    && (declared.is_some() || is_of_former_trait(implementation, api, package))
                {
                    moves.push(Move {
                        method: method.clone(),
                        type_name: implementation.type_name.clone(),
                        to_trait: vacancy.position,
                        file: file.clone(),
                        names: [implementation.path.clone(), vacancy.trait_name.clone()],
                    });
                }
            }
        }
    }
    moves
}

/// A trait for which a handler is missing.
struct Vacancy<'f> {
    position: usize,
    trait_name: String,
    /// The type whose `impl` is incomplete, or `None` if the trait has no `impl`.
    type_name: Option<&'f str>,
}

/// The vacancies for each method name.
fn vacancies<'f>(api: &Api<'_>, found: &'f [Found]) -> BTreeMap<String, Vec<Vacancy<'f>>> {
    let mut vacancies = BTreeMap::<_, Vec<_>>::new();
    for (position, declared) in api.traits.iter().enumerate() {
        let own = found.iter().filter(|found| found.of_trait == position);
        let mut blocks: Vec<_> = own.map(|found| Some(&*found.implementation)).collect();
        if blocks.is_empty() {
            blocks.push(None);
        }

        for block in blocks.into_iter().filter(|block| block.is_none_or(|one| !one.has_macro)) {
            let missing = declared.methods.iter();
            for method in missing.filter(|method| block.is_none_or(|one| !one.has(method))) {
                // Every gRPC service's trait has the same name.
                let is_grpc = matches!(declared.place, Place::Grpc(_));
                vacancies.entry(method.sig.ident.to_string()).or_default().push(Vacancy {
                    position,
                    trait_name: if is_grpc { declared.path() } else { declared.name.clone() },
                    type_name: block.map(|one| one.type_name.as_str()),
                });
            }
        }
    }
    vacancies
}

/// Returns true if an `impl` names a trait that can only have come from the generated crate.
fn is_of_former_trait(implementation: &Implementation, api: &Api<'_>, package: &Package) -> bool {
    let name = implementation.path.rsplit("::").next().unwrap_or_default();
    let mut meanings = implementation.scope.meanings(&implementation.path);
    if implementation.path.contains("::") {
        // A path such as `billing::server::Pets` starts with a crate, not with a name from a glob.
        meanings = meanings.pop().into_iter().collect();
    }
    let (in_api, elsewhere): (Vec<_>, Vec<_>) =
        meanings.iter().partition(|path| path.split("::").next() == Some(&api.name));
    let declaration = format!("trait {name}");
    let is_own = package.files.iter().any(|(_, text)| {
        let mut rests = text.split(&declaration).skip(1);
        rests.any(|rest| !rest.starts_with(|next: char| next.is_alphanumeric() || next == '_'))
    });

    !in_api.is_empty()
        && !is_own
        // Traits such as `Iterator` need no import, so they also seem to come from a glob.
        && implementation.has_async_method
        // This trait still exists, but isn't among those that need handlers.
        && name != "PartialHandlers"
        // Another generated crate may have an operation of the same name.
        && !elsewhere.iter().any(|path| path.contains("::prelude::"))
}

impl fmt::Display for Move {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [from, to] = &self.names;
        write!(
            f,
            "move `{}` from `impl {from}` in `{}` to `impl {to}`",
            self.method,
            shown(&self.file)
        )
    }
}
