// An edit of the Rust source that keeps its English either changes no message, or fails with an error that names it.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { findMessages } from '../../tools/translations/extractors/exercises.mjs';
import { textOf, withoutComments } from '../../tools/translations/rust-source.mjs';
import { findInRust } from '../../tools/translations/rust-words.mjs';

test('a string literal is read as Rust reads it', () => {
  assert.equal(textOf(String.raw`"a \"b\"\u{a0}c\\n\n"`), 'a "b"\u00a0c\\n\n');
  assert.equal(textOf('"one \\\n    line"'), 'one line');
  assert.equal(textOf(String.raw`r#"a "b" \n"#`), String.raw`a "b" \n`);
});

test('comments are no code, and strings are no comments', () => {
  assert.equal(withoutComments(`f('"', /* "a" */"http://b") // "c"`), `f('"', "http://b") `);
});

test('a comment inside `say!` loses no message', () => {
  const code = `
    // Translators: A note.
    say!(
        // say!("old", "Old.")
        "new", r#"Is "{node}" up?"#, node);
    say!("next", "Yes.");`;
  assert.deepEqual(
    [...findMessages(code)],
    [
      { key: 'new', english: 'Is "{node}" up?', values: undefined, note: 'A note.' },
      { key: 'next', english: 'Yes.', values: [], note: undefined },
    ],
  );
});

test('a file that has moved is an error, although another one has matches', () => {
  assert.throws(() => findInRust(['src/lib.rs', 'src/moved.rs'], /(\w+)/g), /there is no file src\/moved\.rs/);
});
