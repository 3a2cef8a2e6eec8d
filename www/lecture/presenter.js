// The presenter's window: a small copy of the projector, the next sentence, the notes and a clock.

import { html, nothing, render } from 'lit-html';
import { lectureTexts } from './texts/lecture.js';
import { keyLabel } from '../ui/keys.js';
import { answerText } from './ask-audience.js';
import { clockTemplate } from './windows.js';

/** @typedef {import('./lecture.js').Lecture} Lecture */
/** @typedef {import('../story/player.js').StoryPlayer} StoryPlayer */

export class PresenterPanel {
  #host = document.createElement('aside');
  #lecture;
  #stage;
  #actions;
  /** When the lecture began. @type {number | undefined} */
  #start;
  isBlack = false;

  /**
   * @param {HTMLElement} page
   * @param {Lecture} lecture
   * @param {StoryPlayer} stage
   * @param {{ label: string, run: () => void }[]} actions buttons besides "back" and "next"
   * @param {AbortSignal} signal
   */
  constructor(page, lecture, stage, actions, signal) {
    this.#lecture = lecture;
    this.#stage = stage;
    this.#actions = actions;
    this.#host.className = 'presenter';
    page.after(this.#host);
    lecture.subscribe(() => {
      // Time counts from the first step after the title page.
      if (!lecture.isPage) this.#start ??= Date.now();
      this.render();
    });
    const timer = setInterval(() => this.render(), 1000);
    signal.addEventListener('abort', () => clearInterval(timer));
    this.render();
  }

  /** What the next step shows. */
  get #next() {
    const { place, lecture, isPage, isInterrupted } = this.#lecture;
    if (!place || !lecture) return '';
    const { tag, translate } = this.#stage.language;
    if (this.#stage.answer?.question === 'open') return lectureTexts(tag).audience.reveal;
    const next = isPage ? undefined : this.#lecture.scenes.nextSentence;
    if (next !== undefined) return translate(next, this.#lecture.scenes.nextEvent);
    if (isInterrupted) return lectureTexts(tag).answerGoesOn;
    const part = lecture.parts[place.part + 1];
    return part ? `${translate(part.title)}: ${translate(part.sentence)}` : translate(lecture.end);
  }

  render() {
    const { lecture, place, isInterrupted, isPage, question } = this.#lecture;
    const { tag, texts, translate } = this.#stage.language;
    const words = lectureTexts(tag);
    const notes = isPage ? [] : (this.#lecture.scenes.current?.notes ?? []);
    const part = lecture?.parts[place?.part ?? -1];
    render(
      html`<h2>${words.next}</h2>
        <p class="presenter-next">${this.#next}</p>
        <h2>${words.notes}</h2>
        <div class="presenter-notes">
          ${notes.length > 0 ? notes.map((note) => html`<p>${translate(note)}</p>`) : words.noNotes}
        </div>
        ${
          question
            ? html`<h2>${words.audience.question}</h2>
                <p class="presenter-question">
                  <strong>${translate(question.text)}</strong> ${answerText(question, this.#stage.language)}
                </p>
                <p>
                  <button type="button" @click=${() => this.#lecture.askAudience()}>
                    ${this.#stage.answer?.question === 'open' ? words.audience.reveal : words.audience.ask}
                    <kbd>${keyLabel('ask-audience')}</kbd>
                  </button>
                </p>`
            : nothing
        }
        <p class="presenter-place">
          ${part && place && lecture ? words.partOf(place.part + 1, lecture.parts.length, translate(part.title)) : translate(lecture?.title ?? '')}
        </p>
        ${clockTemplate(this.#start, () => this.#resetClock(), tag)}
        <div class="presenter-actions">
          <button type="button" @click=${() => this.#stage.back()}>${texts.back}</button>
          <button type="button" class="primary" @click=${() => this.#stage.next()}>${texts.next}</button>
          ${
            isInterrupted
              ? html`<button type="button" @click=${() => this.#lecture.returnToLecture()}>
                  ${words.backToLecture}
                </button>`
              : nothing
          }
          ${this.#actions.map(({ label, run }) => html`<button type="button" @click=${run}>${label}</button>`)}
        </div>
        ${this.isBlack ? html`<p role="status">${words.isBlack}</p>` : nothing}`,
      this.#host,
    );
  }

  #resetClock() {
    this.#start = Date.now();
    this.render();
  }
}
