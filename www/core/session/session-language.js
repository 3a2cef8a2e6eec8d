// The language of a session's own errors. It is kept here because every member of a session is released API.

/** @type {WeakMap<object, string>} */
const tags = new WeakMap();

/**
 * @param {object} session
 * @param {string} tag of a language
 */
export const setSessionTag = (session, tag) => void tags.set(session, tag);

/** @param {object} session */
export const sessionTag = (session) => tags.get(session) ?? 'en';
