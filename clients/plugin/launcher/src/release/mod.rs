//! The files of a release for one platform, and the chain from its signature to its executable.
//!
//! The signature is that of a checksum file or of the file itself, and the file is an executable or
//! an archive. The installation and each start follow the same chain, on copies that cannot change
//! in between.

mod archive;
mod checksums;
mod download;
mod format;
mod github;
mod http;
mod location;
mod tokens;

use std::io::{self, Seek};
use std::sync::Arc;

pub(crate) use self::archive::Wanted;
pub(crate) use self::checksums::Checksums;
pub(crate) use self::download::Fetcher;
pub use self::download::{DownloadLimits, DownloadProgress};
pub(crate) use self::format::Format;
pub(crate) use self::location::{Location, shown_source};
pub use self::tokens::ReleaseTokens;
pub(crate) use self::tokens::{TOKENS_FILE_VARIABLE, TOKENS_VARIABLE};
use crate::error::Reason;
use crate::files::read_text;
use crate::program::{Place, Program};
use crate::publisher::Publisher;
use crate::signature::{Signature, UNKNOWN_FORM};
use crate::trust::TrustRoot;

/// The copy of one file.
#[derive(Clone)]
pub(crate) struct Part {
    pub(crate) location: Location,
    pub(crate) copy: Arc<Program>,
}

/// A file with its signature.
#[derive(Clone)]
pub(crate) struct Signed {
    pub(crate) content: Part,
    pub(crate) signature: Part,
}

#[derive(Clone)]
pub(crate) struct Release {
    pub(crate) signed: Signed,
    /// The executable or the archive, if `signed` is a checksum file.
    pub(crate) listed: Option<Part>,
}

/// What a signature is verified against.
#[derive(Clone)]
pub(crate) struct Trust {
    pub(crate) publisher: Publisher,
    pub(crate) root: TrustRoot,
}

impl Part {
    pub(crate) fn new(location: Location, copy: Program) -> Self {
        Self { location, copy: Arc::new(copy) }
    }

    pub(crate) fn text(&self) -> io::Result<String> {
        (&self.copy.file).rewind()?;
        read_text(&self.copy.file)
    }

    pub(crate) fn format(&self) -> Format {
        Format::of_file(&self.copy.file)
    }

    pub(crate) fn checksums(&self) -> Result<Checksums, Reason> {
        let text = self.text().map_err(|error| self.location.problem(error))?;
        Checksums::parse(&text).map_err(|problem| self.location.problem(problem))
    }
}

impl Signed {
    pub(crate) fn signature(&self) -> Result<Signature, String> {
        match self.signature.text() {
            Ok(text) => Signature::parse(&text),
            Err(error) if error.kind() == io::ErrorKind::InvalidData => {
                Err(UNKNOWN_FORM.to_owned())
            }
            Err(error) => Err(error.to_string()),
        }
    }

    pub(crate) fn verify(&self, Trust { publisher, root }: &Trust) -> Result<(), Reason> {
        let verified = self.signature().and_then(|signature| match publisher {
            Publisher::Identity(signer) => {
                root.verify(&signature, self.content.copy.digest, signer)
            }
            Publisher::Key(key) => key.verify(&signature, &self.content.copy),
        });
        verified.map_err(|problem| Reason::Untrusted {
            bundle: self.signature.location.to_path(),
            required: publisher.to_signer(),
            problem: problem.replace(char::is_control, " "),
        })
    }
}

impl Release {
    /// The executable or the archive.
    pub(crate) fn file(&self) -> &Part {
        self.listed.as_ref().unwrap_or(&self.signed.content)
    }

    /// Verifies the chain, and returns the executable. Nothing is parsed or unpacked before its
    /// signature is verified.
    pub(crate) fn open(
        &self,
        trust: &Trust,
        wanted: Wanted<'_>,
        place: Place,
    ) -> Result<Arc<Program>, Reason> {
        self.signed.verify(trust)?;
        let file = self.file();
        if self.listed.is_some() && !self.signed.content.checksums()?.contains(file.copy.digest) {
            let digest = file.copy.digest.to_hex();
            let checksums = &self.signed.content.location;
            return Err(file
                .location
                .problem(format!("its SHA-256 digest {digest} is not listed in `{checksums}`")));
        }
        let unpacked = match file.format() {
            Format::Gzip => archive::from_tar_gz(&file.copy.file, wanted, place),
            Format::Zip => archive::from_zip(&file.copy.file, wanted, place),
            _ => return Ok(Arc::clone(&file.copy)),
        };
        unpacked.map(Arc::new).map_err(|error| file.location.problem(error))
    }
}
