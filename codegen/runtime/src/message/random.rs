//! The system's randomness, for idempotency keys, retry delays and multipart boundaries.

pub(crate) fn random_bytes<const N: usize>() -> [u8; N] {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes)
        .expect("the system provides random bytes, as it does for `HashMap`");
    bytes
}
