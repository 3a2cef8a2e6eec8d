// Just enough of a browser for a `ScenePlayer`: elements, events, and animation frames that a test advances.

class FakeElement extends EventTarget {
  attributes = new Map();
  children = [];
  style = { removeProperty() {} };
  ownerDocument = globalThis.document;

  setAttribute(name, value) {
    this.attributes.set(name, value);
  }
  getAttribute(name) {
    return this.attributes.get(name) ?? null;
  }
  removeAttribute(name) {
    this.attributes.delete(name);
  }
  append(...children) {
    const elements = children.filter((child) => child instanceof FakeElement);
    for (const child of elements) child.parent = this;
    this.children.push(...elements);
  }
  replaceChildren() {}
  remove() {
    this.parent.children = this.parent.children.filter((child) => child !== this);
  }
  get descendants() {
    return this.children.flatMap((child) => [child, ...child.descendants]);
  }
  contains(other) {
    return this.descendants.includes(other);
  }
  closest() {
    return this;
  }
  getRootNode() {
    return this.ownerDocument;
  }
  getBoundingClientRect() {
    return { left: 0, right: 0, top: 0, width: 0 };
  }
  focus() {
    this.ownerDocument.activeElement = this;
  }
}

let requests = [];
let now = 0;

/** The callback of each observed element's `IntersectionObserver`. */
const viewObservers = new WeakMap();

export const media = { matches: false, addEventListener() {} };

Object.assign(globalThis, {
  window: globalThis,
  Element: FakeElement,
  document: Object.assign(new EventTarget(), { createElementNS: () => new FakeElement() }),
  matchMedia: () => media,
  getComputedStyle: ({ room }) => ({ paddingTop: room.top, paddingBottom: room.bottom }),
  requestAnimationFrame: (callback) => requests.push(callback),
  IntersectionObserver: class {
    constructor(onChange) {
      this.observe = (element) => viewObservers.set(element, onChange);
    }
    disconnect() {}
  },
  ResizeObserver: class {
    constructor(onResize) {
      this.observe = () => onResize([{}]);
    }
    disconnect() {}
  },
});

/** Runs animation frames for so many milliseconds. */
export function advance(duration) {
  for (const end = now + duration; now < end;) {
    now += 20;
    const due = requests;
    requests = [];
    for (const callback of due) callback(now);
  }
}

/** Whether anything waits for an animation frame. */
export const isAnimating = () => requests.length > 0;

/** Scrolls an element into view, or out of it. */
export const setInView = (element, isIntersecting) => viewObservers.get(element)?.([{ isIntersecting }]);

/** The element of a stage with this room. */
export const fakeHost = (room) =>
  Object.assign(new FakeElement(), { room, clientWidth: room.width, clientHeight: room.height });

/** Sends an event as if it had bubbled from `target` to the host, and on to the document. */
export function send(host, type, target, properties = {}) {
  for (const listener of [host, host.ownerDocument]) {
    const event = Object.assign(new Event(type), properties);
    Object.defineProperty(event, 'target', { value: target });
    listener.dispatchEvent(event);
  }
}
