//! The build script of the guide's page on progenitor, as a program that the test module `guide`
//! runs.

use counterpart_build::{Build, GenerationSettings, InterfaceStyle};

fn settings() -> GenerationSettings {
    let mut settings = GenerationSettings::new();
    settings.with_interface(InterfaceStyle::Builder).with_derive("PartialEq");
    settings
}

fn main() {
    // Was: read the document, call `Generator::new(&settings()).generate_tokens(&spec)`, format and
    // write the code.
    Build::new("openapi.yaml").progenitor_settings(settings).compile();
}
