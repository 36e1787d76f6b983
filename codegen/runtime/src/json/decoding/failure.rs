//! Objects that report a failure although they arrive as a success, such as `{"error":"down"}`.
//!
//! [`grade`] is the only rule for them. How much doubt is acceptable depends on what else is wrong
//! with the object, so each caller fails at its own grade or above:
//!
//! | Grade | Enough for |
//! |---|---|
//! | [`Certain`](Grade::Certain) | A page with an empty array |
//! | [`Likely`](Grade::Likely) | A body without a declared property, a conversion, or a repair |
//! | [`Possible`](Grade::Possible) | A page without its array |

use crate::json::{Kind, Value};
use std::fmt;

/// The usual names for an error, and for whether a call has succeeded.
const FLAGS: [&str; 4] = ["error", "errors", "ok", "success"];

/// The usual names for the result of a call. Some APIs capitalize them, such as Alibaba Cloud's.
pub(crate) const RESULT_CODES: [&str; 10] = [
    "code",
    "errcode",
    "error_code",
    "errorCode",
    "status_code",
    "statusCode",
    "Code",
    "ErrorCode",
    "StatusCode",
    "status",
];

/// How sure it is that a property reports a failure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Grade {
    /// Successes often have it too, such as `"code": 1`.
    Possible,
    /// A few APIs use it for a success, such as `"code": 1000`.
    Likely,
    Certain,
}

/// A property whose value may report a failure.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct FailureSign {
    pub(crate) name: &'static str,
    /// The number or word without its quotes, if the property is one of the [`RESULT_CODES`].
    pub(crate) code: Option<String>,
    pub(crate) grade: Grade,
}

/// Grades a property that is one of the [`FLAGS`] or [`RESULT_CODES`].
pub(crate) fn grade(name: &str, value: Value<'_>) -> Option<Grade> {
    let code = unquoted(value);
    let is_word = |word: &str| code.eq_ignore_ascii_case(word);
    match name {
        "error" | "errors" => has_content(value).then_some(Grade::Certain),
        "ok" | "success" => value.is_text("false").then_some(Grade::Certain),
        "status" if is_word("error") => Some(Grade::Certain),
        "status" if is_word("failed") || is_word("failure") => Some(Grade::Possible),
        _ if is_word("fail") => Some(Grade::Likely),
        // `"00501"` is a postal code, and `"+420"` a calling code.
        _ if is_success_code(code) || code.starts_with(['0', '+']) => None,
        _ => Some(match code.parse::<i64>().ok()? {
            ..0 | 400..600 => Grade::Certain,
            600.. => Grade::Likely,
            _ => Grade::Possible,
        }),
    }
}

/// Returns true for the codes that no API uses for a failure.
pub(crate) fn is_success_code(code: &str) -> bool {
    matches!(code.parse::<u16>(), Ok(0 | 200..300))
}

pub(crate) fn unquoted(value: Value<'_>) -> &str {
    value.tape.raw(value.node).trim_matches('"')
}

pub(crate) fn has_content(value: Value<'_>) -> bool {
    match value.kind() {
        Kind::Array | Kind::Object => value.nodes() > 1,
        _ => !matches!(value.tape.raw(value.node), "null" | "false" | "0" | r#""""#),
    }
}

impl Value<'_> {
    /// The signs of failure in a whole body or event.
    pub(crate) fn failure_signs(self) -> impl Iterator<Item = FailureSign> {
        let names = FLAGS.into_iter().chain(RESULT_CODES);
        names.filter(move |_| self.kind() == Kind::Object).filter_map(move |name| {
            let value = self.get(name)?;
            let grade = grade(name, value)?;
            let code = RESULT_CODES.contains(&name).then(|| unquoted(value).to_owned());
            Some(FailureSign { name, code, grade })
        })
    }

    /// The signs of failure in a nested object. A number there is data, such as the status of a
    /// logged request.
    pub(crate) fn nested_failure_signs(self) -> impl Iterator<Item = FailureSign> {
        let is_number = |code: &String| code.parse::<i64>().is_ok();
        self.failure_signs().filter(move |sign| {
            sign.grade == Grade::Certain && !sign.code.as_ref().is_some_and(is_number)
        })
    }

    /// The first sign in a whole body or event that is at least [likely](Grade::Likely).
    #[cfg(any(feature = "client", feature = "server"))]
    pub(crate) fn likely_failure(self) -> Option<FailureSign> {
        self.failure_signs().find(|sign| sign.grade >= Grade::Likely)
    }

    /// Returns true if a whole body or event reports a failure, and decoding has dropped some of
    /// it. That's an error which shares a few names with the documented type.
    #[cfg(any(feature = "client", feature = "server"))]
    pub(crate) fn looks_like_error(self) -> bool {
        self.tape.notes.lost() > 0 && self.likely_failure().is_some()
    }
}

/// Returns true if a JSON body reports a failure. `counterpart conform` repairs no such body.
#[cfg(feature = "client")]
pub fn reports_failure(body: &[u8]) -> bool {
    let tape = crate::json::Mode::Tolerant.tape(body);
    tape.is_ok_and(|tape| Value::root(&tape).likely_failure().is_some())
}

/// Completes a sentence about an object: "reports a failure in `code`: 500".
impl fmt::Display for FailureSign {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "reports a failure in `{}`", self.name)?;
        self.code.iter().try_for_each(|code| write!(f, ": {code}"))
    }
}

#[cfg(test)]
mod tests {
    use super::Grade::{Certain, Likely, Possible};
    use super::*;
    use crate::json::Tape;

    #[test]
    fn each_body_has_its_grade() {
        for (body, expected) in [
            (r#"{"error":"quota exceeded"}"#, Some(Certain)),
            (r#"{"errors":[{}]}"#, Some(Certain)),
            (r#"{"ok":false}"#, Some(Certain)),
            (r#"{"success":false}"#, Some(Certain)),
            (r#"{"status":"error"}"#, Some(Certain)),
            (r#"{"status":"ERROR"}"#, Some(Certain)),
            (r#"{"errcode":-1}"#, Some(Certain)),
            (r#"{"code":400}"#, Some(Certain)),
            (r#"{"code":"500"}"#, Some(Certain)),
            (r#"{"Code":599}"#, Some(Certain)),
            (r#"{"code":1,"status":"503"}"#, Some(Certain)),
            (r#"{"code":600}"#, Some(Likely)),
            (r#"{"code":10001}"#, Some(Likely)),
            (r#"{"code":"50011"}"#, Some(Likely)),
            (r#"{"status":"fail"}"#, Some(Likely)),
            (r#"{"code":1}"#, Some(Possible)),
            (r#"{"statusCode":399}"#, Some(Possible)),
            (r#"{"status":"failed"}"#, Some(Possible)),
            (r#"{"status":"FAILURE"}"#, Some(Possible)),
            (r#"{"error":null,"errors":[],"ok":true,"success":"no"}"#, None),
            (r#"{"code":0,"errcode":"0","status":200,"StatusCode":"299"}"#, None),
            (r#"{"code":"00501","Code":"+420","status":"OK"}"#, None),
            (r#"{"code":"error","status":{"code":500}}"#, None),
            (r#"{"data":{"error":"down"}}"#, None),
            (r#"[{"error":"down"}]"#, None),
        ] {
            let tape = Tape::new(body.as_bytes()).unwrap();
            let grades = Value::root(&tape).failure_signs().map(|sign| sign.grade);
            assert_eq!(grades.max(), expected, "{body}");
            assert_eq!(reports_failure(body.as_bytes()), expected >= Some(Likely), "{body}");
        }
    }
}
