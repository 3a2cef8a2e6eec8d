// In German: the claims about ignored requests and answers, missing writes and missing votes. See claims.js.

import { rounded } from './times.js';

/** @typedef {import('../phrases.js').Values} Values */

/** @param {Values} values */
function missingWrite({ holders, more }) {
  const have = /** @type {string[]} */ (holders).length > 1 ? 'haben' : 'hat';
  const write = `{node} fehlt \`{command}\`, das {holders} ${have}`;
  if (more === 0) return `${write}.`;
  return `${write}, und der letzte Schreibzugriff auf ${more === 1 ? 'einen weiteren' : '{more} weitere'} Schlüssel.`;
}

/** @type {import('../phrases.js').Kinds} */
export const protocolClaims = {
  'request-ignored': '{node} {why}.',
  'answer-too-late': '{client} hat sie ignoriert, denn er wartete auf keine Antwort auf diese Anfrage mehr.',
  'write-missing': missingWrite,
  'write-not-received': ({ at }) =>
    `Als die Leseanfrage bei ${rounded(at)} ankam, fehlte in der Kopie von {node} \`{command}\`, das an {origin} geschickt worden war.`,
  'not-voted': '{node} hat in seiner Amtszeit nicht gestimmt.',
};
