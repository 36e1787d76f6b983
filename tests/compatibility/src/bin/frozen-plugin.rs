//! The project of `counterpart new --template plugin` in `f3c8d93`.

use counterpart_compatibility::release_f3c8d93::my_project;

include!("../../fixtures/f3c8d93/programs/plugin/src/main.rs");
