// Writes www/LICENSES.txt: the notices of all software in the scripts and the wasm of the page. The build copies that
// file.
//
//   node tools/licenses.mjs
//
// Run it after a change of dependencies. www/test/licenses.test.js fails if one is missing. The notices of the program
// differ from system to system, so archive.mjs asks for them when it needs them.
import { writeFileSync } from 'node:fs';
import { pageNotices } from './package/licenses.mjs';

writeFileSync('www/LICENSES.txt', pageNotices());
