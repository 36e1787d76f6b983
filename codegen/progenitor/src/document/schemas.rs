//! The schemas under `components`: one for each named type, and one for each inline type that
//! progenitor has to name.

use std::collections::BTreeSet;

use counterpart_diagnostic::{Code, Diagnostic, Diagnostics, codes};
use counterpart_model::{Contract, Definition, Origin, Shape, Type, TypeId};
use openapiv3::{Components, ReferenceOr, Schema};

use super::make;
use super::spelling::{Claims, pascal, snake};
use crate::reach;

/// The reason why progenitor cannot express a type.
pub(super) struct UnsupportedType(pub(super) String);

impl UnsupportedType {
    pub(super) fn new(text: impl Into<String>) -> Self {
        Self(text.into())
    }
}

/// The place where a type is used.
#[derive(Clone)]
pub(super) struct Place<'a> {
    /// The name that an inline type gets here if it needs one.
    pub(super) name: String,
    pub(super) origin: &'a Origin,
    /// Whether values of the type are sent in requests.
    pub(super) sent: bool,
}

impl<'a> Place<'a> {
    /// The place of a nested type, named as progenitor would name it.
    pub(super) fn part(&self, suffix: &str) -> Self {
        Self { name: format!("{}{suffix}", self.name), origin: self.origin, sent: self.sent }
    }

    pub(super) fn member(&self, wire: &str, origin: &'a Origin) -> Self {
        Self { name: pascal(&format!("{}_{}", self.name, snake(wire))), origin, sent: self.sent }
    }
}

/// The state while a document is built.
pub(super) struct Schemas<'a> {
    pub(super) contract: &'a Contract,
    pub(super) components: Components,
    pub(super) diagnostics: Diagnostics,
    /// Media types of typed errors that progenitor does not list in `Accept`.
    pub(super) error_media: BTreeSet<&'a str>,
    claims: Claims,
    keys: Vec<String>,
    /// Keys of inline types that were added since the last call of [`begin`](Self::begin).
    hoisted: Vec<String>,
}

impl<'a> Schemas<'a> {
    /// Adds every named type. Types that progenitor cannot express are dropped, with everything
    /// that refers to them.
    pub(super) fn new(contract: &'a Contract) -> Self {
        let mut claims = Claims::default();
        let keys =
            contract.types.iter().map(|(_, definition)| claims.claim(key(definition))).collect();
        let components = Components::default();
        let diagnostics = Diagnostics::default();
        let error_media = BTreeSet::new();
        let hoisted = Vec::new();
        let mut schemas =
            Self { contract, components, diagnostics, error_media, claims, keys, hoisted };
        for (id, definition) in contract.types.iter() {
            schemas.add(id, definition);
        }
        schemas.drop_dangling();
        schemas
    }

    fn add(&mut self, id: TypeId, definition: &'a Definition) {
        self.hoisted.clear();
        let key = self.key(id);
        let sent = definition.direction.request;
        let place = Place { name: key.clone(), origin: &definition.origin, sent };
        match self.definition(definition, &place) {
            Ok(schema) => {
                let remarks = make::Remarks {
                    description: make::prose(&definition.docs),
                    ..Default::default()
                };
                self.components.schemas.insert(key, make::remarked(schema, remarks));
            }
            Err(UnsupportedType(why)) => {
                self.take_back();
                let message =
                    format!("progenitor cannot express schema `{}`", definition.name.wire);
                self.skipped(codes::progenitor::TYPE, message, &definition.origin, &why);
            }
        }
        if !definition.assertions.is_empty() {
            let message = format!(
                "progenitor's client does not check all constraints of `{}`",
                definition.name.wire
            );
            self.unsupported(
                codes::progenitor::NOT_CHECKED,
                message,
                place.origin,
                "these constraints have no equivalent in OpenAPI 3.0",
            );
        }
    }

    /// Removes schemas with dangling references, until there are none left.
    fn drop_dangling(&mut self) {
        loop {
            let schemas = &self.components.schemas;
            let dangles = |schema: &ReferenceOr<Schema>| {
                reach::references(schema).iter().any(|key| !schemas.contains_key(key))
            };
            let dangling: Vec<String> = schemas
                .iter()
                .filter(|(_, schema)| dangles(schema))
                .map(|(key, _)| key.clone())
                .collect();
            if dangling.is_empty() {
                return;
            }
            for key in dangling {
                self.components.schemas.shift_remove(&key);
            }
        }
    }

    /// The key of a named type under `components`.
    pub(super) fn key(&self, id: TypeId) -> String {
        self.keys.get(id.0 as usize).cloned().unwrap_or_default()
    }

    /// Reports something that the document lacks.
    pub(super) fn unsupported(
        &mut self,
        code: &'static Code,
        message: impl Into<String>,
        origin: &Origin,
        label: &str,
    ) {
        self.diagnostics.push(Diagnostic::unsupported(code, message).at(origin.span, label));
    }

    /// Reports why an operation or a schema is left out.
    pub(super) fn skipped(
        &mut self,
        code: &'static Code,
        message: String,
        origin: &Origin,
        label: &str,
    ) {
        self.diagnostics.push(Diagnostic::skipped(code, message).at(origin.span, label));
    }

    /// Moves an inline schema to `components` and returns a reference to it.
    pub(super) fn hoist(&mut self, name: &str, schema: ReferenceOr<Schema>) -> ReferenceOr<Schema> {
        let key = self.claims.claim(&pascal(name));
        self.components.schemas.insert(key.clone(), schema);
        let reference = make::reference(&key);
        self.hoisted.push(key);
        reference
    }

    /// Starts recording, so that [`take_back`](Self::take_back) can undo the schemas of an
    /// operation that fails.
    pub(super) fn begin(&mut self) -> Diagnostics {
        self.hoisted.clear();
        std::mem::take(&mut self.diagnostics)
    }

    /// Removes every schema that was added since [`begin`](Self::begin).
    pub(super) fn take_back(&mut self) {
        for key in std::mem::take(&mut self.hoisted) {
            self.components.schemas.shift_remove(&key);
            self.claims.release(&key);
        }
    }

    /// Follows aliases to the type behind them.
    pub(super) fn resolved(&self, ty: &'a Type) -> Resolved<'a> {
        let types = &self.contract.types;
        let ty = types.target(ty);
        types.shape_of(ty).map_or(Resolved::Type(ty), Resolved::Shape)
    }
}

/// A type after following aliases.
pub(super) enum Resolved<'t> {
    Shape(&'t Shape),
    Type(&'t Type),
}

/// The name from the contract if the Rust name is derived from it; otherwise the Rust name.
fn key(definition: &Definition) -> &str {
    let name = &definition.name;
    if pascal(&name.wire) == pascal(&name.rust) { &name.wire } else { &name.rust }
}
