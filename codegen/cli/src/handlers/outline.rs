//! The trait implementations and module declarations in a user's file.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use quote::ToTokens;
use syn::ext::IdentExt;
use syn::{Attribute, ImplItem, Item, ItemImpl};

use super::scope::{Scope, path_text};

/// Parses each text once, however many generated crates its package depends on.
#[derive(Default)]
pub(super) struct Outlines(RefCell<BTreeMap<String, Option<Rc<FileOutline>>>>);

impl Outlines {
    pub(super) fn get(&self, text: &str) -> Option<Rc<FileOutline>> {
        let parse = || FileOutline::parse(text).map(Rc::new);
        self.0.borrow_mut().entry(text.to_owned()).or_insert_with(parse).clone()
    }
}

/// Both lists are in source order, and include the contents of inline modules.
#[derive(Default)]
pub(super) struct FileOutline {
    pub(super) implementations: Vec<Rc<Implementation>>,
    /// The items that no `cfg` or `path` attribute applies to.
    pub(super) unconditional: Vec<Declaration>,
}

pub(super) enum Declaration {
    Implementation(Rc<Implementation>),
    /// A module with its own file: `a/b` for `mod a { mod b; }`.
    Module(PathBuf),
}

/// An `impl` of a trait.
pub(super) struct Implementation {
    /// The trait as it is written: `server::Pets`.
    pub(super) path: String,
    pub(super) type_name: String,
    /// False if the `impl` has parameters, or is in an inner module.
    pub(super) is_plain: bool,
    /// The names of its methods.
    pub(super) methods: Vec<String>,
    /// True if any of them is an `async fn`.
    pub(super) has_async_method: bool,
    /// A macro in it can add further methods.
    pub(super) has_macro: bool,
    /// The names of the module around it.
    pub(super) scope: Rc<Scope>,
}

impl FileOutline {
    /// Returns `None` if the text isn't valid Rust.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let file = syn::parse_file(text).ok()?;
        Some(Self::of_module(&file.items, &file.attrs, Path::new("")))
    }

    fn of_module(items: &[Item], attributes: &[Attribute], module: &Path) -> Self {
        let scope = Rc::new(Scope::of_module(items));
        let mut outline = Self::default();
        for item in items {
            match item {
                Item::Impl(item) => {
                    let Some(found) = Implementation::new(item, &scope, module) else { continue };
                    outline.implementations.push(Rc::clone(&found));
                    if is_unconditional(&item.attrs) {
                        outline.unconditional.push(Declaration::Implementation(found));
                    }
                }
                Item::Mod(item) => {
                    let module = module.join(item.ident.unraw().to_string());
                    if let Some((_, items)) = &item.content {
                        let inner = Self::of_module(items, &item.attrs, &module);
                        outline.implementations.extend(inner.implementations);
                        outline.unconditional.extend(inner.unconditional);
                    } else if is_unconditional(&item.attrs) {
                        outline.unconditional.push(Declaration::Module(module));
                    }
                }
                _ => {}
            }
        }

        if !is_unconditional(attributes) {
            outline.unconditional.clear();
        }
        outline
    }
}

impl Implementation {
    fn new(item: &ItemImpl, scope: &Rc<Scope>, module: &Path) -> Option<Rc<Self>> {
        let (path, _) = item.trait_.as_ref()?;
        let mut signatures = item.items.iter().filter_map(|item| match item {
            ImplItem::Fn(method) => Some(&method.sig),
            _ => None,
        });
        Some(Rc::new(Self {
            path: path_text(path),
            type_name: item.self_ty.to_token_stream().to_string(),
            is_plain: module == Path::new("") && item.generics.params.is_empty(),
            methods: signatures.clone().map(|signature| signature.ident.to_string()).collect(),
            has_async_method: signatures.any(|signature| signature.asyncness.is_some()),
            has_macro: item.items.iter().any(|item| matches!(item, ImplItem::Macro(_))),
            scope: Rc::clone(scope),
        }))
    }

    pub(super) fn has(&self, method: &syn::TraitItemFn) -> bool {
        self.methods.iter().any(|name| method.sig.ident == name)
    }
}

fn is_unconditional(attributes: &[Attribute]) -> bool {
    let mut names = attributes.iter().map(Attribute::path);
    !names.any(|name| name.is_ident("cfg") || name.is_ident("path"))
}
