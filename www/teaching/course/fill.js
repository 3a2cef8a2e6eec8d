// For texts that reach a script as JSON, and so cannot be functions.

/**
 * Fills the gaps of a text, such as `{count}`.
 *
 * @param {string} text
 * @param {Record<string, string | number>} values
 */
export const fill = (text, values) => text.replace(/{(\w+)}/g, (_, name) => String(values[name]));
