//! Finds the whole schema of a kind in its CustomResourceDefinition.
//!
//! The schema in generated code has only the keywords for [`Schema`](crate::schema::Schema). A
//! second copy would enlarge every generated crate, also those without the features that need it.

use serde_json::Value;

/// The schema of a version, or `null` if the text has none.
pub(crate) fn schema(definition: &str, version: &str) -> Value {
    let mut options = serde_saphyr::Options::default();
    // The text is a part of the program, and can be larger than the limits for untrusted input
    // allow.
    options.budget = None;
    // As in the generator, `on` and `y` are strings.
    options.strict_booleans = true;
    let mut parsed: Value =
        serde_saphyr::from_str_with_options(definition, options).unwrap_or_default();
    let versions = parsed.pointer_mut("/spec/versions").and_then(Value::as_array_mut);
    let found = versions.into_iter().flatten().find(|one| one["name"] == version);
    found.and_then(|one| one.pointer_mut("/schema/openAPIV3Schema")).map_or_default(Value::take)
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
                let version = version["name"].as_str().unwrap_or_default();
                let name = format!(
                    "{} {version}",
                    parsed["spec"]["names"]["kind"].as_str().unwrap_or_default()
                );
                all.push(Public { name, schema: schema(document, version) });
            }
        }
    }
    assert!(all.len() > 20 && all.iter().all(|one| one.schema.is_object()));
    Some(all)
}
