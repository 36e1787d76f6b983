//! A build script that generates code from `openapi.yaml`, as a program that the test module
//! `build_script` runs.

use counterpart_build::Build;

fn main() {
    Build::new("openapi.yaml").compile();
}
