//! `uri-template`: RFC 6570.

/// Whether a string is a URI template, such as `/pets/{id}{?fields*}`.
pub fn is_uri_template(text: &str) -> bool {
    let mut rest = text;
    while let Some((literal, after)) = rest.split_once('{') {
        let Some((expression, after)) = after.split_once('}') else { return false };
        if !is_literal(literal) || !is_expression(expression) {
            return false;
        }
        rest = after;
    }
    is_literal(rest)
}

fn is_literal(text: &str) -> bool {
    let mut escapes = text.split('%').skip(1);
    !text.contains(|c: char| c.is_control() || " \"<>\\^`{|}".contains(c))
        && escapes.all(|rest| rest.bytes().take(2).filter(u8::is_ascii_hexdigit).count() == 2)
}

fn is_expression(text: &str) -> bool {
    text.trim_prefix(|c| "+#./;?&".contains(c)).split(',').all(is_variable)
}

/// A name, which `*` (explode) or `:3` (prefix length) can follow.
fn is_variable(text: &str) -> bool {
    let name = match (text.strip_suffix('*'), text.split_once(':')) {
        (Some(name), _) => name,
        (None, Some((name, length))) if is_prefix_length(length) => name,
        (None, Some(_)) => return false,
        (None, None) => text,
    };
    let is_known = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '%');
    name.split('.').all(|part| !part.is_empty() && part.chars().all(is_known))
}

fn is_prefix_length(text: &str) -> bool {
    (1..=4).contains(&text.len())
        && !text.starts_with('0')
        && text.bytes().all(|digit| digit.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    #[test]
    fn uri_template() {
        let valid = ["", "/a/{b}", "/a/{b,c:3}{?d*}", "{+e:30}", "{a.b}", "%20"];
        let invalid = ["{", "}", "{}", "{a b}", "{a:0}", "{a:10000}", "{a*:3}", "a b", "%2"];
        crate::formats::check(super::is_uri_template, &valid, &invalid);
    }
}
