//! The catalogue: the known types, their schemas, and the provisioners that handle them.

use std::collections::BTreeMap;

use http::Uri;
use jsonschema::Validator;
use jsonschema::error::ValidationErrorKind;
use provisioner::types::Kind;
use serde::Deserialize;
use serde_json::{Map, Value};

use super::SensitiveSettings;
use super::document::{Document, validator};
use super::token::Token;
use crate::resource::{Pair, Settings};

#[derive(Debug, Default)]
pub struct Catalogue {
    pub types: BTreeMap<Pair, ResourceType>,
}

#[derive(Debug)]
pub struct ResourceType {
    /// The base URL.
    pub provisioner: String,
    /// The error tells why the token is not available.
    pub(crate) token: Option<Result<Token, String>>,
    pub(super) settings: Validator,
    pub(crate) sensitive: SensitiveSettings,
    pub(crate) sensitive_outputs: SensitiveSettings,
    pub(crate) updates: Updates,
    outputs: Validator,
    /// The names of the outputs, and whether they are sensitive.
    output_names: BTreeMap<String, Sensitivity>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Sensitivity {
    Public,
    /// The output is the URL at which the value is stored.
    Sensitive,
}

#[derive(Deserialize)]
struct CatalogueFile {
    types: Vec<TypeEntry>,
}

#[derive(Deserialize)]
struct TypeEntry {
    kind: Kind,
    #[serde(rename = "type")]
    resource_type: String,
    provisioner: String,
    token: Option<String>,
    settings: Value,
    #[serde(default)]
    updates: Updates,
    #[serde(default)]
    outputs: Map<String, Value>,
}

/// What the catalogue states about the updates of a type, or a provisioner about one change.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Updates {
    /// No statement.
    #[default]
    AsDescribed,
    KeepData,
    MayDeleteData,
}

impl Catalogue {
    pub(super) fn read(document: &mut Document) -> Option<Self> {
        let file: CatalogueFile = document.decode()?;
        let mut catalogue = Self::default();
        for (index, entry) in file.types.into_iter().enumerate() {
            let at = format!("/types/{index}");
            let mut compile = |name: &str, schema: &Value| {
                validator(schema)
                    .map_err(|error| document.report(&format!("{at}/{name}"), error))
                    .ok()
            };
            let outputs = Value::Object(entry.outputs);
            let compiled = (compile("settings", &entry.settings), compile("outputs", &outputs));
            let (Some(settings), Some(schema)) = compiled else { continue };
            let pair = Pair { kind: entry.kind, resource_type: entry.resource_type };
            let provisioner = base_url(document, &format!("{at}/provisioner"), &entry.provisioner);
            let known = ResourceType {
                token: entry
                    .token
                    .map(|text| Token::read(document, &format!("{at}/token"), text, &provisioner)),
                provisioner,
                settings,
                sensitive: SensitiveSettings::new(&entry.settings),
                sensitive_outputs: SensitiveSettings::new(&outputs),
                updates: entry.updates,
                outputs: schema,
                output_names: output_names(&outputs),
            };
            if catalogue.types.insert(pair.clone(), known).is_some() {
                document.report(&at, format!("`{pair}` is defined more than once"));
            }
        }
        catalogue.share_tokens();
        Some(catalogue)
    }

    /// A type without a token gets that of another type with the same base URL.
    fn share_tokens(&mut self) {
        let address = |known: &ResourceType| known.provisioner.trim_end_matches('/').to_owned();
        let tokens: BTreeMap<_, _> = self
            .types
            .values()
            .filter_map(|known| Some((address(known), known.token.clone()?)))
            .collect();
        for known in self.types.values_mut().filter(|known| known.token.is_none()) {
            known.token = tokens.get(&address(known)).cloned();
        }
    }
}

/// The address without user name and password, since errors of calls repeat it.
fn base_url(document: &mut Document, at: &str, address: &str) -> String {
    let (scheme, rest) = address.split_once("://").unwrap_or_default();
    let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
    let host = authority.rsplit('@').next().unwrap_or_default();
    if host != authority {
        document.warn(
            at,
            "the username and password in this URL are not sent; use `token` to authenticate",
        );
    }
    // A password with a slash looks like a port and a path.
    let port = host.rsplit(']').next().and_then(|host| host.split_once(':')).map(|(_, port)| port);
    let is_unclear = port
        .is_some_and(|port| path.contains('@') || !port.is_empty() && port.parse::<u16>().is_err());
    if is_unclear || host.contains(['?', '#']) || path.contains(['?', '#']) {
        document.report(
            at,
            "expected a URL with only a host, a port and a path; write `@` in a path as `%40`",
        );
    }
    format!("{scheme}://{host}{path}")
}

fn output_names(schema: &Value) -> BTreeMap<String, Sensitivity> {
    let properties = schema["properties"].as_object().into_iter().flatten();
    let sensitivity = |schema: &Value| {
        if schema["x-sensitive"] == true { Sensitivity::Sensitive } else { Sensitivity::Public }
    };
    properties.map(|(name, schema)| (name.clone(), sensitivity(schema))).collect()
}

impl ResourceType {
    pub(crate) fn has_output(&self, name: &str) -> bool {
        self.output_names.contains_key(name)
    }

    pub(crate) fn has_sensitive_output(&self, name: &str) -> bool {
        self.output_names.get(name) == Some(&Sensitivity::Sensitive)
    }

    /// Checks the outputs of a provisioner. The error contains no values, since they may be
    /// secrets.
    pub(crate) fn check_outputs(&self, outputs: &Settings) -> Result<(), String> {
        let sensitive = self
            .output_names
            .iter()
            .filter(|(_, sensitivity)| **sensitivity == Sensitivity::Sensitive);
        for (name, _) in sensitive {
            if outputs
                .get(name)
                .is_some_and(|value| !value.as_str().is_some_and(is_reference_to_secret))
            {
                return Err(format!(
                    "the sensitive output `{name}` must be an https URL without a username or \
                     password"
                ));
            }
        }
        first_violation(&self.outputs, outputs)
            .map_or(Ok(()), |error| Err(format!("the output {error}")))
    }

    /// Checks settings whose references have been replaced. Their values may be secrets, too.
    pub(crate) fn check_settings(&self, settings: &Settings) -> Result<(), String> {
        first_violation(&self.settings, settings)
            .map_or(Ok(()), |error| Err(format!("the setting {error}")))
    }
}

fn first_violation(validator: &Validator, members: &Settings) -> Option<String> {
    let value = Value::Object(members.clone());
    let error = validator.iter_errors(&value).next()?;
    let name = match error.kind() {
        ValidationErrorKind::Required { property } => {
            property.as_str().unwrap_or_default().to_owned()
        }
        _ => error.instance_path().to_string().trim_start_matches('/').to_owned(),
    };
    Some(format!("`{name}` violates `{}` in the catalog", error.kind().keyword()))
}

/// `https`, a host, and no user name or password.
pub(crate) fn is_reference_to_secret(text: &str) -> bool {
    text.parse::<Uri>().is_ok_and(|uri| {
        uri.scheme_str() == Some("https")
            && uri.host().is_some_and(|host| !host.is_empty())
            && uri.authority().is_some_and(|authority| !authority.as_str().contains('@'))
    })
}

#[cfg(test)]
mod tests {
    use super::is_reference_to_secret;

    #[test]
    fn secrets_are_named_by_an_https_url() {
        assert!(is_reference_to_secret("https://vault.example.com/secrets/shop-db-password"));
        for text in [
            "http://vault.example.com/a",
            "https://u:p@vault.example.com/a",
            "https://u@h/a",
            "https:///a",
            "hunter2",
            "https://",
        ] {
            assert!(!is_reference_to_secret(text), "{text}");
        }
    }
}
