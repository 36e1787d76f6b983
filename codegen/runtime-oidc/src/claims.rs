//! What a verified token says about its caller: the subject, scopes, roles and claims.

use crate::verification::{MAX_SUBJECT, TokenError, VerifiedToken, string_claim};
use counterpart::server::Caller;
use serde_json::{Map, Value};
use std::collections::BTreeSet;
use std::ops::Deref;

/// All claims of a caller's token. It dereferences to a JSON object.
///
/// ```
/// use counterpart_oidc::{Caller, Claims};
///
/// fn email(caller: &Caller) -> Option<&str> {
///     caller.get::<Claims>()?.get("email")?.as_str()
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Claims(Value);

impl Deref for Claims {
    type Target = Value;

    fn deref(&self) -> &Value {
        &self.0
    }
}

/// A caller's roles. There are none unless you call
/// [`roles_from`](crate::OidcBuilder::roles_from).
///
/// ```
/// use counterpart_oidc::{Caller, Roles};
///
/// fn is_admin(caller: &Caller) -> bool {
///     caller.get::<Roles>().is_some_and(|roles| roles.contains("admin"))
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Roles(BTreeSet<String>);

impl Roles {
    /// Returns `true` if the caller has exactly this role.
    pub fn contains(&self, role: &str) -> bool {
        self.0.contains(role)
    }

    /// Returns the roles in sorted order.
    pub fn iter(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(String::as_str)
    }
}

/// Returns the caller that the `sub` claim names. Subjects end up in logs, so they can't contain
/// control characters.
pub(crate) fn identify(claims: &Map<String, Value>) -> Result<Caller, TokenError> {
    let subject = string_claim(claims, "sub")?;
    if !(1..=MAX_SUBJECT).contains(&subject.len()) || subject.contains(char::is_control) {
        return Err(TokenError::Claim("sub"));
    }
    Ok(Caller::new("user", subject))
}

/// Returns the token's caller with its scopes, roles and claims.
pub(crate) fn attach(token: VerifiedToken, roles_pointer: Option<&str>) -> Caller {
    let claims = Value::Object(token.claims);
    let roles = roles_pointer.and_then(|pointer| claims.pointer(pointer));
    let roles = Roles(roles.into_iter().flat_map(strings).map(str::to_owned).collect());

    token.caller.with_scopes(granted_scopes(&claims)).with(roles).with(Claims(claims))
}

/// Whether a caller from [`attach`] was granted anything. Blank names don't count.
pub(crate) fn has_scope_or_role(caller: &Caller) -> bool {
    let scopes = caller.get::<Claims>().into_iter().flat_map(|claims| granted_scopes(claims));
    let roles = caller.get::<Roles>().into_iter().flat_map(Roles::iter);
    scopes.chain(roles).any(|name| !name.trim().is_empty())
}

fn granted_scopes(claims: &Value) -> impl Iterator<Item = &str> {
    ["scope", "scp"].into_iter().flat_map(|name| scopes(&claims[name]))
}

/// Reads a space-separated string (RFC 8693), or a list as Okta sends it.
fn scopes(claim: &Value) -> Vec<&str> {
    match claim {
        Value::String(text) => text.split(' ').filter(|scope| !scope.is_empty()).collect(),
        list => strings(list).collect(),
    }
}

/// Returns the strings in a list, or a single string.
fn strings(claim: &Value) -> impl Iterator<Item = &str> {
    let items = claim.as_array().map_or(std::slice::from_ref(claim), Vec::as_slice);
    items.iter().filter_map(Value::as_str)
}
