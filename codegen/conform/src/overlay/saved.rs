//! Repairs the document from a response that the user has saved, without a request.

use counterpart_diagnostic::FileText;
use counterpart_model::{Content, Contract, Method, Operation, Status};
use counterpart_values::fault::Rule;
use counterpart_values::resources::title;
use reqwest::Url;

use super::redirects::{is_undeclared_redirect, other_spelling};
use super::{Observation, Overlay};
use crate::client::Response;
use crate::envelope::count_declared;
use crate::id::Key;
use crate::response::{Comparison, compare, find_misfit, is_in_range, json_type};
use crate::{Side, Validator};

const EXPECTED: &str = "expected what `curl -i` prints or `Error::save_response` writes";

impl Response {
    /// Reads what `curl -i` prints, or a bare JSON body for the operation's only success.
    pub fn from_saved(file: &[u8], operation: &Operation) -> Result<Self, String> {
        // A binary body only has to stay recognizable as such.
        let text = FileText::decode(file).text;
        let mut rest = text.trim_start();

        // curl also prints interim responses, a proxy's, and the redirects that it has followed.
        let mut last = None;
        while rest.starts_with("HTTP/") {
            last = Some(take_head(&mut rest)?);
        }
        let head = match last {
            Some(head) => head,
            None => head_of_json(rest, operation)?,
        };
        if !(200..500).contains(&head.status) {
            return Err(format!(
                "the status {} isn't a result that a document describes",
                head.status
            ));
        }
        let declared =
            operation.responses.iter().filter(|_| head.status < 300).flat_map(|one| &one.media);
        let label = head.header("content-type").unwrap_or_default();
        if declared.filter(|media| is_in_range(label, &media.media_type)).any(|media| {
            matches!(
                media.content,
                Content::EventStream(_)
                    | Content::Xml { .. }
                    | Content::Form { .. }
                    | Content::Multipart(_)
            )
        }) {
            return Err(format!(
                "a body of type `{label}` isn't compared with its schema, so correct that by hand"
            ));
        }
        Ok(Self { body: rest.trim_prefix('\u{feff}').into(), ..head })
    }
}

/// Removes a status line and its headers from the start of a text.
fn take_head(text: &mut &str) -> Result<Response, String> {
    let mut lines = std::iter::from_fn(|| {
        let (line, rest) = text.split_once('\n').unwrap_or((text, ""));
        *text = rest;
        Some(line.trim_end()).filter(|line| !line.is_empty())
    });
    let status = lines.next().and_then(|line| line.split(' ').nth(1)?.parse().ok());
    let status = status.ok_or_else(|| format!("the first line has no status; {EXPECTED}"))?;

    let mut headers = Vec::new();
    for line in lines {
        let header = line.split_once(':').filter(|(name, _)| !name.contains(['{', '[', '"']));
        let (name, value) = header.ok_or("the headers must end with an empty line")?;
        // curl has already decoded the body, so the headers about its encoding don't apply.
        let name = name.to_ascii_lowercase();
        if name == "content-type" || name == "location" {
            headers.push((name, value.trim().to_owned()));
        }
    }
    Ok(Response { status, headers, body: Vec::new() })
}

/// Returns the status and media type that a bare body stands for.
fn head_of_json(body: &str, operation: &Operation) -> Result<Response, String> {
    serde_json::from_str::<serde::de::IgnoredAny>(body)
        .map_err(|error| format!("{EXPECTED}, or a JSON body ({error})"))?;
    let [success] = &operation.responses[..] else {
        let title = title(operation);
        return Err(format!(
            "{title} doesn't have exactly one success, so save the status too, with `curl -i`"
        ));
    };

    let json = success.media.iter().find(|media| matches!(media.content, Content::Json(_)));
    let media_type = json.map_or("application/json", |media| &media.media_type);
    let status = if let Status::Exact(status) = success.status { status } else { 200 };
    let headers = vec![("content-type".to_owned(), media_type.to_owned())];
    Ok(Response { status, headers, body: Vec::new() })
}

impl Overlay {
    /// Records where a [saved](Response::from_saved) response differs from the document.
    ///
    /// Fails if the response seems to be that of another request.
    pub fn observe_saved(
        &self,
        contract: &Contract,
        operation: &Operation,
        response: &Response,
    ) -> Result<(), String> {
        let validator = &Validator::new(&contract.types, Side::Response);
        let url = redirected_url(operation, response).unwrap_or_default();
        let observation = Observation {
            contract,
            validator,
            operation,
            url: &url,
            is_first_attempt: true,
            is_saved: true,
            response,
            comparison: &compare(contract, validator, operation, response),
            misfit: None,
            needs_declaration: true,
            is_private: &|_| false,
            was_written: &|_| false,
        };
        let is_to_own_path =
            !url.is_empty() && url.ends_with('/') != operation.path.text.ends_with('/');
        if is_to_own_path && is_undeclared_redirect(&observation) {
            return Err("the response redirects to the documented path; save the response from \
                        there, with `curl -iL`"
                .to_owned());
        }
        if let Some(other) = likelier_operation(&observation) {
            return Err(format!(
                "the body is missing required properties of {}, and matches {}; select the \
                 operation that you called, or replace its schema by hand",
                title(operation),
                title(other)
            ));
        }
        let misfit = find_misfit(contract, validator, operation, response);
        self.observe(&Observation { misfit: misfit.as_ref(), ..observation });
        Ok(())
    }
}

/// Returns another operation if a success is missing required properties, and most of its own
/// are only declared by that operation. A repair would make all of a wrong type's fields optional.
fn likelier_operation<'o>(observation: &Observation<'o>) -> Option<&'o Operation> {
    let Observation { contract, validator, operation, response, comparison, .. } = *observation;
    let body = response.json().filter(|_| response.status < 300 && is_incomplete(comparison))?;
    let declared_by = |operation| {
        json_type(contract, operation, response)
            .map_or(0, |ty| count_declared(validator, ty, &body))
    };
    // Without any of its own properties, the body is an envelope, or is refused anyway.
    let own = Some(declared_by(operation)).filter(|count| *count > 0)?;
    // A write often returns the resource that it's part of, whatever the document says.
    let is_write_to = |other: &Operation| {
        let path = &other.path.text;
        let collection = path.rsplit_once("/{").filter(|(_, rest)| !rest.contains('/'));
        let resource = collection.map_or(path.as_str(), |(above, _)| above);
        let rest = operation.path.text.strip_prefix(resource).filter(|_| !resource.is_empty());
        operation.method != Method::Get
            && rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', ':']))
    };
    contract.operations.iter().find(|other| {
        !is_write_to(other)
            && declared_by(other) > 2 * own
            && !is_incomplete(&compare(contract, validator, other, response))
    })
}

fn is_incomplete(comparison: &Comparison<'_>) -> bool {
    comparison.mismatches.iter().any(|one| match &*one.key {
        Key::InvalidBody(_, fault) => matches!(*fault.rule, Rule::Required(_)),
        _ => false,
    })
}

/// Returns the request's URL, if a redirect's target is the operation's path apart from a trailing
/// slash.
fn redirected_url(operation: &Operation, response: &Response) -> Option<String> {
    let mut url = Url::parse("http://localhost").ok()?.join(response.header("location")?).ok()?;
    let mut found = url.path().trim_end_matches('/').rsplit('/');
    let mut declared = operation.path.text.trim_matches('/').rsplit('/');
    if !declared.all(|one| found.next().is_some_and(|found| found == one || one.contains('{'))) {
        return None;
    }
    url.set_path(&other_spelling(url.path()));
    url.set_query(None);
    url.set_fragment(None);
    Some(url.into())
}
