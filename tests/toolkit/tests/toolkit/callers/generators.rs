//! Other languages' generators read the `openapi.json` of two new services, with their default
//! settings. The programs in `tests/toolkit/generators` then call the services with those clients.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_test_support::cargo::shared_target;
use counterpart_test_support::components::soak_component;
use counterpart_test_support::markdown::blocks;
use counterpart_test_support::programs::Program;
use counterpart_test_support::root;

use crate::rest_service::{build_service, edit, empty_project, init_service, run};

#[test]
fn clients_call_a_service_with_problem_codes() {
    let Some(tools) = Tools::find() else { return };
    let (project, source) = (empty_project("library-document"), source("document"));
    fs::copy(source.join("library.yaml"), project.join("library.yaml")).unwrap();
    init_service(&project, &["library.yaml"]);
    fs::copy(source.join("handlers.rs"), project.join("src/handlers.rs")).unwrap();
    edit(&project, "src/lib.rs", |text| {
        text.replace("api.into_service()", "api.into_service().tolerant()")
    });

    let expected = r#"9007199254740993
lent 3
reserved
no_such_book
["a", "b"] Ada [1, 2] true
["a", "b"]
top
"#;
    // The Java client joins the items of a form's array, whatever its `encoding`.
    let java = expected.replace("[\"a\", \"b\"]\n", "[\"a,b\"]\n");
    tools.check(&project, &source, [&java, expected, expected, expected]);
}

#[test]
fn clients_call_the_rest_routes_of_a_proto() {
    let Some(tools) = Tools::find() else { return };
    let (project, source) = (empty_project("library-proto"), source("proto"));
    for file in ["library.proto", "library.counterpart.toml"] {
        fs::copy(source.join(file), project.join(file)).unwrap();
    }
    init_service(&project, &["library.proto"]);
    fs::copy(source.join("handlers.rs"), project.join("src/handlers/library.rs")).unwrap();

    tools.check(&project, &source, ["GENRE_POETRY 9007199254740993\nLENT\nRESERVED\n"; 4]);
}

#[test]
fn the_guide_quotes_these_programs() {
    let unindented = |text: &str| text.lines().map(str::trim).collect::<Vec<_>>().join("\n");
    let page = fs::read_to_string(root().join("docs/guide/other-languages.md")).unwrap();
    let blocks = blocks(&page);
    for (head, file) in [
        ("ts call.mts", "call.mts"),
        ("python call.py", "with_python_client.py"),
        ("java Call.java", "Call.java"),
    ] {
        let block = blocks.iter().find(|block| block.head == head).unwrap();
        let program = fs::read_to_string(source("document").join(file)).unwrap();
        assert!(unindented(&program).contains(&unindented(&block.text)), "{head}");
    }
}

fn source(contract: &str) -> PathBuf {
    root().join("tests/toolkit/generators").join(contract)
}

struct Tools {
    /// openapi-generator's jar.
    generator: PathBuf,
    /// Has openapi-python-client, and what both Python clients need.
    python: PathBuf,
    node_modules: PathBuf,
}

impl Tools {
    fn find() -> Option<Self> {
        Some(Self {
            generator: soak_component("COUNTERPART_OPENAPI_GENERATOR")?,
            python: soak_component("COUNTERPART_OPENAPI_PYTHON_CLIENT")?,
            node_modules: soak_component("COUNTERPART_OPENAPI_TYPESCRIPT")?,
        })
    }

    /// Builds and starts the service, and compares what each client prints.
    fn check(&self, project: &Path, source: &Path, expected: [&str; 4]) {
        build_service(project);
        let clients = [
            self.java(project, source),
            self.generator_python(project, source),
            self.python_client(project, source),
            self.typescript(project, source),
        ];

        let program = shared_target().join("debug").join(project.file_name().unwrap());
        let mut command = Command::new(program);
        command.env("RUST_LOG", "off").env("ADDRESS", "127.0.0.1:0").stdout(Stdio::piped());
        let mut server = Program::start(&mut command);
        let url = format!("http://{}", server.read_address().unwrap());
        println!("listening on {url}");
        for (mut client, expected) in clients.into_iter().zip(expected) {
            assert_eq!(run(client.arg(&url)), expected, "{client:?}");
        }
    }

    fn java(&self, project: &Path, source: &Path) -> Command {
        let client = self.generate(project, "java");
        fs::copy(source.join("Call.java"), client.join("src/main/java/Call.java")).unwrap();
        let goals = ["--batch-mode", "--quiet", "compile", "dependency:copy-dependencies"];
        run(Command::new("mvn").args(goals).current_dir(&client));

        let mut command = Command::new("java");
        command.args(["-cp", "target/classes:target/dependency/*", "Call"]).current_dir(client);
        command
    }

    fn generator_python(&self, project: &Path, source: &Path) -> Command {
        let client = self.generate(project, "python");
        self.script(&client, &source.join("with_openapi_generator.py"))
    }

    fn python_client(&self, project: &Path, source: &Path) -> Command {
        let mut command = Command::new(&self.python);
        command.args(["-m", "openapi_python_client", "generate", "--path", "api/openapi.json"]);
        // It formats its output with the `ruff` that it has installed.
        command.env("PATH", self.python.parent().unwrap());
        // It only warns about the responses that it omits.
        run(command.args(["--fail-on-warning", "--output-path", "client"]).current_dir(project));
        self.script(&project.join("client"), &source.join("with_python_client.py"))
    }

    fn typescript(&self, project: &Path, source: &Path) -> Command {
        std::os::unix::fs::symlink(&self.node_modules, project.join("node_modules")).unwrap();
        fs::copy(source.join("call.mts"), project.join("call.mts")).unwrap();
        for line in [
            "openapi-typescript api/openapi.json -o api.d.ts",
            "tsc --strict --module nodenext --target es2022 call.mts",
        ] {
            let (program, arguments) = line.split_once(' ').unwrap();
            let program = self.node_modules.join(".bin").join(program);
            run(Command::new(program).args(arguments.split(' ')).current_dir(project));
        }

        let mut command = Command::new("node");
        command.arg(project.join("call.mjs"));
        command
    }

    /// Runs openapi-generator, and returns the client's directory.
    fn generate(&self, project: &Path, language: &str) -> PathBuf {
        let arguments = ["generate", "-i", "api/openapi.json", "-g", language, "-o", language];
        let mut command = Command::new("java");
        run(command.arg("-jar").arg(&self.generator).args(arguments).current_dir(project));
        project.join(language)
    }

    fn script(&self, client: &Path, script: &Path) -> Command {
        let mut command = Command::new(&self.python);
        command.arg(script).env("PYTHONPATH", client);
        command
    }
}
