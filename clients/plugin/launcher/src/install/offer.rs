//! From the one file that a person names to the signature, and to the files for each platform.

use super::InstallError;
use crate::error::Reason;
use crate::platform::platform;
use crate::release::{Checksums, Fetcher, Format, Location, Part, Release, Signed};

/// What release tools append to the name of the signed file. Bundles come first, since they prove
/// the most.
const SIGNATURES: [&str; 6] =
    [".sigstore.json", ".sigstore", ".bundle", ".cosign.bundle", ".sig.bundle", ".sig"];
const CHECKSUMS: [&str; 2] = ["checksums.txt", "SHA256SUMS"];

/// Something signed. Nothing of it is verified yet.
pub(super) struct Offer {
    pub(super) signed: Signed,
    form: Form,
}

enum Form {
    /// The named file is signed itself.
    File,
    /// The named file, which a signed checksum file next to it lists.
    Listed(Part),
    /// The named file is a checksum file.
    Checksums,
}

impl Offer {
    pub(super) async fn find(
        fetcher: &Fetcher,
        source: &Location,
        signature: Option<Location>,
    ) -> Result<Self, Reason> {
        let content = fetcher.fetch(source).await?;
        let format = content.format();
        let form = if format == Format::Unknown
            && content.text().is_ok_and(|text| Checksums::resembles(&text))
        {
            Form::Checksums
        } else {
            format.check_supported().map_err(|problem| source.problem(problem))?;
            Form::File
        };
        let signature = match signature {
            Some(location) => Some(fetcher.fetch_small(&location).await?),
            None => signature_of(fetcher, source).await?,
        };
        if let Some(signature) = signature {
            return Ok(Self { signed: Signed { content, signature }, form });
        }
        if matches!(form, Form::File)
            && let Some(checksums) = fetcher.probe(checksum_files(source)).await?
        {
            let signed = signed(fetcher, checksums).await?;
            return Ok(Self { signed, form: Form::Listed(content) });
        }
        Err(unsigned(source))
    }

    /// The platforms to lock, this one first. A checksum file offers this platform in addition to
    /// those that are named.
    pub(super) fn platforms(&self, named: &[String]) -> Result<Vec<String>, InstallError> {
        let own = platform();
        let mut platforms = named.to_vec();
        if named.is_empty() || self.lists(&own) {
            platforms.push(own.clone());
        }
        platforms.sort_by_key(|platform| (*platform != own, platform.clone()));
        platforms.dedup();
        if platforms.len() > 1 && !matches!(self.form, Form::Checksums) {
            let problem = "an executable or archive only covers one platform; to install several, \
                           use the checksum file";
            return Err(InstallError::Request(problem.to_owned()));
        }
        Ok(platforms)
    }

    /// Whether this is a checksum file that has a file for the platform.
    pub(super) fn lists(&self, platform: &str) -> bool {
        matches!(self.form, Form::Checksums)
            && self
                .signed
                .content
                .checksums()
                .is_ok_and(|checksums| checksums.file_for(platform) != Ok(None))
    }

    /// The signature must have been verified before, since a checksum file decides what is fetched.
    pub(super) async fn release(
        &self,
        fetcher: &Fetcher,
        platform: &str,
    ) -> Result<Release, Reason> {
        let listed = match &self.form {
            Form::File => None,
            Form::Listed(file) => Some(file.clone()),
            Form::Checksums => {
                let checksums = self.signed.content.checksums()?;
                let location = &self.signed.content.location;
                let name =
                    checksums.file_for(platform).map_err(|problem| location.problem(problem))?;
                let name = name.or(checksums.only_file()).ok_or_else(|| {
                    location.problem(format!(
                        "it doesn't list a file for {platform}, only {}",
                        checksums.names()
                    ))
                })?;
                Some(fetcher.fetch(&location.sibling(name)).await?)
            }
        };
        Ok(Release { signed: self.signed.clone(), listed })
    }
}

/// Adds the signature that is next to a file.
pub(crate) async fn signed(fetcher: &Fetcher, content: Part) -> Result<Signed, Reason> {
    let signature = signature_of(fetcher, &content.location)
        .await?
        .ok_or_else(|| unsigned(&content.location))?;
    Ok(Signed { content, signature })
}

async fn signature_of(fetcher: &Fetcher, file: &Location) -> Result<Option<Part>, Reason> {
    fetcher.probe(SIGNATURES.map(|suffix| file.with_suffix(suffix))).await
}

/// GoReleaser lists `aws_1.4.0_linux_amd64.tar.gz` in `aws_1.4.0_checksums.txt`, unless it is told
/// another name.
fn checksum_files(file: &Location) -> Vec<Location> {
    let name = file.name();
    let system =
        ["linux", "darwin"].iter().find_map(|system| name.to_ascii_lowercase().rfind(system));
    let prefixes = system.and_then(|start| name.get(..start)).into_iter().chain([""]);
    prefixes
        .flat_map(|prefix| CHECKSUMS.map(|ending| file.sibling(&format!("{prefix}{ending}"))))
        .collect()
}

fn unsigned(file: &Location) -> Reason {
    file.problem(format!(
        "no Cosign signature was found next to it, such as `{}.sigstore.json`; pass the signature \
         with `--signature`, or install the signed checksum file that lists it",
        file.name()
    ))
}
