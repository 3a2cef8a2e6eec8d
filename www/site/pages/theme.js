// A classic script in the head of each static page. It blocks the paint, so the page never shows the wrong theme or
// size.

import { applyTheme } from '../../core/widgets/theme.js';

applyTheme(undefined);
