// What the page needs to write TOML. Only Rust reads it.

/**
 * A text in quotation marks. TOML has the escapes of JSON, but it forbids a plain DEL and half of a surrogate pair.
 *
 * @param {string} text
 */
export const tomlText = (text) => JSON.stringify(text.replace(/\p{Cs}/gu, '\ufffd')).replaceAll('\x7f', '\\u007f');
