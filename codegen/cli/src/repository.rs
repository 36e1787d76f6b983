//! Runs git in the user's repository.

use std::collections::BTreeSet;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_document::load::normalize;

/// The top folder of the working tree around the current folder.
pub(crate) fn top_of_repository() -> io::Result<PathBuf> {
    let output = git(&["rev-parse", "--show-toplevel"])?;
    Path::new(output.trim_end_matches(['\r', '\n'])).canonicalize()
}

/// The folders in the working tree whose `counterpart.toml` git tracks, relative to the current
/// one. There are none without git or a repository.
pub(crate) fn tracked_crates() -> Vec<PathBuf> {
    let pattern = format!(":(top,glob)**/{}", counterpart_build::config::FILE);
    let listed = git(&["ls-files", "-z", "--", &pattern]).unwrap_or_default();
    let files = listed.split_terminator('\0').map(Path::new);
    files.filter_map(Path::parent).map(Path::to_owned).collect()
}

/// Returns the paths that the repository at `top` ignores. All of them must be below `top`.
pub(crate) fn ignored_paths(top: &Path, paths: &[&Path]) -> io::Result<BTreeSet<PathBuf>> {
    // Without the `./`, git would take a leading colon for a pathspec's magic.
    let relative = paths.iter().flat_map(|path| path.strip_prefix(top));
    let names: Vec<String> = relative.map(|path| format!("./{}\0", path.display())).collect();

    // A `.git` from a third party's archive could name any program as its file system monitor.
    let mut git = Command::new("git");
    git.args(["--git-dir=.git", "-c", "core.fsmonitor=", "check-ignore", "--stdin", "-z"]);
    git.current_dir(top).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
    let mut child = git.spawn()?;
    let mut input = child.stdin.take().expect("the input is piped");
    let output = std::thread::scope(|scope| {
        // Git stops reading while its output is full.
        scope.spawn(move || input.write_all(names.concat().as_bytes()));
        child.wait_with_output()
    })?;

    // The exit code is 1 if nothing is ignored.
    if !matches!(output.status.code(), Some(0 | 1)) {
        return Err(io::Error::other("`git check-ignore` failed"));
    }
    let ignored = String::from_utf8_lossy(&output.stdout);
    Ok(ignored.split_terminator('\0').map(|name| normalize(&top.join(name))).collect())
}

/// Runs git in the repository of the current folder, and returns its output.
pub(crate) fn git(arguments: &[&str]) -> io::Result<String> {
    git_in(None, arguments)
}

pub(crate) fn git_in(repository: Option<&Path>, arguments: &[&str]) -> io::Result<String> {
    let output = command(repository).args(arguments).stdin(Stdio::null()).output();
    let output = output.map_err(|error| io::Error::other(format!("failed to run git: {error}")))?;
    if !output.status.success() {
        return Err(io::Error::other(
            String::from_utf8_lossy(&output.stderr).trim().trim_start_matches("fatal: "),
        ));
    }
    Ok(String::from_utf8_lossy(&output.stdout).into_owned())
}

pub(crate) fn command(repository: Option<&Path>) -> Command {
    let mut command = counterpart_build::config::git_command();
    command.envs(repository.map(|path| ("GIT_DIR", path)));
    command
}
