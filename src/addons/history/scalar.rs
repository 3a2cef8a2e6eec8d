//! Gives all spellings of a value of EDN one text: `1N`, `+1` and `0x1` are `1`. The values of JSON are a subset.
//!
//! What neither the specification of EDN nor Clojure's reader defines stands for itself.
//!
//! | forms | rule |
//! | --- | --- |
//! | `1`, `1.0`, `1M` | equal, although Clojure distinguishes them |
//! | `1/2`, `2/4` | equal to each other, but not to `0.5` |
//! | `010` | equal only to itself; a file that also has 8 or 10 is rejected |
//! | `##Inf`, `##-Inf`, `##NaN` | each equals itself |
//! | `"a"`, `"\u0061"`, `"\141"` | equal |
//! | `:a`, `:b/a`, `a`, `\a`, `"a"` | all different |
//! | `#inst`, `#uuid` | equal if they denote the same instant or UUID, and different from strings |
//! | `#my/tag 1` | equal if both the tag and the element are |

use std::borrow::Cow;

use chrono::{DateTime, FixedOffset};

use super::edn::split_tags;
use super::numerals;

/// A key, a value, a process or a time. Two are equal if their [`Scalar::spelled`] texts are.
pub(super) struct Scalar<'a> {
    /// The content, without tags and quotation marks.
    pub(super) text: Cow<'a, str>,
    /// Each tag, followed by a space.
    pub(super) tags: String,
    pub(super) kind: Kind,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Kind {
    String,
    Number,
    /// An integer such as `010`, which is 8 for Clojure and 10 for most other programs. The text is its spelling.
    ZeroPadded,
    /// A keyword, a symbol, a character, `true`, `false`, `nil` or a value such as `##Inf`.
    Word,
    /// A string, a character, a number or an instant that is not valid. The text is its spelling.
    Unreadable,
    /// Not a scalar after all. The text is its spelling.
    Collection,
}

/// What a text is used as. The key `1` and the value `"1"` are never compared, so they are not ambiguous.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Role {
    Key,
    Value,
}

impl<'a> Scalar<'a> {
    /// Reads one whole form.
    pub(super) fn read(form: &'a str) -> Scalar<'a> {
        let (tags, element) = split_tags(form);
        let mut scalar = Scalar::read_untagged(element);
        if scalar.kind == Kind::String {
            match tags.last() {
                Some(&"#uuid") => scalar.text = scalar.text.to_ascii_lowercase().into(),
                Some(&"#inst") => match instant_in_utc(&scalar.text) {
                    Some(instant) => scalar.text = instant.into(),
                    None => scalar.kind = Kind::Unreadable,
                },
                _ => {}
            }
        }
        scalar.tags = tags.iter().flat_map(|tag| [*tag, " "]).collect();
        scalar
    }

    pub(super) fn untagged(text: impl Into<Cow<'a, str>>, kind: Kind) -> Scalar<'a> {
        Scalar { text: text.into(), tags: String::new(), kind }
    }

    fn read_untagged(form: &'a str) -> Scalar<'a> {
        let unreadable = || Scalar::untagged(form, Kind::Unreadable);
        match form.as_bytes() {
            [b'[' | b'(' | b'{', ..] | [b'#', b'{', ..] => Scalar::untagged(form, Kind::Collection),
            [b'"', .., b'"'] => {
                let content = unescape(&form[1..form.len() - 1]);
                content.map_or_else(unreadable, |text| Scalar::untagged(text, Kind::String))
            }
            [b'\\', ..] => {
                let letter = character(&form[1..]);
                letter.map_or_else(unreadable, |letter| Scalar::untagged(spell_character(letter), Kind::Word))
            }
            [b'0'..=b'9' | b'+' | b'-' | b'.', ..] => Scalar::read_number(form),
            _ => Scalar::untagged(form, Kind::Word),
        }
    }

    fn read_number(form: &'a str) -> Scalar<'a> {
        if let Some(number) = form.strip_suffix('M').and_then(numerals::decimal) {
            return Scalar::untagged(number, Kind::Number);
        }
        let integer = form.strip_suffix('N').unwrap_or(form);
        if numerals::is_zero_padded(integer) {
            return Scalar::untagged(integer, Kind::ZeroPadded);
        }
        if let Some(number) = numerals::decimal(integer) {
            return Scalar::untagged(number, Kind::Number);
        }
        match numerals::in_other_notation(form) {
            Ok(Some(number)) => Scalar::untagged(number, Kind::Number),
            Ok(None) => Scalar::untagged(form, Kind::Word),
            Err(numerals::OutOfRange) => Scalar::untagged(form, Kind::Unreadable),
        }
    }

    pub(super) fn is_string(&self) -> bool {
        self.kind == Kind::String
    }

    /// The text with its tags and quotation marks.
    pub(super) fn spelled(&self) -> Cow<'a, str> {
        let Scalar { text, tags, .. } = self;
        match self.kind {
            Kind::String => format!("{tags}\"{text}\"").into(),
            _ if tags.is_empty() => text.clone(),
            _ => format!("{tags}{text}").into(),
        }
    }
}

/// The content of a string, by the escapes of EDN, Clojure and JSON. `None` for another escape, or half of a surrogate
/// pair.
fn unescape(escaped: &str) -> Option<Cow<'_, str>> {
    if !escaped.contains('\\') {
        return Some(escaped.into());
    }
    // In UTF-16, because a character may be spread over two escapes.
    let mut units = Vec::new();
    let mut rest = escaped;
    while let Some((plain, escape)) = rest.split_once('\\') {
        let (unit, length) = read_escape(escape)?;
        units.extend(plain.encode_utf16());
        units.push(unit);
        rest = &escape[length..];
    }
    units.extend(rest.encode_utf16());
    String::from_utf16(&units).ok().map(Cow::from)
}

/// The code unit and the length of the escape whose backslash stands before `text`.
fn read_escape(text: &str) -> Option<(u16, usize)> {
    let byte = match text.bytes().next()? {
        b'u' => return Some((code_unit(text.get(1..5)?, 16)?, 5)),
        b'0'..=b'7' => {
            let length = text.bytes().take(3).take_while(|digit| matches!(digit, b'0'..=b'7')).count();
            return Some((code_unit(&text[..length], 8)?, length));
        }
        b't' => b'\t',
        b'r' => b'\r',
        b'n' => b'\n',
        b'b' => 0x08,
        b'f' => 0x0c,
        byte @ (b'\\' | b'"' | b'/') => byte,
        _ => return None,
    };
    Some((byte.into(), 1))
}

fn code_unit(digits: &str, radix: u32) -> Option<u16> {
    // `from_str_radix` would accept a sign.
    if digits.starts_with('+') { None } else { u16::from_str_radix(digits, radix).ok() }
}

const CHARACTER_NAMES: [(&str, char); 6] =
    [("newline", '\n'), ("return", '\r'), ("space", ' '), ("tab", '\t'), ("backspace", '\u{8}'), ("formfeed", '\u{c}')];

/// The character that is written as a backslash and `name`.
fn character(name: &str) -> Option<char> {
    if let Ok(letter) = name.parse() {
        return Some(letter);
    }
    if let Some((_, letter)) = CHARACTER_NAMES.iter().find(|(known, _)| *known == name) {
        return Some(*letter);
    }
    let unit = match name.split_at_checked(1)? {
        ("u", digits) if digits.len() == 4 => code_unit(digits, 16)?,
        ("o", digits) => code_unit(digits, 8)?,
        _ => return None,
    };
    char::from_u32(unit.into())
}

fn spell_character(letter: char) -> String {
    match CHARACTER_NAMES.iter().find(|(_, known)| *known == letter) {
        Some((name, _)) => format!("\\{name}"),
        None => format!("\\{letter}"),
    }
}

/// Reads a time of RFC 3339. As in Clojure, it may end after any part, and is in UTC unless it has an offset.
fn instant_in_utc(text: &str) -> Option<String> {
    const DEFAULTS: &str = "0000-01-01T00:00:00";
    let zone_length = match text.as_bytes() {
        [.., b'Z' | b'z'] => 1,
        [.., b'+' | b'-', _, _, b':', _, _] => "+00:00".len(),
        _ => 0,
    };
    let (local, zone) = text.split_at(text.len() - zone_length);
    let missing = DEFAULTS.get(local.len()..).unwrap_or_default();
    let zone = if zone.is_empty() { "Z" } else { zone };
    let instant: DateTime<FixedOffset> = format!("{local}{missing}{zone}").parse().ok()?;
    Some(format!("{:?}", instant.to_utc()))
}
