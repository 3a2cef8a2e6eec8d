// The fields of one part in the dialog "Prepare a lecture": its title, its slide or scenes, and its questions.
//
// A field shows a shipped text in the reader's language. The file keeps the English until the lecturer edits it.

import { html, nothing } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { joinItems, joinSentences } from '../../core/model/punctuation.js';
import { isUnmarked } from './lecture-file.js';
import { noteField } from './note-field.js';
import { questionsTemplate } from './question-editor.js';
import { isTooLong, slideFields } from './slide-editor.js';
import { storyQuestionTemplate, storyQuestions } from './story-question-editor.js';
import { bindText } from './text-field.js';
import { editorTexts } from './texts/editor.js';

/** @import { Language } from '../../core/texts/languages.js' */
/** @import { Part } from './lecture-file.js' */
/** @import { Change, Lesson } from './question-editor.js' */
/** @typedef {Pick<import('../../core/model/types.js').Outline, 'title' | 'scenes' | 'lines'>} Story */

/**
 * @param {Part} part
 * @param {Story} story
 * @param {Language} language
 */
export const titleOf = (part, story, { translate }) => translate(part.title || story.title);

/**
 * `slide`, or `5 of 6 scenes`.
 *
 * @param {Part} part
 * @param {Story} story
 * @param {string} tag of a language
 */
function contentOf({ slide, skip }, { scenes }, tag) {
  const words = editorTexts(tag);
  if (slide) return isTooLong(slide.text) ? words.longSlide : words.slide;
  const count = scenes.length;
  return skip.length === 0 ? words.scenes({ count }) : words.someScenes({ shown: count - skip.length, count });
}

/**
 * `5 of 6 scenes, 2 questions`, which counts the story's questions and the lecturer's.
 *
 * @param {Part} part
 * @param {Story} story
 * @param {string} tag of a language
 */
function summaryOf(part, story, tag) {
  const asked = storyQuestions(part, story).filter(({ isAsked }) => isAsked);
  const count = asked.length + (part.question?.length ?? 0);
  const content = contentOf(part, story, tag);
  return count === 0 ? content : joinItems([content, editorTexts(tag).questions({ count })], tag);
}

/**
 * @param {Part} part
 * @param {Story} story
 * @param {Lesson[]} lessons
 * @param {Change} change
 * @param {Language} language
 */
export function partDetails(part, story, lessons, change, language) {
  const words = editorTexts(language.tag);
  const title = titleOf(part, story, language);
  const rename = (/** @type {string} */ typed) => {
    const isOwnTitle = typed !== '' && typed !== language.translate(story.title);
    part.title = isOwnTitle ? typed : undefined;
  };
  const warning = part.question?.some(isUnmarked) ? html`<span class="error">${words.unmarkedInPart}</span>` : nothing;
  return html`<details>
    <summary>${title} <span class="muted">${summaryOf(part, story, language.tag)}</span> ${warning}</summary>
    <label class="part-title">${words.partTitle} <input ${bindText(title, rename, change)} /></label>
    ${part.slide ? slideFields(part.slide, change, language) : scenesTemplate(part, story, change, language)}
    ${questionsTemplate(part, story.scenes, lessons, change, language)}
  </details>`;
}

/**
 * The scenes of a story, each with its question below it.
 *
 * @param {Part} part
 * @param {Story} story
 * @param {Change} change
 * @param {Language} language
 */
function scenesTemplate(part, story, change, language) {
  const questions = storyQuestions(part, story);
  const rowsOf = (/** @type {Story['scenes'][number]} */ scene) => {
    const question = questions.find((each) => each.scene === scene.id);
    return html`${sceneTemplate(part, scene, change, language)}
    ${question ? storyQuestionTemplate(part, question, change, language) : nothing}`;
  };
  return html`<ul>
    ${story.scenes.map(rowsOf)}
  </ul>`;
}

/**
 * @param {Part} part
 * @param {Story['scenes'][number]} scene
 * @param {Change} change
 * @param {Language} language
 */
function sceneTemplate(part, { id, sentence, notes }, change, { tag, translate }) {
  const words = editorTexts(tag);
  const number = Number(id) || id;
  const isShown = !part.skip.includes(number);
  const toggle = () =>
    change(() => {
      const others = part.skip.filter((each) => each !== number);
      part.skip = isShown ? [...others, number].sort((a, b) => parseInt(`${a}`) - parseInt(`${b}`)) : others;
    });
  /** An empty field, or the original text, restores the scenario's own text. */
  const write =
    (/** @type {'say' | 'note'} */ name, /** @type {string} */ original) => (/** @type {string} */ typed) => {
      if (typed === '' || typed === original) delete part[name][number];
      else part[name][number] = typed;
    };
  const caption = translate(sentence);
  const note = joinSentences(
    notes.map((each) => translate(each)),
    tag,
  );
  return html`<li class=${isShown ? nothing : 'is-skipped'}>
    <input
      type="checkbox"
      aria-label=${words.show({ sentence: caption })}
      .checked=${live(isShown)}
      @change=${toggle}
    />
    <input
      aria-label=${words.sentence({ scene: number })}
      ?disabled=${!isShown}
      ${bindText(translate(part.say[number] ?? sentence), write('say', caption), change)}
    />
    ${noteField(
      {
        label: words.noteOfScene({ scene: number }),
        placeholder: words.note,
        text: number in part.note ? translate(part.note[number]) : note,
        write: write('note', note),
        isDisabled: !isShown,
      },
      change,
    )}
  </li>`;
}
