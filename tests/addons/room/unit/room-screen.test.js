// The projector of a room: its keys, its bars and its words.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyName, partActions } from '../../../../www/teaching/lecture/actions.js';
import { nextText, partText } from '../../../../www/teaching/lecture/presenter.js';
import { forwardAction, screenActions } from '../../../../www/addons/room/screen-actions.js';
import { joinAddress, placeText, statusText, titleOf } from '../../../../www/addons/room/screen-page.js';
import { barsOf, paintBars } from '../../../../www/addons/room/screen-poll.js';
import { animate } from '../../../../www/views/stage/animation.js';
import { layoutScene } from '../../../../www/views/stage/layout.js';
import { failureText } from '../../../../www/addons/room/server-text.js';
import { drawPicture } from '../../../../www/views/stage/picture.js';
import { ENGLISH, loadLanguage } from '../../../../www/core/texts/languages.js';
import { isLocal } from '../../../../www/core/widgets/qr-image.js';
import { record } from '../../../../www/test/stage-runs.js';
import { CAPTIONS, isTranslated } from '../../../../www/test/translated.js';

const german = await loadLanguage('de');

const room = (special = {}) => ({
  ...{ state: 'running', place: 'part', part: 0, parts: [{ title: 'One' }, { title: 'Two' }], end: 'Questions?' },
  ...{ plays: false, writes: false, teams: false, admits: true, isChanged: false, hasQuestion: false },
  hidden: { title: false },
  ...special,
});

test('the forward key alone asks, closes, reveals, goes on, and offers to end the room', () => {
  const forward = (special, wantsQuestion = true) => {
    const action = forwardAction(room(special), wantsQuestion, ENGLISH);
    return action && `${action.command?.do ?? action.local}: ${action.label}`;
  };
  assert.equal(forward({ place: 'title' }), 'next: Start');
  assert.equal(forward({ hasQuestion: true }), 'ask: Ask the audience');
  assert.equal(forward({ hasQuestion: true }, false), 'next: Next');
  assert.equal(forward({ hasQuestion: true, poll: { phase: 'open' } }), 'next: Close the question');
  assert.equal(forward({ hasQuestion: true, poll: { phase: 'closed' } }), 'next: Show the answer');
  assert.equal(forward({ hasQuestion: true, poll: { phase: 'revealed' } }), 'next: Next');
  assert.equal(forward({ round: { phase: 'open' } }), 'next: Show what Raft does');
  assert.equal(forward({ round: { phase: 'open' }, poll: { phase: 'revealed' } }), 'next: Next');
  assert.equal(forward({ place: 'end' }), 'stop: End the room…');
  assert.equal(forward({ place: 'end', state: 'stopped' }), undefined);
});

test('each action has a key of its own, and a screen without the key sends nothing', () => {
  const actions = (special, maySteer = true) => screenActions(room(special), { maySteer, isPresenter: false }, 'en');
  const all = actions({ hasQuestion: true, isChanged: true, writes: true });
  assert.equal(new Set(all.map(({ key }) => key)).size, all.length);
  const commandOf = (key, hasShift = false) => all.find((action) => action.key === keyName(key, { hasShift })).command;
  assert.deepEqual(commandOf('a', true), { do: 'ask' });
  assert.deepEqual(commandOf('escape'), { do: 'return' });
  assert.deepEqual(commandOf('w'), { do: 'set', writes: false });
  assert.deepEqual(commandOf('w', true), { do: 'set', freeText: true });
  assert.deepEqual(commandOf(' '), { do: 'set', plays: true });
  const again = (poll) => actions({ poll }).find(({ key }) => key === 'V')?.command.do;
  const polls = [
    ['open', 1],
    ['closed', 1],
    ['revealed', 1],
    ['closed', 2],
  ];
  assert.deepEqual(
    polls.map(([phase, vote]) => again({ phase, vote })),
    ['again', 'again', undefined, undefined],
  );
  assert.deepEqual([keyName('.'), keyName(';', { hasShift: true }), keyName('pagedown')], ['B', ';', '→']);
  const names = (list) => list.map(({ local }) => local).join(' ');
  assert.equal(names(actions({}, false)), 'qr-code black-screen pen full-screen');
  assert.equal(
    names(actions({ state: 'stopped' })),
    'qr-code black-screen pen full-screen experiment presenter results home',
  );
  assert.deepEqual(
    partActions(room(), ENGLISH, { isPresenter: false }).map(
      ({ label, command, key = '-' }) => `${key} ${command.part} ${label}`,
    ),
    ['- -1 Title page', '1 0 1. One', '2 1 2. Two', '- 2 Last page'],
  );
});

test('a hidden title shows only in the presenter’s window', () => {
  const hiding = room({ hidden: { title: true } });
  const inMenu = (isPresenter) => partActions(hiding, ENGLISH, { isPresenter })[1].label;
  assert.deepEqual([inMenu(false), inMenu(true)], ['1. This part', '1. One']);
  assert.equal(placeText(hiding, 'https://raft.example/', ENGLISH), 'Part 1 of 2');
  assert.equal(partText(hiding, ENGLISH, { isPresenter: true }), 'Part 1 of 2: One');
});

test('the address is as short as a browser allows', () => {
  assert.deepEqual(joinAddress('https://raft.example/class/', 'KQ7M'), {
    url: 'https://raft.example/class/KQ7M',
    start: 'raft.example/class/',
  });
  assert.equal(joinAddress('http://10.0.0.7:8080', 'KQ7M').start, '10.0.0.7:8080/');
  assert.equal(joinAddress('https://raft.example:8443/', 'KQ7M').start, 'https://raft.example:8443/');
  const addresses = ['http://127.0.0.1:80/', 'http://[::1]/', 'http://localhost/', 'http://10.0.0.7/'];
  assert.deepEqual(addresses.map(isLocal), [true, true, true, false]);
});

test('the lines below the figure say where the room is, and what the class does', () => {
  const tally = { joined: 84, answered: 71, queued: 3 };
  assert.equal(statusText(room({ poll: { votes: [] } }), tally, 'en'), '71 of 84 answered');
  assert.equal(
    statusText(room({ poll: { votes: [{ answered: 5 }, { answered: 90 }] } }), tally, 'en'),
    '90 of 90 answered',
  );
  assert.equal(statusText(room({ hasQuestion: true }), tally, 'en'), 'This scene has a question');
  if (isTranslated('de', 'room-screen')) {
    assert.equal(statusText(room({ writes: true }), tally, german.tag), '3 Anfragen warten');
  }
  assert.equal(
    statusText(room({ poll: { votes: [{ answered: 9, none: 2 }] } }), tally, 'en'),
    '9 of 84 answered\n2 chose none',
  );
  assert.equal(statusText(room({ plays: true }), tally, 'en'), 'Scenes play by themselves');
  assert.equal(
    statusText(room({ teams: true, writes: true, round: { phase: 'resolved' } }), tally, 'en'),
    'Waiting for the forward key\nStudents play the servers',
  );
  assert.equal(statusText(room({ writes: true, round: {} }), { queued: 0 }, 'en'), '');
  assert.equal(titleOf(room({ parts: [], name: 'class' }), ENGLISH), 'The cluster of the class');
  const place = (special) => placeText(room({ code: 'KQ7M', ...special }), 'https://raft.example/', ENGLISH);
  assert.equal(place({ part: 1 }), 'Part 2 of 2: Two');
  assert.equal(place({ isChanged: true }), 'Outside the script');
  assert.deepEqual(
    ['open', 'closed', 'revealed'].map((phase) => place({ poll: { phase } })),
    ['raft.example/KQ7M', 'raft.example/KQ7M', 'Part 1 of 2: One'],
    'a title can give the answer away',
  );
  assert.equal(nextText(room(), undefined, ENGLISH), 'Two');
  assert.equal(nextText(room({ part: 1 }), undefined, ENGLISH), 'Questions?');
});

test('a broken guarantee is told in the language of the page', async () => {
  const failure = 'election-safety is broken: two lead.';
  const broken = 'election-safety';
  assert.equal(failureText({ failure, broken }, ENGLISH), failure);
  if (isTranslated('de', ...CAPTIONS)) {
    assert.equal(failureText({ failure, broken }, german), 'Die Garantie „election safety“ ist verletzt.');
  }
});

test('bars need counts, and are right only once the answer may be seen', () => {
  const graded = { choices: [{ is_right: false }, { is_right: true }] };
  assert.deepEqual(barsOf(['yes', 'no'], undefined), []);
  const short = (bars) => bars.map(({ share, isRight }) => `${share} ${isRight}`);
  assert.deepEqual(short(barsOf(['yes', 'no'], [0, 0])), ['0 false', '0 false']);
  assert.deepEqual(short(barsOf(['yes', 'no'], [40, 10], graded)), ['1 false', '0.25 true']);
  assert.equal(barsOf(['yes', 'no'], [1, 2, 3], graded).length, 3, 'the notes may still be those of another poll');
});

test('bars stand above their nodes in proportion, and a right one has a tick', () => {
  for (const size of [3, 9]) {
    const frames = record(`num_nodes = ${size}\nscript = '''\ntimeout n1\nsettle\n'''`).at(-1);
    const animation = animate(frames, {});
    const layout = layoutScene(frames, animation, { width: 760, height: 768, top: 180, bottom: 69 });
    const graded = { choices: [{ is_right: true }, { is_right: false }] };
    const paintMore = paintBars(barsOf(['n1', 'n3'], [200, 100], graded), 'of you');
    const { marks } = drawPicture(animation, animation.duration, layout, { epochWord: 'term', paintMore });
    const mark = (key) => marks.find((each) => each.key === key);
    const place = (key) =>
      mark(key)
        .transform.match(/[\d.]+/g)
        .map(Number);
    const height = (id) => mark(`bar ${id}`).draw()[0][1].height;
    assert.equal(place('bar n3')[0], place('node n3')[0]);
    assert.ok(Math.abs(height('n1') / height('n3') - 2) < 0.01);
    assert.ok(place('bar n1')[1] - height('n1') * layout.unit >= 5 * layout.unit);
    assert.deepEqual([mark('count n1').draw()[0][2], mark('count n3').draw()[0][2]], ['✓200', '100']);
  }
});
