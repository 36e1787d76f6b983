//! A build script that generates code from `openapi.yaml`, as a program that `tests/toolkit/build_script.rs` runs.

fn main() {
    counterpart_build::compile("openapi.yaml");
}
