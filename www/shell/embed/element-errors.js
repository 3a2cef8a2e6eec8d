// What the element <raft-playground> tells the author of a page. Like the manual, it stays in English.

export const texts = {
  noTranslation: 'A translation could not be loaded, so some text is in English. Reload the page.',
  noScene: (/** @type {string} */ scene) => `This story has no scene “${scene}”.`,
  noQuestion: (/** @type {string} */ scene) => `This story has no question after scene “${scene}”.`,
  asksNothing: 'ask() requires a figure with the “questions” attribute.',
  wrongChoice: (/** @type {string} */ name, /** @type {string[]} */ values, /** @type {string} */ value) =>
    `${name} must be ${values.slice(0, -1).join(', ')} or ${values.at(-1)}, not “${value}”.`,
  wrongMoment: (/** @type {string} */ value) =>
    `moment must be a time such as “850 ms”, or an event such as “#312”, not “${value}”.`,
};
