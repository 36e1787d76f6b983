//! Hides a secret whose Rust type would show it in `Debug` output.
//!
//! Properties and parameters have a word for that in their declarations. All other places have a
//! view:
//!
//! ```text
//! Pin(String as Hidden<AsString>) = …
//! ```

use std::collections::BTreeMap;
use std::fmt;

use super::{AsItself, View};
use crate::json::{Encode, Writer};

/// Writes a value with the view `V`, and `[redacted]` in `Debug` output.
pub struct Hidden<V = AsItself>(V);

impl<T, V: View<T>> View<T> for Hidden<V> {
    type Encoded<'v>
        = Hidden<V::Encoded<'v>>
    where
        T: 'v;

    fn view(value: &T) -> Self::Encoded<'_> {
        Hidden(V::view(value))
    }
}

impl<E: Encode> Encode for Hidden<E> {
    fn encode(&self, w: &mut Writer) {
        w.hidden(&self.0);
    }
}

/// Tells whether a view hides its value. It is no part of [`View`], since a side that only decodes
/// a type must not need the traits that encode it.
pub trait Secrecy {
    /// True for [`Hidden`], and for containers of it.
    const IS_SECRET: bool = false;
}

impl<V> Secrecy for Hidden<V> {
    const IS_SECRET: bool = true;
}

impl<V: Secrecy> Secrecy for Option<V> {
    const IS_SECRET: bool = V::IS_SECRET;
}

impl<V: Secrecy> Secrecy for Vec<V> {
    const IS_SECRET: bool = V::IS_SECRET;
}

impl<V: Secrecy> Secrecy for BTreeMap<String, V> {
    const IS_SECRET: bool = V::IS_SECRET;
}

/// What the `Debug` output of a message has for a field with the view `V`.
pub fn shown<V: Secrecy>(value: &dyn fmt::Debug) -> &dyn fmt::Debug {
    if V::IS_SECRET { &Redacted } else { value }
}

/// Takes the place of a secret.
pub(crate) struct Redacted;

impl fmt::Debug for Redacted {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("[redacted]")
    }
}
