//! The actions of an OpenAPI overlay, which diagnostics offer as repairs.

use serde_json::Value;
use std::fmt;

/// An overlay action. It's displayed as one line of YAML without backticks.
///
/// ```
/// let action = counterpart_diagnostic::Target::new(".info").remove();
/// assert_eq!(action.to_string(), r#"{ target: "$.info", remove: true }"#);
/// ```
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Action {
    pub target: Target,
    pub change: Change<String>,
}

/// The change that an action applies. `V` is the update's value type, such as a YAML string.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum Change<V> {
    Update(V),
    Remove,
    /// Merges in the value at a JSONPath. This needs Overlay 1.1.
    Copy(String),
}

/// An action's JSONPath. API paths are stored separately, so that actions making the same change
/// under different paths can be merged.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Target {
    /// The quoted API paths to select, such as `'/pets'`. If this is empty, `steps` starts at the
    /// document root.
    pub paths: Vec<String>,
    /// The remaining steps, such as `.get.operationId`.
    pub steps: String,
}

impl Target {
    /// Creates a target from the steps after `$`, the document's root.
    pub fn new(steps: &str) -> Self {
        Self { paths: Vec::new(), steps: steps.to_owned() }
    }

    /// Returns a copy of this target with `steps` appended.
    #[must_use]
    pub fn join(&self, steps: &str) -> Self {
        Self { paths: self.paths.clone(), steps: self.steps.clone() + steps }
    }

    /// Returns an action that merges `value` into every selected node. The value must be one line
    /// of YAML, with backticks only inside double quotes.
    pub fn update(&self, value: &str) -> Action {
        Action { target: self.clone(), change: Change::Update(value.to_owned()) }
    }

    /// Returns an action that removes every selected node.
    pub fn remove(&self) -> Action {
        Action { target: self.clone(), change: Change::Remove }
    }

    /// Returns an action that merges the value at `source` into every selected node.
    pub fn copy_from(&self, source: &Self) -> Action {
        Action { target: self.clone(), change: Change::Copy(source.to_string()) }
    }
}

impl fmt::Display for Target {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.paths.is_empty() {
            return write!(f, "${}", self.steps);
        }
        write!(f, "$.paths[{}]{}", self.paths.join(","), self.steps)
    }
}

impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let change = match &self.change {
            Change::Update(value) => format!("update: {value}"),
            Change::Remove => "remove: true".to_owned(),
            Change::Copy(source) => format!("copy: {}", Value::from(source.as_str())),
        };
        let line = format!("{{ target: {}, {change} }}", Value::from(self.target.to_string()));
        // A backtick would end the action in the help. Only strings in double quotes can have one.
        f.write_str(&line.replace('`', r"\u0060"))
    }
}
