//! Reports a parameter with an unknown location. Some frameworks write Swagger 2.0's `formData`
//! and `body` in OpenAPI 3, where they belong in `requestBody`.

use super::super::context::{Lowering, Reported};
use super::super::media_type::{Family, essence, family};
use super::super::overlay;
use counterpart_diagnostic::{Action, Diagnostic, codes};
use counterpart_document::load::{Node, Workspace};

pub(super) fn report(lowering: &mut Lowering<'_>, parameter: Node<'_>, place: &str) -> Reported {
    let message = format!("unknown parameter location `{place}`");
    let diagnostic = Diagnostic::skipped(codes::operation::WRONG_TYPE, message)
        .at(parameter.place(), "operations with this parameter are skipped");
    let diagnostic = match place {
        "formData" => {
            let actions = move_fields(lowering.resolver.workspace(), parameter).unwrap_or_default();
            diagnostic.help_with_actions("make it a property of a form in `requestBody`", &actions)
        }
        "body" => diagnostic.help("move its schema to `requestBody`"),
        _ => diagnostic.help("use `path`, `query`, `header` or `cookie`"),
    };
    lowering.report(diagnostic)
}

/// Returns the actions that move all of an operation's `formData` parameters into its form.
fn move_fields(workspace: &Workspace, parameter: Node<'_>) -> Option<Vec<Action>> {
    let list = parameter.parent()?;
    let operation = list.parent().filter(|holder| holder.get("responses").is_some())?;
    let path = overlay::target(workspace, operation)?;

    let mut properties = Vec::new();
    let mut required = Vec::new();
    let mut media_type = "application/x-www-form-urlencoded";
    for field in list.items().filter(|one| one.get_str("in") == Some("formData")) {
        let name = overlay::yaml_string(field.get_str("name")?);
        let schema = field.get("schema").unwrap_or(field);
        let text = |keyword| schema.get_str(keyword);
        let schema = if text("type") == Some("file") || text("format") == Some("binary") {
            media_type = "multipart/form-data";
            overlay::FILE.to_owned()
        } else if schema == field {
            format!("{{ type: {} }}", overlay::yaml_string(text("type")?))
        } else {
            overlay::schema_text(workspace, schema)
        };
        properties.push(format!("{name}: {schema}"));
        if field.is_true("required") {
            required.push(name);
        }
    }
    let fields = format!(
        "{{ type: object, required: [{}], properties: {{ {} }} }}",
        required.join(", "),
        properties.join(", ")
    );

    let mut actions = vec![path.join(".parameters[?@.in == 'formData']").remove()];
    if let Some(body) = operation.get("requestBody") {
        let is_form = |name| {
            essence(name)
                .is_some_and(|name| matches!(family(&name), Family::Form | Family::Multipart))
        };
        let form = body.get("content")?.members().find(|medium| is_form(medium.name))?;
        // Other operations may share the form's schema, so it's extended instead of changed.
        let schema = form.value.get("schema")?;
        let both = format!("[{}, {fields}]", overlay::schema_text(workspace, schema));
        actions.extend(overlay::replace(
            workspace,
            schema,
            &format!("{{ schema: {{ allOf: {both} }} }}"),
        ));
    } else {
        let content = format!("{{ {media_type}: {{ schema: {fields} }} }}");
        let body = format!("{{ required: {}, content: {content} }}", !required.is_empty());
        actions.push(path.update(&format!("{{ requestBody: {body} }}")));
    }
    Some(actions)
}
