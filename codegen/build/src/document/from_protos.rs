//! The OpenAPI document of the REST interface of protos, for callers other than `generate`.

use std::path::PathBuf;

use counterpart_proto::openapi::{self, Forms};

use crate::build::Build;
use crate::language::{self, Language};
use crate::options::applicability;
use crate::product::Generation;

impl Build {
    /// Returns the OpenAPI document for the protos' REST API. Generated crates include it as
    /// `openapi.json`.
    ///
    /// # Errors
    ///
    /// Fails if the input isn't a proto, contains errors, or has no methods that are served over
    /// REST.
    pub fn rest_document(&self) -> Result<String, String> {
        self.rest_document_with(self.document_forms(), &mut Vec::new())
    }

    /// Those of the document from which clients are generated.
    pub(crate) fn document_forms(&self) -> Forms {
        if self.has_portable_openapi { Forms::Portable } else { Forms::Evolving }
    }

    /// Adds the files that it reads to `files`, even if they have errors.
    pub(crate) fn rest_document_with(
        &self,
        forms: Forms,
        files: &mut Vec<PathBuf>,
    ) -> Result<String, String> {
        let language = self.language()?;
        if language != Language::Proto {
            return Err(format!(
                "a REST document can only be generated from protos, not {language}"
            ));
        }
        applicability::check_options(self, language)?;
        let mut generation = Generation::new(language);
        let model =
            language::load_protos(&Self { inputs: self.inputs(), ..self.clone() }, &mut generation);
        let product = &mut generation.product;
        files.append(&mut product.documents);
        let model = model.ok_or_else(|| super::errors(&product.diagnostics, &product.sources))?;
        openapi::document(&model, forms, &self.options(None).header())
            .ok_or_else(|| "none of the methods in these protos is served over REST".to_owned())
    }
}
