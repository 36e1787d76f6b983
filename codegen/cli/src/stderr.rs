//! Replacements for the standard `eprint!` and `eprintln!`, which all messages go through.
//!
//! They hide credentials in URLs, since a runtime's URL can contain a token and many messages
//! repeat it. They also remove colors unless stderr is a terminal.

macro_rules! eprint {
    ($($argument:tt)*) => {
        anstream::eprint!("{}", counterpart_build::config::hide_credentials(&format!($($argument)*)))
    };
}

macro_rules! eprintln {
    () => {
        eprint!("\n")
    };
    ($($argument:tt)*) => {
        eprint!("{}\n", format_args!($($argument)*))
    };
}
