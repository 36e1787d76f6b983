//! Tests for paths, names and redirects whose meaning is obvious, although they're written wrongly.

use counterpart_diagnostic::render::{Style, text};

use super::{check, document, lowered};

#[test]
fn stray_whitespace() {
    check(
        "stray_whitespace",
        "\
security: [{ key: [] }]
paths:
  '/notify ':
    post: { operationId: padded, responses: { '204': { description: Done. } } }
  /notify:
    post:
      operationId: notify
      parameters:
        - { name: 'limit ', in: query, schema: { type: integer } }
        - { name: sort by, in: query, schema: { type: string } }
        - { name: 'X-Key ', in: header, schema: { type: string } }
        - { name: Shop Id, in: header, schema: { type: string } }
        - { name: ' session', in: cookie, schema: { type: string } }
      requestBody:
        content:
          application/x-www-form-urlencoded: { schema: { properties: { 'note ': { type: string } } } }
          multipart/form-data: { schema: { properties: { ' title': { type: string } } } }
      responses: { '204': { description: Done., headers: { 'X-Left ': { schema: { type: integer } } } } }
  '/my notes%20': { get: { operationId: spaced, responses: { '204': { description: Done. } } } }
components:
  securitySchemes:
    key: { type: apiKey, in: header, name: 'X-Api-Key ' }
",
    );
}

#[test]
fn paths_without_a_slash() {
    check(
        "paths_without_a_slash",
        "\
servers: [{ url: 'https://api.example.com/' }]
paths:
  pets: { get: { responses: { '204': { description: Done. } } } }
  'https://api.example.com/toys ': { get: { responses: { '204': { description: Done. } } } }
  https://api.example.com.other.example/balls: { get: { responses: { '204': { description: Done. } } } }
  components: {}
",
    );
}

#[test]
fn many_paths_without_a_slash_share_their_diagnostics() {
    let paths = (0..40).map(|number| {
        let prefix = if number % 2 == 0 { "" } else { "https://other.example/" };
        format!(
            "  {prefix}p{number}: {{ get: {{ responses: {{ '204': {{ description: A. }} }} }} }}\n"
        )
    });
    let lowered = lowered(&document(&format!("paths:\n{}", paths.collect::<String>())));
    let printed = text(&lowered.diagnostics, &lowered.sources, Style::Plain);
    assert!(printed.matches("CP1510").count() == 2 && printed.lines().count() < 40, "{printed}");
}

#[test]
fn redirects_to_files() {
    check(
        "redirects_to_files",
        "\
paths:
  /file: { get: { responses: { '302': { description: There., content: { application/pdf: {} } } } } }
  /declared:
    get:
      responses:
        3XX: { description: There., headers: { location: { required: true } }, content: { text/csv: {} } }
  /json: { get: { responses: { '302': { description: There., content: { application/json: {} } } } } }
  /page: { get: { responses: { '303': { description: There., content: { text/html: {} } } } } }
  /formats: { get: { responses: { '302': { description: There., content: { application/json: {}, text/csv: {} } } } } }
",
    );
}
