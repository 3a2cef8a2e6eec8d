// The words of the diagrams, by the tag of a language.

import { translated } from '../../core/texts/languages.js';
import { texts } from './texts/en.js';

export const diagramTexts = translated(texts, (tag) => import(`./texts/${tag}.js`));
