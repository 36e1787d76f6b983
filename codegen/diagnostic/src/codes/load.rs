//! CP0xxx: reading documents.

crate::code::codes! {
    /// Counterpart supports Swagger 2.0 and OpenAPI 3.0, 3.1 and 3.2. This document uses a
    /// different version, or specifies both `swagger` and `openapi`.
    ///
    /// ```yaml
    /// openapi: 2.0.0
    /// ```
    ///
    /// For version 2.0, use the `swagger` property:
    ///
    /// ```yaml
    /// swagger: "2.0"
    /// ```
    VERSION = "CP0001" "unsupported OpenAPI version" Plain;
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
    /// If the file is part of a larger document, pass the root document instead.
    ///
    /// Other API formats, such as AsyncAPI, Swagger 1.2 and Postman collections, also cause this
    /// error. Convert them to OpenAPI first. If you use a language such as TypeSpec, pass the
    /// OpenAPI document that its compiler emits.
    NO_VERSION = "CP0002" "missing `openapi` version" Plain;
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
    VERSION_FORM = "CP0003" "incomplete `openapi` version" Plain;
    /// A file doesn't exist, is a directory, or can't be read.
    ///
    /// ```yaml
    /// $ref: schemas/Bundel.yaml
    /// ```
    ///
    /// A reference's path is relative to the directory of the file it appears in:
    ///
    /// ```yaml
    /// $ref: schemas/Bundle.yaml
    /// ```
    ///
    /// This error is also reported if `counterpart.toml` has a syntax error, an unknown key or an
    /// invalid value.
    FILE = "CP0010" "file cannot be read" Plain;
    /// The file is neither UTF-8 nor UTF-16 with a byte order mark. It was probably saved in an
    /// 8-bit encoding such as Latin-1.
    ///
    /// Save the file as UTF-8.
    ENCODING = "CP0011" "file is not encoded as UTF-8" Plain;
    /// A contract is limited to 10,000 files, 64 MiB and 4,000,000 values in total, so that a
    /// malicious document can't exhaust memory.
    ///
    /// Check that the reference points to the right file. If the contract really is that large,
    /// split it into several contracts.
    LIMIT = "CP0012" "contract exceeds a size limit" Plain;
    /// JSON documents must not begin with a byte order mark (RFC 8259, section 8.1).
    ///
    /// Counterpart skips the mark, but other tools reject the file. Save it as UTF-8 without a byte
    /// order mark.
    BYTE_ORDER_MARK = "CP0013" "JSON document begins with a byte order mark" Plain;
    /// The file contains only whitespace and comments.
    ///
    /// The smallest valid document is:
    ///
    /// ```yaml
    /// openapi: 3.1.0
    /// info: { title: My API, version: 0.1.0 }
    /// paths: {}
    /// ```
    EMPTY = "CP0014" "document is empty" Plain;
    /// Arrays and objects can be nested up to 512 levels deep.
    ///
    /// Move inner schemas to `components` and refer to them with `$ref`.
    TOO_DEEP = "CP0015" "arrays and objects are nested too deeply" Plain;
    /// An object contains the same key twice. Tools disagree about which value wins.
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
    /// Like a JSON or YAML syntax error, a duplicate key stops the generator. Overlays can't fix
    /// these errors, so edit the file itself.
    DUPLICATE_MEMBER = "CP0016" "duplicate name in an object" Plain;
    /// The file contains HTML or XML. This usually means that the download URL pointed to a
    /// document viewer, a login form or an error page.
    ///
    /// Download the document itself. On code hosting sites, use the link to the raw file. Swagger
    /// UI shows the URL under the API's title.
    MARKUP = "CP0017" "file is HTML or XML" Plain;
    /// The document is not valid JSON (RFC 8259).
    ///
    /// ```json
    /// { "openapi": "3.1.0", }
    /// ```
    ///
    /// Common causes are trailing commas, comments, single quotes and truncated files. Here, remove
    /// the comma:
    ///
    /// ```json
    /// { "openapi": "3.1.0" }
    /// ```
    ///
    /// Comments and trailing commas are allowed in YAML: rename the file to `.yaml` to keep them.
    JSON_SYNTAX = "CP0020" "invalid JSON" Plain;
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
    JSON_STRING = "CP0021" "invalid character in a JSON string" Plain;
    /// The document is not valid YAML 1.2.
    ///
    /// ```yaml
    /// description: Note: this needs quotes
    /// ```
    ///
    /// Common causes are a colon followed by a space in an unquoted value, tabs used for
    /// indentation, misaligned keys, and unquoted values that start with `@` or a backtick. Quote
    /// the value, or write it as a block with `|`:
    ///
    /// ```yaml
    /// description: "Note: this needs quotes"
    /// ```
    YAML_SYNTAX = "CP0030" "invalid YAML" Plain;
    /// A YAML alias (`*name`) refers to an anchor (`&name`) defined earlier in the same file. Here,
    /// the anchor is missing, is defined later, or marks a value that contains the alias itself.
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
    YAML_ALIAS = "CP0031" "undefined YAML alias" Plain;
    /// Nested aliases grow exponentially, so a few lines can expand to billions of values. Aliases
    /// can add at most 500,000 values to a document, and their text counts toward the contract's
    /// 64 MiB.
    ///
    /// Use `$ref` for values that are needed in many places.
    ALIAS_EXPANSION = "CP0032" "YAML aliases expand to too many values" Plain;
    /// The only supported tags are `!!str`, `!!int`, `!!float`, `!!bool`, `!!null`, `!!map` and
    /// `!!seq`, and the tag must match the value's type.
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
    YAML_TAG = "CP0033" "unsupported YAML tag" Plain;
    /// YAML allows arrays and objects as keys, but JSON and OpenAPI don't.
    ///
    /// ```yaml
    /// {id}: { type: string }
    /// ```
    ///
    /// Here, YAML reads `{id}` as an object. Quote the key:
    ///
    /// ```yaml
    /// "{id}": { type: string }
    /// ```
    YAML_NAME = "CP0034" "object key is not a string" Plain;
    /// A file must contain a single YAML document, and only the first is read. Empty documents,
    /// such as the one after a trailing `---`, don't count.
    ///
    /// ```yaml
    /// openapi: 3.1.0
    /// ---
    /// openapi: 3.1.0
    /// ```
    ///
    /// Move each document to its own file.
    SEVERAL_DOCUMENTS = "CP0035" "file contains several YAML documents" Plain;
    /// The merge key `<<` copies the entries of other objects. Its value must be an object, or an
    /// array of objects.
    ///
    /// ```yaml
    /// <<: [1, 2]
    /// ```
    ///
    /// Use an alias that refers to an object. If you need a key that's literally named `<<`, quote
    /// it.
    ///
    /// ```yaml
    /// <<: *defaults
    /// ```
    MERGE_KEY = "CP0036" "merge key `<<` expects an object" Plain;
    /// `.inf` and `.nan` are valid numbers in YAML but not in JSON, so no request or response can
    /// contain them.
    ///
    /// ```yaml
    /// maximum: .inf
    /// ```
    ///
    /// Remove the limit, or write a finite number. Quote the value if it is meant as a string.
    YAML_NUMBER = "CP0037" "number is not finite" Plain;
    /// Another tool's extension uses YAML that has no JSON equivalent: a tag, a non-finite number
    /// or a non-string key. The contract itself isn't affected.
    ///
    /// ```yaml
    /// x-amazon-apigateway-integration:
    ///   credentials: !GetAtt Role.Arn
    /// ```
    ///
    /// In a crate's or mock's `openapi.json`, tags are stripped, non-finite numbers become `null`,
    /// and entries with non-string keys are dropped. Give the other tool the original file, and
    /// accept this warning.
    YAML_IN_EXTENSION = "CP0038" "an extension has YAML that JSON cannot express" Plain;
    /// A file passed to `--overlay` must be an OpenAPI Overlay 1.0 to 1.2 document. Each action
    /// needs a `target`, plus one of `update`, `copy` or `remove: true`.
    ///
    /// ```yaml
    /// overlay: 1.0.0
    /// info: { title: Corrections, version: 1.0.0 }
    /// actions:
    ///   - { target: "$.paths['/pets'].get", update: { operationId: listPets } }
    /// ```
    ///
    /// Targets use JSONPath (RFC 9535), but slices and functions aren't supported.
    ///
    /// An `update` or `copy` can't replace an object or array with another kind of value, and its
    /// targets must all be of one kind. To replace such a value, `remove` it in an earlier action.
    ///
    /// An `update` appends to `security`, and a caller only has to meet one requirement. So to add
    /// a scope, `remove` the list first. For servers, a scope without an effect is an error.
    OVERLAY = "CP0040" "invalid overlay" Plain;
    /// An action's `target` doesn't match anything, so the action has no effect. The path may be
    /// misspelled, or the document may have changed. Overlays apply to the root document, and don't
    /// follow references.
    ///
    /// ```yaml
    /// { target: $.info.description, update: All about pets. }
    /// ```
    ///
    /// To add a property, target its parent object:
    ///
    /// ```yaml
    /// { target: $.info, update: { description: All about pets. } }
    /// ```
    ///
    /// For servers and SDKs, this is an error unless `accept` lists the code. It's only a warning
    /// if a wildcard or filter after the names matches nothing, and the action doesn't add
    /// `security`, a `gate`, `readOnly` or `writeOnly`.
    OVERLAY_TARGET = "CP0041" "overlay target matches nothing" Plain;
    /// A JSONPath filter compares a query that can select several values, which RFC 9535 doesn't
    /// allow:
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
    OVERLAY_COMPARISON = "CP0042" "overlay compares several values at once" Plain;
    /// An action's `target` lists several names, and the document doesn't have one of them. If a
    /// path was renamed, its operations have lost the action's changes, such as this 404:
    ///
    /// ```yaml
    /// target: "$.paths['/lids/{id}','/pots/{id}'].get"
    /// update: { responses: { '404': { description: Not found. } } }
    /// ```
    ///
    /// Update the name in the target, or remove it from the list. For servers and SDKs, this is an
    /// error unless `accept` lists the code.
    OVERLAY_PATH = "CP0043" "overlay target has a missing name" Plain;
    /// Overlays only change the root document, and don't follow references. This action's `target`
    /// also describes values in another file, or in a path item that `paths` refers to. Those stay
    /// as they are.
    ///
    /// ```yaml
    /// target: "$.paths.*[?@['x-internal'] == true]"   # `/admin` refers to admin.yaml
    /// remove: true
    /// ```
    ///
    /// Make the same edit in that file, or bundle the contract into one file first. For a path item
    /// in `components.pathItems`, add an action that makes the same change there. For servers and
    /// SDKs, this is an error unless `accept` lists the code.
    OVERLAY_OTHER_FILE = "CP0044" "overlay target also matches behind a reference" Plain;
    /// A `description` can refer to a Markdown file, but this file is missing or isn't UTF-8. The
    /// description is left empty.
    ///
    /// ```yaml
    /// description: { $ref: intro.md }
    /// ```
    ///
    /// Correct the path, which is relative to the file that contains the reference.
    DESCRIPTION_FILE = "CP0045" "description file cannot be read" Plain;
    /// A referenced file only joins the contract if it's Markdown for a `description`, or if some
    /// reference finds an OpenAPI definition in it. Any other file could contain secrets, so it's
    /// never bundled or copied.
    ///
    /// ```yaml
    /// description: { $ref: prod.env }
    /// ```
    ///
    /// A definition is an object in which most keys are those that OpenAPI defines for the
    /// reference's position, or a map or list of such objects. Extensions aren't counted, and keys
    /// that are usual in configuration files, such as `name` and `url`, aren't enough on their own.
    /// For a file that is one schema, half of its keys are enough, or `type` and a constraint.
    /// This is an error where a definition is needed, as for a schema.
    ///
    /// Move a description to a Markdown file, and an example into the document.
    UNRELATED_FILE = "CP0046" "referenced file has no definition" Plain;
    /// An overlay has added a property next to a `$ref`, where OpenAPI ignores it. Overlays don't
    /// follow references, so the reference's target stays as it is.
    ///
    /// ```yaml
    /// target: $.components.schemas.User   # `User: { $ref: User.yaml }` in OpenAPI 3.0
    /// update: { properties: { password: { writeOnly: true } } }
    /// ```
    ///
    /// Point the action at the reference's target. If that's in another file, edit the file, or
    /// bundle the contract first. For servers, this is an error unless `accept` lists the code.
    OVERLAY_REFERENCE = "CP0047" "overlay adds a property next to `$ref`" Acceptable;
    /// `publish` and `init` copy a contract's files whole, and generated crates contain its
    /// descriptions. So they refuse a file that git ignores if it's Markdown, or if references only
    /// reach a part of it. They also refuse Markdown from outside the contract's project.
    ///
    /// ```yaml
    /// schema: { $ref: 'settings.yaml#/beta' }   # git ignores `settings.yaml`
    /// ```
    ///
    /// Move what the contract needs to a file that git tracks. If the whole file is public, as
    /// generated descriptions are, add the code to `accept`.
    PRIVATE_FILE = "CP0048" "referenced file may be private" Plain;
    /// Swagger 2.0 is converted to OpenAPI 3.0, which can't express these array formats:
    ///
    /// - `tsv`
    /// - `ssv`, `pipes` and `multi` in a path or header
    /// - anything but `multi` in `multipart/form-data`, including the default, `csv`
    /// - nested arrays
    ///
    /// ```yaml
    /// { name: ids, in: query, type: array, items: { type: string }, collectionFormat: tsv }
    /// ```
    ///
    /// The array becomes a string, which you have to join or split yourself. If the server accepts
    /// a supported format, use that instead:
    ///
    /// ```yaml
    /// { name: ids, in: query, type: array, items: { type: string }, collectionFormat: multi }
    /// ```
    COLLECTION_FORMAT = "CP0050" "array format cannot be converted" Plain;
    /// The following are dropped when converting Swagger 2.0 to OpenAPI 3.0:
    ///
    /// - `in: body` and `in: formData` parameters, if the operation already has an `in: body`
    ///   parameter
    /// - an operation's `schemes`, since a client has a single base URL
    /// - operations under `x-ms-paths`, for progenitor-style clients
    /// - invalid values for properties that don't exist in OpenAPI 3.0, such as `host: 5`
    ///
    /// ```yaml
    /// parameters:
    ///   - { name: pet, in: body, schema: { type: object } }
    ///   - { name: photo, in: formData, type: file }
    /// ```
    ///
    /// A request can only have one body. Use either a single `in: body` parameter or `in: formData`
    /// parameters, but not both.
    NOT_CONVERTED = "CP0051" "part of a Swagger document is ignored" Plain;
    /// If a Swagger 2.0 document omits `schemes`, it defaults to the scheme of the URL it was
    /// downloaded from. A local file has no URL, so Counterpart assumes that the server uses
    /// `https`.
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
    NO_SCHEME = "CP0052" "unknown server URL scheme" Plain;
}
