//! `format: duration`.

use counterpart_formats::Format;
use counterpart_formats::duration::is_duration;

super::validated_string! {
    /// A duration, such as `P1DT12H`. From a tolerant client, it can be any text.
    ///
    /// A `duration` follows RFC 3339, which allows neither fractions nor a gap between units, so
    /// `PT1H5S` has to be `PT1H0M5S`.
    pub struct Duration: Format::Duration, is_duration, super::any_text;
}

impl Duration {
    /// Converts the duration, unless it contains years or months, which have no fixed length, or is
    /// too long.
    ///
    /// Of the texts that only tolerant clients accept, it converts ISO 8601 (`PT1H0.5S`) and the
    /// `TimeSpan` of .NET (`1.02:03:04.5`), unless they are negative.
    pub fn to_std(&self) -> Option<std::time::Duration> {
        super::spellings::duration(&self.0)
    }

    /// Creates a duration of whole seconds. The format has no fractions.
    pub fn from_secs(seconds: u64) -> Self {
        Self(format!("PT{seconds}S").into())
    }
}

#[cfg(test)]
mod tests {
    use super::Duration;

    #[test]
    fn durations_convert_to_seconds() {
        let to_std = |text: &str| text.parse::<Duration>().expect(text).to_std();
        assert_eq!(to_std("P1DT1H1M1S"), Some(std::time::Duration::from_secs(90_061)));
        assert_eq!(to_std("P1M"), None);
        assert_eq!(to_std("P9999999999999999999Y"), None);
        assert_eq!(to_std("PT99999999999999999999S"), None);
        assert_eq!(Duration::from_secs(90).as_str(), "PT90S");
    }
}
