//! Each part of the runtime and of the control plane imports only from the parts below it.

use std::path::Path;

use proc_macro2::{TokenStream, TokenTree};

use crate::workspace;

/// The runtime's parts, lowest first. A part is any entry of `src` other than `lib.rs`.
const RUNTIME: &[&str] = &[
    "clock",
    "json",
    "types",
    "message",
    "propagation",
    "server",
    "client",
    "webhooks",
    "private",
];

/// The control plane's parts, lowest first. The last three belong to its binary.
const CONTROL_PLANE: &[&str] = &[
    "error",
    "resource",
    "reference",
    "protection",
    "batch",
    "state",
    "moves",
    "files",
    "secrets",
    "protocol",
    "planning",
    "control_plane",
    "applying",
    "text",
    "command",
    "main",
];

/// A sentence for each file outside the parts, and for each path that leads upwards.
pub(super) fn check() -> Vec<String> {
    let mut findings = check_crate("codegen/runtime/src", RUNTIME);
    findings.extend(check_crate("clients/provisioner/src", CONTROL_PLANE));
    findings
}

fn check_crate(directory: &str, parts: &[&str]) -> Vec<String> {
    let sources = workspace::root().join(directory);
    let mut findings = Vec::new();
    for path in workspace::files(&sources, "rs") {
        let file = path.strip_prefix(&sources).unwrap_or(&path);
        let text = std::fs::read_to_string(&path).unwrap_or_default();
        let shown = |finding| format!("{directory}/{}: {finding}", file.display());
        findings.extend(check_file(file, &text, parts).into_iter().map(shown));
    }
    findings
}

fn check_file(file: &Path, text: &str, parts: &[&str]) -> Vec<String> {
    let name = file.to_string_lossy();
    // Tests may use the whole crate.
    if name == "lib.rs" || name.ends_with("tests.rs") {
        return Vec::new();
    }
    let part = name.split(['/', '\\', '.']).next().unwrap_or_default();
    let Some(level) = parts.iter().position(|known| *known == part) else {
        return vec![format!("`{part}` is none of the parts {}", parts.join(", "))];
    };
    let tokens = match text.parse() {
        Ok(tokens) => tokens,
        Err(error) => return vec![format!("{error}")],
    };

    // Enough `super`s reach the root of the crate too, and no `crate::` would show it.
    let depth =
        name.trim_end_matches("mod.rs").split(['/', '\\']).filter(|it| !it.is_empty()).count();
    let to_root = "super::".repeat(depth);
    if text.lines().any(|line| line.starts_with(&format!("use {to_root}"))) {
        return vec![format!("`{to_root}` leaves `{part}`; write `crate::`")];
    }

    // A name at the root, such as `crate::Json`, would hide which part it comes from.
    let is_allowed = |name: &str| parts[..=level].contains(&name);
    first_segments(tokens)
        .into_iter()
        .filter(|(_, name)| !is_allowed(name))
        .map(|(line, name)| {
            format!("{line}: `crate::{name}` is neither in `{part}` nor in a part below it")
        })
        .collect()
}

/// What follows each `crate::`, with its line.
///
/// Two kinds of path are no imports of this code: `$crate::…` is in generated code once a macro is
/// expanded, and `mod tests` is not linked.
fn first_segments(tokens: TokenStream) -> Vec<(usize, String)> {
    let tokens = Vec::from_iter(tokens);
    let is = |token: &TokenTree, text: &str| {
        !matches!(token, TokenTree::Group(_)) && token.to_string() == text
    };
    let follows = |at: usize, texts: &[&str]| {
        let before = at.checked_sub(texts.len()).map(|start| &tokens[start..at]);
        before.is_some_and(|before| before.iter().zip(texts).all(|(token, text)| is(token, text)))
    };

    let mut found = Vec::new();
    for (at, token) in tokens.iter().enumerate() {
        if follows(at, &["crate", ":", ":"]) {
            if !follows(at, &["$", "crate", ":", ":"]) {
                found.push((token.span().start().line, token.to_string()));
            }
        } else if let TokenTree::Group(group) = token
            && !follows(at, &["mod", "tests"])
        {
            found.extend(first_segments(group.stream()));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_control_plane_has_no_cycle_between_its_layers() {
        assert_eq!(check_crate("clients/provisioner/src", CONTROL_PLANE), [""; 0]);
        for (file, text) in [
            ("protocol/a.rs", "use crate::planning::plan::PlannedChange;"),
            ("planning/a.rs", "use crate::applying::apply::ChangeOutcome;"),
        ] {
            assert_eq!(check_file(file.as_ref(), text, CONTROL_PLANE).len(), 1, "{file}");
        }
    }

    #[test]
    fn only_paths_that_lead_upwards_are_findings() {
        let cases = [
            ("message/a.rs", "use crate::json::Tape; use crate::message::Draft;", 0),
            ("message/a.rs", "macro_rules! m { () => { $crate::server::Call } }", 0),
            ("message/a.rs", "mod tests { use crate::server::Call; }", 0),
            ("message/a.rs", "fn f() { crate::server::serve(); }", 1),
            ("message/a.rs", "use crate::Json; use crate::{json, server};", 2),
            ("propagation.rs", "use crate::client::Client;", 1),
            ("message/a.rs", "use super::Draft;", 0),
            ("message/a.rs", "use super::super::server;", 1),
            ("message/mod.rs", "use super::server;", 1),
            ("helpers.rs", "", 1),
        ];
        for (file, text, count) in cases {
            assert_eq!(check_file(file.as_ref(), text, RUNTIME).len(), count, "{file}: {text}");
        }
    }
}
