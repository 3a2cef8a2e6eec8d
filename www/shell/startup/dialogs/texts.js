// The words of the dialog "Type logs", by the tag of a language.

import { translated } from '../../../core/texts/languages.js';
import { texts } from './texts/en.js';

export const logsTexts = translated(texts, (tag) => import(`./texts/${tag}.js`));
