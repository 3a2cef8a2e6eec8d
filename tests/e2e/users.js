// Visitors with a mouse, a touch screen or a keyboard.

import { expect } from './fixtures.js';

/** Moves the focus with the Tab key until it is on an element. */
async function tabTo(page, target) {
  const hasFocus = () => target.evaluate((element) => element === document.activeElement);
  for (let presses = 0; !(await hasFocus()); presses += 1) {
    expect(presses, 'presses of Tab').toBeLessThan(60);
    const isBefore = await target.evaluate(
      (element) => element.compareDocumentPosition(document.activeElement) === Node.DOCUMENT_POSITION_FOLLOWING,
    );
    await page.keyboard.press(isBefore ? 'Shift+Tab' : 'Tab');
  }
}

/** How each kind of user presses a button, a message or an entry of a menu. */
export const USERS = {
  'left clicks': { press: (_, target) => target.click() },
  touch: { press: (_, target) => target.tap(), options: { viewport: { width: 390, height: 844 }, hasTouch: true } },
  keyboard: {
    async press(page, target) {
      const role = await target.getAttribute('role');
      const hasFocus = () => target.evaluate((element) => element === document.activeElement);
      // Inside a menu or a list of tabs, the arrow keys move the focus.
      if (role === 'tab') await tabTo(page, target.locator('..').getByRole('tab', { selected: true }));
      else if (role !== 'menuitem') await tabTo(page, target);
      while (!(await hasFocus())) await page.keyboard.press(role === 'tab' ? 'ArrowRight' : 'ArrowDown');
      await page.keyboard.press(role === 'switch' ? 'Space' : 'Enter');
    },
  },
};
