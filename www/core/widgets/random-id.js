/** An ID that no other window has. Pages on plain http have no `crypto.randomUUID`. */
export const randomId = () => crypto.getRandomValues(new Uint32Array(3)).join('-');
