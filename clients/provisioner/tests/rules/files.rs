//! Problems in the files of the operator.

use control_plane::Files;
use provisioner::types::Kind;

use crate::scene::{DATABASE, Scene};

fn problems(scene: &Scene) -> String {
    let error = Files::read(&scene.file("application.yaml"), &scene.file("catalogue.yaml"))
        .unwrap_err()
        .to_string();
    error.replace(&format!("{}/", scene.file("").display().to_string().trim_end_matches('/')), "")
}

#[test]
fn all_problems_are_reported_with_file_line_and_column() {
    let scene = Scene::new(
        "- {id: db, kind: managed-resource, type: postgres, settings: {size: big, colour: red}}
- {id: db, kind: managed-resource, type: postgres, environments: [test, moon]}
- id: shop
  kind: deployment
  type: web
  settings:
    one: ${{ nothing.url }}
    two: x-${{ db.colour }}
    three: ${{ db.url
- {id: build, kind: tool, type: pipeline, environments: [test]}
- {id: cache, kind: managed-resource, type: redis}
- {id: egg, kind: managed-resource, type: postgres, settings: {peer: '${{ hen.url }}'}}
- {id: hen, kind: managed-resource, type: postgres, settings: {peer: '${{ egg.url }}'}}",
    );
    insta::assert_snapshot!("application", problems(&scene));
}

#[test]
fn files_with_another_structure_are_explained() {
    let scene = Scene::new("- {id: 7, kind: database, typ: postgres}");
    std::fs::write(
        scene.file("catalogue.yaml"),
        "types:\n- {kind: tool, type: a, provisioner: 'ftp://a', settings: 3}\n",
    )
    .unwrap();
    insta::assert_snapshot!("structure", problems(&scene));
    std::fs::write(scene.file("application.yaml"), "").unwrap();
    std::fs::remove_file(scene.file("catalogue.yaml")).unwrap();
    insta::assert_snapshot!("empty_and_missing", problems(&scene));
}

#[test]
fn schemas_of_the_catalogue_are_checked() {
    let scene = Scene::new(DATABASE);
    let catalogue =
        "types:
- {kind: tool, type: a, provisioner: 'http://a', settings: {type: text}}
- {kind: tool, type: b, provisioner: 'http://b', settings: {$ref: 'https://elsewhere.test/schema.json'}}
- {kind: tool, type: c, provisioner: 'http://c', settings: true}
- {kind: tool, type: c, provisioner: 'http://c', settings: true}
";
    std::fs::write(scene.file("catalogue.yaml"), catalogue).unwrap();
    insta::assert_snapshot!("catalogue", problems(&scene));
}

/// Editors offer the kinds of the file schemas.
#[test]
fn the_schemas_of_the_files_know_all_kinds() {
    for schema in [
        include_str!("../../src/files/application.schema.json"),
        include_str!("../../src/files/catalogue.schema.json"),
    ] {
        assert!(schema.contains(&format!("\"enum\": [\"{}\"]", Kind::NAMES.join("\", \""))));
    }
}
