//! Request bodies. Every string in them contains [`MARK`], so that a log that repeats one is
//! noticed.

use serde_json::{Value, json};

/// Part of every string in a request body. No log may contain it.
pub const MARK: &str = "unspeakable";

/// The packages and API version of a bundle's version. Different numbers yield different content.
#[must_use]
pub fn content(number: usize) -> Value {
    json!({
        "provider_packages": [
            { "source": format!("xpkg.example.org/{MARK}/ec2"), "version": format!("v1.{number}-{MARK}") },
            { "source": format!("xpkg.example.org/{MARK}/s3"), "version": format!("v2.0-{MARK}") },
        ],
        "provider_config_api_version": format!("{MARK}.example.org/v1"),
    })
}

/// Creates a bundle.
#[must_use]
pub fn bundle(slug: &str, number: usize) -> Value {
    with(
        content(number),
        &json!({ "display_name": format!("Bundle, {MARK}"), "slug": marked(slug), "provider": "aws" }),
    )
}

/// Creates a Cloud that uses the declaration of a bundle.
#[must_use]
pub fn attached(slug: &str, bundle: &str) -> Value {
    let display_name = format!("Cloud, {MARK}");
    json!({ "display_name": display_name, "slug": marked(slug), "provider": "aws", "provider_bundle_id": bundle })
}

/// Creates a Cloud with a declaration of its own.
#[must_use]
pub fn own(slug: &str) -> Value {
    with(
        content(0),
        &json!({ "display_name": format!("Cloud, {MARK}"), "slug": marked(slug), "provider": "aws" }),
    )
}

fn marked(slug: &str) -> String {
    format!("{slug}-{MARK}")
}

fn with(mut object: Value, more: &Value) -> Value {
    for (name, value) in more.as_object().into_iter().flatten() {
        object[name] = value.clone();
    }
    object
}
