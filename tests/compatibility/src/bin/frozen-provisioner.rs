//! The project of `counterpart new --template provisioner` in `f3c8d93`.

include!("../../fixtures/f3c8d93/programs/provisioner/src/main.rs");
