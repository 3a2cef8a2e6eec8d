// The words of the table that says what a figure shows (scene-table.js), by the tag of a language.

import { translated } from '../../core/texts/languages.js';
import { texts } from './texts/en.js';

export const tableTexts = translated(texts, (tag) => import(`./texts/${tag}.js`));
