// The words of the panel "The rules", by the tag of a language.

import { translated } from '../../core/texts/languages.js';
import { texts } from './texts/en.js';

export const rulesTexts = translated(texts, (tag) => import(`./texts/${tag}.js`));
