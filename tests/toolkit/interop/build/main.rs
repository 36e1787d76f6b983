//! Generates the code that the tests call.

mod progenitor;

use counterpart_build::{Build, Interface, Sides};

fn main() {
    fastapi();
    progenitor::generate();
}

/// A tolerant client from the document of `service.py`.
fn fastapi() {
    Build::new("../fastapi/openapi.json")
        .name("kilns")
        .interface(Interface::V2)
        .sides(Sides::Client)
        .tolerant()
        .compile();
}
