//! The OpenAPI document that a server publishes about itself.

use super::problem_types::ProblemTypeBase;
use serde::ser::Error;
use serde_transcode::Transcoder;

/// The OpenAPI document at `/openapi.json` and `/openapi.yaml`, which `/docs` displays.
#[derive(Debug)]
pub struct ApiDocument {
    pub(super) json: &'static str,
    pub(super) yaml: String,
    pub(super) problem_type_base: Option<ProblemTypeBase>,
}

impl ApiDocument {
    /// Takes the document as JSON and converts it to YAML.
    pub fn new(json: &'static str) -> Result<Self, serde_json::Error> {
        Self::with_problem_type_base(json, None)
    }

    /// Like [`new`](Self::new). A base replaces `https://errors.example.com/` in the document, and
    /// in the `type` of the problems that the server sends, so that both agree. The changed
    /// document is never freed.
    pub fn with_problem_type_base(
        json: &'static str,
        base: Option<ProblemTypeBase>,
    ) -> Result<Self, serde_json::Error> {
        let json: &'static str = match &base {
            Some(base) => base.apply_to_document(json).leak(),
            None => json,
        };
        Ok(Self { json, yaml: to_yaml(json)?, problem_type_base: base })
    }
}

/// Converts without a `serde_json::Value` in between, which would sort the keys.
fn to_yaml(json: &str) -> Result<String, serde_json::Error> {
    // Parsers of YAML 1.1 and 1.2 disagree about which unquoted values are strings.
    let options = serde_saphyr::ser_options! { quote_all: true, prefer_block_scalars: false };
    let mut source = serde_json::Deserializer::from_str(json);
    let yaml = serde_saphyr::to_string_with_options(&Transcoder::new(&mut source), options);
    let yaml = yaml.map_err(serde_json::Error::custom)?;
    source.end()?;
    Ok(yaml)
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::Value;

    #[test]
    fn values_and_the_order_of_keys_are_kept() {
        let json = r#"{"z":{"b":[1,"2",{"c":null,"d":[]},[true,-2.5,1e30],[],{}],"200":{}},
            "on":"x: \"y\"\n","$ref":"é\u0085","<<":"2026-01-02","2026-01-02":"1:30","":" '"}"#;
        let yaml = to_yaml(json).unwrap();
        assert_eq!(
            serde_saphyr::from_str::<Value>(&yaml).unwrap(),
            json.parse::<Value>().unwrap(),
            "{yaml}"
        );
        assert!(yaml.starts_with("z:\n"), "{yaml}");
        for unquoted in ["200:", "on:", "02:", ": 2026", ": 1:30"] {
            assert!(!yaml.contains(unquoted), "{yaml}");
        }
        assert!(to_yaml("{").is_err() && to_yaml("{} {}").is_err());
    }
}
