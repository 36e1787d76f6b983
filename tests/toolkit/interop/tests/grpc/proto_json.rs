//! The feature `serde`, its comparison with Go's `protojson`, and Google's conformance suite.

use std::path::Path;
use std::process::Command;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use counterpart_build::Build;
use counterpart_grpc::json::{Tables, Unknown, Unset, pool};
use counterpart_interop_tests::library::WellKnown;
use counterpart_interop_tests::library::types::library::v1::{Book, Fine, Genre};
use counterpart_test_support::components::{component, soak_component};
use counterpart_test_support::random::{sample_or_all, seed};
use prost::Message as _;
use prost_types::{Any, Timestamp};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::projects::{build_program, folder, generate};
use crate::public::apis;

#[track_caller]
fn assert_json<T: Serialize + DeserializeOwned + PartialEq + std::fmt::Debug>(
    value: &T,
    text: &str,
) {
    assert_eq!(serde_json::to_string(value).unwrap(), text);
    assert_eq!(&serde_json::from_str::<T>(text).unwrap(), value);
}

#[test]
fn messages_enums_and_well_known_types_have_canonical_json() {
    let book = Book { page_count: 7, genre: Genre::Novel.into(), ..Book::default() };
    assert_json(&book, r#"{"pageCount":7,"genre":"GENRE_NOVEL"}"#);
    assert_json(&Genre::Poetry, r#""GENRE_POETRY""#);
    assert_json(&WellKnown(()), "{}");
    assert_json(
        &WellKnown(Timestamp { seconds: 1, nanos: 500_000_000 }),
        r#""1970-01-01T00:00:01.500Z""#,
    );
    let any =
        Any { type_url: "/library.v1.Fine".to_owned(), value: Fine { cents: 5 }.encode_to_vec() };
    assert_json(&WellKnown(any), r#"{"@type":"/library.v1.Fine","cents":"5"}"#);

    assert_eq!(serde_json::from_str::<Book>(r#"{"page_count":"7","genre":1}"#).unwrap(), book);
    let error = serde_json::from_str::<Book>(r#"{"author":{"age":1}}"#).unwrap_err();
    assert_eq!(error.to_string(), "author.age: unknown field");
}

#[test]
fn the_modules_of_a_build_script_leave_serde_to_the_program() {
    let product = generate(
        &Build::new("../grpc/rest/library.proto").include("../grpc/rest").include("../protos"),
    );
    for file in product.files.iter().filter(|file| file.path != "proto-json.rs") {
        assert!(
            !file.text.contains("serde") && !file.text.contains("proto-json.rs"),
            "{}",
            file.path
        );
    }
}

fn run(command: &mut Command) -> String {
    let output = command.output().unwrap();
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

/// Returns two lines for Go to check: its JSON with our encoding of that, and its encoding with our
/// JSON.
fn converted(line: &str, types: &Tables) -> String {
    let theirs: Value = serde_json::from_str(line).unwrap();
    let name = &theirs["type"];
    let encoded = &theirs["encoded"];
    let message = name.as_str().unwrap();
    let read = types.read(message, theirs["json"].to_string().as_bytes(), Unknown::Reject);
    let read = read.unwrap_or_else(|error| panic!("{error} in {line}"));
    let first = json!({ "type": name, "encoded": STANDARD.encode(read), "json": theirs["json"] });

    let bytes = STANDARD.decode(encoded.as_str().unwrap()).unwrap();
    let written = types.write(message, &bytes, Unset::Omit);
    let written = written.unwrap_or_else(|error| panic!("{error} in {line}"));
    format!("{first}\n{{\"type\":{name},\"encoded\":{encoded},\"json\":{written}}}\n")
}

#[test]
fn go_and_we_read_each_others_json_for_random_messages_of_public_apis() {
    let (Some(protos), Some(go)) = (component("COUNTERPART_PROTOS"), component("COUNTERPART_GO"))
    else {
        return;
    };
    let folder = folder("protojson");
    std::fs::create_dir_all(&folder).unwrap();
    let program = folder.join("protojson");
    let set = folder.join("set.binpb");
    let lines = folder.join("lines.json");
    let source = Path::new(env!("CARGO_MANIFEST_DIR")).join("../grpc/protojson");
    run(Command::new(go)
        .current_dir(source)
        .args(["build", "-buildvcs=false", "-o"])
        .arg(&program));

    for api in &apis(&protos) {
        let descriptors = api.descriptors();
        std::fs::write(&set, &descriptors).unwrap();
        let seed = (seed() % 1_000_000).to_string();
        let rounds = sample_or_all("1", "100");
        let theirs =
            run(Command::new(&program).arg("write").arg(&set).args([seed.as_str(), rounds]));
        let types = Tables::new(&pool(&descriptors).unwrap());
        std::fs::write(
            &lines,
            theirs.lines().map(|line| converted(line, &types)).collect::<String>(),
        )
        .unwrap();
        let checked = run(Command::new(&program)
            .arg("check")
            .arg(&set)
            .stdin(std::fs::File::open(&lines).unwrap()));
        assert_eq!(checked.trim(), (2 * theirs.lines().count().max(1)).to_string(), "{}", api.name);
    }
}

/// The runner fails if a case's result differs from `failures.txt`, in either direction.
#[test]
fn the_json_cases_of_googles_conformance_suite_pass() {
    let Some(package) = soak_component("COUNTERPART_PROTOBUF_CONFORMANCE") else { return };
    let protocol = package.join("include/conformance");
    // Under their full paths, the messages would count as well-known types.
    let messages = package.join("include/google/protobuf");
    let mut build = Build::new(protocol.join("conformance.proto"));
    for syntax in ["proto2", "proto3", "proto3_editions"] {
        build = build.input(messages.join(format!("test_messages_{syntax}.proto")));
    }
    let program =
        build_program("conformance", build.include(protocol).include(messages), &["serde"]);

    let sources = Path::new(env!("CARGO_MANIFEST_DIR")).join("../grpc/programs/conformance");
    let mut runner = Command::new(package.join("conformance_test_runner.cjs"));
    runner.args(["--enforce_recommended", "--maximum_edition", "2023", "--failure_list"]);
    runner.arg(sources.join("failures.txt")).arg(program).current_dir(folder("conformance"));
    for interface in ["server", "serde"] {
        let output = runner.env("INTERFACE", interface).output().unwrap();

        // The count shows that the program doesn't skip what it should answer.
        let report = String::from_utf8_lossy(&output.stderr);
        let has_passed = output.status.success() && report.contains("PASSED: 2195 successes");
        assert!(has_passed, "{interface}: {report}");
    }
}
