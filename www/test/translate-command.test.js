// A translator adds French with one command and a text editor, and the English then changes. Each test builds on the
// one before.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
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

/** The errors of one step of the command, which is much quicker than all of it. */
function errorsOf(module, call) {
  const script = `(await import('./tools/translations/${module}.mjs')).${call}`;
  return runNode(root, '--input-type=module', '--eval', script).stderr;
}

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

test('an update keeps all that a translator wrote, also about a message that is gone', () => {
  const header = '# Traduction française\n# Anne, 2027\n#, fuzzy\nmsgid ""\n';
  const fields = '"Language: fr_FR\\n"\n"Language-Team: Les amis\\n"\n';
  const back = '#, ignore-same, placeholders:"a,b"\nmsgctxt "back"';
  const obsolete = '# Trop long\n#, fuzzy\n#~| msgid "Older"\n#~ msgctxt "old"\n#~ msgid "Old"\n#~ msgstr "Vieux"\n';
  const gone = '# Ou « Disparu » ?\n#, ignore-same\nmsgctxt "gone"\nmsgid "Gone"\nmsgstr "Parti"\n';
  const onlyComment = '# À faire\nmsgctxt "later"\nmsgid "Later"\nmsgstr ""\n';
  const end = '# Relu jusqu’ici\n';
  edit(STAGE, 'msgid ""\n', header);
  edit(STAGE, '"Language: fr\\n"\n', fields);
  edit(STAGE, 'msgctxt "back"', back);
  edit(
    STAGE,
    'msgctxt "scene"\nmsgid "Scene {number}"\nmsgstr',
    '#~ msgctxt "scene"\n#~ msgid "Scene {number}"\n#~ msgstr',
  );
  writeFileSync(join(root, STAGE), [read(STAGE), obsolete, gone, onlyComment, end].join('\n'));

  assert.match(translate('fr', 'stage').stdout, /stage\.po keeps these after #~, .* is gone: gone, later$/m);
  const returned = '\nmsgid "Scene {number}"\nmsgstr "Scène {number}"';
  const nowObsolete = [gone, onlyComment].map((entry) => entry.replace(/^msg/gm, '#~ msg'));
  const updated = read(STAGE);
  for (const text of [header, fields, back, obsolete, ...nowObsolete, returned, end]) {
    assert.ok(updated.includes(text), text);
  }
});

test('a second update changes nothing', () => {
  const files = () => [STAGE, STORIES, ARCHIVE].map(read);
  const before = files();
  assert.equal(translate('fr', 'stage', 'stories').status, 0);
  assert.deepEqual(files(), before);
});

test('a comment that an update could not keep is reported, and the file is left as it is', () => {
  const before = read(STAGE);
  edit(STAGE, 'msgstr "Suivant"', '# Ou « Continuer » ?\nmsgstr "Suivant"');
  const edited = read(STAGE);
  assert.match(
    errorsOf('po-files', "writeEntries('fr', 'stage', [])"),
    /stage\.po: the comment in line \d+ is inside an entry/,
  );
  assert.equal(read(STAGE), edited);
  writeFileSync(join(root, STAGE), before);
});

test('the archive needs no flags, and its entries count even if gettext has made them obsolete', () => {
  const generated = (english, french) => `msgctxt "generated"\nmsgid "${english}"\nmsgstr "${french}"\n`;
  const entries = [generated('{node} has won.', '{node} a gagné.'), generated('It is over.', 'C’est fini.')];
  const [header, ...archived] = read(ARCHIVE).split('\n\n');
  const obsolete = [...archived, ...entries].map((entry) => entry.replace(/^msg/gm, '#~ msg'));
  writeFileSync(join(root, ARCHIVE), [header, ...obsolete].join('\n\n'));
  assert.deepEqual(inFrench(`[translate("n2 has won. It is over."), translate("${CAPTION}")]`), [
    'n2 a gagné. C’est fini.',
    'Cinq serveurs élisent un leader.',
  ]);
});

test('a stored sentence that would lose its translation is reported', () => {
  const before = read(ARCHIVE);
  const git = (...args) =>
    execFileSync('git', ['-c', 'user.name=A', '-c', 'user.email=a@b', ...args], { cwd: root, stdio: 'pipe' });
  git('init', '--quiet');
  git('add', ARCHIVE);
  git('commit', '--quiet', '--no-gpg-sign', '--message', 'French');

  edit(ARCHIVE, `#~ msgid "${CAPTION}"`, `#, fuzzy\n#~ msgid "${CAPTION}"`);
  assert.match(errorsOf('archive', "readArchive('fr')"), /archive\.po, msgid "Five servers have to .* would lose/);
  writeFileSync(join(root, ARCHIVE), before.replace(/#~ msgid "Five.*\n.*\n/, ''));
  assert.match(errorsOf('archive', "updateArchive('fr')"), /would lose .*\n.*msgid "Five servers have to/);
  writeFileSync(join(root, ARCHIVE), before);
});

test('a lesson starts as a copy, and counts once it has the checksum that the report gives', () => {
  const [line] = /translates: \w+/.exec(translate('fr', 'lessons/election').stdout);
  edit('www/teaching/course/lessons/fr/03-election.md', '---\n', `---\n${line}\n`);
  assert.match(translate('fr', 'lessons/election').stdout, /^1 of \d+ lessons are translated/m);
});

test('a wrong placeholder in the archive fails the command and the build', () => {
  const before = read(ARCHIVE);
  const entry = 'msgid "{node} has left."\nmsgstr "{nom} est parti."\n';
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
