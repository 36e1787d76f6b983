//! Runtime of the Kubernetes types that Counterpart generates from CustomResourceDefinitions.
//!
//! A generated crate declares a struct for each kind, which [kube](https://kube.rs) can read, write
//! and watch.
//!
//! - **Reading is tolerant.** A cluster often has another version of a definition, so no property
//!   of an object makes it fail.
//! - **Nothing is lost.** Each struct keeps what its fields cannot hold in an [`Unrecognized`], and
//!   writes it back.
//! - **Writing is checked.** Serialising an object fails with its [`Violations`], unless it was
//!   read with them.
//! - **A patch has only the changes.** [`merge_patch`] is the difference of two objects.
//!
//! Here `Greeting` is a generated kind, whose `text` has at most five characters:
//!
//! ```
//! # use counterpart_kube::{k8s, kind};
//! # kind! {
//! #     pub struct Greeting {
//! #         pub metadata: k8s::ObjectMeta = required "metadata",
//! #         pub text: Option<String> = optional "text",
//! #     }
//! #     names: "example.com" "v1" "Greeting" "greetings" ClusterResourceScope,
//! #     definition: "kind: CustomResourceDefinition",
//! #     schema: r#"{"properties":{"text":{"maxLength":5}}}"#,
//! # }
//! use serde_json::json;
//!
//! let json = json!({ "apiVersion": "example.com/v1", "kind": "Greeting", "text": "Good morning", "new": 1 });
//! let mut greeting: Greeting = serde_json::from_value(json.clone())?;
//! assert_eq!(greeting.validate().unwrap_err().to_string(), "`text` must have at most 5 characters");
//! assert_eq!(serde_json::to_value(&greeting)?, json);
//!
//! greeting.text = Some("Good evening".to_owned());
//! assert!(serde_json::to_value(&greeting).is_err());
//! # Ok::<(), serde_json::Error>(())
//! ```
//!
//! | feature | adds |
//! |---|---|
//! | `cel` | the rules in CEL of a definition, wherever objects are checked |
//! | `schemars` | `JsonSchema` for generated types, with the schema of the definition |
//!
//! A crate that a release has generated compiles with every later version of 0.1. The macros that
//! it calls are hidden from this documentation; they are meant for the generator, not for your
//! code.
//!
//! # Rules in CEL
//!
//! With the feature `cel`, each rule holds, is a violation, or is named in a warning:
//!
//! | the rule | `validate` | serialising |
//! |---|---|---|
//! | is false | fails | fails |
//! | is false, and has `.?`, `[?`, `optionalOldSelf` or a macro with two variables | fails | succeeds |
//! | fails with an error, such as a missing property | fails | succeeds |
//! | cannot be decided here | warns | warns |
//!
//! Serialising is more lenient, since the object may be a partial one for server-side apply. The
//! warning is an event of `tracing`, once for each rule, and leaves the rule to the API server.
//! It is given for `first()`, `last()`, unwrapping a list of optional values, a missing
//! `metadata.name`, `sum()` of an empty list of durations or doubles, and for a rule that seems to
//! hold and has `isInteger()` or `asInteger()`.
//!
//! Rules with `oldSelf` apply if an object still has the `resourceVersion` that it was read with,
//! and in the function [`validate_update`]. Those with `optionalOldSelf` also apply to an object
//! without a `resourceVersion`, which counts as new.
//!
//! A violation has the rule's `message`, and not its `messageExpression`, which could show a
//! secret.
//!
//! # Differences from the API server
//!
//! The checks follow Kubernetes 1.34, which has the last word. These differences are known:
//!
//! - Only the API server checks `metadata`, the syntax of an embedded `apiVersion` and `kind`,
//!   email addresses with quotes or comments, and the cost of rules.
//! - It removes unknown properties first, and the status of a new object. Here they count, for
//!   example for `minProperties`.
//! - In an update, it lets unchanged invalid values through. Serialising does too, but `validate`
//!   and [`validate_update`] report them.
//! - It ignores `int32`, `k8s-short-name` and `k8s-long-name`, and refuses `1.0` for an integer
//!   that a rule reads. For a whole number, it truncates `minimum`, `maximum` and `multipleOf`.
//! - Its `+` merges items with the same keys. It compares a set from an optional `oldSelf` in
//!   order, and versions without their build metadata.
//! - Unusual input to a function of CEL can have another result, such as the number `0x1p2`, the
//!   quantity `Mi`, the time zone `Local`, a query with `;`, an empty or overlong DNS label, or
//!   `min()` of a list of bytes.

#![warn(missing_docs)]

#[cfg(feature = "cel")]
mod cel;
#[cfg(not(feature = "cel"))]
#[path = "without_cel.rs"]
mod cel;
#[cfg(any(feature = "cel", feature = "schemars"))]
mod definition;
#[cfg(feature = "schemars")]
mod json_schema;
pub mod k8s;
mod kind;
mod macros;
mod merge;
mod part;
mod patch;
mod salvage;
mod schema;
mod unrecognized;
mod update;
mod v1;
mod violation;

pub use k8s_openapi::{self, ClusterResourceScope, NamespaceResourceScope};
pub use kube::core::ObjectMeta;
pub use kube::{self, Resource};
pub use patch::merge_patch;
pub use serde_json::Value;
pub use unrecognized::Unrecognized;
pub use update::validate_update;
#[doc(hidden)]
pub use v1::{Incoming, Outgoing};
pub use violation::{Violation, Violations};

/// Only for generated code. What a release has generated keeps compiling with all of 0.1.
#[doc(hidden)]
pub mod __private {
    pub use crate::cel::Rules;
    #[cfg(feature = "schemars")]
    pub use crate::json_schema::json_schema;
    pub use crate::kind::{
        Kind, default_spec, deserialize_kind, serialize_kind, to_json, validate,
    };
    pub use crate::part::{Part, Read, deserialize, or_default};
    pub use crate::schema::Schema;
    pub use crate::unrecognized::{Reader, Writer};
    #[cfg(feature = "schemars")]
    pub use schemars;
    pub use serde::{Deserialize, Deserializer, Serialize, Serializer};
}
