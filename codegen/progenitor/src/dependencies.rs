//! The crates that a client made by progenitor needs.

use progenitor::Generator;

/// A line of `[dependencies]`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Dependency {
    /// `serde`
    pub name: &'static str,
    /// The value in TOML: `{ version = "1", features = ["derive"] }`
    pub requirement: &'static str,
}

/// Crates that every client needs, because progenitor's templates refer to them.
const ALWAYS: &[Dependency] = &[
    Dependency { name: "bytes", requirement: "\"1\"" },
    Dependency { name: "futures-core", requirement: "\"0.3\"" },
    Dependency { name: "progenitor-client", requirement: "\"0.16\"" },
    Dependency {
        name: "reqwest",
        requirement: "{ version = \"0.13\", default-features = false, features = [\"json\", \"query\", \"rustls\", \"stream\"] }",
    },
    Dependency { name: "serde", requirement: "{ version = \"1\", features = [\"derive\"] }" },
    Dependency { name: "serde_json", requirement: "\"1\"" },
];

/// The crates that only the CLI needs. With `string`, clap takes the values of an enum as
/// `String`s.
pub(crate) const CLI: &[Dependency] = &[
    Dependency { name: "anyhow", requirement: "{ version = \"1\", optional = true }" },
    Dependency {
        name: "clap",
        requirement: "{ version = \"4\", features = [\"string\"], optional = true }",
    },
];

/// The CLI requires `JsonSchema` of all types, so the client derives it. Some implementations are
/// written out for 0.8.
pub(crate) const SCHEMARS: Dependency = Dependency {
    name: "schemars",
    requirement: "{ version = \"0.8\", features = [\"chrono\", \"uuid1\"] }",
};

/// The crates that only the code for httpmock needs.
pub(crate) const HTTPMOCK: &[Dependency] = &[
    Dependency { name: "httpmock", requirement: "{ version = \"0.8\", optional = true }" },
    Dependency { name: "regex", requirement: "{ version = \"1\", optional = true }" },
];

/// The dependencies of the client that a generator has just made, sorted by name.
pub(crate) fn of(generator: &Generator) -> Vec<Dependency> {
    let types = generator.get_type_space();
    let optional = [
        (
            types.uses_chrono(),
            "chrono",
            "{ version = \"0.4\", default-features = false, features = [\"serde\", \"std\"] }",
        ),
        (types.uses_regress(), "regress", "\"0.13\""),
        (types.uses_uuid(), "uuid", "{ version = \"1\", features = [\"serde\", \"v4\"] }"),
        (generator.uses_futures(), "futures", "\"0.3\""),
        (generator.uses_websockets(), "base64", "\"0.22\""),
        (generator.uses_websockets(), "rand", "\"0.8\""),
    ];
    let optional = optional.into_iter().filter(|(needed, ..)| *needed);
    let optional = optional.map(|(_, name, requirement)| Dependency { name, requirement });
    let mut all: Vec<Dependency> = ALWAYS.iter().copied().chain(optional).collect();
    all.sort_by_key(|dependency| dependency.name);
    all
}
