//! The characters that separate tokens. Text that has passed through a web page, a chat or a word processor has other
//! spaces than those of ASCII, and characters that nobody sees. Within a string, all of them are content.

/// Whether a character is a space of any kind, a control character of ASCII, or invisible.
pub(super) fn is_blank(letter: char) -> bool {
    if letter.is_ascii() {
        return letter <= ' ';
    }
    // Spaces without width, and the marks for the direction of writing.
    let is_invisible = matches!(
        letter,
        '\u{34f}' | '\u{61c}' | '\u{180e}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}' | '\u{feff}'
    );
    letter.is_whitespace() || is_invisible || is_joiner(letter)
}

/// The soft hyphen, and the two joiners that Persian words and emoji contain.
fn is_joiner(letter: char) -> bool {
    matches!(letter, '\u{ad}' | '\u{200c}' | '\u{200d}')
}

pub(super) fn trim(text: &str) -> &str {
    text.trim_matches(is_blank)
}

/// The length of the word at the start of a text. It ends at a blank or a delimiter, but not at a joiner within it.
pub(super) fn word_length(text: &str, is_delimiter: impl Fn(char) -> bool) -> usize {
    let continues_word = |next: char| next.is_alphabetic() || (!next.is_ascii() && !is_blank(next));
    for (at, letter) in text.char_indices() {
        let joins = is_joiner(letter) && text[at + letter.len_utf8()..].starts_with(continues_word);
        if (is_blank(letter) && !joins) || is_delimiter(letter) {
            return at;
        }
    }
    text.len()
}

/// Writes out the blanks that are not ASCII, so that an error does not quote a line that looks correct.
pub(super) fn reveal(text: &str) -> String {
    let mut revealed = String::new();
    for letter in text.chars() {
        if is_blank(letter) && !letter.is_ascii() {
            revealed += &format!("<U+{:04X}>", u32::from(letter));
        } else {
            revealed.push(letter);
        }
    }
    revealed
}
