//! The result of a failed validation.

use std::fmt;

use prost_types::FieldMask;

use super::path::{Field, Keys, Path, shortened};
use super::rule::{Part, RuleField};
use super::update_mask;

/// A rule such as `in` can list thousands of values, and the id of `cel_expression` is its text.
const LONGEST_MESSAGE: usize = 256;

/// The rules that a message violates; at least one.
///
/// The text contains nothing from the message, so it can be logged:
/// `name: must be at least 3 characters; labels[...]: value is required`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Violations {
    pub(super) found: Vec<Violation>,
    pub(super) omitted: usize,
}

impl Violations {
    /// The first 100 violations.
    pub fn iter(&self) -> std::slice::Iter<'_, Violation> {
        self.found.iter()
    }

    /// The number of further violations.
    pub fn omitted(&self) -> usize {
        self.omitted
    }

    /// Keeps the violations for which `keep` returns true, and succeeds if none is left.
    ///
    /// [Omitted](Self::omitted) violations cannot be examined, so a message that has any stays
    /// invalid.
    pub fn filter(self, keep: impl FnMut(&Violation) -> bool) -> Result<(), Self> {
        let (kept, dropped): (Vec<_>, Vec<_>) = self.found.into_iter().partition(keep);
        match (kept.is_empty(), self.omitted) {
            (true, 0) => Ok(()),
            (true, omitted) => Err(Self { found: dropped, omitted }),
            (false, omitted) => Err(Self { found: kept, omitted }),
        }
    }

    /// Keeps the violations that concern a partial update, and succeeds if none is left.
    ///
    /// `resource` is the field in which the paths of the mask begin, such as `user`. It is empty if
    /// they begin in the validated message itself. Only violations in parts of the resource that
    /// the mask leaves unchanged are dropped: the mask `address.zip` keeps those of `address.zip`,
    /// of `address` and of the resource as a whole, but not those of `address.city`. A missing or
    /// empty mask and `*` keep all.
    ///
    /// The mask `labels.env` keeps the violations of that entry and of `labels` as a whole, but not
    /// those of other entries. A field of a `oneof` in the mask keeps those of that `oneof`, but
    /// not those of others. A message with more than 100 violations stays invalid under any filter.
    ///
    /// A rule over several fields sees only the request. If the mask can name some of them without
    /// the others, validate the merged resource instead.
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

/// One rule that a value violates.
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
    /// The path of the field, such as `users[0].labels["team"]`. It is empty for a rule of the
    /// outermost message.
    ///
    /// Keys of maps are cut at 64 bytes, and omitted within secret fields.
    pub fn field(&self) -> String {
        self.path.text(Keys::Shown)
    }

    /// Returns true if the violation is in the field with this path or inside it, as
    /// `user.emails[1]` is in `user.emails`.
    ///
    /// For the paths of a `FieldMask`, use [`Violations::filter_by_mask`].
    pub fn is_within(&self, path: &str) -> bool {
        self.field()
            .strip_prefix(path)
            .is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
    }

    /// Whether the key of a map entry violates the rule, and not its value.
    pub fn is_for_key(&self) -> bool {
        self.part == Some(Part::Keys)
    }

    /// protovalidate's id of the rule, such as `string.min_len` or `required`.
    pub fn rule_id(&self) -> &str {
        &self.id
    }

    /// What the rule demands, such as `must be at least 3 characters`.
    ///
    /// It contains a value of the request only if a rule in CEL computes it from one, outside of
    /// secret fields. `Display` omits such a message.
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
