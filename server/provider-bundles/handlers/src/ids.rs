//! Generates ids.

use counterpart::Invalid;
use counterpart::server::Internal;
use provider_bundles::types::{CloudId, CorrelationId, ProviderBundleId};
use uuid::Uuid;

/// Crockford's base 32, the alphabet of ULIDs.
const ALPHABET: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/// Increasing UUIDv7 values, even if the clock is set back while the process runs.
pub(crate) fn bundle_id() -> Result<ProviderBundleId, Internal> {
    Ok(ProviderBundleId::new(Uuid::now_v7())?)
}

pub(crate) fn cloud_id() -> Result<CloudId, Internal> {
    Ok(CloudId::new(Uuid::now_v7())?)
}

/// The id that a denied caller gets, and that the audit log contains. A UUIDv7 has the same layout
/// as a ULID: milliseconds, then random bits.
pub(crate) fn correlation_id() -> Result<CorrelationId, Invalid> {
    CorrelationId::new(ulid(Uuid::now_v7().as_u128()))
}

fn ulid(number: u128) -> String {
    let digit = |place: u32| {
        let index = usize::try_from((number >> (5 * place)) & 31).unwrap_or_default();
        char::from(ALPHABET.get(index).copied().unwrap_or(b'0'))
    };
    (0..26).rev().map(digit).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_grow() {
        let ids: Vec<_> = (0..1000).filter_map(|_| bundle_id().ok()).collect();
        assert!(ids.len() == 1000 && ids.is_sorted_by(|one, next| one < next));
        assert!(cloud_id().is_ok());
    }

    #[test]
    fn a_ulid_has_26_digits() {
        assert_eq!(ulid(0), "0".repeat(26));
        assert_eq!(ulid(u128::MAX), format!("7{}", "Z".repeat(25)));
        assert_eq!(ulid(0x0192_F1B6_8A40_7000_8000_0000_0000_0001), "01JBRVD2J0E008000000000001");
    }
}
