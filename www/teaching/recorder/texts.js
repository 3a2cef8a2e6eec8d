// The words of the recorder, by the tag of a language.

import { translated } from '../../core/texts/languages.js';
import { texts } from './texts/en.js';

/** @typedef {typeof texts} Words */

export const recorderTexts = translated(texts, (tag) => import(`./texts/${tag}.js`));
