//! Exact numbers and times. As floats, two times in the same microsecond would become equal, and their requests would
//! seem to overlap.

use std::fmt;

use chrono::{DateTime, FixedOffset, NaiveDateTime};

/// The most digits on each side of the point. An `i128` holds 38.
const DIGITS: usize = 36;
const ONE: i128 = 10_i128.pow(36);

/// A decimal number. Both parts have its sign, so that the derived order is that of the numbers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Number {
    whole: i128,
    /// In parts of [`ONE`].
    fraction: i128,
}

impl Number {
    /// Reads `12`, `-1.5` or `1.7e9`. None for other texts, and for too many digits.
    pub(super) fn parse(text: &str) -> Option<Number> {
        if let Ok(whole) = text.parse::<u64>() {
            return Some(Number { whole: whole.into(), fraction: 0 });
        }
        let (sign, text) = text.strip_prefix('-').map_or((1, text), |rest| (-1, rest));
        let (digits, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
        let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
        let point = i64::try_from(whole.len()).ok()? + i64::from(exponent.parse::<i32>().ok()?);
        let mut number = Number { whole: 0, fraction: 0 };
        for (at, digit) in (1..).zip(whole.chars().chain(fraction.chars())) {
            let digit = sign * i128::from(digit.to_digit(10)?);
            let (part, power) = if at <= point {
                (&mut number.whole, point - at)
            } else {
                (&mut number.fraction, DIGITS as i64 + point - at)
            };
            if digit != 0 {
                *part += digit * 10_i128.pow(u32::try_from(power).ok().filter(|_| power < DIGITS as i64)?);
            }
        }
        (!whole.is_empty() || !fraction.is_empty()).then_some(number)
    }
}

impl fmt::Display for Number {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sign = if self.whole < 0 || self.fraction < 0 { "-" } else { "" };
        let fraction = format!(".{:0DIGITS$}", self.fraction.abs());
        write!(f, "{sign}{}{}", self.whole.abs(), fraction.trim_end_matches('0').trim_end_matches('.'))
    }
}

/// A time, and the kind of clock that it is from. Times of different kinds cannot be compared.
#[derive(Clone, Copy)]
pub(super) struct Time {
    pub(super) value: Number,
    pub(super) kind: &'static str,
}

impl Time {
    /// Reads a number, or a date with a time of day as in ISO 8601.
    pub(super) fn parse(text: &str) -> Option<Time> {
        let text = text.trim();
        if let Some(value) = Number::parse(text) {
            return Some(Time { value, kind: "a number" });
        }
        let text =
            text.replacen(' ', "T", usize::from(!text.contains(['T', 't']) || text.ends_with("UTC"))).replace(',', ".");
        let (date, kind) = match text.parse::<DateTime<FixedOffset>>() {
            Ok(date) => (date.to_utc(), "a date with a time zone"),
            Err(_) => (text.parse::<NaiveDateTime>().ok()?.and_utc(), "a date without a time zone"),
        };
        // The library keeps only nine digits of a fraction. A leap second comes after all fractions of the one before.
        let digits = text.split_once('.').and_then(|(_, rest)| rest.split(|c: char| !c.is_ascii_digit()).next());
        let leap = if date.timestamp_subsec_nanos() < 1_000_000_000 { 0 } else { ONE };
        let fraction = Number::parse(&format!("0.{}", digits.unwrap_or_default()))?.fraction + leap;
        Some(Time { value: Number { whole: date.timestamp().into(), fraction }, kind })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_has_one_text() {
        for (typed, text) in
            [("1.0", "1"), ("100", "100"), ("1e2", "100"), ("-0.50", "-0.5"), ("12.5E-3", "0.0125"), ("-0", "0")]
        {
            assert_eq!(Number::parse(typed).expect(typed).to_string(), text);
        }
        for typed in ["", "-", ".", "1,5", "1e", "1e36", "1e-37", "1e99999999999", "NaN", "1.2.3", "--1"] {
            assert_eq!(Number::parse(typed), None, "{typed}");
        }
    }

    #[test]
    fn times_keep_their_order() {
        for times in [
            &["-2", "-1.5", "-1", "-1e-30", "0", "1.2345678901234567e-05", "9", "10", "18446744073709551616"][..],
            &["1767261601.123456788", "1767261601.123456789", "1.7672616012e9"],
            &[
                "2026-01-01T11:00:00+02:00",
                "2026-01-01 10:00:00 UTC",
                "2026-01-01T10:00:00.0000000001Z",
                "2026-01-01T09:00:01-0100",
            ],
            &["2016-12-31T23:59:59.9Z", "2016-12-31T23:59:60.1Z", "2017-01-01T00:00:00Z"],
            &["2026-01-01 10:00:01", "2026-01-01 10:00:01,25", "2026-01-01T10:00:01.5"],
        ] {
            let values: Vec<Number> = times.iter().map(|text| Time::parse(text).expect(text).value).collect();
            assert!(values.is_sorted_by(|one, other| one < other), "{times:?}");
        }
    }
}
