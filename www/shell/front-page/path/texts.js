// The words of the hints and the challenge, by the tag of a language.

import { translated } from '../../../core/texts/languages.js';
import { texts } from './texts/en.js';

export const pathTexts = translated(texts, (tag) => import(`./texts/${tag}.js`));
