// Finds the attributes and the events of <raft-playground> by using it in a browser. It declares neither: it reads its
// attributes when it needs them, and sends its events from several files.
import { parseOptions } from '../../www/core/session/url-options.js';

/** @typedef {import('@playwright/test').Page} Page */
/**
 * The details of the events are by their type.
 *
 * @typedef {{ attributes: string[], details: Record<string, unknown[]> }} Observed
 */

const DOCUMENT = `<!doctype html><html lang="en"><meta charset="utf-8" /><title>Figures</title>
<script type="module" src="raft-playground.js"></script>
<raft-playground scenario="election" style="height: 300px"></raft-playground>
<raft-playground scenario="figure_8_overwritten" scene="8" questions style="height: 400px"></raft-playground>
<raft-playground nodes="3" speed="1/1000" panels="log"></raft-playground>`;

/** Runs in the page before its scripts. */
function spy() {
  /** @type {Observed} */
  const observed = { attributes: [], details: {} };
  Object.assign(window, { observed });
  const { getAttribute, hasAttribute } = Element.prototype;
  for (const [method, original] of Object.entries({ getAttribute, hasAttribute })) {
    /**
     * @this {Element}
     * @param {string} name
     */
    function read(name) {
      // The element also goes through all attributes that it has, so only asking for an absent one shows that it knows
      // it.
      if (this.localName === 'raft-playground' && !hasAttribute.call(this, name)) observed.attributes.push(name);
      return Reflect.apply(original, this, [name]);
    }
    Object.assign(Element.prototype, { [method]: read });
  }
  const { dispatchEvent } = EventTarget.prototype;
  EventTarget.prototype.dispatchEvent = function (/** @type {Event} */ event) {
    if (this instanceof Element && this.localName === 'raft-playground') {
      (observed.details[event.type] ??= []).push(/** @type {CustomEvent} */ (event).detail);
    }
    return dispatchEvent.call(this, event);
  };
}

/** The options of the page that the element passes on without naming them. */
function listOptions() {
  /** @type {string[]} */
  const names = [];
  parseOptions((name) => void names.push(name), /** @type {any} */ ({ protocols: () => [{ counts: [] }] }), []);
  // The element checks this one like the others, but never shows a second cluster.
  return names.filter((name) => name !== 'beside');
}

/**
 * @param {Page} page
 * @returns {Promise<Observed>}
 */
const readObserved = (page) => page.evaluate(() => /** @type {any} */ (window).observed);

/**
 * Does what a reader and a script can do, so that the element sends each of its events.
 *
 * @param {Page} page
 * @param {string} url of the built site, with a slash at the end
 * @returns {Promise<Observed>}
 */
export async function observeElement(page, url) {
  await page.addInitScript(spy);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.route('**/figures.html', (route) => route.fulfill({ contentType: 'text/html', body: DOCUMENT }));
  await page.goto(`${url}figures.html`);
  const [plain, story, lab] = await page.locator('raft-playground').all();
  await plain.locator('.sentence').waitFor();
  for (const name of ['Next', 'Yes', 'Check'])
    await story.locator('.stage-controls').getByRole('button', { name }).click();
  await lab.getByRole('button', { name: 'Next event' }).click();
  await lab.getByRole('button', { name: /^n1,/ }).click();
  await page.waitForFunction(() => /** @type {any} */ (window).observed.details.selected);
  // The first closes the menu that the click has opened, and the second deselects.
  await lab.getByRole('menu').press('Escape');
  await page.keyboard.press('Escape');
  await page.waitForFunction(() => /** @type {any} */ (window).observed.details.selected.length > 1);

  const attributes = new Set((await readObserved(page)).attributes);
  for (const name of listOptions().filter((each) => !attributes.has(each))) {
    await lab.evaluate((element, attribute) => element.setAttribute(attribute, `wrong-${attribute}`), name);
    // A change of `panels` reloads the Lab, which only then reports the error.
    await lab.evaluate((element) => element.load());
    const refusals = (await readObserved(page)).details.refused;
    if (String(refusals).includes(`wrong-${name}`)) attributes.add(name);
  }
  return { attributes: [...attributes], details: (await readObserved(page)).details };
}
