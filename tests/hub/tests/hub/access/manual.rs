//! Executes `docs/hub/access.md` with an issuer that signs with ES256: the settings, the roles and
//! the kubeconfigs.
//!
//! With `KCP_BIN`, the test starts a kcp of its own with the command line of `docs/hub/kcp.md`, and
//! the settings of the page behind it. The embedded control plane knows no issuer, so `kubectl`
//! gets the administrator's token there.

use super::{MANUAL, SHOP, tls};
use crate::browser::Browser;
use crate::sign_in::issuer::Issuer;
use counterpart_hub_tests::{Identity, Program, World, catalogue_entry, eventually};
use counterpart_hub_tour::kcp::{self, Kcp};
use counterpart_plane::Plane;
use counterpart_test_support::components::component;
use counterpart_test_support::markdown::blocks;
use counterpart_test_support::programs::program;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::UNIX_EPOCH;
use tempfile::TempDir;

const KCP_PAGE: &str = include_str!("../../../../../docs/hub/kcp.md");
const KIND: &str = "quickstart.example.com/v1";
/// The embedded control plane reads no protobuf, which `kubectl create` sends.
const CREATE_AS_JSON: &str = r#"kubectl() {
    if [ "$1" = create ]; then command kubectl "$@" --dry-run=client -o json | command kubectl apply -f -
    else command kubectl "$@"; fi
}"#;
/// Takes the place of kubelogin, which would open a browser.
const PLUGIN: &str = r#"#!/bin/sh
echo "$@" > plugin-arguments
printf '{"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential", "status": {"token": "%s"}}' "$TOKEN"
"#;

#[test]
fn the_documented_kcp_is_that_of_the_tests_and_has_the_prefixes_of_the_hub() {
    let documented = words_of_command("kcp start");
    let is_of_machine_or_issuer = |flag: &&String| {
        ["--root-directory=", "--bind-address=127.0.0.1", "--oidc-"]
            .iter()
            .any(|start| flag.starts_with(start))
    };
    let others: Vec<_> = documented.iter().filter(|flag| !is_of_machine_or_issuer(flag)).collect();
    assert_eq!(others, kcp::PUBLIC_FLAGS);

    let hub = words_of_command("counterpart-hub serve").join(" ");
    for name in ["username-prefix", "groups-prefix"] {
        assert!(documented.contains(&format!("--oidc-{name}=oidc:")), "{documented:?}");
        assert!(hub.contains(&format!("--{name} oidc: ")), "{hub}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_page_leads_from_the_issuer_to_kubectl() {
    let Some(kubectl) = component("COUNTERPART_KUBECTL") else { return };
    let identity = Identity::generate();
    let issuer = Issuer::start().await;
    let issuer_url = tls::put_in_front(&issuer.url, &identity).await;
    issuer.state().public_url = Some(issuer_url.clone());
    let mut shell = Shell { folder: tempfile::tempdir().unwrap(), kubectl, variables: Vec::new() };
    let authority = shell.write("authority.pem", &identity.authority.pem());
    let flags = Flags::from_table(&issuer_url, &authority);
    assert!(
        flags
            .kcp
            .iter()
            .any(|flag| flag.starts_with("--oidc-signing-algs=") && flag.contains("ES256"))
    );

    let plane = ControlPlane::start(&shell, &flags.kcp).await;
    let mut world = World::on_control_plane(&plane.kubeconfig()).await;
    world.restart().await;
    world.wait_until_ready().await;
    world.add_provider("quickstart", catalogue_entry("quickstart", "http://127.0.0.1")).await;
    let cluster = world.add_tenant(SHOP, "ada").await;
    world.enable(SHOP, "quickstart").await;
    apply_roles(&shell, &plane, &cluster).await;

    let mut command = Command::new(program("counterpart-hub"));
    command
        .args(["serve", "--listen", "127.0.0.1:0", "--kubeconfig"])
        .arg(&world.kubeconfig)
        .args(&flags.hub);
    let hub = Program::start(command.env("SSL_CERT_FILE", &authority));
    world.url.clone_from(&hub.url);
    world.wait_until_ready().await;
    let token_of_domain = |domain: &str, name: &str, teams: &[&str]| {
        let expiry = UNIX_EPOCH.elapsed().unwrap().as_secs() + 3600;
        issuer.sign(&json!({
            "iss": issuer_url, "aud": "hub", "exp": expiry, "sub": "u1",
            "hd": domain, "login": name, "teams": teams,
        }))
    };
    let token = |name: &str, teams: &[&str]| token_of_domain("example.com", name, teams);
    let linus = token("linus", &[]);
    for (token, may_enable) in [(&linus, true), (&token("grace", &["staff"]), false)] {
        let list =
            async || world.get(&format!("{}/enabled", super::PROVIDERS), Some(token)).await.json();
        eventually("the role is in force", async || list().await["mayEnable"] == may_enable).await;
    }

    // kcp would refuse any token of the issuer with 401 before it has read the keys.
    let secrets = format!("/clusters/{cluster}/api/v1/secrets");
    let intruder = token("eve", &["system:kcp:admin", "system:masters"]);
    let refusal = if matches!(plane, ControlPlane::Kcp(_)) { 403 } else { 401 };
    eventually("the groups have no rights", async || {
        world.get(&secrets, Some(&intruder)).await.status == refusal
    })
    .await;
    let stranger = token_of_domain("other.example", "linus", &[]);
    for path in [&secrets, "/api/workspaces"] {
        assert_eq!(world.get(path, Some(&stranger)).await.status, 401, "{path}");
    }
    if matches!(plane, ControlPlane::Kcp(_)) {
        check_own_address_of_kcp(&world, &secrets, &intruder, &stranger).await;
    }

    let hub_url = tls::put_in_front(&hub.url, &identity).await;
    shell.variables = vec![("HUB", hub_url.clone()), ("TOKEN", plane.token_for(&linus))];
    // kcp reads the keys of the issuer some seconds after its start.
    let script = block("export KUBECONFIG");
    eventually("kubectl sees the kind", async || {
        shell.try_run(&script).await.is_some_and(|text| text.contains(KIND))
    })
    .await;
    let Some(browser) = Browser::start().await else { return };
    browser.open(&format!("{hub_url}/#token={linus}&org=acme&workspace=shop")).await;
    use_kubeconfigs_of_portal(&browser, &shell, &plane, &issuer_url).await;
}

/// Without the hub in between, only the flags of kcp protect it. The relay passes tokens on
/// unchanged.
async fn check_own_address_of_kcp(world: &World, secrets: &str, intruder: &str, stranger: &str) {
    let client = reqwest::Client::builder().tls_certs_only([]).no_proxy().build().unwrap();
    let status = async |path: &str, token: &str| {
        let request = client.get(format!("{}{path}", world.relay.url())).bearer_auth(token);
        request.send().await.unwrap().status()
    };

    for path in [secrets, "/clusters/root/api/v1/secrets", counterpart_hub_tests::SECRETS] {
        assert_eq!(status(path, intruder).await, 403, "{path}");
    }
    assert_eq!(status(secrets, stranger).await, 401);
}

async fn apply_roles(shell: &Shell, plane: &ControlPlane, cluster: &str) {
    shell.write(
        "admin",
        &plane.kubeconfig().replace("/clusters/root", &format!("/clusters/{cluster}")),
    );
    shell.write("roles.yaml", &block("apiVersion: rbac"));
    let prelude = if matches!(plane, ControlPlane::Embedded(_)) { CREATE_AS_JSON } else { "" };
    shell.run(&format!("export KUBECONFIG=admin\n{prelude}\n{}", block("kubectl apply"))).await;
}

async fn use_kubeconfigs_of_portal(
    browser: &Browser,
    shell: &Shell,
    plane: &ControlPlane,
    issuer: &str,
) {
    browser.sees("#kubectl .names code", "oidc:linus").await;
    browser.sees("#kinds", "greetings.quickstart.example.com").await;
    shell.install("kubectl-oidc_login", PLUGIN).await;
    shell.write("plugin", &browser.download("#with-kubelogin", "acme-shop.kubeconfig").await);
    assert!(shell.run("kubectl --kubeconfig plugin api-resources").await.contains(KIND));
    let arguments = format!(
        "get-token --oidc-issuer-url={issuer} --oidc-client-id=hub --oidc-extra-scope=email\n"
    );
    assert_eq!(shell.run("cat plugin-arguments").await, arguments);

    shell.write("own", &browser.download("#with-own-token", "acme-shop.kubeconfig").await);
    if matches!(plane, ControlPlane::Embedded(_)) {
        shell
            .run(r#"kubectl --kubeconfig own config set-credentials acme:shop --token="$TOKEN""#)
            .await;
    } else {
        let name = shell
            .run("kubectl --kubeconfig own auth whoami -o 'jsonpath={.status.userInfo.username}'")
            .await;
        assert_eq!(name, "oidc:linus", "kcp reads the same name as the hub");
    }
    assert!(shell.run("kubectl --kubeconfig own api-resources").await.contains(KIND));
}

fn block(beginning: &str) -> String {
    blocks(MANUAL).into_iter().find(|block| block.text.starts_with(beginning)).unwrap().text
}

/// The arguments of a command in `kcp.md`.
fn words_of_command(command: &str) -> Vec<String> {
    let blocks = blocks(KCP_PAGE);
    let arguments = blocks.iter().find_map(|block| block.text.strip_prefix(command)).unwrap();
    arguments.split_whitespace().filter(|word| *word != "\\").map(str::to_owned).collect()
}

struct Flags {
    hub: Vec<String>,
    kcp: Vec<String>,
}

impl Flags {
    fn from_table(issuer: &str, authority: &Path) -> Self {
        let fill = |word: &str| match word {
            "URL" => issuer.to_owned(),
            "FILE" => authority.display().to_string(),
            "ID" => "hub".to_owned(),
            "CLAIM" => "login".to_owned(),
            "PREFIX" | "TEXT" => "oidc:".to_owned(),
            "NAME" => "teams".to_owned(),
            "KEY=VALUE" => "hd=example.com".to_owned(),
            other => other.to_owned(),
        };
        let flags_in = |cell: &str| -> Vec<String> {
            let spans = cell.split('`').filter(|span| span.starts_with("--"));
            let pairs = spans.filter_map(|span| span.split_once([' ', '=']));
            pairs.map(|(flag, value)| format!("{flag}={}", fill(value))).collect()
        };
        // `Kcp` sets the other flags of the command. Of two values for a flag, kcp takes the later.
        let mut flags = Self { hub: Vec::new(), kcp: words_of_command("kcp start") };
        flags.kcp.retain(|flag| flag.starts_with("--oidc-"));
        for row in MANUAL
            .split_once("| hub | kcp |\n")
            .unwrap()
            .1
            .lines()
            .take_while(|line| !line.is_empty())
        {
            let cells: Vec<_> = row.split('|').collect();
            flags.hub.extend(flags_in(cells[1]));
            flags.kcp.extend(flags_in(cells[2]));
        }
        flags
    }
}

enum ControlPlane {
    Embedded(Box<Plane>),
    Kcp(Box<Kcp>),
}

impl ControlPlane {
    async fn start(shell: &Shell, flags: &[String]) -> Self {
        let Some(kcp) = kcp::program() else {
            return Self::Embedded(Box::new(
                Plane::start(counterpart_plane::Settings::default()).await.unwrap(),
            ));
        };
        let kcp = kcp.display();
        let flags = flags.join("' '");
        let script = format!(
            "#!/bin/sh\n[ \"$1\" = start ] && set -- \"$@\" '{flags}'\nexec '{kcp}' \"$@\"\n"
        );
        let wrapper = shell.install("kcp-with-issuer", &script).await;
        Self::Kcp(Box::new(Box::pin(Kcp::start(&wrapper)).await.unwrap()))
    }

    fn kubeconfig(&self) -> String {
        match self {
            Self::Embedded(plane) => plane.kubeconfig(),
            Self::Kcp(kcp) => kcp.kubeconfig().to_owned(),
        }
    }

    fn token_for(&self, user_token: &str) -> String {
        let Self::Embedded(plane) = self else { return user_token.to_owned() };
        let file: Value = serde_json::from_str(&plane.kubeconfig()).unwrap();
        file["users"][0]["user"]["token"].as_str().unwrap().to_owned()
    }
}

/// The terminal of a user, whose system trusts the authority of the test.
struct Shell {
    folder: TempDir,
    kubectl: PathBuf,
    variables: Vec<(&'static str, String)>,
}

impl Shell {
    fn write(&self, name: &str, text: &str) -> PathBuf {
        let path = self.folder.path().join(name);
        std::fs::write(&path, text).unwrap();
        path
    }

    /// Another process writes the program, since a child of a parallel test could inherit the open
    /// file.
    async fn install(&self, name: &str, script: &str) -> PathBuf {
        self.write("script", script);
        self.run(&format!("install script {name}")).await;
        self.folder.path().join(name)
    }

    async fn run(&self, script: &str) -> String {
        self.try_run(script).await.unwrap()
    }

    async fn try_run(&self, script: &str) -> Option<String> {
        let folder = self.folder.path();
        let programs = self.kubectl.parent().unwrap();
        let mut command = Command::new("sh");
        command.args(["-ec", script]).current_dir(folder).env_clear().envs(self.variables.clone());
        command.env("PATH", format!("{}:{}:/usr/bin:/bin", folder.display(), programs.display()));
        command.env("HOME", folder).env("SSL_CERT_FILE", folder.join("authority.pem"));
        let output = tokio::task::spawn_blocking(move || command.output()).await.unwrap().unwrap();
        eprint!("{}", String::from_utf8_lossy(&output.stderr));
        output.status.success().then(|| String::from_utf8(output.stdout).unwrap())
    }
}
