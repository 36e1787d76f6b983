//! Platforms, named as in Go and in container images: `linux/amd64`, `darwin/arm64`.

use std::env::consts::{ARCH, OS};

use itertools::Itertools;

/// The platform of this program.
pub(crate) fn platform() -> String {
    normalize(&format!("{OS}/{ARCH}"))
}

/// Replaces other spellings, such as `macos/aarch64`.
pub(crate) fn normalize(platform: &str) -> String {
    platform.split('/').map(usual_word).join("/")
}

/// Reads a platform that a person has typed.
pub(crate) fn parse(text: &str) -> Result<String, String> {
    let platform = normalize(&text.to_ascii_lowercase());
    let is_word =
        |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_alphanumeric());
    match platform.split_once('/') {
        Some((system, architecture)) if is_word(system) && is_word(architecture) => Ok(platform),
        _ => Err(format!(
            "`{text}` is not a platform; expected something like `linux/amd64` or `darwin/arm64`"
        )),
    }
}

/// Whether the name of a file says that it is for a platform, as `aws_1.4.0_Linux_x86_64.tar.gz`
/// does.
pub(crate) fn is_named_for(name: &str, platform: &str) -> bool {
    let name = name.to_ascii_lowercase().replace("x86_64", "amd64").replace("x86-64", "amd64");
    let words: Vec<&str> =
        name.split(|letter: char| !letter.is_ascii_alphanumeric()).map(usual_word).collect();
    let (system, architecture) = platform.split_once('/').unwrap_or_default();
    let is_universal =
        system == "darwin" && (words.contains(&"all") || words.contains(&"universal"));
    words.contains(&system) && (words.contains(&architecture) || is_universal)
}

fn usual_word(word: &str) -> &str {
    match word {
        "macos" | "osx" => "darwin",
        "x86_64" | "x64" => "amd64",
        "aarch64" => "arm64",
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_words_of_rust_become_those_of_go() {
        assert_eq!(normalize("macos/aarch64"), "darwin/arm64");
        assert_eq!(parse("Linux/x86_64").unwrap(), "linux/amd64");
        for text in ["linux", "linux/", "linux/amd64/v3", "linux_amd64"] {
            assert!(parse(text).is_err(), "{text}");
        }
    }

    #[test]
    fn names_as_release_tools_write_them() {
        for (name, platforms) in [
            ("aws_1.4.0_linux_amd64.tar.gz", "linux/amd64"),
            ("aws_Darwin_x86_64.zip", "darwin/amd64"),
            ("aws-aarch64-unknown-linux-musl.tar.gz", "linux/arm64"),
            ("aws-v1-macos-arm64", "darwin/arm64"),
            ("aws_1.4.0_darwin_all.tar.gz", "darwin/amd64 darwin/arm64"),
            ("aws_1.4.0_linux_armv7.tar.gz", ""),
            ("aws_1.4.0_windows_amd64.zip", ""),
        ] {
            let all = ["linux/amd64", "linux/arm64", "darwin/amd64", "darwin/arm64"];
            let found: Vec<_> =
                all.into_iter().filter(|platform| is_named_for(name, platform)).collect();
            assert_eq!(found.join(" "), platforms, "{name}");
        }
    }
}
