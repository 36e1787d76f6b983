//! Conversion between the JSON objects of the contract and the types of an author.

use counterpart::JsonObject;
use counterpart_process::Failure;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

/// Reads settings. Unlike serde by default, it refuses unknown ones, which are usually misspelt.
pub(crate) fn read_settings<T: DeserializeOwned>(settings: &JsonObject) -> Result<T, Failure> {
    let settings: Value = serde_json::from_str(settings.as_json().as_raw())?;
    let mut unknown = Vec::new();
    let mut ignore = |path: serde_ignored::Path<'_>| {
        unknown.push(format!("`{}`", path.to_string().replace(".?", "")));
    };
    let read =
        serde_path_to_error::deserialize(serde_ignored::Deserializer::new(settings, &mut ignore));
    let read = read.map_err(|error| Failure::new(format!("invalid settings: {error}")))?;
    if unknown.is_empty() {
        Ok(read)
    } else {
        Err(Failure::new(format!("unknown settings: {}", unknown.join(", "))))
    }
}

/// The properties of a value, without those that are null. `()` has none.
pub(crate) fn to_properties(value: &impl Serialize) -> Result<Map<String, Value>, Failure> {
    match serde_json::to_value(value)? {
        Value::Object(properties) => {
            Ok(properties.into_iter().filter(|(_, value)| !value.is_null()).collect())
        }
        Value::Null => Ok(Map::new()),
        _ => Err(Failure::new("settings and outputs must be structs with named fields")),
    }
}

pub(crate) fn to_object(properties: &Map<String, Value>) -> Result<JsonObject, Failure> {
    Ok(serde_json::to_string(properties)?.parse()?)
}

/// Converts a result's outputs, which are `null` rather than empty.
pub(crate) fn to_outputs(outputs: &Map<String, Value>) -> Result<Option<JsonObject>, Failure> {
    if outputs.is_empty() { Ok(None) } else { to_object(outputs).map(Some) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, PartialEq, Serialize, serde::Deserialize)]
    #[serde(rename_all = "kebab-case")]
    struct Settings {
        storage_gb: u32,
        owner: Option<Owner>,
    }
    #[derive(Debug, PartialEq, Serialize, serde::Deserialize)]
    struct Owner {
        name: String,
    }

    #[test]
    fn errors_name_the_setting() {
        let read = |text: &str| {
            let settings = read_settings::<Settings>(&text.parse().unwrap());
            settings.map_err(|failure| failure.to_string())
        };
        assert_eq!(read(r#"{"storage-gb":2}"#), Ok(Settings { storage_gb: 2, owner: None }));
        for (text, expected) in [
            (r"{}", "invalid settings: missing field `storage-gb`"),
            (
                r#"{"storage-gb":"2"}"#,
                "invalid settings: storage-gb: invalid type: string \"2\", expected u32",
            ),
            (r#"{"storage-gb":2,"storage":3}"#, "unknown settings: `storage`"),
            (
                r#"{"storage-gb":2,"owner":{"name":"a","mail":"b"}}"#,
                "unknown settings: `owner.mail`",
            ),
        ] {
            assert_eq!(read(text), Err(expected.to_owned()), "{text}");
        }
    }

    #[test]
    fn null_and_unit_are_left_out() {
        let settings = Settings { storage_gb: 2, owner: None };
        assert_eq!(
            to_object(&to_properties(&settings).unwrap()).unwrap().as_json().as_raw(),
            r#"{"storage-gb":2}"#
        );
        assert!(to_properties(&()).unwrap().is_empty());
        assert!(to_properties(&7).is_err());
    }
}
