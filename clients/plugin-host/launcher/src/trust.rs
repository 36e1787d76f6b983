//! Verification of Sigstore bundles, without network.

use std::path::Path;
use std::sync::Arc;

use sigstore_verify::trust_root::TrustedRoot;
use sigstore_verify::types::{Artifact, Bundle, Sha256Hash, SignatureContent};
use sigstore_verify::{VerificationPolicy, VerificationResult, Verifier};

use crate::error::{ProviderError, Reason};
use crate::lock_file::{Signer, read_small_file};

/// The certificate authorities and logs whose signatures are accepted.
#[derive(Clone)]
pub struct TrustRoot {
    verifier: Arc<Verifier>,
}

impl TrustRoot {
    /// The public instance of Sigstore, copied from the crate `sigstore-trust-root` 0.18.
    #[expect(clippy::missing_panics_doc, reason = "the file is constant")]
    pub fn sigstore() -> Self {
        Self::parse(include_str!("sigstore.json")).expect("a test parses the file")
    }

    /// Reads a file in the format of Sigstore's `trusted_root.json`.
    pub fn read(path: &Path) -> Result<Self, ProviderError> {
        let text = read_small_file(path).map_err(|error| error.to_string());
        text.and_then(|text| Self::parse(&text))
            .map_err(|problem| Reason::TrustRoot { path: path.to_owned(), problem }.into())
    }

    fn parse(text: &str) -> Result<Self, String> {
        let root = TrustedRoot::from_json(text).map_err(|error| error.to_string())?;
        let verifier = Verifier::new(&root).map_err(|error| error.to_string())?;
        Ok(Self { verifier: Arc::new(verifier) })
    }

    /// Checks that the file with this digest was signed by `signer`.
    pub(crate) fn verify(&self, bundle: &str, digest: Sha256Hash, signer: &Signer) -> Result<(), String> {
        let policy = VerificationPolicy::new(signer.identity.as_str(), signer.issuer.as_str());
        self.apply(bundle, digest, &policy).map(|_| ())
    }

    /// Returns who has signed the file with this digest. This is not a decision to trust them.
    pub(crate) fn signer(&self, bundle: &str, digest: Sha256Hash) -> Result<Signer, String> {
        let verified = self.apply(bundle, digest, &VerificationPolicy::any_identity())?;
        let (Some(identity), Some(issuer)) = (verified.identity(), verified.issuer()) else {
            return Err("the certificate does not name its holder".to_owned());
        };
        Ok(Signer { identity: identity.to_string(), issuer: issuer.to_owned() })
    }

    fn apply(
        &self,
        bundle: &str,
        digest: Sha256Hash,
        policy: &VerificationPolicy,
    ) -> Result<VerificationResult, String> {
        let bundle = Bundle::from_json(bundle).map_err(|error| error.to_string())?;
        // An attestation can state anything about a file, even that it is dangerous.
        if !matches!(bundle.content, SignatureContent::MessageSignature(_)) {
            return Err("the bundle contains an attestation, not a signature of the file".to_owned());
        }
        // The library accepts old bundles with only a promise that the signature will be logged.
        let entries = &bundle.verification_material.tlog_entries;
        if entries.is_empty() || entries.iter().any(|entry| entry.inclusion_proof.is_none()) {
            return Err("the bundle does not prove that the signature was logged".to_owned());
        }
        let result = self.verifier.verify(Artifact::from_digest(digest), &bundle, policy);
        result.map_err(|error| error.to_string())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use sigstore_verify::crypto::sha256;

    /// `cosign sign-blob` has created this bundle, with the public instance of Sigstore.
    #[test]
    fn signatures_of_cosign_are_verified() {
        let (root, bundle) = (TrustRoot::sigstore(), include_str!("../tests/cosign/blob.txt.sigstore.json"));
        let digest = sha256(include_bytes!("../tests/cosign/blob.txt"));
        let signer = root.signer(bundle, digest).unwrap();
        assert_eq!(signer.issuer, "https://github.com/login/oauth");
        assert_eq!(root.verify(bundle, digest, &signer), Ok(()));
        assert!(root.verify(bundle, sha256(b"another file"), &signer).is_err());
        let other = Signer { identity: signer.identity[1..].to_owned(), ..signer };
        assert!(root.verify(bundle, digest, &other).unwrap_err().starts_with("identity mismatch"));
    }
}
