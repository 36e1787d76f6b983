//! Settings and options give the output that progenitor gives when it is called directly.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use counterpart_progenitor::{
    CrateVers, GenerationSettings, HooksMode, InterfaceStyle, Output, ProgenitorOptions, Request,
    TagStyle, TypeImpl, TypePatch, UnknownPolicy, document,
};
use openapiv3::OpenAPI;
use progenitor::Generator;
use serde_json::{Value, json};

use crate::support::samples;

fn shop() -> Value {
    let foreign = |name: &str| {
        let extension =
            json!({ "crate": name, "version": "1.0.0", "path": format!("{name}::Thing") });
        json!({ "type": "string", "x-rust-type": extension })
    };
    let order =
        json!({ "application/json": { "schema": { "$ref": "#/components/schemas/Order" } } });
    let responses = json!({ "200": { "description": "", "content": order } });
    json!({
        "openapi": "3.0.3",
        "info": { "title": "Shop", "version": "1" },
        "paths": { "/order": { "get": { "operationId": "getOrder", "tags": ["orders"], "responses": responses } } },
        "components": { "schemas": {
            "Sku": { "type": "string" },
            "Order": { "type": "object", "properties": {
                "sku": { "$ref": "#/components/schemas/Sku" },
                "total": { "type": "string", "format": "money" },
                "notes": { "type": "object", "additionalProperties": { "type": "string" } },
                "known": foreign("known"),
                "unknown": foreign("unknown"),
            } },
        } },
    })
}

/// The client, the CLI and the mocks of progenitor itself.
fn expected(document: &OpenAPI, settings: &GenerationSettings, path: &str) -> [String; 3] {
    let new = || Generator::new(settings);
    [new().generate_tokens(document), new().cli(document, path), new().httpmock(document, path)]
        .map(|tokens| prettyplease::unparse(&syn::parse2(tokens.unwrap()).unwrap()))
}

fn texts(output: Output) -> [String; 3] {
    [output.client.text, output.cli.unwrap().text, output.httpmock.unwrap().text]
}

fn all_settings() -> GenerationSettings {
    let mut patch = TypePatch::default();
    patch.with_rename("Purchase").with_derive("PartialEq").with_attr("#[must_use]");
    let money = serde_json::from_value(json!({ "type": "string", "format": "money" })).unwrap();
    let mut settings = GenerationSettings::new();
    settings
        .with_interface(InterfaceStyle::Builder)
        .with_tag(TagStyle::Separate)
        .with_hooks(HooksMode::Expected);
    settings.with_inner_type("a::State".parse().unwrap()).with_timeout(7).with_cli_bounds("Send");
    settings
        .with_pre_hook("a::one".parse().unwrap())
        .with_pre_hook_async("a::two".parse().unwrap());
    settings
        .with_post_hook("|_, _| ()".parse().unwrap())
        .with_post_hook_async("a::four".parse().unwrap());
    settings
        .with_map_type("a::Map")
        .with_patch("Order", &patch)
        .with_derive("schemars::JsonSchema");
    settings.with_replacement("Sku", "a::Sku", [TypeImpl::Display].into_iter());
    settings.with_conversion(money, "a::Money", [TypeImpl::FromStr].into_iter());
    settings.with_unknown_crates(UnknownPolicy::Allow).with_crate(
        "known",
        CrateVers::Any,
        Some(&"mine".to_owned()),
    );
    settings
}

#[test]
fn each_setting_has_an_option() {
    let options = json!({
        "cli": true, "httpmock": true, "cli-bounds": ["Send"], "client-path": "sdk",
        "tags": "separate", "hooks": "expected", "inner-type": "a::State", "timeout": 7, "map-type": "a::Map",
        "pre-hook": "a::one", "pre-hook-async": "a::two", "post-hook": "|_, _| ()", "post-hook-async": "a::four",
        "patch": { "Order": { "rename": "Purchase", "derives": ["PartialEq"], "attributes": ["#[must_use]"] } },
        "replace": { "Sku": { "type": "a::Sku", "impls": ["Display"] } },
        "convert": [{ "schema": { "type": "string", "format": "money" }, "type": "a::Money", "impls": ["FromStr"] }],
        "unknown-crates": "allow", "crates": { "mine": "known@*" },
    });
    let contract = samples::bare();
    let text = shop().to_string();
    let expected = expected(&serde_json::from_str(&text).unwrap(), &all_settings(), "sdk");
    for part in
        ["::mine::Thing", "::unknown::Thing", "a::Money", "a::Sku", "a::Map<", "struct Purchase"]
    {
        assert!(expected[0].contains(part), "{part}");
    }

    let request = |style| Request::new(&contract, Some(&text), style);
    let by_options =
        request(InterfaceStyle::Builder).options(serde_json::from_value(options).unwrap());
    assert_eq!(texts(by_options.generate().unwrap()), expected);
    let additions = ProgenitorOptions::new().cli().httpmock().client_path("sdk");
    let by_settings =
        request(InterfaceStyle::Positional).settings(all_settings()).options(additions);
    assert_eq!(texts(by_settings.generate().unwrap()), expected);
}

#[test]
fn an_adapted_document_has_a_cli_and_mocks() {
    let mut settings = GenerationSettings::new();
    settings.with_interface(InterfaceStyle::Builder).with_derive("schemars::JsonSchema");
    for contract in samples::all() {
        let options = ProgenitorOptions::new().cli().httpmock();
        let output = Request::new(&contract, None, InterfaceStyle::Builder)
            .options(options)
            .generate()
            .unwrap();
        assert!(!output.is_exact);
        assert_eq!(texts(output), expected(&document(&contract).document, &settings, "crate"));
    }
}

#[test]
fn wrong_settings_neither_panic_nor_skip_operations() {
    let mistakes: [fn(&mut GenerationSettings) -> &mut GenerationSettings; 5] = [
        |settings| settings.with_map_type("a map"),
        |settings| settings.with_derive("a::"),
        |settings| settings.with_tag(TagStyle::Separate),
        |settings| settings.with_replacement("Sku", "a sku", std::iter::empty()),
        |settings| settings.with_patch("Sku", TypePatch::default().with_rename("Order")),
    ];
    let contract = samples::bare();
    let text = shop().to_string();
    for mistake in mistakes {
        let mut settings = GenerationSettings::new();
        mistake(&mut settings);
        let result = Request::new(&contract, Some(&text), InterfaceStyle::Positional)
            .settings(settings)
            .generate();
        assert!(result.unwrap_err().starts_with("progenitor fails with these settings"));
    }
}
