//! CP0xxx: reading documents.

crate::code::codes! {
    /// Counterpart reads Swagger 2.0, and OpenAPI 3.0, 3.1 and 3.2. This document has another
    /// version, or it has both `swagger` and `openapi`.
    ///
    /// ```yaml
    /// openapi: 2.0.0
    /// ```
    ///
    /// Version 2.0 has a property of its own:
    ///
    /// ```yaml
    /// swagger: "2.0"
    /// ```
    VERSION = "CP0001" "unsupported version of OpenAPI";
    /// The document does not specify its OpenAPI version, so it cannot be interpreted.
    ///
    /// ```yaml
    /// info: { title: Bundles, version: 1.0.0 }
    /// paths: {}
    /// ```
    ///
    /// Add the version as a string:
    ///
    /// ```yaml
    /// openapi: 3.1.0
    /// info: { title: Bundles, version: 1.0.0 }
    /// paths: {}
    /// ```
    ///
    /// If the file is only a part of a larger document, pass the root document instead.
    ///
    /// Other descriptions of an API, such as AsyncAPI, Swagger 1.2 or a Postman collection, are an
    /// error too, so convert them to OpenAPI first. The same holds for a language such as TypeSpec:
    /// pass the OpenAPI document that its compiler writes.
    NO_VERSION = "CP0002" "missing `openapi` version";
    /// The OpenAPI version must be a string with three numbers.
    ///
    /// ```yaml
    /// openapi: 3.1
    /// ```
    ///
    /// Counterpart accepts the short form, but other tools reject it. Write the full version:
    ///
    /// ```yaml
    /// openapi: 3.1.0
    /// ```
    VERSION_FORM = "CP0003" "incomplete `openapi` version";
    /// A file does not exist, is a folder, or cannot be read.
    ///
    /// ```yaml
    /// $ref: schemas/Bundel.yaml
    /// ```
    ///
    /// Paths in references are relative to the folder of the file that contains the reference:
    ///
    /// ```yaml
    /// $ref: schemas/Bundle.yaml
    /// ```
    ///
    /// A `counterpart.toml` with invalid syntax, an unknown key or a wrong value cannot be read
    /// either.
    FILE = "CP0010" "file cannot be read";
    /// Documents must be encoded as UTF-8. This file contains other bytes: it was probably saved as
    /// UTF-16, or in an 8-bit encoding such as Latin-1.
    ///
    /// Save the file as UTF-8.
    ENCODING = "CP0011" "file is not encoded as UTF-8";
    /// The files of one contract are limited to 10,000 files, 64 MiB and 4,000,000 values, so that
    /// a hostile document cannot exhaust memory.
    ///
    /// Check that the reference names the intended file. If the contract really is that large,
    /// divide it into several.
    LIMIT = "CP0012" "contract exceeds a size limit";
    /// JSON documents must not begin with a byte order mark (RFC 8259, section 8.1).
    ///
    /// Counterpart skips the mark, but other tools reject the file. Save it as UTF-8 without a byte
    /// order mark.
    BYTE_ORDER_MARK = "CP0013" "JSON document begins with a byte order mark";
    /// The file contains only white space and comments.
    ///
    /// The smallest valid document is:
    ///
    /// ```yaml
    /// openapi: 3.1.0
    /// info: { title: My API, version: 0.1.0 }
    /// paths: {}
    /// ```
    EMPTY = "CP0014" "document is empty";
    /// Arrays and objects can be nested up to 512 levels deep.
    ///
    /// Move inner schemas to `components` and refer to them with `$ref`.
    TOO_DEEP = "CP0015" "arrays and objects are nested too deeply";
    /// An object contains the same name twice. Tools disagree about which of the two values they
    /// use.
    ///
    /// ```yaml
    /// properties:
    ///   name: { type: string }
    ///   name: { type: integer }
    /// ```
    ///
    /// Remove or rename one of them:
    ///
    /// ```yaml
    /// properties:
    ///   name: { type: string }
    ///   number: { type: integer }
    /// ```
    ///
    /// Like invalid JSON or YAML, a duplicate name stops the generator. An overlay cannot correct
    /// these, so edit the file.
    DUPLICATE_MEMBER = "CP0016" "duplicate name in an object";
    /// The file contains HTML or XML. This happens if the address of a download leads to a page
    /// that shows the document, to a login form, or to an error.
    ///
    /// Download the document itself. On code hosting sites, that is the link to the raw file.
    /// Swagger UI has the address below the title of the API.
    MARKUP = "CP0017" "file is HTML or XML";
    /// The document is not valid JSON (RFC 8259).
    ///
    /// ```json
    /// { "openapi": "3.1.0", }
    /// ```
    ///
    /// Frequent causes are a comma before a closing brace, comments, single quotes, and truncated
    /// files:
    ///
    /// ```json
    /// { "openapi": "3.1.0" }
    /// ```
    ///
    /// Comments and trailing commas are allowed in YAML: rename the file to `.yaml` to keep them.
    JSON_SYNTAX = "CP0020" "invalid JSON";
    /// A JSON string contains an unescaped control character, or one half of a surrogate pair.
    ///
    /// ```json
    /// { "title": "\ud83d" }
    /// ```
    ///
    /// Write the character itself, or both halves of the pair. A line break is `\n`, a tab is `\t`.
    ///
    /// ```json
    /// { "title": "\ud83d\ude00" }
    /// ```
    JSON_STRING = "CP0021" "invalid character in a JSON string";
    /// The document is not valid YAML 1.2.
    ///
    /// ```yaml
    /// description: Note: this needs quotes
    /// ```
    ///
    /// Frequent causes are a colon followed by a space in an unquoted value, tabs as indentation,
    /// entries of one object in different columns, and unquoted values that begin with `@` or a
    /// backtick. Quote the value, or write it as a block with `|`:
    ///
    /// ```yaml
    /// description: "Note: this needs quotes"
    /// ```
    YAML_SYNTAX = "CP0030" "invalid YAML";
    /// A YAML alias (`*name`) repeats the value of an anchor (`&name`) that comes earlier in the
    /// same file. This anchor is missing, comes later, or marks a value that contains the alias
    /// itself.
    ///
    /// ```yaml
    /// maximum: *limit
    /// ```
    ///
    /// Define the anchor first, or use `$ref`:
    ///
    /// ```yaml
    /// minimum: &limit 10
    /// maximum: *limit
    /// ```
    YAML_ALIAS = "CP0031" "undefined YAML alias";
    /// Aliases that contain other aliases multiply: a few lines can expand to billions of values. A
    /// document can add up to 500,000 values in this way.
    ///
    /// Use `$ref` for values that are needed in many places.
    ALIAS_EXPANSION = "CP0032" "YAML aliases expand to too many values";
    /// Only the tags `!!str`, `!!int`, `!!float`, `!!bool`, `!!null`, `!!map` and `!!seq` are
    /// supported, each before a value of that type.
    ///
    /// ```yaml
    /// Pet: !include pet.yaml
    /// ```
    ///
    /// Use a reference to include another file:
    ///
    /// ```yaml
    /// Pet: { $ref: pet.yaml }
    /// ```
    YAML_TAG = "CP0033" "unsupported YAML tag";
    /// YAML allows arrays and objects as names of object entries. JSON does not, and neither does
    /// OpenAPI.
    ///
    /// ```yaml
    /// {id}: { type: string }
    /// ```
    ///
    /// Here, YAML reads `{id}` as an object. Quote the name:
    ///
    /// ```yaml
    /// "{id}": { type: string }
    /// ```
    YAML_NAME = "CP0034" "name of an object entry is not a string";
    /// A file must contain one YAML document. Only the first one is read. Empty ones, as after a
    /// last line `---`, do not count.
    ///
    /// ```yaml
    /// openapi: 3.1.0
    /// ---
    /// openapi: 3.1.0
    /// ```
    ///
    /// Move each document to a file of its own.
    SEVERAL_DOCUMENTS = "CP0035" "file contains several YAML documents";
    /// The merge key `<<` copies the entries of other objects. Its value must be an object, or an
    /// array of objects.
    ///
    /// ```yaml
    /// <<: [1, 2]
    /// ```
    ///
    /// Use an alias of an object. To define an entry that is named `<<`, quote the name.
    ///
    /// ```yaml
    /// <<: *defaults
    /// ```
    MERGE_KEY = "CP0036" "merge key `<<` expects an object";
    /// `.inf` and `.nan` are valid numbers in YAML but not in JSON, so no request or response can
    /// contain them.
    ///
    /// ```yaml
    /// maximum: .inf
    /// ```
    ///
    /// Remove the limit, or write a finite number. Quote the value if it is meant as a string.
    YAML_NUMBER = "CP0037" "number is not finite";
    /// An extension for another tool has YAML that JSON cannot express: a tag, a number that is not
    /// finite, or a name that is no string. The contract does not depend on that extension.
    ///
    /// ```yaml
    /// x-amazon-apigateway-integration:
    ///   credentials: !GetAtt Role.Arn
    /// ```
    ///
    /// The `openapi.json` of a crate or a mock has the value without its tag, `null` for the
    /// number, and no entry for the name. Give the other tool the original file, and accept this
    /// warning.
    YAML_IN_EXTENSION = "CP0038" "an extension has YAML that JSON cannot express";
    /// A file that `--overlay` names must have the format OpenAPI Overlay 1.0 or 1.1. Each action
    /// has a `target`, and one of `update`, `copy` and `remove: true`.
    ///
    /// ```yaml
    /// overlay: 1.0.0
    /// info: { title: Corrections, version: 1.0.0 }
    /// actions:
    ///   - { target: "$.paths['/pets'].get", update: { operationId: listPets } }
    /// ```
    ///
    /// Targets are JSONPath (RFC 9535), without slices and functions.
    OVERLAY = "CP0040" "invalid overlay";
    /// The `target` of an action selects nothing, so the action has no effect. The path may be
    /// misspelt, or the document may have changed. Overlays apply to the root document, and do not
    /// follow references.
    ///
    /// ```yaml
    /// { target: $.info.description, update: All about pets. }
    /// ```
    ///
    /// To add a property, update the object that gets it:
    ///
    /// ```yaml
    /// { target: $.info, update: { description: All about pets. } }
    /// ```
    OVERLAY_TARGET = "CP0041" "target of an overlay selects nothing";
    /// A JSONPath filter compares a query that can select several values, which RFC 9535 doesn't
    /// allow. Only the first value is compared, so this action misses an operation that has the
    /// tags `[jobs, admin]`:
    ///
    /// ```yaml
    /// { target: "$.paths.*[?@.tags[*] == 'admin']", remove: true }
    /// ```
    ///
    /// Use a nested filter to compare every value:
    ///
    /// ```yaml
    /// { target: "$.paths.*[?@.tags[?@ == 'admin']]", remove: true }
    /// ```
    ///
    /// If you do mean the first value, write `@.tags[0]`.
    OVERLAY_COMPARISON = "CP0042" "overlay compares only the first of several values";
    /// Swagger 2.0 is converted to OpenAPI 3.0, which cannot express all formats of arrays:
    ///
    /// - `tsv`;
    /// - `ssv`, `pipes` and `multi` in a path or a header field;
    /// - all formats except `multi` in `multipart/form-data`, including the default `csv`;
    /// - arrays inside arrays.
    ///
    /// ```yaml
    /// { name: ids, in: query, type: array, items: { type: string }, collectionFormat: tsv }
    /// ```
    ///
    /// Such an array becomes a string, which your code joins or splits. If the server accepts
    /// another format, write that:
    ///
    /// ```yaml
    /// { name: ids, in: query, type: array, items: { type: string }, collectionFormat: multi }
    /// ```
    COLLECTION_FORMAT = "CP0050" "format of an array cannot be converted";
    /// The conversion of Swagger 2.0 to OpenAPI 3.0 leaves out these parts:
    ///
    /// - parameters `in: body` or `in: formData` of an operation that already has a parameter
    ///   `in: body`;
    /// - `schemes` of an operation, since a client has one base URL;
    /// - the operations under `x-ms-paths`, before the interface `v4`;
    /// - invalid values of properties that OpenAPI 3.0 lacks, such as `host: 5`.
    ///
    /// ```yaml
    /// parameters:
    ///   - { name: pet, in: body, schema: { type: object } }
    ///   - { name: photo, in: formData, type: file }
    /// ```
    ///
    /// A request has one body. Describe it with one parameter `in: body`, or only with parameters
    /// `in: formData`.
    NOT_CONVERTED = "CP0051" "part of a Swagger document is ignored";
    /// Without `schemes`, a Swagger 2.0 document has the scheme of the URL from which it was
    /// downloaded. A file has no such URL, so Counterpart assumes `https` for the address of the
    /// server.
    ///
    /// ```yaml
    /// host: api.example.com
    /// ```
    ///
    /// Add the scheme:
    ///
    /// ```yaml
    /// host: api.example.com
    /// schemes: [https]
    /// ```
    NO_SCHEME = "CP0052" "scheme of the server is unknown";
}
