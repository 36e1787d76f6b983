//! What only generated code calls. None of it appears in the documentation.
//!
//! Generated code consists mostly of calls of the macros here, so that a declaration shows a Rust
//! type, its JSON form and its constraints at a glance:
//!
//! ```text
//! object! { pub struct Entry, open { pub name: String = required "name" text(1, 64), } }
//! ```
//!
//! `type_macros/` declares the types of schemas, and `http_macros/` requests, responses and errors.
//! Their expansions call `functions.rs`, and hidden items of the other parts.
//!
//! # Hidden is not unstable
//!
//! Users commit generated crates, and update the runtime without generating again. So whatever a
//! 0.3 release has generated must compile with every later version of 0.3: each form of a macro and
//! each hidden item that it names stays. What only the expansion of a macro names may change with
//! that macro.

mod features;
mod functions;
#[cfg(any(feature = "client", feature = "server"))]
mod http_macros;
mod type_macros;
mod version_check;

/// The contents of `counterpart::__private`. A new name for generated code belongs here.
#[doc(hidden)]
pub mod names {
    #[cfg(feature = "serde")]
    pub mod bridge {
        pub use crate::types::serde_bridge::*;
    }
    pub mod features {
        pub use crate::private::features::*;
    }
    /// For the prelude of included modules, which cannot ask for the features of the runtime.
    pub mod serving {
        #[cfg(feature = "serve")]
        pub use crate::server::serve;
    }
    pub use super::functions::*;
    pub use crate::json::Tape;
    pub use crate::json::decoding::union::{
        OpenUnion, ReadOnAnyTape, ReadVariant, SchemaId, UnionRule, Variants,
    };
    pub use crate::json::encoding::selector::ReplacementWarning;
    pub use crate::types::named_event::{EventKind, NamedEvent, decode_event, encode_event};
    #[cfg(feature = "client")]
    pub use http::{HeaderName, HeaderValue};
}

/// The names that generated code expects at the root of the crate.
pub(crate) mod root {
    pub use crate::json::{
        Assertion, Items, JsonType, Kind, Members, Names, Number, Pattern, Pin, Positions, Rules,
        Selector, Text, Unique, Value, Writer, read,
    };
    pub use crate::types::own;
    pub use counterpart_core::formats::Format;
}
