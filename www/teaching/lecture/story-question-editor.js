// The questions that a story brings along, in the dialog "Prepare a lecture": see them, remove them, restore them.

import { html, nothing } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { withMarkup } from '../../core/texts/with-markup.js';
import { editorTexts } from './texts/editor.js';

/** @import { Language } from '../../core/texts/languages.js' */
/** @import { Part } from './lecture-file.js' */
/** @typedef {Pick<import('../../core/model/types.js').Outline, 'scenes' | 'lines'>} Script */

/**
 * @typedef {object} StoryQuestion
 * @property {string} text
 * @property {string} scene the ID of the scene that it follows
 * @property {boolean} isPossible whether the lecture shows all scenes that it needs
 * @property {boolean} isAsked
 */

/**
 * src/story/lecture/story_questions.rs has the same rules, and their reason.
 *
 * @param {Part} part
 * @param {Script} script
 * @returns {StoryQuestion[]}
 */
export function storyQuestions({ skip, skip_questions: removed = [] }, { scenes, lines }) {
  const skipped = skip.map(String);
  return scenes.flatMap(({ id, line }, at) => {
    const next = scenes[at + 1];
    const ask = lines.slice(line, next?.line).find(({ kind }) => kind === 'ask');
    if (!ask) return [];
    const needed = scenes.slice(at, at + (ask.is_prediction ? 3 : 2));
    const isPossible = needed.every((scene) => !skipped.includes(scene.id));
    return { text: ask.sentence ?? '', scene: id, isPossible, isAsked: isPossible && !removed.includes(id) };
  });
}

/**
 * A row in the list of scenes.
 *
 * @param {Part} part
 * @param {StoryQuestion} question
 * @param {import('./question-editor.js').Change} change
 * @param {Language} language
 */
export function storyQuestionTemplate(part, { text, scene, isPossible, isAsked }, change, { tag, translate }) {
  const words = editorTexts(tag);
  const label = withMarkup(words.ask, { question: html`<b>${translate(text)}</b>` });
  const others = (part.skip_questions ?? []).filter((id) => id !== scene);
  const toggle = () => change(() => (part.skip_questions = isAsked ? [...others, scene] : others));
  return html`<li class="story-question">
    <label>
      <input type="checkbox" .checked=${live(isAsked)} ?disabled=${!isPossible} @change=${toggle} />
      <span>${label} ${isPossible ? nothing : html`<span class="muted">${words.needsScenes}</span>`}</span>
    </label>
  </li>`;
}
