//! The files of the operator: the application and the catalogue.

mod application;
mod catalogue;
mod document;
mod sensitive;

pub use self::application::Application;
pub(crate) use self::application::Lifecycle;
pub use self::catalogue::{Catalogue, ResourceType};
pub use self::document::InvalidFiles;
pub(crate) use self::sensitive::SensitiveSettings;

use std::path::Path;

use serde_json::json;

use self::document::Document;
use crate::secrets::digest;

/// The contents of both files.
#[derive(Debug)]
pub struct Files {
    pub(crate) application: Application,
    pub(crate) catalogue: Catalogue,
    pub(crate) lifecycle: Lifecycle,
    /// Changes with the contents, but not with comments or line ends.
    pub(crate) digest: String,
    warnings: Vec<String>,
}

impl Files {
    /// # Errors
    ///
    /// All problems in both files, with file, line and column.
    pub fn read(application: &Path, catalogue: &Path) -> Result<Self, InvalidFiles> {
        let mut documents = [
            Document::open(application, include_str!("application.schema.json")),
            Document::open(catalogue, include_str!("catalogue.schema.json")),
        ];
        let [application, catalogue] = &mut documents;
        let types = Catalogue::read(catalogue);
        let read = Application::read(application, types.as_ref());
        let digest = digest(&json!([application.json(), catalogue.json()]));
        let has_errors = documents.iter().any(Document::has_errors);
        let problems: Vec<String> = documents.into_iter().flat_map(Document::into_problems).collect();
        match (read, types) {
            (Some((application, lifecycle)), Some(catalogue)) if !has_errors => {
                Ok(Self { application, catalogue, lifecycle, digest, warnings: problems })
            }
            _ => Err(InvalidFiles(problems)),
        }
    }

    /// Problems that do not keep the files from being used, with file, line and column.
    pub fn warnings(&self) -> &[String] {
        &self.warnings
    }

    pub(crate) fn from_parts(application: Application, catalogue: Catalogue) -> Self {
        Self { application, catalogue, lifecycle: Lifecycle::default(), digest: String::new(), warnings: Vec::new() }
    }
}

/// Reads both files.
///
/// # Errors
///
/// All problems in both files, with file, line and column. An [`Application`] has no place for `moved` and `protected`, so
/// files with them need [`Files::read`].
pub fn read_files(application: &Path, catalogue: &Path) -> Result<(Application, Catalogue), InvalidFiles> {
    let files = Files::read(application, catalogue)?;
    if !files.lifecycle.is_empty() {
        let name = application.display();
        return Err(InvalidFiles(vec![format!(
            "{name}:1:1: error: this program cannot honour `moved` and `protected`"
        )]));
    }
    Ok((files.application, files.catalogue))
}
