//! Ctrl-C ends the tests of a run, which then cleans up and reports. A second one ends the process.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// The exit code that shells report for a process that Ctrl-C has ended.
const ABORTED: i32 = 130;

/// Returns the flag that the first Ctrl-C sets.
pub(super) fn listen() -> io::Result<Arc<AtomicBool>> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build()?;
    let context = runtime.enter();
    #[cfg(unix)]
    let mut signals = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::interrupt())?;
    #[cfg(windows)]
    let mut signals = tokio::signal::windows::ctrl_c()?;
    drop(context);

    let flag = Arc::new(AtomicBool::new(false));
    let shared = Arc::clone(&flag);
    std::thread::Builder::new().spawn(move || {
        while runtime.block_on(signals.recv()).is_some() {
            if shared.swap(true, Ordering::Relaxed) {
                anstream::eprintln!("\nended without a report; test data may be left");
                std::process::exit(ABORTED);
            }
            anstream::eprintln!("\ncleaning up; press Ctrl-C again to end at once");
        }
    })?;
    Ok(flag)
}
