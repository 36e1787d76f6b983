//! Edits to tonic's generated code, for changes that `tonic-build` has no option for.

use proc_macro2::{Delimiter, Group, TokenStream, TokenTree};

pub(super) fn without_allow_attributes(tokens: TokenStream) -> TokenStream {
    let mut kept: Vec<TokenTree> = Vec::new();
    for token in tokens {
        match token {
            TokenTree::Group(group) if is_allow_attribute(&group) => {
                while kept.last().is_some_and(is_attribute_prefix) {
                    kept.pop();
                }
            }
            TokenTree::Group(group) => {
                let inside = without_allow_attributes(group.stream());
                kept.push(TokenTree::Group(Group::new(group.delimiter(), inside)));
            }
            other => kept.push(other),
        }
    }
    kept.into_iter().collect()
}

fn is_attribute_prefix(token: &TokenTree) -> bool {
    matches!(token, TokenTree::Punct(mark) if matches!(mark.as_char(), '#' | '!'))
}

fn is_allow_attribute(group: &Group) -> bool {
    let first = group.stream().into_iter().next();
    group.delimiter() == Delimiter::Bracket
        && matches!(first, Some(TokenTree::Ident(word)) if word == "allow")
}
