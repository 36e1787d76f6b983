//! Signs users of the portal in at an OpenID Connect issuer, by the authorization code flow with
//! PKCE.
//!
//! The hub is the issuer's client, so that the portal needs no library, no client secret and no
//! requests to other sites. It stores nothing: the portal keeps state, verifier and nonce between
//! the steps, and any replica can serve each step.

mod issuer;
mod session;
mod transport;

pub(crate) use self::issuer::is_issuer_url;

use self::issuer::Issuer;
use self::session::{SessionCheck, Tokens};
use self::transport::TransportError;
use crate::settings::Settings;
use crate::tenants::UserNameRule;
use counterpart_identity::TokenVerifier;
use counterpart_process::Failure;
use hub::types::{Login, Session, SignInAttempt, SignInCode};
use oauth2::basic::{
    BasicErrorResponse, BasicRevocationErrorResponse, BasicTokenIntrospectionResponse,
};
use oauth2::{
    AuthorizationCode, ClientId, ClientSecret, CsrfToken, EndpointNotSet, EndpointSet,
    PkceCodeChallenge, PkceCodeVerifier, RedirectUrl, RefreshToken, RequestTokenError,
    StandardRevocableToken,
};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A client that knows the endpoints for authorization and for tokens.
type Client = oauth2::Client<
    BasicErrorResponse,
    Tokens,
    BasicTokenIntrospectionResponse,
    StandardRevocableToken,
    BasicRevocationErrorResponse,
    EndpointSet,
    EndpointNotSet,
    EndpointNotSet,
    EndpointNotSet,
    EndpointSet,
>;

/// Why the issuer cannot be asked, or has not decided. No text contains a token or a secret.
#[derive(Debug)]
pub(crate) enum SignInError {
    NotConfigured(&'static str),
    /// The reason is for the log.
    Unavailable(String),
    /// The file with the client's secret cannot be read.
    Secret(Failure),
}

/// Why the user gets no session. The text is for the user.
#[derive(Debug)]
pub(crate) struct Rejection(pub(crate) String);

/// The three steps of signing in. Clones share what they know about the issuer.
#[derive(Clone)]
pub(crate) struct SignInFlow(Option<Arc<Registration>>);

/// The hub as a client of its issuer.
struct Registration {
    issuer: Issuer,
    client_id: String,
    secret_file: Option<PathBuf>,
    scopes: Vec<String>,
    check: SessionCheck,
    kubectl_client_id: Option<String>,
}

impl SignInFlow {
    pub(crate) fn new(settings: &Settings, verifier: TokenVerifier) -> Result<Self, Failure> {
        if !is_issuer_url(&settings.expected.issuer) {
            let has_client =
                settings.oidc_client_id.is_some() || settings.kubectl_client_id.is_some();
            if has_client || settings.oidc_client_secret_file.is_some() {
                let message = "an OpenID Connect client needs an `https://` URL as \
                               COUNTERPART_JWT_ISSUER (--jwt-issuer)";
                return Err(Failure::new(message));
            }
            return Ok(Self(None));
        }
        if let Some(file) = &settings.oidc_client_secret_file {
            parse_secret(file, std::fs::read(file))?;
        }
        let client_id = settings.oidc_client_id.as_ref().unwrap_or(&settings.expected.audience);
        // A credential plugin sends the ID token, whose audience is its client, and users must not
        // get the secret.
        let suits_kubectl =
            *client_id == settings.expected.audience && settings.oidc_client_secret_file.is_none();
        let names = UserNameRule::new(settings);
        Ok(Self(Some(Arc::new(Registration {
            issuer: Issuer::new(&settings.expected.issuer, settings.limits.request_timeout)?,
            client_id: client_id.clone(),
            secret_file: settings.oidc_client_secret_file.clone(),
            scopes: scopes(settings),
            check: SessionCheck::new(verifier, client_id.clone(), names),
            kubectl_client_id: settings
                .kubectl_client_id
                .clone()
                .or_else(|| suits_kubectl.then(|| client_id.clone())),
        }))))
    }

    /// `origin` is where the portal is, and has to be the same for [`complete`](Self::complete).
    pub(crate) async fn begin(&self, origin: &str) -> Result<SignInAttempt, SignInError> {
        let own = self.registration()?;
        let client = own.client().await?.set_redirect_uri(redirect_url(origin)?);
        let scopes = own.issuer.configuration().await?.supported(&own.scopes);
        let (challenge, verifier) = PkceCodeChallenge::new_random_sha256();
        let nonce = CsrfToken::new_random().into_secret();
        let request = client
            .authorize_url(CsrfToken::new_random)
            .add_scopes(scopes)
            .set_pkce_challenge(challenge);
        let (url, state) = request.add_extra_param("nonce", nonce.clone()).url();
        Ok(SignInAttempt {
            authorization_url: url.into(),
            state: state.into_secret(),
            verifier: verifier.into_secret(),
            nonce,
        })
    }

    pub(crate) async fn complete(
        &self,
        origin: &str,
        SignInCode { code, verifier, nonce }: SignInCode,
    ) -> Result<Result<Session, Rejection>, SignInError> {
        let own = self.registration()?;
        let client = own.client().await?.set_redirect_uri(redirect_url(origin)?);
        let request = client.exchange_code(AuthorizationCode::new(code));
        let request = request.set_pkce_verifier(PkceCodeVerifier::new(verifier));
        match request.request_async(own.issuer.transport()).await {
            Ok(tokens) => Ok(own.check.first_session(tokens, &nonce).await),
            Err(error) => rejection(error).map(Err),
        }
    }

    pub(crate) async fn renew(
        &self,
        refresh_token: String,
    ) -> Result<Result<Session, Rejection>, SignInError> {
        let own = self.registration()?;
        let client = own.client().await?;
        let refresh_token = RefreshToken::new(refresh_token);
        let response = client
            .exchange_refresh_token(&refresh_token)
            .request_async(own.issuer.transport())
            .await;
        match response {
            Ok(tokens) => Ok(own.check.next_session(tokens, refresh_token.into_secret()).await),
            Err(error) => rejection(error).map(Err),
        }
    }

    /// How a credential plugin of `kubectl` signs in; `None` without a client that users may know
    /// completely.
    pub(crate) async fn kubectl_login(&self) -> Option<Login> {
        let own = self.0.as_deref()?;
        let client = own.kubectl_client_id.clone()?;
        let scopes = match own.issuer.configuration().await {
            Ok(configuration) => {
                configuration.supported(&own.scopes).into_iter().map(String::from).collect()
            }
            // A kubeconfig with the user's present token needs no issuer, so its failure must not
            // prevent that.
            Err(_) => own.scopes.clone(),
        };
        Some(Login { issuer: own.issuer.url().to_owned(), client, scopes })
    }

    fn registration(&self) -> Result<&Registration, SignInError> {
        self.0.as_deref().ok_or(SignInError::NotConfigured("this hub has no OpenID Connect issuer"))
    }
}

impl Registration {
    async fn client(&self) -> Result<Client, SignInError> {
        let configuration = self.issuer.configuration().await?;
        let client: Client = oauth2::Client::new(ClientId::new(self.client_id.clone()))
            .set_auth_uri(configuration.authorization_endpoint.clone())
            .set_token_uri(configuration.token_endpoint.clone())
            .set_auth_type(configuration.auth_type());
        let Some(file) = &self.secret_file else { return Ok(client) };
        // It is read each time, so that a new secret needs no restart.
        let secret =
            parse_secret(file, tokio::fs::read(file).await).map_err(SignInError::Secret)?;
        Ok(client.set_client_secret(secret))
    }
}

/// The scopes of the settings, always with `openid`.
pub(crate) fn scopes(settings: &Settings) -> Vec<String> {
    let others = settings.oidc_scopes.iter().map(String::as_str).filter(|scope| *scope != "openid");
    std::iter::once("openid").chain(others).map(str::to_owned).collect()
}

fn parse_secret(file: &Path, content: std::io::Result<Vec<u8>>) -> Result<ClientSecret, Failure> {
    let text = content.and_then(|bytes| counterpart_files::decode_text(&bytes));
    match text.map_err(|error| Failure::in_file(file, &error))?.trim() {
        "" => Err(Failure::new(format!("`{}`: the secret of the client is empty", file.display()))),
        secret => Ok(ClientSecret::new(secret.to_owned())),
    }
}

/// A caller can choose the origin, but the issuer only redirects to addresses that are registered
/// there.
fn redirect_url(origin: &str) -> Result<RedirectUrl, SignInError> {
    RedirectUrl::new(format!("{origin}/"))
        .map_err(|_| SignInError::NotConfigured("the request names no valid address of the hub"))
}

/// Tells a decision of the issuer from its failure. Descriptions and bodies are dropped, since they
/// can contain tokens.
fn rejection(
    error: RequestTokenError<TransportError, BasicErrorResponse>,
) -> Result<Rejection, SignInError> {
    match error {
        RequestTokenError::ServerResponse(response) => Ok(Rejection(format!(
            "the issuer responds with the error `{:.64}`",
            response.error().as_ref()
        ))),
        RequestTokenError::Request(error) => Err(error.into()),
        RequestTokenError::Parse(..) => Err(SignInError::Unavailable(
            "the response of the token endpoint is invalid".to_owned(),
        )),
        RequestTokenError::Other(reason) => Err(SignInError::Unavailable(reason)),
    }
}

impl From<TransportError> for SignInError {
    fn from(error: TransportError) -> Self {
        Self::Unavailable(error.to_string())
    }
}
