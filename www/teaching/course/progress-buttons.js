// The buttons in the list of lessons that save the progress as a file, and open such a file.

import { isNewerPreference } from '../../core/widgets/preferences.js';
import { saveFile } from '../../core/widgets/save-file.js';
import { mergeProgress, progressFileText, readProgressFile } from './progress-file.js';
import { EXAM, readProgress, writeProgress } from './progress.js';

/** @import { Progress } from './progress.js' */
/** @typedef {ReturnType<typeof import('./texts/results.js').resultTexts>} Texts */

const FILE_NAME = 'raft-progress.json';

/** @param {Progress} progress */
const countAttempts = (progress) => progress[EXAM]?.attempts?.length ?? 0;

/**
 * @param {Texts} book
 * @param {() => void} onChange
 */
export function addProgressButtons(book, onChange) {
  const texts = book.file;
  const place = document.getElementById('progress');
  // The top of the page says that this version leaves newer progress alone.
  if (!place || isNewerPreference('lessons')) return;
  place.innerHTML = `<p>${texts.about}</p>
<p class="fields"><button type="button">${texts.save}</button><button type="button">${texts.open}</button></p>
<input type="file" accept=".json,application/json" aria-label="${texts.open}" hidden />
<p role="alert"></p>
<p class="fields"><span role="status"></span><button type="button" hidden>${book.undo}</button></p>`;
  const [save, open, undo] = place.querySelectorAll('button');
  const [alert, status] = place.querySelectorAll('[role]');
  const input = /** @type {HTMLInputElement} */ (place.querySelector('input'));
  const exam = /** @type {HTMLElement} */ (document.querySelector(`[data-lesson="${EXAM}"]`));
  const examTasks = JSON.parse(exam.dataset.tasks ?? '');

  /** @param {{ error?: string, news?: string, onUndo?: () => void }} message */
  const report = ({ error = '', news = '', onUndo }) => {
    alert.textContent = error;
    status.textContent = news;
    undo.hidden = !onUndo;
    undo.onclick = onUndo ?? null;
  };

  /**
   * @param {Progress} before
   * @param {Progress} after
   */
  const takeBack = (before, after) => {
    open.focus();
    const hasAnsweredSince = JSON.stringify(readProgress()) !== JSON.stringify(after);
    if (hasAnsweredSince) return report({ error: texts.tooLate });
    report(writeProgress(before) ? { news: texts.undone } : { error: book.unsaved });
    onChange();
  };

  /** @param {File} file */
  const openFile = async (file) => {
    const { name } = file;
    const opened = await readProgressFile(file);
    if (!opened.progress) return report({ error: texts.problems[opened.problem]({ name, line: opened.line }) });
    const before = readProgress();
    const after = mergeProgress(before, opened.progress, examTasks);
    if (!writeProgress(after)) return report({ error: texts.notStored({ name }) });
    const hasAttempts = countAttempts(after) > countAttempts(before);
    report({ news: texts.opened({ name, hasAttempts }), onUndo: () => takeBack(before, after) });
    onChange();
  };

  save.addEventListener('click', () => {
    const progress = readProgress();
    if (Object.keys(progress).length === 0) return report({ news: texts.nothingToSave });
    saveFile(FILE_NAME, progressFileText(progress));
    report({});
  });
  open.addEventListener('click', () => input.click());
  input.addEventListener('change', () => {
    const file = input.files?.[0];
    // Otherwise choosing the same file again would do nothing.
    input.value = '';
    if (file) openFile(file);
  });
}
