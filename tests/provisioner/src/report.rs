//! The report of `counterpart-provisioner check`.

use std::process::Command;

use serde_json::Value;

#[derive(Debug)]
pub struct Report {
    pub code: Option<i32>,
    pub checks: Vec<Value>,
}

impl Report {
    /// Runs a command of [`World::kit`](crate::World::kit).
    pub fn run(kit: &mut Command) -> Self {
        let output = kit.args(["--format", "json"]).output().expect("the kit starts");
        let report: Value =
            serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{output:?}"));
        Self {
            code: output.status.code(),
            checks: report["checks"].as_array().expect("there are checks").clone(),
        }
    }

    /// The ids of the checks with one of these results.
    pub fn ids(&self, results: &[&str]) -> Vec<&str> {
        let checks = self
            .checks
            .iter()
            .filter(|check| results.iter().any(|result| check["result"] == *result));
        checks.filter_map(|check| check["id"].as_str()).collect()
    }

    /// The ids of the checks that have neither passed nor been skipped.
    pub fn findings(&self) -> Vec<&str> {
        self.ids(&["fail", "warn", "error"])
    }

    pub fn check(&self, id: &str) -> &Value {
        self.checks
            .iter()
            .find(|check| check["id"] == id)
            .unwrap_or_else(|| panic!("{id} is not reported"))
    }

    #[track_caller]
    pub fn assert_findings(&self, code: i32, ids: &[&str]) {
        let details: Vec<&Value> = self.findings().iter().map(|id| self.check(id)).collect();
        assert_eq!((self.code, &*self.findings()), (Some(code), ids), "{details:#?}");
    }
}
