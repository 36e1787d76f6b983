//! The generated code of `constructs/studio.yaml`.

#![deny(deprecated, unfulfilled_lint_expectations)]

mod deprecation;
mod events;
mod servers;

macro_rules! generated {
    ($module:ident, $path:literal) => {
        #[allow(
            dead_code,
            unreachable_pub,
            unused_imports,
            clippy::pedantic,
            reason = "a library in a test"
        )]
        mod $module {
            include!(concat!(env!("OUT_DIR"), $path));
        }
    };
}

generated!(both_sides, "/studio/mod.rs");
generated!(tolerant, "/listener/mod.rs");
