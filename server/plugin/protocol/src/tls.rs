//! Mutual TLS between a host and a plugin, which go-plugin calls AutoMTLS.
//!
//! Each side creates a certificate for the life of one plugin process and sends it to the other
//! one: the host in a variable, the plugin in the handshake. So no authority is needed: a peer is
//! trusted if it presents exactly this certificate and proves that it has the key.

use std::fmt;
use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, STANDARD_NO_PAD};
use rcgen::{
    CertificateParams, DnType, ExtendedKeyUsagePurpose, KeyPair, KeyUsagePurpose,
    PKCS_ECDSA_P256_SHA256,
};
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::{CryptoProvider, aws_lc_rs, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, PrivatePkcs8KeyDer, ServerName, UnixTime};
use rustls::server::danger::{ClientCertVerified, ClientCertVerifier};
use rustls::version::TLS13;
use rustls::{
    ClientConfig, DigitallySignedStruct, DistinguishedName, ServerConfig, SignatureScheme,
};

/// The name in all certificates. Go checks it.
const NAME: &str = "localhost";

/// The certificate of a host or a plugin, as its peer receives it.
#[derive(Clone, PartialEq, Eq)]
pub struct Certificate(CertificateDer<'static>);

impl Certificate {
    /// Reads the first certificate in a PEM text.
    pub fn from_pem(text: &str) -> Result<Self, InvalidCertificate> {
        CertificateDer::from_pem_slice(text.as_bytes()).map(Self).map_err(|_| InvalidCertificate)
    }

    /// Writes the certificate as PEM, the format of the variable for the host's certificate.
    pub fn to_pem(&self) -> String {
        let text = STANDARD.encode(&self.0);
        let mut rest = text.as_str();
        let mut lines = String::new();
        while !rest.is_empty() {
            let (line, next) = rest.split_at(rest.len().min(64));
            lines.extend([line, "\n"]);
            rest = next;
        }
        format!("-----BEGIN CERTIFICATE-----\n{lines}-----END CERTIFICATE-----\n")
    }

    pub(crate) fn from_base64(text: &str) -> Result<Self, InvalidCertificate> {
        STANDARD_NO_PAD.decode(text).map(|der| Self(der.into())).map_err(|_| InvalidCertificate)
    }

    pub(crate) fn to_base64(&self) -> String {
        STANDARD_NO_PAD.encode(&self.0)
    }
}

impl fmt::Debug for Certificate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Certificate({} bytes)", self.0.len())
    }
}

/// A text does not contain a certificate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the text does not contain a certificate")]
pub struct InvalidCertificate;

/// Certificates or TLS settings could not be created.
#[derive(Debug, thiserror::Error)]
#[error("failed to set up TLS: {0}")]
pub struct TlsError(String);

impl From<rcgen::Error> for TlsError {
    fn from(error: rcgen::Error) -> Self {
        Self(error.to_string())
    }
}

impl From<rustls::Error> for TlsError {
    fn from(error: rustls::Error) -> Self {
        Self(error.to_string())
    }
}

/// The certificate and the private key of a host or a plugin.
pub struct Identity {
    certificate: Certificate,
    key: PrivatePkcs8KeyDer<'static>,
}

impl fmt::Debug for Identity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Identity").field("certificate", &self.certificate).finish_non_exhaustive()
    }
}

impl Identity {
    /// Creates a new key and a certificate for it, which peers in Go accept too.
    pub fn generate() -> Result<Self, TlsError> {
        let key = KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256)?;
        let mut parameters = CertificateParams::new([NAME.to_owned()])?;
        parameters.distinguished_name.push(DnType::CommonName, NAME);
        parameters.key_usages = vec![KeyUsagePurpose::DigitalSignature];
        parameters.extended_key_usages =
            vec![ExtendedKeyUsagePurpose::ClientAuth, ExtendedKeyUsagePurpose::ServerAuth];
        let certificate = parameters.self_signed(&key)?;
        Ok(Self {
            certificate: Certificate(certificate.der().clone()),
            key: key.serialize_der().into(),
        })
    }

    /// The certificate to send to the peer.
    pub fn certificate(&self) -> &Certificate {
        &self.certificate
    }

    /// TLS settings of a plugin that accepts one host only.
    pub fn server_config(&self, host: &Certificate) -> Result<ServerConfig, TlsError> {
        let provider = Arc::new(aws_lc_rs::default_provider());
        let verifier =
            Arc::new(PeerVerifier { peer: host.clone(), provider: Arc::clone(&provider) });
        let config =
            ServerConfig::builder_with_provider(provider).with_protocol_versions(&[&TLS13])?;
        let (chain, key) = self.chain_and_key();
        let mut config = config.with_client_cert_verifier(verifier).with_single_cert(chain, key)?;
        config.alpn_protocols = vec![b"h2".to_vec()];
        Ok(config)
    }

    /// TLS settings of a host that connects to one plugin only. Use `localhost` as the name of the
    /// server.
    pub fn client_config(&self, plugin: &Certificate) -> Result<ClientConfig, TlsError> {
        let provider = Arc::new(aws_lc_rs::default_provider());
        let verifier =
            Arc::new(PeerVerifier { peer: plugin.clone(), provider: Arc::clone(&provider) });
        let config =
            ClientConfig::builder_with_provider(provider).with_protocol_versions(&[&TLS13])?;
        let config = config.dangerous().with_custom_certificate_verifier(verifier);
        let (chain, key) = self.chain_and_key();
        let mut config = config.with_client_auth_cert(chain, key)?;
        config.alpn_protocols = vec![b"h2".to_vec()];
        Ok(config)
    }

    fn chain_and_key(&self) -> (Vec<CertificateDer<'static>>, PrivateKeyDer<'static>) {
        (vec![self.certificate.0.clone()], self.key.clone_key().into())
    }
}

/// Accepts exactly one certificate.
///
/// The usual verification of chains would reject the certificates of go-plugin, which are marked as
/// authorities.
#[derive(Debug)]
struct PeerVerifier {
    peer: Certificate,
    provider: Arc<CryptoProvider>,
}

impl PeerVerifier {
    fn compare(&self, presented: &CertificateDer<'_>) -> Result<(), rustls::Error> {
        if *presented == self.peer.0 {
            return Ok(());
        }
        Err(rustls::Error::General(
            "the peer presented another certificate than it announced".to_owned(),
        ))
    }
}

impl ServerCertVerifier for PeerVerifier {
    fn verify_server_cert(
        &self,
        presented: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: &ServerName<'_>,
        _: &[u8],
        _: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        self.compare(presented).map(|()| ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        verify_tls12_signature(
            message,
            certificate,
            signature,
            &self.provider.signature_verification_algorithms,
        )
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        verify_tls13_signature(
            message,
            certificate,
            signature,
            &self.provider.signature_verification_algorithms,
        )
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.provider.signature_verification_algorithms.supported_schemes()
    }
}

impl ClientCertVerifier for PeerVerifier {
    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        &[]
    }

    fn verify_client_cert(
        &self,
        presented: &CertificateDer<'_>,
        _: &[CertificateDer<'_>],
        _: UnixTime,
    ) -> Result<ClientCertVerified, rustls::Error> {
        self.compare(presented).map(|()| ClientCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        ServerCertVerifier::verify_tls12_signature(self, message, certificate, signature)
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        ServerCertVerifier::verify_tls13_signature(self, message, certificate, signature)
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        ServerCertVerifier::supported_verify_schemes(self)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use rustls::{ClientConnection, ServerConnection};
    use std::io::Cursor;

    /// Runs a TLS handshake in memory.
    fn connect(
        host: &Identity,
        expected_host: &Certificate,
        plugin: &Identity,
    ) -> Result<(), rustls::Error> {
        let server = plugin.server_config(expected_host).unwrap();
        let client = host.client_config(plugin.certificate()).unwrap();
        let mut client =
            ClientConnection::new(Arc::new(client), ServerName::try_from(NAME).unwrap()).unwrap();
        let mut server = ServerConnection::new(Arc::new(server)).unwrap();
        for _ in 0..4 {
            let mut sent = Vec::new();
            client.write_tls(&mut sent).unwrap();
            server.read_tls(&mut Cursor::new(sent)).unwrap();
            server.process_new_packets()?;
            let mut sent = Vec::new();
            server.write_tls(&mut sent).unwrap();
            client.read_tls(&mut Cursor::new(sent)).unwrap();
            client.process_new_packets()?;
        }
        assert!(!client.is_handshaking() && !server.is_handshaking());
        assert_eq!(client.alpn_protocol(), Some(&b"h2"[..]));
        Ok(())
    }

    #[test]
    fn only_the_announced_peer_is_accepted() {
        let [host, plugin, other] = [(); 3].map(|()| Identity::generate().unwrap());
        assert_eq!(connect(&host, host.certificate(), &plugin), Ok(()));
        assert!(connect(&other, host.certificate(), &plugin).is_err());
    }

    #[test]
    fn a_certificate_without_its_key_is_rejected() {
        let [host, plugin, thief] = [(); 3].map(|()| Identity::generate().unwrap());
        let thief = Identity { certificate: host.certificate().clone(), ..thief };
        // rustls notices it when the settings are created.
        assert!(thief.client_config(plugin.certificate()).is_err());
    }

    #[test]
    fn certificates_are_sent_as_pem_and_as_base64() {
        let identity = Identity::generate().unwrap();
        let certificate = identity.certificate();
        assert_eq!(Certificate::from_pem(&certificate.to_pem()).as_ref(), Ok(certificate));
        assert_eq!(Certificate::from_base64(&certificate.to_base64()).as_ref(), Ok(certificate));
        assert_eq!(Certificate::from_pem("no certificate"), Err(InvalidCertificate));
    }
}
