//! Secrets in Rust types that do not hide them in their `Debug` output: the user's types, and those
//! of the standard library. The generated struct or enum around such a type hides the whole value.

use std::collections::BTreeSet;

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_model::{Contract, Definition, Shape, Type, Types};

use super::with_choices;
use crate::options::Options;
use crate::types::is_alias;

/// Returns true if the `Debug` output of a Rust type can show a secret.
///
/// A generated struct or enum hides its own secrets, unless a type of the user replaces it.
pub(crate) fn shows_secret(types: &Types, ty: &Type) -> bool {
    let mut seen = BTreeSet::new();
    let mut waiting = vec![(ty, false)];
    while let Some((ty, mut is_replaced)) = waiting.pop() {
        let parts = match ty {
            Type::Text(text) if text.secret => return true,
            Type::Nullable(inner) => vec![&**inner],
            Type::Array(array) => vec![&array.items],
            Type::Tuple(tuple) => tuple.prefix.iter().chain(&tuple.rest).collect(),
            Type::Map(map) => vec![&map.values],
            Type::Named(id) | Type::Boxed(id) => {
                let definition = types.get(*id);
                // Of the schemas that are a secret as a whole, only a string hides itself.
                if definition.secret && !matches!(definition.shape, Shape::Newtype(Type::Text(_))) {
                    return true;
                }
                is_replaced |= definition.choices.own.is_some();
                if !(is_replaced || is_alias(definition)) || !seen.insert((*id, is_replaced)) {
                    continue;
                }
                if let Shape::Object(object) = &definition.shape
                    && object.members.iter().any(|member| member.secret)
                {
                    return true;
                }
                definition.shape.parts()
            }
            _ => continue,
        };
        waiting.extend(parts.into_iter().map(|part| (part, is_replaced)));
    }
    false
}

/// A warning for each schema with a secret that a type of the user has made an alias.
///
/// A type for a format causes none, since a named schema with a secret string is a newtype.
pub fn secret_aliases(contract: &Contract, options: &Options) -> Diagnostics {
    let types = &with_choices(contract, options).types;
    let has_own_type = |definition: &Definition| match &definition.shape {
        Shape::Alias(target) => definition.choices.own.is_some() || target.own().is_some(),
        _ => false,
    };
    let aliases = types.iter().filter(|(id, definition)| {
        has_own_type(definition) && shows_secret(types, &Type::Named(*id))
    });

    let mut diagnostics = Diagnostics::default();
    for (_, Definition { name, origin, .. }) in aliases {
        let message = format!(
            "`{}` is an alias that uses a custom type, so it cannot hide a secret",
            name.rust
        );
        let warning = Diagnostic::warning(codes::lint::SECRET_IN_ALIAS, message)
            .at(origin.span, "outside of a generated struct or enum, `Debug` can show this value")
            .help("keep the generated type, or accept this warning if your type hides the value");
        diagnostics.push(warning);
    }
    diagnostics
}
