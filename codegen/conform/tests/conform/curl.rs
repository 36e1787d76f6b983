//! A `curl` line sends the same request as the client, when a shell runs it.

use std::process::Command;
use std::sync::mpsc::channel;
use std::time::Duration;

use counterpart_conform::http::{Client, Request};
use counterpart_test_support::components::component;

use crate::support::{Received, Reply, listen};

fn request(method: &str, path: &str, headers: &[(&str, &str)], body: Option<&[u8]>) -> Request {
    let headers =
        headers.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
    Request { headers, body: body.map(<[u8]>::to_vec), ..Request::new(method, path) }
}

fn requests() -> Vec<Request> {
    let multipart =
        b"--b\r\nContent-Disposition: form-data; name=\"f\"\r\n\r\n100% \\n '$HOME'\r\n--b--\r\n";
    let bytes: Vec<u8> = (0..=255).collect();
    vec![
        request("GET", "/a b/é/[1]/{x}/../c?q='$HOME'&r=[1-2]", &[], None),
        request("HEAD", "/", &[("X-Empty", ""), ("X-Text", "a\t'b' `c` $HOME \\")], None),
        request("DELETE", "/", &[("Cookie", "a=1"), ("Cookie", "b=2")], None),
        request(
            "POST",
            "/",
            &[("Content-Type", "multipart/form-data; boundary=b")],
            Some(multipart),
        ),
        request("PUT", "/", &[("Content-Type", "application/octet-stream")], Some(&bytes)),
        request("PUT", "/", &[], Some(&bytes.repeat(10))),
        request("POST", "/", &[], Some(b"@'no media type'")),
        Request::new("PATCH", "/").with_json("\"\u{202e}\u{ffff}\"\n"),
    ]
}

/// The request without the name of the program that has sent it.
fn essence(mut received: Received) -> String {
    received.headers.retain(|(name, _)| name != "user-agent");
    received.headers.sort();
    format!("{received:?}")
}

#[test]
fn a_shell_repeats_each_request() {
    let Some(curl) = component("COUNTERPART_CURL") else { return };
    let (sender, receiver) = channel();
    let url = listen(move |request| {
        sender.send(request.clone()).unwrap();
        Reply::empty(204)
    });
    let secrets = [
        ("X-`mark`", "X__MARK_", "hunter2"),
        ("2fa", "_2FA", "hunter3"),
        ("Cookie", "COOKIE", "s=hunter4"),
    ];
    for given in [&secrets[..0], &secrets[..]] {
        let headers = given
            .iter()
            .map(|(name, _, value)| ((*name).to_owned(), (*value).to_owned()))
            .collect();
        let client = Client::new(&url, headers, Duration::from_mins(1)).unwrap();
        for request in requests() {
            client.send(&request).unwrap();
            let expected = essence(receiver.try_recv().unwrap());
            let line = client.curl(&request);
            assert!(!line.contains("hunter") && !line.contains(char::is_control), "{line}");
            let mut shell = Command::new("sh");
            shell
                .arg("-c")
                .arg(line.replacen("curl -i", "\"$CURL\" -q -sS --noproxy '*' -i", 1))
                .env("CURL", &curl);
            let output = shell
                .envs(given.iter().map(|(_, variable, value)| (variable, value)))
                .output()
                .unwrap();
            assert!(output.status.success() && output.stderr.is_empty(), "{line}: {output:?}");
            assert_eq!(essence(receiver.try_recv().unwrap()), expected, "{line}");
            if let Some((_, file)) = line.split_once("--data-binary @'") {
                std::fs::remove_file(file.trim_end_matches('\'')).unwrap();
            }
        }
    }
}
