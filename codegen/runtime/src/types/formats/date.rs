//! `format: date` and `format: time`.

use super::spellings::Timestamp;
use counterpart_core::formats::Format;
use counterpart_core::formats::date_time::{is_date, is_time, parse_date};

super::validated_string! {
    /// A calendar date, such as `2026-02-28`. Values received by a tolerant client may also include
    /// a time.
    pub struct Date: Format::Date, is_date, is_timestamp;
}

super::validated_string! {
    /// A time of day with a UTC offset, such as `12:30:00Z`. Values received by a tolerant client
    /// can be any string.
    ///
    /// For a local time without an offset, such as `12:30`, remove `format: time` from the schema.
    pub struct Time: Format::Time, is_time, super::any_text;
}

impl Date {
    /// Returns the year, month and day. Months and days start at 1.
    pub fn parts(&self) -> (u32, u32, u32) {
        parse_date(self.0.as_bytes())
            .or_else(|| Some(Timestamp::parse(&self.0)?.date))
            .unwrap_or_default()
    }
}

fn is_timestamp(text: &str) -> bool {
    Timestamp::parse(text).is_some()
}
