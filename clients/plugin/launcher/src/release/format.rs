//! What a file is, by its first bytes. Names are not reliable: a download can be an error page.

use std::fs::File;
use std::os::unix::fs::FileExt;

use itertools::Itertools;

/// Enough for the mark of a tar archive.
const HEAD: usize = 262;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Format {
    Executable(Header),
    Gzip,
    Zip,
    /// A description for the refusal.
    Unsupported(&'static str),
    /// Possibly a checksum file.
    Unknown,
}

/// What an executable says about its platform.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Header {
    is_for_darwin: bool,
    architecture: Option<&'static str>,
}

const UNSUPPORTED: &[(&[u8], &str)] = &[
    (b"#!", "a script, whose interpreter could not be verified"),
    (b"MZ", "a Windows executable"),
    (b"\xfd7zXZ", "compressed with xz"),
    (b"\x28\xb5\x2f\xfd", "compressed with Zstandard"),
    (b"BZh", "compressed with bzip2"),
    (b"7z\xbc\xaf", "a 7-Zip archive"),
    (b"!<arch>", "a Debian package"),
    (b"\xed\xab\xee\xdb", "an RPM package"),
    (b"<", "a web page"),
    (b"{", "a JSON document, such as a bundle"),
];

impl Format {
    pub(crate) fn of_file(file: &File) -> Self {
        let mut head = [0; HEAD];
        let length = file.read_at(&mut head, 0).unwrap_or_default();
        Self::of(&head[..length])
    }

    pub(crate) fn of(head: &[u8]) -> Self {
        let executable =
            |is_for_darwin, architecture| Self::Executable(Header { is_for_darwin, architecture });
        match head {
            [0x7f, b'E', b'L', b'F', ..] => match head.get(18..20) {
                Some([0x3e, 0]) => executable(false, Some("amd64")),
                Some([0xb7, 0]) => executable(false, Some("arm64")),
                _ => executable(false, None),
            },
            [0xcf, 0xfa, 0xed, 0xfe, 7, 0, 0, 1, ..] => executable(true, Some("amd64")),
            [0xcf, 0xfa, 0xed, 0xfe, 12, 0, 0, 1, ..] => executable(true, Some("arm64")),
            // A universal binary.
            [0xca, 0xfe, 0xba, 0xbe | 0xbf, ..] => executable(true, None),
            [0x1f, 0x8b, ..] => Self::Gzip,
            [b'P', b'K', 3, 4, ..] | [b'P', b'K', 5, 6, ..] => Self::Zip,
            _ if head.get(257..HEAD) == Some(b"ustar") => {
                Self::Unsupported("an uncompressed tar archive")
            }
            _ => {
                let known =
                    UNSUPPORTED.iter().find(|(mark, _)| head.trim_ascii_start().starts_with(mark));
                known.map_or(Self::Unknown, |(_, name)| Self::Unsupported(name))
            }
        }
    }

    /// Accepts executables and archives.
    pub(crate) fn check_supported(self) -> Result<(), String> {
        let what = match self {
            Self::Executable(_) | Self::Gzip | Self::Zip => return Ok(()),
            Self::Unsupported(what) => what,
            Self::Unknown => "in an unknown format",
        };
        Err(format!(
            "it is {what}; expected a native executable, a `.tar.gz` or `.zip` archive, or a file \
             of SHA-256 checksums"
        ))
    }

    /// Catches an executable that would be locked for the wrong platform, where it would fail for a
    /// colleague.
    pub(crate) fn check_platform(self, platform: &str) -> Result<(), String> {
        let Self::Executable(Header { is_for_darwin, architecture }) = self else {
            return self.check_supported();
        };
        let (system, required) = platform.split_once('/').unwrap_or_default();
        // macOS translates programs for Intel processors.
        let runs =
            architecture.is_none_or(|built| built == required || is_for_darwin && built == "amd64");
        if is_for_darwin == (system == "darwin") && runs {
            return Ok(());
        }
        let built = [Some(if is_for_darwin { "darwin" } else { "linux" }), architecture];
        let built = built.into_iter().flatten().join("/");
        Err(format!(
            "the executable is for {built}, not for {platform}; pass `--platform` to lock it for \
             another platform"
        ))
    }
}
