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
    must("P-01", "`POST /plan` and `POST /apply` exist below the address of the provisioner."),
    must(
        "P-02",
        "A valid request is answered with status 200; only plan and apply may also answer 202.",
    ),
    must("P-03", "Response bodies have exactly the properties, types and limits of the contract."),
    must(
        "P-04",
        "The outcome `in_progress` only occurs in operations, never in a response of plan or \
         apply.",
    ),
    must("P-05", "A failed outcome has a description that is not empty."),
    should("P-06", "The result of a failed change has a description that is not empty."),
    must("P-07", "Plan and apply return exactly one result for each change."),
    must("P-08", "The id and environment of a result are those of the change, byte for byte."),
    must("P-10", "The outputs of a failed change are null."),
    should("P-11", "The outcome is `failed` if a change has failed, and otherwise `succeeded`."),
    must(
        "P-12",
        "A sensitive output is an https URL with a host and without user name or password.",
    ),
    must("P-13", "Outputs match the catalogue entry of the type."),
    should("P-14", "The result of a change does not depend on the order of the changes."),
    must(
        "P-15",
        "Changes with the same id in two environments are two resources, with a result each.",
    ),
    must("P-16", "The same id in two applications names two resources."),
    must(
        "P-17",
        "Ids and environments that differ name different resources, however similar they are.",
    ),
    must("P-18", "A change leaves all other resources as they are."),
    should("P-19", "Outputs that tell some resources apart tell all of them apart."),
    must("P-20", "Plan changes nothing."),
    must("P-21", "Plan accepts settings with a placeholder that `unresolvedFields` names."),
    must("P-22", "Plan accepts the removal of a resource, whose `spec` is null."),
    should("P-23", "Apply works without a plan before it."),
    must("P-24", "Plan accepts a change that apply then makes."),
    must("P-25", "Plan fails for settings that the system behind the provisioner does not accept."),
    should(
        "P-29",
        "A change that fails neither removes its resource, nor looks as if it was made.",
    ),
    must("P-30", "Applying a change set again succeeds, and leads to the same state."),
    must("P-31", "Removing a resource that no longer exists succeeds."),
    must("P-32", "Creating a resource that is already correct succeeds."),
    must("P-33", "After an update, the resource has the new settings."),
    should("P-34", "Two identical apply requests at the same time both succeed."),
    must("P-35", "If the work fails, the status is 200 and the outcome `failed`."),
    must("P-36", "If one change fails, the others are still reported."),
    must("P-37", "After a removal that has succeeded, the resource is not present."),
    should("P-38", "Applying a change set again returns the same outputs."),
    should("P-39", "A resource can be created again, and keeps nothing of earlier settings."),
    must(
        "P-40",
        "For an unknown type, plan and apply answer 200 with a failed result for each change, and \
         change nothing.",
    ),
    must("P-41", "For a kind that the provisioner does not handle, plan and apply do the same."),
    should("P-42", "The state of a resource of an unknown type is `unknown`, with a reason."),
    must(
        "P-50",
        "The body of a 202 response has an `operationId`, which is a UUID, and nothing else.",
    ),
    must("P-51", "The response for an accepted operation always has status 200."),
    must("P-52", "An operation in progress has no results."),
    must("P-53", "The final response of an operation has exactly one result for each change."),
    should("P-54", "The final response of an operation never changes."),
    must("P-55", "An operation ends within 30 minutes."),
    must("P-56", "The response for an unknown operation has status 404 and no body."),
    must("P-57", "Different requests have different operation ids."),
    must("P-58", "An operation is known as soon as it is accepted."),
    should("P-59", "An operation survives a restart of the provisioner."),
    must("P-60", "Inspect returns exactly one result for each resource."),
    must("P-61", "A resource that is present has its settings in `spec`."),
    must("P-62", "The `spec` of a resource that is absent or unknown is null."),
    must("P-63", "Only the state `unknown` has a reason, and it is not empty."),
    must("P-64", "A resource that was never created is not present."),
    must(
        "P-65",
        "After apply, the resource is not absent, and no setting is reported with another value.",
    ),
    must("P-66", "Inspect changes nothing: inspecting again returns the same state."),
    should("P-67", "Inspect only reports settings that the request contains."),
    must(
        "P-68",
        "While the system behind the provisioner is down, a resource is neither present nor \
         absent.",
    ),
    should(
        "P-69",
        "Inspect can tell the state and some settings of a resource that was just changed.",
    ),
    must("P-70", "Invalid requests do not succeed."),
    should(
        "P-71",
        "A provisioner that is written with the starter lists every violation of an invalid \
         request.",
    ),
    must("P-72", "Requests at the limits of the contract are accepted."),
    should("P-73", "A request that contains a property twice is refused."),
    should("P-74", "Deeply nested and very large requests do not end the provisioner."),
    should(
        "P-75",
        "Descriptions contain no control characters, and shorten names from the request.",
    ),
    should("P-76", "Limits count code points, not units of UTF-16."),
    should("P-77", "Names and settings with special characters do no harm."),
    should("P-78", "An invalid request is refused by its status, not by a failed outcome."),
    should(
        "P-79",
        "An invalid request is not answered with a status from 500 to 599, which invites another \
         attempt.",
    ),
    must("P-80", "`POST /inspect` exists. Without it, the provisioner implements version 0.1.0."),
    must(
        "P-81",
        "Inspect reports the settings of the resource, not those of the request or of an earlier \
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
