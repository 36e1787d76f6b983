//! How to reach a SpiceDB server.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use counterpart_process::with_causes;
use spicedb::grpc::tonic::transport::{Certificate, Channel, ClientTlsConfig, Endpoint, Uri};

use crate::client::Error;

/// A connection without any response for this long is tested, and replaced if it stays silent.
const KEEP_ALIVE: Duration = Duration::from_secs(10);

/// The address of a SpiceDB server, and its credentials.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Options {
    url: Uri,
    token_file: PathBuf,
    authority_file: Option<PathBuf>,
    pub(crate) timeout: Duration,
    pub(crate) installation: Option<Arc<str>>,
}

impl Options {
    /// Takes the address of the gRPC interface, such as `https://spicedb.example.com:50051`, and
    /// the file with the preshared key. The error does not repeat the URL, which might contain a
    /// key.
    pub fn new(url: &str, token_file: impl Into<PathBuf>) -> Result<Self, &'static str> {
        let url = url
            .parse::<Uri>()
            .ok()
            .filter(|url| matches!(url.scheme_str(), Some("http" | "https")));
        let url = url.ok_or("is not a URL that begins with `https://` or `http://`")?;
        let has_user = url.authority().is_some_and(|authority| authority.as_str().contains('@'));
        if has_user || url.path() != "/" || url.query().is_some() {
            return Err("may only contain a host and a port");
        }
        let timeout = Duration::from_secs(5);
        Ok(Self {
            url,
            token_file: token_file.into(),
            authority_file: None,
            timeout,
            installation: None,
        })
    }

    /// Trusts the certificates in this PEM file instead of those of the system. Fails for an
    /// `http://` address.
    pub fn authority_file(self, path: impl Into<PathBuf>) -> Result<Self, &'static str> {
        if self.is_secure() {
            Ok(Self { authority_file: Some(path.into()), ..self })
        } else {
            Err("has no effect without TLS; use an `https://` address")
        }
    }

    /// Limits the duration of a check, and of each other call. The default is 5 seconds.
    #[must_use]
    pub fn timeout(self, timeout: Duration) -> Self {
        Self { timeout, ..self }
    }

    /// Refuses a SpiceDB that was used with another name than this one, which identifies the
    /// database.
    #[must_use]
    pub fn installation(self, name: &str) -> Self {
        Self { installation: Some(name.into()), ..self }
    }

    fn is_secure(&self) -> bool {
        self.url.scheme_str() == Some("https")
    }

    pub(crate) fn url(&self) -> String {
        self.url.to_string().trim_end_matches('/').to_owned()
    }

    pub(crate) fn read_token(&self) -> Result<String, Error> {
        let text = read(&self.token_file)?;
        let token = text.trim();
        if token.is_empty()
            || !token.chars().all(|character| character == ' ' || character.is_ascii_graphic())
        {
            let path = self.token_file.display();
            return Err(Error::new(format!(
                "`{path}` must contain the SpiceDB token as a single line of ASCII text"
            )));
        }
        Ok(token.to_owned())
    }

    /// The channel connects when it is used, and again after each failure.
    pub(crate) fn channel(&self) -> Result<Channel, Error> {
        let failed = |error: &dyn std::error::Error| {
            Error::new(format!("SpiceDB at {}: {}", self.url(), with_causes(error)))
        };
        let endpoint = match &self.authority_file {
            None => spicedb::grpc::endpoint(self.url()).map_err(|error| failed(&error))?,
            Some(path) => {
                let tls = ClientTlsConfig::new().ca_certificate(read_authority(path)?);
                Endpoint::from(self.url.clone()).tls_config(tls).map_err(|error| failed(&error))?
            }
        };
        let endpoint =
            endpoint.http2_keep_alive_interval(KEEP_ALIVE).keep_alive_timeout(self.timeout);
        Ok(endpoint.connect_timeout(self.timeout).connect_lazy())
    }
}

fn read_authority(path: &Path) -> Result<Certificate, Error> {
    let text = read(path)?;
    if text.contains("-----BEGIN CERTIFICATE-----") {
        Ok(Certificate::from_pem(text))
    } else {
        Err(Error::new(format!("`{}` contains no PEM certificates", path.display())))
    }
}

fn read(path: &Path) -> Result<String, Error> {
    counterpart_files::read_text(path)
        .map_err(|error| Error::new(format!("`{}`: {error}", path.display())))
}
