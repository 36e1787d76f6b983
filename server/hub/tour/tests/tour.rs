//! The tour reaches its end, stays up, and prints a link that works.

use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};

#[test]
fn the_tour_ends_with_a_working_sign_in_link() {
    let data = tempfile::tempdir().unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart-hub-tour"));
    command.args(["--listen", "127.0.0.1:0", "--data"]).arg(data.path());
    let mut tour = command.stdout(Stdio::piped()).spawn().unwrap();
    let lines = BufReader::new(tour.stdout.take().unwrap()).lines().map(Result::unwrap);
    let lines: Vec<_> = lines.take_while(|line| !line.starts_with("Ctrl-C")).collect();
    let catalogue = tokio::runtime::Runtime::new().unwrap().block_on(async {
        let (url, rest) = lines.iter().find_map(|line| line.split_once("/#token="))?;
        let request = reqwest::Client::new()
            .get(format!("{url}/api/providers"))
            .bearer_auth(rest.split_once('&')?.0);
        request.send().await.ok()?.text().await.ok()
    });
    Command::new("sh").args(["-c", &format!("kill {}", tour.id())]).status().unwrap();
    assert!(tour.wait().unwrap().success(), "{lines:#?}");
    assert!(catalogue.unwrap().contains(r#""ready":true"#));
    assert_eq!(
        lines.iter().filter(|line| line.contains("Hello, Grace!")).count(),
        2,
        "object and tool: {lines:#?}"
    );
}
