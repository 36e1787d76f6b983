//! Checking a Rust value against its schema, with the decoder that servers use.

use super::encoding::written;
use super::{Decode, DecodeError, Encode, Invalid, ViolationKind, decode, error_text};

/// Checks a value against its schema, and reports the violations that a server would find if the
/// value were a request's JSON body.
///
/// ```
/// use gitea::types::CreateRepoOption;
///
/// counterpart::validate(&CreateRepoOption::new("site"))?;
///
/// let invalid = counterpart::validate(&vec![f64::NAN]).unwrap_err();
/// assert_eq!(invalid.to_string(), "contains NaN or an infinite number");
/// # Ok::<(), counterpart::Invalid>(())
/// ```
///
/// A plain `String`, number or `Vec` doesn't know the constraints of the property or parameter that
/// it's meant for. Validate the struct that contains it, or use a client's
/// `with_request_validation` to check whole requests.
///
/// This encodes the value and decodes it again. For JSON that you receive, call [`decode`], which
/// already validates it.
///
/// # Errors
///
/// Lists each violation with its JSON pointer. If the value can't be written as JSON, for example
/// because it contains NaN, that's the only violation, and its pointer is empty.
pub fn validate<T: Encode + Decode>(value: &T) -> Result<(), Invalid> {
    let as_a_whole = |message: &str| Invalid::one("", ViolationKind::Shape, message);

    let json = written(value);
    if json.has_non_finite {
        return Err(as_a_whole(error_text::NOT_FINITE));
    }
    if json.has_unfit {
        return Err(as_a_whole(error_text::UNFIT));
    }

    decode::<T>(&json.into_bytes()).map(drop).map_err(|error| match error {
        DecodeError::Invalid(invalid) => invalid,
        DecodeError::Syntax(error) => as_a_whole(&error.to_string()),
    })
}
