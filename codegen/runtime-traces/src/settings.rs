//! The variables of OpenTelemetry that decide whether and where traces are exported.
//!
//! The library would export to `localhost` by default, and ignores values that it cannot use.

use std::fmt;

use http::Uri;

use crate::authority::Authority;

/// An error in the settings of the export. It omits URLs, because they can contain credentials.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct InvalidSettings(pub(crate) String);

#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Settings {
    /// With the path for traces.
    pub(crate) url: String,
    pub(crate) names_service: bool,
    pub(crate) authority: Option<Authority>,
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
        let protocol = variable("OTEL_EXPORTER_OTLP_TRACES_PROTOCOL")
            .or_else(|| variable("OTEL_EXPORTER_OTLP_PROTOCOL"));
        if protocol.is_some_and(|protocol| protocol != "http/protobuf") {
            let reason = "OTEL_EXPORTER_OTLP_PROTOCOL must be `http/protobuf`, which collectors \
                          serve on port 4318";
            return Err(InvalidSettings(reason.to_owned()));
        }
        let attributes = variable("OTEL_RESOURCE_ATTRIBUTES").unwrap_or_default();
        let is_attribute =
            attributes.split(',').any(|attribute| attribute.trim().starts_with("service.name="));
        let uses_tls = url.to_ascii_lowercase().starts_with("https:");
        let authority = Authority::read(variable).filter(|_| uses_tls);
        Ok(Some(Self {
            url,
            names_service: is_attribute || variable("OTEL_SERVICE_NAME").is_some(),
            authority,
        }))
    }

    pub(crate) fn for_collector(collector: &str) -> Result<Self, InvalidSettings> {
        Ok(Self {
            url: checked("the collector", &traces_url(collector))?,
            names_service: false,
            authority: None,
        })
    }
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

    fn url(variables: &str) -> String {
        let variable = |name: &str| {
            let values = variables.split(' ').filter_map(|pair| pair.split_once('='));
            values
                .filter(|(own, _)| name.ends_with(own))
                .map(|(_, value)| value.to_owned())
                .next_back()
        };
        match Settings::read(&variable) {
            Ok(settings) => settings.map(|settings| settings.url).unwrap_or_default(),
            Err(error) => error.0,
        }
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
