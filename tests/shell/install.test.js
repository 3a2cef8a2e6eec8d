// What build.sh installs on Debian and on Ubuntu, whose packages are simulated.
import { zipSync } from 'fflate';
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { System } from './system.js';

const firefox = (version) => ({ firefox: `echo Mozilla Firefox ${version}.1esr` });
const empty = (names) => Object.fromEntries(names.split(' ').map((name) => [name, {}]));
const COMMON = { ...empty('fonts-dejavu-core libx11-xcb1 libnss3 libgbm1'), xvfb: { Xvfb: '' } };
const DEBIAN = {
  ...COMMON,
  ...empty('libgtk-3-0 libasound2'),
  'firefox-esr': firefox(153),
  chromium: { chromium: '' },
  'chromium-driver': { chromedriver: '' },
  'chromium-headless-shell': { 'chromium-headless-shell': '' },
  'webkit2gtk-driver': { WebKitWebDriver: '' },
};
const UBUNTU = {
  22.04: { ...COMMON, ...empty('libgtk-3-0 libasound2'), 'webkit2gtk-driver': { WebKitWebDriver: '' } },
  26.04: { ...COMMON, ...empty('libgtk-3-0t64 libasound2t64'), 'webkitgtk-webdriver': { WebKitWebDriver: '' } },
};
const NEED_ALL = 'need_browsers chromium chromedriver firefox webkit; echo "$CHROMIUM_BIN $FIREFOX_BIN"';
const SITE = 'need_npm() { :; }; build() { :; }; node() { [ "${2:-}" = --check ] || echo "$CHROMIUM_BIN"; }; site';
const [, FIREFOX_VERSION] = /FIREFOX_VERSION=(.*)/.exec(readFileSync('tools/shell/install.sh', 'utf8'));

/** Puts the archives of the browsers' makers where the system's curl finds them. */
function offerDownloads(system) {
  const web = join(system.home, 'web');
  system.write('web/firefox', firefox(153));
  execFileSync('tar', ['-cJf', `firefox-${FIREFOX_VERSION}.tar.xz`, 'firefox'], { cwd: web });
  for (const name of ['chrome', 'chromedriver', 'chrome-headless-shell']) {
    const program = [Buffer.from('#!/bin/sh\n'), { os: 3, attrs: 0o100755 * 2 ** 16 }];
    const files = { [name]: program, ABOUT: Buffer.from(name) };
    writeFileSync(join(web, `${name}-linux64.zip`), zipSync({ [`${name}-linux64`]: files }));
  }
  return system;
}

/** Ubuntu's desktop has scripts that start snaps, and each snap is a link to the program `snap`. */
function addSnaps(system) {
  const stub = (name) => `[ -x /snap/bin/${name} ] || echo Mozilla Firefox 160.0`;
  system.write('bin', { snap: '', firefox: stub('firefox'), chromedriver: stub('chromium.chromedriver') });
  symlinkSync('snap', join(system.home, 'bin/chromium'));
  return system;
}

test('on Debian all browsers come from apt-get, once', async (t) => {
  const system = new System(t, DEBIAN);
  assert.equal((await system.run(NEED_ALL)).stdout, '~/bin/chromium ~/bin/firefox\n');
  assert.deepEqual(system.list('downloaded'), []);
  assert.equal((await system.run(NEED_ALL)).stderr, '');
});

for (const [version, packages] of Object.entries(UBUNTU)) {
  test(`on Ubuntu ${version} Firefox and Chrome are downloaded, once, and no snap is used`, async (t) => {
    const system = addSnaps(offerDownloads(new System(t, packages)));
    const { stdout, stderr } = await system.run(`${NEED_ALL}; command -v chromedriver`);
    assert.match(stdout, /^(~\/.cache\S+)\/chrome ~\/.cache\S+\/firefox\n\1\/chromedriver\n$/, stderr);
    assert.deepEqual(system.list('installed'), Object.keys(packages).sort());
    assert.equal((await system.run(NEED_ALL)).stderr, '');
  });
}

test('the headless shell comes from apt-get or from its maker, unless the user has chosen a Chromium', async (t) => {
  const need = 'need_browsers headless-shell; echo "$HEADLESS_SHELL_BIN"';
  assert.equal((await new System(t, DEBIAN).run(need)).stdout, '~/bin/chromium-headless-shell\n');
  const ubuntu = offerDownloads(new System(t, UBUNTU['22.04']));
  assert.match((await ubuntu.run(need)).stdout, /^~\/.cache\S+\/chrome-headless-shell\n$/);
  assert.equal((await ubuntu.run(need, { CHROMIUM_BIN: '/opt/chrome' })).stdout, '/opt/chrome\n');
});

test('a Firefox that is too old gives way to a download', async (t) => {
  const system = offerDownloads(new System(t, DEBIAN));
  system.write('bin', firefox(140));
  assert.match((await system.run(NEED_ALL, { VERSION: '140' })).stdout, /^~\/bin\/chromium ~\/.cache\S+\/firefox\n$/);
});

test('the site needs only Chromium', async (t) => {
  const debian = new System(t, DEBIAN);
  assert.equal((await debian.run(SITE)).stdout, '~/bin/chromium\n');
  assert.deepEqual(debian.list('installed'), ['chromium', 'fonts-dejavu-core']);
  const withChrome = new System(t);
  withChrome.write('bin', { 'google-chrome': '' });
  assert.deepEqual(await withChrome.run(SITE), { status: 0, stdout: '~/bin/google-chrome\n', stderr: '' });
});

test('a download that fails says what to do instead, and leaves nothing behind', async (t) => {
  const system = offerDownloads(new System(t, UBUNTU['22.04']));
  rmSync(join(system.home, 'web/chromedriver-linux64.zip'));
  const { status, stderr } = await system.run(SITE);
  assert.equal(status, 1);
  assert.match(stderr, /cannot download Chrome .*: install Chromium and chromedriver manually/);
  assert.deepEqual(readdirSync(join(system.home, '.cache/raft-playground')), []);
});

test('without apt-get or sudo, one sentence names what is missing', async (t) => {
  for (const command of ['apt-get', 'sudo']) {
    const system = new System(t, DEBIAN);
    rmSync(join(system.home, 'bin', command));
    const sentence = new RegExp(`^build.sh: ${command} is not available: .*install chromium manually.*\n$`);
    assert.match((await system.run(SITE)).stderr, sentence);
  }
});

test("a linker and Python's venv are installed if they are missing", async (t) => {
  const python3 = 'mkdir -p "$3/bin"; cp "$HOME/bin/sleep" "$3/bin/pip"';
  const system = new System(t, { gcc: { cc: '' }, 'libc6-dev': {}, 'python3-venv': { python3 } });
  system.write('bin', { cargo: '', python3: 'exit 1' });
  const { status, stderr } = await system.run('cd; need_rust; need_tool() { :; }; need_documentation_tools');
  assert.equal(status, 0, stderr);
  assert.deepEqual(system.list('installed'), ['gcc', 'libc6-dev', 'python3-venv']);
});

test('tmux is installed if it is missing, once', async (t) => {
  const system = new System(t, { tmux: { tmux: '' } });
  assert.equal((await system.run('need_tmux; command -v tmux')).stdout, '~/bin/tmux\n');
  assert.equal((await system.run('need_tmux')).stderr, '');
});

test('Go and Python are installed if they are missing, once, and a Go that is too old is named', async (t) => {
  const system = new System(t, { 'golang-go': { go: 'echo go1.19.8' }, python3: { python3: '' } });
  assert.equal((await system.run('need_go; need_python')).status, 0);
  assert.deepEqual(system.list('installed'), ['golang-go', 'python3']);
  assert.equal((await system.run('need_go; need_python')).stderr, '');
  system.write('bin', { go: 'echo go1.18.1' });
  assert.match((await system.run('need_go')).stderr, /^build.sh: Go is too old: install Go 1.19 or later .*\n$/);
});

test('ruff and mypy come from pip, once, and the Python of their environments stays out of PATH', async (t) => {
  const python3 = '[ "$1" = -c ] || { mkdir -p "$3/bin"; cp "$HOME/stock/"* "$3/bin"; }';
  const system = new System(t, { 'python3-venv': { python3 } });
  const pip = 'tool=${0%/*}/${2%==*}; printf "#!/bin/sh\\necho %s\\n" "${2/==/ }" >"$tool"; chmod +x "$tool"';
  system.write('stock', { pip, python3: '' });
  const { stdout, stderr } = await system.run('need_python_linters; command -v ruff mypy python3');
  assert.match(stdout, /^~\/.cache\S+\/ruff\n~\/.cache\S+\/mypy\n~\/bin\/python3\n$/, stderr);
  assert.equal((await system.run('need_python_linters')).stderr, '');
});
