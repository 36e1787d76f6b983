//! Trusts the private authority of a collector. The library does not read
//! `OTEL_EXPORTER_OTLP_CERTIFICATE`.

use std::time::Duration;

use reqwest::Certificate;
use reqwest::blocking::Client;

use crate::settings::InvalidSettings;

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Authority {
    /// The variable that names the file.
    variable: &'static str,
    file: String,
}

impl Authority {
    pub(crate) fn read(variable: &dyn Fn(&str) -> Option<String>) -> Option<Self> {
        let files = ["OTEL_EXPORTER_OTLP_TRACES_CERTIFICATE", "OTEL_EXPORTER_OTLP_CERTIFICATE"];
        files.into_iter().find_map(|name| Some(Self { variable: name, file: variable(name)? }))
    }

    /// A client that trusts the certificates in the file, in addition to those of the system.
    /// It needs the timeout because the library only applies that to its own client.
    pub(crate) fn client(&self, timeout: Duration) -> Result<Client, InvalidSettings> {
        // The value is not repeated, since it may be the content of a file with a key instead of
        // its path.
        let invalid =
            |reason: &str| InvalidSettings(format!("the file in {} {reason}", self.variable));
        let pem = std::fs::read(&self.file)
            .map_err(|error| invalid(&format!("cannot be read: {error}")))?;
        let certificates =
            Certificate::from_pem_bundle(&pem).ok().filter(|certificates| !certificates.is_empty());
        let certificates =
            certificates.ok_or_else(|| invalid("must contain certificates in PEM format"))?;
        let builder = Client::builder().timeout(timeout).tls_certs_merge(certificates);
        // A blocking client cannot be built on a thread of a Tokio runtime.
        let built = std::thread::spawn(move || builder.build()).join();
        built
            .ok()
            .and_then(Result::ok)
            .ok_or_else(|| invalid("has a certificate that cannot be used"))
    }
}
