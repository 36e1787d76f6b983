//! Replacements for the standard `eprint!` and `eprintln!`, which all messages go through.
//!
//! They hide credentials in URLs, since a runtime's URL can contain a token and many messages
//! repeat it. They also remove colors unless stderr is a terminal.
//!
//! Just write `eprintln!`, without a path or an import. `cargo xtask tidy` rejects the macros of
//! `std` and `anstream`, which would print the token.

/// Prints text as it is, such as a contract's excerpts, whose underlines must stay in place.
pub(crate) fn print_verbatim(text: &str) {
    anstream::eprint!("{text}");
}

macro_rules! eprint {
    ($($argument:tt)*) => {
        crate::stderr::print_verbatim(&counterpart_build::config::hide_credentials(
            &format!($($argument)*),
        ))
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
