//! `json-pointer` (RFC 6901) and `relative-json-pointer`.

/// The token of a JSON pointer for the name of a property: `a/b` becomes `a~1b`.
pub fn escape(name: &str) -> String {
    name.replace('~', "~0").replace('/', "~1")
}

/// The name of a property for a token of a JSON pointer: `a~1b` becomes `a/b`.
pub fn unescape(token: &str) -> String {
    token.replace("~1", "/").replace("~0", "~")
}

/// Whether a string is a JSON pointer, such as `/a/0/b~1c`.
pub fn is_json_pointer(text: &str) -> bool {
    let has_valid_escapes = || text.split('~').skip(1).all(|rest| rest.starts_with(['0', '1']));
    text.is_empty() || text.starts_with('/') && has_valid_escapes()
}

/// Whether a string is a relative JSON pointer: a number of levels to go up, and then a JSON
/// pointer or `#`.
pub fn is_relative_json_pointer(text: &str) -> bool {
    let digits = text.bytes().take_while(u8::is_ascii_digit).count();
    let Some((levels, rest)) = text.split_at_checked(digits) else { return false };
    let is_number = levels == "0" || !levels.is_empty() && !levels.starts_with('0');
    is_number && (rest == "#" || is_json_pointer(rest))
}

#[cfg(test)]
mod tests {
    use crate::formats::check;

    #[test]
    fn tokens() {
        for (name, token) in [("", ""), ("a/b", "a~1b"), ("~1", "~01"), ("/~", "~1~0")] {
            assert_eq!([super::escape(name), super::unescape(token)], [token, name]);
        }
    }

    #[test]
    fn json_pointer() {
        check(super::is_json_pointer, &["", "/", "/a~1b", "/a~0/b"], &["a", "/~2", "/~", "0"]);
    }

    #[test]
    fn relative_json_pointer() {
        check(
            super::is_relative_json_pointer,
            &["0", "0#", "1/a~0b", "10"],
            &["", "/a", "01", "1/~", "1a", "-1"],
        );
    }
}
