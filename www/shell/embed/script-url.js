// Locates the files beside raft-playground.js that a figure can do without, and that a bundler therefore shouldn't copy.

/**
 * Bundlers take `new URL(…, import.meta.url)` for a request to copy a file, and fail or warn unless it names exactly
 * one. They don't recognize the pattern through this function. A bundle that is not a module may have no URL at all.
 */
export const scriptUrl = () => import.meta.url ?? '';

/** @param {string} name */
export const besideScript = (name) => new URL(name, scriptUrl());
