//! Lowers files with the edition 2023 or 2024 to proto2 or proto3, since protox, prost-reflect and
//! prost know only these.
//!
//! 1. Before parsing, `grammar` rewrites the text to proto2, whose grammar allows the most. The
//!    features stay in it as ordinary options.
//! 2. After linking, `features` resolves them, and `descriptors` writes the result as labels and
//!    options. The file becomes proto3, unless it needs proto2.
//!
//! | edition | step 1 | step 2 |
//! |---|---|---|
//! | `int32 a = 1;` | `optional int32 a = 1;` | `optional int32 a = 1;` of proto3 |
//! | `int32 a = 1 [features.field_presence = IMPLICIT];` | the same with `optional` | `int32 a = 1;` of proto3 |
//!
//! Later stages see only the lowered file. [`Rewrite`] leads from its positions to the user's text.

mod descriptors;
mod features;
mod grammar;
mod rewrite;
mod tokens;

use std::ops::Range;

use counterpart_diagnostic::{Diagnostic, codes};
use prost::Message;

pub(crate) use self::descriptors::lower;
pub(crate) use self::features::is_closed;
pub(crate) use self::grammar::feature_options;
pub(crate) use self::rewrite::Rewrite;

/// The supported editions, with their numbers in `google.protobuf.Edition`. They have the same
/// defaults for all features that affect Rust.
const SUPPORTED: [(&str, i32); 2] = [("2023", 1000), ("2024", 1001)];

/// The result of the first step for a file with an edition.
#[derive(Debug, Clone, Default)]
pub(crate) struct Edition {
    /// The text for the parser. It is empty for a descriptor.
    pub(crate) proto2: Rewrite,
    /// The errors that the parser cannot find in that text, with their places in the user's.
    pub(crate) errors: Vec<(Range<usize>, Diagnostic)>,
}

/// The fields of `FileDescriptorProto` that concern editions. `prost-types` lacks the last two.
#[derive(Message)]
struct FileHead {
    #[prost(string, repeated, tag = "3")]
    dependency: Vec<String>,
    #[prost(string, tag = "12")]
    syntax: String,
    #[prost(int32, tag = "14")]
    edition: i32,
    #[prost(string, repeated, tag = "15")]
    option_dependency: Vec<String>,
}

impl Edition {
    /// Rewrites the text of a file. Returns `None` if it has no edition.
    pub(crate) fn of_text(text: &str) -> Option<Self> {
        let mut tokens = tokens::tokens(text);
        let keyword = tokens.next().filter(|token| *token == "edition")?;
        tokens.next().filter(|token| *token == "=")?;
        let value = tokens.next()?;

        let name = value.strip_prefix(['"', '\'']).and_then(|rest| rest.strip_suffix(['"', '\'']));
        if SUPPORTED.iter().any(|(supported, _)| name == Some(supported)) {
            return Some(grammar::to_proto2(text, keyword, value));
        }
        Some(Self::unsupported(tokens::range(text, keyword).start..tokens::range(text, value).end))
    }

    /// Turns an encoded `FileDescriptorProto` into one of proto2. Returns `None` if it has no
    /// edition.
    pub(crate) fn of_descriptor(encoded: &mut Vec<u8>) -> Option<Self> {
        let head = FileHead::decode(encoded.as_slice()).ok();
        let head = head.filter(|head| head.syntax == "editions")?;

        // In an encoded message, a later value replaces a string and extends a list.
        let additions = FileHead {
            dependency: head.option_dependency,
            syntax: "proto2".to_owned(),
            ..FileHead::default()
        };
        encoded.extend(additions.encode_to_vec());

        let is_supported = SUPPORTED.iter().any(|(_, number)| *number == head.edition);
        Some(if is_supported { Self::default() } else { Self::unsupported(0..0) })
    }

    fn unsupported(place: Range<usize>) -> Self {
        let error = Diagnostic::error(codes::proto::EDITION, "unsupported protobuf edition")
            .help("use `edition = \"2023\";` or `edition = \"2024\";`");
        Self { proto2: Rewrite::default(), errors: vec![(place, error)] }
    }
}

/// Returns true for a file such as `google/protobuf/go_features.proto`, which defines the features
/// of another language.
pub(crate) fn defines_language_features(name: &str) -> bool {
    name.starts_with("google/protobuf/") && name.ends_with("_features.proto")
}
