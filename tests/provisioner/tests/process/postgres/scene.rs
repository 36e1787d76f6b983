//! A provisioner with an administrator and an application of its own, on a server that the tests
//! share.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, PoisonError, Weak};

use counterpart_conform::http::{Client, Request};
use counterpart_provisioner_tests::{Provisioner, World, provisioner};
use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::wait::{PATIENCE, eventually_blocking};
use serde_json::{Value, json};

pub(super) const PASSWORD: &str = "Hunter2";

pub(super) struct Scene {
    provisioner: Option<Provisioner>,
    pub(super) world: World,
    pub(super) postgres: Arc<Postgres>,
    pub(super) version: String,
    pub(super) administrator: String,
    pub(super) application: String,
}

/// The server ends with the last test that uses it.
fn shared_server() -> Option<Arc<Postgres>> {
    static SERVER: Mutex<Weak<Postgres>> = Mutex::new(Weak::new());
    let mut shared = SERVER.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(server) = shared.upgrade() {
        return Some(server);
    }
    let mut server = Postgres::start_with_tls()?;
    server.query(&server.url(), "ALTER SYSTEM SET max_prepared_transactions = 2").unwrap();
    server.crash();
    server.restart();
    let server = Arc::new(server);
    *shared = Arc::downgrade(&server);
    Some(server)
}

impl Scene {
    pub(super) fn start() -> Option<Self> {
        shared_server().map(Self::on)
    }

    pub(super) fn on(postgres: Arc<Postgres>) -> Self {
        static COUNT: AtomicUsize = AtomicUsize::new(0);
        let number = COUNT.fetch_add(1, Ordering::Relaxed);
        let mut scene = Self {
            provisioner: None,
            world: World::new(""),
            version: String::new(),
            postgres,
            administrator: format!("operator_{number}"),
            application: format!("9b1e6f0a-3c58-4d27-8f41-{number:012}"),
        };
        scene.version = scene.sql(&format!(
            "CREATE ROLE {} LOGIN CREATEDB CREATEROLE PASSWORD '{PASSWORD}';
             SELECT current_setting('server_version_num')::int / 10000",
            scene.administrator
        ));
        scene.serve(&scene.url(), &[]);
        scene
    }

    pub(super) fn url(&self) -> String {
        self.postgres.tls_url_for(&self.administrator, PASSWORD, "postgres")
    }

    /// Kills the provisioner, and starts another.
    pub(super) fn serve(&mut self, url: &str, flags: &[&str]) {
        self.provisioner = None;
        let usual = ["--postgres", url, "--secrets-url", "https://vault.example.com"];
        self.provisioner = Some(self.world.serve(&[&usual, flags].concat()));
    }

    pub(super) fn address(&self) -> String {
        self.provisioner.as_ref().unwrap().address().to_string()
    }

    pub(super) fn has_version(&self, least: u32) -> bool {
        self.version.parse::<u32>().unwrap() >= least
    }

    /// Before version 15, `psql` does not find IP addresses in certificates.
    pub(super) fn psql(&self, url: &str, sql: &str) -> Result<String, String> {
        self.postgres.query(&url.replace("verify-full", "verify-ca"), sql)
    }

    /// Runs SQL as the superuser.
    #[track_caller]
    pub(super) fn sql(&self, sql: &str) -> String {
        self.sql_in("postgres", sql)
    }

    #[track_caller]
    pub(super) fn sql_in(&self, database: &str, sql: &str) -> String {
        self.psql(&self.postgres.url_for("admin", "", database), sql).unwrap()
    }

    /// Creates a role that the administrator can manage, and whose privileges it does not have.
    pub(super) fn role(&self, purpose: &str) -> String {
        let role = format!("{}_{purpose}", self.administrator);
        self.psql(&self.url(), &format!("CREATE ROLE {role} LOGIN PASSWORD '{PASSWORD}'")).unwrap();
        role
    }

    /// Runs SQL as the application does.
    pub(super) fn as_application(&self, name: &str, sql: &str) -> Result<String, String> {
        let password = self.world.read(&password_file(name));
        self.psql(&self.postgres.tls_url_for(name, &password, name), sql)
    }

    /// Creates a resource with a table, and returns the name of its database.
    pub(super) fn create(&self, id: &str) -> String {
        let name = self.apply(id).unwrap();
        self.as_application(
            &name,
            "CREATE TABLE orders (id serial); INSERT INTO orders VALUES (7)",
        )
        .unwrap();
        name
    }

    #[track_caller]
    pub(super) fn assert_usable(&self, name: &str) {
        assert_eq!(self.as_application(name, "SELECT id FROM orders").as_deref(), Ok("7"));
    }

    /// The kinds of things that exist under a name.
    pub(super) fn parts(&self, name: &str) -> String {
        let query = format!(
            "SELECT 'database' FROM pg_database WHERE datname = '{name}'
             UNION ALL SELECT 'role' FROM pg_roles WHERE rolname = '{name}'"
        );
        let file = if self.world.file(&password_file(name)).exists() { "password" } else { "" };
        format!("{} {file}", self.sql(&query)).split_whitespace().collect::<Vec<_>>().join(" ")
    }

    pub(super) fn settings(&self) -> Value {
        json!({ "version": self.version })
    }

    /// The description of the plan for the usual settings.
    pub(super) fn plan(&self, id: &str) -> Result<String, String> {
        self.change("/plan", id, &self.settings()).map(|result| text(&result["description"]))
    }

    /// Returns the name of the database.
    pub(super) fn apply(&self, id: &str) -> Result<String, String> {
        self.change("/apply", id, &self.settings())
            .map(|result| text(&result["outputs"]["database"]))
    }

    pub(super) fn plan_removal(&self, id: &str) -> Result<String, String> {
        self.change("/plan", id, &Value::Null).map(|result| text(&result["description"]))
    }

    pub(super) fn remove(&self, id: &str) -> Result<(), String> {
        self.change("/apply", id, &Value::Null).map(drop)
    }

    /// The result of a change, or the reason of its failure.
    pub(super) fn change(&self, path: &str, id: &str, settings: &Value) -> Result<Value, String> {
        let action = if settings.is_null() { "removed" } else { "created" };
        let change = json!({
            "id": id, "environment": "test", "action": action, "description": "", "spec": settings, "unresolvedFields": [],
        });
        let set = json!({
            "applicationId": self.application, "kind": "managed-resource", "resourceType": "postgres", "changes": [change],
        });
        let mut outcome = self.send(&Request::new("POST", path).with_json(set.to_string())).1;
        if let Some(operation) = outcome["operationId"].as_str() {
            let poll = Request::new("GET", format!("/operations/{operation}"));
            let end =
                || Some(self.send(&poll).1).filter(|outcome| outcome["outcome"] != "in_progress");
            outcome = eventually_blocking("the operation ends", end);
        }
        let result = outcome["results"][0].take();
        if result["outcome"] == "succeeded" {
            Ok(result)
        } else {
            Err(text(&result["description"]))
        }
    }

    /// The state, followed by its reason or the damage.
    pub(super) fn inspect(&self, id: &str) -> String {
        let resource = json!({ "kind": "managed-resource", "resourceType": "postgres", "id": id, "spec": self.settings() });
        let body = json!({ "applicationId": self.application, "environment": "test", "resources": [resource] });
        let result =
            self.send(&Request::new("POST", "/inspect").with_json(body.to_string())).1["results"]
                [0]
            .take();
        match result["reason"].as_str().or(result["spec"]["x-damage"].as_str()) {
            Some(detail) => format!("{}: {detail}", text(&result["state"])),
            None => text(&result["state"]),
        }
    }

    pub(super) fn send(&self, request: &Request) -> (u16, Value) {
        let client =
            Client::new(&format!("http://{}", self.address()), Vec::new(), PATIENCE).unwrap();
        let response = client.send(request).unwrap();
        (response.status, response.json().unwrap_or_default())
    }

    /// Runs `counterpart-provisioner adopt` with a settings file that `serve` could use too.
    pub(super) fn adopt(&self, url: &str, id: &str, flags: &[&str]) -> Result<(), String> {
        let settings = format!(
            "postgres = '{url}'\nsecrets_url = 'https://vault.example.com'\nlisten = '127.0.0.1:0'"
        );
        self.world.write("settings.toml", &settings);
        let mut command = std::process::Command::new(provisioner());
        command.args([
            "adopt",
            "--config=settings.toml",
            "--environment=test",
            "--application",
            &self.application,
        ]);
        let output = command
            .args(["--id", id])
            .args(flags)
            .current_dir(self.world.file(""))
            .output()
            .unwrap();
        if output.status.success() {
            Ok(())
        } else {
            Err(String::from_utf8_lossy(&output.stderr).into_owned())
        }
    }
}

pub(super) fn password_file(name: &str) -> String {
    format!("secrets/postgres_{name}")
}

#[track_caller]
pub(super) fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "`{part}` is not in: {text}");
}

fn text(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}
