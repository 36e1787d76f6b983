//! Logs of certificates (RFC 6962) and of signatures (Rekor).

use std::time::{SystemTime, UNIX_EPOCH};

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use rcgen::{KeyPair, PublicKeyData, SigningKey};
use serde_json::{Value, json};

use crate::{hex, new_key, sha256};

#[derive(Debug)]
pub(crate) struct Log {
    key: KeyPair,
}

impl Log {
    pub(crate) fn new() -> Self {
        Self { key: new_key() }
    }

    fn id(&self) -> [u8; 32] {
        sha256(&self.key.subject_public_key_info())
    }

    fn sign(&self, content: &[u8]) -> Vec<u8> {
        self.key.sign(content).expect("the key can sign")
    }

    /// The log's entry in a trust root.
    pub(crate) fn trusted(&self, url: &str) -> Value {
        json!({
            "baseUrl": url,
            "hashAlgorithm": "SHA2_256",
            "publicKey": {
                "rawBytes": BASE64_STANDARD.encode(self.key.subject_public_key_info()),
                "keyDetails": "PKIX_ECDSA_P256_SHA_256",
                "validFor": { "start": "2019-01-01T00:00:00Z" },
            },
            "logId": { "keyId": BASE64_STANDARD.encode(self.id()) },
        })
    }

    /// Proves that a certificate was logged: a list with one signed timestamp.
    pub(crate) fn certificate_proof(&self, certificate: &[u8], issuer_key: &[u8]) -> Vec<u8> {
        let time = (seconds(SystemTime::now()) * 1000).to_be_bytes();
        let [_, size @ ..] =
            u32::try_from(certificate.len()).expect("certificates are short").to_be_bytes();
        let signed = [
            // Numbers of the version and of the type of the signature.
            &[0, 0][..],
            &time,
            &1_u16.to_be_bytes(),
            &sha256(issuer_key),
            &size,
            certificate,
            &0_u16.to_be_bytes(),
        ];
        // Four and three are the numbers of SHA-256 and ECDSA.
        let signature = [&[4, 3][..], &with_size(&self.sign(&signed.concat()))].concat();
        let timestamp = [&[0][..], &self.id(), &time, &0_u16.to_be_bytes(), &signature].concat();
        with_size(&with_size(&timestamp))
    }

    /// Adds an entry to a log that has one other entry, and returns the proof of it for a bundle.
    pub(crate) fn record(&self, body: &str, time: SystemTime) -> Value {
        let time = seconds(time);
        let body = body.as_bytes();
        let other = sha256(b"\0another entry");
        let entry = sha256(&[&[0][..], body].concat());
        let root = BASE64_STANDARD.encode(sha256(&[&[1][..], &other, &entry].concat()));
        let body = BASE64_STANDARD.encode(body);
        let id = hex(&self.id());
        let promised =
            format!(r#"{{"body":"{body}","integratedTime":{time},"logID":"{id}","logIndex":1}}"#);
        json!({
            "logIndex": "1",
            "logId": { "keyId": BASE64_STANDARD.encode(self.id()) },
            "kindVersion": { "kind": "hashedrekord", "version": "0.0.1" },
            "integratedTime": time.to_string(),
            "inclusionPromise": { "signedEntryTimestamp": BASE64_STANDARD.encode(self.sign(promised.as_bytes())) },
            "inclusionProof": {
                "logIndex": "1",
                "rootHash": root,
                "treeSize": "2",
                "hashes": [BASE64_STANDARD.encode(other)],
                "checkpoint": { "envelope": self.checkpoint(&root) },
            },
            "canonicalizedBody": body,
        })
    }

    fn checkpoint(&self, root: &str) -> String {
        let note = format!("signatures.test - 1\n2\n{root}\n");
        let signature = [&self.id()[..4], &self.sign(note.as_bytes())].concat();
        format!("{note}\n\u{2014} signatures.test {}\n", BASE64_STANDARD.encode(signature))
    }
}

fn seconds(time: SystemTime) -> u64 {
    time.duration_since(UNIX_EPOCH).expect("the time is after 1970").as_secs()
}

/// Puts the size in two bytes before the content.
fn with_size(content: &[u8]) -> Vec<u8> {
    let size = u16::try_from(content.len()).expect("proofs are short");
    [&size.to_be_bytes()[..], content].concat()
}
