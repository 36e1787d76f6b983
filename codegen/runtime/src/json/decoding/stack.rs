//! How far decoding may descend on the stack of the current thread.
//!
//! Bytes are counted and not levels, since a frame grows with its type. Stacks grow downwards on
//! all platforms that Rust supports.

use std::cell::OnceCell;
use std::ops::Range;

/// What decoding may use before the size of the stack is looked up. Most texts need far less.
pub(crate) const UNCHECKED: usize = 128 << 10;
/// The most that stays free for the frames between two checks.
const RESERVE: usize = 512 << 10;

/// The address of a local variable.
#[inline]
pub(crate) fn position() -> usize {
    let local = std::mem::MaybeUninit::<u8>::uninit();
    local.as_ptr().addr()
}

/// The lowest address that decoding may reach, if it began at `start`.
pub(crate) fn floor(start: usize) -> usize {
    thread_local! {
        static BOUNDS: OnceCell<Option<Range<usize>>> = const { OnceCell::new() };
    }
    let bounds = BOUNDS.try_with(|bounds| bounds.get_or_init(|| bounds_around(start)).clone());
    // A coroutine has another stack than its thread.
    match bounds.ok().flatten().filter(|bounds| bounds.contains(&start)) {
        Some(bounds) => bounds.start + RESERVE.min(bounds.len() / 4),
        None => start.saturating_sub(assumed_size(std::env::consts::OS) - RESERVE),
    }
}

/// The current thread's likely stack size, for when it can't be looked up.
///
/// Rust and tokio spawn threads with 2 MiB. On Windows, the linker sizes the main thread's stack,
/// and MSVC's default is 1 MiB.
fn assumed_size(os: &str) -> usize {
    if os == "windows" && std::thread::current().name() == Some("main") { 1 << 20 } else { 2 << 20 }
}

/// The stack that contains an address. Only Linux reveals it without unsafe code.
fn bounds_around(address: usize) -> Option<Range<usize>> {
    const MAX_GUARD: usize = 64 << 10;
    if !cfg!(target_os = "linux") {
        return None;
    }
    let maps = std::fs::read("/proc/self/maps").ok()?;
    let maps = String::from_utf8_lossy(&maps);
    let mut guard_end = None;
    for line in maps.lines() {
        let (range, rest) = line.split_once(' ')?;
        let (low, high) = range.split_once('-')?;
        let range = usize::from_str_radix(low, 16).ok()?..usize::from_str_radix(high, 16).ok()?;
        if !range.contains(&address) {
            guard_end = (rest.starts_with("---") && range.len() <= MAX_GUARD).then_some(range.end);
        } else if rest.ends_with("[stack]") {
            return Some(range.end.saturating_sub(main_stack_size()?)..range.end);
        } else {
            // Without a guard page below it, the mapping may hold more than this stack.
            return (guard_end == Some(range.start)).then_some(range);
        }
    }
    None
}

/// The size to which the stack of the main thread can grow.
fn main_stack_size() -> Option<usize> {
    let limits = std::fs::read_to_string("/proc/self/limits").ok()?;
    match limits
        .lines()
        .find_map(|line| line.strip_prefix("Max stack size"))?
        .split_whitespace()
        .next()?
    {
        "unlimited" => Some(usize::MAX),
        bytes => bytes.parse().ok(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_main_thread_on_windows_has_a_smaller_budget() {
        let budget_in_kib = |os: &'static str, thread: &str| {
            let thread = std::thread::Builder::new().name(thread.to_owned());
            let size = thread.spawn(move || assumed_size(os)).unwrap().join().unwrap();
            (size - RESERVE) >> 10
        };
        assert_eq!(budget_in_kib("windows", "main"), 512);
        assert_eq!(budget_in_kib("windows", "worker"), 1536);
        assert_eq!(budget_in_kib("macos", "main"), 1536);
    }
}
