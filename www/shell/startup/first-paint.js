// Runs before the first paint, so that the page never shows the wrong theme, view or language.
//
// index.html contains it as a classic script, which blocks the paint. All other scripts are modules, which do not.

import { hasSavedRun } from '../../core/session/saved-run.js';
import { playRecording } from '../front-page/recording.js';
import { correctAddress, resumesRun } from '../../core/widgets/address.js';
import { keepLanguageInLinks } from '../../core/widgets/language-links.js';
import { readPreference } from '../../core/widgets/preferences.js';
import { readerLanguage } from '../../core/widgets/reader-language.js';
import { listenToSkipLink } from '../../core/widgets/skip-link.js';
import { explainStartErrors } from '../../core/widgets/start-errors.js';
import { applyTheme } from '../../core/widgets/theme.js';
import { translateFirstScreen } from './first-screen.js';

/** These parts of a URL open the stage. All others open the Lab, but for those that change only how the page looks. */
const STAGE_OPTIONS = ['story', 'scene', 'lecture', 'presenter', 'projector', 'record'];
const APPEARANCE = ['theme', 'view', 'lang', 'show'];
/** What chats and mailing lists add to a link. */
const TRACKING = /^(utm_.*|fbclid|gclid|ref)$/;

explainStartErrors();
correctAddress();
listenToSkipLink();
const root = document.documentElement;
const query = new URLSearchParams(location.search);
root.lang = readerLanguage();
keepLanguageInLinks();
translateFirstScreen();
const theme = query.get('theme');
applyTheme(theme === 'light' || theme === 'dark' ? theme : undefined);
const options = [...query.keys()].filter((name) => !APPEARANCE.includes(name) && !TRACKING.test(name));
const opensStage = options.some((name) => STAGE_OPTIONS.includes(name));
const opensRun = location.hash.startsWith('#v') || options.length > 0;
const view = query.get('view') ?? (opensRun && !opensStage ? 'lab' : 'stage');
root.dataset.view = view === 'lab' || view === 'break' ? view : 'stage';
root.toggleAttribute('data-headless', view === 'lab' && !/\b(header|all)\b/.test(query.get('panels') ?? 'all'));
if (!opensRun && !query.has('view')) {
  root.toggleAttribute('data-saved', hasSavedRun());
  if (readPreference('path') === 'dismissed') root.dataset.path = 'dismissed';
  if (resumesRun()) root.dataset.frontPage = 'restoring';
  else playRecording();
}
