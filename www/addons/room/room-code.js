// The code of a room, as a participant types it.

/**
 * Leaves out spaces and punctuation. A Chinese input method may type the letters in full width.
 *
 * @param {unknown} text
 */
export const codeIn = (text) =>
  `${text ?? ''}`
    .normalize('NFKC')
    .replace(/[^\p{L}\p{N}]/gu, '')
    .toUpperCase()
    .slice(0, 16);
