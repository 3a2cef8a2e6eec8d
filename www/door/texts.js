// The words of the front door, by the tag of a language.

import { translated } from '../texts/languages.js';
import { texts } from './texts/en.js';

export const doorTexts = translated(texts, (tag) => import(`./texts/${tag}.js`));
