//! The Helm chart and the Containerfile, and the servers that they describe.

use std::collections::BTreeMap;
use std::fs;

use counterpart_provider_bundles_tests::process::{Caller, Engines, World, bundle, eventually};
use counterpart_test_support::charts::helm::{
    Helm, Installation, Release, documented, items, text, variables,
};
use counterpart_test_support::charts::image::{Image, Process, can_run_containers, write_below};
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;
use counterpart_test_support::root;
use serde_json::{Value, json};

const SERVICE: &str = "server/provider-bundles/service";
const ISSUER: &str = "https://id.example";
const BUNDLES: &str = "/v1/provider-bundles";

fn installation(changes: &Value) -> Installation {
    let mut values = json!({ "image": "server", "database": { "secretName": "database" }, "issuer": { "url": ISSUER } });
    values.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());
    Installation {
        name: "bundles",
        namespace: "platform",
        chart: root().join(SERVICE).join("chart"),
        values,
    }
}

#[test]
fn mistakes_in_values_are_named() {
    let Some(helm) = Helm::find() else { return };
    for (changes, expected) in [
        (json!({ "image": "" }), "set image"),
        (json!({ "database": {} }), "set either database.secretName"),
        (
            json!({ "database": { "secretName": "a", "volumeClaim": "b" } }),
            "set either database.secretName",
        ),
        (json!({ "replicas": 2 }), "several replicas need PostgreSQL and SpiceDB"),
        (json!({ "spicedb": { "url": "https://spicedb:50051" } }), "set both spicedb.url"),
        (json!({ "spicedb": { "ulr": "https://spicedb:50051" } }), "ulr"),
        (json!({ "issuer": { "url": "id.example" } }), "set issuer.url"),
        (json!({ "issuer": { "url": ISSUER, "requiredClaims": ["hd="] } }), "requiredClaims"),
        (json!({ "relationships": ["ada"] }), "relationships"),
    ] {
        let error = helm.render(&installation(&changes)).map(drop).unwrap_err();
        assert!(error.contains(expected), "{expected}: {error}");
    }
}

#[test]
fn the_chart_has_a_value_for_each_setting() {
    let Some(helm) = Helm::find() else { return };
    let authority = "-----BEGIN CERTIFICATE-----\nc";
    let complete = installation(&json!({
        "replicas": 3,
        "database": { "secretName": "a", "authority": authority, "connections": 4 },
        "spicedb": { "url": "https://b", "token": { "secretName": "c" }, "authority": authority, "timeout": "1s" },
        "issuer": {
            "url": ISSUER, "audience": "d", "aliases": ["e"], "tokenType": "at+jwt", "principalTypeClaim": "f",
            "authority": authority, "keys": "{}", "requiredClaims": ["l=m,n", "o=p"],
        },
        "relationships": ["group:g#member@user:h"],
        "cursorKeys": { "secretName": "i" },
        "tracesUrl": "http://j",
        "outboxInterval": "1s",
        "problemTypeBase": "urn:k:",
        "idleTimeout": "75s",
        "headerBytes": 65536,
    }));
    assert_eq!(helm.lint(&complete), Ok(()));
    let release = helm.render(&complete).unwrap();
    let mut expected = documented("counterpart-server", "serve", "COUNTERPART_");
    expected.remove("COUNTERPART_");
    // A shared secret is for development.
    assert!(expected.remove("COUNTERPART_JWT_SECRET_FILE"));
    // Kubernetes stops routing to a terminating pod by itself.
    assert!(expected.remove("COUNTERPART_SHUTDOWN_DELAY"));
    // This opt-in for Cognito goes in `extraEnv`.
    assert!(expected.remove("COUNTERPART_JWT_CLIENT_ID_AS_AUDIENCE"));
    let of_libraries = [
        "OTEL_EXPORTER_OTLP_ENDPOINT",
        "PGSSLMODE",
        "PGSSLROOTCERT",
        "SSL_CERT_DIR",
        "SSL_CERT_FILE",
    ];
    expected.extend(of_libraries.map(str::to_owned));
    assert_eq!(variables(&release), expected);
    let claims = json!({ "name": "COUNTERPART_REQUIRED_CLAIM", "value": "l=m,n\no=p" });
    assert!(items(&release.pod()["containers"][0]["env"]).contains(&claims));

    let strategy =
        |release: &Release| release.find("Deployment").unwrap()["spec"]["strategy"].clone();
    // Helm can only switch back to `Recreate` if it owns every field of `rollingUpdate`.
    let limits = json!({ "maxSurge": "25%", "maxUnavailable": "25%" });
    assert_eq!(strategy(&release), json!({ "type": "RollingUpdate", "rollingUpdate": limits }));
    assert!(release.find("PodDisruptionBudget").is_some());
    let embedded = helm.render(&installation(&json!({}))).unwrap();
    assert_eq!(strategy(&embedded), json!({ "type": "Recreate" }));
}

#[tokio::test(flavor = "multi_thread")]
async fn two_replicas_start_from_the_rendered_settings() {
    let Some(helm) = Helm::find().filter(|_| can_run_containers()) else { return };
    let Some(world) = World::on(Engines::POSTGRES_AND_SPICEDB) else { return };
    let read = |name: &str| fs::read_to_string(world.file(name)).unwrap();
    let database_authority = fs::read_to_string(world.postgres().authority()).unwrap();
    let spicedb = world.spicedb().url();
    let release = helm.render(&installation(&json!({
        "replicas": 2,
        "database": { "secretName": "database", "authority": database_authority },
        "spicedb": {
            "url": spicedb, "token": { "secretName": "spicedb" }, "authority": read("spicedb-authority.pem"),
            "timeout": "25s",
        },
        "relationships": ["platform:plexsphere#auditor@user:oscar", "platform:plexsphere#admin@user:ada"],
        // The issuer does not exist, so tokens are signed with a secret.
        "extraEnv": [{ "name": "COUNTERPART_JWT_SECRET_FILE", "value": "/tokens/secret" }],
        "extraVolumeMounts": [{ "name": "tokens", "mountPath": "/tokens" }],
        "extraVolumes": [{ "name": "tokens", "secret": { "secretName": "tokens" } }],
    })));
    // The authority and the mode have to come from the chart.
    let url = world.database_url().split_once('?').unwrap().0;
    let secrets = json!({
        "database": { "url": url }, "spicedb": { "token": read("spicedb-token") }, "tokens": { "secret": read("secret") },
    });
    let node = Node { world: &world, release: release.unwrap(), secrets };
    let (first, second) = tokio::join!(node.start("first"), node.start("second"));

    let token = world.done(&["token", "--subject", "ada", "--jwt-issuer", ISSUER]);
    let one = first.caller.with_token(token.trim());
    let other = second.caller.with_token(token.trim());
    let id = one.create(BUNDLES, bundle("shop", 1)).await;
    assert_eq!(other.get(&format!("{BUNDLES}/{id}")).await.status, 200);
    let log = read("first.log");
    assert!(!log.contains("WARN") && !log.contains("ERROR"), "{log}");
}

/// Stands in for a node of Kubernetes. Only the address that a container listens on differs from
/// its declaration.
struct Node<'w> {
    world: &'w World,
    release: Release,
    /// The data of Secrets by their names.
    secrets: Value,
}

struct Pod {
    caller: Caller,
    _container: Program,
}

impl Node<'_> {
    async fn start(&self, name: &str) -> Pod {
        let spec = self.release.pod();
        let address = reserve_address();
        let container = &spec["containers"][0];
        let image = Image::read(&root().join(SERVICE).join("Containerfile"), &root());
        let folder = self.world.file(name);
        image.unpack(&folder);
        for mount in items(&container["volumeMounts"]) {
            let volume = items(&spec["volumes"])
                .iter()
                .find(|volume| volume["name"] == mount["name"])
                .unwrap();
            for (file, content) in self.files(volume).as_object().unwrap() {
                write_below(
                    &folder,
                    &format!("{}/{file}", text(&mount["mountPath"])),
                    text(content).as_bytes(),
                );
            }
        }
        let mut variables = self.variables(container, &image);
        let declared = variables.insert("COUNTERPART_LISTEN".to_owned(), address.to_string());
        assert_eq!(declared, Some(format!("0.0.0.0:{}", container["ports"][0]["containerPort"])));
        let arguments = items(&container["args"]).iter().map(|argument| text(argument).to_owned());
        let command_line = image.entrypoint.iter().cloned().chain(arguments).collect();
        let user = spec["securityContext"]["runAsUser"].as_u64().unwrap();

        let path = self.world.file(&format!("{name}.log"));
        let log = fs::File::create(&path).unwrap();
        let mut command = image.command(&Process { root: folder, user, variables, command_line });
        let program = std::cell::RefCell::new(Program::start(
            command.stdout(log.try_clone().unwrap()).stderr(log),
        ));
        let caller = Caller::new(&address.to_string(), self.world.known().clone());
        for probe in ["startupProbe", "livenessProbe", "readinessProbe"] {
            let target = text(&container[probe]["httpGet"]["path"]);
            eventually(probe, async || {
                assert_eq!(
                    program.borrow_mut().try_wait().unwrap(),
                    None,
                    "{}",
                    fs::read_to_string(&path).unwrap()
                );
                caller
                    .send("GET", target, "", &Value::Null)
                    .await
                    .is_ok_and(|answer| answer.status == 200)
            })
            .await;
        }
        Pod { caller, _container: program.into_inner() }
    }

    fn files(&self, volume: &Value) -> &Value {
        match volume["secret"]["secretName"].as_str() {
            Some(secret) => &self.secrets[secret],
            None => &self.release.find("ConfigMap").unwrap()["data"],
        }
    }

    fn variables(&self, container: &Value, image: &Image) -> BTreeMap<String, String> {
        let mut variables = image.variables.clone();
        for variable in items(&container["env"]) {
            let value = match variable.pointer("/valueFrom/secretKeyRef") {
                Some(reference) => &self.secrets[text(&reference["name"])][text(&reference["key"])],
                None => &variable["value"],
            };
            variables.insert(text(&variable["name"]).to_owned(), text(value).to_owned());
        }
        variables
    }
}
