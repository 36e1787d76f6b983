//! Valid documents, and the lines that errors refer to.

use std::sync::Arc;

use super::{export, parse, parse_lines};
use crate::graph::Graph;
use crate::schema::Schema;

const SCHEMA: &str = "definition user {}\ndefinition folder {\n relation own: user | folder#own\n}";

fn schema() -> Schema {
    Schema::parse(SCHEMA).expect("a valid schema")
}

fn read(text: &str) -> Result<Vec<String>, String> {
    let all = parse(text, &schema()).map_err(|error| error.to_string())?;
    Ok(all.iter().map(ToString::to_string).collect())
}

#[test]
fn blank_lines_comments_and_known_keys_are_ignored() {
    let text = "---\n# who owns what\nschema: |-\n  definition folder { relation own: folder#own | user;\n  }\n\n  \
                definition user {}\nrelationships: |- # here\n\n  // a comment\n  folder:a#own@user:ada\n\n    \
                folder:a#own@folder:b#own  \nassertions:\n  assertTrue:\n    - folder:a#own@user:ada\nvalidation: {}\n";
    assert_eq!(
        read(text),
        Ok(vec!["folder:a#own@user:ada".into(), "folder:a#own@folder:b#own".into()])
    );
    assert_eq!(read("relationships: \"\""), Ok(vec![]));
    assert_eq!(read("relationships:\n"), Ok(vec![]));
    assert_eq!(
        read("relationships: |-\r\n  folder:a#own@user:ada\r\n"),
        Ok(vec!["folder:a#own@user:ada".into()])
    );
}

#[test]
fn other_spellings_have_the_same_relationships() {
    for text in [
        "\u{feff}relationships: |\n  folder:a#own@user:ada",
        "relationships: |+\r\r  // one\r  folder:a#own@user:ada\r\r",
        "relationships: |2\n\n     \n    folder:a#own@user:ada\n",
        "relationships: &all !!str |-\n  \n  folder:a#own@user:ada\n",
        "assertions: {a: &a [b], a: *a}\nrelationships: |-\n  folder:a#own@user:ada\n",
    ] {
        assert_eq!(read(text), Ok(vec!["folder:a#own@user:ada".into()]), "{text:?}");
    }
}

#[test]
fn files_of_the_tools_of_spicedb_are_read() {
    let one = [
        "relationships: folder:a#own@user:ada",
        "relationships: 'folder:a#own@user:ada'\ncheckWatches:\n  - object: a\n",
    ];
    for text in one {
        assert_eq!(read(text), Ok(vec!["folder:a#own@user:ada".into()]), "{text:?}");
    }
    for text in [
        "relationships: >-\n  // a long\n  comment\n\n  folder:a#own@user:ada\n\n\n  folder:a#own@folder:b#own\n",
        "relationships: >-\n  // folder:a#own@user:ada\n\n  folder:a#own@user:ada\n\n  folder:a#own@folder:b#own\n",
        "relationships: \"folder:a#own@user:ada\\nfolder:a#own@folder:b#own\"",
        "relationships: |-\n  folder:a own user:ada\n  folder:a own folder:b#own\n",
        "folder:a own user:ada\nfolder:a own folder:b#own\n",
        "folder:a own user:ada\rfolder:a own folder:b#own\r",
        "// mine\r\nfolder:a#own@user:ada\r\n\r\nfolder:a\town\tfolder:b#own",
    ] {
        assert_eq!(
            read(text),
            Ok(vec!["folder:a#own@user:ada".into(), "folder:a#own@folder:b#own".into()]),
            "{text:?}"
        );
    }
}

#[test]
fn a_schema_file_is_compared_like_a_schema() {
    let check = |file: Result<&str, &str>| {
        let read_file = |_: &str| file.map(str::to_owned).map_err(str::to_owned);
        let lines = parse_lines(
            "relationships: folder:a#own@user:ada\nschemaFile: a.zed",
            &schema(),
            &read_file,
        );
        lines.map(|lines| lines.len()).map_err(|error| error.to_string())
    };
    assert_eq!(check(Ok(&SCHEMA.replace('\n', "\r\n"))), Ok(1));
    assert_eq!(check(Err("not found")), Err("line 2: `a.zed`: not found".into()));
    let differs = "line 2: `a.zed`: line 1: this schema differs from the one of the server";
    assert_eq!(check(Ok("definition user {}")), Err(differs.into()));
}

#[test]
fn errors_have_the_line_of_the_file() {
    let cases = [
        ("", "line 1: `relationships` is missing"),
        (
            "schema: |-\n  definition user {}\nrelationships:\n",
            "line 2: this schema differs from the one of the server",
        ),
        (
            "schema: |-\n  definition user {}\n  what\nrelationships:\n",
            "line 3: expected `definition`, found `what`",
        ),
        (
            "relationships: |-\n\n  // one\n  folder:a#own\n",
            "line 4: expected `type:id#relation@type:id` or `type:id#relation@type:id#relation`",
        ),
        (
            "relationships: |-\n  folder:a#own@user:b\n  folder:a#own@folder:b\n",
            "line 3: `folder#own` does not allow `folder`",
        ),
        (
            "relationships: |-\n  folder:a#own@user:b\n\n  folder:a#own@user:b\n",
            "line 4: `folder:a#own@user:b` is a duplicate",
        ),
        (
            "relationships: |-\n  a\nrelationships: |-\n  a\n",
            "line 3: `relationships` is already set on line 1",
        ),
        (
            "relationships: >-\n  folder:a#own@user:b\n\n  folder:a#own@folder:b\n",
            "line 4: `folder#own` does not allow `folder`",
        ),
        (
            "folder:a own user:b\n\nfolder:a own folder:b\n",
            "line 3: `folder#own` does not allow `folder`",
        ),
        (
            "\nrelationships:\n  - folder:a#own@user:b\n",
            "line 2: write the lines of `relationships` as a block: `relationships: |-`",
        ),
        ("relationships:\nschemas: other.zed\n", "line 2: unknown key `schemas`"),
        ("- relationships", "line 1: expected keys such as `relationships: |-`"),
        (
            "relationships:\n---\nrelationships:\n",
            "line 2: a second YAML document starts here, but only one is allowed",
        ),
        ("relationships: *other", "line 1: aliases are not supported; repeat the value"),
        ("? [a]\n: b\n", "line 1: expected a name, found a list, a mapping or an alias"),
        (
            "relationships: >-\n  // one\n  folder:a#own@user:b\n",
            "line 1: write the lines of `relationships` as a block: `relationships: |-`",
        ),
    ];
    for (text, message) in cases {
        assert_eq!(read(text), Err(message.to_owned()), "{text}");
    }
    let two = "relationships: |-\n  folder:a#own@user:b[c]\n  nothing\n";
    assert_eq!(read(two).map_err(|message| message.lines().count()), Err(2));
    assert!(read("relationships: |-\n\t- [").is_err());
}

#[test]
fn exported_documents_can_be_parsed() {
    let mut graph = Graph::new(Arc::new(schema()));
    assert_eq!(read(&export(&graph)), Ok(vec![]));
    for text in ["folder:b#own@user:ada", "folder:a#own@folder:b#own", "folder:a#own@user:-"] {
        graph.touch(&text.parse().expect("a valid relationship")).expect("it fits the schema");
    }
    let exported = export(&graph);
    assert_eq!(
        exported,
        "relationships: |-\n  folder:a#own@folder:b#own\n  folder:a#own@user:-\n  folder:b#own@user:ada\n"
    );
    assert_eq!(parse(&exported, &schema()), Ok(graph.relationships()));
}

#[test]
fn truncated_documents_never_panic() {
    let text = format!(
        "schema: |-\n  {}\nrelationships: |-\n  folder:a#own@user:b\n",
        SCHEMA.replace('\n', "\n  ")
    );
    assert!(read(&text).is_ok());
    for place in 0..text.len() {
        let (before, after) = text.split_at(place);
        for middle in ["", "\n", "\"", ": ", "- ", "&a ", "[", "{", "\u{0}", "\t"] {
            let _ = read(&format!("{before}{middle}{after}"));
            let _ = read(&format!("{before}{middle}"));
        }
    }
}
