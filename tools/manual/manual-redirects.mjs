// Keeps old links into the manual working. moved-sections.json maps each former URL to the one that replaced it.
import { readFile } from 'node:fs/promises';

/** @typedef {{ oldAnchor: string, source: string, anchor: string, heading: string }} Redirect */

/** @type {Record<string, string>} */
const MOVED = JSON.parse(await readFile(new URL('moved-sections.json', import.meta.url), 'utf8'));

/**
 * The sections that a page once had, each with the section that has its content now.
 *
 * @param {string} from the source of the page
 * @param {{ source: string, sections: import('./manual-text.mjs').Section[] }[]} pages
 * @param {Record<string, string>} moved
 * @returns {Redirect[]}
 */
export function redirectsOf(from, pages, moved = MOVED) {
  const sectionsIn = (/** @type {string} */ source) => pages.find((page) => page.source === source)?.sections ?? [];
  const ownEntries = Object.entries(moved).filter(([oldUrl]) => oldUrl.startsWith(`${from}#`));

  return ownEntries.map(([oldUrl, newUrl]) => {
    const [, oldAnchor] = oldUrl.split('#');
    if (sectionsIn(from).some((section) => section.anchor === oldAnchor)) {
      throw new Error(`${oldUrl} is a heading again: remove it from tools/manual/moved-sections.json.`);
    }

    // A URL without an anchor leads to the page's title.
    const [source, anchor] = newUrl.split('#');
    const target = sectionsIn(source).find((section) => anchor === undefined || section.anchor === anchor);
    if (!target) throw new Error(`${newUrl} does not exist: correct it in tools/manual/moved-sections.json.`);
    return { oldAnchor, source, anchor: target.anchor, heading: target.heading };
  });
}
