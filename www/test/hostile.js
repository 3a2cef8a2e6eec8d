// Scenario texts that an attacker could put into a link: damaged scenarios, and texts that try to freeze the page, to
// crash it or to run a script in it. The same number gives the same text, so that a failure can be repeated.

/**
 * Random numbers that are the same in each run.
 *
 * @param {number} seed
 */
export function createRandom(seed) {
  let state = Math.imul(seed + 1, 2654435761) >>> 0;
  return (/** @type {number} */ below) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

/** @typedef {ReturnType<typeof createRandom>} Random returns a whole number below its argument */

/** A script that runs sets this variable of the window. */
export const INJECTED = 'scriptWasInjected';

const SCRIPTS = [
  `<img src=x onerror="window.${INJECTED}=1">`,
  `<script>window.${INJECTED}=1</script>`,
  `"><svg onload=window.${INJECTED}=1>`,
  `javascript:window.${INJECTED}=1`,
  `' autofocus onfocus='window.${INJECTED}=1`,
  `\${window.${INJECTED}=1}`,
  `<a href="javascript:window.${INJECTED}=1">n1</a>`,
  `&lt;img src=x onerror=window.${INJECTED}=1&gt;`,
];

/** Values at the limits, and beyond. @type {Record<string, string[]>} */
const SETTINGS = {
  opens_at: ['"100s"', '"3600s"', '"86400s"', '"1s#99999999"', '"1000000s"', '"0ms#7"', '"3600s#1"'],
  length: ['"1000000s"', '"1us"'],
  seed: ['0', '7', '18446744073709551615'],
  num_nodes: ['1', '5', '9'],
  num_clients: ['1', '9'],
  traffic: ['true', 'false'],
  requests_per_client: ['0', '18446744073709551615'],
  election: ['"1us..2us"', '"1us"', '"1000000s"', '"50ms..60ms"'],
  heartbeat: ['"1us"', '"50ms"', '"1000000s"'],
  chunk: ['100'],
  snapshot_every: ['1', '2'],
  pre_vote: ['true'],
  preset: ['"practice"'],
  bug: ['"half_quorum"', '"local_read commit_falls"'],
  'network.latency': ['"0ms..0ms"', '"1us"', '"10s..1000000s"', '"1000000s"'],
  'network.duplication': ['"100%"', '"50%"'],
  'network.loss': ['"100%"', '"99.9%"'],
  'network.reordering': ['"100%"'],
  'disk.all': ['"0ms"', '"1000000s"'],
  'clocks.n1': ['"-50%"', '"+50%"'],
};

const LINES = [
  'when leader n9',
  'when answered c1 99999999',
  'when commit n1 = 99999999',
  'when leader',
  'expect leader',
  'expect no violation',
  'settle',
  'deliver all all',
  'drop all all',
  'timeout n1',
  'put c1 a val_1',
  'put c9 b val_2 to n9',
  'pause n2',
  'crash n1',
  'restart n1',
  'align',
  'spread',
  'partition n1 | n2 n3',
  'heal',
  'at 3600s crash n2',
  'at 1000000s',
  'start n9',
  'tell n1 learn n9',
  'set heartbeat 1us',
  'set election 1us..2us',
  'latency all 0us..0us',
  'duplication all 100%',
  'drift n1 +50%',
  'traffic on',
];

/**
 * @template T
 * @param {Random} random
 * @param {readonly T[]} list
 */
const pick = (random, list) => list[random(list.length)];

/**
 * Removes, inserts, repeats or replaces a few pieces.
 *
 * @param {Random} random
 * @param {string} text
 */
function damage(random, text) {
  let copy = text;
  for (let edits = 1 + random(3); edits > 0; edits -= 1) {
    const at = random(copy.length + 1);
    const end = Math.min(copy.length, at + random(12));
    const word = pick(random, [
      'at',
      'when',
      '=',
      '"',
      "'''",
      '[',
      ']',
      '\n',
      'n9',
      '99999999999999999999',
      '\0',
      '🦀',
      '..',
    ]);
    const inserted = [
      '',
      String.fromCharCode(random(0xffff)),
      copy.slice(at, end).repeat(2 + random(3)),
      word,
      pick(random, SCRIPTS),
    ][random(5)];
    copy = copy.slice(0, at) + inserted + copy.slice(end);
  }
  return copy;
}

/**
 * Settings with extreme values.
 *
 * @param {Random} random
 * @param {number} share of 10 that are set
 */
function extremeSettings(random, share) {
  const chosen = [];
  for (const setting of Object.entries(SETTINGS)) {
    if (random(10) < share) chosen.push(setting);
  }
  return chosen.map(([name, values]) => `${name} = ${pick(random, values)}\n`).join('');
}

/** @param {Random} random */
const randomScript = (random) => Array.from({ length: 1 + random(12) }, () => pick(random, LINES)).join('\n');

/** Texts near the size limit. @type {((random: Random) => string)[]} */
const LARGE = [
  (random) => `opens_at = "1s"\nscript = '''\n${`${pick(random, LINES)}\n`.repeat(10 ** (2 + random(4)))}'''`,
  (random) =>
    `title = "${pick(random, SCRIPTS)
      .replace(/["\\]/g, '')
      .repeat(10 ** random(5))}"`,
  (random) => `story = "${'story '.repeat(10 ** random(6))}"`,
  () => Array.from({ length: 50_000 }, (_, i) => `k${i} = 1`).join('\n'),
  () => `a${'.a'.repeat(190_000)} = 1`,
  () => `a${'.a'.repeat(4_000)} = 1`,
  () => `a = ${'['.repeat(190_000)}`,
  () => `seed = ${'1'.repeat(390_000)}`,
  () => `script = "${'\\n'.repeat(190_000)}"`,
  () => `script = "${'x'.repeat(390_000)}"`,
  () => `x = 1${' '.repeat(390_000)}x`,
  () => `script = '''\n${' '.repeat(390_000)}\ncrush n1'''`,
  () => 'x'.repeat(400_001),
  (random) => `[given.n1]\nterm = 1\nlog = "${'1 put a b, '.repeat(10 ** random(5))}1"`,
];

/**
 * @param {number} number
 * @param {string[]} scenarios some of them are damaged
 * @returns {string}
 */
export function hostileText(number, scenarios) {
  const random = createRandom(number);
  const title = JSON.stringify(pick(random, SCRIPTS));
  switch (number % 8) {
    case 0:
      return pick(random, LARGE)(random);
    case 1:
    case 2:
      return extremeSettings(random, 2 + random(4));
    case 3:
    case 4:
      return `title = ${title}\n${extremeSettings(random, 2)}opens_at = "${random(5000)}ms"\nscript = '''\n${randomScript(random)}\n'''\n`.replace(
        /^opens_at.*\n(?=[^]*^opens_at)/m,
        '',
      );
    default: {
      const text = pick(random, scenarios);
      return damage(random, random(3) === 0 ? text : text.replace(/^title = .*$/m, `title = ${title}`));
    }
  }
}
