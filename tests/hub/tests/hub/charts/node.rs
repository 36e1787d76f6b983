//! Stands in for a node of Kubernetes: it starts the pod of a release, with the variables and files
//! that it declares.
//!
//! Only addresses differ from a cluster. Names of Services resolve to the loopback interface, and
//! each Service gets a free port there in place of its own port and that of its container.

use super::front::Front;
use crate::delivery::PodCluster;
use counterpart_hub_tests::eventually;
use counterpart_test_support::charts::helm::{Release, items, text};
use counterpart_test_support::charts::image::{Image, Process, write_below};
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs::File;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use tempfile::TempDir;

const ACCOUNT: &str = "/var/run/secrets/kubernetes.io/serviceaccount";

pub(crate) struct Node {
    pub(crate) cluster: PodCluster,
    pub(crate) front: Front,
    folder: TempDir,
    /// Addresses of Services, with those that replace them.
    addresses: BTreeMap<String, String>,
}

/// A running pod. Dropping it sends SIGKILL.
pub(crate) struct Pod {
    pub(crate) url: String,
    release: Release,
    /// That of the main container.
    root: PathBuf,
    log: PathBuf,
    program: Option<Program>,
}

impl Node {
    pub(crate) fn new(cluster: PodCluster, front: Front) -> Self {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join("hosts"), "127.0.0.1 localhost\n").unwrap();
        Self { cluster, front, folder, addresses: BTreeMap::new() }
    }

    /// Waits for the Secrets, runs the init containers, starts the container, and waits until its
    /// probes succeed.
    pub(crate) async fn start(&mut self, release: &Release, image: &Image) -> Pod {
        let spec = release.pod();
        let port = self.add_service(release);
        let folder = self.folder.path().join(port.to_string());
        std::fs::create_dir(&folder).unwrap();
        let url = format!("http://127.0.0.1:{port}");
        let log = folder.join("log");
        let mut pod =
            Pod { url, release: release.clone(), root: PathBuf::new(), log, program: None };
        for container in items(&spec["initContainers"]).iter().chain(items(&spec["containers"])) {
            if let Some(mut init) = pod.program.take() {
                assert!(
                    tokio::task::block_in_place(|| init.wait()).unwrap().success(),
                    "an init container has failed"
                );
            }
            pod.root = folder.join(text(&container["name"]));
            image.unpack(&pod.root);
            self.mount(&pod, container).await;
            let log = File::options().create(true).append(true).open(&pod.log).unwrap();
            let mut command = image.command(&self.process(&pod, container, image, port).await);
            pod.program = Some(Program::start(
                command.stdin(Stdio::null()).stdout(log.try_clone().unwrap()).stderr(log),
            ));
        }
        pod.wait_for_probes().await;
        pod
    }

    /// Brings the volumes of a running pod up to date.
    pub(crate) async fn refresh(&self, pod: &Pod) {
        self.mount(pod, &pod.release.pod()["containers"][0]).await;
    }

    /// Returns the port that stands for the Service.
    fn add_service(&mut self, release: &Release) -> u16 {
        let service = release.find("Service").unwrap();
        let template = &release.find("Deployment").unwrap()["spec"]["template"];
        assert_eq!(service["spec"]["selector"], template["metadata"]["labels"]);
        let declared = &service["spec"]["ports"][0];
        assert_eq!(declared["targetPort"], release.pod()["containers"][0]["ports"][0]["name"]);
        let metadata = &service["metadata"];
        let port = reserve_address().port();
        let mut hosts =
            File::options().append(true).open(self.folder.path().join("hosts")).unwrap();
        for domain in ["svc", "svc.cluster.local"] {
            let host =
                format!("{}.{}.{domain}", text(&metadata["name"]), text(&metadata["namespace"]));
            writeln!(hosts, "127.0.0.1 {host}").unwrap();
            self.addresses.insert(format!("{host}:{}", declared["port"]), format!("{host}:{port}"));
        }
        port
    }

    async fn process(&self, pod: &Pod, container: &Value, image: &Image, port: u16) -> Process {
        let spec = pod.release.pod();
        assert_eq!(
            spec["enableServiceLinks"], false,
            "Kubernetes would add variables for Services"
        );
        assert_eq!(container["securityContext"]["readOnlyRootFilesystem"], true);
        assert!(
            container["command"].is_null() && container["envFrom"].is_null(),
            "the tests cannot follow {container}"
        );
        let user = spec["securityContext"]["runAsUser"].as_u64().unwrap();
        assert!(
            user != 0 && image.user.starts_with(&format!("{user}:")),
            "{user} and {}",
            image.user
        );

        let mut variables = image.variables.clone();
        for variable in items(&container["env"]) {
            let value = if let Some(reference) = variable.pointer("/valueFrom/secretKeyRef") {
                self.secret(pod, text(&reference["name"]))
                    .await
                    .remove(text(&reference["key"]))
                    .unwrap()
            } else {
                text(&variable["value"]).to_owned()
            };
            variables.insert(text(&variable["name"]).to_owned(), self.map_addresses(&value));
        }
        let own_port = spec["containers"][0]["ports"][0]["containerPort"].to_string();
        for value in variables
            .values_mut()
            .filter(|value| **value == own_port || value.starts_with("0.0.0.0"))
        {
            *value = value.replace("0.0.0.0", "127.0.0.1").replace(&own_port, &port.to_string());
        }
        variables.insert("KUBERNETES_SERVICE_HOST".to_owned(), "127.0.0.1".to_owned());
        variables.insert("KUBERNETES_SERVICE_PORT".to_owned(), self.front.port.to_string());

        std::fs::hard_link(self.folder.path().join("hosts"), pod.root.join("etc/hosts")).unwrap();
        write_below(&pod.root, "/etc/nsswitch.conf", b"hosts: files\n");
        let arguments =
            container["args"].as_array().unwrap().iter().map(|argument| text(argument).to_owned());
        let command_line = image.entrypoint.iter().cloned().chain(arguments).collect();
        Process { root: pod.root.clone(), user, variables, command_line }
    }

    async fn mount(&self, pod: &Pod, container: &Value) {
        let spec = pod.release.pod();
        for mount in items(&container["volumeMounts"]) {
            assert!(mount["subPath"].is_null(), "Kubernetes would never update {mount}");
            let volume = items(&spec["volumes"])
                .iter()
                .find(|volume| volume["name"] == mount["name"])
                .unwrap();
            write_all(&pod.root, text(&mount["mountPath"]), &self.files(pod, volume).await);
        }
        if spec["automountServiceAccountToken"] != false {
            let namespace = pod.namespace();
            let account = text(&spec["serviceAccountName"]);
            let token = format!("{namespace}/{account}");
            let files =
                [("token", &*token), ("namespace", namespace), ("ca.crt", &self.front.certificate)];
            write_all(
                &pod.root,
                ACCOUNT,
                &files.map(|(name, text)| (name.to_owned(), text.to_owned())).into(),
            );
        }
    }

    async fn files(&self, pod: &Pod, volume: &Value) -> BTreeMap<String, String> {
        let Some(source) = volume.get("secret") else {
            let map = pod.release.find("ConfigMap").unwrap();
            assert_eq!(volume["configMap"]["name"], map["metadata"]["name"]);
            let data = map["data"].as_object().unwrap();
            return data
                .iter()
                .map(|(name, content)| (name.clone(), self.map_addresses(text(content))))
                .collect();
        };
        assert_ne!(source["optional"], true, "the pod must wait for {source}");
        let data = self.secret(pod, text(&source["secretName"])).await;
        let Some(selected) = source["items"].as_array() else { return data };
        selected
            .iter()
            .map(|item| (text(&item["path"]).to_owned(), data[text(&item["key"])].clone()))
            .collect()
    }

    async fn secret(&self, pod: &Pod, name: &str) -> BTreeMap<String, String> {
        eventually(&format!("the Secret `{name}` exists"), async || {
            self.cluster.secret(pod.namespace(), name).await
        })
        .await
    }

    fn map_addresses(&self, text: &str) -> String {
        self.addresses
            .iter()
            .fold(text.to_owned(), |text, (declared, local)| text.replace(declared, local))
    }
}

impl Pod {
    pub(crate) fn log(&self) -> String {
        std::fs::read_to_string(&self.log).unwrap_or_default()
    }

    fn namespace(&self) -> &str {
        text(&self.release.find("Deployment").unwrap()["metadata"]["namespace"])
    }

    async fn wait_for_probes(&mut self) {
        let container = &self.release.pod()["containers"][0];
        let program = std::cell::RefCell::new(self.program.as_mut().unwrap());
        let client = reqwest::Client::builder().no_proxy().build().unwrap();
        for name in ["livenessProbe", "readinessProbe"] {
            let probe = &container[name]["httpGet"];
            assert_eq!(probe["port"], container["ports"][0]["name"]);
            let url = format!("{}{}", self.url, text(&probe["path"]));
            eventually(&format!("the {name} succeeds"), async || {
                assert_eq!(
                    program.borrow_mut().try_wait().unwrap(),
                    None,
                    "the container has ended"
                );
                client.get(&url).send().await.is_ok_and(|response| response.status() == 200)
            })
            .await;
        }
    }
}

impl Drop for Pod {
    fn drop(&mut self) {
        if std::thread::panicking() {
            eprintln!("the log of the pod in `{}`:\n{}", self.namespace(), self.log());
        }
    }
}

fn write_all(root: &Path, folder: &str, files: &BTreeMap<String, String>) {
    for (name, content) in files {
        write_below(root, &format!("{folder}/{name}"), content.as_bytes());
    }
}
