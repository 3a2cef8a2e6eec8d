// What the panel beside a test run says: a finding, and messages as the program wrote them. All texts of the file stay
// texts.

import { html, nothing } from 'lit-html';
import { formatTime } from '../../views/diagram/describe.js';
import { plainText } from '../../core/texts/plain-text.js';

/** @typedef {import('../../core/model/types.js').TestMessage} TestMessage */
/** @typedef {import('../../core/model/types.js').TestFinding} TestFinding */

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
 * What is unusual about the way of a message, if anything.
 *
 * @param {TestMessage} message
 */
function remarkOn({ late, is_undelivered: isUndelivered, is_repeated: isRepeated }) {
  if (isUndelivered) return html`<small>It did not arrive.</small>`;
  const again = isRepeated ? html`<small>The same message arrives again.</small>` : nothing;
  if (!late) return again;
  const reason = late.is_overtaken ? 'a newer one has overtaken it' : 'the network has held it back';
  return html`${again}<small class="late"
      ><b>Late:</b> it was sent at ${formatTime(late.sent_at)}, and ${reason}.</small
    >`;
}

/** @param {TestMessage} message or another event, which has no body to unfold */
function messageItem(message) {
  const { at, text, values, body } = message;
  const summary = html`${text}. ${remarkOn(message)} <small>${formatTime(at)}${values && `: ${values}`}</small>`;
  if (!body) return summary;
  return html`<details>
    <summary>${summary}</summary>
    ${code('The body of the message', body)}
  </details>`;
}

/**
 * @param {TestMessage[]} messages
 * @param {number[]} [shownSteps] the steps of those that are on the stage
 */
export const messageList = (messages, shownSteps = []) =>
  html`<ol class="messages">
    ${messages.map(
      (message) =>
        html`<li aria-current=${shownSteps.includes(message.step) ? 'step' : nothing}>${messageItem(message)}</li>`,
    )}
  </ol>`;

/**
 * @param {TestFinding} finding
 * @param {number[]} shownSteps the steps of the evidence that is on the stage
 */
export function findingPart({ rule, certain, node, text, evidence, likely, output }, shownSteps) {
  const lesson = html`<a href="./learn/${rule.lesson}.html">Read the lesson on this rule</a>`;
  const bugName = encodeURIComponent(rule.bug ?? '');
  const bug = bugName && html`<a href="./?view=break&bug=${bugName}">See such a mistake do harm</a>`;
  return html`<h2 class=${certain ? 'failed' : nothing}>${certain ? 'Broken rule' : 'Question'}: ${rule.name}</h2>
    <p class="rule-sentence">${plainText(rule.sentence)} <cite>${rule.section}</cite></p>
    <p>${plainText(text)}</p>
    ${part('The evidence, in order of delivery', evidence.length > 0 && messageList(evidence, shownSteps))}
    ${part('The likely mistake', likely && html`<p>${plainText(likely)}</p>`)}
    <p class="links">${lesson} ${bug}</p>
    ${part(`What ${node ?? 'the program'} printed`, code('The output of the program', output.join('\n')))}`;
}

/** @param {string} command */
export const commandPart = (command) => part('Run this test again', code('The command', command));
