//! `counterpart-test-sign IDENTITY ISSUER TRUST_ROOT FILE…` signs files for tests and
//! demonstrations.
//!
//! It writes `FILE.sigstore.json` next to each file, and the trust root to `TRUST_ROOT`. Each run
//! has a new authority: files that share a trust root have to be signed together.

use std::error::Error;
use std::fs;

use counterpart_test_signing::{Authority, Signer};

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [identity, issuer, trust_root, files @ ..] = &*arguments else {
        return Err("usage: counterpart-test-sign IDENTITY ISSUER TRUST_ROOT FILE...".into());
    };
    let authority = Authority::new();
    for file in files {
        let bundle = authority.sign(&fs::read(file)?, Signer { identity, issuer });
        fs::write(format!("{file}.sigstore.json"), bundle)?;
    }
    fs::write(trust_root, authority.trust_root())?;
    Ok(())
}
