//! Binds an apply to the plan that was saved for review.
//!
//! The API has nothing that leads from a plan to its apply. So the result of a plan can have the
//! output `x-fingerprint`, which is only sent together with [effects](crate::effect). When the
//! control plane applies a saved plan, it returns them in a header of the same name: one for each
//! change, in their order and separated by commas, with `-` for a change that has none.

use counterpart::server::Call;
use counterpart_process::Failure;
use counterpart_provisioner_protocol::fingerprint::{HEADER, from_header};

/// The header of an apply. It is saved with an operation, so it also holds after a restart.
#[derive(Debug, Clone, Default)]
pub(crate) struct SavedFingerprints(pub(crate) Option<String>);

impl SavedFingerprints {
    pub(crate) fn from_call(call: &Call) -> Self {
        let values = call.headers().get_all(HEADER).iter();
        let lists: Vec<_> = values.map(|value| String::from_utf8_lossy(value.as_bytes())).collect();
        Self((!lists.is_empty()).then(|| lists.join(",")))
    }

    /// The fingerprint of the change at a position, in a change set with `count` changes.
    pub(crate) fn get(&self, position: usize, count: usize) -> Result<Option<String>, Failure> {
        let Some(list) = &self.0 else { return Ok(None) };
        let items = from_header(list);
        match items.get(position) {
            Some(&item) if items.len() == count => Ok(item.map(str::to_owned)),
            _ => Err(Failure::new(format!(
                "the header `{HEADER}` needs an item for each of the {count} changes, \
                 but has {}",
                items.len()
            ))),
        }
    }
}
