//! Writes handlers whose signatures are complete, and whose bodies are left to the user.

use itertools::Itertools;
use quote::{ToTokens, format_ident};
use syn::{
    FnArg, GenericArgument, ImplItem, Pat, PathArguments, ReturnType, TraitItemFn, Type,
    TypeParamBound, parse_quote,
};

use super::declared::{Api, Place, Trait};
use super::patterns;
use super::scope::joined;

/// The parameters whose fields come from the contract.
const DESTRUCTURED: [&str; 2] = ["request", "credentials"];

/// Gives the text for an item, from its module and its name.
pub(super) type Spelling<'s> = dyn FnMut(&str, &str) -> String + 's;

/// `impl Pets for App { … }`, with all handlers.
pub(super) fn implementation(
    api: &Api<'_>,
    declared: &Trait,
    owner: &str,
    spell: &mut Spelling<'_>,
) -> String {
    let advice = api.oidc_advice.clone().filter(|_| declared.is_authenticator());
    let mut text = advice.unwrap_or_default();
    text += &format!("impl {} for {owner} {{\n", spell(&declared.module, &declared.name));
    if declared.has_version {
        let module = spell(&api.name, "version");
        text += &format!("    type Implements = {module}::{};\n\n", api.version);
    }
    text + &handlers(api, declared, &declared.methods.iter().collect::<Vec<_>>(), spell) + "}\n"
}

/// The items for the inside of an `impl`, with an empty line between them.
pub(super) fn handlers(
    api: &Api<'_>,
    declared: &Trait,
    methods: &[&TraitItemFn],
    spell: &mut Spelling<'_>,
) -> String {
    let text = |method: &&TraitItemFn| {
        let handler = handler(api, declared, method, spell);
        let text = prettyplease::unparse(&parse_quote!(impl Handlers { #handler }));
        let inside = text.split_once('\n').and_then(|(_, rest)| rest.strip_suffix("}\n"));
        inside.unwrap_or_default().to_owned()
    };
    methods.iter().map(text).join("\n")
}

/// It is an `async fn` where the trait returns a future.
fn handler(
    api: &Api<'_>,
    declared: &Trait,
    method: &TraitItemFn,
    spell: &mut Spelling<'_>,
) -> ImplItem {
    let mut signature = method.sig.clone();
    if let Some(output) = future_output(&signature.output) {
        signature.asyncness = Some(syn::token::Async::default());
        signature.output = parse_quote!(-> #output);
    }

    let mut statements = Vec::new();
    for input in &mut signature.inputs {
        let FnArg::Typed(input) = input else { continue };
        let path = respelled(&*input.ty, declared, &mut joined);
        *input.ty = respelled(&*input.ty, declared, spell);

        let Pat::Ident(name) = &mut *input.pat else { continue };
        let parameter = name.ident.to_string();
        let own = if DESTRUCTURED.contains(&parameter.as_str()) {
            let [path, ty] =
                [&path, &*input.ty].map(|ty| ty.to_token_stream().to_string().replace(' ', ""));
            patterns::destructuring(api, &parameter, (&path, &ty), spell)
        } else {
            Vec::new()
        };
        if own.is_empty() {
            name.ident = format_ident!("_{}", parameter);
        }
        statements.extend(own);
    }
    if let ReturnType::Type(_, output) = &mut signature.output {
        **output = respelled(&**output, declared, spell);
    }

    let body: syn::Expr = match declared.place {
        Place::Grpc(_) => {
            respelled(&parse_quote!(Err(grpc::Failure::Unimplemented)), declared, spell)
        }
        _ => parse_quote!(todo!()),
    };
    let docs = method.attrs.iter().filter(|attribute| attribute.path().is_ident("doc"));
    parse_quote! { #(#docs)* #signature { #(#statements)* #body } }
}

/// Rewrites each path for the user's module, since it's only valid in the generated file.
fn respelled<T: ToTokens + syn::parse::Parse>(
    code: &T,
    declared: &Trait,
    spell: &mut Spelling<'_>,
) -> T {
    let ends_path =
        |letter: char| letter.is_ascii() && !letter.is_alphanumeric() && !"_#':".contains(letter);
    let code = code.to_token_stream().to_string().replace(" ::", "::").replace(":: ", "::");
    let mut text = String::new();
    for piece in code.split_inclusive(ends_path) {
        let path = piece.trim_end_matches(ends_path);
        let first = path.split("::").next().unwrap_or(path);
        let (written, origin) = match declared.qualified_origin(path) {
            Some(item) => (path, Some(item)),
            None => (first, declared.origin(first).filter(|_| first != "Err")),
        };
        match origin {
            Some(item) => text += &piece.replacen(written, &spell(&item.module, &item.name), 1),
            None => text += piece,
        }
    }
    syn::parse_str(&text).expect("a path can stand wherever a name did")
}

/// `T` in `impl Future<Output = T> + Send`.
fn future_output(output: &ReturnType) -> Option<Type> {
    let ReturnType::Type(_, ty) = output else { return None };
    let Type::ImplTrait(ty) = &**ty else { return None };
    let TypeParamBound::Trait(bound) = ty.bounds.first()? else { return None };
    let PathArguments::AngleBracketed(arguments) = &bound.path.segments.last()?.arguments else {
        return None;
    };
    arguments.args.iter().find_map(|argument| match argument {
        GenericArgument::AssocType(output) => Some(output.ty.clone()),
        _ => None,
    })
}
