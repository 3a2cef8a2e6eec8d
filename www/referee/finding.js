// What the panel beside a test run says: a finding, and messages as the program wrote them. All texts of the file stay
// texts.

import { html, nothing } from 'lit-html';
import { formatTime } from '../diagram/describe.js';
import { plainText } from '../texts/languages.js';

/** @typedef {import('../model/types.js').TestMessage} TestMessage */
/** @typedef {import('../model/types.js').TestFinding} TestFinding */

/**
 * @param {string} title
 * @param {unknown} content is left out if it is empty
 */
const part = (title, content) => (content ? [html`<h3>${title}</h3>`, content] : nothing);

/**
 * @param {string} label
 * @param {string} text
 */
const code = (label, text) =>
  text && html`<pre class="scroll" tabindex="0" role="group" aria-label=${label}>${text}</pre>`;

/**
 * @param {TestMessage[]} messages
 * @param {TestMessage[]} [shown] those on the stage
 */
export const messageList = (messages, shown = []) =>
  html`<ol class="messages">
    ${messages.map(
      ({ step, at, text, values, body }) =>
        html`<li aria-current=${shown.some((other) => other.step === step) ? 'step' : nothing}>
          <details>
            <summary>${text}. <small>${formatTime(at)}${values && `: ${values}`}</small></summary>
            ${code('The body of the message', body)}
          </details>
        </li>`,
    )}
  </ol>`;

/**
 * @param {TestFinding} finding
 * @param {TestMessage[]} shown the messages on the stage
 */
export function findingPart({ rule, certain, node, text, messages, likely, output }, shown) {
  const lesson = html`<a href="./learn/${rule.lesson}.html">Read the lesson on this rule</a>`;
  const bug = rule.bug && html`<a href="./?view=break&bug=${rule.bug}">See such a mistake do harm</a>`;
  return html`<h2 class=${certain ? 'failed' : nothing}>${certain ? 'Broken rule' : 'Question'}: ${rule.name}</h2>
    <p class="rule-sentence">${plainText(rule.sentence)} <cite>${rule.section}</cite></p>
    <p>${plainText(text)}</p>
    ${part('The evidence, which Next plays in order', messages.length > 0 && messageList(messages, shown))}
    ${part('The likely mistake', likely && html`<p>${plainText(likely)}</p>`)}
    <p class="links">${lesson} ${bug}</p>
    ${part(`What ${node ?? 'the program'} printed`, code('The output of the program', output.join('\n')))}`;
}

/** @param {string} command */
export const commandPart = (command) => part('Run this test again', code('The command', command));
