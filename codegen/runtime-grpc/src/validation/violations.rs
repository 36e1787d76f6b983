//! The result of a failed validation.

use std::fmt;

use prost_types::FieldMask;

use super::path::{Field, Keys, Path, shortened};
use super::rule::{Part, RuleField};
use super::update_mask;

/// A rule such as `in` can list thousands of values, and the id of `cel_expression` is its text.
const LONGEST_MESSAGE: usize = 256;

/// A non-empty list of validation errors for a message.
///
/// The displayed text doesn't include any of the message's data, so it's safe to log:
/// `name: must be at least 3 characters; labels[...]: value is required`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Violations {
    pub(super) found: Vec<Violation>,
    pub(super) omitted: usize,
}

impl Violations {
    /// Returns an iterator over the first 100 violations.
    pub fn iter(&self) -> std::slice::Iter<'_, Violation> {
        self.found.iter()
    }

    /// Returns the number of violations omitted from the list.
    pub fn omitted(&self) -> usize {
        self.omitted
    }

    /// Keeps only the violations for which `keep` returns `true`. Returns `Ok` if none remain.
    ///
    /// [Omitted](Self::omitted) violations can't be filtered, so if there are any, the message
    /// stays invalid.
    pub fn filter(self, keep: impl FnMut(&Violation) -> bool) -> Result<(), Self> {
        let (kept, dropped): (Vec<_>, Vec<_>) = self.found.into_iter().partition(keep);
        match (kept.is_empty(), self.omitted) {
            (true, 0) => Ok(()),
            (true, omitted) => Err(Self { found: dropped, omitted }),
            (false, omitted) => Err(Self { found: kept, omitted }),
        }
    }

    /// Keeps only the violations that are relevant to a partial update. Returns `Ok` if none
    /// remain.
    ///
    /// `resource` is the field that the mask's paths are relative to, such as `user`. Leave it
    /// empty if they're relative to the validated message itself. Violations are only dropped if
    /// they're in a part of the resource that the mask leaves unchanged. For example, the mask
    /// `address.zip` keeps violations on `address.zip`, `address` and the resource as a whole, but
    /// drops any on `address.city`. If the mask is missing, empty or `*`, all violations are kept.
    /// A path that repeats the resource, such as `user.name`, also counts as `name`, even if the
    /// resource has its own `user` field.
    ///
    /// The mask `labels.env` keeps violations on that entry and on `labels` as a whole, but not on
    /// other entries. Listing a `oneof` field keeps violations on that `oneof`, but not on any
    /// other. A message with more than 100 violations stays invalid regardless of the filter.
    ///
    /// Rules that span several fields only see the request. If a mask can update just some of those
    /// fields, validate the merged resource instead.
    ///
    /// ```
    /// use counterpart_grpc::validation::{Validate, Violations};
    /// use prost_types::FieldMask;
    ///
    /// fn check(request: &impl Validate, mask: Option<&FieldMask>) -> Result<(), Violations> {
    ///     request.validate().or_else(|all| all.filter_by_mask("user", mask))
    /// }
    /// ```
    pub fn filter_by_mask(self, resource: &str, mask: Option<&FieldMask>) -> Result<(), Self> {
        let paths = mask.map_or(&[][..], |mask| &mask.paths);
        self.filter(|violation| update_mask::concerns(violation, resource, paths))
    }

    /// Lists violations as long as they fit into `most` bytes, and counts the others.
    pub(super) fn summary(&self, most: usize) -> String {
        let mut texts = self.iter().map(ToString::to_string);
        let mut summary = shortened(&texts.next().unwrap_or_default(), most);
        let mut others = self.found.len().saturating_sub(1) + self.omitted;
        for text in texts {
            if summary.len() + "; ".len() + text.len() > most {
                break;
            }
            summary.push_str(&format!("; {text}"));
            others -= 1;
        }
        if others == 0 { summary } else { format!("{summary}; and {others} more") }
    }
}

impl<'v> IntoIterator for &'v Violations {
    type Item = &'v Violation;
    type IntoIter = std::slice::Iter<'v, Violation>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl fmt::Display for Violations {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.summary(usize::MAX))
    }
}

impl std::error::Error for Violations {}

/// A single validation error.
#[derive(Clone, PartialEq, Eq)]
pub struct Violation {
    pub(super) path: Path,
    /// Rules of messages and of `oneof`s have none.
    pub(super) rule: Option<RuleField>,
    pub(super) part: Option<Part>,
    /// The fields of a `oneof` that is violated. Empty if the generated code does not name them.
    pub(super) alternatives: Vec<String>,
    id: String,
    message: String,
    /// A rule in CEL has computed the message from the request.
    quotes_request: bool,
}

impl Violation {
    /// Returns the field path, such as `users[0].labels["team"]`. It's empty for rules on the
    /// top-level message.
    ///
    /// Map keys are truncated to 64 bytes, and omitted inside secret fields.
    pub fn field(&self) -> String {
        self.path.text(Keys::Shown)
    }

    /// Returns `true` if the violation is at or below the given field path. For example,
    /// `user.emails[1]` is within `user.emails`.
    ///
    /// For `FieldMask` paths, use [`Violations::filter_by_mask`].
    pub fn is_within(&self, path: &str) -> bool {
        self.field()
            .strip_prefix(path)
            .is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
    }

    /// Returns `true` if the violation applies to a map key rather than its value.
    pub fn is_for_key(&self) -> bool {
        self.part == Some(Part::Keys)
    }

    /// Returns the protovalidate rule ID, such as `string.min_len` or `required`.
    pub fn rule_id(&self) -> &str {
        &self.id
    }

    /// Returns the error message, such as `must be at least 3 characters`.
    ///
    /// It only contains request data if a CEL rule builds the message from a value outside any
    /// secret field. `Display` omits such messages.
    pub fn message(&self) -> &str {
        &self.message
    }

    pub(super) fn new(id: impl AsRef<str>, message: impl AsRef<str>) -> Self {
        let message = shortened(message.as_ref(), LONGEST_MESSAGE);
        let id = shortened(id.as_ref(), LONGEST_MESSAGE);
        Self {
            path: Path::default(),
            rule: None,
            part: None,
            alternatives: Vec::new(),
            id,
            message,
            quotes_request: false,
        }
    }

    #[cfg(feature = "cel")]
    pub(super) fn quoting_request(self) -> Self {
        Self { quotes_request: true, ..self }
    }

    /// Adds the field that contains the violation.
    pub(super) fn enclose(&mut self, field: Field) {
        if field.is_secret && self.quotes_request {
            self.message = self.message_without_values();
        }
        self.path.enclose(field);
    }

    fn message_without_values(&self) -> String {
        match (self.quotes_request, self.id.as_str()) {
            (false, _) => self.message.clone(),
            (true, "") => "violates a rule".to_owned(),
            (true, id) => format!("violates the rule `{id}`"),
        }
    }

    /// `names` has a comma and a space between the fields.
    pub(super) fn among(self, names: &str) -> Self {
        Self { alternatives: names.split_terminator(", ").map(str::to_owned).collect(), ..self }
    }

    pub(super) fn of_rule(self, rule: RuleField) -> Self {
        Self { rule: Some(rule), ..self }
    }
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.path.is_empty() {
            let part = if self.is_for_key() { " (key)" } else { "" };
            write!(f, "{}{part}: ", self.path.text(Keys::Hidden))?;
        }
        f.write_str(&self.message_without_values())
    }
}

impl fmt::Debug for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self} [{}]", self.id)
    }
}
