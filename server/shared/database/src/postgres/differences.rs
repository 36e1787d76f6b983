//! Where a connection differs from that of libpq, and what the operator can do about it.

use std::path::{Path, PathBuf};

use sqlx::postgres::{PgConnectOptions, PgSslMode};

/// Parts of the errors of rustls, which sqlx passes on only as text, each with its cause and
/// remedy.
const CERTIFICATE_PROBLEMS: &[(&str, &str)] = &[
    (
        "UnsupportedCertVersion",
        "the server's certificate uses X.509 version 1, which this program can't read in any \
         `sslmode` with TLS; sign it again with `openssl x509 -req -extfile FILE`, where FILE \
         contains `subjectAltName=DNS:HOST`",
    ),
    (
        "CaUsedAsEndEntity",
        "the server's certificate is marked as a CA, so this program can't verify it; recreate it \
         with `-addext basicConstraints=critical,CA:FALSE -addext subjectAltName=DNS:HOST`",
    ),
    (
        "not valid for name",
        "the host must be in the certificate's `subjectAltName`, since the common name is \
         ignored; use one of those names, or sign the certificate again",
    ),
    ("UnknownIssuer", "set `sslrootcert` to the CA that signed the server's certificate"),
];

/// Adds cause and remedy to an error about a certificate.
pub(super) fn with_remedy(error: String) -> String {
    match CERTIFICATE_PROBLEMS.iter().find(|(sign, _)| error.contains(sign)) {
        Some((_, remedy)) => format!("{error}: {remedy}"),
        None => error,
    }
}

/// The file with the authorities that libpq trusts if none is named.
pub(super) fn default_authority(home: &str) -> Option<PathBuf> {
    let path = Path::new(home).join(".postgresql/root.crt");
    std::fs::read_to_string(&path)
        .is_ok_and(|text| text.contains("BEGIN CERTIFICATE"))
        .then_some(path)
}

/// With this file, libpq verifies the server even for `require`. To do so here would end
/// connections that work.
pub(super) fn unused_authority(options: &PgConnectOptions, authority: &Path) -> Option<String> {
    matches!(options.get_ssl_mode(), PgSslMode::Require).then(|| {
        format!(
            "with `sslmode=require`, the server is not verified, although `psql` would verify it \
             with `{}`; use `sslmode=verify-full`",
            authority.display()
        )
    })
}
