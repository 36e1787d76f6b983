//! Reads JSON Web Key Sets (RFC 7517).

use super::algorithms::{CURVES, Curve, RSA};
use super::json;
use super::keys::{BYTE_ORDER_MARK, InvalidKeys, PublicKey};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::signature::RsaPublicKeyComponents;
use serde_json::{Map, Value};

/// Accepted lengths of an RSA modulus, in bits.
const RSA_BITS: std::ops::RangeInclusive<usize> = 2048..=8192;

type Members = Map<String, Value>;

/// Reads the keys that verify signatures, with their ids. A key that cannot be used is skipped with
/// a warning (RFC 7517, section 5): if it voided the set, the keys that the set has withdrawn would
/// stay in force.
pub(crate) fn parse(bytes: &[u8]) -> Result<Vec<(String, PublicKey)>, InvalidKeys> {
    let broken = |reason: &str| InvalidKeys(reason.to_owned());
    if bytes.starts_with(&[0xff, 0xfe]) || bytes.starts_with(&[0xfe, 0xff]) {
        return Err(broken("the key set is encoded in UTF-16; save it as UTF-8"));
    }
    let set = json::parse_object(bytes.trim_prefix(BYTE_ORDER_MARK))
        .ok_or_else(|| broken("the key set is not a JSON object, or contains a name twice"))?;
    let Some(Value::Array(list)) = set.get("keys") else {
        return Err(broken("the key set has no array `keys`"));
    };
    let mut keys = Vec::new();
    let mut skipped = Vec::new();
    for (number, value) in
        (1..).zip(list).filter(|(_, value)| value.as_object().is_none_or(is_for_signatures))
    {
        match key(value) {
            Ok(key) => keys.push(key),
            Err(reason) => skipped.push(format!("key {number} of the set {reason}")),
        }
    }
    if keys.is_empty() {
        skipped.insert(0, "the key set has no usable key for signatures".to_owned());
        return Err(InvalidKeys(skipped.join("; ")));
    }
    for reason in skipped {
        // The systems' released log filters name this target.
        tracing::warn!(target: "counterpart_identity::jwks", %reason, "a token key is skipped");
    }
    Ok(keys)
}

fn is_for_signatures(members: &Members) -> bool {
    let verifies = |operations: &Value| {
        operations.as_array().is_some_and(|all| all.contains(&"verify".into()))
    };
    members.get("use").is_none_or(|purpose| purpose == "sig")
        && members.get("key_ops").is_none_or(verifies)
}

fn key(value: &Value) -> Result<(String, PublicKey), String> {
    let members = value.as_object().ok_or("is not an object")?;
    if members.contains_key("d") {
        return Err("is a private key; publish only public keys".to_owned());
    }
    let id = string(members, "kid").filter(|id| !id.is_empty()).ok_or("has no `kid`")?;
    let key_type = string(members, "kty");
    let is_its_curve = |curve: &&Curve| {
        key_type == Some(curve.key_type) && string(members, "crv") == Some(curve.name)
    };
    let key = match CURVES.iter().find(is_its_curve) {
        Some(curve) => elliptic(members, curve)?,
        None if key_type == Some("RSA") => rsa(members)?,
        None => return Err("is not of a supported type: RSA, P-256, P-384 or Ed25519".to_owned()),
    };
    Ok((id.to_owned(), key))
}

/// The `alg` of a key, which must be one of these if it is present.
fn algorithm(
    members: &Members,
    supported: &[&'static str],
) -> Result<Option<&'static str>, String> {
    let find = |stated: &Value| supported.iter().copied().find(|name| stated == name);
    let unsupported = || format!("has an `alg` other than {}", supported.join(", "));
    members.get("alg").map(|stated| find(stated).ok_or_else(unsupported)).transpose()
}

fn rsa(members: &Members) -> Result<PublicKey, String> {
    let algorithm = algorithm(members, &RSA.map(|(name, _)| name))?;
    let n = number(members, "n")?;
    let e = number(members, "e")?;
    let bits = n.len() * 8 - n.first().map_or(0, |first| first.leading_zeros() as usize);
    if !RSA_BITS.contains(&bits) {
        return Err(format!("has a modulus of {bits} bits; 2048 to 8192 are supported"));
    }
    if e.len() > 5 || e.last().is_none_or(|last| last % 2 == 0) || e == [1] {
        return Err("has an invalid exponent".to_owned());
    }
    Ok(PublicKey::Rsa { components: RsaPublicKeyComponents { n, e }, algorithm })
}

fn elliptic(members: &Members, curve: &'static Curve) -> Result<PublicKey, String> {
    algorithm(members, curve.algorithms)?;
    let coordinate = |name: &str| {
        let length = curve.coordinate_length;
        let coordinate = Some(decode(members, name)?).filter(|bytes| bytes.len() == length);
        coordinate
            .ok_or_else(|| format!("has a coordinate `{name}` that is not {length} bytes long"))
    };
    // The byte 4 marks an uncompressed point. Keys of the other type consist of one coordinate.
    let point = if curve.key_type == "EC" {
        [vec![4], coordinate("x")?, coordinate("y")?].concat()
    } else {
        coordinate("x")?
    };
    Ok(PublicKey::Elliptic { curve, point })
}

/// Decodes a number and removes leading zeros, which some issuers write.
fn number(members: &Members, name: &str) -> Result<Vec<u8>, String> {
    let bytes = decode(members, name)?;
    let number: Vec<u8> = bytes.into_iter().skip_while(|byte| *byte == 0).collect();
    if number.is_empty() { Err(format!("has the value zero in `{name}`")) } else { Ok(number) }
}

fn decode(members: &Members, name: &str) -> Result<Vec<u8>, String> {
    let decoded = string(members, name).and_then(|text| URL_SAFE_NO_PAD.decode(text).ok());
    decoded.ok_or_else(|| format!("has no base64url value in `{name}`"))
}

fn string<'m>(members: &'m Members, name: &str) -> Option<&'m str> {
    members.get(name).and_then(Value::as_str)
}
