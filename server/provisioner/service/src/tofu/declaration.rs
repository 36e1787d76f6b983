//! A table `[[module]]` of the settings file.

use std::fmt;
use std::path::{Path, PathBuf};

use counterpart_provisioner_starter::{Failure, Kind};
use counterpart_tofu::Variables;
use serde::Deserialize;
use serde_json::Value;

use super::is_plain;

pub(crate) struct Declaration {
    pub(crate) kind: Kind,
    pub(crate) name: String,
    pub(super) folder: PathBuf,
    /// The settings file's directory if `folder` was found in the working directory.
    pub(super) base: PathBuf,
    /// The variable that gets a name which no other resource has.
    pub(super) name_variable: Option<String>,
    /// The values that the operator fixes, such as credentials.
    variables: Variables,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Table {
    #[serde(rename = "type")]
    name: String,
    kind: Option<String>,
    folder: PathBuf,
    name_variable: Option<String>,
    /// Not a map, since the error of serde would quote any other value.
    variables: Option<Value>,
}

impl Declaration {
    /// Reads the table as JSON. A relative folder that is not in the working directory is looked up
    /// in `base`.
    pub(crate) fn parse(text: &str, base: &Path) -> Result<Self, String> {
        let value = serde_json::from_str(text).ok().filter(Value::is_object);
        let value = value.ok_or("--module: expected a table with `type` and `folder`")?;
        let Table { name, kind, folder, name_variable, variables } =
            serde_json::from_value(value).map_err(|error| format!("--module: {error}"))?;
        let invalid = |reason: &str| format!("--module `{}`: {reason}", name.escape_debug());
        if !(1..=64).contains(&name.len()) || !name.chars().all(is_plain) {
            return Err(invalid("`type` must be 1 to 64 ASCII letters, digits, `-` and `_`"));
        }
        let kind = kind.map_or(Some(Kind::ManagedResource), |kind| kind.parse().ok());
        let kind = kind
            .ok_or_else(|| invalid(&format!("`kind` must be one of {}", Kind::NAMES.join(", "))))?;
        let variables = match variables {
            None => Variables::new(),
            Some(Value::Object(variables)) => variables,
            Some(_) => return Err(invalid("`variables` must be a table")),
        };
        if name_variable.as_ref().is_some_and(|name| variables.contains_key(name)) {
            return Err(invalid("`variables` must not set the variable in `name_variable`"));
        }
        let (folder, base) = if folder.is_dir() {
            (folder, base.to_owned())
        } else if base.join(&folder).is_dir() {
            (base.join(folder), PathBuf::new())
        } else {
            return Err(invalid(&format!("the directory `{}` does not exist", folder.display())));
        };
        Ok(Self { kind, name, folder, base, name_variable, variables })
    }

    /// Whether users may not set a variable.
    pub(super) fn fixes(&self, name: &str) -> bool {
        self.variables.contains_key(name) || self.name_variable.as_deref() == Some(name)
    }

    /// Adds the operator's values to the settings of a user.
    pub(super) fn complete(
        &self,
        unique_name: &str,
        mut settings: Variables,
    ) -> Result<Variables, Failure> {
        let fixed: Vec<&str> =
            settings.keys().map(String::as_str).filter(|name| self.fixes(name)).collect();
        if !fixed.is_empty() {
            let fixed = fixed.join("`, `");
            return Err(Failure::new(format!(
                "the provisioner sets `{fixed}` itself; remove that from the settings"
            )));
        }
        settings.extend(self.fixed(unique_name));
        Ok(settings)
    }

    /// The operator's values for the resource with this unique name.
    pub(super) fn fixed(&self, unique_name: &str) -> Variables {
        let mut fixed = self.variables.clone();
        fixed.extend(self.name_variable.clone().map(|name| (name, Value::from(unique_name))));
        fixed
    }
}

impl fmt::Debug for Declaration {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Declaration")
            .field("name", &self.name)
            .field("folder", &self.folder)
            .finish_non_exhaustive()
    }
}
