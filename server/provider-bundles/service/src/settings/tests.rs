//! Settings files, and the settings that they result in.

use super::*;
use counterpart_process::settings::{ConfigFlag, parse_from};

#[derive(clap::Parser)]
struct CommandLine {
    #[command(flatten)]
    _config: ConfigFlag,
    #[command(flatten)]
    flags: ServeFlags,
}

fn settings(text: &str) -> Result<Settings, String> {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, text).unwrap();
    let line = parse_from::<CommandLine>(["serve", "--config", file.path().to_str().unwrap()]);
    line.and_then(|line| line.flags.into_settings()).map_err(|invalid| invalid.to_string())
}

#[test]
fn database_and_secret_are_enough() {
    let settings =
        settings("database_url = 'sqlite://data/bundles.db'\njwt_secret_file = 'secret'").unwrap();
    assert_eq!(settings.listen, ["127.0.0.1:8080".parse::<SocketAddr>().unwrap()]);
    assert_eq!(settings.database.to_string(), "data/bundles.db");
    assert_eq!(settings.keys, KeySource::Secret("secret".into()));
    assert_eq!(settings.expected.issuer, "counterpart");
    assert_eq!(settings.expected.audience, "provider-bundles");
    assert_eq!(settings.outbox_interval, Duration::from_millis(200));
    assert_eq!((settings.api, settings.log), (ApiSwitch::On, LogFormat::Text));
}

#[test]
fn every_setting_can_be_in_the_file() {
    let text = "
        listen = '0.0.0.0:0'
        database_url = 'sqlite:///var/lib/counterpart/bundles.db'
        jwks_file = 'keys.json'
        jwt_issuer = 'https://id.example.com'
        jwt_audience = 'catalogue'
        cursor_keys_file = 'cursor.keys'
        relationships_file = 'relationships.yaml'
        outbox_interval = '1s 500ms'
        provider_bundles = 'off'
        log = 'json'
    ";
    let settings = settings(text).unwrap();
    assert_eq!(settings.database.to_string(), "/var/lib/counterpart/bundles.db");
    assert_eq!(settings.keys, KeySource::Jwks("keys.json".into()));
    assert_eq!(settings.outbox_interval, Duration::from_millis(1500));
    assert_eq!((settings.api, settings.log), (ApiSwitch::Off, LogFormat::Json));
}

#[test]
fn all_mistakes_are_reported_together() {
    let text = "
        listen = 'somewhere'
        database_url = 'mysql://db'
        jwt_secret_file = 'a'
        jwks_file = 'b'
        jwt_issuer = ''
        cursor_keys_file = ''
        outbox_interval = 'soon'
        provider_bundles = 'yes'
        log = 'xml'
    ";
    let invalid = settings(text).unwrap_err();
    assert_eq!(invalid.lines().count(), 8, "{invalid}");
    for name in [
        "LISTEN",
        "DATABASE_URL",
        "JWKS_FILE",
        "ISSUER",
        "CURSOR_KEYS",
        "INTERVAL",
        "PROVIDER_BUNDLES",
        "LOG",
    ] {
        assert!(invalid.contains(name), "{name}: {invalid}");
    }
    let missing = settings("").unwrap_err();
    assert!(
        missing.contains("COUNTERPART_DATABASE_URL")
            && missing.contains("COUNTERPART_JWT_SECRET_FILE"),
        "{missing}"
    );
    for url in [
        "bundles.db",
        "sqlite://",
        "sqlite::memory:",
        "sqlite://:memory:",
        "sqlite://a?mode=memory",
    ] {
        assert!(
            settings(&format!("database_url = '{url}'")).unwrap_err().contains("DATABASE_URL"),
            "{url}"
        );
    }
    assert!(settings("problem_type_base = 'docs'").unwrap_err().contains("PROBLEM_TYPE_BASE"));
    for interval in ["0s", "2h", "-1s", "200"] {
        assert!(
            settings(&format!("outbox_interval = '{interval}'")).unwrap_err().contains("INTERVAL"),
            "{interval}"
        );
    }
}

#[test]
fn unknown_keys_and_bare_ports_are_rejected() {
    assert!(settings("listn = 'x'").unwrap_err().contains("unknown field `listn`"));
    assert!(settings("COUNTERPART_LISTEN = 'x'").unwrap_err().contains("unknown field"));
    assert!(settings("listen = 8080").unwrap_err().contains("not an address and a port"));
}

#[test]
fn postgres_and_spicedb_can_be_selected() {
    let text = "
        database_url = 'postgres://bundles:hunter22@db.example.com/bundles'
        database_connections = 4
        spicedb_url = 'https://spicedb.example.com:50051'
        spicedb_token_file = 'token'
        spicedb_ca_file = 'authority.pem'
        spicedb_timeout = '2s'
        jwt_issuer = 'https://id.example.com'
    ";
    let settings = settings(text).unwrap();
    let spicedb =
        counterpart_spicedb::Options::new("https://spicedb.example.com:50051", "token").unwrap();
    assert_eq!(
        settings.spicedb,
        Some(spicedb.authority_file("authority.pem").unwrap().timeout(Duration::from_secs(2)))
    );
    assert_eq!(settings.postgres_connections, Some(4));
    assert_eq!(settings.keys, KeySource::Issuer("https://id.example.com".into()));
    let printed = format!("{settings:?}");
    assert!(printed.contains("db.example.com") && !printed.contains("hunter22"), "{printed}");
}

#[test]
fn mistakes_about_engines_are_named_without_secrets() {
    for (text, expected) in [
        ("spicedb_url = 'http://a'", "TOKEN_FILE (--spicedb-token-file) is required"),
        ("spicedb_token_file = 'a'", "SPICEDB_URL (--spicedb-url) is required"),
        ("spicedb_url = 'a:50051'\nspicedb_token_file = 'a'", "begins with `https://`"),
        (
            "spicedb_url = 'https://hunter22@a'\nspicedb_token_file = 'a'",
            "only contain a host and a port",
        ),
        (
            "spicedb_url = 'http://a'\nspicedb_token_file = 'a'\nspicedb_ca_file = 'b'",
            "no effect without TLS",
        ),
        (
            "spicedb_url = 'http://a'\nspicedb_token_file = 'a'\nspicedb_timeout = '0s'",
            "SPICEDB_TIMEOUT",
        ),
        ("database_connections = 0", "DATABASE_CONNECTIONS"),
        ("database_url = 'postgres://a:hunter22@db:port/a'", "DATABASE_URL (--database-url): "),
        ("database_url = 'postgress://a:hunter22@db/a'", "does not begin with"),
    ] {
        let invalid = settings(text).unwrap_err();
        assert!(invalid.contains(expected) && !invalid.contains("hunter22"), "{text}: {invalid}");
    }
}

#[test]
fn a_database_url_can_be_the_content_of_a_file() {
    let read = |url: &str| parse_database_url("--to", Some(url)).unwrap().to_string();
    assert_eq!(
        read("\u{feff}postgres://bundles@db/bundles\r\n"),
        read("postgres://bundles@db/bundles")
    );
}
