//! The rules of the provisioner API that the kit checks.

use counterpart_conform::http::Level;

/// A rule with an id that never changes.
#[derive(Debug, Clone, Copy)]
pub struct Rule {
    /// For example `P-30`.
    pub id: &'static str,
    /// Whether a violation fails the run.
    pub level: Level,
    /// The rule in one sentence.
    pub sentence: &'static str,
}

impl Rule {
    /// The rule with an id, which may be in lower case.
    pub fn find(id: &str) -> Option<&'static Self> {
        RULES.iter().find(|rule| rule.id.eq_ignore_ascii_case(id))
    }

    /// Whether the rule only applies to provisioners that respond with status 202.
    pub fn is_about_operations(&self) -> bool {
        self.id.starts_with("P-5")
    }
}

const fn must(id: &'static str, sentence: &'static str) -> Rule {
    Rule { id, level: Level::Must, sentence }
}

const fn should(id: &'static str, sentence: &'static str) -> Rule {
    Rule { id, level: Level::Should, sentence }
}

/// All rules, in the order of a report.
///
/// A rule has the level `must` only if the reference of the API forbids what breaks it.
pub const RULES: &[Rule] = &[
    must("P-01", "`POST /plan` and `POST /apply` exist under the provisioner's base URL."),
    must("P-02", "Valid requests get status 200; only plan and apply may also return 202."),
    must("P-03", "Response bodies have exactly the properties, types and limits of the contract."),
    must(
        "P-04",
        "The outcome `in_progress` only occurs in operations, never in a plan or apply response.",
    ),
    must("P-05", "A failed outcome has a non-empty description."),
    should("P-06", "The result of a failed change has a non-empty description."),
    must("P-07", "Plan and apply return exactly one result for each change."),
    must("P-08", "A result's id and environment match the change's, byte for byte."),
    must("P-10", "The outputs of a failed change are null."),
    should("P-11", "The outcome is `failed` if any change failed, and `succeeded` otherwise."),
    must("P-12", "A sensitive output is an https URL with a host and no username or password."),
    must("P-13", "Outputs match the type's catalog entry."),
    should("P-14", "The result of a change does not depend on the order of the changes."),
    must(
        "P-15",
        "Changes with the same id in two environments refer to two resources, each with its own \
         result.",
    ),
    must("P-16", "The same id in two applications refers to two different resources."),
    must(
        "P-17",
        "Different ids or environments refer to different resources, however similar they are.",
    ),
    must("P-18", "A change doesn't affect any other resource."),
    should("P-19", "An output that differs between some resources is unique to each resource."),
    must("P-20", "Plan changes nothing."),
    must("P-21", "Plan accepts settings with placeholders listed in `unresolvedFields`."),
    must("P-22", "Plan accepts a removal with a null `spec`."),
    should("P-23", "Apply works without a prior plan."),
    must("P-24", "Plan accepts any change that apply can make."),
    must("P-25", "Plan fails for settings that the provisioner's backend rejects."),
    should("P-29", "A failed change doesn't remove its resource or appear to have been applied."),
    must("P-30", "Reapplying a change set succeeds and results in the same state."),
    must("P-31", "Removing a resource that no longer exists succeeds."),
    must("P-32", "Creating a resource that is already correct succeeds."),
    must("P-33", "After an update, the resource has the new settings."),
    should("P-34", "Two identical concurrent apply requests both succeed."),
    must("P-35", "If the work fails, the status is 200 and the outcome `failed`."),
    must("P-36", "If one change fails, the others are still reported."),
    must("P-37", "After a successful removal, the resource is not present."),
    should("P-38", "Reapplying a change set returns the same outputs."),
    should("P-39", "A resource can be recreated, and retains none of its earlier settings."),
    must(
        "P-40",
        "For an unknown type, plan and apply return 200 with a failed result for each change, and \
         change nothing.",
    ),
    must("P-41", "For a kind that the provisioner does not handle, plan and apply do the same."),
    should("P-42", "The state of a resource of an unknown type is `unknown`, with a reason."),
    must("P-50", "The body of a 202 response contains only an `operationId`, which is a UUID."),
    must("P-51", "Polling an accepted operation always returns status 200."),
    must("P-52", "An operation in progress has no results."),
    must("P-53", "The final response of an operation has exactly one result for each change."),
    should("P-54", "The final response of an operation never changes."),
    must("P-55", "An operation finishes within 30 minutes."),
    must("P-56", "Polling an unknown operation returns status 404 with no body."),
    must("P-57", "Different requests have different operation ids."),
    must("P-58", "An operation can be polled as soon as it is accepted."),
    should("P-59", "An operation survives a provisioner restart."),
    must("P-60", "Inspect returns exactly one result for each resource."),
    must("P-61", "A resource that is present has its settings in `spec`."),
    must("P-62", "The `spec` of a resource that is absent or unknown is null."),
    must("P-63", "Only the state `unknown` has a reason, and it is not empty."),
    must("P-64", "A resource that was never created is not present."),
    must(
        "P-65",
        "After apply, the resource is not absent, and no setting is reported with a different \
         value.",
    ),
    must("P-66", "Inspect changes nothing: inspecting again returns the same state."),
    should("P-67", "Inspect only reports settings that the request contains."),
    must(
        "P-68",
        "While the provisioner's backend is down, a resource is neither present nor absent.",
    ),
    should(
        "P-69",
        "Inspect reports the state and some settings of a resource that was just changed.",
    ),
    must("P-70", "Invalid requests do not succeed."),
    should(
        "P-71",
        "A provisioner built with the starter lists every violation in an invalid request.",
    ),
    must("P-72", "Requests at the limits of the contract are accepted."),
    should("P-73", "A request that contains a duplicate property is rejected."),
    should("P-74", "Deeply nested and very large requests don't crash the provisioner."),
    should(
        "P-75",
        "Descriptions contain no control characters, and shorten names from the request.",
    ),
    should("P-76", "Limits count code points, not UTF-16 code units."),
    should("P-77", "Names and settings with special characters are handled safely."),
    should("P-78", "An invalid request is rejected with an error status, not a failed outcome."),
    should("P-79", "An invalid request doesn't get a 5xx status, which would invite a retry."),
    must("P-80", "`POST /inspect` exists. Without it, the provisioner implements version 0.1.0."),
    must(
        "P-81",
        "Inspect reports the resource's actual settings, not values from the request or an earlier \
         inspection.",
    ),
    must(
        "P-82",
        "Inspect does not report a setting that the request omits because its value is a \
         reference.",
    ),
    should("P-90", "Extensions in a plan's outputs match the `provisioner-extensions` contract."),
    should("P-91", "A failed plan's list of sensitive settings ends with `]` and a space."),
    should("P-92", "If an inspection reports `x-damage`, it's a string."),
    should("P-93", "An announced `x-inspection-limit` is a whole number of seconds."),
];
