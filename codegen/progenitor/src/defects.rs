//! Finds output of progenitor that is valid syntax, but does not compile.
//!
//! A large document nearly always has an operation that progenitor rejects, and is then adapted. A
//! selection of its operations can pass, together with schemas that progenitor gets wrong without
//! noticing.

use std::collections::{BTreeMap, BTreeSet};

use syn::visit::{self, Visit};
use syn::{
    Attribute, Expr, ExprStruct, Fields, Ident, ImplItem, Item, ItemStruct, Member, Path, Type,
};

/// Describes the first defect.
pub(crate) fn find(file: &syn::File) -> Option<String> {
    duplicate(&file.items)
        .map(|name| format!("it defines `{name}` twice"))
        .or_else(|| missing_default(types(file)))
}

/// The items of the module `types`.
pub(crate) fn types(file: &syn::File) -> &[Item] {
    let content = file.items.iter().find_map(|item| match item {
        Item::Mod(module) if module.ident == "types" => module.content.as_ref(),
        _ => None,
    });
    content.map_or_default(|(_, items)| items.as_slice())
}

/// The name of a struct or an enum.
pub(crate) fn type_name(item: &Item) -> Option<&Ident> {
    match item {
        Item::Struct(item) => Some(&item.ident),
        Item::Enum(item) => Some(&item.ident),
        _ => None,
    }
}

/// A type, field, variant or method that is defined twice in one scope, such as a nullable schema
/// and its `title`.
fn duplicate(items: &[Item]) -> Option<String> {
    repeated(items.iter().filter_map(type_name)).or_else(|| items.iter().find_map(duplicate_within))
}

fn duplicate_within(item: &Item) -> Option<String> {
    let in_fields =
        |fields: &Fields| repeated(fields.iter().filter_map(|field| field.ident.as_ref()));
    match item {
        Item::Mod(module) => duplicate(&module.content.as_ref()?.1),
        Item::Struct(item) => in_fields(&item.fields),
        Item::Enum(item) => repeated(item.variants.iter().map(|variant| &variant.ident))
            .or_else(|| item.variants.iter().find_map(|variant| in_fields(&variant.fields))),
        Item::Impl(item) => repeated(item.items.iter().filter_map(|member| match member {
            ImplItem::Fn(method) => Some(&method.sig.ident),
            _ => None,
        })),
        _ => None,
    }
}

fn repeated<'i>(names: impl Iterator<Item = &'i Ident>) -> Option<String> {
    let mut seen = BTreeSet::new();
    names.map(Ident::to_string).find(|name| !seen.insert(name.clone()))
}

/// If the default value of an object omits a property, progenitor writes `Default::default()` for
/// it. But a property with a default value of its own is no `Option`, and its type can lack that
/// trait.
fn missing_default(types: &[Item]) -> Option<String> {
    let mut search = DefaultSearch::default();
    for item in types {
        match item {
            Item::Struct(item) => {
                search.structs.insert(item.ident.to_string(), item);
                search
                    .lacking
                    .extend((!derives_default(&item.attrs)).then(|| item.ident.to_string()));
            }
            Item::Enum(item) => search
                .lacking
                .extend((!derives_default(&item.attrs)).then(|| item.ident.to_string())),
            _ => {}
        }
    }
    for name in types.iter().filter_map(default_implementor) {
        search.lacking.remove(&name);
    }
    types.iter().for_each(|item| search.visit_item(item));
    search.found.map(|name| format!("it requires `Default`, which `{name}` does not implement"))
}

#[derive(Default)]
struct DefaultSearch<'f> {
    structs: BTreeMap<String, &'f ItemStruct>,
    /// The generated types that do not implement `Default`.
    lacking: BTreeSet<String>,
    found: Option<String>,
}

impl DefaultSearch<'_> {
    /// The type of a field, if it does not implement `Default`.
    fn lacking_type(&self, owner: &Path, member: &Member) -> Option<String> {
        let Member::Named(name) = member else { return None };
        let field = self
            .structs
            .get(&last(owner))?
            .fields
            .iter()
            .find(|field| field.ident.as_ref() == Some(name))?;
        let Type::Path(ty) = &field.ty else { return None };
        let name = last(&ty.path);
        let lacks = if ty.path.get_ident().is_some() {
            self.lacking.contains(&name)
        } else {
            name.starts_with("NonZero")
        };
        lacks.then_some(name)
    }
}

impl<'e> Visit<'e> for DefaultSearch<'_> {
    fn visit_expr_struct(&mut self, value: &'e ExprStruct) {
        for field in value.fields.iter().filter(|field| is_default_call(&field.expr)) {
            self.found =
                self.found.take().or_else(|| self.lacking_type(&value.path, &field.member));
        }
        visit::visit_expr_struct(self, value);
    }
}

fn is_default_call(value: &Expr) -> bool {
    let Expr::Call(call) = value else { return false };
    matches!(&*call.func, Expr::Path(function) if function.path.segments.iter().any(|part| part.ident == "Default"))
}

fn derives_default(attributes: &[Attribute]) -> bool {
    let derives = attributes.iter().filter(|attribute| attribute.path().is_ident("derive"));
    let mut lists = derives.filter_map(|attribute| attribute.meta.require_list().ok());
    lists.any(|list| list.tokens.to_string().contains("Default"))
}

fn default_implementor(item: &Item) -> Option<String> {
    let Item::Impl(item) = item else { return None };
    let Type::Path(ty) = &*item.self_ty else { return None };
    (last(&item.trait_.as_ref()?.0) == "Default").then(|| last(&ty.path))
}

fn last(path: &Path) -> String {
    path.segments.last().map_or_default(|segment| segment.ident.to_string())
}

#[cfg(test)]
mod tests {
    fn find(types: &str) -> Option<String> {
        super::find(&syn::parse_file(&format!("mod types {{ {types} }}")).unwrap())
    }

    #[test]
    fn names_collide_only_within_one_scope() {
        let twice = [
            "struct B; enum B {}",
            "struct A { B: u8, B: u8 }",
            "enum A { B, B }",
            "enum A { C { B: u8, B: u8 } }",
            "impl A { fn B() {} fn B() {} }",
        ];
        for code in twice {
            assert_eq!(find(code).as_deref(), Some("it defines `B` twice"), "{code}");
        }
        assert_eq!(
            find("struct A; mod builder { struct A; } impl A { fn b() {} } impl C { fn b() {} }"),
            None
        );
    }

    #[test]
    fn omitted_fields_of_a_default_value_need_the_trait() {
        let cases = [
            ("Time", "struct Time(u8);", true),
            ("Time", "#[derive(Clone)] enum Time { Now }", true),
            ("::std::num::NonZeroU32", "", true),
            ("Time", "#[derive(Clone, Default)] struct Time(u8);", false),
            ("Time", "struct Time(u8); impl ::std::default::Default for Time {}", false),
            ("::std::option::Option<Time>", "struct Time(u8);", false),
            ("crate::Time", "struct Time(u8);", false),
        ];
        for (ty, definition, is_defect) in cases {
            let value = "mod defaults { fn meta() { super::Meta { at: Default::default() } } }";
            let code = format!("struct Meta {{ at: {ty} }} {definition} {value}");
            assert_eq!(find(&code).is_some(), is_defect, "{code}");
        }
    }
}
