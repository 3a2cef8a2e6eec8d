// What index.html shows before its modules have loaded: the header, the hero section with its figure, and the next
// heading. index.html contains the English, and www/shell/startup/first-screen.js fetches a translation.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { nothing } from 'lit-html';
import { FIRST_BUTTONS } from '../../www/shell/front-page/first-actions.js';
import { frontPageTexts } from '../../www/shell/front-page/texts.js';
import { escapeXml } from '../../www/views/stage/to-svg.js';
import { speedChoices, withKeyChooser } from '../../www/views/story/buttons.js';
import { actionBar } from '../../www/core/widgets/action-bar.js';
import { loadLanguage } from '../../www/core/texts/languages.js';
import { pageTexts } from '../../www/core/texts/page.js';
import { TRANSLATIONS } from '../shared/languages.mjs';
import { siteHeader } from '../shared/site-header.mjs';
import { writeFrontPage } from '../site/front-page.mjs';

const SHARE = '<svg viewBox="0 0 24 24" aria-hidden="true"><path d="M12 15V4M8 8L12 4L16 8M5 13V20H19V13"/></svg>';
/** The end of a template's text before a binding, such as ` ?disabled=`. */
const BINDING = /\s+([?@.]?)([\w-]+)=$/;

/**
 * A template of lit-html as HTML, without its listeners. So the first bar is the one that takes its place.
 *
 * @param {any} value
 * @returns {string}
 */
function toHtml(value) {
  if (Array.isArray(value)) return value.map(toHtml).join('');
  if (!value?.strings) return value === nothing ? '' : escapeXml(value ?? '');
  const parts = value.strings.map((/** @type {string} */ text, /** @type {number} */ at) => {
    const [binding, kind, name] = BINDING.exec(text) ?? [];
    // A directive, such as `live`, has its argument in `values`.
    const bound = value.values[at];
    if (!binding) return text + toHtml(bound);
    const isSet = kind === '' ? bound !== nothing : kind !== '@' && (bound?.values?.[0] ?? bound);
    return text.replace(BINDING, () => (!isSet ? '' : kind ? ` ${name}` : ` ${name}="${escapeXml(bound)}"`));
  });
  return parts
    .join('')
    .replace(/\s*\n\s*(?=[<>]|$)|(?<=>)\s*\n\s*/g, '')
    .replace(/\s*\n\s*/g, ' ');
}

/** @param {string} tag of a language */
async function heroIn(tag) {
  const { texts } = await loadLanguage(tag);
  const words = frontPageTexts(tag);
  const run = () => {};
  const changes = FIRST_BUTTONS.map((name) => {
    const { label, short } = texts.things[name];
    return { name, label, short, run };
  });
  const actions = withKeyChooser(changes, { label: pageTexts(tag).chooseKey, run });
  const speed = { value: 1, choices: speedChoices(tag), choose: run };
  const tools = [{ name: 'why', label: pageTexts(tag).why, run }];
  const bar = (/** @type {boolean} */ isPlaying) => {
    const time = { position: '', isPlaying, back: undefined, togglePlay: run, next: run, speed };
    const content = toHtml(actionBar({ actions, time, tools, openMenu: run }, texts));
    return `<div class="stage-controls hero-bar if-${isPlaying ? 'running' : 'paused'}">${content}</div>`;
  };
  return [
    `<div class="hero" lang="${tag}"><h1>${words.line}</h1><p class="hero-wait">${texts.wait}</p>`,
    `<p class="hero-hint"><a href="?show=sessions">${words.resume}</a></p>`,
    `${bar(true)}${bar(false)}</div>`,
  ].join('');
}

/** @param {string} tag of a language */
function headerIn(tag) {
  const share = `<button type="button" data-do="share" aria-haspopup="menu">${SHARE}<span>${pageTexts(tag).share}</span></button>`;
  return siteHeader({ root: './', tag, content: `<h1></h1>${share}<p aria-live="polite"></p>` });
}

/**
 * @param {string} page the source of index.html
 * @param {import('../site/overview-parts.mjs').Sources} sources
 * @param {string} to the built folder, which gets `first-screen-TAG.json` for each translation
 * @param {{ hasRecordings: boolean }} build one for development has none
 */
export async function withFirstScreen(page, sources, to, { hasRecordings }) {
  // This module imports the recordings.
  const pictures = hasRecordings ? await import('./first-picture.mjs') : undefined;
  const partsIn = async (/** @type {string} */ tag) => ({
    '.site-header': headerIn(tag),
    '.hero': await heroIn(tag),
    '.hero-recording': (await pictures?.recordFirstPicture(sources.from, tag)) ?? '',
    '.front-head': await writeFrontPage(sources, tag, to),
  });

  for (const tag of TRANSLATIONS) {
    await writeFile(join(to, `first-screen-${tag}.json`), JSON.stringify(await partsIn(tag)));
  }
  const english = await partsIn('en');
  return page
    .replace('<!-- header -->', () => english['.site-header'])
    .replace('<!-- hero -->', () => english['.hero'])
    .replace('<!-- recording -->', () => english['.hero-recording'])
    .replace('<!-- front -->', () => english['.front-head']);
}
