//! Creates the type for the facts of a schema.
//!
//! - [`shape`] dispatches on `enum` and `const`, then on `oneOf` and `anyOf`, then on `type`. It
//!   lowers booleans, untyped schemas and lists such as `type: [string, integer]` itself, and warns
//!   about keywords that don't apply to the type.
//! - [`scalar`] lowers strings, with `pattern`, `minLength` and `maxLength`. [`mod@format`] looks
//!   up their `format`.
//! - [`limits`] lowers integers and numbers, with `format`, `minimum`, `maximum` and `multipleOf`.
//! - [`enumeration`] lowers `enum` and `const`, and names the variants.
//! - [`mod@array`] lowers lists and tuples, with `items`, `prefixItems`, `minItems` and
//!   `uniqueItems`.
//! - [`object`] chooses a struct or a map, and handles `additionalProperties`, `patternProperties`
//!   and `propertyNames`. [`members`] lowers each property, with `required` and `default`.
//! - [`define`] decides which schemas get a named type, and finds the type for a `$ref`. [`share`]
//!   merges identical inline schemas, and [`cycles`] handles those that contain themselves.

pub(super) mod array;
pub(super) mod cycles;
pub(super) mod define;
pub(super) mod enumeration;
pub(super) mod format;
pub(super) mod limits;
pub(super) mod members;
pub(super) mod object;
pub(super) mod scalar;
pub(super) mod shape;
pub(super) mod share;
