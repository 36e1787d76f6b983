//! The argument of a setter for an optional input.

/// Lets setters for optional parameters and properties accept either a plain value or an `Option`.
/// Passing `None` omits the value.
///
/// ```
/// use counterpart::Optional;
///
/// fn tag(value: impl Optional<String>) -> Option<String> {
///     value.into_option()
/// }
///
/// assert_eq!(tag("cat"), Some("cat".to_owned()));
/// assert_eq!(tag(Some("cat".to_owned())), Some("cat".to_owned()));
/// assert_eq!(tag(None), None);
/// ```
#[diagnostic::on_unimplemented(
    message = "expected `{T}` or `Option<{T}>`, found `{Self}`",
    label = "expected `{T}` or `Option<{T}>`"
)]
pub trait Optional<T> {
    /// Returns the value, or `None` if it's absent.
    fn into_option(self) -> Option<T>;
}

#[diagnostic::do_not_recommend]
impl<T> Optional<T> for T {
    fn into_option(self) -> Option<T> {
        Some(self)
    }
}

#[diagnostic::do_not_recommend]
impl<T> Optional<T> for Option<T> {
    fn into_option(self) -> Option<T> {
        self
    }
}

// There is none for `Option<&str>`: the compiler could then not infer the type of a plain `None`.
#[diagnostic::do_not_recommend]
impl Optional<String> for &str {
    fn into_option(self) -> Option<String> {
        Some(self.to_owned())
    }
}

#[diagnostic::do_not_recommend]
impl Optional<String> for &String {
    fn into_option(self) -> Option<String> {
        Some(self.clone())
    }
}
