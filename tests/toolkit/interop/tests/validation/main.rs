//! Validation rules, from their options in a proto to the status that a caller receives.

mod cel;
mod checks;
mod extern_messages;
mod in_handlers;
mod lowering;
mod partial_updates;
mod prost_settings;
mod public_apis;
mod status;
mod versions;

mod tuned {
    include!(concat!(env!("OUT_DIR"), "/tuned/mod.rs"));
}

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_model::rpc::Contract;
use counterpart_proto::{Documents, Request};

const VALIDATE: &str = include_str!("../../../protos/buf/validate/validate.proto");
const FIELD_BEHAVIOR: &str = include_str!("../../../protos/google/api/field_behavior.proto");

/// The files of a contract with the given declarations, and this text of `validate.proto`.
fn documents(declarations: &str, validate: &str) -> Documents {
    let head = r#"syntax = "proto3"; package shop; import "buf/validate/validate.proto"; import "other.proto";
        import "google/api/field_behavior.proto"; import "google/protobuf/field_mask.proto";"#;
    let other = r#"syntax = "proto3"; package validate; import "buf/validate/validate.proto";
        import "google/protobuf/descriptor.proto"; extend google.protobuf.FieldOptions { bool rules = 1071; }
        message Other { string a = 1 [(buf.validate.field).required = true]; }"#;
    Documents::texts([
        ("shop.proto", format!("{head}\n{declarations}").as_str()),
        ("other.proto", other),
        ("buf/validate/validate.proto", validate),
        ("google/api/field_behavior.proto", FIELD_BEHAVIOR),
    ])
}

/// Returns the contract, and a line for each diagnostic.
fn load(documents: Documents) -> (Option<Contract>, Vec<String>) {
    let request =
        Request { name: "shop", version: "1.0.0", roots: &["shop.proto".to_owned()], documents };
    let mut diagnostics = Diagnostics::default();
    let loaded = counterpart_proto::load(&request, &mut Sources::default(), &mut diagnostics);
    let lines = diagnostics.iter().map(|one| {
        format!("{} {}: {} ({})", one.severity, one.code, one.message, one.labels[0].text)
    });
    (loaded.map(|loaded| loaded.contract), lines.collect())
}
