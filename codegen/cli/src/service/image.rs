//! Makes a workspace member's image build from the workspace's root, which has the lock file, the
//! profiles and the sibling crates.

use counterpart_build::config::{relative, shell_word};
use counterpart_build::write::File;

use super::Service;
use crate::project::{exists, workspace_of_member};

/// The ignore file that BuildKit and Podman read instead of the root's `.dockerignore`.
pub(super) const IGNORE_FILE: &str = "Dockerfile.dockerignore";

/// The end of that file. The last pattern that matches a path wins.
const IGNORED: &str = "\
# Docker reads this file instead of the root's `.dockerignore`, so add your patterns here too.
# Paths are relative to the workspace's root.
**/.env
**/.git
target
# Cargo verifies the checksum of every vendored file.
!vendor
";

/// Continues the Dockerfile's advice for builders without BuildKit.
const MEMBER_ADVICE: &str =
    "# Also copy `Dockerfile.dockerignore` to `.dockerignore` in the workspace's root.\n";

/// Adapts the `files` of a service, unless it's no workspace member or already has a Dockerfile.
pub(super) fn build_from_workspace(project: &Service, files: &mut Vec<File>) -> Result<(), String> {
    let Service { name, folder, .. } = project;
    let root = workspace_of_member(folder).filter(|_| !exists(&folder.join("Dockerfile")));
    let Some(root) = root else { return Ok(()) };

    // Podman would look for the ignore file of a relative `-f` in the context.
    let context =
        format!("-t {name} -f \"$PWD/Dockerfile\" {}", shell_word(&relative(&root, folder)?));
    for File { path, text } in files.iter_mut() {
        *text = match path.as_str() {
            // Unlike a manifest's path, `-p` also works if a script builds the member's directory.
            "Dockerfile" => text
                .replace("--bin ", &format!("-p {name} --bin "))
                .replace("RUN --mount", &format!("{MEMBER_ADVICE}RUN --mount")),
            "README.md" => text.replace(&format!("-t {name} ."), &context),
            _ => continue,
        };
    }

    let inherited = std::fs::read(root.join(".dockerignore")).unwrap_or_default();
    let lines: String =
        String::from_utf8_lossy(&inherited).lines().flat_map(|line| [line, "\n"]).collect();
    files.push(File { path: IGNORE_FILE.to_owned(), text: lines + IGNORED });
    Ok(())
}
