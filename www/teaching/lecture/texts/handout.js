// The words of a lecture's handout and its dialog, by the tag of a language.

import { translated } from '../../../core/texts/languages.js';
import { texts } from './en/handout.js';

export const handoutTexts = translated(texts, (tag) => import(`./${tag}/handout.js`));
