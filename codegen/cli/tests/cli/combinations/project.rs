//! The documents and crates of a case.

use std::fs;
use std::path::{Path, PathBuf};

use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::root;

use super::table::Case;
use crate::workspace::run;

/// The schemas that can come from another crate. Only a tolerant client keeps an order's `note`.
const SHARED: &str = "
    Pet:
      type: object
      properties:
        nickname: NULLABLE
        status: { type: string, enum: [new, sold] }
        tracker: { type: string, format: address }
    Order:
      allOf:
        - { type: object, additionalProperties: false, properties: { id: { type: string } } }
        - { type: object, properties: { note: { type: string } } }";

/// A schema that's always the contract's own. It's closed, as NSwag and Huma write them.
const OWN: &str = "
    Receipt: { type: object, additionalProperties: false, properties: { id: { type: string } } }";

/// A parent and its child, which become an enum although the root doesn't list them.
const FAMILY: &str = "
    Payment:
      type: object
      required: [kind]
      properties: { kind: { type: string } }
      discriminator: DISCRIMINATOR
    Card: { allOf: [{ $ref: '#/Payment' }, { properties: { issuer: { type: string } } }] }";

/// The lender's receipt, with a format that only it uses.
const UNSHARED: &str = "
    Receipt: { type: object, properties: { port: { type: integer, format: port } } }";

const OVERLAY: &str = "overlay: 1.0.0
info: { title: Patch, version: 1.0.0 }
actions: [{ target: \"$.paths['/receipt'].get\", update: { operationId: getPatchedReceipt } }]
";

/// A directory with the contract's crate, and the lender's if there is one.
pub(super) struct Project {
    directory: PathBuf,
    pub(super) api: String,
    pub(super) lender: String,
}

impl Project {
    /// Writes the inputs, generates the lender, and publishes the contract if the case says so.
    pub(super) fn new(workspace: &Path, number: usize, case: &Case) -> Self {
        let project = Self {
            directory: workspace.join(number.to_string()),
            api: format!("api_{number}"),
            lender: format!("lender_{number}"),
        };
        project.write_contract(case);
        project.write_options(&project.api, "api.yaml", &project.api_options(case));

        if let Some(dialect) = case.lender_dialect() {
            let paths = paths(dialect, &pointer(dialect), &pointer(dialect));
            let schemas = schemas(dialect, &format!("{SHARED}{UNSHARED}"));
            project.write("upstream.yaml", &format!("{}{paths}{schemas}", head(dialect)));
            project.write_options(&project.lender, "upstream.yaml", &lender_options(case));
            run(&project.directory.join(&project.lender), "generate", 0);
        }
        if case.has("published") {
            project.run("publish", 0);
        }
        project
    }

    /// Runs a command in the contract's crate.
    pub(super) fn run(&self, arguments: &str, code: i32) -> String {
        run(&self.directory.join(&self.api), arguments, code)
    }

    /// The directories of the generated crates.
    pub(super) fn crates(&self) -> impl Iterator<Item = PathBuf> {
        let directories = [&self.api, &self.lender].map(|name| self.directory.join(name));
        directories.into_iter().filter(|directory| directory.exists())
    }

    /// Returns a crate's file, or nothing if it has no such file.
    pub(super) fn read(&self, name: &str, file: &str) -> String {
        fs::read_to_string(self.directory.join(name).join(file)).unwrap_or_default()
    }

    /// Returns the code of a crate's `types` module, which an SDK splits into several files.
    pub(super) fn types(&self, name: &str) -> String {
        let parts = fs::read_dir(self.directory.join(name).join("src/types")).into_iter().flatten();
        let parts = parts.map(|entry| fs::read_to_string(entry.unwrap().path()).unwrap());
        parts.chain([self.read(name, "src/types.rs")]).collect()
    }

    fn write(&self, file: &str, text: &str) {
        write_if_changed(&self.directory.join(file), text);
    }

    fn write_contract(&self, case: &Case) {
        let dialect = case.dialect();
        let own = if case.has("split") { "models.yaml#/".to_owned() } else { pointer(dialect) };
        let (shared, text) = match case.lender_dialect() {
            Some(lender) => (format!("upstream.yaml{}", pointer(lender)), OWN.to_owned()),
            None => (own.clone(), format!("{OWN}{SHARED}")),
        };

        let mut document = head(dialect) + &paths(dialect, &shared, &own);
        if case.has("split") {
            let discriminator = if dialect == "2.0" { "kind" } else { "{ propertyName: kind }" };
            let text = text.replacen("{ id:", "{ payment: { $ref: '#/Payment' }, id:", 1)
                + &FAMILY.replace("DISCRIMINATOR", discriminator);
            self.write("models.yaml", &with_nullable(dialect, &text).replace("\n    ", "\n"));
        } else {
            document += &schemas(dialect, &text);
        }
        self.write("api.yaml", &document);
        self.write("overlay.yaml", OVERLAY);
    }

    fn write_options(&self, name: &str, document: &str, options: &str) {
        let runtime = root().join("codegen/runtime").display().to_string();
        let text = format!(
            "document = '../{document}'\nname = '{name}'\nruntime = '{runtime}'\n\
             {options}"
        );
        self.write(&format!("{name}/counterpart.toml"), &text);
    }

    fn api_options(&self, case: &Case) -> String {
        let mut text = options_of(
            case,
            &[
                ("overlay", "overlay = '../overlay.yaml'"),
                ("server", "only = 'server'"),
                ("client", "only = 'client'"),
                ("sdk", "sdk = true"),
                ("tolerant", "tolerant = true"),
                ("filtered", "operation = ['get*', 'put_pet']"),
                ("excluding", "operation = '!delete*'"),
            ],
        );
        text += &common_options(case);
        if !case.has("own-types") {
            let lender = &self.lender;
            text += &format!("extern-schemas.'../upstream.yaml' = '::{lender}'\n");
            text += &format!("dependencies.{lender}.path = '../{lender}'\n");
        }
        text
    }
}

fn lender_options(case: &Case) -> String {
    let is_client = case.has("from-client");
    let tolerance = if is_client { "tolerant = true" } else { "enums = 'open'" };
    let options = [
        ("from-types", "only = 'types'"),
        ("from-client", "only = 'client'"),
        ("lender-tolerant", tolerance),
    ];
    let common = common_options(case);
    let common = if is_client { common } else { common.replace(KEEP, "") };
    let has_server = !case.has("client") && !case.has("sdk");
    let drops = if has_server && !case.has("keep") { DROP } else { "" };
    options_of(case, &options) + &common + drops
}

const KEEP: &str = "keep-undeclared-properties = true";
const DROP: &str = "keep-undeclared-properties = false\n";

/// The options that the manual says to give both crates.
fn common_options(case: &Case) -> String {
    let port = if case.has("own-types") { "" } else { "formats.port = 'u16'" };
    let address = "formats.address = 'std::net::IpAddr'";
    options_of(case, &[("keep", KEEP), ("formats", address), ("formats", port)])
}

fn options_of(case: &Case, lines: &[(&str, &str)]) -> String {
    lines
        .iter()
        .filter(|(choice, _)| case.has(choice))
        .flat_map(|(_, line)| [*line, "\n"])
        .collect()
}

fn head(dialect: &str) -> String {
    let version = match dialect {
        "2.0" => "swagger: '2.0'\nconsumes: [application/json]\nproduces: [application/json]",
        "3.0" => "openapi: 3.0.3",
        _ => "openapi: 3.1.0",
    };
    format!("{version}\ninfo: {{ title: Shop, version: 1.0.0 }}\n")
}

/// The start of a reference to a schema in a document.
fn pointer(dialect: &str) -> String {
    if dialect == "2.0" { "#/definitions/" } else { "#/components/schemas/" }.to_owned()
}

/// Returns the operations. `shared` and `own` are the starts of their references.
fn paths(dialect: &str, shared: &str, own: &str) -> String {
    let content = |start: &str, name: &str| {
        let schema = format!("schema: {{ $ref: '{start}{name}' }}");
        match dialect {
            "2.0" => schema,
            _ => format!("content: {{ application/json: {{ {schema} }} }}"),
        }
    };
    let get = |start: &str, name: &str| {
        let response = format!("'200': {{ description: It., {} }}", content(start, name));
        format!("get: {{ operationId: get{name}, responses: {{ {response} }} }}")
    };
    let pet = content(shared, "Pet");
    let body = match dialect {
        "2.0" => format!("parameters: [{{ name: pet, in: body, required: true, {pet} }}]"),
        _ => format!("requestBody: {{ required: true, {pet} }}"),
    };
    let done = "responses: { '204': { description: Done. } }";

    format!(
        "paths:
  /pet:
    {}
    put: {{ operationId: putPet, {body}, {done} }}
    delete: {{ operationId: deletePet, {done} }}
    x-oai-additionalOperations: {{ QUERY: {{ operationId: getLikePet, {body}, {done} }} }}
  /order: {{ {} }}
  /receipt: {{ {} }}
",
        get(shared, "Pet"),
        get(shared, "Order"),
        get(own, "Receipt"),
    )
}

fn schemas(dialect: &str, text: &str) -> String {
    let key = if dialect == "2.0" { "definitions:" } else { "components:\n  schemas:" };
    format!("{key}{}\n", with_nullable(dialect, text))
}

fn with_nullable(dialect: &str, text: &str) -> String {
    let nullable = match dialect {
        "2.0" => "{ type: string, x-nullable: true }",
        "3.0" => "{ type: string, nullable: true }",
        _ => "{ type: [string, 'null'] }",
    };
    text.replace("NULLABLE", nullable)
}
