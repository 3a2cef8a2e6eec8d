// The words of the search, by the tag of a language. Only the build reads them.

import { translated } from '../../core/texts/languages.js';
import { texts } from './texts/en.js';

export const searchTexts = translated(texts, (tag) => import(`./texts/${tag}.js`));
