// Which stages `./build.sh test` runs, what it installs for them, and how it reports them.
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { System } from './system.js';

const ONLY_BY_NAME = ['faults', 'git', 'hosts', 'simulation', 'upgrade'];
const DEFINED = [...readFileSync('tools/shell/test-stages.sh', 'utf8').matchAll(/^stage_(\S+)\(\)/gm)].map(
  ([, name]) => name,
);

async function listStages(t, argument) {
  const { stdout } = await new System(t).run(`choose_stages ${argument}; echo "\${STAGES[@]}"`);
  return stdout.trim().split(' ').sort();
}

test('`test all` runs every stage, except those that run only by name and the local build', async (t) => {
  const expected = DEFINED.filter((name) => ![...ONLY_BY_NAME, 'build-local'].includes(name));
  assert.deepEqual(await listStages(t, 'all'), expected.sort());
});

test('`test` and `test rest` together run the stages of `test all` once, except four', async (t) => {
  const first = await listStages(t, '');
  const rest = await listStages(t, 'rest');
  const all = await listStages(t, 'all');
  assert.deepEqual(first, ['build-local', 'native-main', 'tour', 'unit-main', 'wasm-firefox']);
  const onlyInAll = ['crates', 'wasm-chrome', 'wasm-node', 'webkit'];
  assert.deepEqual([...first, ...rest, ...onlyInAll].sort(), [...all, 'build-local'].sort());
});

test('`native` and `unit` each stand for both of their halves', async (t) => {
  assert.deepEqual(await listStages(t, 'native unit'), ['native-main', 'native-rest', 'unit-main', 'unit-rest']);
});

test('the help names every stage', async (t) => {
  const { stdout } = await new System(t).run('usage');
  const words = stdout.split(/\s+/);
  assert.deepEqual(
    DEFINED.filter((name) => !words.includes(name)),
    [],
  );
});

test('CI runs `test` and `test rest`, and the hosted workflows run all stages', () => {
  assert.match(readFileSync('.ci/run', 'utf8'), /^\.\/build.sh test\n\.\/build.sh test rest$/m);
  for (const workflow of ['test', 'release'])
    assert.match(readFileSync(`.github/workflows/${workflow}.yml`, 'utf8'), /run: \.\/build.sh test all$/m);
});

test('`test` installs one browser, but no linter and nothing for the add-ons', async (t) => {
  const system = new System(t, {
    'firefox-esr': { firefox: 'echo Mozilla Firefox 153.1esr' },
    'fonts-dejavu-core': {},
    'golang-go': { go: 'echo go1.19.8' },
    python3: { python3: '' },
    tmux: { tmux: '' },
  });
  system.write('bin', { cargo: '', cc: '', rustc: '', rustup: 'echo "$3" >>~/added' });
  const recorders = 'need_node() { :; }; need_npm() { echo "npm $1" >>~/added; }; need_tool() { echo "$1" >>~/added; }';
  const { status, stderr } = await system.run(`${recorders}; need_test_tools`);
  assert.equal(status, 0, stderr);
  assert.deepEqual(system.list('installed'), ['firefox-esr', 'fonts-dejavu-core']);
  assert.deepEqual(system.list('added'), [
    'geckodriver',
    'npm test',
    'wasm-bindgen',
    'wasm-pack',
    'wasm32-unknown-unknown',
  ]);
});

test('npm installs the linters only on demand, and never goes back to fewer packages', async (t) => {
  const system = new System(t);
  system.write('bin', { node: 'echo v26.0.0', npm: 'mkdir -p node_modules; echo "$*" >>~/calls', cksum: 'echo 1 2' });
  const needs = ['serve', 'test', 'serve', 'test', 'all', 'test', 'serve'].map((name) => `need_npm ${name}`);
  await system.run(`cd; : >package-lock.json >.npmrc; ${needs.join('; ')}`);
  assert.equal(
    readFileSync(join(system.home, 'calls'), 'utf8'),
    'ci --omit=dev\nci --include=dev --workspaces=false\nci --include=dev\n',
  );
});

/**
 * Runs `./build.sh test` in a copy of the scripts, in which these functions replace the real ones and nothing is
 * installed.
 */
function runWithStages(t, functions, ...args) {
  const { home } = new System(t);
  for (const path of ['Cargo.lock', 'tools/shell']) cpSync(path, join(home, path), { recursive: true });
  const replacements = `
    need_test_tools() { :; }; need_ci_tools() { :; }; need_npm() { :; }
    restore_dependencies() { :; }; save_dependencies() { :; }
    passes() { echo 'test result: ok. 2 passed; 0 failed'; echo 'ℹ pass 3'; echo '  4 passed (1s)'; }
    stage_native-main() { passes; }; stage_wasm-firefox() { passes; }; stage_unit-main() { passes; }
    stage_tour() { passes; }; stage_build-local() { :; }
    SECONDS_BETWEEN_REPORTS=0
    ${functions}\n`;
  // After all definitions, and before the script reads its arguments.
  const script = readFileSync('build.sh', 'utf8').replace(/^(?=command=)/m, () => replacements);
  writeFileSync(join(home, 'build.sh'), script);
  const options = { cwd: home, env: { PATH: process.env.PATH, HOME: home }, timeout: 120_000 };
  return new Promise((done) => {
    // Both streams go to one file, in which the stages can look for a report.
    execFile('bash', ['-c', 'bash build.sh test "$@" >output 2>&1', '', ...args], options, (error) =>
      done({ status: error ? error.code : 0, output: readFileSync(join(home, 'output'), 'utf8') }),
    );
  });
}

test('a run reports the progress of two stages at once, and adds up their tests', async (t) => {
  const stages = `
    await_report() { until grep -q "$1" output; do sleep 0.1; done; }
    stage_native-main() { echo 'test a ... ok'; await_report 'build-local: compiling Rust'; passes; }
    stage_build-local() { echo '   Compiling'; await_report 'native-main: 1 passed so far'; }`;
  const { status, output } = await runWithStages(t, stages);
  assert.equal(status, 0, output);
  assert.match(output, /\n11 passed, 0 failed\n$/);
});

test('a run passes even if the process ID of a finished worker is reused', async (t) => {
  // Stands in for bash, which forgets a job's exit code once another child has taken its process ID.
  const stages = `
    wait() { if [ $# = 0 ] || mkdir "waited-$1" 2>/dev/null; then builtin wait "$@"; else return 127; fi; }`;
  const { status, output } = await runWithStages(t, stages);
  assert.equal(status, 0, output);
});

test('the table starts with the stage whose processes have used the most CPU time', async (t) => {
  const spin = `node -e 'while (process.cpuUsage().user < 1.1e6);'`;
  const { output } = await runWithStages(t, `stage_tour() { guard 100 ${spin}; passes; }`);
  assert.match(output, /CPU seconds\ntour +4 +0 +\d+ +[1-9]\d*\n/);
});

test('a failure ends the other stage, and prints its log and the command that repeats it', async (t) => {
  const stages = 'stage_native-main() { sleep 600; }; stage_unit-main() { echo "the reason"; false; echo "goes on"; }';
  const { status, output } = await runWithStages(t, stages);
  assert.equal(status, 1, output);
  assert.match(output, /the reason\n.*"unit-main" failed .*: \.\/build.sh test build-local unit-main\n/s);
  assert.doesNotMatch(output, /goes on|all stages passed/);
});

test('the last stage can fail the run, and so can a stage that runs no tests', async (t) => {
  const { status, output } = await runWithStages(t, 'stage_tour() { :; }');
  assert.equal(status, 1, output);
  assert.match(output, /"tour" ran no tests/);
});

test('named stages share a build of the page, which is the published one unless build-local comes first', async (t) => {
  const stages = `build_page() { echo "builds $1"; }; stage_build-local() { need_page local; }
    stage_unit-main() { need_page "$TEST_PAGE"; passes; }`;
  const builds = async (...args) => (await runWithStages(t, stages, ...args)).output.match(/(?<=builds )\w+/g);
  assert.deepEqual(await builds('unit-main', 'build'), ['published']);
  assert.deepEqual(await builds('build-local', 'unit-main', 'build'), ['local', 'published']);
});

test('a stage gets a lower priority only while the tests with real processes may run beside it', async (t) => {
  const stages = `remaining_stages() { echo native-rest build fmt; }
    nice() { NICENESS=$2 "\${@:3}"; }
    report() { echo "$1 $NICENESS" >>priorities; }
    await_report() { until grep -qs "$1" priorities; do sleep 0.1; done; }
    stage_native-rest() { await_report build; report native-rest; passes; }
    stage_build() { report build; await_report fmt; }
    stage_fmt() { report fmt; }
    save_dependencies() { cat priorities; }`;
  const { output } = await runWithStages(t, stages, 'rest');
  assert.match(output, /^build 5\nnative-rest 0\nfmt 0$/m);
});

/** Runs a stage with this script in place of cargo, whose list of tests has one for each filter by default. */
async function runNative(t, stage, cargo, listed = '${NATIVE_REST_FILTERS[*]}') {
  const system = new System(t);
  system.write('bin', { cargo: `if [[ $* = *--list ]]; then echo "$LISTED"; else ${cargo}; fi` });
  const script = `need_tmux() { :; }; need_go() { :; }; need_program() { :; }; use_python_directly() { :; }
    export LISTED="${listed}"; TEST_RUN=~; stage_${stage}`;
  return system.run(script, { PATH: `${system.home}/bin:${process.env.PATH}` });
}

/** Each test target that a stage runs, with the arguments that choose its tests. */
async function listCargoRuns(t, stage) {
  const { stdout } = await runNative(t, stage, 'echo "$@"');
  return stdout.split('\n').flatMap((call) => {
    const [flags, selection = ''] = call.split(' -- ');
    return (flags.match(/--(doc|lib|test \w+)/g) ?? []).map((target) => ({ target, selection }));
  });
}

test('native-rest runs exactly what native-main leaves out, in each test target that cargo knows', async (t) => {
  const { packages } = JSON.parse(execFileSync('cargo', ['metadata', '--no-deps', '--format-version=1']));
  const { targets } = packages.find(({ name }) => name === 'raft-playground');
  const flagOf = ({ kind, name }) => (kind.includes('rlib') ? '--lib' : `--${kind[0]} ${name}`);
  const expected = ['--doc', ...targets.filter((target) => target.test).map(flagOf)];
  const main = await listCargoRuns(t, 'native-main');
  const rest = await listCargoRuns(t, 'native-rest');
  assert.deepEqual(rest.map(({ target }) => target).sort(), expected.sort());

  const filtered = rest.filter(({ selection }) => selection !== '');
  const invert = ({ target, selection }) => ({ target, selection: selection.replace(/\S+/g, '--skip=$&') });
  assert.deepEqual(main, filtered.map(invert));
});

test("native-main does not even compile the library's unit tests or the add-ons' targets", async (t) => {
  const { stdout } = await runNative(t, 'native-main', 'echo "$@"');
  assert.match(stdout, /^test --locked( --test \w+)+ -- .*\n$/);
  assert.doesNotMatch(stdout, /--test (cluster|room|tester)/);
});

test('native-rest fails if any of its groups of tests fails', async (t) => {
  for (const failing of ['tester', 'native', '--lib', '--doc']) {
    const cargo = `[[ $* != *${failing}* ]] || { echo broken; exit 101; }`;
    const { status, stdout } = await runNative(t, 'native-rest', cargo);
    assert.deepEqual([status, stdout], [101, 'broken\n'], failing);
  }
});

test('native-rest fails if a filter no longer matches a test', async (t) => {
  const { status, stderr } = await runNative(t, 'native-rest', ':', '${NATIVE_REST_FILTERS[*]:1}');
  assert.equal(status, 1);
  assert.match(stderr, /no test matches "cli::check::"/);
});

test('unit-main and unit-rest together run each file of unit tests once', async (t) => {
  const listFiles = async (stage) => {
    const standIns = 'need_page() { :; }; nproc() { :; }; node() { echo "$@"; }; TEST_PAGE=local';
    const { stdout } = await new System(t).run(`${standIns}; stage_${stage}`);
    return stdout.match(/\S+\.js/g);
  };
  const main = await listFiles('unit-main');
  const rest = await listFiles('unit-rest');
  const expected = ['www/test', 'tests/addons']
    .flatMap((folder) => readdirSync(folder, { recursive: true }).map((name) => `${folder}/${name}`))
    .filter((path) => path.endsWith('.test.js') && !path.includes('/webkit/'));
  assert.deepEqual([...main, ...rest].sort(), expected.sort());
  assert.ok(main.every((path) => path.startsWith('www/test/')));
});

test('an unknown stage is rejected, and so is `all` among stages', async (t) => {
  const system = new System(t);
  assert.match((await system.run('choose_stages unit units')).stderr, /unknown test stage "units"/);
  assert.match((await system.run('choose_stages all unit')).stderr, /test all takes no further arguments/);
});
