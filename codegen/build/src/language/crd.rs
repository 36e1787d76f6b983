//! The stages for CustomResourceDefinitions.

use std::path::Path;

use counterpart_emit::Layout;

use crate::build::Build;
use crate::product::Generation;

pub(super) fn has_definitions(input: &Path) -> bool {
    let is_definition = |path: &std::path::PathBuf| {
        std::fs::read_to_string(path).is_ok_and(|text| text.contains("CustomResourceDefinition"))
    };
    counterpart_crd::definitions_in(input).is_ok_and(|files| files.iter().any(is_definition))
}

pub(super) fn run(build: &Build, generation: &mut Generation) {
    let options = build.options(None);
    let Layout::Crate(package) = options.layout else { return };
    let definitions = build.inputs.iter().flat_map(|input| counterpart_crd::definitions_in(input)).flatten().collect();
    let (name, shown, command) = (build.contract_name(), options.source, options.command);
    let request = counterpart_crd::Request { definitions, name, package, shown, command };
    let product = &mut generation.product;
    product.files = counterpart_crd::generate(&request, &mut product.sources, &mut product.diagnostics);
    product.documents = request.definitions;
}
