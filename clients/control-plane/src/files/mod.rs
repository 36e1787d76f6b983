//! The files of the operator: the application and the catalogue.

mod application;
mod catalogue;
mod document;

pub use self::application::Application;
pub use self::catalogue::{Catalogue, ResourceType};
pub use self::document::InvalidFiles;

use std::path::Path;

use self::document::Document;

/// Reads both files.
///
/// # Errors
///
/// All problems in both files, with file, line and column.
pub fn read_files(application: &Path, catalogue: &Path) -> Result<(Application, Catalogue), InvalidFiles> {
    let mut documents = [
        Document::open(application, include_str!("application.schema.json")),
        Document::open(catalogue, include_str!("catalogue.schema.json")),
    ];
    let [application, catalogue] = &mut documents;
    let types = Catalogue::read(catalogue);
    let read = Application::read(application, types.as_ref());
    let problems: Vec<String> = documents.into_iter().flat_map(Document::into_problems).collect();
    match (read, types) {
        (Some(application), Some(catalogue)) if problems.is_empty() => Ok((application, catalogue)),
        _ => Err(InvalidFiles(problems)),
    }
}
