//! Drives Chromium over the WebDriver protocol.

use base64::prelude::{BASE64_STANDARD, Engine};
use counterpart_hub_tests::eventually;
use counterpart_test_support::components::component;
use counterpart_test_support::wait::PATIENCE;
use serde_json::{Value, json};
use std::cell::RefCell;
use std::os::unix::fs::MetadataExt;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use tempfile::TempDir;

/// A host name for 127.0.0.1. Going there and back moves the tab to another process.
pub(crate) const OTHER_SITE: &str = "other.test";

pub(crate) struct Browser {
    driver: Child,
    http: reqwest::Client,
    /// The address of the session.
    url: String,
    folder: TempDir,
}

impl Browser {
    /// Returns `None` if the programs are not installed.
    pub(crate) async fn start() -> Option<Self> {
        let chromium = component("COUNTERPART_CHROMIUM")?;
        let driver = component("COUNTERPART_CHROMEDRIVER")?;
        let folder = tempfile::tempdir().unwrap();
        let log = folder.path().join("log");
        let mut command = Command::new(driver);
        command.arg("--port=0").stdout(std::fs::File::create(&log).unwrap()).stderr(Stdio::null());
        let driver = command.env("TMPDIR", folder.path()).process_group(0).spawn().unwrap();
        let mut browser = Self { driver, http: reqwest::Client::new(), url: String::new(), folder };
        let driver = RefCell::new(&mut browser.driver);
        let command = RefCell::new(command);
        let url = eventually("the driver listens", async || {
            // It picks a free port of IPv6, and exits if another test has the same port of IPv4.
            let mut driver = driver.borrow_mut();
            if let Some(status) = driver.try_wait().unwrap() {
                eprintln!(
                    "the driver ended with {status}: {}",
                    std::fs::read_to_string(&log).unwrap()
                );
                **driver = command.borrow_mut().spawn().unwrap();
            }
            let log = std::fs::read_to_string(&log).ok()?;
            Some(format!(
                "http://127.0.0.1:{}",
                log.split_once("successfully on port ")?.1.split_once('.')?.0
            ))
        })
        .await;
        browser.url = url;
        let mut args = vec![
            "--headless",
            "--disable-gpu",
            "--disable-dev-shm-usage",
            "--window-size=1280,940",
        ];
        args.extend([
            "--disable-background-networking",
            "--disable-component-update",
            "--disable-quic",
            "--disable-lcd-text",
        ]);
        let hosts = format!(
            "--host-resolver-rules=MAP {OTHER_SITE} 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"
        );
        args.extend(["--no-proxy-server", &hosts]);
        let is_root = browser.folder.path().metadata().unwrap().uid() == 0;
        args.extend(is_root.then_some("--no-sandbox"));
        // The issuer of the tests has a private authority.
        let options = json!({ "acceptInsecureCerts": true, "timeouts": { "script": PATIENCE.as_secs() * 1000 }, "goog:chromeOptions": { "binary": chromium, "args": args } });
        let session = browser
            .post("session", json!({ "capabilities": { "alwaysMatch": options } }))
            .await
            .unwrap();
        browser.url += &format!("/session/{}", session["sessionId"].as_str().unwrap());
        Some(browser)
    }

    pub(crate) async fn open(&self, url: &str) {
        self.post("url", json!({ "url": url })).await.unwrap();
    }

    pub(crate) async fn reload(&self) {
        self.post("refresh", json!({})).await.unwrap();
    }

    pub(crate) async fn back(&self) {
        self.post("back", json!({})).await.unwrap();
    }

    /// Sets the size of the viewport, which is smaller than the window.
    pub(crate) async fn resize(&self, width: u32, height: u32) {
        let metrics =
            json!({ "width": width, "height": height, "deviceScaleFactor": 1, "mobile": false });
        let command = json!({ "cmd": "Emulation.setDeviceMetricsOverride", "params": metrics });
        self.post("goog/cdp/execute", command).await.unwrap();
        self.holds(&format!("innerWidth == {width} && innerHeight == {height}")).await;
    }

    pub(crate) async fn click(&self, selector: &str) {
        // The driver reports success for a click on a disabled button.
        self.on_element(&format!("{selector}:not(:disabled)"), "click", json!({})).await;
    }

    /// Touches the screen at an element's center, whether or not the element can receive that.
    pub(crate) async fn tap(&self, selector: &str) {
        self.sees(selector, "").await;
        let center = format!(
            "(box => [box.x + box.width / 2, box.y + box.height / 2].map(Math.round))\
             (document.querySelector({selector:?}).getBoundingClientRect())"
        );
        let center = self.value(&center).await;
        let steps = json!([
            { "type": "pointerMove", "x": center[0], "y": center[1] },
            { "type": "pointerDown", "button": 0 },
            { "type": "pointerUp", "button": 0 },
        ]);
        let finger = json!({ "type": "pointer", "id": "finger", "parameters": { "pointerType": "touch" }, "actions": steps });
        self.post("actions", json!({ "actions": [finger] })).await.unwrap();
    }

    /// Clicks on an element, and returns the content of the file that this saves.
    pub(crate) async fn download(&self, selector: &str, name: &str) -> String {
        let folder = tempfile::tempdir().unwrap();
        let behavior = json!({ "behavior": "allow", "downloadPath": folder.path() });
        self.post(
            "goog/cdp/execute",
            json!({ "cmd": "Browser.setDownloadBehavior", "params": behavior }),
        )
        .await
        .unwrap();
        self.click(selector).await;
        let content = async || {
            std::fs::read_to_string(folder.path().join(name)).ok().filter(|text| !text.is_empty())
        };
        eventually("the file is saved", content).await
    }

    pub(crate) async fn type_into(&self, selector: &str, text: &str) {
        self.on_element(selector, "value", json!({ "text": text })).await;
    }

    /// Waits until an element is visible and contains a text.
    pub(crate) async fn sees(&self, selector: &str, text: &str) {
        let script = format!(
            "[...document.querySelectorAll({selector:?})].find(node => \
             node.checkVisibility()).innerText"
        );
        self.holds(&format!("{script}.includes({text:?})")).await;
    }

    /// Waits until an expression is true.
    pub(crate) async fn holds(&self, condition: &str) {
        eventually(condition, async || self.evaluate(condition).await == Ok(json!(true))).await;
    }

    pub(crate) async fn value(&self, expression: &str) -> Value {
        self.evaluate(expression).await.unwrap()
    }

    /// Selects a frame by its index for further commands, or the page itself.
    pub(crate) async fn select_frame(&self, index: Option<u32>) {
        eventually("the frame exists", async || {
            self.post("frame", json!({ "id": index })).await.ok()
        })
        .await;
    }

    /// Writes `target/tmp/portal-NAME.png`, for people who change the portal.
    pub(crate) async fn screenshot(&self, name: &str) -> PathBuf {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("portal-{name}.png"));
        let response = self.http.get(format!("{}/screenshot", self.url)).send().await.unwrap();
        if let Some(image) = response.json::<Value>().await.unwrap()["value"].as_str() {
            std::fs::write(&path, BASE64_STANDARD.decode(image).unwrap()).unwrap();
        }
        path
    }

    async fn evaluate(&self, expression: &str) -> Result<Value, Value> {
        self.post("execute/sync", json!({ "script": format!("return {expression}"), "args": [] }))
            .await
    }

    async fn on_element(&self, selector: &str, command: &str, body: Value) {
        eventually(&format!("`{selector}` can be used"), async || {
            let found = self
                .post("element", json!({ "using": "css selector", "value": selector }))
                .await
                .ok()?;
            let id = found.as_object()?.values().next()?.as_str()?;
            self.post(&format!("element/{id}/{command}"), body.clone()).await.ok()
        })
        .await;
    }

    async fn post(&self, command: &str, body: Value) -> Result<Value, Value> {
        let response =
            self.http.post(format!("{}/{command}", self.url)).json(&body).send().await.unwrap();
        let outcome = if response.status().is_success() { Ok } else { Err };
        outcome(response.json::<Value>().await.unwrap()["value"].take())
    }
}

impl Drop for Browser {
    fn drop(&mut self) {
        // The browser is in the process group of its driver.
        let _ = Command::new("sh").args(["-c", &format!("kill -9 -{}", self.driver.id())]).status();
        let _ = self.driver.wait();
    }
}
