//! The description of a provider: its catalogue entry and its kinds.

use crate::Error;
use crate::entry::Entry;
use crate::schemas;
use counterpart_hub_protocol::kinds::APIResourceSchema;
use serde_json::Value;

const ENTRY: &str = "invalid catalog entry";

/// The files that describe a provider, as YAML.
///
/// ```
/// use counterpart_provider::Manifest;
///
/// let manifest = Manifest::new("{ metadata: { name: hello }, spec: { vendor: Acme } }", &[]);
/// assert!(manifest.check().unwrap_err().to_string().contains("displayName"));
/// ```
#[derive(Debug, Clone)]
pub struct Manifest {
    /// A `CatalogEntry` with the name of the provider.
    pub catalog_entry: String,
    /// A `CustomResourceDefinition` or an `APIResourceSchema` for each kind. A text may have
    /// several documents.
    pub schemas: Vec<String>,
    /// Replaces the addresses of the user interface and the backend in the entry, for example
    /// during development.
    pub url: Option<String>,
    /// Groups whose users may bind the API directly, without the checks of the hub. The hub itself
    /// needs no grant.
    pub bind_groups: Vec<String>,
}

impl Manifest {
    /// Creates a manifest from texts that are compiled into the program, such as the `DEFINITION`
    /// of a generated kind.
    pub fn new(catalog_entry: &str, schemas: &[&str]) -> Self {
        let schemas = schemas.iter().map(|schema| (*schema).to_owned()).collect();
        Self {
            catalog_entry: catalog_entry.to_owned(),
            schemas,
            url: None,
            bind_groups: Vec::new(),
        }
    }

    /// Checks the files without a control plane.
    pub fn check(&self) -> Result<(), Error> {
        self.warnings().map(drop)
    }

    /// Like [`check`](Self::check), and describes each part of the files that has no effect or
    /// needs attention. `init` logs these warnings.
    ///
    /// ```
    /// use counterpart_provider::Manifest;
    ///
    /// let manifest = Manifest::new("{ metadata: { name: hello }, spec: { displayName: Hello, vendr: Acme } }", &[]);
    /// assert!(manifest.warnings().unwrap()[0].contains("`spec.vendr`"));
    /// ```
    pub fn warnings(&self) -> Result<Vec<String>, Error> {
        if self.url.as_deref().is_some_and(|url| !is_http_url(url)) {
            // The value is left out, since it may contain a password.
            return Err(Error::invalid(
                "invalid provider address (`--url`)",
                "expected an http:// or https:// URL",
            ));
        }
        let mut warnings = self.parse_entry()?.warnings;
        warnings.extend(self.parse_schemas()?.iter().filter_map(schemas::webhook_warning));
        Ok(warnings)
    }

    pub(crate) fn parse_entry(&self) -> Result<Entry, Error> {
        let mut entry =
            Entry::parse(&self.catalog_entry).map_err(|reason| Error::invalid(ENTRY, reason))?;
        let spec = &mut entry.object.spec;
        if spec.api_export.is_none() && !self.schemas.is_empty() {
            return Err(Error::invalid(
                ENTRY,
                "`spec.apiExport` is required if the provider defines any kinds",
            ));
        }
        if let Some(url) = &self.url {
            spec.ui.iter_mut().for_each(|ui| ui.url.clone_from(url));
            spec.backend.iter_mut().for_each(|backend| backend.url.clone_from(url));
            entry.object.validate().map_err(|violations| Error::invalid(ENTRY, violations))?;
        }
        Ok(entry)
    }

    pub(crate) fn parse_schemas(&self) -> Result<Vec<APIResourceSchema>, Error> {
        let mut all = Vec::new();
        for (text, number) in self.schemas.iter().zip(1..) {
            let invalid = |reason| Error::invalid(format_args!("schema number {number}"), reason);
            schemas::parse_into(&mut all, text).map_err(invalid)?;
        }
        Ok(all)
    }
}

fn is_http_url(text: &str) -> bool {
    text.contains("://")
        && reqwest::Url::parse(text).is_ok_and(|url| matches!(url.scheme(), "http" | "https"))
}

/// The objects in a YAML text: its documents, and the items of a `List` such as `kubectl get`
/// prints. There is at least one.
pub(crate) fn read_objects(text: &str) -> Result<Vec<Value>, String> {
    let mut objects = Vec::new();
    let mut options = serde_saphyr::Options::default();
    // Kubernetes reads a file mode such as `0644` as octal.
    options.legacy_octal_numbers = true;
    let documents = serde_saphyr::from_multiple_with_options::<Value>(text, options);
    for mut document in
        documents.map_err(|error| error.to_string().trim_start_matches("error: ").to_owned())?
    {
        let is_list = document["kind"] == "List";
        match document.get_mut("items").and_then(Value::as_array_mut).filter(|_| is_list) {
            Some(items) => objects.append(items),
            None => objects.push(document),
        }
    }
    if objects.is_empty() || !objects.iter().all(Value::is_object) {
        return Err("expected a YAML document with `kind`, `metadata` and `spec`".to_owned());
    }
    Ok(objects)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    #[test]
    fn a_leading_zero_means_octal() {
        assert_eq!(super::read_objects("{ a: 0644, b: 0 }"), Ok(vec![json!({ "a": 420, "b": 0 })]));
    }
}
