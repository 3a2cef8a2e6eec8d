// A translator adds French with one command and a text editor, and the English then changes. Each test builds on the
// one before.

import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { copyProject, runNode } from './project-copy.js';

const root = copyProject();
after(() => rmSync(root, { recursive: true }));

const STAGE = 'www/locales/fr/stage.po';
const STORIES = 'www/locales/fr/stories.po';
const ARCHIVE = 'www/locales/fr/archive.po';
const CAPTION = 'Five servers have to agree, so they elect a leader.';

const read = (path) => readFileSync(join(root, path), 'utf8');
const translate = (...args) => runNode(root, 'tools/translate.mjs', ...args);

function edit(path, before, after) {
  assert.ok(read(path).includes(before), `${path} lacks ${before}`);
  writeFileSync(join(root, path), read(path).replace(before, after));
}

const fill = (path, english, french) =>
  edit(path, `msgid "${english}"\nmsgstr ""`, `msgid "${english}"\nmsgstr "${french}"`);

/** What a French reader gets, after the part of the build that prepares the languages. */
function inFrench(expression) {
  const script = `
    const { loadSimulation } = await import('./tools/shared/simulation.mjs');
    await (await import('./tools/translations/templates.mjs')).writeTemplates(await loadSimulation('www/pkg/fast/fast_bg.wasm'));
    await (await import('./tools/bundle/language-files.mjs')).writeLanguageFiles('www');
    const { loadFormerSentences, loadLanguage } = await import('./www/core/texts/languages.js');
    const { texts, translate } = await loadLanguage('fr-CA');
    await loadFormerSentences(${JSON.stringify(CAPTION)});
    console.log(JSON.stringify(${expression}));`;
  const { stdout, stderr } = runNode(root, '--input-type=module', '--eval', script);
  return stdout ? JSON.parse(stdout) : stderr;
}

test('a wrong tag or catalog is refused, and creates nothing', () => {
  assert.match(translate('french').stderr, /"french" is not a known language/);
  assert.match(translate('../fr').stderr, /not a known language/);
  assert.match(translate('en').stderr, /English is the original/);
  assert.match(translate('fr', 'stag').stderr, /no catalog or lesson "stag". Choose from: .*stage/);
  assert.ok(!existsSync(join(root, 'www/locales/fr')));
});

test('a partial language ships, with English for the rest', () => {
  assert.match(translate('FR').stdout, /fr\/stage\.po +0 +0 +\d+/);
  fill(STAGE, 'Next', 'Suivant');
  fill(STAGE, 'Scene {number}', 'Scène {number}');
  fill(STORIES, CAPTION, 'Cinq serveurs élisent un leader.');
  // As an editor on Windows may save it.
  writeFileSync(join(root, STAGE), `\ufeff${read(STAGE).replaceAll('\n', '\r\n')}`);

  assert.deepEqual(inFrench(`[texts.next, texts.scene({ number: 2 }), texts.back, translate("${CAPTION}")]`), [
    'Suivant',
    'Scène 2',
    'Back',
    'Cinq serveurs élisent un leader.',
  ]);
});

test('a changed English text replaces its translation at once, but a stored story keeps its own', () => {
  edit('www/core/texts/stage.js', "next: 'Next'", "next: 'Continue'");
  const reworded = CAPTION.replace('have to', 'must');
  edit('www/scenarios/election.toml', CAPTION, reworded);
  const expression = `[texts.next, translate("${reworded}"), translate("${CAPTION}")]`;
  const expected = ['Continue', reworded, 'Cinq serveurs élisent un leader.'];
  assert.deepEqual(inFrench(expression), expected);

  assert.match(translate('fr').stdout, /fr\/stage\.po +1 +1 +\d+/);
  assert.ok(read(STAGE).includes('#, fuzzy\n#| msgid "Next"\nmsgctxt "next"\nmsgid "Continue"\nmsgstr "Suivant"'));
  assert.ok(read(STORIES).includes(`#, fuzzy\n#| msgid "${CAPTION}"\nmsgid "${reworded}"`));
  assert.ok(read(ARCHIVE).includes(`msgid "${CAPTION}"`));
  assert.deepEqual(inFrench(expression), expected);
});

test('a second update changes nothing', () => {
  const files = () => [STAGE, STORIES, ARCHIVE].map(read);
  const before = files();
  assert.equal(translate('fr', 'stage', 'stories').status, 0);
  assert.deepEqual(files(), before);
});

test('an update says which translations it removes', () => {
  writeFileSync(join(root, STAGE), `${read(STAGE)}\nmsgctxt "gone"\nmsgid "Gone"\nmsgstr "Parti"\n`);
  assert.match(translate('fr', 'stage').stdout, /^Removed from .*stage\.po, because their English is gone: gone$/m);
});

test('a lesson starts as a copy, and counts once it has the checksum that the report gives', () => {
  const [line] = /translates: \w+/.exec(translate('fr', 'lessons/election').stdout);
  edit('www/teaching/course/lessons/fr/03-election.md', '---\n', `---\n${line}\n`);
  assert.match(translate('fr', 'lessons/election').stdout, /^1 of \d+ lessons are translated/m);
});

test('a wrong placeholder in the archive fails the command and the build', () => {
  const before = read(ARCHIVE);
  const entry = '#, icu-message-format\nmsgid "{node} has left."\nmsgstr "{nom} est parti."\n';
  writeFileSync(join(root, ARCHIVE), `${before}\n${entry}`);
  const problem = /fr\/archive\.po, msgid "\{node\} has left\.": \{nom\} is no placeholder/;
  assert.match(translate('fr', 'stage').stderr, problem);
  assert.match(inFrench('texts.back'), problem);
  writeFileSync(join(root, ARCHIVE), before);
});

test('a wrong placeholder fails the command and the build, and the translation is kept', () => {
  edit(STAGE, 'Scène {number}', 'Scène {numéro}');
  const problem = /fr\/stage\.po, msgctxt "scene": \{numéro\} is no placeholder of this message, which has \{number\}/;
  const { status, stderr } = translate('fr', 'stage');
  assert.equal(status, 1);
  assert.match(stderr, problem);
  assert.match(inFrench('texts.back'), problem);
  assert.ok(read(STAGE).includes('Scène {numéro}'));
});

test('a broken PO file is reported with its line, and is left as it is', () => {
  edit(STAGE, 'msgstr "Suivant"', 'msgstr "Suivant');
  const broken = read(STAGE);
  assert.match(translate('fr', 'stage').stderr, /cannot read www\/locales\/fr\/stage\.po: .* at line \d+/);
  assert.equal(read(STAGE), broken);
});
