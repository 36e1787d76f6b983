//! Generates the code that is measured, from the documents in `COUNTERPART_COST_CORPUS`.
//!
//! Only `cargo xtask bench` sets that variable. Without it the lists of cases are empty, and other
//! builds stay quick.

use std::collections::BTreeMap;
use std::error::Error;
use std::fs;
use std::path::{Path, PathBuf};

use counterpart_build::{Build, Sides};
use counterpart_model::Type;
use counterpart_progenitor::{GenerationSettings, adapted_client};
use counterpart_values::Sampler;
use serde_json::Value;

type Outcome<T = ()> = Result<T, Box<dyn Error>>;

const VARIABLE: &str = "COUNTERPART_COST_CORPUS";
const GITHUB: &str = "github-full.json";

/// The number of random values in a body.
const VALUES: usize = 20;
/// The number of services with two of GitHub's operations.
const PAIRS: usize = 25;

struct Subject {
    name: &'static str,
    document: &'static str,
    operation: &'static str,
    /// The Rust type of the operation's request or response body.
    body: &'static str,
}

const SUBJECTS: [Subject; 3] = [
    Subject {
        name: "adyen",
        document: "adyen31-LegalEntityService-v4.json",
        operation: "post-businessLines",
        body: "BusinessLineInfo",
    },
    Subject {
        name: "github",
        document: GITHUB,
        operation: "actions/get-workflow-run",
        body: "WorkflowRun",
    },
    Subject {
        name: "kubernetes",
        document: "k8s-discovery-v1.json",
        operation: "readDiscoveryV1NamespacedEndpointSlice",
        body: "IoK8sApiDiscoveryV1EndpointSlice",
    },
];

pub(crate) fn generate() -> Outcome {
    println!("cargo::rerun-if-env-changed={VARIABLE}");
    let out = PathBuf::from(std::env::var_os("OUT_DIR").ok_or("cargo sets `OUT_DIR`")?);
    let mut bodies = String::new();
    let mut routes = Vec::new();
    if let Some(corpus) = std::env::var_os(VARIABLE).map(PathBuf::from) {
        for subject in &SUBJECTS {
            bodies += &subject.generate(&corpus, &out)?;
        }
        routes = read_routes(&corpus.join(GITHUB))?;
    }
    fs::write(out.join("subjects.rs"), format!("subjects! {{\n{bodies}}}\n"))?;
    Ok(fs::write(out.join("tables.rs"), print_tables(&routes))?)
}

impl Subject {
    /// Writes both sets of types and a body into a folder, and returns the subject's line for the
    /// macro.
    fn generate(&self, corpus: &Path, out: &Path) -> Outcome<String> {
        let Self { name, body, .. } = self;
        let build = Build::new(corpus.join(self.document)).name(*name).operation(self.operation);
        let build = build.sides(Sides::Server);
        let product = build.generate(&mut |_| ())?.into_product();
        counterpart_build::write::write(&out.join(name), &product.files)?;

        let contract = product.contract.ok_or("the document is invalid")?;
        let types = &contract.types;
        let (id, _) = types
            .iter()
            .find(|(_, found)| found.name.rust == *body)
            .ok_or(format!("no type `{body}`"))?;
        let mut sampler = Sampler::new(types, 1);
        let values: Option<Vec<Value>> =
            (0..VALUES).map(|_| sampler.value(&Type::Named(id))).collect();
        let values = values.ok_or(format!("no valid value of `{body}` was found"))?;
        fs::write(out.join(name).join("body.json"), serde_json::to_string(&values)?)?;

        let client = adapted_client(&contract, &GenerationSettings::new());
        let module = types_module(&client.text);
        fs::write(
            out.join(name).join("progenitor.rs"),
            module.ok_or("progenitor generated no types")?,
        )?;
        Ok(format!("    {name}: {body};\n"))
    }
}

/// The types of a formatted client. They need serde, but no HTTP library.
fn types_module(client: &str) -> Option<&str> {
    let module = client.get(client.find("pub mod types {")?..)?;
    module.get(..module.find("\n}\n")? + 2)
}

struct Route {
    method: String,
    path: String,
    tag: String,
    id: String,
}

fn read_routes(document: &Path) -> Outcome<Vec<Route>> {
    let document: Value = serde_json::from_slice(&fs::read(document)?)?;
    let mut routes = Vec::new();
    for (path, item) in document["paths"].as_object().ok_or("the document has no paths")? {
        for (method, operation) in item.as_object().into_iter().flatten() {
            if let (Some(tag), Some(id)) =
                (operation["tags"][0].as_str(), operation["operationId"].as_str())
            {
                let method = method.to_uppercase();
                let path = path.clone();
                routes.push(Route { method, path, tag: tag.to_owned(), id: id.to_owned() });
            }
        }
    }
    Ok(routes)
}

/// A table of all routes, and tables of two that are spread evenly over them.
fn print_tables(routes: &[Route]) -> String {
    let spread: Vec<&Route> = routes.iter().step_by((routes.len() / (2 * PAIRS)).max(1)).collect();
    let pairs: Vec<String> = spread.chunks_exact(2).map(print_table).collect();
    let all = print_table(&routes.iter().collect::<Vec<_>>());
    format!(
        "pub(super) const ALL: Table = {all};\npub(super) const PAIRS: &[Table] = &[{}];\n",
        pairs.join(",\n")
    )
}

/// Prints routes, and the `match` by tag and id with which a generated router selects a handler.
fn print_table(routes: &[&Route]) -> String {
    let mut list = String::new();
    let mut arms = BTreeMap::<&str, String>::new();
    for (index, Route { method, path, tag, id }) in routes.iter().enumerate() {
        list +=
            &format!("Route {{ method: {method:?}, path: {path:?}, tag: {tag:?}, id: {id:?} }},\n");
        *arms.entry(tag).or_default() += &format!("{id:?} => Some({index}),\n");
    }
    let arms: Vec<String> = arms
        .iter()
        .map(|(tag, arms)| format!("{tag:?} => match id {{ {arms} _ => None }},\n"))
        .collect();
    format!(
        "Table {{ routes: &[{list}], select: |tag, id| match tag {{ {} _ => None }} }}",
        arms.concat()
    )
}
