//! Converts the error enum of one operation into that of any other which has all its variants.
//!
//! A `From` for each such pair would grow with the square of the number of operations. Instead, an
//! enum implements [`HasVariant`] once for each variant, and [`Widen`] once for all enums that
//! implement the same. `problems!` writes both.

/// An error enum that can be converted to `F`, because `F` contains all of its errors with the same
/// status and content.
///
/// Generated error enums implement this to support
/// [`Failure::widen`](crate::server::Failure::widen).
#[diagnostic::on_unimplemented(
    message = "`{F}` doesn't include every error in `{Self}`",
    label = "the calling operation must declare all of these errors, with the same content",
    note = "to convert each error yourself, use `map_problem` instead of `widen`"
)]
pub trait Widen<F> {
    #[doc(hidden)]
    fn into_wider(self) -> F;
}

/// An error enum with a variant of this [`variant_key`], whose fields have the types of `Fields`.
#[doc(hidden)]
pub trait HasVariant<const KEY: u64, Fields> {
    fn from_fields(fields: Fields) -> Self;
}

/// The FNV-1a hash of a variant's status, name and field names, since a constant parameter cannot
/// be a string.
#[doc(hidden)]
pub const fn variant_key(description: &str) -> u64 {
    let mut hash = 0xcbf2_9ce4_8422_2325_u64;
    let mut bytes = description.as_bytes();
    while let [byte, rest @ ..] = bytes {
        hash = (hash ^ *byte as u64).wrapping_mul(0x0100_0000_01b3);
        bytes = rest;
    }
    hash
}
