//! Names: how the names of a contract become Rust identifiers.
//!
//! # One name
//!
//! A name is split into words at every character that is neither a letter nor a digit, before an
//! upper-case letter that follows a lower-case letter or a digit, and before the last upper-case
//! letter of an acronym. Types, traits and variants are written `LikeThis`, fields, methods and
//! modules `like_this`.
//!
//! | in the contract | type or variant | field or method | why |
//! |---|---|---|---|
//! | `provider-bundle` | `ProviderBundle` | `provider_bundle` | |
//! | `HTTPServer` | `HttpServer` | `http_server` | acronyms are words |
//! | `ETag` | `Etag` | `etag` | the header field is the only exception |
//! | `v1.4` | `V1_4` | `v1_4` | an underscore separates the digits of two words |
//! | `2fa` | `N2fa` | `n2fa` | an identifier cannot begin with a digit |
//! | `größe` | `Größe` | `größe` | letters of all scripts stay, combining marks are dropped |
//! | `-1`, `>=`, ` ` | `Minus1`, `GreaterEqual`, `Space` | `minus_1`, `greater_equal`, `space` | names without letters are spelled out |
//! | the empty string | `Empty` | `empty` | |
//! | `type`, `self` | `Type`, `Self_` | `r#type`, `self_` | keywords |
//! | `Option` | `OptionSchema` | `option` | generated code uses the type `Option` itself |
//! | the schemas `String`, `Self` | `StringSchema`, `SelfSchema` | | the same |
//! | `shop.v1.Order` | `ShopV1Order` | | dots give no modules |
//! | `@id`, `$filter`, `+1` | | `id`, `filter`, `plus_1` | |
//! | `userID`, `address1`, `ipv4Address` | | `user_id`, `address1`, `ipv4_address` | |
//! | `podIPs`, `IPv6`, `OAuth2Token` | | `pod_i_ps`, `i_pv6`, `o_auth2_token` | |
//!
//! No name is split within one of the [`Naming::words`] of the user: with `IDs`, `messageIDs` is
//! `message_ids` and not `message_i_ds`.
//!
//! # Several names in one place
//!
//! All names of a place (the properties of a type, the variants of an enum, the types of a
//! contract) get their identifiers together. The order of the document makes no difference.
//!
//! 1. An exact match always gets its identifier: of `_id` and `id` the field `id` belongs to `id`.
//! 2. Names that would be equal spell out what distinguishes them.
//! 3. Only names that differ in nothing but case, or in nothing at all, get numbers.
//!
//! | names in one place | identifiers |
//! |---|---|
//! | `id`, `_id` | `id`, `underscore_id` |
//! | `GMT+1`, `GMT-1` | `GmtPlus1`, `GmtMinus1` |
//! | `asc`, `ASC` | `Asc`, `Asc2` |
//! | parameters `id` in the path and `id` in the query | `path_id`, `query_id` |
//! | schema `Error`, response `Error` | `Error`, `ErrorResponse` |
//!
//! A problem is named after the last part of its code, so different codes can get numbers too. That
//! causes a warning.
//!
//! # Types without a name of their own
//!
//! An inline schema is named by its place: `OrderAddress` is the property `address` of the schema
//! `Order`, `LoginOk` the body of the response 200 of the operation `login`, and `LoginBody` its
//! request body. A schema in a component is named by that component, whoever refers to it:
//! `UserResponse` for `components/responses/UserResponse`.
//!
//! Schemas of other files keep their names, and one that is a whole file is named after it. If the
//! root document has that name too, the file's name goes in front: `other.yaml#/Pet` becomes
//! `OtherPet`.
//!
//! Inline schemas with the same content are one type. It has a name for each of its places, the
//! shortest one as its main name and the others as aliases, so that one more place with the same
//! content renames nothing.
//!
//! # Names that are published
//!
//! Once a version of the contract is published, its names are kept: see [`keep`].

// How the files fit together:
//
// This file converts one name to `PascalCase` or `snake_case`.
//
// - `words.rs` splits a name into words and acronyms, and `symbols.rs` spells out `+` or `>=`.
// - `reserved.rs` lists Rust's keywords and the identifiers that generated code uses.
// - `claim.rs` lists a name's possible identifiers, and `scope.rs` resolves collisions among them.
// - `keep/` restores a published version's names: operations and problems in `mod.rs`, types in
//   `types.rs`, and fields and variants in `fields.rs`. `pairs.rs` matches the two versions' types,
//   and `policy.rs` updates the field names in policies.

mod claim;
pub(crate) mod keep;
mod reserved;
mod scope;
mod symbols;
mod words;

pub(crate) use claim::Claim;
pub(crate) use reserved::{METHODS, MODULES, PROBLEMS, TRAITS, TYPES};
pub(crate) use scope::Scope;
pub(crate) use words::WholeWords;

use words::words;

/// The user's choices about names in Rust.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Naming {
    /// Words such as `IDs`, which are not split.
    pub words: Vec<String>,
    /// If it is set, one of the operations that share an `operationId` keeps it, preferably one
    /// below this path.
    pub keep_repeated_ids: Option<String>,
}

impl Naming {
    /// Like [`keep_names`](crate::keep_names), for contracts that were lowered with these choices.
    pub fn keep_names(
        &self,
        contract: &mut counterpart_model::Contract,
        earlier: &counterpart_model::Contract,
    ) {
        let _whole_words = WholeWords::keep(&self.words);
        keep::keep_names(contract, earlier);
    }

    /// Warns of the problems whose names have a number that a further code can change. `published`
    /// is the version whose names the contract has kept.
    #[must_use]
    pub fn numbered_problems(
        &self,
        contract: &counterpart_model::Contract,
        published: Option<&counterpart_model::Contract>,
    ) -> counterpart_diagnostic::Diagnostics {
        let _whole_words = WholeWords::keep(&self.words);
        let published = published.map_or_default(|earlier| earlier.problems.as_slice());
        super::problem::naming::numbered(&contract.problems, published)
    }
}

/// The fields of a struct, one for each name and in the same order.
pub(crate) fn fields<'n>(names: impl IntoIterator<Item = &'n str>) -> Vec<String> {
    Scope::new().assign(&names.into_iter().map(Claim::field).collect::<Vec<_>>())
}

/// The identifier of a type or of a variant.
pub(crate) fn pascal(name: &str) -> String {
    let mut out = String::with_capacity(name.len());
    for word in spelled(name) {
        separate_digits(&mut out, &word);
        capitalize(&mut out, &word);
    }
    if out.starts_with(|first: char| !can_begin(first)) {
        out.insert(0, 'N');
    }
    if out == "Self" {
        out.push('_');
    }
    out
}

/// The identifier of a field, a method or a module.
pub(crate) fn snake(name: &str) -> String {
    let mut out = String::with_capacity(name.len() + 4);
    for word in spelled(name) {
        if !out.is_empty() {
            out.push('_');
        }
        out.extend(word.chars().flat_map(char::to_lowercase));
    }
    if out.starts_with(|first: char| !can_begin(first)) {
        out.insert(0, 'n');
    }
    if reserved::never_raw(&out) {
        out.push('_');
    } else if reserved::keyword(&out) {
        out.insert_str(0, "r#");
    }
    out
}

/// The words of a name, or the names of its characters if it has no words.
fn spelled(name: &str) -> Vec<String> {
    let mut words = words(name);
    if words.is_empty() {
        return symbols::spell(name);
    }
    if let Some(sign) = symbols::sign(name) {
        words.insert(0, sign.to_owned());
    }
    words
}

fn capitalize(out: &mut String, word: &str) {
    let mut characters = word.chars();
    if let Some(first) = characters.next() {
        out.extend(first.to_uppercase());
        out.extend(characters.flat_map(char::to_lowercase));
    }
}

/// Adds an underscore if a digit would follow the digit of another word.
fn separate_digits(out: &mut String, word: &str) {
    let digit =
        |character: Option<char>| character.is_some_and(|character| character.is_ascii_digit());
    if digit(out.chars().next_back()) && digit(word.chars().next()) {
        out.push('_');
    }
}

fn can_begin(first: char) -> bool {
    first == '_' || unicode_ident::is_xid_start(first)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_of_types() {
        for (name, expected) in [
            ("provider-bundle", "ProviderBundle"),
            ("HTTPServer", "HttpServer"),
            ("ETag", "Etag"),
            ("ipV4", "IpV4"),
            ("oauth2Token", "Oauth2Token"),
            ("v1.4.0", "V1_4_0"),
            ("1.0", "N1_0"),
            ("2FA", "N2Fa"),
            ("+1", "Plus1"),
            ("-1", "Minus1"),
            ("-3.5", "Minus3_5"),
            ("", "Empty"),
            (" ", "Space"),
            (">=", "GreaterEqual"),
            ("self", "Self_"),
            ("Self", "Self_"),
            ("a b", "AB"),
            ("größe", "Größe"),
            ("gro\u{308}ße", "Große"),
            ("数量", "数量"),
            ("@type", "Type"),
            ("$ref", "Ref"),
            ("QOS.PROFILE_NOT_APPLICABLE", "QosProfileNotApplicable"),
            ("ſtart", "Start"),
        ] {
            assert_eq!(pascal(name), expected, "{name:?}");
        }
    }

    #[test]
    fn names_of_fields() {
        for (name, expected) in [
            ("displayName", "display_name"),
            ("type", "r#type"),
            ("self", "self_"),
            ("Self", "self_"),
            ("crate", "crate_"),
            ("super", "super_"),
            ("_", "underscore"),
            ("2fa", "n2fa"),
            ("gen", "r#gen"),
            ("sha256", "sha256"),
            ("HTTPServerID", "http_server_id"),
            ("ETag", "etag"),
            ("IDs", "i_ds"),
            ("x-rate-limit", "x_rate_limit"),
            ("+1", "plus_1"),
            ("ABC", "abc"),
        ] {
            assert_eq!(snake(name), expected, "{name:?}");
        }
    }

    #[test]
    fn listed_words_are_not_split() {
        let whole = WholeWords::keep(&["IDs", "IPv6", "OAuth", "iOS"].map(str::to_owned));
        for (name, field, ty) in [
            ("IDs", "ids", "Ids"),
            ("PreserveMessageIDs", "preserve_message_ids", "PreserveMessageIds"),
            ("IDsOfIDs", "ids_of_ids", "IdsOfIds"),
            ("UUIDs", "uuids", "Uuids"),
            ("IPv6Address", "ipv6_address", "Ipv6Address"),
            ("OAuth2Token", "oauth2_token", "Oauth2Token"),
            ("min_iOSVersion", "min_ios_version", "MinIosVersion"),
            ("APIDsl", "api_dsl", "ApiDsl"),
            ("apiOS", "api_os", "ApiOs"),
            ("podIPs", "pod_i_ps", "PodIPs"),
        ] {
            assert_eq!((snake(name).as_str(), pascal(name).as_str()), (field, ty));
        }

        drop(whole);
        assert_eq!(snake("IDs"), "i_ds");
    }

    #[test]
    fn every_name_becomes_a_valid_identifier() {
        let characters = (0..0x3_0000_u32).filter_map(char::from_u32);
        for character in characters {
            for name in [character.to_string(), format!("a{character}b"), format!("{character}1")] {
                for identifier in [pascal(&name), snake(&name)] {
                    let plain = identifier.strip_prefix("r#").unwrap_or(&identifier);
                    let mut rest = plain.chars();
                    assert!(rest.next().is_some_and(can_begin), "{name:?} -> {identifier:?}");
                    assert!(rest.all(unicode_ident::is_xid_continue), "{name:?} -> {identifier:?}");
                }
            }
        }
    }
}
