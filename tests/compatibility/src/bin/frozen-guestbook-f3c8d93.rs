//! The program in the README of `f3c8d93`.

use counterpart_compatibility::release_f3c8d93::guestbook;

include!("../../fixtures/f3c8d93/programs/guestbook.rs");
