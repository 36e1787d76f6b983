//! What a change does to the data of a resource, in a form for programs.
//!
//! The API has no field for that, and forbids parsing descriptions. So the result of a plan has the
//! output `x-effect`, but only if the request has the header `Prefer: x-effect`: another control
//! plane may check the outputs of a plan against its catalogue.

use counterpart::JsonObject;
use counterpart::server::Call;
use counterpart_process::Failure;
use serde_json::Map;

use crate::settings::to_object;

/// The name of the output, and of the preference that asks for it.
const EFFECT: &str = "x-effect";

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
    /// The outputs of a plan with this effect.
    pub(crate) fn to_outputs(self) -> Result<Option<JsonObject>, Failure> {
        let value = match self {
            Self::Unknown => return Ok(None),
            Self::KeepsData => "keep-data",
            Self::MayDeleteData => "may-delete-data",
            Self::CreatesMissing => "creates-missing",
        };
        to_object(&Map::from_iter([(EFFECT.to_owned(), value.into())])).map(Some)
    }
}

/// Whether the header `Prefer` (RFC 7240) of a request asks for effects.
pub(crate) fn is_requested(call: &Call) -> bool {
    prefers(call, EFFECT)
}

pub(crate) fn prefers(call: &Call, name: &str) -> bool {
    let lists = call.headers().get_all("prefer").iter().filter_map(|value| value.to_str().ok());
    lists
        .flat_map(|list| list.split(','))
        .any(|preference| preference.trim().eq_ignore_ascii_case(name))
}
