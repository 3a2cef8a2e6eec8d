// The words of the front page, by the tag of a language.

import { translated } from '../../core/texts/languages.js';
import { texts } from './texts/en.js';

export const frontPageTexts = translated(texts, (tag) => import(`./texts/${tag}.js`));
