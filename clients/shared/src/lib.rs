//! Code that the command-line programs of several systems share.

pub mod console;
pub mod journal;
pub mod marks;
pub mod plan_file;
pub mod private_directory;
