//! A provisioner that serves one module as the type `module`.

use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_conform::http::{Client, Request};
use counterpart_provisioner_tests::{Provisioner, World, provisioner};
use counterpart_test_support::tofu::{OfflineTofu, offline};
use counterpart_test_support::wait::{PATIENCE, eventually_blocking};
use serde_json::{Map, Value, json};
use tempfile::TempDir;

pub(super) const APPLICATION: &str = "3fa85f64-5717-4562-b3fc-2c963f66afa6";

/// It needs no provider, which makes a run of OpenTofu cheap. `note` is updated in place, and
/// `disk` forces a replacement.
pub(super) const NOTE: &str = r#"
variable "name" { type = string }
variable "note" { type = string }
variable "disk" { default = "small" }
variable "key" {
  default   = "hunter2"
  sensitive = true
}
resource "terraform_data" "note" {
  input            = var.note
  triggers_replace = var.disk
}
output "name" { value = var.name }
output "key" {
  value     = var.key
  sensitive = true
}
"#;

pub(super) struct Scene {
    pub(super) provisioner: Option<Provisioner>,
    pub(super) world: World,
    /// The header `x-fingerprint` of the following requests.
    pub(super) fingerprint: Option<String>,
    /// Whether the following requests have the header `Prefer: x-effect`.
    pub(super) asks_for_effects: bool,
    /// The environment of the programs that run OpenTofu.
    pub(super) tofu: OfflineTofu,
    /// Has the providers. It is not in the world, which a test may use as a module.
    _mirror: TempDir,
}

impl Scene {
    /// Serves [`NOTE`] from `main.tf` in the folder `module`.
    pub(super) fn with_note() -> Option<Self> {
        let mut scene = Self::new()?;
        scene.world.write("module/main.tf", NOTE);
        scene.configure(Path::new("module"), "name_variable = 'name'", &Map::new());
        Some(scene)
    }

    pub(super) fn new() -> Option<Self> {
        let world = World::new("");
        std::fs::create_dir(world.file("module")).unwrap();
        let mirror = tempfile::tempdir().unwrap();
        Some(Self {
            provisioner: None,
            fingerprint: None,
            asks_for_effects: true,
            tofu: offline(mirror.path())?,
            _mirror: mirror,
            world,
        })
    }

    /// Writes the settings file, and starts a provisioner with it.
    pub(super) fn configure(&mut self, folder: &Path, lines: &str, fixed: &Map<String, Value>) {
        let fixed: Vec<String> =
            fixed.iter().map(|(name, value)| format!("{name} = {value}")).collect();
        let folder = folder.display();
        let fixed = fixed.join(", ");
        let module = format!(
            "[[module]]\ntype = 'module'\nfolder = '{folder}'\n{lines}\nvariables = {{ {fixed} }}"
        );
        self.world.write(
            "provisioner.toml",
            &format!("secrets_url = 'https://vault.example.com'\n{module}\n"),
        );
        self.restart();
    }

    /// Kills the provisioner, and starts another.
    pub(super) fn restart(&mut self) {
        self.restart_with(&mut self.serve());
    }

    pub(super) fn restart_with(&mut self, serve: &mut Command) {
        self.provisioner = None;
        self.provisioner = Some(Provisioner::start(serve, &self.world.file("serve.log")));
        let entry = json!({
            "kind": "managed-resource", "type": "module", "provisioner": format!("http://{}", self.address()),
            "settings": { "type": "object" },
            "outputs": { "type": "object", "properties": { "hook_secret": {}, "password": { "type": "string", "x-sensitive": true } } },
        });
        self.world.write("catalogue.yaml", &json!({ "types": [entry] }).to_string());
    }

    pub(super) fn serve(&self) -> Command {
        let mut command = Command::new(provisioner());
        // With `--slow`, every change set is an operation, however fast the machine is.
        command.args(["serve", "--listen=127.0.0.1:0", "--config=provisioner.toml", "--slow"]);
        command.envs(self.tofu.environment.clone()).current_dir(self.world.file(""));
        command
    }

    /// The folder of the only resource.
    pub(super) fn instance(&self) -> PathBuf {
        let register = self.world.file(".provisioner/provisioner.db.modules/module");
        let mut names = std::fs::read_dir(register).unwrap().map(|file| file.unwrap().file_name());
        self.world.file("module-states/module").join(names.find(|it| it != ".gitignore").unwrap())
    }

    pub(super) fn address(&self) -> String {
        self.provisioner.as_ref().unwrap().address().to_string()
    }

    pub(super) fn declare(&self, resources: &[Value]) {
        let application =
            json!({ "id": APPLICATION, "environments": ["test"], "resources": resources });
        self.world.write("application.yaml", &application.to_string());
    }

    /// Runs `counterpart-control`, and returns its exit code and all that it prints.
    pub(super) fn control(&self, arguments: &[&str]) -> (i32, String) {
        let (code, output, errors) =
            self.world.run(&[arguments, &["--poll-interval=20ms"]].concat());
        (code, output + &errors)
    }

    /// Runs `counterpart-control`, which must end with this code and print this part.
    #[track_caller]
    pub(super) fn expect(&self, arguments: &[&str], code: i32, part: &str) -> String {
        let (actual, text) = self.control(arguments);
        assert!(actual == code && text.contains(part), "{arguments:?} ended with {actual}: {text}");
        text
    }

    /// Runs another command of the provisioner, and returns its success and all that it prints.
    pub(super) fn operate(&self, arguments: &[&str]) -> (bool, String) {
        let mut command = Command::new(provisioner());
        command.args(arguments).arg("--config=provisioner.toml");
        command.envs(self.tofu.environment.clone()).current_dir(self.world.file(""));
        let output = command.output().unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        (output.status.success(), text)
    }

    /// Commits `main.tf` to the repository `called`. Returns a block that calls it.
    pub(super) fn commit(&self, text: &str) -> String {
        let folder = self.world.file("called");
        std::fs::create_dir_all(&folder).unwrap();
        self.world.write("called/main.tf", text);
        for arguments in [&["init", "-qb", "main"][..], &["add", "."], &["commit", "-qm", "next"]] {
            let mut git = Command::new("git");
            git.args(["-c", "user.name=test", "-c", "user.email=test@example.com"]);
            git.env("GIT_CONFIG_GLOBAL", "/dev/null").args(arguments).current_dir(&folder);
            assert!(git.output().unwrap().status.success(), "git {arguments:?}");
        }
        format!("module \"called\" {{ source = \"git::file://{}?ref=main\" }}\n", folder.display())
    }

    /// Sends a change of the resource `one`, and returns its result or the reason of its failure.
    pub(super) fn change(
        &self,
        path: &str,
        action: &str,
        settings: &Value,
    ) -> Result<Value, String> {
        self.finish(&self.begin(path, action, settings))
    }

    /// Sends a change, and returns the request that polls its operation.
    pub(super) fn begin(&self, path: &str, action: &str, settings: &Value) -> Request {
        let change = json!({
            "id": "one", "environment": "test", "action": action, "description": "", "spec": settings, "unresolvedFields": [],
        });
        let set = json!({
            "applicationId": APPLICATION, "kind": "managed-resource", "resourceType": "module", "changes": [change],
        });
        let accepted = self.send(&Request::new("POST", path).with_json(set.to_string()));
        Request::new("GET", format!("/operations/{}", accepted["operationId"].as_str().unwrap()))
    }

    pub(super) fn finish(&self, poll: &Request) -> Result<Value, String> {
        let end = || Some(self.send(poll)).filter(|outcome| outcome["outcome"] != "in_progress");
        let result = eventually_blocking("the operation ends", end)["results"][0].clone();
        if result["outcome"] == "succeeded" {
            Ok(result)
        } else {
            Err(result["description"].to_string())
        }
    }

    pub(super) fn inspect(&self, settings: &Value) -> Value {
        let resource = json!({ "kind": "managed-resource", "resourceType": "module", "id": "one", "spec": settings });
        let body =
            json!({ "applicationId": APPLICATION, "environment": "test", "resources": [resource] });
        self.send(&Request::new("POST", "/inspect").with_json(body.to_string()))["results"][0]
            .clone()
    }

    fn send(&self, request: &Request) -> Value {
        let mut headers = Vec::new();
        headers.extend(self.asks_for_effects.then(|| ("Prefer".to_owned(), "x-effect".to_owned())));
        headers.extend(self.fingerprint.clone().map(|value| ("x-fingerprint".to_owned(), value)));
        let client = Client::new(&format!("http://{}", self.address()), headers, PATIENCE).unwrap();
        client.send(request).unwrap().json().unwrap_or_default()
    }
}

#[track_caller]
pub(super) fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "`{part}` is not in: {text}");
}

/// An entry of the application file.
pub(super) fn resource(id: &str, settings: &Value) -> Value {
    json!({ "id": id, "kind": "managed-resource", "type": "module", "settings": settings })
}

pub(super) fn protected(id: &str, settings: &Value) -> Value {
    let mut entry = resource(id, settings);
    entry["protected"] = true.into();
    entry
}
