// Tries the archive that tools/archive.mjs has made for this system. `./build.sh package` and the workflows run this.
//
//   node tests/crates/archive.test.js TARGET

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { archivePath } from '../../tools/package/archive.mjs';
import { testServers, unpack } from './archive.js';
import { BARE, HOME, TARGET } from './programs.js';

const target = process.argv[2];
const program = unpack(archivePath(target), join(HOME, 'bin'));

testServers(program);

if (target.includes('linux')) {
  test('the program loads no library', () =>
    assert.doesNotMatch(execFileSync('readelf', ['--dynamic', program], { encoding: 'utf8' }), /NEEDED/));
}

for (const [command, ...options] of [['new-protocol'], ['new-lab', '--solution']]) {
  test(`what ${command} writes passes its tests in another folder`, () => {
    execFileSync(program, [command, 'hello', ...options], { cwd: HOME, env: BARE });
    const cwd = join(HOME, 'else where');
    renameSync(join(HOME, 'hello'), cwd);
    execFileSync('cargo', ['test', '--quiet', '--target-dir', join(TARGET, 'archive-crates')], {
      cwd,
      stdio: 'inherit',
    });
    rmSync(cwd, { recursive: true });
  });
}
