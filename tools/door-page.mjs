// The front door around its figure, as HTML for index.html: the name, the links and the buttons, once for each language.
import { doorTexts } from '../www/door/texts.js';
import { loadLanguage } from '../www/texts/languages.js';
import { pageTexts } from '../www/texts/page.js';
import { LANGUAGES } from './languages.mjs';

const ICONS = { again: 'M5 4V10H11M5.5 10A7.5 7.5 0 1 1 5 14.5', pause: 'M8 5V19M16 5V19', play: 'M7 4L19 12L7 20Z' };

/** @param {string} action see door/door.js @param {string} content @param {string} [attributes] */
const button = (action, content, attributes = '') =>
  `<button type="button" data-do="${action}"${attributes}>${content}</button>`;

/** @param {keyof ICONS} name @param {string} label */
const icon = (name, label) =>
  `<svg viewBox="0 0 24 24" role="img"><title>${label}</title><path d="${ICONS[name]}"/></svg>`;

/** @param {string[]} labels */
const fitting = ([wide, narrow]) => `<span class="if-wide">${wide}</span><span class="if-narrow">${narrow}</span>`;

/** @param {Record<string, string>} labels by the state in which each is visible */
const either = (labels) =>
  `<span class="door-either">${Object.entries(labels)
    .map(([state, label]) => `<span class="if-${state}">${label}</span>`)
    .join('')}</span>`;

/** @param {string} tag of a language */
async function doorIn(tag) {
  const { texts } = await loadLanguage(tag);
  const words = doorTexts(tag);
  const tools = { ...pageTexts(tag), rules: texts.rules };
  /** @param {'rules' | 'diagram'} name */
  const panel = (name) => button(`stage-${name}`, tools[name], ` data-toggles="${name}" aria-expanded="false"`);
  return [
    `<div class="door" lang="${tag}"><div class="door-head"><h1>Raft Playground</h1>`,
    `<p class="door-line">${words.line}</p><nav aria-label="${words.pages}">`,
    `<a href="${tools.learnPage}">${tools.learn}</a>`,
    button('scenarios', tools.stories),
    `<a href="?lecture=ten_minutes&amp;lang=${tag}">${words.lecture}</a>`,
    button('lab', tools.lab),
    `<a href="docs/" hreflang="en">${tools.docs}</a></nav></div>`,
    `<p class="door-wait">${texts.wait}</p><div class="door-bar"><div class="door-actions">`,
    button('crash', fitting(words.crash)),
    button('write', fitting(words.write)),
    button('split', either({ whole: fitting(words.split), split: fitting(words.heal) })),
    button('again', icon('again', words.again)),
    button('pause', either({ running: icon('pause', texts.pause), paused: icon('play', texts.play) })),
    `</div><div class="door-tools">${panel('rules')}${panel('diagram')}`,
    button('record', tools.record),
    `</div><p class="door-drag">${words.drag}</p></div></div>`,
  ].join('');
}

export const doorPage = async () => (await Promise.all(LANGUAGES.map(doorIn))).join('');
