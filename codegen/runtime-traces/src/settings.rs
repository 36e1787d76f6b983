//! The variables of OpenTelemetry that decide whether and where traces are exported.
//!
//! The library would export to `localhost` by default, and ignores values that it cannot use.

use std::fmt;
use std::time::Duration;

use http::Uri;

use crate::authority::Authority;

/// The default of `OTEL_EXPORTER_OTLP_TIMEOUT`.
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(10);

/// The substitute for an unlimited timeout, which the library can't express: about 25 days.
const NO_TIMEOUT: Duration = Duration::from_millis(i32::MAX as u64);

/// An exporter configuration error. URLs are omitted, because they can contain credentials.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvalidSettings(pub(crate) String);

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Settings {
    /// With the path for traces.
    pub(crate) url: String,
    pub(crate) service_name: ServiceName,
    pub(crate) authority: Option<Authority>,
    /// Messages about variables that were ignored.
    pub(crate) warnings: Vec<String>,
}

/// The source of the `service.name` attribute, in order of precedence.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum ServiceName {
    /// The value of `OTEL_SERVICE_NAME`.
    Variable(String),
    /// `OTEL_RESOURCE_ATTRIBUTES`, which the library reads.
    Attribute,
    /// The name that the application passes.
    Default,
}

impl Settings {
    /// Returns `None` if nothing is to be exported.
    pub(crate) fn read(
        variable: &dyn Fn(&str) -> Option<String>,
    ) -> Result<Option<Self>, InvalidSettings> {
        let is = |name: &str, expected: &str| {
            variable(name).is_some_and(|value| value.eq_ignore_ascii_case(expected))
        };
        if is("OTEL_SDK_DISABLED", "true") || is("OTEL_TRACES_EXPORTER", "none") {
            return Ok(None);
        }
        let url = match (
            variable("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT"),
            variable("OTEL_EXPORTER_OTLP_ENDPOINT"),
        ) {
            (Some(url), _) => checked("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", url.trim())?,
            (None, Some(collector)) => {
                checked("OTEL_EXPORTER_OTLP_ENDPOINT", &traces_url(&collector))?
            }
            (None, None) => return Ok(None),
        };
        let warnings = check_protocol(variable)?;
        let attributes = variable("OTEL_RESOURCE_ATTRIBUTES").unwrap_or_default();
        let is_attribute =
            attributes.split(',').any(|attribute| attribute.trim().starts_with("service.name="));
        let service_name = match variable("OTEL_SERVICE_NAME") {
            Some(name) => ServiceName::Variable(name),
            None if is_attribute => ServiceName::Attribute,
            None => ServiceName::Default,
        };
        let uses_tls = url.to_ascii_lowercase().starts_with("https:");
        let authority = Authority::read(variable).filter(|_| uses_tls);
        Ok(Some(Self { url, service_name, authority, warnings }))
    }

    pub(crate) fn for_collector(collector: &str) -> Result<Self, InvalidSettings> {
        Ok(Self {
            url: checked("the collector", &traces_url(collector))?,
            service_name: ServiceName::Default,
            authority: None,
            warnings: Vec::new(),
        })
    }
}

/// Reads the timeout for one export. The specification defines 0 as no limit.
pub(crate) fn export_timeout(variable: &dyn Fn(&str) -> Option<String>) -> Duration {
    let names = ["OTEL_EXPORTER_OTLP_TRACES_TIMEOUT", "OTEL_EXPORTER_OTLP_TIMEOUT"];
    match names.into_iter().find_map(|name| variable(name)?.trim().parse().ok()) {
        None => DEFAULT_TIMEOUT,
        Some(0) => NO_TIMEOUT,
        Some(milliseconds) => Duration::from_millis(milliseconds),
    }
}

/// Rejects the OTLP protocols that this crate doesn't implement. Returns a warning for each
/// unrecognized value, which the specification says to ignore.
fn check_protocol(
    variable: &dyn Fn(&str) -> Option<String>,
) -> Result<Vec<String>, InvalidSettings> {
    let mut warnings = Vec::new();
    for name in ["OTEL_EXPORTER_OTLP_TRACES_PROTOCOL", "OTEL_EXPORTER_OTLP_PROTOCOL"] {
        let Some(protocol) = variable(name) else { continue };
        match protocol.trim().to_ascii_lowercase().as_str() {
            "http/protobuf" => break,
            "grpc" | "http/json" => {
                return Err(InvalidSettings(format!(
                    "{name} must be `http/protobuf`, which collectors serve on port 4318"
                )));
            }
            _ => warnings.push(format!("ignoring {name}: {protocol:?} is not an OTLP protocol")),
        }
    }
    Ok(warnings)
}

fn traces_url(collector: &str) -> String {
    format!("{}/v1/traces", collector.trim().trim_end_matches('/'))
}

fn checked(name: &str, url: &str) -> Result<String, InvalidSettings> {
    if url.parse::<Uri>().is_ok_and(|url| matches!(url.scheme_str(), Some("http" | "https"))) {
        Ok(url.to_owned())
    } else {
        Err(InvalidSettings(format!("{name} must be a URL such as `http://collector:4318`")))
    }
}

impl fmt::Display for InvalidSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "traces cannot be exported: {}", self.0)
    }
}

impl std::error::Error for InvalidSettings {}

#[cfg(test)]
mod tests {
    use super::*;

    fn environment(variables: &str) -> impl Fn(&str) -> Option<String> {
        move |name: &str| {
            let values = variables.split(' ').filter_map(|pair| pair.split_once('='));
            values
                .filter(|(own, _)| name.ends_with(own))
                .map(|(_, value)| value.to_owned())
                .next_back()
        }
    }

    fn settings(variables: &str) -> Settings {
        let variables = format!("OTLP_ENDPOINT=http://c {variables}");
        Settings::read(&environment(&variables)).unwrap().unwrap()
    }

    fn url(variables: &str) -> String {
        match Settings::read(&environment(variables)) {
            Ok(settings) => settings.map_or_default(|settings| settings.url),
            Err(error) => error.0,
        }
    }

    #[test]
    fn the_service_name_variable_overrides_the_resource_attribute() {
        let name = |variables| settings(variables).service_name;
        assert_eq!(name(""), ServiceName::Default);
        assert_eq!(name("ATTRIBUTES=service.name=a"), ServiceName::Attribute);
        assert_eq!(
            name("ATTRIBUTES=service.name=a SERVICE_NAME=b"),
            ServiceName::Variable("b".into())
        );
    }

    #[test]
    fn an_unrecognized_protocol_is_ignored_with_a_warning() {
        assert!(settings("OTLP_PROTOCOL=HTTP/Protobuf").warnings.is_empty());
        assert!(settings("TRACES_PROTOCOL=http/protobuf OTLP_PROTOCOL=grpc").warnings.is_empty());
        assert_eq!(
            settings("OTLP_PROTOCOL=http").warnings,
            [r#"ignoring OTEL_EXPORTER_OTLP_PROTOCOL: "http" is not an OTLP protocol"#]
        );
    }

    #[test]
    fn a_timeout_of_zero_is_unlimited() {
        let timeout = |variables| export_timeout(&environment(variables));
        assert_eq!(timeout("OTLP_TIMEOUT=soon"), DEFAULT_TIMEOUT);
        assert_eq!(timeout("OTLP_TIMEOUT=0"), NO_TIMEOUT);
        assert_eq!(timeout("OTLP_TIMEOUT=0 TRACES_TIMEOUT=250"), Duration::from_millis(250));
    }

    #[test]
    fn traces_go_only_where_the_variables_say() {
        assert_eq!(url(""), "");
        assert_eq!(url("OTLP_ENDPOINT=http://c:4318/"), "http://c:4318/v1/traces");
        assert_eq!(url("OTLP_ENDPOINT=http://c TRACES_ENDPOINT=https://t/in"), "https://t/in");
        assert_eq!(url("OTLP_ENDPOINT=http://c SDK_DISABLED=TRUE"), "");
        assert!(
            url("OTLP_ENDPOINT=c:4318").starts_with("OTEL_EXPORTER_OTLP_ENDPOINT must be a URL")
        );
        assert!(
            url("OTLP_ENDPOINT=http://c OTLP_PROTOCOL=grpc").contains("must be `http/protobuf`")
        );
    }
}
