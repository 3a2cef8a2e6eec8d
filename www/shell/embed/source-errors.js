// What the element tells an author whose scenario can't be read. A figure that plays a recording doesn't load this.

export const texts = {
  noResponse: (/** @type {string} */ url) =>
    `${url} could not be loaded. Check your connection. ` +
    'If the file is on another origin, its server must allow cross-origin requests (CORS).',
  errorStatus: (/** @type {string} */ url, /** @type {number} */ status) =>
    `${url} could not be loaded: the server responded with HTTP status ${status}.`,
  checkName: (/** @type {string} */ name) =>
    `Check the name “${name}”: “raft-playground list” shows all stories. For a file, use src.`,
  checkPath: (/** @type {string} */ page) => `Check the path in src: a relative one starts from this page, ${page}`,
  cutOff: 'The story between the tags is incomplete, probably because Markdown ended it at a blank line.',
  lostLineBreaks: 'The story between the tags has probably lost its line breaks.',
  protectLines:
    'To keep formatters and Markdown from changing an inline story, write <div><raft-playground><pre hidden>…' +
    '</pre></raft-playground></div> without blank lines. Or move it to a file, and use src.',
  rewordFallback: 'If this is meant as fallback text, begin it with other words.',
  noScript: "The steps between the tags need a line script = ''' before them, and a line ''' after them.",
};
