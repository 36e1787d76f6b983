//! A user's files read the same however an editor has saved them.

use std::fs;

use crate::command::folder;
use crate::init::read;
use crate::workspace::run;

const FILES: [(&str, &str); 5] = [
    (
        "openapi.yaml",
        "openapi: 3.1.0\ninfo: { title: Cafés, version: 1.0.0, description: { $ref: intro.md } }\n\
         paths:\n  /cups: { $ref: cups.json }\n",
    ),
    ("intro.md", "Crème\nbrûlée"),
    ("cups.json", "{ \"get\": { \"responses\":\n{ \"204\": { \"description\": \"Voilà.\" } } } }"),
    ("overlay.yaml", "overlay: 1.1.0\nactions: [{ target: $.info, update: { summary: Thé } }]\n"),
    (
        "api/counterpart.toml",
        "# Déjà vu\ndocument = '../openapi.yaml'\noverlay = '../overlay.yaml'\n",
    ),
];

#[test]
fn byte_order_marks_and_line_ends_change_nothing() {
    fn utf16(text: &str, unit: fn(u16) -> [u8; 2]) -> Vec<u8> {
        format!("\u{feff}{text}").encode_utf16().flat_map(unit).collect()
    }
    let encodings: [fn(&str) -> Vec<u8>; 4] = [
        |text| text.into(),
        |text| format!("\u{feff}{}", text.replace('\n', "\r\n")).into(),
        |text| utf16(&text.replace('\n', "\r\n"), u16::to_le_bytes),
        |text| utf16(text, u16::to_be_bytes),
    ];

    // Each variant equals the version that the first one has published.
    let root = folder("encodings");
    fs::create_dir(root.join("api")).unwrap();
    let documents = encodings.map(|encode| {
        FILES.iter().for_each(|(path, text)| fs::write(root.join(path), encode(text)).unwrap());
        run(&root, "publish openapi.yaml", 0);
        run(&root, "generate --output api", 0);
        read(&root, "api/openapi.json")
    });
    assert!(
        ["Cafés", r"Crème\nbrûlée", "Voilà", "Thé"].iter().all(|one| documents[0].contains(one))
    );
    assert!(documents.iter().all(|document| *document == documents[0]));
}

#[test]
fn unreadable_settings_name_their_cause() {
    let cases: [(&[u8], &str); 3] = [
        (b"document =\xC2\xA0'../openapi.yaml'", "no-break space (U+00A0)"),
        (b"document = 'caf\xE9.yaml'", "not encoded as UTF-8"),
        (b"", "counterpart.toml` is missing the `document` key"),
    ];
    for (bytes, cause) in cases {
        let root = folder("unreadable-settings");
        fs::write(root.join("counterpart.toml"), bytes).unwrap();
        for command in ["generate", "check"] {
            let printed = run(&root, command, 2);
            assert!(printed.contains(cause), "{command}: {printed}");
        }
    }
}
