//! The OpenAPI document of protos.

use std::path::Path;

use counterpart_build::Build;

const SHELVES: &str = "syntax = 'proto3'; import 'buf/validate/validate.proto'; import 'google/api/annotations.proto';
    service Shelves { rpc Get(Shelf) returns (Shelf) { option (google.api.http).get = '/{name=shelves/*}'; } }
    message Shelf { string name = 1 [(buf.validate.field).string.max_len = 20]; }";

#[test]
fn the_rules_of_a_variable_with_several_segments_are_described() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("rest-document");
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join("shelves.proto"), SHELVES).unwrap();
    let imports = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/toolkit/protos");
    let text = Build::new(folder.join("shelves.proto"))
        .include(&folder)
        .include(&imports)
        .rest_document()
        .unwrap();
    let expected = r"A segment of the field `name`.\n\nThe server checks the whole field:\n\n- `` string.max_len 20 ``";
    assert!(text.contains(expected) && !text.contains("maxLength"), "{text}");
}
