//! Objects that report a failure although they arrive as a success, such as `{"error":"down"}`.

use crate::json::{Kind, Value};

/// The usual names for the result of a call.
pub(crate) const RESULT_CODES: [&str; 7] =
    ["code", "errcode", "error_code", "errorCode", "status_code", "statusCode", "status"];

impl Value<'_> {
    /// Returns true if a whole body or event reports a failure, and decoding has dropped some of
    /// it. That's an error which shares a few names with the documented type.
    #[cfg(any(feature = "client", feature = "server"))]
    pub(crate) fn looks_like_error(self) -> bool {
        self.tape.notes.lost() > 0 && self.reports_failure()
    }

    #[cfg(any(feature = "client", feature = "server"))]
    fn reports_failure(self) -> bool {
        self.kind() == Kind::Object
            && (failure_property(self, "").is_some() || has_failure_code(self))
    }
}

/// Returns true if a JSON body reports a failure. `counterpart conform` repairs no such body.
#[cfg(feature = "client")]
pub fn reports_failure(body: &[u8]) -> bool {
    crate::json::Mode::Tolerant.tape(body).is_ok_and(|tape| Value::root(&tape).reports_failure())
}

/// The property by which an object reports a failure in one of the usual ways. Some documents
/// declare these next to the items. The property `list` leads to the items, whatever its name is.
pub(crate) fn failure_property(object: Value<'_>, list: &str) -> Option<&'static str> {
    ["error", "errors", "ok", "success", "status"].into_iter().filter(|name| *name != list).find(
        |name| {
            object.get(name).is_some_and(|value| match *name {
                "ok" | "success" => value.is_text("false"),
                "status" => value.is_text(r#""error""#),
                _ => has_content(value),
            })
        },
    )
}

pub(crate) fn has_content(value: Value<'_>) -> bool {
    match value.kind() {
        Kind::Array | Kind::Object => value.nodes() > 1,
        _ => !matches!(value.tape.raw(value.node), "null" | "false" | "0" | r#""""#),
    }
}

/// Returns true if an object has a result code that APIs only use for failures. Small numbers are
/// left out, since 1 can mean either.
pub(super) fn has_failure_code(object: Value<'_>) -> bool {
    RESULT_CODES.into_iter().filter_map(|name| object.get(name)).any(|code| {
        let number = code.tape.raw(code.node).parse::<i64>();
        number.is_ok_and(|number| !(0..400).contains(&number)) || code.is_text(r#""fail""#)
    })
}
