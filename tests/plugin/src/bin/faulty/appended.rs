//! Text that a test has appended to the executable.
//!
//! So each behaviour is a program of its own, with its own digest and signature.

/// Returns the text after the last NUL byte of this program.
pub(crate) fn appended_text() -> std::io::Result<String> {
    let program = std::fs::read("/proc/self/exe")?;
    let text = program.rsplit(|byte| *byte == 0).next().unwrap_or_default();
    Ok(String::from_utf8_lossy(text).into_owned())
}
