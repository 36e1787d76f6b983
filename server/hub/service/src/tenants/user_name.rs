//! Reads the name of a user from a token, by the rules of Kubernetes' `--oidc-username-claim` and
//! `--oidc-username-prefix`.

use crate::settings::Settings;
use serde_json::{Map, Value};

/// Maximum length of the claim, in bytes. It is the same as for `sub`.
const MAX_LENGTH: usize = 1024;

#[derive(Debug, Clone)]
pub(crate) struct UserNameRule {
    pub(super) claim: String,
    pub(super) prefix: String,
}

impl UserNameRule {
    pub(crate) fn new(settings: &Settings) -> Self {
        let claim = settings.username_claim.as_deref();
        let prefix = match (claim, settings.username_prefix.as_deref()) {
            // Without any setting, Kubernetes has a prefix too. The hub's default is the plain
            // subject.
            (_, Some("-")) | (None | Some("email"), None) => String::new(),
            (_, Some(prefix)) => prefix.to_owned(),
            (Some(_), None) => format!("{}#", settings.expected.issuer),
        };
        Self { claim: claim.unwrap_or("sub").to_owned(), prefix }
    }

    pub(crate) fn prefix(&self) -> &str {
        &self.prefix
    }

    /// Takes verified claims. The error is a sentence for the user, without any value of the token.
    pub(crate) fn name(&self, claims: &Map<String, Value>) -> Result<String, String> {
        let Self { claim, prefix } = self;
        let name = claims.get(claim).and_then(Value::as_str).filter(|name| is_usable(name));
        let name =
            name.ok_or_else(|| format!("the token has no valid user name in the claim `{claim}`"))?;
        if claim == "email"
            && claims.get("email_verified").is_some_and(|verified| verified.as_bool() != Some(true))
        {
            return Err("the issuer has not verified the e-mail address".to_owned());
        }
        Ok(format!("{prefix}{name}"))
    }
}

/// Backends get the name in a header field, whose parser would turn `"ada "` into the name of
/// another user.
fn is_usable(name: &str) -> bool {
    (1..=MAX_LENGTH).contains(&name.len())
        && name.trim() == name
        && !name.contains(char::is_control)
}

#[cfg(test)]
mod tests {
    use super::*;
    use counterpart_identity::{ExpectedClaims, KeySource};
    use serde_json::json;

    fn name(claim: Option<&str>, prefix: Option<&str>, claims: &Value) -> Option<String> {
        let username_claim = claim.map(str::to_owned);
        let username_prefix = prefix.map(str::to_owned);
        let expected = ExpectedClaims { issuer: "https://id".into(), audience: "hub".into() };
        let defaults = Settings::new("admin", KeySource::Jwks("keys".into()), expected);
        let settings = Settings { username_claim, username_prefix, ..defaults };
        UserNameRule::new(&settings).name(claims.as_object().unwrap()).ok()
    }

    #[test]
    fn the_prefix_is_that_of_kubernetes_once_a_claim_is_set() {
        let claims = json!({ "sub": "u1", "email": "ada@example.com", "login": "Zoë B" });
        for (claim, prefix, expected) in [
            (None, None, "u1"),
            (None, Some("id:"), "id:u1"),
            (Some("sub"), None, "https://id#u1"),
            (Some("login"), None, "https://id#Zoë B"),
            (Some("login"), Some("-"), "Zoë B"),
            (Some("email"), None, "ada@example.com"),
            (Some("email"), Some("id:"), "id:ada@example.com"),
        ] {
            assert_eq!(name(claim, prefix, &claims).as_deref(), Some(expected));
        }
    }

    #[test]
    fn an_address_counts_unless_the_issuer_doubts_it() {
        for verified in [json!(true), json!(false), json!("true"), Value::Null] {
            let claims =
                json!({ "sub": "u1", "email": "ada@example.com", "email_verified": verified });
            assert_eq!(
                name(Some("email"), None, &claims).is_some(),
                verified == json!(true),
                "{verified}"
            );
            assert!(name(None, None, &claims).is_some());
        }
    }

    #[test]
    fn the_subject_never_replaces_a_bad_name() {
        let long = json!("a".repeat(MAX_LENGTH + 1));
        for login in
            [Value::Null, json!(7), json!(["ada"]), json!(""), json!("ada "), json!("a\nb"), long]
        {
            assert_eq!(
                name(Some("login"), None, &json!({ "sub": "u1", "login": login })),
                None,
                "{login}"
            );
        }
    }
}
