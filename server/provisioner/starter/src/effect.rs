//! What a change does to the data of a resource, in a form for programs.
//!
//! The API has no field for that, and forbids parsing descriptions. So the result of a plan has the
//! output `x-effect`, but only if the request has the header `Prefer: x-effect`: another control
//! plane may check the outputs of a plan against its catalogue.

use counterpart::server::Call;
use counterpart_provisioner_protocol::types::{self as wire, Preference};

/// What [`Resource::apply`](crate::Resource::apply) does to the data of a resource that exists.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Effect {
    /// The control plane warns, and needs `--allow-unknown-effect` for a protected resource.
    Unknown,
    /// The control plane asks no question.
    KeepsData,
    /// The control plane needs agreement, and refuses the change for a protected resource.
    MayDeleteData,
    /// Parts that have vanished are created again without their data, and the others keep theirs.
    /// The control plane needs agreement, and `--allow-missing` for a protected resource.
    CreatesMissing,
}

impl Effect {
    pub(crate) fn to_wire(self) -> Option<wire::Effect> {
        match self {
            Self::Unknown => None,
            Self::KeepsData => Some(wire::Effect::KeepData),
            Self::MayDeleteData => Some(wire::Effect::MayDeleteData),
            Self::CreatesMissing => Some(wire::Effect::CreatesMissing),
        }
    }
}

/// Returns whether the request's `Prefer` header (RFC 7240) lists a preference.
pub(crate) fn prefers(call: &Call, preference: Preference) -> bool {
    let lists = call.headers().get_all("prefer").iter().filter_map(|value| value.to_str().ok());
    lists
        .flat_map(|list| list.split(','))
        .any(|item| item.trim().eq_ignore_ascii_case(preference.as_str()))
}
