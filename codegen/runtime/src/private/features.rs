//! The check that a program has enabled the features that its included modules need.
//!
//! A generated crate enables them in its manifest, but a build script can neither enable nor see
//! them. The macro with a feature's name expands to its input if that feature is missing.

#[doc(hidden)]
#[macro_export]
macro_rules! __expand {
    ($($input:tt)*) => { $($input)* };
}

#[doc(hidden)]
#[macro_export]
macro_rules! __discard {
    ($($input:tt)*) => {};
}

#[cfg(not(all(feature = "server", not(feature = "cursors"))))]
pub use __discard as cursors;
#[cfg(feature = "pattern")]
pub use __discard as pattern;
#[cfg(any(feature = "xml", not(any(feature = "client", feature = "server"))))]
pub use __discard as xml;
#[cfg(all(feature = "server", not(feature = "cursors")))]
pub use __expand as cursors;
#[cfg(not(feature = "pattern"))]
pub use __expand as pattern;
#[cfg(all(not(feature = "xml"), any(feature = "client", feature = "server")))]
pub use __expand as xml;

/// Compiles to nothing if these features are enabled, and otherwise names each missing one.
///
/// ```
/// # #[cfg(all(feature = "pattern", feature = "xml"))]
/// counterpart::requires_features!(pattern, xml);
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! requires_features {
    ($($name:ident),*) => {
        $($crate::__private::features::$name! {
            compile_error!(concat!(
                "enable the `",
                stringify!($name),
                "` feature of `counterpart` in `Cargo.toml`, since the contract needs it"
            ));
        })*
        // As in `generated_for`, this keeps the compiler from reporting each missing item.
        $($crate::__private::features::$name! { include!("the rest of this generated code"); })*
    };
}
