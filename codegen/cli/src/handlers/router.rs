//! The router of a new service.

use counterpart_build::write::File;
use syn::{Field, Item, Type};

/// An expression for the router of the generated crate, in which `self` handles everything.
pub(crate) fn router(generated: &[File], api: &str) -> Option<String> {
    let server = generated.iter().find(|file| file.path == "src/server.rs")?;
    let items = syn::parse_file(&server.text).expect("generated code is valid Rust").items;
    let router = items.iter().find_map(|item| match item {
        Item::Struct(item) if item.ident.to_string().ends_with("Router") => Some(item),
        _ => None,
    })?;
    let keys = format!("{api}::counterpart::server::CursorKeys");
    let cursor_keys = format!(
        "{{
            // Load these keys from a secret store, so that cursors outlive the process.
            let keys = {keys}::generate(\"first\").and_then(|keys| {keys}::parse(&keys));
            keys.expect(\"the system provides random bytes\")
        }}"
    );
    let is_handler = |field: &&Field| match &field.ty {
        Type::Path(ty) => {
            router.generics.type_params().any(|parameter| ty.path.is_ident(&parameter.ident))
        }
        _ => false,
    };
    let path = format!("{api}::server::{}", router.ident);
    // With this constructor, the service needs no change for a further trait.
    if server.text.contains("pub fn shared(") {
        let has_cursors = !router.fields.iter().all(|field| is_handler(&field));
        let cursor_keys = if has_cursors { format!(", {cursor_keys}") } else { String::new() };
        return Some(format!("{path}::shared(self{cursor_keys})"));
    }
    let fields = router.fields.iter().filter_map(|field| {
        Some(format!(
            "{}: {}",
            field.ident.as_ref()?,
            if is_handler(&field) { "self" } else { &cursor_keys }
        ))
    });
    Some(format!("{path} {{ {} }}", fields.collect::<Vec<_>>().join(", ")))
}
