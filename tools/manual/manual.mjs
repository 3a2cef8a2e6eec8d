// Makes the pages of the documentation, `docs/`, from the Markdown files of the repository. So the page can link to
// them wherever it is served, also without a network. www/site/manual/ has their script and their styles.
import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join, posix } from 'node:path';
import { escapeXml } from '../../www/views/stage/to-svg.js';
import { parentOf, readGroups } from './manual-contents.mjs';
import { htmlOf, sectionsOf } from './manual-text.mjs';
import { findRepository } from '../shared/repository.mjs';
import { withSearch } from '../shared/search-field.mjs';
import { sitePage } from '../shared/site-page.mjs';
import { listSourceFiles } from '../shared/source-files.mjs';

/**
 * @typedef {import('./manual-contents.mjs').Entry} Entry
 * @typedef {{ source: string, markdown: string, sections: import('./manual-text.mjs').Section[] }} Page
 * @typedef {import('./manual-contents.mjs').Group} Group
 * @typedef {{ pages: Page[], groups: Group[], pictures: string[], repository?: string }} Manual
 */

/** The source of the first page. */
const README = 'README.md';
/** Sources of the course. A link to one opens the file on GitHub, and the course's page in the built manual. */
const GLOSSARY = 'www/teaching/course/texts/terms.js';
const LESSON = /^www\/teaching\/course\/lessons\/\d+-([\w-]+)\.md$/;

/**
 * @param {string} source a Markdown file in the repository
 * @returns {string} its page in the built folder
 */
export const pageOf = (source) =>
  source === README ? 'docs/index.html' : `docs/${source.replace(/^docs\//, '').replace(/md$/, 'html')}`;

/**
 * The address of a file of the built folder, for a page.
 *
 * @param {string} source of that page
 * @param {string} path
 */
const wayTo = (source, path) => posix.relative(posix.dirname(pageOf(source)), path);

/**
 * @param {string} from the source of the page with the link
 * @param {Entry} entry
 */
const linkTo = (from, { label, source }) =>
  `<a href="${wayTo(from, pageOf(source))}"${source === from ? ' aria-current="page"' : ''}>${escapeXml(label)}</a>`;

/** @param {string[]} items */
const listOf = (items) => `<ul>${items.map((item) => `<li>${item}</li>`).join('')}</ul>`;

/**
 * Narrow screens show what follows this only while it is open. Within it, wide ones could not always show it.
 *
 * @param {string} label
 */
const fold = (label) => `<details class="fold"><summary>${label}</summary></details>`;

/**
 * @param {Manual} manual
 * @param {string} current the source of the page
 */
function sidebar({ pages, groups }, current) {
  const parent = parentOf(current);
  const children = pages
    .filter(({ source }) => source !== parent && parentOf(source) === parent)
    .map(({ source, sections }) => linkTo(current, { source, label: sections[0].heading }));
  const itemOf = (/** @type {Entry} */ entry) =>
    linkTo(current, entry) + (entry.source === parent && children.length > 0 ? listOf(children) : '');
  const lists = groups.map(({ name, entries }) => `<b>${escapeXml(name)}</b>${listOf(entries.map(itemOf))}`);
  return `<nav class="sidebar" aria-label="Docs">
${fold('All pages')}<div>${lists.join('\n')}</div>
</nav>`;
}

/** @param {Page} page */
function onThisPage({ sections }) {
  const links = sections
    .filter(({ depth }) => depth === 2)
    .map(({ anchor, heading }) => `<a href="#${anchor}">${escapeXml(heading)}</a>`);
  if (links.length < 2) return '';
  return `<nav class="on-page" aria-label="On this page">${fold('On this page')}<div><b>On this page</b>${listOf(links)}</div></nav>`;
}

/**
 * What the README says first, and a card for each reader.
 *
 * @param {Manual} manual
 * @param {string} readme
 */
function firstPage({ groups }, readme) {
  const [introduction] = sectionsOf(readme)[0].lines;
  const cards = groups.map(({ name, reader, entries: [first, ...others] }) => {
    const more = others.map((entry) => linkTo(README, entry)).join(' · ');
    return `<section><h2>${escapeXml(name)}</h2><p>${escapeXml(reader)}</p><p class="first">${linkTo(README, first)}</p><p class="quiet">${more}</p></section>`;
  });
  const content = `<h1 id="documentation">Documentation</h1>
<p>${escapeXml(introduction)}</p>
<p>These pages explain the tools. Raft itself is the subject of <a href="../learn/">the lessons</a> and <a href="../stories/">the stories</a>.</p>
<div class="readers">${cards.join('\n')}</div>`;
  return { source: README, title: 'Documentation', description: introduction, content };
}

/**
 * @param {Manual} manual
 * @param {string} file in the repository
 * @returns {string | undefined} the path that the built site has for it, if any
 */
function builtPathOf({ pages, pictures }, file) {
  if (pages.some(({ source }) => source === file)) return pageOf(file);
  if (pictures.includes(file)) return file;
  if (file === GLOSSARY) return 'learn/glossary.html';
  return LESSON.test(file) ? file.replace(LESSON, 'learn/$1.html') : undefined;
}

/**
 * @param {Manual} manual
 * @param {Page} page
 */
function textPage(manual, page) {
  const { groups, repository } = manual;
  const { source, markdown, sections } = page;
  const correct = (/** @type {string} */ href) => {
    if (/^(\w+:|#)/.test(href)) return href;
    const [path, anchor = ''] = href.split(/(?=#)/);
    const target = posix.join(posix.dirname(source), path);
    const built = builtPathOf(manual, target);
    if (built) return wayTo(source, built) + anchor;
    return repository && `${repository}/blob/main/${target}${anchor}`;
  };
  const group = groups.find(({ entries }) => entries.some((entry) => entry.source === parentOf(source)));
  const text = htmlOf(markdown, `${wayTo(source, '.')}/`, correct).replace('</h1>', (end) => end + onThisPage(page));
  const [{ heading: title, lines }] = sections;
  const content = `<p class="quiet">${escapeXml(group?.name)}</p>\n${text}`;
  return { source, title, description: lines[0], content };
}

/**
 * @param {string} folder of the repository
 * @returns {Promise<Manual & { readme: string }>}
 */
export async function readManual(folder) {
  const read = (/** @type {string} */ path) => readFile(join(folder, path), 'utf8');
  const list = async (/** @type {string} */ extension) =>
    (await listSourceFiles(join(folder, 'docs'), extension)).map((path) => `docs/${path}`);
  const sources = ['CHANGELOG.md', ...(await list('.md'))];
  const [readme, ...texts] = await Promise.all([README, ...sources].map(read));
  const pages = texts.map((markdown, at) => ({ source: sources[at], markdown, sections: sectionsOf(markdown) }));
  const pictures = await list('.svg');
  return { pages, groups: readGroups(readme, sources), repository: findRepository(), readme, pictures };
}

/**
 * @param {string} folder of the repository
 * @param {string} to the built page
 */
export async function makeManual(folder, to) {
  const manual = await readManual(folder);
  const pages = [firstPage(manual, manual.readme), ...manual.pages.map((page) => textPage(manual, page))];
  for (const { source, title, description, content } of pages) {
    const html = sitePage(
      withSearch({
        root: `${wayTo(source, '.')}/`,
        place: 'docs',
        title,
        description,
        styles: ['docs/manual.css'],
        scripts: ['docs/manual.js'],
        body: `<div class="manual">${sidebar(manual, source)}\n<main id="content" tabindex="-1">\n${content}</main></div>`,
      }),
    );
    await mkdir(dirname(join(to, pageOf(source))), { recursive: true });
    await writeFile(join(to, pageOf(source)), html);
  }
  for (const path of manual.pictures) await cp(join(folder, path), join(to, path));
}
