//! Finds the generated code that an old runtime can't compile, and that can't be omitted either.
//!
//! Without this code, programs would stop compiling, or lose a check. Whether a crate has it
//! depends on the contract and on most options, so this module looks at the output. Code that can
//! be omitted asks for a [`Capability`](counterpart_model::runtime::Capability) instead.

use counterpart_model::runtime::Release;
use proc_macro2::{Delimiter, TokenStream, TokenTree};

use crate::options::File;

/// Code fragments by the release that introduced them, newest first. Empty brackets match any
/// content. Names from a contract must not be able to form a fragment.
const FRAGMENTS: [(Release, &[&str]); 4] = [
    (Release(0, 1, 6), &["counterpart::own::Hidden", "as Hidden"]),
    (Release(0, 1, 5), &["counterpart::conversions!", "Source::DetailUpTo()"]),
    (
        Release(0, 1, 4),
        &[
            "counterpart::generated_client!",
            "counterpart::constructor!",
            "counterpart::server::MappedRouter",
            "string_conversions!",
            "decimal_conversions!",
            "setters {}",
            "; deref",
            ".segments()",
            ".limit_decoded_size()",
            ".with_scopes_by_request()",
            ".ends_with_empty_page()",
            ".ends_with_repeated_cursor()",
            ".required_query()",
            "Paging::header_cursor",
            "Paging::header_url",
            "Paging::offsets_from",
            "Paging::pages_from",
            "__private::MessageSizes",
            "Protos::new(FILE_DESCRIPTOR_SET)",
        ],
    ),
    (
        Release(0, 1, 3),
        &[
            "counterpart_grpc::proto_json!",
            "counterpart_kube::json_schemas!",
            "indexed!",
            "named_events!",
            "exchange.respond_with()",
            ".never_empty()",
            ".or_list()",
            ".verbatim()",
        ],
    ),
];

/// Forwarded features, which Cargo looks up even while they're disabled.
const FEATURES: (Release, [&str; 2]) =
    (Release(0, 1, 3), ["\"counterpart/plain-http\"", "\"counterpart-grpc/serde\""]);

/// Returns true if some generated code can't be adapted to this release.
pub fn may_be_too_old(runtime: Release) -> bool {
    FRAGMENTS.iter().any(|(release, _)| runtime < *release)
}

/// Returns the oldest release that can compile a generated file, or `None` if any will do.
pub fn required_release(file: &File) -> Option<Release> {
    if file.path == "Cargo.toml" {
        let (release, features) = FEATURES;
        return features.iter().any(|feature| file.text.contains(feature)).then_some(release);
    }
    file.path.strip_suffix(".rs")?;

    let code = skeleton(&file.text);
    FRAGMENTS.into_iter().find_map(|(release, fragments)| {
        fragments.iter().any(|fragment| code.contains(&skeleton(fragment))).then_some(release)
    })
}

/// Returns the tokens with spaces around them, except for closing brackets, and for comments and
/// literals, which can hold any text from the contract.
fn skeleton(code: &str) -> String {
    let mut text = " ".to_owned();
    push_tokens(code.parse().unwrap_or_default(), &mut text);
    text
}

fn push_tokens(tokens: TokenStream, text: &mut String) {
    for token in tokens {
        match token {
            TokenTree::Group(group) => {
                text.push_str(if group.delimiter() == Delimiter::Brace { "{ " } else { "( " });
                push_tokens(group.stream(), text);
            }
            TokenTree::Ident(_) | TokenTree::Punct(_) => *text += &format!("{token} "),
            TokenTree::Literal(_) => {}
        }
    }
}
