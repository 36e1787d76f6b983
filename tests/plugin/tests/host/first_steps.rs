//! The first steps of `using-plugins.md`, as they are written there.

use std::fs;
use std::os::unix::fs::symlink;
use std::process::Command;

use counterpart_test_signing::server::Server;
use counterpart_test_support::components::component;
use counterpart_test_support::programs::program;
use counterpart_test_support::root;

#[test]
fn the_first_steps_work_as_written() {
    let (Some(cosign), Some(python)) =
        (component("COUNTERPART_COSIGN"), component("COUNTERPART_PYTHON"))
    else {
        return;
    };
    let page = fs::read_to_string(root().join("docs/plugin/using-plugins.md"))
        .unwrap()
        .replace("\n   ", "\n");
    let section = page.split("\n## ").find(|section| section.starts_with("First steps")).unwrap();
    let blocks: Vec<&str> = section
        .split("```")
        .skip(1)
        .step_by(2)
        .map(|block| block.split_once('\n').unwrap().1)
        .collect();
    let [_cargo_install, configuration, install, create, remove] =
        <[&str; 5]>::try_from(blocks).unwrap();

    let folder = tempfile::tempdir().unwrap();
    let programs = folder.path().join("bin");
    let project = folder.path().join("project");
    [&programs, &project].iter().for_each(|folder| fs::create_dir(folder).unwrap());
    let built =
        ["counterpart-plugins", "counterpart-plugin-local"].map(|name| (name, program(name)));
    for (name, path) in built.into_iter().chain([("cosign", cosign), ("python3", python)]) {
        symlink(path, programs.join(name)).unwrap();
    }
    fs::write(project.join("counterpart.yaml"), configuration).unwrap();

    // Nothing may need a service, so all requests would end at this proxy.
    let proxy = Server::start();
    let run = |script: &str| {
        let mut shell = Command::new("bash");
        shell
            .args(["-e", "-c", script])
            .current_dir(&project)
            .env_clear()
            .env("HOME", folder.path());
        shell.env("PATH", format!("{}:{}", programs.display(), std::env::var("PATH").unwrap()));
        shell.env("HTTPS_PROXY", proxy.url("")).env("COSIGN_PASSWORD", "").output().unwrap()
    };
    let fetch = "url=$(counterpart-plugins outputs staging | grep -o 'http://127.0.0.1:[0-9]*')\n\
                 python3 -c 'import sys, urllib.request as r; print(r.urlopen(sys.argv[1]).read())' \"$url\"";
    // The server is removed even if an earlier step has failed.
    let created = run(&[install, create, fetch].concat());
    let removed = run(remove);
    assert!(String::from_utf8_lossy(&created.stdout).ends_with("b'Hello\\n'\n"), "{created:?}");
    assert!(removed.status.success(), "{removed:?}");
    assert_eq!(proxy.requests(), Vec::<String>::new());
}
