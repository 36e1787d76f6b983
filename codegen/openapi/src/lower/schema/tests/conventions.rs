//! Keywords in the places where frameworks write them.

use super::{check, lower, lower_30, lower_for_progenitor};

const SECRETS: &str = "
    Secret: { type: string, format: password, writeOnly: true }
    Tree: { anyOf: [{ $ref: '#/components/schemas/Secret' }, { type: array, items: { $ref: '#/components/schemas/Tree' } }] }
    Response:
      properties:
        optional: { anyOf: [&secret { type: string, writeOnly: true }, { type: 'null' }] }
        referenced: { oneOf: [{ type: 'null' }, { $ref: '#/components/schemas/Secret' }] }
        list: { anyOf: [{ type: array, items: *secret }, { const: null }] }
        map: { type: object, additionalProperties: { anyOf: [*secret, { type: 'null' }] } }
        patterned: { type: object, patternProperties: { '^a': *secret }, additionalProperties: false }
        keys: { type: object, propertyNames: *secret, additionalProperties: { type: integer } }
        pair: { type: array, prefixItems: [*secret, *secret], maxItems: 2 }
        tree: { $ref: '#/components/schemas/Tree' }
        holder: { properties: { name: { type: string }, inner: *secret } }
        mixedUnion: { anyOf: [*secret, { type: integer }] }
        mixedPair: { type: array, prefixItems: [{ type: string }, *secret], maxItems: 2 }
";

#[test]
fn write_only_on_all_that_a_property_holds() {
    check!("write_only_inside", lower(SECRETS));
}

#[test]
fn one_way_properties_in_openapi_30() {
    let schemas = "
        Text: { type: string }
        Secret: { type: string, writeOnly: true }
        Hidden: { $ref: '#/components/schemas/Text', writeOnly: true }
        User:
          required: [id]
          properties:
            id: { $ref: '#/components/schemas/Text', readOnly: true }
            beside: { $ref: '#/components/schemas/Text', writeOnly: true }
            chained: { $ref: '#/components/schemas/Hidden' }
            wrapped: { allOf: [{ $ref: '#/components/schemas/Text' }], writeOnly: true }
            single: { oneOf: [{ $ref: '#/components/schemas/Secret' }], nullable: true }
            bareNull: { oneOf: [{ nullable: true }, { $ref: '#/components/schemas/Secret' }] }
            listedNull: { anyOf: [{ $ref: '#/components/schemas/Secret' }, { type: object, nullable: true, enum: [null] }] }
            items: { type: array, items: { $ref: '#/components/schemas/Text', writeOnly: true } }
            plain: { $ref: '#/components/schemas/Text' }
    ";
    check!("one_way_of_30", lower_30(schemas));
}

const NUMBERS: &str = "
    Price: { type: number, format: float }
    Values:
      properties:
        amount: { type: number, format: float }
        embedding: { type: array, items: { type: [number, 'null'], format: float } }
        prices: { type: array, items: { $ref: '#/components/schemas/Price' } }
        id: { type: number, format: int64 }
        size: { type: number, format: uint64, maximum: 9 }
        port: { type: string, format: int-or-string }
        either: { format: int-or-string, oneOf: [{ type: integer }, { type: string }] }
        variant: { oneOf: [{ type: string, format: int-or-string }, { type: integer }] }
";

#[test]
fn numbers_keep_their_digits_and_their_kind() {
    check!("number_formats", lower(NUMBERS));
}

#[test]
fn an_integer_format_applies_to_a_number_in_all_of() {
    let schemas = "
        Number: { type: number }
        Values:
          properties:
            beside: { allOf: [{ type: number }], format: int64 }
            inside: { allOf: [{ type: number }, { format: uint64 }] }
            referenced: { allOf: [{ $ref: '#/components/schemas/Number' }], format: int64 }
    ";
    let lowered = lower(schemas);
    for line in ["Number: alias f64", "beside?: i64", "inside?: u64", "referenced?: i64"] {
        assert!(lowered.contains(line), "{line}\n{lowered}");
    }
}

#[test]
fn int_or_string_takes_the_keywords_of_both_types() {
    let lowered = lower("Port: { type: string, format: int-or-string, pattern: '^a', minimum: 1 }");
    assert!(!lowered.contains("CP1108") && lowered.contains("Integer: "), "{lowered}");
}

#[test]
fn progenitor_reads_them_literally() {
    let lowered = lower_for_progenitor(NUMBERS);
    for field in ["amount?: f32", "id?: f64", "port?: string"] {
        assert!(lowered.contains(field), "{field}\n{lowered}");
    }
}

#[test]
fn a_property_that_only_a_check_declares() {
    let schemas = "
        Payment:
          properties: { by: { enum: [cash, bank] }, iBan: { type: string } }
          if: &bank { properties: { by: { const: bank } } }
          then:
            required: [iban]
            properties:
              i-ban: { type: string }
              pin: { type: string, format: password, writeOnly: true }
              login: { properties: { password: { writeOnly: true } } }
        Mapped: { properties: { by: {} }, additionalProperties: true, if: *bank, then: { required: [iban] } }
        Closed: { properties: { by: {} }, additionalProperties: false, if: *bank, then: { required: [iban] } }
        Unevaluated: { properties: { by: {} }, unevaluatedProperties: false, if: *bank, then: { properties: { iban: {} } } }
        Twins:
          properties: { a: &twin { properties: { x: {} } }, b: *twin }
          dependentSchemas: { a: { properties: { b: { required: [y] } } } }
    ";
    check!("checked_properties", lower(schemas));
}
