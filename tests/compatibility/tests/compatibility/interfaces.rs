//! A script that generates into a new folder gets the interface that it got from the release.
//!
//! Most generated items are declared inside macros, so the interface is read from tokens. It has
//! the public items with their fields, variants, derives and signatures, but not comments, bodies,
//! or the rules that follow a `=`.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use counterpart_test_support::programs::program;
use proc_macro2::{Delimiter, Spacing, TokenStream, TokenTree};
use serde_json::Value;

use crate::sample::{Sample, fixture, output};

#[test]
fn the_scripts_generate_the_same_interfaces() {
    let sample = Sample::copy(&fixture(""));
    for release in [
        "50d1d47", "29a69570", "6d36906d", "b3994ddc", "73bfd134", "38fd8646", "7e8d2eb9",
        "c0f39597", "5ef1a01e", "4973a093",
    ] {
        let crates = sample.path(release).join("crates");
        fs::remove_dir_all(&crates).unwrap();

        let mut script = Command::new("/bin/sh");
        script.arg("generate.sh").current_dir(sample.path(release).join("programs"));
        let path = format!("{}:/usr/bin:/bin", program("counterpart").parent().unwrap().display());
        output(script.env_clear().env("PATH", path));

        compare_crates(release, &crates);
    }
}

/// The script writes a new `counterpart.toml`, while a user has the one that the release wrote.
#[test]
fn stored_options_generate_the_same_interfaces() {
    let sample = regenerate_from_stored_options("29a69570");

    // The code of the owner is not generated.
    let own_code = sample.read("programs/orchard_extra.rs");
    fs::write(sample.path("crates/orchard/src/extra.rs"), own_code).unwrap();
    compare_crates("29a69570", &sample.path("crates"));
}

#[test]
fn stored_interface_and_recursive_types_keys_keep_their_meaning() {
    let sample = regenerate_from_stored_options("38fd8646");
    compare_crates("38fd8646", &sample.path("crates"));
}

/// Copies a release's fixtures, and regenerates each crate from its `counterpart.toml` alone.
fn regenerate_from_stored_options(release: &str) -> Sample {
    let sample = Sample::copy(&fixture(release));
    for entry in fs::read_dir(sample.path("crates")).unwrap().map(Result::unwrap) {
        fs::remove_dir_all(entry.path().join("src")).unwrap();
        sample
            .run(&format!("counterpart generate --output crates/{}", entry.file_name().display()));
    }
    sample
}

/// Checks that a folder has each crate of a release, with all its public items and features.
fn compare_crates(release: &str, crates: &Path) {
    for entry in fs::read_dir(fixture(release).join("crates")).unwrap().map(Result::unwrap) {
        let released = entry.path();
        let present = crates.join(entry.file_name());
        let name = format!("{release}: {}", entry.file_name().display());
        let promised = Interface::of_crate(&released);
        let offered = Interface::of_crate(&present);
        assert!(!promised.0.is_empty(), "{name}");
        let lost: Vec<_> = promised.0.difference(&offered.0).collect();
        let added: Vec<_> = offered.0.difference(&promised.0).collect();
        assert!(lost.is_empty(), "{name} has lost {lost:#?}\nand gained {added:#?}");

        let old = read_toml(&released.join("manifest.toml"));
        let new = read_toml(&present.join("Cargo.toml"));
        assert_eq!(old["package"]["name"], new["package"]["name"]);
        assert_eq!(old["features"]["default"], new["features"]["default"], "{name}");
        for feature in old["features"].as_object().into_iter().flat_map(|features| features.keys())
        {
            assert!(
                new["features"].get(feature).is_some(),
                "{name} has lost the feature {feature}"
            );
        }
    }
}

#[test]
fn only_changes_of_the_interface_are_noticed() {
    const CODE: &str = r#"
        object! { #[derive(Eq)] pub struct A, open { pub b: Map<K, u8> = required "b" value, } new(b: u8); }
        problems! { pub enum E { 400 Bad(types::A) = json, 401 Unknown, } }
        pub trait Api { fn get(&self) -> A; }
        impl Client { pub fn get(&self) -> A { call(1) } fn private() {} }
        static TABLE: u8 = 1;
    "#;
    let interface = |code: &str| {
        let mut interface = Interface::default();
        interface.add_items(code.parse().unwrap(), Path::new(""), "crate");
        interface.0
    };
    let is_kept =
        |(old, new)| interface(CODE).is_subset(&interface(&CODE.replacen::<&str>(old, new, 1)));
    let harmless = [
        ("value", "other"),
        ("types::", ""),
        ("call(1)", ""),
        ("private", "p"),
        ("Eq", "Hash, Eq"),
    ];
    assert_eq!(harmless.map(is_kept), [true; 5]);
    let breaking = [
        ("u8>", "u16>"),
        ("value,", "value, pub c: u8,"),
        ("Eq", "Hash"),
        ("new(b: u8);", ""),
        ("Unknown,", "Unknown, 403 Denied,"),
        ("-> A;", "-> A; fn put();"),
        ("pub fn get", "fn get"),
    ];
    assert_eq!(breaking.map(is_kept), [false; 7]);
}

fn read_toml(path: &Path) -> Value {
    toml::from_str(&fs::read_to_string(path).unwrap()).unwrap()
}

/// A line for each public item. Fields, variants and required methods are in the line of their
/// item, because one more of them breaks programs too.
#[derive(Default)]
struct Interface(BTreeSet<String>);

impl Interface {
    fn of_crate(folder: &Path) -> Self {
        let mut interface = Self::default();
        interface.add_module(&folder.join("src"), "lib", "crate");
        interface
    }

    /// Reads a module and the files of its children. The items of a private child count as its own,
    /// which exports them.
    fn add_module(&mut self, folder: &Path, name: &str, scope: &str) {
        let text = fs::read_to_string(folder.join(format!("{name}.rs")));
        let text = text.or_else(|_| fs::read_to_string(folder.join(name).join("mod.rs"))).unwrap();
        let children = if name == "lib" { folder.to_owned() } else { folder.join(name) };
        self.add_items(text.parse().unwrap(), &children, scope);
    }

    fn add_items(&mut self, tokens: TokenStream, folder: &Path, scope: &str) {
        for Item { attributes, head, body } in items(tokens) {
            let head_text = text(until_equals(&head));
            let words: Vec<&str> = head_text.split(' ').collect();
            let scope_of_item = format!("{scope}: {}", words[..words.len().min(3)].join(" "));
            match (&words[..], body) {
                _ if attributes.iter().any(|attribute| attribute == "doc ( hidden )") => {}
                (["pub", "mod", name], None) => {
                    self.add_module(folder, name, &format!("{scope}::{name}"))
                }
                (["pub", "mod", name], Some(body)) => {
                    self.add_items(body, &folder.join(name), &format!("{scope}::{name}"));
                }
                (["mod", name], None) => self.add_module(folder, name, scope),
                (["pub", "struct" | "enum", ..], body) => {
                    let tuple = head.get(3).filter(|token| matches!(token, TokenTree::Group(_)));
                    let members = body.map(members).or(tuple.map(|tuple| text(&[tuple.clone()])));
                    self.0.insert(format!("{scope_of_item} {}", members.unwrap_or_default()));
                    let derives =
                        attributes.iter().filter_map(|attribute| attribute.strip_prefix("derive "));
                    self.0.extend(
                        derives
                            .flat_map(|list| list.split(' '))
                            .map(|it| format!("{scope_of_item} {it}")),
                    );
                }
                (["pub", "trait", ..], Some(body)) => {
                    let (provided, required): (Vec<_>, Vec<_>) =
                        items(body).into_iter().partition(|it| it.body.is_some());
                    let required: BTreeSet<String> =
                        required.iter().map(|item| text(&item.head)).collect();
                    self.0.insert(format!("{scope}: {head_text} {required:?}"));
                    self.0.extend(
                        provided.iter().map(|item| format!("{scope_of_item} {}", text(&item.head))),
                    );
                }
                (["pub", "use", ..], _) => {
                    self.0.extend(exported(&head).map(|name| format!("{scope}: use {name}")))
                }
                // Private items, and conversions, which the frozen programs check.
                (["pub", "(", ..] | ["widens", "!"], _) => {}
                (["pub", "type", ..], _) => {
                    self.0.insert(format!("{scope}: {}", text(&head)));
                }
                (["pub" | "new", ..], _) => drop(self.0.insert(format!("{scope}: {head_text}"))),
                (["impl", ..], Some(body)) => {
                    self.add_items(body, folder, &format!("{scope}: {head_text}"))
                }
                ([.., "!"], Some(body)) => self.add_items(body, folder, scope),
                // The macros for gRPC take the name of a type without `pub enum`.
                ([name, ..], Some(body)) if name.starts_with(char::is_uppercase) => {
                    self.0.insert(format!("{scope}: {name} {}", members(body)));
                }
                _ => {}
            }
        }
    }
}

/// The tokens up to a `;`, or up to and including a block.
#[derive(Default)]
struct Item {
    attributes: Vec<String>,
    head: Vec<TokenTree>,
    body: Option<TokenStream>,
}

fn items(tokens: TokenStream) -> Vec<Item> {
    let mut all = Vec::new();
    let mut item = Item::default();
    for token in tokens {
        let is_attribute = item.head.first().is_some_and(|first| is(first, "#"));
        let is_import = item.head.iter().any(|token| is(token, "use"));
        match token {
            TokenTree::Group(group) if is_attribute => {
                item.head.clear();
                item.attributes.push(text(&Vec::from_iter(group.stream())));
            }
            TokenTree::Group(group) if group.delimiter() == Delimiter::Brace && !is_import => {
                all.push(Item { body: Some(group.stream()), ..std::mem::take(&mut item) });
            }
            token if is(&token, ";") => all.push(std::mem::take(&mut item)),
            token => item.head.push(token),
        }
    }
    all
}

/// The fields of a struct or the variants of an enum, without the statuses before them and the
/// rules after them.
fn members(body: TokenStream) -> String {
    let tokens = Vec::from_iter(body);
    let mut found = Vec::new();
    for member in tokens.split(outside_of_generics(&[","])) {
        let start = member
            .iter()
            .position(|token| matches!(token, TokenTree::Ident(_)))
            .unwrap_or(member.len());
        let member = until_equals(&member[start..]);
        let is_field = member.first().is_some_and(|first| is(first, "pub"));
        let is_variant =
            member.first().is_some_and(|first| first.to_string().starts_with(char::is_uppercase));
        match member {
            _ if is_field => found.push(text(member)),
            [name, TokenTree::Group(fields), ..] if fields.delimiter() == Delimiter::Brace => {
                found.push(format!("{name} {}", members(fields.stream())));
            }
            [name, payload @ TokenTree::Group(_), ..] if is_variant => {
                found.push(text(&[name.clone(), payload.clone()]))
            }
            _ if is_variant || member.get(1).is_some_and(|second| is(second, ":")) => {
                found.push(text(member))
            }
            _ => {}
        }
    }
    format!("{{ {} }}", found.join(", "))
}

fn exported(import: &[TokenTree]) -> impl Iterator<Item = String> {
    let names: Vec<String> = text(&import[2..]).split(' ').map(str::to_owned).collect();
    names.into_iter().filter(|name| name.starts_with(char::is_alphabetic))
}

fn until_equals(tokens: &[TokenTree]) -> &[TokenTree] {
    tokens.split(outside_of_generics(&["=", "as"])).next().unwrap_or_default()
}

/// Finds separators that are not between `<` and `>`. It has to see all tokens, in order.
fn outside_of_generics(separators: &[&str]) -> impl FnMut(&TokenTree) -> bool {
    let mut depth = 0_usize;
    move |token| {
        depth = (depth + usize::from(is(token, "<"))).saturating_sub(usize::from(is(token, ">")));
        depth == 0 && separators.iter().any(|separator| is(token, separator))
    }
}

/// Tokens with a space between them. Paths lose their modules, which depend on the imports of a
/// file.
fn text(tokens: &[TokenTree]) -> String {
    let mut words: Vec<String> = Vec::new();
    let mut tokens = tokens.iter();
    while let Some(token) = tokens.next() {
        match token {
            TokenTree::Group(group) => {
                words.push(format!("( {} )", text(&Vec::from_iter(group.stream()))))
            }
            TokenTree::Punct(colon)
                if colon.as_char() == ':' && colon.spacing() == Spacing::Joint =>
            {
                tokens.next();
                words.pop_if(|module| module.starts_with(char::is_alphabetic));
            }
            token => words.push(token.to_string()),
        }
    }
    words.join(" ").trim_end_matches(" ,").to_owned()
}

fn is(token: &TokenTree, text: &str) -> bool {
    !matches!(token, TokenTree::Group(_)) && token.to_string() == text
}
