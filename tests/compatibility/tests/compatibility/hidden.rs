//! Items that have a successor are hidden from rustdoc, and so from the comparison of the public
//! API before a release. They keep their paths, signatures and results.

use std::path::{Path, PathBuf};

use counterpart::client::{ClientOptions, RetryPolicy};
use counterpart_build::{LoadedDocument, Product, Project, Settings, Stage};
use counterpart_conform::http::{self as conform, Document};
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::{Disk, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_emit::{Enums, File, Interface, Layout, Options, Sides};
use counterpart_mock::Mock;
use counterpart_model::Contract;

const DOCUMENT: &str = "
openapi: 3.1.0
info: { title: Jars, version: 1.0.0 }
paths:
  /jars:
    get:
      operationId: list_jars_jars_get
      servers: [{ url: 'https://jars.example' }]
      responses:
        '200': { description: Jars., content: { application/json: { schema: { $ref: '#/components/schemas/Jar' } } } }
    delete:
      operationId: remove
      parameters: [{ name: a, in: cookie, style: cookie, schema: { type: string } }]
      responses: { '204': { description: Done. } }
webhooks:
  filled: { post: { responses: { '204': { description: Done. } } } }
components:
  schemas:
    Jar: { type: object, properties: { size: { type: integer } } }
";

const OVERLAY: &str = "
overlay: 1.0.0
info: { title: Rename, version: 1.0.0 }
actions: [{ target: $.info, update: { title: Pots } }]
";

/// A folder with the document, and the list with its overlay.
fn files() -> (tempfile::TempDir, PathBuf, Vec<PathBuf>) {
    let folder = tempfile::tempdir().unwrap();
    let document = folder.path().join("jars.yaml");
    let overlay = folder.path().join("overlay.yaml");
    std::fs::write(&document, DOCUMENT).unwrap();
    std::fs::write(&overlay, OVERLAY).unwrap();
    (folder, document, vec![overlay])
}

/// Lowers the document with options, or with the function that takes none.
fn lower(choose: Option<fn(&mut counterpart_openapi::Options)>) -> Contract {
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let read = |_: &Path| Ok(DOCUMENT.replace("3.1.0", "3.2.0").into_bytes());
    let workspace =
        Workspace::load("jars.yaml".as_ref(), &read, &mut sources, &mut diagnostics).unwrap();
    let resolver =
        Resolver::new(&workspace, Version::of(workspace.root(), &mut diagnostics).unwrap());
    let settings = counterpart_openapi::Settings { name: "jars".to_owned(), version: None };

    let Some(choose) = choose else {
        return counterpart_openapi::lower(&resolver, &settings).0.unwrap().contract;
    };
    let mut options = counterpart_openapi::Options::default();
    choose(&mut options);
    counterpart_openapi::lower::lower_with_options(&resolver, &settings, &options)
        .0
        .unwrap()
        .contract
}

#[test]
fn each_flag_of_lowering_has_its_own_effect() {
    // The name of the first operation, and the numbers of its servers, of operations and of
    // webhooks.
    let outline = |contract: Contract| {
        let first = &contract.operations[0];
        let counts =
            [first.servers.len(), contract.operations.len(), contract.webhooks.operations.len()];
        (first.names.method.clone(), counts)
    };
    let long = || "list_jars_jars_get".to_owned();
    assert_eq!(outline(lower(None)), (long(), [0, 1, 0]));
    assert_eq!(
        outline(lower(Some(|it| it.knows_frameworks = true))),
        ("list_jars".to_owned(), [0, 1, 0])
    );
    assert_eq!(outline(lower(Some(|it| it.has_webhooks = true))), (long(), [0, 1, 1]));
    assert_eq!(outline(lower(Some(|it| it.holds_all_values = true))), (long(), [0, 2, 0]));
    assert_eq!(outline(lower(Some(|it| it.is_v3 = true))), (long(), [1, 2, 0]));
}

#[test]
fn the_short_functions_of_the_emitter_have_the_default_interface() {
    let contract = lower(None);
    let options = Options {
        layout: Layout::Modules,
        sides: Sides::Both,
        enums: Enums::Closed,
        command: "test".to_owned(),
        source: "jars.yaml".to_owned(),
        evolution: None,
    };
    let present = counterpart_emit::emit_with_settings(&contract, &options, &Default::default());
    assert_eq!(counterpart_emit::emit(&contract, &options), present);

    let types = counterpart_emit::emit_types(&contract, "Header.");
    assert!(types[0].text.contains("#[cfg(feature = \"serde\")]"), "{}", types[0].text);
}

#[test]
fn each_way_to_read_a_document_applies_what_it_is_given() {
    let (_folder, path, overlays) = files();
    let plain = [
        Document::read(&path).unwrap().contract,
        Document::parse(DOCUMENT).unwrap().contract,
        Document::read_with_hints(&path).unwrap().0.contract,
    ];
    assert_eq!(plain.map(|contract| contract.title), ["Jars"; 3]);
    let overlaid = [
        Document::read_with_overlays(&path, &overlays).unwrap().0.contract,
        Document::read_with_includes(&path, &[], &overlays).unwrap().0.contract,
        LoadedDocument::read(&path, &overlays, &Disk).unwrap().contract,
        LoadedDocument::read_with_includes(&path, &[], &overlays, &Disk).unwrap().contract,
    ];
    assert_eq!(overlaid.map(|contract| contract.title), ["Pots"; 4]);

    let missing = [PathBuf::from("missing.yaml")];
    assert!(Mock::read(&path).is_ok());
    assert!(Mock::read_with_overlays(&path, &missing).is_err_and(|it| it.contains("missing.yaml")));
    assert!(Mock::read_with_includes(&path, &missing, &[]).is_err_and(|it| it.contains("`-I`")));
}

#[test]
fn settings_still_select_the_interface() {
    let (_folder, path, _) = files();
    let settings = Settings::new(path);
    let has_webhooks =
        |product: Product| product.files.iter().any(|file| file.path.contains("webhooks"));
    assert!(!has_webhooks(counterpart_build::generate(&settings, &mut |_| ())));
    assert!(has_webhooks(counterpart_build::generate_with_interface(
        &settings,
        Interface::V2,
        &mut |_| ()
    )));
}

#[test]
fn a_token_policy_keeps_its_fields() {
    use counterpart_oidc::verification::{MAX_LENGTH, Policy, TokenType};

    let policy = Policy {
        issuer: "issuer".to_owned(),
        issuer_aliases: Vec::new(),
        audience: "shop".to_owned(),
        client_id_as_audience: false,
        token_type: TokenType::Any,
        required_claims: Vec::new(),
        max_length: MAX_LENGTH,
    };
    assert_eq!(format!("{policy:?}"), format!("{:?}", Policy::new("issuer", "shop")));
}

#[test]
fn a_retry_policy_keeps_its_defaults_and_its_field() {
    let mut options = ClientOptions::default();
    assert_eq!(options.retry_policy, None);
    options.retry_policy = Some(RetryPolicy::default());
    let first_delay = std::time::Duration::from_millis(200);
    assert_eq!(options.retry_policy, Some(RetryPolicy { max_attempts: 3, first_delay }));
}

#[test]
fn each_function_that_reads_yaml_accepts_only_what_its_name_says() {
    use counterpart_yaml::{read, read_with_aliases, read_with_aliases_and_tags, read_with_tags};

    let accepted = |text: &str| {
        let [mut plain, mut aliases, mut tags, mut both] = [const { Vec::new() }; 4];
        read(text, &mut plain);
        read_with_aliases(text, &mut aliases);
        read_with_tags(text, &mut Vec::new(), &mut tags);
        read_with_aliases_and_tags(text, &mut Vec::new(), &mut both);
        [plain, aliases, tags, both].map(|problems| problems.is_empty())
    };
    assert_eq!(accepted("a: &one 1\nb: *one\n"), [false, true, false, true]);
    assert_eq!(accepted("a: !env HOME\n"), [false, false, true, true]);
}

#[test]
fn a_client_of_reqwest_that_is_used_as_it_is_may_send_a_request_again() {
    use counterpart::client::{MiddlewareTransport, ReqwestTransport, Transport};
    use counterpart::webhooks::Subscriber;

    let url = "http://jars.example";
    let client = reqwest::Client::new();
    assert!(ReqwestTransport::with_client(client.clone(), url).may_send_again());
    assert!(MiddlewareTransport::with_client(client.clone().into(), url).may_send_again());
    assert!(Subscriber::with_client(client, url).may_send_again());
    assert!(!ReqwestTransport::new(url).may_send_again());
}

// The others only have to keep their signatures. Frozen programs and crates use the runtime's
// macros, `Pages`, `Paging`, `Polling` and the tables of servers.
const _: fn(PathBuf) = counterpart_build::compile;
const _: fn(&Project, &str) -> Product = counterpart_build::generate_proto;
const _: fn(&Project, &str, Interface) -> Product =
    counterpart_build::generate_proto_with_interface;
const _: fn(&Settings, counterpart_build::InterfaceStyle, &mut dyn FnMut(Stage)) -> Product =
    counterpart_build::generate_progenitor_client;
const _: fn(counterpart_emit::rpc::Input<'_>, &mut Diagnostics) -> Vec<File> =
    counterpart_emit::rpc::emit;
const _: fn(&counterpart_crd::Model, &Options, Interface, &mut Diagnostics) -> Vec<File> =
    counterpart_crd::emit;
const _: fn(&counterpart_crd::Request, &mut Sources, &mut Diagnostics) -> Vec<File> =
    counterpart_crd::generate;
const _: fn(
    &conform::Client,
    &Document,
    &conform::Options,
    &mut conform::Report,
) -> Result<(), conform::SendError> = conform::check_server;
const _: fn(counterpart::Value<'_>) -> Option<String> = <String as counterpart::Decode>::decode;
const _: fn(&String, &mut counterpart::Writer) = <String as counterpart::Encode>::encode;

/// The short forms of the systems' functions.
#[expect(dead_code, reason = "they only have to compile")]
mod systems {
    use std::process::ExitCode;

    use counterpart_identity::{ExpectedClaims, KeySource, PrincipalTypeClaim, TokenVerifier};
    use counterpart_plugin_sdk as plugin;

    async fn hub(
        provider: counterpart_provider::Provider,
        listener: tokio::net::TcpListener,
        settings: counterpart_hub::Settings,
    ) -> Result<(), counterpart_provider::Error> {
        let _: Option<counterpart_hub::RunningServer> = counterpart_hub::start(settings).await.ok();
        provider.bootstrap(|_kind: &str, _name: &str| ()).await?;
        provider.serve(listener, axum::Router::new(), Some("url"), std::future::pending()).await
    }

    async fn plugin<P: plugin::Provider + Clone>(
        provider: P,
        phases: impl plugin::deploy::Deploy + Clone,
    ) -> [ExitCode; 2] {
        plugin::testing::TestPlugin::in_process(provider.clone()).await;
        plugin::testing::TestPlugin::in_process_with_deploy(provider.clone(), phases.clone()).await;
        [plugin::serve::<P>(provider.clone()), plugin::serve_with_deploy::<P>(provider, phases)]
    }

    async fn provisioner(
        flags: counterpart_provisioner_starter::ServerFlags,
        service: counterpart::server::Service,
        run: &counterpart_provisioner_kit::Run,
    ) -> (Option<ExitCode>, Result<u8, String>) {
        (flags.serve(service).await.ok(), counterpart_provisioner_kit::check(run))
    }

    async fn bundles(
        settings: counterpart_server::Settings,
    ) -> Option<counterpart_server::RunningServer> {
        counterpart_server::start(settings).await.ok()
    }

    fn verifiers(keys: KeySource, claims: ExpectedClaims) -> [Option<TokenVerifier>; 2] {
        [
            TokenVerifier::open(keys.clone(), claims.clone()).ok(),
            TokenVerifier::open_for(keys, claims, PrincipalTypeClaim::Required).ok(),
        ]
    }
}

/// A new name at the root of the model must not clash with those of the crates that use it.
mod globs {
    use counterpart_conform::http::*;
    use counterpart_model::*;

    const _: Option<(Difference, Contract)> = None;
    const _: () = {
        use counterpart_openapi::lower::{lower, lower_with_patterns};
        let _ = (lower, lower_with_patterns);
    };
}
