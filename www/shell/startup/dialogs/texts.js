// The words of the dialogs "Type logs" and "Choose a key", by the tag of a language.

import { translated } from '../../../core/texts/languages.js';
import { texts } from './texts/en.js';

export const dialogTexts = translated(texts, (tag) => import(`./texts/${tag}.js`));
