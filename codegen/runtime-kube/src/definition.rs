//! The whole schema of a kind, for the features that need more than
//! [`Schema`](crate::schema::Schema) has.

use serde::Deserialize as _;
use serde_json::{Deserializer, Value};

use crate::kind::Kind;

pub(crate) fn schema<K: Kind>() -> Value {
    let mut json = Deserializer::from_str(K::whole_schema());
    // The generator has limited the depth already, and allows more.
    json.disable_recursion_limit();
    Value::deserialize(&mut json).expect("the generator writes valid JSON")
}

/// A version of a kind in the test material.
#[cfg(test)]
pub(crate) struct Public {
    pub(crate) name: String,
    pub(crate) schema: Value,
}

/// All versions of all public definitions, or `None` if the test material is missing.
#[cfg(test)]
pub(crate) fn public() -> Option<Vec<Public>> {
    let material = counterpart_test_support::components::component("COUNTERPART_CRDS")?;
    let entries =
        |folder: std::path::PathBuf| std::fs::read_dir(folder).into_iter().flatten().flatten();
    let mut all = Vec::new();
    for file in entries(material).flat_map(|set| entries(set.path())) {
        let text = std::fs::read_to_string(file.path()).expect("the material can be read");
        for document in
            text.split("\n---\n").filter(|document| document.contains("openAPIV3Schema"))
        {
            let parsed: Value = serde_saphyr::from_str(document).expect("the material is YAML");
            for version in parsed["spec"]["versions"].as_array().into_iter().flatten() {
                let schema = version["schema"]["openAPIV3Schema"].clone();
                let version = version["name"].as_str().unwrap_or_default();
                let name = format!(
                    "{} {version}",
                    parsed["spec"]["names"]["kind"].as_str().unwrap_or_default()
                );
                all.push(Public { name, schema });
            }
        }
    }
    assert!(all.len() > 20 && all.iter().all(|one| one.schema.is_object()));
    Some(all)
}
