// What the element <raft-playground> tells the author of a page, in English.

export const texts = {
  noTranslation: 'A translation could not be loaded, so some text is in English. Reload the page.',
  noScene: (/** @type {string} */ scene) => `This story has no scene “${scene}”.`,
  noQuestion: (/** @type {string} */ scene) => `This story has no question after scene “${scene}”.`,
  asksNothing: 'ask() requires a figure with the “questions” attribute.',
  wrongChoice: (/** @type {string} */ name, /** @type {string[]} */ values, /** @type {string} */ value) =>
    `${name} must be ${values.slice(0, -1).join(', ')} or ${values.at(-1)}, not “${value}”.`,
  wrongMoment: (/** @type {string} */ value) =>
    `moment must be a time such as “850 ms”, or an event such as “#312”, not “${value}”.`,
  noText: (/** @type {string} */ url) => `${url} is not a text file.`,
  noResponse: (/** @type {string} */ url) =>
    `${url} could not be loaded. If it is on another origin, its server must allow cross-origin requests (CORS).`,
  errorStatus: (/** @type {string} */ url, /** @type {number} */ status) =>
    `${url} could not be loaded: the server responded with HTTP status ${status}.`,
  checkName: (/** @type {string} */ name) => `Check the name “${name}”: “raft-playground list” shows all scenarios.`,
  checkPath: (/** @type {string} */ page) => `Check the path in src: a relative one starts from this page, ${page}`,
  cutOff:
    'The scenario between the tags is incomplete, probably because Markdown ended it at a blank line. ' +
    'Put <pre> and </pre> on lines of their own around the element, or move the scenario to a file and use src.',
};
