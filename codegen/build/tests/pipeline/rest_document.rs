//! The routes of protos, and their OpenAPI document.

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

#[test]
fn a_method_is_only_a_read_if_all_of_its_routes_are() {
    let proto = "syntax = 'proto3'; import 'google/api/annotations.proto'; message Item {}
    service Shop {
      rpc Look(Item) returns (Item) { option (google.api.http) = { get: '/a' additional_bindings { get: '/b' } }; }
      rpc Both(Item) returns (Item) { option (google.api.http) = { post: '/c' additional_bindings { get: '/c' } }; }
    }";
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("rest-reads");
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join("shop.proto"), proto).unwrap();
    let imports = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/toolkit/protos");
    let build = Build::new(folder.join("shop.proto")).include(&folder).include(&imports);
    let product = build.generate(&mut |_| ()).unwrap().into_product();

    let code: String = product.files.iter().map(|file| file.text.as_str()).collect();
    assert!(
        code.contains("=> unary look unchecked read,") && code.contains("=> unary both unchecked,"),
        "{code}"
    );
}

#[test]
fn the_deepest_query_parameters_are_only_omitted_if_there_are_too_many() {
    // Each message has 30 message fields. Either all or one of them lead to the next level.
    for (linked, expected) in [(30, 1 + 30), (1, 1 + 30 + 30 + 30)] {
        let message = |depth: usize| {
            let field = |index: usize| {
                let target = if index < linked { depth + 1 } else { 3 };
                format!("M{target} f{index} = {};", index + 2)
            };
            let fields: String = (0..30).map(field).collect();
            format!("message M{depth} {{ string id = 1; {fields} }}")
        };
        let proto = format!(
            "syntax = 'proto3'; import 'google/api/annotations.proto';
            service Maze {{
                rpc Find(M0) returns (M3) {{ option (google.api.http).get = '/find'; }}
            }}
            message M3 {{ string id = 1; }} {}",
            [0, 1, 2].map(message).concat()
        );
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("rest-maze");
        std::fs::create_dir_all(&folder).unwrap();
        std::fs::write(folder.join("maze.proto"), proto).unwrap();
        let imports = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/toolkit/protos");
        let build = Build::new(folder.join("maze.proto")).include(&folder).include(&imports);

        let text = build.rest_document().unwrap();
        assert_eq!(text.matches(r#""in": "query""#).count(), expected, "{linked}");
    }
}
