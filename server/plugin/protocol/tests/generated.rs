//! The code in `src/generated` belongs to the protocols in `proto/`.

use std::path::Path;

/// Writes files that are out of date, and then fails.
#[test]
fn generated_code_is_up_to_date() {
    let package = Path::new(env!("CARGO_MANIFEST_DIR"));
    let output = Path::new(env!("CARGO_TARGET_TMPDIR")).join("generated");
    std::fs::create_dir_all(&output).unwrap();
    let files =
        protox::compile(["go_plugin.proto", "health.proto"], [package.join("proto")]).unwrap();
    tonic_prost_build::configure()
        .build_transport(false)
        .out_dir(&output)
        .compile_fds(files)
        .unwrap();
    let mut stale = Vec::new();
    for (name, generated) in [("go_plugin", "plugin.rs"), ("health", "grpc.health.v1.rs")] {
        let code = std::fs::read_to_string(output.join(generated)).unwrap();
        let text = format!(
            "//! Generated from `proto/{name}.proto` by the test `generated`. Do not edit.\n\n\
             #![cfg_attr(rustfmt, rustfmt_skip)]\n\n{code}"
        );
        let file = package.join(format!("src/generated/{name}.rs"));
        if std::fs::read_to_string(&file).ok().as_deref() != Some(&text) {
            std::fs::write(&file, text).unwrap();
            stale.push(name);
        }
    }
    assert!(stale.is_empty(), "wrote new code for {stale:?}; run the tests again, and commit it");
}
