// What the space-time diagram says, by the tag of a language.

import { translated } from '../../core/texts/languages.js';
import { texts } from './texts/en.js';

/** @typedef {typeof texts} Words */

export const diagramTexts = translated(texts, (tag) => import(`./texts/${tag}.js`));
