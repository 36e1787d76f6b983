//! The comment above an authenticator's stub, which points to `counterpart-oidc`.

use std::path::Path;

use counterpart_build::config::{hide_credentials, relative, shell_word};
use counterpart_build::{Generation, Runtime};
use counterpart_model::SchemeKind;

/// Returns the comment for a package, whose generated crate is in `api_folder`. It's `None` if no
/// scheme has bearer tokens.
pub(super) fn advice(generation: &Generation, api_folder: &Path, package: &Path) -> Option<String> {
    let schemes = &generation.product().contract.as_ref()?.schemes;
    let has_tokens = schemes.iter().any(|scheme| scheme.kind == SchemeKind::Bearer);
    if !has_tokens {
        return None;
    }

    let command = source(generation, api_folder, package).map_or_else(
        || "take it from the same source as the `counterpart` crate".to_owned(),
        |source| format!("cargo add counterpart-oidc{}", hide_credentials(&source)),
    );
    Some(format!(
        "// To verify JWTs from an OpenID Connect issuer, add the `counterpart-oidc` crate:\n\
         //     {command}\n\
         // Reject a caller with `Unauthenticated`. `?` on any other error gives a 500, not a 401.\n"
    ))
}

/// Returns the end of the `cargo add` command, if the runtime's source is known. Any other source
/// would bring in a second runtime, with its own `Token` and `Caller`.
fn source(generation: &Generation, api_folder: &Path, package: &Path) -> Option<String> {
    Some(match generation.runtime_source()? {
        Runtime::Version(requirement) => shell_word(&format!("@{requirement}")),
        Runtime::Git { url, revision: None } => format!(" --git {}", shell_word(url)),
        Runtime::Git { url, revision: Some(revision) } => {
            format!(" --git {} --rev {}", shell_word(url), shell_word(revision))
        }
        Runtime::Path(runtime) => {
            let folder = api_folder.join(runtime).with_file_name("runtime-oidc");
            format!(" --path {}", shell_word(&relative(&folder, package).ok()?))
        }
        Runtime::Workspace => return None,
    })
}
