// The words of the pages Stories and Teach and of the front page, by the tag of a language. Only the build reads them.

import { translated } from '../../core/texts/languages.js';
import { texts } from './texts/en.js';

export const siteTexts = translated(texts, (tag) => import(`./texts/${tag}.js`));
