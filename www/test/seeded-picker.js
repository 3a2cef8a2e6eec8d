// Random choices for tests, which are the same in every run.

/** @returns a function that picks from a list, reproducibly */
export function seededPicker(seed) {
  let state = seed * 7919;
  return (items) => {
    state = (state * 48271) % 2147483647;
    return items[state % items.length];
  };
}
