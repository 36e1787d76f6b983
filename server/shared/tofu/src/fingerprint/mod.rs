//! Tells whether a plan is still the one that was reviewed.
//!
//! OpenTofu's own file of a plan contains secrets and paths of one machine, so it cannot be handed
//! to a reviewer. A caller keeps a fingerprint instead, plans again later, and applies the new plan
//! only if it has the same one. It has two parts:
//!
//! - [`sources`]: the files of the module and of those that it calls, and the providers' versions.
//!   They decide the values that are only known during the apply, and what provisioners run.
//! - [`values`]: the variables, the data that was read, and the changes with their values.

mod sources;
mod values;

use std::fmt;

use serde_json::{Value, json};

use self::sources::Sources;
use crate::copy::digest;
use crate::error::Error;
use crate::plan::Plan;
use crate::secrets::Secrets;
use crate::variables::Variables;
use crate::workspace::Workspace;

/// The hexadecimal digits of a digest that leaves this crate: 128 bits.
const DIGITS: usize = 32;

/// Digests of everything that decides what an apply does. They are the same on every machine.
#[derive(Clone, PartialEq, Eq)]
pub struct Fingerprint {
    complete: String,
    public: String,
}

impl Fingerprint {
    /// A digest that also covers secrets, in 32 hexadecimal digits. Whoever has the key can test
    /// guesses of a secret against it, so the key must be random, and as private as the state.
    pub fn with_key(&self, key: &[u8]) -> String {
        let keyed = digest(key) + &self.complete;
        digest(keyed.as_bytes())[..DIGITS].to_owned()
    }

    /// A digest that needs no key, in 32 hexadecimal digits. It stays the same if only a sensitive
    /// value changes.
    pub fn without_secrets(&self) -> &str {
        &self.public[..DIGITS]
    }

    fn new(sources: &Sources, values: &Value, secrets: &Secrets) -> Self {
        let digest_of = |mut parts: Value| {
            parts.sort_all_objects();
            digest(sources.without_local_paths(parts.to_string()).as_bytes())
        };
        Self {
            complete: digest_of(json!([sources.describe(), values])),
            public: digest_of(json!([sources.describe_public(), secrets.mask(values)])),
        }
    }
}

impl fmt::Debug for Fingerprint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Fingerprint").finish_non_exhaustive()
    }
}

impl Workspace {
    /// The fingerprint of the latest plan of this workspace. It reads all files of the module.
    pub async fn fingerprint(&self, plan: &Plan) -> Result<Fingerprint, Error> {
        let secrets = values::secrets(&plan.shown);
        let sources = Sources::read(self, &plan.shown["configuration"], &secrets).await?;
        let values = values::describe(&plan.shown, sources.code());
        Ok(Fingerprint::new(&sources, &values, &secrets))
    }

    /// The fingerprint of a module that cannot be planned yet, because variables are missing. It
    /// covers the sources and `TF_VAR_…`. The known variables only serve to find called modules.
    pub async fn module_fingerprint(&mut self, known: &Variables) -> Result<Fingerprint, Error> {
        let mut secrets = Secrets::default();
        let mut presets = Variables::new();
        for variable in self.variables().await? {
            let Some(preset) = self.tofu.preset(&variable.name).map(Value::from) else { continue };
            if variable.sensitive {
                secrets.add(&preset);
            }
            presets.insert(variable.name, preset);
        }

        let configuration = match self.configuration(known).await {
            // A plan reports that later. If it succeeds, the fingerprint is another one.
            Err(Error::Failed(_) | Error::Settings(_)) => Value::Null,
            result => result?,
        };
        let sources = Sources::read(self, &configuration, &secrets).await?;
        Ok(Fingerprint::new(&sources, &presets.into(), &secrets))
    }
}
