//! The deepest contracts that the limits allow fit on the stack of an unoptimized CLI, which new
//! workflows install with `--profile quick`. The tests' CLI is unoptimized too.

use counterpart_document::load::MAX_DEPTH;
use counterpart_test_support::drift::write_if_changed;

use crate::command::{counterpart, text};
use crate::init::empty;
use crate::workspace::run;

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

        run(&root, "generate new.json --output api --interface v4", 0);
        let output = counterpart(&root, &["diff", "old.json", "new.json", "--format", "markdown"]);
        assert!(matches!(output.status.code(), Some(0 | 1)), "{outer}: {}", text(&output));
    }
}
