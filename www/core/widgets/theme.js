// Light or dark, ordinary or large text. The style sheet reads both from the root element.

import { readPreference, savePreference } from './preferences.js';

const root = document.documentElement;
const darkMode = matchMedia('(prefers-color-scheme: dark)');

export const isDark = () => (root.dataset.theme ? root.dataset.theme === 'dark' : darkMode.matches);

export const isLargeText = () => root.dataset.text === 'big';

/**
 * Applies the preferences. A theme in the URL wins.
 *
 * @param {'light' | 'dark' | undefined} urlTheme
 */
export function applyTheme(urlTheme) {
  const theme = urlTheme ?? readPreference('theme');
  if (theme === 'light' || theme === 'dark') root.dataset.theme = theme;
  if (readPreference('text') === 'big') root.dataset.text = 'big';
}

export function toggleDark() {
  const theme = isDark() ? 'light' : 'dark';
  root.dataset.theme = theme;
  savePreference('theme', theme);
}

export function toggleLargeText() {
  if (isLargeText()) delete root.dataset.text;
  else root.dataset.text = 'big';
  savePreference('text', root.dataset.text);
}

/** @param {() => void} listener called when the system changes between light and dark */
export const onSystemThemeChange = (listener) => darkMode.addEventListener('change', listener);
