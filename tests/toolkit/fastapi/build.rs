//! Generates a tolerant client from the document of `service.py`.

use counterpart_build::{Build, Interface, Sides};

fn main() {
    Build::new("openapi.json").name("kilns").interface(Interface::V2).sides(Sides::Client).tolerant().compile();
}
