//! The project of `counterpart new --template provider` in `f3c8d93`.

extern crate self as quickstart;

include!("../../fixtures/f3c8d93/programs/provider/src/lib.rs");
include!("../../fixtures/f3c8d93/programs/provider/src/main.rs");
