//! The tables `[[pages]]` of `counterpart.toml`, and the rules that `check` suggests for them.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};

use crate::command::{counterpart, folder, text};

const DOCUMENT: &str = r"openapi: 3.1.0
info: { title: Lists, version: 1.0.0 }
paths:
  /cats:
    get:
      operationId: listCats
      tags: [pets, cats]
      parameters: &numbered [{ name: page, in: query, schema: { type: integer } }]
      responses: &array
        '200': { description: A page., content: { application/json: { schema: { type: array, items: { type: string } } } } }
    post: { operationId: feedCats, parameters: *numbered, responses: *array }
  /dogs: { get: { operationId: listDogs, parameters: *numbered, responses: *array } }
  /names: { get: { operationId: listNames, responses: *array } }
  /azure:
    get:
      operationId: azure
      x-ms-pageable: { nextLinkName: onward, itemName: items }
      responses: &object
        '200': { description: A page., content: { application/json: { schema: { $ref: '#/components/schemas/Page' } } } }
  /single: { get: { operationId: single, x-ms-pageable: { nextLinkName: null }, parameters: [{ name: skip, in: query, schema: { type: integer } }], responses: *array } }
  /dropshot:
    get:
      operationId: dropshot
      x-dropshot-pagination: { required: [] }
      parameters: [{ name: page_token, in: query, schema: { type: string } }]
      responses:
        '200': { description: A page., content: { application/json: { schema: { $ref: '#/components/schemas/Tokens' } } } }
  /speakeasy:
    post:
      operationId: speakeasy
      x-speakeasy-pagination:
        type: cursor
        inputs: [{ name: since, in: requestBody, type: cursor }]
        outputs: { nextCursor: '$.items[-1].key' }
      requestBody: { content: { application/json: { schema: { type: object, properties: { since: { type: string } } } } } }
      responses: *object
components:
  schemas:
    Page:
      type: object
      properties:
        items: { type: array, items: { type: object, properties: { key: { type: string } } } }
        warnings: { type: array, items: { type: string } }
        onward: { type: string }
    Tokens:
      type: object
      properties: { items: { type: array, items: { type: string } }, next_page: { type: string } }
";

const SUGGESTED: &str = r#"# 1 operation, `azure`; from `x-ms-pageable`
[[pages]]
style = "next-url"
next = "/onward"
items = "/items"

# 1 operation, `dropshot`; from `x-dropshot-pagination`
[[pages]]
style = "cursor"
parameter = "page_token"
next = "/next_page"
items = "/items"

# 1 operation, `speakeasy`; from `x-speakeasy-pagination`
[[pages]]
style = "last-item"
parameter = "/since"
items = "/items"
id = "/key"

# 2 operations, such as `listCats`
[[pages]]
style = "page-number"
parameter = "page"
# The document doesn't say whether `page` is 0 or 1 for the first page.
# Check the API docs, since the wrong number skips or repeats items:
# first = ?
"#;

/// The folder of a crate whose `counterpart.toml` ends with these options.
fn project(name: &str, options: &str) -> PathBuf {
    let folder = folder(name);
    fs::write(folder.join("openapi.yaml"), DOCUMENT).unwrap();
    fs::write(folder.join("counterpart.toml"), format!("document = 'openapi.yaml'\n{options}"))
        .unwrap();
    folder
}

fn run(folder: &Path, arguments: &[&str], code: i32) -> String {
    let output = counterpart(folder, arguments);
    assert_eq!(output.status.code(), Some(code), "{}", text(&output));
    text(&output)
}

/// A project with one list for each pair of a query parameter and the properties next to its items.
/// The operations are named `list0`, `list1` and so on.
fn lists(name: &str, options: &str, lists: &[(&str, &str)]) -> PathBuf {
    let path = |(index, (parameter, properties)): (usize, &(&str, &str))| {
        let items = "data: { type: array, items: { type: string } }";
        let schema = format!("{{ type: object, properties: {{ {items}, {properties} }} }}");
        format!(
            "  /{index}:
    get:
      operationId: list{index}
      parameters: [{{ in: query, {parameter} }}]
      responses:
        '200': {{ description: A page., content: {{ application/json: {{ schema: {schema} }} }} }}"
        )
    };
    let paths: Vec<String> = lists.iter().enumerate().map(path).collect();
    let head = "openapi: 3.1.0\ninfo: { title: Lists, version: 1.0.0 }\npaths:";
    let folder = project(name, options);
    fs::write(folder.join("openapi.yaml"), format!("{head}\n{}", paths.join("\n"))).unwrap();
    folder
}

/// Fills in the number that suggested rules ask for.
fn answered(rules: &str) -> String {
    rules.replace("# first = ?", "first = 1")
}

fn client_code(folder: &Path) -> String {
    let files = fs::read_dir(folder.join("src/client")).into_iter().flatten();
    let paths = files.map(|entry| entry.unwrap().path()).chain([folder.join("src/client.rs")]);
    paths.filter_map(|path| fs::read_to_string(path).ok()).collect()
}

/// Generates the crate, and returns the methods of the operations that have a pager.
fn pagers(folder: &Path) -> Vec<String> {
    run(folder, &["generate"], 0);
    let code = client_code(folder);
    let blocks = code.split("\nimpl ").filter(|block| block.contains("pub fn pages("));
    let method_of = |block: &str| {
        let result = format!("-> {}", block.lines().next().unwrap());
        let signature = code.lines().find(|line| line.ends_with(&result)).unwrap();
        signature.trim().trim_start_matches("pub fn ").split('(').next().unwrap().to_owned()
    };
    let mut methods: Vec<String> = blocks.map(method_of).collect();
    methods.sort();
    methods
}

#[test]
fn suggestions_have_no_effect_until_they_are_pasted() {
    let folder = project("pages-suggested", "");
    let printed = run(&folder, &["check"], 0);
    assert!(
        printed.contains("note: 5 operations look paginated") && printed.contains(SUGGESTED),
        "{printed}"
    );
    assert!(printed.lines().last().unwrap().contains("operations are supported"), "{printed}");
    assert!(!run(&folder, &["check", "--format", "json"], 0).contains("pages"));
    assert_eq!(pagers(&folder), [""; 0]);

    let unanswered = run(&project("pages-pasted", SUGGESTED), &["generate"], 1);
    assert!(unanswered.contains("rule 4 must set `first`"), "{unanswered}");

    let folder = project("pages-pasted", &answered(SUGGESTED));
    assert!(!run(&folder, &["check"], 0).contains("[[pages]]"));
    assert_eq!(pagers(&folder), ["azure", "dropshot", "list_cats", "list_dogs", "speakeasy"]);
}

#[test]
fn a_cursor_that_has_to_be_switched_on_needs_a_rule_that_names_the_operation() {
    let others =
        "{ name: use_page_token, in: query, schema: { type: boolean } }, { name: page_token,";
    let document = DOCUMENT.replace("{ name: page_token,", others);
    let rule = "style = 'cursor', parameter = 'page_token', next = '/next_page'";

    let folder = project("pages-switched", &format!("pages = [{{ {rule} }}]"));
    fs::write(folder.join("openapi.yaml"), &document).unwrap();
    let printed = run(&folder, &["generate"], 2);
    assert!(
        printed.contains("`dropshot`, but its cursors depend on `use_page_token`"),
        "{printed}"
    );

    let folder =
        project("pages-switched", &format!("pages = [{{ {rule}, operation = 'dropshot' }}]"));
    fs::write(folder.join("openapi.yaml"), &document).unwrap();
    assert_eq!(pagers(&folder), ["dropshot"]);
}

#[test]
fn a_success_code_is_an_integer_or_a_string() {
    for (written, code) in [("1000", "1000"), ("'1000'", "1000"), ("-1", "-1")] {
        let rule = format!("style = 'link', operation = 'listCats', success-code = {written}");
        let folder = project("pages-success-code", &format!("pages = [{{ {rule} }}]"));
        run(&folder, &["generate"], 0);
        assert!(client_code(&folder).contains(&format!(".success_code(\"{code}\")")), "{written}");
    }
}

#[test]
fn a_count_of_pages_needs_more_than_a_minimum_of_zero() {
    let rule = "style = 'page-number', parameter = 'page_token', page-count = '/next_page'";
    let folder = project("pages-unsigned", &format!("pages = [{{ {rule} }}]"));
    let unsigned = "page_token, in: query, schema: { type: integer, minimum: 0 }";
    let document = DOCUMENT.replace("page_token, in: query, schema: { type: string }", unsigned);
    fs::write(folder.join("openapi.yaml"), document).unwrap();
    let printed = run(&folder, &["generate"], 2);
    assert!(
        printed.contains("`dropshot`, but its page numbers could start at 0 or 1; set `first`"),
        "{printed}"
    );
}

#[test]
fn a_total_is_not_suggested_because_it_may_count_one_page() {
    let folder = project("pages-total", "");
    let numbered =
        DOCUMENT.replace("x-dropshot-pagination", "x-other").replace("page_token", "page_number");
    fs::write(folder.join("openapi.yaml"), numbered.replace("next_page", "total_count")).unwrap();
    let printed = run(&folder, &["check"], 0);
    assert!(
        printed.contains(r#"parameter = "page_number""#) && !printed.contains("/total_count"),
        "{printed}"
    );
}

#[test]
fn nothing_is_suggested_without_a_client_that_has_pagers() {
    for options in ["only = 'server'", "client = 'progenitor'"] {
        assert!(
            !run(&project("pages-unwanted", options), &["check"], 0).contains("[[pages]]"),
            "{options}"
        );
    }
}

#[test]
fn tags_and_names_limit_a_rule_and_names_vouch_for_an_operation() {
    let cases: [(&str, &[&str]); 5] = [
        (
            "style = 'page-number', parameter = 'page', first = 1, except = 'listCats'",
            &["list_dogs"],
        ),
        ("style = 'page-number', parameter = 'page', first = 1, tag = 'cats'", &["list_cats"]),
        (
            "style = 'page-number', parameter = 'page', first = 1, \
             operation = ['feedCats', 'list_dogs']",
            &["feed_cats", "list_dogs"],
        ),
        ("style = 'link', parameter = 'page'", &["list_cats", "list_dogs"]),
        ("style = 'link', operation = 'listNames'", &["list_names"]),
    ];
    for (rule, expected) in cases {
        assert_eq!(
            pagers(&project("pages-limited", &format!("pages = [{{ {rule} }}]"))),
            expected,
            "{rule}"
        );
    }
}

#[test]
fn a_rule_without_effect_is_an_error_that_gives_the_reason() {
    for (rule, expected) in [
        (
            "style = 'offset', parameter = 'pagetoken'",
            "`[[pages]]` rule 1: no operation matches; the closest is `dropshot`, but it has no \
             query parameter `pagetoken`; did you mean `page_token`?",
        ),
        (
            "style = 'cursor', parameter = 'page_token', next = '/items'",
            "has no string or number at `/items`",
        ),
        (
            "style = 'next-url', next = '/onward'",
            "`azure`, but its response has multiple arrays; select one with `items`",
        ),
        (
            "style = 'page-number', parameter = 'page', more = '/more'",
            "`listCats`, but its response has no boolean at",
        ),
        ("style = 'link'", "it doesn't document the `Link` header"),
        (
            "style = 'link', operation = ['listCats', 'feedCats']",
            "`feedCats` does not match: its method is `POST`",
        ),
        ("style = 'link', tag = 'cat'", "no operation has the tag `cat`; did you mean `cats`?"),
        ("style = 'cursor', parameter = 'page'", "this style requires the `next` key"),
        ("style = 'link', first = 0", "`first` has no effect with this style"),
        ("style = 'link', items = 'data'", "`data` in `items` is not a JSON pointer"),
        ("style = 'offset', parameter = 'page', end = 'empty-page'", "`end` has no effect"),
        ("style = 'link', end = 'empty'", "expected `empty-page` or `repeated-cursor`"),
        ("style = 'next-url', next = 'Next-Page'", "to read a header, use `next-header`"),
        (
            "style = 'next-url', next-header = 'Next-Page'",
            "it doesn't document the `Next-Page` header",
        ),
        ("style = 'next-url', next-header = '/next'", "is not a valid header name"),
        ("style = 'next-url', next = '/a', next-header = 'a'", "both `next` and `next-header`"),
        ("style = 'link', except = 'listCat'", "did you mean `listCats`?"),
        ("style = 'link', success-code = true", "expected an integer or a string"),
        ("style = 'link', size = 9", "unknown field `size`"),
        (
            "style = 'link', parameter = 'page' }, { style = 'offset', parameter = 'page'",
            "`[[pages]]` rule 2: earlier rules already cover every matching operation",
        ),
    ] {
        let printed =
            run(&project("pages-wrong", &format!("pages = [{{ {rule} }}]")), &["generate"], 2);
        assert!(printed.contains(expected), "{rule}: {printed}");
    }
    let unselected =
        "operation = ['listCats']\npages = [{ style = 'offset', parameter = 'pagetoken' }]";
    let printed = run(&project("pages-wrong", unselected), &["generate"], 2);
    assert!(printed.contains("remove the rule if its operations are not selected"), "{printed}");

    let printed = run(
        &project("pages-wrong", "only = 'server'\npages = [{ style = 'link' }]"),
        &["check"],
        2,
    );
    assert!(printed.contains("`[[pages]]` has no effect on servers"), "{printed}");
}

#[test]
fn the_first_number_is_asked_for_unless_it_is_stated() {
    for (style, keywords, first, expected) in [
        ("page-number", "", "", None),
        ("page-number", "minimum: 0", "", None),
        ("page-number", "minimum: 1", "", Some(1)),
        ("page-number", "default: 0", "", Some(0)),
        ("page-number", "", "first = 0", Some(0)),
        ("offset", "", "", None),
        ("offset", "minimum: 1", "", None),
        ("offset", "default: 20", "", None),
        ("offset", "default: 1", "", Some(1)),
        ("offset", "", "first = 1", Some(1)),
    ] {
        let case = format!("{style} {keywords} {first}");
        let name = style.trim_end_matches("-number");
        let parameter = format!("name: {name}, schema: {{ type: integer, {keywords} }}");

        let suggested = run(&lists("pages-first", "", &[(&parameter, "")]), &["check"], 0);
        assert!(suggested.contains(&format!("style = \"{style}\"")), "{case}: {suggested}");
        let is_documented = expected.is_some() && first.is_empty();
        assert_eq!(suggested.contains("# first = ?"), !is_documented, "{case}");

        let rule = format!("[[pages]]\nstyle = '{style}'\nparameter = '{name}'\n{first}");
        let folder = lists("pages-first", &rule, &[(&parameter, "")]);
        let printed = run(&folder, &["generate"], i32::from(expected.is_none()));
        assert_eq!(printed.contains("CP1570"), expected.is_none(), "{case}: {printed}");
        if let Some(number) = expected {
            let paging = format!("{name}s_from(PageInput::Query(\"{name}\"), {number})");
            assert!(client_code(&folder).contains(&paging), "{case}: {}", client_code(&folder));
        }
    }
}

#[test]
fn a_first_that_contradicts_the_document_needs_the_name_of_the_operation() {
    let list = [("name: page, schema: { type: integer, default: 0 }", "")];
    let rule = "[[pages]]\nstyle = 'page-number'\nparameter = 'page'\nfirst = 1";
    let printed = run(&lists("pages-contrary", rule, &list), &["generate"], 0);
    assert!(
        printed.contains("sets `first = 1`, but the document specifies 0 for `list0`"),
        "{printed}"
    );

    let named = format!("{rule}\noperation = 'list0'");
    let printed = run(&lists("pages-contrary", &named, &list), &["generate"], 0);
    assert!(!printed.contains("CP1570"), "{printed}");
}

#[test]
fn a_first_below_the_minimum_is_reported() {
    let list = [("name: start, schema: { type: integer, minimum: 1 }", "")];
    for (first, is_reported) in [(0, true), (1, false)] {
        let rule = format!("[[pages]]\nstyle = 'offset'\nparameter = 'start'\nfirst = {first}");
        let printed = run(&lists("pages-minimum", &rule, &list), &["generate"], 0);
        assert_eq!(printed.contains("but the minimum is 1 for `list0`"), is_reported, "{printed}");
    }
}

/// The output of `check` for a list whose document is changed by replacing texts.
fn suggested(name: &str, all: &[(&str, &str)], replacements: &[(&str, &str)]) -> String {
    let folder = lists(name, "", all);
    let document = fs::read_to_string(folder.join("openapi.yaml")).unwrap();
    let replace = |document: String, (old, new): &(&str, &str)| document.replace(old, new);
    fs::write(folder.join("openapi.yaml"), replacements.iter().fold(document, replace)).unwrap();
    run(&folder, &["check"], 0)
}

#[test]
fn the_items_of_scim_are_its_resources() {
    let list = ("name: startIndex, schema: { type: integer }", "schemas: { type: array }");
    let scim = [("data:", "Resources:"), ("application/json", "application/scim+json")];
    let printed = suggested("pages-scim", &[list], &scim);
    assert!(printed.contains("parameter = \"startIndex\"\nitems = \"/Resources\""), "{printed}");
}

#[test]
fn nothing_is_suggested_that_would_guess_among_arrays() {
    let page = "name: page, schema: { type: integer }";
    for (other, is_suggested) in [
        ("log: { properties: { entries: { type: array } } }", false),
        ("events: { type: array }", false),
        ("meta: { properties: { warnings: { type: array } } }", true),
    ] {
        let printed = suggested("pages-arrays", &[(page, other)], &[]);
        assert_eq!(printed.contains("[[pages]]"), is_suggested, "{other}: {printed}");

        let printed = suggested("pages-arrays", &[(page, ""), (page, ""), (page, other)], &[]);
        let is_excepted = printed.contains("except = [\"list2\"]");
        assert_eq!(is_excepted, other.starts_with("log"), "{other}: {printed}");
    }
}

#[test]
fn nothing_is_suggested_if_the_response_is_a_map_of_items_itself() {
    let list = ("name: cursor, schema: { type: string }", "next_cursor: { type: string }");
    for (values, is_suggested) in
        [("{ properties: { id: { type: string } } }", false), ("true", true)]
    {
        let map = format!("additionalProperties: {values}, properties: {{ unreachable:");
        let printed = suggested("pages-own-map", &[list], &[("properties: { data:", &map)]);
        assert_eq!(printed.contains("[[pages]]"), is_suggested, "{values}: {printed}");
    }
}

#[test]
fn a_map_that_could_hold_the_items_prevents_a_suggestion_and_causes_a_warning() {
    let cursor = "name: cursor, schema: { type: string }";
    let rule = "[[pages]]\nstyle = 'cursor'\nparameter = 'cursor'\nnext = '/next_cursor'";
    let nut = "{ properties: { id: { type: string } } }";
    let of_nuts = format!("{{ type: object, additionalProperties: {nut} }}");
    let of_texts = "{ type: object, additionalProperties: { type: string } }";
    for (array, other, is_doubtful) in [
        ("unreachable", format!("nuts: {of_nuts}"), true),
        ("data", format!("nuts: {of_nuts}"), true),
        ("data", "zones: { type: object, additionalProperties: { type: array } }".to_owned(), true),
        ("data", format!("result: {{ properties: {{ nuts: {of_nuts} }} }}"), true),
        ("data", format!("nuts: {{ patternProperties: {{ '^n': {nut} }} }}"), true),
        ("unreachable", format!("nuts: {of_texts}"), true),
        ("unreachable", "nuts: { type: object }".to_owned(), true),
        ("unreachable", "meta: { type: object }".to_owned(), false),
        ("data", format!("labels: {of_texts}"), false),
        ("data", format!("links: {of_nuts}"), false),
    ] {
        let other = format!("next_cursor: {{ type: string }}, {other}");
        let renamed = format!(" {array}:");
        let printed = suggested("pages-maps", &[(cursor, &other)], &[(" data:", &renamed)]);
        assert_eq!(printed.contains("[[pages]]"), !is_doubtful, "{other}: {printed}");

        let folder = lists("pages-maps-rule", rule, &[(cursor, &other)]);
        let document = fs::read_to_string(folder.join("openapi.yaml")).unwrap();
        fs::write(folder.join("openapi.yaml"), document.replace(" data:", &renamed)).unwrap();
        let printed = run(&folder, &["generate"], 0);
        assert_eq!(printed.contains("CP1571"), is_doubtful, "{other}: {printed}");
        assert_eq!(printed.contains("in this map"), is_doubtful, "{other}: {printed}");
        assert_eq!(pagers(&folder), ["list0"]);
    }
}

#[test]
fn a_property_of_a_deep_object_is_suggested_with_its_first_number() {
    let page = "name: page, style: deepObject, \
                schema: { type: object, properties: { number: { type: integer, default: 1 } } }";
    let printed = suggested("pages-deep", &[(page, "")], &[]);
    assert!(printed.contains(r#"parameter = "page[number]""#), "{printed}");
    assert!(!printed.contains("first = ?"), "{printed}");
}

#[test]
fn documented_header_fields_are_suggested() {
    let token = "name: continuationToken, schema: { type: string }";
    for (header, keywords, expected) in [
        ("x-ms-continuationtoken", "", Some("parameter = \"continuationToken\"\nnext-header")),
        ("Next-Page", "format: uri", Some("style = \"next-url\"\nnext-header = \"Next-Page\"")),
        ("X-Next-Page", "", None),
    ] {
        let headers = format!(
            "headers: {{ {header}: {{ schema: {{ type: string, {keywords} }} }} }}, content:"
        );
        let printed = suggested("pages-headers", &[(token, "")], &[("content:", &headers)]);
        assert_eq!(printed.contains("[[pages]]"), expected.is_some(), "{header}: {printed}");
        assert!(printed.contains(expected.unwrap_or_default()), "{header}: {printed}");
    }
}

#[test]
fn nothing_is_suggested_for_what_only_looks_like_a_list() {
    let page = "name: page, schema: { type: integer }";
    let link = ("content:", "headers: { Link: { schema: { type: string } } }, content:");
    let token = ("parameters: [", "parameters: [{ name: PageToken, in: query, schema: {} }, ");
    for (list, replacements) in [
        (
            ("name: offset, description: Identifier of an update., schema: { type: integer }", ""),
            &[][..],
        ),
        (
            ("name: after, schema: { type: string, format: date-time }", "next: { type: string }"),
            &[],
        ),
        (("name: fields, schema: { type: string }", ""), &[link]),
        ((page, ""), &[token]),
        ((page, ""), &[("data:", "warnings:")]),
    ] {
        let printed = suggested("pages-look-alikes", &[list], replacements);
        assert!(!printed.contains("[[pages]]"), "{list:?} {replacements:?}: {printed}");
    }

    let all = [(page, ""), (page, ""), ("name: fields, schema: { type: string }", "")];
    let printed = suggested("pages-look-alikes", &all, &[link]);
    assert!(printed.contains("style = \"link\"\nexcept = [\"list2\"]"), "{printed}");
}

#[test]
fn no_offset_is_suggested_if_some_have_no_item() {
    let offset = "name: offset, schema: { type: integer }";
    for (description, is_suggested) in [
        ("The last offset plus one. The number of entries may be less.", false),
        ("The number of entries for any offset.", true),
    ] {
        let total = format!("total_count: {{ type: integer, description: {description} }}");
        let printed = suggested("pages-gaps", &[(offset, &total)], &[]);
        assert_eq!(printed.contains("[[pages]]"), is_suggested, "{description}: {printed}");
    }
}

/// The parameters of a list that has a cursor and this integer.
fn cursor_and(name: &str) -> String {
    let cursor = "name: cursor, schema: { type: string }";
    format!("{cursor} }}, {{ in: query, name: {name}, schema: {{ type: integer }}")
}

const COUNTED: &str = "next_cursor: { type: string }, total_entries: { type: integer }";

#[test]
fn an_offset_or_a_page_number_is_preferred_to_a_cursor_if_the_response_has_a_total() {
    let (offset, page) = (cursor_and("offset"), cursor_and("page"));
    let uncounted = "next_cursor: { type: string }";
    let with_url = format!("{COUNTED}, next_url: {{ type: string }}");
    let with_flag = format!("{COUNTED}, has_more: {{ type: boolean }}");
    let extension = "x-speakeasy-pagination: { type: cursor, \
                     inputs: [{ name: cursor, type: cursor }], \
                     outputs: { nextCursor: $.next_cursor } }\n      operationId:";
    let with_ids = ("items: { type: string }", "items: { properties: { id: { type: string } } }");
    for (parameters, properties, replacements, style) in [
        (&*offset, COUNTED, &[][..], "offset"),
        (&page, COUNTED, &[], "page-number"),
        (&offset, &with_flag, &[("name: cursor", "name: after"), with_ids], "offset"),
        (&offset, uncounted, &[], "cursor"),
        (&offset, &with_url, &[], "next-url"),
        (&offset, COUNTED, &[("operationId:", extension)], "cursor"),
        (&offset, COUNTED, &[("name: offset", "name: offset, description: A timestamp")], "cursor"),
        ("name: page, schema: { type: string, default: '1' }", COUNTED, &[], "cursor"),
    ] {
        let printed = suggested("pages-counted", &[(parameters, properties)], replacements);
        assert!(printed.contains(&format!("style = \"{style}\"")), "{parameters}: {printed}");
    }
}

#[test]
fn a_suggested_cursor_rule_leaves_out_the_operations_that_prefer_an_offset() {
    let cursor = ("name: cursor, schema: { type: string }", COUNTED);
    let printed =
        suggested("pages-mixed", &[cursor, cursor, (&cursor_and("offset"), COUNTED)], &[]);
    let expected = "except = [\"list2\"]\n\n# 1 operation, `list2`\n[[pages]]\nstyle = \"offset\"";
    assert!(printed.contains(expected), "{printed}");
}

#[test]
fn nothing_is_suggested_for_an_array_of_pages() {
    let page = "name: page, schema: { type: integer }";
    let in_array = [
        ("schema: { type: object", "schema: { type: array, items: { type: object"),
        ("num_pages: {} }", "num_pages: {} } }"),
    ];
    for (properties, is_suggested) in
        [("per_page: {}, num_pages: {}", false), ("num_pages: {}", true)]
    {
        let printed = suggested("pages-in-array", &[(page, properties)], &in_array);
        assert_eq!(printed.contains("[[pages]]"), is_suggested, "{properties}: {printed}");
    }
}

#[test]
fn no_rule_is_suggested_whose_types_disagree() {
    let text = |name: &str| format!("name: {name}, schema: {{ type: string }}");
    let integer = |name: &str| format!("name: {name}, schema: {{ type: integer }}");
    let nested = "next_page: { type: object, properties: { offset: { type: string } } }";
    let url = "next: { type: string, description: URL to the next page. }";
    for (parameter, properties, expected) in [
        (text("offset"), nested, Some("parameter = \"offset\"\nnext = \"/next_page/offset\"")),
        (text("offset"), "", None),
        (text("page"), "", None),
        (integer("after"), "next: { type: string }", None),
        (text("cursor"), "next_page: { type: integer }", None),
        (text("after"), url, Some("style = \"next-url\"")),
        (integer("after"), "next: { type: integer }", Some("style = \"cursor\"")),
    ] {
        let printed = run(&lists("pages-types", "", &[(&parameter, properties)]), &["check"], 0);
        assert_eq!(printed.contains("[[pages]]"), expected.is_some(), "{parameter}: {printed}");
        assert!(printed.contains(expected.unwrap_or_default()), "{parameter}: {printed}");
    }

    let mixed = lists("pages-types", "", &[(&text("offset"), ""), (&integer("offset"), "")]);
    let printed = run(&mixed, &["check"], 0);
    assert!(printed.contains(r#"operation = ["list1"]"#), "{printed}");
}

#[test]
fn rules_are_only_suggested_for_the_operations_that_are_generated() {
    let printed = run(&project("pages-selected", "tag = 'cats'"), &["check"], 0);
    assert!(printed.contains("note: 1 operation looks paginated"), "{printed}");
    let rules = printed.split("\n\n").find(|part| part.contains("[[pages]]")).unwrap();
    assert_eq!(
        pagers(&project("pages-selected", &format!("tag = 'cats'\n{}", answered(rules)))),
        ["list_cats"]
    );
}
