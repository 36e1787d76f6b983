//! Commands that are printed for the user to copy.

pub(crate) use counterpart_build::config::shell_word as quoted;
