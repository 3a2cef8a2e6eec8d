// Removes the backticks from the simulation's texts.

import { commandText } from '../model/commands.js';

/**
 * A text of the simulation without its backticks: a command as the figure shows it, and the rest in quotation marks.
 *
 * @param {string} text
 */
export function plainText(text, [open, close] = '“”') {
  return text.replace(/`([^`]*)`/g, (_, code) => {
    const command = commandText(code);
    return command === code ? `${open}${code}${close}` : command;
  });
}
