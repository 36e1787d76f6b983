//! Runs git in the user's repository.

use std::io;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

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

/// Returns true if git's index has a submodule at this path from the top of the working tree.
pub(crate) fn is_submodule(path: &Path) -> bool {
    let pattern = format!(":(top,literal){}", path.display());
    git(&["ls-files", "--stage", "--", &pattern]).is_ok_and(|entry| entry.starts_with("160000"))
}

/// Returns true if the repository at `top` ignores a path below it, and tracks nothing there.
pub(crate) fn is_ignored_by(top: &Path, path: &Path) -> bool {
    // Without the `./`, git would take a leading colon for a pathspec's magic.
    let relative = Path::new(".").join(path.trim_prefix(top));
    let ask = |arguments: &[&str]| {
        // A `.git` from a third party's archive could name any program as its file system monitor.
        let mut git = Command::new("git");
        git.args(["--git-dir=.git", "-c", "core.fsmonitor="]).args(arguments).arg(&relative);
        // `check-ignore` refuses to run with any of these.
        for kind in ["LITERAL", "GLOB", "NOGLOB", "ICASE"] {
            git.env_remove(format!("GIT_{kind}_PATHSPECS"));
        }
        git.current_dir(top).stdin(Stdio::null()).output().is_ok_and(|out| out.status.success())
    };
    // `check-ignore` would look up the path in the index as a pattern.
    ask(&["check-ignore", "--no-index", "--"])
        && !ask(&["--literal-pathspecs", "ls-files", "--error-unmatch", "--"])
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
