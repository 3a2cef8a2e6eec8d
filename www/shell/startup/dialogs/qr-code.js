// The QR code of the current moment, as large as the screen allows. The phone that scans it shows the same moment.

import { html, render } from 'lit-html';
import { editScenario } from '../../../core/session/edit-scenario.js';
import { itemsIn, toRanges } from '../../../core/session/shared-lists.js';
import { pageTexts } from '../../../core/texts/page.js';
import { openDialog } from '../../../core/widgets/dialog.js';
import { linkTo } from './links.js';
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
 * The same run without its description and some kinds of lines.
 *
 * @param {import('../../../core/session/wasm.js').Wasm} wasm
 * @param {import('../../../core/session/saved-session.js').BranchText} branch
 * @param {string[]} spare
 */
function withoutLines(wasm, { text, byHand }, spare) {
  const { lines } = wasm.read_outline(text);
  const own = new Set(itemsIn(lines, byHand));
  // A line that waits lets time pass, whatever it does then.
  const kept = lines.filter(({ kind, wait }) => wait !== undefined || !spare.includes(kind));
  const script = kept.map((line) => line.text).join('\n');
  const ownIndexes = [...kept.keys()].filter((index) => own.has(kept[index]));
  return { text: editScenario(wasm, text, { story: undefined, script }), byHand: toRanges(ownIndexes) };
}

/**
 * A link to the moment on screen, without the lines that would make it too long.
 *
 * @param {import('../../../core/session/wasm.js').Wasm} wasm
 * @param {(shorten: NonNullable<Parameters<typeof linkTo>[1]>) => Promise<string>} makeLink
 */
export async function shortLink(wasm, makeLink) {
  let link = '';
  for (const spare of SPARE_LINES) {
    link = await makeLink((branch) => withoutLines(wasm, branch, spare));
    if (link.length <= MAX_LENGTH) break;
  }
  return link;
}

/**
 * @param {HTMLElement} host
 * @param {import('./links.js').Shared} shared
 */
export async function showQrCode(host, shared) {
  openQrCode(host, await shortLink(shared.scenes.app.session.wasm, (shorten) => linkTo(shared, shorten)));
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
