import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inlineElement } from '../core/model/inline-element.js';

test('a figure with its own scenario names only the options that it is given', () => {
  assert.match(inlineElement('nodes = 3'), /^<div><raft-playground><pre/);
  assert.match(inlineElement('nodes = 3', { scene: '2', lang: 'de' }), /<raft-playground scene="2" lang="de">/);
});
