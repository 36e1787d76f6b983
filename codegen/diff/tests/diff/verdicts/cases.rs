//! Small pairs of documents, which together apply every rule.

pub(super) struct Case {
    pub name: String,
    pub old: String,
    pub new: String,
}

pub(super) fn all() -> Vec<Case> {
    [values(), operations(), documents()].into_iter().flatten().collect()
}

pub(super) fn values() -> Vec<Case> {
    parse(include_str!("values.txt"), with_schema)
}

pub(super) fn operations() -> Vec<Case> {
    parse(include_str!("operations.txt"), with_operation)
}

pub(super) fn documents() -> Vec<Case> {
    parse(include_str!("documents.txt"), with_root)
}

/// A document that sends and receives an object whose property `x` has this schema.
pub(super) fn with_schema(schema: &str) -> String {
    with_root(&format!(
        "paths: {{ /a: {{ put: {{ operationId: Put, requestBody: {{ json(ref(Thing)) }}, \
         responses: {{ '200': {{ description: ., json(ref(Thing)) }} }} }} }} }}, components: {{ \
         schemas: {{ Thing: {{ type: object, properties: {{ x: {schema} }} }} }} }}"
    ))
}

/// A document with one operation that has these properties.
pub(super) fn with_operation(properties: &str) -> String {
    with_root(&format!(
        "paths: {{ /a: {{ put: {{ operationId: Put, {properties} }} }} }}, components: {{ \
         securitySchemes: {{ key: {{ type: apiKey, in: header, name: Key }}, token: {{ type: \
         http, scheme: bearer }} }} }}"
    ))
}

/// A document with these properties besides `info`, in which `DONE`, `json(…)`, `ref(…)` and
/// `code(…)` are expanded.
pub(super) fn with_root(properties: &str) -> String {
    let mut text = properties.replace("DONE", "'204': { description: . }");
    let problem = "{ type: object, required: [code], properties: { code: { const: @ } } }";
    let json = "content: { application/json: { schema: @ } }";
    for (call, expansion) in
        [("ref(", "{ $ref: '#/components/schemas/@' }"), ("code(", problem), ("json(", json)]
    {
        while let Some((before, rest)) = text.split_once(call) {
            let (argument, after) = rest.split_once(')').expect("a closing parenthesis");
            text = format!("{before}{}{after}", expansion.replace('@', argument));
        }
    }
    let version = if text.contains("openapi:") { "" } else { "openapi: 3.1.0, " };
    format!("# YAML\n{{ {version}info: {{ title: Api, version: 1.0.0 }}, {text} }}")
}

/// Reads lines of the form `NAME: TEXT`, where `«OLD|NEW»` in the text marks the edits.
fn parse(table: &str, document: fn(&str) -> String) -> Vec<Case> {
    let case =
        |line: &str| {
            let (name, text) = line.split_once(": ").expect("a name");
            let version =
                |side: usize| {
                    let pieces = text.split(['«', '»']).enumerate();
                    let pieces = pieces.map(|(at, piece)| {
                        if at % 2 == 0 { Some(piece) } else { piece.split('|').nth(side) }
                    });
                    document(&pieces.collect::<Option<String>>().expect("an old and a new text"))
                };
            Case { name: name.to_owned(), old: version(0), new: version(1) }
        };
    table.lines().filter(|line| !line.is_empty()).map(case).collect()
}
