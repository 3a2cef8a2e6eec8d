//! Reads the flags whose bare number has a fixed unit. They also take the number with a unit.

use crate::types::{Span, read_decimal};

/// Reads `512`, `512 MB` or `1.5G` as megabytes, which are 1,024 to the gigabyte, as everywhere in this program.
pub(crate) fn megabytes(text: &str) -> Result<u64, String> {
    /// Sizes are read in thousandths of a megabyte, so that `1.2GB` can be rounded down.
    const PARTS: u64 = 1_000;
    let expected = || "expected a size of at least 1 MB, such as 512, 512MB or 2GB".to_string();
    if let Ok(count @ 1..) = text.parse() {
        return Ok(count);
    }
    let text = text.trim();
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let megabytes_per_unit = match unit.to_ascii_lowercase().as_str() {
        "" | "m" | "mb" | "mib" => 1,
        "g" | "gb" | "gib" => 1_024,
        _ => return Err(expected()),
    };
    let parts = read_decimal(number.trim(), megabytes_per_unit * PARTS);
    let parts = parts.map_err(|error| error.sentence(text).unwrap_or_else(expected))?;
    if parts < PARTS { Err(expected()) } else { Ok(parts / PARTS) }
}

/// Reads `90`, `90s` or `1.5 min` as whole seconds.
pub(crate) fn seconds(text: &str, max_seconds: u64) -> Result<u64, String> {
    const SECOND: Span = Span::secs(1);
    let span = match text.parse::<u64>() {
        Ok(count) => Span(count.saturating_mul(SECOND.0)),
        Err(_) => text.parse()?,
    };
    if !span.0.is_multiple_of(SECOND.0) || span > Span::secs(max_seconds) {
        return Err(format!("expected a whole number of seconds, up to {max_seconds}"));
    }
    Ok(span.0 / SECOND.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_size_is_in_megabytes_unless_it_has_a_unit() {
        for (text, count) in [("512", 512), ("512MB", 512), ("512 MiB", 512), ("2g", 2048), ("1,5 GB", 1536)] {
            assert_eq!(megabytes(text), Ok(count), "{text}");
        }
        for wrong in ["", "0", "0.5", "-1", "5 kB", "GB"] {
            assert!(megabytes(wrong).is_err(), "{wrong}");
        }
        assert!(megabytes("1,500MB").unwrap_err().ends_with("expected `1.5MB` or `1500MB`"));
    }

    #[test]
    fn a_duration_is_in_seconds_unless_it_has_a_unit() {
        for text in ["90", "90s", "1.5 min", "1:30"] {
            assert_eq!(seconds(text, 100), Ok(90), "{text}");
        }
        for wrong in ["101", "2min", "500ms", "soon"] {
            assert!(seconds(wrong, 100).is_err(), "{wrong}");
        }
    }
}
