//! Gives equal numbers the same text, however they are written and however many digits they have.

use std::borrow::Cow;

/// A number that needs more zeros next to its point keeps an exponent, so that `1e999999999` stays short.
const MAX_ZEROS: usize = 64;
/// The most digits of a number in another base, because its conversion takes quadratic time.
const MAX_CONVERTED_DIGITS: usize = 1_000;

/// The sign, as `-` or nothing, and the rest.
fn split_sign(text: &str) -> (&str, &str) {
    match text.strip_prefix('-') {
        Some(rest) => ("-", rest),
        None => ("", text.strip_prefix('+').unwrap_or(text)),
    }
}

fn is_digits(text: &str, radix: u32) -> bool {
    !text.is_empty() && text.chars().all(|digit| digit.is_digit(radix))
}

/// Reads `12`, `+1.50` or `1.7e9`. `None` for other texts.
pub(super) fn decimal(text: &str) -> Option<Cow<'_, str>> {
    // The usual case, which is much faster.
    if text.len() <= MAX_ZEROS && is_digits(text, 10) && !is_zero_padded(text) {
        return Some(text.into());
    }
    let (sign, unsigned) = split_sign(text);
    let (mantissa, exponent) = unsigned.split_once(['e', 'E']).unwrap_or((unsigned, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let exponent: i32 = exponent.parse().ok()?;
    let all_digits = format!("{whole}{fraction}");
    if !is_digits(&all_digits, 10) {
        return None;
    }
    let digits = all_digits.trim_matches('0');
    if digits.is_empty() {
        return Some("0".into());
    }

    // The number is `digits` times 10 to this power.
    let trailing_zeros = all_digits.len() - all_digits.trim_end_matches('0').len();
    let power = i64::from(exponent) + trailing_zeros as i64 - fraction.len() as i64;
    let shift = usize::try_from(power.unsigned_abs()).unwrap_or(usize::MAX);
    let unsigned = match digits.len().checked_sub(shift) {
        _ if power >= 0 && shift <= MAX_ZEROS => format!("{digits}{}", "0".repeat(shift)),
        Some(point @ 1..) if power < 0 => format!("{}.{}", &digits[..point], &digits[point..]),
        _ if power < 0 && shift - digits.len() <= MAX_ZEROS => {
            format!("0.{}{digits}", "0".repeat(shift - digits.len()))
        }
        _ => format!("{digits}e{power}"),
    };
    Some(format!("{sign}{unsigned}").into())
}

/// Whether a text is an integer with a leading zero.
pub(super) fn is_zero_padded(text: &str) -> bool {
    let (_, digits) = split_sign(text);
    digits.len() > 1 && digits.starts_with('0') && is_digits(digits, 10)
}

/// What an integer with a leading zero means for Clojure. `None` if it has an 8 or a 9.
pub(super) fn octal(text: &str) -> Option<String> {
    let (sign, digits) = split_sign(text);
    convert(sign, digits, 8).ok()?
}

/// A number that is too long to be converted, or a ratio with the denominator 0.
pub(super) struct OutOfRange;

/// Reads the notations that Clojure adds to EDN: `0x1F`, `2r101` and `2/4`. `None` for other texts.
pub(super) fn in_other_notation(text: &str) -> Result<Option<String>, OutOfRange> {
    let (sign, unsigned) = split_sign(text);
    if let Some(("0x" | "0X", digits)) = unsigned.split_at_checked(2) {
        return convert(sign, digits.strip_suffix('N').unwrap_or(digits), 16);
    }
    if let Some((radix, digits)) = unsigned.split_once(['r', 'R'])
        && let Ok(radix @ 2..=36) = radix.parse()
    {
        return convert(sign, digits, radix);
    }
    match unsigned.split_once('/') {
        Some((above, below)) if is_digits(above, 10) && is_digits(below, 10) => reduce(sign, above, below).map(Some),
        _ => Ok(None),
    }
}

/// The decimal text of an integer in another base. `None` if that base lacks one of the digits.
fn convert(sign: &str, digits: &str, radix: u32) -> Result<Option<String>, OutOfRange> {
    if !is_digits(digits, radix) {
        return Ok(None);
    }
    if digits.len() > MAX_CONVERTED_DIGITS {
        return Err(OutOfRange);
    }
    // Decimal digits, the lowest first.
    let mut places = vec![0];
    for mut carry in digits.chars().filter_map(|digit| digit.to_digit(radix)) {
        for place in &mut places {
            carry += *place * radix;
            *place = carry % 10;
            carry /= 10;
        }
        while carry > 0 {
            places.push(carry % 10);
            carry /= 10;
        }
    }
    let converted: String = places.iter().rev().filter_map(|place| char::from_digit(*place, 10)).collect();
    Ok(decimal(&format!("{sign}{converted}")).map(Cow::into_owned))
}

/// A ratio in its lowest terms, or the integer that it equals.
fn reduce(sign: &str, numerator: &str, denominator: &str) -> Result<String, OutOfRange> {
    let numerator: u128 = numerator.parse().map_err(|_| OutOfRange)?;
    let denominator: u128 = denominator.parse().map_err(|_| OutOfRange)?;
    if denominator == 0 {
        return Err(OutOfRange);
    }
    let divisor = greatest_common_divisor(numerator, denominator);
    Ok(match (numerator / divisor, denominator / divisor) {
        (0, _) => "0".to_string(),
        (whole, 1) => format!("{sign}{whole}"),
        (above, below) => format!("{sign}{above}/{below}"),
    })
}

fn greatest_common_divisor(one: u128, other: u128) -> u128 {
    if other == 0 { one } else { greatest_common_divisor(other, one % other) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_has_one_text() {
        for (typed, text) in [
            ("1.0", "1"),
            ("100", "100"),
            ("1e2", "100"),
            ("-0.50", "-0.5"),
            ("+12.50", "12.5"),
            ("12.5E-3", "0.0125"),
            ("-0", "0"),
            ("1.50e300", "15e299"),
            ("1e-2147483648", "1e-2147483648"),
        ] {
            assert_eq!(decimal(typed).expect(typed), text);
        }
        for typed in ["", "-", ".", "1,5", "1e", "1e99999999999", "NaN", "1.2.3", "--1"] {
            assert_eq!(decimal(typed), None, "{typed}");
        }
    }
}
