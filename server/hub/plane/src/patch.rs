//! JSON merge patch (RFC 7396) and JSON patch (RFC 6902), with the peculiarities of Kubernetes.

use crate::failure::Failure;
use crate::json::ValueExt as _;
use crate::kind::Kind;
use crate::request::Request;
use json_patch::PatchOperation;
use serde_json::{Value, json};

/// `serde_json` reads 128 levels, which have to include defaults and `managedFields`.
const MAX_DEPTH: usize = 60;
/// Limits the total length of all strings and of the paths to all values, which validation and
/// ownership spell out.
const MAX_WEIGHT: usize = 16 << 20;

pub(crate) fn patched(mut object: Value, kind: &Kind, request: &Request) -> Result<Value, Failure> {
    match request.content_type.as_str() {
        "application/json-patch+json" => {
            apply_operations(&mut object, &request.body).ok_or_else(|| {
                Failure::new(422, "Invalid", "the JSON patch cannot be applied").details(&json!({}))
            })?;
        }
        "application/merge-patch+json" => json_patch::merge(&mut object, &request.body),
        "application/strategic-merge-patch+json" if !kind.is_custom => {
            json_patch::merge(&mut object, &request.body);
        }
        _ => {
            return Err(Failure::new(
                415,
                "UnsupportedMediaType",
                "use a JSON patch, a merge patch, or apply",
            ));
        }
    }
    Ok(object)
}

/// Checks the shape and the size that all later steps rely on.
pub(crate) fn check_shape(object: &Value) -> Result<(), Failure> {
    let is_object = object.is_object() && object.get("metadata").is_none_or(Value::is_object);
    let fits = is_object && weight(object, 0, 0).is_some_and(|weight| weight <= MAX_WEIGHT);
    fits.then_some(()).ok_or_else(|| {
        Failure::bad_request("the object is malformed, too large, or nested too deeply")
    })
}

fn apply_operations(object: &mut Value, operations: &Value) -> Option<()> {
    for operation in operations.as_array()? {
        match serde_json::from_value(operation.clone()).ok()? {
            // A missing value equals null. Finalizers of kube-rs rely on it.
            PatchOperation::Test(test)
                if test.value.is_null() && object.pointer(test.path.as_str()).is_none() => {}
            // Each of these could double the size or the depth of the object.
            PatchOperation::Copy(_) | PatchOperation::Move(_) => return None,
            _ if operation["path"].text().matches('/').count() > MAX_DEPTH => return None,
            operation => json_patch::patch(object, &[operation]).ok()?,
        }
    }
    Some(())
}

/// Returns `None` if the value is nested too deeply.
fn weight(value: &Value, depth: usize, path_length: usize) -> Option<usize> {
    let members = value.members().map(|(name, member)| (name.len() + 1, member));
    let children = members.chain(value.items().iter().map(|item| (1, item)));
    let below: Option<usize> =
        children.map(|(step, child)| weight(child, depth + 1, path_length + step)).sum();
    (depth <= MAX_DEPTH).then_some(path_length + value.text().len() + below?)
}
