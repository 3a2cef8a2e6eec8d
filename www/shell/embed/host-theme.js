// Follows the theme of the page around the element, also when the reader switches it.

/**
 * @param {string} color as in a computed style, for example `rgb(20, 20, 20)`
 * @returns {number | undefined} from 0 to 1; undefined if it is transparent
 */
function brightness(color) {
  const [red, green, blue, alpha = 1] = (color.match(/[\d.]+/g) ?? []).map(Number);
  return alpha < 0.5 || blue === undefined ? undefined : (0.3 * red + 0.6 * green + 0.1 * blue) / 255;
}

/**
 * The first background behind the element decides.
 *
 * @param {HTMLElement} element
 * @returns {'light' | 'dark'}
 */
function readTheme(element) {
  const wanted = element.getAttribute('theme');
  if (wanted === 'light' || wanted === 'dark') return wanted;
  for (let parent = element.parentElement; parent; parent = parent.parentElement) {
    const bright = brightness(getComputedStyle(parent).backgroundColor);
    if (bright !== undefined) return bright < 0.5 ? 'dark' : 'light';
  }
  const isDark = matchMedia('(prefers-color-scheme: dark)').matches;
  const supportsDark = getComputedStyle(document.documentElement).colorScheme.includes('dark');
  return isDark && supportsDark ? 'dark' : 'light';
}

/**
 * @param {HTMLElement} element
 * @param {(theme: 'light' | 'dark') => void} onChange called at once, and after each change
 * @returns {AbortController} ends the observation
 */
export function hostTheme(element, onChange) {
  const controller = new AbortController();
  const update = () => onChange(readTheme(element));
  // Pages switch their theme with a class or an attribute of the root or the body.
  const observer = new MutationObserver(() => requestAnimationFrame(update));
  for (const root of [document.documentElement, document.body]) observer.observe(root, { attributes: true });
  observer.observe(element, { attributeFilter: ['theme'] });
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', update, { signal: controller.signal });
  controller.signal.addEventListener('abort', () => observer.disconnect());
  update();
  return controller;
}
