//! The command that starts a headless Chromium for a test.

use std::path::Path;
use std::process::Command;

/// Returns the command for a browser with an empty profile, which it keeps in `profile`. It sends
/// no requests of its own, and can reach no other host.
#[must_use]
pub fn browser(chromium: &Path, profile: &Path) -> Command {
    let _ = std::fs::remove_dir_all(profile);
    let mut command = Command::new(chromium);
    command.arg(format!("--user-data-dir={}", profile.display())).args([
        "--headless",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
        "--no-proxy-server",
        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
        // A test's page may open another one, and poll it from its own hidden tab, whose timers
        // would soon fire only once a minute.
        "--disable-popup-blocking",
        "--disable-background-timer-throttling",
    ]);
    command
}
