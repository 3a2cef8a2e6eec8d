// Stories and polls hold plain English, which is translated by matching it. The archive keeps the translation of a
// sentence that is reworded, so the tests of sentences hold however the English changes, and are never skipped.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { loadLanguage } from '../core/texts/languages.js';
import { tidySpaces } from '../core/texts/names.js';
import { needs } from './translated.js';

const german = (await loadLanguage('de')).translate;
const chinese = (await loadLanguage('zh')).translate;

test('a generated caption is translated sentence by sentence, with the lists of the language', () => {
  const caption = 'n1 wins term 2 and appends entries 3 and 4. It crashes after n2, n3 and n4 get its whole log.';
  assert.equal(
    german(caption),
    'n1 gewinnt Amtszeit 2 und hängt die Einträge 3 und 4 an. Er stürzt ab, nachdem n2, n3 und n4 sein ganzes Log erhalten haben.',
  );
  assert.equal(chinese(caption), 'n1 在任期 2 当选，并追加条目 3 和 4。n2、n3 和 n4 收到它的全部日志后，它崩溃了。');
});

test('a word of the protocol is translated within the sentence', () => {
  assert.equal(german('No running server is the coordinator.'), 'Kein laufender Server ist Koordinator.');
  assert.equal(german('No running server is the chief.'), 'Kein laufender Server ist chief.');
});

test('a poll keeps its translation although the simulation no longer writes its reason', () => {
  assert.equal(german('The log of n2 is 1 1 2.'), 'Die Einträge im Log von n2 haben die Amtszeiten 1 1 2.');
});

test('a Chinese command stays apart from the sentence', () => {
  assert.equal(tidySpaces('领导者 得知 键=值 已存储。', 'zh-Hans'), '领导者得知 键=值 已存储。');
  assert.equal(tidySpaces('发送 键=?，由 领导者 响应。', 'zh-Hans'), '发送 键=?，由领导者响应。');
});

test('a Chinese key stays apart from its value, and other languages keep all spaces', () => {
  assert.equal(
    tidySpaces('客户端 1 向 领导者 发送 `put 名字 张三`。', 'zh-Hans'),
    '客户端 1 向领导者发送 `put 名字 张三`。',
  );
  assert.equal(tidySpaces('x=好 名字=张三', 'en'), 'x=好 名字=张三');
});

test('a user’s own words stay as they are', () => {
  for (const text of ['My server restarts.', 'constructor', '{node}', 'n1 restarts!', 'One.  Two. ', '']) {
    assert.equal(german(text), text);
    assert.equal(chinese(text), text);
  }
  assert.equal(chinese('Watch this. n1 restarts.'), 'Watch this. n1 重启。');
});

test(
  'the default names of branches are translated, but not those that the user has typed',
  needs('de', 'stored'),
  () => {
    const names = ['first run', 'crash n3 at 1.5s', 'from 250ms', 'look at this'];
    assert.deepEqual(
      names.map((name) => german(name, 'branch')),
      ['erster Lauf', 'crash n3 bei 1.5s', 'ab 250ms', 'look at this'],
    );
  },
);

test('a citation keeps the names of papers', needs('de', 'stored'), () => {
  assert.equal(german('Raft §5.4.2, Figure 8', 'citation'), 'Raft §5.4.2, Abbildung 8');
  assert.equal(german('Paxos Made Simple §3', 'citation'), 'Paxos Made Simple §3');
  assert.equal(german('unsafe', 'citation'), 'unsicher');
});
