// A classic script in the head of each static page. It blocks the paint, so the page never shows the wrong theme, size
// or language.

import { applyTheme } from '../../core/widgets/theme.js';
import { applyLanguage } from './page-language.js';

applyTheme(undefined);
applyLanguage();
