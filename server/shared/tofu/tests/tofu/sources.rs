//! The pins of modules from a registry and from an archive.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::process::Command;
use std::thread;

use counterpart_tofu::{Pins, Variables};
use serde_json::json;

use crate::Fixture;
use crate::snapshots::apply;

impl Fixture {
    /// Starts a registry with one module, and returns its source. Each folder in `releases` is the
    /// repository of a version.
    fn serve_registry(&self) -> String {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
        let host = listener.local_addr().expect("an address");
        // OpenTofu would discover this URL only with TLS.
        let configuration = fs::read_to_string(self.path("tofurc")).expect("a configuration");
        let services = format!(r#"services = {{ "modules.v1" = "http://{host}/" }}"#);
        self.write("tofurc", &format!("{configuration}host \"{host}\" {{\n{services}\n}}\n"));

        let releases = self.path("releases");
        thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let lines = BufReader::new(&stream).lines().map_while(Result::ok);
                let head: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
                let request = head.first().and_then(|line| line.split(['/', ' ']).nth(5));
                let body = match request {
                    Some("versions") => {
                        let versions: Vec<_> = fs::read_dir(&releases)
                            .expect("a folder")
                            .flatten()
                            .map(|entry| json!({ "version": entry.file_name().to_str() }))
                            .collect();
                        json!({ "modules": [{ "versions": versions }] })
                    }
                    Some(version) => {
                        let repository = releases.join(version);
                        json!({ "location": format!("git::file://{}//sub", repository.display()) })
                    }
                    None => continue,
                };
                _ = write!(stream, "HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n{body}");
            }
        });
        format!("{host}/team/names/any")
    }

    fn call(&self, arguments: &str) {
        let output = "output \"v\" { value = module.names.v }";
        self.write("module/main.tf", &format!("module \"names\" {{\n{arguments}\n}}\n{output}"));
    }

    fn pack(&self, value: u32) {
        self.write("packed/main.tf", &format!("output \"v\" {{ value = {value} }}"));
        let mut tar = Command::new("tar");
        tar.current_dir(self.path("packed")).args(["-czf", "../names.tar.gz", "main.tf"]);
        assert!(tar.status().expect("tar runs").success());
    }
}

#[tokio::test]
async fn a_module_from_a_registry_keeps_its_version_while_it_is_allowed() {
    let Some(fixture) = Fixture::new("") else { return };
    let source = fixture.serve_registry();
    let allow = |range: &str| fixture.call(&format!("source = {source:?}\nversion = {range:?}"));
    fixture.commit("releases/1.0.0", "value = 10");
    allow("~> 1.0");
    let (_, old) = apply(fixture.open_machine("a", &Pins::default()).await).await;

    fixture.commit("releases/1.1.0", "value = 11");
    fixture.commit("releases/2.0.0", "value = 20");
    assert_eq!(apply(fixture.open_machine("b", &old).await).await, ("10".to_owned(), old.clone()));

    let new = fixture.open_machine("b", &old).await.upgrade(&Variables::new()).await.unwrap();
    assert_eq!(new.changes_since(&old), ["module.names: 1.0.0 -> 1.1.0"]);

    allow("~> 2.0");
    let (value, excluded) = apply(fixture.open_machine("a", &new).await).await;
    assert_eq!(value, "20");
    assert_eq!(excluded.changes_since(&new), ["module.names: 1.1.0 -> 2.0.0"]);
}

#[tokio::test]
async fn an_archive_is_downloaded_again_if_other_files_were_applied() {
    let Some(fixture) = Fixture::new("") else { return };
    fixture.call(&format!("source = \"file://{}\"", fixture.path("names.tar.gz").display()));
    fixture.pack(1);
    let (_, old) = apply(fixture.open_machine("a", &Pins::default()).await).await;

    fixture.pack(2);
    let (value, new) = apply(fixture.open_machine("b", &old).await).await;
    assert_eq!((value.as_str(), new.changes_since(&old).len()), ("2", 1));
    assert_eq!(apply(fixture.open_machine("a", &new).await).await, (value, new));
}
