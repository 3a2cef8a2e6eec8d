// The words that only a lecture needs, by the tag of a language.

import { translated } from '../../../core/texts/languages.js';
import { texts } from './en/lecture.js';

export const lectureTexts = translated(texts, (tag) => import(`./${tag}/lecture.js`));
