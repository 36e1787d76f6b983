//! Sends requests through a generated server, whose handlers call the generated client, to Stripe's
//! mock server.
//!
//! ```text
//! request ──▶ generated server ──▶ handlers ──▶ generated client ──▶ stripe-mock
//! ```

use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;

use counterpart_build::Build;
use counterpart_interop_tests::spector::documents::Document;
use counterpart_interop_tests::spector::tools::{reached, start};
use counterpart_interop_tests::spector::workspace::build;
use counterpart_interop_tests::stripe::{Body, SampleRequest, sample_requests};
use counterpart_test_support::components::soak_component;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;
use reqwest::blocking::{Client, multipart};

#[test]
fn the_operations_and_the_official_client_work() {
    let mock = soak_component("COUNTERPART_STRIPE_MOCK");
    let python = soak_component("COUNTERPART_STRIPE_PYTHON");
    let (Some(mock), Some(python)) = (mock, python) else { return };
    let path = mock.join("spec3.json");
    let document = serde_json::from_slice(&std::fs::read(&path).unwrap()).unwrap();
    let requests = sample_requests(&document);
    assert!(requests.len() > 500, "{} operations", requests.len());
    let operations = requests.iter().map(|request| request.operation.as_str());
    let relay = Relay::start("stripe", &mock, operations.fold(Build::new(&path), Build::operation));
    let failures: Vec<String> =
        requests.iter().filter_map(|request| relay.send(request).err()).collect();
    assert!(
        failures.is_empty(),
        "{} of {} fail:\n{}",
        failures.len(),
        requests.len(),
        failures.join("\n")
    );

    relay.run_script(&python, "official_client.py");
}

#[test]
fn the_official_client_understands_the_refusals() {
    let mock = soak_component("COUNTERPART_STRIPE_MOCK");
    let python = soak_component("COUNTERPART_STRIPE_PYTHON");
    let (Some(mock), Some(python)) = (mock, python) else { return };
    let document = Build::new(mock.join("spec3.json")).operation("GetCustomers");
    Relay::start("stripe-refusals", &mock, document).run_script(&python, "refusals.py");
}

/// A generated server in front of the mock server.
struct Relay {
    address: SocketAddr,
    client: Client,
    _processes: [Program; 2],
}

impl Relay {
    /// Tests run at once, so each needs a name of its own.
    fn start(name: &str, mock: &Path, document: Build) -> Self {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        let program = build(
            &folder.join("relay"),
            &format!("{name}-relay"),
            &[Document::generate("stripe", name, document)],
        );
        let [address, behind] = [reserve_address(), reserve_address()];
        let mut command = Command::new(mock.join("stripe-mock"));
        command.args(["-http-addr", &behind.to_string()]);
        let mock = start(&mut command, &folder.join("mock.log"));
        reached(behind);
        let mut command = Command::new(program);
        command.args(["stripe", &address.to_string(), &format!("http://{behind}")]);
        let relay = start(&mut command, &folder.join("relay.log"));
        reached(address);
        Self { address, client: Client::new(), _processes: [relay, mock] }
    }

    fn run_script(&self, python: &Path, script: &str) {
        let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("../stripe").join(script);
        let output = Command::new(python).arg(script).arg(self.url("")).output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }

    fn url(&self, target: &str) -> String {
        format!("http://{}{target}", self.address)
    }

    fn send(&self, sample: &SampleRequest) -> Result<(), String> {
        let request = self.client.request(sample.method.parse().unwrap(), self.url(&sample.target));
        let request = match &sample.body {
            Body::None => request,
            Body::Form(text) => request
                .header("content-type", "application/x-www-form-urlencoded")
                .body(text.clone()),
            Body::Multipart { texts, files } => {
                let form = texts
                    .iter()
                    .cloned()
                    .fold(multipart::Form::new(), |form, (name, text)| form.text(name, text));
                let file = || multipart::Part::bytes(b"sample".as_slice()).file_name("sample.txt");
                request.multipart(
                    files.iter().cloned().fold(form, |form, name| form.part(name, file())),
                )
            }
        };
        let response = request.bearer_auth("sk_test_123").send().unwrap();
        let status = response.status();
        if status.is_success() {
            return Ok(());
        }
        let body: String = response.text().unwrap_or_default().chars().take(300).collect();
        Err(format!("{} ({} {}): {status} {body}", sample.operation, sample.method, sample.target))
    }
}
