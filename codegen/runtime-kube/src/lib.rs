//! Runtime support for the Kubernetes types that Counterpart generates from
//! CustomResourceDefinitions (CRDs).
//!
//! A generated crate declares a struct for each kind, which [kube](https://kube.rs) can read, write
//! and watch.
//!
//! - **Reading is tolerant.** Clusters often run a different version of a CRD, so an object's
//!   properties never cause deserialization to fail.
//! - **Nothing is lost.** Each struct stores any data that doesn't fit its fields in an
//!   [`Unrecognized`], and writes it back.
//! - **Writing is validated.** Serializing an invalid object fails with its [`Violations`], unless
//!   they were already present when it was read.
//! - **Patches only contain changes.** [`merge_patch`] computes the difference between two objects.
//!
//! Some violations are reported by `validate` but don't prevent serialization: subtle errors in
//! formats such as `uri` and `hostname`, `null` in an `enum` field, integers that exceed 64 bits,
//! and embedded resources without `apiVersion` or `kind`.
//!
//! In this example, `Greeting` is a generated kind whose `text` is limited to five characters:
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
//! #     whole_schema: "{}",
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
//! | Feature | Adds |
//! |---|---|
//! | `cel` | the CRD's CEL rules, wherever objects are validated |
//! | `schemars` | `JsonSchema` for generated types, using the CRD's schema |
//!
//! With `schemars`, if a type appears in several places in the CRD, its constraints come from the
//! one closest to the root. A kind's `JsonSchema` describes it as an embedded resource.
//!
//! A generated crate needs the version of this crate that matches its generator. The macros that
//! generated code relies on are hidden from these docs and aren't meant to be used directly.
//!
//! # CEL rules
//!
//! With the `cel` feature, each rule either passes, causes a violation or logs a warning:
//!
//! | If the rule | `validate` | Serialization |
//! |---|---|---|
//! | is false | fails | fails |
//! | is false, and uses `.?`, `[?`, `optionalOldSelf` or a two-variable macro | fails | succeeds |
//! | fails with an error, such as a missing property | fails | succeeds |
//! | can't be evaluated locally | warns | warns |
//!
//! Serialization is more lenient, because the object may be a partial object for server-side apply.
//! Warnings are logged through `tracing`, once per rule, and mean that the rule is left to the API
//! server. They occur for `first()`, `last()`, unwrapping a list of optional values, a missing
//! `metadata.name`, `sum()` on an empty list of durations or doubles, and rules that appear to pass
//! but use `isInteger()` or `asInteger()`.
//!
//! kube's CEL library panics if a quantity overflows. The panic is normally reported as a warning
//! for that rule, but with `panic = "abort"` it aborts the process.
//!
//! Rules that use `oldSelf` are checked by [`validate_update`], and whenever an object still has
//! the `resourceVersion` it was read with. Rules with `optionalOldSelf` also apply to objects
//! without a `resourceVersion`, which are treated as new.
//!
//! Violations use the rule's `message` rather than its `messageExpression`, which could reveal a
//! secret.
//!
//! # Differences from the API server
//!
//! Validation follows Kubernetes 1.34, but the API server has the final say. The known differences
//! are:
//!
//! - Only the API server checks `metadata`, the syntax of an embedded `apiVersion` and `kind`,
//!   email addresses with quotes or comments, and rule costs.
//! - The API server prunes unknown properties and a new object's status before validating. This
//!   crate takes them into account, for example for `minProperties`.
//! - On update, the API server allows invalid values that haven't changed. Serialization does too,
//!   but `validate` and [`validate_update`] report them.
//! - The API server ignores `int32`, `k8s-short-name` and `k8s-long-name`, and rejects `1.0` for an
//!   integer that a rule reads. When checking a whole number, it truncates `minimum`, `maximum` and
//!   `multipleOf`.
//! - On the API server, `+` merges items that have the same keys. It also compares sets from an
//!   optional `oldSelf` in order, and ignores build metadata when comparing versions.
//! - CEL functions can return different results for unusual input, such as the number `0x1p2`, the
//!   quantity `Mi`, the time zone `Local`, a query containing `;`, an empty or overlong DNS label,
//!   or `min()` on a list of bytes.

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
mod violation;

pub use k8s_openapi::{self, ClusterResourceScope, NamespaceResourceScope};
pub use kube::core::ObjectMeta;
pub use kube::{self, Resource};
pub use patch::{PatchError, merge_patch};
pub use serde_json::Value;
pub use unrecognized::Unrecognized;
pub use update::validate_update;
pub use violation::{Violation, Violations};

/// Only for generated code.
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
