//! The whole loop on a real PostgreSQL server.

use counterpart_provisioner_process_tests::{Report, World};
use counterpart_test_support::postgres::Postgres;
use serde_json::json;

const APPLICATION: &str = "id: 9b1e6f0a-3c58-4d27-8f41-6a0d2be7c913
environments: [test]
resources:
- {id: shop-db, kind: managed-resource, type: postgres, settings: {version: 'VERSION', connection-limit: LIMIT}}
";

const CATALOGUE: &str = "types:
- kind: managed-resource
  type: postgres
  provisioner: http://ADDRESS
  settings:
    type: object
    additionalProperties: false
    required: [version]
    properties: {version: {type: string}, connection-limit: {type: integer}}
  outputs:
    type: object
    required: [database, password]
    properties: {database: {type: string}, password: {type: string, x-sensitive: true}}
";

#[test]
fn a_database_is_created_changed_repaired_and_removed() {
    let Some(postgres) = Postgres::start() else { return };
    let query = |sql: &str| postgres.query(&postgres.url(), sql).unwrap();
    let version = query("SELECT current_setting('server_version_num')::int / 10000");
    let world = World::new("");
    let provisioner = world.serve(&["--postgres", &postgres.url(), "--secrets-url", "https://vault.example.com"]);
    world.write("catalogue.yaml", &CATALOGUE.replace("ADDRESS", &provisioner.address().to_string()));
    let declare = |limit: &str| {
        world.write("application.yaml", &APPLICATION.replace("VERSION", &version).replace("LIMIT", limit));
    };

    declare("10");
    assert_eq!(world.json(&["apply"])["outcomes"][0]["result"], json!({"outcome": "succeeded"}));
    let status = world.json(&["status"]);
    let database = status[0]["outputs"]["database"].as_str().unwrap();
    assert!(status[0]["outputs"]["password"].as_str().unwrap().starts_with("https://vault.example.com/"));
    let limit = || query(&format!("SELECT datconnlimit FROM pg_database WHERE datname = '{database}'"));
    assert_eq!(limit(), "10");

    let secret = format!("secrets/postgres_{database}");
    let password = world.read(&secret);
    let log_in =
        |password: &str| postgres.query(&postgres.url_for(database, password, database), "SELECT current_user");
    assert_eq!(log_in(&password).as_deref(), Ok(database));
    assert!(log_in("wrong").is_err());

    declare("20");
    assert_eq!(world.json(&["plan"])["changes"][0]["differences"][0]["to"], 20);
    assert_eq!(world.run(&["apply"]).0, 0);
    assert_eq!(limit(), "20");

    query(&format!("ALTER DATABASE \"{database}\" CONNECTION LIMIT 3"));
    assert_eq!(world.json(&["drift"])[0]["drift"], json!({"connection-limit": 3}));
    assert_eq!(world.run(&["apply"]).0, 0);
    assert_eq!(limit(), "20");

    query(&format!("DROP DATABASE \"{database}\" WITH (FORCE)"));
    assert!(world.run(&["drift"]).1.contains("1 of 1 resources have drifted"));
    assert_eq!(world.run(&["apply"]).0, 0);
    assert_eq!(log_in(&password).as_deref(), Ok(database));

    world.write("application.yaml", "id: 9b1e6f0a-3c58-4d27-8f41-6a0d2be7c913\nenvironments: [test]\nresources: []\n");
    let (code, _, errors) = world.run(&["apply"]);
    assert_eq!(code, 2, "without a terminal, nothing is removed unasked: {errors}");
    assert!(errors.contains("Remove `test/shop-db`?") && errors.contains("`--yes`"), "{errors}");
    assert_eq!(limit(), "20");
    assert_eq!(world.run(&["apply", "--yes"]).0, 0);
    assert_eq!(limit(), "");
    assert_eq!(query(&format!("SELECT count(*) FROM pg_roles WHERE rolname = '{database}'")), "0");
    assert!(!world.file(&secret).exists());
    for text in [status.to_string(), world.run(&["history"]).1, world.read("serve.log"), postgres.log()] {
        assert!(!text.contains(&password), "{text}");
    }
}

#[test]
fn databases_pass_the_kit_and_impossible_settings_are_refused() {
    let Some(postgres) = Postgres::start() else { return };
    let query = |sql: &str| postgres.query(&postgres.url(), sql).unwrap();
    let version = query("SELECT current_setting('server_version_num')::int / 10000");
    query("CREATE ROLE operator LOGIN CREATEDB CREATEROLE PASSWORD 'secret'");
    let (world, url) = (World::new(""), postgres.url_for("operator", "secret", "postgres"));
    let provisioner = world.serve(&["--postgres", &url, "--secrets-url", "https://vault.example.com"]);
    let fixture = json!({
        "kind": "managed-resource", "type": "postgres", "sensitive": ["password"],
        "good": { "flavor": "small", "version": version, "storage-gb": 20, "multi-az": false },
        "second": { "version": version, "connection-limit": 5 },
        "failing": { "version": version, "multi-az": true },
    });
    world.write("fixture.yaml", &fixture.to_string());
    Report::run(world.kit(provisioner.address()).arg("--fixture=fixture.yaml")).assert_findings(0, &[]);
    assert_eq!(query("SELECT count(*) FROM pg_database WHERE datname NOT SIMILAR TO 'postgres|template_'"), "0");

    world.write("catalogue.yaml", &CATALOGUE.replace("ADDRESS", &provisioner.address().to_string()));
    world.write("application.yaml", &APPLICATION.replace("VERSION", "9").replace("LIMIT", "1"));
    let (code, output, _) = world.run(&["plan"]);
    assert!(code == 1 && output.contains(&format!("`version` must be {version}")), "{output}");
}

#[test]
fn a_database_keeps_its_data_if_its_successor_is_not_created() {
    let Some(postgres) = Postgres::start() else { return };
    let query = |sql: &str| postgres.query(&postgres.url(), sql).unwrap();
    let version = query("SELECT current_setting('server_version_num')::int / 10000");
    query("CREATE ROLE operator LOGIN CREATEDB CREATEROLE PASSWORD 'secret'");
    let (world, url) = (World::new(""), postgres.url_for("operator", "secret", "postgres"));
    let provisioner = world.serve(&["--postgres", &url, "--secrets-url", "https://vault.example.com"]);
    world.write("catalogue.yaml", &CATALOGUE.replace("ADDRESS", &provisioner.address().to_string()));
    let apply = |id: &str, version: &str| {
        let application = APPLICATION.replace("shop-db", id).replace("VERSION", version).replace("LIMIT", "5");
        world.write("application.yaml", &application);
        world.run(&["apply", "--yes"])
    };
    assert_eq!(apply("shop-db", &version).0, 0);
    let status = world.json(&["status"]);
    let database = status[0]["outputs"]["database"].as_str().unwrap();
    let shop = postgres.url_for(database, &world.read(&format!("secrets/postgres_{database}")), database);
    postgres.query(&shop, "CREATE TABLE orders AS SELECT 7 AS id").unwrap();

    // The plan refuses the first version. With the second, only the creation itself fails.
    query("ALTER ROLE operator NOCREATEDB");
    for (version, outcome) in [("9", "refused"), (&version, "failed")] {
        let (code, output, _) = apply("shop-database", version);
        assert!(code == 1 && output.contains("test/shop-db: not changed: nothing is removed"), "{output}");
        assert_eq!(postgres.query(&shop, "SELECT id FROM orders").as_deref(), Ok("7"));
        assert!(world.run(&["history"]).1.contains(&format!("test/shop-database: {outcome}")));
    }
}
