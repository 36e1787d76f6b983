//! `duration`: RFC 3339, appendix A.

/// A parsed duration. An amount is `None` if it is too large for its type.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Duration {
    /// Years and months, which have no fixed length.
    pub months: Option<u64>,
    /// Weeks, days, hours, minutes and seconds.
    pub seconds: Option<u64>,
}

/// A letter, and how much one of its unit adds to each amount.
struct Unit {
    letter: char,
    months: u64,
    seconds: u64,
}

const fn unit(letter: char, months: u64, seconds: u64) -> Unit {
    Unit { letter, months, seconds }
}

const WEEKS: &[Unit] = &[unit('W', 0, 7 * 86400)];
const DATE: &[Unit] = &[unit('Y', 12, 0), unit('M', 1, 0), unit('D', 0, 86400)];
const TIME: &[Unit] = &[unit('H', 0, 3600), unit('M', 0, 60), unit('S', 0, 1)];

/// Whether a string is a duration, such as `P1DT12H`. The size of its numbers does not matter.
pub fn is_duration(text: &str) -> bool {
    parse(text).is_some()
}

/// Parses a duration. Returns `None` if the string is not a duration.
pub fn parse(text: &str) -> Option<Duration> {
    let text = text.strip_prefix('P')?;
    let (date, time) = text.split_once('T').map_or((text, None), |(date, time)| (date, Some(time)));
    if text.is_empty() || time == Some("") {
        return None;
    }
    let mut duration = Duration { months: Some(0), seconds: Some(0) };
    let date_units = if time.is_none() && date.ends_with('W') { WEEKS } else { DATE };
    duration.add(date, date_units)?;
    duration.add(time.unwrap_or_default(), TIME)?;
    Some(duration)
}

impl Duration {
    /// Adds numbers with their units. The first unit is any of the given ones; each further one is
    /// the next smaller one.
    fn add(&mut self, text: &str, units: &[Unit]) -> Option<()> {
        let mut rest = text;
        let mut units = units.iter();
        while !rest.is_empty() {
            let (number, after) =
                rest.split_at_checked(rest.bytes().take_while(u8::is_ascii_digit).count())?;
            let letter = after.chars().next().filter(|_| !number.is_empty())?;
            let unit = if rest.len() == text.len() {
                units.find(|unit| unit.letter == letter)
            } else {
                units.next()
            };
            let unit = unit.filter(|unit| unit.letter == letter)?;
            let number: Option<u64> = number.parse().ok();
            let sum = |sum: Option<u64>, factor| match factor {
                0 => sum,
                factor => sum?.checked_add(number?.checked_mul(factor)?),
            };
            (self.months, self.seconds) =
                (sum(self.months, unit.months), sum(self.seconds, unit.seconds));
            rest = after.strip_prefix(letter)?;
        }
        Some(())
    }
}

#[cfg(test)]
mod tests {
    use super::{Duration, is_duration, parse};

    #[test]
    fn duration() {
        let valid = [
            "P1Y",
            "P1Y2M3DT4H5M6S",
            "P4W",
            "PT0S",
            "P1D",
            "PT36H",
            "P1M2D",
            "P1YT1S",
            // More than a u64 can hold, and more than it can hold after a conversion.
            "P99999999999999999999Y",
            "P9999999999999999999Y",
            "PT9999999999999999999H9999999999999999999M",
        ];
        let invalid = [
            "", "P", "PT", "P1", "P1YT", "P1Y2D", "PT1H2S", "PT1M1H", "P2D1Y", "P1D1D", "P1W1D",
            "P1WT1H", "P1S", "1D", "P১Y", "PT0.5S", "P-1D", "pt1s", "P1é",
        ];
        crate::formats::check(is_duration, &valid, &invalid);
    }

    #[test]
    fn amounts() {
        let amounts = |months, seconds| Some(Duration { months, seconds });
        assert_eq!(parse("P1Y2M3DT1H1M1S"), amounts(Some(14), Some(262_861)));
        assert_eq!(parse("P2W"), amounts(Some(0), Some(1_209_600)));
        assert_eq!(parse("P9999999999999999999Y1M"), amounts(None, Some(0)));
        assert_eq!(parse("P1YT99999999999999999999S"), amounts(Some(12), None));
    }
}
