//! Rules for `Duration`, `Timestamp`, `Any` and `FieldMask`.

use std::fmt;
use std::time::SystemTime;

use prost_types::Timestamp;
use prost_types::field_descriptor_proto::Type;

use super::checker::Checker;
use super::rule::{Group, list};

const NANOS_PER_SECOND: i128 = 1_000_000_000;

/// A duration in nanoseconds. Unlike the message, it has one representation for each value and
/// cannot overflow.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Span(i128);

impl Span {
    pub const fn new(seconds: i64, nanos: i32) -> Self {
        Self(seconds as i128 * NANOS_PER_SECOND + nanos as i128)
    }
}

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sign = if self.0 < 0 { "-" } else { "" };
        let seconds =
            format!("{}.{:09}", self.0.abs() / NANOS_PER_SECOND, self.0.abs() % NANOS_PER_SECOND);
        write!(f, "{sign}{}s", seconds.trim_end_matches('0').trim_end_matches('.'))
    }
}

/// A timestamp, as the time since 1970.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Time(Span);

impl Time {
    pub const fn new(seconds: i64, nanos: i32) -> Self {
        Self(Span::new(seconds, nanos))
    }

    fn nanos_from_now(self) -> i128 {
        let now = Timestamp::from(SystemTime::now());
        self.0.0 - Span::new(now.seconds, now.nanos).0
    }
}

impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let seconds = self.0.0.div_euclid(NANOS_PER_SECOND).try_into().unwrap_or(i64::MAX);
        let nanos = self.0.0.rem_euclid(NANOS_PER_SECOND).try_into().unwrap_or_default();
        Timestamp { seconds, nanos }.fmt(f)
    }
}

impl Checker {
    pub fn lt_now(&mut self, value: Time) {
        if value.nanos_from_now() > 0 {
            self.report(|| {
                Group::Timestamp.typed(7, "lt_now", Type::Bool).violation("must be less than now")
            });
        }
    }

    pub fn gt_now(&mut self, value: Time) {
        if value.nanos_from_now() < 0 {
            self.report(|| {
                Group::Timestamp
                    .typed(8, "gt_now", Type::Bool)
                    .violation("must be greater than now")
            });
        }
    }

    pub fn within(&mut self, value: Time, span: Span) {
        if value.nanos_from_now().abs() > span.0 {
            self.report(|| {
                Group::Timestamp
                    .rule(9, "within")
                    .violation(format!("must be within {span} of now"))
            });
        }
    }

    pub fn any_in(&mut self, type_url: &str, allowed: &[&str]) {
        if !allowed.contains(&type_url) {
            self.report(|| {
                Group::Any.rule(2, "in").violation("type URL must be in the allow list")
            });
        }
    }

    pub fn any_not_in(&mut self, type_url: &str, blocked: &[&str]) {
        if blocked.contains(&type_url) {
            self.report(|| {
                Group::Any.rule(3, "not_in").violation("type URL must not be in the block list")
            });
        }
    }

    pub fn field_mask_const(&mut self, paths: &[String], expected: &[&str]) {
        if paths != expected {
            let rule = Group::FieldMask.typed(1, "const", Type::Message);
            self.report(|| rule.violation(format!("must equal paths {}", list(expected))));
        }
    }

    pub fn field_mask_in(&mut self, paths: &[String], allowed: &[&str]) {
        if !paths.iter().all(|path| is_covered(path, allowed)) {
            let rule = Group::FieldMask.rule(2, "in");
            self.report(|| rule.violation(format!("must only contain paths in {}", list(allowed))));
        }
    }

    pub fn field_mask_not_in(&mut self, paths: &[String], blocked: &[&str]) {
        if paths.iter().any(|path| is_covered(path, blocked)) {
            let rule = Group::FieldMask.rule(3, "not_in");
            self.report(|| {
                rule.violation(format!("must not contain any paths in {}", list(blocked)))
            });
        }
    }
}

/// Whether a path is one of the listed ones, or inside of one.
fn is_covered(path: &str, listed: &[&str]) -> bool {
    listed
        .iter()
        .filter_map(|outer| path.strip_prefix(outer))
        .any(|rest| rest.is_empty() || rest.starts_with('.'))
}
