//! Edits to tonic's generated code, for changes that `tonic-build` has no option for.

use proc_macro2::{Delimiter, Group, TokenStream, TokenTree};
use quote::quote;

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

/// Wraps the request in each `grpc.streaming(method, req)` and `grpc.client_streaming(method, req)`
/// of a server. tonic has no other place between the body and its decoder.
///
/// Returns `None` unless there is one such call for each of the `request_streams`: a build script
/// can resolve a later tonic-build, which may write other code.
pub(super) fn noticing_cancellation(
    server: TokenStream,
    request_streams: usize,
) -> Option<TokenStream> {
    let mut wrapped = 0;
    let server = wrap_requests(server, &mut wrapped);
    (wrapped == request_streams).then_some(server)
}

fn wrap_requests(tokens: TokenStream, wrapped: &mut usize) -> TokenStream {
    let mut output = Vec::new();
    for token in tokens {
        let TokenTree::Group(group) = token else {
            output.push(token);
            continue;
        };
        let is_call = output.last().is_some_and(is_request_stream_method);
        let inside = if is_call && group.stream().to_string() == quote!(method, req).to_string() {
            *wrapped += 1;
            quote!(method, counterpart_grpc::__private::noticing_cancellation(req))
        } else {
            wrap_requests(group.stream(), wrapped)
        };
        output.push(TokenTree::Group(Group::new(group.delimiter(), inside)));
    }
    output.into_iter().collect()
}

fn is_request_stream_method(token: &TokenTree) -> bool {
    matches!(token, TokenTree::Ident(name) if name == "streaming" || name == "client_streaming")
}

fn is_attribute_prefix(token: &TokenTree) -> bool {
    matches!(token, TokenTree::Punct(mark) if matches!(mark.as_char(), '#' | '!'))
}

fn is_allow_attribute(group: &Group) -> bool {
    let first = group.stream().into_iter().next();
    group.delimiter() == Delimiter::Bracket
        && matches!(first, Some(TokenTree::Ident(word)) if word == "allow")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn server(request: &TokenStream) -> TokenStream {
        quote! {
            { grpc.server_streaming(method, req) }
            { grpc.client_streaming(method, req) }
            { grpc.streaming(method, #request) }
        }
    }

    #[test]
    fn a_server_is_refused_unless_each_request_stream_is_wrapped() {
        let wrapped = noticing_cancellation(server(&quote!(req)), 2).unwrap().to_string();
        assert_eq!(wrapped.matches("noticing_cancellation").count(), 2);
        assert!(noticing_cancellation(server(&quote!(request)), 2).is_none());
    }
}
