//! `WWW-Authenticate`, which every response with the status 401 must have (RFC 9110, 15.5.2).

use super::security::SchemeKind;
use crate::server::responses::response::header;
use crate::server::surface::{Operation, Surface};
use axum::body::Body;
use http::header::WWW_AUTHENTICATE;
use http::{Response, StatusCode};

/// Adds a challenge for each alternative of `security`, unless the response has its own.
/// `bearer_error` is an error code of RFC 6750 for the bearer challenge.
pub(crate) fn add_challenges(
    response: &mut Response<Body>,
    surface: &Surface,
    operation: Option<&Operation>,
    bearer_error: Option<&str>,
) {
    if response.status() != StatusCode::UNAUTHORIZED
        || response.headers().contains_key(WWW_AUTHENTICATE)
    {
        return;
    }

    let mut kinds = kinds(surface, operation);
    // Only the first scheme of an alternative has a challenge, which may leave the error no place.
    if bearer_error.is_some()
        && !kinds.contains(&SchemeKind::Bearer)
        && operation.is_some_and(|operation| takes_bearer_token(surface, operation))
    {
        kinds.push(SchemeKind::Bearer);
    }

    for kind in kinds {
        let challenge = match kind {
            // RFC 7617 requires the realm, and some clients send no password without it.
            SchemeKind::Basic => {
                &format!("Basic realm={}, charset=\"UTF-8\"", quoted(surface.contract))
            }
            SchemeKind::Bearer => match bearer_error {
                Some(code) => &format!("Bearer error={}", quoted(code)),
                None => "Bearer",
            },
            SchemeKind::Http(name) => name,
            SchemeKind::ApiKey(..) => "ApiKey",
            SchemeKind::MutualTls => "Mutual",
        };
        response.headers_mut().append(WWW_AUTHENTICATE, header(challenge));
    }
}

/// The distinct schemes that clients can answer with `Authorization`. Without any, the first one
/// that there is.
fn kinds(surface: &Surface, operation: Option<&Operation>) -> Vec<SchemeKind> {
    let alternatives = operation.into_iter().flat_map(|operation| operation.security);
    let own = alternatives.filter_map(|schemes| surface.schemes.get(schemes.first()?.0));
    let mut kinds = Vec::new();
    for kind in own.clone().map(|scheme| scheme.kind) {
        if matches!(kind, SchemeKind::Basic | SchemeKind::Bearer | SchemeKind::Http(_))
            && !kinds.contains(&kind)
        {
            kinds.push(kind);
        }
    }
    if kinds.is_empty() {
        kinds.push(
            own.chain(surface.schemes).next().map_or(SchemeKind::Bearer, |scheme| scheme.kind),
        );
    }
    kinds
}

fn takes_bearer_token(surface: &Surface, operation: &Operation) -> bool {
    let required = operation.security.iter().copied().flatten();
    let mut schemes = required.filter_map(|(index, _)| surface.schemes.get(*index));
    schemes.any(|scheme| scheme.kind == SchemeKind::Bearer)
}

/// A quoted string, without the characters that would need escapes or are not allowed in it.
pub(crate) fn quoted(text: &str) -> String {
    let is_plain =
        |character: &char| matches!(character, ' '..='~') && !matches!(character, '"' | '\\');
    format!("\"{}\"", text.chars().filter(is_plain).collect::<String>())
}
