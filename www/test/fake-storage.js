// The browser's storage, for tests in Node.

/**
 * A storage with room for a number of characters.
 *
 * @param {Record<string, string>} [content]
 */
export function fakeStorage(content = {}, room = Infinity) {
  const items = new Map(Object.entries(content));
  return {
    items,
    room,
    get length() {
      return items.size;
    },
    key: (/** @type {number} */ at) => [...items.keys()][at] ?? null,
    getItem: (/** @type {string} */ key) => items.get(key) ?? null,
    removeItem: (/** @type {string} */ key) => void items.delete(key),
    clear: () => items.clear(),
    setItem(/** @type {string} */ key, /** @type {string} */ value) {
      const others = [...items].filter(([other]) => other !== key);
      const size = [...others, [key, value]].flat().join('').length;
      if (size > this.room) throw new DOMException('full', 'QuotaExceededError');
      items.set(key, value);
    },
  };
}

/**
 * Makes it the storage of the page.
 *
 * @param {Record<string, string>} [content]
 */
export function useStorage(content) {
  const storage = fakeStorage(content);
  Object.defineProperty(globalThis, 'localStorage', { value: storage, configurable: true });
  return storage;
}

/**
 * Makes it the storage of the tab.
 *
 * @param {ReturnType<typeof fakeStorage>} [storage] that of a new tab by default
 */
export function useTab(storage = fakeStorage()) {
  Object.defineProperty(globalThis, 'sessionStorage', { value: storage, configurable: true });
  return storage;
}
