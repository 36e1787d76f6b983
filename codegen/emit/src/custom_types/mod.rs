//! Rust types that the user chose for formats and schemas.
//!
//! Lowering marks the strings and numbers of a format, and [`schemas`] marks definitions. Such a
//! type has neither `Decode` nor `Encode`, so each declaration that contains it names the
//! conversions of the runtime's module `own`:
//!
//! ```text
//! pub price: Option<Decimal> as Option<AsNumber> = optional "price" with_if(|v| v.parsed_number(|v| v.exact(&Number::ANY))),
//! ```

mod refusals;
mod schemas;
mod secrets;

pub use refusals::{refused_choices, unknown_choices};
pub(crate) use schemas::{annotated, deriving, named, with_choices};
pub use secrets::secret_aliases;
pub(crate) use secrets::shows_secret;

use std::fmt;

use counterpart_model::{
    Contract, Format, Literal, Node, OwnType, Presence, Shape, Type, Types, Via,
};

use crate::context::scope::Scope;

/// A use of a type of the user.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Own<'t> {
    pub ty: &'t OwnType,
    /// The type that checks values: the marked scalar, or a reference to a definition.
    pub checked: &'t Type,
    pub form: Form,
}

/// What the values of a type are in JSON, as far as conversions differ.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Form {
    String,
    DateTime,
    Number,
    Other,
}

impl<'t> Own<'t> {
    /// The type of the user that a type is, possibly through aliases.
    pub(crate) fn of(types: &'t Types, ty: &'t Type) -> Option<Self> {
        let own =
            |ty: &'t OwnType, checked: &'t Type| Self { ty, checked, form: form(types, checked) };
        let (Type::Named(id) | Type::Boxed(id)) = ty else {
            return ty.own().map(|chosen| own(chosen, ty));
        };
        let definition = types.get(*id);
        match (&definition.shape, &definition.choices.own) {
            (Shape::Alias(checked), Some(chosen)) => Some(own(chosen, checked)),
            (Shape::Alias(target), None) if definition.assertions.is_empty() => {
                Self::of(types, target)
            }
            _ => None,
        }
    }

    pub(crate) fn uses_serde(self) -> bool {
        self.ty.via == Via::Serde || self.form == Form::Other
    }

    fn view(self) -> &'static str {
        match self.form {
            _ if self.uses_serde() => "AsSerde",
            Form::DateTime => "AsDateTime",
            Form::Number => "AsNumber",
            Form::String | Form::Other => "AsString",
        }
    }
}

/// Returns true if a type is one of the user, or a list, map or option of one.
pub(crate) fn needs_view(types: &Types, ty: &Type) -> bool {
    Own::of(types, ty).is_some()
        || match ty {
            Type::Array(array) => needs_view(types, &array.items),
            Type::Map(map) => needs_view(types, &map.values),
            Type::Nullable(inner) => needs_view(types, inner),
            Type::Named(id) => {
                let definition = types.get(*id);
                let is_alias = definition.assertions.is_empty();
                matches!(&definition.shape, Shape::Alias(target) if is_alias && needs_view(types, target))
            }
            _ => false,
        }
}

/// Returns true if a type of the user in the contract is converted with serde.
pub(crate) fn uses_serde(contract: &Contract) -> bool {
    let is_serde = |ty: &Type| Own::of(&contract.types, ty).is_some_and(Own::uses_serde);
    let mut found = false;
    contract.visit(&mut |node| found |= matches!(node, Node::Type(ty) if is_serde(ty)));
    found
}

fn form(types: &Types, ty: &Type) -> Form {
    let target = types.target(ty);
    match (target, types.definition_of(target).map(|definition| &definition.shape)) {
        (Type::Text(text), _) if text.format == Some(Format::DateTime) => Form::DateTime,
        (Type::Text(_), _) => Form::String,
        (Type::Integer(_) | Type::Number(_), _) => Form::Number,
        (_, Some(Shape::Enum(set)))
            if set.variants.iter().all(|one| one.value.as_str().is_some()) =>
        {
            Form::String
        }
        (_, Some(Shape::Enum(set)))
            if set.variants.iter().all(|one| matches!(one.value, Literal::Integer(_))) =>
        {
            Form::Number
        }
        _ => Form::Other,
    }
}

/// A type in a declaration: `Vec<i64>`, or `Vec<Decimal> as Vec<AsNumber>`.
#[derive(Debug, Clone)]
pub(crate) struct Declared {
    pub ty: String,
    view: Option<String>,
}

impl Declared {
    pub(crate) fn new(ty: &Type, scope: &mut Scope<'_>) -> Self {
        Self { ty: scope.ty(ty), view: view(ty, scope) }
    }

    /// Like [`new`](Self::new), for a place whose declaration has no word for a secret. The view
    /// hides it: `Vec<Pin> as Hidden<Vec<AsString>>`.
    pub(crate) fn hiding(ty: &Type, scope: &mut Scope<'_>) -> Self {
        let declared = Self::new(ty, scope);
        if shows_secret(&scope.contract.types, ty) { declared.hidden(scope) } else { declared }
    }

    /// Hides the value in `Debug` output.
    pub(crate) fn hidden(self, scope: &mut Scope<'_>) -> Self {
        let hidden = scope.decoding_name("counterpart::own::Hidden");
        let inner = self.view.map_or_default(|view| format!("<{view}>"));
        Self { view: Some(hidden + &inner), ..self }
    }

    /// The type of a property, parameter or header field.
    pub(crate) fn of_field(ty: &Type, presence: &Presence, scope: &mut Scope<'_>) -> Self {
        let declared = Self::new(ty, scope);
        if *presence == Presence::Required { declared } else { declared.within("Option", scope) }
    }

    /// Puts the type into a container of the prelude, such as `Option`.
    pub(crate) fn within(self, container: &str, scope: &Scope<'_>) -> Self {
        let container = scope.prelude(container);
        self.map(|inner| format!("{container}<{inner}>"))
    }

    /// Makes the type that of the values of a map.
    pub(crate) fn within_map(self, scope: &mut Scope<'_>) -> Self {
        let map = scope.import("std::collections::BTreeMap");
        let key = scope.prelude("String");
        self.map(|inner| format!("{map}<{key}, {inner}>"))
    }

    fn map(self, wrap: impl Fn(String) -> String) -> Self {
        Self { view: self.view.map(&wrap), ty: wrap(self.ty) }
    }
}

impl From<String> for Declared {
    fn from(ty: String) -> Self {
        Self { ty, view: None }
    }
}

impl fmt::Display for Declared {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.ty)?;
        self.view.iter().try_for_each(|view| write!(f, " as {view}"))
    }
}

fn view(ty: &Type, scope: &mut Scope<'_>) -> Option<String> {
    let types = &scope.contract.types;
    if let Some(own) = Own::of(types, ty) {
        // Like decoding, encoding is left out of some builds.
        return Some(scope.decoding_name(&format!("counterpart::own::{}", own.view())));
    }
    if !needs_view(types, ty) {
        return None;
    }
    Some(match scope.resolved(ty).clone() {
        Type::Array(array) => Declared::from(view(&array.items, scope)?).within("Vec", scope).ty,
        Type::Map(map) => Declared::from(view(&map.values, scope)?).within_map(scope).ty,
        Type::Nullable(inner) => Declared::from(view(&inner, scope)?).within("Option", scope).ty,
        _ => return None,
    })
}
