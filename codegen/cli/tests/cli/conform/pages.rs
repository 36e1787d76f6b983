//! `counterpart conform --pages`. The tests of `counterpart-conform` have the styles and mistakes.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;

use crate::command::{counterpart, folder, text};

const OVERLAY: &str = "
overlay: 1.0.0
info: { title: Pages, version: 1.0.0 }
actions:
  - target: $.paths['/pets'].get
    update:
      parameters:
        - { name: page, in: query, schema: { type: integer } }
        - { name: per_page, in: query, schema: { type: integer } }
";

/// Serves nine pets in pages that count from 0, until the test process ends.
fn serve() -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let lines = BufReader::new(&stream).lines().map_while(Result::ok);
            let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
            let number = |name: &str| -> usize {
                let mut pairs = head[0].split(['?', '&', ' ']);
                pairs.find_map(|pair| pair.strip_prefix(name)?.parse().ok()).unwrap()
            };

            let size = number("per_page=");
            let pets = (0..9).skip(number("page=") * size).take(size);
            let pets: Vec<String> = pets.map(|pet| format!(r#"{{"name":"{pet}"}}"#)).collect();
            let fields = "Connection: close\r\nContent-Type: application/json";
            write!(stream, "HTTP/1.1 200 OK\r\n{fields}\r\n\r\n[{}]", pets.join(",")).unwrap();
        }
    });
    url
}

#[test]
fn the_options_of_a_crate_name_the_document_and_the_rules() {
    let url = serve();
    let folder = folder("conform-pages");
    fs::create_dir(folder.join("api")).unwrap();
    fs::write(folder.join("api/pages.yaml"), OVERLAY).unwrap();

    let rule = "[[pages]]\nstyle = 'page-number'\nparameter = 'page'";
    for (rules, path, code, expected) in [
        (format!("{rule}\nfirst = 0"), "api", 0, "9 items with page sizes 3 and 100"),
        (format!("{rule}\nfirst = 1"), "api/counterpart.toml", 1, "set `first = 0` in the rule"),
        (format!("{rule}\ntag = 'cats'"), "api", 2, "`[[pages]]` rule 1: no operation has"),
        (String::new(), "api", 2, "no `[[pages]]` rules found"),
        (String::new(), "other.toml", 2, "other.toml: "),
    ] {
        let options = format!("document = '../openapi.yaml'\noverlay = 'pages.yaml'\n{rules}");
        fs::write(folder.join("api/counterpart.toml"), options).unwrap();
        let output = counterpart(&folder, &["conform", &url, "--time=3600", "--pages", path]);
        assert_eq!(output.status.code(), Some(code), "{}", text(&output));
        assert!(text(&output).contains(expected), "{}", text(&output));
    }
}
