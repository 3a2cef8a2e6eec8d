// An exercise as HTML: for the pages of the lessons, which contain theirs, and for the page that shows one at a time.
//
// It has the reasons from the start, hidden. exercises.js shows them.

import { epochClass } from '../../core/model/epoch-colors.js';
import { FORMATS, isNewer } from '../../core/model/formats.js';
import { escapeXml } from '../../views/stage/to-svg.js';

/** @typedef {import('../../core/model/types.js').ExerciseQuestion} ExerciseQuestion */
/** @typedef {import('../../core/model/types.js').ExerciseNode} ExerciseNode */
/**
 * The sentences around exercises.
 *
 * @typedef {ReturnType<typeof import('./texts/book.js').bookTexts>['practice']} Texts
 */

/**
 * The page that shows this exercise, from the folder of the lessons.
 *
 * @param {string} kind
 * @param {number} level
 * @param {number} seed
 */
export const addressOf = (kind, level, seed) =>
  `practice.html?format=${FORMATS.link}&kind=${kind}&level=${level}&seed=${seed}`;

/**
 * The exercise of an address. What is missing there becomes the first kind, level or seed.
 *
 * @param {string} search
 * @param {{ kinds: string[], levels: number[], count: number }} offered `count` exercises of each kind and level
 * @returns {{ kind: string, level: number, seed: number } | 'newer' | 'unknown'}
 */
export function parseAddress(search, { kinds, levels, count }) {
  const query = new URLSearchParams(search);
  if (isNewer('link', query.get('format'))) return 'newer';
  const kind = query.get('kind') || kinds[0];
  const level = Number(query.get('level') || levels[0]);
  const seed = Number(query.get('seed') || 1);
  const isOffered =
    kinds.includes(kind) && levels.includes(level) && Number.isInteger(seed) && seed >= 1 && seed <= count;
  return isOffered ? { kind, level, seed } : 'unknown';
}

/**
 * In one kind the logs do not matter, and its lessons come before the one about logs.
 *
 * @param {ExerciseQuestion} question
 * @param {string} kind
 */
export const withoutNeedlessLogs = (question, kind) =>
  kind === 'make-it-happen' ? { ...question, nodes: question.nodes.map((node) => ({ ...node, log: [] })) } : question;

/**
 * @param {ExerciseQuestion} question
 * @param {string} heading an element
 * @param {string} after what comes after the button that checks the answer
 * @param {Texts} texts
 */
export function exerciseHtml({ text, form, nodes, events, requests, choices }, heading, after, texts) {
  const isSeveral = form === 'several';
  const items = (/** @type {string[]} */ list) => list.map((item) => `<li>${escapeXml(item)}</li>`).join('');
  const choice = (/** @type {ExerciseQuestion['choices'][number]} */ { id, is_right, reason }) => {
    const type = isSeveral ? 'type="checkbox"' : 'type="radio" required';
    const verdict = is_right ? texts.isRight : texts.isWrong;
    return `<label><input ${type} name="choice" value="${escapeXml(id)}" data-is-right="${is_right}" /> ${escapeXml(id)}</label>
<p class="reason${is_right ? ' right' : ''}" hidden>${escapeXml(verdict({ reason }))}</p>`;
  };
  const describe = (/** @type {ExerciseQuestion['requests'][number]} */ request) =>
    (request.answer ? texts.answeredRequest : texts.request)({ ...request });
  return `${heading}
<p>${escapeXml(text)}</p>
${nodes.length > 0 ? nodesHtml(nodes, texts) : ''}
${events.length > 0 ? `<ol>${items(events)}</ol>` : ''}
${requests.length > 0 ? `<ul>${items(requests.map(describe))}</ul>` : ''}
<form>
<fieldset${form === 'one' || isSeveral ? '' : ' class="numbers"'}>
<legend>${isSeveral ? texts.several : texts.one}</legend>
${choices.map(choice).join('\n')}
</fieldset>
<p role="status"></p>
<button class="primary">${texts.check}</button>
${after}
</form>`;
}

/**
 * @param {ExerciseNode} node
 * @param {Texts} texts
 */
function stateOf({ term, is_leader, is_down }, texts) {
  if (is_down) return texts.isDown;
  if (term === undefined) return '';
  return is_leader ? texts.leads({ term }) : texts.inTerm({ term });
}

/**
 * A row for each node, and a column for each index. Without entries, a line for each node.
 *
 * @param {ExerciseNode[]} nodes
 * @param {Texts} texts
 */
function nodesHtml(nodes, texts) {
  const length = Math.max(...nodes.map(({ log }) => log.length));
  if (length === 0)
    return `<p>${nodes.map((node) => `<b>${escapeXml(node.name)}</b> ${stateOf(node, texts)}`).join('<br />')}</p>`;
  const indexes = Array.from({ length }, (_, at) => at);
  // What does not matter is missing.
  const hasMatch = nodes.some(({ match_index }) => match_index !== undefined);
  const row = (/** @type {ExerciseNode} */ node) => {
    const entries = indexes.map((at) =>
      node.log[at] ? `<td class="entry ${epochClass({ number: node.log[at] })}">${node.log[at]}</td>` : '<td></td>',
    );
    const match = hasMatch ? `<td>${node.match_index ?? ''}</td>` : '';
    return `<tr><th scope="row">${escapeXml(node.name)} <small>${stateOf(node, texts)}</small></th>${entries.join('')}${match}</tr>`;
  };
  return `<table class="logs">
<caption>${texts.logs}</caption>
<thead><tr><th scope="col">${texts.index}</th>${indexes.map((at) => `<th scope="col">${at + 1}</th>`).join('')}${hasMatch ? '<th scope="col">matchIndex</th>' : ''}</tr></thead>
<tbody>${nodes.map(row).join('')}</tbody>
</table>`;
}
