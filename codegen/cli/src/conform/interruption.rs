//! Ctrl-C or SIGTERM ends the tests of a run, which then cleans up and reports.
//!
//! A Ctrl-C after that ends the process. A further SIGTERM is ignored, since `timeout` sends two.

use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

#[cfg(unix)]
use tokio::signal::unix::{SignalKind, signal};

/// The exit code that shells report for a process that Ctrl-C has ended.
const ABORTED: i32 = 130;

/// Returns the flag that the first signal sets.
pub(super) fn listen() -> io::Result<Arc<AtomicBool>> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build()?;
    let context = runtime.enter();
    #[cfg(unix)]
    let mut signals = signal(SignalKind::interrupt())?;
    #[cfg(windows)]
    let mut signals = tokio::signal::windows::ctrl_c()?;

    let flag = Arc::new(AtomicBool::new(false));
    #[cfg(unix)]
    {
        let mut terminations = signal(SignalKind::terminate())?;
        let shared = Arc::clone(&flag);
        runtime.spawn(async move {
            while terminations.recv().await.is_some() {
                if !shared.swap(true, Ordering::Relaxed) {
                    eprintln!("\ncleaning up after SIGTERM");
                }
            }
        });
    }
    drop(context);

    let shared = Arc::clone(&flag);
    std::thread::Builder::new().spawn(move || {
        while runtime.block_on(signals.recv()).is_some() {
            if shared.swap(true, Ordering::Relaxed) {
                eprintln!("\naborted without a report; test data may have been left behind");
                std::process::exit(ABORTED);
            }
            eprintln!("\ncleaning up; press Ctrl-C again to exit immediately");
        }
    })?;
    Ok(flag)
}
