//! Certificates for servers and clients of the tests.

use rcgen::{
    BasicConstraints, Certificate, CertificateParams, CertifiedIssuer, DnType, IsCa, KeyPair,
};

/// A private authority, and a certificate of it for `127.0.0.1`.
pub struct Identity {
    pub authority: CertifiedIssuer<'static, KeyPair>,
    pub certificate: Certificate,
    pub key: KeyPair,
}

impl Identity {
    /// # Panics
    ///
    /// If the system has no random numbers.
    #[allow(clippy::unwrap_used, reason = "test support fails the test")]
    pub fn generate() -> Self {
        let mut parameters = CertificateParams::default();
        parameters.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        parameters.distinguished_name.push(DnType::CommonName, "private authority");
        let authority =
            CertifiedIssuer::self_signed(parameters, KeyPair::generate().unwrap()).unwrap();
        let key = KeyPair::generate().unwrap();
        let certificate = CertificateParams::new(["127.0.0.1".to_owned()])
            .unwrap()
            .signed_by(&key, &authority)
            .unwrap();
        Self { authority, certificate, key }
    }
}
