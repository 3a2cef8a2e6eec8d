// Saves lists that share most of their items, such as the scenes before and after an action. Each item is saved once,
// and a list names its items by ranges of their indexes.

/**
 * Each has its first index, and the one after its last.
 *
 * @typedef {[start: number, end: number][]} Ranges
 */

/**
 * @param {Iterable<number>} indexes
 * @returns {Ranges}
 */
export function toRanges(indexes) {
  /** @type {Ranges} */
  const ranges = [];
  for (const index of indexes) {
    const last = ranges.at(-1);
    if (last?.[1] === index) last[1] += 1;
    else ranges.push([index, index + 1]);
  }
  return ranges;
}

/**
 * @template T
 * @param {readonly T[]} items
 * @param {Ranges} ranges
 */
export function itemsIn(items, ranges) {
  /** @type {T[]} */
  const list = [];
  for (const [start, end] of ranges) {
    // No list has an item twice. Anybody can write a link, whose ranges could otherwise fill the memory.
    if (list.length >= items.length) break;
    for (const item of items.slice(start, end)) list.push(item);
  }
  return list;
}

/** @template T */
export class SharedLists {
  /** @type {Map<T, number>} */
  #indexes = new Map();
  /** The items of all lists so far. @type {T[]} */
  items = [];

  /** @param {readonly T[]} list */
  add(list) {
    let index = -1;
    return toRanges(
      list.map((item) => {
        // Most items follow the one before them, and that is much quicker to check than the map.
        index = this.items[index + 1] === item ? index + 1 : this.#indexOf(item);
        return index;
      }),
    );
  }

  /** @param {T} item which is added if it is new */
  #indexOf(item) {
    const index = this.#indexes.get(item) ?? this.items.push(item) - 1;
    this.#indexes.set(item, index);
    return index;
  }
}
