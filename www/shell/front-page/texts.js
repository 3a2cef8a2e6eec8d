// The words of the front door, by the tag of a language.

import { translated } from '../../core/texts/languages.js';
import { texts } from './texts/en.js';

export const doorTexts = translated(texts, (tag) => import(`./texts/${tag}.js`));
