// The QR code of the current moment, as large as the screen allows. The phone that scans it shows the same moment.

import { html, render } from 'lit-html';
import { editScenario } from '../../../core/session/edit-scenario.js';
import { encodeLink } from '../../../core/session/share-link.js';
import { pageTexts } from '../../../core/texts/page.js';
import { openDialog } from '../../../core/widgets/dialog.js';
import { runPage, sceneLink } from './links.js';
import { isLocal, qrImage } from '../../../core/widgets/qr-image.js';
import { shareTexts } from './texts/share.js';

/** A QR code with more characters has squares that a phone cannot tell apart from the last row. */
export const MAX_LENGTH = 1200;
/** Lines that change nothing in a run: first those that a reader never sees, then also the scenes. */
const SPARE_LINES = [
  ['expect', 'note'],
  ['expect', 'note', 'say', 'ask', 'point'],
];

/**
 * A link to the same moment of a run, without the lines that would make it too long.
 *
 * @param {string} page its address
 * @param {import('../../../core/session/session.js').Session} session
 * @param {string} [tag] of the language for an error
 */
export async function shortLink(page, session, tag = 'en') {
  const saved = session.script();
  const { lines } = session.wasm.read_outline(saved);
  let link = '';
  for (const spare of SPARE_LINES) {
    // A line that waits lets time pass, whatever it does then.
    const kept = lines.filter(({ kind, wait }) => wait !== undefined || !spare.includes(kind));
    const script = kept.map(({ text }) => text).join('\n');
    const scenario = editScenario(session.wasm, saved, { story: undefined, script });
    link = page + (await encodeLink(scenario, tag));
    if (link.length <= MAX_LENGTH) break;
  }
  return link;
}

/**
 * @param {HTMLElement} host
 * @param {import('../../../core/session/session.js').Session} session
 * @param {import('./links.js').ShippedScene} [shipped] the scene on screen, if a link can name it
 */
export async function showQrCode(host, session, shipped) {
  openQrCode(host, shipped ? sceneLink(shipped) : await shortLink(runPage(), session, document.documentElement.lang));
}

/**
 * @param {HTMLElement} host
 * @param {string} url
 */
function openQrCode(host, url) {
  const { lang } = document.documentElement;
  const texts = pageTexts(lang);
  const { onlyHere, tooLong } = shareTexts(lang).qrCode;
  const body = openDialog(host, texts.qrHint, 'qr-code');
  if (url.length > MAX_LENGTH) {
    render(html`<p>${tooLong}</p>`, body);
    return;
  }
  const hint = isLocal(url) ? html`<p role="note">${onlyHere}</p>` : '';
  render(html`${hint}<img src=${qrImage(url)} alt=${texts.qrCode} /><a href=${url}>${url}</a>`, body);
}
