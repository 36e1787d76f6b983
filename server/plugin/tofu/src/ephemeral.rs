//! Keeps the values of `ephemeral` variables out of the state.
//!
//! `status` and `destroy` need them too. So only a value from `!env` or `!file` is withheld, which
//! the host supplies again for each command.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_secret_names::is_secret_name;
use counterpart_tofu::{Error, Variables};
use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use sha2::{Digest, Sha256};

const VARIABLES: &str = "/variables";

/// The present values of `!env` and `!file`, by their JSON pointers in the settings.
#[derive(Default)]
pub(crate) struct Supplied(Mutex<BTreeMap<String, Value>>);

/// The values that are `null` in the stored variables, by their JSON pointers in the settings.
///
/// A value without the name of a credential could name another server, which `destroy` must not
/// reach. It has a digest, and may change only with `apply`.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Withheld(BTreeMap<String, Option<Vec<u8>>>);

impl Supplied {
    pub(crate) fn replace(&self, values: BTreeMap<String, Value>) {
        *self.0.lock() = values;
    }

    pub(crate) fn pointers(&self) -> BTreeSet<String> {
        self.0.lock().keys().cloned().collect()
    }

    /// The pointers of the values in the variables with these names.
    pub(crate) fn pointers_in(&self, names: &[String]) -> Vec<String> {
        let is_inside = |pointer: &&String| {
            let name = pointer.strip_prefix(VARIABLES).and_then(|rest| rest.split('/').nth(1));
            names.iter().any(|other| Some(other.as_str()) == name)
        };
        self.0.lock().keys().filter(is_inside).cloned().collect()
    }
}

impl Withheld {
    pub(crate) fn take(variables: &mut Variables, pointers: Vec<String>) -> Self {
        let mut withheld = BTreeMap::new();
        for pointer in pointers {
            let Some(value) = find(variables, &pointer).map(Value::take) else { continue };
            let name = pointer.rsplit('/').find(|part| part.parse::<usize>().is_err());
            let is_credential = name.is_some_and(is_secret_name);
            withheld.insert(pointer, (!is_credential).then(|| digest(&value)));
        }
        Self(withheld)
    }

    pub(crate) fn pointers(&self) -> Vec<String> {
        self.0.keys().cloned().collect()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The variables with the present values.
    pub(crate) fn complete(
        &self,
        stored: &Variables,
        supplied: &Supplied,
    ) -> Result<Variables, Error> {
        let mut variables = stored.clone();
        for (pointer, applied) in &self.0 {
            let refusal = |reason: &str| {
                let name = pointer.trim_start_matches('/').replace('/', ".");
                Error::Module(format!("`{name}` is ephemeral, so the state lacks it, and {reason}"))
            };
            let value = supplied.0.lock().get(pointer).cloned().ok_or_else(|| {
                refusal("the configuration does not give it; provide its `!env` or `!file`")
            })?;
            if applied.as_ref().is_some_and(|applied| *applied != digest(&value)) {
                return Err(refusal("it has changed since `apply`; restore it, or run `apply`"));
            }
            if let Some(place) = find(&mut variables, pointer) {
                *place = value;
            }
        }
        Ok(variables)
    }
}

/// The name of a variable has nothing that a pointer would escape.
fn find<'v>(variables: &'v mut Variables, pointer: &str) -> Option<&'v mut Value> {
    let path = pointer.strip_prefix(VARIABLES)?.strip_prefix('/')?;
    let (name, rest) = path.split_at(path.find('/').unwrap_or(path.len()));
    variables.get_mut(name)?.pointer_mut(rest)
}

fn digest(value: &Value) -> Vec<u8> {
    Sha256::digest(value.to_string()).to_vec()
}
