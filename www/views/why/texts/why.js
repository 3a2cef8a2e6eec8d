// The words of the panel "Why?", by the tag of a language. They are apart from the rules, which a phone in a room
// loads, too.

import { translated } from '../../../core/texts/languages.js';
import { texts } from './en/why.js';

export const whyTexts = translated(texts, (tag) => import(`./${tag}/why.js`));
