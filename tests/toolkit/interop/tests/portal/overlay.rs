//! Gitea's document declares no bodies for errors. The overlay from a run of `conform` gives a
//! strict client their types.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use counterpart_build::{Build, DocumentInput, Sides};
use counterpart_conform::http::{
    Calls, Client, Document, Format, Options, Overlay, Plan, Report, Request, Selection,
};
use counterpart_test_support::cargo::shared_target;
use counterpart_test_support::components::soak_component;
use counterpart_test_support::dependencies::{manifest_table, reusing_cargo};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::gitea::Gitea;
use counterpart_test_support::root;

/// None of them makes the server contact another address.
const OPERATIONS: [&str; 4] =
    ["createCurrentUserRepo", "userCurrentListRepos", "repoGet", "repoDelete"];

const PROGRAM: &str = "gitea-with-overlay";

const MAIN: &str = r#"
pub mod gitea {
    include!(concat!(env!("OUT_DIR"), "/gitea/mod.rs"));
}

use gitea::prelude::*;

#[tokio::main]
async fn main() {
    let client = Client::new(std::env::var("GITEA_URL").unwrap() + "/api/v1")
        .with_authorization_header_token(format!("token {}", std::env::var("GITEA_TOKEN").unwrap()));
    let option = types::CreateRepoOption::new("no spaces");
    let error = client.create_current_user_repo().body(option).await.unwrap_err();
    let Some(CreateCurrentUserRepoError::UnprocessableContent { body, .. }) = error.problem() else { panic!("{error}") };
    let message: &Option<String> = &body.message;
    print!("{}", message.as_deref().unwrap());
}
"#;

#[test]
fn a_strict_client_has_the_message_of_a_422_as_a_field() {
    // This takes minutes. Other runs have the same round trip with a small server, in the tests of
    // `counterpart-conform`.
    let Some(program) = soak_component("COUNTERPART_GITEA") else { return };
    let folders = [(); 3].map(|()| tempfile::tempdir().unwrap());
    let [document, overlay, rest] =
        ["gitea.json", "observed.yaml", "rest.yaml"].map(|file| folders[0].path().join(file));
    let gitea = Gitea::start(&program, folders[1].path());
    let served = client(&gitea, "").send(&Request::new("GET", "/swagger.v1.json")).unwrap();
    fs::write(&document, served.body).unwrap();

    let (differences, _) = conform(&gitea, &document, &[], &overlay);
    assert!(
        differences.iter().any(|line| line.contains("422 response has a body")),
        "{differences:?}"
    );

    // With the same data as before, the server gets the same requests.
    let gitea = Gitea::start(&program, folders[2].path());
    let (differences, actions) = conform(&gitea, &document, std::slice::from_ref(&overlay), &rest);
    assert_eq!(differences, [""; 0]);
    assert_eq!(actions, 0, "{}", fs::read_to_string(&rest).unwrap());

    let mut command = Command::new(compile_client(&document, &overlay));
    let output =
        command.env("GITEA_URL", gitea.url()).env("GITEA_TOKEN", gitea.token()).output().unwrap();
    assert_eq!(String::from_utf8_lossy(&output.stdout), "[Name]: AlphaDashDot", "{output:?}");
}

fn client(gitea: &Gitea, path: &str) -> Client {
    let headers = vec![("Authorization".to_owned(), format!("token {}", gitea.token()))];
    Client::new(&(gitea.url() + path), headers, Duration::from_mins(2)).unwrap()
}

/// Returns the responses that differ from the document, and the number of actions in the new
/// overlay.
fn conform(
    gitea: &Gitea,
    path: &Path,
    overlays: &[PathBuf],
    output: &Path,
) -> (Vec<String>, usize) {
    let (document, hints) = Document::open(DocumentInput::new(path).overlays(overlays)).unwrap();
    let selection = Selection::new(&document, &hints, &OPERATIONS.map(String::from), &[]).unwrap();
    let overlay = Overlay::open(output, &hints, overlays).unwrap();
    let options = Options {
        calls: Calls::All,
        requests: 150,
        time: Duration::from_mins(9),
        ..Options::default()
    };
    let plan = Plan::new(options).select(selection).hints(hints).record(&overlay);
    let mut report = Report::new(Format::Json);
    plan.check_server(&client(gitea, "/api/v1"), &document, &mut report).unwrap();
    let signs = [
        " response, ",
        " response has ",
        " response is ",
        "is not declared",
        "doesn't match anything",
    ];
    let lines = report.checks().iter().flat_map(|check| check.message.lines());
    let differences = lines
        .filter(|line| signs.iter().any(|sign| line.contains(sign)))
        .map(str::to_owned)
        .collect();
    (differences, overlay.write().unwrap().actions)
}

/// Returns the path of the program.
fn compile_client(document: &Path, overlay: &Path) -> PathBuf {
    let project = Path::new(env!("CARGO_TARGET_TMPDIR")).join(PROGRAM);
    let generated = project.join("generated");
    let build = Build::new(document).overlay(overlay).sides(Sides::Client);
    OPERATIONS.into_iter().fold(build, Build::operation).compile_into(&generated).unwrap();
    let instruction = format!("cargo::rustc-env=OUT_DIR={}", generated.display());
    write_if_changed(
        &project.join("build.rs"),
        &format!("fn main() {{ println!(\"{{}}\", {instruction:?}); }}\n"),
    );
    write_if_changed(&project.join("src/main.rs"), MAIN);
    let manifest = format!(
        "[package]\nname = \"{PROGRAM}\"\nedition = \"2024\"\n[workspace]\n[dependencies]\n\
         counterpart = {{ path = {:?}, features = [\"reqwest\"] }}\n\
         tokio = {{ version = \"1\", features = [\"macros\", \"rt-multi-thread\"] }}\n{}",
        root().join("codegen/runtime").display().to_string(),
        manifest_table()
    );
    write_if_changed(&project.join("Cargo.toml"), &manifest);
    fs::copy(root().join("Cargo.lock"), project.join("Cargo.lock")).unwrap();
    let output = reusing_cargo(&project).args(["build", "--quiet", "--offline"]).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    shared_target().join("debug").join(PROGRAM)
}
