//! Responses to `Describe`.

use plugin::method::METHODS;
use plugin::types::{DescribeResponse, OperationSupport, Version};

pub(crate) fn describe(fault: &str) -> DescribeResponse {
    let version = |major| Some(Version { major, minor: 3 });
    let id = if fault == "other id" {
        "\u{1b}[2Jother"
    } else {
        fault.strip_prefix("id ").unwrap_or("faulty")
    };
    let mut description = DescribeResponse {
        protocol: version(if fault == "protocol 2" { 2 } else { 1 }),
        provider_id: id.to_owned(),
        provider_version: if fault == "other version" {
            "2.0.0"
        } else {
            fault.strip_prefix("version ").unwrap_or("1.0.0")
        }
        .to_owned(),
        ..DescribeResponse::default()
    };
    for method in METHODS.iter().filter(|method| fault != "no apply" || method.operation != "apply")
    {
        let major =
            if fault == "apply 2" && method.operation == "apply" { 2 } else { method.version.0 };
        description
            .operations
            .push(OperationSupport { name: method.operation.to_owned(), version: version(major) });
    }
    description
}
