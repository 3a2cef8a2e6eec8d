// The two menus of every view: "More" in the bar, and Share in the header.

import { withTexts } from '../../core/texts/catalogs.js';
import { pageTexts } from '../../core/texts/page.js';
import { keyLabel } from '../../core/widgets/keys.js';
import { isDark, isLargeText } from '../../core/widgets/theme.js';

/** @typedef {import('../../core/session/app.js').App} App */
/** @typedef {import('../../core/widgets/menu.js').Command} Command */

const root = document.documentElement;

/**
 * @param {App} app
 * @param {string} label
 * @param {import('../../core/session/commands.js').CommandName} name
 * @param {boolean} [startsGroup]
 * @returns {Command}
 */
const command = (app, label, name, startsGroup) => ({
  label,
  key: keyLabel(name),
  startsGroup,
  run: () => app.run(name),
});

async function chooseLanguage() {
  const { openLanguages } = await import('./dialogs/language.js').then(withTexts);
  openLanguages(/** @type {HTMLElement} */ (document.querySelector('.dialogs')), root.lang);
}

/**
 * @param {App} app
 * @returns {Command[]}
 */
export function moreMenu(app) {
  const { view, lecture, frontPage } = root.dataset;
  const words = pageTexts(root.lang);
  const chooseKey = command(app, words.chooseKey, 'choose-key');
  const recover = command(app, words.recover, 'recover-all');
  const switchView = command(app, view === 'lab' ? words.onStage : words.inLab, 'switch-view');
  const startOver = command(app, words.again, 'start-over');
  const ofPage = [
    command(app, isLargeText() ? words.ordinaryText : words.largeText, 'large-text', true),
    command(app, isDark() ? words.light : words.dark, 'dark'),
    { label: words.language, run: () => app.load(chooseLanguage) },
    command(app, words.help, 'help'),
  ];
  // A newcomer needs no more. The rest is in the Lab and in every story, and its keys work here, too.
  if (frontPage && view === 'stage') return [startOver, chooseKey, recover, switchView, ...ofPage];

  const ofStage = [
    command(app, words.diagram, 'stage-diagram'),
    // An answer would give a task away.
    ...(app.session.goal() ? [] : [command(app, words.questions, 'questions')]),
  ];
  const ofLecture = [command(app, words.presenter, 'presenter'), command(app, words.editLecture, 'edit-lecture')];
  return [
    ...(lecture ? ofLecture : [startOver]),
    command(app, words.present, 'full-screen'),
    recover,
    ...(view === 'lab' ? [] : [chooseKey, ...ofStage]),
    switchView,
    // In a lecture, the new run would take the place of the current part.
    ...(lecture ? [] : [command(app, words.typeLogs, 'type-logs')]),
    command(app, words.record, 'record'),
    ...ofPage,
  ];
}

/**
 * @param {App} app
 * @param {string | undefined} link to what is on screen; undefined if the browser cannot make it
 * @param {Element} status tells that it was copied
 * @returns {Command[]}
 */
export function shareMenu(app, link, status) {
  const words = pageTexts(root.lang);
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(String(link));
    } catch {
      // The dialog has the link in a field, or says why there is none.
      return app.show('share');
    }
    status.textContent = words.copied;
    return setTimeout(() => (status.textContent = ''), 3000);
  };
  return [
    { label: words.copyLink, run: link ? copy : () => app.show('share') },
    command(app, words.qrCode, 'qr-code'),
    command(app, words.embed, 'embed'),
    command(app, words.file, 'share'),
  ];
}
