//! A contract must list the problem code of every failure that an operation can have.
//!
//! For every operation and every such code, the test removes the code from the operation's list.
//! Generation must then stop with an error at that operation.

use std::collections::BTreeSet;
use std::path::Path;

use counterpart_build::{Build, Product};
use counterpart_diagnostic::render;
use counterpart_test_support::root;

fn product(name: &str, text: &str) -> Product {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("taxonomy");
    std::fs::create_dir_all(&folder).unwrap();
    let document = folder.join(format!("{name}.yaml"));
    std::fs::write(&document, text).unwrap();

    let build = Build::new(document).shown(format!("{name}.yaml")).name(name).published(Vec::new());
    build.generate(&mut |_| ()).unwrap().into_product()
}

/// All pairs of an operation and a problem code that one of its failures needs.
fn faults(product: &Product) -> BTreeSet<(String, String)> {
    let contract = product.contract.as_ref().expect("our contracts lower");
    let mut found = BTreeSet::new();
    for operation in &contract.operations {
        let answers = operation
            .faults
            .iter()
            .filter_map(|fault| contract.answers.get(fault.answer.0 as usize));
        found.extend(
            answers.filter_map(|answer| Some((operation.names.wire.clone(), answer.code.clone()?))),
        );
    }
    found
}

/// The document without a code in the list of one operation. `None` if the operation does not list
/// it itself.
fn without(text: &str, operation: &str, code: &str) -> Option<String> {
    let start = text.find(&format!("operationId: {operation}\n"))?;
    let end = text[start + 12..].find("operationId: ").map_or(text.len(), |at| start + 12 + at);
    let own = &text[start..end];
    let list = own.find("problems:")?;
    let listed = &own[list..];
    let block = format!("          - {code}\n");
    let inline = format!("{code}, ");
    let closing = format!(", {code}]");
    let shorter = if listed.contains(&block) {
        listed.replacen(&block, "", 1)
    } else if listed.contains(&closing) {
        listed.replacen(&closing, "]", 1)
    } else if listed.contains(&inline) {
        listed.replacen(&inline, "", 1)
    } else {
        return None;
    };
    Some(format!("{}{}{}{}", &text[..start], &own[..list], shorter, &text[end..]))
}

/// The line of the operation's HTTP method, which is above its `operationId`.
fn line_of(text: &str, operation: &str) -> usize {
    text.lines()
        .position(|line| line.trim() == format!("operationId: {operation}"))
        .expect("the operation is there")
}

#[test]
fn a_missing_code_stops_generation_at_the_operation() {
    let text =
        std::fs::read_to_string(root().join("contracts/provider-bundles/openapi.yaml")).unwrap();
    let whole = product("provider-bundles", &text);
    let faults = faults(&whole);
    assert!(faults.len() > 60, "{} faults are not all", faults.len());
    let mut tried = 0;
    for (operation, code) in &faults {
        let Some(shorter) = without(&text, operation, code) else {
            let everywhere = ["unauthenticated", "internal", "authz_unavailable"];
            assert!(everywhere.contains(&code.as_str()), "{operation} does not list {code}");
            continue;
        };
        let product = product("provider-bundles", &shorter);
        let said = product.diagnostics.iter().find(|diagnostic| {
            let first = diagnostic.labels.first().map(|label| label.span);
            let line = first.map(|span| product.sources.get(span.source).position(span.start).line);
            diagnostic.message.contains(operation.as_str())
                && diagnostic.message.contains(code.as_str())
                && line == Some(line_of(&shorter, operation))
        });
        let all = || render::text(&product.diagnostics, &product.sources, render::Style::Plain);
        assert!(said.is_some() && product.has_errors(), "{operation} without {code}:\n{}", all());
        assert!(product.files.is_empty(), "{operation} without {code} is generated");
        tried += 1;
    }
    assert!(tried > 40, "{tried} are not all that the operations list");
}

#[test]
fn a_missing_common_code_is_reported_once() {
    let text =
        std::fs::read_to_string(root().join("contracts/provider-bundles/openapi.yaml")).unwrap();
    let everywhere = "everywhere: [unauthenticated, internal, authz_unavailable]";
    assert!(text.contains(everywhere));
    for code in ["unauthenticated", "internal", "authz_unavailable"] {
        let shorter =
            everywhere.replace(&format!(", {code}"), "").replace(&format!("{code}, "), "");
        let product = product("everywhere", &text.replace(everywhere, &shorter));
        let said = format!("with code `{code}`, which it does not document");
        let is_about =
            |diagnostic: &&counterpart_diagnostic::Diagnostic| diagnostic.message.ends_with(&said);
        let found: Vec<_> = product.diagnostics.iter().filter(is_about).collect();
        let [only] = found.as_slice() else { panic!("{} diagnostics without {code}", found.len()) };
        let counts = |note: &String| note.ends_with("other operations have the same problem");
        assert!(only.notes.iter().any(counts), "{code}: {:?}", only.notes);
        assert!(product.has_errors(), "generated without {code}");
    }
}

#[test]
fn a_missing_error_without_a_body_stops_generation() {
    let text = std::fs::read_to_string(root().join("contracts/provisioner/openapi.yaml")).unwrap();
    for answer in [
        "        '400': { $ref: '#/components/responses/MalformedInspectRequest' }\n",
        "        '404': { description: There is no accepted work with this id. }\n",
    ] {
        assert!(text.contains(answer));
        let product = product("provisioner", &text.replace(answer, ""));
        let all = render::text(&product.diagnostics, &product.sources, render::Style::Plain);
        assert!(product.has_errors() && product.files.is_empty(), "without {answer}\n{all}");
    }
}
