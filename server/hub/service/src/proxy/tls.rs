//! Verifies providers at `https://` addresses.

use counterpart_process::Failure;
use rustls::ClientConfig;
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject;
use rustls_platform_verifier::Verifier;
use std::path::Path;
use std::sync::Arc;

/// Trusts the authorities of the system, and those in a PEM file.
pub(super) fn client_config(authorities: Option<&Path>) -> Result<ClientConfig, Failure> {
    let own = authorities.map(read_authorities).transpose()?.unwrap_or_default();
    let algorithms = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
    let verifier = Verifier::new_with_extra_roots(own, algorithms.clone()).map_err(|error| {
        Failure::new(format!("the authorities of providers cannot be used: {error}"))
    })?;
    let builder =
        ClientConfig::builder_with_provider(algorithms).with_safe_default_protocol_versions()?;
    // rustls calls every verifier but its own dangerous. This one checks the chain and the name as
    // usual.
    Ok(builder
        .dangerous()
        .with_custom_certificate_verifier(Arc::new(verifier))
        .with_no_client_auth())
}

pub(crate) fn read_authorities(path: &Path) -> Result<Vec<CertificateDer<'static>>, Failure> {
    let text = counterpart_files::read_pem(path).map_err(|error| Failure::in_file(path, &error))?;
    let certificates: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(text.as_bytes()).collect();
    // The error of the parser can quote the file, which may be a key by mistake.
    let certificates = certificates.ok().filter(|certificates| !certificates.is_empty());
    certificates.ok_or_else(|| {
        Failure::new(format!("`{}` is not a PEM file with certificates", path.display()))
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_file_without_certificates_is_an_error() {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, "not a certificate\n").unwrap();
        let error = super::client_config(Some(file.path())).unwrap_err().to_string();
        assert!(error.ends_with("is not a PEM file with certificates"), "{error}");
    }
}
