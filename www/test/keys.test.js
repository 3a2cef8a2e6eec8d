import assert from 'node:assert/strict';
import { test } from 'node:test';
import { COMMANDS } from '../core/session/commands.js';
import { helpTexts } from '../shell/startup/dialogs/texts/help.js';
import { KEYS, commandFor, keyLabel, shortcutKey } from '../core/widgets/keys.js';

const noFocus = { isText: false, isControl: false, usesArrows: false, usesPages: false, isModal: false };
/**
 * @param {string} key
 * @param {object} [modifiers]
 */
const press = (key, modifiers = {}) => ({ key, ctrlKey: false, altKey: false, metaKey: false, ...modifiers });
/**
 * @param {string} key
 * @param {object} [focus]
 */
const commandOf = (key, focus = {}) => commandFor(press(key), { ...noFocus, ...focus })?.command;

const DESCRIPTIONS = Object.assign({}, ...Object.values(helpTexts('en').keys));

test('keys that users know keep their commands', () => {
  const known = {
    ' ': 'play',
    '.': 'black-screen',
    ArrowRight: 'next-event',
    n: 'skip-details',
    '[': 'slower',
    ']': 'faster',
    3: 'select-node',
    c: 'request',
    r: 'restart-leader',
    t: 'spread-timers',
    a: 'align-timers',
    x: 'crash-node',
    p: 'partition',
    b: 'black-screen',
    h: 'recover-all',
    PageDown: 'next-event',
    u: 'undo',
    g: 'seek',
    '?': 'help',
    Escape: 'close',
  };
  for (const [key, command] of Object.entries(known)) assert.equal(commandOf(key), command, key);
  assert.equal(commandOf('R'), 'restart-leader', 'with Shift or Caps Lock, too');
});

test('keys with Ctrl, Alt or Meta belong to the browser', () => {
  for (const modifier of ['ctrlKey', 'altKey', 'metaKey', 'isComposing']) {
    assert.equal(commandFor(press('r', { [modifier]: true }), noFocus), undefined, modifier);
  }
});

test('in a text field only Esc is a shortcut', () => {
  for (const { keys } of KEYS.filter(({ command }) => command !== 'close')) {
    for (const key of keys) assert.equal(commandOf(key, { isText: true }), undefined, key);
  }
  assert.equal(commandOf('Escape', { isText: true }), 'close');
});

test('an open menu or dialog gets every key', () => {
  for (const { keys } of KEYS) for (const key of keys) assert.equal(commandOf(key, { isModal: true }), undefined, key);
});

test('characters are shortcuts only without a focused control, and can be switched off', () => {
  const characters = KEYS.flatMap(({ keys }) => keys).filter((key) => key.length === 1);
  assert.ok(characters.length > 30);
  for (const key of characters) {
    assert.ok(commandOf(key), key);
    assert.equal(commandOf(key, { isControl: true }), undefined, `${key} on a button`);
    assert.equal(commandFor(press(key), noFocus, false), undefined, `${key}, switched off`);
    assert.equal(shortcutKey(press(key), noFocus, false), undefined, `${key} of the selected node, switched off`);
  }
  for (const key of ['ArrowRight', 'PageDown', 'Escape']) {
    assert.ok(commandOf(key, { isControl: true }), `${key} on a button`);
    assert.ok(commandFor(press(key), noFocus, false), `${key} is not a character`);
  }
});

test('a focused element can use arrows and page keys itself', () => {
  assert.equal(commandOf('ArrowRight', { usesArrows: true }), undefined);
  assert.equal(commandOf('PageDown', { usesArrows: true }), 'next-event', 'the key of a presenter');
  assert.equal(commandOf('PageDown', { usesPages: true }), undefined);
});

test('the help describes each command that has a key', () => {
  assert.deepEqual(Object.keys(DESCRIPTIONS).sort(), [...new Set(KEYS.map(({ command }) => command))].sort());
});

test('the table of commands has no unknown keys', () => {
  const withoutKey = ['crash-leader'];
  const names = Object.keys(COMMANDS).filter((name) => !withoutKey.includes(name));
  assert.deepEqual(
    names.filter((name) => !(name in DESCRIPTIONS)),
    [],
  );
});

test('with Shift some keys have another command, and all others the same', () => {
  const withShift = (/** @type {string} */ key) => commandFor(press(key, { shiftKey: true }), noFocus)?.command;
  const commands = ['ArrowRight', 'ArrowLeft', 'U', 'S'].map(withShift);
  assert.deepEqual(commands, ['next-key-event', 'previous-key-event', 'redo', 'next-event']);
  assert.deepEqual([commandOf('ArrowLeft'), commandOf('u')], ['previous-event', 'undo']);
});

test('a digit selects the node with this number', () => {
  assert.deepEqual(commandFor(press('7'), noFocus), { command: 'select-node', key: '7' });
});

test('no key has two commands', () => {
  const all = KEYS.flatMap(({ keys, shift }) => keys.map((key) => (shift ? `shift ${key}` : key)));
  assert.equal(new Set(all).size, all.length);
  assert.equal(keyLabel('next-event'), 'S');
});

test('Ctrl+Z and Cmd+Z undo, and redo with Shift, except in text fields and dialogs', () => {
  for (const modifier of [{ ctrlKey: true }, { metaKey: true }]) {
    assert.equal(commandFor(press('z', modifier), { ...noFocus, isControl: true }, false)?.command, 'undo');
    assert.equal(commandFor(press('Z', { ...modifier, shiftKey: true }), noFocus)?.command, 'redo');
    assert.equal(commandFor(press('z', modifier), { ...noFocus, isText: true }), undefined);
    assert.equal(commandFor(press('z', modifier), { ...noFocus, isModal: true }), undefined);
    // Windows reports AltGr as Ctrl and Alt.
    assert.equal(commandFor(press('z', { ...modifier, altKey: true }), noFocus), undefined);
  }
});
