//! The header field `Link` (RFC 8288).

use http::HeaderMap;
use http::header::LINK;

/// The URL of the first link with the relation `next`.
pub(super) fn next_link(headers: &HeaderMap) -> Option<String> {
    let mut fields = headers.get_all(LINK).iter();
    fields.find_map(|field| next_in(&String::from_utf8_lossy(field.as_bytes())).map(str::to_owned))
}

fn next_in(mut links: &str) -> Option<&str> {
    loop {
        let (_, link) = links.split_once('<')?;
        let (url, after) = link.split_once('>')?;
        let (parameters, others) = split_outside_quotes(after, ',');
        let mut relations = relations(parameters).split_ascii_whitespace();
        if relations.any(|relation| relation.eq_ignore_ascii_case("next")) {
            return Some(url);
        }
        links = others;
    }
}

/// The value of `rel`, without quotes.
fn relations(mut parameters: &str) -> &str {
    while !parameters.is_empty() {
        let (parameter, others) = split_outside_quotes(parameters, ';');
        if let Some((name, value)) = parameter.split_once('=')
            && name.trim().eq_ignore_ascii_case("rel")
        {
            return value.trim().trim_matches('"');
        }
        parameters = others;
    }
    ""
}

fn split_outside_quotes(text: &str, separator: char) -> (&str, &str) {
    let mut is_quoted = false;
    let mut is_escaped = false;
    let separates = |character: char| {
        is_quoted ^= character == '"' && !is_escaped;
        is_escaped = is_quoted && character == '\\' && !is_escaped;
        character == separator && !is_quoted
    };
    text.split_once(separates).unwrap_or((text, ""))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_relation_next_counts() {
        for (field, expected) in [
            (r#"</1>; rel="prev", </3>; rel="next", </9>; rel="last""#, Some("/3")),
            ("</a?ids=1,2;3>;REL=Next", Some("/a?ids=1,2;3")),
            (r#"</2>; type="a/b"; rel="last next""#, Some("/2")),
            (r#"</1>; title="\", </2>; rel=next, "; rel=prev, </3>; rel=next"#, Some("/3")),
            (r#"</1>; title="a; rel=next; b"; rel="next-archive""#, None),
            ("</1>; rel=first; rel=next", None),
            ("</1; rel=next", None),
            ("", None),
        ] {
            assert_eq!(next_in(field), expected, "{field}");
        }
    }

    #[test]
    fn links_can_be_in_several_fields() {
        let fields = ["</1>; rel=prev", "</3>; rel=next"]
            .map(|field| (LINK, http::HeaderValue::from_static(field)));
        assert_eq!(next_link(&fields.into_iter().collect()).as_deref(), Some("/3"));
    }
}
