//! The check that generated code and this crate have compatible versions.

/// Compiles to nothing if code was generated for this version of the crate, and otherwise fails
/// with a message that ends in `$fix`. Generated code calls it once.
///
/// ```
/// counterpart::generated_for!("0.3", "run `counterpart generate` again");
/// ```
///
/// ```compile_fail
/// counterpart::generated_for!("0.1", "run `counterpart generate` again");
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! generated_for {
    ("0.3", $fix:literal) => {};
    ($other:literal, $fix:literal) => {
        compile_error!(concat!(
            "this code was generated for `counterpart` ",
            $other,
            ", but it is compiled with `counterpart` 0.3: ",
            $fix
        ));
        // The compiler would go on to report each missing item, and bury the message. A file that
        // it can't read stops it at once.
        include!("the rest of this generated code");
    };
}
