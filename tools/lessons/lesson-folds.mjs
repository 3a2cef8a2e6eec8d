// The text after a question usually answers it, so the rest of its section becomes a fold, which
// www/teaching/course/folds.js keeps closed until the reader answers or skips. A later question of the same section is
// inside that fold, because its wording can give the earlier answer away.

/** A card or a multiple-choice question with its name, and what follows it. An anchor at the end is the next section's. */
const QUESTION_AND_REST =
  /(<(p|fieldset) class="question[^>]* data-question="([^"]*)".*?<\/\2>)(.*?)(?=(?:<div id="[^"]*"><\/div>\s*)?$)/s;

/**
 * @param {string} html of a section, with its finished cards and questions
 * @param {Pick<import('./lesson-files.mjs').Lesson, 'rules'>} lesson
 * @param {import('./book.mjs').Edition['texts']['fold']} texts
 */
export function addFolds(html, lesson, texts) {
  // The exam discusses none of its questions, and they can be answered in any order.
  if (lesson.rules) return html;
  const heading = /<h2 id="([^"]*)"/.exec(html)?.[1] ?? '';
  const notice = `<p class="fold-notice" hidden>${texts.notice} <button type="button">${texts.skip}</button></p>`;
  /** @type {(text: string) => string} */
  const fold = (text) =>
    text.replace(QUESTION_AND_REST, (all, question, _, name, rest) => {
      if (!rest.trim()) return all;
      // paper.mjs would take the end of a <div> for the end of the passage.
      return `${question}${notice}<section class="fold" data-heading="${heading}" data-follows="${name}">${fold(rest)}</section>`;
    });
  return fold(html);
}
