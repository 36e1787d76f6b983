//! Measures how long the client of a large API takes to compile, and the size of a program with one
//! call, next to other generators.

use std::path::{Path, PathBuf};
use std::process::Command;

use super::step::{CPU_SECONDS, cargo_step};
use super::{Arguments, megabytes, read, write};
use crate::components::require;
use crate::workspace::{self, Outcome, cargo, root, target};

/// A public document, and the same call with the client of each generator.
struct Api {
    document: &'static str,
    ours: &'static str,
    progenitor: &'static str,
    openapi_to_rust: &'static str,
    /// The programs that use one tag of the SDK.
    tags: &'static [Tag],
}

/// A feature of an SDK, and a call of one of its operations.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Tag {
    feature: &'static str,
    call: &'static str,
}

const APIS: [Api; 2] = [
    Api {
        document: "stripe-2022.json",
        ours: "get_customers_customer(name)",
        progenitor: "get_customers_customer(&name.parse().unwrap())",
        openapi_to_rust: "get_customers_customer(name, None::<&str>, None)",
        tags: &[],
    },
    Api {
        document: "github-full.json",
        ours: "repos_get(&name, &name)",
        progenitor: "repos_get(&name, &name)",
        openapi_to_rust: "repos_get(&name, &name)",
        // The second is the tag with the most operations.
        tags: &[
            Tag { feature: "tag-issues", call: "issues_get(&name, &name, 1)" },
            Tag { feature: "tag-repos", call: "repos_get(&name, &name)" },
        ],
    },
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Generator {
    Counterpart,
    /// Counterpart's SDK, with only this feature.
    Sdk(Tag),
    /// progenitor cannot read these documents as they are, so it gets them through
    /// `--client progenitor`. It leaves out the operations that it cannot express, which is to its
    /// advantage.
    Progenitor,
    OpenapiToRust,
}

/// The figures of one generator. Times are CPU seconds of the generated crate and the program,
/// without dependencies.
#[derive(Debug, Clone, Copy)]
struct Figures {
    check: f64,
    release: f64,
    megabytes: f64,
}

/// The aims, as ratios to the best figure of a peer.
const AIMS: Figures = Figures { check: 0.25, release: 0.5, megabytes: 0.5 };
const AIMS_FOR_ONE_TAG: Figures = Figures { check: 0.025, release: 0.1, megabytes: 1.0 };

/// How cargo reports SIGXCPU.
const OUT_OF_TIME: &str = "(signal: 24";

const MANIFEST: &str = r#"[package]
name = "program"
edition = "2024"

[workspace]

[profile.release]
strip = true

[dependencies]
tokio = { version = "1", features = ["macros", "rt"] }
"#;

pub(super) fn run(arguments: &Arguments) -> Outcome {
    let corpus = arguments
        .corpus()
        .ok_or("pass the folder of the corpus with --corpus or COUNTERPART_CORPUS")?;
    let counterpart = super::commands::program()?;
    println!(
        "\n{:<36} {:>10} {:>10} {:>10}",
        "CPU seconds, and the stripped program", "check", "release", "MB"
    );
    for api in &APIS {
        let mut ours = Vec::new();
        let mut best_peer: Option<Figures> = None;
        let sdks = api.tags.iter().copied().map(Generator::Sdk);
        let peers = [Generator::Progenitor, Generator::OpenapiToRust];
        for generator in [Generator::Counterpart].into_iter().chain(sdks).chain(peers) {
            let name = format!("{}, {}", api.document, generator.name());
            if arguments.only.as_ref().is_some_and(|only| !name.contains(only.as_str())) {
                continue;
            }
            let project = Project::new(api, generator);
            let generated = project.generate(&counterpart, &corpus.join(api.document));
            match generated.and_then(|()| project.measure()) {
                Ok(figures) => {
                    print_row(&name, figures);
                    if generator.is_ours() {
                        ours.push((generator, figures));
                    } else {
                        best_peer =
                            Some(best_peer.map_or(figures, |best| best.combine(figures, f64::min)));
                    }
                }
                Err(fault) if generator.is_ours() => return Err(fault),
                // A peer may be missing, or generate code that does not compile.
                Err(fault) => println!(
                    "{name} is skipped: {}",
                    fault.lines().take(20).collect::<Vec<_>>().join("\n")
                ),
            }
        }
        let Some(best_peer) = best_peer else { continue };
        for (generator, figures) in ours {
            let ratios = figures.combine(best_peer, |ours, peer| ours / peer);
            print_row(&format!("{} / best peer", generator.name()), ratios);
            print_row(
                "aim",
                if generator == Generator::Counterpart { AIMS } else { AIMS_FOR_ONE_TAG },
            );
        }
    }
    Ok(())
}

fn print_row(name: &str, figures: Figures) {
    println!(
        "{name:<36} {:>10.3} {:>10.3} {:>10.3}",
        figures.check, figures.release, figures.megabytes
    );
}

impl Figures {
    fn combine(self, other: Self, each: impl Fn(f64, f64) -> f64) -> Self {
        Self {
            check: each(self.check, other.check),
            release: each(self.release, other.release),
            megabytes: each(self.megabytes, other.megabytes),
        }
    }
}

impl Generator {
    fn name(self) -> &'static str {
        match self {
            Self::Counterpart => "counterpart",
            Self::Sdk(tag) => tag.feature,
            Self::Progenitor => "progenitor",
            Self::OpenapiToRust => "openapi-to-rust",
        }
    }

    fn is_ours(self) -> bool {
        matches!(self, Self::Counterpart | Self::Sdk(_))
    }
}

/// A program with one call, whose generated client is the crate `api` in a folder below it.
struct Project<'a> {
    api: &'a Api,
    generator: Generator,
    folder: PathBuf,
}

impl<'a> Project<'a> {
    fn new(api: &'a Api, generator: Generator) -> Self {
        Self {
            api,
            generator,
            folder: target().join("bench/clients").join(api.document).join(generator.name()),
        }
    }

    fn generate(&self, counterpart: &Path, document: &Path) -> Outcome {
        let _ = std::fs::remove_dir_all(&self.folder);
        // All programs use reqwest with rustls.
        let features = match self.generator {
            Generator::Counterpart => r#"features = ["reqwest"]"#.to_owned(),
            Generator::Sdk(Tag { feature, .. }) => {
                format!(r#"default-features = false, features = ["reqwest", "{feature}"]"#)
            }
            Generator::Progenitor | Generator::OpenapiToRust => "features = []".to_owned(),
        };
        self.write("Cargo.toml", &format!("{MANIFEST}api = {{ path = \"api\", {features} }}\n"))?;
        self.write("Cargo.lock", &read(&root().join("Cargo.lock"))?)?;
        self.write("src/main.rs", &self.main())?;

        let choice = match self.generator {
            Generator::Counterpart => ["--only", "client"].as_slice(),
            Generator::Sdk(_) => &["--sdk"],
            Generator::Progenitor => &["--client", "progenitor"],
            Generator::OpenapiToRust => return self.generate_with_openapi_to_rust(document),
        };
        let mut command = Command::new(counterpart);
        command
            .arg("generate")
            .arg(document)
            .args(choice)
            .arg("--output")
            .arg(self.folder.join("api"));
        workspace::output(command.arg("--runtime").arg(root().join("codegen/runtime"))).map(drop)
    }

    /// It writes a module, and a list of dependencies.
    fn generate_with_openapi_to_rust(&self, document: &Path) -> Outcome {
        let module = self.folder.join("api/src/generated");
        let mut command = Command::new(require("COUNTERPART_OPENAPI_TO_RUST")?);
        workspace::output(command.arg("generate").arg(document).arg("--output-dir").arg(&module))?;
        let dependencies = read(&module.join("REQUIRED_DEPS.toml"))?;
        self.write(
            "api/Cargo.toml",
            &format!("[package]\nname = \"api\"\nedition = \"2024\"\n{dependencies}"),
        )?;
        self.write("api/src/lib.rs", "mod generated;\npub use generated::*;\n")
    }

    /// The program prints its result, so that the linker keeps all that decodes it.
    fn main(&self) -> String {
        let (client, call) = match self.generator {
            Generator::Counterpart => ("api::client::Client::new(url)", self.api.ours),
            Generator::Sdk(tag) => ("api::client::Client::new(url)", tag.call),
            Generator::Progenitor => ("api::Client::new(&url).unwrap()", self.api.progenitor),
            Generator::OpenapiToRust => {
                ("api::client::HttpClient::new().with_base_url(url)", self.api.openapi_to_rust)
            }
        };
        format!(
            r#"#[tokio::main(flavor = "current_thread")]
async fn main() {{
    let [url, name] = [1, 2].map(|index| std::env::args().nth(index).unwrap());
    println!("{{:?}}", {client}.{call}.await);
}}
"#
        )
    }

    fn measure(&self) -> Outcome<Figures> {
        let check = self.seconds(&["check"])?;
        let release = match self.seconds(&["build", "--release"]) {
            Err(fault) if fault.contains(OUT_OF_TIME) && !self.generator.is_ours() => {
                println!(
                    "the release build with {} is stopped after {CPU_SECONDS} CPU seconds",
                    self.generator.name()
                );
                // `f64::min` ignores NaN, so the other peer counts.
                return Ok(Figures { check, release: f64::NAN, megabytes: f64::NAN });
            }
            seconds => seconds?,
        };
        let megabytes = megabytes(&build_folder().join("release/program"))?;
        Ok(Figures { check, release, megabytes })
    }

    /// The time of a command of cargo when the dependencies are compiled.
    fn seconds(&self, command: &[&str]) -> Outcome<f64> {
        let mut arguments: Vec<String> = command.iter().map(|word| (*word).to_owned()).collect();
        arguments.extend(["--quiet".to_owned(), "--manifest-path".to_owned()]);
        arguments.push(self.folder.join("Cargo.toml").display().to_string());
        arguments.extend(["--target-dir".to_owned(), build_folder().display().to_string()]);

        // With empty sources, the command compiles only the dependencies. Writing the real ones
        // makes both crates stale.
        let library = read(&self.folder.join("api/src/lib.rs"))?;
        self.write("api/src/lib.rs", "")?;
        self.write("src/main.rs", "fn main() {}\n")?;
        workspace::output(cargo().args(&arguments))?;
        self.write("api/src/lib.rs", &library)?;
        self.write("src/main.rs", &self.main())?;
        Ok(cargo_step(&arguments)?.seconds)
    }

    fn write(&self, name: &str, text: &str) -> Outcome {
        write(&self.folder.join(name), text)
    }
}

/// All programs share it, so that reqwest is compiled once for each set of features.
fn build_folder() -> PathBuf {
    target().join("bench/clients/build")
}
