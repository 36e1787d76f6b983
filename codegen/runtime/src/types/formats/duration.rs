//! `format: duration`.

use counterpart_core::formats::Format;
use counterpart_core::formats::duration::is_duration;

super::validated_string! {
    /// A duration, such as `P1DT12H`. Values received by a tolerant client can be any string.
    ///
    /// The `duration` format follows RFC 3339, which doesn't allow fractions or skipped units, so
    /// `PT1H5S` must be written as `PT1H0M5S`.
    pub struct Duration: Format::Duration, is_duration, super::any_text;
}

impl Duration {
    /// Converts to a standard library duration. Returns `None` if it's too long, or contains years
    /// or months, which have no fixed length.
    ///
    /// This also supports two formats that only tolerant clients accept, as long as the value isn't
    /// negative: ISO 8601 (`PT1H0.5S`) and .NET's `TimeSpan` (`1.02:03:04.5`).
    pub fn to_std(&self) -> Option<std::time::Duration> {
        super::spellings::duration(&self.0)
    }

    /// Creates a duration from whole seconds. The format doesn't support fractions.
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
