//! Sealed cursors. A client can neither read nor forge them, nor use those of another caller or
//! operation.

use super::policy::{Bind, CursorRule};
use crate::server::access::caller::Caller;
use crate::server::context::Context;
use crate::server::refusals::rejection::Rejection;
use crate::server::refusals::response_text;
use crate::server::surface::Fault;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use chacha20poly1305::aead::{Aead, KeyInit, Payload};
use chacha20poly1305::{XChaCha20Poly1305, XNonce};
use std::fmt;

/// The version of the layout: version, length of the key id, key id, nonce, sealed position.
const VERSION: u8 = 1;
const NONCE: usize = 24;
/// The maximum length of a cursor's text.
const MAX_TEXT: usize = 4096;

struct Key {
    id: String,
    cipher: XChaCha20Poly1305,
}

/// The encryption keys for pagination cursors. To support key rotation, new cursors are encrypted
/// with the first key, and existing cursors can be decrypted with any of them.
pub struct CursorKeys(Vec<Key>);

/// The error returned when cursor keys can't be parsed or generated.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvalidKeys(String);

impl fmt::Display for InvalidKeys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for InvalidKeys {}

impl CursorKeys {
    /// Parses a list of keys, one per line, in the format `id:base64url(32 bytes)`.
    pub fn parse(text: &str) -> Result<Self, InvalidKeys> {
        let mut keys: Vec<Key> = Vec::new();
        for (index, line) in text.lines().enumerate().filter(|(_, line)| !line.trim().is_empty()) {
            let key = key(line.trim()).ok_or_else(|| {
                InvalidKeys(format!(
                    "line {} is not an id, a colon and 32 bytes as base64url",
                    index + 1
                ))
            })?;
            if keys.iter().any(|own| own.id == key.id) {
                return Err(InvalidKeys(format!("line {} repeats an id", index + 1)));
            }
            keys.push(key);
        }
        if keys.is_empty() {
            Err(InvalidKeys("there are no keys".to_owned()))
        } else {
            Ok(Self(keys))
        }
    }

    /// [Parses](Self::parse) the keys in an environment variable.
    ///
    /// If the variable is unset, this logs a warning and generates a key. Cursors then only work in
    /// this process, which suits tests and development.
    pub fn from_env(variable: &str) -> Result<Self, InvalidKeys> {
        if let Some(text) = std::env::var_os(variable) {
            let text =
                text.to_str().ok_or_else(|| InvalidKeys("the text isn't UTF-8".to_owned()))?;
            return Self::parse(text);
        }
        tracing::warn!(
            "`{variable}` is unset, so cursors won't survive a restart or work on other replicas"
        );
        Self::parse(&Self::generate("temporary")?)
    }

    /// Generates a new key as a string that you can store and [parse](Self::parse) later.
    pub fn generate(id: &str) -> Result<String, InvalidKeys> {
        let mut bytes = [0; 32];
        getrandom::fill(&mut bytes)
            .map_err(|_| InvalidKeys("the system provides no random bytes".to_owned()))?;
        Ok(format!("{id}:{}", URL_SAFE_NO_PAD.encode(bytes)))
    }

    /// Seals a position.
    pub(crate) fn seal(&self, position: &[u8], length: usize, binding: &Binding) -> Option<String> {
        let key = self.0.first()?;
        let mut nonce = [0; NONCE];
        getrandom::fill(&mut nonce).ok()?;
        let inner =
            encrypt(&key.cipher, inner_nonce(nonce), &padded(position, length)?, &binding.caller)?;
        let mut sealed = vec![VERSION, u8::try_from(key.id.len()).ok()?];
        sealed.extend_from_slice(key.id.as_bytes());
        let outer = encrypt(&key.cipher, nonce, &inner, &binding.scope)?;
        sealed.extend_from_slice(&nonce);
        sealed.extend_from_slice(&outer);
        Some(URL_SAFE_NO_PAD.encode(sealed))
    }

    /// Opens a cursor and returns the JSON of its position.
    pub(crate) fn open(&self, text: &str, binding: &Binding) -> Result<String, Rejection> {
        let invalid = || Rejection::fault(Fault::CursorInvalid, response_text::CURSOR_INVALID);
        let (key, nonce, outer) = self.split(text).ok_or_else(invalid)?;
        let outer = &*outer;
        let inner = decrypt(&key.cipher, nonce, outer, &binding.scope).ok_or_else(invalid)?;
        let foreign = || Rejection::fault(Fault::CursorForeign, response_text::CURSOR_FOREIGN);
        let padded = decrypt(&key.cipher, inner_nonce(nonce), &inner, &binding.caller)
            .ok_or_else(foreign)?;
        let position =
            unpadded(&padded).and_then(|position| String::from_utf8(position.to_vec()).ok());
        position.ok_or_else(invalid)
    }

    fn split(&self, text: &str) -> Option<(&Key, [u8; NONCE], Vec<u8>)> {
        if text.len() > MAX_TEXT {
            return None;
        }
        // the decoder accepts only one text for the same bytes
        let bytes = URL_SAFE_NO_PAD.decode(text).ok()?;
        let (version, rest) = bytes.split_first()?;
        let (length, rest) = rest.split_first()?;
        let (id, rest) = rest.split_at_checked(usize::from(*length))?;
        let (nonce, outer) = rest.split_first_chunk::<NONCE>()?;
        let key = self.0.iter().find(|key| key.id.as_bytes() == id && *version == VERSION)?;
        Some((key, *nonce, outer.to_vec()))
    }
}

impl fmt::Debug for CursorKeys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.0.iter().map(|key| &key.id)).finish()
    }
}

fn key(line: &str) -> Option<Key> {
    let (id, secret) = line.split_once(':')?;
    let bytes = URL_SAFE_NO_PAD.decode(secret.trim_end_matches('=')).ok()?;
    let cipher = XChaCha20Poly1305::new_from_slice(&bytes).ok()?;
    (1..=32).contains(&id.len()).then(|| Key { id: id.to_owned(), cipher })
}

/// Derives the nonce of the inner layer.
fn inner_nonce(mut nonce: [u8; NONCE]) -> [u8; NONCE] {
    if let Some(last) = nonce.last_mut() {
        *last ^= 1;
    }
    nonce
}

fn encrypt(
    cipher: &XChaCha20Poly1305,
    nonce: [u8; NONCE],
    msg: &[u8],
    aad: &[u8],
) -> Option<Vec<u8>> {
    cipher.encrypt(&XNonce::from(nonce), Payload { msg, aad }).ok()
}

fn decrypt(
    cipher: &XChaCha20Poly1305,
    nonce: [u8; NONCE],
    msg: &[u8],
    aad: &[u8],
) -> Option<Vec<u8>> {
    cipher.decrypt(&XNonce::from(nonce), Payload { msg, aad }).ok()
}

/// Pads the position to a multiple of the contract's length, so that the length of a cursor does
/// not reveal its content.
fn padded(position: &[u8], length: usize) -> Option<Vec<u8>> {
    let mut padded = u16::try_from(position.len()).ok()?.to_be_bytes().to_vec();
    padded.extend_from_slice(position);
    let length = length.max(1);
    padded.resize(2 + position.len().div_ceil(length).max(1) * length, 0);
    Some(padded)
}

fn unpadded(padded: &[u8]) -> Option<&[u8]> {
    let (length, rest) = padded.split_first_chunk::<2>()?;
    rest.get(..usize::from(u16::from_be_bytes(*length)))
}

/// The circumstances under which a cursor is valid.
pub(crate) struct Binding {
    /// The operation and its path.
    scope: Vec<u8>,
    /// The caller. It is sealed separately, because foreign cursors get a problem of their own.
    caller: Vec<u8>,
}

impl Binding {
    pub(crate) fn of(context: &Context, rule: &CursorRule, caller: &Caller) -> Self {
        let mut scope = Vec::new();
        let bound = |bind| rule.bind.contains(&bind);
        if bound(Bind::Operation) {
            push(&mut scope, context.operation().id.as_bytes());
        }
        if bound(Bind::Path) {
            for name in context.captures.names() {
                push(&mut scope, name.as_bytes());
                push(
                    &mut scope,
                    context.path(name).unwrap_or_default().to_ascii_lowercase().as_bytes(),
                );
            }
        }
        let mut own = Vec::new();
        if bound(Bind::Caller) {
            push(&mut own, caller.kind().as_bytes());
            push(&mut own, caller.subject().as_bytes());
        }
        Self { scope, caller: own }
    }
}

/// Appends a text with its length, so that different lists never produce the same bytes.
fn push(list: &mut Vec<u8>, text: &[u8]) {
    list.extend_from_slice(&(text.len() as u64).to_be_bytes());
    list.extend_from_slice(text);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::server::refusals::rejection::RejectionKind;

    fn binding(scope: &str, caller: &str) -> Binding {
        Binding { scope: scope.into(), caller: caller.into() }
    }

    fn fault(outcome: Result<String, Rejection>) -> Fault {
        match &outcome.unwrap_err().kind {
            RejectionKind::Fault(fault) => *fault,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn a_cursor_is_for_its_caller_and_operation() {
        let keys = CursorKeys::parse(&CursorKeys::generate("a").unwrap()).unwrap();
        let own = binding("list", "ada");
        let text = keys.seal(b"\"slug\"", 64, &own).unwrap();
        assert_eq!(keys.open(&text, &own).unwrap(), "\"slug\"");
        assert_eq!(fault(keys.open(&text, &binding("list", "bob"))), Fault::CursorForeign);
        assert_eq!(fault(keys.open(&text, &binding("other", "ada"))), Fault::CursorInvalid);
        assert_eq!(fault(keys.open(&text, &binding("other", "bob"))), Fault::CursorInvalid);
        assert_ne!(text, keys.seal(b"\"slug\"", 64, &own).unwrap());
        assert_eq!(text.len(), keys.seal(b"\"a much longer slug\"", 64, &own).unwrap().len());
        assert!(keys.seal(&[b'x'; 254], 254, &own).unwrap().len() <= 512);
    }

    #[test]
    fn every_tampering_is_noticed() {
        let keys = CursorKeys::parse(&CursorKeys::generate("a").unwrap()).unwrap();
        let own = binding("list", "ada");
        let text = keys.seal(b"1", 16, &own).unwrap();
        for at in 0..text.len() {
            for other in ["A", "z", "=", "+", ""] {
                let tampered = format!("{}{other}{}", &text[..at], &text[at + 1..]);
                if tampered != text {
                    assert_eq!(
                        fault(keys.open(&tampered, &own)),
                        Fault::CursorInvalid,
                        "{tampered}"
                    );
                }
            }
        }
        for hostile in ["", "A", "AQ", "AQE", &"A".repeat(5000), "é", "AQFh"] {
            assert_eq!(fault(keys.open(hostile, &own)), Fault::CursorInvalid);
        }
    }

    #[test]
    fn keys_are_rotated() {
        let old = CursorKeys::generate("old").unwrap();
        let new = CursorKeys::generate("new").unwrap();
        let own = binding("list", "ada");
        let text = CursorKeys::parse(&old).unwrap().seal(b"1", 16, &own).unwrap();
        let both = CursorKeys::parse(&format!("{new}\n\n{old}\n")).unwrap();
        assert_eq!(both.open(&text, &own).unwrap(), "1");
        assert_eq!(fault(CursorKeys::parse(&new).unwrap().open(&text, &own)), Fault::CursorInvalid);
        for broken in ["", "a", "a:", "a:AAAA", &format!("{new}\n{new}")] {
            assert!(CursorKeys::parse(broken).is_err(), "{broken}");
        }
    }
}
