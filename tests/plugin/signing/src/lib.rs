//! Signs files like Cosign, with a certificate authority and logs that exist in memory only.
//!
//! A Sigstore bundle proves more than a signature: the signer's certificate was issued by an
//! authority and recorded in a certificate log, and the signature was recorded in a second log at a
//! time when the certificate was valid. [`Authority`] creates all of this, and the trust root
//! against which such a bundle is verified. [`release`] packs signed files, and [`server`]
//! publishes them.

#![expect(clippy::missing_panics_doc, reason = "a test fails by a panic")]

mod der;
mod log;
pub mod release;
pub mod server;

use std::time::SystemTime;

use aws_lc_rs::digest::{SHA256, digest};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use rcgen::{
    BasicConstraints, Certificate, CertificateParams, CertifiedIssuer, CustomExtension,
    DistinguishedName, DnType, ExtendedKeyUsagePurpose, IsCa, KeyPair, KeyUsagePurpose,
    PKCS_ECDSA_P256_SHA256, PublicKeyData, SanType, SigningKey, date_time_ymd,
};
use serde_json::{Value, json};

use log::Log;

/// The extension in which Fulcio records who has authenticated the signer.
const ISSUER_EXTENSION: &[u64] = &[1, 3, 6, 1, 4, 1, 57264, 1, 8];
/// The extension that proves that a certificate was logged (RFC 6962).
const LOGGED_EXTENSION: &[u64] = &[1, 3, 6, 1, 4, 1, 11129, 2, 4, 2];

/// The person or workflow that signs.
#[derive(Debug, Clone, Copy)]
pub struct Signer<'s> {
    /// An email address, or the URI of a workflow.
    pub identity: &'s str,
    /// URL of the service that has authenticated the signer.
    pub issuer: &'s str,
}

/// A certificate authority with its logs. Each one has new keys, so none accepts the signatures of
/// another.
#[derive(Debug)]
pub struct Authority {
    root: CertifiedIssuer<'static, KeyPair>,
    certificates: Log,
    signatures: Log,
}

impl Authority {
    /// Generates the keys of the authority and of its logs.
    #[expect(clippy::new_without_default, reason = "each authority is different")]
    pub fn new() -> Self {
        let mut parameters = parameters();
        parameters.distinguished_name.push(DnType::CommonName, "Authority for tests");
        parameters.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        parameters.key_usages = vec![KeyUsagePurpose::KeyCertSign];
        let root =
            CertifiedIssuer::self_signed(parameters, new_key()).expect("the parameters are valid");
        Self { root, certificates: Log::new(), signatures: Log::new() }
    }

    /// The trust root of this authority, in the format of Sigstore's `trusted_root.json`.
    pub fn trust_root(&self) -> String {
        let certificate = json!({ "rawBytes": BASE64_STANDARD.encode(self.root.der()) });
        let authority = json!({
            "uri": "https://authority.test",
            "certChain": { "certificates": [certificate] },
            "validFor": { "start": "2020-01-01T00:00:00Z" },
        });
        let root = json!({
            "mediaType": "application/vnd.dev.sigstore.trustedroot+json;version=0.1",
            "tlogs": [self.signatures.trusted("https://signatures.test")],
            "certificateAuthorities": [authority],
            "ctlogs": [self.certificates.trusted("https://certificates.test")],
            "timestampAuthorities": [],
        });
        format!("{root:#}\n")
    }

    /// Signs a file, and returns its Sigstore bundle.
    pub fn sign(&self, file: &[u8], signer: Signer<'_>) -> String {
        self.sign_at(file, signer, SystemTime::now())
    }

    /// Signs a file, and logs the signature with the given time. Certificates are valid from 2020
    /// to 2048.
    pub fn sign_at(&self, file: &[u8], signer: Signer<'_>, time: SystemTime) -> String {
        let key = new_key();
        let certificate = self.certificate(&key, signer);
        let signature = key.sign(file).expect("the key can sign");
        let hash = sha256(file);
        let body = json!({
            "apiVersion": "0.0.1",
            "kind": "hashedrekord",
            "spec": {
                "data": { "hash": { "algorithm": "sha256", "value": hex(&hash) } },
                "signature": {
                    "content": BASE64_STANDARD.encode(&signature),
                    "publicKey": { "content": BASE64_STANDARD.encode(pem(&certificate)) },
                },
            },
        });
        let bundle = json!({
            "mediaType": "application/vnd.dev.sigstore.bundle.v0.3+json",
            "verificationMaterial": {
                "certificate": { "rawBytes": BASE64_STANDARD.encode(certificate.der()) },
                "tlogEntries": [self.signatures.record(&body.to_string(), time)],
            },
            "messageSignature": {
                "messageDigest": { "algorithm": "SHA2_256", "digest": BASE64_STANDARD.encode(hash) },
                "signature": BASE64_STANDARD.encode(&signature),
            },
        });
        format!("{bundle:#}\n")
    }

    /// Signs a file, and returns a bundle as Cosign 2 writes it without `--new-bundle-format`.
    pub fn sign_in_old_format(&self, file: &[u8], signer: Signer<'_>) -> String {
        let bundle: Value =
            serde_json::from_str(&self.sign(file, signer)).expect("the bundle is JSON");
        let entry = &bundle["verificationMaterial"]["tlogEntries"][0];
        let text = |value: &Value| value.as_str().expect("the value is a string").to_owned();
        let number = |name: &str| text(&entry[name]).parse::<u64>().expect("the value is a number");
        let bytes =
            |value: &Value| BASE64_STANDARD.decode(text(value)).expect("the value is Base64");
        let body: Value =
            serde_json::from_slice(&bytes(&entry["canonicalizedBody"])).expect("the body is JSON");
        let old = json!({
            "base64Signature": bundle["messageSignature"]["signature"],
            "cert": body["spec"]["signature"]["publicKey"]["content"],
            "rekorBundle": {
                "SignedEntryTimestamp": entry["inclusionPromise"]["signedEntryTimestamp"],
                "Payload": {
                    "body": entry["canonicalizedBody"],
                    "integratedTime": number("integratedTime"),
                    "logIndex": number("logIndex"),
                    "logID": hex(&bytes(&entry["logId"]["keyId"])),
                },
            },
        });
        old.to_string()
    }

    fn certificate(&self, key: &KeyPair, signer: Signer<'_>) -> Certificate {
        let identity = signer.identity.try_into().expect("the identity is ASCII");
        let mut parameters = parameters();
        parameters.subject_alt_names = vec![if signer.identity.contains("://") {
            SanType::URI(identity)
        } else {
            SanType::Rfc822Name(identity)
        }];
        parameters.key_usages = vec![KeyUsagePurpose::DigitalSignature];
        parameters.extended_key_usages = vec![ExtendedKeyUsagePurpose::CodeSigning];
        let issuer = der::encode(der::UTF8_STRING, signer.issuer.as_bytes());
        parameters.custom_extensions =
            vec![CustomExtension::from_oid_content(ISSUER_EXTENSION, issuer)];
        // The log signs the certificate as it is without the proof that it was logged.
        let unlogged = parameters.signed_by(key, &self.root).expect("the parameters are valid");
        let proof = self.certificates.certificate_proof(
            der::first_element(unlogged.der()),
            &self.root.key().subject_public_key_info(),
        );
        let proof = der::encode(der::OCTET_STRING, &proof);
        parameters
            .custom_extensions
            .push(CustomExtension::from_oid_content(LOGGED_EXTENSION, proof));
        parameters.signed_by(key, &self.root).expect("the parameters are valid")
    }
}

fn parameters() -> CertificateParams {
    let mut parameters = CertificateParams::default();
    parameters.not_before = date_time_ymd(2020, 1, 1);
    parameters.not_after = date_time_ymd(2048, 1, 1);
    parameters.distinguished_name = DistinguishedName::new();
    parameters
}

fn new_key() -> KeyPair {
    KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256).expect("the system has random numbers")
}

fn pem(certificate: &Certificate) -> String {
    let text = BASE64_STANDARD.encode(certificate.der());
    let lines: Vec<_> = text.as_bytes().chunks(64).map(String::from_utf8_lossy).collect();
    format!("-----BEGIN CERTIFICATE-----\n{}\n-----END CERTIFICATE-----\n", lines.join("\n"))
}

/// The SHA-256 digest of some bytes.
pub fn sha256(bytes: &[u8]) -> [u8; 32] {
    digest(&SHA256, bytes).as_ref().try_into().expect("the digest has 32 bytes")
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect::<Vec<_>>().concat()
}
