//! Takes a TOML value of one type where a lecture needs another: a number for a text, one value for a list.

use toml::Spanned;
use toml::de::DeValue;

pub(super) type Value<'a> = Spanned<DeValue<'a>>;

/// The keys and values of a table or a list, numbers first and then as in the file. This order decides which of two
/// texts for one scene counts, so stored lectures rely on it.
pub(super) fn entries<'v, 'a>(value: &'v Value<'a>) -> Vec<(String, &'v Value<'a>)> {
    let mut entries: Vec<(String, _)> = match value.get_ref() {
        DeValue::Table(table) => table.iter().map(|(key, value)| (key.get_ref().to_string(), value)).collect(),
        DeValue::Array(list) => list.iter().enumerate().map(|(at, value)| (at.to_string(), value)).collect(),
        _ => Vec::new(),
    };
    let number = |key: &str| key.parse().ok().filter(|number: &u32| number.to_string() == key);
    entries.sort_by_key(|(key, value)| (number(key).unwrap_or(u32::MAX), value.span().start));
    entries
}

/// The items of a list. Any other value counts as a list of one, and a missing key as an empty list.
pub(super) fn items<'v, 'a>(value: Option<&'v Value<'a>>) -> &'v [Value<'a>] {
    let Some(value) = value else { return &[] };
    match value.get_ref().as_array() {
        Some(list) => list,
        None => std::slice::from_ref(value),
    }
}

/// A value as a text, with a number in plain decimal form. `None` for a list or a table.
pub(super) fn scalar(value: &Value<'_>) -> Option<String> {
    match value.get_ref() {
        DeValue::String(text) => Some(text.to_string()),
        DeValue::Integer(number) => Some(i128::from_str_radix(number.as_str(), number.radix()).ok()?.to_string()),
        DeValue::Float(number) => Some(plain_decimal(number.as_str()).unwrap_or_else(|| number.to_string())),
        DeValue::Boolean(switch) => Some(switch.to_string()),
        DeValue::Datetime(date) => Some(date.to_string()),
        DeValue::Array(_) | DeValue::Table(_) => None,
    }
}

/// A number without an exponent and without needless zeros: `1.50` as `1.5`, and `3e0` as `3`. None for other texts.
///
/// This moves the point in the text, because parsing and printing a float would add their tables to the page's wasm.
pub(super) fn plain_decimal(text: &str) -> Option<String> {
    let (sign, text) = match text.strip_prefix('-') {
        Some(rest) => ("-", rest),
        None => ("", text.strip_prefix('+').unwrap_or(text)),
    };
    let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    let digits = [whole, fraction].concat();
    let exponent = exponent.parse::<i8>().ok()?;
    if digits.is_empty() || !digits.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    // With so many zeros on both sides, the point stays inside the text.
    let zeros = "0".repeat(exponent.unsigned_abs().into());
    let padded = format!("{zeros}{digits}{zeros}");
    let point = (zeros.len() + whole.len()).checked_add_signed(exponent.into())?;
    let (whole, fraction) = padded.split_at(point);
    Some(match (whole.trim_start_matches('0'), fraction.trim_end_matches('0')) {
        ("", "") => "0".to_string(),
        (whole, "") => format!("{sign}{whole}"),
        ("", fraction) => format!("{sign}0.{fraction}"),
        (whole, fraction) => format!("{sign}{whole}.{fraction}"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_decimal_is_printed_as_a_float_would_be() {
        for text in ["3.0", "1.50", "+7", "-0.250", "0.0", "1e3", "12.5E+1", "25e-3", "-1.5e-1", "007", "1.", ".5"] {
            assert_eq!(plain_decimal(text), Some(text.parse::<f64>().unwrap().to_string()), "{text}");
        }
        for text in ["", ".", "inf", "nan", "1e", "1.2.3", "1e999", "ü"] {
            assert_eq!(plain_decimal(text), None, "{text}");
        }
    }
}
