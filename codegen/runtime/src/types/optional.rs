//! The argument of a setter for an optional input.

/// What the setter of an optional parameter or property takes: the value, or an `Option` of it,
/// where `None` means that it is absent.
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
    /// The value; `None` if it is absent.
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
