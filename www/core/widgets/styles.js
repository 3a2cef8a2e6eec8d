// Loads style sheets that the first paint does not need, once for the document.

/**
 * @param {string} name
 * @returns {Promise<unknown>} resolves in any case: without styles everything still works
 */
function loadStyles(name) {
  const { href } = new URL(`./${name}`, import.meta.url);
  const existing = document.querySelector(`link[href="${href}"]`);
  if (existing instanceof HTMLLinkElement && existing.sheet) return Promise.resolve();
  const link = existing ?? Object.assign(document.createElement('link'), { rel: 'stylesheet', href });
  const settled = new Promise((done) => ['load', 'error'].forEach((type) => link.addEventListener(type, done)));
  // After an error the next caller tries again.
  link.addEventListener('error', () => link.remove());
  if (!existing) document.head.append(link);
  return settled;
}

/** What index.html contains, for a host whose policy refuses that. */
export const loadFirstStyles = () => loadStyles('style.css');

/** The Lab. */
export const loadLabStyles = () => loadStyles('lab.css');

/** The front page below its first heading. */
export const loadOverviewStyles = () => loadStyles('overview.css');

/** Dialogs, menus, and panels that open later. */
export const loadLateStyles = () => loadStyles('late.css');

/** Break it, and the Lab's panels that show its parts. */
export const loadBreakStyles = () => loadStyles('break.css');

/** The panel "Plots". */
export const loadPlotStyles = () => loadStyles('plots.css');
