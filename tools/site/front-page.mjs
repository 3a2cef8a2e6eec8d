// The front page below the cluster. index.html is all that the first motion waits for, so it gets only the heading that
// the first screen shows. The rest is a file for each language, which www/site/pages/front-rest.js puts in.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { EXAMPLE } from '../../www/addons/history/example-history.js';
import { layoutWindow } from '../../www/addons/history/history-window.js';
import { LECTURES } from '../../www/core/model/lectures.js';
import { BAR } from '../../www/core/model/request-chart.js';
import { element, escapeXml } from '../../www/views/stage/to-svg.js';
import { readLessons } from '../lessons/lesson-files.mjs';
import { checkExampleHistory } from '../translations/extractors/site-pictures.mjs';
import { writeOffers } from './offers.mjs';
import { captionedPicture, entrance, footer, openEdition, picture, pictureText } from './overview-parts.mjs';
import { storyCards } from './story-cards.mjs';

/** @typedef {import('./overview-parts.mjs').Edition} Edition */

/** @type {import('./story-cards.mjs').CardName[]} */
const STORIES = ['election', 'partition', 'figure_8_overwritten', 'install_snapshot'];
/** The room for the names of the clients, left of a history's chart. */
const LANE_NAMES = 16;

/** @param {Edition} edition */
async function learn(edition) {
  const { tag, place } = edition;
  const words = edition.words.front;
  const lessons = await readLessons(tag);
  const [lesson] = lessons.filter(({ text }) => text.includes('scenario="replication"'));
  const { number, section, title } = lesson;
  return entrance({
    title: words.learn,
    figure: `<small>${words.lesson({ number, section })}</small><b lang="${lesson.tag}">${escapeXml(title)}</b>${await picture(edition, 'replication', { scene: '5' })}`,
    text: words.learnText({ count: lessons.filter(({ rules }) => !rules).length }),
    links: [
      [words.firstLesson, `${place('learn')}${lessons[0].name}.html`],
      [words.lessons, place('learn')],
    ],
  });
}

/** @param {Edition} edition */
async function teach(edition) {
  const words = edition.words.front;
  const [[name, title]] = Object.entries(LECTURES);
  return entrance({
    title: words.teach,
    figure: await captionedPicture(edition, 'election_restriction', { scene: '4', isAsked: true }),
    text: words.teachText,
    links: [
      [edition.translate(title), edition.link(`lecture=${name}`)],
      [words.teachMore, edition.place('teach')],
    ],
  });
}

/** @param {import('../../www/core/model/request-chart.js').RequestChart} chart */
function drawHistory({ width, height, lanes, bars }) {
  const names = lanes.map(({ label, y }) =>
    element('text', { x: -LANE_NAMES, y: y + BAR.top + 18 }, escapeXml(label.replace('process ', 'p'))),
  );
  const requests = bars.flatMap(({ x, y, width: length, label, place = '' }) => [
    element('rect', { x, y, width: length, height: BAR.height }, ''),
    element('text', { class: 'request', x: x + 7, y: y + 19 }, escapeXml(label)),
    element('text', { class: 'wrong', x, y: y - 6 }, escapeXml(place)),
  ]);
  const viewBox = `${-LANE_NAMES} 0 ${LANE_NAMES + width} ${height}`;
  return element('svg', { class: 'requests', viewBox }, [...names, ...requests].join(''));
}

/** @param {Edition} edition */
function test({ wasm, tag, link, place, words: { front: words } }) {
  const report = checkExampleHistory(wasm);
  const requests = report.requests.map((request, at) => ({
    ...request,
    command: pictureText(`request.${at}.command`, request.command, tag),
    place: pictureText(`request.${at}.place`, request.place, tag),
  }));
  return entrance({
    title: words.test,
    figure: `<small>${EXAMPLE.name}</small><b class="wrong">${words.notLinearizable}</b>
${drawHistory(layoutWindow({ ...report, requests }))}<span>${words.conflict({ count: report.total })}</span>`,
    text: words.testText,
    links: [
      [words.testGuide, `${place('docs')}test-your-raft.html`],
      [words.check, link('check=example')],
    ],
  });
}

/** @param {Pick<Edition, 'repository' | 'root' | 'words'>} edition */
export function runItYourself({ repository, root, words: { front: words } }) {
  const source = repository ? `--git ${escapeXml(repository)}` : '--path .';
  const commands = [`cargo install --locked ${source}`, 'raft-playground serve'];
  const needs = repository ? words.needs : words.needsClone;
  return `<div><h2>${words.run}</h2><p>${words.runText}</p></div>
<div class="commands"><pre>${commands.map((line) => `<code>${line}</code>`).join('\n')}</pre>
<p>${needs} <a href="${root}docs/install.html">${words.otherWays}</a></p><p role="status"></p>
<button type="button" data-copied="${escapeXml(words.copied)}" data-selected="${escapeXml(words.selected)}">${words.copy}</button></div>`;
}

/**
 * The experiments are instructions for the cluster on this page, so they open in a tab of their own.
 *
 * @param {Edition} edition
 */
const experiments = ({ place, words: { front: words } }) =>
  `<p class="links by-hand">${words.experimentsText} <a href="${place('docs')}experiments.html" target="_blank">${words.experiments}</a></p>`;

/** @param {Edition} edition */
const rest = async (edition) => `${await storyCards(edition, STORIES)}
${experiments(edition)}
<div class="entrances band">${await learn(edition)}${await teach(edition)}${test(edition)}</div>
${footer(edition, 'home', runItYourself(edition))}`;

/** @param {Edition} edition */
const heading = ({ names, stories, place, words: { front: words } }) =>
  `<div class="front-head" data-failed="${escapeXml(words.failed)}"><h2>${names.stories}</h2><p>${words.stories}</p><a href="${place('stories')}">${words.all({ count: stories.length })}</a></div>`;

/**
 * @param {import('./overview-parts.mjs').Sources} sources
 * @param {string} tag of a language
 * @param {string} to the built folder, which gets `front-TAG.json` and `offers-TAG.json`
 * @returns {Promise<string>} the first heading, which index.html shows before it loads the rest
 */
export async function writeFrontPage(sources, tag, to) {
  const edition = await openEdition(sources, tag, './');
  // A host may add its own code to a file that looks like a page.
  await writeFile(join(to, `front-${tag}.json`), JSON.stringify(await rest(edition)));
  await writeOffers(edition, to);
  return heading(edition);
}
