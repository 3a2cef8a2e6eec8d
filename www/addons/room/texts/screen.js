// The words of a room's projector and of its presenter's window, by the tag of a language.

import { translated } from '../../../core/texts/languages.js';
import { texts } from './en/screen.js';

export const screenTexts = translated(texts, (tag) => import(`./${tag}/screen.js`));
