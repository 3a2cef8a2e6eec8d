// The words for steps, by the tag of a language. They are apart from the rules, which a phone in a room loads, too.

import { translated } from '../../../core/texts/languages.js';
import { texts } from './en/steps.js';

export const stepTexts = translated(texts, (tag) => import(`./${tag}/steps.js`));
