//! The report for scripts.

use counterpart_build::Fit;
use counterpart_build::verdict::Side;
use counterpart_diagnostic::render::escape;
use serde::Serialize;
use serde_json::{Value, json};

use super::example::Example;
use super::findings::{Finding, Findings, Location};

pub(super) fn object(findings: &Findings<'_>) -> Value {
    let gaps = findings.gaps.iter();
    let gaps = gaps.map(
        |gap| json!({ "message": gap.sentence, "position": gap.location.as_ref().map(position) }),
    );
    let unused = findings
        .unused
        .iter()
        .map(|entry| json!({ "id": entry.id, "file": entry.file, "line": entry.line }));
    let step = findings.step;
    json!({
        "changes": findings.changes.iter().map(change).collect::<Value>(),
        "not_compared": gaps.collect::<Value>(),
        "unused_entries": unused.collect::<Value>(),
        "fails": findings.fails(),
        "version": {
            "old": step.old,
            "new": step.new,
            "step": step.needed.map(|step| step.to_string()),
            "enough": (step.fit != Fit::Unknown).then_some(step.fit == Fit::Enough),
            "suggested": step.suggested,
        },
    })
}

pub(crate) fn change(finding: &Finding<'_>) -> Value {
    let change = finding.change;
    json!({
        "id": finding.id,
        "rule": change.rule.id,
        "place": change.place,
        "operations": change.operations,
        "message": finding.sentence,
        "position": finding.location.as_ref().map(position),
        "breaks": change.breaks.names().collect::<Value>(),
        "step": change.step.to_string(),
        "example": finding.example.as_ref().map(Example::to_json),
        "accepted": finding.accepted.is_some(),
        "exempt_by": finding.exempt_by,
        "reason": finding.accepted,
    })
}

/// JSON on one line, in which characters that would control a terminal are escaped.
pub(crate) fn to_text(value: &impl Serialize) -> String {
    let json = serde_json::to_string(value).expect("keys are strings");
    let mut text = String::new();
    for found in json.chars() {
        let is_plain = matches!(found, ' '..='~')
            || escape(found.encode_utf8(&mut [0; 4])).len() == found.len_utf8();
        if is_plain {
            text.push(found);
        } else {
            found
                .encode_utf16(&mut [0; 2])
                .iter()
                .for_each(|unit| text += &format!("\\u{unit:04x}"));
        }
    }
    text
}

fn position(location: &Location) -> Value {
    let version = if location.side == Side::Old { "old" } else { "new" };
    json!({ "version": version, "file": location.file, "line": location.line, "column": location.column })
}
