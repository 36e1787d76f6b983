//! The description of a provider: its catalogue entry and its kinds.

use crate::Error;
use counterpart_hub_protocol::kinds::APIResourceSchema;
use hub_crds::CatalogEntry;
use serde_json::Value;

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
    /// A `CustomResourceDefinition` or an `APIResourceSchema` for each kind.
    pub schemas: Vec<String>,
    /// Replaces the addresses of the user interface and the backend in the entry, for example during development.
    pub url: Option<String>,
    /// Groups whose users may bind the API directly, without the checks of the hub. The hub itself needs no grant.
    pub bind_groups: Vec<String>,
}

impl Manifest {
    /// Creates a manifest from texts that are compiled into the program, such as the `DEFINITION` of a generated kind.
    pub fn new(catalog_entry: &str, schemas: &[&str]) -> Self {
        let schemas = schemas.iter().map(|schema| (*schema).to_owned()).collect();
        Self { catalog_entry: catalog_entry.to_owned(), schemas, url: None, bind_groups: Vec::new() }
    }

    /// Checks the files without a control plane.
    pub fn check(&self) -> Result<(), Error> {
        self.parse_entry()?;
        self.parse_schemas().map(drop)
    }

    pub(crate) fn parse_entry(&self) -> Result<CatalogEntry, Error> {
        const SUBJECT: &str = "the catalogue entry";
        let value = serde_saphyr::from_str(&self.catalog_entry).map_err(|error| Error::invalid(SUBJECT, error))?;
        let mut entry: CatalogEntry = serde_json::from_value(value).map_err(|error| Error::invalid(SUBJECT, error))?;
        if entry.metadata.name.is_none() {
            return Err(Error::invalid(SUBJECT, "`metadata.name` must be the name of the provider"));
        }
        if entry.spec.api_export.is_none() && !self.schemas.is_empty() {
            return Err(Error::invalid(SUBJECT, "a provider with kinds needs `spec.apiExport`"));
        }
        if let Some(url) = &self.url {
            entry.spec.ui.iter_mut().for_each(|ui| ui.url.clone_from(url));
            entry.spec.backend.iter_mut().for_each(|backend| backend.url.clone_from(url));
        }
        Ok(entry)
    }

    pub(crate) fn parse_schemas(&self) -> Result<Vec<APIResourceSchema>, Error> {
        let parse = |(text, number): (&String, usize)| {
            parse_schema(text).map_err(|reason| Error::invalid(format_args!("schema number {number}"), reason))
        };
        self.schemas.iter().zip(1..).map(parse).collect()
    }
}

fn parse_schema(text: &str) -> Result<APIResourceSchema, String> {
    let value: Value = serde_saphyr::from_str(text).map_err(|error| error.to_string())?;
    if value["kind"] == "CustomResourceDefinition" {
        let incomplete = "a definition needs a name, `group`, `names`, `scope`, and `versions` with `openAPIV3Schema`";
        return APIResourceSchema::from_definition(&value).ok_or_else(|| incomplete.to_owned());
    }
    serde_json::from_value(value).map_err(|error| error.to_string())
}
