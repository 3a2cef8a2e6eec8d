// The words of a participant's page, by the tag of a language.

import { translated } from '../../../core/texts/languages.js';
import { texts } from './en/phone.js';

export const phoneTexts = translated(texts, (tag) => import(`./${tag}/phone.js`));
