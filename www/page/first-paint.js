// Runs before the first paint, so that the page never shows the wrong theme, view or language.
//
// index.html contains it as a classic script, which blocks the paint. All other scripts are modules, which do not.

import { playRecording } from '../door/recording.js';
import { DOOR_STATES } from '../door/states.js';
import { chooseLanguage } from '../texts/choose-language.js';
import { correctAddress, isReload } from '../ui/address.js';
import { readPreference } from '../ui/preferences.js';
import { explainStartErrors } from '../ui/start-errors.js';
import { applyTheme } from '../ui/theme.js';

/** These parts of a URL open the stage. All others open the Lab, but for those that change only how the page looks. */
const STAGE_OPTIONS = ['story', 'scene', 'lecture', 'presenter', 'projector', 'record'];
const APPEARANCE = ['theme', 'view', 'lang'];

explainStartErrors();
correctAddress();
const { dataset } = document.documentElement;
const query = new URLSearchParams(location.search);
document.documentElement.lang = chooseLanguage([query.get('lang') ?? '', ...navigator.languages]);
const theme = query.get('theme');
applyTheme(theme === 'light' || theme === 'dark' ? theme : undefined);
const options = [...query.keys()].filter((name) => !APPEARANCE.includes(name));
const opensStage = options.some((name) => STAGE_OPTIONS.includes(name));
const opensRun = location.hash.startsWith('#v') || options.length > 0;
const view = query.get('view') ?? (opensStage ? 'stage' : opensRun ? 'lab' : readPreference('view'));
dataset.view = view === 'lab' ? 'lab' : 'stage';
// The bare address is the front door. After a reload it is whatever the tab had open.
if (dataset.view === 'stage' && !opensRun && !query.has('view')) {
  if (isReload() && history.state === DOOR_STATES.changed) dataset.door = 'restoring';
  else if (!isReload() || history.state === DOOR_STATES.unchanged) playRecording();
}
