//! Display labels for topics, places and values.
//!
//! Their keys are hashed into the IDs that users store, so keys can't be reworded. Add a label
//! here instead. Labels never affect IDs, ordering or grouping.

use super::note::Edit;
use super::topic::Topic;
use super::words::{Difference, NO_CREDENTIALS, Verb, Wording, list};

/// The wording to display for an edit, or `None` if its key already reads well.
pub(super) fn edit_label(edit: &Edit) -> Option<Wording> {
    match edit {
        Edit::Fact(difference) | Edit::Remark(difference) => difference_label(difference),
        Edit::Condition(_) => Some(Wording::Predicate("changed".to_owned())),
        _ => None,
    }
}

/// The label for a fixed phrase. Don't pass text from a contract, which could equal a key.
pub(super) fn phrase_label(key: &str) -> &str {
    match key {
        // Places.
        "long-running work" => "long-running operation",
        "position that the cursor stands for" => "cursor position",

        // Topics.
        "XML element of an item" => "XML item element",
        "XML form" => "XML representation",
        "in a `Box` in Rust" => "boxed in Rust",
        "id of the aggregate" => "aggregate ID",
        "property with the items" => "items property",
        "property with the next cursor" => "next cursor property",
        "property with the id" => "ID property",
        "property with the code" => "error code property",
        "parameter that limits a page" => "page size parameter",
        "parameter that takes the cursor" => "cursor parameter",
        "parameter that takes the id" => "ID parameter",
        "binding of the cursor" => "cursor binding",
        "status of the first response" => "initial response status",
        "operation that reports the state" => "polling operation",
        "condition for unfinished work" => "in-progress condition",
        "time between two polls" => "polling interval",
        "longest wait" => "maximum wait",
        "required group" => "required oneof",
        "validation of the message" => "nested message validation",

        // Reasons for rejecting a request.
        "an `Accept` header that no media type matches" => "an unsupported `Accept` header",
        "a request body that is malformed" => "a malformed request body",
        "a request body that breaks a limit of its schema" => "a request body constraint violation",
        "a request during which the server crashes" => "a server panic",
        "a request for which the server breaks the contract" => "a server-side contract violation",

        // Content formats.
        "lines of JSON" => "JSON Lines",
        "multipart without other parts" => "multipart with no additional fields",
        _ => key,
    }
}

fn difference_label(difference: &Difference) -> Option<Wording> {
    let Difference { topic, verb, old, new, text } = difference;
    // Making credentials optional or required has its own sentence.
    if *topic == Topic::Authentication && old.iter().chain(new).any(|one| one == NO_CREDENTIALS) {
        return None;
    }

    let label = topic_label(topic)?;
    let [old, new] = [old, new].map(|values| values_label(topic, values));
    Some(match (text, verb) {
        (Wording::State(_), Verb::Added) => Wording::State(format!("is now {label}")),
        (Wording::State(_), _) => Wording::State(format!("is no longer {label}")),
        (_, Verb::Added) => Wording::Clause(format!("{label} was added: {new}")),
        (_, Verb::Removed) => Wording::Clause(format!("{label} was removed: {old}")),
        (_, Verb::Changed) => Wording::Clause(format!("{label} changed from {old} to {new}")),
    })
}

fn topic_label(topic: &Topic) -> Option<String> {
    let label = match topic {
        Topic::Trimmed => "trimmed before validation",
        Topic::Closed => "closed to additional properties",
        Topic::ClosedItems => "closed to additional items",
        Topic::Never => "impossible to satisfy",
        Topic::UniqueBy => "uniqueness key",
        Topic::OpenDiscriminator => "open to unknown discriminator values",
        Topic::AllowReserved => "allowed to contain reserved characters",
        Topic::Content => "content format",
        Topic::OperationId => "operation ID",
        Topic::Callback => "callback",
        Topic::Authentication => "authentication method",
        Topic::Handler => "handler",
        Topic::BodyLimit => "request body size limit",
        Topic::LimitChecker => "responsibility for checking request body constraints",
        Topic::ItemPermission => "per-item permission",
        Topic::Advice => "retry advice",
        Topic::Effect => "declared side effect",
        Topic::Refusal(reason) => &format!("response to {}", phrase_label(reason)),
        Topic::Rejection(cause) => &format!("problem code for rejecting {cause}"),
        Topic::Other(key) => match key.split_once("` of the flow ") {
            Some((url, flow)) => &format!("{url}` of the {flow} flow"),
            None => Some(phrase_label(key)).filter(|label| label != key)?,
        },
        _ => return None,
    };
    Some(label.to_owned())
}

fn values_label(topic: &Topic, values: &[String]) -> String {
    let labels = values.iter().map(|key| match topic {
        Topic::Content => phrase_label(key).to_owned(),
        Topic::Callback => key.replacen("` to `", "` at `", 1),
        Topic::Handler => key.replacen("the one of", "the handler for", 1),
        Topic::Advice => key.replacen("read again before another attempt", "refetch and retry", 1),
        _ => key.clone(),
    });
    let labels: Vec<String> = labels.collect();
    list(&labels.iter().map(String::as_str).collect::<Vec<_>>())
}
