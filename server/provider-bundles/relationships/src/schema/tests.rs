//! Parsing, equality and validation of schemas.

use super::*;

/// Parses the expression of a permission, and prints it with explicit parentheses.
fn parse_permission(expression: &str) -> String {
    let text = format!(
        "definition user {{}}\ndefinition folder {{\n relation aaa: user\n relation bbb: user\n relation ccc: user\n \
         relation ddd: folder\n permission all = {expression}\n}}"
    );
    let printed =
        Schema::parse(&text).map_or_else(|error| error.to_string(), |schema| schema.to_string());
    let line = printed
        .lines()
        .find_map(|line| line.trim().strip_prefix("permission all = ").map(str::to_owned));
    line.unwrap_or(printed)
}

#[test]
fn plus_binds_tighter_than_and_and_minus() {
    assert_eq!(parse_permission("aaa + bbb & ccc"), "(aaa + bbb) & ccc");
    assert_eq!(parse_permission("aaa & bbb + ccc"), "aaa & (bbb + ccc)");
    assert_eq!(parse_permission("aaa - bbb + ccc"), "aaa - (bbb + ccc)");
    assert_eq!(parse_permission("aaa - bbb & ccc"), "aaa - (bbb & ccc)");
    assert_eq!(parse_permission("aaa - bbb - ccc"), "aaa - bbb - ccc");
    assert_eq!(parse_permission("aaa - (bbb - ccc)"), "aaa - (bbb - ccc)");
    assert_eq!(parse_permission("(aaa - bbb) - ccc"), "aaa - bbb - ccc");
    assert_eq!(parse_permission("(aaa & bbb) + ((ccc))"), "(aaa & bbb) + ccc");
    assert_eq!(parse_permission("aaa + (bbb + ccc)"), "aaa + bbb + ccc");
    assert_eq!(parse_permission("ddd->aaa + nil & ddd->ddd"), "(ddd->aaa + nil) & ddd->ddd");
}

#[test]
fn a_line_break_ends_a_complete_statement() {
    assert_eq!(parse_permission("aaa +\n bbb"), "aaa + bbb");
    assert_eq!(parse_permission("aaa + // one\n /* two\n */ bbb;"), "aaa + bbb");
    assert!(parse_permission("aaa\n + bbb").contains("found `+`"));
    assert!(Schema::parse("definition user {} definition group { relation own: user; }").is_ok());
    assert!(Schema::parse("definition user {}\ndefinition group { relation own: user }").is_err());
}

#[test]
fn order_and_formatting_do_not_affect_equality() {
    let one = "definition user {}\ndefinition folder {\n relation own: user | folder#own\n permission all = own\n}";
    let other = "definition folder { permission all = (own);\n relation own: folder#own | user#...;\n}\n\n// user\ndefinition user {}";
    let third = "definition folder { permission all = own + nil\n relation own: folder#own | user\n}\ndefinition user {}";
    let parse = |text: &str| Schema::parse(text).map_err(|error| error.to_string());
    assert_eq!(parse(one), parse(other));
    assert_ne!(parse(one), parse(third));
    assert_eq!(parse(one), parse(one).and_then(|schema| parse(&schema.to_string())));
}

#[test]
fn errors_have_a_line_and_a_column() {
    let body = |text: &str| {
        format!("definition user {{}}\ndefinition folder {{\n relation own: user\n {text}\n}}")
    };
    let cases = [
        ("what", "1:1 expected `definition`, found `what`"),
        ("definition user {}\ndefinition user {}", "2:12 `user` is defined twice"),
        ("definition us {}", "1:12 `us` is not a valid type"),
        (
            "definition user {",
            "1:18 expected `relation`, `permission` or `}`, found the end of the text",
        ),
        ("/* open", "1:1 the comment is not closed"),
        ("definition user { relation ä: user\n}", "1:28 unexpected character `ä`"),
        ("caveat hours(now int) { now > 8 }", "1:1 unexpected character `>`"),
        ("caveat hours() {}", "1:1 caveats are not supported"),
        ("use expiration", "1:1 `use` is not supported"),
        ("import other", "1:1 `import` and `partial` are not supported"),
    ];
    let inside = [
        ("relation own: user", "4:11 `folder` defines `own` twice"),
        ("relation two: user | user", "4:23 `user` is listed twice"),
        ("relation two: nobody", "4:16 unknown type `nobody`"),
        ("relation two: folder#nobody", "4:23 `folder` has no relation or permission `nobody`"),
        ("relation two: user with expiration", "4:21 caveats and expirations are not supported"),
        ("relation two: user with hours", "4:21 caveats and expirations are not supported"),
        ("relation t: user", "4:11 `t` is not a valid relation or permission"),
        ("permission all = nobody", "4:19 `folder` has no relation or permission `nobody`"),
        ("permission all = nobody->own", "4:19 `folder` has no relation or permission `nobody`"),
        (
            "permission all = all->own",
            "4:19 an arrow must begin with a relation, but `all` is a permission",
        ),
        (
            "permission all = own->own->own",
            "4:27 arrows cannot be chained; define a permission on the type in between",
        ),
        (
            "permission all = own.all(own)",
            "4:22 `.any` and `.all` are not supported; use an arrow, such as `parent->view`",
        ),
        (
            "permission all: user = own",
            "4:16 a permission has no types; write `permission name = expression`",
        ),
        ("permission all = all", "4:13 `all` refers only to itself"),
        ("permission all = one\n permission one = all", "4:13 `all` refers only to itself"),
        ("permission all = own +", "5:1 expected a relation or permission, found `}`"),
        (
            "relation two: user:*\n permission all = two->own",
            "5:19 an arrow cannot begin with `two`, which allows a wildcard",
        ),
    ];
    let parse = |text: &str| match Schema::parse(text) {
        Ok(_) => "nothing".to_owned(),
        Err(SchemaError { line, column, message }) => format!("{line}:{column} {message}"),
    };
    for (text, expected) in cases {
        let expected = expected.replace("1:1 unexpected", "1:29 unexpected");
        assert_eq!(parse(text), expected, "{text}");
    }
    for (text, expected) in inside {
        assert_eq!(parse(&body(text)), expected, "{text}");
    }
}

#[test]
fn a_userset_with_a_wildcard_is_only_allowed_in_its_own_type() {
    let group = "definition user {}\ndefinition group {\n relation all: user:*\n relation most: group#all\n}\n";
    assert!(Schema::parse(group).is_ok());
    for relation in ["all", "most"] {
        let text = format!("{group}definition folder {{ relation own: group#{relation};\n}}");
        let error = Schema::parse(&text).map(|_| ()).map_err(|error| error.message);
        assert_eq!(
            error,
            Err(format!(
                "`group#{relation}` allows a wildcard, so only relations of the same type can use \
                 it"
            ))
        );
    }
}

#[test]
fn recursive_permissions_are_allowed() {
    assert_eq!(parse_permission("all + aaa"), "all + aaa");
    assert_eq!(parse_permission("ddd->all"), "ddd->all");
}

#[test]
fn nesting_is_limited() {
    let nested =
        |depth: usize| parse_permission(&format!("{}aaa{}", "(".repeat(depth), ")".repeat(depth)));
    assert_eq!(nested(8), "aaa");
    assert!(nested(9).contains("parentheses are nested too deeply"));
    assert!(nested(100_000).contains("parentheses are nested too deeply"));
    assert_eq!(parse_permission(&vec!["aaa"; 10_000].join(" - ")).matches("aaa").count(), 10_000);
}

#[test]
fn truncated_schemas_never_panic() {
    let whole = include_str!("../../../../../contracts/provider-bundles/authz.zed");
    assert!(Schema::parse(whole).is_ok());
    for place in (0..whole.len()).step_by(7) {
        let (before, after) = whole.split_at(place);
        let _ = Schema::parse(before);
        let _ = Schema::parse(after);
        for sign in ["(", "}", "->", "#", ":*", "/*", "\u{0}", "ä"] {
            let _ = Schema::parse(&format!("{before}{sign}{after}"));
        }
    }
}

#[test]
fn relationships_are_validated() {
    let schema = Schema::parse(
        "definition user {}\ndefinition group { relation own: user | user:* | group#own\n permission all = own\n}",
    )
    .expect("a valid schema");
    let admits = |text: &str| {
        let relationship = text.parse().expect("a valid relationship");
        schema.validate(&relationship).map_err(|refused| refused.to_string())
    };
    for text in ["group:a#own@user:b", "group:a#own@user:*", "group:a#own@group:a#own"] {
        assert_eq!(admits(text), Ok(()), "{text}");
    }
    let refused = [
        ("team:a#own@user:b", "the schema has no type `team`"),
        ("group:a#own@team:b", "the schema has no type `team`"),
        ("group:a#any@user:b", "the schema has no relation `group#any`"),
        ("group:a#all@user:b", "`group#all` is a permission, and only relations can be written"),
        ("group:a#own@group:b", "`group#own` does not allow `group`"),
        ("group:a#own@group:*", "`group#own` does not allow `group:*`"),
        ("group:a#own@group:b#all", "`group#own` does not allow `group#all`"),
        ("group:a#own@group:b#any", "the schema has no relation `group#any`"),
    ];
    for (text, message) in refused {
        assert_eq!(admits(text), Err(message.to_owned()), "{text}");
    }
}
