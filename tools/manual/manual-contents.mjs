// Which pages the manual has, and for whom. The table in the README's section "Documentation" is the only source.
import { Marked } from 'marked';

/**
 * @typedef {{ label: string, source: string }} Entry `source` is a Markdown file, from the root of the repository
 * @typedef {{ name: string, reader: string, entries: Entry[] }} Group
 */

/**
 * The page under which one in a folder is listed, or else the page itself.
 *
 * @param {string} source
 */
export const parentOf = (source) => source.replace(/^(docs\/[^/]+)\/.*/, '$1.md');

/**
 * @param {string} readme its text
 * @param {string[]} sources of all pages
 * @returns {Group[]}
 */
export function readGroups(readme, sources) {
  const [, section = ''] = /^## Documentation\n(.*?)^## /ms.exec(`${readme}\n## `) ?? [];
  const table = new Marked().lexer(section).find(({ type }) => type === 'table');
  if (!table) throw new Error('README.md needs its section "Documentation" with the table of all pages.');
  const groups = /** @type {import('marked').Tokens.Table} */ (table).rows.map(([name, reader, pages]) => ({
    name: name.text,
    reader: reader.text,
    entries: pages.tokens.flatMap((token) => (token.type === 'link' ? { label: token.text, source: token.href } : [])),
  }));
  const listed = groups.flatMap(({ entries }) => entries.map(({ source }) => source));
  const unlisted = sources.find((source) => !listed.includes(parentOf(source)));
  if (unlisted) throw new Error(`${unlisted} is in no group: link it in the table "Documentation" of README.md.`);
  return groups;
}
