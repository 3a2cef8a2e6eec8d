//! Exact numbers and times. As floats, two times in the same microsecond would become equal, and their requests would
//! seem to overlap.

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
        // The usual case, which is much faster.
        if let Ok(whole) = text.parse::<u64>() {
            return Some(Number { whole: whole.into(), fraction: 0 });
        }
        let (sign, text) = match text.strip_prefix('-') {
            Some(rest) => (-1, rest),
            None => (1, text),
        };
        let (digits, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
        let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
        if whole.is_empty() && fraction.is_empty() {
            return None;
        }
        // The exponent only moves the point.
        let digits_before_point = i64::try_from(whole.len()).ok()? + i64::from(exponent.parse::<i32>().ok()?);
        let mut number = Number { whole: 0, fraction: 0 };
        for (position, digit) in (1..).zip(whole.chars().chain(fraction.chars())) {
            let digit = sign * i128::from(digit.to_digit(10)?);
            // Leading and trailing zeros do not count toward the limit of digits.
            if digit == 0 {
                continue;
            }
            // The digit is worth 10 to this power.
            let power = digits_before_point - position;
            if power >= 0 {
                number.whole += digit * power_of_ten(power)?;
            } else {
                number.fraction += digit * power_of_ten(DIGITS as i64 + power)?;
            }
        }
        Some(number)
    }

    pub(super) fn doubled(self) -> Number {
        let fraction = 2 * self.fraction;
        Number { whole: 2 * self.whole + fraction / ONE, fraction: fraction % ONE }
    }
}

/// `None` unless the result is a whole number of at most [`DIGITS`] digits.
fn power_of_ten(power: i64) -> Option<i128> {
    let power = u32::try_from(power).ok()?;
    ((power as usize) < DIGITS).then(|| 10_i128.pow(power))
}

/// A time, and the kind of clock that it is from. Times of different kinds cannot be compared.
#[derive(Clone, Copy)]
pub(super) struct Time {
    pub(super) value: Number,
    /// In the words of an error message, such as `a number`.
    pub(super) kind: &'static str,
}

impl Time {
    /// Reads a number, or a date with a time of day as in ISO 8601.
    pub(super) fn parse(text: &str) -> Option<Time> {
        let text = text.trim();
        if let Some(value) = Number::parse(text) {
            return Some(Time { value, kind: "a number" });
        }
        // chrono wants a `T` between date and time, where many programs print a space. The `T` in `UTC` is not it.
        let may_have_space = !text.contains(['T', 't']) || text.ends_with("UTC");
        let text = if may_have_space { text.replacen(' ', "T", 1) } else { text.to_string() };
        let text = text.replace(',', ".");
        let (date, kind) = match text.parse::<DateTime<FixedOffset>>() {
            Ok(date) => (date.to_utc(), "a date with a time zone"),
            Err(_) => (text.parse::<NaiveDateTime>().ok()?.and_utc(), "a date without a time zone"),
        };
        // chrono keeps only nine digits of a fraction, so they are read again from the text.
        let digits = text.split_once('.').and_then(|(_, rest)| rest.split(|c: char| !c.is_ascii_digit()).next());
        let mut fraction = Number::parse(&format!("0.{}", digits.unwrap_or_default()))?.fraction;
        // A leap second has the timestamp of the second before it, and must come after all fractions of that one.
        let is_leap_second = date.timestamp_subsec_nanos() >= 1_000_000_000;
        if is_leap_second {
            fraction += ONE;
        }
        Some(Time { value: Number { whole: date.timestamp().into(), fraction }, kind })
    }

    /// False if the times are of different kinds.
    pub(super) fn is_before(self, other: Time) -> bool {
        self.kind == other.kind && self.value < other.value
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_numbers_are_equal() {
        for (one, other) in [("1.0", "1"), ("1e2", "100"), ("-0.50", "-0.5"), ("12.5E-3", "0.0125"), ("-0", "0")] {
            assert_eq!(Number::parse(one).expect(one), Number::parse(other).expect(other));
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
