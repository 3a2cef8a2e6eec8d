// One exercise at a time; learn.js checks the answers. The address has its kind, level and number, so a whole class can
// get the same one.

import { withOptions } from '../../core/widgets/address.js';
import { copyText } from '../../core/widgets/clipboard.js';
import { addressOf, exerciseHtml, parseAddress, withoutNeedlessLogs } from './exercise-html.js';
import { addSheetFields } from './sheet.js';
import { bookTexts } from './texts/book.js';
import { resultTexts } from './texts/results.js';

// The build makes this script once for each language, with its words inline, so they are there at once.
const book = bookTexts(document.documentElement.lang);
const { newerLink, copying } = resultTexts(document.documentElement.lang);
const texts = book.practice;
const find = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const kindField = /** @type {HTMLSelectElement} */ (find('kind'));
const levelField = /** @type {HTMLSelectElement} */ (find('level'));
const linkField = /** @type {HTMLInputElement} */ (find('link'));
const place = find('exercise');
const count = Number(place.dataset.count);
/**
 * Those of the chosen kind and level.
 *
 * @type {Promise<import('../../core/model/types.js').ExerciseQuestion[] | undefined>}
 */
let exercises = Promise.resolve(undefined);

/**
 * The URL of an exercise of the chosen kind and level.
 *
 * @param {number} seed
 */
const urlOf = (seed) => new URL(addressOf(kindField.value, Number(levelField.value), seed), location.href);

/**
 * Without its `lang`, the English page would follow the browser after a reload.
 *
 * @param {URL} url
 */
const keepLanguage = (url) => withOptions(url, { lang: new URLSearchParams(location.search).get('lang') ?? undefined });

/**
 * Goes to an exercise of the chosen kind and level.
 *
 * @param {number} seed
 */
function goTo(seed) {
  history.pushState(null, '', keepLanguage(urlOf(seed)));
  return showExercise();
}

/** Shows the exercise of the address, or says why there is none: a class must never get another one unnoticed. */
async function showExercise() {
  const valuesOf = (/** @type {HTMLSelectElement} */ field) => [...field.options].map(({ value }) => value);
  const offered = { kinds: valuesOf(kindField), levels: valuesOf(levelField).map(Number), count };
  const wanted = parseAddress(location.search, offered);
  if (typeof wanted === 'string') {
    exercises = Promise.resolve(undefined);
    linkField.value = location.href;
    const sentence = wanted === 'newer' ? newerLink : texts.unknown;
    place.innerHTML = `<p role="alert">${sentence}</p><button type="button" data-next="1">${texts.next}</button>`;
    return;
  }
  const { seed } = wanted;
  kindField.value = wanted.kind;
  levelField.value = String(wanted.level);
  history.replaceState(null, '', keepLanguage(urlOf(seed)));
  const address = location.href;
  linkField.value = address;
  for (const link of document.querySelectorAll('a[hreflang]')) {
    /** @type {HTMLAnchorElement} */ (link).search = urlOf(seed).search;
  }
  find('copied').textContent = '';

  exercises = fetch(`${place.dataset.folder}${kindField.value}-${levelField.value}.json`)
    .then((response) => (response.ok ? response.json() : undefined))
    .then((all) => all?.map((/** @type {any} */ question) => withoutNeedlessLogs(question, wanted.kind)))
    .catch(() => undefined);
  const questions = await exercises;
  // The reader may have chosen another one in the meantime.
  if (address !== location.href) return;
  const next = `<button type="button" data-next="${(seed % count) + 1}">${texts.next}</button>`;
  place.innerHTML = questions
    ? exerciseHtml(questions[seed - 1], `<h2 tabindex="-1">${texts.exercise({ number: seed })}</h2>`, next, texts)
    : `<p role="alert">${texts.notLoaded}</p>`;
}

place.addEventListener('click', async ({ target }) => {
  const next = target instanceof HTMLElement ? target.dataset.next : undefined;
  if (!next) return;
  await goTo(Number(next));
  place.querySelector('h2')?.focus();
});
for (const field of [kindField, levelField]) field.addEventListener('change', () => goTo(1));
find('copy').addEventListener('click', async () => {
  find('copied').textContent = await copyText(linkField.value, linkField, copying);
});
addEventListener('popstate', showExercise);
addSheetFields(kindField, () => exercises, book);
showExercise();
