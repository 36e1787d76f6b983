//! OpenTofu with the providers `local` and `postgresql`, without a network.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

use serde_json::{Map, Value};

use crate::components::component;
use crate::postgres::Postgres;

/// The password of the owner in [`database_variables`].
pub const DATABASE_PASSWORD: &str = "owner-hunter-22";
const ADMIN_PASSWORD: &str = "admin-hunter-23";

/// A module that OpenTofu can't load without `regions` and `size`. The latter names a subdirectory
/// with a child module.
pub const NEEDS_VALUES: &str = r#"
variable "regions" { type = set(string) }
variable "size" {}
variable "motto" { sensitive = true }
provider "terraform" {
  alias    = "by_region"
  for_each = var.regions
}
module "child" { source = "./${var.size}" }
output "size" { value = var.size }
"#;

/// Shell code for a wrapper around `$tofu`. It makes OpenTofu 1.11 report what 1.12 does if a
/// module's only resource has `lifecycle { destroy = false }`.
pub const SIMULATE_RETENTION: &str = r#"
for argument; do case $argument in -state=*) state=${argument#-state=} ;; esac; done
case "$*" in
show*-json*tfplan)
    "$tofu" "$@" | sed 's/"actions":\["delete"\]/"actions":["forget"]/'
    exit ;;
apply*)
    "$tofu" "$@" || exit
    marked=$(sed 's/"schema_version"/"skip_destroy":true,&/' "$state")
    printf '%s\n' "$marked" >"$state"
    grep -q skip_destroy "$state" && exit
    printf '{"type":"diagnostic","diagnostic":{"severity":"error","summary":"%s"}}\n' \
        'Destroy was successful but left behind forgotten instances'
    exit 1 ;;
esac
"#;

/// Returns true if a program has `lifecycle { destroy = false }`, and needs no simulation.
pub fn has_retention(program: &Path) -> bool {
    let version = std::process::Command::new(program).arg("version").output();
    version.is_ok_and(|version| !version.stdout.starts_with(b"OpenTofu v1.11."))
}

/// The sources that modules name. conda-forge installs every provider as one of
/// `registry.terraform.io/hashicorp`.
const PROVIDERS: &[(&str, &str)] = &[("hashicorp", "local"), ("cyrilgdn", "postgresql")];

/// How to run OpenTofu.
#[derive(Debug, Clone)]
pub struct OfflineTofu {
    /// The path of `tofu`.
    pub program: PathBuf,
    /// The variables that name the program and its configuration.
    pub environment: Vec<(String, String)>,
}

/// Writes a mirror of the providers and the configuration `tofurc` into `scratch`. `None` if the
/// component is missing.
///
/// # Panics
///
/// If the providers are not installed next to the program.
#[must_use]
pub fn offline(scratch: &Path) -> Option<OfflineTofu> {
    let program = component("COUNTERPART_TOFU")?.canonicalize().expect("the program exists");
    let installed = program
        .ancestors()
        .nth(2)
        .expect("the program is in `bin`")
        .join("plugins/registry.terraform.io/hashicorp");
    let mirror = scratch.join("tofu-mirror");
    for (namespace, name) in PROVIDERS {
        let provider = installed.join(name);
        for version in entries(&provider) {
            // OpenTofu follows a link only at the level of the platform.
            let folder =
                mirror.join("registry.opentofu.org").join(namespace).join(name).join(&version);
            fs::create_dir_all(&folder).expect("the mirror can be created");
            for platform in entries(&provider.join(&version)) {
                let link = folder.join(&platform);
                if !link.exists() {
                    symlink(provider.join(&version).join(&platform), &link)
                        .expect("the mirror can be filled");
                }
            }
        }
    }
    let configuration = scratch.join("tofurc");
    let text = format!(
        "provider_installation {{\n  filesystem_mirror {{ path = \"{}\" }}\n}}\n",
        mirror.display()
    );
    fs::write(&configuration, text).expect("the configuration can be written");
    let environment = [("COUNTERPART_TOFU", &program), ("TF_CLI_CONFIG_FILE", &configuration)]
        .map(|(name, path)| (name.to_owned(), path.display().to_string()))
        .to_vec();
    Some(OfflineTofu { program, environment })
}

/// The module that creates a PostgreSQL database.
#[must_use]
pub fn database_module() -> PathBuf {
    crate::root().join("examples/tofu-database")
}

/// The variables of [`database_module`] for a database on this server. It gives the superuser a
/// password.
///
/// # Panics
///
/// If the server does not listen on TCP: the provider cannot use a socket.
#[must_use]
pub fn database_variables(postgres: &Postgres, name: &str) -> Map<String, Value> {
    let address = postgres.address();
    let statement = format!("ALTER ROLE admin PASSWORD '{ADMIN_PASSWORD}'");
    postgres.query(&postgres.url(), &statement).expect("the server accepts the password");
    let values: [(&str, Value); 7] = [
        ("host", address.ip().to_string().into()),
        ("port", address.port().into()),
        ("sslmode", "disable".into()),
        ("admin_user", "admin".into()),
        ("admin_password", ADMIN_PASSWORD.into()),
        ("name", name.into()),
        ("password", DATABASE_PASSWORD.into()),
    ];
    values.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
}

fn entries(folder: &Path) -> Vec<PathBuf> {
    let entries =
        fs::read_dir(folder).expect("conda-forge's providers are in the environment of `tofu`");
    entries.flatten().map(|entry| entry.file_name().into()).collect()
}
