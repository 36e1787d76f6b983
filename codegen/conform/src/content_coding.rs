//! Compressed responses, which a server sends if the user passes `Accept-Encoding`.

use std::io::Read;

use flate2::read::{DeflateDecoder, MultiGzDecoder, ZlibDecoder};

use crate::client::{MAX_BODY, Response};

const DECODED: [&str; 4] = ["gzip", "x-gzip", "deflate", "identity"];
/// The other registered codings that servers use.
const UNDECODED: [&str; 5] = ["br", "zstd", "compress", "dcb", "dcz"];

/// A value of `Accept-Encoding` without the codings that cannot be decoded.
pub(crate) fn only_decodable(accepted: &str) -> String {
    let is_decodable = |entry: &&str| {
        let coding = entry.split(';').next().unwrap_or_default().trim();
        DECODED.iter().any(|known| coding.eq_ignore_ascii_case(known))
    };
    let kept: Vec<&str> = accepted.split(',').map(str::trim).filter(is_decodable).collect();
    if kept.is_empty() { "identity".to_owned() } else { kept.join(", ") }
}

/// Returns true if nothing can be said about a body, because [`decode`] leaves it compressed.
pub(crate) fn is_undecodable(response: &Response) -> bool {
    codings(response).iter().any(|coding| UNDECODED.contains(&coding.as_str()))
}

/// Decompresses the body, up to one byte beyond the limit for bodies. A damaged body stays as it
/// is, and then fails its check.
pub(crate) fn decode(response: &mut Response) {
    for coding in codings(response).iter().rev() {
        let body = response.body.as_slice();
        let decoded = match coding.as_str() {
            "gzip" | "x-gzip" => read(MultiGzDecoder::new(body)),
            // Some servers omit the zlib wrapper that HTTP prescribes.
            "deflate" => read(ZlibDecoder::new(body)).or_else(|| read(DeflateDecoder::new(body))),
            _ => None,
        };
        if let Some(decoded) = decoded {
            response.body = decoded;
        }
    }
}

/// In the order in which the server has applied them.
fn codings(response: &Response) -> Vec<String> {
    let fields = response.headers.iter().filter(|(name, _)| name == "content-encoding");
    let codings = fields.flat_map(|(_, value)| value.split(','));
    codings.map(|coding| coding.trim().to_ascii_lowercase()).collect()
}

fn read(decoder: impl Read) -> Option<Vec<u8>> {
    let mut body = Vec::new();
    decoder.take(MAX_BODY + 1).read_to_end(&mut body).ok()?;
    Some(body)
}
