// A Chinese input method types the signs of `x=1` and `x=?` in full width.

/**
 * The text with the signs that the simulation reads. Keys and values keep their characters.
 *
 * @param {string} text as it was typed
 * @param {Pick<import('../../../core/session/session.js').Session['wasm'], 'read_request'>} wasm
 */
export function withAsciiSigns(text, wasm) {
  const separated = text.includes('=') ? text : text.replace('＝', '=');
  const ascii = separated.replace(/^([^=]*=\s*)？(?!\S)/, '$1?');
  const request = wasm.read_request(ascii);
  // In `put x a＝b`, the sign is a part of the value.
  const isSeparator = request && !`${request.key}${request.value}`.includes('=');
  return isSeparator ? ascii : text;
}
