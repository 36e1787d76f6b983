//! Reads, checks and writes whole objects.

use std::collections::HashSet;

use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;

use crate::cel::Rules;
use crate::part::Part;
use crate::schema::Schema;
use crate::update::{new_rule_violations, rule_violations};
use crate::{Resource, Unrecognized, Violation, Violations};

/// The struct of a kind.
pub trait Kind: Part + Resource<DynamicType = ()> {
    /// The schema of its version.
    fn schema() -> &'static Schema;

    /// The same as JSON, with the rules and descriptions that only some features need.
    fn whole_schema() -> &'static str;

    /// The rules in CEL of its version.
    fn rules() -> &'static Rules;

    /// Its field `unrecognized`.
    fn rest(&self) -> &Unrecognized;

    /// Its field `unrecognized`.
    fn rest_mut(&mut self) -> &mut Unrecognized;
}

/// The `spec` of an object in which the program has set nothing.
///
/// The field is no `Option`, so the value itself is marked. One that the program assigns lacks the
/// mark, and is written even if it is empty, as `replicas: 0` is.
pub fn default_spec<K: Kind, S: Part>() -> S {
    if K::schema().requires("spec") { S::zero() } else { S::placeholder() }
}

/// Reads any object, unless it is of another kind or version.
pub fn deserialize_kind<'de, K: Kind, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<K, D::Error> {
    read(Value::deserialize(deserializer)?).map_err(serde::de::Error::custom)
}

fn read<K: Kind>(mut value: Value) -> Result<K, String> {
    let text = |name| value.get(name).and_then(Value::as_str);
    expect_kind::<K>(text("apiVersion"), text("kind"))?;
    let mut object = K::read(&value).ok_or("expected an object")?.part;
    let rest = object.rest_mut();
    rest.retain(|name, _| name != "apiVersion" && name != "kind");
    add_kind::<K>(&mut value);
    if K::rules().are_present::<K>() {
        rest.remember_as_read(&value);
    }
    rest.remember_violations(K::schema().violations(value));
    Ok(object)
}

/// Items of lists may lack kind and version.
pub(crate) fn expect_kind<K: Resource<DynamicType = ()>>(
    version: Option<&str>,
    kind: Option<&str>,
) -> Result<(), String> {
    let own_version = K::api_version(&());
    let own_kind = K::kind(&());
    let version = version.unwrap_or(&own_version);
    let kind = kind.unwrap_or(&own_kind);
    if version == own_version && kind == own_kind {
        return Ok(());
    }
    Err(format!("expected an object of kind `{own_version} {own_kind}`, found `{version} {kind}`"))
}

/// Writes an object, unless it has violations that it was not read with. The API server is as
/// lenient with updates.
pub fn serialize_kind<K: Kind, S: Serializer>(
    object: &K,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let value = to_json(object);
    let known: HashSet<u64> =
        object.rest().known_violations().iter().map(Violation::fingerprint).collect();
    let mut violations = K::schema().violations(value.clone());
    violations
        .retain(|violation| violation.stops_writing() && !known.contains(&violation.fingerprint()));
    violations.extend(new_rule_violations(object, &value));
    Violations::of(violations).map_err(|all| {
        serde::ser::Error::custom(format_args!("invalid {}: {all}", K::kind(&())))
    })?;
    value.serialize(serializer)
}

/// Checks an object against its schema.
pub fn validate<K: Kind>(object: &K) -> Result<(), Violations> {
    let value = to_json(object);
    let broken_rules = rule_violations(object, &value);
    Violations::of([K::schema().violations(value), broken_rules].concat())
}

/// Writes an object without a check.
pub fn to_json<K: Kind>(object: &K) -> Value {
    let mut value = object.write();
    add_kind::<K>(&mut value);
    value
}

fn add_kind<K: Kind>(value: &mut Value) {
    if let Value::Object(properties) = value {
        properties.insert("apiVersion".to_owned(), K::api_version(&()).into());
        properties.insert("kind".to_owned(), K::kind(&()).into());
    }
}
