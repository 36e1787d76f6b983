//! The tables `formats` and `schemas` of `counterpart.toml`.

use std::collections::BTreeMap;
use std::fmt;

use serde::de::value::MapAccessDeserializer;
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};

use crate::config::{self, Paths};
use crate::{Build, RustType};

/// The value for a format or a schema: a table, or only its `type`.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct Choice(Table);

#[derive(Debug, Default, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Table {
    #[serde(rename = "type")]
    path: Option<String>,
    via: Option<Via>,
    #[serde(default)]
    derive: Paths,
    #[serde(default)]
    attribute: Paths,
}

#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Via {
    Serde,
}

/// An untagged enum would hide which key is wrong.
impl<'de> Deserialize<'de> for Choice {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(ChoiceVisitor).map(Self)
    }
}

struct ChoiceVisitor;

impl<'de> Visitor<'de> for ChoiceVisitor {
    type Value = Table;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(
            "the path of a Rust type, or a table with `type`, `via`, `derive` or `attribute`",
        )
    }

    fn visit_str<E>(self, path: &str) -> Result<Table, E> {
        Ok(Table { path: Some(path.to_owned()), ..Table::default() })
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<Table, A::Error> {
        Table::deserialize(MapAccessDeserializer::new(map))
    }
}

impl Table {
    fn rust_type(&self) -> Option<RustType> {
        let ty = RustType::new(self.path.as_ref()?);
        Some(match self.via {
            Some(Via::Serde) => ty.via_serde(),
            None => ty,
        })
    }
}

pub(super) fn apply(
    mut build: Build,
    formats: &BTreeMap<String, Choice>,
    schemas: &BTreeMap<String, Choice>,
) -> Result<Build, String> {
    let wrong = |table: &str, name: &str, problem: &str| {
        format!("{}: `{name}` in `[{table}]` {problem}", config::FILE)
    };
    for (format, Choice(table)) in formats {
        let ty =
            table.rust_type().filter(|_| table.derive.0.is_empty() && table.attribute.0.is_empty());
        let ty = ty.ok_or_else(|| {
            wrong("formats", format, "requires `type` and doesn't support `derive` or `attribute`")
        })?;
        build = build.format_type(format, ty);
    }
    for (schema, Choice(table)) in schemas {
        match table.rust_type() {
            Some(ty) => build = build.schema_type(schema, ty),
            None if table.via.is_some() => {
                return Err(wrong("schemas", schema, "sets `via` without `type`"));
            }
            None => {}
        }
        build = table.derive.0.iter().fold(build, |build, path| build.schema_derive(schema, path));
        let attributes = table.attribute.0.iter();
        build = attributes.fold(build, |build, text| build.schema_attribute(schema, text));
    }
    Ok(build)
}
