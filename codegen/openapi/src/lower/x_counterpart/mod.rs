//! Reads `x-counterpart`. Names are resolved later.

// How the files fit together:
//
// This file lists the keys allowed at the root and on an operation, and reads `notation` and
// `violations`. An operation's policies are lowered in `policy/`.
//
// - `problems.rs` reads `problems`: each code's status, members, headers, `retry` and `effect`.
// - `faults.rs` reads `faults` and `outside`, and has the names of their keys.
// - `phase_order.rs` reads `order`, and has the default order of a server's request checks.
// - `read.rs` reads single values, such as strings, numbers and durations, and rejects unknown
//   keys.

mod faults;
mod phase_order;
mod problems;
mod read;

pub(super) use faults::{Answer, AnswerKind, FaultEntry, fault_name};
pub(super) use phase_order::default_order;
pub(crate) use problems::{CodeEntry, Registry};

use super::context::Lowering;
use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_document::load::Node;
use counterpart_model::{Outside, Phase};

pub(super) const EXTENSION: &str = "x-counterpart";

/// `x-counterpart` at the root of a document.
#[derive(Debug, Default)]
pub(super) struct Notation<'a> {
    /// The problem codes.
    pub(super) registry: Option<Registry<'a>>,
    /// The name of the property that contains the problem code.
    pub(super) discriminator: Option<&'a str>,
    /// Responses to requests that no operation handles.
    pub(super) outside: Vec<(Outside, Answer<'a>)>,
    /// Responses to faults. `None` if the document does not define any.
    pub(super) faults: Option<Vec<FaultEntry<'a>>>,
    pub(super) order: Option<Vec<Phase>>,
    pub(super) violations: Option<Violations<'a>>,
}

/// The property that lists everything wrong with a request.
#[derive(Debug, Clone, Copy)]
pub(super) struct Violations<'a> {
    /// The name of the property.
    pub(super) into: &'a str,
    /// Whether its items are objects. `None` if its type decides.
    pub(super) objects: Option<bool>,
    pub(super) node: Node<'a>,
}

const ROOT: &[&str] = &["notation", "problems", "outside", "faults", "order", "violations"];

pub(super) fn read<'a>(lowering: &mut Lowering<'a>) -> Notation<'a> {
    let Some(node) = lowering.root.get(EXTENSION) else { return Notation::default() };
    let Some(node) = lowering.x_object(node, ROOT) else { return Notation::default() };
    version(lowering, node);
    let problems = node.get("problems").and_then(|node| problems::read(lowering, node));
    let (registry, discriminator) = problems.unwrap_or_default();
    Notation {
        registry,
        discriminator,
        outside: node.get("outside").map_or_default(|node| faults::outside(lowering, node)),
        faults: node.get("faults").map(|node| faults::read(lowering, node)),
        order: node.get("order").map(|node| phase_order::order(lowering, node)),
        violations: node.get("violations").and_then(|node| violations(lowering, node)),
    }
}

/// Reports the `discriminator` of a document without codes, where it is probably misspelt. With
/// `codes`, each of them reports that.
pub(super) fn unknown_discriminator(root: Node<'_>, diagnostics: &mut Diagnostics) {
    let problems = root.get(EXTENSION).and_then(|node| node.get("problems"));
    let problems = problems.filter(|problems| problems.get("codes").is_none());
    let Some(node) = problems.and_then(|problems| problems.get("discriminator")) else { return };
    let Some(name) = node.as_str().filter(|name| !matches!(*name, "code" | "type")) else { return };
    diagnostics.push(
        Diagnostic::error(
            codes::policy::VALUE,
            format!("no error response defines codes in `{name}`"),
        )
        .at(node.span(), "unknown property")
        .help("use a required top-level property of the body that has `const` or `enum`"),
    );
}

fn version(lowering: &mut Lowering<'_>, node: Node<'_>) {
    let written = node.get("notation");
    if written.and_then(Node::as_u64) == Some(1) {
        return;
    }
    let diagnostic = match written {
        Some(written) => {
            Diagnostic::error(codes::policy::NOTATION, "unsupported `x-counterpart` version")
                .at(written.span(), "expected `1`")
        }
        None => Diagnostic::error(codes::policy::NOTATION, "missing `x-counterpart` version")
            .at(node.place(), "missing `notation`"),
    };
    lowering.diagnostics.push(diagnostic.help("set `notation: 1`"));
}

fn violations<'a>(lowering: &mut Lowering<'a>, node: Node<'a>) -> Option<Violations<'a>> {
    let node = lowering.x_object(node, &["into", "form"])?;
    let into = lowering.x_text(node, "into")?;
    let objects = match lowering.x_choice(node, "form", &["sentences", "objects"]) {
        Some("objects") => Some(true),
        Some(_) => Some(false),
        None => None,
    };
    Some(Violations { into, objects, node })
}

/// `x-counterpart` at an operation. Its policies are read later.
#[derive(Debug)]
pub(super) struct OperationNotation<'a> {
    pub(super) node: Node<'a>,
    /// Problem codes in addition to those of all operations.
    pub(super) problems: Vec<(&'a str, Node<'a>)>,
    pub(super) faults: Vec<FaultEntry<'a>>,
}

const OPERATION: &[&str] = &[
    "problems",
    "faults",
    "body-limit",
    "gate",
    "rows",
    "audit",
    "event",
    "page",
    "operation",
    "reject",
    "defer",
    "pass-through",
];

pub(super) fn read_operation<'a>(
    lowering: &mut Lowering<'a>,
    operation: Node<'a>,
) -> Option<OperationNotation<'a>> {
    let node = lowering.x_object(operation.get(EXTENSION)?, OPERATION)?;
    let problems = node.get("problems").map_or_default(|node| lowering.x_texts(node));
    let faults = node.get("faults").map_or_default(|node| faults::read(lowering, node));
    Some(OperationNotation { node, problems, faults })
}
