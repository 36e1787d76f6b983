//! Checksum files, as `sha256sum`, `shasum` and GoReleaser write them.

use std::path::{Component, Path};

use itertools::Itertools;
use sigstore_verify::types::Sha256Hash;

use crate::platform::is_named_for;

pub(crate) struct Checksums(Vec<Line>);

struct Line {
    digest: Sha256Hash,
    name: String,
}

impl Checksums {
    pub(crate) fn parse(text: &str) -> Result<Self, String> {
        let lines = text.lines().map(str::trim).enumerate();
        let lines = lines.filter(|(_, line)| !line.is_empty() && !line.starts_with('#'));
        let parse = |(index, line)| {
            Line::parse(line).map_err(|problem| format!("line {} {problem}", index + 1))
        };
        lines.map(parse).collect::<Result<_, _>>().map(Self)
    }

    /// Whether a text is meant as a checksum file, even if it is not a valid one.
    pub(crate) fn resembles(text: &str) -> bool {
        text.lines().any(|line| split(line.trim()).is_some())
    }

    pub(crate) fn contains(&self, digest: Sha256Hash) -> bool {
        self.0.iter().any(|line| line.digest == digest)
    }

    /// The name of the only file, which need not mention a platform.
    pub(crate) fn only_file(&self) -> Option<&str> {
        if let [line] = self.0.as_slice() { Some(&line.name) } else { None }
    }

    pub(crate) fn names(&self) -> String {
        self.0.iter().map(|line| format!("`{}`", line.name)).join(", ")
    }

    /// The name of the file for a platform. Releases also list packages and bills of materials,
    /// which are passed over.
    pub(crate) fn file_for(&self, platform: &str) -> Result<Option<&str>, String> {
        let names = self
            .0
            .iter()
            .map(|line| line.name.as_str())
            .filter(|name| is_named_for(name, platform));
        let best = names.clone().map(Kind::of).min();
        match names.filter(|name| Some(Kind::of(name)) == best).collect::<Vec<_>>().as_slice() {
            [] => Ok(None),
            [name] => Ok(Some(name)),
            several => Err(format!(
                "it lists `{}` for {platform}; install one of these files",
                several.join("`, `")
            )),
        }
    }
}

impl Line {
    fn parse(line: &str) -> Result<Self, &'static str> {
        let (digest, name) = split(line).ok_or("is not a checksum followed by a file name")?;
        let digest =
            Sha256Hash::from_hex(digest).map_err(|_| "has a checksum that isn't SHA-256")?;
        let name = name.trim_prefix("./");
        if !Path::new(name).components().all(|part| matches!(part, Component::Normal(_))) {
            return Err("names a file outside the checksum file's directory");
        }
        Ok(Self { digest, name: name.to_owned() })
    }
}

/// The digest and the name of `DIGEST  NAME`, `DIGEST *NAME` or `SHA256 (NAME) = DIGEST`.
fn split(line: &str) -> Option<(&str, &str)> {
    let is_digest =
        |text: &str| text.len() >= 32 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    let (first, rest) = line.split_once([' ', '\t'])?;
    if is_digest(first) {
        let name = rest.trim_start();
        return Some((first, name.trim_prefix('*')));
    }
    let (name, digest) = rest.strip_prefix('(')?.rsplit_once(") = ")?;
    is_digest(digest).then_some((digest, name))
}

/// Kinds of files by their names, the preferred one first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    TarGz,
    Zip,
    Executable,
    Other,
}

impl Kind {
    fn of(name: &str) -> Self {
        match name.rsplit_once('.').map_or("", |(_, extension)| extension) {
            "gz" | "tgz" => Self::TarGz,
            "zip" => Self::Zip,
            // What follows the last dot of `aws_1.4.0_linux_amd64` is no extension.
            rest if rest.starts_with(char::is_alphabetic)
                && rest.chars().all(char::is_alphanumeric) =>
            {
                Self::Other
            }
            _ => Self::Executable,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn listing(names: &str) -> Checksums {
        Checksums::parse(
            &names
                .split(' ')
                .map(|name| format!("{}  {name}\n", "a".repeat(64)))
                .collect::<Vec<_>>()
                .concat(),
        )
        .unwrap()
    }

    #[test]
    fn lines_of_all_tools_are_read() {
        let digest = "aB".repeat(32);
        for line in [
            "D  my file",
            "D *my file",
            "D my file\r\n\r\n",
            "# note\nD\t./my file",
            "SHA256 (my file) = D",
        ] {
            let checksums = Checksums::parse(&line.replace('D', &digest)).unwrap();
            assert_eq!(checksums.only_file(), Some("my file"), "{line}");
            assert!(checksums.contains(Sha256Hash::new([0xab; 32])), "{line}");
        }
        for (line, problem) in [
            ("D  a\nD", "line 2 is not a checksum followed by a file name"),
            ("DD  a", "line 1 has a checksum that isn't SHA-256"),
            ("D  ../a", "line 1 names a file outside the checksum file's directory"),
            ("D  /a", "line 1 names a file outside the checksum file's directory"),
        ] {
            assert_eq!(Checksums::parse(&line.replace('D', &digest)).err().unwrap(), problem);
        }
    }

    #[test]
    fn archives_and_executables_are_preferred() {
        let file = |names| {
            listing(names).file_for("linux/amd64").map(|name| name.unwrap_or_default().to_owned())
        };
        let all = "a_linux_amd64.deb a_linux_amd64.tar.gz.sbom.json a_linux_amd64.zip \
                   a_linux_amd64.tar.gz";
        assert_eq!(file(all).unwrap(), "a_linux_amd64.tar.gz");
        assert_eq!(file("a_1.0_linux_amd64.rpm a_1.0_linux_amd64").unwrap(), "a_1.0_linux_amd64");
        assert_eq!(file("a_darwin_amd64.zip").unwrap(), "");
        let problem =
            "it lists `a_linux_amd64`, `b_linux_amd64` for linux/amd64; install one of these files";
        assert_eq!(file("a_linux_amd64 b_linux_amd64").unwrap_err(), problem);
    }
}
