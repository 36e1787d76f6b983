//! The program in the README of `58d03e5`.

use counterpart_compatibility::release_58d03e5::guestbook;

include!("../../fixtures/58d03e5/programs/guestbook.rs");
