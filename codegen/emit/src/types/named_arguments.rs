//! Decides whether `new` takes its arguments by position or by name.
//!
//! The properties of a schema have no order, so no order of arguments is obvious. That does no harm
//! as long as their types differ. If two could be swapped without an error, `new` takes a struct:
//!
//! ```text
//! Pet::new(3, "Tom")
//! Login::new(LoginFields { user, password })
//! ```

use std::collections::BTreeSet;

use counterpart_model::Type;

use crate::context::scope::Scope;
use crate::print::free_name::with_suffix;

/// Lists and maps that are nested more deeply are all alike. Aliases can nest them without end.
const MOST_LEVELS: usize = 8;

/// A Rust type without aliases, boxes and the width of numbers, since the literal `5` has any.
/// Arguments of the same kind can be written in the same way.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Kind(String);

impl Kind {
    pub(crate) fn of(ty: &Type, scope: &Scope<'_>) -> Self {
        // The given scope would import the type.
        let spelled = |ty: &Type| scope.for_another_file().ty(ty);

        let mut kind = String::new();
        let mut next = Some(ty);
        for _ in 0..MOST_LEVELS {
            let Some(ty) = next else { break };
            let (words, inner) = match scope.resolved(ty) {
                ty if ty.own().is_some() => (spelled(ty), None),
                Type::Integer(_) => ("an integer".to_owned(), None),
                Type::Number(_) => ("a number".to_owned(), None),
                Type::Array(array) => ("a list of ".to_owned(), Some(&array.items)),
                Type::Map(map) => ("a map of ".to_owned(), Some(&map.values)),
                Type::Nullable(inner) => ("null or ".to_owned(), Some(&**inner)),
                Type::Boxed(id) => (spelled(&Type::Named(*id)), None),
                ty => (spelled(ty), None),
            };
            kind.push_str(&words);
            next = inner;
        }
        Self(kind)
    }

    pub(crate) fn file() -> Self {
        Self("a file".to_owned())
    }

    pub(crate) fn repeated(self) -> Self {
        Self(format!("a list of {}", self.0))
    }
}

/// The name of the struct that `new` of `owner` takes, if two of its arguments are of one kind.
pub(crate) fn fields_struct(
    owner: &str,
    arguments: impl IntoIterator<Item = Kind>,
    scope: &Scope<'_>,
) -> Option<String> {
    let mut seen = BTreeSet::new();
    let are_distinct = arguments.into_iter().all(|kind| seen.insert(kind));
    let name = format!("{}Fields", owner.trim_start_matches("r#"));
    (!are_distinct).then(|| with_suffix(&name, "_", |name| scope.is_declared(name)))
}
