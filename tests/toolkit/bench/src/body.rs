//! Change sets of the provisioner contract.

use std::fmt::Write;

/// The approximate size of a body in bytes.
const SIZE: usize = 310_000;

/// Created resources, whose settings have no schema.
pub(crate) fn free_form() -> String {
    change_set(|index| {
        format!(
            r#"{{"id":"orders-db-{index}","environment":"staging","action":"created","description":"Create the database orders-db-{index} for the service orders.","spec":{{"flavor":"small","version":"17","storage-gb":40,"multi-az":true,"price":12.75,"networks":["network.orders","network.billing"],"backup":{{"window":"02:00-03:00","keep-days":14,"bucket":null}},"labels":{{"team":"orders","cost-centre":"4711"}}}},"unresolvedFields":["networks","backup.bucket"]}}"#
        )
    })
}

/// Removed resources: every property has a type.
pub(crate) fn typed() -> String {
    change_set(|index| {
        format!(
            r#"{{"id":"orders-db-{index}","environment":"staging","action":"removed","description":"Remove the database orders-db-{index} of the service orders, which reads \"orders\" from elsewhere now and has no other use for it.","spec":null,"unresolvedFields":["networks","backup.bucket","backup.window","labels.team","labels.cost-centre"]}}"#
        )
    })
}

/// Adds changes until the size is reached.
fn change_set(change: impl Fn(usize) -> String) -> String {
    let mut text = String::from(
        r#"{"applicationId":"9b1e6f0a-3c58-4d27-8f41-6a0d2be7c913","kind":"managed-resource","resourceType":"postgres","changes":["#,
    );
    for index in 0.. {
        let _ = write!(text, "{}{}", if index == 0 { "" } else { "," }, change(index));
        if text.len() >= SIZE {
            break;
        }
    }
    text + "]}"
}
