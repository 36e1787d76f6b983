//! The files of the operator: the application and the catalogue.

mod application;
mod catalogue;
mod document;
mod external;
mod sensitive;
mod token;

pub use self::application::Application;
pub(crate) use self::application::Lifecycle;
pub use self::catalogue::{Catalogue, ResourceType};
pub(crate) use self::catalogue::{Updates, is_reference_to_secret};
pub use self::document::InvalidFiles;
pub(crate) use self::sensitive::SensitiveSettings;
pub(crate) use self::token::is_loopback_url;

use std::path::{Path, PathBuf};

use counterpart_clients::console::UnknownEffects;
use counterpart_clients::journal::Location;
use serde_json::json;

use self::document::Document;
use crate::resource::digest;

/// The contents of both files.
#[derive(Debug)]
pub struct Files {
    pub(crate) application: Application,
    pub(crate) catalogue: Catalogue,
    pub(crate) lifecycle: Lifecycle,
    /// Changes with the contents, but not with comments or line ends.
    pub(crate) digest: String,
    /// The folder of the application file.
    pub(crate) folder: PathBuf,
    warnings: Vec<String>,
}

impl Files {
    /// # Errors
    ///
    /// All problems in both files, with file, line and column.
    pub fn read(application: &Path, catalogue: &Path) -> Result<Self, InvalidFiles> {
        let folder = application.with_file_name("");
        let mut documents = [
            Document::open(application, include_str!("application.schema.json"), |at| {
                matches!(at, ["resources", _, "settings", _, ..])
            }),
            Document::open(catalogue, include_str!("catalogue.schema.json"), |at| {
                matches!(at, ["types", _, "token"])
            }),
        ];
        let [application, catalogue] = &mut documents;
        let mut types = Catalogue::read(catalogue);
        let read = Application::read(application, types.as_mut());
        let digest = digest(&json!([application.written(), catalogue.written()]));
        let has_errors = documents.iter().any(Document::has_errors);
        let problems: Vec<String> =
            documents.into_iter().flat_map(Document::into_problems).collect();
        match (read, types) {
            (Some((application, lifecycle)), Some(catalogue)) if !has_errors => {
                Ok(Self { application, catalogue, lifecycle, digest, folder, warnings: problems })
            }
            _ => Err(InvalidFiles(problems)),
        }
    }

    /// Problems that do not keep the files from being used, with file, line and column.
    pub fn warnings(&self) -> &[String] {
        &self.warnings
    }

    /// The setting `unknown-effects`.
    pub fn unknown_effects(&self) -> UnknownEffects {
        self.lifecycle.unknown_effects
    }

    /// The state that the application file names.
    pub fn state(&self) -> Option<Location> {
        Some(match self.lifecycle.state.as_ref()? {
            Location::File(path) => Location::File(self.folder.join(path)),
            server => server.clone(),
        })
    }
}
