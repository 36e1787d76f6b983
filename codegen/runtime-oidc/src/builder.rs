//! The settings of an [`Oidc`], and the wait for its first keys.

use crate::oidc::Oidc;
use crate::verification::discovery::{KeysUrl, PlainHttp, fetch_key_set, fetch_keys};
use crate::verification::{InvalidKeys, KeyFormat, Policy, RequiredClaim, TokenType, Verifier};
use std::fmt;
use std::time::Duration;

/// The largest header section that `serve` accepts, so that any token in it can be verified.
const MAX_LENGTH: usize = 64 << 10;

const FIRST_RETRY: Duration = Duration::from_millis(250);
const LONGEST_RETRY: Duration = Duration::from_secs(5);

/// The settings of an [`Oidc`]. Created by [`Oidc::builder`].
#[derive(Debug, Clone)]
#[must_use = "call `start` or `for_tests` to get an `Oidc`"]
pub struct OidcBuilder {
    pub(crate) policy: Policy,
    pub(crate) roles_pointer: Option<String>,
    pub(crate) requires_scope_or_role: bool,
    /// `None` if discovery finds the keys.
    keys_url: Option<KeysUrl>,
    plain_http: PlainHttp,
}

impl OidcBuilder {
    pub(crate) fn new(issuer: String, audience: String) -> Self {
        let policy = Policy { max_length: MAX_LENGTH, ..Policy::new(issuer, audience) };
        Self {
            policy,
            roles_pointer: None,
            requires_scope_or_role: false,
            keys_url: None,
            plain_http: PlainHttp::Loopback,
        }
    }

    /// Fetches the keys from this JSON Web Key Set (JWKS) URL, without discovery. Use it if your
    /// service can't reach the issuer at the URL in `iss`. The issuer's discovery document lists
    /// the public form of this URL as `jwks_uri`.
    ///
    /// Tokens must still name the issuer in `iss`, but it's never contacted, so it can be any text.
    /// The keys are refreshed as usual.
    ///
    /// The URL and its redirects must use `https://`, unless the URL's host is `localhost` or a
    /// loopback address, or you call [`allow_insecure_http`](Self::allow_insecure_http).
    ///
    /// Unless the host is a loopback address or `localhost`, the `HTTPS_PROXY`, `HTTP_PROXY` and
    /// `NO_PROXY` environment variables apply. The URL's credentials and query aren't logged.
    #[doc(alias = "jwks_uri", alias = "jwk_set_uri")]
    pub fn keys_from(mut self, url: impl Into<String>) -> Self {
        self.keys_url = Some(KeysUrl(url.into()));
        self
    }

    /// Allows an `http://` URL on any host, for [`keys_from`](Self::keys_from) or else for the
    /// issuer. An `https://` URL still can't redirect to an `http://` one.
    ///
    /// **Anyone who can intercept these requests can forge tokens**, so only use it on a network
    /// that you trust, such as Docker Compose's.
    pub fn allow_insecure_http(mut self) -> Self {
        self.plain_http = PlainHttp::Anywhere;
        self
    }

    /// Reads the caller's [`Roles`](crate::Roles) from the claim at this JSON pointer (RFC 6901),
    /// such as `/realm_access/roles`. Roles never become scopes.
    ///
    /// The claim can be a list of strings or a single string. If it's missing or has another type,
    /// the caller has no roles. Write `~1` for a slash in a claim's name, as in
    /// `/https:~1~1example.com~1roles`.
    pub fn roles_from(mut self, pointer: impl Into<String>) -> Self {
        self.roles_pointer = Some(pointer.into());
        self
    }

    /// Rejects tokens unless this claim is a string with exactly this value. A list that contains
    /// the value doesn't match. Call it again to require several claims.
    ///
    /// Use it if other organizations share your issuer, as in `require_claim("hd", "example.com")`.
    pub fn require_claim(mut self, name: &'static str, value: impl Into<String>) -> Self {
        self.policy.required_claims.push(RequiredClaim::new(name, value));
        self
    }

    /// Rejects tokens that have neither a scope nor a role. Roles only count if you also call
    /// [`roles_from`](Self::roles_from).
    ///
    /// Entra ID issues such tokens to any app in the tenant, even if it was granted nothing. Any
    /// scope satisfies this rule, including `openid`, so it doesn't replace an operation's scopes.
    pub fn require_scope_or_role(mut self) -> Self {
        self.requires_scope_or_role = true;
        self
    }

    /// Accepts another value of the `iss` claim, such as `accounts.google.com`. This doesn't change
    /// where the keys come from; [`keys_from`](Self::keys_from) does.
    pub fn issuer_alias(mut self, alias: impl Into<String>) -> Self {
        self.policy.issuer_aliases.push(alias.into());
        self
    }

    /// Accepts tokens for another audience too, also with
    /// [`client_id_as_audience`](Self::client_id_as_audience). Call it again to accept more.
    ///
    /// Prefer one audience that names your API. A client's ID as an audience also admits that
    /// client's ID tokens, unless you reject them, as this example for Amazon Cognito does:
    ///
    /// ```
    /// # let issuer = "https://cognito-idp.eu-west-1.amazonaws.com/eu-west-1_example";
    /// let settings = counterpart_oidc::Oidc::builder(issuer, "WEB_CLIENT_ID")
    ///     .audience_alias("JOB_CLIENT_ID")
    ///     .client_id_as_audience()
    ///     .require_claim("token_use", "access");
    /// ```
    #[doc(alias = "audiences")]
    pub fn audience_alias(mut self, alias: impl Into<String>) -> Self {
        self.policy.audience_aliases.push(alias.into());
        self
    }

    /// Rejects tokens unless their `typ` header is `at+jwt` (RFC 9068).
    ///
    /// By default, an ID token with the right audience passes too. Many issuers don't set this
    /// header unless you configure them to.
    pub fn require_at_jwt(mut self) -> Self {
        self.policy.token_type = TokenType::AccessToken;
        self
    }

    /// Accepts a token that has no `aud` claim if its `client_id` claim equals the audience or an
    /// [alias](Self::audience_alias).
    ///
    /// Amazon Cognito's access tokens need this. It admits every access token of that client,
    /// whichever API it was requested for, so require a scope on each operation.
    pub fn client_id_as_audience(mut self) -> Self {
        self.policy.client_id_as_audience = true;
        self
    }

    /// Waits for the issuer's keys, and keeps them up to date in a background task.
    ///
    /// While the issuer is unreachable or its response is unusable, this logs each failure and
    /// tries again after at most five seconds. Call it before you bind your port, so that the
    /// service gets no requests until it can admit them. To give up instead, wrap the call in
    /// `tokio::time::timeout`.
    ///
    /// If the issuer's certificate is from a private CA, point `SSL_CERT_FILE` to a PEM file.
    ///
    /// # Errors
    ///
    /// Fails at once if a setting is invalid. The issuer's URL, or the one passed to
    /// [`keys_from`](Self::keys_from), must start with `https://`, unless its host is `localhost`
    /// or a loopback address, or you call [`allow_insecure_http`](Self::allow_insecure_http).
    pub async fn start(self) -> Result<Oidc, InvalidSettings> {
        self.validate()?;

        let mut pause = FIRST_RETRY;
        loop {
            match self.first_keys().await {
                Ok(verifier) => return Ok(Oidc::with_refreshed_keys(self, verifier)),
                Err(reason) => {
                    let help = self.fetch_help();
                    tracing::warn!(%reason, help, "failed to load the issuer's keys; retrying in {pause:?}");
                }
            }
            tokio::time::sleep(pause).await;
            pause = LONGEST_RETRY.min(2 * pause);
        }
    }

    pub(crate) fn validate(&self) -> Result<(), InvalidSettings> {
        let url = self.keys_url.as_ref().map_or(&self.policy.issuer, |url| &url.0);
        if !self.plain_http.allows(url) {
            let setting = if self.keys_url.is_some() { "keys URL" } else { "issuer" };
            let source = self.source_name();
            let hosts = match self.plain_http {
                PlainHttp::Loopback => " on `localhost` or a loopback address",
                PlainHttp::Anywhere => "",
            };
            let help = if PlainHttp::Anywhere.allows(url) {
                "; on a network that you trust, call `allow_insecure_http`"
            } else {
                ""
            };
            return Err(InvalidSettings(format!(
                "invalid {setting} `{source}`: expected an `https://` URL, or an `http://` \
                 URL{hosts}{help}"
            )));
        }
        if self.policy.issuer.is_empty() {
            return Err(InvalidSettings("the issuer is empty".to_owned()));
        }
        if self.policy.audience.is_empty() {
            return Err(InvalidSettings("the audience is empty".to_owned()));
        }
        if self.policy.audience_aliases.iter().any(String::is_empty) {
            return Err(InvalidSettings("an audience alias is empty".to_owned()));
        }
        match &self.roles_pointer {
            Some(pointer) if !pointer.starts_with('/') => Err(InvalidSettings(format!(
                "invalid roles pointer `{pointer}`: expected a JSON pointer such as \
                 `/realm_access/roles`"
            ))),
            _ => Ok(()),
        }
    }

    /// Returns the issuer's current key set.
    pub(crate) async fn fetch_keys(&self) -> Result<Vec<u8>, String> {
        match &self.keys_url {
            Some(KeysUrl(url)) => fetch_key_set(url, self.plain_http).await,
            None => fetch_keys(&self.policy.issuer).await,
        }
    }

    async fn first_keys(&self) -> Result<Verifier, InvalidKeys> {
        let source = self.source_name();
        let bytes = self.fetch_keys().await.map_err(|reason| InvalidKeys::at(&source, &reason))?;
        Verifier::new(source, KeyFormat::Jwks, &bytes)
    }

    /// Returns advice on the likeliest mistake when the first keys don't load.
    fn fetch_help(&self) -> &'static str {
        if self.keys_url.is_some() {
            "`keys_from` needs the URL that the issuer's discovery document lists as `jwks_uri`"
        } else {
            "if the issuer's address differs from its tokens' `iss` claim, use `keys_from`"
        }
    }

    /// Returns the keys URL, or else the issuer's, as messages show it.
    fn source_name(&self) -> String {
        self.keys_url.as_ref().map_or_else(|| self.policy.issuer.clone(), KeysUrl::to_string)
    }
}

/// The error for a setting that can never work, such as a remote `http://` issuer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvalidSettings(String);

impl fmt::Display for InvalidSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for InvalidSettings {}
