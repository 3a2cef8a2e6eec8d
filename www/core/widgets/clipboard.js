/** For the pages that stay in English, and load no catalog. */
const ENGLISH = { copied: 'Copied.', selected: 'Selected: copy it now.' };

/**
 * Copies a text. If the browser forbids it, selects the field that contains the text.
 *
 * @param {string} text
 * @param {HTMLInputElement | HTMLTextAreaElement | null} field
 * @param {typeof ENGLISH} [answers]
 * @returns {Promise<string>} what to tell the user
 */
export async function copyText(text, field, answers = ENGLISH) {
  try {
    await navigator.clipboard.writeText(text);
    return answers.copied;
  } catch {
    field?.focus();
    field?.select();
    return answers.selected;
  }
}
