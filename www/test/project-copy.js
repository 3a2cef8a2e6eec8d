// A copy of the web app's sources without any translation, to which a test can add a language.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const LEFT_OUT = /^www\/(locales|test|pkg\/recordings)$|^tools\/[^/]+\/target$/;

/** @returns {string} the root of the copy, which the caller removes */
export function copyProject() {
  const root = mkdtempSync(join(tmpdir(), 'translation-'));
  // Node resolves links, so the scripts must be real copies to find the copy's languages.
  const copied = ['www', 'tools', 'package.json'];
  for (const name of copied)
    cpSync(name, join(root, name), { recursive: true, filter: (path) => !LEFT_OUT.test(path) });
  for (const name of readdirSync('.')) {
    if (![...copied, 'dist', 'target', '.git'].includes(name)) symlinkSync(resolve(name), join(root, name));
  }
  mkdirSync(join(root, 'www/locales'));
  return root;
}

/** Runs Node in the copy. */
export const runNode = (root, ...args) => spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
