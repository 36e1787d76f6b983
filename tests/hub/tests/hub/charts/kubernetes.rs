//! A real Kubernetes control plane on the loopback interface.
//!
//! The controller manager creates and deletes pods, but there's no kubelet to run them.

use counterpart_test_support::charts::helm::{Installation, items, text};
use counterpart_test_support::components::soak_component;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;
use counterpart_test_support::wait::eventually_blocking;
use serde_json::{Value, json};
use std::fs::{self, File};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Command;
use tempfile::TempDir;

pub(super) struct Kubernetes {
    servers: Vec<Program>,
    /// The working and home directory of all programs.
    folder: TempDir,
    helm: PathBuf,
    kubectl: PathBuf,
}

impl Kubernetes {
    /// Starts a cluster whose namespaces enforce the `restricted` Pod Security level.
    pub(super) fn start(namespaces: &[&str]) -> Option<Self> {
        let programs = soak_component("COUNTERPART_KUBERNETES")?;
        let mut cluster = Self {
            servers: Vec::new(),
            folder: tempfile::tempdir().unwrap(),
            helm: soak_component("COUNTERPART_HELM")?,
            kubectl: programs.join("kubectl"),
        };
        let etcd = cluster.start_etcd(&programs);
        cluster.start_api_server(&programs, etcd);
        cluster.start_server(
            &programs.join("kube-controller-manager"),
            "--kubeconfig=kubeconfig --secure-port=0 --leader-elect=false \
             --controllers=deployment,replicaset,serviceaccount,garbagecollector",
            "Started controller",
        );

        for name in namespaces {
            cluster.kubectl(&format!("create namespace {name}")).unwrap();
            let label = "pod-security.kubernetes.io/enforce=restricted";
            cluster.kubectl(&format!("label namespace {name} {label}")).unwrap();
        }
        Some(cluster)
    }

    /// Selects the Helm binary for later commands.
    pub(super) fn use_helm(&mut self, helm: &Path) {
        helm.clone_into(&mut self.helm);
    }

    pub(super) fn uses_helm_3(&self) -> bool {
        run_client(&mut self.command(&self.helm, "version --short")).unwrap().starts_with("v3.")
    }

    /// Runs a Helm command that takes a chart and values, such as `upgrade --reuse-values`.
    #[track_caller]
    pub(super) fn deploy(&self, command: &str, installation: &Installation) {
        self.try_deploy(command, installation).unwrap();
    }

    pub(super) fn try_deploy(
        &self,
        command: &str,
        installation: &Installation,
    ) -> Result<String, String> {
        let Installation { name, namespace, chart, values } = installation;
        self.write("values.json", &values.to_string());
        let arguments = format!("{command} --namespace={namespace} --values=values.json {name}");
        run_client(self.command(&self.helm, &arguments).arg(chart))
    }

    #[track_caller]
    pub(super) fn roll_back(&self, installation: &Installation, revision: u32) {
        let Installation { name, namespace, .. } = installation;
        let arguments = format!("rollback --namespace={namespace} {name} {revision}");
        run_client(&mut self.command(&self.helm, &arguments)).unwrap();
    }

    pub(super) fn uninstall(&self, installation: &Installation) {
        let Installation { name, namespace, .. } = installation;
        let arguments = format!("uninstall --namespace={namespace} {name}");
        run_client(&mut self.command(&self.helm, &arguments)).unwrap();
    }

    /// A release's objects of one kind, sorted by name.
    pub(super) fn list(&self, kind: &str, installation: &Installation) -> Vec<Value> {
        let Installation { name, namespace, .. } = installation;
        let arguments = format!(
            "get {kind} --namespace={namespace} --selector=app.kubernetes.io/instance={name} \
             --output=json"
        );
        let list: Value = serde_json::from_str(&self.kubectl(&arguments).unwrap()).unwrap();
        items(&list["items"]).to_vec()
    }

    /// Marks a release's pods as ready, as a kubelet would, until its Deployments are rolled out.
    /// Returns their specs.
    pub(super) fn finish_rollout(&self, installation: &Installation) -> Vec<Value> {
        let ready = json!({ "status": { "conditions": [{ "type": "Ready", "status": "True" }] } });
        eventually_blocking("the rollout finishes", || {
            for pod in self.list("pods", installation) {
                // This fails if the rollout has just deleted the pod.
                let _ = self.kubectl(&format!(
                    "patch pod {} --namespace={} --subresource=status --patch={ready}",
                    text(&pod["metadata"]["name"]),
                    installation.namespace
                ));
            }
            let deployments = self.list("deployments", installation);
            let specs = deployments.iter().map(|deployment| deployment["spec"].clone());
            deployments.iter().all(is_rolled_out).then(|| specs.collect())
        })
    }

    fn start_etcd(&mut self, programs: &Path) -> SocketAddr {
        let address = reserve_address();
        let peer = reserve_address();
        let arguments = format!(
            "--listen-client-urls=http://{address} --advertise-client-urls=http://{address} \
             --listen-peer-urls=http://{peer} --initial-advertise-peer-urls=http://{peer} \
             --initial-cluster=default=http://{peer}"
        );
        let announcement = format!("client requests on {address}");
        self.start_server(&programs.join("etcd"), &arguments, &announcement);
        address
    }

    /// Starts the API server, and writes an administrator's kubeconfig.
    fn start_api_server(&mut self, programs: &Path, etcd: SocketAddr) {
        let address = reserve_address();
        let token = fastrand::u128(..).to_string();
        self.write("tokens.csv", &format!("{token},admin,admin,system:masters"));
        let key = rcgen::KeyPair::generate().unwrap();
        self.write("private.pem", &key.serialize_pem());
        self.write("public.pem", &key.public_key_pem());
        let arguments = format!(
            "--etcd-servers=http://{etcd} --bind-address=127.0.0.1 --secure-port={} \
             --advertise-address=127.0.0.1 --endpoint-reconciler-type=none --cert-dir=. \
             --token-auth-file=tokens.csv --authorization-mode=RBAC \
             --service-account-issuer=https://{address} --service-account-key-file=public.pem \
             --service-account-signing-key-file=private.pem --service-cluster-ip-range=10.0.0.0/24",
            address.port()
        );
        let announcement = format!("Serving securely on {address}");
        self.start_server(&programs.join("kube-apiserver"), &arguments, &announcement);

        let server = format!("https://{address}");
        let cluster = json!({ "server": server, "certificate-authority": "apiserver.crt" });
        let kubeconfig = json!({
            "clusters": [{ "name": "test", "cluster": cluster }],
            "users": [{ "name": "test", "user": { "token": token } }],
            "contexts": [{ "name": "test", "context": { "cluster": "test", "user": "test" } }],
            "current-context": "test",
        });
        self.write("kubeconfig", &kubeconfig.to_string());
        eventually_blocking("the API server is ready", || {
            self.kubectl("get --raw=/readyz").is_ok()
        });
    }

    /// Starts a server, and waits for the announcement to appear in its log.
    fn start_server(&mut self, program: &Path, arguments: &str, announcement: &str) {
        let path = self.folder.path().join(format!("{}.log", self.servers.len()));
        let mut server =
            Program::start(self.command(program, arguments).stderr(File::create(&path).unwrap()));
        eventually_blocking(announcement, || {
            let exit = server.try_wait().unwrap();
            let log = fs::read_to_string(&path).unwrap();
            assert_eq!(exit, None, "{log}");
            log.contains(announcement)
        });
        self.servers.push(server);
    }

    pub(super) fn kubectl(&self, arguments: &str) -> Result<String, String> {
        run_client(&mut self.command(&self.kubectl, arguments))
    }

    /// A command that can't see the user's clusters, plugins or proxies.
    fn command(&self, program: &Path, arguments: &str) -> Command {
        let mut command = Command::new(program);
        command.args(arguments.split(' ')).current_dir(&self.folder);
        command.env_clear().env("HOME", self.folder.path());
        command
    }

    fn write(&self, name: &str, content: &str) {
        fs::write(self.folder.path().join(name), content).unwrap();
    }
}

/// Runs Helm or kubectl with the cluster's kubeconfig. Returns stdout, or stderr as the error.
fn run_client(command: &mut Command) -> Result<String, String> {
    let output = command.arg("--kubeconfig=kubeconfig").output().unwrap();
    if output.status.success() {
        Ok(String::from_utf8(output.stdout).unwrap())
    } else {
        Err(String::from_utf8(output.stderr).unwrap())
    }
}

fn is_rolled_out(deployment: &Value) -> bool {
    let status = &deployment["status"];
    let counts = ["replicas", "updatedReplicas", "availableReplicas"]
        .map(|field| status[field].as_u64().unwrap_or(0));
    status["observedGeneration"] == deployment["metadata"]["generation"]
        && counts.iter().all(|count| deployment["spec"]["replicas"] == *count)
}
