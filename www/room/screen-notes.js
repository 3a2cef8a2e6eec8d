// The presenter's window of a room: what comes next, the notes, the answers so far, and all switches.

import { html, nothing } from 'lit-html';
import { lectureTexts } from '../lecture/texts/lecture.js';
import { screenTexts } from './texts/screen.js';
import { onSubmit } from './on-submit.js';
import { answerTemplate, barsOf, barsTemplate } from './screen-poll.js';

/** @typedef {import('./protocol.js').Room} Room */
/** @typedef {import('./screen-actions.js').ScreenAction} ScreenAction */
/** @typedef {import('../texts/languages.js').Language} Language */
/** @typedef {(action: ScreenAction | undefined) => Promise<boolean>} Run whether it has worked */

/** @param {Room} room @param {string | undefined} sentence of the next scene @param {Language} language */
export function nextText({ state, place, part, parts, isChanged, end }, sentence, { tag, translate }) {
  if (state === 'stopped' || place === 'end') return '';
  if (sentence !== undefined) return translate(sentence);
  if (isChanged || place === 'class') return lectureTexts(tag).answerGoesOn;
  return translate(parts[place === 'title' ? 0 : part + 1]?.title ?? end);
}

/** @param {Room} room @param {import('./protocol.js').Notes | undefined} notes @param {Language} language */
export function notesTemplate(room, notes, language) {
  const { tag, translate } = language;
  const lecture = lectureTexts(tag);
  const question = room.poll?.graded ?? notes?.question;
  const choices = question?.choices.map(({ id }) => id) ?? [];
  return html`<h2>${lecture.next}</h2>
    <p class="presenter-next">${nextText(room, notes?.next, language)}</p>
    <h2>${lecture.notes}</h2>
    <div class="presenter-notes">
      ${notes?.notes.length ? notes.notes.map((note) => html`<p>${translate(note)}</p>`) : lecture.noNotes}
    </div>
    ${
      question
        ? html`<h2>${lecture.audience.question}</h2>
            <p class="presenter-question"><strong>${translate(question.text)}</strong></p>
            ${barsTemplate(barsOf(choices, room.poll?.counts ?? notes?.counts, question), question.kind, language)}
            ${answerTemplate(question, language)}`
        : nothing
    }`;
}

/** @param {ScreenAction} action @param {Run} run @param {string} [className] */
export const actionButton = (action, run, className) =>
  html`<button
    type="button"
    class=${className ?? nothing}
    aria-pressed=${action.isOn ?? nothing}
    @click=${() => run(action)}
  >
    ${action.label}${action.key ? html` <kbd aria-hidden="true">${action.key}</kbd>` : nothing}
  </button>`;

/** The box for a step. It keeps a step that was refused. @param {Run} run @param {string} tag */
export function stepForm(run, tag) {
  const words = screenTexts(tag);
  const submit = onSubmit(async ({ value: step }, form) => {
    if (await run({ label: step, command: { do: 'step', step } })) form.reset();
  });
  return html`<form class="presenter-step" @submit=${submit}>
    <input
      name="step"
      required
      autocomplete="off"
      spellcheck="false"
      placeholder=${words.step}
      aria-label=${words.step}
    />
    <button>${words.send}</button>
  </form>`;
}
