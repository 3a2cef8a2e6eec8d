// How ICU messages are checked and formatted.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findCatalogModules, readMessages } from '../../tools/translations/catalog-modules.mjs';
import { checkTranslation, compileMessages } from '../../tools/translations/compile.mjs';
import { EXTRACTED_CATALOGS, readTemplate } from '../../tools/translations/templates.mjs';
import { readTranslations } from '../../tools/translations/translations.mjs';
import { TRANSLATIONS } from '../../tools/shared/languages.mjs';
import { openMessages } from '../core/texts/compiled-messages.js';
import { withMarkup } from '../core/texts/with-markup.js';
import { sources } from './sources.js';

const check = (english, text, tag = 'fr') => checkTranslation({ message: { key: 'key', english }, text }, tag);

function compile(text, tag) {
  const code = compileMessages([{ message: { key: 'key', english: text }, text }], tag);
  return openMessages(new Function(`return ${code}`)(), tag).key;
}

test('a translation can’t add or lose a placeholder', () => {
  assert.throws(() => check('{who} votes', '{qui} vote'), /\{qui\} is no placeholder/);
  assert.throws(() => check('Next', 'Suivant {who}'), /which has none/);
  assert.throws(() => check('{who} votes', 'il vote'), /\{who\} is missing/);
  assert.throws(() => check('the vote of {who}', "le vote d'{who} n'est pas là"), /write ’ instead/);
  assert.throws(() => check('{n, plural, one {# vote} other {# votes}}', 'des voix'), /\{n\} is missing/);
});

test('it can choose its own branches', () => {
  check('{n, plural, one {# vote} other {# votes}}', '{n} 票', 'zh-Hans');
  check('{nodes} crashed', '{nodes} {nodes_count, plural, one {est tombé} other {sont tombés}}');
  check('{isOld, select, true {old} other {new}} voter', 'votant');
});

test('invalid ICU and HTML are refused', () => {
  assert.throws(() => check('Next', '<img src=x>'), /cannot add HTML/);
  assert.throws(() => check('{n} votes', '{n voix'));
  assert.throws(() => check('{n} votes', '{n, plural, one {voix}}'), /other/);
  assert.throws(() => check('{n} votes', '{n, plural, few {voix} other {voix}}'), /few/);
  assert.throws(() => check('{n} votes', '{n, date} voix'), /unsupported type/);
});

test('plurals and lists follow the language', () => {
  const votes = compile('{n, plural, one {# голос} few {# голоса} many {# голосов} other {# голоса}}', 'ru');
  assert.deepEqual(
    [21, 3, 11].map((n) => votes({ n })),
    ['21 голос', '3 голоса', '11 голосов'],
  );

  const listIn = (tag) => compile('{nodes}: {nodes_count}', tag)({ nodes: ['n1', 'n2', 'n3'] });
  assert.deepEqual(['en', 'de', 'zh-Hans'].map(listIn), ['n1, n2 and n3: 3', 'n1, n2 und n3: 3', 'n1、n2 和 n3: 3']);
});

test('a value stays text, and markup goes where the message has it', () => {
  const message = compile('{key}: {link}!', 'en');
  const link = { tag: 'a' };
  assert.deepEqual(withMarkup(message, { link }, { key: "{link} '" }), ["{link} ': ", link, '!']);
});

test('every catalog compiles, and its translations have the right placeholders', async () => {
  const catalogs = EXTRACTED_CATALOGS.map((name) => [name, readTemplate(name)]);
  for (const [name, path] of findCatalogModules()) {
    const messages = await readMessages(name, path);
    compileMessages(
      messages.map((message) => ({ message, text: message.english })),
      'en',
    );
    catalogs.push([name, messages]);
  }

  for (const [name, messages] of catalogs) {
    assert.ok(messages.length > 0, `${name} is empty`);
    assert.equal(new Set(messages.map(({ key, english }) => key ?? english)).size, messages.length, name);
    for (const tag of TRANSLATIONS) readTranslations(tag, name, messages);
  }
});

test('no source names a translation', () => {
  const isTag = new RegExp(`['"/](${TRANSLATIONS.join('|')})['"/]`);
  const naming = sources.filter(({ text }) => isTag.test(text.replace(/^\s*(\/\/|\/?\*).*/gm, '')));
  assert.deepEqual(
    naming.map(({ path }) => path),
    [],
  );
});
