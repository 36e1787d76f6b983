//! The deepest contracts that the limits allow fit on the stack of an unoptimized CLI, which new
//! workflows install with `--profile quick`. The tests' CLI is unoptimized too.

use std::path::Path;
use std::process::{Command, Output};

use counterpart_document::load::MAX_DEPTH;
use counterpart_test_support::drift::write_if_changed;

use crate::command::text;
use crate::init::empty;

/// The levels that the document and the innermost schema take.
const OTHER_LEVELS: usize = 4;

/// Returns a document whose schema is `outer` around itself, as often as the depth limit allows.
/// Each repetition takes this many `levels`.
fn document(outer: &str, levels: usize, limit: u8) -> String {
    let innermost = format!(r#"{{"type": "string", "maxLength": {limit}}}"#);
    let schema = (0..(MAX_DEPTH - OTHER_LEVELS) / levels)
        .fold(innermost, |inner, _| outer.replace("INNER", &inner));
    format!(
        r##"{{"openapi": "3.1.0", "info": {{"title": "Deep", "version": "1.0.0"}},
        "paths": {{"/a": {{"get": {{"responses": {{"200": {{"description": "Found.", "content":
            {{"application/json": {{"schema": {{"$ref": "#/components/schemas/Deep"}}}}}}}}}}}}}}}},
        "components": {{"schemas": {{"Deep": {schema}}}}}}}"##
    )
}

/// Runs the CLI with a main thread as small as Windows'.
fn on_small_stack(folder: &Path, arguments: &str) -> Output {
    let script = format!("ulimit -s 1024; exec \"$0\" {arguments}");
    let mut command = Command::new("sh");
    command.args(["-c", &script, env!("CARGO_BIN_EXE_counterpart")]).current_dir(folder);
    command.output().expect("`sh` runs")
}

#[test]
fn the_commands_of_a_workflow_handle_the_deepest_schemas() {
    for (outer, levels) in [
        (r#"{"type": "array", "items": INNER}"#, 1),
        (r#"{"type": "object", "properties": {"a": INNER}}"#, 2),
        (r#"{"oneOf": [{"type": "array", "items": INNER}, {"type": "integer"}]}"#, 3),
        (r#"{"allOf": [INNER]}"#, 2),
        (r#"{"not": INNER}"#, 1),
    ] {
        let root = empty("deepest");
        write_if_changed(&root.join("old.json"), &document(outer, levels, 1));
        write_if_changed(&root.join("new.json"), &document(outer, levels, 2));

        let output = on_small_stack(&root, "generate new.json --output api");
        assert!(output.status.success(), "{outer}: {}", text(&output));
        let output = on_small_stack(&root, "diff old.json new.json --format markdown");
        assert!(matches!(output.status.code(), Some(0 | 1)), "{outer}: {}", text(&output));
    }
}
