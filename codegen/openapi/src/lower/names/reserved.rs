//! Identifiers that names of a contract cannot have: keywords, and what generated files use
//! themselves.

/// Identifiers that generated code uses itself, and the suffix for names that would be equal.
#[derive(Debug)]
pub(crate) struct Reserved {
    identifiers: &'static [&'static [&'static str]],
    suffix: &'static str,
}

impl Reserved {
    /// The identifier, with the suffix if generated code uses it.
    pub(super) fn avoid(&self, identifier: &str) -> String {
        if self.identifiers.iter().any(|list| list.contains(&identifier)) {
            format!("{}{}", identifier.trim_end_matches('_'), self.suffix)
        } else {
            identifier.to_owned()
        }
    }
}

/// For types.
pub(crate) static TYPES: Reserved = Reserved { identifiers: &[PRELUDE, RUNTIME], suffix: "Schema" };

/// For problems.
pub(crate) static PROBLEMS: Reserved =
    Reserved { identifiers: &[PRELUDE, RUNTIME], suffix: "Problem" };

/// For the traits of a server.
pub(crate) static TRAITS: Reserved =
    Reserved { identifiers: &[PRELUDE, RUNTIME, SERVER], suffix: "Service" };

/// For the modules of services.
pub(crate) static MODULES: Reserved = Reserved { identifiers: &[FILES], suffix: "_" };

/// For the methods of operations. Clients have a function `new`, and the compiler would take the
/// other two for the conversions that every type has.
pub(crate) static METHODS: Reserved =
    Reserved { identifiers: &[&["new", "into", "try_into"]], suffix: "_" };

/// Names that the generated module `server` declares next to the traits.
const SERVER: &[&str] = &["Router", "Authenticator", "Credentials", "Audit"];

/// The modules of a generated crate.
const FILES: &[&str] = &[
    "client",
    "counterpart",
    "gate",
    "operations",
    "problem",
    "server",
    "surface",
    "types",
    "version",
];

/// Returns whether an identifier is a keyword of Rust 2024 that can be written raw (`r#type`).
pub(super) fn keyword(identifier: &str) -> bool {
    matches!(
        identifier,
        "abstract"
            | "as"
            | "async"
            | "await"
            | "become"
            | "box"
            | "break"
            | "const"
            | "continue"
            | "do"
            | "dyn"
            | "else"
            | "enum"
            | "extern"
            | "false"
            | "final"
            | "fn"
            | "for"
            | "gen"
            | "if"
            | "impl"
            | "in"
            | "let"
            | "loop"
            | "macro"
            | "match"
            | "mod"
            | "move"
            | "mut"
            | "override"
            | "priv"
            | "pub"
            | "ref"
            | "return"
            | "static"
            | "struct"
            | "trait"
            | "true"
            | "try"
            | "type"
            | "typeof"
            | "unsafe"
            | "unsized"
            | "use"
            | "virtual"
            | "where"
            | "while"
            | "yield"
    )
}

/// Returns whether an identifier is a keyword that cannot be written raw.
pub(super) fn never_raw(identifier: &str) -> bool {
    matches!(identifier, "self" | "super" | "crate")
}

/// The prelude of Rust 2024, which generated files use without a path.
const PRELUDE: &[&str] = &[
    "AsMut",
    "AsRef",
    "Box",
    "Clone",
    "Copy",
    "Debug",
    "Default",
    "DoubleEndedIterator",
    "Drop",
    "Eq",
    "Err",
    "ExactSizeIterator",
    "Extend",
    "Fn",
    "FnMut",
    "FnOnce",
    "From",
    "FromIterator",
    "Future",
    "Hash",
    "Into",
    "IntoFuture",
    "IntoIterator",
    "Iterator",
    "None",
    "Ok",
    "Option",
    "Ord",
    "PartialEq",
    "PartialOrd",
    "Result",
    "Self",
    "Self_",
    "Send",
    "Sized",
    "Some",
    "String",
    "Sync",
    "ToOwned",
    "ToString",
    "TryFrom",
    "TryInto",
    "Unpin",
    "Vec",
];

/// Types of the runtime that generated files import.
const RUNTIME: &[&str] = &[
    "Base64",
    "Bytes",
    "Cursor",
    "Date",
    "DateTime",
    "Duration",
    "Ipv4Addr",
    "Ipv6Addr",
    "Json",
    "Map",
    "Time",
    "Unchecked",
    "Uri",
    "Uuid",
];
